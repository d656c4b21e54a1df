//! Performing the runs of a sweep.

use std::sync::{Mutex, PoisonError};

use faultline_lesson::Course;
use faultline_lesson::sweep::{Plan, SweepError};
use faultline_run::outcome::Numbers;
use faultline_run::{Engine, RecordingRequest};
use faultline_session::Session;
use faultline_sim::Time;
use faultline_systems::text::grouped;
use faultline_systems::{SystemInfo, find};

use crate::sweeps::Curves;

/// The most events of one run.
const MAX_EVENTS: u64 = 200_000_000;
/// How many sweeps [`Curves::compute`] remembers.
const CACHE_CAPACITY: usize = 32;

/// The metrics at the end of a run that has no program.
///
/// # Errors
/// A command that is refused, parameters that need a program, or too many events.
pub fn perform(
    system: &'static SystemInfo,
    request: &RecordingRequest,
) -> Result<Numbers, SweepError> {
    let started = request.start(&[system], 0, None);
    let mut lab = started.map_err(SweepError::of)?.untraced();
    if let Some(function) = system
        .code
        .as_ref()
        .and_then(|code| (code.needs)(lab.values()))
    {
        return Err(SweepError(format!(
            "this run needs a program that defines {function}"
        )));
    }
    let has_ended = lab
        .seek(Time::from_nanos(request.until), MAX_EVENTS)
        .reached;
    has_ended.then(|| Numbers::of(&lab)).ok_or_else(too_long)
}

fn too_long() -> SweepError {
    SweepError(format!(
        "this run takes more than {} events",
        grouped(MAX_EVENTS)
    ))
}

impl Curves {
    /// Performs a whole sweep. Recent results are cached, since lint, the article and every rebuild
    /// of a preview ask for the same sweeps.
    ///
    /// # Errors
    /// The plan is invalid, or a run fails; the first failure is reported.
    pub fn compute(plan: Plan, engine: Option<&dyn Engine>) -> Result<Self, SweepError> {
        static CACHE: Mutex<Vec<Curves>> = Mutex::new(Vec::new());
        let cache = || CACHE.lock().unwrap_or_else(PoisonError::into_inner);
        let name = &plan.run.system;
        let system =
            find(name).ok_or_else(|| SweepError(format!("there is no system {name:?}")))?;
        let mut curves = Self::new(system, plan)?;
        for other in cache()
            .iter()
            .filter(|other| other.system.source() == system.source())
        {
            curves.reuse(other);
        }
        if curves.pending().next().is_some() {
            for (run, numbers) in curves.perform_all(engine)?.into_iter().enumerate() {
                curves.record(run, Ok(numbers));
            }
            let mut cache = cache();
            cache.insert(0, curves.clone());
            cache.truncate(CACHE_CAPACITY);
        }
        Ok(curves)
    }

    fn perform_all(&self, engine: Option<&dyn Engine>) -> Result<Vec<Numbers>, SweepError> {
        let perform_run = |run| {
            let numbers = match (self.has_program(), engine) {
                (false, _) => perform(self.system, &self.request(run)),
                (true, Some(engine)) => self.perform_with(engine, run),
                (true, None) => return Err(SweepError::of("the sweep needs the Python engine")),
            };
            numbers.map_err(|reason| SweepError(format!("with {}: {reason}", self.run_name(run))))
        };
        (0..self.run_count()).map(perform_run).collect()
    }

    fn perform_with(&self, engine: &dyn Engine, run: usize) -> Result<Numbers, SweepError> {
        let session = Session::open_among(&[self.system], &Course::default(), self.run(run));
        let mut session = session.map_err(SweepError::of)?;
        let recorded = engine.record(&self.request(run));
        let recorded =
            recorded.map_err(|reason| SweepError(format!("the program fails at {reason}")))?;
        session.play(recorded).map_err(SweepError::of)?;
        let has_ended = session.settle(MAX_EVENTS).reached;
        has_ended
            .then(|| Numbers::of(session.lab(0)))
            .ok_or_else(too_long)
    }
}

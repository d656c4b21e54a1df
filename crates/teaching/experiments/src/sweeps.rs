//! Many runs at once: one run over many seeds, or a metric against a parameter.
//!
//! A [`Plan`](faultline_lesson::sweep::Plan) says what to vary, and [`Curves`] lists its runs,
//! takes their results and presents them. The command line, the page's workers and lint perform the
//! runs in their own ways, but all summarise them with the same code, and so arrive at the same
//! figures. See `docs/cli.md`.
//!
//! ```
//! use faultline_experiments::sweeps::Curves;
//! use faultline_lesson::sweep::Plan;
//! use faultline_run::Run;
//!
//! let system = faultline_systems::find("sharding").unwrap();
//! let run = Run { at: 2_000_000_000, ..Run::of_system("sharding", 1) };
//! let plan = Plan::new(system, run, ("virtual_nodes", "1,200"), "load_max_over_mean")?;
//! let curves = Curves::compute(plan, None)?;
//! assert!(curves.point(0, 1).unwrap().mean < curves.point(0, 0).unwrap().mean);
//! # Ok::<(), faultline_lesson::sweep::SweepError>(())
//! ```

mod curves;
mod early_ends;
mod form;
mod load_axis;
mod perform;
mod picture;
pub mod ranking;
pub mod statistics;
mod suggest;
mod tables;
mod unfinished;
mod words;

pub use curves::Curves;
pub use early_ends::{EarlyEnds, Unfinished};
pub use form::{Field, Form};
pub use perform::perform;
pub use words::Stop;

use std::ops::RangeInclusive;

use faultline_run::RunError;
use faultline_run::outcome::{Number, SeedResult};
use faultline_session::Session;
use faultline_session::samples::seek_all;
use faultline_sim::Time;
use faultline_systems::Lab;
use litemap::LiteMap;

use crate::sweeps::statistics::{Summary, summarise};

/// The cost of starting a run, measured in simulated events.
const START_EVENTS: u64 = 200;

/// A metric over all seeds.
#[derive(Clone, Debug, PartialEq)]
pub struct Metric {
    /// Its name.
    pub name: String,
    /// Every value is a count.
    pub whole: bool,
    /// Its distribution.
    pub summary: Summary,
}

/// The numeric metrics of a pane, in the order in which the runs first gave them. A run that [ended
/// early](EarlyEnds) contributes only the metrics that its early end does not invalidate.
pub fn metrics(outcomes: &[SeedResult], pane: usize) -> Vec<Metric> {
    let mut names: Vec<&str> = Vec::new();
    let mut values: LiteMap<&str, Vec<(u64, Number)>> = LiteMap::new();
    for outcome in outcomes {
        let numbers = outcome.panes.get(pane).into_iter();
        for (name, number) in numbers.flat_map(|numbers| &numbers.metrics) {
            let seen = values.entry(name).or_default();
            if seen.is_empty() {
                names.push(name);
            }
            seen.push((outcome.seed, *number));
        }
    }
    let metric = |name: &str| {
        let numbers = &values[&name];
        let pairs: Vec<_> = numbers
            .iter()
            .map(|(seed, number)| (*seed, number.value()))
            .collect();
        Some(Metric {
            name: name.to_owned(),
            whole: numbers
                .iter()
                .all(|(_, number)| matches!(number, Number::Int(_))),
            summary: summarise(&pairs)?,
        })
    };
    names.into_iter().filter_map(metric).collect()
}

/// Starts all panes of a run with a seed.
type Start = Box<dyn Fn(u64) -> Result<Vec<Lab>, RunError>>;

/// A session's run over many seeds, performed incrementally. A run with a program must go to the
/// Python engine instead: see [`Session::recording_of_seeds`].
pub struct SeedRuns {
    start: Start,
    seeds: RangeInclusive<u64>,
    until: Time,
    /// The run in progress, with its seed.
    in_progress: Option<(u64, Vec<Lab>)>,
    outcomes: Vec<SeedResult>,
}

impl SeedRuns {
    /// Starts a sweep that repeats the session's current run with each seed, up to `until`.
    pub fn new(session: &Session, seeds: RangeInclusive<u64>, until: Time) -> Self {
        Self {
            start: Box::new(session.factory()),
            seeds,
            until,
            in_progress: None,
            outcomes: Vec::new(),
        }
    }

    /// Advances by about `max_events` events; true once every seed has finished.
    ///
    /// # Errors
    /// A command that is refused under a seed.
    pub fn step(&mut self, max_events: u64) -> Result<bool, RunError> {
        let mut left = max_events.max(1);
        while left > 0 {
            let (seed, mut labs) = match self.in_progress.take() {
                Some(run) => run,
                None => match self.seeds.next() {
                    Some(seed) => (
                        seed,
                        (self.start)(seed)?.iter().map(Lab::untraced).collect(),
                    ),
                    None => return Ok(true),
                },
            };
            if !seek_all(&mut labs, self.until, &mut left) {
                self.in_progress = Some((seed, labs));
                return Ok(false);
            }
            let outcome = SeedResult::at(seed, labs.iter());
            self.outcomes.push(outcome);
            // Even a run without events takes time to start.
            left = left.saturating_sub(START_EVENTS);
        }
        Ok(self.in_progress.is_none() && self.seeds.is_empty())
    }

    /// The results of the finished runs.
    pub fn outcomes(&self) -> &[SeedResult] {
        &self.outcomes
    }
}

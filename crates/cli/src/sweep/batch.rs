//! Spreading a sweep's runs over the cores: on threads or, since a process runs one Python program
//! at a time, in batches that each have a process.

use faultline_experiments::sweeps::Curves;
use faultline_lesson::Course;
use faultline_run::Run;
use faultline_run::outcome::{Number, Numbers};
use faultline_systems::{EarlyEnd, SystemInfo};
use serde::{Deserialize, Serialize};

use crate::execute::execute;
use crate::failure::Failure;
use crate::jobs::{self, Aborted, Work};
use crate::parallel::in_parallel;
use crate::progress;

/// The hidden subcommand that performs one batch.
pub const SUBCOMMAND: &str = "__sweep";
/// The number of batches per thread: enough to keep every core busy to the end, but few enough to
/// start Python rarely.
const BATCHES_PER_THREAD: usize = 6;

/// Some consecutive runs of a sweep.
#[derive(Deserialize, Serialize)]
pub struct Batch {
    system: String,
    protocol: String,
    program: String,
    points: Vec<Point>,
}

#[derive(Deserialize, Serialize)]
struct Point {
    name: String,
    run: Run,
    metric: String,
}

/// A [`Failure`] in a form that can be serialised and sent between processes.
#[derive(Deserialize, Serialize)]
pub enum BatchFailure {
    Refused(String),
    NeedsServices(String),
    Failed(String),
    Undecided(String),
}

/// The part of a run's results that the sweep needs.
#[derive(Deserialize, Serialize)]
pub struct PointResult {
    /// The metric's name and its value's bits, because parsing JSON may change a float's last
    /// digit.
    metric: Option<(String, u64)>,
    early_end: Option<EarlyEnd>,
}

type Report = Result<Vec<PointResult>, BatchFailure>;

/// Fills in all results of a sweep.
pub fn perform_all(
    curves: &mut Curves,
    system: &SystemInfo,
    program: &str,
    threads: usize,
) -> Result<(), Failure> {
    let count = curves.run_count();
    let needs_processes = curves.has_program() && threads > 1;
    let size = if needs_processes {
        count.div_ceil(threads * BATCHES_PER_THREAD)
    } else {
        1
    };
    let point = |run| Point {
        name: curves.run_name(run),
        run: curves.run(run),
        metric: curves.metric_of(run).to_owned(),
    };
    let bar = progress::bar("Simulating", count);
    let reports = in_parallel(count.div_ceil(size), threads, |index| {
        let batch = Batch {
            system: system.name.to_owned(),
            protocol: system.source().to_owned(),
            program: program.to_owned(),
            points: (index * size..count).take(size).map(point).collect(),
        };
        let report = if needs_processes {
            batch.run_in_child_process()
        } else {
            batch.run_in_this_process()
        };
        bar.inc(batch.points.len() as u64);
        report
    });
    drop(bar);
    for (run, result) in reports?.into_iter().flatten().enumerate() {
        let number = |(name, bits)| (name, Number::Float(f64::from_bits(bits)));
        let numbers = Numbers {
            metrics: result.metric.map(number).into_iter().collect(),
            early_end: result.early_end,
        };
        curves.record(run, Ok(numbers));
    }
    Ok(())
}

impl Batch {
    fn run_in_this_process(&self) -> Report {
        let measure = |point: &Point| {
            let session = execute(&Course::default(), point.run.clone(), &self.program);
            let session = session.map_err(|failure| BatchFailure::at(point, &failure))?;
            let numbers = Numbers::of(session.lab(0));
            let bits = numbers
                .get(&point.metric)
                .map(|number| number.value().to_bits());
            Ok(PointResult {
                metric: bits.map(|bits| (point.metric.clone(), bits)),
                early_end: numbers.early_end,
            })
        };
        self.points.iter().map(measure).collect()
    }

    fn run_in_child_process(&self) -> Report {
        match jobs::spawn(self) {
            Ok(Ok(report)) => report,
            Ok(Err(Aborted::Exceeded(why) | Aborted::Unfinished(why))) => {
                Err(BatchFailure::Refused(format!("{}: {why}", self.program)))
            }
            Err(why) => Err(BatchFailure::Failed(format!(
                "cannot start a process: {why}"
            ))),
        }
    }
}

impl Work for Batch {
    const SUBCOMMAND: &str = SUBCOMMAND;
    type Report = Report;

    fn perform(self) -> Result<Report, Failure> {
        jobs::install(&self.system, &self.protocol)?;
        Ok(self.run_in_this_process())
    }
}

impl BatchFailure {
    fn at(point: &Point, failure: &Failure) -> Self {
        let text = format!("with {}: {failure}", point.name);
        match failure {
            Failure::Refused(_) => Self::Refused(text),
            Failure::NeedsServices(_) => Self::NeedsServices(text),
            Failure::Undecided(_) => Self::Undecided(text),
            Failure::Failed(_) | Failure::Output(_) => Self::Failed(text),
        }
    }
}

impl From<BatchFailure> for Failure {
    fn from(batch_failure: BatchFailure) -> Self {
        match batch_failure {
            BatchFailure::Refused(text) => Self::Refused(text),
            BatchFailure::NeedsServices(text) => Self::NeedsServices(text),
            BatchFailure::Failed(text) => Self::Failed(text),
            BatchFailure::Undecided(text) => Self::Undecided(text),
        }
    }
}

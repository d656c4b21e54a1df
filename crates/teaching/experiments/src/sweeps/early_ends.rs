//! Reporting which runs of a sweep ended early.

use std::fmt::{self, Display};

use faultline_run::outcome::SeedResult;
use faultline_session::exports::millis;
use faultline_sim::Time;
use faultline_systems::EarlyEnd;
use faultline_systems::text::listed;
use serde::Serialize;

/// A sentence names at most this many seeds.
const MAX_SEEDS: usize = 5;

/// Formats the range of `times`, such as "3.7 s" or "3.4 to 12.0 s". Returns `None` if there are no
/// times.
pub(crate) fn format_time_range(times: impl Iterator<Item = Time> + Clone) -> Option<String> {
    let ends = [times.clone().min()?, times.max()?];
    Some(match ends.map(|at| format!("{:.1}", at.as_secs_f64())) {
        [first, last] if first == last => format!("{first} s"),
        [first, last] => format!("{first} to {last} s"),
    })
}

/// One of many runs that gave no complete result, as JSON has it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Unfinished {
    /// The run's seed.
    pub seed: u64,
    /// Its real length; none after an error, which has no time.
    #[serde(rename = "time_ms", serialize_with = "as_millis")]
    pub at: Option<Time>,
    /// Why it ended.
    pub cause: String,
}

fn as_millis<S: serde::Serializer>(at: &Option<Time>, serializer: S) -> Result<S::Ok, S::Error> {
    at.map(millis).serialize(serializer)
}

impl Unfinished {
    pub(crate) fn of(seed: u64, end: EarlyEnd) -> Self {
        Self {
            seed,
            at: Some(end.at),
            cause: end.cause,
        }
    }
}

/// The seeds under which a pane's run ended early. It displays as sentences.
#[derive(Clone, Debug, PartialEq)]
pub struct EarlyEnds {
    runs: Vec<Unfinished>,
    total: usize,
}

impl EarlyEnds {
    /// None if every run was complete.
    pub fn among(outcomes: &[SeedResult], pane: usize) -> Option<Self> {
        let end =
            |outcome: &SeedResult| Some(Unfinished::of(outcome.seed, outcome.early_end(pane)?));
        let runs: Vec<_> = outcomes.iter().filter_map(end).collect();
        let total = outcomes.len();
        (!runs.is_empty()).then_some(Self { runs, total })
    }

    /// Those runs, in the order of their seeds.
    pub fn runs(&self) -> &[Unfinished] {
        &self.runs
    }
}

impl Display for EarlyEnds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let count = self.runs.len();
        let first = &self.runs[0];
        let times =
            format_time_range(self.runs.iter().filter_map(|run| run.at)).unwrap_or_default();
        write!(f, "{count} of {} runs ended early, at {times}", self.total)?;
        if (2..=MAX_SEEDS).contains(&count) {
            let seeds = listed(self.runs.iter().map(|run| run.seed), "and");
            write!(f, " (seeds {seeds})")?;
        }
        write!(f, ". With seed {}, {}.", first.seed, first.cause)
    }
}

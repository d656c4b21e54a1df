//! The numeric results of a run.

use faultline_runtime::{EarlyEnd, Lab, MetricValue};
use faultline_sim::Time;
use serde::{Deserialize, Serialize};

/// A metric that is a number.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
pub enum Number {
    /// A count.
    Int(i64),
    /// A measurement.
    Float(f64),
}

impl Number {
    /// A metric's value, if it is a number.
    pub fn of(value: &MetricValue) -> Option<Self> {
        match *value {
            MetricValue::Int(count) => Some(Self::Int(count)),
            MetricValue::Float(measure) => Some(Self::Float(measure)),
            MetricValue::Text(_) => None,
        }
    }

    /// The value as a float.
    pub fn value(self) -> f64 {
        match self {
            Self::Int(count) => count as f64,
            Self::Float(measure) => measure,
        }
    }
}

/// The numeric metrics of a run with one seed.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct SeedResult {
    /// The run's seed.
    pub seed: u64,
    /// For each pane, its numeric metrics.
    pub panes: Vec<Numbers>,
}

/// The metrics of a pane that are numbers, by name.
pub type Numbers = Vec<(String, Number)>;

/// The name prefix that records an early end in [`Numbers`], which is a released type and cannot
/// gain a field. The entry's name is this prefix followed by the cause, and its value is the time
/// in nanoseconds. No metric has such a name.
const EARLY_END: &str = "ended early: ";

/// A run's numeric metrics at its cursor. Those that were not measured or were cut short are left
/// out, so that nothing can average them with those of complete runs. If the run ended early,
/// [`early_end`] says why.
pub fn numbers(lab: &Lab) -> Numbers {
    let end = lab.early_end();
    let metrics = lab.metrics().into_iter();
    let mut numbers: Numbers = metrics
        .filter(|(name, _)| !end.as_ref().is_some_and(|end| end.cuts_short(name)))
        .filter(|(name, value)| lab.is_measured(name, value))
        .filter_map(|(name, value)| Some((name.to_string(), Number::of(&value)?)))
        .collect();
    numbers.extend(end.map(|end| {
        let nanos = Number::Int(end.at.as_nanos() as i64);
        (format!("{EARLY_END}{}", end.cause), nanos)
    }));
    numbers
}

/// Whether an entry of [`Numbers`] is a metric, rather than the record of an early end.
pub fn is_metric(name: &str) -> bool {
    !name.starts_with(EARLY_END)
}

/// When and why the run with these [`numbers`] ended early, if it did.
pub fn early_end(numbers: &[(String, Number)]) -> Option<EarlyEnd> {
    numbers.iter().find_map(|(name, nanos)| {
        let cause = name.strip_prefix(EARLY_END)?;
        Some(EarlyEnd::new(Time::from_nanos(nanos.value() as u64), cause))
    })
}

impl SeedResult {
    /// Measures a session's panes at its cursor.
    pub fn of(session: &dyn Measured) -> Self {
        session.measure()
    }

    /// Measures the panes of one run at their cursors.
    pub fn at<'a>(seed: u64, labs: impl Iterator<Item = &'a Lab>) -> Self {
        Self {
            seed,
            panes: labs.map(numbers).collect(),
        }
    }

    /// When and why a pane's run ended early, if it did.
    pub fn early_end(&self, pane: usize) -> Option<EarlyEnd> {
        early_end(self.panes.get(pane)?)
    }

    /// The value of a metric in a pane, if it has one.
    pub fn number(&self, pane: usize, metric: &str) -> Option<Number> {
        let metrics = self.panes.get(pane)?;
        let found = metrics.iter().find(|(name, _)| name == metric);
        found.map(|(_, number)| *number)
    }
}

/// Something that holds a run in its panes, such as a session.
pub trait Measured {
    /// The numbers of all panes at the cursor.
    fn measure(&self) -> SeedResult;
}

impl<T: std::ops::Deref<Target: Measured>> Measured for T {
    fn measure(&self) -> SeedResult {
        (**self).measure()
    }
}

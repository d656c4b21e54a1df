//! The numeric results of a run.

use faultline_runtime::{Lab, MetricValue};
use serde::{Deserialize, Serialize};

/// A metric that is a number.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
pub enum Number {
    /// A count.
    Int(i64),
    /// A measure.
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

    /// As a measure.
    pub fn value(self) -> f64 {
        match self {
            Self::Int(count) => count as f64,
            Self::Float(measure) => measure,
        }
    }
}

/// The numbers that a run came to, apart from its labs.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct SeedResult {
    /// The run's seed.
    pub seed: u64,
    /// For each pane, its numeric metrics.
    pub panes: Vec<Numbers>,
}

/// The metrics of a pane that are numbers, by name.
pub type Numbers = Vec<(String, Number)>;

/// What a run has come to at its cursor.
pub fn numbers(lab: &Lab) -> Numbers {
    let metrics = lab.metrics().into_iter();
    metrics
        .filter_map(|(name, value)| Some((name.to_string(), Number::of(&value)?)))
        .collect()
}

impl SeedResult {
    /// Of a session's runs, as they are at its cursor.
    pub fn of(session: &dyn Measured) -> Self {
        session.measure()
    }

    /// Of the panes of one run, as they are at their cursors.
    pub fn at<'a>(seed: u64, labs: impl Iterator<Item = &'a Lab>) -> Self {
        Self {
            seed,
            panes: labs.map(numbers).collect(),
        }
    }

    /// A number of a pane.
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

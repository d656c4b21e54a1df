//! The numeric results of a run.

use faultline_runtime::{EarlyEnd, Lab, MetricValue};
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

/// The numeric results of one pane.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Numbers {
    /// The metrics that are numbers, by name.
    pub metrics: Vec<(String, Number)>,
    /// When and why the run ended early, if it did.
    pub early_end: Option<EarlyEnd>,
}

impl Numbers {
    /// A run's numeric metrics at its cursor. Those that were not measured or were cut short are
    /// left out, so that nothing can average them with those of complete runs.
    pub fn of(lab: &Lab) -> Self {
        let early_end = lab.early_end();
        let metrics = (lab.metrics().into_iter())
            .filter(|(name, _)| !early_end.as_ref().is_some_and(|end| end.cuts_short(name)))
            .filter(|(name, value)| lab.is_measured(name, value))
            .filter_map(|(name, value)| Some((name.to_string(), Number::of(&value)?)))
            .collect();
        Self { metrics, early_end }
    }

    /// The value of a metric, if it has one.
    pub fn get(&self, metric: &str) -> Option<Number> {
        let found = self.metrics.iter().find(|(name, _)| name == metric);
        found.map(|(_, number)| *number)
    }
}

impl SeedResult {
    /// Measures the panes of one run at their cursors.
    pub fn at<'a>(seed: u64, labs: impl Iterator<Item = &'a Lab>) -> Self {
        Self {
            seed,
            panes: labs.map(Numbers::of).collect(),
        }
    }

    /// When and why a pane's run ended early, if it did.
    pub fn early_end(&self, pane: usize) -> Option<EarlyEnd> {
        self.panes.get(pane)?.early_end.clone()
    }

    /// The value of a metric in a pane, if it has one.
    pub fn number(&self, pane: usize, metric: &str) -> Option<Number> {
        self.panes.get(pane)?.get(metric)
    }
}

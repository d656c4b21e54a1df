//! Helpers that the topics share, for reading metrics and phrasing comparisons.

use faultline_sim::Time;
use faultline_systems::{Lab, MetricValue, Metrics};

/// A run's metrics at its cursor.
pub(crate) struct Readings(Metrics);

impl Readings {
    pub fn of(lab: &Lab) -> Self {
        Self(lab.metrics())
    }

    /// A numeric metric.
    ///
    /// # Panics
    /// The system has no such metric, which its topic's tests would have shown.
    pub fn number(&self, name: &str) -> f64 {
        match self.0.iter().find(|(metric, _)| &**metric == name) {
            Some((_, MetricValue::Int(count))) => *count as f64,
            Some((_, MetricValue::Float(measure))) => *measure,
            _ => panic!("there is no numeric metric {name}"),
        }
    }

    /// A metric that names a state; empty if there is none.
    pub fn text(&self, name: &str) -> String {
        match self.0.iter().find(|(metric, _)| &**metric == name) {
            Some((_, MetricValue::Text(text))) => text.to_string(),
            _ => String::new(),
        }
    }

    /// A metric that counts something.
    pub fn count(&self, name: &str) -> u64 {
        self.number(name) as u64
    }
}

/// A moment to a tenth of a second, such as "16.8 s" or "30 s".
pub(crate) fn moment(at: Time) -> String {
    let tenths = at.as_nanos() / 100_000_000;
    format!("{}\u{a0}s", tenths as f64 / 10.0)
}

/// " instead of 13", ", as before" or, without an earlier value, nothing. Values are compared as
/// they are written, so that rounding never gives "0.2 s instead of 0.2 s".
pub(crate) fn instead_of(now: &str, before: Option<String>) -> String {
    match before {
        None => String::new(),
        Some(before) if before == now => ", as before".to_owned(),
        Some(before) => format!(" instead of {before}"),
    }
}

pub(crate) fn quoted(text: &str) -> String {
    format!("\u{201c}{text}\u{201d}")
}

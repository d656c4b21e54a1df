//! Formulas that predict a metric, drawn beside the points of a sweep.
//!
//! The formulas are listed here rather than with their systems, so that they add nothing to the
//! download on a lesson's first visit.

mod consensus;
mod load;
mod replication;

use faultline_sim::Time;

use crate::Values;

/// The run for which a formula is asked. A formula predicts the mean over all seeds.
#[derive(Clone, Copy, Debug)]
pub struct Conditions<'a> {
    /// The run's parameters.
    pub values: &'a Values,
    /// The run's commands, each as its time in nanoseconds and its text.
    pub commands: &'a [(u64, String)],
    /// When the metric is read.
    pub until: Time,
}

/// The result of a formula.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Prediction {
    /// The model in a few words, such as "M/M/1 queue".
    pub name: &'static str,
    /// The value, in the metric's unit.
    pub value: f64,
}

struct Formula {
    system: &'static str,
    metric: &'static str,
    name: &'static str,
    /// Computes the prediction; none if the run does not meet the formula's assumptions.
    value: fn(&Conditions) -> Option<f64>,
}

/// Predicts a system's metric with the first formula whose assumptions hold.
pub fn predict(system: &str, metric: &str, conditions: &Conditions) -> Option<Prediction> {
    [load::FORMULAS, replication::FORMULAS, consensus::FORMULAS]
        .into_iter()
        .flatten()
        .filter(|formula| formula.system == system && formula.metric == metric)
        .find_map(|formula| {
            Some(Prediction {
                name: formula.name,
                value: (formula.value)(conditions).filter(|value| value.is_finite())?,
            })
        })
}

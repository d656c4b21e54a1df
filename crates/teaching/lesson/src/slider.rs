//! The setting that a lesson's step offers as a slider.

use faultline_systems::{ParamKind, ParamSpec, Value};
use serde::{Deserialize, Serialize};

/// Unless the author lists values, a number is offered at these multiples of the run's own.
const FACTORS: [f64; 7] = [0.25, 0.5, 0.75, 1.0, 1.25, 1.5, 2.0];

/// A step's slider.
///
/// Trying its values takes runs, so a compiled lesson has it as its author wrote it. The compiler's
/// `offered_slider` fills in the label and the stops.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Slider {
    /// The parameter that it sets.
    pub param: String,
    /// Its name beside the track.
    pub label: String,
    /// The id of the only pane that it changes; empty for all of them.
    pub pane: String,
    /// Its values in ascending order, as the parameter reads them. The page adds the run's own.
    pub stops: Vec<String>,
    /// The sentence on its result, with placeholders for figures; empty for the headline's figure.
    pub says: String,
    /// Whether it comes from the article's figure, and so is offered only if its runs are quick.
    #[serde(skip)]
    pub is_from_article: bool,
}

/// Stops around a value, as text. The parameter may refuse some of them.
pub fn values_around(spec: &ParamSpec, own: Value) -> Vec<String> {
    if let ParamKind::Choice { options, .. } = spec.kind {
        return options.iter().map(|(name, _)| (*name).to_owned()).collect();
    }
    let scaled = |factor: f64| match own {
        Value::Int(own) => Value::Int((own as f64 * factor).round() as i64),
        Value::Float(own) => Value::Float(own * factor),
        Value::Span(own) => Value::Span(own.scaled(factor)),
        Value::Bool(_) | Value::Choice(_) => Value::Bool(factor > 1.0),
    };
    FACTORS.map(|factor| scaled(factor).to_string()).into()
}

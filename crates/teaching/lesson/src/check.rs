//! A step's checks: conditions on a metric, property or parameter of one pane, evaluated at the
//! time of the cursor.

use faultline_systems::{Lab, MetricValue, Metrics, PropertyReport, Values, number};
use serde::{Deserialize, Serialize};

/// A condition over a pane at the cursor.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Check {
    /// The pane's id; empty: the first.
    pub pane: String,
    /// A metric's name, or `property.<name>`, or `param.<name>`.
    pub metric: String,
    /// How to compare.
    pub is: Comparison,
    /// The value to compare with, as text. It is a number for a numeric metric, and "open", "held"
    /// or "violated" for a property.
    pub value: String,
    /// The message for a program's author, with `{}` for the measured value or `{%}` for it in
    /// percent, e.g. "{%} of the bits turn. The goal is 50 %."; may be empty.
    pub says: String,
}

/// How a check compares.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Comparison {
    /// Equal.
    #[default]
    Equals,
    /// Not equal.
    Not,
    /// Less than, numbers only.
    Below,
    /// More than, numbers only.
    Above,
    /// At most, numbers only.
    AtMost,
    /// At least, numbers only.
    AtLeast,
}

/// A pane's metrics, properties and parameters at the cursor, read once for all its checks.
pub struct Readings {
    metrics: Metrics,
    properties: Vec<PropertyReport>,
    values: Values,
}

/// The value that a check measured.
#[derive(Clone, Debug, PartialEq)]
pub enum Found {
    /// A measure or a count.
    Number(f64),
    /// A name or a state.
    Text(String),
}

impl Found {
    fn from_text(text: &str) -> Found {
        match number::read(text) {
            Some(number) => Found::Number(number),
            None => Found::Text(text.to_owned()),
        }
    }
}

/// Formats the value for a message.
impl std::fmt::Display for Found {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Found::Number(number) => number.fmt(f),
            Found::Text(text) => f.pad(text),
        }
    }
}

impl Readings {
    /// Reads a run at its cursor.
    pub fn of(lab: &Lab) -> Readings {
        Readings {
            metrics: lab.metrics(),
            properties: lab.properties(),
            values: lab.values().clone(),
        }
    }

    /// The value of a metric, of `property.<name>` ("open", "held" or "violated") or of
    /// `param.<name>`; none when there is no such thing at this moment.
    pub fn find(&self, metric: &str) -> Option<Found> {
        if let Some(name) = metric.strip_prefix("property.") {
            let report = self.properties.iter().find(|report| report.name == name)?;
            return Some(Found::Text(report.state.name().to_owned()));
        }
        if let Some(name) = metric.strip_prefix("param.") {
            return self
                .values
                .get(name)
                .map(|value| Found::from_text(&value.to_string()));
        }
        let (_, value) = self.metrics.iter().find(|(name, _)| &**name == metric)?;
        Some(match value {
            MetricValue::Int(count) => Found::Number(*count as f64),
            MetricValue::Float(measure) => Found::Number(*measure),
            MetricValue::Text(text) => Found::from_text(text),
        })
    }

    /// Whether the check holds. For a missing metric, only "not" holds.
    pub fn holds(&self, check: &Check) -> bool {
        match self.find(&check.metric) {
            Some(found) => compare(&found, check.is, &Found::from_text(&check.value)),
            None => check.is == Comparison::Not,
        }
    }
}

fn compare(found: &Found, is: Comparison, value: &Found) -> bool {
    match (found, value) {
        (Found::Number(found), Found::Number(value)) => {
            // Allow for rounding, so that a percentage written with one decimal place equals the
            // one computed from counts.
            let scale = found.abs().max(value.abs()).max(1.0);
            let equal = (found - value).abs() <= scale * 1e-9;
            match is {
                Comparison::Equals => equal,
                Comparison::Not => !equal,
                Comparison::Below => found < value && !equal,
                Comparison::Above => found > value && !equal,
                Comparison::AtMost => found < value || equal,
                Comparison::AtLeast => found > value || equal,
            }
        }
        _ => match is {
            Comparison::Equals => found == value,
            Comparison::Not => found != value,
            Comparison::Below | Comparison::Above => false,
            Comparison::AtMost | Comparison::AtLeast => false,
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comparisons_handle_numbers_rounding_and_text() {
        let check = |found: &str, is: Comparison, value: &str, expected: bool| {
            let left = Found::from_text(found);
            let right = Found::from_text(value);
            assert_eq!(
                compare(&left, is, &right),
                expected,
                "{found} {is:?} {value}"
            );
        };
        use Comparison::*;
        for (is, less, equal, more) in [
            (Equals, false, true, false),
            (Not, true, false, true),
            (Below, true, false, false),
            (Above, false, false, true),
            (AtMost, true, true, false),
            (AtLeast, false, true, true),
        ] {
            check("1", is, "2", less);
            check("2", is, "2.0", equal);
            check("3", is, "2", more);
        }
        check("74.60000000000001", Equals, "74.6", true);
        check("74.60000000000001", Above, "74.6", false);
        check("held", Equals, "held", true);
        check("held", Not, "open", true);
        check("held", Below, "1", false);
        check("inf", AtLeast, "1", false);
    }
}

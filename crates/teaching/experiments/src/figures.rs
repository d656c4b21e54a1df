//! The measurements of one run over an experiment's period. A sentence, a table and a file can say
//! only what is in here.

use std::fmt;

use faultline_session::early_end::metrics_and_end;
use faultline_sim::{Span, Time};
use faultline_studio::design::value::{number_text, value_text};
use faultline_systems::panels::seconds;
use faultline_systems::text::grouped;
use faultline_systems::{Lab, MetricValue, Value};
use faultline_view::Label;
use faultline_view::chart::number;

use crate::topics;

/// The start of the names of a run's settings, as in a lesson's checks.
const SETTING_PREFIX: &str = "param.";

/// One measurement.
#[derive(Clone, Debug, PartialEq)]
pub struct Figure {
    /// The name of a metric, of something that a topic measures, or of a setting.
    pub name: Label,
    /// Its value, unrounded.
    pub value: MetricValue,
    /// Such as "ms" or "%"; empty for a count.
    pub unit: &'static str,
    /// A metric's description, such as "Calls that timed out."; empty for any other figure.
    pub help: &'static str,
    /// A setting as its control shows it. A measurement has none, and is rounded instead.
    shown: Option<String>,
}

impl Figure {
    /// Its value, unless that is a name.
    pub fn number(&self) -> Option<f64> {
        match self.value {
            MetricValue::Int(count) => Some(count as f64),
            MetricValue::Float(measure) => Some(measure),
            MetricValue::Text(_) => None,
        }
    }

    /// Whether it is one of the run's settings.
    pub fn is_setting(&self) -> bool {
        self.shown.is_some()
    }

    /// Its value in its own unit, to so many decimal places.
    pub(crate) fn rounded(&self, decimals: usize) -> String {
        let Some(value) = self.number() else {
            return self.to_string();
        };
        let digits = match decimals {
            0 => signed(value.round() as i64),
            _ => format!("{value:.decimals$}"),
        };
        match self.unit {
            "%" => digits + "%",
            "ms" | "s" => format!("{digits}\u{a0}{}", self.unit),
            _ => digits,
        }
    }
}

/// Rounds a figure as the stage does.
impl fmt::Display for Figure {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let duration = |unit: Span, count: f64| {
            if count > 0.0 {
                seconds(unit.scaled(count))
            } else {
                format!("{} s", number(count * unit.as_secs_f64()))
            }
        };
        let text = match (&self.shown, &self.value, self.unit, self.number()) {
            (Some(shown), ..) => return out.write_str(shown),
            (_, MetricValue::Text(text), ..) => return out.write_str(text),
            (.., "ms", Some(millis)) => duration(Span::from_millis(1), millis),
            (.., "s", Some(count)) => duration(Span::from_secs(1), count),
            (_, MetricValue::Int(count), "%", _) => format!("{count}%"),
            (.., "%", _) => self.rounded(1),
            (_, MetricValue::Int(count), ..) => signed(*count),
            (_, MetricValue::Float(measure), ..) => number(*measure),
        };
        out.write_str(&text.replace(' ', "\u{a0}"))
    }
}

fn signed(count: i64) -> String {
    let sign = if count < 0 { "\u{2212}" } else { "" };
    format!("{sign}{}", grouped(count.unsigned_abs()))
}

/// Everything that was measured in one run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Figures(Vec<Figure>);

impl Figures {
    /// Measures a run up to its cursor: its metrics, what its topic adds to them, and its settings.
    /// The reader acted at `since`, which matters to the figures about what followed.
    pub fn of(lab: &Lab, since: Time) -> Self {
        let mut figures = Self::default();
        for (name, value) in metrics_and_end(lab) {
            let mut specs = lab.info().metrics.iter();
            let spec = specs.find(|spec| spec.describes(&name));
            let (unit, help) = spec.map_or(("", ""), |spec| (spec.unit, spec.help));
            figures.0.push(Figure {
                name,
                value,
                unit,
                help,
                shown: None,
            });
        }
        topics::of(lab.info().name).measure(lab, since, &mut figures);
        for (spec, value) in lab.values().iter() {
            let (value, shown) = match value {
                Value::Int(count) => (MetricValue::Int(count), signed(count)),
                Value::Float(amount) => (amount.into(), number_text(value)),
                Value::Span(span) => (span.into(), number_text(value).replace(' ', "\u{a0}")),
                _ => (value.to_string().as_str().into(), value_text(spec, value)),
            };
            figures.0.push(Figure {
                name: format!("{SETTING_PREFIX}{}", spec.name).into(),
                value,
                unit: "",
                help: "",
                shown: Some(shown),
            });
        }
        figures
    }

    /// Adds a measurement. A [`Span`] becomes a number of milliseconds.
    pub(crate) fn add(
        &mut self,
        name: impl Into<Label>,
        value: impl Into<MetricValue>,
        unit: &'static str,
    ) {
        self.0.push(Figure {
            name: name.into(),
            value: value.into(),
            unit,
            help: "",
            shown: None,
        });
    }

    /// The figure of this name, if the run has one.
    pub fn get(&self, name: &str) -> Option<&Figure> {
        self.0.iter().find(|figure| *figure.name == *name)
    }

    /// The figures apart from the settings.
    pub fn measured(&self) -> impl Iterator<Item = &Figure> {
        self.0.iter().filter(|figure| !figure.is_setting())
    }

    /// A numeric figure.
    ///
    /// # Panics
    /// The run has no such figure, which the topic's tests would have shown.
    pub(crate) fn number(&self, name: &str) -> f64 {
        let number = self.get(name).and_then(Figure::number);
        number.unwrap_or_else(|| panic!("there is no numeric figure {name}"))
    }

    /// Whether the run has this figure, and it is above zero.
    pub(crate) fn has(&self, name: &str) -> bool {
        let number = self.get(name).and_then(Figure::number);
        number.is_some_and(|number| number > 0.0)
    }

    /// A figure that names a node, a state or a choice; empty if there is none.
    pub(crate) fn text(&self, name: &str) -> &str {
        match self.get(name).map(|figure| &figure.value) {
            Some(MetricValue::Text(text)) => text,
            _ => "",
        }
    }
}

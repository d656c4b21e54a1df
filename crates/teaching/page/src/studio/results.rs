//! The figures at the top of the side panel.

use faultline_studio::follow::{Category, Subject};
use faultline_systems::text::grouped;
use faultline_systems::{Lab, MetricValue, Metrics};

/// A result, from the start of the run to the cursor.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The metric's name.
    pub metric: &'static str,
    /// Its label, and a shorter one for a phone.
    pub labels: [&'static str; 2],
    /// The value, with its unit.
    pub value: String,
    /// That of the design which it is set against.
    pub reference: Option<String>,
    /// Whether it counts things that went wrong, and there are some.
    pub is_bad: bool,
    /// A request behind the figure, which can be followed.
    pub case: Option<Subject>,
}

#[derive(Clone, Copy)]
enum Figure {
    Answered,
    Latency,
    Anomalies(Category),
    Cost,
}

#[rustfmt::skip]
const FIGURES: [(&str, [&str; 2], Figure); 6] = [
    ("availability_percent", ["Requests answered", "Answered"], Figure::Answered),
    ("latency_ms_p99", ["p99 when answered", "p99"], Figure::Latency),
    ("lost_writes", ["Lost writes", "Lost"], Figure::Anomalies(Category::Lost)),
    ("duplicate_writes", ["Duplicate payments", "Duplicate"], Figure::Anomalies(Category::Duplicate)),
    ("stale_reads", ["Stale reads", "Stale"], Figure::Anomalies(Category::Stale)),
    ("cost_usd", ["Cost a month", "Cost"], Figure::Cost),
];

pub(super) fn rows(lab: &Lab, reference: Option<&Lab>) -> Vec<Row> {
    let (metrics, reference) = (lab.metrics(), reference.map(Lab::metrics));
    let row = |(metric, labels, figure): (&'static str, [&'static str; 2], Figure)| {
        let case = match figure {
            Figure::Answered => (number(&metrics, "failed") > 0.0).then_some(Subject::FAILED),
            Figure::Latency => (number(&metrics, "succeeded") > 0.0).then_some(Subject::SLOW),
            Figure::Anomalies(kind) => {
                (number(&metrics, metric) > 0.0).then_some(Subject::Case(kind, 0))
            }
            Figure::Cost => None,
        };
        Row {
            metric,
            labels,
            value: figure.text(&metrics, metric),
            reference: reference.as_ref().map(|other| figure.text(other, metric)),
            is_bad: case.is_some() && !matches!(figure, Figure::Latency),
            case,
        }
    };
    FIGURES.map(row).into()
}

impl Figure {
    fn text(self, metrics: &Metrics, name: &str) -> String {
        let [value, succeeded, failed] =
            [name, "succeeded", "failed"].map(|name| number(metrics, name));
        match self {
            Self::Answered if succeeded + failed == 0.0 => "\u{2013}".to_owned(),
            Self::Answered if failed == 0.0 => "100%".to_owned(),
            // A single failure must not be rounded away.
            Self::Answered => format!("{:.1}%", value.min(99.9)),
            Self::Latency if succeeded == 0.0 => "\u{2013}".to_owned(),
            Self::Latency if value >= 999.5 => format!("{:.1} s", value / 1e3),
            Self::Latency if value < 9.95 => format!("{value:.1} ms"),
            Self::Latency => format!("{value:.0} ms"),
            Self::Anomalies(_) => grouped(value as u64),
            Self::Cost => format!("${}", grouped(value as u64)),
        }
    }
}

fn number(metrics: &Metrics, name: &str) -> f64 {
    match metrics.iter().find(|(own, _)| **own == *name) {
        Some((_, MetricValue::Int(count))) => *count as f64,
        Some((_, MetricValue::Float(measure))) => *measure,
        _ => 0.0,
    }
}

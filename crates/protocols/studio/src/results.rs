//! The table of results, for the page's side panel and the exported picture.

use faultline_runtime::text::grouped;
use faultline_runtime::{Lab, MetricValue, Metrics};

use crate::Studio;
use crate::design::Kind;
use crate::follow::{Category, Subject};
use crate::status::Outcomes;

/// The footnote that explains an asterisk after a figure.
pub const FOOTNOTE: &str = "* Lower, but fewer requests succeeded.";
/// Results count as comparable only if a design did at least this share of the other's work. With
/// less, it had fewer chances to go wrong.
const COMPARABLE_WORK_SHARE: f64 = 0.95;
/// About how many characters fit across the side panel, or a phone.
const LINE_CHARS: usize = 51;

/// A result, from the start of the run to the cursor.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The metric's name.
    pub metric: &'static str,
    /// Its label, and a shorter one for a phone.
    pub labels: [&'static str; 2],
    /// The value, with its unit.
    pub value: String,
    /// The value for the design that it is compared with.
    pub reference: Option<String>,
    /// Whether it counts things that went wrong, and there are some.
    pub is_bad: bool,
    /// Whether either value has an asterisk, and so needs the [`FOOTNOTE`].
    pub has_footnote: bool,
    /// A request behind the figure, which can be followed.
    pub case: Option<Subject>,
}

#[derive(Clone, Copy)]
enum Figure {
    OnTime,
    Late,
    Wait,
    Backlog,
    Anomalies(Category),
    Recovered,
    Unsaved,
    Orphaned,
    Cost,
}

#[rustfmt::skip]
const FIGURES: [(&str, [&str; 2], Figure); 11] = [
    ("served_percent", ["Answered on time", "On time"], Figure::OnTime),
    ("late_requests", ["Answered late", "Late"], Figure::Late),
    ("wait_ms_p99", ["p99 wait", "p99"], Figure::Wait),
    ("pending_writes", ["Queued writes", "Queued"], Figure::Backlog),
    ("lost_writes", ["Lost writes", "Lost"], Figure::Anomalies(Category::Lost)),
    ("recovered_writes", ["Lost for a time", "Recovered"], Figure::Recovered),
    ("unsaved_writes", ["Only in memory", "Unsaved"], Figure::Unsaved),
    ("duplicate_writes", ["Duplicate payments", "Duplicate"], Figure::Anomalies(Category::Duplicate)),
    ("orphaned_charges", ["Failed but charged", "Failed, charged"], Figure::Orphaned),
    ("stale_reads", ["Stale reads", "Stale"], Figure::Anomalies(Category::Stale)),
    ("cost_usd", ["Cost a month", "Cost"], Figure::Cost),
];

/// A run's results at its cursor, beside those of any run that it is compared with.
pub fn rows(lab: &Lab, reference: Option<&Lab>) -> Vec<Row> {
    let current = Column::of(lab);
    let reference = reference.map(Column::of);
    let row = |(metric, labels, figure): (&'static str, [&'static str; 2], Figure)| {
        let mut cell = current.cell(figure, metric);
        let mut other = reference.as_ref().map(|other| other.cell(figure, metric));
        if !cell.is_needed && !other.as_ref().is_some_and(|other| other.is_needed) {
            return None;
        }
        let has_footnote = other
            .as_mut()
            .is_some_and(|other| cell.qualify(other) || other.qualify(&cell));
        let case = current.case(figure, cell.value);
        Some(Row {
            metric,
            labels,
            is_bad: match figure {
                Figure::OnTime => case.is_some(),
                Figure::Anomalies(_) | Figure::Recovered | Figure::Unsaved | Figure::Orphaned => {
                    cell.value > 0.0
                }
                Figure::Late | Figure::Wait | Figure::Backlog | Figure::Cost => false,
            },
            value: cell.text,
            reference: other.map(|other| other.text),
            has_footnote,
            case,
        })
    };
    FIGURES.into_iter().filter_map(row).collect()
}

/// Whether the results are too wide to stand side by side under their short labels.
pub fn is_crowded(rows: &[Row]) -> bool {
    let width = |row: &Row| {
        let texts = [row.labels[1], &row.value].into_iter();
        let texts = texts.chain(row.reference.as_deref());
        texts.map(|text| text.chars().count()).max().unwrap_or(0) + 1
    };
    rows.iter().map(width).sum::<usize>() > LINE_CHARS
}

/// One design's results.
struct Column {
    metrics: Metrics,
    outcomes: Outcomes,
    has_queue: bool,
    first_orphan: Option<Subject>,
}

struct Cell {
    value: f64,
    text: String,
    /// How many requests the value is based on, if serving fewer could make it look better.
    basis: Option<f64>,
    /// Whether the figure is worth a row in the table.
    is_needed: bool,
}

impl Cell {
    /// Adds an asterisk if this cell beats `other` only after doing less work, and returns whether
    /// it added one.
    fn qualify(&mut self, other: &Self) -> bool {
        let did_less = self
            .basis
            .zip(other.basis)
            .is_some_and(|(basis, other)| basis < COMPARABLE_WORK_SHARE * other);
        let is_misleading = did_less && self.value < other.value && self.text != other.text;
        if is_misleading {
            self.text.push('*');
        }
        is_misleading
    }
}

impl Column {
    fn of(lab: &Lab) -> Self {
        let run = lab.scene::<Studio>();
        let orphan = run.system.audit.findings.first_orphan;
        Self {
            first_orphan: orphan.map(|(payment, _)| Subject::Request(payment.id)),
            metrics: lab.metrics(),
            outcomes: Studio::outcomes(run),
            has_queue: run.system.design().parts_of(Kind::Queue).next().is_some(),
        }
    }

    fn number(&self, name: &str) -> f64 {
        match self.metrics.iter().find(|(metric, _)| **metric == *name) {
            Some((_, MetricValue::Int(count))) => *count as f64,
            Some((_, MetricValue::Float(measure))) => *measure,
            _ => 0.0,
        }
    }

    fn cell(&self, figure: Figure, metric: &str) -> Cell {
        let [value, succeeded, writes] =
            [metric, "succeeded", "confirmed_writes"].map(|name| self.number(name));
        let basis = match figure {
            Figure::OnTime | Figure::Orphaned | Figure::Cost => None,
            Figure::Late | Figure::Wait => Some(succeeded),
            Figure::Anomalies(Category::Stale) => Some(succeeded - writes),
            Figure::Anomalies(_) | Figure::Backlog | Figure::Recovered | Figure::Unsaved => {
                Some(writes)
            }
        };
        let text = match figure {
            // No request has tested this figure yet, so show a dash rather than a reassuring zero.
            _ if basis == Some(0.0) && value == 0.0 => "\u{2013}".to_owned(),
            Figure::OnTime => self.outcomes.headline(),
            Figure::Late => self.outcomes.late_figure(),
            Figure::Wait if value >= 999.5 => format!("{:.1} s", value / 1e3),
            Figure::Wait if value < 9.95 => format!("{value:.1} ms"),
            Figure::Wait => format!("{value:.0} ms"),
            Figure::Cost => format!("${}", grouped(value as u64)),
            _ => grouped(value as u64),
        };
        let is_needed = match figure {
            Figure::Late | Figure::Recovered | Figure::Unsaved | Figure::Orphaned => value > 0.0,
            Figure::Backlog => self.has_queue,
            _ => true,
        };
        Cell {
            value,
            text,
            basis,
            is_needed,
        }
    }

    fn case(&self, figure: Figure, value: f64) -> Option<Subject> {
        let any = |metric, subject| (self.number(metric) > 0.0).then_some(subject);
        let waiting = self
            .outcomes
            .longest_wait
            .map(|(_, id)| Subject::Request(id));
        let failed = any("failed", Subject::FAILED);
        let late = any("late_requests", Subject::SLOW);
        match figure {
            Figure::OnTime => failed.or(waiting).or(late),
            Figure::Late => late,
            Figure::Orphaned => self.first_orphan,
            Figure::Wait if value > self.number("latency_ms_p99") => waiting.or(failed).or(late),
            Figure::Wait => any("succeeded", Subject::SLOW),
            Figure::Anomalies(kind) => (value > 0.0).then_some(Subject::Case(kind, 0)),
            Figure::Recovered => (value > 0.0).then_some(Subject::Case(Category::Lost, 0)),
            Figure::Backlog | Figure::Unsaved | Figure::Cost => None,
        }
    }
}

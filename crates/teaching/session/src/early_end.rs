//! Warnings for a chart, table or export of a run that ended early.

use faultline_systems::text::capitalised;
use faultline_systems::{EarlyEnd, Lab, MetricValue, Metrics};

/// The name of the first entry that [`metrics_and_end`] adds; `CAUSE_METRIC` names the second.
pub(crate) const TIME_METRIC: &str = "ended_early_at_ms";
const CAUSE_METRIC: &str = "ended_early_because";

/// A run's metrics, followed by when and why it ended early, if it did.
pub fn metrics_and_end(lab: &Lab) -> Metrics {
    let mut metrics = lab.metrics();
    if let Some(end) = lab.early_end() {
        metrics.push((
            TIME_METRIC.into(),
            MetricValue::Float(end.at.as_millis_f64()),
        ));
        metrics.push((CAUSE_METRIC.into(), MetricValue::Text(end.cause.into())));
    }
    metrics
}

/// The warning shown above the metrics of a run that ended early.
pub fn warning(subject: &str, end: &EarlyEnd) -> String {
    let subject = capitalised(subject);
    format!("{subject} {end}. Its metrics do not describe a complete run.")
}

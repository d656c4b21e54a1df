//! One seed's result, which goes from the worker that ran it to the one that writes the report.

use faultline_nodes::{MistakeKind, Outcome, Summary};
use faultline_sim::Span;
use serde::{Deserialize, Serialize};

use crate::wire::{JsResult, Verdict, to_js_error};

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Row {
    seed: String,
    verdict: Verdict,
    /// The run's priority for the report, which covers the lowest rank and then the lowest seed.
    pub rank: u32,
    /// Whether to skip the other seeds, which would only repeat this problem, slowly.
    is_hopeless: bool,
    reason: String,
    anomaly: Option<String>,
    faults: usize,
    requests: usize,
    succeeded: usize,
    messages_per_op: f64,
    latencies: [Option<u64>; 2],
}

impl Row {
    pub fn new(outcome: &Outcome) -> Self {
        use MistakeKind::{Limit, Storm, Unsupported};
        let run = outcome.summary();
        Self {
            seed: run.seed.to_string(),
            verdict: Verdict(run.validity),
            rank: run.rank(),
            is_hopeless: outcome.workload.is_none()
                || matches!(run.mistake, Some(Limit | Storm | Unsupported)),
            reason: run.reason,
            anomaly: run.anomaly,
            faults: run.faults,
            requests: run.requests,
            succeeded: run.succeeded,
            messages_per_op: run.messages_per_op,
            latencies: [run.latency_p50, run.latency_p95].map(|span| span.map(Span::as_nanos)),
        }
    }

    /// Fills in `run` from this row, because a `Summary` can only be constructed from an outcome.
    pub fn into_summary(self, mut run: Summary) -> JsResult<Summary> {
        run.seed = self.seed.parse().map_err(to_js_error)?;
        run.validity = self.verdict.0;
        run.reason = self.reason;
        run.anomaly = self.anomaly;
        run.mistake = None;
        run.faults = self.faults;
        run.requests = self.requests;
        run.succeeded = self.succeeded;
        run.messages_per_op = self.messages_per_op;
        [run.latency_p50, run.latency_p95] =
            self.latencies.map(|nanos| nanos.map(Span::from_nanos));
        Ok(run)
    }
}

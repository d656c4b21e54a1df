//! The figures that the mechanism and the results share. Those that are measured cover the moving
//! window, so each is the value at which its chart's line ends.

use faultline_runtime::Scene;
use faultline_runtime::panels::seconds;
use faultline_runtime::text::grouped;
use faultline_runtime::traffic::Percentiles;
use faultline_sim::Span;

use super::{Member, Service};

/// Slow batches can leave the window empty, and then the whole run stands in for it.
pub(super) fn percentiles(run: &Scene<Service>) -> Option<Percentiles> {
    let latencies = &run.system.latencies;
    latencies
        .recent(run.now())
        .or_else(|| latencies.percentiles())
}

/// The median and the p95 latency, in words.
pub(super) fn latencies(run: &Scene<Service>) -> [String; 2] {
    match percentiles(run) {
        Some(all) => [all.p50, all.p95].map(seconds),
        None => ["–", "–"].map(String::from),
    }
}

/// The metric `throughput_per_s`, in words.
pub(super) fn throughput(run: &Scene<Service>) -> String {
    grouped(libm::round(run.system.throughput(run.now())) as u64)
}

/// How long a request takes on a server that has nothing else to do.
pub(super) fn work(run: &Scene<Service>, member: &Member) -> Span {
    let settings = run.config();
    let own = settings.slowness(member.server.load_factor(member.id, settings));
    settings
        .work
        .scaled(own * run.network().slowness(member.id))
}

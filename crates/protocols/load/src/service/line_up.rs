//! A bar chart of the latest requests, sorted by latency, so that a learner can find the median and
//! the p95 by counting bars.

use faultline_runtime::Scene;
use faultline_runtime::panels::seconds;
use faultline_sim::Span;
use faultline_view::Tone;
use faultline_view::chart::{Axis, Bar, Chart};
use faultline_view::picture::{Block, chart, figure};

use super::Service;

/// How many requests are shown: the smallest number of which 95% is a whole number.
const SAMPLE_SIZE: usize = 20;
/// The ranks of the median and the p95 among them, counted from 1.
const MEDIAN_RANK: usize = SAMPLE_SIZE / 2;
const P95_RANK: usize = SAMPLE_SIZE * 95 / 100;

/// The latencies of the latest requests, shortest first; none until there are enough.
fn latencies(run: &Scene<Service>) -> Option<[Span; SAMPLE_SIZE]> {
    let latest = run
        .log()
        .rev()
        .take(SAMPLE_SIZE)
        .map(|(.., ended)| ended.latency);
    let mut latest: [Span; SAMPLE_SIZE] = latest.collect::<Vec<_>>().try_into().ok()?;
    latest.sort_unstable();
    Some(latest)
}

/// The headline and the chart.
pub(super) fn results(run: &Scene<Service>) -> (Block, Block) {
    let ticks = [1, 5, MEDIAN_RANK, 15, P95_RANK].map(|rank| (rank as f64, rank.to_string()));
    let ranks = Axis::new("Fastest to slowest", "")
        .between(0.4, SAMPLE_SIZE as f64 + 0.6)
        .ticks(ticks.into());
    let waits = Axis::new(
        &format!("Latency of the latest {SAMPLE_SIZE} requests"),
        "seconds",
    );
    let mut bars = Chart::new(ranks, waits.including(0.0))
        .placeholder(&format!("Fewer than {SAMPLE_SIZE} requests have finished"));
    let Some(latencies) = latencies(run) else {
        return (Block::default(), chart(bars));
    };
    let bar = |(rank, latency): (usize, &Span)| {
        let tone = match rank {
            MEDIAN_RANK | P95_RANK => Tone::Series(0),
            _ => Tone::Hair,
        };
        let middle = rank as f64;
        Bar::new(middle - 0.4, middle + 0.4, latency.as_secs_f64(), tone)
    };
    bars = bars.bars((1..).zip(&latencies).map(bar));
    for (rank, name) in [(MEDIAN_RANK, "median"), (P95_RANK, "p95")] {
        bars = bars.mark(rank as f64, name);
    }
    let [median, p95] = [MEDIAN_RANK, P95_RANK].map(|rank| seconds(latencies[rank - 1]));
    let headline = figure(p95).and("p95 latency").strong();
    (headline.and(format!("\nmedian {median}")), chart(bars))
}

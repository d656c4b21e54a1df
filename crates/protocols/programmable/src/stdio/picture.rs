//! Draws a test's results: the verdict, and either the requests that caused it or the latency of
//! all requests.

use faultline_runtime::Scene;
use faultline_sim::Span;
use faultline_view::View;
use faultline_view::chart::Chart;

use super::mechanism;
use super::schedule::Phase;
use super::system::Stdio;
use crate::host::results;
use crate::latency_chart::{Window, latency_chart};

/// The most successes that the chart shows, and likewise the most failures.
const POINTS_MAX: usize = 600;
/// How far back the chart reaches.
const TIME_WINDOW: Span = Span::from_secs(35);

pub fn view(run: &Scene<Stdio>) -> View {
    results::view(run, &run.system.verdict, mechanism::view(run), latencies)
}

/// The chart of latencies. At a high rate it shows a sample of the requests, whose stride changes
/// only when their count doubles.
fn latencies(run: &Scene<Stdio>) -> Chart {
    let judge = &run.system.judge;
    let last = judge.recent().next_back().map(|(end, _)| end);
    let first = judge
        .history
        .partition_point(|request| Some(request.start + TIME_WINDOW) < last);
    let recent = &judge.history[first..];
    let stride = |count: usize| count.div_ceil(POINTS_MAX).next_power_of_two();
    let strides = [recent.len().min(judge.failed as usize), recent.len()].map(stride);
    let sample = recent.iter().zip(first..).filter_map(|(request, index)| {
        let end = request
            .end
            .filter(|_| index.is_multiple_of(strides[usize::from(request.is_ok())]))?;
        Some((end, end.since(request.start), request.is_ok()))
    });
    let last = last.filter(|_| run.system.phase == Phase::Over);
    latency_chart(run, Window::new(run.now(), last, 1), sample)
}

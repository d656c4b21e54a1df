//! Tests that the headline's figure agrees with the chart beside it, and with the mechanism view.

use faultline_runtime::panels::seconds;
use faultline_runtime::testing::{expect_said, number};
use faultline_sim::Span;

use super::mechanism::expect_described;
use super::run;
use crate::testing::peak_and_last;

#[test]
fn the_p95_is_where_its_line_ends_after_a_recovery() {
    let lab = run(
        "policy=round-robin rate=30 window=2s",
        "1s slow 3 10; 5s slow 3 1",
        "15s",
    );
    let (_, last) = peak_and_last(&lab, "Recent latency", "p95");
    assert!(last < 0.5 && number(&lab, "latency_ms_p95") > 1_000.0);
    let p95 = seconds(Span::from_secs(1).scaled(last));
    expect_said(&lab, &[&format!("{p95} p95 latency")]);
}

#[test]
fn the_throughput_is_the_metric_in_every_view() {
    let lab = run("phase=4 window=5s", "9s crash 2", "19s");
    let metric = number(&lab, "throughput_per_s");
    assert_eq!(peak_and_last(&lab, "Throughput", "Average").1, metric);
    let phrase = format!("{metric:.0} requests/s");
    expect_said(&lab, &[&phrase]);
    expect_described(&lab, &phrase);
}

#[test]
fn a_crash_is_measured_in_timeouts() {
    let lab = run("rate=20", "1s crash 2", "10s");
    let lost = number(&lab, "timeouts");
    assert!(lost > 0.0);
    assert_eq!(peak_and_last(&lab, "Timeouts", "").1, lost);
    expect_said(&lab, &[&format!("{lost} timed out, of")]);
}

#[test]
fn the_peak_queue_length_is_the_top_of_its_chart_at_every_size() {
    for nodes in [1, 3, 8, 20] {
        let set = format!("nodes={nodes} rate={} discipline=fifo", nodes * 20);
        // The slow server's responses come too late to report its load.
        let lab = run(&set, "1s slow 1 10; 9s slow 1 0.1", "12s");
        let line = if nodes > 5 { "Busiest" } else { "Server 1" };
        let (peak, _) = peak_and_last(&lab, "Queue length", line);
        assert_eq!(peak, number(&lab, "active_max"), "{nodes} servers");
        expect_said(&lab, &[&format!("{peak} peak queue length")]);
    }
}

#[test]
fn the_line_up_takes_its_median_and_p95_from_the_latest_requests() {
    let set = "policy=round-robin rate=30 line_up=on";
    expect_said(&run(set, "", "200ms"), &["Fewer than 20 requests"]);
    // A third of the requests go to the slow server, and time out.
    let lab = run(set, "2s slow 3 10", "16s");
    let log = lab.scene::<super::Service>().log();
    let mut latest: Vec<_> = log
        .rev()
        .take(20)
        .map(|(.., ended)| ended.latency)
        .collect();
    latest.sort_unstable();
    assert!(latest[9] < Span::from_millis(100) && latest[18] == Span::from_secs(5));
    let median = format!("median {}", seconds(latest[9]));
    expect_said(&lab, &["5.0 s p95 latency", &median]);
}

//! No figure improves because things got worse, and all reports of a run agree.

use faultline_runtime::Lab;
use faultline_runtime::testing::{expect_said, is_violated, number, numbers, replay, seek};
use faultline_sim::Time;
use faultline_studio::picture::charts;
use faultline_testing::seeds;

use crate::audit::with_random_faults;
use crate::parts::{expect, play, status};

/// The last value of the chart's line with this label, if there is such a line.
fn last_chart_value(lab: &Lab, label: &str) -> Option<f64> {
    let charts = charts(lab, None);
    let mut lines = charts.iter().flat_map(|chart| chart.lines());
    Some(lines.find(|line| line.label() == label)?.points().last()?.1)
}

#[test]
fn no_timeout_deadline_or_closed_loop_hides_an_outage() {
    for clients in [
        "",
        "Users.deadline=10s",
        "Users.arrivals=closed",
        "Users.arrivals=closed Users.users=2 Users.think_time=5ms",
        "Users.arrivals=closed Users.deadline=10s",
    ] {
        for (timeout, min_wait) in [("1s", 950), ("30s", 7_000)] {
            let set = format!("{clients} Users.Shop.timeout={timeout}");
            let lab = play("Users>Shop", &set, "4s crash Shop1", "12s");
            // Shop was up for a third of the run.
            expect(&lab, "served_percent", 30..=39);
            expect(&lab, "wait_ms_p99", min_wait..8_100);
            expect(&lab, "recent_availability_percent", ..=0);
        }
    }
}

#[test]
fn unanswered_requests_are_in_the_headline_the_card_the_chart_and_the_summary() {
    let set = "Users.Shop.timeout=30s Users.deadline=10s";
    let mut lab = play("Users>Shop", set, "1s crash Shop1; 7s crash Users", "6s");
    let outcomes = status(&lab).totals.outcomes;
    assert!(outcomes.headline().starts_with('≥'));
    expect_said(&lab, &[&outcomes.headline()]);
    assert!(lab.view().mechanism.describe()[1].ends_with("0 waiting."));
    assert!(last_chart_value(&lab, "Unanswered") > Some(4_900.0));
    assert!(
        lab.text()
            .contains(&format!("{} still waiting", outcomes.waiting))
    );
    expect(&lab, "availability_percent", 100..);

    let served = number(&lab, "served_percent");
    seek(&mut lab, "9s");
    expect(&lab, "waiting_requests", ..=0);
    assert!(number(&lab, "served_percent") < served);
}

#[test]
fn a_healthy_run_is_not_marked_down_and_rejections_do_not_shorten_the_wait() {
    for (set, served) in [
        ("Limiter.rate=1000", 100..=100),
        ("Limiter.rate=1000 Users.arrivals=closed", 100..=100),
        ("Users.rate=500 Limiter.rate=1 Limiter.burst=1", 0..=1),
    ] {
        let lab = play("Users>Limiter>Shop", set, "", "3s");
        expect(&lab, "served_percent", served);
        assert_eq!(number(&lab, "wait_ms_p99"), number(&lab, "latency_ms_p99"));
        assert_eq!(last_chart_value(&lab, "Unanswered"), None);
    }
}

#[test]
fn a_backlog_is_charted_as_it_grows_and_drains() {
    let commands = "0s crash Worker1; 3500ms restart Worker1";
    let mut lab = play(
        "Users>Shop>Queue>Worker",
        "Users.writes=100",
        commands,
        "3s",
    );
    assert!(last_chart_value(&lab, "Queued") > Some(250.0));
    seek(&mut lab, "8s");
    assert!(last_chart_value(&lab, "Queued").unwrap() < 10.0);
}

#[test]
fn under_random_faults_the_verdicts_metrics_summary_and_charts_agree() {
    for seed in seeds(12, 300) {
        let mut lab = with_random_faults(seed);
        let mut before = [0.0; 2];
        let names = lab.node_names();
        let disks: Vec<_> = names
            .iter()
            .filter(|name| ["A1", "A2", "B1", "Queue"].contains(&&***name))
            .collect();
        for (round, at) in [5_300, 5_500, 9_700].into_iter().enumerate() {
            let wipe = format!(
                "restart {} --empty",
                disks[(seed as usize / 6 + round) % disks.len()]
            );
            lab.insert(Time::from_millis(at), &wipe).unwrap();
        }
        for second in 1..=22 {
            // Stop a nanosecond early, because a chart's last point leaves out events at exactly
            // the end of its second.
            lab.seek(Time(Time::from_secs(second).0 - 1), u64::MAX);
            let [lost, recovered, duplicates, stale, queued, served, on_time] = numbers(
                &lab,
                [
                    "lost_writes",
                    "recovered_writes",
                    "duplicate_writes",
                    "stale_reads",
                    "pending_writes",
                    "served_percent",
                    "on_time_percent",
                ],
            );
            let harm = [lost + recovered, duplicates];
            let text = lab.text();
            let run = replay(&lab);
            let verdicts =
                ["no_lost_writes", "no_duplicate_payments"].map(|name| is_violated(&lab, name));
            assert_eq!(verdicts, harm.map(|count| count > 0.0), "{run}");
            assert!(harm[0] >= before[0] && harm[1] >= before[1], "{run}");
            assert!((served - on_time).abs() < 1e-9, "{run}");
            assert!(
                text.contains(&format!(" {lost} lost, {duplicates} duplicated")),
                "{run}"
            );
            assert_eq!(text.contains("later recovered"), recovered > 0.0, "{run}");
            before = harm;

            lab.seek(Time::from_secs(second), u64::MAX);
            let lines = ["Lost", "Duplicated", "Stale", "Queued"];
            assert_eq!(
                lines.map(|line| last_chart_value(&lab, line).unwrap_or(0.0)),
                [lost, duplicates, stale, queued],
                "{run}"
            );
        }
    }
}

//! SWIM, against the figures of its paper's analysis.

use serde_json::Value;

use crate::scratch;
use crate::trials::{Trials, violated};

const CUT_LINK: &str = "0s cut 1>4; 0s cut 4>1";
/// A measurement may be this many standard errors from its expected value.
const ERRORS_MAX: f64 = 3.0;

fn metric(report: &Value, name: &str) -> f64 {
    report["metrics"][name].as_f64().expect(name)
}

#[test]
fn one_cut_link_gets_a_healthy_node_suspected_only_without_helpers() {
    let trials = Trials::new("swim", "cut");
    for seed in faultline_testing::seeds(2, 20) {
        // Within 6 s, nodes 1 and 4 have both judged a probe of every peer.
        let options = |helpers| format!("--set helpers={helpers} --seed {seed} --until 6s");
        let alone = trials.run(&options(0), CUT_LINK);
        let helped = trials.run(&options(1), CUT_LINK);
        assert_eq!(metric(&alone, "wrongly_accused"), 2.0, "seed {seed}");
        assert_eq!(metric(&helped, "wrongly_accused"), 0.0, "seed {seed}");
        assert!(
            metric(&helped, "direct_failed_percent") > 0.0,
            "seed {seed}"
        );
    }
}

#[test]
#[ignore = "long; --full runs it"]
fn a_probe_fails_only_if_loss_spoils_the_direct_route_and_every_helpers() {
    let trials = Trials::new("swim", "loss");
    // At 5%, three helpers fail 0.06% of the time, which only the full sweep can tell from never.
    // The same formula is therefore also tested where failures are common.
    for (loss, helpers, runs) in [(5, 0, 3), (5, 3, 16), (20, 3, 2)] {
        let arrives = 1.0 - f64::from(loss) / 100.0;
        let direct = 1.0 - arrives.powi(2);
        let all_routes = direct * (1.0 - arrives.powi(4)).powi(helpers);
        let options = format!("--set nodes=12 --set helpers={helpers} --until 30s");
        let run = |seed| {
            trials.run(
                &format!("{options} --seed {seed}"),
                &format!("0s loss {loss}"),
            )
        };
        let reports: Vec<_> = faultline_testing::seeds(1, runs).map(run).collect();
        let probes: f64 = reports.iter().map(|report| metric(report, "probes")).sum();
        for (name, chance) in [
            ("direct_failed_percent", direct),
            ("failed_percent", all_routes),
        ] {
            let failures = |report| metric(report, name) / 100.0 * metric(report, "probes");
            let count: f64 = reports.iter().map(failures).sum();
            let expected = probes * chance;
            let error = (expected * (1.0 - chance)).sqrt();
            assert!(
                (count - expected).abs() <= ERRORS_MAX * error + 0.5,
                "{name} with {loss}% loss and {helpers} helpers: {count} of {probes}"
            );
        }
    }
}

#[test]
#[ignore = "long; --full runs it"]
fn a_crash_is_first_probed_after_about_one_and_a_half_periods_in_any_cluster() {
    let trials = Trials::new("swim", "crash");
    // The periods are geometric: in a large cluster, each misses the node with a chance of 1/e.
    let missed = (-1.0_f64).exp();
    let (expected, deviation) = (1.0 / (1.0 - missed), missed.sqrt() / (1.0 - missed));
    for (nodes, few, all) in [(8, 10, 60), (32, 1, 10)] {
        let first_period = |seed| {
            let mut periods = [3, 8, 32].into_iter().map(|until| {
                let options = format!("--set nodes={nodes} --seed {seed} --until {until}s");
                metric(&trials.run(&options, "0s crash 4"), "first_probe_period")
            });
            // A short run is usually enough, and a round of the list always is.
            periods.find(|period| *period > 0.0).unwrap()
        };
        let periods: Vec<_> = faultline_testing::seeds(few, all)
            .map(first_period)
            .collect();
        let count = periods.len() as f64;
        let mean = periods.iter().sum::<f64>() / count;
        let error = deviation / count.sqrt();
        assert!(
            (mean - expected).abs() <= ERRORS_MAX * error,
            "{nodes} nodes: {mean}"
        );
    }
}

#[test]
fn each_node_sends_two_messages_a_period_among_8_nodes_or_32() {
    let trials = Trials::new("swim", "load");
    for nodes in [8, 32] {
        let report = trials.run(&format!("--set nodes={nodes} --until 5s"), "");
        let load = metric(&report, "messages_sent") / f64::from(nodes) / 5.0;
        assert!((load - 2.0).abs() < 0.05, "{nodes} nodes: {load}");
    }
}

#[test]
fn a_member_that_can_send_but_not_receive_accuses_healthy_ones() {
    let trials = Trials::new("swim", "one-way");
    let cuts: Vec<_> = (1..=5).map(|from| format!("0s cut {from}>6")).collect();
    for timeline in ["0s block 6", &cuts.join("; ")] {
        let report = trials.run("--until 11s", timeline);
        assert!(metric(&report, "wrongly_accused") >= 5.0, "{timeline}");
        // Its accusations get out, or nobody would refute them.
        assert!(metric(&report, "refutations") >= 5.0, "{timeline}");
        assert_eq!(violated(&report), ["accuracy"], "{timeline}");
    }
}

#[test]
fn a_paused_node_survives_only_if_it_wakes_before_the_suspicion_times_out() {
    let trials = Trials::new("swim", "pause");
    for (suspicion, deaths) in [(1, 1.0), (8, 0.0)] {
        let options = format!("--set suspicion={suspicion}s --until 16s");
        let report = trials.run(&options, "0s pause 4; 7s resume 4");
        assert_eq!(metric(&report, "deaths"), deaths, "{suspicion} s");
    }
}

#[test]
fn the_sides_of_a_long_partition_merge_again_only_if_expelled_nodes_rejoin() {
    let trials = Trials::new("swim", "rejoin");
    for rejoins in [true, false] {
        let options = format!("--set rejoin={rejoins} --until 28s");
        let report = trials.run(&options, "0s partition 1,2,3; 12s heal");
        assert_eq!(metric(&report, "wrongly_expelled"), 6.0);
        assert_eq!(metric(&report, "refutations") >= 6.0, rejoins);
    }
}

#[test]
#[ignore = "long; --full runs it"]
fn the_search_expels_a_healthy_node_by_losing_messages_but_not_by_crashes() {
    let trials = Trials::new("swim", "search");
    for (options, found) in [
        ("--faults loss --set helpers=0 --set suspicion=0s", 1),
        ("", 0),
    ] {
        let line = format!("check swim --property accuracy --until 8s --runs 16 {options}");
        let mut args: Vec<_> = line.split_whitespace().collect();
        // A command of our own keeps out those of the scenarios, one of which blocks a node.
        args.extend(["--at", "0s", "unblock 1", "--budget=30m", "--format=json"]);
        let report = scratch::call(&trials.scratch.0, &args, b"").json();
        assert_eq!(report["found"], found, "{line}");
    }
}

#[test]
fn a_timeout_that_outlasts_the_period_is_refused() {
    let trials = Trials::new("swim", "refusal");
    let reply = trials.scratch.call("run swim --set timeout=1s");
    let refusal = "the ping timeout (1 s) must be shorter than the probe interval (1 s)";
    assert!(reply.err.contains(refusal), "{}", reply.err);
}

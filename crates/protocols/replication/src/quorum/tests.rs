//! The workshop's exact output, the quorums' guarantees over many seeds, and repairs.

use faultline_consistency::linearizability::{Action, Model, Verdict, check as check_history};
use faultline_runtime::Lab;
use faultline_runtime::testing::{
    Pairs, expect_said, is_violated, number, play, replay, run, seek, told,
};
use faultline_sim::Time;
use faultline_testing::seeds;

use super::Quorum;

/// Runs for 14 s and checks these metrics.
fn run_and_check(params: Pairs, commands: Pairs, seed: u64, expected: &[(&str, f64)]) -> Lab {
    let lab = run::<Quorum>(params, commands, "14s", seed);
    for (name, value) in expected {
        assert_eq!(number(&lab, name), *value, "{name}: {}", replay(&lab));
    }
    lab
}

const MANUAL: (&str, &str) = ("scenario", "none");
const LOSSY: (&str, &str) = ("scenario", "stale");

const GUIDE_TEXT: &str = "\
--- SYSTEM HEALTHY ---
Requesting key 'my_key' from all nodes (R=2)...
Result: SUCCESS. Got Version 1 from ['Node 1', 'Node 2', 'Node 3']

--- 💥 DISASTER: KILLING NODE 2 ---
Requesting key 'my_key' from all nodes (R=2)...
  ❌ Node 2 is DOWN
Result: SUCCESS (Quorum Met). Got Version 1 from ['Node 1', 'Node 3']

--- 💥 CATASTROPHE: KILLING NODE 3 ---
Requesting key 'my_key' from all nodes (R=2)...
  ❌ Node 2 is DOWN
  ❌ Node 3 is DOWN
Result: FAILURE. Only 1/3 nodes alive. R=2 not met.
";

#[test]
fn the_text_matches_the_workshops_output_exactly() {
    for seed in seeds(20, 200) {
        let lab = run_and_check(&[], &[], seed, &[("reads_ok", 2.0), ("reads_failed", 1.0)]);
        assert_eq!(lab.text(), GUIDE_TEXT, "{}", replay(&lab));
        assert!(lab.commands().is_empty());
    }
    // Other sizes of read quorum survive other numbers of crashes.
    for (r, ok) in [("1", 3.0), ("3", 1.0), ("4", 0.0)] {
        let expected = [("reads_ok", ok), ("reads_failed", 3.0 - ok)];
        run_and_check(&[("r", r)], &[], 42, &expected);
    }
}

#[test]
fn reads_are_stale_unless_quorums_overlap() {
    for (n, r, w, overlap) in [
        ("3", "1", "1", false),
        ("3", "2", "2", true),
        ("3", "1", "3", true),
        ("3", "3", "1", true),
        // Half of an even number is not enough.
        ("4", "2", "2", false),
        ("4", "3", "2", true),
    ] {
        let mut stale = 0.0;
        for seed in seeds(20, 200) {
            let params = [LOSSY, ("n", n), ("r", r), ("w", w)];
            let lab = run_and_check(&params, &[], seed, &[]);
            assert!(number(&lab, "reads_ok") > 5.0, "{}", replay(&lab));
            assert!(!is_violated(&lab, "acknowledged_kept"), "{}", replay(&lab));
            let found = number(&lab, "stale_reads");
            let violated = is_violated(&lab, "no_stale_read");
            assert_eq!(violated, found > 0.0, "{}", replay(&lab));
            // With R = W = 1, every run has stale reads.
            assert!(r != "1" || w != "1" || violated, "{}", replay(&lab));
            stale += found;
        }
        assert_eq!(stale == 0.0, overlap, "N {n}, R {r}, W {w}: {stale}");
    }
}

#[test]
fn overlapping_quorums_hold_through_crashes_with_disks() {
    let commands = [
        ("2s", "crash 1"),
        ("4s", "restart 1"),
        ("5s", "crash 2"),
        ("6s", "restart 2"),
        ("7s", "pause 3"),
        ("8s", "resume 3"),
        ("9s", "partition client,1,2|3"),
        ("10s", "heal"),
        ("10s", "restart client"),
        ("11s", "restart 3"),
    ];
    for seed in seeds(20, 100) {
        let lab = run_and_check(&[LOSSY], &commands, seed, &[]);
        for name in ["no_stale_read", "acknowledged_kept"] {
            assert!(!is_violated(&lab, name), "{name}: {}", replay(&lab));
        }
        assert!(number(&lab, "writes_ok") > 10.0, "{}", replay(&lab));
    }
}

/// W = 2 cannot survive the loss of two disks, and the properties must report that.
#[test]
fn emptied_disks_are_caught_losing_a_write() {
    let commands = [
        ("1s", "crash 3"),
        ("2s", "write new"),
        ("4s", "restart 1 --empty"),
        ("4s", "restart 2 --empty"),
        ("4s", "restart 3"),
        ("5s", "read"),
    ];
    let expected = [("writes_ok", 1.0), ("stale_reads", 1.0)];
    let lab = run_and_check(&[MANUAL], &commands, 42, &expected);
    assert!(is_violated(&lab, "acknowledged_kept") && is_violated(&lab, "no_stale_read"));
    let text = lab.text();
    assert!(
        text.contains("⚠️ STALE: Version 2 had been acknowledged\n"),
        "{text}"
    );
}

/// Runs a schedule in which node 3 misses a write and then restarts with its old value.
fn run_with_missed_write(params: Pairs, then: Pairs, expected: &[(&str, f64)]) -> Lab {
    let commands = [("1s", "crash 3"), ("2s", "write new"), ("5s", "restart 3")];
    let params = [&[MANUAL], params].concat();
    run_and_check(&params, &[&commands, then].concat(), 42, expected)
}

#[test]
fn read_repair_and_hinted_handoff_deliver_a_missed_write() {
    let read: Pairs = &[("6s", "read")];
    let behind = [("node.2.version", 2.0), ("node.3.version", 1.0)];
    let lab = run_with_missed_write(&[], read, &[&behind[..], &[("nodes_behind", 1.0)]].concat());
    let text = "--- 💥 DISASTER: KILLING NODE 3 ---\n\
         Writing key 'my_key' = 'new' as Version 2 to all nodes (W=2)...\n  \
         ❌ Node 3 is DOWN\n\
         Result: SUCCESS (Quorum Met). Stored Version 2 on ['Node 1', 'Node 2']\n\
         \n\
         --- 🔄 RECOVERY: RESTARTING NODE 3 ---\n\
         Requesting key 'my_key' from all nodes (R=2)...\n\
         Result: SUCCESS. Got Version 2 from ['Node 1', 'Node 2', 'Node 3']\n\
         \n\
         Reads: 1 ok, 0 failed, 0 stale. Writes: 1 ok, 0 failed.\n";
    assert_eq!(lab.text(), text);
    run_with_missed_write(&[("read_repair", "on")], &[], &behind);
    let repaired = [("node.3.version", 2.0), ("repairs", 1.0)];
    run_with_missed_write(&[("read_repair", "on")], read, &repaired);
    // The client's restart does not lose a hint.
    let restart: Pairs = &[("4s", "restart client")];
    let handed_off = [("node.3.version", 2.0), ("hints_delivered", 1.0)];
    let mut lab = run_with_missed_write(&[("hinted_handoff", "on")], restart, &handed_off);
    seek(&mut lab, "4900ms");
    assert_eq!(number(&lab, "hints"), 1.0);
}

#[test]
fn a_client_without_its_disk_learns_its_counter_and_overwrites_nothing() {
    let commands = [
        ("1s", "write one"),
        ("2s", "write two"),
        ("3s", "restart client --empty"),
        ("4s", "write three"),
        ("6s", "write four"),
        ("8s", "read"),
    ];
    let expected = [("writes_failed", 0.0), ("writes_ok", 4.0), ("version", 5.0)];
    let lab = run_and_check(&[MANUAL], &commands, 42, &expected);
    assert_eq!(last_read(&lab).as_deref(), Some("four"));
    assert!(!is_violated(&lab, "no_stale_read"));
}

fn last_read(lab: &Lab) -> Option<String> {
    let Action::Read { result } = lab.operations().pop()?.action else {
        return None;
    };
    result
}

#[test]
fn the_first_write_without_a_counter_is_stored_or_else_fails() {
    let mut commands = vec![("1s", "restart client --empty"), ("2s", "write a")];
    commands.push(("4s", "read"));
    let lab = run_and_check(&[MANUAL], &commands, 1, &[("version", 2.0)]);
    assert_eq!(last_read(&lab).as_deref(), Some("a"));

    commands.insert(0, ("0.5s", "crash 2"));
    let expected = [("writes_failed", 1.0), ("node.1.version", 1.0)];
    run_and_check(&[MANUAL, ("r", "3"), ("w", "1")], &commands, 1, &expected);
}

#[test]
fn a_write_that_reuses_a_version_and_is_lost_violates_both_invariants() {
    // Only node 1 has the first write, and the read for the second's version asks only node 2.
    let commands = [
        ("0.5s", "crash 2"),
        ("1s", "write b"),
        ("2s", "restart client --empty"),
        ("2s", "restart 2"),
        ("2s", "pause 1"),
        ("3s", "write a"),
        ("5s", "resume 1"),
        ("6s", "restart 2 --empty"),
        ("6s", "crash 2"),
        ("7s", "read"),
    ];
    let params = [MANUAL, ("n", "2"), ("r", "1"), ("w", "1")];
    let lab = run_and_check(
        &params,
        &commands,
        1,
        &[("writes_ok", 2.0), ("version", 2.0)],
    );
    assert_eq!(last_read(&lab).as_deref(), Some("b"));
    assert!(is_violated(&lab, "no_stale_read") && is_violated(&lab, "acknowledged_kept"));
}

#[test]
fn with_write_back_a_writer_that_keeps_losing_its_disk_stays_linearizable() {
    let commands = ["2s", "4.3s", "7.1s", "9s"].map(|at| (at, "restart client --empty"));
    for seed in seeds(20, 2_000) {
        let lab = run_and_check(&[LOSSY, ("write_back", "on")], &commands, seed, &[]);
        assert_eq!(
            lab.judge_all(),
            Some(Verdict::Linearizable),
            "{}",
            replay(&lab)
        );
        assert!(!is_violated(&lab, "no_stale_read"), "{}", replay(&lab));
        assert!(!is_violated(&lab, "acknowledged_kept"), "{}", replay(&lab));
    }
}

/// The clients' history is recorded for a checker that knows nothing of quorums.
#[test]
fn the_recorded_operations_are_linearizable_if_quorums_overlap() {
    let verdict = |lab: &Lab| check_history(Model::Register, &lab.operations(), &mut || true);
    for seed in 1..=20 {
        let mut lab = run_and_check(&[("scenario", "workload")], &[], seed, &[]);
        assert_eq!(verdict(&lab), Verdict::Linearizable, "{}", replay(&lab));
        let mut operations = lab.operations();
        seek(&mut lab, "5s");
        operations.retain(|operation| operation.start <= lab.now().as_nanos());
        assert_eq!(lab.operations().len(), operations.len());
        let lab = run_and_check(&[LOSSY, ("r", "1"), ("w", "1")], &[], seed, &[]);
        let caught = matches!(verdict(&lab), Verdict::NotLinearizable { .. });
        assert!(caught, "{}", replay(&lab));
    }
    let unanswered =
        run_with_missed_write(&[("w", "3")], &[], &[("writes_failed", 1.0)]).operations();
    let value = Some("new".to_owned());
    assert_eq!(unanswered[1].action, Action::Write { value });
    assert_eq!(unanswered[1].end, None);
}

/// A failed write is on one replica of three. Although R + W > N, one read can find it and the next
/// miss it, unless reads write back.
#[test]
fn reads_can_go_back_after_a_failed_write_unless_they_write_back() {
    let mut commands = vec![
        ("1s", "partition client,1|2,3"),
        ("1s", "write hello"),
        ("3s", "heal"),
    ];
    let reads = ["4s", "5s", "6s", "7s", "8s", "9s", "10s", "11s"];
    commands.extend(reads.map(|at| (at, "read")));
    let mut went_back = 0;
    for seed in 1..=20 {
        for write_back in ["off", "on"] {
            let params = [MANUAL, ("write_back", write_back)];
            let expected = [
                ("writes_failed", 1.0),
                ("reads_ok", 8.0),
                ("stale_reads", 0.0),
            ];
            let lab = run_and_check(&params, &commands, seed, &expected);
            let is_linearizable = lab.judge(&lab.operations()) == Some(Verdict::Linearizable);
            let non_monotonic = number(&lab, "reads_back");
            assert_eq!(non_monotonic == 0.0, is_linearizable, "{}", replay(&lab));
            assert!(is_linearizable || write_back == "off", "{}", replay(&lab));
            went_back += u32::from(!is_linearizable);
        }
    }
    assert!(went_back >= 10, "{went_back}");
}

/// Write-back keeps reads linearizable even on a lossy network with crashes.
#[test]
fn reads_that_write_back_are_linearizable() {
    let commands = [("2s", "crash 1"), ("4s", "restart 1"), ("5s", "crash 2")];
    for seed in 1..=40 {
        let lab = run_and_check(&[LOSSY, ("write_back", "on")], &commands, seed, &[]);
        let verdict = lab.judge(&lab.operations());
        assert_eq!(verdict, Some(Verdict::Linearizable), "{}", replay(&lab));
    }
}

#[test]
fn the_picture_shows_versions_replies_and_whether_quorums_overlap() {
    let lab = run_and_check(&[("r", "1"), ("w", "1")], &[], 42, &[]);
    expect_said(&lab, &["W = 1, R = 1 of 3", "0 of 3 reads were stale"]);
    let lab = run_with_missed_write(&[], &[("6s", "read")], &[]);
    let view = lab.view();
    let states: Vec<&str> = view.cluster.nodes.iter().map(|node| &*node.state).collect();
    assert_eq!(states[1..], ["current", "current", "old"]);
    let read = "The last read returned v2, counting nodes 2 and 3.";
    assert!(view.mechanism.describe().contains(&read.to_owned()));
}

#[test]
fn wrong_commands_say_what_is_allowed() {
    let crash = [("0s", "crash client"), ("1s", "read")];
    let mut lab = run_and_check(&[], &crash, 42, &[]);
    let refused = lab.commands().swap_remove(1).refused;
    assert_eq!(refused.as_deref(), Some("the client is down"));
    for (text, expected) in [
        ("write", "'write' is not complete; use write <value>"),
        ("read it", "'read it' is not complete; use read"),
        ("crash 4", "there is no node '4'; use client, 1, 2 or 3"),
    ] {
        let error = lab.insert(Time::ZERO, text).unwrap_err();
        assert_eq!(error.to_string(), expected);
    }
    let long = format!("write {}", "x".repeat(41));
    assert!(lab.insert(Time::ZERO, &long).is_err());
}

#[test]
fn bob_misses_alices_write_unless_the_quorums_overlap() {
    let commands = [("1s", "cut Alice>3"), ("1s", "write new"), ("2s", "read")];
    for (size, stale, latency) in [("1", 1.0, 20.0), ("2", 0.0, 60.0)] {
        let params = [("scenario", "two-clients"), ("r", size), ("w", size)];
        let expected = [
            ("version", 2.0),
            ("stale_reads", stale),
            ("read_ms", latency),
            ("write_ms", latency),
        ];
        run_and_check(&params, &commands, 1, &expected);
    }
}

#[test]
fn the_chart_counts_every_read_up_to_the_present() {
    let lab = play::<Quorum>("scenario=stale r=1 w=1", "5s partition client", "9s", 7);
    let [ok, stale, failed] =
        ["reads_ok", "stale_reads", "reads_failed"].map(|name| number(&lab, name));
    let stage = lab.view().stage;
    let lines = stage.charts()[0].lines().iter();
    let ends: Vec<_> = lines
        .map(|line| (line.label(), *line.points().last().unwrap()))
        .collect();
    assert_eq!(
        ends,
        [
            ("Fresh", (9.0, ok - stale)),
            ("Stale", (9.0, stale)),
            ("Failed", (9.0, failed))
        ]
    );
}

#[test]
fn the_chart_shows_when_only_writes_were_unavailable() {
    let lab = play::<Quorum>("scenario=workload r=1 w=3", "2s crash 3", "8s", 1);
    expect_said(
        &lab,
        &[
            "writes failed",
            "Reads: Available from 0 s to 8 s.",
            "Writes: Available from 0 s to 2 s, Unavailable from 2 s to 8 s.",
            "Node 3 down from 2 s to 8 s.",
        ],
    );
}

#[test]
fn a_quorum_larger_than_the_cluster_is_explained() {
    let lab = play::<Quorum>("scenario=workload r=4", "", "3s", 1);
    expect_said(
        &lab,
        &["Impossible quorums", "Reads: Unavailable from 0 s to 3 s."],
    );
    assert_eq!(
        lab.view().mechanism.describe()[0],
        "R = 4 > N = 3, so there are too few replicas for a quorum."
    );
}

#[test]
fn events_report_a_stale_read_and_its_repair() {
    let commands = "1s crash 3; 2s write new; 3s restart 3; 4s read; 5s read";
    let lab = play::<Quorum>("scenario=two-clients r=1 read_repair=on", commands, "6s", 1);
    assert_eq!(
        told(&lab, 64),
        [
            "Node 3 crashes.",
            "Alice writes v2, acknowledged by nodes 1 and 2.",
            "Node 3 restarts.",
            "Bob reads v1 from node 3, missing v2: a stale read.",
            "Read repair delivers a missed write to node 3.",
            "Bob reads v2 after hearing from node 3.",
        ]
    );
}

#[test]
fn routine_requests_do_not_bury_an_outage() {
    let commands = "2s crash 3; 6s restart 3";
    let events = told(
        &play::<Quorum>("scenario=workload w=3", commands, "60s", 1),
        64,
    );
    assert_eq!(events.len(), 8, "{events:?}");
    assert_eq!(events[3], "The write of v4 fails with 2 of 3 acks.");
}

#[test]
fn trials_leave_a_replica_down_that_the_user_has_crashed() {
    let params = "scenario=failures failure_percent=0 w=3 timeout=100ms";
    let lab = play::<Quorum>(params, "2400ms crash 1", "5400ms", 1);
    assert_eq!(number(&lab, "write_availability_percent"), 40.0);
    assert_eq!(number(&lab, "read_availability_percent"), 100.0);
}

#[test]
fn a_roaming_client_reads_stale_values_exactly_if_the_quorums_need_not_overlap() {
    for n in 1..=9_u32 {
        for (r, w) in (1..=n).flat_map(|r| (1..=n).map(move |w| (r, w))) {
            let params = format!("scenario=roaming timeout=500ms n={n} r={r} w={w}");
            let has_stale_read = |seed| {
                let lab = play::<Quorum>(&params, "", "14s", seed);
                let finished = ["reads_ok", "writes_ok"].map(|name| number(&lab, name));
                assert_eq!(finished, [27.0; 2], "{}", replay(&lab));
                number(&lab, "stale_reads") > 0.0
            };
            assert_eq!((1..=3).any(has_stale_read), r + w <= n, "{params}");
        }
    }
}

#[test]
fn the_headline_counts_stale_and_failed_reads_together() {
    let lab = play::<Quorum>("scenario=stale r=1 w=1", "5s partition client", "9s", 7);
    let [ok, stale, failed] =
        ["reads_ok", "stale_reads", "reads_failed"].map(|name| number(&lab, name));
    let bad = stale + failed;
    let all = ok + failed;
    expect_said(
        &lab,
        &[&format!("{bad} of {all} reads were stale or failed")],
    );
}

#[test]
fn the_network_delays_a_roaming_clients_requests_as_well_as_the_replies() {
    let lab = play::<Quorum>("scenario=roaming", "0s latency 200-200ms", "5s", 1);
    assert!(number(&lab, "read_ms") >= 400.0);
}

#[test]
fn a_lane_is_not_available_while_its_requests_time_out() {
    let params = "scenario=roaming n=4 w=3 timeout=50ms";
    let lab = play::<Quorum>(params, "12s crash 1; 12s crash 2", "14s", 1);
    expect_said(&lab, &["May fail from 0.55 s to 12 s, Unavailable"]);
}

//! Tests of the chaos monkey, the verdicts on a program's results, and the hand-outs' scripts.

use faultline_consistency::linearizability::Verdict;
use faultline_runtime::testing::{expect_said, number, numbers, play};
use faultline_runtime::typed::{CommandLine, Prints};
use faultline_runtime::{Lab, MetricValue};
use faultline_view::NodeStatus;

use super::Capstone;

/// Plays the commands that a program would give, and returns the run and its `reason` metric.
fn reason(commands: &str) -> (Lab, String) {
    let lab = play::<Capstone>("", commands, "9s", 1);
    let metrics = lab.metrics();
    let reason = metrics.iter().find(|(name, _)| &**name == "reason");
    let Some((_, MetricValue::Text(reason))) = reason else {
        panic!("no reason: {metrics:?}");
    };
    let reason = reason.to_string();
    (lab, reason)
}

const SUCCESSFUL_WRITE: &str = "1s write 1 k old; 1s put A 1 k old; 2s put B 1 k old; 3s written";

#[test]
fn the_monkey_crashes_a_machine_every_ten_seconds_and_it_comes_back() {
    let figures = ["kills", "alive"];
    for (until, expected) in [("9s", [0.0, 3.0]), ("12s", [1.0, 2.0]), ("16s", [1.0, 3.0])] {
        let lab = play::<Capstone>("", "", until, 1);
        assert_eq!(numbers(&lab, figures), expected, "{until}");
    }
    let lab = play::<Capstone>("returns=never", "", "41s", 1);
    assert_eq!(numbers(&lab, figures), [3.0, 0.0]);
    let lab = play::<Capstone>("", "15s monkey off; 35s monkey on", "41s", 1);
    assert_eq!(numbers(&lab, figures), [2.0, 2.0]);
}

#[test]
fn disks_are_kept_unless_the_parameter_says_otherwise() {
    let keys = |set| {
        let lab = play::<Capstone>(set, SUCCESSFUL_WRITE, "100s", 1);
        numbers(&lab, ["node.A.keys", "node.B.keys"])
    };
    assert_eq!(keys("returns=disk"), [1.0, 1.0]);
    assert_eq!(keys("returns=empty"), [0.0, 0.0]);
}

#[test]
fn a_stale_read_fails_the_store_and_is_not_linearizable() {
    let again = format!(
        "{SUCCESSFUL_WRITE}; 4s write 2 k new; 4s put A 2 k new; 5s put B 2 k new; 6s written"
    );
    for (found, expected) in [("found new", true), ("found old", false), ("found", false)] {
        let (lab, reason) = reason(&format!("{again}; 7s read k; 8s {found}"));
        let verdict = lab.judge(&lab.operations()).unwrap();
        assert_eq!(verdict == Verdict::Linearizable, expected, "{found}");
        assert_eq!(number(&lab, "reads_wrong") == 0.0, expected, "{found}");
        assert_eq!(reason.starts_with("read_quorum() "), !expected, "{reason}");
    }
}

#[test]
fn a_failed_write_cannot_be_undone_once_it_has_been_read() {
    let halfway =
        format!("{SUCCESSFUL_WRITE}; 4s write 2 k new; 4s unwritten; 5s read k; 5s found new");
    for (found, expected) in [("found new", 0.0), ("found old", 1.0)] {
        let (lab, _) = reason(&format!("{halfway}; 7s read k; 8s {found}"));
        let fits = lab.judge(&lab.operations()) == Some(Verdict::Linearizable);
        assert_eq!(number(&lab, "reads_wrong"), expected, "{found}");
        assert_eq!(fits, expected == 0.0, "{found}");
    }
}

#[test]
fn a_write_is_checked_against_its_copies_and_the_replicas_that_were_up() {
    let (_, verdict) = reason("1s write 1 k v; 1s put A 1 k v; 2s written");
    assert!(verdict.contains("only one replica has it"), "{verdict}");
    let (lab, gave_up) = reason("500ms crash A; 1s write 1 k v; 3s unwritten");
    assert!(gave_up.contains("though B and C were up"), "{gave_up}");
    expect_said(&lab, &["Replica A down from 0.5 s to 9 s", "0 of 1"]);
    // Without a quorum, a failed write is not the program's fault.
    let (_, none) = reason("500ms crash A; 500ms crash B; 1s write 1 k v; 3s unwritten");
    assert!(none.starts_with("0 writes succeeded"), "{none}");
}

#[test]
fn a_read_that_a_short_partition_cuts_off_has_failed_but_is_not_wrong() {
    let read = "4100ms read k; 4200ms get A k; 4400ms get B k; 4600ms get C k; 4800ms found";
    let cut = "4050ms partition A,B; 4900ms heal";
    for (faults, expected) in [(cut, [1.0, 0.0]), ("4s heal", [0.0, 1.0])] {
        let (lab, _) = reason(&format!("{SUCCESSFUL_WRITE}; {faults}; {read}"));
        assert_eq!(numbers(&lab, ["reads_failed", "reads_wrong"]), expected);
    }
}

#[test]
fn a_machine_keeps_the_higher_version() {
    let (lab, _) = reason("1s put A 2 k new; 2s put A 1 k old");
    assert!(format!("{:?}", lab.inspect("A")).contains("new (version 2)"));
}

#[test]
fn the_hand_outs_programs_show_the_monkey_and_the_client() {
    let commands = format!("{SUCCESSFUL_WRITE}; 4s monkey off");
    let lab = play::<Capstone>("", &commands, "12s", 1);
    let screen = |lab: &Lab, program: &str| {
        let line = CommandLine {
            text: program.into(),
            program: program.into(),
            arguments: Vec::new(),
        };
        let typed = lab.typed(&line).unwrap().unwrap();
        let Prints::Live(read, _) = typed.prints else {
            panic!("{program} shows nothing");
        };
        read(lab).text
    };
    let client = screen(&lab, "capstone_client.py");
    assert!(
        client.contains("✅ Write Success (Iteration 1): k = old"),
        "{client}"
    );
    let started = "😈 Chaos Script Started... (Press Ctrl+C to stop)";
    assert_eq!(screen(&lab, "kill_script.py"), started);
    let lab = play::<Capstone>("", "", "12s", 1);
    let monkey = screen(&lab, "kill_script.py");
    assert!(
        monkey.starts_with(&format!("{started}\n🔫 Killing process ")),
        "{monkey}"
    );
}

#[test]
fn the_mechanism_distinguishes_stale_versions_from_the_latest() {
    let commands = format!("{SUCCESSFUL_WRITE}; 4s write 2 k new; 4s put A 2 k new");
    let view = play::<Capstone>("", &commands, "4500ms", 1).view();
    let tinted: Vec<_> = view.cluster.nodes.iter().map(|node| node.filled).collect();
    assert_eq!(tinted, [false, true, false, false]);
    assert_eq!(
        view.mechanism.describe()[..4],
        [
            "Writing k = new, which is on 1 of 3 replicas.",
            "Replica A holds k at version 2.",
            "Replica B holds k at version 1 (stale).",
            "Replica C holds no keys.",
        ]
    );
}

#[test]
fn the_monkey_kills_the_replica_that_the_mechanism_announced() {
    for kill in 1..=7 {
        // The last victim is still down at that moment, and will be back in time.
        let before = play::<Capstone>("", "", &format!("{}s", kill * 10 - 8), 1).view();
        let after = play::<Capstone>("", "", &format!("{}s", kill * 10 + 1), 1).view();
        let mut nodes = after.cluster.nodes.iter();
        let victim = nodes.find(|node| node.status == NodeStatus::Down).unwrap();
        let announced = format!("The chaos monkey crashes {} in 8.0 s.", victim.name);
        assert_eq!(before.mechanism.describe().last(), Some(&announced));
    }
}

#[test]
fn a_crash_that_lies_beyond_the_run_is_not_announced() {
    let view = play::<Capstone>("period=300s", "", "1s", 1).view();
    let sentences = view.mechanism.describe();
    assert_eq!(sentences.last().unwrap(), "The chaos monkey is idle.");
}

#[test]
fn the_charts_and_the_events_show_a_lost_copy_and_its_repair() {
    let repair = "4s restart A --empty; 5s read k; 6s put A 1 k old; 7s found; 8s monkey off";
    let (lab, _) = reason(&format!("{SUCCESSFUL_WRITE}; {repair}"));
    let view = lab.view();
    let charts = view.stage.charts();
    assert_eq!(
        charts[0].lines()[0].points(),
        [(0.0, 0.0), (7.0, 1.0), (9.0, 1.0)]
    );
    let copies = charts[1].lines()[0].points().iter().map(|point| point.1);
    assert_eq!(copies.collect::<Vec<_>>(), [2.0, 1.0, 2.0, 2.0]);
    let events = lab.latest_events(9).into_iter().rev().map(|event| event.1);
    assert_eq!(
        events.collect::<Vec<_>>(),
        [
            "The write of k succeeds, with 2 of 3 copies.",
            "Replica A restarts with an empty disk.",
            "A read writes k back to replica A.",
            "A read of k finds nothing, though it was written.",
            "The chaos monkey stops crashing replicas.",
        ]
    );
}

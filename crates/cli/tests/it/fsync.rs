//! Which writes survive each kind of crash with a page cache, and the cost of waiting for the disk.

use crate::trials::{Trials, violated};

#[test]
fn only_a_power_cut_before_the_flush_loses_an_acknowledged_write() {
    let trials = Trials::new("fsync", "crashes");
    let rack = "3s crash A; 3s crash B; 3s crash C";
    let in_turn = "2s crash A; 3s restart A; 4s crash B; 4s crash C";
    for (sync, replicas, faults, acknowledged, lost) in [
        ("never", 1, "3s crash-process A", 1, 0),
        ("never", 1, "3s crash A", 1, 1),
        ("never", 1, "10s crash A", 1, 0),
        ("each", 1, "1s crash A", 0, 0),
        ("group", 1, "1s crash-process A", 0, 0),
        ("never", 3, in_turn, 1, 0),
        ("never", 3, rack, 1, 1),
        ("group", 3, rack, 1, 0),
    ] {
        let options = format!("--set rate=0 --set sync={sync} --set replicas={replicas}");
        let report = trials.run(&options, &format!("100ms write Client; {faults}"));
        let counts = ["acknowledged", "lost_writes"].map(|name| &report["metrics"][name]);
        assert_eq!(counts, [acknowledged, lost], "{options}: {faults}");
        assert_eq!(violated(&report) == ["durable"], lost > 0, "{faults}");
    }
}

#[test]
fn a_write_that_arrives_during_an_fsync_waits_for_the_next() {
    let trials = Trials::new("fsync", "groups");
    let report = trials.run("--set rate=0", "100ms burst Client; 2s crash A");
    assert_eq!(report["metrics"]["acknowledged"], 1);
    assert_eq!(report["metrics"]["lost_writes"], 0);
}

#[test]
fn writes_stall_without_a_majority() {
    let trials = Trials::new("fsync", "liveness");
    let report = trials.run("--set replicas=3 --until 40s", "1s crash A; 1s crash B");
    assert_eq!(violated(&report), ["writes_succeed"]);
}

#[test]
#[ignore = "long; --full runs it"]
fn the_search_loses_a_write_only_without_fsync() {
    let trials = Trials::new("fsync", "search");
    trials.assert_breaks("durable", "--set sync=never");
    trials.assert_holds("--set rate=15");
}

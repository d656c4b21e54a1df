//! State transfer in primary-backup replication, and the decisions of Paxos's proposers.

use serde_json::Value;

use crate::scratch::Scratch;
use crate::trials::run_with;

const LEADER: &str = include_str!("../../../../lessons/47-paxos/solution.py");

const DECIDES_ITS_OWN_VALUE: &str = r#"
    def on_accepted(self, msg):
        super().on_accepted(msg)
        if self.phase == "Decided":
            self.value = protocol.WISHES[self.id]
"#;

const DECIDES_AFTER_ONE_VOTE: &str = r#"
    def on_accepted(self, msg):
        if self.phase == "Proposing" and msg.ballot == self.ballot:
            self.phase = "Decided"
"#;

/// Runs a system with commands such as "1s crash A", and returns its JSON.
fn run(scratch: &Scratch, options: &str, commands: &[&str]) -> Value {
    run_with(scratch, options, commands).json()
}

#[test]
fn a_new_backup_gets_the_log_without_a_request() {
    let scratch = Scratch::new("agreement-transfer");
    let rejoin = ["1s crash B", "7s request Writer", "9s restart B"];
    let failover = ["30s crash A", "40s request Reader", "50s request Reader"];
    let fault_schedules: [&[&str]; 3] = [
        &[],
        &["9s cut A>B", "16s heal"],
        &["9s cut A>B", "14s crash A", "15s heal", "15s restart A"],
    ];
    for faults in fault_schedules {
        let commands = [rejoin.as_slice(), faults, failover.as_slice()].concat();
        let options = "primary-backup --set auto=false --until 55s";
        let report = run(&scratch, options, &commands);
        // The first read goes to the crashed primary, and the second to its successor.
        assert_eq!(report["metrics"]["timeouts"], 1, "{faults:?}");
        assert_eq!(report["properties"]["linearizable"], "open", "{faults:?}");
    }
}

#[test]
fn a_backup_that_never_gets_the_log_violates_liveness() {
    let scratch = Scratch::new("agreement-unsynced");
    let options = "primary-backup --set auto=false --until 25s";
    let commands = ["1s crash B", "9s restart B", "9s cut A>B"];
    let report = run(&scratch, options, &commands);
    assert_eq!(report["properties"]["backup_synced"], "violated");
}

#[test]
fn a_proposer_may_decide_only_the_chosen_value() {
    let scratch = Scratch::new("agreement-decision");
    let one_vote = ["0s latency 200-200ms", "350ms cut P>B", "350ms cut P>C"];
    for (bug, commands) in [
        (DECIDES_ITS_OWN_VALUE, ["3s crash P"].as_slice()),
        (DECIDES_AFTER_ONE_VOTE, one_vote.as_slice()),
    ] {
        for (method, state) in [("", "open"), (bug, "violated")] {
            scratch.write("leader.py", format!("{LEADER}{method}"));
            let report = run(&scratch, "paxos --code leader.py --until 12s", commands);
            assert_eq!(report["properties"]["decided_value"], state, "{method}");
            assert_eq!(report["properties"]["one_value"], "open", "{method}");
        }
    }
}

#[test]
#[ignore = "long; --full runs it"]
fn the_search_finds_wrong_decisions() {
    let scratch = Scratch::new("agreement-search");
    for bug in [DECIDES_ITS_OWN_VALUE, DECIDES_AFTER_ONE_VOTE] {
        scratch.write("leader.py", format!("{LEADER}{bug}"));
        let reply =
            scratch.call("check paxos --code leader.py --runs 128 --budget 30m --exit-code");
        assert_eq!(reply.code, 1, "{reply:?}");
        assert!(reply.out.contains("decided_value is violated"), "{reply:?}");
    }
}

//! Leadership transfer: every write is either committed or visibly rejected.

use super::*;
use crate::raft::leader;

/// Node 2 leads, and the client makes no requests of its own.
fn run(commands: &str) -> Lab {
    let commands = format!("0s latency 50-50ms; {commands}");
    let lab = play::<Raft>("write_every=60s", &commands, "12s", 1);
    expect_properties_hold(&lab);
    assert!(!lab.is_awaited(), "{}", replay(&lab));
    let mut servers = crate::raft::servers(lab.scene::<Raft>());
    assert!(servers.all(|(_, server)| server.local_requests.is_empty()));
    drop(servers);
    lab
}

#[track_caller]
fn expect_leader(lab: &Lab, node: u32, texts: &str) {
    let (id, server) = leader(lab.scene::<Raft>()).expect("a leader");
    assert_eq!(
        (
            id.0,
            &*Vec::from_iter(server.state_machine.texts.iter().cloned()).join(" ")
        ),
        (node, texts),
        "{}",
        replay(lab)
    );
}

#[test]
fn a_pointless_or_impossible_transfer_is_refused_and_blocks_nothing() {
    for (setup, to, why) in [
        ("2s heal", 2, "is already the leader"),
        ("2s remove-member 3", 3, "is not a member"),
        ("9s add-member", 6, "is not a member"),
        ("2s crash 3", 3, "is down"),
        ("2s pause 3", 3, "is paused"),
        ("3s add-member", 6, "is not a voter until it has caught up"),
        (
            "3s restart 3 --empty",
            3,
            "is not a voter until it has caught up",
        ),
    ] {
        let lab = run(&format!("{setup}; 3s transfer {to}; 3010ms say 2 x"));
        assert_eq!(refusals(&lab), [format!("node {to} {why}")]);
        expect_leader(&lab, 2, "x");
    }
}

const STUCK_TRANSFER: &str = "2s partition 3; 3s transfer 3";

#[test]
fn writes_are_rejected_until_the_first_deadline_however_often_a_transfer_is_repeated() {
    let lab = run(&format!(
        "{STUCK_TRANSFER}; 4s say 2 x; 4400ms transfer 3; 5s say 2 y"
    ));
    let expected = [
        "Leadership is being transferred to node 3. Try again",
        "node 3 is already the target of a transfer",
    ];
    assert_eq!(refusals(&lab), expected);
    assert!(
        lab.text()
            .contains("aborts the transfer to node 3: it timed out")
    );
    expect_leader(&lab, 2, "y");
}

#[test]
fn a_transfer_can_be_cancelled_or_replaced() {
    for (command, leader) in [("transfer 2", 2), ("remove-member 3", 2), ("transfer 4", 4)] {
        let lab = run(&format!(
            "{STUCK_TRANSFER}; 3100ms {command}; 3500ms say {leader} x"
        ));
        expect_leader(&lab, leader, "x");
    }
}

#[test]
fn a_clients_write_is_committed_once_whenever_it_meets_a_transfer() {
    for (transfer, leader) in [("3s transfer 3", 3), (STUCK_TRANSFER, 2)] {
        for at in (2_700..3_400).step_by(50) {
            expect_leader(&run(&format!("{transfer}; {at}ms write x")), leader, "x");
        }
    }
}

#[test]
fn reads_are_served_during_a_transfer() {
    let lab = run(&format!("{STUCK_TRANSFER}; 3100ms read 2; 3100ms read 4"));
    assert_eq!(lab.text().matches("0 texts").count(), 2, "{}", lab.text());
}

#[test]
fn a_write_that_cannot_proceed_is_reported() {
    let paused = format!("{STUCK_TRANSFER}; 3100ms pause 2; 3200ms say 2 x; 3300ms resume 2");
    assert!(run(&paused).text().contains("being transferred to node 3"));
    assert!(
        run("3s partition 2; 3s say 2 x")
            .text()
            .contains("may or may not be committed")
    );
    let flood = play::<Raft>("", &"0s write x; ".repeat(102), "1ms", 1);
    assert_eq!(flood.text().matches("Rejected 'x'").count(), 1);
    assert_eq!(
        refusals(&run("4s add-member; 3s say 6 x")),
        ["there is no node 6 yet"]
    );
}

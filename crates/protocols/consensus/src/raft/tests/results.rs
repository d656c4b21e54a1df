//! The chart of leaders, and the narration of a run.

use faultline_runtime::Lab;
use faultline_runtime::testing::told;
use faultline_runtime::testing::{numbers, play};
use faultline_view::picture::says;

use super::Raft;

/// Node 2 leads from 1.2 s, and no timeout expires by itself.
fn scripted(commands: &str) -> Lab {
    let params = "write_every=60s election_timeout=60s check_quorum=false";
    let commands = format!("0s latency 100-100ms; 1s timeout 2; {commands}");
    play::<Raft>(params, &commands, "8s", 1)
}

#[test]
fn the_chart_shows_each_period_without_a_leader() {
    let lab = scripted("3s crash 2; 5s timeout 4");
    let view = lab.view();
    let description = view.stage.charts()[0].describe();
    assert_eq!(
        description[1],
        "Leader: No leader from 0 s to 1.2 s, Node 2 from 1.2 s to 3 s, \
         No leader from 3 s to 5.2 s, Node 4 from 5.2 s to 8 s."
    );
    assert_eq!(description.last().unwrap(), "Node 2 down from 3 s to 8 s.");
    assert!(says(&view, "3.4 s"));
    assert_eq!(
        numbers(&lab, ["leaderless_ms", "election_ms"]),
        [3_400.0, 2_200.0]
    );
}

#[test]
fn writes_and_elections_are_narrated() {
    assert_eq!(
        told(&scripted("2s say 2 tea?; 5s timeout 4"), 6),
        [
            "Node 2 takes a user's request: “tea?”.",
            "The leader commits “tea?” at index 2.",
            "Node 4 starts an election for term 2.",
            "Node 2 steps down as the leader of term 1.",
            "Node 4 wins a majority and leads term 2.",
            "The leader commits its no-op at index 3.",
        ]
    );
}

#[test]
fn a_leader_that_resumes_has_not_won_again() {
    assert_eq!(
        told(&scripted("3s pause 2; 4s resume 2"), 2),
        ["Node 2 pauses.", "Node 2 resumes."]
    );
}

#[test]
fn each_command_is_narrated() {
    for (command, sentence) in [
        ("transfer 3", "Node 2 starts handing leadership to node 3."),
        ("add-member", "Node 2 starts adding node 6 to the cluster."),
        (
            "remove-member 1",
            "Node 2 starts removing node 1 from the cluster.",
        ),
        (
            "snapshot",
            "Node 2 replaces its applied entries with a snapshot.",
        ),
        ("test", "The client tests whether Alice can write to Bob."),
        ("test", "Alice's message reaches Bob, so the test passes."),
    ] {
        let sentences = told(&scripted(&format!("2s {command}")), 20);
        assert!(sentences.contains(&sentence.to_owned()), "{sentences:?}");
    }
}

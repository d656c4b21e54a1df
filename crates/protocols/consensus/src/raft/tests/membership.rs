//! Membership changes as a user types them.

use super::*;

#[test]
fn a_partitioned_leader_that_removes_itself_still_gets_a_successor() {
    for (params, extra_commands) in [
        ("nodes=2", ""),
        ("nodes=2 pre_vote=false", ""),
        ("nodes=2 check_quorum=false", "4s crash 2; 5s restart 2"),
        ("nodes=2", "4s snapshot 2; 5s crash 2; 9s restart 2"),
        ("nodes=3", "2s remove-member 3"),
    ] {
        for seed in seeds(10, 200) {
            let commands = format!("3s partition 2; 3s remove-member 2; 6s heal; {extra_commands}");
            let lab = play::<Raft>(params, &commands, "60s", seed);
            let found = ["leaders", "leader"].map(|name| number(&lab, name));
            assert_eq!(found, [1.0, 1.0], "{}", replay(&lab));
            assert!(number(&lab, "answered") > 20.0, "{}", replay(&lab));
            expect_properties_hold(&lab);
        }
    }
}

#[test]
fn a_node_that_is_being_removed_does_not_count_its_own_vote() {
    let lab = play::<Raft>("nodes=2", "3s partition 2; 3s remove-member 2", "30s", 1);
    assert_eq!(
        ["leaders", "term"].map(|name| number(&lab, name)),
        [0.0, 1.0]
    );
}

#[test]
fn a_node_stops_campaigning_once_its_removal_is_committed() {
    let lab = play::<Raft>(
        "nodes=2 pre_vote=false",
        "3s remove-member 2; 4s crash 1",
        "30s",
        1,
    );
    assert_eq!(number(&lab, "elections"), 1.0);
}

#[test]
fn the_last_voter_cannot_leave_a_learner_behind() {
    let commands = "4s partition 1; 4s add-member; 5s remove-member 1";
    let lab = play::<Raft>("nodes=1", commands, "10s", 1);
    assert_eq!(refusals(&lab), ["node 1 is the last voter"]);
    assert_eq!(number(&lab, "leader"), 1.0);
}

#[test]
fn changes_overlap_only_when_the_rule_is_left_out() {
    for second in ["remove-member 4", "add-member"] {
        for (left_out, refused, last) in [("none", 1, 2.0), ("single-changes", 0, 3.0)] {
            let params = format!("write_every=60s left_out={left_out}");
            let commands = format!("3s remove-member 5; 3001ms {second}");
            let lab = play::<Raft>(&params, &commands, "3002ms", 1);
            assert_eq!(refusals(&lab).len(), refused, "{}", replay(&lab));
            assert_eq!(number(&lab, "node.2.last"), last, "{}", replay(&lab));
        }
    }
}

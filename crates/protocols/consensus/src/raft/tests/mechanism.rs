//! The mechanism's drawing, and commands that name the leader.

use faultline_runtime::testing::{number, play, seek};
use faultline_runtime::{Interest, Lab, Scenario, System, Values};
use faultline_sim::{Span, Time};
use faultline_view::display::{DisplayList, Geometry, Point, Size, TargetKind};
use faultline_view::mechanism::{self, CONTROLS, Focus};
use faultline_view::picture::Stage;
use faultline_view::{NodeStatus, TopologyNode, legibility};

use super::refusals;
use crate::kv::Kv;
use crate::raft::Raft;
use crate::raft::logs::Logs;

fn start<S: System>(scenario: &Scenario) -> Lab {
    let values = Values::parse(S::info().params, scenario.params).unwrap();
    let mut lab = Lab::start::<S>(&values, scenario.seed);
    for (at, command) in scenario.commands {
        lab.insert(Time::from_millis(*at), command).unwrap();
    }
    lab
}

fn scenario(title: &str, until: &str) -> Lab {
    let mut scenarios = Raft::info().playground.scenarios.iter();
    let mut lab = start::<Raft>(scenarios.find(|scenario| scenario.title == title).unwrap());
    seek(&mut lab, until);
    lab
}

fn node(lab: &Lab, name: &str) -> TopologyNode {
    let mut nodes = lab.view().cluster.nodes.into_iter();
    nodes.find(|node| &*node.name == name).unwrap()
}

#[track_caller]
fn expect_described(lab: &Lab, expected: &[&str]) {
    let description = lab.view().mechanism.describe().join("\n");
    for phrase in expected {
        assert!(
            description.contains(phrase),
            "no {phrase:?} in {description}"
        );
    }
}

#[test]
fn a_split_vote_shows_two_candidates_with_two_votes_each() {
    let lab = scenario("A split vote", "4s");
    for name in ["1", "3"] {
        let node = node(&lab, name);
        assert!(node.candidate && node.timer.is_some(), "{node:?}");
        assert_eq!([&*node.state, &*node.caption], ["term 2", "2 of 5 votes"]);
    }
    assert_eq!(node(&lab, "2").timer, None);
}

#[test]
fn a_leader_in_the_minority_commits_nothing() {
    let lab = scenario("Leader in the minority", "10900ms");
    let nodes = lab.view().cluster.nodes;
    let leaders: Vec<_> = nodes.iter().filter(|node| node.lead).collect();
    assert_eq!(leaders.len(), 2);
    assert!(leaders.iter().all(|node| node.timer.is_none()));
    assert_ne!(leaders[0].tone, leaders[1].tone);
    let expected = [
        "node 2 ends at index 2 with “text 1” of term 1, and its commit index is 1.",
        "node 4 ends at index 3 with “hello” of term 3, and its commit index is 3.",
    ];
    expect_described(&lab, &expected);
    let mut list = DisplayList::new();
    let size = Size::new(1640.0, 660.0);
    mechanism::paint(&lab.view(), size, &Focus::default(), &mut list);
    assert!(format!("{list:?}").contains("1 or 3"));
}

#[test]
fn a_goal_has_the_logs_beside_the_ring() {
    let view = play::<Raft>("write_every=60s", "3s say leader tea?", "4s", 1).view();
    let has_logs = |size, hidden: &str| {
        let focus = Focus {
            hidden: vec![hidden.to_owned()],
            ..Focus::default()
        };
        let mut list = DisplayList::new();
        mechanism::paint(&view, size, &focus, &mut list);
        format!("{list:?}").contains("tea?")
    };
    for size in [Size::new(785.0, 390.0), Size::new(530.0, 270.0)] {
        assert!(has_logs(size, CONTROLS));
        assert!(!has_logs(size, "hosts"));
    }
}

#[test]
fn in_a_goal_each_node_is_level_with_its_log() {
    let view = play::<Raft>("write_every=60s", "3s say leader tea?", "4s", 1).view();
    let focus = Focus {
        hidden: [CONTROLS, "hosts", "chat"].map(str::to_owned).into(),
        ..Focus::default()
    };
    for size in [Size::new(785.0, 390.0), Size::new(358.0, 340.0)] {
        let mut list = DisplayList::new();
        mechanism::paint(&view, size, &focus, &mut list);
        let node_at = |y: f32| {
            let mut hits = (0..400_u16).filter_map(|x| list.hit(Point::new(x.into(), y), 0.0));
            hits.find(|hit| hit.kind == TargetKind::Node)
                .map(|hit| list.str(hit.id))
        };
        let owners = list
            .shapes()
            .iter()
            .filter_map(|shape| match &shape.geometry {
                Geometry::Text(text) if list.str(text.content) == "tea?" => {
                    node_at(list.text_bounds(text).y)
                }
                _ => None,
            });
        assert_eq!(owners.collect::<String>(), "12345", "{size:?}");
    }
}

#[test]
fn heartbeats_are_routine_and_replication_is_notable() {
    let params = "write_every=60s latency=100ms";
    for (until, name, interest) in [
        ("3010ms", "AppendEntries", Interest::Notable),
        ("5s", "Heartbeat", Interest::Routine),
    ] {
        let mut lab = play::<Raft>(params, "3s say leader hi", until, 1);
        let end = lab.now() + Span::from_secs(1);
        while lab.now() < end
            && lab
                .view()
                .cluster
                .messages
                .iter()
                .all(|message| message.reply)
        {
            lab.step();
        }
        let messages = lab.view().cluster.messages;
        assert!(
            messages.iter().any(|message| message.name == name),
            "{messages:?}"
        );
        assert_eq!(lab.pace().unwrap().interest, interest);
    }
}

#[test]
fn the_chat_shows_a_message_as_committed_only_once_it_is() {
    let commands = "2s test; 4s crash leader; 4s write hello";
    let mut lab = play::<Raft>("write_every=60s", commands, "4500ms", 1);
    let hi = "“hi” (alice to bob) is committed.\nThe message “hello” (to everybody)";
    expect_described(&lab, &[&format!("{hi} is not committed yet.")]);
    seek(&mut lab, "15s");
    expect_described(&lab, &[&format!("{hi} is committed.")]);
}

#[test]
fn the_chat_tells_the_automatic_client_from_a_user() {
    let lab = play::<Raft>("", "4s write text me", "8s", 1);
    let expected = ["“text 1” (automatic client)", "“text me” (to everybody)"];
    expect_described(&lab, &expected);
}

#[test]
fn a_leader_fault_targets_the_leader_at_the_time_it_applies() {
    let commands = "3s crash leader; 3100ms pause leader; 10s pause leader";
    let mut lab = play::<Raft>("", commands, "9900ms", 1);
    let successor = number(&lab, "leader").to_string();
    seek(&mut lab, "10100ms");
    assert_eq!(node(&lab, "2").status, NodeStatus::Down);
    assert_eq!(node(&lab, &successor).status, NodeStatus::Paused);
    let none = "there is no leader right now; wait for an election, or name a node";
    assert_eq!(refusals(&lab), [none]);

    for fault in ["cut leader>all", "partition leader|1,2,3,4,5,client"] {
        let lab = play::<Raft>("", &format!("3s transfer 4; 5s {fault}"), "15s", 1);
        assert_eq!(lab.commands()[1].text, fault);
        assert!(refusals(&lab).is_empty(), "{:?}", refusals(&lab));
        assert!(![0.0, 4.0].contains(&number(&lab, "leader")), "{fault}");
    }
}

/// Everything illegible in a run's mechanism and result, at a few moments.
fn legibility_problems(mut lab: Lab, context: &str) -> Vec<String> {
    let mut problems = Vec::new();
    let mut list = DisplayList::new();
    for at in (0..22_000).step_by(1_370) {
        lab.seek(Time::from_millis(at), u64::MAX);
        let view = lab.view();
        for (width, height) in [(358, 340), (703, 239), (740, 390), (1278, 280), (1640, 660)] {
            let size = Size::new(width as f32, height as f32);
            mechanism::paint(&view, size, &Focus::default(), &mut list);
            let mut found = legibility::faults(&list, size);
            if height > 300 {
                Stage::new([(&view, size)], &[]).paint([&mut list]);
                found.extend(
                    legibility::faults(&list, size)
                        .iter()
                        .map(|fault| format!("result: {fault}")),
                );
            }
            let context = format!("{context}, {width}x{height} at {at} ms");
            problems.extend(found.iter().map(|fault| format!("{context}: {fault}")));
        }
    }
    problems.extend(refusals(&lab));
    problems
}

#[test]
fn every_partition_has_a_button_that_heals_it() {
    let mut list = DisplayList::new();
    for side in ["client", "client,1,2", "2", "4", "2,3", "1,5"] {
        let commands = format!("3s crash leader; 5s partition {side}");
        let view = play::<Raft>("", &commands, "9s", 1).view();
        for (width, height) in [(358.0, 340.0), (740.0, 376.0), (1278.0, 280.0)] {
            let size = Size::new(width, height);
            mechanism::paint(&view, size, &Focus::default(), &mut list);
            let mut buttons = list.targets().iter();
            let has_button = buttons
                .any(|target| target.kind == TargetKind::Action && list.str(target.id) == "heal");
            assert!(has_button, "{side} at {width}x{height}");
        }
    }
}

#[test]
fn every_scenario_plays_legibly() {
    let mut problems = Vec::new();
    for scenario in Raft::info().playground.scenarios {
        problems.extend(legibility_problems(start::<Raft>(scenario), scenario.title));
    }
    for scenario in Kv::info().playground.scenarios {
        problems.extend(legibility_problems(start::<Kv>(scenario), scenario.title));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn small_and_large_clusters_are_legible() {
    let mut problems = Vec::new();
    let commands = "3s write a message that takes up forty characters; 6s crash leader";
    for params in [
        "nodes=1", "nodes=2", "nodes=3", "nodes=5", "nodes=7", "nodes=9",
    ] {
        problems.extend(legibility_problems(
            play::<Raft>(params, commands, "0s", 1),
            params,
        ));
    }
    for params in ["nodes=1 clients=1", "nodes=5 clients=5 keys=5", "nodes=9"] {
        problems.extend(legibility_problems(
            play::<Kv>(params, "", "0s", 1),
            &format!("kv {params}"),
        ));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn the_logs_of_each_side_of_a_partition_stay_together() {
    let mut lab = play::<Raft>("nodes=3", "", "1s", 1);
    lab.insert(Time::from_secs(2), "partition 2").unwrap();
    seek(&mut lab, "3s");
    let rows = Logs::of(lab.scene::<Raft>()).rows;
    let rows: Vec<_> = rows
        .iter()
        .map(|row| (row.node.0, row.is_cut_off))
        .collect();
    assert_eq!(rows, [(1, false), (3, false), (2, true)]);
}

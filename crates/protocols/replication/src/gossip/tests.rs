//! The measured spread against theory, the effect of restarts, and settings that lose updates.

use faultline_runtime::Interest;
use faultline_runtime::testing::told;
use faultline_runtime::testing::{
    Pairs, expect_said, is_violated, number, play, replay, run, seek,
};
use faultline_testing::seeds;

use super::mechanism::UPDATE_TONE;
use super::{Gossip, Summary};

/// Each seed's time to spread, in milliseconds and sorted. Every run must inform every node.
fn spread_times(params: Pairs, until: &str, seeds: u64) -> Vec<f64> {
    let spread_ms = |seed| {
        let lab = run::<Gossip>(params, &[("0s", "update 1")], until, seed);
        let informed = number(&lab, "informed");
        assert_eq!(informed, number(&lab, "nodes_up"), "{}", replay(&lab));
        assert_eq!(number(&lab, "agreed"), 1.0, "{}", replay(&lab));
        number(&lab, "spread_ms")
    };
    let mut spread_times: Vec<f64> = (1..=seeds).map(spread_ms).collect();
    spread_times.sort_by(f64::total_cmp);
    spread_times
}

fn mean(values: &[f64]) -> f64 {
    values.iter().sum::<f64>() / values.len() as f64
}

/// The expected times were measured over 20,000 runs of the workshop's real implementation: mean
/// 4.5 s, p95 8.2 s.
#[test]
fn four_nodes_learn_an_update_in_four_and_a_half_seconds() {
    let spread_times = spread_times(&[], "30s", 200);
    let mean = mean(&spread_times);
    let p95 = spread_times[189];
    // Allow two standard errors, for a standard deviation of about 2 s.
    assert!((4_220.0..4_780.0).contains(&mean), "mean {mean} ms");
    assert!((7_000.0..9_500.0).contains(&p95), "p95 {p95} ms");
}

/// Checks the whole curve, not only its end. Once the measured and logistic curves are shifted to
/// reach half the cluster at the same time, they must be close at every point.
#[test]
fn a_thousand_nodes_are_informed_as_expected() {
    let lab = run::<Gossip>(&[("nodes", "1000")], &[], "120s", 42);
    let expected = number(&lab, "spread_expected_ms");
    let ratio = number(&lab, "spread_ms") / expected;
    assert!((0.8..1.3).contains(&ratio), "{ratio} of {expected} ms");
    let system = &lab.scene::<Gossip>().system;
    let start = system.last_update.unwrap().at;
    let seconds = |informed: f64| {
        let mut points = system.informed.points().iter();
        let reached = points.find(|(_, count)| *count >= informed);
        reached.unwrap().0.since(start).as_secs_f64()
    };
    let expected = |seconds| system.epidemic.informed(seconds);
    let mut moments = (0..).map(|step| f64::from(step) * 0.01);
    let shift = seconds(500.0) - moments.find(|s| expected(*s) >= 500.0).unwrap();
    for share in [0.1, 0.25, 0.75, 0.9] {
        let found = expected(seconds(share * 1_000.0) - shift) / 1_000.0;
        assert!((found - share).abs() < 0.1, "{share}: {found}");
    }
}

#[test]
fn more_contacts_spread_faster() {
    let mean_with = |name, value| mean(&spread_times(&[("nodes", "50"), (name, value)], "60s", 20));
    let push = mean_with("mode", "push");
    let faster = [mean_with("mode", "push-pull"), mean_with("fanout", "3")].map(|time| time / push);
    assert!(faster[0] < 0.75 && faster[1] < 0.6, "{faster:?}");
    let pull = mean_with("mode", "pull") / push;
    assert!((0.6..1.4).contains(&pull), "{pull}");
}

#[test]
fn fanout_picks_distinct_peers_and_never_the_sender() {
    let lab = run::<Gossip>(&[("nodes", "5"), ("fanout", "10")], &[], "20s", 42);
    let mut rounds = std::collections::BTreeMap::<_, std::collections::BTreeSet<_>>::new();
    for entry in lab.trace(0, 100_000) {
        if entry.kind == "sent" && &*entry.label == "Push" {
            assert_ne!(entry.node, entry.peer);
            let round = rounds.entry((entry.at, entry.node)).or_default();
            round.insert(entry.peer);
        }
    }
    assert!(rounds.len() >= 45 && rounds.values().all(|others| others.len() == 4));
}

/// A node whose disk was emptied counts its updates from 0 again. Its next update must still count
/// as newer than any version that the other nodes have.
#[test]
fn an_update_after_an_emptied_disk_counts_as_newer() {
    let commands = [
        ("10s", "update 2"),
        ("40s", "restart 2 --empty"),
        ("40s", "update 2"),
        ("90s", "restart 2 --empty"),
    ];
    for seed in seeds(20, 50) {
        let mut lab = run::<Gossip>(&[], &commands, "40s", seed);
        assert_eq!(number(&lab, "informed"), 1.0, "{}", replay(&lab));
        assert_eq!(number(&lab, "spread_ms"), 0.0, "{}", replay(&lab));
        seek(&mut lab, "90s");
        assert_eq!(number(&lab, "informed"), 3.0, "{}", replay(&lab));
        // After losing its disk, the node relearns even its own version from the others.
        seek(&mut lab, "140s");
        assert_eq!(number(&lab, "informed"), 4.0, "{}", replay(&lab));
        let catch_up = number(&lab, "catch_up_ms");
        assert!((1.0..25_000.0).contains(&catch_up), "{}", replay(&lab));
    }
}

#[test]
fn rows_and_labels_show_each_version_vector() {
    let commands = [
        ("500ms", "update 3"),
        ("5s", "crash 1"),
        ("30s", "restart 1"),
    ];
    let mut lab = run::<Gossip>(&[], &commands, "500ms", 42);
    assert!(
        lab.text()
            .starts_with("Node 1 | 7001 | 1:0, 2:0, 3:0, 4:0\n")
    );
    let cluster = lab.view().cluster;
    let states: Vec<&str> = cluster.nodes.iter().map(|node| &*node.state).collect();
    assert_eq!(states[1..3], ["[0,0,0,0]", "[0,0,1,0]"]);
    seek(&mut lab, "29s");
    assert!(lab.text().starts_with("Node 1 | 7001 | [OFFLINE]\n"));
    seek(&mut lab, "60s");
    // The automatic first update is skipped, because a user made one earlier.
    assert!(
        lab.text()
            .starts_with("Node 1 | 7001 | 1:0, 2:0, 3:1, 4:0\n")
    );
}

#[test]
fn wrong_commands_say_what_is_allowed() {
    let commands = [("0s", "crash 2"), ("1s", "update 2")];
    let mut lab = run::<Gossip>(&[], &commands, "2s", 42);
    assert_eq!(lab.commands()[1].refused.as_deref(), Some("node 2 is down"));
    let mut error_of = |text| lab.insert(lab.now(), text).unwrap_err().to_string();
    assert_eq!(
        error_of("update 9"),
        "there is no node '9'; use 1, 2, 3 or 4"
    );
    let error = error_of("curl http://localhost:7009/update");
    assert!(error.ends_with("with a port from 7001 to 7004"), "{error}");
    lab.insert(lab.now(), "curl -X POST http://localhost:7003/update")
        .unwrap();
    assert_eq!(lab.commands()[2].text, "update 3");
}

/// Network faults only delay an update. Keeping the last vector received, instead of merging, loses
/// updates, and the run must detect that.
#[test]
fn only_keeping_the_last_received_loses_updates() {
    let commands = [
        ("0s", "loss 40"),
        ("500ms", "partition 1,2|3,4"),
        ("40s", "heal"),
    ];
    let mut caught = 0;
    let mut died_out = 0;
    for seed in 1..=20 {
        let mut lab = run::<Gossip>(&[], &commands, "40s", seed);
        assert!(number(&lab, "informed") <= 2.0, "{}", replay(&lab));
        seek(&mut lab, "100s");
        assert_eq!(number(&lab, "informed"), 4.0, "{}", replay(&lab));
        assert!(!is_violated(&lab, "nothing_forgotten"), "{}", replay(&lab));
        let lab = run::<Gossip>(&[("merge", "latest")], &[], "60s", seed);
        caught += u32::from(is_violated(&lab, "nothing_forgotten"));
        died_out += u32::from(number(&lab, "informed") == 0.0);
    }
    // Occasionally the update reaches every node before one overwrites it; often it dies out
    // altogether.
    assert!(caught >= 15 && died_out >= 5, "{caught} {died_out}");
}

/// A rumour that nodes stop spreading misses some nodes, and anti-entropy reaches them.
#[test]
fn short_rumours_die_out_and_anti_entropy_repairs_them() {
    let uninformed_total = |anti_entropy: &str| {
        let params = [
            ("nodes", "40"),
            ("hot_rounds", "2"),
            ("anti_entropy", anti_entropy),
        ];
        let labs = (1..=10).map(|seed| run::<Gossip>(&params, &[], "120s", seed));
        labs.map(|lab| 40.0 - number(&lab, "informed")).sum::<f64>()
    };
    assert!(uninformed_total("0s") > 10.0);
    assert_eq!(uninformed_total("10s"), 0.0);
}

/// With fixed peers the update can only go from 1 to 3 to 2, and never reaches 4.
#[test]
fn the_mechanism_shows_who_informed_whom() {
    let peers = "0s neighbors 1 3; 0s neighbors 3 2; 0s neighbors 2 1";
    let mut lab = play::<Gossip>("", peers, "1s", 1);
    while lab
        .pace()
        .is_none_or(|pace| pace.interest != Interest::Notable)
    {
        lab.step();
    }
    let messages = lab.view().cluster.messages;
    let update = messages
        .iter()
        .find(|message| message.tone == UPDATE_TONE)
        .unwrap();
    assert_eq!((update.from, update.to, &*update.name), (0, 2, "Push"));

    seek(&mut lab, "10s");
    let view = lab.view();
    let nodes = view.cluster.nodes.iter();
    let filled: Vec<bool> = nodes.map(|node| node.filled).collect();
    assert_eq!(filled, [true, true, true, false]);
    assert_eq!(
        view.mechanism.describe()[..2],
        [
            "In round 5, 3 of 4 nodes have the update.",
            "The longest chain has 2 hops, through nodes 1, 3 and 2."
        ]
    );
}

#[test]
fn the_mechanism_has_a_branch_and_a_row_for_every_informed_node() {
    let lab = play::<Gossip>("nodes=60 hot_rounds=2", "", "60s", 1);
    let tree = &lab.scene::<Gossip>().system.tree;
    assert_eq!(tree.infections.len() as f64, number(&lab, "informed"));
    let is_later = |infection| {
        tree.parent(infection)
            .is_some_and(|parent| parent.at < infection.at)
    };
    assert!(tree.infections[1..].iter().all(is_later));
    let mut rows = tree.rows();
    rows.sort_unstable();
    assert!(rows.into_iter().eq(0..tree.infections.len() as u16));
    assert!(lab.view().mechanism.describe()[0].starts_with("The rumour has died out"));
}

#[test]
fn the_chart_draws_the_spread_and_the_theory_only_up_to_the_present() {
    let lab = play::<Gossip>("nodes=200", "", "11s", 1);
    let stage = lab.view().stage;
    let [theory, measured] = stage.charts()[0].lines() else {
        panic!("there should be two lines")
    };
    assert_eq!(measured.points()[0], (1.0, 0.5));
    assert_eq!(
        measured.points().last(),
        Some(&(11.0, number(&lab, "informed") / 2.0))
    );
    // After five rounds, 1 / (1 + 199 e^(-5 × 200/199)).
    let (at, percent) = *theory.points().last().unwrap();
    assert!(
        at == 11.0 && (percent - 43.3).abs() < 0.1,
        "{percent}% at {at} s"
    );
}

#[test]
fn the_chart_has_no_theory_where_the_model_does_not_fit() {
    for (params, commands) in [
        ("hot_rounds=2", ""),
        ("merge=latest", ""),
        ("latency=1s", ""),
        ("lockstep=on", ""),
        ("nodes=1000 latency=200ms fanout=10", ""),
        ("nodes=100", "2s loss 50; 3s loss 0"),
        ("", "0s loss 100"),
    ] {
        let stage = play::<Gossip>(params, commands, "5s", 1).view().stage;
        let labels: Vec<_> = stage.charts()[0]
            .lines()
            .iter()
            .map(|line| line.label())
            .collect();
        assert_eq!(labels, ["This run"], "{params} {commands}");
    }
}

#[test]
fn in_lockstep_an_update_travels_one_hop_per_round() {
    let commands = "0s neighbors 1 3; 300ms restart 3 --empty; 500ms neighbors 3 2";
    let lab = play::<Gossip>("nodes=3 lockstep=on", commands, "9s", 1);
    assert!((3_005.0..=3_015.0).contains(&number(&lab, "spread_ms")));
    assert_eq!(number(&lab, "spread_rounds"), 2.0);
    assert_eq!(
        told(&lab, 64)[2..],
        [
            "Node 3 gets a new list of peers.",
            "Node 1 makes an update, its version 1.",
            "Node 3 hears the update from node 1.",
            "Node 2 hears the update from node 3.",
            "Every live node now has the update.",
        ]
    );
}

#[test]
fn events_explain_how_an_update_fails() {
    let lab = play::<Gossip>("nodes=1000 hot_rounds=2", "", "46s", 18);
    let events = told(&lab, 64);
    assert_eq!(
        events[events.len() - 2..],
        [
            "The update reaches 750 of 1,000 nodes.",
            "The rumour dies out, leaving 209 nodes without the update.",
        ]
    );
    let events = told(&play::<Gossip>("nodes=100 merge=latest", "", "30s", 18), 64);
    assert_eq!(
        events[events.len() - 2..],
        [
            "An old value overwrites the update, leaving it on 0 nodes.",
            "The update is lost: no live node has it.",
        ]
    );
}

#[test]
fn the_headline_does_not_count_a_node_that_restarts_without_the_update() {
    let mut lab = play::<Gossip>("", "0s crash 4; 30s restart 4", "29s", 1);
    expect_said(&lab, &["to reach all 3 live nodes"]);
    seek(&mut lab, "30s");
    expect_said(&lab, &["3 of 4 have the update"]);
}

#[test]
fn the_headline_of_a_lost_update_is_not_a_count_to_mistake_for_rounds() {
    let lab = play::<Gossip>("nodes=100 merge=latest", "", "30s", 18);
    expect_said(&lab, &["Never reached all nodes", "0 of 100 have it"]);
}

#[test]
fn the_theory_follows_the_loss_in_every_mode() {
    for mode in ["push", "pull", "push-pull"] {
        let ratio = |seed| {
            let params = format!("nodes=100 mode={mode}");
            let stage = play::<Gossip>(&params, "0s loss 50", "90s", seed)
                .view()
                .stage;
            let half_at = |index: usize| {
                let mut points = stage.charts()[0].lines()[index].points().iter();
                points
                    .find(|(_, percent)| *percent >= 50.0)
                    .map_or(90.0, |(at, _)| *at)
            };
            half_at(1) / half_at(0)
        };
        let ratio = mean(&(1..=8).map(ratio).collect::<Vec<_>>());
        assert!((0.8..1.35).contains(&ratio), "{mode}: {ratio}");
    }
}

#[test]
fn the_cost_is_the_messages_from_the_update_until_everyone_has_it() {
    let mut lab = play::<Gossip>("nodes=20 first_update=5s", "", "5s", 1);
    let before = number(&lab, "messages_sent");
    while number(&lab, "informed") < 20.0 {
        lab.step();
    }
    let cost = number(&lab, "messages_sent") - before;
    seek(&mut lab, "60s");
    assert!(before > 0.0 && number(&lab, "messages_sent") > before + cost);
    assert_eq!(Summary::of(&lab).messages as f64, cost);
}

#[test]
fn the_chart_says_so_if_the_update_never_leaves_its_first_node() {
    let lab = play::<Gossip>("nodes=100", "0s loss 100", "30s", 1);
    assert!(lab.view().stage.charts()[0].says("Only node 1 has it"));
}

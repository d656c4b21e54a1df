//! What the mechanism says at known moments, and that it stays legible.

use faultline_runtime::testing::{play, replay, run, seek};
use faultline_runtime::text::listed;
use faultline_runtime::{Interest, Lab};
use faultline_sim::Time;
use faultline_view::display::{Bounds, DisplayList, Geometry, Size};
use faultline_view::legibility;
use faultline_view::mechanism::{self, Focus};

use super::{LOOKUP, OVERVIEW, RULE, TRAFFIC};
use crate::sharding::{INFO, Sharding};

fn expect(lab: &Lab, sentences: &[&str]) {
    let said = lab
        .view()
        .mechanism
        .describe()
        .join(" ")
        .replace('\u{a0}', " ");
    for sentence in sentences {
        assert!(said.contains(sentence), "no {sentence:?} in {said}");
    }
}

#[test]
fn a_new_node_takes_over_arcs_and_their_keys() {
    let mut lab = play::<Sharding>("", "500ms lookup key_228", "3s", 42);
    expect(
        &lab,
        &[
            "Node D joins. It takes over the raised arcs. 246 keys moved.",
            "The key key_228 walks clockwise to node D.",
            "Its owner is node D, and was node C before.",
        ],
    );
    let nodes = lab.view().cluster.nodes;
    let number = |words: &str| {
        words
            .split_whitespace()
            .find_map(|word| word.parse::<i32>().ok())
    };
    let gains: Vec<_> = nodes[1..]
        .iter()
        .filter_map(|node| Some(number(&node.state)? - number(&node.caption)?))
        .collect();
    assert_eq!(gains, [-57, -79, -110, 246]);

    seek(&mut lab, "1100ms");
    expect(&lab, &["still to move"]);
    let messages = lab.view().cluster.messages;
    let mut transfers = messages
        .iter()
        .filter(|one| one.name == "Transfer")
        .peekable();
    assert!(transfers.peek().is_some() && transfers.all(|one| one.to == 4));

    seek(&mut lab, "501ms");
    expect(&lab, &["walks clockwise to node C", "on its way"]);
    assert_eq!(
        lab.pace().map(|pace| pace.interest),
        Some(Interest::Notable)
    );
}

#[test]
fn every_strategy_explains_the_owner_that_the_client_asks() {
    for (strategy, reason) in [
        ("modulo", "mod 4 = 3"),
        ("ring", "walks clockwise to node B"),
        ("rendezvous", "scores highest on node"),
        ("jump", "jumps until it lands on node"),
    ] {
        let set = format!("strategy={strategy} lookups_per_s=0 keys=50");
        let view = play::<Sharding>(&set, "3s lookup user_123", "3001ms", 1).view();
        let asked = &view.cluster.nodes[view.cluster.messages[0].to as usize].name;
        let said = view.mechanism.describe().join(" ");
        assert!(said.contains(reason), "{said}");
        assert!(
            said.contains(&format!("Its owner is node {asked}")),
            "{said}"
        );
    }
}

#[test]
fn a_key_is_asked_of_the_replicas_that_are_shown() {
    let set = "nodes=5 replicas=3 change=none lookups_per_s=0 keys=50";
    let lab = play::<Sharding>(set, "1s weight B 2; 3s lookup key_7", "3001ms", 1);
    let cluster = lab.view().cluster;
    let mut messages = cluster.messages.clone();
    messages.sort_by_key(|one| one.number);
    let asked = messages
        .iter()
        .map(|one| &cluster.nodes[one.to as usize].name);
    let replicas = format!("replicas are on nodes {}.", listed(asked, "and"));
    expect(
        &lab,
        &[&replicas, "Node B gets weight 2", "for node B with 200"],
    );
}

#[test]
fn every_scenario_and_strategy_is_legible() {
    let scenarios = INFO.playground.scenarios.iter().map(|scenario| {
        let mut lab = run::<Sharding>(scenario.params, &[], "0s", scenario.seed);
        for (at, command) in scenario.commands {
            lab.insert(Time::from_millis(*at), command).unwrap();
        }
        lab
    });
    let others = [
        "strategy=rendezvous replicas=2 nodes=4 keys=200",
        "strategy=jump nodes=6 keys=200",
        "strategy=modulo nodes=25 keys=200",
        "nodes=1 virtual_nodes=1 keys=1",
        "nodes=9 replicas=4 change=remove keys=200",
        "nodes=25 virtual_nodes=80 keys=200",
    ];
    let others = others.map(|set| play::<Sharding>(set, "3s crash A", "0s", 1));
    let (mut list, mut faults) = (DisplayList::new(), Vec::new());
    for mut lab in scenarios.chain(others) {
        for at in ["0s", "505ms", "1410ms", "2506ms", "4500ms"] {
            seek(&mut lab, at);
            let view = lab.view();
            for (width, height) in [(358, 340), (495, 239), (703, 239), (740, 390), (1640, 660)] {
                let size = Size::new(width as f32, height as f32);
                mechanism::paint(&view, size, &Focus::default(), &mut list);
                let found = legibility::faults(&list, size).into_iter();
                faults.extend(found.map(|fault| format!("{width}: {fault}: {}", replay(&lab))));
            }
        }
        assert!(lab.commands().iter().all(|one| one.refused.is_none()));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_located_key_has_a_place_but_no_owner_until_it_is_looked_up() {
    let set = "virtual_nodes=1 change=none lookups_per_s=0";
    let mut lab = play::<Sharding>(set, "1s locate key_7; 2s lookup key_7", "1500ms", 1);
    expect(&lab, &["node B is at 67 degrees", "key_7 is at 22"]);
    assert!(!lab.view().mechanism.describe().concat().contains("owner"));
    seek(&mut lab, "3s");
    expect(&lab, &["key_7 walks clockwise to node B"]);
}

#[test]
fn a_node_inside_a_small_ring_shows_a_count_of_four_digits() {
    let lab = play::<Sharding>(
        "nodes=1 change=none virtual_nodes=7",
        "0s lookup key_7",
        "1s",
        1,
    );
    let focus = Focus {
        hidden: vec![super::VIRTUAL_NODES.into()],
        ..Focus::default()
    };
    let mut list = DisplayList::new();
    mechanism::paint(&lab.view(), Size::new(358.0, 340.0), &focus, &mut list);
    assert!(list.shapes().iter().any(|shape| match &shape.geometry {
        Geometry::Text(text) => list.str(text.content) == "1,000",
        _ => false,
    }));
}

#[test]
fn a_key_is_not_called_lost_while_it_travels() {
    let set = "keys=3 lookups_per_s=0 transfer=unacknowledged transfer_gap=30ms";
    let mut lab = play::<Sharding>(set, "1045ms crash D", "1044ms", 42);
    expect(&lab, &["1 key sent but not received."]);
    seek(&mut lab, "2s");
    expect(&lab, &["Keys lost: 1."]);
}

const PHONE: (f32, f32) = (358.0, 340.0);

/// The mechanism without some parts. It must be legible.
fn painted(lab: &Lab, hidden: &[&str], (width, height): (f32, f32)) -> DisplayList {
    let focus = Focus {
        hidden: hidden.iter().map(|part| (*part).to_owned()).collect(),
        ..Focus::default()
    };
    let (mut list, size) = (DisplayList::new(), Size::new(width, height));
    mechanism::paint(&lab.view(), size, &focus, &mut list);
    let faults = legibility::faults(&list, size);
    assert!(faults.is_empty(), "{width}: {faults:?}: {}", replay(lab));
    list
}

#[test]
fn without_traffic_the_stage_shows_only_the_rule_and_its_outcome() {
    for (set, wanted) in [
        ("virtual_nodes=1", ["1 point", "527 keys"]),
        ("virtual_nodes=3", ["3 points", "496 keys"]),
        ("virtual_nodes=100", ["100 points", "281 keys"]),
        ("strategy=modulo", ["Now (mod 4)", "9 of these 12"]),
        ("strategy=modulo hash=sha-256", ["key_500", "230 keys"]),
    ] {
        let lab = play::<Sharding>(set, "", "5s", 1);
        for size in [PHONE, (590.0, 270.0), (1278.0, 390.0)] {
            let list = painted(&lab, &[TRAFFIC, LOOKUP], size);
            let labels = list.texts();
            assert!(wanted.iter().all(|one| labels.contains(one)), "{labels:?}");
            assert!(!labels.contains(&"Client"), "{labels:?}");
        }
    }
}

#[test]
fn before_the_overview_the_traffic_has_no_ring_beside_it() {
    let lab = play::<Sharding>("lookups_per_s=0", "", "5s", 1);
    let has_ring = |hidden: &[&str]| painted(&lab, hidden, PHONE).texts().contains(&"hash 0");
    assert!(has_ring(&[]) && !has_ring(&[OVERVIEW]));
}

#[test]
fn neighbours_on_the_dial_leave_room_for_a_key() {
    let lab = play::<Sharding>("virtual_nodes=1 change=none lookups_per_s=0", "", "1s", 1);
    let list = painted(&lab, &[RULE, LOOKUP], PHONE);
    let circles = list
        .targets()
        .iter()
        .filter_map(|target| match target.bounds {
            Bounds::Circle { center, radius } => Some((center.x, radius)),
            _ => None,
        });
    let circles: Vec<_> = circles.collect();
    let [(a, radius), _, (c, _)] = circles[..] else {
        panic!("{circles:?}");
    };
    assert!(a - c > 3.0 * radius, "{circles:?}");
}

#[test]
fn the_results_count_what_stayed_and_follow_only_a_key_looked_up_since() {
    for (lookup, is_followed) in [("500ms lookup key_7", false), ("4s lookup key_7", true)] {
        let view = play::<Sharding>("strategy=modulo", lookup, "5s", 1).view();
        let says = |words| faultline_view::picture::says(&view, words);
        assert!(says("74.6%") && says("746 moved") && says("254\u{a0}stayed"));
        assert_eq!(says("key_7"), is_followed);
    }
}

#[test]
fn the_table_of_remainders_is_left_out_where_it_would_understate_the_moves() {
    for (nodes, has_table) in [(3, true), (4, false)] {
        let lab = play::<Sharding>(&format!("strategy=modulo nodes={nodes}"), "", "5s", 1);
        let said = lab.view().mechanism.describe().concat();
        assert_eq!(said.contains("of these 12"), has_table, "{said}");
    }
}

#[test]
fn a_verdicts_picture_is_in_both_views() {
    for (set, words) in [
        ("hash=crc32 picture=avalanche", "100%"),
        ("hash=murmur3 picture=avalanche", "0%"),
        ("hash=djb2 picture=collisions", "1,000"),
    ] {
        let lab = play::<Sharding>(set, "", "1s", 1);
        assert!(faultline_view::picture::says(&lab.view(), words), "{set}");
        for size in [PHONE, (590.0, 270.0), (1278.0, 390.0)] {
            assert!(painted(&lab, &[], size).texts().contains(&words), "{set}");
        }
    }
}

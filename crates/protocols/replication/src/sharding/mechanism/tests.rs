//! Checks the mechanism's description at known moments, and that its drawing stays legible.

use faultline_runtime::testing::{play, replay, run, seek};
use faultline_runtime::text::listed;
use faultline_runtime::{Interest, Lab};
use faultline_sim::Time;
use faultline_view::View;
use faultline_view::display::{Bounds, DisplayList, Geometry, Size, TargetKind};
use faultline_view::legibility;
use faultline_view::mechanism::ring_key::{KeyMove, LOCATE, RING_KEY};
use faultline_view::mechanism::{self, CONTROLS, Focus};

use super::{LOOKUP, OVERVIEW, RULE, TRAFFIC};
use crate::sharding::hashing::Hash;
use crate::sharding::{INFO, Sharding};

fn expect_described(lab: &Lab, sentences: &[&str]) {
    let description = lab
        .view()
        .mechanism
        .describe()
        .join(" ")
        .replace('\u{a0}', " ");
    for sentence in sentences {
        assert!(
            description.contains(sentence),
            "no {sentence:?} in {description}"
        );
    }
}

#[test]
fn a_new_node_takes_over_arcs_and_their_keys() {
    let mut lab = play::<Sharding>("", "500ms lookup key_228", "3s", 42);
    expect_described(
        &lab,
        &[
            "Node D joins. It takes over the raised arcs. 246 keys moved.",
            "The key key_228 walks clockwise to node D.",
            "Its owner is node D, and was node C before.",
        ],
    );
    let nodes = lab.view().cluster.nodes;
    let number = |phrase: &str| {
        phrase
            .split_whitespace()
            .find_map(|word| word.parse::<i32>().ok())
    };
    let gains: Vec<_> = nodes[1..]
        .iter()
        .filter_map(|node| Some(number(&node.state)? - number(&node.caption)?))
        .collect();
    assert_eq!(gains, [-57, -79, -110, 246]);

    seek(&mut lab, "1100ms");
    expect_described(&lab, &["still to move"]);
    let messages = lab.view().cluster.messages;
    let mut transfers = messages
        .iter()
        .filter(|message| message.name == "Transfer")
        .peekable();
    assert!(transfers.peek().is_some() && transfers.all(|message| message.to == 4));

    seek(&mut lab, "501ms");
    expect_described(&lab, &["walks clockwise to node C", "on its way"]);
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
        let params = format!("strategy={strategy} lookups_per_s=0 keys=50");
        let view = play::<Sharding>(&params, "3s lookup user_123", "3001ms", 1).view();
        let requested = &view.cluster.nodes[view.cluster.messages[0].to as usize].name;
        let description = view.mechanism.describe().join(" ");
        assert!(description.contains(reason), "{description}");
        assert!(
            description.contains(&format!("Its owner is node {requested}")),
            "{description}"
        );
    }
}

#[test]
fn a_key_is_asked_of_the_replicas_that_are_shown() {
    let params = "nodes=5 replicas=3 change=none lookups_per_s=0 keys=50";
    let lab = play::<Sharding>(params, "1s weight B 2; 3s lookup key_7", "3001ms", 1);
    let cluster = lab.view().cluster;
    let mut messages = cluster.messages.clone();
    messages.sort_by_key(|message| message.number);
    let requested = messages
        .iter()
        .map(|message| &cluster.nodes[message.to as usize].name);
    let replicas = format!("replicas are on nodes {}.", listed(requested, "and"));
    expect_described(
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
    let others = others.map(|params| play::<Sharding>(params, "3s crash A", "0s", 1));
    let mut list = DisplayList::new();
    let mut problems = Vec::new();
    for mut lab in scenarios.chain(others) {
        for at in ["0s", "505ms", "1410ms", "2506ms", "4500ms"] {
            seek(&mut lab, at);
            let view = lab.view();
            for (width, height) in [(358, 340), (495, 239), (703, 239), (740, 390), (1640, 660)] {
                let size = Size::new(width as f32, height as f32);
                for focus in [Focus::default(), interactive_focus(&[])] {
                    mechanism::paint(&view, size, &focus, &mut list);
                    let found = legibility::faults(&list, size).into_iter();
                    problems
                        .extend(found.map(|fault| format!("{width}: {fault}: {}", replay(&lab))));
                }
            }
        }
        assert!(
            lab.commands()
                .iter()
                .all(|command| command.refused.is_none())
        );
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_located_key_has_a_place_but_no_owner_until_it_is_looked_up() {
    let params = "virtual_nodes=1 change=none lookups_per_s=0";
    let mut lab = play::<Sharding>(params, "1s locate key_7; 2s lookup key_7", "1500ms", 1);
    expect_described(&lab, &["node B is at 67 degrees", "key_7 is at 22"]);
    assert!(!lab.view().mechanism.describe().concat().contains("owner"));
    seek(&mut lab, "3s");
    expect_described(&lab, &["key_7 walks clockwise to node B"]);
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
    let params = "keys=3 lookups_per_s=0 transfer=unacknowledged transfer_gap=30ms";
    let mut lab = play::<Sharding>(params, "1045ms crash D", "1044ms", 42);
    expect_described(&lab, &["1 key sent but not received."]);
    seek(&mut lab, "2s");
    expect_described(&lab, &["Keys lost: 1."]);
}

const PHONE: (f32, f32) = (358.0, 340.0);

/// The focus of a page on which the reader can handle the picture.
fn interactive_focus(hidden: &[&str]) -> Focus {
    Focus {
        hidden: hidden.iter().map(|part| (*part).to_owned()).collect(),
        hint: "Click a node.",
        ..Focus::default()
    }
}

/// The mechanism without some parts. It must be legible.
fn painted(lab: &Lab, hidden: &[&str], size: (f32, f32)) -> DisplayList {
    painted_view(&lab.view(), hidden, size)
}

fn painted_view(view: &View, hidden: &[&str], (width, height): (f32, f32)) -> DisplayList {
    let mut list = DisplayList::new();
    let size = Size::new(width, height);
    mechanism::paint(view, size, &interactive_focus(hidden), &mut list);
    let problems = legibility::faults(&list, size);
    let description = view.mechanism.describe();
    assert!(
        problems.is_empty(),
        "{width}: {problems:?}: {description:?}"
    );
    list
}

#[test]
fn without_traffic_the_stage_shows_only_the_rule_and_its_outcome() {
    for (params, expected) in [
        ("virtual_nodes=1", ["1 point", "527 keys"]),
        ("virtual_nodes=3", ["3 points", "496 keys"]),
        ("virtual_nodes=100", ["100 points", "281 keys"]),
        ("strategy=modulo", ["Now (mod 4)", "9 of these 12"]),
        ("strategy=modulo hash=sha-256", ["key_500", "230 keys"]),
    ] {
        let lab = play::<Sharding>(params, "", "5s", 1);
        for size in [PHONE, (590.0, 270.0), (1278.0, 390.0)] {
            let list = painted(&lab, &[TRAFFIC, LOOKUP], size);
            let labels = list.texts();
            assert!(
                expected.iter().all(|label| labels.contains(label)),
                "{labels:?}"
            );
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
        let says = |phrase| faultline_view::picture::says(&view, phrase);
        assert!(says("74.6%") && says("746 moved") && says("254\u{a0}stayed"));
        assert_eq!(says("key_7"), is_followed);
    }
}

#[test]
fn the_table_of_remainders_is_left_out_where_it_would_understate_the_moves() {
    for (nodes, has_table) in [(3, true), (4, false)] {
        let lab = play::<Sharding>(&format!("strategy=modulo nodes={nodes}"), "", "5s", 1);
        let description = lab.view().mechanism.describe().concat();
        assert_eq!(
            description.contains("of these 12"),
            has_table,
            "{description}"
        );
    }
}

#[test]
fn a_verdicts_picture_is_in_both_views() {
    for (params, phrase) in [
        ("hash=crc32 picture=avalanche", "100%"),
        ("hash=murmur3 picture=avalanche", "0%"),
        ("hash=djb2 picture=collisions", "1,000"),
    ] {
        let lab = play::<Sharding>(params, "", "1s", 1);
        assert!(
            faultline_view::picture::says(&lab.view(), phrase),
            "{params}"
        );
        for size in [PHONE, (590.0, 270.0), (1278.0, 390.0)] {
            assert!(
                painted(&lab, &[], size).texts().contains(&phrase),
                "{params}"
            );
        }
    }
}

/// The run of the lesson's step about one key, and the parts that it has yet to reveal.
fn one_key() -> (Lab, [&'static str; 5]) {
    let params = "virtual_nodes=1 change=none lookups_per_s=0 keys=100";
    let lab = play::<Sharding>(params, "100ms lookup key_10", "200ms", 42);
    (lab, [super::OWNERS, RULE, TRAFFIC, OVERVIEW, LOOKUP])
}

/// The view after a move of its key, and that key's name.
fn moved(view: &View, key_move: &KeyMove) -> (View, String) {
    let name = view.mechanism.find_key(key_move).unwrap().name;
    let mechanism = view.mechanism.with_key(&name).unwrap();
    (
        View {
            mechanism,
            ..view.clone()
        },
        name.to_string(),
    )
}

#[test]
fn a_dragged_key_snaps_to_the_nearest_real_hash_and_its_owner_follows() {
    let (lab, hidden) = one_key();
    let view = lab.view();
    let before = painted_view(&view, &hidden, PHONE);
    assert!(before.texts().contains(&"Drag the yellow key"));
    let turn_of = |name: &str| Hash::of(name).turn();
    for step in 0..24u8 {
        let turn = f32::from(step) / 24.0;
        let (view, key) = moved(&view, &KeyMove::To(turn));
        let distance = |name: &str| 0.5 - ((turn_of(name) - f64::from(turn)).abs() - 0.5).abs();
        assert!((0..100).all(|other| distance(&format!("key_{other}")) >= distance(&key)));

        let ahead =
            |node: &&str| (turn_of(&format!("Node {node}-0")) - turn_of(&key)).rem_euclid(1.0);
        let nodes = ["A", "B", "C"].into_iter();
        let owner = nodes.min_by(|a, b| ahead(a).total_cmp(&ahead(b))).unwrap();
        for size in [PHONE, (590.0, 270.0), (1278.0, 390.0)] {
            let list = painted_view(&view, &hidden, size);
            let labels = list.texts();
            assert!(
                labels.contains(&&*format!("Owner: node {owner}")),
                "{labels:?}"
            );
            assert!(labels.contains(&&*key), "{labels:?}");
            let drawn_at = list.find(TargetKind::Key, RING_KEY).unwrap().bounds.rect();
            let drawn_at = drawn_at.center();
            let center = list.pivot().unwrap();
            let real = center.at_turn(center.distance(drawn_at), turn_of(&key) as f32);
            assert!(drawn_at.distance(real) < 0.5, "{key} is not at its hash");
        }
    }
    let (view, _) = moved(&view, &KeyMove::To(0.4));
    let list = painted_view(&view, &hidden, PHONE);
    assert!(list.texts().contains(&"key_10"), "the lesson's key is gone");
}

#[test]
fn arrow_keys_pass_every_key_in_the_order_of_the_ring() {
    let lab = play::<Sharding>("keys=5 change=none lookups_per_s=0", "", "1s", 1);
    let mut keys: Vec<String> = (0..5).map(|number| format!("key_{number}")).collect();
    keys.sort_by_key(|name| Hash::of(name));
    let (mut view, _) = moved(&lab.view(), &KeyMove::Named(keys[0].clone()));
    for (step, order) in [(1e-4, [1, 2, 3, 4, 0]), (-1e-4, [4, 3, 2, 1, 0])] {
        for index in order {
            let (next, key) = moved(&view, &KeyMove::By(step));
            assert_eq!(key, keys[index]);
            view = next;
        }
    }
}

#[test]
fn a_typed_key_goes_where_the_client_would_look_it_up() {
    for strategy in ["ring", "modulo", "rendezvous", "jump"] {
        let params = format!("strategy={strategy} lookups_per_s=0 keys=50");
        let mut lab = play::<Sharding>(&params, "4s lookup my cat", "3s", 1);
        let mechanism = lab.view().mechanism;
        let find = |name: &str| mechanism.find_key(&KeyMove::Named(name.into()));
        assert_eq!((find(" "), find(&"x".repeat(65))), (None, None));
        seek(&mut lab, "4001ms");
        let cluster = lab.view().cluster;
        let requested = &cluster.nodes[cluster.messages[0].to as usize].name;
        let summary = format!("The key my cat belongs to node {requested}.");
        assert_eq!(find(" my cat ").unwrap().summary, summary);
    }
}

#[test]
fn a_goal_offers_no_other_key() {
    let (lab, early) = one_key();
    for hidden in [&early[..], &[]] {
        let handles = |hidden: &[&str]| {
            let list = painted(&lab, hidden, PHONE);
            [(TargetKind::Key, RING_KEY), (TargetKind::Field, LOCATE)]
                .map(|(kind, id)| list.find(kind, id).is_some())
        };
        assert_eq!(handles(hidden), [true; 2]);
        assert_eq!(handles(&[hidden, &[CONTROLS]].concat()), [false; 2]);
    }
}

#[test]
fn the_bars_say_what_each_node_held_in_an_earlier_run() {
    let view = |points: u32| {
        let params = format!("nodes=4 change=none lookups_per_s=0 virtual_nodes={points}");
        play::<Sharding>(&params, "", "100ms", 42).view()
    };
    let mut after = view(10);
    let before = view(3).mechanism.readings();
    after.mechanism = after.mechanism.with_before(&before).unwrap();
    for size in [PHONE, (590.0, 270.0), (1278.0, 390.0)] {
        let list = painted_view(&after, &[TRAFFIC, LOOKUP], size);
        let labels = list.texts();
        for label in ["was 131", "was 165", "was 496", "was 208"] {
            assert!(labels.contains(&label), "{size:?}: {labels:?}");
        }
    }
}

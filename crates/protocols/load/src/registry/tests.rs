//! Tests when entries expire, when nodes return, and false positives against theory.

use faultline_runtime::Lab;
use faultline_runtime::testing::{Pairs, expect_said, is_violated, number, replay, run, seek};
use faultline_view::Panel;
use faultline_view::display::{Geometry, Point, Rect};

use super::Registry;
use crate::testing::{expect_events, mechanism_on_a_phone, peak_and_last};

/// Runs the system, and asserts the values of some metrics at the end.
fn check(set: Pairs, commands: Pairs, until: &str, seed: u64, expected: &[(&str, f64)]) -> Lab {
    let lab = run::<Registry>(set, commands, until, seed);
    for (name, value) in expected {
        assert_eq!(number(&lab, name), *value, "{name}: {}", replay(&lab));
    }
    lab
}

const NO_FAULT: (&str, &str) = ("scenario", "none");
const ALWAYS_200: (&str, &str) = ("unknown_heartbeat", "200");

#[test]
fn a_crashed_node_expires_three_to_six_seconds_later() {
    let expected = [
        ("registered", 1.0),
        ("expired", 1.0),
        ("expired_running", 0.0),
    ];
    let detected = |seed| {
        let lab = check(&[], &[("10s", "kill node1")], "20s", seed, &expected);
        number(&lab, "detected_ms")
    };
    let found: Vec<f64> = (1..=40).map(detected).collect();
    // Heartbeats are two seconds apart, and prunes one second.
    let all = found.iter().all(|ms| (3_000.0..=6_050.0).contains(ms));
    assert!(all, "{found:?}");
    let any_between = |low: f64, high: f64| found.iter().any(|ms| (low..high).contains(ms));
    assert!(any_between(3_000.0, 4_100.0) && any_between(4_900.0, 6_050.0));
}

#[test]
fn an_expired_node_registers_again_only_after_a_404() {
    for seed in 1..=10 {
        // The scenario pauses a node for longer than the TTL.
        let expected = [("registered", 2.0), ("registrations", 3.0)];
        let with_404 = check(&[], &[], "45s", seed, &expected);
        assert!(
            !is_violated(&with_404, "nobody_forgotten"),
            "{}",
            replay(&with_404)
        );
        let expected = [("registered", 1.0), ("missing", 1.0)];
        let with_200 = check(&[ALWAYS_200], &[], "45s", seed, &expected);
        assert!(
            is_violated(&with_200, "nobody_forgotten"),
            "{}",
            replay(&with_200)
        );
        // A short pause costs a node nothing.
        let pause = [("10s", "pause node1"), ("12s", "resume node1")];
        let expected = [("expired", 0.0), ("registrations", 2.0)];
        check(&[NO_FAULT], &pause, "30s", seed, &expected);
    }
    // A node that starts again registers at once.
    let restart = [("10s", "kill node1"), ("11s", "start node1")];
    let expected = [
        ("expired", 0.0),
        ("registrations", 3.0),
        ("registered", 2.0),
    ];
    check(&[NO_FAULT], &restart, "30s", 1, &expected);
}

#[test]
fn a_restarted_registry_is_empty_until_nodes_register_again() {
    let restart = [("10s", "kill registry"), ("11s", "restart registry")];
    check(&[NO_FAULT], &restart, "10500ms", 3, &[("registered", 0.0)]);
    let expected = [("registered", 2.0), ("expired", 0.0)];
    check(&[NO_FAULT], &restart, "14s", 3, &expected);
    let expected = [("registered", 0.0)];
    let with_200 = check(&[NO_FAULT, ALWAYS_200], &restart, "60s", 3, &expected);
    assert!(with_200.text().contains("No active nodes registered."));
}

/// Checks the renewal theory for TTLs that span different numbers of heartbeats, including one that
/// spans an extra heartbeat for only half the nodes, and for a registry that answers 200, so that
/// each node expires only once.
#[test]
fn false_positives_agree_with_theory() {
    for (unknown, ttl, loss, nodes, until, seeds) in [
        ("404", "5s", "10", "40", "8000s", 1),
        ("404", "5s", "20", "40", "3000s", 1),
        ("404", "7s", "40", "40", "3000s", 1),
        ("404", "5500ms", "30", "40", "3000s", 1),
        ("404", "3s", "10", "40", "2000s", 1),
        ("200", "5s", "10", "200", "200s", 10),
    ] {
        let set = [
            ("unknown_heartbeat", unknown),
            ("ttl", ttl),
            ("loss", loss),
            ("nodes", nodes),
            ("call_every", "0s"),
            NO_FAULT,
        ];
        let mut measured = 0.0;
        let mut expected = 0.0;
        for seed in 1..=seeds {
            let lab = run::<Registry>(&set, &[], until, seed);
            measured += number(&lab, "expired_running");
            expected += number(&lab, "expired_running_expected");
        }
        // Allow four standard errors of the count, plus 3% for effects that the theory ignores.
        let margin = 4.0 * expected.sqrt() + 0.03 * expected;
        let difference = (measured - expected).abs();
        assert!(
            difference < margin,
            "{set:?}: {measured}, expected {expected}"
        );
        assert!(expected > 300.0, "too few to tell: {expected}");
    }
}

#[test]
fn a_longer_ttl_gives_fewer_false_positives_and_slower_detection() {
    let false_positives = |ttl| {
        let set = [("ttl", ttl), ("loss", "20"), ("nodes", "20"), NO_FAULT];
        number(&run::<Registry>(&set, &[], "1000s", 1), "expired_running")
    };
    assert!(false_positives("5s") > 20.0 * false_positives("15s").max(1.0));
    let detected = |ttl| {
        let lab = run::<Registry>(&[("ttl", ttl)], &[("10s", "kill node1")], "40s", 1);
        number(&lab, "detected_ms")
    };
    assert!(detected("15s") > detected("5s") + 9_000.0);
}

#[test]
fn the_client_calls_a_dead_node_only_while_it_is_listed() {
    let set = [("call_every", "100ms"), NO_FAULT];
    let mut lab = check(
        &set,
        &[("10s", "kill node1")],
        "10s",
        1,
        &[("calls_to_dead", 0.0)],
    );
    // Before the first node has registered there is nobody to call.
    let failed_at_start = number(&lab, "calls_failed");
    seek(&mut lab, "18s");
    let dead = number(&lab, "calls_to_dead");
    // Half of the ten calls a second go to the dead node, for the three to six seconds until its
    // entry expires.
    assert!((10.0..40.0).contains(&dead), "{dead}");
    assert_eq!(
        number(&lab, "calls_failed"),
        failed_at_start + dead,
        "{}",
        replay(&lab)
    );
    seek(&mut lab, "40s");
    assert_eq!(number(&lab, "calls_to_dead"), dead);
}

#[test]
fn the_text_and_the_table_match_the_workshop() {
    let mut lab = run::<Registry>(&[], &[("10s", "kill node1")], "12s", 1);
    let seen = |lab: &Lab| {
        let Some(Panel::Table(table)) = lab
            .view()
            .panels
            .into_iter()
            .find(|panel| matches!(panel, Panel::Table(_)))
        else {
            panic!("no table")
        };
        let cell = table.rows[0][2].trim_end_matches("s ago").parse::<f64>();
        cell.unwrap()
    };
    let before = seen(&lab);
    seek(&mut lab, "13500ms");
    assert!(
        (seen(&lab) - before - 1.5).abs() < 0.11,
        "ages grow with time"
    );
    seek(&mut lab, "20s");
    let text = lab.text();
    for line in [
        "✅ Node node1 registered on port 6001\n",
        "✅ Node node2 registered on port 6002\n",
        "💀 Node node1 expired (No heartbeat)\n\nnode2 | 6002 | ",
        "\nExpired: 1, of which 0 were running. Calls: 20, of which ",
    ] {
        assert!(text.contains(line), "no {line:?} in\n{text}");
    }
    assert!(!text.contains("node1 | 6001"), "{text}");
}

#[test]
fn an_entry_is_never_handed_out_after_its_ttl() {
    let set = [("prune_every", "60s"), ("call_every", "100ms"), NO_FAULT];
    for seed in 1..=10 {
        let expected = [("registered", 1.0), ("expired", 1.0)];
        let mut lab = check(&set, &[("10s", "kill node1")], "15200ms", seed, &expected);
        let within_ttl = number(&lab, "calls_to_dead");
        seek(&mut lab, "50s");
        assert_eq!(
            number(&lab, "calls_to_dead"),
            within_ttl,
            "{}",
            replay(&lab)
        );
    }
}

#[test]
fn the_mechanism_lists_a_dead_node_until_its_entry_expires() {
    let mut lab = run::<Registry>(&[], &[("10s", "crash node1")], "12s", 1);
    let described = |lab: &Lab| lab.view().mechanism.describe().join(" ");
    let before = described(&lab);
    assert!(before.contains("Node 1 is silent, but listed"), "{before}");
    assert!(before.contains("entry of node1 expires in"), "{before}");
    seek(&mut lab, "17s");
    let after = described(&lab);
    assert!(
        after.contains("lists 1 of 2") && !after.contains("node1"),
        "{after}"
    );
}

#[test]
fn the_cluster_marks_a_running_node_that_is_not_listed() {
    let view = run::<Registry>(&[("unknown_heartbeat", "200")], &[], "40s", 1).view();
    let nodes = view.cluster.nodes[1..3].iter();
    let states: Vec<_> = nodes.map(|node| (node.filled, &*node.state)).collect();
    assert_eq!(states, [(true, ""), (false, "unlisted")]);
    assert!(view.mechanism.describe()[0].starts_with("Node 2 is running, but"));
}

#[test]
fn charts_and_events_show_an_entry_outliving_its_node() {
    let lab = run::<Registry>(&[NO_FAULT], &[("10s", "crash node1")], "20s", 1);
    expect_said(&lab, &["down but listed from 10 s", "TTL is at 5."]);
    let (peak, last) = peak_and_last(&lab, "Longest wait for a heartbeat", "");
    assert!((5.0..=6.0).contains(&peak) && last < 2.1, "{peak}, {last}");
    assert_eq!(peak_and_last(&lab, "Nodes", "Listed"), (2.0, 1.0));
    expect_events(
        &lab,
        &[
            "Node 1 registers its address.",
            "Node 1 crashes.",
            "The registry removes node 1, whose TTL has run out.",
        ],
    );
    let lab = run::<Registry>(&[NO_FAULT], &[("10s", "partition node2")], "20s", 1);
    expect_said(&lab, &["up but unlisted"]);
    expect_events(
        &lab,
        &["The registry removes node 2, although it is running."],
    );
}

#[test]
fn each_node_is_linked_to_its_own_row_whose_bar_drains() {
    let lab = run::<Registry>(
        &[NO_FAULT, ("nodes", "5")],
        &[("10s", "crash node3")],
        "12500ms",
        107,
    );
    for hidden in [&[][..], &["client"]] {
        let picture = mechanism_on_a_phone(&lab, hidden);
        let mut ends = Vec::<Point>::new();
        let mut bars = Vec::<Rect>::new();
        for shape in picture.shapes() {
            match shape.geometry {
                Geometry::Segments { points }
                    if ends.is_empty() && picture.points(points).len() >= 10 =>
                {
                    ends.extend(picture.points(points).iter().step_by(2).take(5));
                }
                Geometry::Rect { rect, radius: 2.0 } => bars.push(rect),
                _ => {}
            }
        }
        assert_eq!((ends.len(), bars.len()), (5, 5));
        for (end, bar) in ends.iter().zip(&bars) {
            assert!((end.y - bar.center().y).abs() < 1.0, "{end:?}, {bar:?}");
        }
        let shortest = (0..5).min_by_key(|row| bars[*row].width as u32);
        assert_eq!(shortest, Some(2), "{bars:?}");
    }
}

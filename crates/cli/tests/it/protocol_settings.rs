//! A protocol's FIFO links, zones and sampling, and what it can know of crashes and losses.

use serde_json::Value;

use crate::scratch::{Reply, Scratch};
use crate::trials::run_with;

const WIRES: &str = include_str!("../protocol/wires.py");

/// A course whose system `wires` is this protocol.
fn course(name: &str, protocol: &str) -> Scratch {
    let scratch = Scratch::new(name);
    let track = "[[tracks]]\nid = 'wires'\ntitle = 'Wires'\nsummary = 'For testing.'";
    scratch.write("lessons/course.toml", track);
    let lesson = include_str!("../protocol/wires.toml");
    scratch.write("lessons/60-wires/lesson.toml", lesson);
    scratch.write(
        "lessons/60-wires/lesson.md",
        include_str!("../protocol/wires.md"),
    );
    scratch.write("lessons/60-wires/protocol.py", protocol);
    scratch
}

/// Runs the protocol with `lines` appended, and with commands such as "1s crash A".
fn run(scratch: &Scratch, lines: &str, options: &str, commands: &[&str]) -> Reply {
    scratch.write(
        "edited.py",
        format!("{WIRES}\nfrom faultline import *\n{lines}\n"),
    );
    let options = format!("wires --seed=1 --code=edited.py {options}");
    run_with(scratch, &options, commands)
}

fn metric(reply: &Reply, name: &str) -> Value {
    reply.json()["metrics"][name].take()
}

#[test]
fn fifo_links_survive_moves_until_a_parameter_switches_them_off() {
    let scratch = course("wires-fifo", WIRES);
    let moves = [
        "15ms hold A.1",
        "25ms delay A.4 3s",
        "35ms latency 1-2ms",
        "2s deliver A.5",
    ];
    for (lines, options, expected) in [
        ("network(fifo=FIFO)", "", "BC"),
        ("network(fifo=FIFO)", "--set fifo=false", ""),
        ("network(fifo='C-A')", "", "C"),
        ("network(fifo=True); zone('All', 'A B C', 0.5)", "", "BC"),
    ] {
        let reply = run(&scratch, lines, options, &moves);
        assert_eq!(metric(&reply, "in_order"), expected, "{lines} {options}");
    }
}

#[test]
fn zones_have_their_own_latencies() {
    let scratch = course("wires-zones", WIRES);
    for (west, expected) in [
        ("", "B@0.002 C@1"),
        ("zone('West', 'C', to={'East': 0.06})", "B@0.002 C@0.06"),
    ] {
        let lines = format!("network(jitter=0); zone('East', 'A B', 0.002); {west}");
        assert_eq!(
            metric(&run(&scratch, &lines, "", &[]), "first_arrivals"),
            expected
        );
    }
}

#[test]
fn sampling_changes_only_how_often_the_cluster_is_observed() {
    let scratch = course("wires-sampling", WIRES);
    let [mut always, mut sampled] = ["", "sample_every(1)"].map(|line| {
        run(
            &scratch,
            &format!("network(fifo=True); {line}"),
            "",
            &["900ms crash C"],
        )
        .json()
    });
    let [many, few] =
        [&mut always, &mut sampled].map(|run| run["metrics"]["looks"].take().as_u64());
    assert!(many > Some(20) && few <= Some(4), "{many:?} {few:?}");
    assert_eq!(sampled["metrics"]["in_order"], "B");
    for field in ["metrics", "fingerprint"] {
        assert_eq!(always[field], sampled[field]);
    }
}

#[test]
fn only_a_fixed_node_can_crash_itself_and_losses_are_known() {
    let commands = ["500ms drop A.4", "1085ms give-up B"];
    let reply = run(
        &course("wires-crash", WIRES),
        "network(jitter=0)",
        "",
        &commands,
    );
    assert_eq!(metric(&reply, "mishaps"), "crash@1.085 C1@0.5 B9@1.09");
    let without_fixed = course("wires-loose", &WIRES.replace(", fixed=True", ""));
    let reply = run(&without_fixed, "", "", &commands);
    assert!(reply.err.contains("may call crash()"), "{reply:?}");
}

#[test]
fn a_protocol_may_use_these_names_for_its_own_purposes() {
    let redefinitions = "def zone(n): return n\nnetwork = zone(3)\nsample_every = 2\nPeer.crash = lambda self: None";
    let scratch = course("wires-names", &format!("{WIRES}\n{redefinitions}\n"));
    assert_eq!(
        metric(
            &run(&scratch, redefinitions, "", &["1s give-up B"]),
            "mishaps"
        ),
        ""
    );
}

#[test]
fn a_wrong_setting_is_named() {
    let scratch = course("wires-wrong", WIRES);
    for (lines, expected_text) in [
        ("network(fifo='A-D')", "'A-D' is not a pair of nodes"),
        ("network(fifo=3)", "takes fifo=True"),
        ("network(jitter=2)", "jitter of 0 to 1"),
        ("zone('East', ['A'])", "write zone("),
        ("zone('East', 'D')", "no node 'D'"),
        (
            "zone('East', 'A'); zone('West', 'A')",
            "A is in both East and West",
        ),
        ("zone('East', 'A', to={'Mars': 1})", "no zone 'Mars'"),
        ("zone('East', 'A', 0)", "0.0001 to 10 seconds"),
        ("sample_every(0)", "0.001 to 60 seconds"),
    ] {
        let reply = run(&scratch, lines, "", &[]);
        assert!(
            reply.code != 0 && reply.err.contains(expected_text),
            "{reply:?}"
        );
    }
}

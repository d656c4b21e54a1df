//! Protocols written in Python, from a lesson folder to verdicts.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use crate::scratch::Scratch;
use crate::trials::run_with;

const FILE: &str = "lessons/60-ring/protocol.py";

/// A course that holds the guide's token ring.
fn ring(name: &str) -> Scratch {
    let scratch = Scratch::new(name);
    let reply = scratch.call("new ring --protocol");
    assert_eq!(reply.code, 0, "{reply:?}");
    scratch
}

/// Runs the ring with commands such as "1s crash A", and returns its JSON.
fn run(scratch: &Scratch, options: &str, commands: &[&str]) -> Value {
    run_with(scratch, &format!("ring {options}"), commands).json()
}

#[test]
fn the_guide_builds_a_working_protocol() {
    let guide = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/protocols.md");
    let guide = fs::read_to_string(guide).unwrap().replace("\r\n", "\n");
    let (_, rest) = guide.split_once("```python\n").unwrap();
    let (text, rest) = rest.split_once("```").unwrap();
    let (_, rest) = rest.split_once("```python\n").unwrap();
    let (results, rest) = rest.split_once("```").unwrap();
    let (_, rest) = rest.split_once("```python\n").unwrap();
    let (checkers, _) = rest.split_once("```").unwrap();
    let text = format!("{text}\n\n{results}\n\n{checkers}");
    let scratch = ring("protocol-guide");
    assert_eq!(scratch.read(FILE).replace("\r\n", "\n"), text);
    assert_eq!(scratch.call("verify").code, 0);
    assert_eq!(scratch.call("lint").code, 0);

    assert_eq!(
        scratch
            .call("check ring --runs 20 --budget 30m --exit-code")
            .code,
        0
    );
    let found = scratch.call("check ring --set regenerate=true --budget 30m --format json");
    let found = found.json();
    assert_eq!(found["property"], "one_token");
    let link = found["link"].as_str().unwrap();
    let replayed = scratch.call(&format!("replay {link} --format text"));
    assert!(replayed.out.contains("both have a token"), "{replayed:?}");
    assert_eq!(replayed.err, "", "the fingerprint matches");
}

#[test]
fn parameters_commands_and_metrics_reach_the_program() {
    let scratch = ring("protocol-run");
    let turns = |options: &str, commands: &[&str]| {
        let options = format!("--until 5s --set latency=1ms {options}");
        run(&scratch, &options, commands)["metrics"]["turns"].take()
    };
    assert_eq!(turns("", &[]), 5);
    assert_eq!(turns("--set hold=2s --set size=5", &[]), 3);
    assert_eq!(turns("", &["500ms pass-on a"]), 6);
    assert_eq!(turns("", &["500ms crash B"]), 1);
    for (args, expected_text) in [
        ("run ring --set size=9", "2 to 5"),
        ("run ring --at 1s pass-on", "use pass-on <node>"),
        ("run rink", "did you mean \"ring\""),
    ] {
        let reply = scratch.call(args);
        assert!(
            reply.code == 2 && reply.err.contains(expected_text),
            "{reply:?}"
        );
    }
    let listed = scratch.call("list ring").out;
    assert!(listed.contains("How often a node has received the token."));
}

#[test]
fn a_search_names_the_commands_that_it_never_gave() {
    let scratch = ring("protocol-untried");
    let search = "check ring --property one_token --runs 1 --until 3s --budget 30m";
    let note = |format: &str| scratch.call(&format!("{search} --format {format}")).err;
    for format in ["text", "json"] {
        assert!(note(format).contains("no run gave the command pass-on;"));
    }
    let scenario = "\nscenario(\"An early pass\", \"500ms pass-on A\")\n";
    scratch.write(FILE, scratch.read(FILE) + scenario);
    assert_eq!(note("text"), "");
}

#[test]
fn an_edited_copy_can_change_everything_but_the_nodes() {
    let scratch = ring("protocol-edit");
    let original = scratch.read(FILE);
    let added = "@invariant\ndef few(cluster):\n    return turns(cluster) < 2\n";
    scratch.write(
        "copy.py",
        original.replace("1.0, between", "3.0, between") + added,
    );
    let reply = scratch.call("run ring --code copy.py --until 5s --exit-code");
    let is_edited = reply.out.contains("turns: 2") && reply.out.contains("few is violated");
    assert!(reply.code == 1 && is_edited, "{reply:?}");

    for (program, expected_text) in [
        (original.replace("A B C", "A B X"), "decides the nodes"),
        ("x = 1".to_owned(), "name yours Member\n"),
        (
            "import protocol\nclass Member(protocol.Member):\n    def on_start(self): pass".into(),
            "In protocol.py, line",
        ),
    ] {
        scratch.write("copy.py", program);
        let reply = scratch.call("run ring --code copy.py");
        assert!(
            reply.code == 2 && reply.err.contains(expected_text),
            "{reply:?}"
        );
    }
}

#[test]
fn a_program_cannot_change_how_it_is_graded() {
    let scratch = ring("protocol-grade");
    let protocol = scratch.read(FILE);
    let starter = scratch.read("lessons/60-ring/starter.py");
    let lenient = "\nfrom faultline import invariant\n@invariant\ndef one_token(cluster): pass\n\
                   protocol.one_token = one_token\n";
    scratch.write("in/overrides.py", starter + lenient);
    scratch.write("in/weakens.py", protocol.replace("<= 1", "<= 9"));
    scratch.write("in/right.py", scratch.read("lessons/60-ring/solution.py"));
    let graded = scratch.call("grade 60-ring in --format json").json();
    let hand_ins = graded["hand_ins"].as_array().unwrap().iter();
    let verdicts: Vec<_> = hand_ins.map(|hand_in| hand_in["verdict"].clone()).collect();
    assert_eq!(
        verdicts,
        [json!("failed"), json!("passed"), json!("failed")]
    );
}

#[test]
fn an_invariant_is_never_skipped_in_silence() {
    let scratch = ring("protocol-unchecked");
    let original = scratch.read(FILE);
    let wrap = "def wrap(f): return lambda c: f(c)\n@invariant\n@wrap";
    for (decorators, value, code, expected_text) in [
        (wrap, "False", 1, "never is violated"),
        ("@invariant", "{1: 2}", 2, "never returned a dict"),
        ("@metric\n@invariant", "False", 2, "a function of its own"),
    ] {
        let added = format!("{decorators}\ndef never(cluster): return {value}\n");
        scratch.write("copy.py", original.clone() + &added);
        let reply = scratch.call("run ring --code copy.py --until 1s --exit-code");
        let has_text = reply.out.contains(expected_text) || reply.err.contains(expected_text);
        assert!(reply.code == code && has_text, "{reply:?}");
    }

    scratch.write(FILE, original + "def one_token(cluster): pass\n");
    let graded = scratch.call("grade 60-ring lessons/60-ring/solution.py --format json");
    assert_eq!(graded.json()["hand_ins"][0]["verdict"], "undecided");
}

#[test]
fn lint_reports_a_declaration_at_its_line() {
    let scratch = ring("protocol-lint");
    let original = scratch.read(FILE);
    for (right, wrong, expected_text) in [
        (
            "duration=20",
            "duration=2 * 10",
            "protocol.py:5:31: write a number",
        ),
        ("pause B", "pause Z", "protocol.py:10:10:"),
    ] {
        scratch.write(FILE, original.replace(right, wrong));
        let reply = scratch.call("lint");
        assert!(
            reply.code == 1 && reply.out.contains(expected_text),
            "{reply:?}"
        );
    }
}

#[test]
fn the_observer_sees_clocks_causality_and_the_checkers() {
    let scratch = ring("protocol-observer");
    let probe = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/protocol/probe.py");
    scratch.write("probe.py", fs::read(probe).unwrap());
    let commands = ["0s offset B -2s", "3s crash C", "3500ms restart C"];
    let metrics = run(&scratch, "--code probe.py --until 4s", &commands)["metrics"].take();
    for (name, expected) in [
        ("clocks", "-1 1"),
        ("order", "True False False False"),
        ("faults", "crash restart"),
        ("stale_read", "old"),
        ("equal_values", "None None"),
        ("all_events", "True"),
        ("anomalies", "None write skew"),
    ] {
        assert_eq!(metrics[name], expected, "{name}");
    }
}

/// Each of the course's protocols, with settings that break it.
const BREAKING_SETTINGS: [(&str, &[&str]); 7] = [
    ("paxos", &["adopt=false", "durable=false"]),
    ("clock-skew", &["stamps=local", "stamps=ntp", "naive=true"]),
    ("vector-clocks", &["clock=lamport", "causal=false"]),
    ("crdts", &["merge=union", "merge=replace"]),
    ("leases", &["fencing=false"]),
    ("primary-backup", &["sync=false", "confirm=false"]),
    ("isolation", &["level=rc", "level=si"]),
];

/// A run takes a tenth of a second, so only the full sweep tries more than one setting. The
/// violations that each lesson shows are checked by lint instead.
#[test]
fn the_search_tells_broken_protocols_from_right_ones() {
    let scratch = Scratch::new("protocol-search");
    let search = |options: String| {
        let report = scratch.call(&format!("check {options} --budget 30m --format json"));
        report.json()["found"].take()
    };
    let is_full_sweep = faultline_testing::seeds(1, 2).count() > 1;
    let (count, runs) = if is_full_sweep {
        (usize::MAX, 200)
    } else {
        (1, 8)
    };
    for (system, settings) in BREAKING_SETTINGS.into_iter().take(count) {
        assert_eq!(search(format!("{system} --runs {runs}")), 0, "{system}");
        for setting in settings.iter().take(count) {
            let found = search(format!("{system} --set {setting} --runs 200"));
            assert_eq!(found, 1, "{system} with {setting}");
        }
    }
}

#[test]
fn a_protocol_draws_the_same_random_numbers_as_cpython() {
    let scratch = ring("protocol-random");
    let draws = "import random\nrandom.seed(1)\n\
                 print(random.randint(1, 100), random.choice('abc'), random.uniform(0, 2))\n\
                 print(random.randrange(1000))\n";
    scratch.write("draws.py", scratch.read(FILE) + draws);
    let printed = run(&scratch, "--code draws.py --until 0s", &[])["printed"].take();
    assert_eq!(printed[0], "18 c 1.6948674738744653");
    assert_eq!(printed[1], "782");
}

#[test]
fn a_misused_chart_or_narration_is_explained() {
    let scratch = ring("protocol-charts");
    let original = scratch.read(FILE);
    for (old, new, expected_text) in [
        ("length=20", "length=0", "1 to 600 seconds"),
        ("chart.state(", "chart.line(", "as a number, not a str"),
        ("state(node.id", "state('A'", "already has the state 'A'"),
        ("chart]", "chart, chart]", "two charts have the title"),
        ("    return None", "    return 1", "a string or None"),
        ("{event.node}", "{event.nod}", "nod"),
    ] {
        scratch.write("copy.py", original.replace(old, new));
        let reply = scratch.call("run ring --code copy.py --format svg");
        assert!(
            reply.code == 2 && reply.err.contains(expected_text),
            "{reply:?}"
        );
    }
}

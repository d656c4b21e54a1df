//! The protocol API's queues and aggregate load.

use crate::scratch::{Reply, Scratch, call};

const GUIDE: &str = include_str!("../../../../docs/protocol-reference.md");
const PROBES: &str = include_str!("../protocol/load.py");
const LESSON: &str = r#"
track = "replication-and-time"
title = "Load"
promise = "Load."
teaches = ["queue"]
minutes = 1
system = "load"
opening.seed = 1
steps = [{ id = "end" }]
"#;
const TEXT: &str =
    "Load.\n\n## Load. {#end}\n\nLoad.\n\n## Recap\n\n- Load.\n\n## Read on\n\n- Load.\n";

fn run(name: &str, protocol: &str, options: &[&str]) -> Reply {
    let scratch = Scratch::new(&format!("load-{name}"));
    scratch.write("lessons/60-load/lesson.toml", LESSON);
    scratch.write("lessons/60-load/lesson.md", TEXT);
    scratch.write("lessons/60-load/protocol.py", protocol);
    let args = [&["run", "load", "--format=json"], options].concat();
    call(&scratch.0, &args, b"")
}

fn example() -> &'static str {
    let (_, section) = GUIDE.split_once("## Queues and load").unwrap();
    let (_, rest) = section.split_once("```python").unwrap();
    rest.split_once("```").unwrap().0.trim_start()
}

#[test]
fn queues_timeouts_and_draws_behave_as_documented() {
    for seed in faultline_testing::seeds(1, 20) {
        for probe in ["order", "deadlines", "conservation", "timeouts", "draws"] {
            let seed = format!("--seed={seed}");
            let command = format!("probe A {probe}");
            let reply = run("probes", PROBES, &[&seed, "--at", "0s", &command]);
            assert_eq!(reply.json()["metrics"]["passed"], 1, "{probe}: {reply:?}");
        }
    }
}

#[test]
fn the_guides_server_recovers_only_if_it_skips_abandoned_requests() {
    let answered = |options: &[&str]| {
        let report = run("guide", example(), options).json();
        report["metrics"]["answered"].as_u64().unwrap()
    };
    let fault_free = answered(&[]);
    assert_eq!(answered(&[]), fault_free);
    assert_ne!(answered(&["--seed=7"]), fault_free);
    let mut options = vec!["--at", "5s", "pause S", "--at", "8s", "resume S"];
    assert!(answered(&options) < fault_free / 5);
    options.push("--set=skip=true");
    assert_eq!(answered(&options), fault_free);
}

#[test]
fn a_bad_argument_is_named() {
    for (old, new, expected_text) in [
        ("rate=120", "rate=0", "rate must be a number above 0"),
        ("limit=400", "limit=-1", "limit must be an integer"),
        ("self.done,", "None,", "done must be a function"),
        ("timeout=1", "timeout='1s'", "timeout must be a number"),
        ("poisson(40)", "1.5", "count must be an integer"),
        ("poisson(40)", "poisson(-1)", "mean must be a number"),
        ("poisson(40)", "binomial(9, 2)", "share must be from 0 to 1"),
    ] {
        let reply = run("errors", &example().replace(old, new), &[]);
        assert!(
            reply.code != 0 && reply.err.contains(expected_text),
            "{reply:?}"
        );
    }
}

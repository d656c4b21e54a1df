//! Nodes that run a learner's program: the lessons' solutions under faults, and wrong programs.

use faultline_lesson::Course;
use faultline_run::{Engine as _, Run};
use faultline_script::{Limits, Python};
use faultline_session::Session;
use faultline_sim::Time;
use faultline_systems::registry;

const STORE: &str = include_str!("../../../../../lessons/40-own-store/solution.py");
const COUNTER: &str = include_str!("../../../../../lessons/36-counter/solution.py");
const BROADCAST: &str = include_str!("../../../../../lessons/34-cut-cable/solution.py");
const IDS: &str = include_str!("../../../../../lessons/32-unique-ids/solution.py");

fn engine() -> Python<'static> {
    Python {
        systems: registry(),
        name: "program",
        limits: Limits::default(),
        progress: &|_| {},
    }
}

/// A run of the lab: `params_text` are parameters such as "workload=echo trouble=crashes".
fn session(code: &str, params_text: &str, seed: u64) -> Session {
    let pair = |pair: &str| {
        let (name, value) = pair.split_once('=').unwrap();
        (name.to_owned(), value.to_owned())
    };
    let run = Run {
        params: params_text.split(' ').map(pair).collect(),
        code: code.to_owned(),
        ..Run::of_system("lab", seed)
    };
    Session::open(&Course::default(), run).unwrap()
}

fn passes(code: &str, params_text: &str, seed: u64) -> bool {
    let session = session(code, params_text, seed);
    let recording = session.recording_of_seeds(Time::from_secs(20)).unwrap();
    let outcome = engine().outcome(&recording).unwrap();
    outcome.number(0, "passed").unwrap().value() == 1.0
}

#[test]
fn solutions_pass_under_crashes_and_partitions() {
    for (name, code, params_text) in [
        (
            "40-own-store",
            STORE,
            "workload=lin-kv nodes=5 trouble=partition",
        ),
        ("40-own-store", STORE, "workload=lin-kv trouble=crashes"),
        ("36-counter", COUNTER, "workload=g-counter trouble=crashes"),
        (
            "36-counter",
            COUNTER,
            "workload=g-counter trouble=partition",
        ),
        (
            "34-cut-cable",
            BROADCAST,
            "workload=broadcast cables=line trouble=partition",
        ),
        ("32-unique-ids", IDS, "workload=unique-ids trouble=crashes"),
    ] {
        for seed in faultline_testing::seeds(2, 20) {
            let params_text = format!("{params_text} lasts=8s");
            let replay = format!(
                "faultline run lab --code lessons/{name}/solution.py --seed {seed} --set {}",
                params_text.replace(' ', " --set ")
            );
            assert!(passes(code, &params_text, seed), "{replay}");
        }
    }
}

#[test]
fn a_store_without_replication_fails() {
    let starter = include_str!("../../../../../lessons/40-own-store/starter.py");
    for seed in 1..=5 {
        assert!(!passes(starter, "workload=lin-kv", seed), "{seed}");
    }
}

/// Playback matches the recording, across a crash that erases memory but not the disk, and after
/// seeking back in time.
#[test]
fn a_recorded_run_can_be_played_back_and_forth() {
    let params_text = "workload=unique-ids trouble=crashes";
    let mut played = session(IDS, params_text, 1);
    let until = Time::from_secs(12);
    let recorded = engine().record(&played.recording(until).unwrap()).unwrap();
    let fingerprint = recorded.panes[0].fingerprint;
    played.play(recorded).unwrap();
    for second in [12, 3, 12] {
        assert!(played.seek(Time::from_secs(second), 10_000_000).reached);
    }
    assert_eq!(played.lab(0).fingerprint(), fingerprint);
}

/// A program that forwards every message would keep the network busy for ever.
#[test]
fn a_flood_ends_and_is_named() {
    let code = "def on_message(node, message):\n    node.broadcast(message)\n";
    let mut session = session(code, "workload=broadcast", 1);
    let recording = session.recording(Time::from_secs(20)).unwrap();
    let recorded = engine().record(&recording).unwrap();
    session.play(recorded).unwrap();
    assert!(session.seek(Time::from_secs(20), 10_000_000).reached);
    let metrics = session.lab(0).metrics();
    let reason = metrics.iter().find(|(name, _)| &**name == "reason");
    let reason = format!("{:?}", reason.unwrap().1);
    assert!(reason.contains("500 messages a second"), "{reason}");
}

//! Runs with a program over many seeds: the engine's outcome for each seed equals that of recording
//! and playing its run.

use faultline_experiments::sweeps::ranking::SeedRanking;
use faultline_lesson::Course;
use faultline_run::{Engine as _, RecordingRequest, Run, TimedCommand};
use faultline_script::{Limits, Python};
use faultline_session::Session;
use faultline_sim::Time;
use faultline_systems::registry;

const UNTIL: Time = Time::from_secs(10);

fn engine() -> Python<'static> {
    Python {
        systems: registry(),
        name: "program",
        limits: Limits::default(),
        progress: &|_| {},
    }
}

fn session(system: &str, params: &[(&str, &str)], code: &str, command: &str, seed: u64) -> Session {
    let pair = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
    let run = Run {
        params: params.iter().map(pair).collect(),
        code: code.to_owned(),
        commands: vec![TimedCommand::new(Time::from_secs(3).as_nanos(), command)],
        at: UNTIL.as_nanos(),
        ..Run::of_system(system, seed)
    };
    Session::open(&Course::default(), run).unwrap()
}

/// Checks that both methods give the same outcome, seed by seed.
fn compare(system: &str, params: &[(&str, &str)], code: &str, command: &str) {
    // The request's own seed does not matter, since it is replaced below.
    let recording = session(system, params, code, command, 77).recording_of_seeds(UNTIL);
    let recording = recording.unwrap();
    for seed in 1..=4 {
        let mut played = session(system, params, code, command, seed);
        let recorded = engine().record(&played.recording(UNTIL).unwrap()).unwrap();
        played.play(recorded).unwrap();
        while !played.settle(1_000_000).reached {}
        let recording = RecordingRequest {
            seed,
            ..recording.clone()
        };
        let outcome = engine().outcome(&recording).unwrap();
        assert_eq!(outcome, played.measure(), "{system}, seed {seed}");
        assert_eq!(outcome.seed, seed);
    }
}

#[test]
fn outcomes_match_playback_for_a_random_stateful_policy() {
    let code = "
seen = {}
def pick(request, workers):
    worker = choice(workers)
    seen[worker.id] = seen.get(worker.id, 0) + 1
    return min(workers, key=lambda one: seen.get(one.id, 0)) if random() < 0.5 else worker
";
    compare(
        "service",
        &[("policy", "custom"), ("rate", "20")],
        code,
        "crash 1",
    );
}

#[test]
fn outcomes_match_playback_for_a_counting_limiter() {
    let code = "
counts = {}
def allow(client, now):
    counts[client] = counts.get(client, 0) + 1
    return counts[client] % 2 == 0
";
    compare(
        "rate-limit",
        &[("algorithm", "custom")],
        code,
        "crash server",
    );
}

#[test]
fn outcomes_match_playback_for_a_custom_hash() {
    let code = "def hash(key): return len(key) * 7 + ord(key[4])";
    compare("sharding", &[("keys", "200")], code, "lookup some key");
}

/// The capstone's solution survives whichever nodes the chaos monkey crashes, even if disks are
/// lost. Without read repair, it seldom survives lost disks.
#[test]
fn the_capstones_solution_survives_every_seed() {
    let solution = include_str!("../../../../../lessons/07-capstone/solution.py");
    let forgets = include_str!("../../../../../lessons/07-capstone/forgets.py");
    let empty = &[("returns", "empty"), ("reads", "10")][..];
    let passed = |code, params, seed| {
        let session = session("capstone", params, code, "monkey on", seed);
        let recording = session.recording_of_seeds(Time::from_secs(120)).unwrap();
        let outcome = engine().outcome(&recording).unwrap();
        outcome.number(0, "passed").unwrap().value() == 1.0
    };
    let mut survived = 0;
    for seed in faultline_testing::seeds(20, 100) {
        assert!(passed(solution, &[], seed), "{seed}");
        assert!(passed(solution, empty, seed), "{seed}, with empty disks");
        survived += u32::from(passed(forgets, empty, seed));
    }
    assert!(survived < 5, "{survived}");
}

#[test]
fn a_run_without_a_program_is_not_for_the_engine() {
    let run = Run::of_system("service", 1);
    let session = Session::open(&Course::default(), run).unwrap();
    assert_eq!(session.recording_of_seeds(UNTIL), None);
}

#[test]
fn policies_are_ranked_by_their_scores_under_the_same_seeds() {
    let code = "def pick(request, workers): return min(workers, key=lambda one: one.active)";
    let custom = session("service", &[("policy", "custom")], code, "slow 1 4", 1);
    let ranking = SeedRanking::new(&custom, 0).unwrap().unwrap();
    let seeds = 1..=3;
    let outcomes: Vec<_> = seeds
        .clone()
        .map(|seed| {
            let recording = RecordingRequest {
                seed,
                ..ranking.recording.clone()
            };
            engine().outcome(&recording).unwrap()
        })
        .collect();
    let ranked = ranking.ranked(&outcomes);
    assert!(ranked.len() > 5, "{ranked:?}");
    let scores: Vec<f64> = ranked
        .iter()
        .map(|policy| policy.score.unwrap().value())
        .collect();
    assert!(scores.is_sorted(), "{ranked:?}");
    // The score of a built-in policy when it is run without the engine.
    let native_score = |seed| {
        let run = Run {
            params: vec![("policy".to_owned(), "round-robin".to_owned())],
            commands: vec![TimedCommand::new(Time::from_secs(3).as_nanos(), "slow 1 4")],
            at: custom.end().as_nanos(),
            ..Run::of_system("service", seed)
        };
        let session = Session::open(&Course::default(), run).unwrap();
        let number = session.measure().number(0, ranking.metric());
        number.unwrap().value()
    };
    let mean = seeds.clone().map(native_score).sum::<f64>() / seeds.count() as f64;
    let round_robin = ranked
        .iter()
        .find(|policy| policy.value == "round-robin")
        .unwrap();
    assert!(
        (round_robin.score.unwrap().value() - mean).abs() < 1e-9,
        "{ranked:?}, not {mean}"
    );
}

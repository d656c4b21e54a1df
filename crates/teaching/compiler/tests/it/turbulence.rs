//! Random faults that end: the cluster is healthy afterwards, and the commands replay the run.

use std::collections::BTreeSet;

use faultline_run::TimedCommand;
use faultline_run::explore::Turbulence;
use faultline_sim::{FaultKind, Kind, Time};
use faultline_systems::{Lab, Values, find};

const START: Time = Time::from_secs(2);
const END: Time = Time::from_secs(20);
const EVENTS: u64 = 1_000_000;

fn raft(seed: u64) -> Lab {
    let system = find("raft").unwrap();
    (system.start)(&Values::defaults(system.params), seed)
}

fn replayed<'a>(seed: u64, episodes: impl Iterator<Item = &'a Vec<TimedCommand>>) -> Lab {
    let mut lab = raft(seed);
    for command in episodes.flatten() {
        let at = Time::from_nanos(command.at);
        assert!((START..END).contains(&at), "seed {seed}: {command:?}");
        lab.insert(at, &command.text).unwrap();
    }
    lab.seek(END, EVENTS);
    lab
}

fn is_healthy(lab: &Lab) -> bool {
    let kernel = lab.kernel();
    let is_node_healthy = |node| kernel.is_up(node) && kernel.clock_offset_of(node) == 0;
    kernel.ids().all(is_node_healthy) && lab.network() == raft(1).network()
}

#[test]
fn every_fault_is_repaired_in_time_and_replays() {
    let turbulence = Turbulence::new(FaultKind::KNOWN.to_vec(), Vec::new(), START..END);
    for seed in faultline_testing::seeds(90, 1_500) {
        let mut lab = raft(seed);
        let episodes = turbulence.inject(&mut lab, seed, EVENTS);
        lab.seek(END, EVENTS);
        assert!(is_healthy(&lab), "seed {seed}: {episodes:?}");
        for entry in lab.entries(0, usize::MAX) {
            if let Kind::Delayed { arrives, .. } = entry.kind {
                assert!(arrives < END, "seed {seed}");
            }
        }
        assert_eq!(
            replayed(seed, episodes.iter()).fingerprint(),
            lab.fingerprint(),
            "seed {seed}"
        );
        let shrunk = replayed(seed, episodes.iter().step_by(2));
        assert!(is_healthy(&shrunk), "seed {seed}: {episodes:?}");
    }
}

#[test]
fn seeds_vary_the_kinds_and_keep_to_those_allowed() {
    let kinds = vec![FaultKind::Crash, FaultKind::Loss, FaultKind::Latency];
    let turbulence = Turbulence::new(kinds, vec!["2".to_owned()], START..END);
    let verbs = |seed| {
        let commands = turbulence.inject(&mut raft(seed), seed, EVENTS).concat();
        let verb = |command: &TimedCommand| {
            let (verb, rest) = command.text.split_once(' ').unwrap();
            assert!(verb != "crash" || rest == "2", "{command:?}");
            verb.to_owned()
        };
        commands.iter().map(verb).collect::<BTreeSet<_>>()
    };
    let mixes: BTreeSet<_> = (1..=45).map(verbs).collect();
    assert!(mixes.len() >= 8, "{mixes:?}");
    let all: BTreeSet<_> = mixes.iter().flatten().map(String::as_str).collect();
    assert_eq!(
        all,
        ["crash", "delay", "drop", "latency", "loss", "restart"].into()
    );
}

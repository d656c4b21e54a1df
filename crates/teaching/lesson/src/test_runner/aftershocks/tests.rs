use faultline_run::explore::Turbulence;
use faultline_systems::{Values, find};

use super::*;
use crate::{Found, Readings};

const WINDOW: Range<Time> = Time::from_secs(2)..Time::from_secs(42);
const KINDS: [FaultKind; 3] = [FaultKind::Crash, FaultKind::Pause, FaultKind::Partition];
const EVENTS_MAX: u64 = 1_000_000;

fn raft(seed: u64) -> Lab {
    let system = find("raft").unwrap();
    (system.start)(&Values::defaults(system.params), seed)
}

fn aftershocks(kinds: &[FaultKind], targets: &[&str]) -> Aftershocks {
    let targets = targets.iter().map(ToString::to_string).collect();
    Aftershocks::new(kinds.to_vec(), targets, WINDOW).unwrap()
}

fn replay<'a>(seed: u64, episodes: impl Iterator<Item = &'a Vec<TimedCommand>>) -> Lab {
    let mut lab = raft(seed);
    for command in episodes.flatten() {
        let at = Time::from_nanos(command.at);
        assert!(WINDOW.contains(&at), "seed {seed}: {command:?}");
        lab.insert(at, &command.text).unwrap();
    }
    lab
}

fn ends_healthy(lab: &mut Lab) -> bool {
    lab.seek(WINDOW.end, EVENTS_MAX);
    let kernel = lab.kernel();
    kernel.ids().all(|node| kernel.is_up(node)) && lab.network() == raft(1).network()
}

#[test]
fn every_fault_is_repaired_in_time_and_replays() {
    for seed in faultline_testing::seeds(20, 1_000) {
        let mut lab = raft(seed);
        let episodes = aftershocks(&KINDS, &[]).inject(&mut lab, seed, EVENTS_MAX);
        assert!(episodes.len() >= 2, "seed {seed}: {episodes:?}");
        assert!(ends_healthy(&mut lab), "seed {seed}: {episodes:?}");
        let mut again = replay(seed, episodes.iter());
        again.seek(WINDOW.end, EVENTS_MAX);
        assert_eq!(again.fingerprint(), lab.fingerprint(), "seed {seed}");
        let mut shrunk = replay(seed, episodes.iter().step_by(2));
        assert!(ends_healthy(&mut shrunk), "seed {seed}: {episodes:?}");
    }
}

#[test]
fn it_keeps_to_its_kinds_and_targets() {
    let episodes = aftershocks(&[FaultKind::Pause], &["3"]).inject(&mut raft(1), 1, EVENTS_MAX);
    assert!(episodes.len() >= 2);
    for episode in episodes {
        let texts: Vec<_> = episode.iter().map(|command| &command.text).collect();
        assert_eq!(texts, ["pause 3", "resume 3"]);
    }
    let refused = Aftershocks::new(vec![FaultKind::Loss], Vec::new(), WINDOW);
    assert!(refused.unwrap_err().contains("allowed: crash"));
}

/// Whether a crash strikes a leader that took over in the second before.
fn strikes_a_new_leader(seed: u64, episodes: &[Vec<TimedCommand>]) -> bool {
    let mut lab = replay(seed, episodes.iter());
    let mut leader_at = |at| {
        lab.seek(Time::from_nanos(at), EVENTS_MAX);
        match Readings::of(&lab).find("leader") {
            Some(Found::Number(id)) => id,
            other => panic!("the leader is {other:?}"),
        }
    };
    episodes.iter().skip(1).any(|episode| {
        let TimedCommand { at, text, .. } = &episode[0];
        let [earlier, leader] = [at - 1_000_000_000, at - 1].map(&mut leader_at);
        earlier != leader && *text == format!("crash {leader}")
    })
}

#[test]
fn it_strikes_a_new_leader_far_more_often_than_a_nemesis_does() {
    let chain = aftershocks(&[FaultKind::Crash], &[]);
    let nemesis = Turbulence::new(vec![FaultKind::Crash], Vec::new(), WINDOW);
    let hits = |inject: &dyn Fn(&mut Lab, u64) -> Vec<Vec<TimedCommand>>| {
        let is_hit = |seed: &u64| strikes_a_new_leader(*seed, &inject(&mut raft(*seed), *seed));
        (1..=30).filter(is_hit).count()
    };
    let aimed = hits(&|lab, seed| chain.inject(lab, seed, EVENTS_MAX));
    let random = hits(&|lab, seed| nemesis.inject(lab, seed, EVENTS_MAX));
    assert!(aimed >= 4 * (random + 1), "{aimed}, {random}");
}

//! Lectures under loss, duplication, reordering, failed writes, pauses and restarts.

use faultline_room::Phase::{self, Closed, Discuss, Open, Revealed};
use faultline_room::{Ballot, Host};
use faultline_sim::{Fault, Link, Network, NodeId, Purpose, Span, World};

use crate::nodes::{Bug, FIRST_PHONE, INSTRUCTOR, Message, Node};
use crate::{question, show};

const NODES: u32 = FIRST_PHONE + 6;
/// The rounds and phases that each question goes through. The first round is reopened once.
const FLOW: [(u8, Phase); 6] = [
    (1, Open),
    (1, Closed),
    (1, Open),
    (1, Discuss),
    (2, Open),
    (2, Revealed),
];

#[derive(Debug, PartialEq)]
enum Violation {
    Lost,
    CountedTwice,
    Unanswered,
}

fn run_for(world: &mut World<Node>, millis: u64) {
    world.run_until(world.now() + Span::from_millis(millis), u64::MAX);
}

fn lecture(seed: u64, bug: Option<Bug>) -> World<Node> {
    let reliable = Network::around(Span::from_millis(20));
    let network = Network::new(Link {
        loss_percent: 15.0,
        duplicate_percent: 15.0,
        reorder_percent: 25.0,
        reorder_by: Span::from_secs(3),
        ..Link::new(reliable.default_link().latency)
    });
    let mut world = World::<Node>::new(bug, NODES, network, seed);
    let mut random = world.stream(Purpose::Chaos, 0);
    run_for(&mut world, 1);
    for key in ["a", "b", "c"] {
        // The page repeats its state, as it does after a reload.
        for (round, phase) in FLOW.into_iter().flat_map(|step| [step; 3]) {
            world.command(INSTRUCTOR, Message::Show(question(key, round, phase)));
            run_for(&mut world, random.range(100, 900));
            let candidates = if random.chance(0.4) {
                FIRST_PHONE
            } else {
                NODES
            };
            let node = NodeId(random.index(candidates as usize) as u32);
            let faults = if random.chance(0.7) {
                [
                    Fault::Crash { node },
                    Fault::Restart {
                        node,
                        empty_disk: false,
                    },
                ]
            } else {
                [Fault::Pause { node }, Fault::Resume { node }]
            };
            for fault in faults {
                world.apply(&fault).unwrap();
                run_for(&mut world, random.range(1, 500));
            }
        }
    }
    world.command(INSTRUCTOR, Message::Show(question("c", 2, Revealed)));
    run_for(&mut world, 20_000);
    world
}

/// Compares what is stored with what the students did and saw, and counts the acknowledged votes.
fn check(world: &World<Node>) -> Result<usize, Violation> {
    let stored = Host::restore(world.disk(INSTRUCTOR).snapshot.as_ref().unwrap()).unwrap();
    let phones = || (FIRST_PHONE..NODES).map(|phone| (phone, world.disk(NodeId(phone))));
    let tallies = stored.room().overview(0).questions;
    let rounds = || (0..tallies.len()).flat_map(|id| [(id, 1_u8), (id, 2)]);
    let round_of = |ballot: &Ballot| (ballot.question, ballot.round);
    for (id, round) in rounds() {
        let voters = phones().filter(|(_, disk)| {
            disk.cast
                .iter()
                .any(|ballot| round_of(ballot) == (id, round))
        });
        if tallies[id].votes[usize::from(round - 1)]
            .iter()
            .sum::<u32>()
            > voters.count() as u32
        {
            return Err(Violation::CountedTwice);
        }
    }
    for (id, round) in rounds() {
        let index = usize::from(round - 1);
        let mut host = stored.clone();
        host.apply(show(tallies[id].question.clone())).unwrap();
        let mut totals = [0; 3];
        for (phone, disk) in phones() {
            let counted = host.room().receipt(&format!("{phone}/0")).choices[index];
            if let Some(choice) = counted {
                totals[usize::from(choice)] += 1;
            }
            // Only a later vote of the same student may replace an acknowledged one.
            let is_counted = |acknowledged: &Ballot| {
                let mut since = disk
                    .cast
                    .iter()
                    .skip_while(|ballot| *ballot != acknowledged);
                since
                    .any(|ballot| round_of(ballot) == (id, round) && Some(ballot.choice) == counted)
            };
            if !disk.acknowledged.get(&(id, round)).is_none_or(is_counted) {
                return Err(Violation::Lost);
            }
        }
        if tallies[id].votes[index] != totals {
            return Err(Violation::CountedTwice);
        }
    }
    if phones().any(|(_, disk)| disk.pending.is_some()) {
        return Err(Violation::Unanswered);
    }
    Ok(phones().map(|(_, disk)| disk.acknowledged.len()).sum())
}

#[test]
fn no_acknowledged_vote_is_lost_and_none_counts_twice() {
    for seed in faultline_testing::seeds(30, 3_000) {
        let acknowledged = check(&lecture(seed, None)).unwrap();
        assert!(
            acknowledged >= 6,
            "only {acknowledged} votes were put to the test"
        );
    }
}

#[test]
fn the_check_catches_each_mistake() {
    for (bug, violation) in [
        (Bug::AcknowledgeBeforeStoring, Violation::Lost),
        (Bug::OrderByArrival, Violation::Lost),
        (Bug::NewNameAfterReload, Violation::CountedTwice),
        (Bug::NeverRetry, Violation::Unanswered),
    ] {
        let mut found = (1..=30).filter_map(|seed| check(&lecture(seed, Some(bug))).err());
        assert!(
            found.any(|reported| reported == violation),
            "{bug:?} went unnoticed"
        );
    }
}

//! The crashes of a simulation in which `fails_every` is set.
//!
//! They are timed from the simulation's start and leave nothing to chance: the busiest worker
//! crashes, then every database once, then workers again. So a design can neither finish before
//! the first crash nor buy idle machines to draw the crashes away.

use faultline_runtime::{CommandError, Scene};
use faultline_sim::{Fault, NodeId, Span};

use super::DataCenter;
use super::process::Settings;
use super::program::Kind;

/// Every simulation has at least this many rounds of crashes, and they include all databases.
pub const ROUNDS: usize = 4;
const ROUNDS_MAX: usize = 100;

/// The commands that begin and end each round, with their times from the simulation's start.
pub fn schedule(settings: &Settings) -> Vec<(Span, String)> {
    let mut commands = Vec::new();
    if !settings.has_crashes() {
        return commands;
    }
    let longest = Span::from_nanos(settings.lasts.as_nanos() / (ROUNDS as u64 + 1));
    let every = settings.fails_every.min(longest);
    for round in 1..=ROUNDS_MAX as u64 {
        if every * (round + 1) <= settings.lasts {
            commands.push((every * round, "outage".to_owned()));
            let recovery = every * round + settings.back_after;
            commands.push((recovery, format!("recover {round}")));
        }
    }
    commands.sort_by_key(|(after, _)| *after);
    commands
}

/// Groups the databases so that no worker has both of its replicas in one group, if [`ROUNDS`]
/// groups are enough for that.
fn groups(system: &DataCenter) -> [Vec<NodeId>; ROUNDS] {
    let mut groups: [Vec<NodeId>; ROUNDS] = Default::default();
    for database in system.all(Kind::Database) {
        let pairs = system
            .all(Kind::Worker)
            .map(|id| &system.machine(id).backends);
        let replicas: Vec<_> = pairs.filter(|pair| pair.contains(&database)).collect();
        let is_free = |group: &Vec<NodeId>| {
            let mut others = replicas.iter().copied().flatten();
            !others.any(|other| group.contains(other))
        };
        let free = groups.iter().position(is_free);
        groups[free.unwrap_or(ROUNDS - 1)].push(database);
    }
    // Each group crashes in one round. The first round is meant to crash only a worker, so give it
    // the last group, which is empty in all but unusual designs.
    groups.rotate_right(1);
    groups
}

/// `outage`: the next round of crashes.
pub fn begin(run: &mut Scene<DataCenter>) -> Result<(), CommandError> {
    let system = &run.system;
    let Some(attempt) = system
        .attempts
        .last()
        .filter(|attempt| attempt.ended.is_none())
    else {
        return Ok(());
    };
    let round = attempt.crashed.len();
    let mut victims = groups(system).into_iter().nth(round).unwrap_or_default();
    // Also crash the busiest worker, except in the second and third rounds, which are reserved for
    // the two replicas of each shard.
    if !matches!(round, 1 | 2) {
        let workers = system.all(Kind::Worker).filter(|id| run.is_up(*id));
        victims.extend(workers.max_by_key(|id| system.tally.received_by(*id)));
    }
    for &node in &victims {
        run.apply_outage(&Fault::Crash { node })?;
    }
    if let Some(attempt) = run.system.attempts.last_mut() {
        attempt.crashed.push(victims);
    }
    Ok(())
}

/// `recover 2`: restarts the machines of a round, counted from 1, or else of all rounds.
pub fn end(run: &mut Scene<DataCenter>, round: Option<usize>) -> Result<(), CommandError> {
    let rounds = run
        .system
        .attempts
        .last()
        .map(|attempt| attempt.crashed.clone());
    for (number, victims) in (1..).zip(rounds.unwrap_or_default()) {
        if round.is_none_or(|round| round == number) {
            for node in victims {
                let empty_disk = false;
                run.apply_outage(&Fault::Restart { node, empty_disk })?;
            }
        }
    }
    Ok(())
}

//! The limit on a run's memory.
//!
//! A design's limits bound its rates, but not how much piles up: calls wait for as long as their
//! timeouts allow, a paused machine's messages wait for ever, and every write is kept. So a run
//! estimates what it holds, and ends early if that is too much.
//!
//! The estimate counts items at fixed sizes, so that a run ends at the same event on every platform.

use faultline_runtime::Scene;
use faultline_sim::{Fault, Time, World};

use crate::audit::Audit;
use crate::message::Message;
use crate::parts::Part;
use crate::status::{Exhaustion, MemoryUse};
use crate::{Machine, Studio};

const BYTES_MAX: u64 = 1_000_000_000;
/// The estimated size of a call, a message, a timer or a waiting request, including its list's
/// spare capacity and its copy in a checkpoint.
const CALL_BYTES: u64 = 500;
/// The estimated size of one copy of a write, a value or an answer, including its indexes.
const RECORD_BYTES: u64 = 160;
/// How many events and reports pass between two estimates. Reports count too, because one event can
/// make thousands of calls, each of which is reported.
const EVENTS_PER_ESTIMATE: u64 = 1 << 15;

#[derive(Clone, Copy)]
pub(crate) enum Memory {
    /// The next estimate is due after this many events and reports.
    Sufficient {
        next_estimate: u64,
    },
    /// The machines are about to be paused.
    Exhausted(Exhaustion),
    Stopped(Exhaustion),
}

impl Memory {
    pub const AT_START: Self = Self::Sufficient {
        next_estimate: EVENTS_PER_ESTIMATE,
    };

    #[inline]
    pub fn observe(&mut self, world: &World<Machine>, audit: &Audit) {
        let progress = world.event_count() + world.line_count();
        if matches!(*self, Self::Sufficient { next_estimate } if progress >= next_estimate) {
            *self = match exhaustion(world, audit) {
                Some(exhaustion) => Self::Exhausted(exhaustion),
                None => Self::Sufficient {
                    next_estimate: progress + EVENTS_PER_ESTIMATE,
                },
            };
        }
    }

    /// Why the run has ended, if it has.
    pub fn exhaustion(self) -> Option<Exhaustion> {
        match self {
            Self::Sufficient { .. } => None,
            Self::Exhausted(exhaustion) | Self::Stopped(exhaustion) => Some(exhaustion),
        }
    }

    /// When the studio's `on_input` must next be called. Normally that is `platform`, the time of
    /// the platform's next action. A run that is out of memory needs one call at once, to stop it,
    /// and none after that.
    pub fn input_time(self, platform: Option<Time>) -> Option<Time> {
        match self {
            Self::Sufficient { .. } => platform,
            Self::Exhausted(exhaustion) => Some(exhaustion.at),
            Self::Stopped(_) => None,
        }
    }
}

#[cold]
fn exhaustion(world: &World<Machine>, audit: &Audit) -> Option<Exhaustion> {
    let mut by_connection = vec![0; world.config().links.len()];
    let mut waiting = world.pending_timers().count();
    let mut writes = audit.records();
    let mut cached = 0;
    for flight in world.in_flight() {
        waiting += 1;
        match flight.message {
            Message::Replicate { entries, .. } => writes += entries.len(),
            Message::Keys { records, .. } => writes += records.len(),
            _ => {}
        }
    }
    for node in world.ids() {
        let machine = world.node(node);
        let disk = world.disk(node);
        for (connection, calls) in machine.calls_in_memory() {
            by_connection[connection] += calls;
        }
        writes += disk.store.length() as usize + disk.backlog.records();
        match &machine.part {
            Part::Service(service) => waiting += service.requests_in_memory(),
            Part::Database(database) => {
                waiting += (database.workers.waiting() + database.awaiting_replica()) as usize;
            }
            Part::Cache(cache) => cached += cache.entries() as usize,
            _ => {}
        }
    }
    let calls = waiting + by_connection.iter().sum::<usize>();
    // Blame a connection if it has a third of the total. That is a majority of the calls, because
    // the total also counts each call's timer, message or waiting request.
    let fullest = (0..by_connection.len())
        .max_by_key(|&connection| by_connection[connection])
        .filter(|&connection| 3 * by_connection[connection] >= calls);
    let uses = [
        (
            calls as u64 * CALL_BYTES + audit.gathered_answers() as u64 * RECORD_BYTES,
            MemoryUse::Calls(fullest),
        ),
        (writes as u64 * RECORD_BYTES, MemoryUse::Writes),
        (cached as u64 * RECORD_BYTES, MemoryUse::Caches),
    ];
    let total: u64 = uses.iter().map(|(bytes, _)| bytes).sum();
    let (_, largest) = uses.into_iter().max_by_key(|(bytes, _)| *bytes)?;
    (total > BYTES_MAX).then_some(Exhaustion {
        at: world.now(),
        largest,
    })
}

/// Pauses every running machine of a run that has ended. Unlike a crash, that harms no data.
pub(crate) fn stop(run: &mut Scene<Studio>, exhaustion: Exhaustion) {
    let world = &mut run.world;
    let studio = &mut run.system;
    studio.memory = Memory::Stopped(exhaustion);
    studio.meters.advance(world.now(), &studio.audit.findings);
    let first_entry = world.next_entry();
    let running = Vec::from_iter(world.running());
    for node in running {
        let paused = world.apply(&Fault::Pause { node });
        paused.expect("a running machine can be paused");
        studio.meters.machines[node.index()].sample(world, node);
    }
    studio
        .narrator
        .summarised
        .push(first_entry..world.next_entry());
    let sentence = "The run is at its memory limit, so every machine is paused.";
    studio.narrator.journal.tell(world.now(), sentence);
}

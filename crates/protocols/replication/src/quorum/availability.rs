//! When the clients could reach enough replicas, and how many requests succeeded.

use faultline_runtime::States;
use faultline_sim::{NodeId, Time, World};

use super::process::{CLIENT, Node};

/// Whether reads and writes were available, over time.
#[derive(Clone, Default)]
pub(super) struct Availability(States<bool>);

impl Availability {
    pub fn record(&mut self, world: &World<Node>) {
        let settings = world.config();
        let needs = [
            (settings.reader(), settings.needed_to_read()),
            (CLIENT, settings.w),
        ];
        let are_met =
            needs.map(|(client, needed)| reachable(world, client).count() as u32 >= needed);
        self.0.record(world.now(), are_met);
    }

    /// Whether reads or writes have ever been unavailable.
    pub fn has_lapsed(&self, now: Time) -> bool {
        let mut states = self.of_reads(now).chain(self.of_writes(now));
        states.any(|(is_available, ..)| !is_available)
    }

    pub fn of_reads(&self, now: Time) -> impl Iterator<Item = (bool, Time, Time)> {
        self.0.of(NodeId(0), now)
    }

    pub fn of_writes(&self, now: Time) -> impl Iterator<Item = (bool, Time, Time)> {
        self.0.of(NodeId(1), now)
    }
}

/// The replicas that a client can exchange messages with; none while it is not running.
pub(super) fn reachable(world: &World<Node>, client: NodeId) -> impl Iterator<Item = NodeId> {
    let network = world.network();
    let passes = move |from, to| {
        world.is_up(to) && !network.is_cut(from, to) && network.link(from, to).loss_percent < 100.0
    };
    let replicas = world.config().nodes();
    replicas.filter(move |id| passes(client, *id) && passes(*id, client))
}

/// The share of successes, given the names of the two counters.
pub(super) fn percent(world: &World<Node>, ok: &str, failed: &str) -> f64 {
    match (world.counter(ok), world.counter(failed)) {
        (_, 0) => 100.0,
        (ok, failed) => 100.0 * ok as f64 / (ok + failed) as f64,
    }
}

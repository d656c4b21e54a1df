//! When the clients could reach enough replicas, and how many requests succeeded.

use faultline_runtime::States;
use faultline_sim::{NodeId, Time, World};

use super::client::Kind;
use super::process::{CLIENT, Node};

/// Whether a client can get the replies that it needs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Standing {
    Available,
    /// It reaches enough replicas, but their replies may be lost or late.
    Unreliable,
    Unavailable,
}

impl Standing {
    pub fn of(world: &World<Node>, client: NodeId, needed: u32) -> Self {
        let loss = |from, to| world.network().link(from, to).loss_percent;
        let is_lossless = |id: &NodeId| loss(client, *id) + loss(*id, client) == 0.0;
        if reachable(world, client).count() < needed as usize {
            Self::Unavailable
        } else if reachable(world, client).filter(is_lossless).count() < needed as usize {
            Self::Unreliable
        } else {
            Self::Available
        }
    }
}

/// The standing of reads and of writes, over time.
#[derive(Clone, Default)]
pub(super) struct Availability(States<Standing>);

impl Availability {
    pub fn record(&mut self, world: &World<Node>) {
        let settings = world.config();
        let needs = [
            (settings.reader(), settings.needed_to_read()),
            (CLIENT, settings.w),
        ];
        let standings = needs.map(|(client, needed)| Standing::of(world, client, needed));
        self.0.record(world.now(), standings);
    }

    /// Whether reads or writes have ever been unavailable.
    pub fn has_lapsed(&self, now: Time) -> bool {
        self.has_been(Standing::Unavailable, now)
    }

    pub fn has_been_unreliable(&self, now: Time) -> bool {
        self.has_been(Standing::Unreliable, now)
    }

    fn has_been(&self, wanted: Standing, now: Time) -> bool {
        let mut states = self.of_reads(now).chain(self.of_writes(now));
        states.any(|(standing, ..)| standing == wanted)
    }

    /// When the standing of this kind of request last changed.
    pub fn changed_at(&self, kind: &Kind) -> Time {
        let current = self.0.current().get(usize::from(*kind != Kind::Read));
        current.map_or(Time::ZERO, |(_, since)| *since)
    }

    pub fn of_reads(&self, now: Time) -> impl Iterator<Item = (Standing, Time, Time)> {
        self.0.of(NodeId(0), now)
    }

    pub fn of_writes(&self, now: Time) -> impl Iterator<Item = (Standing, Time, Time)> {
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

//! Records when the clients could reach enough replicas for a quorum, and computes the share of
//! requests that succeeded.

use faultline_runtime::{States, Stopwatch};
use faultline_sim::{NodeId, Status, Time, World};

use super::process::{CLIENT, Node};
use super::request::Request;

/// [`States`] usually has a row for each node. Here it has two, for reads and for writes, so these
/// node IDs serve as row numbers.
const READS: NodeId = NodeId(0);
const WRITES: NodeId = NodeId(1);

/// Whether a client can get the replies that it needs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum QuorumStatus {
    Available,
    /// It reaches enough replicas, but their replies may be lost or late.
    Unreliable,
    Unavailable,
}

impl QuorumStatus {
    fn of(world: &World<Node>, client: NodeId, needed: u32) -> Self {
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

/// The status of reads and of writes over time.
#[derive(Clone, Default)]
pub(super) struct Availability {
    /// The status judged from the network alone.
    expected: States<QuorumStatus>,
    /// The status judged from the network and from requests that have failed.
    observed: States<QuorumStatus>,
    /// The fewest replicas that a running client has reached.
    pub reachable_min: Option<u32>,
    /// The time for which each replica has been down.
    downtimes: Vec<Stopwatch>,
}

impl Availability {
    /// Records the current status. `latest` holds the last read and the last write that have
    /// finished.
    pub fn record(&mut self, world: &World<Node>, latest: [Option<&Request>; 2]) {
        let settings = world.config();
        let needs = [
            (settings.reader(), settings.needed_to_read()),
            (CLIENT, settings.w),
        ];
        let statuses = needs.map(|(client, needed)| QuorumStatus::of(world, client, needed));
        self.expected.record(world.now(), statuses);
        let running = needs.iter().filter(|(client, _)| world.is_up(*client));
        let counts = running.map(|(client, _)| reachable(world, *client).count() as u32);
        self.reachable_min = counts.chain(self.reachable_min).min();
        (self.downtimes).resize_with(settings.n as usize, Stopwatch::default);
        for (downtime, id) in self.downtimes.iter_mut().zip(settings.nodes()) {
            downtime.record(world.now(), world.status(id) == Some(Status::Down));
        }

        // If the latest request began under the current status and failed although enough replicas
        // are reachable, the next may fail too, so record the quorum as unreliable.
        let expected = self.expected.current().iter().zip(latest);
        let observed = expected.map(|(&(status, since), request)| {
            let has_failed =
                request.is_some_and(|request| request.answer.is_none() && request.started >= since);
            match status {
                QuorumStatus::Available if has_failed => QuorumStatus::Unreliable,
                status => status,
            }
        });
        self.observed.record(world.now(), observed);
    }

    /// Whether reads or writes have ever been unavailable.
    pub fn has_been_unavailable(&self, now: Time) -> bool {
        let [reads, writes] = [READS, WRITES].map(|row| self.expected.of(row, now));
        (reads.chain(writes)).any(|(status, ..)| status == QuorumStatus::Unavailable)
    }

    /// The share of the time that a replica has been down, averaged over the replicas.
    pub fn down_percent(&self, now: Time) -> f64 {
        let totals = self.downtimes.iter().map(|downtime| downtime.total(now));
        match totals.map(|total| total.as_nanos()).sum::<u64>() {
            0 => 0.0,
            down => 100.0 * down as f64 / (now.as_nanos() * self.downtimes.len() as u64) as f64,
        }
    }

    /// The current status of reads and of writes.
    pub fn current(&self) -> [QuorumStatus; 2] {
        [READS, WRITES].map(|row| {
            let current = self.observed.current().get(row.index());
            current.map_or(QuorumStatus::Available, |(status, _)| *status)
        })
    }

    pub fn of_reads(&self, now: Time) -> impl Iterator<Item = (QuorumStatus, Time, Time)> {
        self.observed.of(READS, now)
    }

    pub fn of_writes(&self, now: Time) -> impl Iterator<Item = (QuorumStatus, Time, Time)> {
        self.observed.of(WRITES, now)
    }
}

/// The replicas that a client can exchange messages with; none while it is not running.
pub(super) fn reachable(world: &World<Node>, client: NodeId) -> impl Iterator<Item = NodeId> {
    let network = world.network();
    let delivers = move |from, to| {
        world.is_up(to) && !network.is_cut(from, to) && network.link(from, to).loss_percent < 100.0
    };
    let replicas = world.config().nodes();
    replicas.filter(move |id| delivers(client, *id) && delivers(*id, client))
}

/// The percentage of requests that succeeded, given the names of the success and failure counters.
pub(super) fn percent(world: &World<Node>, ok: &str, failed: &str) -> f64 {
    match (world.counter(ok), world.counter(failed)) {
        (_, 0) => 100.0,
        (ok, failed) => 100.0 * ok as f64 / (ok + failed) as f64,
    }
}

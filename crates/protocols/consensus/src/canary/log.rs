//! Each node's write-ahead log of proposals and their outcomes.

use std::fmt::{self, Display};

/// A traffic split between the old model, v1, and the new one, v2.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Routing {
    /// The version that the cluster starts with is 1.
    pub version: u32,
    /// The new model's share of requests, in percent.
    pub percent: u32,
    /// The transaction that proposed it. Later transactions have higher numbers.
    pub transaction: u32,
    pub why: ProposalReason,
}

/// Why a traffic split was proposed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ProposalReason {
    /// The next stage of the automatic rollout.
    #[default]
    Step,
    /// A user's command.
    Asked,
    /// A node is unhealthy.
    RollBack,
}

/// The initial split, which needs no agreement.
const INITIAL: Routing = Routing {
    version: 1,
    percent: 0,
    transaction: 0,
    why: ProposalReason::Step,
};

impl Routing {
    /// The weights, formatted as in the log.
    pub fn weights(&self) -> String {
        let [old, new] = [100 - self.percent, self.percent].map(|part| f64::from(part) / 100.0);
        format!("{{'v1': {old:?}, 'v2': {new:?}}}")
    }
}

impl Display for Routing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "version {} ({}% canary)", self.version, self.percent)
    }
}

/// A proposal's status in one node's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The node has voted Yes, and may not change its vote.
    Prepared,
    Committed,
    Aborted,
}

/// A node's persistent state, which survives a crash.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub log: Vec<(Routing, Status)>,
    /// The latest transaction in the log. A `Prepare` for an older one is refused.
    pub newest: u32,
    /// The log is complete for all transactions after this one, so the node has not voted on any of
    /// them that is missing from it. `None` on a new or erased disk, until the node starts.
    pub knows_after: Option<u32>,
}

impl Disk {
    /// A transaction's latest status in this log.
    pub fn status(&self, transaction: u32) -> Option<Status> {
        let mut entries = self.log.iter().rev();
        let found = entries.find(|(state, _)| state.transaction == transaction);
        found.map(|(_, status)| *status)
    }

    /// The proposal that this node has prepared and knows no decision on.
    pub fn in_doubt(&self) -> Option<Routing> {
        let mut entries = self.log.iter().rev();
        let (state, _) = entries.find(|(_, status)| *status == Status::Prepared)?;
        (self.status(state.transaction) == Some(Status::Prepared)).then_some(*state)
    }

    /// The last proposal if it was aborted, and whether this node had prepared it.
    pub fn aborted(&self) -> Option<(Routing, bool)> {
        let mut entries = self.log.iter().rev();
        let (last, _) = entries
            .next()
            .filter(|(_, status)| *status == Status::Aborted)?;
        Some((*last, entries.any(|(state, _)| state == last)))
    }

    /// All committed splits, the latest first.
    pub fn committed(&self) -> impl Iterator<Item = Routing> {
        let entries = self.log.iter().rev();
        let committed = entries.filter(|(_, status)| *status == Status::Committed);
        committed.map(|(state, _)| *state)
    }

    /// The committed split with the highest version, ignoring later aborts.
    pub fn last_committed(&self) -> Routing {
        let newest = self.committed().max_by_key(|state| state.version);
        newest.unwrap_or(INITIAL)
    }

    pub fn add(&mut self, state: Routing, status: Status) {
        self.newest = self.newest.max(state.transaction);
        self.log.push((state, status));
    }
}

//! The log on each machine's disk: what was proposed, and what became of it.

use std::fmt::{self, Display};

/// By which weights predictions go to the old model, v1, and the new one, v2.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Routing {
    /// The version that the cluster starts with is 1.
    pub version: u32,
    /// So many of a hundred predictions come from the new model.
    pub percent: u32,
    /// The attempt to agree on it: a later one has a higher number.
    pub transaction: u32,
    pub why: Why,
}

/// Why a state was proposed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Why {
    /// It is the next step of the roll-out.
    #[default]
    Step,
    /// A user wants it.
    Asked,
    /// A machine does not do well.
    RollBack,
}

/// What the cluster starts with, which needs no agreement.
const INITIAL: Routing = Routing {
    version: 1,
    percent: 0,
    transaction: 0,
    why: Why::Step,
};

impl Routing {
    /// The weights as the log has them.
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

/// What became of a proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The machine has said yes, and may not change its mind.
    Prepared,
    Committed,
    Aborted,
}

/// What survives a crash.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub log: Vec<(Routing, Status)>,
    /// The latest transaction that the machine has heard of: an older proposal comes too late.
    pub newest: u32,
    /// It remembers all transactions after this one; none if the disk is new.
    pub knows_after: Option<u32>,
}

impl Disk {
    /// What became of a transaction, as far as the machine knows.
    pub fn status(&self, transaction: u32) -> Option<Status> {
        let mut entries = self.log.iter().rev();
        let found = entries.find(|(state, _)| state.transaction == transaction);
        found.map(|(_, status)| *status)
    }

    /// What the machine has said yes to and knows no decision on.
    pub fn in_doubt(&self) -> Option<Routing> {
        let mut entries = self.log.iter().rev();
        let (state, _) = entries.find(|(_, status)| *status == Status::Prepared)?;
        (self.status(state.transaction) == Some(Status::Prepared)).then_some(*state)
    }

    /// What the log ends with, if it was aborted, and whether the machine had said yes to it.
    pub fn aborted(&self) -> Option<(Routing, bool)> {
        let mut entries = self.log.iter().rev();
        let (last, _) = entries
            .next()
            .filter(|(_, status)| *status == Status::Aborted)?;
        Some((*last, entries.any(|(state, _)| state == last)))
    }

    /// All that was committed, the latest first.
    pub fn committed(&self) -> impl Iterator<Item = Routing> {
        let entries = self.log.iter().rev();
        let committed = entries.filter(|(_, status)| *status == Status::Committed);
        committed.map(|(state, _)| *state)
    }

    /// The last state that was committed, whatever was aborted since.
    pub fn last_committed(&self) -> Routing {
        let newest = self.committed().max_by_key(|state| state.version);
        newest.unwrap_or(INITIAL)
    }

    pub fn add(&mut self, state: Routing, status: Status) {
        self.newest = self.newest.max(state.transaction);
        self.log.push((state, status));
    }
}

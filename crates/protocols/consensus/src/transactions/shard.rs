//! A shard: some of the accounts, and who has locked them. It takes part in two-phase commit (Gray,
//! "Notes on data base operating systems", 1978).

use std::fmt::{self, Display};

use faultline_sim::{NodeId, Time};

use super::bank::{AT_START, Account, Balance, Held};
use super::process::{Id, Settings, Without};

/// What a shard answers when it is asked to prepare.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Vote {
    /// "These accounts hold this. They are locked, and I do as you decide."
    Yes(Held),
    /// "An older transaction wants them: try again later."
    No,
}

impl Display for Vote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Yes(held) => write!(f, "yes: {held}"),
            Self::No => f.write_str("no: an older one has the lock"),
        }
    }
}

/// A transaction that a shard takes part in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Open {
    pub id: Id,
    /// When it was first tried.
    since: Time,
    pub accounts: Vec<Account>,
    /// Whether it has the locks, and the shard has said yes; else it waits for them.
    pub is_prepared: bool,
}

/// What a shard holds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Shard {
    pub held: Vec<(Account, Balance)>,
    /// In the order in which they came.
    pub open: Vec<Open>,
    /// The last transaction of each coordinator that it has heard of.
    newest: Vec<Id>,
}

impl Shard {
    pub fn new(shard: u32, settings: &Settings) -> Self {
        let own = settings
            .accounts()
            .filter(|account| account.shard(settings.shards) == shard);
        let (coins, by) = (AT_START, Id::START);
        Self {
            held: own
                .map(|account| (account, Balance { coins, by }))
                .collect(),
            ..Self::default()
        }
    }

    /// Locks accounts for a transaction, or lets it wait. Nothing is answered then.
    ///
    /// Of two that want the same account only the older one waits, the younger one is refused
    /// (wait-die: Rosenkrantz, Stearns and Lewis, "System level concurrency control for distributed
    /// database systems", 1978). So nobody ever waits in a circle.
    pub fn prepare(
        &mut self,
        (id, since): (Id, Time),
        accounts: &[Account],
        without: Without,
    ) -> Option<Vote> {
        if let Some(open) = self.open.iter().find(|open| open.id == id) {
            // It was asked twice.
            return open.is_prepared.then(|| self.yes(open));
        }
        if !self.is_new(id) {
            return None;
        }
        let open = Open {
            id,
            since,
            accounts: accounts.to_vec(),
            is_prepared: false,
        };
        let mut rivals = self
            .open
            .iter()
            .filter(|other| other.is_rival(&open))
            .peekable();
        let is_free = rivals.peek().is_none() || without == Without::Locks;
        if !is_free && without != Without::WaitDie && rivals.any(|other| other.age() < open.age()) {
            return Some(Vote::No);
        }
        self.open.push(open);
        if !is_free {
            return None;
        }
        self.lock(id)
    }

    /// Whether this is the first that it hears of a transaction. A request that was held up on its way
    /// until the transaction was over is not: nobody would ever unlock what it locks.
    fn is_new(&mut self, id: Id) -> bool {
        match self.newest.iter_mut().find(|newest| newest.by == id.by) {
            Some(newest) if id <= *newest => return false,
            Some(newest) => *newest = id,
            None => self.newest.push(id),
        }
        true
    }

    fn lock(&mut self, id: Id) -> Option<Vote> {
        let open = self.open.iter_mut().find(|open| open.id == id)?;
        open.is_prepared = true;
        let open = open.clone();
        Some(self.yes(&open))
    }

    fn yes(&self, open: &Open) -> Vote {
        let held = self.held.iter();
        let wanted = held.filter(|(account, _)| open.accounts.contains(account));
        Vote::Yes(Held(wanted.copied().collect()))
    }

    /// Writes what a coordinator has decided, which may be nothing, and gives the locks to those that
    /// have waited for them.
    pub fn settle(&mut self, id: Id, writes: &Held) -> Vec<(Id, Vote)> {
        // If it is asked to prepare after that, it is too late.
        self.is_new(id);
        let Some(place) = self.open.iter().position(|open| open.id == id) else {
            return Vec::new();
        };
        self.open.remove(place);
        for (account, balance) in &mut self.held {
            let new = writes.0.iter().find(|(written, _)| written == account);
            *balance = new.map_or(*balance, |(_, new)| *new);
        }
        let waiting = (0..self.open.len()).filter(|place| {
            let (before, open) = (&self.open[..*place], &self.open[*place]);
            !open.is_prepared && !before.iter().any(|other| other.is_rival(open))
        });
        let next: Vec<Id> = waiting.map(|place| self.open[place].id).collect();
        let votes = next.into_iter().filter_map(|id| Some((id, self.lock(id)?)));
        votes.collect()
    }

    pub fn size_bytes(&self) -> usize {
        size_of_val(&*self.held) + size_of_val(&*self.open) + size_of_val(&*self.newest)
    }

    /// The transactions that it has promised to end as their coordinators decide.
    pub fn prepared(&self) -> impl Iterator<Item = &Open> {
        self.open.iter().filter(|open| open.is_prepared)
    }
}

impl Open {
    fn is_rival(&self, other: &Self) -> bool {
        self.accounts
            .iter()
            .any(|account| other.accounts.contains(account))
    }

    /// The older one has the lesser age; no two have the same.
    fn age(&self) -> (Time, NodeId) {
        (self.since, self.id.by)
    }
}

//! A shard's state: its accounts and their locks. Deadlocks are prevented by wait-die.

use std::fmt::{self, Display};

use faultline_sim::{NodeId, Time};

use super::bank::{Account, Balance, Balances, INITIAL_BALANCE};
use super::process::{Id, OmittedRule, Prepare, Settings};

/// A shard's reply to `Prepare`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Vote {
    /// The shard has locked the accounts, whose balances these are, and will follow the decision.
    Yes(Balances),
    /// An older transaction holds or awaits one of the locks, so this one must retry later.
    No,
}

impl Display for Vote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Yes(balances) => write!(f, "yes: {balances}"),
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
    /// Whether it holds its locks and the shard has voted Yes. Otherwise it is waiting for them.
    pub is_prepared: bool,
}

/// The state that is replicated.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Shard {
    /// The accounts that this shard stores, with their balances.
    pub held: Vec<(Account, Balance)>,
    /// The transactions that hold or await locks, in order of arrival.
    pub open: Vec<Open>,
    /// The newest transaction seen from each coordinator.
    newest: Vec<Id>,
}

impl Shard {
    pub fn new(shard: u32, settings: &Settings) -> Self {
        let local_accounts = settings
            .accounts()
            .filter(|account| account.shard(settings.shards) == shard);
        let coins = INITIAL_BALANCE;
        let by = Id::START;
        Self {
            held: local_accounts
                .map(|account| (account, Balance { coins, by }))
                .collect(),
            ..Self::default()
        }
    }

    /// Locks accounts for a transaction and returns the vote. Returns `None` if the transaction has
    /// to wait for a lock, or the request is out of date.
    ///
    /// A transaction waits only for younger ones, and is refused if it conflicts with an older one
    /// (wait-die: Rosenkrantz, Stearns and Lewis, "System level concurrency control for distributed
    /// database systems", 1978). So waits can never form a cycle.
    pub fn prepare(&mut self, request: &Prepare, without: OmittedRule) -> Option<Vote> {
        let id = request.id;
        if let Some(open) = self.open.iter().find(|open| open.id == id) {
            // A duplicate request gets the same vote.
            return open.is_prepared.then(|| self.yes_vote(open));
        }
        if !self.record_if_new(id) {
            return None;
        }
        let open = Open {
            id,
            since: request.since,
            accounts: request.accounts.0.clone(),
            is_prepared: false,
        };
        let mut conflicts = self
            .open
            .iter()
            .filter(|other| other.conflicts_with(&open))
            .peekable();
        let is_free = conflicts.peek().is_none() || without == OmittedRule::Locks;
        if !is_free
            && without != OmittedRule::WaitDie
            && conflicts.any(|other| other.timestamp() < open.timestamp())
        {
            return Some(Vote::No);
        }
        self.open.push(open);
        if !is_free {
            return None;
        }
        self.lock(id)
    }

    /// Records a transaction's id, and returns whether it is its coordinator's newest so far. A
    /// `Prepare` that was delayed until after the decision must not take locks for a finished
    /// transaction.
    fn record_if_new(&mut self, id: Id) -> bool {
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
        Some(self.yes_vote(&open))
    }

    fn yes_vote(&self, open: &Open) -> Vote {
        let balances = self.held.iter();
        let requested = balances.filter(|(account, _)| open.accounts.contains(account));
        Vote::Yes(Balances(requested.copied().collect()))
    }

    /// Ends a transaction: applies its writes, which are empty for an abort, and passes its locks
    /// to waiting transactions. Returns the votes of those that are now prepared.
    pub fn finish(&mut self, id: Id, writes: &Balances) -> Vec<(Id, Vote)> {
        // Record the id, so that a late `Prepare` is ignored.
        self.record_if_new(id);
        let Some(position) = self.open.iter().position(|open| open.id == id) else {
            return Vec::new();
        };
        self.open.remove(position);
        for (account, balance) in &mut self.held {
            let new = writes.0.iter().find(|(written, _)| written == account);
            *balance = new.map_or(*balance, |(_, new)| *new);
        }
        let waiting = (0..self.open.len()).filter(|position| {
            let before = &self.open[..*position];
            let open = &self.open[*position];
            !open.is_prepared && !before.iter().any(|other| other.conflicts_with(open))
        });
        let next: Vec<Id> = waiting.map(|position| self.open[position].id).collect();
        let votes = next.into_iter().filter_map(|id| Some((id, self.lock(id)?)));
        votes.collect()
    }

    pub fn size_bytes(&self) -> usize {
        size_of_val(&*self.held) + size_of_val(&*self.open) + size_of_val(&*self.newest)
    }

    /// The transactions that the shard has voted Yes on, and whose decision it awaits.
    pub fn prepared(&self) -> impl Iterator<Item = &Open> {
        self.open.iter().filter(|open| open.is_prepared)
    }
}

impl Open {
    fn conflicts_with(&self, other: &Self) -> bool {
        self.accounts
            .iter()
            .any(|account| other.accounts.contains(account))
    }

    /// Orders transactions from the oldest to the youngest. The coordinator's id breaks ties.
    fn timestamp(&self) -> (Time, NodeId) {
        (self.since, self.id.by)
    }
}

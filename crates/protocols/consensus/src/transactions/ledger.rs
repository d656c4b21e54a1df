//! Records balances, locks and outcomes over time, for the charts and the narration.

use faultline_runtime::{Curve, States};
use faultline_sim::{NodeId, World};

use super::bank::Account;
use super::process::{Node, OmittedRule, Settings};
use super::{coins, shard, totals};

/// The most accounts that are followed in detail. With more, a chart line for each balance and a
/// sentence for each lock would be too much.
const MAX_DETAILED_ACCOUNTS: usize = 2;

/// Whether there are few enough accounts to chart each balance and narrate each lock.
pub fn is_small(settings: &Settings) -> bool {
    settings.accounts as usize <= MAX_DETAILED_ACCOUNTS
}

#[derive(Clone, Copy, PartialEq)]
pub enum Lock {
    Free,
    /// Held for this coordinator.
    Held(NodeId),
    /// Held for a coordinator that is down.
    Blocked,
}

#[derive(Clone, Default)]
pub struct Ledger {
    /// A row for each account.
    pub locks: States<Lock>,
    /// The committed balances of a [small](is_small) bank, and their sum.
    pub balances: [Curve; MAX_DETAILED_ACCOUNTS],
    pub total: Curve,
    pub commits: Curve,
    pub aborts: Curve,
}

impl Ledger {
    pub fn observe(&mut self, world: &World<Node>) {
        let now = world.now();
        let settings = world.config();
        self.locks
            .record(now, settings.accounts().map(|account| lock(world, account)));
        if is_small(settings) {
            for (curve, account) in self.balances.iter_mut().zip(settings.accounts()) {
                curve.record(now, coins(world, account) as f64);
            }
            self.total.record(now, totals(world)[0] as f64);
        } else {
            self.commits.record(now, world.counter("commits") as f64);
            self.aborts.record(now, world.counter("aborts") as f64);
        }
    }

    pub fn size_bytes(&self) -> usize {
        let curves = self
            .balances
            .iter()
            .chain([&self.total, &self.commits, &self.aborts]);
        self.locks.size_bytes() + curves.map(Curve::size_bytes).sum::<usize>()
    }
}

fn lock(world: &World<Node>, account: Account) -> Lock {
    let settings = world.config();
    let mut prepared = shard(world, account.shard(settings.shards)).prepared();
    let holder = prepared.find(|open| open.accounts.contains(&account));
    match holder.filter(|_| settings.without != OmittedRule::Locks) {
        None => Lock::Free,
        Some(open) if world.is_up(open.id.by) => Lock::Held(open.id.by),
        Some(_) => Lock::Blocked,
    }
}

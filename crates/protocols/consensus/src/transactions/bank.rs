//! Accounts, and what clients want of them.

use std::fmt::{self, Display};

use super::process::Id;

/// What each account holds at the start.
pub const AT_START: i64 = 100;
/// Whose accounts there are.
pub const NAMES: [&str; 6] = ["Ann", "Ben", "Cleo", "Dan", "Eva", "Finn"];

/// An account, by its place among the names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Account(pub u32);

impl Account {
    /// Where it lives.
    pub fn shard(self, shards: u32) -> u32 {
        self.0 % shards
    }

    pub fn name(self) -> &'static str {
        NAMES[self.0 as usize]
    }
}

/// What an account holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Balance {
    pub coins: i64,
    /// The transaction that has left it so.
    pub by: Id,
}

/// Accounts, as messages carry them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Accounts(pub Vec<Account>);

/// Accounts with what they hold.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Held(pub Vec<(Account, Balance)>);

/// What a client wants: all of it or nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// To know what these accounts hold.
    Get(Accounts),
    /// To have them hold this.
    Put(Vec<(Account, i64)>),
    /// To exchange what two hold.
    Swap([Account; 2]),
    /// To move coins from the first to the second.
    Transfer([Account; 2], i64),
}

impl Request {
    pub fn accounts(&self) -> Vec<Account> {
        match self {
            Self::Get(accounts) => accounts.0.clone(),
            Self::Put(held) => held.iter().map(|(account, _)| *account).collect(),
            Self::Swap(two) | Self::Transfer(two, _) => two.to_vec(),
        }
    }

    /// What its accounts are to hold, given what they hold now; none if there is too little.
    pub fn result(&self, held: impl Fn(Account) -> i64) -> Option<Vec<(Account, i64)>> {
        Some(match self {
            Self::Get(_) => Vec::new(),
            Self::Put(new) => new.clone(),
            Self::Swap([one, other]) => vec![(*one, held(*other)), (*other, held(*one))],
            Self::Transfer([from, to], coins) if held(*from) >= *coins => {
                vec![(*from, held(*from) - coins), (*to, held(*to) + coins)]
            }
            Self::Transfer(..) => return None,
        })
    }
}

impl Display for Account {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// So that no two transactions leave the same, whoever judges the run can tell who wrote what.
impl Display for Balance {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} by {}", self.coins, self.by)
    }
}

impl Display for Accounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<&str> = self.0.iter().map(|account| account.name()).collect();
        f.write_str(&names.join(" "))
    }
}

impl Display for Held {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = |(account, balance): &(Account, Balance)| format!("{account}={}", balance.coins);
        f.write_str(&self.0.iter().map(text).collect::<Vec<_>>().join(" "))
    }
}

impl Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Get(accounts) => write!(f, "get {accounts}"),
            Self::Put(new) => {
                f.write_str("put")?;
                new.iter()
                    .try_for_each(|(account, coins)| write!(f, " {account}={coins}"))
            }
            Self::Swap([one, other]) => write!(f, "swap {one} {other}"),
            Self::Transfer([from, to], coins) => write!(f, "transfer {from} {to} {coins}"),
        }
    }
}

//! Accounts, balances and clients' requests.

use std::fmt::{self, Display};

use super::process::Id;

pub const INITIAL_BALANCE: i64 = 100;
/// The accounts' owners.
pub const NAMES: [&str; 6] = ["Ann", "Ben", "Cleo", "Dan", "Eva", "Finn"];

/// An account, as an index into [`NAMES`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Account(pub u32);

impl Account {
    /// The shard that stores it.
    pub fn shard(self, shards: u32) -> u32 {
        self.0 % shards
    }

    pub fn name(self) -> &'static str {
        NAMES[self.0 as usize]
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Balance {
    pub coins: i64,
    /// The transaction that wrote it.
    pub by: Id,
}

/// Accounts, as messages carry them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Accounts(pub Vec<Account>);

/// Accounts with their balances.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Balances(pub Vec<(Account, Balance)>);

/// A client's request, which runs as one transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Reads these balances.
    Get(Accounts),
    /// Sets these balances.
    Put(Vec<(Account, i64)>),
    /// Swaps two balances.
    Swap([Account; 2]),
    /// Moves coins from the first account to the second.
    Transfer([Account; 2], i64),
}

impl Request {
    pub fn accounts(&self) -> Vec<Account> {
        match self {
            Self::Get(accounts) => accounts.0.clone(),
            Self::Put(new) => new.iter().map(|(account, _)| *account).collect(),
            Self::Swap(pair) | Self::Transfer(pair, _) => pair.to_vec(),
        }
    }

    /// The balances to write, given the current ones; `None` if the funds are insufficient.
    pub fn result(&self, balance: impl Fn(Account) -> i64) -> Option<Vec<(Account, i64)>> {
        Some(match self {
            Self::Get(_) => Vec::new(),
            Self::Put(new) => new.clone(),
            Self::Swap([first, second]) => {
                vec![(*first, balance(*second)), (*second, balance(*first))]
            }
            Self::Transfer([from, to], coins) if balance(*from) >= *coins => {
                vec![(*from, balance(*from) - coins), (*to, balance(*to) + coins)]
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

/// Includes the writer, so that every written value is unique and the checker can tell which write
/// a read saw.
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

impl Display for Balances {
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
            Self::Swap([first, second]) => write!(f, "swap {first} {second}"),
            Self::Transfer([from, to], coins) => write!(f, "transfer {from} {to} {coins}"),
        }
    }
}

//! The history of transactions, and whether it is serializable.

use std::cell::OnceCell;
use std::rc::Rc;

use faultline_consistency::isolation::{Action, Level, Outcome, Transaction, check};
use faultline_runtime::judge::TRANSACTIONS_MAX;
use faultline_sim::Time;

use super::process::Id;

/// The search's budget. The checker periodically asks whether it may continue, and is stopped when
/// it has asked this many times. This bounds work and not time, so that the verdict is the same on
/// every computer.
const POLLS_MAX: u32 = 8;

/// The transactions in the order in which they were decided.
///
/// With locks, the order of decisions is a serial order, so it is enough to check each new
/// transaction's reads against the latest balances. The search for another order is needed only
/// after that check has failed.
#[derive(Clone)]
pub struct History {
    all: Vec<(Id, Rc<Transaction>)>,
    /// Each account's value after replaying the transactions in the order of their decisions.
    /// `None` once a read has not matched that replay.
    serial: Option<Vec<(String, String)>>,
    /// The cached result of the search, until the history next changes.
    search_result: OnceCell<Option<bool>>,
}

impl History {
    /// A history that starts with the transaction that sets the initial balances.
    pub fn new(initial: Transaction) -> Self {
        let mut history = Self {
            all: Vec::new(),
            serial: Some(Vec::new()),
            search_result: OnceCell::new(),
        };
        history.decide(Id::START, &Rc::new(initial));
        history
    }

    pub fn decide(&mut self, id: Id, record: &Rc<Transaction>) {
        // The replay needs no memory, so it covers the whole run.
        self.serial = self
            .serial
            .take()
            .and_then(|balances| apply(balances, record));
        if self.all.len() < TRANSACTIONS_MAX {
            self.all.push((id, Rc::clone(record)));
            self.search_result.take();
        }
    }

    pub fn answer(&mut self, id: Id, now: Time) {
        if let Some((_, record)) = self.all.iter_mut().rfind(|(other, _)| *other == id) {
            let record = Rc::make_mut(record);
            record.outcome = Outcome::Committed;
            record.end = Some(now.as_nanos());
            self.search_result.take();
        }
    }

    pub fn transactions(&self) -> Vec<Transaction> {
        self.all
            .iter()
            .map(|(_, transaction)| (**transaction).clone())
            .collect()
    }

    /// Whether some serial order of the transactions explains every read; `None` if the checker ran
    /// out of budget, or would need transactions that were not recorded.
    pub fn is_serializable(&self) -> Option<bool> {
        match self.serial {
            Some(_) => Some(true),
            None => {
                let is_full = self.all.len() == TRANSACTIONS_MAX;
                let verdict = *self.search_result.get_or_init(|| self.search());
                verdict.filter(|is_serializable| !(*is_serializable && is_full))
            }
        }
    }

    pub fn search(&self) -> Option<bool> {
        let mut polls = 0;
        let verdict = check(&self.transactions(), &mut || {
            polls += 1;
            polls < POLLS_MAX
        });
        verdict.allows(Level::Serializable)
    }

    pub fn size_bytes(&self) -> usize {
        size_of_val(&*self.all)
    }
}

/// The balances after a transaction; `None` if one of its reads does not match them.
fn apply(
    mut balances: Vec<(String, String)>,
    transaction: &Transaction,
) -> Option<Vec<(String, String)>> {
    for operation in &transaction.operations {
        let account = balances.iter_mut().find(|(key, _)| *key == operation.key);
        match (&operation.action, account) {
            (Action::Write(new), Some((_, value))) => value.clone_from(new),
            (Action::Write(new), None) => balances.push((operation.key.clone(), new.clone())),
            (Action::Read(Some(read)), Some((_, value))) if *read == [value.as_str()] => {}
            _ => return None,
        }
    }
    Some(balances)
}

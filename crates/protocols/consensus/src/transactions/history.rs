//! What clients asked and were answered, and whether that is serializable.

use std::cell::OnceCell;
use std::rc::Rc;

use faultline_isolation::{Action, Level, Outcome, Transaction, check};
use faultline_sim::Time;

use super::process::Id;

/// The most transactions that are judged, the first.
const JUDGED_MAX: usize = 1_000;
/// How often the checker may ask whether to go on: a bound in work, not in time, so that everybody
/// sees the same.
const QUESTIONS_MAX: u32 = 8;

/// The transactions in the order in which they were decided.
///
/// With locks, that is a serial order, so each new transaction only has to fit at its end. The
/// search for another order is needed only once one does not.
#[derive(Clone)]
pub struct History {
    all: Vec<(Id, Rc<Transaction>)>,
    /// Each account's value after all transactions, as long as their order explains every read.
    serial: Option<Vec<(String, String)>>,
    /// What the search found, if anybody has asked since the last change.
    searched: OnceCell<Option<bool>>,
}

impl History {
    /// A history in which this transaction has filled the accounts.
    pub fn new(opening: Transaction) -> Self {
        let mut history = Self {
            all: Vec::new(),
            serial: Some(Vec::new()),
            searched: OnceCell::new(),
        };
        history.decide(Id::START, &Rc::new(opening));
        history
    }

    pub fn decide(&mut self, id: Id, record: &Rc<Transaction>) {
        if self.all.len() < JUDGED_MAX {
            self.all.push((id, Rc::clone(record)));
            self.serial = self.serial.take().and_then(|held| apply(held, record));
            self.searched.take();
        }
    }

    pub fn answer(&mut self, id: Id, now: Time) {
        if let Some((_, record)) = self.all.iter_mut().rfind(|(other, _)| *other == id) {
            let record = Rc::make_mut(record);
            (record.outcome, record.end) = (Outcome::Committed, Some(now.as_nanos()));
            self.searched.take();
        }
    }

    pub fn transactions(&self) -> Vec<Transaction> {
        self.all.iter().map(|(_, one)| (**one).clone()).collect()
    }

    /// Whether some order of the transactions, one after another, explains what clients have read;
    /// none if that is undecided.
    pub fn is_serializable(&self) -> Option<bool> {
        match self.serial {
            Some(_) => Some(true),
            None => *self.searched.get_or_init(|| self.search()),
        }
    }

    pub fn search(&self) -> Option<bool> {
        let mut questions = 0;
        let verdict = check(&self.transactions(), &mut || {
            questions += 1;
            questions < QUESTIONS_MAX
        });
        verdict.allows(Level::Serializable)
    }

    pub fn size_bytes(&self) -> usize {
        size_of_val(&*self.all)
    }
}

/// What the accounts hold after a transaction; none if it read something else than they held.
fn apply(mut held: Vec<(String, String)>, one: &Transaction) -> Option<Vec<(String, String)>> {
    for operation in &one.operations {
        let account = held.iter_mut().find(|(key, _)| *key == operation.key);
        match (&operation.action, account) {
            (Action::Write(new), Some((_, value))) => value.clone_from(new),
            (Action::Write(new), None) => held.push((operation.key.clone(), new.clone())),
            (Action::Read(Some(read)), Some((_, value))) if *read == [value.as_str()] => {}
            _ => return None,
        }
    }
    Some(held)
}

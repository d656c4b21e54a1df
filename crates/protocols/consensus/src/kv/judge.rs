//! The judge: after every answer it looks whether one order of all operations still explains them.

use std::sync::Arc;

use faultline_linearizability::{Action, Model, Operation, Verdict};
use faultline_runtime::lab::judge::judge;

/// What the judge has found.
#[derive(Clone, Debug, Default)]
pub struct Judge {
    /// How many answers it has looked at.
    seen: u64,
    /// Answers that one order explains.
    pub explained: u64,
    /// The first answer that no order explains.
    pub wrong: Option<Wrong>,
    /// Keys on whose latest history the checker ran out of budget.
    undecided: Vec<String>,
}

/// An answer that no order explains.
#[derive(Clone, Debug)]
pub struct Wrong {
    pub answer: Arc<Operation>,
}

/// What a key holds, says an operation.
pub fn value(operation: &Operation) -> Option<&str> {
    match &operation.action {
        Action::Write { value } | Action::Read { result: value } => value.as_deref(),
        _ => None,
    }
}

impl Judge {
    /// As [`Verdict::is_linearizable`], for all keys together.
    pub fn is_linearizable(&self) -> Option<bool> {
        match self.wrong {
            Some(_) => Some(false),
            None => self.undecided.is_empty().then_some(true),
        }
    }

    pub fn observe(&mut self, operations: &[Arc<Operation>], answered: u64) {
        if answered == self.seen || self.wrong.is_some() {
            return;
        }
        self.seen = answered;
        let all = operations.iter();
        let Some(last) = all.clone().max_by_key(|one| one.end) else {
            return;
        };
        // Keys are independent of each other.
        let of_key: Vec<_> = all.filter(|one| one.key == last.key).collect();
        let history: Vec<Operation> = of_key.iter().map(|one| Operation::clone(one)).collect();
        let verdict = judge(Model::Kv, &history);
        self.undecided.retain(|key| *key != last.key);
        let Verdict::NotLinearizable { operation, .. } = verdict else {
            if verdict == Verdict::Undecided {
                self.undecided.push(last.key.clone());
            } else if self.undecided.is_empty() {
                self.explained = answered;
            }
            return;
        };
        self.wrong = Some(Wrong {
            answer: Arc::clone(of_key[operation]),
        });
    }
}

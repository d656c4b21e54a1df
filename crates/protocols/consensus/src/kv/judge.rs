//! The judge: after every answer it looks whether one order of all operations still explains them.

use std::sync::Arc;

use faultline_linearizability::{Action, Model, Operation, Verdict};
use faultline_runtime::lab::judge::judge;
use faultline_sim::World;

use crate::raft::process::Node;

/// What the judge has found.
#[derive(Clone, Debug, Default)]
pub struct Judge {
    /// How many answers it has looked at.
    seen: u64,
    /// Answers that one order explains.
    pub explained: u64,
    /// The first answer that no order explains.
    pub wrong: Option<Wrong>,
}

/// An answer that no order explains.
#[derive(Clone, Debug)]
pub struct Wrong {
    pub answer: Arc<Operation>,
    /// What was over last before its client asked, and says otherwise.
    pub against: Option<Arc<Operation>>,
}

/// What a key holds, says an operation.
pub fn value(operation: &Operation) -> Option<&str> {
    match &operation.action {
        Action::Write { value } | Action::Read { result: value } => value.as_deref(),
        _ => None,
    }
}

impl Judge {
    pub fn observe(&mut self, world: &World<Node>) {
        let answered = world.counter("answered");
        if answered == self.seen || self.wrong.is_some() {
            return;
        }
        self.seen = answered;
        let all = world.operations().iter();
        let Some(last) = all.clone().max_by_key(|one| one.end) else {
            return;
        };
        // Keys are independent of each other.
        let of_key: Vec<_> = all.filter(|one| one.key == last.key).collect();
        let history: Vec<Operation> = of_key.iter().map(|one| Operation::clone(one)).collect();
        let Verdict::NotLinearizable { operation, .. } = judge(Model::Kv, &history) else {
            self.explained = answered;
            return;
        };
        let answer = of_key[operation];
        let before = of_key.iter().filter(|one| {
            one.end.is_some_and(|end| end < answer.start) && value(one) != value(answer)
        });
        self.wrong = Some(Wrong {
            answer: Arc::clone(answer),
            against: before.max_by_key(|one| one.end).map(|one| Arc::clone(one)),
        });
    }
}

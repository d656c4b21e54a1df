//! The judge: after every answer it looks whether one order of all operations still explains them.

use std::sync::Arc;

use faultline_linearizability::{Action, Incremental, Model, Operation, Verdict};

/// What the judge has found.
#[derive(Clone, Debug)]
pub struct Judge {
    pub checker: Incremental,
    /// How many operations the checker has been told of.
    begun: usize,
    /// The places of those that a client still waits for.
    awaited: Vec<usize>,
    /// Answers that one order explains.
    pub explained: u64,
    /// The first answer that no order explains.
    pub wrong: Option<Wrong>,
}

impl Default for Judge {
    fn default() -> Self {
        Self {
            checker: Incremental::new(Model::Kv),
            begun: 0,
            awaited: Vec::new(),
            explained: 0,
            wrong: None,
        }
    }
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
        self.checker.verdict().is_linearizable()
    }

    /// Tells the checker what has begun and ended since the last look.
    pub fn observe(&mut self, operations: &[Arc<Operation>], answered: u64) {
        if self.wrong.is_some() {
            return;
        }
        for new in &operations[self.begun..] {
            self.take_answers(operations, new.start);
            // A client that asks something else has given up, or has crashed.
            let is_given_up = |place: &mut usize| {
                let old = &operations[*place];
                old.client == new.client && old.end.is_none()
            };
            for place in self.awaited.extract_if(.., is_given_up) {
                self.checker.abandon(place);
            }
            self.awaited.push(self.checker.begin(&new.key, &new.action));
        }
        self.begun = operations.len();
        self.take_answers(operations, u64::MAX);
        match self.checker.verdict() {
            Verdict::Linearizable => self.explained = answered,
            Verdict::Undecided => {}
            Verdict::NotLinearizable { operation, .. } => {
                let answer = Arc::clone(&operations[operation]);
                self.wrong = Some(Wrong { answer });
            }
        }
    }

    /// Passes on the answers that came before a time, in their order.
    fn take_answers(&mut self, operations: &[Arc<Operation>], before: u64) {
        let answer = |place: &usize| Some((operations[*place].end?, *place));
        while let Some((end, place)) = self.awaited.iter().filter_map(answer).min()
            && end < before
        {
            self.awaited.retain(|other| *other != place);
            self.checker.end(place, &operations[place].action);
        }
    }
}

//! Feeds operations to an incremental linearizability checker as they begin and end.

use std::sync::Arc;

use faultline_consistency::linearizability::{Action, Incremental, Model, Operation, Verdict};
use faultline_sim::Kernel;

/// The checker and its findings so far.
#[derive(Clone, Debug)]
pub struct HistoryChecker {
    pub checker: Incremental,
    /// How many operations have been passed to the checker.
    begun: usize,
    /// The indexes of the operations that a client still waits for.
    awaited: Vec<usize>,
    /// The number of responses in the part of the history that is linearizable.
    pub explained: u64,
    /// The first response that is known to make the history not linearizable.
    pub violation: Option<Violation>,
    /// Whether the run has outlasted its recorded history.
    is_history_full: bool,
}

impl Default for HistoryChecker {
    fn default() -> Self {
        Self {
            checker: Incremental::new(Model::Kv),
            begun: 0,
            awaited: Vec::new(),
            explained: 0,
            violation: None,
            is_history_full: false,
        }
    }
}

/// A response that no linearization explains.
#[derive(Clone, Debug)]
pub struct Violation {
    pub answer: Arc<Operation>,
}

/// The value that an operation wrote or read.
pub fn value(operation: &Operation) -> Option<&str> {
    match &operation.action {
        Action::Write { value } | Action::Read { result: value } => value.as_deref(),
        _ => None,
    }
}

impl HistoryChecker {
    /// Whether the history of all keys is linearizable; `None` if the checker ran out of budget
    /// or the history is full. See [`Verdict::is_linearizable`].
    pub fn is_linearizable(&self) -> Option<bool> {
        let verdict = self.checker.verdict().is_linearizable();
        verdict.filter(|is_linearizable| !(*is_linearizable && self.is_history_full))
    }

    /// Follows a run for as long as its operations are recorded.
    pub fn follow(&mut self, kernel: &Kernel, response_count: u64) {
        if !self.is_history_full {
            self.observe(kernel.operations(), response_count);
            self.is_history_full = kernel.is_history_full();
        }
    }

    /// Feeds the checker the operations that have begun or ended since the previous call.
    pub fn observe(&mut self, operations: &[Arc<Operation>], response_count: u64) {
        if self.violation.is_some() {
            return;
        }
        for new in &operations[self.begun..] {
            self.feed_responses(operations, new.start);
            // A client that starts a new operation has given up on its last one, or has crashed.
            let is_given_up = |index: &mut usize| {
                let old = &operations[*index];
                old.client == new.client && old.end.is_none()
            };
            for index in self.awaited.extract_if(.., is_given_up) {
                self.checker.abandon(index);
            }
            self.awaited.push(self.checker.begin(&new.key, &new.action));
        }
        self.begun = operations.len();
        self.feed_responses(operations, u64::MAX);
        match self.checker.verdict() {
            Verdict::Linearizable => self.explained = response_count,
            Verdict::Undecided => {}
            Verdict::NotLinearizable { operation, .. } => {
                let answer = Arc::clone(&operations[operation]);
                self.violation = Some(Violation { answer });
            }
        }
    }

    /// Feeds the checker the responses that arrived before the time `before`, in order of arrival.
    fn feed_responses(&mut self, operations: &[Arc<Operation>], before: u64) {
        let answer = |index: &usize| Some((operations[*index].end?, *index));
        while let Some((end, index)) = self.awaited.iter().filter_map(answer).min()
            && end < before
        {
            self.awaited.retain(|other| *other != index);
            self.checker.end(index, &operations[index].action);
        }
    }
}

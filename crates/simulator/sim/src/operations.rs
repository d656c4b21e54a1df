//! The history of client operations, for the linearizability checker.

use std::sync::Arc;

use faultline_consistency::linearizability::{Action, Operation};

use crate::{NodeId, Time};

/// The maximum length of a history. The earliest operations are the ones kept, because checking a
/// response needs everything that preceded it.
const OPERATIONS_MAX: usize = 10_000;

/// An operation that a client has begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OperationId(usize);

/// The operations of a run, in the order in which they began. Clones share them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Operations {
    all: Vec<Arc<Operation>>,
    /// The timestamp of the latest invocation or response.
    last: u64,
}

impl Operations {
    pub(crate) fn all(&self) -> &[Arc<Operation>] {
        &self.all
    }

    pub(crate) fn begin(
        &mut self,
        now: Time,
        client: NodeId,
        key: &str,
        action: Action,
    ) -> OperationId {
        let id = OperationId(self.all.len());
        if !self.is_full() {
            let start = self.timestamp(now);
            self.all.push(Arc::new(Operation {
                client: client.0.into(),
                key: key.into(),
                action,
                start,
                end: None,
            }));
        }
        id
    }

    /// Records an operation's response. Does nothing once the history is full, so that the history
    /// remains an exact prefix of the run.
    pub(crate) fn end(&mut self, now: Time, id: OperationId, action: Action) {
        if !self.is_full() {
            let end = self.timestamp(now);
            let operation = Arc::make_mut(&mut self.all[id.0]);
            operation.action = action;
            operation.end = Some(end);
        }
    }

    pub(crate) fn is_full(&self) -> bool {
        self.all.len() == OPERATIONS_MAX
    }

    /// A strictly increasing timestamp in nanoseconds. Events at the same virtual time keep their
    /// order, which distinguishes a read after a write from one concurrent with it.
    fn timestamp(&mut self, now: Time) -> u64 {
        self.last = now.as_nanos().max(self.last + 1);
        self.last
    }

    pub(crate) fn size_bytes(&self) -> usize {
        self.all.capacity() * size_of::<Arc<Operation>>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn write(value: usize) -> Action {
        let value = Some(value.to_string());
        Action::Write { value }
    }

    #[test]
    fn simultaneous_operations_keep_their_order() {
        let mut operations = Operations::default();
        let now = Time::from_secs(1);
        let first = operations.begin(now, NodeId(0), "x", write(1));
        operations.end(now, first, write(1));
        let checkpoint = operations.clone();
        let read = Action::Read { result: None };
        let second = operations.begin(now, NodeId(0), "x", read);
        let result = Some("1".to_owned());
        operations.end(Time::from_secs(2), second, Action::Read { result });
        let times = operations
            .all()
            .iter()
            .map(|operation| (operation.start, operation.end));
        let expected = [
            (1_000_000_000, Some(1_000_000_001)),
            (1_000_000_002, Some(2_000_000_000)),
        ];
        assert_eq!(times.collect::<Vec<_>>(), expected);
        assert_eq!(checkpoint.all(), &operations.all()[..1]);
    }

    #[test]
    fn a_full_history_records_nothing_more() {
        let mut operations = Operations::default();
        let begin = |number| operations.begin(Time::ZERO, NodeId(0), "x", write(number));
        let ids: Vec<_> = (0..OPERATIONS_MAX + 2).map(begin).collect();
        for (number, id) in ids.into_iter().enumerate() {
            operations.end(Time::ZERO, id, write(number));
        }
        assert_eq!(operations.all().len(), OPERATIONS_MAX);
        assert!(
            operations
                .all()
                .iter()
                .all(|operation| operation.end.is_none())
        );
    }
}

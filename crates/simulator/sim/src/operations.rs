//! What clients asked of a store and what it answered, for whoever checks the answers.

use std::sync::Arc;

use faultline_linearizability::{Action, Operation};

use crate::{NodeId, Time};

/// The most operations that are kept, the first: answers can only be judged by all that went
/// before them.
const OPERATIONS_MAX: usize = 10_000;

/// An operation that a client has begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OperationId(usize);

/// The operations of a run, in the order in which they began. Clones share them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Operations {
    all: Vec<Arc<Operation>>,
    /// When the last one began or ended.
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
            let start = self.moment(now);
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

    /// Once no more can begin, nothing ends either: what is kept is the history up to then.
    pub(crate) fn end(&mut self, now: Time, id: OperationId, action: Action) {
        if !self.is_full() {
            let end = self.moment(now);
            let operation = Arc::make_mut(&mut self.all[id.0]);
            (operation.action, operation.end) = (action, Some(end));
        }
    }

    pub(crate) fn is_full(&self) -> bool {
        self.all.len() == OPERATIONS_MAX
    }

    /// The time in nanoseconds, or one more than the last: what happens at the same time has an
    /// order, by which a read after a write is told from one beside it.
    fn moment(&mut self, now: Time) -> u64 {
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
    fn what_happens_at_the_same_time_keeps_its_order() {
        let (mut operations, now) = (Operations::default(), Time::from_secs(1));
        let first = operations.begin(now, NodeId(0), "x", write(1));
        operations.end(now, first, write(1));
        let checkpoint = operations.clone();
        let read = Action::Read { result: None };
        let second = operations.begin(now, NodeId(0), "x", read);
        let result = Some("1".to_owned());
        operations.end(Time::from_secs(2), second, Action::Read { result });
        let times = operations.all().iter().map(|one| (one.start, one.end));
        let expected = [
            (1_000_000_000, Some(1_000_000_001)),
            (1_000_000_002, Some(2_000_000_000)),
        ];
        assert_eq!(times.collect::<Vec<_>>(), expected);
        assert_eq!(checkpoint.all(), &operations.all()[..1]);
    }

    #[test]
    fn a_full_history_stands_still() {
        let mut operations = Operations::default();
        let begin = |number| operations.begin(Time::ZERO, NodeId(0), "x", write(number));
        let ids: Vec<_> = (0..OPERATIONS_MAX + 2).map(begin).collect();
        for (number, id) in ids.into_iter().enumerate() {
            operations.end(Time::ZERO, id, write(number));
        }
        assert_eq!(operations.all().len(), OPERATIONS_MAX);
        assert!(operations.all().iter().all(|one| one.end.is_none()));
    }
}

//! A client's record of one read or write, and how it is counted and printed.

use std::fmt::{self, Display};

use faultline_consistency::linearizability::Action;
use faultline_sim::{NodeId, OperationId, Outbox, Time, TimerId};
use faultline_view::Label;

use super::process::{Node, Versioned};

/// Whether a request reads or writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kind {
    Read,
    Write(Versioned),
}

impl Kind {
    /// The request as an action in the linearizability history, with its answer if it has one.
    pub(super) fn action(&self, answer: Option<&Versioned>) -> Action {
        let value = |held: &Versioned| (held.version > 0).then(|| held.value.to_string());
        match self {
            Self::Read => Action::Read {
                result: answer.and_then(value),
            },
            Self::Write(new) => Action::Write { value: value(new) },
        }
    }
}

impl Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Read => f.write_str("read"),
            Self::Write(new) => write!(f, "write {new}"),
        }
    }
}

/// Whether the scenario's workload or a command began a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    Workload,
    Command,
}

/// The second phase of a read, which stores the value on W replicas before returning it.
#[derive(Clone, Debug)]
pub(super) struct WriteBack {
    pub value: Versioned,
    /// The replicas known to hold this version or a newer one.
    pub holders: Vec<NodeId>,
}

/// A write that has no version yet.
#[derive(Clone, Debug)]
pub(super) struct PendingWrite {
    pub value: Label,
    pub started: Time,
    pub operation: OperationId,
}

/// A read or a write, from its start until every replica has replied or it times out.
#[derive(Clone, Debug)]
pub struct Request {
    pub number: u32,
    pub kind: Kind,
    pub started: Time,
    /// How many replicas it was sent to.
    pub sent: u32,
    /// The size of its quorum: R or W.
    pub needed: u32,
    /// The replies in order of arrival. Those to a write have a version but no value.
    pub replies: Vec<(NodeId, Versioned)>,
    /// Set once a read begins its write-back.
    pub(super) write_back: Option<WriteBack>,
    /// The value read or written, once the request has succeeded.
    pub answer: Option<Versioned>,
    /// The write that waits for this read to find the newest version.
    pub(super) next_write: Option<PendingWrite>,
    pub origin: Origin,
    pub(super) timer: TimerId,
    pub(super) operation: OperationId,
}

impl Request {
    /// Whether a replica's reply was part of the quorum or came after it; none if it did not reply.
    pub fn in_quorum(&self, node: NodeId) -> Option<bool> {
        let position = self.replies.iter().position(|(other, _)| *other == node)?;
        Some(position < self.needed as usize)
    }

    /// The replicas that replied, sorted by ID.
    pub fn replied(&self) -> Vec<NodeId> {
        let mut nodes: Vec<NodeId> = self.replies.iter().map(|(node, _)| *node).collect();
        nodes.sort_unstable();
        nodes
    }

    /// The write quorum on which a read stored this version before it returned.
    pub fn written_back(&self, version: u32) -> Option<&[NodeId]> {
        let WriteBack { value, holders } = self.write_back.as_ref()?;
        (self.answer.is_some() && value.version == version).then_some(holders.as_slice())
    }

    /// The value with the highest version among the replies.
    pub fn newest(&self) -> Versioned {
        let held = self.replies.iter().map(|(_, held)| held);
        held.max().cloned().unwrap_or_default()
    }

    /// Adds a request that has just succeeded or failed to the metrics and, if it succeeded, ends
    /// its operation in the history. A failed write may still take effect, so it stays open there.
    pub(super) fn record_outcome(&self, out: &mut Outbox<'_, Node>) {
        let (ok, failed, latency) = match self.kind {
            Kind::Read => ("reads_ok", "reads_failed", "read_ms"),
            Kind::Write(_) => ("writes_ok", "writes_failed", "write_ms"),
        };
        if let Some(answer) = &self.answer {
            let elapsed = out.now().since(self.started);
            out.count(ok, 1);
            out.sample(latency, elapsed.as_millis_f64());
            out.end_operation(self.operation, self.kind.action(Some(answer)));
        } else {
            out.count(failed, 1);
        }
    }
}

/// The last line of a request, as the workshop's program prints it.
impl Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (letter, verb, at) = match &self.kind {
            Kind::Read => ("R", "Got", "from"),
            Kind::Write(_) => ("W", "Stored", "on"),
        };
        let count = self.replies.len() as u32;
        let sent = self.sent;
        let needed = self.needed;
        let Some(Versioned { version, .. }) = &self.answer else {
            let alive = format!("Only {count}/{sent} nodes alive");
            return write!(f, "Result: FAILURE. {alive}. {letter}={needed} not met.");
        };
        let met = if count < sent { " (Quorum Met)" } else { "" };
        let names = self.replied().into_iter();
        let names: Vec<_> = names.map(|node| format!("'Node {node}'")).collect();
        let names = names.join(", ");
        write!(
            f,
            "Result: SUCCESS{met}. {verb} Version {version} {at} [{names}]"
        )
    }
}

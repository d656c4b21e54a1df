//! The messages between machines.

use std::fmt::{self, Display};
use std::num::NonZeroU32;
use std::rc::Rc;

use faultline_derive::Payload;
use faultline_sim::{Fingerprint, Time};

/// The number of a client's request, from 1, which it keeps through every hop and retry.
/// It is also the value that a write stores, and its idempotency key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct RequestId(pub u64);

/// The kind of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    /// Returns the value of a key.
    Read,
    /// Stores a value.
    Write,
    /// A write that must happen only once.
    Payment,
}

/// A client's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Payload)]
#[payload(skip(operation, began, group, at_least, idempotent, branch))]
pub struct Request {
    /// Its number.
    pub id: RequestId,
    /// Its kind.
    pub operation: Operation,
    /// Its key, from 0; lower keys are the more popular.
    pub key: u32,
    /// The user who makes it, within the group.
    pub user: u32,
    /// The part that made it, as an index into the design's parts.
    pub group: u16,
    /// The version of this key that the user last wrote, or 0: a session token.
    pub at_least: u32,
    /// Whether a service has asked the database to apply it only once.
    pub idempotent: bool,
    /// Tells apart the calls that a design deliberately makes to one store, by fanning out or along
    /// two routes. A retry has the same branch. This is for the audit.
    pub branch: u32,
    /// When it was made. This is for measuring, and no machine decides anything by it.
    pub began: Time,
}

/// The value of a key. Every key starts with the default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Value {
    /// The write that stored it.
    pub write: RequestId,
    /// How many writes to the key the database had applied by then.
    pub version: u32,
    /// When it was stored. This is for the audit, and no machine decides anything by it.
    pub stored: Time,
    /// Which of the design's stores it comes from, if any.
    pub store: Option<u8>,
}

/// Why a call failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// No reply came in time, so it may or may not have taken effect.
    TimedOut,
    /// A queue was full.
    Shed,
    /// A rate limiter refused it.
    Limited,
    /// A circuit breaker was open.
    BreakerOpen,
    /// The caller already had as many calls to this part of the design as its bulkhead allows.
    CallLimit(u16),
    /// The call waited too long for its turn in the caller's pool for this part.
    PoolTimeout(u16),
    /// The breaker on the caller's connection to this part was open.
    CircuitOpen(u16),
    /// There was no healthy machine to send it to.
    Unavailable,
    /// The machine is not its database's primary.
    NotPrimary,
    /// The replica does not have the user's own write yet, so the caller asks the primary.
    Behind,
    /// The key is on the shard that is this part of the design, so the router asks there.
    Moved(u16),
}

/// How a call ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The value that was read or written; from a cache, a hit.
    Value(Value),
    /// It succeeded without touching a database.
    Done,
    /// A queue has the write, and will deliver it.
    Queued,
    /// The cache does not have the key.
    Miss,
    /// It failed.
    Failed(Failure),
}

/// An outcome and its origin, which every hop passes back unchanged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answer {
    /// How the call ended.
    pub outcome: Outcome,
    /// The machine that gave the value, refused, or failed to reply.
    pub by: faultline_sim::NodeId,
    /// If a service assembled this answer from other calls, the number under which it reported the
    /// answers that it [gathered](crate::event::Event::Gathered). This is for the audit.
    pub receipt: Option<NonZeroU32>,
}

/// A write as a database keeps it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Record {
    /// The write.
    pub request: Request,
    /// The value that it gave its key.
    pub value: Value,
}

/// How far keys have moved between a shard and one other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Payload)]
pub struct Handover {
    /// Which change of the shards it belongs to, from 1.
    pub stage: u16,
    /// The other shard, as an index into the design's parts.
    pub shard: u16,
    /// It covers the keys below this one.
    pub below: u32,
}

/// The change that an entry of a database's log makes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// A new primary starts its epoch.
    Epoch,
    /// A write is applied.
    Write(Record),
    /// A write arrives from another shard.
    Import(Record),
    /// The shard stops serving some keys.
    Release(Handover),
    /// The shard starts serving some keys.
    Adopt(Handover),
}

/// An entry of a database's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogEntry {
    /// The epoch of the primary that made it.
    pub epoch: u32,
    /// The position of the previous entry for the same key or handover, from 1; otherwise 0.
    pub previous: u32,
    /// The change that it makes.
    pub change: Change,
}

/// The end of a log. Of two logs, the one with the greater end is more up to date.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogEnd {
    /// The epoch of its last entry.
    pub epoch: u32,
    /// How many entries it has.
    pub length: u32,
}

/// A message between two machines.
#[derive(Clone, Debug, Payload)]
#[payload(fold = fold, flatten(request, handover), skip(call, entries, records, alive))]
#[allow(missing_docs, reason = "each variant describes its fields")]
pub enum Message {
    /// One attempt at a request. `call` is unique to the sender. A cache takes a read as a
    /// look-up, and a write as an invalidation.
    #[payload(label = request.operation.label())]
    Call { call: u64, request: Request },
    /// The answer to that attempt.
    Reply {
        call: u64,
        id: RequestId,
        answer: Answer,
    },
    /// Puts the value that request `id` has read into a cache.
    Fill {
        id: RequestId,
        key: u32,
        value: Value,
    },
    /// A health check.
    Probe,
    /// The answer to a health check.
    Healthy,
    /// The primary's log entries that follow `after`; without any, a heartbeat. A replica may take
    /// over once its log has `in_sync_at` entries.
    Replicate {
        epoch: u32,
        after: LogEnd,
        entries: Rc<[LogEntry]>,
        in_sync_at: u32,
    },
    /// The replica has the primary's first `length` entries.
    Replicated { epoch: u32, length: u32 },
    /// The replica needs the entries after the first `length`, or knows of a later epoch.
    Resend { epoch: u32, length: u32 },
    /// A replica whose log has this `end` asks to be the primary of `epoch`.
    Elect { epoch: u32, end: LogEnd },
    /// The sender will refuse earlier epochs. It is `in_sync` unless it may have forgotten writes.
    Vote { epoch: u32, in_sync: bool },
    /// A caller that has restarted asks who the primary is.
    FindPrimary,
    /// The sender is the primary. `alive` has a bit for each of its database's machines that may
    /// be read from.
    Primary { epoch: u32, alive: u64 },
    /// A shard asks for its keys, starting at `first`.
    Pull { handover: Handover, first: u32 },
    /// Every write to those keys.
    Keys {
        handover: Handover,
        first: u32,
        records: Rc<[Record]>,
    },
    /// A queue asks a peer to keep a copy of the message at this position.
    Mirror { position: u64, request: Request },
    /// The peer has that copy.
    Mirrored { position: u64 },
    /// The copies from `first` up to `below` are no longer needed. It is also a heartbeat.
    Consumed { first: u64, below: u64 },
}

/// Adds a message to the fingerprint as numbers, because formatting it as text would take most of a
/// run's time.
fn fold(message: &Message, into: &mut Fingerprint) {
    let (kind, first, second): (u64, u64, u64) = match message {
        Message::Call { request, .. } => {
            (request.operation as u64, request.id.0, request.key.into())
        }
        Message::Reply { id, answer, .. } => match answer.outcome {
            Outcome::Value(value) => (3, id.0, value.write.0),
            other => (4, id.0, other.failure().is_some().into()),
        },
        Message::Fill { id, value, .. } => (5, id.0, value.write.0),
        Message::Probe => (7, 0, 0),
        Message::Healthy => (8, 0, 0),
        Message::Replicate { after, entries, .. } => (9, after.length.into(), entries.len() as u64),
        &Message::Replicated { epoch, length } => (10, epoch.into(), length.into()),
        &Message::Resend { epoch, length } => (11, epoch.into(), length.into()),
        &Message::Elect { epoch, end } => (12, epoch.into(), end.length.into()),
        &Message::Vote { epoch, in_sync } => (13, epoch.into(), in_sync.into()),
        Message::FindPrimary => (14, 0, 0),
        Message::Mirror { position, request } => (18, request.id.0, *position),
        &Message::Mirrored { position } => (19, 0, position),
        &Message::Consumed { first, below } => (20, first, below),
        &Message::Primary { epoch, alive } => (15, epoch.into(), alive),
        Message::Pull { handover, .. } => (16, handover.below.into(), 0),
        Message::Keys {
            handover, records, ..
        } => (17, handover.below.into(), records.len() as u64),
    };
    into.word(first << 5 | kind);
    into.word(second);
}

impl Message {
    /// Whether this message carries the given request, its answer, or a copy of what it wrote.
    pub fn concerns(&self, request_id: RequestId) -> bool {
        let is_for_request = |record: &Record| record.request.id == request_id;
        match self {
            Self::Call { request, .. } => request.id == request_id,
            Self::Reply { id, .. } | Self::Fill { id, .. } => *id == request_id,
            Self::Replicate { entries, .. } => entries
                .iter()
                .filter_map(LogEntry::record)
                .any(is_for_request),
            Self::Keys { records, .. } => records.iter().any(is_for_request),
            _ => false,
        }
    }
}

impl LogEntry {
    /// The write that this entry holds, if any.
    pub fn record(&self) -> Option<&Record> {
        match &self.change {
            Change::Write(record) | Change::Import(record) => Some(record),
            _ => None,
        }
    }
}

impl Operation {
    /// "Read", "Write" or "Payment".
    pub fn label(self) -> &'static str {
        match self {
            Self::Read => "Read",
            Self::Write => "Write",
            Self::Payment => "Payment",
        }
    }
}

impl Request {
    /// Whether the request is a read.
    pub fn is_read(&self) -> bool {
        self.operation == Operation::Read
    }
}

impl Answer {
    /// A machine's own answer.
    pub fn new(outcome: Outcome, by: faultline_sim::NodeId) -> Self {
        Self {
            outcome,
            by,
            receipt: None,
        }
    }
}

impl Outcome {
    /// Why the call failed, if it did.
    pub fn failure(self) -> Option<Failure> {
        match self {
            Self::Failed(failure) => Some(failure),
            _ => None,
        }
    }
}

impl Failure {
    /// Whether this failure only redirects the caller to another machine.
    pub fn is_redirect(self) -> bool {
        matches!(self, Self::Behind | Self::Moved(_))
    }
}

impl Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.version {
            0 => f.write_str("the initial value"),
            _ => write!(f, "write {}", self.write),
        }
    }
}

impl Display for LogEnd {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.length.fmt(f)
    }
}

impl Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::TimedOut => "timed out",
            Self::Shed => "queue full",
            Self::Limited => "over the rate limit",
            Self::BreakerOpen | Self::CircuitOpen(_) => "breaker open",
            Self::CallLimit(_) => "too many calls at once",
            Self::PoolTimeout(_) => "no free connection",
            Self::Unavailable => "no healthy machine",
            Self::NotPrimary => "not the primary",
            Self::Behind => "replica behind",
            Self::Moved(_) => "on another shard",
        })
    }
}

impl Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.outcome {
            Outcome::Value(value) => value.fmt(f),
            Outcome::Done => f.write_str("done"),
            Outcome::Queued => f.write_str("queued"),
            Outcome::Miss => f.write_str("miss"),
            Outcome::Failed(failure) => failure.fmt(f),
        }
    }
}

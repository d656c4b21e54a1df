//! The recorder, which numbers and fingerprints events, and keeps entries if asked to.

use std::collections::VecDeque;
use std::rc::Rc;

use super::{Entry, Kind, Recording};
use crate::{EntryId, Fingerprint, NodeId, Payload, Time};

/// The id of the trace entry that caused an event, or 0 for none (ids start at 1). This is half the
/// size of an `Option<EntryId>`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cause(u64);

impl Cause {
    pub(crate) const NONE: Self = Self(0);

    fn entry(self) -> Option<EntryId> {
        (self != Self::NONE).then_some(EntryId(self.0))
    }
}

/// The result of recording an entry.
#[derive(Clone, Copy)]
pub(crate) struct Recorded {
    /// The cause to give to the entries that follow from this one.
    pub(crate) cause: Cause,
    /// Whether the caller must store the entry's payload.
    pub(crate) keep_payload: bool,
}

impl Recorded {
    /// The result when recording is off.
    pub(crate) const NOTHING: Self = Self {
        cause: Cause::NONE,
        keep_payload: false,
    };
}

/// An entry without its payload.
struct BareEntry {
    id: EntryId,
    cause: Cause,
    time: Time,
    node: Option<NodeId>,
    kind: Kind,
    has_payload: bool,
}

/// Records events at the level of detail that [`Recording`] selects.
///
/// The world stores the payloads of retained entries in the same order, because it knows their
/// types.
pub(crate) struct Recorder {
    recording: Recording,
    fingerprint: Fingerprint,
    next: u64,
    /// Entries with a smaller id are not kept, because the caller already has them.
    keep_from: u64,
    entries: VecDeque<BareEntry>,
    overflowed: u64,
    /// The number of stored payloads that the world must discard, oldest first, because their
    /// entries have been evicted.
    payloads_overflowed: usize,
}

/// A clone continues the numbering and the fingerprint; it holds no entries.
impl Clone for Recorder {
    fn clone(&self) -> Self {
        Self {
            recording: self.recording,
            fingerprint: self.fingerprint,
            next: self.next,
            keep_from: self.keep_from,
            entries: VecDeque::new(),
            overflowed: 0,
            payloads_overflowed: 0,
        }
    }
}

impl Recorder {
    pub(crate) fn new(recording: Recording) -> Self {
        Self {
            recording,
            fingerprint: Fingerprint::new(),
            next: 1,
            keep_from: 0,
            entries: VecDeque::new(),
            overflowed: 0,
            payloads_overflowed: 0,
        }
    }

    #[inline]
    pub(crate) fn is_on(&self) -> bool {
        self.recording != Recording::Off
    }

    pub(crate) fn recording(&self) -> Recording {
        self.recording
    }

    pub(crate) fn fingerprint(&self) -> u64 {
        self.fingerprint.value()
    }

    pub(crate) fn next_id(&self) -> EntryId {
        EntryId(self.next)
    }

    pub(crate) fn keep_from(&mut self, id: EntryId) {
        self.keep_from = id.0;
    }

    pub(crate) fn overflowed(&self) -> u64 {
        self.overflowed
    }

    /// Bytes allocated for entries, including unused capacity but not payloads.
    pub(crate) fn size_bytes(&self) -> usize {
        self.entries.capacity() * size_of::<BareEntry>()
    }

    /// Whether the next entry will be kept.
    pub(crate) fn keeps(&self) -> bool {
        matches!(self.recording, Recording::Full { limit } if limit > 0)
            && self.next >= self.keep_from
    }

    /// The number of oldest payloads to discard since the last call.
    pub(crate) fn take_payloads_overflowed(&mut self) -> usize {
        std::mem::take(&mut self.payloads_overflowed)
    }

    /// Moves the entries to the end of `into`. Each call of `payload` must take the oldest stored
    /// one.
    pub(crate) fn drain(
        &mut self,
        into: &mut Vec<Entry>,
        payload: &mut dyn FnMut() -> Option<Rc<dyn Payload>>,
    ) {
        into.extend(self.entries.drain(..).map(|bare| Entry {
            id: bare.id,
            cause: bare.cause.entry(),
            time: bare.time,
            node: bare.node,
            kind: bare.kind,
            payload: if bare.has_payload { payload() } else { None },
        }));
    }

    /// Records an event and hashes `payload` into the fingerprint. Deliveries and fired timers pass
    /// no payload, because it was hashed when the message was sent or the timer set. Not inlined,
    /// so that the callers' fast path with recording off stays small.
    #[inline(never)]
    pub(crate) fn record(
        &mut self,
        time: Time,
        cause: Cause,
        node: Option<NodeId>,
        kind: Kind,
        payload: Option<&dyn Payload>,
    ) -> Recorded {
        let keep = self.keeps();
        let id = EntryId(self.next);
        self.next += 1;
        let fingerprint = &mut self.fingerprint;
        let (tag, words) = fingerprint_parts(&kind);
        fingerprint.word(time.as_nanos());
        fingerprint.word(u64::from(tag) << 32 | u64::from(node.map_or(u32::MAX, |n| n.0)));
        fingerprint.word(words[0]);
        fingerprint.word(words[1]);
        fingerprint.word(cause.0);
        if let Some(payload) = payload {
            payload.fold(fingerprint);
        }
        if let Kind::Faulted { fault } = &kind {
            fault.fold(fingerprint);
        }
        let has_payload =
            payload.is_some() || matches!(kind, Kind::Delivered { .. } | Kind::TimerFired { .. });
        if keep {
            self.keep(BareEntry {
                id,
                cause,
                time,
                node,
                kind,
                has_payload,
            });
        }
        Recorded {
            cause: Cause(id.0),
            keep_payload: keep && has_payload,
        }
    }

    fn keep(&mut self, bare: BareEntry) {
        if let Recording::Full { limit } = self.recording
            && self.entries.len() >= limit
            && let Some(oldest) = self.entries.pop_front()
        {
            self.overflowed += 1;
            self.payloads_overflowed += usize::from(oldest.has_payload);
        }
        self.entries.push_back(bare);
    }
}

/// A kind's contribution to the fingerprint, apart from its payload: a tag and two words. Never
/// renumber the tags.
fn fingerprint_parts(kind: &Kind) -> (u8, [u64; 2]) {
    match kind {
        Kind::Started => (1, [0, 0]),
        Kind::Sent { id, to, arrives } => {
            let first = id.as_u64() ^ u64::from(to.0).rotate_left(48);
            (2, [first, arrives.map_or(u64::MAX, Time::as_nanos)])
        }
        Kind::Delivered { id, .. } => (3, [id.as_u64(), 0]),
        Kind::Dropped { id, why, .. } => (4, [id.as_u64(), *why as u64]),
        Kind::Duplicated {
            original, arrives, ..
        } => (5, [original.as_u64(), arrives.as_nanos()]),
        Kind::Delayed { id, arrives, .. } => (6, [id.as_u64(), arrives.as_nanos()]),
        Kind::TimerSet { id, due } => (7, [id.as_u64(), due.as_nanos()]),
        Kind::TimerCancelled { id } => (8, [id.as_u64(), 0]),
        Kind::TimerFired { id } => (9, [id.as_u64(), 0]),
        Kind::Commanded => (10, [0, 0]),
        Kind::Unheard => (11, [0, 0]),
        Kind::DiskWritten => (12, [0, 0]),
        Kind::Noted { .. } => (13, [0, 0]),
        Kind::Faulted { .. } => (14, [0, 0]),
    }
}

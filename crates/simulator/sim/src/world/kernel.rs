//! The kernel: the part of a world that is independent of the process type, including the sending
//! of messages.
//!
//! It is not generic, so it is compiled once however many systems there are.

use std::borrow::Cow;

use litemap::LiteMap;

use crate::clock::Clock;
use crate::counts::{Counts, Summary};
use crate::network::SendOutcome;
use crate::operations::Operations;
use crate::queue::{Key, Order, Queue, SLOTS_MAX, Subject};
use crate::slab::Slab;
use crate::timers::Timers;
use crate::trace::{Cause, DropReason, Kind, Recorded, Recorder, Recording};
use crate::world::Status;
use crate::world::fifo::Fifo;
use crate::world::losses::{Loss, Losses};
use crate::{EntryId, MessageId, Network, NodeId, Payload, Purpose, Span, Stream, Time};

/// The fraction of its journey at which a message that the network drops is shown as lost.
pub(super) const LOST_AT_FRACTION: f32 = 0.5;

/// The kernel's record of a node, which excludes the process's state and its disk.
#[derive(Clone)]
pub(crate) struct Host {
    pub(crate) status: Status,
    /// The trace's next entry when the node was added.
    pub(super) first_entry: EntryId,
    /// The number of restarts.
    pub(crate) incarnation: u32,
    /// The sequence number of the last message that the node sent.
    sent: u32,
    /// The number of the last copy that the network made of one of its messages.
    copies: u32,
    pub(crate) random: Stream,
    /// The events that are waiting for the node to resume, in order.
    pub(super) held: Vec<Order>,
    /// The start of the current pause, if the node is paused.
    pub(super) paused_at: Time,
    /// The total length of its completed pauses.
    pub(super) paused_for: Span,
}

/// A message in flight. Its payload is in the same slot of `Core::messages`.
#[derive(Clone)]
pub(crate) struct Packet {
    /// Identifies the message's live queue entry. Any other entry for its slot is stale.
    pub(crate) order: Order,
    pub(crate) id: MessageId,
    pub(crate) to: NodeId,
    pub(crate) sent: Time,
    pub(crate) arrives: Time,
    pub(crate) cause: Cause,
}

/// The result of sending a message.
pub(crate) struct Posted {
    pub(crate) id: MessageId,
    /// Whether the caller must store the payload for the trace entry.
    pub(crate) keep_payload: bool,
    /// The slot for the payload; `None` if the message was lost at once.
    pub(crate) slot: Option<u32>,
    /// The slot for a second copy of the payload, if the network duplicated the message.
    pub(crate) copy: Option<u32>,
}

/// The part of a world that is independent of the protocol: time, network, counters and trace.
///
/// It is not generic, so code that reads it is compiled only once.
#[derive(Clone)]
pub struct Kernel {
    pub(crate) now: Time,
    sequence: u64,
    pub(crate) events: u64,
    pub(crate) seed: u64,
    pub(crate) queue: Queue,
    pub(crate) packets: Slab<Packet>,
    pub(crate) timers: Timers,
    /// The target node of each command that is waiting for a paused node, or was queued when that
    /// node resumed.
    pub(super) waiting: Slab<NodeId>,
    pub(crate) hosts: Vec<Host>,
    /// The clocks of nodes that have had a clock fault.
    pub(super) clocks: LiteMap<NodeId, Clock>,
    /// How far wall clocks are ahead, in nanoseconds.
    pub(super) clock_offsets: LiteMap<NodeId, i64>,
    /// The messages that a fault is holding, each with the time at which the hold began.
    pub(super) held_back: Vec<(MessageId, Time)>,
    /// None unless the order of FIFO links is enforced.
    pub(super) fifo: Option<Fifo>,
    /// The number of nodes that are down or paused. While it is 0, events skip the status check.
    pub(super) stopped: u32,
    pub(crate) network: Network,
    pub(crate) counts: Counts,
    pub(crate) counters: LiteMap<Cow<'static, str>, u64>,
    pub(crate) samples: LiteMap<Cow<'static, str>, Summary>,
    pub(crate) losses: Losses,
    pub(crate) operations: Operations,
    pub(crate) trace: Recorder,
    /// The trace entry of the event being handled.
    pub(crate) cause: Cause,
}

impl Kernel {
    pub(crate) fn new(network: Network, seed: u64, recording: Recording) -> Self {
        Self {
            now: Time::ZERO,
            sequence: 0,
            events: 0,
            seed,
            queue: Queue::default(),
            packets: Slab::new(),
            timers: Timers::new(),
            waiting: Slab::new(),
            hosts: Vec::new(),
            clocks: LiteMap::new(),
            clock_offsets: LiteMap::new(),
            held_back: Vec::new(),
            fifo: None,
            stopped: 0,
            network,
            counts: Counts::default(),
            counters: LiteMap::new(),
            samples: LiteMap::new(),
            losses: Losses::default(),
            operations: Operations::default(),
            trace: Recorder::new(recording),
            cause: Cause::NONE,
        }
    }

    /// Adds the record for a new node.
    pub(crate) fn add_host(&mut self) -> NodeId {
        let id = NodeId(self.hosts.len() as u32);
        self.hosts.push(Host {
            status: Status::Up,
            first_entry: self.next_entry(),
            incarnation: 0,
            sent: 0,
            copies: 0,
            random: Stream::derive(self.seed, Purpose::Node, u64::from(id.0)),
            held: Vec::new(),
            paused_at: Time::ZERO,
            paused_for: Span::ZERO,
        });
        id
    }

    pub(crate) fn set_status(&mut self, node: NodeId, status: Status) {
        let host = &mut self.hosts[node.index()];
        let before = std::mem::replace(&mut host.status, status);
        if before == Status::Paused {
            host.paused_for += self.now.since(host.paused_at);
        }
        if status == Status::Paused {
            host.paused_at = self.now;
        }
        self.stopped += u32::from(status != Status::Up);
        self.stopped -= u32::from(before != Status::Up);
    }

    #[inline]
    pub(crate) fn next_sequence(&mut self) -> u64 {
        self.sequence += 1;
        self.sequence
    }

    /// Records an entry caused by the event being handled.
    pub(crate) fn record(
        &mut self,
        node: Option<NodeId>,
        kind: Kind,
        payload: Option<&dyn Payload>,
    ) -> Recorded {
        if !self.trace.is_on() {
            return Recorded::NOTHING;
        }
        self.trace.record(self.now, self.cause, node, kind, payload)
    }

    /// Records the event about to be handled, and makes it the cause of the entries that follow.
    pub(crate) fn begin(
        &mut self,
        node: NodeId,
        kind: Kind,
        payload: Option<&dyn Payload>,
    ) -> Recorded {
        let recorded = self.record(Some(node), kind, payload);
        self.cause = recorded.cause;
        recorded
    }

    /// Sends a message. The caller stores its payload.
    #[inline]
    pub(crate) fn post(
        &mut self,
        from: NodeId,
        to: NodeId,
        message: &dyn Payload,
        latency: Option<Span>,
    ) -> Posted {
        let host = &mut self.hosts[from.index()];
        host.sent = MessageId::next_number(host.sent);
        let id = MessageId {
            from,
            number: host.sent,
        };
        self.counts.sent += 1;
        if !self.network.is_plain() || to.index() >= self.hosts.len() {
            return self.post_slow_path(id, to, message, latency);
        }
        let latency = match latency {
            Some(latency) => latency,
            None => self.network.plain_latency(self.seed, id),
        };
        let at = self.now + latency;
        let recorded = self.record_sent(id, to, Some(at), message);
        Posted {
            id,
            keep_payload: recorded.keep_payload,
            slot: self.schedule(id, to, at, recorded.cause),
            copy: None,
        }
    }

    #[inline(never)]
    fn post_slow_path(
        &mut self,
        id: MessageId,
        to: NodeId,
        message: &dyn Payload,
        latency: Option<Span>,
    ) -> Posted {
        let why = if to.index() < self.hosts.len() {
            let label = || message.label();
            let seed = self.seed;
            let now = self.now;
            match self
                .network
                .send_outcome(seed, now, id, to, &label, latency)
            {
                SendOutcome::Arrives { at, copy_at } => {
                    let recorded = self.record_sent(id, to, Some(at), message);
                    let slot = self.schedule(id, to, at, recorded.cause);
                    self.keep_order(slot, None);
                    let copy = copy_at.and_then(|at| self.duplicate(id, to, at, recorded.cause));
                    return Posted {
                        id,
                        keep_payload: recorded.keep_payload,
                        slot,
                        copy,
                    };
                }
                SendOutcome::Cut => DropReason::Partition,
                SendOutcome::DroppedByRule => DropReason::Rule,
                SendOutcome::Lost => DropReason::Loss,
            }
        } else {
            DropReason::NoSuchNode
        };
        let recorded = self.record_sent(id, to, None, message);
        self.record_drop(id, to, (id.from, LOST_AT_FRACTION), recorded.cause, why);
        Posted {
            id,
            keep_payload: recorded.keep_payload,
            slot: None,
            copy: None,
        }
    }

    #[inline]
    fn record_sent(
        &mut self,
        id: MessageId,
        to: NodeId,
        arrives: Option<Time>,
        message: &dyn Payload,
    ) -> Recorded {
        if !self.trace.is_on() {
            return Recorded::NOTHING;
        }
        self.record(Some(id.from), Kind::Sent { id, to, arrives }, Some(message))
    }

    /// Counts a loss and records it at `node`. `way` is the fraction of the journey completed, and
    /// `cause` is the entry of the send.
    pub(crate) fn record_drop(
        &mut self,
        id: MessageId,
        to: NodeId,
        (node, way): (NodeId, f32),
        cause: Cause,
        why: DropReason,
    ) {
        self.counts.dropped += 1;
        let at = self.now;
        self.losses.push(Loss { id, to, at, way });
        let current_cause = std::mem::replace(&mut self.cause, cause);
        self.record(Some(node), Kind::Dropped { id, to, why }, None);
        self.cause = current_cause;
    }

    /// Makes a copy of a message, with an id and a slot of its own.
    pub(crate) fn duplicate(
        &mut self,
        original: MessageId,
        to: NodeId,
        at: Time,
        cause: Cause,
    ) -> Option<u32> {
        let host = &mut self.hosts[original.from.index()];
        host.copies = MessageId::next_number(host.copies);
        let id = MessageId {
            from: original.from,
            number: MessageId::COPIES_ABOVE + host.copies,
        };
        self.counts.duplicated += 1;
        let current_cause = std::mem::replace(&mut self.cause, cause);
        let kind = Kind::Duplicated {
            id,
            original,
            to,
            arrives: at,
        };
        let recorded = self.record(Some(id.from), kind, None);
        self.cause = current_cause;
        let slot = self.schedule(id, to, at, recorded.cause);
        self.keep_order(slot, None);
        slot
    }

    /// Queues a message for delivery; `None` if too many are in flight.
    #[inline(always)]
    fn schedule(&mut self, id: MessageId, to: NodeId, at: Time, cause: Cause) -> Option<u32> {
        let slot = self.packets.next_slot();
        if slot >= SLOTS_MAX {
            self.record_drop(id, to, (id.from, 0.0), cause, DropReason::Overflow);
            return None;
        }
        let order = Order::new(self.next_sequence(), Subject::Message, slot);
        self.packets.insert(Packet {
            order,
            id,
            to,
            sent: self.now,
            arrives: at,
            cause,
        });
        self.queue.push(Key { time: at, order });
        Some(slot)
    }

    /// The approximate heap size of a clone in bytes.
    pub(crate) fn size_bytes(&self) -> usize {
        self.hosts.capacity() * size_of::<Host>()
            + self.queue.size_bytes()
            + self.packets.size_bytes()
            + self.timers.size_bytes()
            + self.network.size_bytes()
            + self.losses.size_bytes()
            + self.operations.size_bytes()
    }
}

//! Faults of single messages: dropping them, holding them back and reordering them.
//!
//! Some bugs need several particular messages to go astray while all the others arrive, which
//! uniform loss almost never brings about. The adversary therefore follows one pattern for a whole
//! run, and releases what it holds just when an old message could be mistaken for a new one. Like
//! the nemesis, it knows no protocol.

use std::collections::BTreeSet;
use std::ops::Range;

use faultline_runtime::Lab;
use faultline_runtime::commands::{Names, fault_text};
use faultline_sim::{
    Entry, EntryId, Fault, FaultKind, Fingerprint, Kind, MessageAction, MessageId, NodeId, Purpose,
    Span, Stream, Time,
};

use super::random::FAULTS_MAX;

const MILLISECOND_NS: u64 = 1_000_000;
/// The shares of all messages that [`Pattern::Scattered`] may disturb.
const SCATTERED_SHARES: [f64; 3] = [0.05, 0.15, 0.3];
/// After this many consecutive messages without a broadcast, a quorum pattern is abandoned.
const UNICASTS_MAX: u32 = 12;

/// Whether a kind of fault can happen to a single message.
pub fn applies(kind: &FaultKind) -> bool {
    matches!(
        kind,
        FaultKind::Loss | FaultKind::Latency | FaultKind::Duplicate
    )
}

/// Which messages are disturbed.
#[derive(Clone, Copy)]
enum Pattern {
    /// A random minority of every broadcast, so that every quorum is as small as it can be.
    BareQuorums,
    /// A minority of every broadcast, which rotates whenever a type of broadcast is repeated, so
    /// that successive quorums overlap as little as possible. The number is the minority's current
    /// offset.
    RotatingQuorums(usize),
    /// Some types of message to and from one node. With `None`, that is the first node to send
    /// anything.
    Around(Option<NodeId>),
    /// This share of all messages.
    Scattered(f64),
}

/// The way in which a chosen message is disturbed.
#[derive(Clone, Copy, PartialEq)]
enum Disturbance {
    Dropped,
    /// It arrives at a random time.
    Delayed,
    /// It is held back until it is stale.
    Held,
    /// It arrives on time, and once more when it is stale.
    Repeated,
}

/// A message that has just been sent.
#[derive(Clone, Copy)]
struct Message {
    entry: EntryId,
    id: MessageId,
    to: NodeId,
    sent: Time,
    arrives: Time,
    /// A hash of the message's type.
    class: u64,
    /// If it is a reply to the sender of a request, that request's class.
    request_class: Option<u64>,
}

impl Message {
    /// Whether `entry` makes this message stale. A reply is stale once its receiver sends the
    /// request again. Any other message is stale once a later one of the same class reaches its
    /// receiver.
    fn is_made_stale_by(&self, entry: &Entry) -> bool {
        entry.node == Some(self.to)
            && match (&entry.kind, self.request_class) {
                (Kind::Sent { .. }, Some(request)) => class(entry) == request,
                (Kind::Delivered { .. }, None) => {
                    entry.cause > Some(self.entry) && class(entry) == self.class
                }
                _ => false,
            }
    }

    /// The fault that makes this message arrive in the millisecond after `time`.
    fn delayed_past(&self, time: Time) -> Fault {
        let millis = time.since(self.arrives).as_nanos() / MILLISECOND_NS + 1;
        self.fault(MessageAction::Delay(Span::from_millis(millis)))
    }

    fn fault(&self, action: MessageAction) -> Fault {
        Fault::Message {
            id: self.id,
            action,
        }
    }
}

/// Watches a run, and decides which messages to disturb, and how.
pub struct Adversary<'a> {
    seed: u64,
    kinds: &'a [FaultKind],
    /// Only messages to or from these nodes are disturbed.
    targets: &'a [NodeId],
    /// The period in which it is active. Every message that it holds back arrives by the end.
    window: Range<Time>,
    pattern: Pattern,
    random: Stream,
    /// The classes of the broadcasts so far.
    broadcasts: BTreeSet<u64>,
    /// How many messages have been sent since the last broadcast.
    unicasts: u32,
    /// The messages that it holds, each with the id of the command that delays it.
    held: Vec<(u64, Message)>,
    /// The faults inserted so far, each with its command's ID. Faults at the same time are in the
    /// timeline's order.
    placed: Vec<(u64, Time, Fault)>,
}

impl<'a> Adversary<'a> {
    pub fn new(
        seed: u64,
        kinds: &'a [FaultKind],
        targets: &'a [NodeId],
        mut window: Range<Time>,
    ) -> Self {
        let mut random = Stream::derive(seed, Purpose::Chaos, 0);
        // Sometimes start the window late. A busy run uses up its budget of faults quickly, so its
        // later part would otherwise go untested.
        if random.chance(0.2) {
            let latest = window.end.since(window.start).scaled(0.8);
            window.start += random.span(Span::ZERO, latest);
        }
        let pattern = match random.index(10) {
            0 => Pattern::BareQuorums,
            1..4 => Pattern::RotatingQuorums(random.index(targets.len().max(1))),
            4..7 => Pattern::Around(None),
            7 => Pattern::Around(targets.get(random.index(targets.len().max(1))).copied()),
            _ => Pattern::Scattered(SCATTERED_SHARES[random.index(SCATTERED_SHARES.len())]),
        };
        Self {
            seed,
            kinds,
            targets,
            window,
            pattern,
            random,
            broadcasts: BTreeSet::new(),
            unicasts: 0,
            held: Vec::new(),
            placed: Vec::new(),
        }
    }

    /// Runs `lab` until the window or a budget ends, and returns the faults that were inserted.
    pub fn run(mut self, lab: &mut Lab, events_max: u64) -> Vec<(Time, Fault)> {
        while let Some(next) = lab.next_time().filter(|next| *next < self.window.end)
            && (self.placed.len() < FAULTS_MAX || !self.held.is_empty())
            && lab.events() < events_max
        {
            let first = lab.last_entry() + 1;
            if !lab.seek(next, events_max).reached || next < self.window.start {
                continue;
            }
            let entries: Vec<Entry> = lab.entries(first, usize::MAX).cloned().collect();
            self.release(lab, &entries);
            let mut sent = sent_messages(&entries);
            sent.retain(|message| {
                let is_target = |node| self.targets.contains(node);
                message.arrives < self.window.end
                    && (is_target(&message.id.from) || is_target(&message.to))
            });
            for broadcast in sent.chunk_by(|a, b| (a.id.from, a.class) == (b.id.from, b.class)) {
                for (message, disturbance) in self.choose(broadcast) {
                    self.disturb(lab, message, disturbance);
                }
            }
        }
        let placed = self.placed.into_iter();
        placed.map(|(_, at, fault)| (at, fault)).collect()
    }

    /// Chooses which messages to disturb, and how, among those of one type that a node has sent at
    /// once.
    fn choose(&mut self, broadcast: &[Message]) -> Vec<(Message, Disturbance)> {
        let first = broadcast[0];
        let mut victims = broadcast.to_vec();
        // Seed this stream from the message class, so that it makes the same choices for all
        // messages of one type.
        let class_random = &mut Stream::derive(self.seed, Purpose::Chaos, first.class);
        match &mut self.pattern {
            Pattern::BareQuorums => {
                self.random.shuffle(&mut victims);
                victims.truncate(broadcast.len() / 2);
            }
            Pattern::RotatingQuorums(start) => {
                let minority = broadcast.len() / 2;
                if !self.broadcasts.insert(first.class) {
                    *start += minority;
                }
                victims.rotate_left(*start % broadcast.len());
                victims.truncate(minority);
            }
            Pattern::Around(node) => {
                let node = *node.get_or_insert(first.id.from);
                // Choose broadcasts less often, because a protocol mostly makes no progress without
                // them.
                let is_chosen = class_random.chance(if broadcast.len() > 1 { 0.15 } else { 0.7 });
                victims
                    .retain(|message| is_chosen && (message.id.from == node || message.to == node));
            }
            Pattern::Scattered(share) => victims.retain(|_| self.random.chance(*share)),
        }
        // A protocol without broadcasts has no quorums to aim at.
        let targets_quorums = matches!(
            self.pattern,
            Pattern::BareQuorums | Pattern::RotatingQuorums(_)
        );
        self.unicasts = if broadcast.len() == 1 {
            self.unicasts + 1
        } else {
            0
        };
        if targets_quorums && self.unicasts > UNICASTS_MAX {
            self.pattern = Pattern::Scattered(SCATTERED_SHARES[1]);
        }
        let disturbance = match self.pattern {
            Pattern::Scattered(_) => random_disturbance(self.kinds, &mut self.random),
            _ => random_disturbance(self.kinds, class_random),
        };
        let victims = victims.into_iter();
        victims
            .filter_map(|message| Some((message, disturbance?)))
            .collect()
    }

    fn disturb(&mut self, lab: &mut Lab, message: Message, disturbance: Disturbance) {
        if self.placed.len() >= FAULTS_MAX {
            return;
        }
        match disturbance {
            Disturbance::Dropped => _ = self.place(lab, message.fault(MessageAction::Drop)),
            Disturbance::Delayed => {
                let time_left = self.window.end.since(message.arrives);
                let longest = time_left.scaled(self.random.unit());
                let arrival = message.arrives + self.random.span(Span::ZERO, longest);
                self.place(lab, message.delayed_past(arrival));
            }
            Disturbance::Held => self.hold(lab, message),
            Disturbance::Repeated => {
                // Duplicate only messages between servers, because a test's clients and services
                // would treat each duplicate as a new operation.
                let servers = lab.fault_targets();
                if servers.contains(&message.id.from) && servers.contains(&message.to) {
                    self.place(lab, message.fault(MessageAction::Duplicate));
                    if self.kinds.contains(&FaultKind::Latency) {
                        self.hold(lab, message);
                    }
                }
            }
        }
    }

    fn hold(&mut self, lab: &mut Lab, message: Message) {
        let command = self.place(lab, message.delayed_past(self.window.end));
        self.held.extend(command.map(|id| (id, message)));
    }

    /// Delivers the held messages that have just become stale, by shortening their delays. They
    /// have not arrived yet, so no node's past changes, and a program's recorded results stay
    /// valid.
    fn release(&mut self, lab: &mut Lab, entries: &[Entry]) {
        let is_stale = |(_, message): &mut (u64, Message)| {
            entries.iter().any(|entry| message.is_made_stale_by(entry))
        };
        for (command, message) in self.held.extract_if(.., is_stale) {
            let fault = message.delayed_past(lab.now());
            let text = fault_text(&fault, Names(&lab.node_names()));
            if lab.edit(command, message.sent, &text).is_ok() {
                self.placed.retain(|(id, ..)| *id != command);
                self.placed.push((command, message.sent, fault));
            }
        }
    }

    fn place(&mut self, lab: &mut Lab, fault: Fault) -> Option<u64> {
        let now = lab.now();
        let text = fault_text(&fault, Names(&lab.node_names()));
        let command = lab.insert(now, &text).ok()?;
        self.placed.push((command, now, fault));
        Some(command)
    }
}

/// Picks a random disturbance that these kinds of fault allow. `Held` is the likeliest, because no
/// other search strategy holds messages back.
fn random_disturbance(kinds: &[FaultKind], random: &mut Stream) -> Option<Disturbance> {
    if kinds.contains(&FaultKind::Latency) && random.chance(0.65) {
        return Some(Disturbance::Held);
    }
    let disturbances = kinds.iter().filter_map(|kind| match kind {
        FaultKind::Loss => Some(Disturbance::Dropped),
        FaultKind::Latency => Some(Disturbance::Delayed),
        FaultKind::Duplicate => Some(Disturbance::Repeated),
        _ => None,
    });
    let disturbances: Vec<Disturbance> = disturbances.collect();
    disturbances
        .get(random.index(disturbances.len().max(1)))
        .copied()
}

/// The messages that the entries of one instant have put in flight.
fn sent_messages(entries: &[Entry]) -> Vec<Message> {
    let message = |entry: &Entry| {
        let Kind::Sent { id, to, arrives } = entry.kind else {
            return None;
        };
        let is_request = |other: &&Entry| {
            Some(other.id) == entry.cause
                && matches!(other.kind, Kind::Delivered { from, .. } if from == to)
        };
        // A message that is part of a broadcast does not count as a reply, even if it goes to the
        // node whose request prompted the broadcast.
        let is_sibling = |other: &Entry| {
            other.id != entry.id
                && other.cause == entry.cause
                && matches!(other.kind, Kind::Sent { .. })
                && class(other) == class(entry)
        };
        let request = entries.iter().find(is_request);
        Some(Message {
            entry: entry.id,
            id,
            to,
            sent: entry.time,
            arrives: arrives.filter(|arrives| *arrives > entry.time)?,
            class: class(entry),
            request_class: request
                .filter(|_| !entries.iter().any(is_sibling))
                .map(class),
        })
    };
    entries.iter().filter_map(message).collect()
}

/// A hash of the type of an entry's message.
fn class(entry: &Entry) -> u64 {
    let mut class = Fingerprint::new();
    if let Some(payload) = &entry.payload {
        class.text(payload.label().split(' ').next().unwrap_or_default());
    }
    class.value()
}

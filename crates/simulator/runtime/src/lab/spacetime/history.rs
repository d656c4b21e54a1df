//! An index of a run's trace: messages with their outcomes, faults, and nodes' local events.
//!
//! Everything is in trace order, so discarding from a given time on truncates each list. Changes to
//! older messages are journalled, so that they can be undone.

use std::collections::VecDeque;

use faultline_sim::{Entry, EntryId, Kind, MessageId, NodeId, Time};
use faultline_view::{Label, MessageFate, OTHERS};
use litemap::LiteMap;

use super::records::{Carried, Change, FaultRecord, Local, LocalKind, MessageRecord, lost};
use crate::commands::{Names, fault_text};

/// How many of the latest distinct timestamps are kept.
const MOMENTS_MAX: usize = 1 << 16;
/// How many messages are kept. Local events and commands each have the same limit.
const MESSAGES_MAX: usize = 1 << 17;
/// The minimum ranks of the sparse indexes, which sample about one message in 16, 64 and 256.
const SPARSE_RANKS: [u32; 3] = [4, 6, 8];

/// The retained part of a run's trace, indexed for drawing.
#[derive(Clone, Debug)]
pub struct History {
    names: Vec<Label>,
    lanes: LiteMap<Label, u32>,
    /// When each node started, indexed by lane. A lane is a node's row, numbered by its ID.
    since: Vec<Time>,
    next_id: u64,
    /// The time up to which the trace has been read.
    known: Time,
    /// The history is complete from this time on.
    kept_from: Time,
    /// All faults from this time on are known from the trace.
    traced_from: Time,
    /// Each distinct timestamp, with the ID of its first entry.
    moments: VecDeque<(Time, u64)>,
    messages: VecDeque<MessageRecord>,
    /// The sequence number of the first retained message.
    first: u64,
    /// For each rank in [`SPARSE_RANKS`], the sequence numbers of the messages of at least that
    /// rank.
    sparse: [VecDeque<u64>; SPARSE_RANKS.len()],
    journal: VecDeque<Change>,
    /// An index per node, so that a diagram of ten nodes among a thousand reads only those ten.
    by_lane: Vec<Lane>,
    /// The lane of each local event, in trace order.
    locals: VecDeque<u32>,
    /// The commands that were given to nodes.
    node_commands: VecDeque<Local>,
    faults: Vec<FaultRecord>,
    /// The longest time that any message has been in flight.
    longest_ns: u64,
}

/// One node's index.
#[derive(Clone, Debug, Default)]
struct Lane {
    /// The sequence numbers of the messages from or to this node.
    messages: VecDeque<u64>,
    /// Its local events.
    locals: VecDeque<Local>,
}

impl Default for History {
    fn default() -> Self {
        Self {
            names: Vec::new(),
            lanes: LiteMap::new(),
            since: Vec::new(),
            next_id: 1,
            known: Time::ZERO,
            kept_from: Time::ZERO,
            traced_from: Time::ZERO,
            moments: VecDeque::new(),
            messages: VecDeque::new(),
            first: 0,
            sparse: Default::default(),
            journal: VecDeque::new(),
            by_lane: Vec::new(),
            locals: VecDeque::new(),
            node_commands: VecDeque::new(),
            faults: Vec::new(),
            longest_ns: 0,
        }
    }
}

impl History {
    pub fn next_id(&self) -> u64 {
        self.next_id
    }

    pub fn known(&self) -> Time {
        self.known
    }

    pub fn kept_from(&self) -> Time {
        self.kept_from
    }

    pub fn traced_from(&self) -> Time {
        self.traced_from
    }

    pub fn names(&self) -> Names<'_> {
        Names(&self.names)
    }

    pub fn since(&self, lane: u32) -> Time {
        self.since.get(lane as usize).copied().unwrap_or_default()
    }

    pub fn lane(&self, name: &str) -> Option<u32> {
        self.lanes.get(name).copied()
    }

    pub fn faults(&self) -> &[FaultRecord] {
        &self.faults
    }

    pub fn clear(&mut self) {
        *self = Self::default();
    }

    /// Records that the trace has been read up to `time`.
    pub fn know_until(&mut self, time: Time) {
        self.known = self.known.max(time);
    }

    /// The messages in flight at any time in a window, in the order in which they were sent.
    pub fn messages(&self, from: Time, to: Time) -> impl Iterator<Item = &MessageRecord> {
        let earliest = Time(from.0.saturating_sub(self.longest_ns));
        let (start, end) = (self.sent_before(earliest), self.sent_until(to));
        let all = self.messages.range(start..end.max(start));
        all.filter(move |message| self.is_in_flight(message, from))
    }

    /// A sample of the messages in flight in a window, from the sparsest index that should still
    /// give more than `enough`, or else all of them. Only the sampled messages are read.
    pub fn sample_messages(&self, from: Time, to: Time, enough: usize) -> Vec<&MessageRecord> {
        let all = self.count(from, to);
        for (min_rank, numbers) in SPARSE_RANKS.iter().zip(&self.sparse).rev() {
            if all >> min_rank <= enough {
                continue;
            }
            let found = self.in_window(numbers, from, to);
            let found = found.filter_map(|number| self.by_number(*number));
            return found
                .filter(|message| self.is_in_flight(message, from))
                .collect();
        }
        self.messages(from, to).collect()
    }

    /// The messages from or to these lanes that are in flight in a window, in the order in which
    /// they were sent.
    pub fn messages_of(&self, lanes: &[u32], from: Time, to: Time) -> Vec<&MessageRecord> {
        if lanes.len() >= self.names.len() {
            return self.messages(from, to).collect();
        }
        let lanes = lanes
            .iter()
            .filter_map(|lane| self.by_lane.get(*lane as usize));
        let mut found: Vec<u64> = lanes
            .flat_map(|lane| self.in_window(&lane.messages, from, to))
            .copied()
            .collect();
        found.sort_unstable();
        found.dedup();
        let found = found
            .into_iter()
            .filter_map(|number| self.by_number(number));
        found
            .filter(|message| self.is_in_flight(message, from))
            .collect()
    }

    /// Narrows a list of sequence numbers to the messages that may be in flight in a window.
    fn in_window<'n>(
        &self,
        numbers: &'n VecDeque<u64>,
        from: Time,
        to: Time,
    ) -> impl Iterator<Item = &'n u64> + use<'n> {
        let earliest = Time(from.0.saturating_sub(self.longest_ns));
        let sent = |number: &u64| {
            self.by_number(*number)
                .map_or(Time::ZERO, |message| message.sent)
        };
        let start = numbers.partition_point(|number| sent(number) < earliest);
        let end = numbers.partition_point(|number| sent(number) <= to);
        numbers.range(start..end.max(start))
    }

    /// How many messages were sent in a window.
    pub fn count(&self, from: Time, to: Time) -> usize {
        self.sent_until(to).saturating_sub(self.sent_before(from))
    }

    fn sent_before(&self, time: Time) -> usize {
        self.messages.partition_point(|message| message.sent < time)
    }

    fn sent_until(&self, time: Time) -> usize {
        self.messages
            .partition_point(|message| message.sent <= time)
    }

    /// Whether a message has not yet been delivered or dropped before a time.
    fn is_in_flight(&self, message: &MessageRecord, at: Time) -> bool {
        match message.fate {
            // It may be waiting for a paused node.
            MessageFate::InFlight => message.end().max(self.known) >= at,
            _ => message.end() >= at,
        }
    }

    fn by_number(&self, number: u64) -> Option<&MessageRecord> {
        let index = number.checked_sub(self.first)?;
        self.messages.get(usize::try_from(index).ok()?)
    }

    /// Looks up a message by its displayed ID.
    pub fn message(&self, id: &str) -> Option<&MessageRecord> {
        let id = self.names().read_message(id).ok()?;
        self.messages.iter().rev().find(|message| message.id == id)
    }

    /// The time of a trace entry, if it is within the retained history.
    pub fn when(&self, entry: u64) -> Option<Time> {
        let after = self.moments.partition_point(|moment| moment.1 <= entry);
        let moment = self.moments.get(after.checked_sub(1)?)?;
        (entry < self.next_id).then_some(moment.0)
    }

    /// The commands that were given to nodes in a window.
    pub fn node_commands(&self, from: Time, to: Time) -> impl Iterator<Item = &Local> {
        let start = self.node_commands.partition_point(|local| local.at < from);
        let end = self.node_commands.partition_point(|local| local.at <= to);
        self.node_commands.range(start..end.max(start))
    }

    /// A node's local events in a window, grouped into intervals of `interval_ns`. For each
    /// non-empty interval, returns its first event, the one that labels it (the first note, if any)
    /// and its last, with the number of events. The events in between are not visited.
    pub fn locals(
        &self,
        lane: u32,
        (from, to): (Time, Time),
        interval_ns: u64,
    ) -> impl Iterator<Item = ([&Local; 3], usize)> {
        let locals = self.by_lane.get(lane as usize).map(|lane| &lane.locals);
        let before = move |time: Time| {
            locals.map_or(0, |locals| locals.partition_point(|local| local.at < time))
        };
        let mut next = before(from);
        core::iter::from_fn(move || {
            let locals = locals?;
            let first = locals.get(next).filter(|local| local.at <= to)?;
            let interval = first.at.as_nanos() / interval_ns;
            let end = (interval + 1).saturating_mul(interval_ns);
            let end = Time(end.min(to.as_nanos().saturating_add(1)));
            let start = next;
            next = before(end).max(start + 1);
            let last = locals.get(next - 1)?;
            let notes_before = first.notes - u32::from(first.is_note());
            let representative = if last.notes > notes_before {
                locals.get(locals.partition_point(|local| local.notes <= notes_before))?
            } else {
                first
            };
            Some(([first, representative, last], next - start))
        })
    }

    /// Records the names of new nodes. Nodes are only ever added at the end.
    pub fn learn_names(&mut self, names: &[Label]) {
        for name in names.iter().skip(self.names.len()) {
            self.lanes.insert(name.clone(), self.names.len() as u32);
            self.names.push(name.clone());
            self.by_lane.push(Lane::default());
            self.since.push(Time::ZERO);
        }
    }

    /// Adds the next trace entry.
    pub fn take(&mut self, entry: &Entry) {
        if entry.id.0 != self.next_id {
            // There is a gap in the trace, so the history starts again here.
            let names = core::mem::take(&mut self.names);
            self.clear();
            self.learn_names(&names);
            self.kept_from = entry.time;
            self.traced_from = entry.time;
        }
        self.next_id = entry.id.0 + 1;
        self.known = self.known.max(entry.time);
        if self.moments.back().is_none_or(|last| last.0 != entry.time) {
            self.moments.push_back((entry.time, entry.id.0));
        }
        let carries = || Carried(entry.payload.clone());
        match &entry.kind {
            Kind::Started => {
                let lane = entry.node.map(NodeId::index);
                if let Some(since) = lane.and_then(|lane| self.since.get_mut(lane)) {
                    *since = entry.time;
                }
            }
            Kind::Sent { id, to, arrives } => {
                let new_record = self.new_record(entry, *id, *to, *arrives);
                self.push(new_record);
            }
            Kind::Duplicated {
                id,
                original,
                to,
                arrives,
            } => {
                let mut copy = self.new_record(entry, *id, *to, Some(*arrives));
                copy.original = Some(*original);
                // A duplicate was made by a fault if its entry comes directly after that fault's
                // entry.
                let fault = self.faults.last();
                copy.by_fault = fault.is_some_and(|fault| fault.entry + 1 == entry.id.0);
                if copy.carries.0.is_none() {
                    let copied = entry.cause.and_then(|cause| self.by_entry(cause));
                    copy.carries = copied
                        .map(|message| message.carries.clone())
                        .unwrap_or_default();
                }
                self.push(copy);
            }
            Kind::Delivered { id, .. } => self.change(entry, *id, |message| {
                message.fate = MessageFate::Delivered {
                    at_ns: entry.time.as_nanos(),
                };
            }),
            Kind::Dropped { id, to, why } => self.change(entry, *id, |message| {
                message.fate = lost(entry.time, *why, entry.node == Some(*to));
            }),
            Kind::Delayed { id, arrives, .. } => self.change(entry, *id, |message| {
                message.planned = message.planned.or(message.arrives);
                message.arrives = Some(*arrives);
            }),
            Kind::TimerFired { .. } => self.local(entry, LocalKind::Timer, carries()),
            Kind::Noted { text } => {
                let note = LocalKind::Note(text.as_str().into());
                self.local(entry, note, Carried::default());
            }
            Kind::DiskWritten => self.local(entry, LocalKind::Disk, Carried::default()),
            Kind::Commanded | Kind::Unheard => self.node_commands.push_back(Local {
                entry: entry.id.0,
                at: entry.time,
                kind: LocalKind::Command,
                carries: carries(),
                notes: 0,
            }),
            Kind::TimerSet { .. } | Kind::TimerCancelled { .. } => {}
            Kind::Faulted { fault } => self.faults.push(FaultRecord {
                entry: entry.id.0,
                at: entry.time,
                text: fault_text(fault, self.names()).into(),
            }),
        }
        let is_over_limit = |history: &Self| {
            history.moments.len() > MOMENTS_MAX
                || history.messages.len() > MESSAGES_MAX
                || history.locals.len() > MESSAGES_MAX
                || history.node_commands.len() > MESSAGES_MAX
        };
        while is_over_limit(self) && self.moments.len() > 1 {
            self.drop_oldest();
        }
    }

    /// The record of a message that has just been sent or duplicated.
    fn new_record(
        &self,
        entry: &Entry,
        id: MessageId,
        to: NodeId,
        arrives: Option<Time>,
    ) -> MessageRecord {
        MessageRecord {
            entry: entry.id.0,
            id,
            from: self.lane_of(entry.node),
            to: self.lane_of(Some(to)),
            sent: entry.time,
            arrives,
            planned: None,
            carries: Carried(entry.payload.clone()),
            fate: MessageFate::InFlight,
            original: None,
            by_fault: false,
        }
    }

    fn push(&mut self, message: MessageRecord) {
        self.longest_ns = self.longest_ns.max(message.length_ns());
        let number = self.first + self.messages.len() as u64;
        for (min_rank, numbers) in SPARSE_RANKS.iter().zip(&mut self.sparse) {
            if message.rank() >= *min_rank {
                numbers.push_back(number);
            }
        }
        for lane in lanes_of(&message) {
            if let Some(lane) = self.by_lane.get_mut(lane) {
                lane.messages.push_back(number);
            }
        }
        self.messages.push_back(message);
    }

    /// Updates a message in flight, and journals its previous state.
    fn change(&mut self, entry: &Entry, id: MessageId, change: impl FnOnce(&mut MessageRecord)) {
        let Some(index) = self.index_in_flight(entry.cause, id) else {
            return;
        };
        let message = &mut self.messages[index];
        self.journal.push_back(Change {
            at: entry.time,
            message: self.first + index as u64,
            arrives: message.arrives,
            planned: message.planned,
            fate: message.fate.clone(),
        });
        change(message);
        self.longest_ns = self.longest_ns.max(message.length_ns());
    }

    /// The index of the message in flight that an entry refers to.
    fn index_in_flight(&self, cause: Option<EntryId>, id: MessageId) -> Option<usize> {
        if let Some(EntryId(cause)) = cause {
            // The entry's cause is usually the sending of the message.
            let index = self
                .messages
                .partition_point(|message| message.entry < cause);
            if self
                .messages
                .get(index)
                .is_some_and(|message| message.id == id)
            {
                return Some(index);
            }
            if cause < self.messages.front()?.entry {
                return None;
            }
        }
        let is_match =
            |message: &MessageRecord| message.fate == MessageFate::InFlight && message.id == id;
        self.messages.iter().rposition(is_match)
    }

    fn local(&mut self, entry: &Entry, kind: LocalKind, carries: Carried) {
        let index = self.lane_of(entry.node);
        let Some(lane) = self.by_lane.get_mut(index as usize) else {
            return;
        };
        let mut local = Local {
            entry: entry.id.0,
            at: entry.time,
            kind,
            carries,
            notes: lane.locals.back().map_or(0, |last| last.notes),
        };
        local.notes += u32::from(local.is_note());
        lane.locals.push_back(local);
        self.locals.push_back(index);
    }

    /// The lane of a node whose name is known.
    fn lane_of(&self, node: Option<NodeId>) -> u32 {
        let known = node.filter(|node| node.index() < self.names.len());
        known.map_or(OTHERS, |node| node.0)
    }

    fn by_entry(&self, EntryId(entry): EntryId) -> Option<&MessageRecord> {
        let index = self
            .messages
            .partition_point(|message| message.entry < entry);
        self.messages
            .get(index)
            .filter(|message| message.entry == entry)
    }

    /// Discards everything from time `at` on.
    pub fn forget_from(&mut self, at: Time) {
        if at <= self.kept_from {
            self.clear();
            return;
        }
        if at > self.known {
            return;
        }
        while let Some(change) = pop_back_if(&mut self.journal, |change| change.at >= at) {
            let Some(index) = change.message.checked_sub(self.first) else {
                continue;
            };
            if let Some(message) = self.messages.get_mut(index as usize) {
                message.arrives = change.arrives;
                message.planned = change.planned;
                message.fate = change.fate;
            }
        }
        let messages = self.sent_before(at);
        self.messages.truncate(messages);
        let next = self.first + messages as u64;
        let lanes = self.by_lane.iter_mut().map(|lane| &mut lane.messages);
        for numbers in self.sparse.iter_mut().chain(lanes) {
            while pop_back_if(numbers, |number| *number >= next).is_some() {}
        }
        while let Some(&lane) = self.locals.back() {
            let lane = self.by_lane.get_mut(lane as usize);
            if lane
                .is_some_and(|lane| pop_back_if(&mut lane.locals, |local| local.at >= at).is_none())
            {
                break;
            }
            self.locals.pop_back();
        }
        let node_commands = self.node_commands.partition_point(|local| local.at < at);
        self.node_commands.truncate(node_commands);
        self.faults.retain(|fault| fault.at < at);
        while let Some((_, id)) = pop_back_if(&mut self.moments, |moment| moment.0 >= at) {
            self.next_id = id;
        }
        // Nodes that started later may not start at all after the edit.
        let existing = self
            .since
            .partition_point(|since| *since < at || *since == Time::ZERO);
        for name in self.names.drain(existing..) {
            self.lanes.remove(&name);
        }
        self.by_lane.truncate(existing);
        self.since.truncate(existing);
        self.known = Time(at.0 - 1);
    }

    /// Discards the oldest timestamp.
    fn drop_oldest(&mut self) {
        self.moments.pop_front();
        let Some(&(from, _)) = self.moments.front() else {
            return;
        };
        self.kept_from = from;
        // A busy run calls this function at every timestamp, so it touches only the front of each
        // list.
        while let Some(message) = self.messages.front() {
            let is_over_limit = self.messages.len() > MESSAGES_MAX;
            if message.sent >= from || message.end() >= from && !is_over_limit {
                break;
            }
            for lane in lanes_of(message) {
                if let Some(lane) = self.by_lane.get_mut(lane) {
                    pop_front_while(&mut lane.messages, |number| *number <= self.first);
                }
            }
            self.messages.pop_front();
            self.first += 1;
        }
        let first = self.first;
        for numbers in &mut self.sparse {
            pop_front_while(numbers, |number| *number < first);
        }
        while let Some(&lane) = self.locals.front() {
            let lane = self.by_lane.get_mut(lane as usize);
            if lane.is_some_and(|lane| !pop_front_if(&mut lane.locals, |local| local.at < from)) {
                break;
            }
            self.locals.pop_front();
        }
        pop_front_while(&mut self.node_commands, |local| local.at < from);
        pop_front_while(&mut self.journal, |change| change.at < from);
    }
}

/// The lanes of a message's sender and receiver, without duplicates.
fn lanes_of(message: &MessageRecord) -> impl Iterator<Item = usize> + use<> {
    let (from, to) = (message.from as usize, message.to as usize);
    [from].into_iter().chain((to != from).then_some(to))
}

fn pop_front_while<T>(queue: &mut VecDeque<T>, predicate: impl Fn(&T) -> bool) {
    while pop_front_if(queue, &predicate) {}
}

/// Removes the first item if it satisfies `predicate`, and returns whether it did.
fn pop_front_if<T>(queue: &mut VecDeque<T>, predicate: impl FnOnce(&T) -> bool) -> bool {
    queue.front().is_some_and(predicate) && queue.pop_front().is_some()
}

fn pop_back_if<T>(queue: &mut VecDeque<T>, predicate: impl FnOnce(&T) -> bool) -> Option<T> {
    if predicate(queue.back()?) {
        queue.pop_back()
    } else {
        None
    }
}

#[cfg(test)]
mod tests;

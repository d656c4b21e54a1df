//! Read access to a world's state.

use std::borrow::Cow;
use std::collections::vec_deque;
use std::ops::Deref;
use std::sync::Arc;

use faultline_consistency::linearizability::Operation;
use litemap::LiteMap;

use crate::clock::Clock;
use crate::counts::{Counts, Summary};
use crate::world::{Flight, Kernel, Loss, PendingTimer, Status, World};
use crate::{
    Entry, EntryId, MessageId, Network, NodeId, Process, Purpose, Recording, Stream, Time, TimerId,
};

impl Kernel {
    /// The current virtual time.
    pub fn now(&self) -> Time {
        self.now
    }

    /// The number of events processed: deliveries, losses on arrival, timers, and events deferred
    /// for a paused node.
    pub fn event_count(&self) -> u64 {
        self.events
    }

    /// When the next event runs; `None` if nothing is pending.
    pub fn next_time(&self) -> Option<Time> {
        self.queue.next_time()
    }

    /// The seed of the run.
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// Derives an independent random stream from the run's seed, such as one for request arrivals.
    pub fn stream(&self, purpose: Purpose, index: u64) -> Stream {
        Stream::derive(self.seed, purpose, index)
    }

    /// How many nodes there are, up or down.
    pub fn node_count(&self) -> u32 {
        self.hosts.len() as u32
    }

    /// All nodes' ids.
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.node_count()).map(NodeId)
    }

    /// A node's status; `None` if there is no such node.
    pub fn status(&self, id: NodeId) -> Option<Status> {
        self.hosts.get(id.index()).map(|host| host.status)
    }

    /// The id of the trace entry with which a node first started; `None` if there is no such node.
    pub fn first_entry(&self, id: NodeId) -> Option<EntryId> {
        self.hosts.get(id.index()).map(|host| host.first_entry)
    }

    /// A node's incarnation number: how often it has restarted.
    pub fn incarnation(&self, id: NodeId) -> u32 {
        self.hosts[id.index()].incarnation
    }

    /// Whether a node runs: it is neither down nor paused.
    pub fn is_up(&self, id: NodeId) -> bool {
        self.status(id) == Some(Status::Up)
    }

    /// The nodes that run.
    pub fn running(&self) -> impl Iterator<Item = NodeId> {
        self.ids().filter(|&id| self.is_up(id))
    }

    pub(crate) fn clock(&self, node: NodeId) -> Clock {
        self.clocks.get(&node).copied().unwrap_or(Clock::ACCURATE)
    }

    /// A node's monotonic clock, including any drift from a [`Fault::Clock`](crate::Fault::Clock).
    pub fn clock_of(&self, node: NodeId) -> Time {
        self.clock(node).reading_at(self.now)
    }

    /// How far a [`Fault::Offset`](crate::Fault::Offset) has put a node's wall clock ahead of
    /// [its monotonic one](Self::clock_of), in nanoseconds.
    pub fn clock_offset_of(&self, node: NodeId) -> i64 {
        self.clock_offsets.get(&node).copied().unwrap_or(0)
    }

    /// The current time minus the time that a node has spent paused.
    ///
    /// # Panics
    /// If there is no such node.
    pub fn own_time(&self, node: NodeId) -> Time {
        let host = &self.hosts[node.index()];
        let now = if host.status == Status::Paused {
            host.paused_at
        } else {
            self.now
        };
        now - host.paused_for
    }

    /// The network.
    pub fn network(&self) -> &Network {
        &self.network
    }

    /// The ids of the messages in flight, in no particular order.
    pub fn message_ids(&self) -> impl Iterator<Item = MessageId> {
        self.packets.iter().map(|(_, packet)| packet.id)
    }

    /// Since when a message has been [held back](crate::MessageAction::Hold), if it is.
    pub fn held_since(&self, id: MessageId) -> Option<Time> {
        let held = self.held_back.iter().find(|(held, _)| *held == id);
        held.map(|(_, since)| *since)
    }

    /// The most recently lost messages, oldest first.
    pub fn losses(&self) -> impl Iterator<Item = &Loss> {
        self.losses.iter()
    }

    /// The numbers of messages sent, duplicated, delivered, dropped and in flight.
    pub fn counts(&self) -> Counts {
        Counts {
            in_flight: self.packets.len() as u64,
            ..self.counts
        }
    }

    /// The counters that nodes keep through [`Outbox::count`](crate::Outbox::count).
    pub fn counters(&self) -> &LiteMap<Cow<'static, str>, u64> {
        &self.counters
    }

    /// The counter with this name; 0 if it was never incremented.
    pub fn counter(&self, name: &str) -> u64 {
        // This runs after every event, and a scan rejects most names by their length alone.
        let found = self.counters.iter().find(|(known, _)| *known == name);
        found.map_or(0, |(_, count)| *count)
    }

    /// The summaries that nodes keep through [`Outbox::sample`](crate::Outbox::sample).
    pub fn samples(&self) -> &LiteMap<Cow<'static, str>, Summary> {
        &self.samples
    }

    /// The mean of the samples with this name; 0 if there are none.
    pub fn mean(&self, name: &str) -> f64 {
        let mean = self.samples.get(name).and_then(Summary::mean);
        mean.unwrap_or(0.0)
    }

    /// The client history recorded through
    /// [`Outbox::begin_operation`](crate::Outbox::begin_operation), with times in nanoseconds. A
    /// long run keeps only a prefix.
    pub fn operations(&self) -> &[Arc<Operation>] {
        self.operations.all()
    }

    /// Whether the run has outlasted its [history](Self::operations), which then cannot show that
    /// the whole run was correct.
    pub fn is_history_full(&self) -> bool {
        self.operations.is_full()
    }

    /// A hash of the run so far, equal on every platform; see
    /// [`Fingerprint`](crate::Fingerprint). The same whether or not entries are kept.
    pub fn fingerprint(&self) -> u64 {
        self.trace.fingerprint()
    }

    /// The level of tracing.
    pub fn recording(&self) -> Recording {
        self.trace.recording()
    }

    /// The id that the next trace entry will get.
    pub fn next_entry(&self) -> EntryId {
        self.trace.next_id()
    }

    /// The number of entries evicted from the recorder because they were not drained in time.
    pub fn entries_overflowed(&self) -> u64 {
        self.trace.overflowed()
    }
}

/// Lets callers use the kernel's accessors (time, network, counters, trace) directly on a world.
impl<P: Process> Deref for World<P> {
    type Target = Kernel;

    fn deref(&self) -> &Kernel {
        &self.core.kernel
    }
}

impl<P: Process> World<P> {
    /// The settings of the run.
    pub fn config(&self) -> &P::Config {
        &self.core.config
    }

    /// A node's volatile state. For a node that is down, this is its state when it crashed.
    ///
    /// # Panics
    /// If there is no such node.
    pub fn node(&self, id: NodeId) -> &P {
        &self.processes[id.index()]
    }

    /// All nodes' states, in the order of ids.
    pub fn nodes(&self) -> &[P] {
        &self.processes
    }

    /// A node's disk.
    ///
    /// # Panics
    /// If there is no such node.
    pub fn disk(&self, id: NodeId) -> &P::Disk {
        &self.core.disks[id.index()]
    }

    /// Mutable access to a node's disk. A running node is not notified of the change.
    pub fn disk_mut(&mut self, id: NodeId) -> &mut P::Disk {
        &mut self.core.disks[id.index()]
    }

    /// The latest lines that nodes logged through [`Outbox::log`](crate::Outbox::log), with their
    /// times and nodes, oldest first.
    pub fn log(&self) -> vec_deque::Iter<'_, (Time, NodeId, P::Line)> {
        self.core.log.iter()
    }

    /// How many lines nodes have logged.
    pub fn line_count(&self) -> u64 {
        self.core.lines
    }

    /// The log lines after the first `count`, as far as they are still kept.
    pub fn log_after(&self, count: u64) -> vec_deque::Iter<'_, (Time, NodeId, P::Line)> {
        let retained = self.core.log.len();
        let new = retained.min((self.core.lines - count) as usize);
        self.core.log.range(retained - new..)
    }

    /// The network, for configuring before the run. During a run, use a [`Fault`](crate::Fault) so
    /// that the change is recorded.
    pub fn network_mut(&mut self) -> &mut Network {
        &mut self.core.kernel.network
    }

    /// The messages in flight, in an unspecified but deterministic order.
    pub fn in_flight(&self) -> impl Iterator<Item = Flight<'_, P::Message>> {
        let packets = self.core.kernel.packets.iter();
        packets.filter_map(|(slot, packet)| {
            Some(Flight {
                id: packet.id,
                from: packet.id.from,
                to: packet.to,
                sent: packet.sent,
                arrives: packet.arrives,
                message: self.core.messages.get(slot)?,
                duplicate: packet.id.is_copy(),
            })
        })
    }

    /// The timers that a node has set, with the moment each is due.
    pub fn timers(&self, node: NodeId) -> impl Iterator<Item = (TimerId, &P::Timer, Time)> {
        let timers = self.core.kernel.timers.iter();
        timers
            .filter(move |&(_, owner, _)| owner == node)
            .filter_map(|(id, _, due)| Some((id, self.core.timers.get(id.slot())?, due)))
    }

    /// The timers of all nodes.
    pub fn pending_timers(&self) -> impl Iterator<Item = PendingTimer<'_, P::Timer>> {
        let timers = &self.core.kernel.timers;
        timers.iter().filter_map(|(id, node, due)| {
            Some(PendingTimer {
                node,
                since: timers.since(id),
                due,
                timer: self.core.timers.get(id.slot())?,
            })
        })
    }

    /// Stops keeping entries before `id`, because the caller has them from an earlier pass.
    pub fn keep_entries_from(&mut self, id: EntryId) {
        self.core.kernel.trace.keep_from(id);
    }

    /// Moves the recorded entries to the end of a list.
    pub fn drain_entries(&mut self, into: &mut Vec<Entry>) {
        self.core.drain_entries(into);
    }

    /// The approximate size in bytes of the entries not yet drained. It is at most the limit of
    /// [`Recording::Full`] times the size of an entry.
    pub fn recorded_bytes(&self) -> usize {
        self.core.recorded_bytes()
    }

    /// The approximate size of a clone in bytes.
    pub fn size_bytes(&self) -> usize {
        let nodes: usize = self.processes.iter().map(P::size_bytes).sum();
        let disks: usize = self.core.disks.iter().map(P::disk_size_bytes).sum();
        size_of::<Self>()
            + nodes
            + disks
            + self.core.messages.size_bytes()
            + self.core.timers.size_bytes()
            + self.core.log.capacity() * size_of::<(Time, NodeId, P::Line)>()
            + self.core.kernel.size_bytes()
    }
}

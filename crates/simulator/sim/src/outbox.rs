//! The outbox: the only way for a node to do anything.

use std::borrow::Cow;

use faultline_consistency::linearizability::Action;

use crate::trace::Kind;
use crate::world::Core;
use crate::{MessageId, NodeId, OperationId, Process, Purpose, Span, Stream, Time, TimerId};

/// The most requests that a node is expected to make between two restarts.
const NUMBERS_PER_INCARNATION: u32 = 1 << 24;

/// A handler's interface to the simulation: messages, timers, disk, clock, log and randomness.
pub struct Outbox<'a, P: Process> {
    core: &'a mut Core<P>,
    me: NodeId,
}

impl<'a, P: Process> Outbox<'a, P> {
    #[inline]
    pub(crate) fn new(core: &'a mut Core<P>, me: NodeId) -> Self {
        Self { core, me }
    }

    /// The true virtual time, which no real node could know. Use it for measurements, and
    /// [`clock`](Self::clock) for the protocol's decisions.
    #[inline]
    pub fn now(&self) -> Time {
        self.core.kernel.now
    }

    /// The node's monotonic clock, which also drives its timers. It equals the true time until a
    /// [`Fault::Clock`](crate::Fault::Clock) makes it drift.
    #[inline]
    pub fn clock(&self) -> Time {
        self.core.kernel.clock_of(self.me)
    }

    /// How far the node's wall clock is ahead of [`clock`](Self::clock), in nanoseconds.
    pub fn clock_offset(&self) -> i64 {
        self.core.kernel.clock_offset_of(self.me)
    }

    /// The true time minus the time that this node has spent paused. Use it to model work, which
    /// stops during a pause but is unaffected by clock drift.
    #[inline]
    pub fn own_time(&self) -> Time {
        self.core.kernel.own_time(self.me)
    }

    /// The timer delay, on the node's clock, after which [`own_time`](Self::own_time) reaches
    /// `done`.
    pub fn until_own_time(&self, done: Time) -> Span {
        let kernel = &self.core.kernel;
        let later = kernel.now + done.since(self.own_time());
        kernel.clock(self.me).delay_until(kernel.now, later)
    }

    /// The node whose handler this is.
    #[inline]
    pub fn me(&self) -> NodeId {
        self.me
    }

    /// The node's incarnation number: how often it has restarted, with or without its disk. A real
    /// system could use the process's start time.
    pub fn incarnation(&self) -> u32 {
        self.core.kernel.hosts[self.me.index()].incarnation
    }

    /// The base for this incarnation's request numbers, so that a response to an earlier
    /// incarnation is not mistaken for a current one. It is 0 before the first restart.
    pub fn first_number(&self) -> u32 {
        self.incarnation().wrapping_mul(NUMBERS_PER_INCARNATION)
    }

    /// How many nodes there are, up or down; their ids are below this number.
    #[inline]
    pub fn node_count(&self) -> u32 {
        self.core.kernel.hosts.len() as u32
    }

    /// All other nodes, up or down.
    pub fn others(&self) -> impl Iterator<Item = NodeId> + use<P> {
        let me = self.me;
        (0..self.node_count())
            .map(NodeId)
            .filter(move |&id| id != me)
    }

    /// The settings of the run.
    #[inline]
    pub fn config(&self) -> &P::Config {
        &self.core.config
    }

    /// This node's slowdown factor, by which to multiply service times; 1 is normal.
    /// [`Process::on_pace`] is called when it changes.
    pub fn slowness(&self) -> f64 {
        self.core.kernel.network.slowness(self.me)
    }

    /// Sends a message, which the network may delay, drop or duplicate.
    #[inline]
    pub fn send(&mut self, to: NodeId, message: P::Message) -> MessageId {
        self.core.send(self.me, to, message, None)
    }

    /// Sends a message whose latency the sender knows, instead of one drawn from the link's
    /// distribution; faults, rules and partitions apply as to any other.
    #[inline]
    pub fn send_taking(&mut self, latency: Span, to: NodeId, message: P::Message) -> MessageId {
        self.core.send(self.me, to, message, Some(latency))
    }

    /// Sends a message that takes `extra` longer than the link's own latency.
    pub fn send_delayed(&mut self, extra: Span, to: NodeId, message: P::Message) -> MessageId {
        let link = self.core.kernel.network.link(self.me, to).latency;
        let latency = link.draw(self.random()) + extra;
        self.send_taking(latency, to, message)
    }

    /// Sets a timer that calls `on_timer` after a span, by the node's [`clock`](Self::clock).
    #[inline]
    pub fn set_timer(&mut self, timer: P::Timer, after: Span) -> TimerId {
        self.core.set_timer(self.me, timer, after)
    }

    /// Cancels a timer; false if it has fired or was cancelled before.
    #[inline]
    pub fn cancel_timer(&mut self, id: TimerId) -> bool {
        self.core.kernel.cancel_timer(self.me, id)
    }

    /// Reschedules a pending timer to fire `after` from now, keeping its ID. Returns false, and
    /// does nothing, if it has fired or was cancelled.
    ///
    /// Much cheaper than cancelling it and setting another.
    #[inline]
    pub fn reset_timer(&mut self, id: TimerId, after: Span) -> bool {
        self.core.kernel.reset_timer(self.me, id, after)
    }

    /// The node's durable state.
    #[inline]
    pub fn disk(&self) -> &P::Disk {
        &self.core.disks[self.me.index()]
    }

    /// Writes to the node's disk, which survives a crash.
    pub fn write_disk<R>(&mut self, write: impl FnOnce(&mut P::Disk) -> R) -> R {
        let result = write(&mut self.core.disks[self.me.index()]);
        self.core
            .kernel
            .record(Some(self.me), Kind::DiskWritten, None);
        result
    }

    /// Appends a line to the run's bounded log, and records its text in the trace.
    pub fn log(&mut self, line: impl Into<P::Line>) {
        let line = line.into();
        self.note(|| line.to_string());
        self.core.log(self.me, line);
    }

    /// Appends a line to the run's log but not to the trace, for frequent measurements.
    pub fn report(&mut self, line: impl Into<P::Line>) {
        self.core.log(self.me, line.into());
    }

    /// Adds a note to the trace but not to the log. `text` is called only when entries are kept, so
    /// it must have no side effects. The fingerprint covers the note's existence, but not its text.
    pub fn note<T: Into<String>>(&mut self, text: impl FnOnce() -> T) {
        let kernel = &mut self.core.kernel;
        let text = if kernel.trace.keeps() {
            text().into()
        } else {
            String::new()
        };
        kernel.record(Some(self.me), Kind::Noted { text }, None);
    }

    /// Adds to a counter of the run.
    pub fn count(&mut self, name: impl Into<Cow<'static, str>>, by: u64) {
        *self.core.kernel.counters.entry(name.into()).or_default() += by;
    }

    /// Records a value in the run's [`Summary`](crate::Summary) of this name.
    pub fn sample(&mut self, name: impl Into<Cow<'static, str>>, value: f64) {
        let samples = &mut self.core.kernel.samples;
        samples.entry(name.into()).or_default().add(value);
    }

    /// Records an operation's invocation in the client history, for the linearizability checker.
    pub fn begin_operation(&mut self, key: &str, action: Action) -> OperationId {
        let kernel = &mut self.core.kernel;
        kernel.operations.begin(kernel.now, self.me, key, action)
    }

    /// Records an operation's response, whose result is in `action`. An operation that never ends
    /// is indeterminate: it may or may not have taken effect.
    pub fn end_operation(&mut self, id: OperationId, action: Action) {
        let kernel = &mut self.core.kernel;
        kernel.operations.end(kernel.now, id, action);
    }

    /// Whether operations are still being recorded; a long run keeps only the earliest. Once this
    /// is false, a client can skip formatting a large response.
    pub fn records_operations(&self) -> bool {
        !self.core.kernel.operations.is_full()
    }

    /// Derives an independent random stream from the run's seed. The same arguments give the same
    /// stream on every node.
    pub fn stream(&self, purpose: Purpose, index: u64) -> Stream {
        Stream::derive(self.core.kernel.seed, purpose, index)
    }

    /// The node's own random stream, which continues across restarts.
    #[inline]
    pub fn random(&mut self) -> &mut Stream {
        &mut self.core.kernel.hosts[self.me.index()].random
    }
}

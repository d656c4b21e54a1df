//! The outbox: the only way for a node to do anything.

use std::borrow::Cow;

use faultline_linearizability::Action;

use crate::trace::Kind;
use crate::world::Core;
use crate::{MessageId, NodeId, OperationId, Process, Purpose, Span, Stream, Time, TimerId};

/// The most requests that a node is expected to make between two restarts.
const NUMBERS_PER_LIFE: u32 = 1 << 24;

/// What a handler may do, besides changing its own state.
pub struct Outbox<'a, P: Process> {
    core: &'a mut Core<P>,
    me: NodeId,
}

impl<'a, P: Process> Outbox<'a, P> {
    #[inline]
    pub(crate) fn new(core: &'a mut Core<P>, me: NodeId) -> Self {
        Self { core, me }
    }

    /// The true time, which no real node knows: for what is measured of the run, never for what
    /// the node decides.
    #[inline]
    pub fn now(&self) -> Time {
        self.core.kernel.now
    }

    /// What the node's own clock shows: for all that it decides by time. It is the true time
    /// until a [`Fault::Clock`](crate::Fault::Clock) makes it run too fast or too slowly, and
    /// never goes back. Timers go by it: after a span, it shows that much more.
    #[inline]
    pub fn clock(&self) -> Time {
        self.core.kernel.clock_of(self.me)
    }

    /// How far the node's wall clock is ahead of [`clock`](Self::clock), in nanoseconds.
    pub fn clock_offset(&self) -> i64 {
        self.core.kernel.clock_offset_of(self.me)
    }

    /// For how long the node has run, which does not grow while it is paused: work that takes so
    /// long is done when this says so, whatever the node's clock shows.
    #[inline]
    pub fn own_time(&self) -> Time {
        self.core.kernel.own_time(self.me)
    }

    /// How far the node's clock goes until it has run for so long: the span for a timer that ends
    /// work.
    pub fn until_own_time(&self, done: Time) -> Span {
        let kernel = &self.core.kernel;
        let later = kernel.now + done.since(self.own_time());
        kernel.clock(self.me).until(kernel.now, later)
    }

    /// The node whose handler this is.
    #[inline]
    pub fn me(&self) -> NodeId {
        self.me
    }

    /// How often the node has restarted, whatever became of its disk: an incarnation number. In a
    /// real system the time at which a process starts serves as one.
    pub fn life(&self) -> u32 {
        self.core.kernel.hosts[self.me.index()].life
    }

    /// Where the node counts its requests from, so that no answer to a former life is taken for
    /// one to this: 0 before its first restart.
    pub fn first_number(&self) -> u32 {
        self.life().wrapping_mul(NUMBERS_PER_LIFE)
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

    /// How many times as slowly as usual this node works, for service times; 1 is normal. When
    /// that changes, [`Process::on_pace`] is called.
    pub fn slowness(&self) -> f64 {
        self.core.kernel.network.slowness(self.me)
    }

    /// Sends a message. Whether and when it arrives is the network's affair.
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

    /// Makes a timer that has not fired yet due after a span from now; the id stays.
    /// False, and nothing happens, if it has fired or was cancelled.
    ///
    /// Much cheaper than cancelling it and setting another.
    #[inline]
    pub fn reset_timer(&mut self, id: TimerId, after: Span) -> bool {
        self.core.kernel.reset_timer(self.me, id, after)
    }

    /// What is on the node's disk.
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

    /// Adds a line to the log of the run, which keeps the latest as they are; the trace notes its
    /// text.
    pub fn log(&mut self, line: impl Into<P::Line>) {
        let line = line.into();
        self.note(|| line.to_string());
        self.core.log(self.me, line);
    }

    /// Adds a line to the log of the run alone: what is of use to whoever measures the run, and
    /// too much for the trace.
    pub fn report(&mut self, line: impl Into<P::Line>) {
        self.core.log(self.me, line.into());
    }

    /// Notes something in the trace alone. `text` is only called when entries are recorded, so it must
    /// only read; the fingerprint knows that something was noted, not what.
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

    /// Takes a value into a summary of the run.
    pub fn sample(&mut self, name: impl Into<Cow<'static, str>>, value: f64) {
        let samples = &mut self.core.kernel.samples;
        samples.entry(name.into()).or_default().add(value);
    }

    /// Records that this client asks something of a key in a store, for whoever checks the
    /// answers.
    pub fn begin_operation(&mut self, key: &str, action: Action) -> OperationId {
        let kernel = &mut self.core.kernel;
        kernel.operations.begin(kernel.now, self.me, key, action)
    }

    /// Records that it was answered; the action holds the answer. An operation that never ends
    /// may have taken effect or not.
    pub fn end_operation(&mut self, id: OperationId, action: Action) {
        let kernel = &mut self.core.kernel;
        kernel.operations.end(kernel.now, id, action);
    }

    /// Whether operations are still recorded: of a long run, only the first are. After that, a
    /// client can save itself the work of writing out a large answer.
    pub fn records_operations(&self) -> bool {
        !self.core.kernel.operations.is_full()
    }

    /// A random stream of this run for a purpose of the node's, which no other draw moves.
    pub fn stream(&self, purpose: Purpose, index: u64) -> Stream {
        Stream::derive(self.core.kernel.seed, purpose, index)
    }

    /// The node's own random numbers; they go on over a crash.
    #[inline]
    pub fn random(&mut self) -> &mut Stream {
        &mut self.core.kernel.hosts[self.me.index()].random
    }
}

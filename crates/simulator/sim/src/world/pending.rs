//! Pending events: arriving messages, timers, and events that wait for a paused node.

use crate::queue::{Key, Order, SLOTS_MAX, Subject};
use crate::timers::Fired;
use crate::trace::{Cause, DropReason, Kind};
use crate::world::kernel::{Kernel, Packet};
use crate::world::{Outcome, Status, Stop};
use crate::{MessageId, NodeId, Payload, Span, Time, TimerId};

/// The result of examining a popped queue entry.
pub(crate) enum Arrival<T> {
    /// No event: the entry was superseded, or its message or timer no longer exists.
    Stale,
    /// An event that needs no handler: a loss, or something that waits for a paused node.
    Handled,
    /// An event for the node's handler.
    Dispatch(T),
}

impl Kernel {
    /// The invalid ID that `set_timer` returns when there are too many timers.
    pub(crate) const NO_TIMER: TimerId = TimerId::new(u32::MAX, u32::MAX);

    /// Ends a run of events: counts them and moves the clock, unless the budget ran out.
    pub(super) fn finish_batch(&mut self, until: Time, events: u64, max_events: u64) -> Outcome {
        self.events += events;
        self.settle();
        let stop = if events == max_events {
            Stop::Budget
        } else if self.queue.next_time().is_some() {
            Stop::Time
        } else {
            Stop::Idle
        };
        if stop != Stop::Budget && until != Time::MAX {
            self.now = self.now.max(until);
        }
        Outcome { events, stop }
    }

    /// Takes an arriving message off the network.
    #[inline]
    pub(super) fn arrive(&mut self, time: Time, order: Order) -> Arrival<(MessageId, NodeId)> {
        if self.stopped > 0 || !self.network.is_plain() {
            return self.arrive_slow_path(time, order);
        }
        let is_live = |packet: &Packet| packet.order == order;
        match self.packets.remove_if(order.slot(), is_live) {
            Some(packet) => {
                self.now = time;
                self.note_delivery(&packet)
            }
            None => Arrival::Stale,
        }
    }

    /// The slow path of `arrive`, for when the receiver may be down or paused, or the link cut.
    #[inline(never)]
    fn arrive_slow_path(&mut self, time: Time, order: Order) -> Arrival<(MessageId, NodeId)> {
        let Some(packet) = self.packets.get(order.slot()) else {
            return Arrival::Stale;
        };
        if packet.order != order {
            return Arrival::Stale;
        }
        self.now = time;
        let id = packet.id;
        let to = packet.to;
        let status = self.hosts[to.index()].status;
        if status == Status::Paused {
            self.hosts[to.index()].held.push(order);
            return Arrival::Handled;
        }
        let Some(packet) = self.packets.remove(order.slot()) else {
            return Arrival::Stale;
        };
        let why = if self.network.is_cut(id.from, to) {
            DropReason::Partition
        } else if status == Status::Down {
            DropReason::NodeDown
        } else {
            return self.note_delivery(&packet);
        };
        self.record_drop(id, to, (to, 1.0), packet.cause, why);
        Arrival::Handled
    }

    #[inline]
    fn note_delivery(&mut self, packet: &Packet) -> Arrival<(MessageId, NodeId)> {
        self.counts.delivered += 1;
        self.cause = packet.cause;
        Arrival::Dispatch((packet.id, packet.to))
    }

    /// The true time at which a node's clock will have advanced by `after`.
    #[inline]
    fn due(&self, node: NodeId, after: Span) -> Time {
        if self.clocks.is_empty() {
            return self.now + after;
        }
        self.due_by_clock(node, after)
    }

    #[cold]
    #[inline(never)]
    fn due_by_clock(&self, node: NodeId, after: Span) -> Time {
        let clock = self.clock(node);
        clock.true_time_at(clock.reading_at(self.now) + after)
    }

    /// Sets a timer. The caller stores its payload.
    // Inlining is not forced on wasm32, so that all systems share one copy and the page's download
    // stays small.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn set_timer(&mut self, node: NodeId, after: Span) -> TimerId {
        let at = (self.due(node, after), self.next_sequence());
        let set = self.timers.set(&mut self.queue, at, node, self.now);
        set.unwrap_or(Self::NO_TIMER)
    }

    /// Records that a timer was set. Returns whether the caller must store the payload for the
    /// trace entry too.
    #[inline(never)]
    pub(crate) fn record_timer(
        &mut self,
        node: NodeId,
        id: TimerId,
        after: Span,
        timer: &dyn Payload,
    ) -> bool {
        let due = self.due(node, after);
        let recorded = self.record(Some(node), Kind::TimerSet { id, due }, Some(timer));
        self.timers.set_cause(id, recorded.cause);
        recorded.keep_payload
    }

    #[inline]
    pub(crate) fn reset_timer(&mut self, node: NodeId, id: TimerId, after: Span) -> bool {
        let due = self.due(node, after);
        let sequence = self.next_sequence();
        if !self.timers.reset(&mut self.queue, (due, sequence), id) {
            return false;
        }
        self.timers.set_since(id, self.now);
        if self.trace.is_on() {
            let recorded = self.record(Some(node), Kind::TimerSet { id, due }, None);
            self.timers.set_cause(id, recorded.cause);
        }
        true
    }

    pub(crate) fn cancel_timer(&mut self, node: NodeId, id: TimerId) -> bool {
        if !self.timers.cancel(id) {
            return false;
        }
        self.record(Some(node), Kind::TimerCancelled { id }, None);
        true
    }

    /// Handles a timer's popped queue entry.
    #[inline]
    pub(super) fn fire(&mut self, time: Time, order: Order) -> Arrival<(TimerId, NodeId)> {
        // The fast path: the timer is due, and all nodes are up.
        if self.stopped == 0
            && let Some(fired) = self.timers.take_due(order)
        {
            self.now = time;
            return self.note_firing(&fired);
        }
        self.fire_or_put_back(time, order)
    }

    #[cold]
    #[inline(never)]
    fn fire_or_put_back(&mut self, time: Time, order: Order) -> Arrival<(TimerId, NodeId)> {
        let Some(node) = self
            .timers
            .check_popped(&mut self.queue, Key { time, order })
        else {
            return Arrival::Stale;
        };
        self.now = time;
        if self.hosts[node.index()].status == Status::Paused {
            self.hosts[node.index()].held.push(order);
            return Arrival::Handled;
        }
        match self.timers.take_due(order) {
            Some(fired) => self.note_firing(&fired),
            None => Arrival::Stale,
        }
    }

    #[inline]
    fn note_firing(&mut self, fired: &Fired) -> Arrival<(TimerId, NodeId)> {
        self.cause = fired.cause;
        Arrival::Dispatch((fired.id, fired.node))
    }

    /// Allocates a slot for a command that must wait until its paused node resumes.
    pub(super) fn hold_command(&mut self, node: NodeId) -> Option<u32> {
        let slot = self.waiting.next_slot();
        if slot >= SLOTS_MAX {
            return None;
        }
        self.waiting.insert(node);
        let order = Order::new(self.next_sequence(), Subject::Command, slot);
        self.hosts[node.index()].held.push(order);
        Some(slot)
    }

    /// Handles the queue entry of a command that waited for its node to resume. The command keeps
    /// waiting if the node is paused again.
    #[cold]
    #[inline(never)]
    pub(super) fn resume_command(&mut self, time: Time, order: Order) -> Arrival<NodeId> {
        let Some(&node) = self.waiting.get(order.slot()) else {
            return Arrival::Handled;
        };
        self.now = time;
        let host = &mut self.hosts[node.index()];
        if host.status == Status::Paused {
            host.held.push(order);
            return Arrival::Handled;
        }
        let up = host.status == Status::Up;
        self.waiting.remove(order.slot());
        if up {
            self.cause = Cause::NONE;
            Arrival::Dispatch(node)
        } else {
            Arrival::Handled
        }
    }

    /// Queues the events that waited for a paused node, in order, to run now.
    pub(super) fn release_held(&mut self, node: NodeId) {
        let held = std::mem::take(&mut self.hosts[node.index()].held);
        for order in held {
            let sequence = self.next_sequence();
            let now = self.now;
            match order.subject() {
                Subject::Message => {
                    if let Some(packet) = self.packets.get_mut(order.slot())
                        && packet.order == order
                    {
                        packet.order = Order::new(sequence, Subject::Message, order.slot());
                        let order = packet.order;
                        self.queue.push(Key { time: now, order });
                    }
                }
                Subject::Timer => self.timers.requeue(&mut self.queue, order, now, sequence),
                Subject::Command => {
                    let order = Order::new(sequence, Subject::Command, order.slot());
                    self.queue.push(Key { time: now, order });
                }
            }
        }
    }

    /// Drops the events that waited for a paused node, which has crashed.
    pub(super) fn lose_held(&mut self, node: NodeId) {
        for order in std::mem::take(&mut self.hosts[node.index()].held) {
            match order.subject() {
                Subject::Message => {
                    let is_live = |packet: &Packet| packet.order == order;
                    if let Some(packet) = self.packets.remove_if(order.slot(), is_live) {
                        let why = DropReason::NodeDown;
                        self.record_drop(packet.id, node, (node, 1.0), packet.cause, why);
                    }
                }
                Subject::Timer => {}
                Subject::Command => {
                    self.waiting.remove(order.slot());
                }
            }
        }
    }

    /// Removes stale and early entries from the front of the queue, so that
    /// [`World::next_time`](crate::World::next_time) sees the next real event.
    pub(crate) fn settle(&mut self) {
        while let Some(key) = self.queue.peek() {
            let slot = key.order.slot();
            match key.order.subject() {
                Subject::Message => {
                    let live = self.packets.get(slot).is_some_and(|p| p.order == key.order);
                    if live {
                        return;
                    }
                    self.queue.pop_until(Time::MAX);
                }
                Subject::Timer => {
                    if self.timers.is_due_entry(key.order) {
                        return;
                    }
                    self.queue.pop_until(Time::MAX);
                    self.timers.check_popped(&mut self.queue, key);
                }
                Subject::Command => return,
            }
        }
    }
}

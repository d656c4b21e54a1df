//! Timers, optimised for being reset before they fire.
//!
//! A timer has at most one *live* entry in the event queue. Postponing a timer leaves that entry
//! where it is, and when the entry reaches the front too early, it is requeued at the timer's
//! current due time. So a timeout that every message postpones costs one queue entry per timeout
//! instead of one per message, and a reset is two stores. Events run in the same order as if every
//! reset had its own entry, because the entry is requeued with the sequence number of the latest
//! reset.

use crate::queue::{Key, Order, Queue, SLOTS_MAX, Subject};
use crate::trace::Cause;
use crate::{NodeId, Time, TimerId};

#[derive(Clone, Debug)]
struct Slot {
    /// The due time, with the order of the latest set or reset; `Order::NONE` in a free slot.
    due: Key,
    /// The live entry in the queue, `Order::NONE` when there is none. Never after `due`.
    queued: Key,
    /// When it was last set.
    since: Time,
    /// The trace entry of the latest set or reset; always `Cause::NONE` with recording off.
    cause: Cause,
    node: NodeId,
    generation: u32,
    /// While the slot is free, the one that was freed before it, or `NO_SLOT`.
    next_free: u32,
}

/// The end of the list of free slots.
const NO_SLOT: u32 = u32::MAX;

impl Slot {
    #[inline(always)]
    fn is_armed(&self) -> bool {
        self.due.order != Order::NONE
    }

    /// Ends the timer, and makes its slot the head of the free list.
    #[inline(always)]
    fn release(&mut self, index: u32, free: &mut u32) {
        self.next_free = std::mem::replace(free, index);
        self.generation = self.generation.wrapping_add(1);
        self.due.order = Order::NONE;
    }

    /// Sets the due time, adding a queue entry only if necessary. Returns whether that made an
    /// earlier entry stale.
    #[inline(always)]
    fn make_due(&mut self, queue: &mut Queue, index: u32, time: Time, sequence: u64) -> bool {
        self.due = Key {
            time,
            order: Order::new(sequence, Subject::Timer, index),
        };
        let queued = self.queued.order != Order::NONE;
        if queued && self.queued.time <= time {
            return false;
        }
        self.queued = self.due;
        queue.push(self.due);
        queued
    }
}

/// A timer that has fired.
pub(crate) struct Fired {
    pub(crate) id: TimerId,
    pub(crate) node: NodeId,
    pub(crate) cause: Cause,
}

#[derive(Clone, Debug)]
pub(crate) struct Timers {
    slots: Vec<Slot>,
    /// The slot that was freed last, or `NO_SLOT`. Fingerprints depend on the order of reuse.
    free: u32,
    /// The number of stale entries in the queue.
    stale: usize,
}

/// Below this many stale entries, sweeping the queue is not worth it.
const STALE_MIN: usize = 64;

impl Timers {
    pub(crate) const fn new() -> Self {
        Self {
            slots: Vec::new(),
            free: NO_SLOT,
            stale: 0,
        }
    }

    /// Sets a timer; `None` when there are too many.
    // Inlining this measured fastest.
    #[inline(always)]
    pub(crate) fn set(
        &mut self,
        queue: &mut Queue,
        (time, sequence): (Time, u64),
        node: NodeId,
        now: Time,
    ) -> Option<TimerId> {
        let (index, slot) = match self.slots.get_mut(self.free as usize) {
            Some(slot) => (self.free, slot),
            None => (self.grow(node)?, self.slots.last_mut()?),
        };
        self.free = slot.next_free;
        slot.node = node;
        slot.since = now;
        let generation = slot.generation;
        if slot.make_due(queue, index, time, sequence) {
            self.stale += 1;
            self.sweep(queue);
        }
        Some(TimerId::new(index, generation))
    }

    /// Adds a slot.
    #[cold]
    fn grow(&mut self, node: NodeId) -> Option<u32> {
        let index = self.slots.len() as u32;
        if index >= SLOTS_MAX {
            return None;
        }
        self.slots.push(Slot {
            due: Key::NONE,
            queued: Key::NONE,
            since: Time::ZERO,
            cause: Cause::NONE,
            node,
            generation: 0,
            next_free: NO_SLOT,
        });
        Some(index)
    }

    /// Reschedules a pending timer; false if it has fired or was cancelled.
    #[inline(always)]
    pub(crate) fn reset(
        &mut self,
        queue: &mut Queue,
        (time, sequence): (Time, u64),
        id: TimerId,
    ) -> bool {
        let Some(slot) = self.armed(id) else {
            return false;
        };
        if slot.make_due(queue, id.slot(), time, sequence) {
            self.stale += 1;
            self.sweep(queue);
        }
        true
    }

    /// Records when a timer was set, so that a view can show how much of it is left.
    #[inline(always)]
    pub(crate) fn set_since(&mut self, id: TimerId, now: Time) {
        if let Some(slot) = self.slots.get_mut(id.slot() as usize) {
            slot.since = now;
        }
    }

    /// When a timer of [`Timers::iter`] was last set.
    pub(crate) fn since(&self, id: TimerId) -> Time {
        self.slots[id.slot() as usize].since
    }

    /// Records which trace entry set a timer.
    pub(crate) fn set_cause(&mut self, id: TimerId, cause: Cause) {
        if let Some(slot) = self.armed(id) {
            slot.cause = cause;
        }
    }

    /// Cancels a timer; false if it fired or was cancelled before.
    #[inline]
    pub(crate) fn cancel(&mut self, id: TimerId) -> bool {
        if self.armed(id).is_none() {
            return false;
        }
        self.slots[id.slot() as usize].release(id.slot(), &mut self.free);
        true
    }

    #[inline]
    fn armed(&mut self, id: TimerId) -> Option<&mut Slot> {
        let slot = self.slots.get_mut(id.slot() as usize)?;
        (slot.generation == id.generation() && slot.is_armed()).then_some(slot)
    }

    /// Examines an entry that was just popped from the queue. Returns the timer's node if it is
    /// due, and `None` if the entry is stale, or was early and has been requeued.
    #[inline]
    pub(crate) fn check_popped(&mut self, queue: &mut Queue, key: Key) -> Option<NodeId> {
        let slot = self.slots.get_mut(key.order.slot() as usize)?;
        if slot.queued.order != key.order {
            self.stale -= 1;
            return None;
        }
        slot.queued.order = Order::NONE;
        if !slot.is_armed() {
            return None;
        }
        if slot.due.order == key.order {
            return Some(slot.node);
        }
        slot.queued = slot.due;
        queue.push(slot.due);
        None
    }

    /// Whether a queue entry is a timer's live entry, at its current due time.
    pub(crate) fn is_due_entry(&self, order: Order) -> bool {
        self.slots
            .get(order.slot() as usize)
            .is_some_and(|slot| slot.due.order == order)
    }

    /// Takes out the timer of an entry that was just taken off the queue, if it is due.
    #[inline(always)]
    pub(crate) fn take_due(&mut self, order: Order) -> Option<Fired> {
        let slot = self.slots.get_mut(order.slot() as usize)?;
        if slot.due.order != order {
            return None;
        }
        let fired = Fired {
            id: TimerId::new(order.slot(), slot.generation),
            node: slot.node,
            cause: slot.cause,
        };
        slot.release(order.slot(), &mut self.free);
        slot.queued.order = Order::NONE;
        Some(fired)
    }

    /// Puts a timer that fell due on a paused node back into the queue.
    pub(crate) fn requeue(&mut self, queue: &mut Queue, order: Order, time: Time, sequence: u64) {
        let Some(slot) = self.slots.get_mut(order.slot() as usize) else {
            return;
        };
        // A paused node cannot have reset the timer, but the timer may have been removed.
        if slot.due.order == order {
            self.stale += usize::from(slot.make_due(queue, order.slot(), time, sequence));
        }
    }

    /// Cancels all timers of a node that crashed.
    pub(crate) fn clear_node(&mut self, node: NodeId) {
        for (index, slot) in (0u32..).zip(&mut self.slots) {
            if slot.node == node && slot.is_armed() {
                slot.release(index, &mut self.free);
            }
        }
    }

    /// Removes stale entries once they are half of the queue, so that it stays small even if a
    /// process keeps moving its timers earlier.
    #[cold]
    fn sweep(&mut self, queue: &mut Queue) {
        if self.stale < STALE_MIN || self.stale * 2 < queue.len() {
            return;
        }
        let slots = &self.slots;
        queue.retain(|key| {
            key.order.subject() != Subject::Timer
                || slots[key.order.slot() as usize].queued.order == key.order
        });
        self.stale = 0;
    }

    /// The timers that are set, with their nodes and when they are due, in the order of slots.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (TimerId, NodeId, Time)> {
        (0u32..).zip(&self.slots).filter_map(|(index, slot)| {
            let id = TimerId::new(index, slot.generation);
            slot.is_armed().then_some((id, slot.node, slot.due.time))
        })
    }

    /// Allocated bytes, including unused capacity.
    pub(crate) fn size_bytes(&self) -> usize {
        self.slots.capacity() * size_of::<Slot>()
    }
}

#[cfg(test)]
mod tests;

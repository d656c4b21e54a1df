//! The event queue, ordered by time and then by sequence number.
//!
//! It has three tiers, because most events are due soon:
//! - `near`, a short sorted list, holds the next events;
//! - the *wheel* holds the events of the coming window of time, unsorted in buckets of equal
//!   width; a bucket is sorted into `near` when time reaches it (a calendar queue: Brown 1988);
//! - `far`, a four-ary heap, holds events beyond the window, and any that would make the other
//!   tiers slow.
//!
//! With few events, only `near` is used. One key bound for `near` may wait in `incoming`, because a
//! push is usually followed by a pop, and the two are cheaper as one exchange. That also defers the
//! comparison, which the processor cannot predict, until the handler has finished its other work.
//! The bucket width adapts to the events. It affects only the queue's speed, never its order.

use crate::Time;
use crate::heap::Heap;
use crate::wheel::{Shape, Wheel};

/// An event's time, sequence number and slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Key {
    pub(crate) time: Time,
    pub(crate) order: Order,
}

impl Key {
    /// A sentinel that matches no event.
    pub(crate) const NONE: Self = Self {
        time: Time::ZERO,
        order: Order::NONE,
    };

    #[inline]
    pub(crate) fn is_before(&self, other: &Key) -> bool {
        self.rank() < other.rank()
    }

    /// Time and order as one number, which takes one branch to compare instead of three.
    #[inline]
    fn rank(&self) -> u128 {
        u128::from(self.time.0) << 64 | u128::from(self.order.0)
    }
}

/// A sequence number (38 bits), a slot (24 bits) and the slot's kind (2 bits).
///
/// The sequence number is in the top bits, so orders compare by sequence number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Order(u64);

/// The kind of slot that an event refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    Message,
    Timer,
    Command,
}

/// The maximum number of slots of each kind: 16,777,216 messages in flight, and as many timers.
pub(crate) const SLOTS_MAX: u32 = 1 << 24;
const SEQUENCE_SHIFT: u32 = 26;
/// The most events a run can schedule: 2.7e11, hours at full speed.
const SEQUENCE_MAX: u64 = 1 << (64 - SEQUENCE_SHIFT);

impl Order {
    /// A sentinel that matches no event, since sequence numbers start at 1.
    pub(crate) const NONE: Self = Self(0);

    #[inline]
    pub(crate) fn new(sequence: u64, subject: Subject, slot: u32) -> Self {
        assert!(
            sequence < SEQUENCE_MAX,
            "a run schedules at most 2^38 events"
        );
        debug_assert!(slot < SLOTS_MAX);
        Self(sequence << SEQUENCE_SHIFT | (slot as u64) << 2 | subject as u64)
    }

    #[inline]
    pub(crate) const fn slot(self) -> u32 {
        (self.0 >> 2) as u32 & (SLOTS_MAX - 1)
    }

    #[inline]
    pub(crate) const fn subject(self) -> Subject {
        match self.0 & 3 {
            0 => Subject::Message,
            1 => Subject::Timer,
            _ => Subject::Command,
        }
    }
}

/// The length beyond which keys are no longer inserted into `near`. At this length, shifting keys
/// costs as much as a heap operation.
const NEAR_MAX: usize = 32;
/// With fewer events than this, `near` alone is quickest.
const FEW_EVENTS: usize = 16;
/// The queue checks whether the wheel's bucket width and count still suit the events after this
/// many pops, or after twice the number of pending events if that is more.
const MIN_POPS_PER_REVIEW: u64 = 4096;

#[derive(Clone, Debug)]
pub(crate) struct Queue {
    /// Sorted, the next event last.
    near: Vec<Key>,
    /// A key before `limit` that has not been sorted into `near` yet, unless its order is `NONE`.
    incoming: Key,
    /// Every key in the wheel is at or after this time; keys before it go to `near`.
    limit: Time,
    wheel: Wheel,
    far: Heap,
    /// Events taken since the last review.
    pops: u64,
    /// Keys pushed to `far` since the last review.
    far_pushes: u64,
    /// The time at the last review.
    last_review: Time,
    /// The next review is due when this many events have been taken.
    review_after: u64,
}

impl Default for Queue {
    fn default() -> Self {
        Self {
            near: Vec::with_capacity(NEAR_MAX),
            incoming: Key::NONE,
            limit: Time::MAX,
            wheel: Wheel::default(),
            far: Heap::default(),
            pops: 0,
            far_pushes: 0,
            last_review: Time::ZERO,
            review_after: MIN_POPS_PER_REVIEW,
        }
    }
}

impl Queue {
    pub(crate) fn len(&self) -> usize {
        usize::from(self.incoming().is_some()) + self.near.len() + self.wheel.len() + self.far.len()
    }

    #[cfg(test)]
    fn is_empty(&self) -> bool {
        self.len() == 0
    }

    #[inline(always)]
    fn incoming(&self) -> Option<Key> {
        (self.incoming.order != Order::NONE).then_some(self.incoming)
    }

    #[inline(always)]
    fn take_incoming(&mut self) -> Option<Key> {
        let key = self.incoming()?;
        self.incoming.order = Order::NONE;
        Some(key)
    }

    // Inlining this measured fastest.
    #[inline(always)]
    pub(crate) fn push(&mut self, key: Key) {
        if key.time < self.limit && self.incoming().is_none() {
            self.incoming = key;
        } else {
            self.insert(key);
        }
    }

    #[inline(never)]
    fn insert(&mut self, key: Key) {
        if key.time < self.limit {
            self.insert_near(key);
        } else if !self.wheel.put(key) {
            self.far_pushes += 1;
            self.far.push(key);
        }
    }

    #[inline(never)]
    fn insert_near(&mut self, key: Key) {
        if self.near.len() >= NEAR_MAX {
            return self.overflow_near(key);
        }
        self.near.push(key);
        replace_last(&mut self.near, key);
    }

    /// Handles a full `near`: the key goes to the heap, and a wheel is built if there is none.
    #[cold]
    fn overflow_near(&mut self, key: Key) {
        self.far_pushes += 1;
        self.far.push(key);
        if self.limit == Time::MAX {
            self.redistribute();
        }
    }

    /// Pops the next event, unless it is after `until`.
    #[inline(always)]
    pub(crate) fn pop_until(&mut self, until: Time) -> Option<Key> {
        if let Some(key) = self.take_incoming() {
            if key.time <= until && self.far.first().is_none_or(|far| key.is_before(far)) {
                self.pops += 1;
                return Some(self.exchange(key));
            }
            self.insert_near(key);
        }
        let key = self.pop_stored(until);
        (key.order != Order::NONE).then_some(key)
    }

    /// The rest of `pop_until`, once `incoming` is empty. Returns [`Key::NONE`] for no event,
    /// because a bare `Key` is returned in CPU registers whereas an `Option<Key>` is not.
    #[inline(never)]
    fn pop_stored(&mut self, until: Time) -> Key {
        loop {
            if let Some(&key) = self.near.last() {
                if let Some(far) = self.far.first()
                    && far.is_before(&key)
                {
                    if far.time > until {
                        return Key::NONE;
                    }
                    self.pops += 1;
                    return self.far.pop().unwrap_or(Key::NONE);
                }
                if key.time > until {
                    return Key::NONE;
                }
                self.pops += 1;
                self.near.pop();
                return key;
            }
            if !self.refill() {
                return Key::NONE;
            }
        }
    }

    /// Puts a key into `near` and takes out the earliest, which may be the same key.
    #[inline(always)]
    fn exchange(&mut self, key: Key) -> Key {
        match self.near.last() {
            Some(&next) if next.is_before(&key) => {
                replace_last(&mut self.near, key);
                next
            }
            _ => key,
        }
    }

    /// Fills `near`, which is empty; false if there is nothing to fill it with.
    #[inline(never)]
    fn refill(&mut self) -> bool {
        if self.pops >= self.review_after {
            self.review();
            if !self.near.is_empty() {
                return true;
            }
        }
        let far = self.far.first().map(|key| key.time);
        match self.wheel.first() {
            // An event in `far` may come before the wheel's next bucket.
            Some(bucket) if far.is_none_or(|far| far >= bucket.start) => {
                self.limit = self.wheel.take(bucket, &mut self.near);
                sort_later_first(&mut self.near);
            }
            _ => {
                let Some(key) = self.far.pop() else {
                    // The queue is empty, so go back to using only `near`.
                    self.limit = Time::MAX;
                    return false;
                };
                if self.limit != Time::MAX {
                    self.limit = self.wheel.advance_past(key.time);
                }
                self.near.push(key);
            }
        }
        true
    }

    /// Rebuilds the wheel if its shape no longer suits the events. `near` must be empty.
    fn review(&mut self) {
        let pending = self.len();
        if self.limit == Time::MAX || pending < FEW_EVENTS {
            self.redistribute();
        } else {
            let passed = self.limit.since(self.last_review).as_nanos();
            let shape = Shape::new(passed / self.pops.max(1), pending);
            if !self.wheel.shape().is_similar_to(shape) {
                self.rebuild_wheel(shape);
            } else if self.far_pushes > self.pops / 8 {
                self.rebuild_wheel(self.wheel.shape().doubled());
            }
        }
        self.begin_review();
    }

    fn begin_review(&mut self) {
        self.last_review = if self.limit == Time::MAX {
            Time::ZERO
        } else {
            self.limit
        };
        self.pops = 0;
        self.far_pushes = 0;
        self.review_after = MIN_POPS_PER_REVIEW.max(2 * self.len() as u64);
    }

    /// Redistributes all events: into `near` if there are few, and otherwise over a wheel whose
    /// bucket width is estimated from the gaps between them.
    fn redistribute(&mut self) {
        let pending = self.len();
        if pending < FEW_EVENTS {
            let mut all = self.take_all();
            all.sort_unstable_by(later_first);
            self.near = all;
            self.wheel = Wheel::default();
            self.limit = Time::MAX;
            return;
        }
        let mut all = self.take_all();
        all.sort_unstable_by(later_first);
        // Use only the earliest three quarters, since a few events may be very far away.
        let first = all[pending - 1].time;
        let third_quartile = all[pending / 4].time;
        let gap = third_quartile.since(first).as_nanos() / (pending as u64 * 3 / 4).max(1);
        self.fill(Shape::new(gap, pending), all);
        self.begin_review();
    }

    fn rebuild_wheel(&mut self, shape: Shape) {
        let all = self.take_all();
        self.fill(shape, all);
    }

    /// Empties all three tiers.
    fn take_all(&mut self) -> Vec<Key> {
        let mut all = std::mem::take(&mut self.near);
        all.extend(self.take_incoming());
        self.wheel.take_all(&mut all);
        self.far.take_all(&mut all);
        all
    }

    fn fill(&mut self, shape: Shape, all: Vec<Key>) {
        let first = all.iter().map(|key| key.time).min().unwrap_or(Time::ZERO);
        self.limit = self.wheel.reshape(shape, first);
        for &key in &all {
            if !self.wheel.put(key) {
                self.far.push(key);
            }
        }
        // Keep the allocation.
        self.near = all;
        self.near.clear();
    }

    /// The time of the next event.
    pub(crate) fn next_time(&self) -> Option<Time> {
        self.peek().map(|key| key.time)
    }

    /// The next event.
    pub(crate) fn peek(&self) -> Option<Key> {
        let near = earlier(self.incoming(), self.near.last().copied());
        earlier(
            near.or_else(|| self.wheel.peek()),
            self.far.first().copied(),
        )
    }

    /// Keeps only the events for which `keep` holds.
    pub(crate) fn retain(&mut self, keep: impl Fn(Key) -> bool) {
        let mut all = self.take_all();
        all.retain(|&key| keep(key));
        if self.limit == Time::MAX {
            for key in all {
                self.push(key);
            }
        } else {
            self.fill(self.wheel.shape(), all);
        }
    }

    /// Allocated bytes, including unused capacity.
    pub(crate) fn size_bytes(&self) -> usize {
        self.near.capacity() * size_of::<Key>() + self.wheel.size_bytes() + self.far.size_bytes()
    }
}

#[inline]
fn earlier(a: Option<Key>, b: Option<Key>) -> Option<Key> {
    match (a, b) {
        (Some(a), Some(b)) => Some(if b.is_before(&a) { b } else { a }),
        _ => a.or(b),
    }
}

/// Descending order, which puts the next event last.
fn later_first(a: &Key, b: &Key) -> std::cmp::Ordering {
    (b.time, b.order).cmp(&(a.time, a.order))
}

/// Sorts with the next event last, by insertion for the usual small bucket.
#[inline]
fn sort_later_first(keys: &mut [Key]) {
    if keys.len() > FEW_EVENTS {
        return keys.sort_unstable_by(later_first);
    }
    for end in 1..keys.len() {
        let key = keys[end];
        replace_last(&mut keys[..=end], key);
    }
}

/// Drops the last key and inserts `key` among the others, which are sorted with the next event last.
#[inline(always)]
fn replace_last(keys: &mut [Key], key: Key) {
    let Some((mut gap, others)) = keys.split_last_mut() else {
        return;
    };
    for other in others.iter_mut().rev() {
        if !other.is_before(&key) {
            break;
        }
        *gap = *other;
        gap = other;
    }
    *gap = key;
}

#[cfg(test)]
mod tests;

//! Tests timers against a sorted list.

use std::collections::BTreeMap;

use proptest::prelude::*;

use super::*;
use crate::{Purpose, Span, Stream};

const NODE: NodeId = NodeId(0);

/// The timers and their queue, driven as a world does.
struct Harness {
    timers: Timers,
    /// The timers' payloads by slot, as a world stores them.
    payloads: BTreeMap<u32, u32>,
    queue: Queue,
    sequence: u64,
    now: Time,
}

impl Harness {
    fn new() -> Self {
        Self {
            timers: Timers::new(),
            payloads: BTreeMap::new(),
            queue: Queue::default(),
            sequence: 0,
            now: Time::ZERO,
        }
    }

    fn at(&mut self, after: Span) -> (Time, u64) {
        self.sequence += 1;
        (self.now + after, self.sequence)
    }

    fn set(&mut self, after: Span, payload: u32) -> TimerId {
        let at = self.at(after);
        let id = self.timers.set(&mut self.queue, at, NODE, self.now);
        let id = id.expect("a timer slot is free");
        self.payloads.insert(id.slot(), payload);
        id
    }

    fn reset(&mut self, id: TimerId, after: Span) -> bool {
        let at = self.at(after);
        self.timers.reset(&mut self.queue, at, id)
    }

    /// The next timer that fires.
    fn fire(&mut self) -> Option<(Time, TimerId, u32)> {
        while let Some(key) = self.queue.pop_until(Time::MAX) {
            if self.timers.check_popped(&mut self.queue, key).is_some() {
                let fired = self.timers.take_due(key.order)?;
                self.now = key.time;
                let payload = self.payloads.remove(&fired.id.slot())?;
                return Some((key.time, fired.id, payload));
            }
        }
        None
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 200,
        failure_persistence: None,
        ..Default::default()
    })]

    /// After any sequence of sets, cancellations and resets, the same timers fire at the same times
    /// and in the same order as from a sorted list.
    #[test]
    fn timers_fire_as_from_a_sorted_list(seed in any::<u64>(), turns in 1..600u32) {
        let mut rng = Stream::derive(seed, Purpose::Chaos, 0);
        let mut harness = Harness::new();
        let mut list: BTreeMap<(Time, u64), (TimerId, u32)> = BTreeMap::new();
        let mut known: Vec<TimerId> = Vec::new();
        for payload in 0..turns {
            // Delays are coarse, so that many timers are due at the same time.
            let after = Span(rng.range(0, 20) * 1_000);
            let old = (!known.is_empty()).then(|| known[rng.index(known.len())]);
            let place = old.and_then(|old| {
                list.iter().find(|(_, (id, _))| *id == old).map(|(place, _)| *place)
            });
            match (rng.range(0, 9), old) {
                (0..=3, _) | (_, None) => {
                    let id = harness.set(after, payload);
                    list.insert((harness.now + after, harness.sequence), (id, payload));
                    known.push(id);
                }
                (4..=6, Some(old)) => {
                    prop_assert_eq!(harness.reset(old, after), place.is_some());
                    if let Some(timer) = place.and_then(|place| list.remove(&place)) {
                        list.insert((harness.now + after, harness.sequence), timer);
                    }
                }
                (7, Some(old)) => {
                    let expected = place.and_then(|place| list.remove(&place));
                    prop_assert_eq!(harness.timers.cancel(old), expected.is_some());
                }
                _ => {
                    let expected = list.pop_first().map(|((at, _), (id, n))| (at, id, n));
                    prop_assert_eq!(harness.fire(), expected);
                }
            }
            prop_assert_eq!(harness.timers.iter().count(), list.len());
        }
        while let Some(((at, _), (id, payload))) = list.pop_first() {
            prop_assert_eq!(harness.fire(), Some((at, id, payload)));
        }
        prop_assert_eq!(harness.fire(), None);
        prop_assert_eq!((harness.timers.stale, harness.queue.len()), (0, 0));
    }
}

#[test]
fn moving_a_timer_later_costs_no_queue_entry() {
    let mut harness = Harness::new();
    let id = harness.set(Span(10), 1);
    for after in 11..1_000 {
        assert!(harness.reset(id, Span(after)));
    }
    assert_eq!(harness.queue.len(), 1);
    assert_eq!(harness.fire(), Some((Time(999), id, 1)));
    assert!(!harness.reset(id, Span(1)), "it has fired");
}

#[test]
fn stale_entries_do_not_accumulate() {
    let mut harness = Harness::new();
    // Each timer is set about a year ahead and cancelled. The next one reuses its slot with an
    // earlier time, which leaves a stale queue entry.
    for turn in 0..100_000 {
        let far = harness.set(Span::from_secs(31_536_000 - turn), 0);
        assert!(harness.timers.cancel(far));
    }
    assert!(harness.queue.len() < 200, "{} entries", harness.queue.len());
    // The same holds for a timer that keeps moving to an earlier time.
    let id = harness.set(Span::from_secs(1), 0);
    for turn in 0..100_000 {
        assert!(harness.reset(id, Span(1_000_000 - turn)));
    }
    assert!(harness.queue.len() < 200, "{} entries", harness.queue.len());
}

/// The order of reuse matters because it determines timers' ids, which are part of fingerprints.
#[test]
fn the_slot_that_was_freed_last_is_reused_first() {
    let mut harness = Harness::new();
    let ids = [40, 10, 30, 20].map(|after| harness.set(Span(after), 0));
    assert!(harness.timers.cancel(ids[2]));
    assert_eq!(harness.fire(), Some((Time(10), ids[1], 0)));
    harness.timers.clear_node(NODE);
    for (slot, generation) in [(3, 1), (0, 1), (1, 1), (2, 1), (4, 0)] {
        assert_eq!(harness.set(Span(5), 0), TimerId::new(slot, generation));
    }
}

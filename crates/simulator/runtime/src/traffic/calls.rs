//! A client's outstanding requests.

use std::collections::VecDeque;

use faultline_sim::{Outbox, Process, Span, Time};

/// How many of the latest timed-out requests are remembered, to distinguish a late response from a
/// duplicate.
const EXPIRED_MAX: usize = 4_096;

/// An outstanding request.
#[derive(Clone, Debug, PartialEq)]
pub struct Call<T> {
    /// Its sequence number, which starts at 1 by default.
    pub number: u32,
    /// When it was sent.
    pub sent: Time,
    /// The client's own data, such as the server that it chose.
    pub about: T,
}

/// The result of matching a response to its request.
#[derive(Clone, Debug, PartialEq)]
pub enum Answer<T> {
    /// It came in time.
    InTime {
        /// The request, which is no longer outstanding.
        call: Call<T>,
        /// The time from the request to this response.
        latency: Span,
    },
    /// It came after the request had timed out.
    Late {
        /// The time from the request to this response.
        latency: Span,
    },
    /// It matches no request: it is a duplicate, or the client has forgotten the request.
    Unknown,
}

/// Values sorted by request number. Removing one leaves a gap, because an overloaded client would
/// otherwise shift thousands of elements for each response. Neither end is ever a gap.
#[derive(Clone, Debug)]
struct ByNumber<V> {
    slots: VecDeque<(u32, Option<V>)>,
    len: usize,
}

impl<V> ByNumber<V> {
    fn new() -> Self {
        Self {
            slots: VecDeque::new(),
            len: 0,
        }
    }

    fn position(&self, number: u32) -> Result<usize, usize> {
        self.slots
            .binary_search_by_key(&number, |(other, _)| *other)
    }

    fn insert(&mut self, number: u32, value: V) {
        self.len += 1;
        if self.slots.back().is_none_or(|(last, _)| *last < number) {
            return self.slots.push_back((number, Some(value)));
        }
        match self.position(number) {
            Ok(position) => {
                self.len -= usize::from(self.slots[position].1.replace(value).is_some())
            }
            Err(position) => self.slots.insert(position, (number, Some(value))),
        }
    }

    fn get(&self, number: u32) -> Option<&V> {
        self.slots[self.position(number).ok()?].1.as_ref()
    }

    fn remove(&mut self, number: u32) -> Option<V> {
        Some(self.remove_at(self.position(number).ok()?)?.1)
    }

    fn remove_at(&mut self, position: usize) -> Option<(u32, V)> {
        let (number, value) = self.slots.get_mut(position)?;
        let removed = (*number, value.take()?);
        self.len -= 1;
        while let Some((_, None)) = self.slots.front() {
            self.slots.pop_front();
        }
        while let Some((_, None)) = self.slots.back() {
            self.slots.pop_back();
        }
        if self.slots.len() > self.len * 3 / 2 {
            self.slots.retain(|(_, value)| value.is_some());
        }
        Some(removed)
    }

    fn iter(&self) -> impl DoubleEndedIterator<Item = (u32, &V)> {
        let slots = self.slots.iter();
        slots.filter_map(|(number, value)| Some((*number, value.as_ref()?)))
    }
}

/// A client's outstanding requests, in the order in which they were sent.
///
/// All have the same timeout, so one timer is enough: [`watch`](Self::watch) sets it, and when it
/// fires, [`give_up`](Self::give_up) returns the requests that have timed out.
#[derive(Clone, Debug)]
pub struct Calls<T> {
    timeout: Span,
    last: u32,
    /// By request number: the send time, the deadline on the client's clock, and the client's data.
    open: ByNumber<(Time, Time, T)>,
    recently_expired: ByNumber<Time>,
    /// Whether a timer is set for the oldest request's deadline.
    is_timer_set: bool,
    answered: u64,
    timed_out: u64,
}

impl<T> Calls<T> {
    /// An empty set of requests with this timeout.
    pub fn new(timeout: Span) -> Self {
        Self {
            timeout,
            last: 0,
            open: ByNumber::new(),
            recently_expired: ByNumber::new(),
            is_timer_set: false,
            answered: 0,
            timed_out: 0,
        }
    }

    /// Numbers requests from `last + 1`, so that a restarted client does not accept responses to an
    /// earlier incarnation.
    pub fn numbered_after(mut self, last: u32) -> Self {
        self.last = last;
        self
    }

    /// Records a request and returns its number, which the response must carry. Latency is measured
    /// from the true time `now`, and the timeout from the client's `clock`.
    pub fn send(&mut self, now: Time, clock: Time, about: T) -> u32 {
        self.last = self.last.wrapping_add(1);
        let deadline = clock + self.timeout;
        self.open.insert(self.last, (now, deadline, about));
        self.last
    }

    /// Matches a response to the request with this number.
    pub fn answer(&mut self, now: Time, number: u32) -> Answer<T> {
        if let Some((sent, _, about)) = self.open.remove(number) {
            self.answered += 1;
            return Answer::InTime {
                call: Call {
                    number,
                    sent,
                    about,
                },
                latency: now.since(sent),
            };
        }
        match self.recently_expired.remove(number) {
            Some(sent) => Answer::Late {
                latency: now.since(sent),
            },
            None => Answer::Unknown,
        }
    }

    /// Sets a timer for the oldest request's deadline, unless one is already set.
    pub fn watch<P: Process>(&mut self, timer: P::Timer, out: &mut Outbox<'_, P>) {
        if !self.is_timer_set
            && let Some(deadline) = self.deadline()
        {
            self.is_timer_set = true;
            out.set_timer(timer, deadline.since(out.clock()));
        }
    }

    /// Removes and returns the requests that have timed out by the client's clock. Call it when the
    /// timer from [`watch`](Self::watch) fires.
    pub fn give_up(&mut self, clock: Time) -> Vec<Call<T>> {
        self.is_timer_set = false;
        std::iter::from_fn(|| self.expired(clock)).collect()
    }

    /// The oldest request's deadline, on the client's clock.
    pub fn deadline(&self) -> Option<Time> {
        let (_, (_, deadline, _)) = self.open.iter().next()?;
        Some(*deadline)
    }

    /// Removes and returns the oldest request if it has timed out by the client's clock. Call it
    /// until it returns `None`.
    pub fn expired(&mut self, clock: Time) -> Option<Call<T>> {
        if self.deadline()? > clock {
            return None;
        }
        let (number, (sent, _, about)) = self.open.remove_at(0)?;
        self.timed_out += 1;
        if self.recently_expired.len == EXPIRED_MAX {
            self.recently_expired.remove_at(0);
        }
        self.recently_expired.insert(number, sent);
        Some(Call {
            number,
            sent,
            about,
        })
    }

    /// The client's data for an outstanding request.
    pub fn get(&self, number: u32) -> Option<&T> {
        self.open.get(number).map(|(.., about)| about)
    }

    /// The outstanding requests, the oldest first: number, send time and the client's data.
    pub fn iter(&self) -> impl Iterator<Item = (u32, Time, &T)> {
        let open = self.open.iter();
        open.map(|(number, (sent, _, about))| (number, *sent, about))
    }

    /// The outstanding requests with numbers above this, the latest first.
    pub fn after(&self, number: u32) -> impl Iterator<Item = (u32, &T)> {
        let open = self.open.iter().rev();
        let open = open.map(|(number, (.., about))| (number, about));
        open.take_while(move |(other, _)| *other > number)
    }

    /// How many requests are outstanding.
    pub fn open(&self) -> usize {
        self.open.len
    }

    /// How many requests were sent.
    pub fn sent(&self) -> u64 {
        self.answered + self.timed_out + self.open.len as u64
    }

    /// How many were answered in time.
    pub fn answered(&self) -> u64 {
        self.answered
    }

    /// How many timed out.
    pub fn timed_out(&self) -> u64 {
        self.timed_out
    }

    /// Its approximate size on the heap, in bytes.
    pub fn size_bytes(&self) -> usize {
        // The buffers are about two thirds full.
        let per_request = size_of::<(u32, Time, Time, T)>() * 3 / 2;
        self.open.len * per_request + self.recently_expired.len * size_of::<(u32, Time)>() * 3 / 2
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TIMEOUT: Span = Span::from_secs(5);
    const HOUR: Span = Span::from_secs(3_600);

    #[test]
    fn an_answer_in_time_has_its_latency_and_ends_the_call() {
        let mut calls = Calls::new(TIMEOUT);
        let at = Time::from_secs;
        let first = calls.send(at(1), at(1), "a");
        let second = calls.send(at(2), at(2), "b");
        assert_eq!((first, second, calls.open()), (1, 2, 2));
        let answer = calls.answer(Time::from_millis(2_250), second);
        let call = Call {
            number: 2,
            sent: Time::from_secs(2),
            about: "b",
        };
        let latency = Span::from_millis(250);
        assert_eq!(answer, Answer::InTime { call, latency });
        assert_eq!(calls.answer(Time::from_secs(3), second), Answer::Unknown);
        assert_eq!(calls.get(first), Some(&"a"));
        assert_eq!((calls.sent(), calls.answered()), (2, 1));
    }

    #[test]
    fn calls_time_out_in_order_and_late_answers_are_recognised() {
        let mut calls = Calls::new(TIMEOUT);
        assert_eq!(calls.deadline(), None);
        for second in 1..=3 {
            // The client's clock is an hour ahead.
            let now = Time::from_secs(second);
            calls.send(now, now + HOUR, second);
        }
        assert_eq!(calls.deadline(), Some(Time::from_secs(6) + HOUR));
        assert_eq!(calls.after(1).collect::<Vec<_>>(), [(3, &3), (2, &2)]);
        assert_eq!(calls.expired(Time::from_millis(5_999) + HOUR), None);
        let recently_expired = calls.give_up(Time::from_secs(7) + HOUR).into_iter();
        assert_eq!(
            recently_expired.map(|call| call.about).collect::<Vec<_>>(),
            [1, 2]
        );
        assert_eq!(calls.deadline(), Some(Time::from_secs(8) + HOUR));
        let latency = Span::from_secs(7);
        assert_eq!(
            calls.answer(Time::from_secs(8), 1),
            Answer::Late { latency }
        );
        assert_eq!(calls.answer(Time::from_secs(8), 1), Answer::Unknown);
        assert_eq!((calls.timed_out(), calls.open()), (2, 1));
        assert_eq!(calls.iter().map(|(number, ..)| number).next(), Some(3));
    }

    #[test]
    fn calls_answered_out_of_order_leave_the_others_in_order() {
        let mut calls = Calls::new(TIMEOUT);
        let mut open = Vec::from_iter((0..100).map(|_| calls.send(Time::ZERO, Time::ZERO, ())));
        for number in (0..100).map(|index| index * 37 % 100 + 1) {
            assert_ne!(calls.answer(Time::ZERO, number), Answer::Unknown);
            assert_eq!(calls.answer(Time::ZERO, number), Answer::Unknown);
            open.retain(|other| *other != number);
            assert_eq!(Vec::from_iter(calls.iter().map(|call| call.0)), open);
            assert_eq!(
                calls.clone().give_up(Time::ZERO + TIMEOUT).len(),
                calls.open()
            );
        }
    }

    #[test]
    fn memory_for_timed_out_calls_is_bounded() {
        let mut calls = Calls::new(Span::ZERO);
        for _ in 0..10_000 {
            calls.send(Time::ZERO, Time::ZERO, ());
        }
        assert_eq!(calls.give_up(Time::ZERO).len(), 10_000);
        assert_eq!((calls.timed_out(), calls.sent()), (10_000, 10_000));
        assert_eq!(calls.answer(Time::ZERO, 1), Answer::Unknown);
        let latency = Span::ZERO;
        assert_eq!(calls.answer(Time::ZERO, 10_000), Answer::Late { latency });
        assert!(calls.size_bytes() < 200_000);
    }
}

//! The outcome of every request that a group of clients wanted to make.
//!
//! Counting missed deadlines still leaves two ways for an outage to go unmeasured, and this module
//! covers both. With a long deadline, stuck requests are not yet counted as missed, and users in a
//! closed loop stop sending while they wait (*coordinated omission*).

use std::collections::{VecDeque, vec_deque};

use faultline_runtime::traffic::Latencies;
use faultline_sim::{Span, Time};

use crate::design::settings::{Arrivals, Clients};
use crate::message::Request;
use crate::status::Outcomes;

/// However long the deadline is, a request is not presumed to be on time for longer than this.
const PRESUMED_ON_TIME_MAX: Span = Span::from_secs(1);

#[derive(Clone)]
pub(crate) struct Waits {
    deadline: Span,
    /// The users' think time, or `None` in an open loop.
    think_time: Option<Span>,
    /// The requests that have no answer, oldest first.
    open: VecDeque<Request>,
    ended: Outcomes,
    /// The total latency of the requests that were on time.
    on_time_latency: Span,
}

impl Waits {
    pub(super) fn new(clients: &Clients) -> Self {
        Self {
            deadline: clients.deadline,
            think_time: (clients.arrivals == Arrivals::Closed).then_some(clients.think_time),
            open: VecDeque::new(),
            ended: Outcomes::default(),
            on_time_latency: Span::ZERO,
        }
    }

    pub(super) fn begin(&mut self, request: Request) {
        self.open.push_back(request);
    }

    pub(super) fn finish(
        &mut self,
        request: Request,
        now: Time,
        has_failed: bool,
        latencies: &mut Latencies,
    ) {
        if let Ok(index) = self.open.binary_search_by_key(&request.id, |open| open.id) {
            self.open.remove(index);
            self.end(now.since(request.began), has_failed, latencies);
        }
    }

    /// Ends every open request as a failure, because the clients have crashed and can never get the
    /// answers.
    pub(super) fn abandon(&mut self, now: Time, latencies: &mut Latencies) {
        for Request { began, .. } in std::mem::take(&mut self.open) {
            self.end(now.since(began), true, latencies);
        }
    }

    fn end(&mut self, wait: Span, has_failed: bool, latencies: &mut Latencies) {
        if !has_failed && wait <= self.deadline {
            self.ended.on_time += 1;
            self.on_time_latency += wait;
            return latencies.record(Time::ZERO, wait);
        }
        self.ended.failed += u64::from(has_failed);
        self.ended.late += u64::from(!has_failed);
        self.ended.unsent += self.unsent_during(wait);
        self.record_with_unsent(wait, latencies);
    }

    /// In a closed loop, the time from one of a user's requests to the next in a healthy system.
    fn cycle(&self) -> Option<Span> {
        Some(self.think_time? + Span(self.on_time_latency.0 / self.ended.on_time.max(1)))
    }

    fn unsent_during(&self, wait: Span) -> f64 {
        self.cycle()
            .map_or(0.0, |cycle| wait.0 as f64 / cycle.0 as f64)
    }

    /// Records a wait, and corrects for coordinated omission by also recording the requests that
    /// the user would have made meanwhile, each of which has waited one cycle less.
    fn record_with_unsent(&self, mut wait: Span, latencies: &mut Latencies) {
        latencies.record(Time::ZERO, wait);
        let Some(cycle) = self.cycle() else { return };
        while wait > cycle {
            wait = Span(wait.0 - cycle.0);
            latencies.record(Time::ZERO, wait);
        }
    }

    fn older_than(&self, age: Span, now: Time) -> usize {
        self.open
            .partition_point(|request| now.since(request.began) > age)
    }

    /// The requests that have been open for too long, oldest first.
    pub fn requests_waiting(&self, now: Time) -> vec_deque::Iter<'_, Request> {
        self.open
            .range(..self.older_than(self.deadline.min(PRESUMED_ON_TIME_MAX), now))
    }

    /// How long each of the requests that have been open for too long has waited.
    fn waiting(&self, now: Time) -> impl ExactSizeIterator<Item = Span> {
        self.requests_waiting(now)
            .map(move |request| now.since(request.began))
    }

    pub(super) fn record_waiting(&self, now: Time, latencies: &mut Latencies) {
        for wait in self.waiting(now) {
            self.record_with_unsent(wait, latencies);
        }
    }

    pub fn at(&self, now: Time) -> Outcomes {
        let waiting = self.waiting(now).len();
        let unsent: f64 = match self.think_time {
            Some(_) => self.waiting(now).map(|wait| self.unsent_during(wait)).sum(),
            None => 0.0,
        };
        Outcomes {
            waiting: waiting as u64,
            undecided: (waiting - self.older_than(self.deadline, now)) as u64,
            unsent: self.ended.unsent + unsent,
            longest_wait: self.waiting(now).next().map(|wait| (wait, self.open[0].id)),
            ..self.ended
        }
    }

    pub(super) fn size_bytes(&self) -> usize {
        self.open.len() * size_of::<Request>()
    }
}

//! Moves a copy of the run through time, yielding after each slice of events so that the page stays
//! responsive.

use std::future::poll_fn;
use std::task::Poll;

use faultline_runtime::commands::Names;
use faultline_runtime::{Lab, Scene};
use faultline_sim::{MessageId, NodeId, Span, Time};
use faultline_view::Label;

use super::faults::Faults;
use super::trail::Trail;
use super::{Category, cases};
use crate::Studio;
use crate::design::Kind;
use crate::event::Event;
use crate::message::{Request, RequestId};
use crate::status::Anomaly;

/// How many events run between two yields.
const SLICE_EVENTS: u64 = 8_000;
/// A seek may copy a checkpoint, which takes about as long as running this many events.
const SEEK_EVENTS: u64 = 1_000;
/// An interval this short is quicker to step through than to bisect.
const MIN_BISECT_INTERVAL: Span = Span::from_millis(500);
/// How long to follow an unanswered request after its last event. This exceeds the longest timeout,
/// after which the client may never hear anything.
const UNANSWERED_FOLLOW_TIME: Span = Span::from_secs(61);
/// How long to watch for work that goes on after the client has its answer.
const FOLLOW_TIME_AFTER_ANSWER: Span = Span::from_secs(15);
const ONE_NANOSECOND: Span = Span::from_nanos(1);

pub(super) struct Replay {
    lab: Lab,
    /// The cursor of the original run.
    pub cursor: Time,
    events_since_yield: u64,
    /// How many lines had been logged before the last step.
    lines: u64,
}

impl Replay {
    pub fn new(lab: &Lab) -> Self {
        Self {
            lab: lab.untraced(),
            cursor: lab.now(),
            events_since_yield: 0,
            lines: 0,
        }
    }

    pub fn run(&self) -> &Scene<Studio> {
        self.lab.scene()
    }

    pub fn faults(&self) -> Faults {
        Faults::of(&self.lab)
    }

    /// A machine's name in a sentence. A group of clients usually has a plural name, but only one
    /// client matters here.
    pub fn name(&self, node: NodeId) -> Label {
        match self.run().config().kind_of(node) {
            Kind::Clients => "the client".into(),
            _ => self.run().config().name_in_sentence(node).into(),
        }
    }

    pub fn message_name(&self, id: MessageId) -> String {
        Names(&self.run().names).message(id)
    }

    async fn count_events_and_yield(&mut self, events: u64) {
        self.events_since_yield += events;
        poll_fn(|_| {
            if self.events_since_yield < SLICE_EVENTS {
                return Poll::Ready(());
            }
            self.events_since_yield = 0;
            Poll::Pending
        })
        .await;
    }

    pub async fn seek(&mut self, to: Time) {
        loop {
            let progress = self.lab.seek(to, SLICE_EVENTS - self.events_since_yield);
            self.count_events_and_yield(progress.events + SEEK_EVENTS)
                .await;
            if progress.reached {
                return;
            }
        }
    }

    /// Runs the next event or command, unless it comes after `until`.
    async fn step(&mut self, until: Time) -> bool {
        self.count_events_and_yield(1).await;
        self.lines = self.run().line_count();
        self.lab.next_time().is_some_and(|next| next <= until) && self.lab.step()
    }

    /// The events that machines reported in the last step.
    pub fn reported(&self) -> impl Iterator<Item = (NodeId, Event)> {
        self.run()
            .log_after(self.lines)
            .map(|&(_, node, event)| (node, event))
    }

    /// Bisects to the step in which `predicate` became true, and returns its time. Returns `None`
    /// unless it is true at `until`.
    pub async fn find(
        &mut self,
        mut until: Time,
        predicate: &dyn Fn(&Scene<Studio>) -> bool,
    ) -> Option<Time> {
        self.seek(until).await;
        if !predicate(self.run()) {
            return None;
        }
        let mut from = Time::ZERO;
        while until.since(from) > MIN_BISECT_INTERVAL {
            let middle = from + until.since(from).scaled(0.5);
            self.seek(middle).await;
            *(if predicate(self.run()) {
                &mut until
            } else {
                &mut from
            }) = middle;
        }
        self.seek(from).await;
        while self.step(until).await && !predicate(self.run()) {}
        Some(self.lab.now())
    }

    pub async fn find_request(&mut self, id: RequestId, until: Time) -> Option<Request> {
        self.find(until, &|run| run.system.has_begun(id)).await?;
        self.reported().find_map(|(_, event)| match event {
            Event::Began { request } if request.id == id => Some(request),
            _ => None,
        })
    }

    /// Finds an anomaly by its index. The audit keeps only the first and the latest cases, so for
    /// any other this replays to the moment when it was the latest.
    pub async fn find_anomaly(&mut self, category: Category, index: u64) -> Option<Anomaly> {
        let find_retained = |run: &Scene<Studio>| {
            cases(&run.system, category)?
                .iter_all()
                .find(|anomaly| anomaly.index == index)
                .copied()
        };
        if find_retained(self.run()).is_none() {
            self.find(self.cursor, &|run| {
                cases(&run.system, category).is_some_and(|cases| cases.count > index)
            })
            .await?;
        }
        find_retained(self.run())
    }

    /// How a write was lost, if it is lost at `until`.
    pub async fn find_loss(&mut self, write: Request, until: Time) -> Option<Anomaly> {
        if write.is_read() {
            return None;
        }
        self.find(until, &|run| run.system.audit.is_lost(write.id))
            .await?;
        self.run()
            .system
            .audit
            .findings
            .lost
            .iter_all()
            .rfind(|anomaly| anomaly.request.id == write.id)
            .copied()
    }

    /// When a cache last stored a key before `until`, and for which read.
    pub async fn find_fill(
        &mut self,
        cache: NodeId,
        target_key: u32,
        mut until: Time,
    ) -> Option<(Time, RequestId)> {
        let mut length = MIN_BISECT_INTERVAL;
        let mut found = None;
        while found.is_none() && until > Time::ZERO {
            let from = until - length;
            self.seek(from).await;
            while self.step(until).await {
                let fill = self.reported().find_map(|(node, event)| match event {
                    Event::Filled { id, key, .. } if (node, key) == (cache, target_key) => {
                        Some((self.lab.now(), id))
                    }
                    _ => None,
                });
                found = fill.or(found);
            }
            until = from;
            length = length * 2;
        }
        found
    }

    /// Records the trail of a request until nothing more happens for the request and `is_enough`
    /// accepts the trail.
    pub async fn trail(&mut self, request: Request, is_enough: impl Fn(&Trail) -> bool) -> Trail {
        self.seek(request.began - ONE_NANOSECOND).await;
        let mut trail = Trail::new(request, self.run());
        while !(trail.is_over() && is_enough(&trail)) {
            let deadline = match trail.finished {
                Some((at, _)) => at + FOLLOW_TIME_AFTER_ANSWER,
                None => trail.last_event() + UNANSWERED_FOLLOW_TIME,
            };
            let events = self.lab.events();
            if !self.step(deadline.max(self.cursor)).await {
                break;
            }
            trail.observe(self, self.lab.events() == events);
        }
        trail
    }
}

//! The *trail* of a request: everything that happened for it, as a tree of attempts (calls between
//! machines) and visits (a machine's handling of an attempt).

mod gathered;
mod packets;

use faultline_runtime::Scene;
use faultline_sim::{MessageId, NodeId, Span, Time};

use super::replay::Replay;
use crate::Studio;
use crate::design::Kind;
use crate::event::Event;
use crate::message::{Answer, Failure, Outcome, Request, RequestId};
use crate::plan::Plan;
use crate::status::Anomaly;
use packets::Packets;
pub(super) use packets::{Content, Loss, Packet};

/// A queue may redeliver for ever, so an answered request is followed for only this many attempts.
const ATTEMPTS_MAX: usize = 100;

pub(super) struct Trail {
    pub request: Request,
    pub finished: Option<(Time, Answer)>,
    /// The first anomaly that the audit found while the request was under way.
    pub anomaly: Option<Anomaly>,
    pub attempts: Vec<Attempt>,
    pub unsent: Vec<Unsent>,
    /// The request's visits to machines, starting with the client's own.
    pub visits: Vec<Visit>,
    pub packets: Packets,
    events: Vec<(Time, NodeId, Event)>,
    /// The time up to which the request has been watched.
    pub now: Time,
    is_open: bool,
}

/// A call's position in the sequence of the request's events. Times cannot order them, because many
/// happen in the same instant.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Extent {
    pub connection: usize,
    /// Which of a fan-out's calls it is, or is a retry of.
    pub branch: u32,
    /// When it was sent, or began to wait for a pool.
    pub began: Time,
    /// How many events there had been when it began, and when it ended.
    pub opened: usize,
    pub closed: usize,
}

/// A call that is waiting for a pool, or that its connection has refused.
pub(super) struct Unsent {
    pub parent: usize,
    pub extent: Extent,
    pub ended: Option<Time>,
    pub failure: Option<Failure>,
}

/// One call from one machine to another.
pub(super) struct Attempt {
    /// The visit that made it.
    pub parent: usize,
    pub extent: Extent,
    /// The attempt of which it is a copy.
    pub hedge_of: Option<usize>,
    /// Whether the other attempt of a hedged pair succeeded first.
    pub is_cancelled: bool,
    call: u64,
    pub message: MessageId,
    pub to: NodeId,
    pub retry: u32,
    pub sent: Time,
    /// When the caller stopped waiting, and its answer, which is `None` if it crashed.
    pub ended: Option<(Time, Option<Answer>)>,
    /// The visit whose reply the caller used, and the message that brought it.
    pub reply: Option<(usize, MessageId)>,
}

/// A machine's handling of an attempt. There are two if the network duplicates the message.
pub(super) struct Visit {
    pub node: NodeId,
    incarnation: u32,
    /// The attempt and the message that brought it.
    pub arrival: Option<(usize, MessageId)>,
    pub received: Time,
    /// When a worker finished it, and after how much work.
    pub served: Option<(Time, Span)>,
    pub stored: Option<Time>,
    pub is_deduplicated: bool,
    /// Whether a queue still holds it.
    pub is_queued: bool,
    /// With single flight, the other read whose fetch it waited for.
    pub shared: Option<RequestId>,
    pub reply: Option<(Answer, MessageId)>,
    /// When it was answered, or its machine crashed.
    pub ended: Option<Time>,
    /// When it last made progress, unless it is waiting for a call.
    last_progress: Option<Time>,
    /// When it last made a call.
    last_call: Option<Time>,
    /// How many events there had been when it replied.
    pub closed: usize,
    is_queue: bool,
}

impl Extent {
    /// Whether both are attempts at the same call, assuming that one visit made both.
    pub fn is_same_call(self, other: Self) -> bool {
        (self.connection, self.branch) == (other.connection, other.branch)
    }
}

impl Attempt {
    pub fn answer(&self) -> Option<Answer> {
        self.ended?.1
    }

    /// Whether this caller gave up, rather than hearing of a timeout further on.
    pub fn timed_out(&self) -> bool {
        self.answer() == Some(Answer::new(Outcome::Failed(Failure::TimedOut), self.to))
    }
}

impl Visit {
    fn new(node: NodeId, arrival: Option<(usize, MessageId)>, run: &Scene<Studio>) -> Self {
        Self {
            node,
            incarnation: run.incarnation(node),
            arrival,
            received: run.now(),
            served: None,
            stored: None,
            is_deduplicated: false,
            is_queued: false,
            shared: None,
            reply: None,
            ended: None,
            last_progress: Some(run.now()),
            last_call: None,
            closed: usize::MAX,
            is_queue: run.config().kind_of(node) == Kind::Queue,
        }
    }

    pub fn outcome(&self) -> Option<Outcome> {
        self.reply.map(|(answer, _)| answer.outcome)
    }
}

impl Trail {
    pub fn new(request: Request, run: &Scene<Studio>) -> Self {
        Self {
            request,
            finished: None,
            anomaly: None,
            attempts: Vec::new(),
            unsent: Vec::new(),
            visits: Vec::new(),
            packets: Packets::new(run),
            events: Vec::new(),
            now: run.now(),
            is_open: true,
        }
    }

    pub fn is_over(&self) -> bool {
        !self.is_open && self.packets.have_arrived(self.now)
            || self.finished.is_some() && self.attempts.len() > ATTEMPTS_MAX
    }

    pub fn last_event(&self) -> Time {
        self.events
            .last()
            .map_or(self.request.began, |(at, ..)| *at)
    }

    /// When a machine first reported the given event.
    pub fn time_of(&self, node: NodeId, event: Event) -> Option<Time> {
        self.events
            .iter()
            .find(|entry| (entry.1, entry.2) == (node, event))
            .map(|(at, ..)| *at)
    }

    pub fn attempts_of(&self, visit: usize) -> impl DoubleEndedIterator<Item = (usize, &Attempt)> {
        self.attempts
            .iter()
            .enumerate()
            .filter(move |(_, attempt)| attempt.parent == visit)
    }

    pub fn visits_of(&self, attempt: usize) -> impl Iterator<Item = (usize, &Visit)> {
        self.visits.iter().enumerate().filter(move |(_, visit)| {
            visit
                .arrival
                .is_some_and(|(visit_attempt, _)| visit_attempt == attempt)
        })
    }

    /// The provider's visit that charged a payment, if the client was told that it had failed.
    pub fn orphaned_charge(&self, plan: &Plan) -> Option<&Visit> {
        self.finished?.1.outcome.failure()?;
        let mut visits = self.visits.iter();
        visits.find(|visit| visit.stored.is_some() && plan.kind_of(visit.node) == Kind::Outside)
    }

    /// Records the step that has just run.
    pub fn observe(&mut self, replay: &Replay, is_command: bool) {
        let run = replay.run();
        let id = self.request.id;
        self.now = run.now();
        if is_command {
            self.note_crashes(run);
        }
        let mut is_relevant = is_command;
        let mut fetcher = None;
        for (node, event) in replay.reported() {
            is_relevant |= self.packets.note_sent(id, node, event, run);
            if event.request() == Some(id) {
                is_relevant = true;
                self.events.push((self.now, node, event));
                self.apply(node, event, fetcher, run);
            }
            if let Event::Returned { id: other, .. } = event {
                fetcher = Some(other).filter(|other| *other != id);
            }
        }
        if is_relevant {
            self.packets.note_in_flight(id, run);
            let latest = run
                .system
                .audit
                .findings
                .kinds()
                .map(|cases| cases.iter_all().next_back().copied());
            self.anomaly = self.anomaly.or(latest
                .into_iter()
                .flatten()
                .find(|anomaly| anomaly.request.id == id));
        }
        if self.packets.note_losses(run) || is_relevant {
            self.is_open = self.visits.is_empty()
                || self
                    .visits
                    .iter()
                    .any(|visit| visit.ended.is_none() || visit.is_queued)
                || self.attempts.iter().any(|attempt| attempt.ended.is_none())
                || self.unsent.iter().any(|call| call.ended.is_none())
                || self.packets.has_unread_call();
        }
    }

    fn note_crashes(&mut self, run: &Scene<Studio>) {
        for (index, visit) in self.visits.iter_mut().enumerate() {
            if run.is_down(visit.node) || run.incarnation(visit.node) != visit.incarnation {
                visit.incarnation = run.incarnation(visit.node);
                visit.last_progress = Some(visit.received);
                visit.is_queued &= run.disk(visit.node).backlog.len() > 0;
                visit.ended.get_or_insert(self.now);
                for attempt in self
                    .attempts
                    .iter_mut()
                    .filter(|attempt| attempt.parent == index)
                {
                    attempt.ended.get_or_insert((self.now, None));
                    attempt.extent.closed = attempt.extent.closed.min(self.events.len());
                }
                for call in self.unsent.iter_mut().filter(|call| call.parent == index) {
                    call.ended.get_or_insert(self.now);
                    call.extent.closed = call.extent.closed.min(self.events.len());
                }
            }
        }
    }

    fn attempt(&self, from: NodeId, call: u64) -> Option<usize> {
        self.attempts
            .iter()
            .rposition(|attempt| (attempt.message.from, attempt.call) == (from, call))
    }

    /// The visit on whose behalf a machine is acting. A duplicated message gives two visits with
    /// the same origin, so this picks the one that has just made progress, or else the first that
    /// can.
    fn find_active_visit(&self, node: NodeId, origin: Option<(NodeId, u64)>) -> Option<usize> {
        let attempt = origin.and_then(|(from, call)| self.attempt(from, call));
        let candidates = self.visits.iter().enumerate().filter(|(_, visit)| {
            let is_open = match attempt {
                Some(_) => {
                    visit.arrival.map(|(visit_attempt, _)| visit_attempt) == attempt
                        && visit.ended.is_none()
                }
                None => visit.ended.is_none() || visit.is_queued,
            };
            visit.node == node && is_open && visit.last_progress.is_some()
        });
        let best = candidates.min_by_key(|(_, visit)| {
            (
                visit.last_progress != Some(self.now),
                visit.served.is_none(),
            )
        });
        best.map(|(index, _)| index)
    }

    /// Like `find_active_visit`, for when a visit may have other calls open, or may even have replied.
    fn find_calling_visit(
        &self,
        node: NodeId,
        origin: Option<(NodeId, u64)>,
        plan: &Plan,
    ) -> Option<usize> {
        let attempt = origin.and_then(|(from, call)| self.attempt(from, call));
        let overlaps = plan.branches && plan.kind_of(node) == Kind::Service;
        self.find_active_visit(node, origin)
            .filter(|_| !overlaps)
            .or_else(|| {
                let candidates = self.visits.iter().enumerate().filter(|(_, visit)| {
                    visit.node == node
                        && visit.arrival.map(|(visit_attempt, _)| visit_attempt) == attempt
                });
                let best = candidates.min_by_key(|(_, visit)| {
                    (
                        visit.served.is_none(),
                        visit.last_progress != Some(self.now),
                        visit.last_call != Some(self.now),
                        visit.ended.is_some(),
                        visit.last_progress.is_none(),
                    )
                });
                best.map(|(index, _)| index)
            })
    }

    fn begin_call(
        &mut self,
        node: NodeId,
        origin: Option<(NodeId, u64)>,
        connection: u16,
        branch: u32,
        plan: &Plan,
    ) -> Option<Unsent> {
        let parent = self.find_calling_visit(node, origin, plan)?;
        self.visits[parent].last_progress = None;
        self.visits[parent].last_call = Some(self.now);
        let extent = Extent {
            connection: connection.into(),
            branch,
            began: self.now,
            opened: self.events.len(),
            closed: usize::MAX,
        };
        Some(Unsent {
            parent,
            extent,
            ended: None,
            failure: None,
        })
    }

    /// Finds the waiting call that has just left a pool. Pools are first in, first out, so it is
    /// the oldest that matches.
    fn leave_pool(
        &mut self,
        node: NodeId,
        origin: Option<(NodeId, u64)>,
        connection: u16,
        branch: u32,
    ) -> Option<Unsent> {
        let attempt = origin.and_then(|(from, call)| self.attempt(from, call));
        let index = self.unsent.iter().position(|call| {
            let visit = &self.visits[call.parent];
            call.ended.is_none()
                && call.extent.connection == usize::from(connection)
                && call.extent.branch == branch
                && (
                    visit.node,
                    visit.arrival.map(|(visit_attempt, _)| visit_attempt),
                ) == (node, attempt)
        })?;
        Some(self.unsent.remove(index))
    }

    fn apply(
        &mut self,
        node: NodeId,
        event: Event,
        fetcher: Option<RequestId>,
        run: &Scene<Studio>,
    ) -> Option<()> {
        let now = self.now;
        let count = self.events.len();
        let plan = run.config();
        match event {
            Event::Began { request } => {
                // Use the request as the client made it. The trail may have been started from an
                // anomaly, whose copy can have another key if the read fanned out.
                self.request = request;
                self.visits.push(Visit::new(node, None, run));
            }
            // Another of the queue's machines has stored a copy. Give it a visit, because it
            // delivers that copy if the machine that accepted the message falls silent.
            Event::Mirrored { .. } => self.visits.push(Visit {
                ended: Some(now),
                is_queued: true,
                ..Visit::new(node, None, run)
            }),
            Event::Unmirrored { .. } => {
                let mut copies = self
                    .visits
                    .iter_mut()
                    .filter(|visit| visit.arrival.is_none());
                copies
                    .find(|visit| visit.node == node && visit.is_queued)?
                    .is_queued = false;
            }
            Event::Pooled {
                connection,
                origin,
                branch,
                ..
            } => {
                let call = self.begin_call(node, origin, connection, branch, plan)?;
                self.unsent.push(call);
            }
            Event::Refused {
                connection,
                origin,
                branch,
                failure,
                ..
            } => {
                let pooled = self.leave_pool(node, origin, connection, branch);
                let mut call =
                    pooled.or_else(|| self.begin_call(node, origin, connection, branch, plan))?;
                call.ended = Some(now);
                call.failure = Some(failure);
                call.extent.closed = count;
                self.visits[call.parent].last_progress = Some(now);
                self.unsent.push(call);
            }
            Event::Hedged { first, .. } => {
                let first = self.attempt(node, first)?;
                let parent = self.attempts[first].parent;
                let hedge = self.attempts.last_mut()?;
                hedge.hedge_of = Some(first);
                hedge.parent = parent;
            }
            Event::Cancelled { call, .. } => {
                let index = self.attempt(node, call)?;
                let loser = &mut self.attempts[index];
                loser.ended = Some((now, None));
                loser.is_cancelled = true;
                loser.extent.closed = count;
            }
            Event::Finished { answer, .. } => {
                self.finished = Some((now, answer));
                self.visits.first_mut()?.ended = Some(now);
            }
            Event::Called {
                call,
                connection,
                to,
                retry,
                origin,
                branch,
                message,
                ..
            } => {
                let pooled = self.leave_pool(node, origin, connection, branch);
                let Unsent { parent, extent, .. } =
                    pooled.or_else(|| self.begin_call(node, origin, connection, branch, plan))?;
                self.attempts.push(Attempt {
                    parent,
                    extent,
                    hedge_of: None,
                    is_cancelled: false,
                    call,
                    message,
                    to,
                    retry,
                    sent: now,
                    ended: None,
                    reply: None,
                });
            }
            Event::Returned { call, answer, .. } => {
                let index = self.attempt(node, call)?;
                let attempt = &mut self.attempts[index];
                attempt.ended = Some((now, Some(answer)));
                attempt.extent.closed = count;
                self.visits[attempt.parent].last_progress = Some(now);
                if !attempt.timed_out() {
                    let packet = self.packets.read(attempt.to, node, Content::Reply(call))?;
                    let repliers = self
                        .visits_of(index)
                        .filter(|(_, visit)| visit.outcome() == Some(answer.outcome));
                    let (visit, _) =
                        repliers.min_by_key(|(_, visit)| visit.ended != Some(packet.sent))?;
                    self.attempts[index].reply = Some((visit, packet.id));
                }
            }
            Event::Received { from, call, .. } => {
                let arrival = (
                    self.attempt(from, call)?,
                    self.packets.read(from, node, Content::Call(call))?.id,
                );
                self.visits.push(Visit::new(node, Some(arrival), run));
            }
            Event::Served {
                from,
                call,
                waited,
                worked,
                ..
            } => {
                let waiting = self
                    .visits_of(self.attempt(from, call)?)
                    .filter(|(_, visit)| visit.served.is_none() && visit.ended.is_none());
                let (index, _) =
                    waiting.min_by_key(|(_, visit)| visit.received + waited + worked != now)?;
                self.visits[index].served = Some((now, worked));
                self.visits[index].last_progress = Some(now);
            }
            Event::Replied {
                to,
                call,
                answer,
                message,
                ..
            } => {
                let origin = Some((to, call));
                let index = self
                    .find_active_visit(node, origin)
                    .or_else(|| self.find_calling_visit(node, origin, plan))?;
                let visit = &mut self.visits[index];
                visit.closed = count;
                visit.reply = Some((answer, message));
                visit.ended = Some(now);
                visit.shared = fetcher.filter(|_| run.config().kind_of(node) == Kind::Service);
            }
            Event::Enqueued { .. } => self.visits.last_mut()?.is_queued = true,
            Event::Stored { .. } | Event::Deduplicated { .. } | Event::Dequeued { .. } => {
                let index = self.find_active_visit(node, None)?;
                match event {
                    Event::Stored { .. } => self.visits[index].stored = Some(now),
                    Event::Deduplicated { .. } => self.visits[index].is_deduplicated = true,
                    _ => self.visits[index].is_queued = false,
                }
            }
            _ => {}
        }
        Some(())
    }
}

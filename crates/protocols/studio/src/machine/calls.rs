//! The calling end of a connection: timeouts, retries and redirects.

use std::collections::VecDeque;

use faultline_load::backoff::Backoff;
use faultline_load::breaker::circuit_breaker::Permit;
use faultline_sim::{NodeId, Span, Time};

use super::directory::Directory;
use super::guards::Guard;
use super::primaries::KnownPrimary;
use super::{Context, Machine, Timer};
use crate::design::Kind;
use crate::design::settings::Link;
use crate::event::Event;
use crate::message::{Answer, Failure, Message, Outcome, Request, RequestId};
use crate::parts::Leg;
use crate::plan::Plan;

/// The cost of one retry. A retry budget counts in hundredths of a retry, and can save up for ten.
const RETRY_COST: u32 = 100;
const BUDGET_MAX: u32 = 10 * RETRY_COST;
/// The extra wait before each further redirect. While a key is moving between two shards, each
/// redirects to the other, so the router backs off.
const REDIRECT_BACKOFF: Span = Span::from_millis(2);
const REDIRECTS_MAX: u8 = 16;

/// A request that a machine owes an answer to.
#[derive(Clone, Copy)]
pub struct Task {
    pub(crate) request: Request,
    pub(crate) from: NodeId,
    /// The caller's number for the attempt that brought the request.
    pub(crate) call: u64,
    pub(crate) leg: Leg,
}

impl Task {
    pub(crate) fn new(request: Request, from: NodeId, call: u64) -> Self {
        Self {
            request,
            from,
            call,
            leg: Leg::default(),
        }
    }
}

/// State that a part keeps until a call ends.
#[derive(Clone, Copy)]
pub(crate) enum Memo {
    None,
    /// A circuit breaker's permit for the call.
    Permit(Permit),
    /// The answer to a write, which a service holds back while it invalidates the cache.
    Answer(Answer),
    /// Other reads wait for this one's answer.
    Shared,
    /// The position of a message in a queue.
    Position(u64),
    /// Whether a client will read the key again after writing it.
    ReadBack(bool),
}

/// A call that a machine makes for a task, through all of its attempts.
#[derive(Clone, Copy)]
pub struct Call {
    pub(crate) task: Task,
    pub(crate) connection: usize,
    pub(crate) memo: Memo,
    pub(crate) retries: u32,
    pub(crate) redirects: u8,
    /// Whether the attempt that is about to be sent is a copy of one that is still open.
    pub(crate) is_hedge: bool,
    /// The latest attempt's receiver. The next two fields are when it was sent, by the caller's
    /// clock, and its number.
    pub(crate) to: NodeId,
    pub(crate) sent: Time,
    pub(crate) number: u64,
}

impl Call {
    pub(crate) fn new(task: Task, connection: usize, memo: Memo) -> Self {
        Self {
            task,
            connection,
            memo,
            retries: 0,
            redirects: 0,
            is_hedge: false,
            to: task.from,
            sent: Time::ZERO,
            number: 0,
        }
    }
}

/// One machine's end of one connection. All of its calls have the same timeout, so they expire
/// in the order in which they were sent, and one timer is enough.
#[derive(Clone)]
pub(super) struct Lane {
    pub connection: usize,
    /// The attempts from the oldest open one onwards, with `None` for each that has ended.
    open: VecDeque<Option<Call>>,
    /// How many attempts came before the first in `open`.
    ended: u32,
    has_timer: bool,
    budget: u32,
    pub primary: KnownPrimary,
    pub directory: Directory,
    pub guard: Option<Box<Guard>>,
}

impl Machine {
    /// The calls that await a reply, or their turn in a pool.
    pub(crate) fn calls(&self) -> impl Iterator<Item = &Call> {
        self.lanes.iter().flat_map(|lane| {
            let pool = lane.guard.iter().flat_map(|guard| &guard.pool);
            lane.open.iter().flatten().chain(pool.map(|(call, _)| call))
        })
    }

    /// Each connection's index, with the number of calls that take up memory there. An attempt that
    /// has ended keeps its slot until all earlier ones have ended too.
    pub(crate) fn calls_in_memory(&self) -> impl Iterator<Item = (usize, usize)> {
        self.lanes.iter().map(|lane| {
            let pooled = lane.guard.as_ref().map_or(0, |guard| guard.pool.len());
            (lane.connection, lane.open.len() + pooled)
        })
    }

    /// Whether this machine awaits the answer to a call that it has made for a request.
    pub(crate) fn is_calling_for(&self, id: RequestId) -> bool {
        self.calls().any(|call| call.task.request.id == id)
    }

    /// The requests for which this machine may yet send something: a retry, a call that is in a
    /// pool, or a call to another dependency.
    pub(crate) fn unfinished_requests(&self) -> impl Iterator<Item = RequestId> {
        self.calls()
            .filter(|call| {
                let link = &self.plan.links[call.connection].settings;
                call.retries < link.retries || link.max_calls > 0 || self.plan.branches
            })
            .map(|call| call.task.request.id)
    }
}

impl Lane {
    pub fn new(plan: &Plan, connection: usize) -> Self {
        Self {
            connection,
            open: VecDeque::new(),
            ended: 0,
            has_timer: false,
            budget: BUDGET_MAX,
            directory: Directory::new(plan.links[connection].listed),
            guard: Guard::new(&plan.links[connection].settings),
            primary: KnownPrimary::new(plan.target(connection).node(0)),
        }
    }

    fn take(&mut self, number: u64) -> Option<Call> {
        let slot = self
            .open
            .get_mut((number as u32).wrapping_sub(self.ended) as usize)?;
        let call = slot.take_if(|call| call.number == number);
        while let Some(None) = self.open.front() {
            self.open.pop_front();
            self.ended = self.ended.wrapping_add(1);
        }
        call
    }

    pub fn has_spent_budget(&self, link: &Link) -> bool {
        link.retry_budget && self.budget < RETRY_COST
    }

    pub fn open_calls(&self) -> usize {
        self.open.iter().flatten().count()
    }

    pub fn size_bytes(&self) -> usize {
        size_of::<Self>()
            + self.open.len() * size_of::<Option<Call>>()
            + self.guard.as_ref().map_or(0, |guard| guard.size_bytes())
    }
}

impl Context<'_, '_> {
    /// A call along the only connection of a part that always has one.
    pub fn onward(&self, task: Task, memo: Memo) -> Call {
        Call::new(
            task,
            self.own_part().next.expect("the design is valid"),
            memo,
        )
    }

    pub fn call(&mut self, call: Call) {
        let to = self.receiver(&call);
        self.call_machine(to, call);
    }

    /// Chooses the machine for a call: the one that has the key, or else the next in turn.
    pub(super) fn receiver(&mut self, call: &Call) -> NodeId {
        if self.plan.links[call.connection].listed.is_some() {
            return self.next_listed(call);
        }
        let target = self.plan.target(call.connection);
        let request = call.task.request;
        let primary = &mut self.lanes[self.plan.links[call.connection].lane].primary;
        match &target.placement {
            Some(nodes) => target.node(nodes.owner_at(self.out.clock(), request.key)),
            None if request.is_read() && call.redirects == 0 => primary.next_reader(target),
            None => primary.node,
        }
    }

    pub(super) fn is_guarded(&self, call: &Call) -> bool {
        self.lanes[self.plan.links[call.connection].lane]
            .guard
            .is_some()
    }

    /// The incoming attempt that a call serves, or `None` if the machine makes the call of its own
    /// accord.
    pub(super) fn origin(&self, call: &Call) -> Option<(NodeId, u64)> {
        (call.task.from != self.out.me()).then_some((call.task.from, call.task.call))
    }

    pub fn call_machine(&mut self, to: NodeId, call: Call) {
        if self.is_guarded(&call) {
            self.call_guarded(Call {
                to,
                sent: self.out.clock(),
                ..call
            })
        } else {
            _ = self.send_attempt(to, &call);
        }
    }

    /// Sends one attempt of a call, and returns the attempt's number.
    pub(super) fn send_attempt(&mut self, to: NodeId, call: &Call) -> u64 {
        let link = &self.plan.links[call.connection];
        let lane = &mut self.lanes[link.lane];
        let sequence = lane.ended.wrapping_add(lane.open.len() as u32);
        let number = u64::from(self.out.incarnation()) << 40
            | (link.lane as u64) << 32
            | u64::from(sequence);
        lane.open.push_back(Some(Call {
            to,
            number,
            sent: self.out.clock(),
            is_hedge: false,
            ..*call
        }));
        let is_extra = call.redirects > 0 || call.is_hedge;
        if call.retries == 0 && !is_extra {
            lane.budget = BUDGET_MAX.min(lane.budget + link.settings.budget);
        }
        if !std::mem::replace(&mut lane.has_timer, true) {
            self.out
                .set_timer(Timer::Timeout { lane: link.lane }, link.settings.timeout);
        }
        let mut request = call.task.request;
        let connection = call.connection as u16;
        let target = &self.plan.parts[link.to];
        match target.kind {
            Kind::Outside => request.idempotent = link.settings.pass_key,
            Kind::Database if target.store != self.plan.session_store => request.at_least = 0,
            _ => {}
        }
        let retry = if is_extra { 0 } else { call.retries };
        let origin = self.origin(call);
        let message = self.out.send(
            to,
            Message::Call {
                call: number,
                request,
            },
        );
        self.report(Event::Called {
            id: request.id,
            call: number,
            connection,
            to,
            retry,
            origin,
            branch: request.branch,
            message,
        });
        number
    }

    pub fn dispatch_after(&mut self, wait: Span, call: Call) {
        self.out.set_timer(
            Timer::Send {
                call: Box::new(call),
            },
            wait,
        );
    }

    /// The attempt with this number, unless it has ended. It must belong to the current
    /// incarnation.
    pub(super) fn open_call(&self, number: u64) -> Option<Call> {
        let lane = &self.lanes[usize::from((number >> 32) as u8)];
        *lane
            .open
            .get((number as u32).wrapping_sub(lane.ended) as usize)?
    }

    /// The attempt that a reply answers, unless it has already ended.
    pub(super) fn take_call(&mut self, number: u64) -> Option<Call> {
        self.lanes
            .get_mut(usize::from((number >> 32) as u8))?
            .take(number)
    }

    /// Times out every open attempt to a machine at once, and returns their calls.
    pub fn abandon_calls(&mut self, to: NodeId) -> Vec<Call> {
        let open = self.lanes.iter().flat_map(|lane| &lane.open).flatten();
        let calls: Vec<Call> = open.filter(|call| call.to == to).copied().collect();
        for call in &calls {
            self.take_call(call.number);
            self.report(Event::Returned {
                id: call.task.request.id,
                call: call.number,
                connection: call.connection as u16,
                is_read: call.task.request.is_read(),
                answer: Answer::new(Outcome::Failed(Failure::TimedOut), to),
            });
        }
        calls
    }

    /// Removes and returns the next attempt that has timed out. If there is none, sets the timer
    /// for the oldest open attempt.
    pub(super) fn take_expired(&mut self, index: usize) -> Option<Call> {
        let lane = &mut self.lanes[index];
        let Some(Some(oldest)) = lane.open.front() else {
            lane.has_timer = false;
            return None;
        };
        let deadline = oldest.sent + self.plan.links[lane.connection].settings.timeout;
        let remaining = deadline.since(self.out.clock());
        if remaining == Span::ZERO {
            return lane.take(oldest.number);
        }
        self.out
            .set_timer(Timer::Timeout { lane: index }, remaining);
        None
    }

    /// Follows a redirect, if the failure is one.
    pub(super) fn redirect(&mut self, mut call: Call, failure: Failure) -> bool {
        if !failure.is_redirect() || call.redirects == REDIRECTS_MAX {
            return false;
        }
        if let Failure::Moved(shard) = failure {
            let connection = self.plan.design.connection(self.part(), shard.into());
            call.connection = connection.unwrap_or(call.connection);
        }
        let wait = REDIRECT_BACKOFF * u64::from(call.redirects);
        call.redirects += 1;
        self.dispatch_after(wait, call);
        true
    }

    /// Tries again, if the connection's settings and its budget allow.
    pub(super) fn retry(&mut self, call: Call) -> bool {
        let link = &self.plan.links[call.connection];
        let settings = &link.settings;
        let lane = &mut self.lanes[link.lane];
        if call.retries >= settings.retries || lane.has_spent_budget(settings) {
            return false;
        }
        lane.budget = lane.budget.saturating_sub(RETRY_COST);
        let backoff = if settings.jitter {
            Backoff::Jitter
        } else {
            Backoff::Exponential
        };
        let wait = backoff.wait(settings.backoff, call.retries, self.out.random());
        self.dispatch_after(
            wait,
            Call {
                retries: call.retries + 1,
                redirects: 0,
                ..call
            },
        );
        true
    }
}

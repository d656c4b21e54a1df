//! A group of clients.
//!
//! Each request draws from a random stream of its own, so an open loop makes the same requests at
//! the same times, whatever the rest of the design does with them.

mod workload;

use faultline_runtime::NodeState;
use faultline_sim::Stream;

use super::Behaviour;
use crate::design::Kind;
use crate::design::settings::{self, Arrivals};
use crate::event::Event;
use crate::machine::{Call, Context, Memo, Task, Timer};
use crate::message::{Answer, Operation, Request, RequestId};
use crate::plan::Plan;
use crate::table::Table;
use workload::Workload;

/// After a restart, request numbers continue from a higher multiple of this, so none is used twice.
const IDS_PER_INCARNATION: u64 = 10_000_000_000;

#[derive(Clone)]
pub(crate) struct Clients {
    workload: Workload,
    groups: u64,
    requests: u64,
    streams: u64,
    /// The version that each user last wrote to each key, if the design uses session tokens.
    sessions: Table<u32>,
}

impl Clients {
    pub fn new(plan: &Plan, part: usize) -> Self {
        Self {
            workload: Workload::new(settings::Clients::read(&plan.design.parts[part].settings)),
            groups: plan.count(Kind::Clients) as u64,
            requests: 0,
            streams: 0,
            sessions: Table::default(),
        }
    }

    fn next_stream(&mut self, cx: &Context) -> Stream {
        self.streams += 1;
        cx.stream(self.streams)
    }

    fn session(&self, user: u32, key: u32) -> u64 {
        u64::from(key) * u64::from(self.workload.settings.users) + u64::from(user)
    }

    fn await_arrival(&self, random: &mut Stream, cx: &mut Context) {
        cx.out.set_timer(
            Timer::NextRequest,
            self.workload.gap(cx.out.clock(), random),
        );
    }

    fn think(&mut self, user: u32, cx: &mut Context) {
        let pause = self
            .next_stream(cx)
            .exp_span(self.workload.settings.think_time);
        cx.out.set_timer(Timer::Think { user }, pause);
    }

    fn request(&mut self, user: u32, operation: Operation, key: u32, memo: Memo, cx: &mut Context) {
        let first = u64::from(cx.out.incarnation()) * IDS_PER_INCARNATION * self.groups
            + u64::from(cx.own_part().ordinal)
            + 1;
        let request = Request {
            id: RequestId(first + self.requests * self.groups),
            operation,
            key,
            user,
            group: cx.part() as u16,
            at_least: self
                .sessions
                .get(self.session(user, key))
                .copied()
                .unwrap_or(0),
            idempotent: false,
            branch: 0,
            began: cx.out.now(),
        };
        self.requests += 1;
        cx.report(Event::Began { request });
        cx.call(cx.onward(Task::new(request, cx.out.me(), 0), memo));
    }
}

impl Behaviour for Clients {
    fn on_start(&mut self, cx: &mut Context) {
        match self.workload.settings.arrivals {
            Arrivals::Open => self.await_arrival(&mut cx.stream(0), cx),
            Arrivals::Closed => {
                (0..self.workload.settings.users).for_each(|user| self.think(user, cx))
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        let random = &mut self.next_stream(cx);
        let user = match timer {
            Timer::Think { user } => user,
            _ => {
                self.await_arrival(random, cx);
                random.index(self.workload.settings.users as usize) as u32
            }
        };
        let operation = self.workload.operation(random);
        let key = self.workload.key(random);
        let reads_back =
            operation != Operation::Read && random.percent(self.workload.settings.read_back.into());
        self.request(user, operation, key, Memo::ReadBack(reads_back), cx);
    }

    fn on_answer(&mut self, call: Call, answer: Answer, cx: &mut Context) {
        let request @ Request { user, key, .. } = call.task.request;
        cx.report(Event::Finished { request, answer });
        if let Some(token) = cx.plan.session_token(answer.outcome)
            && !request.is_read()
        {
            let version = self
                .sessions
                .get_or_insert_with(self.session(user, key), || 0);
            *version = token.max(*version);
        }
        if let (Memo::ReadBack(true), None) = (call.memo, answer.outcome.failure()) {
            self.request(user, Operation::Read, key, Memo::None, cx);
        } else if self.workload.settings.arrivals == Arrivals::Closed {
            self.think(user, cx);
        }
    }

    fn inspect(&self, _: &Plan, into: &mut NodeState) {
        into.state("requests made", &self.requests);
    }

    fn size_bytes(&self) -> usize {
        self.sessions.size_bytes()
    }
}

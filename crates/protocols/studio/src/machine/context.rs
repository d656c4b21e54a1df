//! The operations available to a part while it handles an event.

use std::collections::VecDeque;

use faultline_sim::{NodeId, Outbox, Purpose, Span, Stream};

use super::{Call, Lane, Machine, Task, Timer};
use crate::event::{Event, Notice};
use crate::message::{Answer, Failure, Message, Outcome};
use crate::plan::{PartPlan, Plan};

/// A machine's outbox, configuration and connections.
pub(crate) struct Context<'a, 'b> {
    pub out: &'a mut Outbox<'b, Machine>,
    pub plan: &'a Plan,
    pub(super) lanes: &'a mut [Lane],
    pub(super) refused: &'a mut VecDeque<(Call, Failure)>,
}

impl<'a> Context<'a, '_> {
    /// The index of this machine's part.
    pub fn part(&self) -> usize {
        self.plan.part_of(self.out.me())
    }

    pub fn own_part(&self) -> &'a PartPlan {
        &self.plan.parts[self.part()]
    }

    pub fn send(&mut self, to: NodeId, message: Message) {
        self.out.send(to, message);
    }

    pub fn report(&mut self, event: Event) {
        self.out.report(event);
    }

    pub fn notice(&mut self, notice: Notice) {
        let plan = self.plan;
        self.out.note(|| notice.predicate(|node| plan.name(node)));
        self.report(Event::Notice(notice));
    }

    /// Passes on another machine's answer.
    pub fn relay(&mut self, task: Task, answer: Answer) {
        let id = task.request.id;
        let to = task.from;
        let call = task.call;
        let message = self.out.send(to, Message::Reply { call, id, answer });
        self.report(Event::Replied {
            id,
            to,
            call,
            answer,
            message,
        });
    }

    pub fn reply(&mut self, task: Task, outcome: Outcome) {
        let by = self.out.me();
        self.relay(task, Answer::new(outcome, by));
    }

    pub fn refuse(&mut self, task: Task, failure: Failure) {
        self.reply(task, Outcome::Failed(failure));
    }

    /// Sets [`Timer::Join`], if this machine has yet to join.
    pub fn await_joining(&mut self) {
        let wait = self.plan.joins_at(self.out.me()).since(self.out.clock());
        if wait > Span::ZERO {
            self.out.set_timer(Timer::Join, wait);
        }
    }

    /// One of this machine's numbered random streams. Unlike the kernel's, they do not depend on
    /// its node's number, which an edit elsewhere in the design may change.
    pub fn stream(&self, number: u64) -> Stream {
        let part = self.own_part();
        let machine = (part.kind as u64) << 16
            | u64::from(part.ordinal) << 8
            | part.index_of(self.out.me()) as u64;
        let incarnation = u64::from(self.out.incarnation() as u8);
        self.out.stream(
            Purpose::Workload,
            machine << 44 | incarnation << 36 | number,
        )
    }
}

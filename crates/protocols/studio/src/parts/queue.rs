//! A bounded, durable queue, which delivers each message at least once.

use std::collections::VecDeque;

use faultline_design::settings;
use faultline_sim::NodeId;

use super::Behaviour;
use crate::event::Event;
use crate::machine::{Call, Context, Memo, Task};
use crate::message::{Answer, Failure, Outcome, Request};
use crate::plan::Plan;
use crate::table::Table;

/// A queue's disk: the messages that no consumer has acknowledged, by position.
#[derive(Clone, Default)]
pub(crate) struct Backlog {
    messages: Table<Request>,
    end: u64,
}

impl Backlog {
    pub fn len(&self) -> u32 {
        self.messages.len() as u32
    }

    pub fn oldest(&self) -> Option<&Request> {
        self.messages
            .iter_from(0)
            .next()
            .map(|(_, request)| request)
    }

    pub fn size_bytes(&self) -> usize {
        self.messages.log_size_bytes()
    }
}

#[derive(Clone)]
pub(crate) struct Queue {
    pub settings: settings::Queue,
    consumers: Vec<Consumer>,
    /// Whose turn it is.
    turn: usize,
    /// The first position that has not been delivered since the machine started.
    undelivered: u64,
}

#[derive(Clone)]
struct Consumer {
    node: NodeId,
    unacknowledged: u32,
    /// Messages that the consumer before it failed to acknowledge.
    redeliveries: VecDeque<Call>,
}

impl Queue {
    pub fn new(plan: &Plan, part: usize) -> Self {
        let nodes = plan.parts[part]
            .next
            .into_iter()
            .flat_map(|next| plan.target(next).nodes());
        let consumer = |node| Consumer {
            node,
            unacknowledged: 0,
            redeliveries: VecDeque::new(),
        };
        Self {
            settings: settings::Queue::read(&plan.design.parts[part].settings),
            consumers: nodes.map(consumer).collect(),
            turn: 0,
            undelivered: 0,
        }
    }

    pub fn occupancy(&self) -> (u32, u32) {
        let taken = self
            .consumers
            .iter()
            .map(|consumer| consumer.unacknowledged);
        (
            taken.sum(),
            self.consumers.len() as u32 * self.settings.prefetch,
        )
    }

    /// Offers the consumers a message each in turn, until none takes one.
    fn deliver(&mut self, cx: &mut Context) {
        let mut declined = 0;
        while declined < self.consumers.len() {
            declined += 1;
            if let Some(call) = self.next_delivery(cx) {
                let consumer = &mut self.consumers[self.turn];
                consumer.unacknowledged += 1;
                cx.call_machine(consumer.node, call);
                declined = 0;
            }
            self.turn = (self.turn + 1) % self.consumers.len();
        }
    }

    fn next_delivery(&mut self, cx: &Context) -> Option<Call> {
        let consumer = &mut self.consumers[self.turn];
        if consumer.unacknowledged >= self.settings.prefetch {
            return None;
        }
        consumer.redeliveries.pop_front().or_else(|| {
            let (position, &request) = cx
                .out
                .disk()
                .backlog
                .messages
                .iter_from(self.undelivered)
                .next()?;
            self.undelivered = position + 1;
            Some(cx.onward(
                Task {
                    request,
                    from: cx.out.me(),
                    call: 0,
                },
                Memo::Position(position),
            ))
        })
    }

    /// Frees a delivery's slot, and returns the index of its consumer.
    fn release(&mut self, call: &Call, cx: &Context) -> usize {
        let index = cx.plan.target(call.connection).index_of(call.to);
        self.consumers[index].unacknowledged -= 1;
        index
    }
}

impl Behaviour for Queue {
    fn on_start(&mut self, cx: &mut Context) {
        self.deliver(cx);
    }

    fn on_request(&mut self, task: Task, cx: &mut Context) {
        if cx.out.disk().backlog.len() >= self.settings.capacity {
            return cx.refuse(task, Failure::Shed);
        }
        cx.out.write_disk(|disk| {
            disk.backlog.messages.insert(disk.backlog.end, task.request);
            disk.backlog.end += 1;
        });
        cx.report(Event::Enqueued {
            request: task.request,
        });
        cx.reply(task, Outcome::Queued);
        self.deliver(cx);
    }

    fn on_answer(&mut self, call: Call, answer: Answer, cx: &mut Context) {
        if answer.outcome.failure().is_some() {
            // A failure counts as a missing acknowledgement: redelivering at once would spin.
            let due = call.sent + self.settings.redeliver_after;
            return cx.dispatch_after(due.since(cx.out.clock()), call);
        }
        if let Memo::Position(position) = call.memo {
            cx.out
                .write_disk(|disk| disk.backlog.messages.remove(position));
            cx.report(Event::Dequeued {
                id: call.task.request.id,
            });
        }
        self.release(&call, cx);
        self.deliver(cx);
    }

    /// Redelivers to the next consumer, so that a dead one cannot keep a message for ever.
    fn dispatch(&mut self, mut call: Call, cx: &mut Context) {
        let next = (self.release(&call, cx) + 1) % self.consumers.len();
        call.retries += 1;
        self.consumers[next].redeliveries.push_back(call);
        self.deliver(cx);
    }

    fn size_bytes(&self) -> usize {
        let bytes = |consumer: &Consumer| {
            size_of::<Consumer>() + consumer.redeliveries.len() * size_of::<Call>()
        };
        self.consumers.iter().map(bytes).sum()
    }
}

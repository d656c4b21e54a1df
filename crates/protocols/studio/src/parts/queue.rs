//! A bounded, durable queue, which delivers each message at least once.
//!
//! Like RabbitMQ, the queue drops a consumer whose heartbeats stop, and requeues that consumer's
//! messages. A consumer that is merely slow keeps its connection.

mod mirror;

use std::collections::VecDeque;

use faultline_sim::{NodeId, Span, TimerId};

use super::Behaviour;
use crate::design::settings;
use crate::event::{Event, Notice};
use crate::machine::{Call, Context, Members, Memo, Signal, Task, Timer};
use crate::message::{Answer, Failure, Message, Request};
use crate::plan::Plan;
use crate::table::Table;
use mirror::Mirrors;

/// How long a consumer's heartbeats may be missing before it is dropped.
const HEARTBEAT_TIMEOUT: Span = Span::from_secs(1);

/// A queue's disk: the messages that no consumer has acknowledged, by position.
#[derive(Clone, Default)]
pub(crate) struct Backlog {
    messages: Table<Request>,
    end: u64,
    /// This machine's copies of each peer's messages.
    copies: Vec<Table<Request>>,
}

impl Backlog {
    pub fn len(&self) -> u32 {
        self.messages.len() as u32
    }

    /// How many messages the disk holds, including the copies of its peers' messages.
    pub fn records(&self) -> usize {
        self.messages.len() + self.copies.iter().map(Table::len).sum::<usize>()
    }

    /// Adds a message, and returns its position.
    fn push(&mut self, request: Request) -> u64 {
        self.messages.insert(self.end, request);
        self.end += 1;
        self.end - 1
    }

    /// This machine's own messages, oldest first.
    pub fn requests(&self) -> impl Iterator<Item = &Request> {
        self.messages.iter_from(0).map(|(_, request)| request)
    }

    pub fn oldest(&self) -> Option<&Request> {
        self.requests().next()
    }

    pub fn size_bytes(&self) -> usize {
        self.messages.log_size_bytes()
            + self.copies.iter().map(Table::log_size_bytes).sum::<usize>()
    }
}

#[derive(Clone)]
pub(crate) struct Queue {
    pub settings: settings::Queue,
    consumers: Vec<Consumer>,
    /// The index of the consumer that is next in the round robin.
    next_consumer: usize,
    /// The first position that has not been delivered since the machine started.
    undelivered: u64,
    /// Messages that were meant for a dropped consumer, which any other may take.
    requeued: VecDeque<Call>,
    /// The consumers that their autoscaler has in service.
    listed: Members,
    mirrors: Mirrors,
}

#[derive(Clone)]
struct Consumer {
    node: NodeId,
    connection: Connection,
    unacknowledged: u32,
    /// Messages that the previous consumer in the round robin failed to acknowledge.
    redeliveries: VecDeque<Call>,
}

#[derive(Clone, Copy, PartialEq)]
enum Connection {
    Alive,
    /// Its heartbeats have stopped, but it gets messages until this timer fires.
    Silent(TimerId),
    Dropped,
}

impl Queue {
    pub fn new(plan: &Plan, part: usize) -> Self {
        let nodes = plan.parts[part]
            .next
            .into_iter()
            .flat_map(|next| plan.target(next).nodes());
        let consumer = |node| Consumer {
            node,
            connection: Connection::Alive,
            unacknowledged: 0,
            redeliveries: VecDeque::new(),
        };
        Self {
            settings: settings::Queue::read(&plan.design.parts[part].settings),
            consumers: nodes.map(consumer).collect(),
            next_consumer: 0,
            undelivered: 0,
            requeued: VecDeque::new(),
            listed: plan.parts[part]
                .next
                .and_then(|next| plan.links[next].listed)
                .unwrap_or(Members::ALL),
            mirrors: Mirrors::default(),
        }
    }

    /// Each consumer, and whether its heartbeats are arriving.
    pub fn heartbeats(&self) -> impl Iterator<Item = (NodeId, bool)> {
        self.consumers
            .iter()
            .map(|consumer| (consumer.node, consumer.connection == Connection::Alive))
    }

    pub fn has_dropped(&self, node: NodeId) -> bool {
        self.consumers
            .iter()
            .any(|consumer| consumer.node == node && consumer.connection == Connection::Dropped)
    }

    /// The numbers of taken delivery slots and of all slots. A dropped consumer's slots count as
    /// taken, because they are not spare capacity.
    pub fn occupancy(&self) -> (u32, u32) {
        let listed = (0..self.consumers.len()).filter(|index| self.listed.contains(*index));
        let taken =
            listed
                .clone()
                .map(|index| &self.consumers[index])
                .map(|consumer| match consumer.connection {
                    Connection::Dropped => self.settings.prefetch,
                    _ => consumer.unacknowledged,
                });
        (taken.sum(), listed.count() as u32 * self.settings.prefetch)
    }

    /// Offers the consumers a message each in turn, until none takes one.
    fn deliver(&mut self, cx: &mut Context) {
        let mut declined = 0;
        while declined < self.consumers.len() {
            declined += 1;
            if let Some(call) = self.next_delivery(cx) {
                let consumer = &mut self.consumers[self.next_consumer];
                consumer.unacknowledged += 1;
                cx.call_machine(consumer.node, call);
                declined = 0;
            }
            self.next_consumer = (self.next_consumer + 1) % self.consumers.len();
        }
    }

    fn next_delivery(&mut self, cx: &Context) -> Option<Call> {
        let consumer = &mut self.consumers[self.next_consumer];
        if consumer.connection == Connection::Dropped
            || !self.listed.contains(self.next_consumer)
            || consumer.unacknowledged >= self.settings.prefetch
        {
            return None;
        }
        let repeat = self
            .requeued
            .pop_front()
            .or_else(|| consumer.redeliveries.pop_front());
        repeat.or_else(|| {
            let (position, &request) = cx
                .out
                .disk()
                .backlog
                .messages
                .iter_from(self.undelivered)
                .next()?;
            self.undelivered = position + 1;
            Some(cx.onward(Task::new(request, cx.out.me(), 0), Memo::Position(position)))
        })
    }

    fn drop_consumer(&mut self, index: usize, cx: &mut Context) {
        let consumer = &mut self.consumers[index];
        if std::mem::replace(&mut consumer.connection, Connection::Dropped) == Connection::Dropped {
            return;
        }
        if self.listed.contains(index) {
            cx.notice(Notice::Dropped(consumer.node));
        }
        for mut call in cx.abandon_calls(consumer.node) {
            consumer.unacknowledged -= 1;
            call.retries += 1;
            self.requeued.push_back(call);
        }
        self.requeued.append(&mut consumer.redeliveries);
    }

    fn relist(&mut self, members: Members, cx: &mut Context) {
        self.listed = members;
        for consumer in &mut self.consumers {
            self.requeued.append(&mut consumer.redeliveries);
        }
        self.deliver(cx);
    }

    fn reconnect(&mut self, index: usize, cx: &mut Context) {
        let consumer = &mut self.consumers[index];
        if std::mem::replace(&mut consumer.connection, Connection::Alive) == Connection::Dropped {
            if self.listed.contains(index) {
                cx.notice(Notice::Reconnected(consumer.node));
            }
            self.deliver(cx);
        }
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
        self.mirrors.start(cx);
        self.deliver(cx);
    }

    fn on_request(&mut self, task: Task, cx: &mut Context) {
        if cx.out.disk().backlog.len() >= self.settings.capacity {
            return cx.refuse(task, Failure::Shed);
        }
        let position = cx.out.write_disk(|disk| disk.backlog.push(task.request));
        cx.report(Event::Enqueued {
            request: task.request,
        });
        self.mirrors.copy(position, task.request, Some(task), cx);
        self.deliver(cx);
    }

    fn on_answer(&mut self, call: Call, answer: Answer, cx: &mut Context) {
        if answer.outcome.failure().is_some() {
            // Treat a failure as a missing acknowledgement, because redelivering at once would be a
            // busy loop.
            let due = call.sent + self.settings.redeliver_after;
            return cx.dispatch_after(due.since(cx.out.clock()), call);
        }
        if let Memo::Position(position) = call.memo {
            cx.out
                .write_disk(|disk| disk.backlog.messages.remove(position));
            cx.report(Event::Dequeued {
                id: call.task.request.id,
            });
            self.mirrors.on_consumed(position, cx);
        }
        self.release(&call, cx);
        self.deliver(cx);
    }

    /// Redelivers to the next consumer, so that a stuck one cannot keep a message for ever.
    fn dispatch(&mut self, mut call: Call, cx: &mut Context) {
        let next = (self.release(&call, cx) + 1) % self.consumers.len();
        call.retries += 1;
        match self.consumers[next].connection {
            Connection::Dropped => self.requeued.push_back(call),
            _ if !self.listed.contains(next) => self.requeued.push_back(call),
            _ => self.consumers[next].redeliveries.push_back(call),
        }
        self.deliver(cx);
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        self.mirrors.on_message(from, message, cx);
        self.deliver(cx);
    }

    fn on_signal(&mut self, signal: Signal, cx: &mut Context) {
        let consumer = match signal {
            Signal::Listed { members, .. } => return self.relist(members, cx),
            Signal::HeartbeatsStop { consumer }
            | Signal::HeartbeatsResume { consumer }
            | Signal::NewConnection { consumer } => consumer,
        };
        let index = cx.plan.parts[cx.plan.part_of(consumer)].index_of(consumer);
        if let Connection::Silent(timer) = self.consumers[index].connection {
            cx.out.cancel_timer(timer);
        }
        match signal {
            Signal::HeartbeatsStop { .. } => {
                let timeout = Timer::HeartbeatTimeout { consumer: index };
                self.consumers[index].connection =
                    Connection::Silent(cx.out.set_timer(timeout, HEARTBEAT_TIMEOUT));
            }
            Signal::HeartbeatsResume { .. } => self.reconnect(index, cx),
            Signal::Listed { .. } => {}
            Signal::NewConnection { .. } => {
                self.drop_consumer(index, cx);
                self.reconnect(index, cx);
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::HeartbeatTimeout { consumer } => self.drop_consumer(consumer, cx),
            _ => self.mirrors.heartbeat(cx),
        }
        self.deliver(cx);
    }

    fn size_bytes(&self) -> usize {
        let bytes = |consumer: &Consumer| {
            size_of::<Consumer>() + consumer.redeliveries.len() * size_of::<Call>()
        };
        self.consumers.iter().map(bytes).sum::<usize>()
            + self.requeued.len() * size_of::<Call>()
            + self.mirrors.size_bytes()
    }
}

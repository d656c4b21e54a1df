//! A machine of any kind, as a process on the simulated network.
//!
//! The code that all kinds share is here: calls with their timeouts and retries, and workers. Each
//! kind adds its own [`Behaviour`].

mod calls;
mod context;
mod directory;
mod effort;
mod guards;
mod primaries;
mod usage;
mod workers;

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_derive::Payload;
use faultline_sim::{Fingerprint, NodeId, Outbox, Process, Span};

use crate::event::Event;
use crate::message::{Answer, Failure, Message, Outcome};
use crate::parts::{Backlog, Behaviour, Part, Store};
use crate::plan::Plan;
use calls::Lane;
pub(crate) use calls::{Call, Memo, Task};
pub(crate) use context::Context;
pub(crate) use directory::Members;
pub(crate) use effort::Effort;
pub(crate) use usage::{add_usage, awaited};
pub(crate) use workers::{Export, Work, Workers};

/// One machine of a design.
#[derive(Clone)]
pub struct Machine {
    plan: Rc<Plan>,
    /// The calling state of each connection that leaves this machine's part.
    lanes: Vec<Lane>,
    /// The calls that the lanes have refused during the current event. The part is told about them
    /// only after it has finished making calls.
    refused: VecDeque<(Call, Failure)>,
    pub(crate) part: Part,
}

/// The state that survives a crash.
#[derive(Clone, Default)]
pub struct Disk {
    pub(crate) store: Store,
    pub(crate) backlog: Backlog,
}

/// A machine's timers.
#[derive(Clone, Payload)]
#[payload(fold = fold, skip(lane, call, task, worked, consumer))]
pub enum Timer {
    /// The oldest call on a connection may have timed out.
    Timeout {
        lane: usize,
    },
    /// A call has waited out its backoff, or its turn.
    Send {
        call: Box<Call>,
    },
    /// An attempt at a read may be slow enough to send again.
    Hedge {
        call: u64,
    },
    /// The oldest call in a connection's pool has waited too long.
    PoolTimeout {
        lane: usize,
    },
    /// An outside service has finished a request.
    Respond {
        task: Box<Task>,
        worked: Span,
    },
    WorkDone,
    NextRequest,
    Think {
        user: u32,
    },
    HealthCheck,
    Heartbeat,
    Replicate,
    Join,
    MoveKeys,
    /// A queue has heard nothing from one of its consumers for too long.
    HeartbeatTimeout {
        consumer: usize,
    },
}

/// A notification to a machine from service discovery, or to a queue about its connection to a
/// consumer.
#[derive(Clone, Copy, Payload)]
#[payload(skip(consumer, connection, members))]
pub enum Signal {
    HeartbeatsStop {
        consumer: NodeId,
    },
    HeartbeatsResume {
        consumer: NodeId,
    },
    /// The consumer has restarted, and has forgotten the messages that it had.
    NewConnection {
        consumer: NodeId,
    },
    /// These are now the machines to call on a connection.
    Listed {
        connection: usize,
        members: Members,
    },
}

/// Adds nothing to the fingerprint, which already covers the timer's owner, due time and effects.
fn fold(_: &Timer, _: &mut Fingerprint) {}

impl Machine {
    fn split<'a, 'b>(
        &'a mut self,
        out: &'a mut Outbox<'b, Self>,
    ) -> (&'a mut dyn Behaviour, Context<'a, 'b>) {
        let context = Context {
            out,
            plan: &self.plan,
            lanes: &mut self.lanes,
            refused: &mut self.refused,
        };
        (self.part.behaviour_mut(), context)
    }

    /// How many of this machine's calls have no answer yet.
    pub(crate) fn open_calls(&self) -> usize {
        self.lanes.iter().map(Lane::open_calls).sum()
    }
}

fn end_attempt(part: &mut dyn Behaviour, call: Call, mut answer: Answer, cx: &mut Context) {
    let id = call.task.request.id;
    let connection = call.connection as u16;
    cx.report(Event::Returned {
        id,
        call: call.number,
        connection,
        is_read: call.task.request.is_read(),
        answer,
    });
    part.on_attempt_ended(&call, cx);
    if cx.is_guarded(&call) && !cx.end_guarded(&call, answer, part) {
        return;
    }
    if let Some(failure) = answer.outcome.failure() {
        if cx.redirect(call, failure) || cx.retry(call) {
            return;
        }
        if failure.is_redirect() {
            answer.outcome = Outcome::Failed(Failure::Unavailable);
        }
    }
    part.on_answer(call, answer, cx);
}

#[cold]
fn fail_refused(part: &mut dyn Behaviour, cx: &mut Context) {
    while let Some((call, failure)) = cx.refused.pop_front() {
        cx.report(Event::Refused {
            id: call.task.request.id,
            connection: call.connection as u16,
            origin: cx.origin(&call),
            branch: call.task.request.branch,
            failure,
        });
        part.on_attempt_ended(&call, cx);
        part.on_answer(call, Answer::new(Outcome::Failed(failure), cx.out.me()), cx);
    }
}

impl Process for Machine {
    type Config = Rc<Plan>;
    type Message = Message;
    type Timer = Timer;
    type Disk = Disk;
    type Command = Signal;
    type Line = Event;

    fn boot(plan: &Rc<Plan>, id: NodeId) -> Self {
        let outgoing = plan.design.outgoing(plan.part_of(id));
        Self {
            plan: Rc::clone(plan),
            lanes: outgoing
                .map(|connection| Lane::new(plan, connection))
                .collect(),
            refused: VecDeque::new(),
            part: Part::new(plan, id),
        }
    }

    fn on_start(&mut self, out: &mut Outbox<'_, Self>) {
        let (part, mut cx) = self.split(out);
        if cx.out.incarnation() > 0 {
            cx.find_primaries();
        }
        part.on_start(&mut cx);
        self.on_pace(out);
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<'_, Self>) {
        let (part, mut cx) = self.split(out);
        match message {
            Message::Call { call, request } => {
                cx.report(Event::Received {
                    id: request.id,
                    from,
                    call,
                });
                part.on_request(Task::new(request, from, call), &mut cx);
            }
            Message::Reply { call, answer, .. } => {
                if let Some(call) = cx.take_call(call) {
                    end_attempt(part, call, answer, &mut cx);
                }
            }
            Message::Probe => cx.send(from, Message::Healthy),
            Message::Primary { epoch, alive } => cx.learn_primary(from, epoch, alive),
            Message::Elect { epoch, .. } if cx.own_part().database.is_none() => {
                cx.witness(from, epoch)
            }
            other => part.on_message(from, other, &mut cx),
        }
        if !cx.refused.is_empty() {
            fail_refused(part, &mut cx);
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<'_, Self>) {
        let (part, mut cx) = self.split(out);
        match timer {
            Timer::Timeout { lane } => {
                while let Some(call) = cx.take_expired(lane) {
                    let outcome = Outcome::Failed(Failure::TimedOut);
                    end_attempt(part, call, Answer::new(outcome, call.to), &mut cx);
                }
            }
            Timer::Send { call } => part.dispatch(*call, &mut cx),
            Timer::Hedge { call } => cx.hedge(call, part),
            Timer::PoolTimeout { lane } => cx.expire_pooled(lane),
            other => part.on_timer(other, &mut cx),
        }
        if !cx.refused.is_empty() {
            fail_refused(part, &mut cx);
        }
    }

    fn on_command(&mut self, signal: Signal, out: &mut Outbox<'_, Self>) {
        let (part, mut cx) = self.split(out);
        if let Signal::Listed {
            connection,
            members,
        } = signal
        {
            cx.learn_members(connection, members);
        }
        part.on_signal(signal, &mut cx);
    }

    fn on_pace(&mut self, out: &mut Outbox<'_, Self>) {
        if let Some(workers) = self.part.workers_mut() {
            workers.change_pace(out);
        }
    }

    fn size_bytes(&self) -> usize {
        let lanes: usize = self.lanes.iter().map(Lane::size_bytes).sum();
        let part = self.part.behaviour();
        size_of::<Self>() + lanes + size_of_val(part) + part.size_bytes()
    }

    fn disk_size_bytes(disk: &Disk) -> usize {
        size_of::<Disk>() + disk.store.size_bytes() + disk.backlog.size_bytes()
    }
}

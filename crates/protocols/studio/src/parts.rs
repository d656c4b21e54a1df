//! How each kind of part behaves. A machine knows its configuration, its own state and disk, and
//! what it is sent: nothing else.

mod balancer;
mod breaker;
mod cache;
mod clients;
mod database;
mod limiter;
mod outside;
mod queue;
mod router;
mod service;

use faultline_runtime::NodeState;
use faultline_sim::NodeId;

use crate::design::Kind;
use crate::machine::{Call, Context, Memo, Signal, Task, Timer, Workers};
use crate::message::{Answer, Message};
use crate::plan::Plan;
pub(crate) use database::Store;
pub(crate) use queue::Backlog;
pub(crate) use service::Leg;

/// The event handlers of one kind of part. By default, a part forwards requests and relays their
/// answers.
pub(crate) trait Behaviour {
    fn on_start(&mut self, _cx: &mut Context) {}

    fn on_request(&mut self, task: Task, cx: &mut Context) {
        self.dispatch(cx.onward(task, Memo::None), cx);
    }

    /// Chooses a machine for an attempt, and sends it.
    fn dispatch(&mut self, call: Call, cx: &mut Context) {
        cx.call(call);
    }

    /// Chooses a machine for a copy of a slow attempt, which is then sent.
    fn hedge_receiver(&mut self, call: &Call, cx: &mut Context) -> Option<NodeId> {
        Some(cx.other_receiver(call))
    }

    /// An attempt has been answered or has timed out, and may yet be retried.
    fn on_attempt_ended(&mut self, _call: &Call, _cx: &mut Context) {}

    /// A call has its final answer.
    fn on_answer(&mut self, call: Call, answer: Answer, cx: &mut Context) {
        cx.relay(call.task, answer);
    }

    /// Handles any message other than a call or a reply.
    fn on_message(&mut self, _from: NodeId, _message: Message, _cx: &mut Context) {}

    fn on_timer(&mut self, _timer: Timer, _cx: &mut Context) {}

    fn on_signal(&mut self, _signal: Signal, _cx: &mut Context) {}

    fn inspect(&self, _plan: &Plan, _into: &mut NodeState) {}

    /// About how many bytes a clone holds on the heap.
    fn size_bytes(&self) -> usize {
        0
    }
}

macro_rules! parts {
    ($($module:ident::$kind:ident),*) => {
        /// A machine's in-memory state.
        #[derive(Clone)]
        pub(crate) enum Part {
            $($kind(Box<$module::$kind>),)*
        }

        impl Part {
            pub fn new(plan: &Plan, node: NodeId) -> Self {
                let part = plan.part_of(node);
                match plan.parts[part].kind {
                    $(Kind::$kind => Self::$kind(Box::new($module::$kind::new(plan, part))),)*
                }
            }

            pub fn behaviour(&self) -> &dyn Behaviour {
                match self {
                    $(Self::$kind(part) => &**part,)*
                }
            }

            pub fn behaviour_mut(&mut self) -> &mut dyn Behaviour {
                match self {
                    $(Self::$kind(part) => &mut **part,)*
                }
            }
        }
    };
}

parts!(
    balancer::Balancer,
    breaker::Breaker,
    cache::Cache,
    clients::Clients,
    database::Database,
    limiter::Limiter,
    outside::Outside,
    queue::Queue,
    router::Router,
    service::Service
);

impl Part {
    pub fn workers(&self) -> Option<&Workers> {
        match self {
            Self::Service(service) => Some(&service.workers),
            Self::Database(database) => Some(&database.workers),
            _ => None,
        }
    }

    pub fn workers_mut(&mut self) -> Option<&mut Workers> {
        match self {
            Self::Service(service) => Some(&mut service.workers),
            Self::Database(database) => Some(&mut database.workers),
            _ => None,
        }
    }

    /// How many of the machine's workers or delivery slots are taken, and how many it has.
    pub fn occupancy(&self) -> Option<(u32, u32)> {
        if let Self::Queue(queue) = self {
            return Some(queue.occupancy());
        }
        let station = &self.workers()?.station;
        Some((station.busy(), station.plan().workers))
    }

    pub fn is_primary(&self) -> bool {
        matches!(self, Self::Database(database) if database.is_primary())
    }
}

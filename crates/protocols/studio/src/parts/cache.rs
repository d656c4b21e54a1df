//! A cache node. It has no disk, so it restarts empty.

mod lru;

use faultline_runtime::NodeState;
use faultline_sim::{NodeId, Span, Time};

use super::Behaviour;
use crate::design::settings;
use crate::event::{Event, Notice};
use crate::machine::{Context, Task, Timer};
use crate::message::{Message, Outcome, Request, Value};
use crate::plan::Plan;
use lru::Lru;

#[derive(Clone)]
pub(crate) struct Cache {
    ttl: Span,
    /// Each value, with when it expires.
    entries: Lru<(Value, Time)>,
}

impl Cache {
    pub fn new(plan: &Plan, part: usize) -> Self {
        let settings = settings::Cache::read(&plan.design.parts[part].settings);
        Self {
            ttl: settings.ttl,
            entries: Lru::new(settings.capacity),
        }
    }

    pub fn entries(&self) -> u32 {
        self.entries.len() as u32
    }
}

/// The cache key for a service's key. Services with different stores can share a cache, so each
/// store gets its own range.
fn cache_key(key: u32, service: NodeId, plan: &Plan) -> u32 {
    let source = plan.parts[plan.part_of(service)].source;
    source.map_or(plan.stores.len() as u32, u32::from) * plan.keys + key
}

impl Behaviour for Cache {
    fn on_start(&mut self, cx: &mut Context) {
        cx.await_joining();
    }

    fn on_timer(&mut self, _join: Timer, cx: &mut Context) {
        cx.notice(Notice::Joined);
    }

    fn on_request(&mut self, task: Task, cx: &mut Context) {
        let Request { id, key, .. } = task.request;
        let entry = cache_key(key, task.from, cx.plan);
        if !task.request.is_read() {
            self.entries.remove(entry);
            cx.report(Event::Invalidated { id, key });
            return cx.reply(task, Outcome::Done);
        }
        match self.entries.get(entry) {
            Some((value, expires))
                if cx.out.clock() < expires && cx.plan.satisfies(value, &task.request) =>
            {
                cx.reply(task, Outcome::Value(value))
            }
            _ => {
                self.entries.remove(entry);
                cx.reply(task, Outcome::Miss);
            }
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        if let Message::Fill { id, key, value } = message {
            self.entries.insert(
                cache_key(key, from, cx.plan),
                (value, cx.out.clock() + self.ttl),
            );
            cx.report(Event::Filled { id, key, value });
        }
    }

    fn inspect(&self, _: &Plan, into: &mut NodeState) {
        into.state("entries", &self.entries());
    }

    fn size_bytes(&self) -> usize {
        self.entries.size_bytes()
    }
}

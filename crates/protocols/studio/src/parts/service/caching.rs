//! One call to a dependency, which goes through the service's cache if that dependency is the
//! cached one.
//!
//! Caching is cache-aside, with that pattern's race: a slow read can fill the cache with an old
//! value after a write has invalidated the key.

use super::{Service, step_of};
use crate::machine::{Call, Context, Memo, Task};
use crate::message::{Answer, Message, Outcome, Request, Value};

impl Service {
    /// Starts a call, which ends in [`Self::on_final_answer`].
    pub(super) fn begin(&mut self, task: Task, cx: &mut Context) {
        match self.cache {
            Some((cache, _)) if task.request.is_read() && step_of(&task, cx).is_main => {
                cx.call(Call::new(task, cache, Memo::None))
            }
            _ => call_dependency(task, Memo::None, cx),
        }
    }

    /// Continues a call after the cache or the dependency has answered.
    pub(super) fn continue_call(&mut self, call: Call, answer: Answer, cx: &mut Context) {
        let task = call.task;
        let request = call.task.request;
        match self.cache {
            Some((connection, settings)) if connection == call.connection => {
                match (call.memo, answer.outcome) {
                    // The write stands even if the invalidation timed out.
                    (Memo::Answer(written), _) => self.on_final_answer(task, written, cx),
                    (_, Outcome::Value(_)) => self.on_final_answer(task, answer, cx),
                    _ if settings.single_flight => self.fetch_once(task, cx),
                    _ => call_dependency(task, Memo::None, cx),
                }
            }
            Some(_) if !step_of(&task, cx).is_main => self.on_final_answer(task, answer, cx),
            Some((connection, _)) if request.is_read() => {
                fill(connection, request, answer.outcome, cx);
                self.on_final_answer(task, answer, cx);
                if let Memo::Shared = call.memo {
                    self.share(request, answer, cx);
                }
            }
            Some((connection, settings))
                if settings.invalidate && answer.outcome.failure().is_none() =>
            {
                cx.call(Call::new(task, connection, Memo::Answer(answer)));
            }
            _ => self.on_final_answer(task, answer, cx),
        }
    }

    fn fetch_once(&mut self, task: Task, cx: &mut Context) {
        if let Some(waiting) = self.flights.get_mut(task.request.key) {
            return waiting.push(task);
        }
        self.flights.get_or_insert_with(task.request.key, Vec::new);
        call_dependency(task, Memo::Shared, cx);
    }

    /// Gives a fetch's answer to the reads that waited for it, unless their sessions need a newer one.
    fn share(&mut self, fetched: Request, answer: Answer, cx: &mut Context) {
        for task in self.flights.remove(fetched.key).unwrap_or_default() {
            match answer.outcome {
                Outcome::Value(value) if !cx.plan.satisfies(value, &task.request) => {
                    call_dependency(task, Memo::None, cx)
                }
                // The database never saw this read, so the value is the service's own answer.
                Outcome::Value(_) => {
                    self.on_final_answer(task, Answer::new(answer.outcome, cx.out.me()), cx)
                }
                _ => self.on_final_answer(task, answer, cx),
            }
        }
    }
}

fn call_dependency(task: Task, memo: Memo, cx: &mut Context) {
    cx.call(Call::new(task, step_of(&task, cx).connection, memo));
}

/// Stores what a read has fetched in the cache at the end of a connection.
fn fill(connection: usize, Request { id, key, .. }: Request, outcome: Outcome, cx: &mut Context) {
    let value = match outcome {
        Outcome::Value(value) => value,
        // With no database behind it, the service caches the fact that another service has done the
        // work.
        Outcome::Done if cx.own_part().source.is_none() => Value::default(),
        _ => return,
    };
    let cache = cx.plan.target(connection);
    if let Some(nodes) = &cache.placement {
        let node = cache.node(nodes.owner_at(cx.out.clock(), key));
        cx.send(node, Message::Fill { id, key, value });
    }
}

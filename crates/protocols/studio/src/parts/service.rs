//! An instance of a service. It does its own work first, and its worker is then free while it
//! waits for the parts behind it.
//!
//! Caching is cache-aside, with that pattern's race: a slow read can fill the cache with an old
//! value after a write has invalidated the key.

use faultline_design::settings::{self, Distribution};
use faultline_runtime::traffic::Demand;

use super::Behaviour;
use crate::machine::{Call, Context, Memo, Task, Timer, Work, Workers};
use crate::message::{Answer, Message, Outcome, Request, Value};
use crate::plan::Plan;
use crate::table::Table;

#[derive(Clone)]
pub(crate) struct Service {
    pub workers: Workers,
    demand: Demand,
    is_idempotent: bool,
    cache: Option<(usize, settings::Cache)>,
    queue: Option<usize>,
    /// With single flight, the keys that it is fetching, and the other reads that wait for each.
    flights: Table<Vec<Task>>,
}

impl Service {
    pub fn new(plan: &Plan, part: usize) -> Self {
        let parts = &plan.design.parts;
        let settings = settings::Service::read(&parts[part].settings);
        let with_settings = |connection: usize| {
            (
                connection,
                settings::Cache::read(&parts[plan.links[connection].to].settings),
            )
        };
        Self {
            workers: Workers::new(settings.workers, settings.queue),
            demand: match settings.distribution {
                Distribution::Exponential => Demand::Exponential(settings.service_time),
                Distribution::Constant => Demand::Constant(settings.service_time),
            },
            is_idempotent: settings.idempotency,
            cache: plan.design.cache(part).map(with_settings),
            queue: plan.design.queue(part),
            flights: Table::default(),
        }
    }

    fn fetch_once(&mut self, task: Task, cx: &mut Context) {
        if let Some(waiting) = self.flights.get_mut(task.request.key) {
            return waiting.push(task);
        }
        self.flights.get_or_insert_with(task.request.key, Vec::new);
        cx.call(cx.onward(task, Memo::Shared));
    }

    /// Gives a fetch's answer to the reads that waited for it, unless their sessions need a newer one.
    fn share(&mut self, fetched: Request, answer: Answer, cx: &mut Context) {
        for task in self.flights.remove(fetched.key).unwrap_or_default() {
            match answer.outcome {
                Outcome::Value(value) if value.version < task.request.at_least => {
                    pass_on(task, None, cx)
                }
                // The database never saw this read, so the value is the service's own answer.
                Outcome::Value(_) => cx.reply(task, answer.outcome),
                _ => cx.relay(task, answer),
            }
        }
    }
}

/// Calls along a connection, or else the part's next one, or else answers by itself.
fn pass_on(task: Task, connection: Option<usize>, cx: &mut Context) {
    match connection.or(cx.own().next) {
        Some(connection) => cx.call(Call::new(task, connection, Memo::None)),
        None => cx.reply(task, Outcome::Done),
    }
}

/// Stores what a read has fetched in the cache at the end of a connection.
fn fill(connection: usize, Request { id, key, .. }: Request, outcome: Outcome, cx: &mut Context) {
    let value = match outcome {
        Outcome::Value(value) => value,
        Outcome::Failed(_) => return,
        // Without a database, what is cached is another service's work.
        _ => Value::default(),
    };
    let cache = cx.plan.target(connection);
    if let Some(nodes) = &cache.placement {
        let node = cache.node(nodes.owner_at(cx.out.clock(), key));
        cx.send(node, Message::Fill { id, key, value });
    }
}

impl Behaviour for Service {
    fn on_request(&mut self, mut task: Task, cx: &mut Context) {
        task.request.idempotent |= self.is_idempotent;
        self.workers.admit(task, self.demand, cx);
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context) {
        match self.workers.finish(cx) {
            Some(Work::Request(task)) if task.request.is_read() => {
                pass_on(task, self.cache.map(|(connection, _)| connection), cx)
            }
            Some(Work::Request(task)) => pass_on(task, self.queue, cx),
            _ => {}
        }
    }

    fn on_answer(&mut self, call: Call, answer: Answer, cx: &mut Context) {
        let (task, request) = (call.task, call.task.request);
        match self.cache {
            Some((connection, settings)) if connection == call.connection => {
                match (call.memo, answer.outcome) {
                    // The write stands even if the invalidation timed out.
                    (Memo::Answer(written), _) => cx.relay(task, written),
                    (_, Outcome::Value(_)) => cx.relay(task, answer),
                    _ if settings.single_flight => self.fetch_once(task, cx),
                    _ => pass_on(task, None, cx),
                }
            }
            Some((connection, _)) if request.is_read() => {
                fill(connection, request, answer.outcome, cx);
                cx.relay(task, answer);
                if let Memo::Shared = call.memo {
                    self.share(request, answer, cx);
                }
            }
            Some((connection, settings))
                if settings.invalidate && answer.outcome.failure().is_none() =>
            {
                cx.call(Call::new(task, connection, Memo::Answer(answer)));
            }
            _ => cx.relay(task, answer),
        }
    }

    fn size_bytes(&self) -> usize {
        let waiting = self
            .flights
            .iter_from(0)
            .map(|(_, tasks)| size_of_val(&tasks[..]));
        self.workers.station.size_bytes() + self.flights.size_bytes() + waiting.sum::<usize>()
    }
}

//! An instance of a service. It does its own work first, and then calls the parts behind it.

mod caching;
mod jobs;

use super::Behaviour;
use crate::design::settings::{self, Calls, Waiting};
use crate::machine::{Call, Context, Effort, Task, Timer, Work, Workers};
use crate::message::{Answer, Outcome};
use crate::plan::{Plan, Step};
use crate::table::Table;
use jobs::Jobs;
pub(crate) use jobs::Leg;

#[derive(Clone)]
pub(crate) struct Service {
    pub workers: Workers,
    effort: Effort,
    is_idempotent: bool,
    is_parallel: bool,
    cache: Option<(usize, settings::Cache)>,
    /// With single flight, the keys that this instance is fetching, and the other reads that wait
    /// for each.
    flights: Table<Vec<Task>>,
    jobs: Jobs,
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
        let mut workers = Workers::new(settings.workers, settings.queue);
        workers.holds = settings.waiting == Waiting::Hold;
        Self {
            workers,
            effort: Effort::read(&parts[part].settings),
            is_idempotent: settings.idempotency,
            is_parallel: settings.calls == Calls::Parallel,
            cache: plan.design.cache(part).map(with_settings),
            flights: Table::default(),
            jobs: Jobs::default(),
        }
    }

    /// How many requests take up memory here, apart from their calls.
    pub fn requests_in_memory(&self) -> usize {
        self.workers.waiting() as usize
            + self.jobs.slot_count()
            + self.reads_awaiting_shared_fetch()
    }

    /// How many reads are waiting for another's fetch.
    fn reads_awaiting_shared_fetch(&self) -> usize {
        let flights = self.flights.iter_from(0);
        flights.map(|(_, tasks)| tasks.len()).sum()
    }
}

fn step_of(task: &Task, cx: &Context) -> Step {
    cx.plan.route(cx.part(), task.request.operation).steps[task.leg.step()]
}

impl Behaviour for Service {
    fn on_request(&mut self, mut task: Task, cx: &mut Context) {
        task.request.idempotent |= self.is_idempotent;
        self.workers.admit(task, self.effort, cx);
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context) {
        let Some(Work::Request(task)) = self.workers.finish(cx) else {
            return;
        };
        let route = cx.plan.route(cx.part(), task.request.operation);
        if route.gathers || self.workers.holds {
            self.start_job(task, route.gathers, cx);
        } else if route.steps.is_empty() {
            cx.reply(task, Outcome::Done);
        } else {
            self.begin(task, cx);
        }
    }

    fn on_answer(&mut self, call: Call, answer: Answer, cx: &mut Context) {
        self.continue_call(call, answer, cx);
    }

    fn size_bytes(&self) -> usize {
        self.workers.size_bytes()
            + self.jobs.size_bytes()
            + self.flights.size_bytes()
            + self.reads_awaiting_shared_fetch() * size_of::<Task>()
    }
}

//! Somebody else's service, such as a payment provider.
//!
//! It is large enough that requests never queue. It records a charge for every payment that it
//! receives, unless the payment comes with an idempotency key that it has seen before.

use faultline_sim::Stream;

use super::Behaviour;
use super::database::apply;
use crate::event::Event;
use crate::machine::{Context, Effort, Task, Timer};
use crate::message::{Operation, Outcome};
use crate::plan::Plan;

#[derive(Clone)]
pub(crate) struct Outside {
    effort: Effort,
    random: Option<Stream>,
}

impl Outside {
    pub fn new(plan: &Plan, part: usize) -> Self {
        Self {
            effort: Effort::read(&plan.design.parts[part].settings),
            random: None,
        }
    }
}

impl Behaviour for Outside {
    fn on_start(&mut self, cx: &mut Context) {
        // Charges are recorded in a log like a database's, whose primary is never replaced.
        cx.out.write_disk(|disk| disk.store.epoch = 1);
    }

    fn on_request(&mut self, mut task: Task, cx: &mut Context) {
        // The audit treats writes with different `branch` values as deliberately separate. Clear
        // it, so that a card charged along two routes counts as a duplicate.
        task.request.branch = 0;
        let work = self
            .effort
            .draw(self.random.get_or_insert_with(|| cx.stream(0)));
        let task = Box::new(task);
        let worked = work.scaled(cx.out.slowness());
        let wait = cx.out.until_own_time(cx.out.own_time() + worked);
        cx.out.set_timer(Timer::Respond { task, worked }, wait);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        let Timer::Respond { task, worked } = timer else {
            return;
        };
        cx.report(Event::Served {
            id: task.request.id,
            from: task.from,
            call: task.call,
            waited: Default::default(),
            worked,
        });
        let outcome = match task.request.operation {
            Operation::Payment => Outcome::Value(apply(*task, cx)),
            _ => Outcome::Done,
        };
        cx.reply(*task, outcome);
    }
}

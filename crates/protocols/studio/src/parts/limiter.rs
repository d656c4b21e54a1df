//! A rate limiter.

use faultline_load::rate_limit::limiter::{Decision, Gate, Quota};
use faultline_sim::Span;

use super::Behaviour;
use crate::design::{Kind, settings};
use crate::machine::{Context, Memo, Task};
use crate::message::Failure;
use crate::plan::Plan;

#[derive(Clone)]
pub(crate) struct Limiter {
    /// The state of the limit: one gate for each group of clients, or one that all groups share.
    gates: Vec<Gate>,
}

impl Limiter {
    pub fn new(plan: &Plan, part: usize) -> Self {
        let values = &plan.design.parts[part].settings;
        let settings = settings::Limiter::read(values);
        let quota = Quota {
            capacity: settings.burst,
            per_s: settings.rate.into(),
        };
        let count = if settings.per_group {
            plan.count(Kind::Clients)
        } else {
            1
        };
        Self {
            gates: vec![Gate::new(values.read("algorithm"), quota); count],
        }
    }
}

impl Behaviour for Limiter {
    fn on_request(&mut self, task: Task, cx: &mut Context) {
        let group = cx.plan.parts[usize::from(task.request.group)].ordinal;
        let gate = group as usize % self.gates.len();
        let call = cx.onward(task, Memo::None);
        match self.gates[gate].admit(cx.out.clock()) {
            Decision::Pass { wait: Span::ZERO } => cx.call(call),
            Decision::Pass { wait } => cx.dispatch_after(wait, call),
            Decision::Refuse { .. } => cx.refuse(task, Failure::Limited),
        }
    }

    fn size_bytes(&self) -> usize {
        self.gates.iter().map(Gate::size_bytes).sum()
    }
}

//! Jobs: the state of the requests for which a service makes several calls, or holds a worker.

use std::num::NonZeroU32;

use super::{Service, step_of};
use crate::event::Event;
use crate::machine::{Context, Task};
use crate::message::{Answer, Outcome, Request};
use crate::plan::{Plan, Step};

/// The distance between the keys of a read that fans out. It is a prime larger than any key count,
/// so the keys are distinct unless there are more calls than keys.
const KEY_STRIDE: u32 = 1_299_709;

/// The job that a call belongs to, and the step of its route. Every task carries one, so both are
/// packed into 32 bits.
#[derive(Clone, Copy, Default)]
pub(crate) struct Leg(u32);

impl Leg {
    const STEPS: usize = crate::design::limits::PARTS_MAX;

    fn new(job: usize, step: usize) -> Self {
        Self(((job + 1) * Self::STEPS + step) as u32)
    }

    fn job(self) -> Option<usize> {
        (self.0 as usize / Self::STEPS).checked_sub(1)
    }

    pub(super) fn step(self) -> usize {
        self.0 as usize % Self::STEPS
    }
}

#[derive(Clone, Default)]
pub(super) struct Jobs {
    slots: Vec<Job>,
    /// The slots whose calls have all ended.
    free: Vec<usize>,
    started: u32,
}

#[derive(Clone, Copy)]
struct Job {
    task: Task,
    /// How many steps have begun, and how many of their calls have yet to end.
    steps: usize,
    open: u32,
    /// The answer that the service will give if every required call succeeds.
    answer: Answer,
    is_answered: bool,
}

impl Jobs {
    pub fn slot_count(&self) -> usize {
        self.slots.len()
    }

    pub fn size_bytes(&self) -> usize {
        size_of_val(&self.slots[..]) + size_of_val(&self.free[..])
    }
}

impl Service {
    pub(super) fn start_job(&mut self, task: Task, gathers: bool, cx: &mut Context) {
        let jobs = &mut self.jobs;
        let me = cx.out.me();
        jobs.started = jobs.started.wrapping_add(1);
        // A receipt only has to be unique among those of the same request, so its fields can be
        // truncated.
        let receipt =
            (me.0 + 1) << 24 | (cx.out.incarnation() & 0xf) << 20 | jobs.started & 0xf_ffff;
        let job = Job {
            task,
            steps: 0,
            open: 0,
            answer: Answer {
                receipt: NonZeroU32::new(receipt).filter(|_| gathers),
                ..Answer::new(Outcome::Done, me)
            },
            is_answered: false,
        };
        let index = jobs.free.pop().unwrap_or(jobs.slots.len());
        match jobs.slots.get_mut(index) {
            Some(slot) => *slot = job,
            None => jobs.slots.push(job),
        }
        self.advance(index, cx);
    }

    /// Starts the next steps of a job that has no open call, or finishes the job if none is left.
    fn advance(&mut self, index: usize, cx: &mut Context) {
        let job = self.jobs.slots[index];
        let steps = &cx.plan.route(cx.part(), job.task.request.operation).steps;
        if job.is_answered || job.steps == steps.len() {
            self.answer(index, job.answer, cx);
            return self.jobs.free.push(index);
        }
        let end = if self.is_parallel {
            steps.len()
        } else {
            job.steps + 1
        };
        self.jobs.slots[index].steps = end;
        for (position, &step) in steps[..end].iter().enumerate().skip(job.steps) {
            let fan_out = cx.plan.links[step.connection].settings.fan_out;
            self.jobs.slots[index].open += fan_out;
            for copy in 0..fan_out {
                let request = request_for(job.task.request, step, copy, cx.plan);
                self.begin(
                    Task {
                        request,
                        leg: Leg::new(index, position),
                        ..job.task
                    },
                    cx,
                );
            }
        }
    }

    fn answer(&mut self, index: usize, answer: Answer, cx: &mut Context) {
        let job = &mut self.jobs.slots[index];
        if !std::mem::replace(&mut job.is_answered, true) {
            cx.relay(job.task, answer);
            self.workers.release(cx);
        }
    }

    /// Takes a dependency's final answer. If a required call fails, so does the request, at once:
    /// calls that are under way go on, and those that have succeeded are not undone.
    pub(super) fn on_final_answer(&mut self, task: Task, answer: Answer, cx: &mut Context) {
        let Some(index) = task.leg.job() else {
            return cx.relay(task, answer);
        };
        let job = &mut self.jobs.slots[index];
        let step = step_of(&task, cx);
        job.open -= 1;
        match job.answer.receipt {
            Some(receipt) => {
                let request = task.request;
                let connection = step.connection as u16;
                cx.report(Event::Gathered {
                    request,
                    receipt,
                    connection,
                    answer,
                });
                if job.prefers(&task.request, step, answer.outcome, cx) {
                    job.answer.outcome = answer.outcome;
                    job.answer.by = answer.by;
                }
            }
            None => job.answer = answer,
        }
        if answer.outcome.failure().is_some() && !cx.plan.links[step.connection].settings.optional {
            self.answer(index, answer, cx);
        }
        if self.jobs.slots[index].open == 0 {
            self.advance(index, cx);
        }
    }

    /// The connection for which each held worker waits. `calls` lists the machine's calls; if a
    /// request has several, the first is used.
    pub fn awaited(&self, calls: &[(Leg, usize)], main: Option<usize>) -> Vec<usize> {
        if self.workers.held() == 0 {
            return Vec::new();
        }
        // A request without a call of its own is sharing another's fetch.
        let mut awaited = vec![main; self.jobs.slots.len()];
        for &(leg, connection) in calls.iter().rev() {
            if let Some(job) = leg.job() {
                awaited[job] = Some(connection);
            }
        }
        let jobs = self.jobs.slots.iter().zip(awaited);
        jobs.filter_map(|(job, connection)| connection.filter(|_| !job.is_answered))
            .collect()
    }
}

impl Job {
    /// Whether a call's outcome should become that of the whole request. The main call's outcome
    /// wins, unless another call gives a write a later session token.
    fn prefers(&self, request: &Request, step: Step, outcome: Outcome, cx: &Context) -> bool {
        if outcome.failure().is_some() {
            return false;
        }
        if request.is_read() {
            return step.is_main && request.key == self.task.request.key;
        }
        let [new, old] =
            [outcome, self.answer.outcome].map(|outcome| cx.plan.session_token(outcome));
        new > old || new == old && (step.is_main || self.answer.outcome == Outcome::Done)
    }
}

/// The request for one of a step's calls.
fn request_for(mut request: Request, step: Step, copy: u32, plan: &Plan) -> Request {
    if copy > 0 || step.rejoins {
        let call_tag = (step.connection as u32 + 1) << 8 | copy;
        // Mix with Fibonacci hashing, so that different paths through the design give different
        // branches.
        request.branch = (request.branch.rotate_left(15) ^ call_tag).wrapping_mul(0x9e37_79b9);
    }
    let key = (request.key + copy * KEY_STRIDE) % plan.keys;
    if request.is_read() && key != request.key {
        request.key = key;
        request.at_least = 0;
    }
    request
}

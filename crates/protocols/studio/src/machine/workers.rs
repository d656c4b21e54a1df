//! A machine's workers and the bounded queue in front of them.
//!
//! Workers never learn that a caller has given up, so abandoned work costs as much as any other.

use std::collections::VecDeque;

use faultline_runtime::traffic::{Discipline, Plan, Station};
use faultline_sim::{NodeId, Outbox, Span, Stream, Time, TimerId};

use super::{Context, Effort, Machine, Task, Timer};
use crate::event::Event;
use crate::message::{Failure, Handover, RequestId};

/// A worker's job.
#[derive(Clone, Copy)]
pub(crate) enum Work {
    Request(Task),
    Export(Export),
}

/// A range of keys that a machine of another shard has asked for.
#[derive(Clone, Copy)]
pub(crate) struct Export {
    pub to: NodeId,
    pub handover: Handover,
    pub first: u32,
}

#[derive(Clone)]
pub(crate) struct Workers {
    /// Each job comes with the time for which it waited in `wait_queue`.
    pub station: Station<(Work, Span)>,
    /// Whether a worker that has finished its work stays with the request until it is released.
    pub holds: bool,
    held: u32,
    /// The queue that is used when workers are held, because the station would give a held worker
    /// the next request. Each request comes with its amount of work and its arrival time.
    wait_queue: VecDeque<(Task, Span, Time)>,
    /// The timer for the next request to finish, and when that is in the machine's own time.
    timer: Option<(TimerId, Time)>,
    random: Option<Stream>,
}

impl Workers {
    pub fn new(workers: u32, queue: u32) -> Self {
        let plan = Plan {
            discipline: Discipline::Fifo,
            workers,
            cores: workers,
            limit: Some(workers + queue),
        };
        Self {
            station: Station::new(plan),
            holds: false,
            held: 0,
            wait_queue: VecDeque::new(),
            timer: None,
            random: None,
        }
    }

    /// How many workers are waiting for calls.
    pub fn held(&self) -> u32 {
        self.held
    }

    /// How many requests are waiting for a worker.
    pub fn waiting(&self) -> u32 {
        (self.station.waiting() + self.wait_queue.len()) as u32
    }

    pub fn size_bytes(&self) -> usize {
        self.station.size_bytes() + self.wait_queue.len() * size_of::<(Task, Span, Time)>()
    }

    /// The requests that are being worked on, or are queued.
    pub fn requests(&self) -> impl Iterator<Item = RequestId> {
        // Any time will do here, because it affects only each job's progress, which is not used.
        let serving = (0..self.station.plan().workers)
            .flat_map(|worker| self.station.serving(worker, Time::ZERO));
        let jobs = serving.map(|(job, _)| job).chain(self.station.line());
        jobs.filter_map(|job| match job.about.0 {
            Work::Request(task) => Some(task.request.id),
            Work::Export(_) => None,
        })
        .chain(self.wait_queue.iter().map(|(task, ..)| task.request.id))
    }

    /// Takes a task, or sheds it if the queue is full.
    pub fn admit(&mut self, task: Task, effort: impl Into<Effort>, cx: &mut Context) {
        let work = effort
            .into()
            .draw(self.random.get_or_insert_with(|| cx.stream(0)));
        let Plan { workers, limit, .. } = *self.station.plan();
        if !self.holds || self.station.busy() + self.held < workers {
            self.start(task, work, Span::ZERO, cx);
        } else if Some(workers + self.waiting()) < limit {
            self.wait_queue.push_back((task, work, cx.out.own_time()));
        } else {
            cx.refuse(task, Failure::Shed);
        }
    }

    /// Frees the worker of a request that has been answered, if it was held.
    pub fn release(&mut self, cx: &mut Context) {
        self.held -= u32::from(self.holds);
        if let Some((task, work, arrived)) = self.wait_queue.pop_front() {
            self.start(task, work, cx.out.own_time().since(arrived), cx);
        }
    }

    fn start(&mut self, task: Task, work: Span, waited: Span, cx: &mut Context) {
        match self
            .station
            .arrive(cx.out.own_time(), work, (Work::Request(task), waited))
        {
            Ok(()) => self.schedule(cx.out),
            Err(_) => cx.refuse(task, Failure::Shed),
        }
    }

    /// Queues an export among the requests, and returns whether there was room for it.
    pub fn admit_export(&mut self, export: Export, work: Span, cx: &mut Context) -> bool {
        let arrival =
            self.station
                .arrive(cx.out.own_time(), work, (Work::Export(export), Span::ZERO));
        self.schedule(cx.out);
        cx.report(Event::Exporting);
        arrival.is_ok()
    }

    /// Handles [`Timer::WorkDone`], and returns the work that is finished.
    pub fn finish(&mut self, cx: &mut Context) -> Option<Work> {
        let now = cx.out.own_time();
        let done = self.station.finish(now);
        self.timer = None;
        self.schedule(cx.out);
        let job = done?.job;
        let Work::Request(Task {
            request,
            from,
            call,
            ..
        }) = job.about.0
        else {
            cx.report(Event::Exporting);
            return Some(job.about.0);
        };
        self.held += u32::from(self.holds);
        let spent = now.since(job.arrived);
        let queued = job.about.1;
        let worked = job.work.scaled(cx.out.slowness()).min(spent);
        cx.report(Event::Served {
            id: request.id,
            from,
            call,
            waited: queued + spent - worked,
            worked,
        });
        Some(job.about.0)
    }

    pub(super) fn change_pace(&mut self, out: &mut Outbox<'_, Machine>) {
        self.station.set_slowness(out.own_time(), out.slowness());
        if let Some((timer, _)) = self.timer.take() {
            out.cancel_timer(timer);
        }
        self.schedule(out);
    }

    fn schedule(&mut self, out: &mut Outbox<'_, Machine>) {
        let Some(due) = self.station.next() else {
            return;
        };
        let timer = match self.timer {
            Some((_, set_for)) if set_for == due => return,
            Some((timer, _)) if out.reset_timer(timer, out.until_own_time(due)) => timer,
            _ => out.set_timer(Timer::WorkDone, out.until_own_time(due)),
        };
        self.timer = Some((timer, due));
    }
}

//! A queueing model of a server's workers: which worker serves each request, and when it finishes.
//!
//! The model is pure, works in whole nanoseconds, and has no clock of its own. Its owner calls it
//! when a request arrives and at the time that [`next`](Station::next) returns. In between, only
//! the requests' progress changes.

use std::collections::VecDeque;

use faultline_derive::Choice;
use faultline_sim::{Span, Time};

/// A queueing discipline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Discipline {
    /// Processor sharing: a worker serves all of its requests at once, each at an equal share of
    /// its speed, as a process with threads does (Kleinrock, "Time-shared systems", 1967). A new
    /// request goes to a worker with the fewest.
    #[choice("Processor sharing")]
    Sharing,
    /// First in, first out: each worker serves one request at a time, and the rest wait in a shared
    /// queue.
    #[choice("First in, first out")]
    Fifo,
}

/// The station's configuration.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Plan {
    /// The queueing discipline.
    pub discipline: Discipline,
    /// How many workers there are, from 1.
    pub workers: u32,
    /// How many processors the workers have, from 1. If more workers than that are busy, they share
    /// the processors equally.
    pub cores: u32,
    /// The maximum number of requests, in service or queued, beyond which arrivals are rejected;
    /// `None` for no limit.
    pub limit: Option<u32>,
}

/// A request in a station.
#[derive(Clone, Debug, PartialEq)]
pub struct Job<T> {
    /// Counted from 1, in the order of arrival.
    pub number: u64,
    /// When it arrived.
    pub arrived: Time,
    /// Its service demand: the time to serve it alone, at full speed.
    pub work: Span,
    /// The caller's own data.
    pub about: T,
}

/// A request that has been served.
#[derive(Clone, Debug, PartialEq)]
pub struct Done<T> {
    /// The request.
    pub job: Job<T>,
    /// Which worker served it, from 0.
    pub worker: u32,
}

/// Work is measured in this many units per nanosecond, so that the rounding error stays below a
/// nanosecond over a thousand changes of speed.
const UNITS_PER_NS: u64 = 1_024;
/// Slowness is measured in millionths.
const SLOWNESS_UNIT: u64 = 1_000_000;
/// The range of the slowness, in millionths.
const SLOWNESS_RANGE: (u64, u64) = (100, 10_000_000_000);

#[derive(Clone, Debug)]
struct Worker<T> {
    /// Virtual time: the service, in work units, that a request would have received if it had been
    /// here since the worker was last idle.
    attained: u64,
    /// The requests, each with the value of `attained` at which it finishes, in that order and then
    /// in the order of arrival.
    jobs: VecDeque<(u64, Job<T>)>,
}

impl<T> Worker<T> {
    /// The progress, from 0 to 1, of a request that finishes when `attained` reaches `finish_tag`.
    fn progress(&self, finish_tag: u64, work: Span) -> f64 {
        let left = finish_tag.saturating_sub(self.attained) as f64;
        let total = work_units(work) as f64;
        if total > 0.0 { 1.0 - left / total } else { 1.0 }
    }
}

/// Converts a service demand to work units.
fn work_units(work: Span) -> u64 {
    work.as_nanos().saturating_mul(UNITS_PER_NS)
}

/// A queueing station: a server's workers and their queue.
#[derive(Clone, Debug)]
pub struct Station<T> {
    plan: Plan,
    workers: Vec<Worker<T>>,
    waiting: VecDeque<Job<T>>,
    /// How many requests are being served, over all workers.
    in_service: u32,
    /// The busy workers in ascending order, so that idle ones cost nothing.
    busy: Vec<u32>,
    slowness: u64,
    /// The time up to which `attained` has been advanced.
    now: Time,
    /// How many requests have arrived.
    arrived: u64,
    /// Which worker a request was last given to.
    last: u32,
}

impl<T> Station<T> {
    /// An empty station at time 0, at full speed.
    pub fn new(plan: Plan) -> Self {
        let worker = |_| Worker {
            attained: 0,
            jobs: VecDeque::new(),
        };
        let workers = plan.workers.max(1);
        Self {
            plan,
            workers: (0..workers).map(worker).collect(),
            waiting: VecDeque::new(),
            in_service: 0,
            busy: Vec::new(),
            slowness: SLOWNESS_UNIT,
            now: Time::ZERO,
            arrived: 0,
            last: workers - 1,
        }
    }

    /// The station's configuration.
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// Multiplies service times by `factor` from now on, clamped to between 0.0001 and 10,000.
    pub fn set_slowness(&mut self, now: Time, factor: f64) {
        self.advance(now);
        let millionths = libm::round(factor * SLOWNESS_UNIT as f64) as u64;
        self.slowness = millionths.clamp(SLOWNESS_RANGE.0, SLOWNESS_RANGE.1);
    }

    /// Admits a request.
    ///
    /// # Errors
    /// Returns `about` if the station is full.
    pub fn arrive(&mut self, now: Time, work: Span, about: T) -> Result<(), T> {
        self.advance(now);
        if self.plan.limit.is_some_and(|limit| self.active() >= limit) {
            return Err(about);
        }
        self.arrived += 1;
        let job = Job {
            number: self.arrived,
            arrived: now,
            work,
            about,
        };
        let is_full = self.busy.len() == self.workers.len();
        if self.plan.discipline == Discipline::Fifo && is_full {
            self.waiting.push_back(job);
        } else {
            self.serve(self.next_worker(), job);
        }
        Ok(())
    }

    /// The worker for the next request: the least loaded, with ties broken by round robin.
    pub fn next_worker(&self) -> u32 {
        let count = self.workers.len() as u32;
        let after_last = (1..=count).map(|step| (self.last + step) % count);
        let idle = after_last.clone().find(|&worker| self.is_idle(worker));
        idle.or_else(|| after_last.min_by_key(|&worker| self.load(worker)))
            .unwrap_or(0)
    }

    fn is_idle(&self, worker: u32) -> bool {
        self.workers[worker as usize].jobs.is_empty()
    }

    fn serve(&mut self, index: u32, job: Job<T>) {
        let worker = &mut self.workers[index as usize];
        if worker.jobs.is_empty() {
            let position = self.busy.partition_point(|&other| other < index);
            self.busy.insert(position, index);
        }
        let finish_tag = worker.attained.saturating_add(work_units(job.work));
        let position = worker.jobs.partition_point(|(tag, _)| *tag <= finish_tag);
        worker.jobs.insert(position, (finish_tag, job));
        self.in_service += 1;
        self.last = index;
    }

    /// The time of the next completion if nothing changes; `None` if the station is idle. It is
    /// never before the last change.
    pub fn next(&self) -> Option<Time> {
        let left = |&index: &u32| {
            let worker = &self.workers[index as usize];
            let (finish_tag, _) = worker.jobs.front()?;
            let left = u128::from(finish_tag - worker.attained);
            Some(match worker.jobs.len() {
                1 => left,
                jobs => left * jobs as u128,
            })
        };
        let left = self.busy.iter().filter_map(left).min()?;
        // Round up, so that the request has really finished at that time.
        let nanos = if self.is_at_full_speed() {
            left.div_ceil(u128::from(UNITS_PER_NS))
        } else {
            let (gain, cost) = self.rate();
            (left * cost).div_ceil(gain)
        };
        Some(self.now + Span(u64::try_from(nanos).unwrap_or(u64::MAX)))
    }

    /// Whether every busy worker runs at full speed. This usual case has a fast path without
    /// 128-bit division, which is slow in WebAssembly.
    fn is_at_full_speed(&self) -> bool {
        self.slowness == SLOWNESS_UNIT && self.busy() <= self.plan.cores
    }

    /// A busy worker's speed as a fraction `(gain, cost)`: it does `gain` units of work in `cost`
    /// nanoseconds.
    fn rate(&self) -> (u128, u128) {
        let busy = u128::from(self.busy().max(1));
        let cores = u128::from(self.plan.cores.max(1)).min(busy);
        let gain = cores * u128::from(SLOWNESS_UNIT) * u128::from(UNITS_PER_NS);
        (gain, busy * u128::from(self.slowness))
    }

    /// Removes a request that has finished by `now`, and gives its worker the next one. Call it
    /// until it returns `None`.
    pub fn finish(&mut self, now: Time) -> Option<Done<T>> {
        self.advance(now);
        let is_done = |&index: &u32| {
            let worker = &self.workers[index as usize];
            let first = worker.jobs.front();
            first.is_some_and(|(finish_tag, _)| *finish_tag <= worker.attained)
        };
        let position = self.busy.iter().position(is_done)?;
        let index = self.busy[position];
        let worker = &mut self.workers[index as usize];
        let (_, job) = worker.jobs.pop_front()?;
        if worker.jobs.is_empty() {
            // Resetting an idle worker's virtual time keeps it from overflowing.
            worker.attained = 0;
            self.busy.remove(position);
        }
        self.in_service -= 1;
        if self.is_idle(index)
            && let Some(next) = self.waiting.pop_front()
        {
            self.serve(index, next);
        }
        Some(Done { job, worker: index })
    }

    /// Advances every request's progress to `now`.
    fn advance(&mut self, now: Time) {
        let elapsed = now.since(self.now);
        if elapsed == Span::ZERO {
            return;
        }
        self.now = now;
        let work = if self.is_at_full_speed() {
            work_units(elapsed)
        } else {
            let (gain, cost) = self.rate();
            u64::try_from(u128::from(elapsed.as_nanos()) * gain / cost).unwrap_or(u64::MAX)
        };
        for &index in &self.busy {
            let worker = &mut self.workers[index as usize];
            let Some(&(finish_tag, _)) = worker.jobs.front() else {
                continue;
            };
            let share = work / worker.jobs.len() as u64;
            // Stop at the first completion: a finished request stays until `finish` removes it.
            worker.attained = worker.attained.saturating_add(share).min(finish_tag);
        }
    }

    /// How many requests are in the station, served or waiting.
    pub fn active(&self) -> u32 {
        self.in_service + self.waiting.len() as u32
    }

    /// The length of the queue.
    pub fn waiting(&self) -> usize {
        self.waiting.len()
    }

    /// How many workers are busy.
    pub fn busy(&self) -> u32 {
        self.busy.len() as u32
    }

    /// How many requests a worker serves.
    pub fn load(&self, worker: u32) -> usize {
        self.workers
            .get(worker as usize)
            .map_or(0, |worker| worker.jobs.len())
    }

    /// A worker's requests in order of completion, each with its progress from 0 to 1. `now` must
    /// not be before the last change.
    pub fn serving(&self, worker: u32, now: Time) -> impl Iterator<Item = (&Job<T>, f64)> {
        let worker = self.workers.get(worker as usize);
        let count = worker.map_or(1, |worker| worker.jobs.len().max(1)) as u128;
        let (gain, cost) = self.rate();
        let since = u128::from(now.since(self.now).as_nanos());
        let extra_service = (since * gain / (cost * count)) as f64;
        worker.into_iter().flat_map(move |worker| {
            worker.jobs.iter().map(move |(finish_tag, job)| {
                let total = work_units(job.work).max(1) as f64;
                let progress = worker.progress(*finish_tag, job.work) + extra_service / total;
                (job, progress.clamp(0.0, 1.0))
            })
        })
    }

    /// The queued requests, the oldest first.
    pub fn line(&self) -> impl Iterator<Item = &Job<T>> {
        self.waiting.iter()
    }

    /// Its approximate size on the heap, in bytes.
    pub fn size_bytes(&self) -> usize {
        // The buffers are about two thirds full.
        let served = size_of::<(u64, Job<T>)>() * 3 / 2;
        self.workers.capacity() * size_of::<Worker<T>>()
            + self.in_service as usize * served
            + self.waiting.capacity() * size_of::<Job<T>>()
    }
}

#[cfg(test)]
mod tests;

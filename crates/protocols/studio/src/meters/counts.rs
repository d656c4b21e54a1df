//! The counters for one machine.

use std::iter::Sum;
use std::ops::Add;

use faultline_sim::{NodeId, Span, Status, Time, World};

use crate::Machine;
use crate::machine::Workers;
use crate::message::{Change, Outcome, RequestId};
use crate::platform::Instance;

/// Counts over some time, for one machine or several.
#[derive(Clone, Copy, Default)]
pub(crate) struct Counts {
    pub requests: u64,
    pub succeeded: u64,
    pub failed: u64,
    pub shed: u64,
    /// The payments that failed for their clients because the queue at these machines was full.
    pub shed_payments: u64,
    pub hits: u64,
    pub misses: u64,
    pub served: u64,
    pub waited_ns: u64,
    pub worked_ns: u64,
    pub deduplicated: u64,
    /// The writes that a replica copied, and their total age when it did.
    copied: u64,
    copied_age_us: u64,
    /// The time for which workers were busy, and for which they were available.
    busy_ns: u64,
    available_ns: u64,
    /// The time for which they were held, waiting for calls.
    held_ns: u64,
}

fn share(part: u64, whole: u64) -> Option<f64> {
    (whole > 0).then(|| part as f64 / whole as f64)
}

impl Counts {
    pub(super) fn count_answer(&mut self, outcome: Outcome) {
        match outcome.failure() {
            Some(failure) => self.failed += u64::from(!failure.is_redirect()),
            None => self.succeeded += 1,
        }
    }

    pub(super) fn count_lookup(&mut self, outcome: Outcome) {
        match outcome {
            Outcome::Value(_) => self.hits += 1,
            _ => self.misses += 1,
        }
    }

    pub fn availability(&self) -> f64 {
        share(self.succeeded, self.succeeded + self.failed).unwrap_or(1.0)
    }

    pub fn hit_rate(&self) -> Option<f64> {
        share(self.hits, self.hits + self.misses)
    }

    pub fn utilisation(&self) -> f64 {
        share(self.busy_ns, self.available_ns).unwrap_or(0.0)
    }

    /// The share of the workers that were working or held.
    pub fn occupied(&self) -> f64 {
        share(self.busy_ns + self.held_ns, self.available_ns).unwrap_or(0.0)
    }

    pub fn mean_work(&self) -> Span {
        Span(self.worked_ns / self.served.max(1))
    }

    pub fn copy_delay(&self) -> Option<Span> {
        self.copied_age_us
            .checked_div(self.copied)
            .map(Span::from_micros)
    }

    pub fn mean_wait(&self) -> Span {
        Span(self.waited_ns / self.served.max(1))
    }
}

impl Add for Counts {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self {
            requests: self.requests + other.requests,
            succeeded: self.succeeded + other.succeeded,
            failed: self.failed + other.failed,
            shed: self.shed + other.shed,
            shed_payments: self.shed_payments + other.shed_payments,
            hits: self.hits + other.hits,
            misses: self.misses + other.misses,
            served: self.served + other.served,
            waited_ns: self.waited_ns + other.waited_ns,
            worked_ns: self.worked_ns + other.worked_ns,
            deduplicated: self.deduplicated + other.deduplicated,
            held_ns: self.held_ns + other.held_ns,
            copied: self.copied + other.copied,
            copied_age_us: self.copied_age_us + other.copied_age_us,
            busy_ns: self.busy_ns + other.busy_ns,
            available_ns: self.available_ns + other.available_ns,
        }
    }
}

impl Sum for Counts {
    fn sum<I: Iterator<Item = Self>>(counts: I) -> Self {
        counts.fold(Self::default(), Add::add)
    }
}

#[derive(Clone, Copy, Default)]
pub(crate) struct MachineMeter {
    /// The counts for the current second. The next two fields cover the last whole second, and all
    /// whole seconds.
    pub(super) current: Counts,
    pub last: Counts,
    pub past: Counts,
    /// The numbers of busy workers and of all workers, since `sampled_at`.
    occupancy: (u32, u32),
    pub(super) held: u32,
    sampled_at: Time,
    /// The messages on a queue's disk.
    pub(super) backlog: u32,
    /// The length of a replica's log after the last batch that was timed.
    timed_log_length: u32,
    /// When the machine last crashed, paused, resumed or started.
    pub since: Time,
    /// When the machine last became a primary.
    pub promoted: Time,
    /// The machine's state under its autoscaler, if it has one.
    pub instance: Option<Instance>,
}

impl MachineMeter {
    /// Samples the busy workers and the backlog. It is called whenever they may have changed.
    pub fn sample(&mut self, world: &World<Machine>, node: NodeId) {
        if let Some(occupancy) = world.node(node).part.occupancy() {
            self.accumulate(world.now());
            self.backlog = world.disk(node).backlog.len();
            let is_serving = matches!(self.instance, None | Some(Instance::Serving));
            self.occupancy = if is_serving && world.status(node) == Some(Status::Up) {
                occupancy
            } else {
                (0, 0)
            };
            let held = world.node(node).part.workers().map_or(0, Workers::held);
            self.held = held.min(self.occupancy.1);
        }
    }

    /// Measures the replication delay of the batch of writes that a replica has just copied. This
    /// is done when it reports the first write of the batch.
    pub(super) fn time_copies(&mut self, world: &World<Machine>, node: NodeId, first: RequestId) {
        let store = &world.disk(node).store;
        let timed_log_length =
            std::mem::replace(&mut self.timed_log_length, store.length()).min(store.length());
        let writes =
            store
                .entries_after(timed_log_length)
                .filter_map(|entry| match &entry.change {
                    Change::Write(record) => Some(record),
                    _ => None,
                });
        for record in writes.skip_while(|record| record.request.id != first) {
            self.current.copied += 1;
            self.current.copied_age_us += world.now().since(record.value.stored).0 / 1_000;
        }
    }

    fn accumulate(&mut self, now: Time) {
        let elapsed = now.since(std::mem::replace(&mut self.sampled_at, now)).0;
        self.current.busy_ns += elapsed * u64::from(self.occupancy.0);
        self.current.held_ns += elapsed * u64::from(self.held);
        self.current.available_ns += elapsed * u64::from(self.occupancy.1);
    }

    pub(super) fn close_second(&mut self, end: Time) {
        self.accumulate(end);
        self.last = std::mem::take(&mut self.current);
        self.past = self.past + self.last;
    }

    pub fn total(mut self, now: Time) -> Counts {
        self.accumulate(now);
        self.past + self.current
    }
}

//! The load on every machine and connection, measured from outside so that a crash loses none of it.

mod counts;
mod deadlines;
mod waits;

use std::borrow::Cow;
use std::collections::VecDeque;

use faultline_runtime::SharedVec;
use faultline_runtime::traffic::Latencies;
use faultline_sim::{NodeId, Span, Time, World};

use crate::Machine;
use crate::audit::Findings;
use crate::design::{Kind, settings};
use crate::event::{Event, Notice};
use crate::message::{Failure, Operation, Outcome, RequestId};
use crate::plan::Plan;
use crate::platform::Instance;
use crate::status::{ConnectionStatus, Finished, KeyTraffic, Outcomes, Second};
pub(crate) use counts::{Counts, MachineMeter};
use deadlines::Deadlines;
pub(crate) use deadlines::Timeliness;
use waits::Waits;

/// How many recent, slowest and failed requests are kept.
const SAMPLES_KEPT: usize = 16;
const SECOND: Span = Span::from_secs(1);

#[derive(Clone)]
pub(crate) struct Meters {
    pub machines: Vec<MachineMeter>,
    current: Window,
    end_of_second: Time,
    /// The last whole second.
    pub last: Window,
    pub seconds: SharedVec<Second>,
    /// The totals of lost writes, recovered writes, duplicates and stale reads over all whole
    /// seconds.
    anomalies: [u64; 4],
    /// How many deadlines have passed in all whole seconds.
    overdue: u64,
    /// The latencies of the whole run, and of the current second.
    pub latencies: Latencies,
    current_latencies: Option<Latencies>,
    /// How long clients waited for the requests that have ended, whether or not they succeeded.
    waited: Latencies,
    /// The meters of each group of clients, by the group's ordinal.
    pub groups: Vec<Group>,
    pub calls: u64,
    pub hedges: u64,
    pub refused: u64,
    pub retries: u64,
    pub timeouts: u64,
    pub keys_moved: u64,
    pub recent: VecDeque<Finished>,
    pub failed: VecDeque<Finished>,
    pub slowest: Vec<Finished>,
}

/// The counters that are reset every second.
#[derive(Clone)]
pub(crate) struct Window {
    pub second: Second,
    pub connections: Vec<ConnectionStatus>,
    /// The traffic for each database's keys, by part.
    pub keys: Vec<KeyTraffic>,
}

/// A group of clients.
#[derive(Clone)]
pub(crate) struct Group {
    pub latencies: Latencies,
    pub deadlines: Deadlines,
    pub waits: Waits,
    pub last_request: RequestId,
}

fn keep_latest(samples: &mut VecDeque<Finished>, finished: Finished) {
    samples.truncate(SAMPLES_KEPT - 1);
    samples.push_front(finished);
}

impl Meters {
    pub fn new(plan: &Plan) -> Self {
        let window = Window {
            second: Second::default(),
            connections: vec![ConnectionStatus::default(); plan.links.len()],
            keys: vec![KeyTraffic::default(); plan.parts.len()],
        };
        let group = |part: usize| Group {
            deadlines: Deadlines::new(plan.design.parts[part].settings.span("deadline")),
            latencies: Latencies::new(SECOND),
            waits: Waits::new(&settings::Clients::read(&plan.design.parts[part].settings)),
            last_request: RequestId(0),
        };
        Self {
            machines: vec![MachineMeter::default(); plan.node_count() as usize],
            current: window.clone(),
            end_of_second: Time::ZERO + SECOND,
            last: window,
            seconds: SharedVec::default(),
            anomalies: [0; 4],
            overdue: 0,
            latencies: Latencies::new(SECOND),
            current_latencies: None,
            waited: Latencies::new(SECOND),
            groups: plan.design.parts_of(Kind::Clients).map(group).collect(),
            calls: 0,
            hedges: 0,
            refused: 0,
            retries: 0,
            timeouts: 0,
            keys_moved: 0,
            recent: VecDeque::new(),
            failed: VecDeque::new(),
            slowest: Vec::new(),
        }
    }

    /// The meters at a time that may be well after the last event.
    pub fn at(&self, now: Time, findings: &Findings) -> Cow<'_, Self> {
        let mut meters = Cow::Borrowed(self);
        if now >= self.end_of_second {
            meters.to_mut().advance(now, findings);
        }
        meters
    }

    /// Closes the seconds that have ended.
    #[inline]
    pub fn advance(&mut self, now: Time, findings: &Findings) {
        while now >= self.end_of_second {
            self.close_second(findings);
        }
    }

    fn close_second(&mut self, findings: &Findings) {
        let end = self.end_of_second;
        self.end_of_second = end + SECOND;
        self.machines
            .iter_mut()
            .for_each(|meter| meter.close_second(end));
        let longest_wait = self.outcomes(end).longest_wait;
        let second = &mut self.current.second;
        second.longest_wait = longest_wait.map(|(wait, _)| wait);
        let overdue: u64 = self
            .groups
            .iter()
            .map(|group| group.deadlines.at(end).overdue)
            .sum();
        second.overdue = (overdue - std::mem::replace(&mut self.overdue, overdue)) as u32;
        second.backlog = self.machines.iter().map(|meter| meter.backlog).sum();
        for instance in self.machines.iter().filter_map(|meter| meter.instance) {
            second.instances += u32::from(instance == Instance::Serving);
            second.starting += u32::from(matches!(instance, Instance::Starting(_)));
        }
        let percentiles = self
            .current_latencies
            .take()
            .and_then(|latencies| latencies.percentiles())
            .unwrap_or_default();
        second.p50 = percentiles.p50;
        second.p99 = percentiles.p99;
        let totals = [
            findings.lost.count,
            findings.recovered_writes(),
            findings.duplicates.count,
            findings.stale.count,
        ];
        [
            second.lost,
            second.recovered,
            second.duplicates,
            second.stale,
        ] = std::array::from_fn(|kind| (totals[kind] - self.anomalies[kind]) as u32);
        self.anomalies = totals;
        self.seconds.push(*second);
        std::mem::swap(&mut self.last, &mut self.current);
        self.current.second = Second::default();
        self.current.connections.fill(ConnectionStatus::default());
        self.current.keys.fill(KeyTraffic::default());
    }

    pub fn observe(&mut self, world: &World<Machine>, node: NodeId, event: &Event) {
        let plan = world.config();
        let meter = &mut self.machines[node.index()];
        match *event {
            Event::Began { request } => {
                meter.current.requests += 1;
                self.current.second.requests += 1;
                let group =
                    &mut self.groups[plan.parts[usize::from(request.group)].ordinal as usize];
                group.last_request = request.id;
                group.deadlines.begin(request.began);
                group.waits.begin(request);
            }
            Event::Finished { request, answer } => {
                meter.current.count_answer(answer.outcome);
                self.finish(
                    plan,
                    Finished {
                        request,
                        ended: world.now(),
                        answer,
                    },
                );
            }
            Event::Called {
                connection,
                retry,
                origin,
                ..
            } => {
                let status = &mut self.current.connections[usize::from(connection)];
                status.rate += 1.0;
                self.calls += 1;
                if retry > 0 {
                    status.retries += 1.0;
                    self.current.second.retries += 1;
                    self.retries += 1;
                }
                // A call without an origin may be a queue's delivery, which changes how many of its
                // slots are taken.
                if origin.is_none() {
                    meter.sample(world, node);
                }
            }
            Event::Returned {
                connection,
                is_read,
                answer,
                ..
            } => {
                let status = &mut self.current.connections[usize::from(connection)];
                if !answer.outcome.failure().is_some_and(Failure::is_redirect) {
                    status.ended += 1.0;
                }
                match answer.outcome {
                    Outcome::Failed(failure) if !failure.is_redirect() => {
                        status.errors += 1.0;
                        // Count only this connection's own timeouts: one further downstream comes
                        // back as an ordinary reply.
                        if failure == Failure::TimedOut
                            && plan.part_of(answer.by) == plan.links[usize::from(connection)].to
                        {
                            status.timeouts += 1.0;
                            self.timeouts += 1;
                        }
                    }
                    _ => {}
                }
                // Count the look-up for both the caller and the cache here, because only the caller
                // knows whether a hit arrived in time.
                if is_read && plan.target(connection.into()).kind == Kind::Cache {
                    for end in [node, answer.by] {
                        let counts = &mut self.machines[end.index()].current;
                        counts.count_lookup(answer.outcome);
                    }
                }
            }
            Event::Hedged { connection, .. } => {
                self.current.connections[usize::from(connection)].hedges += 1.0;
                self.hedges += 1;
            }
            Event::Pooled { connection, .. } => {
                self.current.connections[usize::from(connection)].waited += 1.0;
            }
            Event::Refused { connection, .. } => {
                self.current.connections[usize::from(connection)].refused += 1.0;
                self.refused += 1;
            }
            Event::Gathered {
                connection, answer, ..
            } if answer.outcome.failure().is_some()
                && plan.links[usize::from(connection)].settings.optional =>
            {
                self.current.connections[usize::from(connection)].skipped += 1.0;
            }
            Event::Deduplicated { .. } => meter.current.deduplicated += 1,
            Event::Received { .. } => {
                meter.current.requests += 1;
                meter.sample(world, node);
            }
            Event::Served { waited, worked, .. } => {
                meter.current.worked_ns += worked.0;
                meter.current.served += 1;
                meter.current.waited_ns += waited.0;
                meter.sample(world, node);
            }
            Event::Replied { answer, .. } => {
                if meter.held > 0 {
                    meter.sample(world, node);
                }
                meter.current.count_answer(answer.outcome);
                match answer.outcome {
                    _ if answer.by != node => {}
                    Outcome::Failed(Failure::Shed | Failure::Limited | Failure::BreakerOpen) => {
                        meter.current.shed += 1
                    }
                    _ => {}
                }
            }
            Event::Copied { id } => meter.time_copies(world, node, id),
            Event::Dequeued { .. }
            | Event::Exporting
            | Event::Notice(Notice::Dropped(_) | Notice::TookOver(_) | Notice::Reconnected(_)) => {
                meter.sample(world, node)
            }
            Event::Notice(Notice::Promoted(_)) => meter.promoted = world.now(),
            Event::Adopted { keys } => self.keys_moved += u64::from(keys),
            _ => {}
        }
    }

    // Records a finished request. If this were inlined, every other event would pay for its large
    // stack frame.
    #[inline(never)]
    fn finish(&mut self, plan: &Plan, finished: Finished) {
        let Finished {
            request,
            ended,
            answer,
        } = finished;
        let has_failed = answer.outcome.failure().is_some();
        let stores = plan.route(request.group.into(), request.operation).stores;
        for store in stores.among(plan.databases).iter() {
            let is_cached = plan.kind_of(answer.by) == Kind::Cache
                && matches!(answer.outcome, Outcome::Value(value) if value.store == Some(store));
            let keys = &mut self.current.keys[plan.part_for_key(store, request.key, ended)];
            *match (request.is_read(), has_failed) {
                (true, false) if is_cached => &mut keys.cached_reads,
                (true, false) => &mut keys.other_reads,
                (true, true) => &mut keys.failed_reads,
                (false, false) => &mut keys.writes,
                (false, true) => &mut keys.failed_writes,
            } += 1.0;
        }
        let group = &mut self.groups[plan.parts[usize::from(request.group)].ordinal as usize];
        group.deadlines.finish(request.began, ended, has_failed);
        group
            .waits
            .finish(request, ended, has_failed, &mut self.waited);
        keep_latest(&mut self.recent, finished);
        if has_failed {
            self.current.second.failed += 1;
            if request.operation == Operation::Payment
                && answer.outcome == Outcome::Failed(Failure::Shed)
            {
                self.machines[answer.by.index()].current.shed_payments += 1;
            }
            return keep_latest(&mut self.failed, finished);
        }
        self.current.second.succeeded += 1;
        let current = self
            .current_latencies
            .get_or_insert_with(|| Latencies::new(SECOND));
        for latencies in [&mut self.latencies, &mut group.latencies, current] {
            // Record every sample at time zero: the moving windows are unused, and take least
            // memory that way.
            latencies.record(Time::ZERO, finished.latency());
        }
        let rank = self
            .slowest
            .partition_point(|other| other.latency() >= finished.latency());
        if rank < SAMPLES_KEPT {
            self.slowest.insert(rank, finished);
            self.slowest.truncate(SAMPLES_KEPT);
        }
    }

    /// Records the crash of a machine. Clients that crash abandon their open requests.
    pub fn on_crash(&mut self, world: &World<Machine>, node: NodeId) {
        let part = &world.config().parts[world.config().part_of(node)];
        if part.kind == Kind::Clients {
            self.groups[part.ordinal as usize]
                .waits
                .abandon(world.now(), &mut self.waited);
        }
    }

    pub fn outcomes(&self, now: Time) -> Outcomes {
        self.groups.iter().map(|group| group.waits.at(now)).sum()
    }

    /// The 99th percentile of the clients' waits, including requests that failed or are still open.
    /// Quick rejections would lower it, so it is clamped to at least the p99 of the requests that
    /// succeeded.
    pub fn wait_p99(&self, now: Time) -> Span {
        let mut all = self.waited.clone();
        for group in &self.groups {
            group.waits.record_waiting(now, &mut all);
        }
        let p99 = |latencies: &Latencies| latencies.percentiles().unwrap_or_default().p99;
        p99(&all).max(p99(&self.latencies))
    }

    /// The counts of some machines together, over the whole run.
    pub fn total(&self, nodes: impl Iterator<Item = NodeId>, now: Time) -> Counts {
        nodes
            .map(|node| self.machines[node.index()].total(now))
            .sum()
    }

    pub fn size_bytes(&self) -> usize {
        let groups = self
            .groups
            .iter()
            .map(|group| group.deadlines.size_bytes() + group.waits.size_bytes());
        size_of_val(&self.machines[..])
            + groups.sum::<usize>()
            + 2 * (size_of_val(&self.last.connections[..]) + size_of_val(&self.last.keys[..]))
            + (3 + self.groups.len()) * self.latencies.size_bytes()
            + 3 * SAMPLES_KEPT * size_of::<Finished>()
    }
}

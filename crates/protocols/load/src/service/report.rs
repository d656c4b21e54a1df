//! A run's result as typed measurements. Internal: it may change in any release.

use faultline_runtime::traffic::{Discipline, Percentiles};
use faultline_runtime::{Lab, Scene};

use super::settings::Pace;
use super::{Member, Service, figures, members, unbalanced_titles};

/// The largest cluster that counts as small. In a larger one, a single server that is down makes
/// little difference.
pub(super) const SMALL_CLUSTER_MAX: usize = 12;
/// The shortest backlog, beyond one request per worker, that counts as growing. A shorter one could
/// be due to chance, even at a server that cannot keep up.
const BACKLOG_MIN: u32 = 4;
/// While the cluster has capacity to spare, one server may get more work than it can do just by
/// chance. It then counts as overloaded only above this multiple of its capacity.
const CHANCE_OVERLOAD: f64 = 1.2;

/// The quantity that a run's headline shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// Answers to manual requests.
    Answers,
    /// The median latency of a closed loop with one server.
    Median,
    /// The throughput of a closed loop with several servers.
    Throughput,
    /// Requests lost while a server is down.
    Timeouts,
    /// The peak queue length, where servers take requests one at a time.
    Queues,
    /// The p95 latency, under processor sharing, which has no queues.
    Tail,
}

impl Measure {
    pub(super) fn of(run: &Scene<Service>, members: &[Member]) -> Self {
        let settings = run.config();
        let has_crash =
            members.len() <= SMALL_CLUSTER_MAX && members.iter().any(|member| member.down);
        match settings.arrivals {
            Pace::None => Self::Answers,
            Pace::Closed if members.len() == 1 => Self::Median,
            Pace::Closed => Self::Throughput,
            _ if has_crash => Self::Timeouts,
            _ if settings.discipline == Discipline::Fifo => Self::Queues,
            _ => Self::Tail,
        }
    }

    /// The latency that the headline quotes. Where it stands beside a chart of recent latency that
    /// it must match, it covers the moving window. Otherwise it covers the whole run.
    pub(super) fn latency(self, run: &Scene<Service>) -> Option<Percentiles> {
        match self {
            Self::Median | Self::Throughput | Self::Tail => figures::percentiles(run),
            Self::Answers | Self::Timeouts | Self::Queues => run.system.latencies.percentiles(),
        }
    }
}

/// One server over the whole run. Queue lengths include the requests being served.
#[derive(Clone, Debug)]
pub struct Queue {
    pub server: String,
    /// Its share of all requests, from 0 to 1.
    pub share: f64,
    pub peak: u32,
    pub last: u32,
    /// It was given more work than it had time for, and its backlog is still near its peak.
    pub is_growing: bool,
}

/// The measurements of a run at its cursor.
#[derive(Clone, Debug)]
pub struct Report {
    pub measure: Measure,
    pub queues: Vec<Queue>,
    /// The most requests that any one server has had at once.
    pub peak: u32,
    /// None before the first request has ended.
    pub latency: Option<Percentiles>,
    /// Responses per second in the moving window.
    pub throughput: f64,
    /// Requests per second: those that the client sends, and those that the live servers can serve.
    pub rate: f64,
    pub capacity: f64,
    /// Some server has had more requests than workers.
    pub has_waited: bool,
    pub sent: u64,
    pub answered: u64,
    pub timed_out: u64,
    pub rejected: u64,
    /// There are several servers, but no load balancer.
    pub is_unbalanced: bool,
    /// Servers have joined since the start.
    pub has_grown: bool,
}

impl Report {
    pub fn of(lab: &Lab) -> Self {
        let run = lab.scene::<Service>();
        let system = &run.system;
        let members = members(run);
        let capacity = |member: &Member| {
            let plan = member.server.station.plan();
            f64::from(plan.workers.min(plan.cores)) / figures::work(run, member).as_secs_f64()
        };
        let live = members.iter().filter(|member| !member.down);
        let rate = run.config().rate;
        let total_capacity = live.map(capacity).sum::<f64>();
        let margin = if rate > total_capacity {
            1.0
        } else {
            CHANCE_OVERLOAD
        };
        let total = system.assigned_total.iter().sum::<u64>().max(1) as f64;
        let queue = |(index, member): (usize, &Member)| {
            let assigned = system.assigned_total.get(index).copied().unwrap_or(0) as f64;
            let peak = member.server.peak;
            let last = member.active();
            let is_overloaded = assigned > margin * capacity(member) * run.now().as_secs_f64();
            let has_backlog = last >= member.server.station.plan().workers + BACKLOG_MIN;
            let is_full = member.server.refused > 0;
            Queue {
                server: member.name.to_string(),
                share: assigned / total,
                peak,
                last,
                is_growing: is_overloaded && has_backlog && !is_full && 3 * last >= 2 * peak,
            }
        };
        let measure = Measure::of(run, &members);
        let has_waited =
            |member: &Member| member.server.peak > member.server.station.plan().workers;
        Self {
            measure,
            queues: members.iter().enumerate().map(queue).collect(),
            peak: figures::peak(run, &members),
            latency: measure.latency(run),
            throughput: system.throughput(run.now()),
            rate,
            capacity: total_capacity,
            has_waited: members.iter().any(has_waited),
            sent: run.counter("requests_sent"),
            answered: figures::answered(run),
            timed_out: run.counter("timeouts"),
            rejected: run.counter("refused"),
            is_unbalanced: unbalanced_titles(run).is_some(),
            has_grown: members.len() > system.settings.nodes as usize,
        }
    }
}

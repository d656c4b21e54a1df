//! The result of following a request, as plain data.

use faultline_sim::{Span, Time};

use crate::diagnosis::Finding;
use crate::message::Request;

/// One request, and what became of it.
#[derive(Clone, Debug, PartialEq)]
pub struct Report {
    /// The request.
    pub request: Request,
    /// Such as "Write 4182 was lost".
    pub title: String,
    /// The client, its request and the outcome.
    pub summary: String,
    /// If it failed or was kept waiting, the finding of the run's diagnosis that stood in its way.
    pub obstacle: Option<Finding>,
    /// For an anomaly, the events that caused it, in order.
    pub causes: Vec<Step>,
    /// The setting that would prevent the anomaly or the obstacle, and its price, if there is one.
    pub remedy: Option<String>,
    /// Where its time went.
    pub waterfall: Waterfall,
}

/// One event in the causes of an anomaly.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// When it happened.
    pub at: Time,
    /// The part at which it happened, unless that was the whole network.
    pub part: Option<usize>,
    /// A description of the event, in the present tense.
    pub text: String,
    /// The message involved, as commands name it.
    pub message: Option<String>,
    /// Whether this is where something went wrong.
    pub is_fault: bool,
}

/// Where a request's time went.
#[derive(Clone, Debug, PartialEq)]
pub struct Waterfall {
    /// When the client made it.
    pub began: Time,
    /// How long the client waited, unless it never had an answer.
    pub latency: Option<Span>,
    /// Each stretch of time. Those at depth 0 follow each other without a gap from the request to
    /// its answer: they are the critical path.
    pub segments: Vec<Segment>,
}

/// A stretch of time that a request spent on one thing.
#[derive(Clone, Debug, PartialEq)]
pub struct Segment {
    /// The activity that it was spent on.
    pub phase: Phase,
    /// When it began.
    pub from: Time,
    /// When it ended.
    pub to: Time,
    /// The part that had the request, or that sent the message.
    pub part: usize,
    /// Such as "Queueing at Shop2".
    pub label: String,
    /// Such as "retry 1" or "after Shop2 gave up".
    pub note: Option<String>,
    /// The message that was on its way, as commands name it.
    pub message: Option<String>,
    /// The nesting level: 0 on the critical path. It is higher for a parallel call that was not the
    /// last to end, and inside each attempt whose reply nobody used.
    pub depth: usize,
}

/// An activity on which a request spends time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// A message travels.
    Network,
    /// The request waits for a worker or a consumer.
    Queueing,
    /// A worker works on it.
    Work,
    /// A primary waits for a replica's acknowledgement.
    Replication,
    /// A rate limiter, another request's fetch or a paused machine holds it up.
    Held,
    /// A call waits for a free connection in its caller's pool.
    Pool,
    /// A caller's bulkhead, pool or breaker fails a call without sending it.
    Refused,
    /// A whole call runs beside the critical path.
    Parallel,
    /// A caller waits for a reply that does not come in time.
    Timeout,
    /// A caller waits before it retries.
    Backoff,
    /// A message is lost, or a machine crashes with the request.
    Lost,
}

impl Report {
    /// The part to point out at `now`: that of the step or segment that starts then, or else the
    /// part where things went wrong or took longest.
    pub fn part_at(&self, now: Time) -> Option<usize> {
        let steps = || self.causes.iter();
        let segments = || self.waterfall.segments.iter();
        let parts = [
            steps()
                .filter(|step| step.at == now)
                .find_map(|step| step.part),
            segments()
                .find(|segment| segment.from == now)
                .map(|segment| segment.part),
            steps()
                .filter(|step| step.is_fault)
                .find_map(|step| step.part),
            self.obstacle.as_ref().and_then(Finding::part),
            segments()
                .max_by_key(|segment| segment.span())
                .map(|segment| segment.part),
        ];
        parts.into_iter().flatten().next()
    }
}

impl Phase {
    /// The phase's name in a legend.
    pub fn label(self) -> &'static str {
        match self {
            Self::Network => "network",
            Self::Queueing => "queueing",
            Self::Work => "work",
            Self::Replication => "replication",
            Self::Held => "waiting",
            Self::Pool => "pool",
            Self::Refused => "refused",
            Self::Parallel => "parallel",
            Self::Timeout => "timeouts",
            Self::Backoff => "backoff",
            Self::Lost => "lost",
        }
    }
}

impl Segment {
    /// How long it lasted.
    pub fn span(&self) -> Span {
        self.to.since(self.from)
    }
}

impl Waterfall {
    /// The segments that the client waited for.
    pub fn critical_path(&self) -> impl Iterator<Item = &Segment> {
        self.segments.iter().filter(|segment| segment.depth == 0)
    }

    /// The critical path's time in each phase that it has, the longest first.
    pub fn totals(&self) -> Vec<(Phase, Span)> {
        let mut totals: Vec<(Phase, Span)> = Vec::new();
        for segment in self
            .critical_path()
            .filter(|segment| segment.phase != Phase::Refused)
        {
            match totals.iter_mut().find(|(phase, _)| *phase == segment.phase) {
                Some((_, total)) => *total += segment.span(),
                None => totals.push((segment.phase, segment.span())),
            }
        }
        totals.sort_by_key(|(_, total)| std::cmp::Reverse(*total));
        totals
    }

    /// When the last work on the request ended, which may be long after the client had its answer.
    pub fn end(&self) -> Time {
        let ends = self.segments.iter().map(|segment| segment.to);
        ends.max().unwrap_or(self.began)
    }
}

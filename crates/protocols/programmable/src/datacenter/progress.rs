//! Records a simulation's progress: the length of its queues, and the events that are shown as
//! sentences.

use faultline_runtime::text::grouped;
use faultline_runtime::{Latest, Scene};
use faultline_sim::{NodeId, Span, Time, World};

use super::process::{Line, Node, QUEUE_MAX};
use super::users::User;
use super::{DataCenter, failure};

/// The queues are charted by their peak in each period of this length.
const PERIOD: Span = Span::from_millis(100);
/// An event is recorded each time the number of responses reaches a multiple of this.
const RESPONSES_PER_EVENT: u64 = 50;
/// Failures come in bursts, so after one is recorded, others are not for this long.
const FAILURE_EVENT_GAP: Span = Span::from_secs(1);

#[derive(Clone, Copy, Debug)]
pub enum Event {
    Began(f64),
    /// The end of the attempt with this index.
    Ended(usize),
    LongestQueue(NodeId, usize),
    Answered(u64),
    Abandoned(NodeId, User),
    TimedOut(User),
    LookedUp(User),
}

/// The length of the longest queue during a period.
#[derive(Clone, Copy, Debug)]
struct Length {
    peak: u8,
    last: u8,
}

#[derive(Clone, Debug, Default)]
pub struct Progress {
    pub events: Latest<Event>,
    lengths: Latest<Length>,
    period_ends: Time,
    longest: usize,
    answered: u64,
    suppress_failures_until: Time,
}

impl Progress {
    pub fn begin(&mut self, now: Time, rate: f64) {
        *self = Self {
            events: std::mem::take(&mut self.events),
            ..Self::default()
        };
        self.events.record(now, Event::Began(rate));
    }

    /// Processes a log line of the running simulation, whose index is `attempt`.
    pub fn on_line(&mut self, world: &World<Node>, node: NodeId, line: Line, attempt: usize) {
        let now = world.now();
        // A run can hold several attempts: load tests, each started by a `simulate` command. Queues
        // are measured only in the first, because with several the results chart their request
        // rates instead.
        if attempt == 0 {
            self.measure(world);
        }
        let waiting = queue_length(world.node(node));
        self.answered += u64::from(matches!(line, Line::Finished(_)));
        let event = match line {
            Line::Received(_) if waiting > self.longest.max(1) => {
                self.longest = waiting;
                Event::LongestQueue(node, waiting)
            }
            Line::Finished(_) if self.answered.is_multiple_of(RESPONSES_PER_EVENT) => {
                Event::Answered(self.answered)
            }
            Line::Abandoned(user) if now >= self.suppress_failures_until => {
                Event::Abandoned(node, user)
            }
            Line::GaveUp(user) if now >= self.suppress_failures_until => Event::TimedOut(user),
            Line::Complete(_) | Line::Overflowed(_) => Event::Ended(attempt),
            _ => return,
        };
        if matches!(event, Event::Abandoned(..) | Event::TimedOut(_)) {
            self.suppress_failures_until = now + FAILURE_EVENT_GAP;
        }
        self.events.record(now, event);
    }

    fn measure(&mut self, world: &World<Node>) {
        let lengths = world.running().map(|id| queue_length(world.node(id)));
        let last = lengths.max().unwrap_or(0) as u8;
        if world.now() >= self.period_ends {
            self.period_ends = world.now() + PERIOD;
            self.lengths
                .record(world.now(), Length { peak: last, last });
        } else if let Some(length) = self.lengths.latest_mut().next() {
            *length = Length {
                peak: length.peak.max(last),
                last,
            };
        }
    }

    /// The longest queue's length over time until `until`, as the points of a step chart.
    pub fn queues(&self, until: Time) -> Vec<(f64, f64)> {
        let ends = self
            .lengths
            .iter()
            .skip(1)
            .map(|next| next.0)
            .chain([until]);
        let mut points = Vec::new();
        for ((from, length), to) in self.lengths.iter().zip(ends) {
            points.push((from.as_secs_f64(), length.peak.into()));
            // If nothing happened for a while, drop from the peak to the last length after one
            // period.
            if to.since(*from) > PERIOD * 2 {
                points.push(((*from + PERIOD).as_secs_f64(), length.last.into()));
            }
        }
        let present = self.lengths.at(until);
        points.extend(present.map(|length| (until.as_secs_f64(), f64::from(length.last))));
        points
    }
}

pub fn queue_length(node: &Node) -> usize {
    match node {
        Node::Worker(worker) => worker.waiting.len(),
        _ => 0,
    }
}

impl Event {
    pub fn sentence(self, run: &Scene<DataCenter>) -> String {
        match self {
            Self::Began(rate) => {
                format!("Users start sending {} requests/s.", grouped(rate as u64))
            }
            Self::Ended(index) => {
                let attempt = &run.system.attempts[index];
                let rate = attempt.rates();
                match failure(run, attempt) {
                    Some(reason) => format!("The site fails at {rate} requests/s: {reason}."),
                    None => format!("The site keeps up with {rate} requests/s to the end."),
                }
            }
            Self::LongestQueue(worker, QUEUE_MAX) => {
                format!("{}'s queue is full.", run.name(worker))
            }
            Self::LongestQueue(worker, length) => format!(
                "{}'s queue grows to {length}, the longest so far.",
                run.name(worker)
            ),
            Self::Answered(count) => format!("The site answers its {}th request.", grouped(count)),
            Self::Abandoned(worker, user) => format!(
                "{} gives up trying to save {user}'s update.",
                run.name(worker)
            ),
            Self::TimedOut(user) => format!("A request from {user} times out."),
            Self::LookedUp(user) => format!("The program looks up {user}'s profile."),
        }
    }
}

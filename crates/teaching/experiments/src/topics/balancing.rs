//! Load balancing: which queues grow, and what that does to the latency.

use faultline_design::value::number_text;
use faultline_systems::panels::seconds;
use faultline_systems::service::report::{Measure, Queue, Report};
use faultline_systems::text::{counted, grouped};
use faultline_systems::{Lab, Value};

use super::requests::{Runs, count, requests_at, requests_that, sentence_of};
use super::{OldFinding as Finding, Topic};
use crate::Question;
use crate::question::Changes;

/// A share is even if it is within this fraction of the fair share.
const EVEN_SHARE_TOLERANCE: f64 = 0.3;

const SLOW_SERVER: Changes = Changes::commands(&[(0, "size 1 0.25")]);
const LEAST_CONNECTIONS: Changes = Changes::params(&[("policy", "least-connections")]);
const OVERLOAD: Changes = Changes::params(&[("rate", "10")]);
const ANOTHER_SERVER: Changes = Changes::commands(&[(10_000, "add")]);
const NEAR_CAPACITY: Changes = Changes::params(&[("rate", "7")]);
const RANDOM: Changes = Changes::params(&[("policy", "random")]);

const QUESTIONS: &[Question] = &[
    Question {
        condition: "one server is four times slower",
        baseline: Changes::NONE,
        change: SLOW_SERVER,
    },
    Question {
        condition: "least connections meets a slow server",
        baseline: SLOW_SERVER,
        change: LEAST_CONNECTIONS,
    },
    Question {
        condition: "the traffic doubles",
        baseline: Changes::NONE,
        change: OVERLOAD,
    },
    Question {
        condition: "a server is added under overload",
        baseline: OVERLOAD,
        change: ANOTHER_SERVER,
    },
    Question {
        condition: "picks are random, near capacity",
        baseline: NEAR_CAPACITY,
        change: RANDOM,
    },
];

pub(super) struct Balancing;

impl Topic for Balancing {
    fn questions(&self) -> &'static [Question] {
        QUESTIONS
    }

    fn phrase(&self, param: &str, value: Value) -> Option<String> {
        Some(match (param, value) {
            ("policy", Value::Choice(policy)) => policy_phrase(policy)?.to_owned(),
            ("rate", Value::Float(rate)) => format!("{} a second", requests_at(rate)),
            ("nodes", Value::Int(servers)) => count(servers, "server", "servers"),
            ("workers", Value::Int(workers)) => count(workers, "worker", "workers") + " each",
            ("cores", Value::Int(cores)) => count(cores, "core", "cores"),
            ("concurrency", Value::Int(batch)) => count(batch, "request", "requests") + " at once",
            ("load_factor", _) => format!("a load factor of {value}"),
            ("timeout", _) => format!("a timeout of {}", number_text(value)),
            ("health_check", Value::Span(period)) if period.as_nanos() == 0 => {
                "no health checks".to_owned()
            }
            ("health_check", _) => format!("a health check every {}", number_text(value)),
            _ => return None,
        })
    }

    fn node_noun(&self) -> &'static str {
        "server"
    }

    fn finding(&self, after: &Lab, before: Option<&Lab>) -> Finding {
        let before = before.map(Report::of);
        let runs = Runs {
            now: &Report::of(after),
            before: before.as_ref(),
        };
        runs.finding()
    }
}

fn policy_phrase(policy: &str) -> Option<&'static str> {
    Some(match policy {
        "random" => "a random choice",
        "round-robin" => "round robin",
        "least-connections" => "least connections",
        "power-of-two" => "the better of two choices",
        "weighted" => "a weighted choice",
        "adaptive" => "the adaptive policy",
        "custom" => "your program",
        "none" => "no load balancer",
        _ => return None,
    })
}

/// The course of a run's queues.
#[derive(Debug)]
enum Trend<'a> {
    /// Without a load balancer, the first server gets every request.
    Unbalanced(&'a Queue),
    OneGrows(&'a Queue),
    SomeGrow(usize),
    AllGrow,
    /// The queues grew in the earlier run, and here they shrink after a server has joined.
    Drain,
    /// The queues grew in the earlier run, but not here.
    StopGrowing,
    Steady,
}

fn growing(report: &Report) -> Vec<&Queue> {
    let queues = report.queues.iter();
    queues.filter(|queue| queue.is_growing).collect()
}

fn p95(report: &Report) -> Option<String> {
    report.latency.map(|latency| seconds(latency.p95))
}

fn percent(share: f64) -> String {
    format!("{:.0}%", share * 100.0)
}

impl<'a> Runs<'a, Report> {
    fn finding(&self) -> Finding {
        let now = self.now;
        if now.sent == 0 {
            return Finding {
                effect: "no request is sent".to_owned(),
                detail: "Raise the rate, or send one by hand.".to_owned(),
            };
        }
        // Compare latencies with the earlier run only if it has the same `measure`. One may cover
        // the whole run and the other only a window.
        let comparable = Runs {
            now,
            before: self.before.filter(|before| before.measure == now.measure),
        };
        let none_ended = || "no request has finished yet".to_owned();
        let (effect, cost) = match now.measure {
            Measure::Queues => return self.queue_finding(&comparable),
            Measure::Answers => {
                let answered = requests_that(now.answered, "is answered", "are answered");
                let contrast = self.contrast(|report| report.answered);
                (format!("{answered} in time{contrast}"), self.failures())
            }
            Measure::Median => {
                let median = comparable.compared(|report| Some(seconds(report.latency?.p50)));
                let effect = median.map(|median| format!("the median latency is {median}"));
                let cost = self.failures().or_else(|| Some(self.throughput()));
                (effect.unwrap_or_else(none_ended), cost)
            }
            Measure::Throughput => (self.throughput(), self.cost(&comparable)),
            Measure::Timeouts => (self.timeouts(), Some(self.longest_queue())),
            Measure::Tail => {
                let effect = comparable.compared(p95);
                let effect = effect.map(|p95| format!("the p95 latency ends at {p95}"));
                let load = counted(now.peak.into(), "request", "requests");
                let load = format!(
                    "the busiest server holds up to {load}{}",
                    self.peak_contrast()
                );
                let cost = self.failures().or(Some(load));
                (effect.unwrap_or_else(none_ended), cost)
            }
        };
        Finding {
            effect,
            detail: sentence_of([cost]),
        }
    }

    fn trend(&self) -> Trend<'a> {
        let now = self.now;
        let grew_before = self.before.is_some_and(|run| !growing(run).is_empty());
        let has_drained = now.queues.iter().all(|queue| 2 * queue.last <= now.peak);
        match growing(now)[..] {
            _ if now.is_unbalanced && now.queues[0].share == 1.0 => {
                Trend::Unbalanced(&now.queues[0])
            }
            [] if grew_before && now.has_grown && has_drained => Trend::Drain,
            [] if grew_before => Trend::StopGrowing,
            [] => Trend::Steady,
            [only] if only.peak == now.peak => Trend::OneGrows(only),
            ref all if all.len() == now.queues.len() => Trend::AllGrow,
            ref some => Trend::SomeGrow(some.len()),
        }
    }

    fn queue_finding(&self, comparable: &Self) -> Finding {
        let now = self.now;
        let trend = self.trend();
        let peak = grouped(now.peak.into()) + &self.peak_contrast();
        let effect = match trend {
            Trend::Unbalanced(Queue { server, .. }) => {
                format!("server {server} takes every request, and its queue reaches {peak}")
            }
            Trend::OneGrows(Queue { server, .. }) => {
                format!("the queue at server {server} keeps growing, and reaches {peak}")
            }
            Trend::SomeGrow(queues) => {
                let queues = counted(queues as u64, "queue keeps", "queues keep");
                format!("{queues} growing, and the longest reaches {peak}")
            }
            Trend::AllGrow => format!("every queue keeps growing, and the longest reaches {peak}"),
            Trend::Drain => format!("the queues drain again, after a peak of {peak}"),
            Trend::StopGrowing => format!("no queue keeps growing, and the longest is {peak}"),
            Trend::Steady => self.longest_queue(),
        };
        let capacity = requests_at((now.capacity * 10.0).round().max(1.0) / 10.0);
        let is_unchanged = self.is_same(|run| (run.peak, p95(run), run.timed_out, run.rejected));
        let reason = match trend {
            Trend::Unbalanced(_) => None,
            Trend::Steady if is_unchanged && now.rate < now.capacity => {
                let detail = "The latency is the same too, because there is capacity to spare. \
                              Try a higher rate or a smaller server.";
                return Finding {
                    effect,
                    detail: detail.to_owned(),
                };
            }
            _ if now.rate > now.capacity => {
                Some(format!("the capacity is only {capacity} a second"))
            }
            Trend::OneGrows(queue) if now.queues.len() > 1 => {
                Some(format!("it gets {} of the requests", percent(queue.share)))
            }
            _ if now.has_grown || !self.is_same(|run| run.queues.len()) => {
                Some(format!("the capacity is {capacity} a second"))
            }
            _ if now.peak > 0 && !now.has_waited => {
                Some("no request has to wait for a worker".to_owned())
            }
            _ => self.shares(),
        };
        Finding {
            effect,
            detail: sentence_of([reason, self.cost(comparable)]),
        }
    }

    /// Describes how the servers share the requests; none if there is only one server, or too few
    /// requests for the shares to mean anything.
    fn shares(&self) -> Option<String> {
        let queues = &self.now.queues;
        if queues.len() == 1 || self.now.answered < 20 * queues.len() as u64 {
            return None;
        }
        let fair = 1.0 / queues.len() as f64;
        let is_even = |queue: &Queue| (queue.share / fair - 1.0).abs() <= EVEN_SHARE_TOLERANCE;
        if queues.iter().all(is_even) {
            return Some("the servers get about equal shares".to_owned());
        }
        let by_share = |left: &&Queue, right: &&Queue| left.share.total_cmp(&right.share);
        let Queue { server, share, .. } = queues.iter().min_by(by_share)?;
        Some(format!(
            "server {server} gets only {} of the requests",
            percent(*share)
        ))
    }

    /// Describes the failures or, if there are none, the p95 latency. With failures the latency
    /// says little, because the timeout caps it.
    fn cost(&self, comparable: &Self) -> Option<String> {
        let latency = || Some(format!("the p95 latency is {}", comparable.compared(p95)?));
        self.failures().or_else(latency)
    }

    fn failures(&self) -> Option<String> {
        if self.now.rejected > self.now.timed_out {
            let rejected = requests_that(self.now.rejected, "is rejected", "are rejected");
            return Some(rejected + &self.contrast(|report| report.rejected));
        }
        (self.now.timed_out > 0).then(|| self.timeouts())
    }

    fn timeouts(&self) -> String {
        let timeouts = requests_that(self.now.timed_out, "times out", "time out");
        timeouts + &self.contrast(|report| report.timed_out)
    }

    fn throughput(&self) -> String {
        let rounded = |report: &Report| report.throughput.round() as u64;
        let served = counted(rounded(self.now), "request", "requests");
        format!(
            "the throughput is {served} a second{}",
            self.contrast(rounded)
        )
    }

    fn longest_queue(&self) -> String {
        let peak = counted(self.now.peak.into(), "request", "requests");
        format!("the longest queue holds {peak}{}", self.peak_contrast())
    }

    fn peak_contrast(&self) -> String {
        self.contrast(|report| report.peak.into())
    }
}

#[cfg(test)]
mod tests;

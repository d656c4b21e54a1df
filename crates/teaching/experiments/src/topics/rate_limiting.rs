//! Rate limiting: the burst that gets through, the rate after it, and who is rejected.

use faultline_design::value::number_text;
use faultline_systems::panels::seconds;
use faultline_systems::rate_limit::limiter::Algorithm;
use faultline_systems::rate_limit::report::Report;
use faultline_systems::text::{counted, grouped};
use faultline_systems::{Lab, Value};
use faultline_view::chart::number;

use super::requests::{Runs, sentence_of};
use super::{OldFinding as Finding, Topic};
use crate::Question;
use crate::question::Changes;
use crate::words::instead_of;

/// A measured rate counts as the refill rate if it is within this fraction, which is only a request
/// or two.
const BUCKET_TOLERANCE: f64 = 0.12;
/// The tolerance for window algorithms. It is wider because they pass requests in clumps, and the
/// end of a run may cut the last clump short.
const WINDOW_TOLERANCE: f64 = 0.3;

const SMALL_BUCKET: Changes = Changes::params(&[("capacity", "1")]);
const LARGE_BUCKET: Changes = Changes::params(&[("capacity", "50")]);
const DOUBLE_REFILL: Changes = Changes::params(&[("refill", "2")]);
const FIXED_WINDOW: Changes = Changes::params(&[("algorithm", "fixed-window")]);
const SHARED: Changes = Changes::params(&[("key", "address")]);
const LEAKY: Changes = Changes::params(&[("algorithm", "leaky-bucket")]);

const QUESTIONS: &[Question] = &[
    Question {
        condition: "the bucket holds 50 tokens, not 1",
        baseline: SMALL_BUCKET,
        change: LARGE_BUCKET,
    },
    Question {
        condition: "the bucket refills twice as fast",
        baseline: Changes::NONE,
        change: DOUBLE_REFILL,
    },
    Question {
        condition: "the limiter uses a fixed window",
        baseline: Changes::NONE,
        change: FIXED_WINDOW,
    },
    Question {
        condition: "everybody shares one bucket",
        baseline: Changes::NONE,
        change: SHARED,
    },
    Question {
        condition: "a leaky bucket queues the burst",
        baseline: Changes::NONE,
        change: LEAKY,
    },
];

pub(super) struct RateLimiting;

impl Topic for RateLimiting {
    fn questions(&self) -> &'static [Question] {
        QUESTIONS
    }

    fn phrase(&self, param: &str, value: Value) -> Option<String> {
        Some(match (param, value) {
            ("algorithm", Value::Choice("custom")) => "your program".to_owned(),
            ("algorithm", Value::Choice(name)) => format!("a {}", name.replace('-', " ")),
            ("capacity", Value::Int(size)) => {
                format!("a capacity of {}", grouped(size.unsigned_abs()))
            }
            ("refill", Value::Float(rate)) => format!("a refill of {} a second", number(rate)),
            ("key", Value::Choice("user")) => "a limit per user".to_owned(),
            ("key", _) => "one limit for everybody".to_owned(),
            ("bad_every", _) => format!("a greedy request every {}", number_text(value)),
            ("good_every", _) => format!("a good request every {}", number_text(value)),
            ("honour_retry_after", Value::Bool(true)) => "Retry-After obeyed".to_owned(),
            ("honour_retry_after", _) => "Retry-After ignored".to_owned(),
            _ => return None,
        })
    }

    fn finding(&self, after: &Lab, before: Option<&Lab>) -> Finding {
        let now = Report::of(after);
        let before = before.map(Report::of);
        // Compare with the earlier run only if it has the same kind of user, such as bursty or
        // greedy.
        let before = before.as_ref().filter(|before| before.user == now.user);
        Runs { now: &now, before }.finding()
    }
}

/// The most telling thing about a run, besides how many requests passed.
#[derive(Debug, PartialEq)]
enum Feature {
    /// The good user is rejected, or was in the earlier run.
    GoodUser,
    NoRejection,
    /// More than a window's limit passes within a second, though a window lasts longer.
    DoubleBurst,
    /// Requests wait in a leaky bucket.
    Queueing,
    /// The user sends more or fewer requests than in the earlier run, which mainly changes how many
    /// are rejected.
    Demand,
    BurstThenRate,
}

/// The rate after the burst, in words.
fn sustained(report: &Report) -> Option<String> {
    let measured = report.sustained?;
    let refill = report.quota.per_s;
    let tolerance = match report.algorithm {
        Algorithm::TokenBucket | Algorithm::LeakyBucket | Algorithm::Custom => BUCKET_TOLERANCE,
        _ => WINDOW_TOLERANCE,
    };
    let is_refill = (measured / refill - 1.0).abs() <= tolerance;
    let rounded = (measured * 10.0).round().max(1.0) / 10.0;
    Some(number(if is_refill { refill } else { rounded }))
}

impl Runs<'_, Report> {
    fn feature(&self) -> Feature {
        let now = self.now;
        let has_long_window = now.quota.window().as_secs_f64() >= 1.0;
        let exceeds_limit = has_long_window && now.peak > u64::from(now.quota.capacity);
        let is_demand_changed = self.before.is_some() && !self.is_same(|run| run.demanding.sent);
        match now.algorithm {
            _ if now.good.rejected > 0 => Feature::GoodUser,
            _ if self.before.is_some_and(|run| run.good.rejected > 0) => Feature::GoodUser,
            _ if is_demand_changed && now.burst.is_some() => Feature::Demand,
            Algorithm::FixedWindow if exceeds_limit => Feature::DoubleBurst,
            Algorithm::LeakyBucket if now.demanding.passed > 0 => Feature::Queueing,
            _ if now.burst.is_none() => Feature::NoRejection,
            _ => Feature::BurstThenRate,
        }
    }

    fn finding(&self) -> Finding {
        let now = self.now;
        let user = &self.now.user;
        let passed = format!(
            "the {user} gets {} through{}",
            counted(now.demanding.passed, "request", "requests"),
            self.contrast(|run| run.demanding.passed)
        );
        let (effect, detail) = match self.feature() {
            Feature::GoodUser => {
                let effect = format!(
                    "the good user has {} rejected{}",
                    counted(now.good.rejected, "request", "requests"),
                    self.contrast(|run| run.good.rejected)
                );
                let is_crowded_out = now.is_shared && now.demanding.passed > now.good.passed;
                let cause = (is_crowded_out && now.good.rejected > 0)
                    .then(|| "so uses up most of the shared limit".to_owned());
                (effect, sentence_of([Some(passed), cause]))
            }
            _ if now.demanding.sent == 0 => (format!("the {user} sends nothing"), String::new()),
            Feature::NoRejection if 4 * now.demanding.passed < 3 * now.demanding.sent => {
                let detail = "The limiter rejects none, but the others get no response.";
                (passed, detail.to_owned())
            }
            Feature::NoRejection => {
                let detail = "The limiter never has to reject it. Try a smaller capacity or \
                              refill, or more frequent requests.";
                (passed, detail.to_owned())
            }
            Feature::DoubleBurst => {
                let effect = format!(
                    "the {user} gets {} requests through in one second{}",
                    grouped(now.peak),
                    self.contrast(|run| run.peak)
                );
                let detail = format!(
                    "The limit is {}, but the count resets at a window boundary. In all, {} pass{}.",
                    grouped(now.quota.capacity.into()),
                    grouped(now.demanding.passed),
                    self.contrast(|run| run.demanding.passed)
                );
                (effect, detail)
            }
            Feature::Queueing => {
                let latency = self.compared(|run| Some(seconds(run.latency)));
                let latency = latency.unwrap_or_default();
                let detail = format!(
                    "Requests leave the queue evenly spaced, and the p95 latency is {latency}."
                );
                (passed, detail)
            }
            Feature::Demand => {
                let rejected = format!(
                    "it has {} rejected{}",
                    grouped(now.demanding.rejected),
                    self.contrast(|run| run.demanding.rejected)
                );
                let rate = sustained(now).map(|rate| format!("is held to about {rate} a second"));
                (passed, sentence_of([Some(rejected), rate]))
            }
            Feature::BurstThenRate => (passed, self.burst_then_rate()),
        };
        Finding { effect, detail }
    }

    fn burst_then_rate(&self) -> String {
        if self.now.burst == Some(0) {
            return "Even its first request is rejected.".to_owned();
        }
        if self.is_same(|run| (run.demanding, run.burst)) {
            let advice = "The capacity sets its burst and the refill its rate, so try those.";
            return advice.to_owned();
        }
        let burst = self.compared(|run| run.burst.map(grouped));
        let burst = burst.map(|burst| format!("its first burst is {burst}"));
        let rate = match sustained(self.now) {
            Some(rate) => {
                let contrast = instead_of(&rate, self.before.and_then(sustained));
                format!("then it gets about {rate} a second{contrast}")
            }
            None => "hardly any pass after that".to_owned(),
        };
        sentence_of([burst, Some(rate)])
    }
}

#[cfg(test)]
mod tests;

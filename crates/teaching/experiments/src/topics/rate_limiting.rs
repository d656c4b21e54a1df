//! Rate limiting: the burst that gets through, the rate after it, and who is rejected.

mod findings;
mod servers;

use faultline_sim::{Span, Time};
use faultline_studio::design::value::number_text;
use faultline_systems::rate_limit::report::Report;
use faultline_systems::text::grouped;
use faultline_systems::{Lab, Value};

use super::requests::{add_waiting, count, exact, interval, new_rate};
use super::{Finding, Runs, Topic};
use crate::question::Changes;
use crate::{Figures, Question};
use findings::{GOOD, GREEDY, User};

const SMALL_BUCKET: Changes = Changes::params(&[("capacity", "1")]);
const LARGE_BUCKET: Changes = Changes::params(&[("capacity", "50")]);
const FIXED_WINDOW: Changes = Changes::params(&[("algorithm", "fixed-window")]);
const SHARED: Changes = Changes::params(&[("key", "address")]);
const LEAKY: Changes = Changes::params(&[("algorithm", "leaky-bucket")]);
const THREE_SERVERS: Changes = Changes::params(&[("servers", "3")]);

pub(super) const QUESTIONS: &[Question] = &[
    Question {
        condition: "the bucket holds 50 tokens, not 1",
        baseline: SMALL_BUCKET,
        change: LARGE_BUCKET,
    },
    Question {
        condition: "three servers each enforce the limit",
        baseline: Changes::NONE,
        change: THREE_SERVERS,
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
    fn phrase(&self, param: &str, value: Value) -> Option<String> {
        Some(match (param, value) {
            ("algorithm", Value::Choice("custom")) => "your program".to_owned(),
            ("algorithm", Value::Choice(name)) => format!("a {}", name.replace('-', " ")),
            ("capacity", Value::Int(size)) => {
                format!("a capacity of {}", grouped(size.unsigned_abs()))
            }
            ("refill", Value::Float(rate)) => format!("a refill of {} a second", exact(rate)),
            ("key", Value::Choice("user")) => "a limit per user".to_owned(),
            ("key", _) => "one limit for everybody".to_owned(),
            ("bad_every", _) => format!("{} between greedy requests", number_text(value)),
            ("good_every", _) => format!("{} between the good user's requests", number_text(value)),
            ("bad_after", Value::Span(Span::ZERO)) => "a flood from the start".to_owned(),
            ("bad_after", _) => format!("a flood that starts at {}", number_text(value)),
            ("honour_retry_after", Value::Bool(true)) => "users who obey Retry-After".to_owned(),
            ("honour_retry_after", _) => "users who ignore Retry-After".to_owned(),
            ("arrivals", Value::Choice("even")) => "evenly spaced requests".to_owned(),
            ("arrivals", _) => "random arrivals".to_owned(),
            ("burst", Value::Int(0)) => "no bursty user".to_owned(),
            ("burst", Value::Int(size)) => {
                format!(
                    "a third user's burst of {}",
                    count(size, "request", "requests")
                )
            }
            ("burst_timing", Value::Choice("boundary")) => "a burst across a boundary".to_owned(),
            ("burst_timing", Value::Choice("sweep")) => "repeated bursts".to_owned(),
            ("burst_timing", _) => "a burst in mid-window".to_owned(),
            ("servers", Value::Int(servers)) => count(servers, "server", "servers"),
            ("count", Value::Choice("separate")) => "a count on each server".to_owned(),
            ("count", Value::Choice("divided")) => "the limit divided among the servers".to_owned(),
            ("count", Value::Choice("atomic")) => "an atomic count in a store".to_owned(),
            ("count", _) => "a shared count that is read and then written".to_owned(),
            ("routing", Value::Choice("sticky")) => "users who stay with one server".to_owned(),
            ("routing", _) => "users spread over the servers".to_owned(),
            ("store_timeout", _) => format!("a store timeout of {}", number_text(value)),
            ("fail_open", Value::Bool(true)) => "servers that fail open".to_owned(),
            ("fail_open", _) => "servers that fail closed".to_owned(),
            ("latency", _) => format!("a message latency of {}", number_text(value)),
            _ => return None,
        })
    }

    fn event(&self, command: &[&str]) -> Option<String> {
        let sends_every = |user: User, time| {
            Some(format!(
                "{user} starts sending a request every {}",
                interval(time)?
            ))
        };
        Some(match *command {
            // No node has a disk to lose.
            ["restart", "server", _] => "the server restarts".to_owned(),
            ["restart", "store", _] => "the store restarts".to_owned(),
            ["restart", name, _] if name.starts_with("server") => {
                format!("server {} restarts", name.trim_start_matches("server"))
            }
            ["restart", name, _] => format!("{} restarts", User::named(name)?),
            ["burst", name, "1"] => format!("{} sends an extra request", User::named(name)?),
            ["burst", name, size] => format!("{} sends a burst of {size}", User::named(name)?),
            ["burst", name] => format!("{} sends a burst", User::named(name)?),
            ["rate", rate] => new_rate(&GREEDY.to_string(), rate)?,
            ["bad-every", time] => sends_every(GREEDY, time)?,
            ["good-every", time] => sends_every(GOOD, time)?,
            _ => return None,
        })
    }

    fn measure(&self, lab: &Lab, _since: Time, figures: &mut Figures) {
        let Report {
            users,
            waiting,
            is_single,
        } = Report::of(lab);
        // A leaky bucket admits a burst, but does not let it through as one.
        let passes_bursts = lab.values().choice("algorithm") != "leaky-bucket";
        for user in &users {
            let name = |figure| format!("client.{}.{figure}", user.name);
            figures.add(name("unanswered"), user.unanswered, "");
            figures.add(name("admitted"), user.admitted, "");
            figures.add(name("slowest_ms"), user.slowest, "ms");
            if !is_single {
                figures.add(name("limit"), user.limit, "");
            }
            if passes_bursts {
                figures.add(name("peak_per_s"), user.peak, "");
            }
            if let Some(burst) = user.burst.filter(|_| passes_bursts) {
                figures.add(name("burst"), burst, "");
            }
            if let Some(rate) = user.sustained {
                figures.add(name("sustained_per_s"), rate, "1/s");
            }
        }
        let unanswered: u64 = users.iter().map(|user| user.unanswered).sum();
        figures.add("unanswered", unanswered, "");
        let slowest = users.iter().map(|user| user.slowest).max();
        add_waiting(
            figures,
            waiting.count,
            waiting.longest,
            slowest.unwrap_or_default(),
        );
    }

    fn is_outcome(&self, figure: &str) -> bool {
        // These depend on the window's length, or exist only for some algorithms.
        let is_of_window = figure == "allowance" || figure.starts_with("passed_");
        !is_of_window && !figure.ends_with(".peak_per_s") && !figure.ends_with(".limit")
    }

    fn findings(&self, runs: &Runs) -> Vec<Finding> {
        findings::of(runs)
    }

    fn why_idle(&self, param: &str, figures: &Figures) -> Option<&'static str> {
        let rejects = User::all(figures).any(|user| figures.has(&user.figure("rejected")));
        let is_answered = !figures.has("unanswered") && !figures.has("timed_out");
        let has_store = servers::has_store(figures);
        let is_alone = figures.number("param.servers") == 1.0;
        Some(match param {
            "routing" if is_alone => "there is only one server",
            "count" if is_alone && !has_store => "there is only one server",
            "store_timeout" | "fail_open" if !has_store => "the count is not kept in a store",
            "store_timeout" | "fail_open" if !figures.has("store_timeouts") => {
                "the store never times out"
            }
            "burst_timing" if !figures.has("param.burst") => "there is no bursty user",
            "algorithm" | "capacity" | "refill" | "key" | "honour_retry_after"
                if is_answered && !rejects =>
            {
                "nobody is rejected either way"
            }
            _ => return None,
        })
    }
}

#[cfg(test)]
mod tests;

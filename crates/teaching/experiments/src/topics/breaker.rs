//! The circuit breaker: the waiting and load that it saves, and the good requests that it rejects.

use faultline_design::value::number_text;
use faultline_systems::breaker::report::{Measure, Report};
use faultline_systems::panels::seconds;
use faultline_systems::text::{counted, grouped};
use faultline_systems::{Lab, Value};
use faultline_view::chart::number;

use super::requests::{Runs, count, requests_that, sentence_of};
use super::{OldFinding as Finding, Topic};
use crate::Question;
use crate::question::Changes;

const NO_BREAKER: Changes = Changes::params(&[("breaker", "off")]);
const HANG_WITHOUT_BREAKER: Changes = Changes::params(&[("breaker", "off"), ("failing", "hang")]);
const BREAKER: Changes = Changes::params(&[("breaker", "on")]);
const FLAKY: Changes = Changes::params(&[("error_rate_percent", "20")]);
const THRESHOLD_1: Changes = Changes::params(&[("threshold", "1")]);
const LONG_RESET: Changes = Changes::params(&[("recovery", "20s")]);
const SHORT_RESET: Changes = Changes::params(&[("recovery", "1s")]);

const QUESTIONS: &[Question] = &[
    Question {
        condition: "there is no breaker",
        baseline: Changes::NONE,
        change: NO_BREAKER,
    },
    Question {
        condition: "a breaker guards a hanging server",
        baseline: HANG_WITHOUT_BREAKER,
        change: BREAKER,
    },
    Question {
        condition: "the threshold is 1, with 20% errors",
        baseline: FLAKY,
        change: THRESHOLD_1,
    },
    Question {
        condition: "the breaker stays open for 20 s",
        baseline: Changes::NONE,
        change: LONG_RESET,
    },
    Question {
        condition: "the breaker probes after just 1 s",
        baseline: Changes::NONE,
        change: SHORT_RESET,
    },
];

pub(super) struct Breaker;

impl Topic for Breaker {
    fn questions(&self) -> &'static [Question] {
        QUESTIONS
    }

    fn phrase(&self, param: &str, value: Value) -> Option<String> {
        Some(match (param, value) {
            ("breaker", Value::Bool(true)) => "a breaker".to_owned(),
            ("breaker", _) => "no breaker".to_owned(),
            ("failing", Value::Choice("hang")) => "a hanging server".to_owned(),
            ("failing", _) => "a server that returns errors".to_owned(),
            ("threshold", _) => format!("a threshold of {value}"),
            ("recovery", _) => format!("a reset timeout of {}", number_text(value)),
            ("timeout", _) => format!("a timeout of {}", number_text(value)),
            ("error_rate_percent", Value::Float(percent)) => format!("{}% errors", number(percent)),
            ("retries", Value::Int(0)) => "no retries".to_owned(),
            ("retries", Value::Int(retries)) => count(retries, "retry", "retries"),
            ("clients", Value::Int(clients)) => count(clients, "client", "clients"),
            ("probes", Value::Int(probes)) => count(probes, "probe", "probes"),
            ("queue", Value::Int(size)) => format!("a queue of {}", grouped(size.unsigned_abs())),
            _ => return None,
        })
    }

    fn finding(&self, after: &Lab, before: Option<&Lab>) -> Finding {
        let before = before.map(Report::of);
        let runs = Runs {
            now: &Report::of(after),
            before: before.as_ref(),
        };
        match runs.now.measure {
            Measure::Failures => runs.single_client_finding(),
            Measure::FailureRate | Measure::Recovery => runs.many_clients_finding(),
        }
    }
}

/// The main effect of a change on a run with a single client.
#[derive(Debug, PartialEq)]
enum Feature {
    /// Stray errors open the breaker more often than before.
    FalseAlarms,
    /// Compared with the earlier run, the breaker stays open too long: the extra requests that it
    /// rejects after the server recovers outnumber the change in failed ones.
    LateToClose,
    Failures,
}

impl Runs<'_, Report> {
    fn feature(&self) -> Feature {
        let now = self.now;
        let earlier = self.before.filter(|run| run.has_breaker);
        let alarms_before = earlier.map_or(0, |run| run.opened_while_up);
        let is_mostly_healthy = now.error_percent > 0.0 && now.error_percent < 50.0;
        let is_later = earlier.is_some_and(|run| {
            now.rejected_while_up > run.rejected_while_up + now.failed.abs_diff(run.failed)
        });
        if is_mostly_healthy && now.opened_while_up > alarms_before {
            Feature::FalseAlarms
        } else if is_later && now.has_recovered && now.opened_while_up == 0 {
            Feature::LateToClose
        } else {
            Feature::Failures
        }
    }

    fn single_client_finding(&self) -> Finding {
        let now = self.now;
        let needless = counted(now.rejected_while_up, "request", "requests");
        let needless_contrast = self.contrast(|run| run.rejected_while_up);
        let occasion = if now.opened > now.opened_while_up {
            " outside the outage"
        } else {
            ""
        };
        let (effect, detail) = match self.feature() {
            Feature::FalseAlarms => (
                format!(
                    "stray errors open the breaker {}{occasion}, although {}% of \
                     requests would succeed",
                    times(now.opened_while_up),
                    number(100.0 - now.error_percent)
                ),
                sentence_of([
                    Some(format!(
                        "it needlessly rejects {needless}{needless_contrast}"
                    )),
                    Some(self.failures()),
                ]),
            ),
            Feature::LateToClose => (
                format!(
                    "the breaker rejects {needless} to a server that has recovered{}",
                    with_leading_comma(&needless_contrast)
                ),
                sentence_of([Some(self.failures())]),
            ),
            Feature::Failures => (self.failures(), self.describe_rejections()),
        };
        Finding { effect, detail }
    }

    /// The failed attempts, with the time that they took if any timed out.
    fn failures(&self) -> String {
        let failed = requests_that(self.now.failed, "is sent in vain", "are sent in vain");
        let failed = failed + &self.contrast(|run| run.failed);
        match self.compared(|run| run.waited.map(seconds)) {
            Some(waited) => format!("{failed}, which wastes {waited}"),
            None => failed,
        }
    }

    /// The requests that the breaker kept from the server, rightly and wrongly.
    fn describe_rejections(&self) -> String {
        let now = self.now;
        let spared = now.rejected.saturating_sub(now.rejected_while_up);
        let spared = counted(spared, "request", "requests");
        let needless = now.rejected_while_up;
        let needless_before = self.before.map_or(0, |run| run.rejected_while_up);
        if now.failed == 0 && now.rejected == 0 {
            "Make the server fail to see what a breaker does.".to_owned()
        } else if !now.has_breaker && needless_before > 0 {
            let saved = counted(needless_before, "request", "requests");
            format!(
                "In return, none is rejected. The breaker had rejected {saved} with the server up."
            )
        } else if !now.has_breaker {
            "Without a breaker, every request is sent.".to_owned()
        } else if now.opened == 0 {
            "The breaker never opens, because too few fail in a row.".to_owned()
        } else if now.rejected == 0 {
            "The breaker opens, but no request arrives before its reset timeout.".to_owned()
        } else if needless == 0 {
            format!("The breaker spares the failing server {spared}.")
        } else if needless == now.rejected {
            let needless = counted(needless, "request", "requests");
            format!("The breaker rejects {needless}, although the server is up.")
        } else {
            let needless = grouped(needless);
            format!(
                "The breaker spares the failing server {spared}, but also rejects {needless} \
                 while it is up."
            )
        }
    }

    fn many_clients_finding(&self) -> Finding {
        let now = self.now;
        if now.measure == Measure::Recovery {
            let [succeeded, sent] = now.last_second;
            let succeeded = requests_that(succeeded, "succeeds", "succeed");
            return Finding {
                effect: format!(
                    "{succeeded} in the last second{}",
                    self.contrast(|run| run.last_second[0])
                ),
                detail: format!(
                    "The clients send {} in that second{}.",
                    grouped(sent),
                    self.contrast(|run| run.last_second[1])
                ),
            };
        }
        let share = self.compared(|run| Some(format!("{:.1}%", run.failed_percent)));
        let rejected = (now.rejected > 0).then(|| {
            let contrast = self.contrast(|run| run.rejected);
            format!("open breakers reject {}{contrast}", grouped(now.rejected))
        });
        Finding {
            effect: format!(
                "the share of requests that fail is {}",
                share.unwrap_or_default()
            ),
            detail: sentence_of([Some(self.failures()), rejected]),
        }
    }
}

fn times(count: u64) -> String {
    match count {
        1 => "once".to_owned(),
        2 => "twice".to_owned(),
        _ => format!("{} times", grouped(count)),
    }
}

/// Puts a comma before a contrast such as " instead of 13", for use when a clause separates it from
/// its count.
fn with_leading_comma(contrast: &str) -> String {
    if contrast.starts_with(' ') {
        format!(",{contrast}")
    } else {
        contrast.to_owned()
    }
}

#[cfg(test)]
mod tests;

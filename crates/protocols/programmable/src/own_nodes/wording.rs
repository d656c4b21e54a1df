//! The texts that explain why a run of the lab passed or failed.

use faultline_runtime::text::{grouped, listed};
use faultline_view::Label;

use crate::host::finding::{Category, Finding};
use crate::host::history::Outcome;
use crate::host::judge::Judge;
use crate::host::message::{int, plain};
use crate::host::workload::Workload;

/// Why a run passed or failed.
#[derive(Clone, Debug)]
pub struct Wording {
    /// The value of the `reason` metric. Scripts read it, so its wording is fixed.
    pub reason: String,
    /// The verdict on the stage.
    pub sentence: String,
}

impl Wording {
    pub fn new(reason: impl Into<String>, sentence: impl Into<String>) -> Self {
        Self {
            reason: reason.into(),
            sentence: sentence.into(),
        }
    }

    pub fn passed(workload: Workload, requests: u64) -> Self {
        let checked = match workload {
            Workload::UniqueIds => "every ID is unique",
            Workload::Broadcast => "every node has every acknowledged value",
            Workload::GCounter => "every node reads the correct total",
            Workload::LinKv => "the responses are linearizable",
            _ => "every response matches its request",
        };
        Self::new(
            format!("{} questions, and all is right", grouped(requests)),
            format!("Passed: {checked}."),
        )
    }

    pub fn undecided() -> Self {
        Self::new(
            "no error was found, but the linearizability checker ran out of budget: \
             try a lower rate or a shorter run",
            "Undecided: the checker found no error, but ran out of budget. \
             Try a lower rate or a shorter run.",
        )
    }

    pub fn unavailable(failed: u64, requests: u64) -> Self {
        let share = format!("{} of {}", grouped(failed), grouped(requests));
        Self::new(
            format!("{share} questions had no answer"),
            format!("Unavailable: {share} requests failed or timed out."),
        )
    }

    pub fn missing(origin: &str, verb: &str, value: i64, lacking: &[Label]) -> Self {
        let lack = |nodes: &str| match lacking.len() {
            1 => format!("{} does not", lacking[0]),
            2..=4 => format!("{} do not", listed(lacking, "and")),
            count => format!("{count} {nodes} do not"),
        };
        let machines = lack("machines");
        let nodes = lack("nodes");
        Self::new(
            format!("{origin} took the value {value}, but {machines} know it at the end"),
            format!("Missing value: {origin} {verb} {value}, but {nodes} have it at the end."),
        )
    }

    pub fn miscounted(node: &str, count: i64, added: i64) -> Self {
        Self::new(
            format!("{node} says {count} at the end, but {added} were added"),
            format!("Wrong total: the final read at {node} returned {count} instead of {added}."),
        )
    }

    pub fn of(finding: &Finding, judge: &Judge) -> Self {
        let settings = &judge.settings;
        let Finding { figure, .. } = finding;
        let node = settings.name(finding.node);
        let Some(blamed) = finding.blamed else {
            let limit = grouped(settings.sent_max.into());
            return Self::new(
                format!(
                    "{node} sends more than {limit} messages a second, which is the lab's limit"
                ),
                finding.sentence(),
            );
        };
        let request = &judge.history[blamed];
        let result = |name| request.result(name).map(plain).unwrap_or_default();
        if finding.category == Category::Invalid
            && let Outcome::Invalid(_, flaw) = &request.outcome
        {
            let node = settings.name(request.responder);
            return Self::new(
                format!("{node} was not understood: {flaw}"),
                format!("Invalid response from {node}: {}.", flaw.explanation()),
            );
        }
        match settings.workload {
            Workload::Echo => {
                let sent = request.body.get("echo").map(plain).unwrap_or_default();
                let returned = result("echo");
                // Write the value as Python would, so that None or a list does not look like a
                // string.
                let value = request
                    .result("echo")
                    .map(ToString::to_string)
                    .unwrap_or_default();
                Self::new(
                    format!("{node} was told {sent:?} and said {returned:?}"),
                    format!("Wrong echo: {node} received {sent:?} but returned {value}."),
                )
            }
            Workload::UniqueIds => {
                let other = finding.requests.iter().find(|index| **index != blamed);
                let first = settings.name(judge.history[*other.unwrap_or(&blamed)].node);
                let id = request
                    .result("id")
                    .map(ToString::to_string)
                    .unwrap_or_default();
                let id = id.trim_matches('"');
                let (subject, twice) = if first == node {
                    (node.to_string(), " twice")
                } else {
                    (format!("{first} and {node} both"), "")
                };
                Self::new(
                    format!("{subject} gave the id {id}{twice}"),
                    format!("Duplicate ID: {subject} returned {id}{twice}."),
                )
            }
            Workload::Broadcast => Self::new(
                format!("{node} returned the value {figure}, which nobody had broadcast"),
                format!("Invented value: {node} returned {figure}, which no client had broadcast."),
            ),
            Workload::GCounter => Self::impossible_count(&node, &result("value"), *figure),
            _ => {
                let key = settings.key_name(request.body.number("key").unwrap_or(0));
                let at = request.end.unwrap_or(request.start).as_secs_f64();
                let value_read = request.result("value").and_then(int);
                let value_read =
                    value_read.map_or("nothing".into(), |value_read| value_read.to_string());
                let reason = match request.body.kind() {
                    "read" => {
                        format!(
                            "at {at:.1} s a client read {value_read} from {key}, which cannot be"
                        )
                    }
                    _ => format!("what a client was told of {key} at {at:.1} s cannot be"),
                };
                Self::new(reason, finding.sentence())
            }
        }
    }

    fn impossible_count(node: &str, count: &str, added: i64) -> Self {
        Self::new(
            format!("{node} says {count}, but at most {added} had been added"),
            format!("Wrong total: {node} returned {count} when clients had added at most {added}."),
        )
    }
}

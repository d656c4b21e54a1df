//! The checkers that a test suite can apply to a run with Maelstrom's workloads.

mod quotes;
mod repeats;

use std::collections::BTreeMap;

use faultline_runtime::Lab;
use faultline_runtime::checker::{Checker, Violation};
use faultline_runtime::code::Datum;
use faultline_sim::{NodeId, Span, Time};

use super::Maelstrom;
use crate::host::calls::at_request;
use crate::host::finding::{Category, Finding, FindingKind, OUT_OF_BUDGET, Safety};
use crate::host::history::{History, Request, seconds, transaction_name};
use crate::host::message::items;
use crate::host::settings::Settings;
use crate::host::workload::kafka::{log_words, offset_of};
use crate::host::workload::transactions;
use crate::host::{schema, workload};

/// The checkers that test suites can name.
pub const CHECKERS: &[Checker] = &[
    Checker {
        name: "valid-responses",
        help: "Every response has the type and the fields that its request calls for, and no others.",
        check: |lab, _| {
            report(lab, |history, settings| {
                (0..history.len()).find_map(|place| schema::invalid(history, place, settings))
            })
        },
    },
    Checker {
        name: "correct-responses",
        help: "The history passes the workload's safety checks. Transactions are held to the \
               parameter consistency.",
        check: |lab, _| correct_responses(lab),
    },
    Checker {
        name: "own-writes",
        help: "A transaction sees its own writes, and a client never again reads a value that it \
               has overwritten.",
        check: |lab, _| report(lab, own_writes),
    },
    Checker {
        name: "keeps-commits",
        help: "A listed offset is at least the highest whose commit had been acknowledged.",
        check: |lab, _| report(lab, keeps_commits),
    },
    Checker {
        name: "responds",
        help: "A node that stays up answers every request that reaches it, without an error, \
               within `limit` seconds.",
        check: responds,
    },
    Checker {
        name: "succeeds",
        help: "At least `limit` percent of the requests succeed.",
        check: succeeds,
    },
    Checker {
        name: "recovers",
        help: "Every request in the workload's last `limit` seconds succeeds. Transactions may \
               conflict, so each node need only commit one that writes.",
        check: recovers,
    },
    Checker {
        name: "converges",
        help: "Every node answers its final read, which has every acknowledged write and agrees \
               with the others.",
        check: |lab, _| converges(lab),
    },
    Checker {
        name: "no-storm",
        help: "No node exceeds the limit on messages per second.",
        check: |lab, _| no_storm(lab),
    },
];

type CheckResult = Result<(), Violation>;

/// Applies a rule to the history, and turns its finding into a violation that quotes the requests
/// involved.
fn report(lab: &Lab, rule: impl FnOnce(&History, &Settings) -> Option<Finding>) -> CheckResult {
    let run = lab.scene::<Maelstrom>();
    let history = &run.system.judge.history;
    let settings = run.config();
    let Some(finding) = rule(history, settings) else {
        return Ok(());
    };
    let message = finding.sentence() + &quotes::requests(&finding, history, settings);
    let violation = Violation {
        at: finding.at,
        ..Violation::new(message).on_line(finding.line)
    };
    // If a rejected request took effect, the mistake was to reject it.
    let rejected = finding
        .requests
        .iter()
        .copied()
        .find(|index| history[*index].is_rejected());
    Err(match rejected.or(finding.blamed) {
        Some(index) => at_request(violation, lab, &history[index]),
        None if finding.category == Category::Storm => violation.on_node(finding.node),
        None => violation,
    })
}

fn correct_responses(lab: &Lab) -> CheckResult {
    let run = lab.scene::<Maelstrom>();
    let history = &run.system.judge.history;
    let settings = run.config();
    let safety = if settings.workload.is_transactional() {
        transactions::check(history, settings, quotes::with_values)
    } else {
        workload::safety(history, settings, run)
    };
    match safety {
        Safety::Kept => Ok(()),
        Safety::Undecided => Err(Violation::undecided(OUT_OF_BUDGET)),
        Safety::Violated(finding) => match repeats::explain(lab, &finding) {
            Some(violation) => Err(violation),
            None => report(lab, |_, _| Some(finding)),
        },
    }
}

fn converges(lab: &Lab) -> CheckResult {
    report(lab, workload::divergence)?;
    report(lab, workload::silence)?;
    if lab.scene::<Maelstrom>().system.judge.is_over() {
        Ok(())
    } else {
        Err(Violation::undecided(
            "The run ended before every node had answered its final read.",
        ))
    }
}

/// Checks that nodes respond within `limit` seconds. The time is measured at the node, so that a
/// message lost between it and its client is not held against it.
fn responds(lab: &Lab, limit: f64) -> CheckResult {
    let stops = &lab.scene::<Maelstrom>().system.judge.stops;
    report(lab, |history, settings| {
        history.iter().enumerate().find_map(|(index, request)| {
            let received = request.received?;
            let deadline = received + Span::from_secs(1).scaled(limit);
            let is_stop = |(at, node): &(Time, NodeId)| {
                *node == request.node && (received..=deadline).contains(at)
            };
            let outcome = match &request.replied {
                Some((at, body)) if *at <= deadline => match body.kind() {
                    "error" if !request.is_ok() => "replied with an error".into(),
                    _ => return None,
                },
                _ if deadline > lab.now() || stops.iter().any(is_stop) => return None,
                Some((at, _)) => format!("did not reply until {}", seconds(*at)),
                None => "never replied".into(),
            };
            let node = settings.name(request.node);
            let kind = request.body.kind();

            let text = format!("{node} received a {kind} request, but {outcome}");
            Some(Finding {
                at: Some(request.replied.as_ref().map_or(deadline, |reply| reply.0)),
                ..Finding::of(FindingKind::Unavailable, text, history, &[index])
            })
        })
    })
}

fn succeeds(lab: &Lab, limit: f64) -> CheckResult {
    report(lab, |history, _| {
        let succeeded = history.iter().filter(|request| request.is_ok()).count();
        let total = history.len();
        let first = history.iter().position(|request| !request.is_ok())?;
        let text = format!("only {succeeded} of {total} requests succeeded");
        ((succeeded as f64) * 100.0 < limit * total as f64)
            .then(|| Finding::of(FindingKind::Unavailable, text, history, &[first]))
    })
}

fn recovers(lab: &Lab, limit: f64) -> CheckResult {
    report(lab, |history, settings| {
        let may_conflict = settings.workload.is_transactional();
        let window = Span::from_secs(1).scaled(limit);
        let counts = |request: &Request| {
            let writes = request.operations().any(|(function, ..)| function != "r");
            !request.is_final
                && request.start + window >= settings.ends()
                && (writes || !may_conflict)
        };
        let is_excused = |node: NodeId| {
            let mut requests = history.iter();
            may_conflict
                && requests
                    .any(|request| request.node == node && request.is_ok() && counts(request))
        };
        let mut requests = history.iter();
        let index = requests
            .position(|request| !request.is_ok() && counts(request) && !is_excused(request.node))?;
        let request = &history[index];
        let node = settings.name(request.node);
        let start = seconds(request.start);
        let failure = if may_conflict {
            format!("{node} acknowledged no write from {start} onwards")
        } else {
            format!("a {} request to {node} failed", request.body.kind())
        };
        let text = format!("{failure}, although the faults were over");
        Some(Finding::new("No recovery", text, history, &[index]))
    })
}

fn no_storm(lab: &Lab) -> CheckResult {
    let judge = &lab.scene::<Maelstrom>().system.judge;
    report(lab, |_, _| {
        let mut finding = judge.mistake(Category::Storm).cloned()?;
        if let Some(at) = finding.at {
            finding.text = format!("at {}, {}", seconds(at), finding.text);
        }
        Some(finding)
    })
}

fn keeps_commits(history: &History, settings: &Settings) -> Option<Finding> {
    let mut lists = history
        .iter()
        .enumerate()
        .filter(|(_, request)| request.is_ok());
    lists.find_map(|(index, list)| {
        items(list.body.get("keys")).iter().find_map(|key| {
            let commits = history[..index].iter().enumerate().filter(|(_, request)| {
                request.body.kind() == "commit_offsets"
                    && request.is_ok()
                    && request.end <= Some(list.start)
            });
            let offsets = commits.filter_map(|(at, request)| {
                Some((offset_of(request.body.get("offsets"), key)?, at))
            });
            let (highest, commit) = offsets.max()?;
            let listed = offset_of(list.result("offsets"), key);
            if listed >= Some(highest) {
                return None;
            }
            let node = settings.name(list.node);
            let log = log_words(key);
            let offset = listed.map_or("no offset".into(), |offset| format!("offset {offset}"));
            let mut text =
                format!("{node} listed {offset} for {log} after {highest} was committed");
            let mut requests = vec![commit, index];
            // Look for a commit of the lower offset that was answered in between, which would
            // explain why the offset moved back.
            let answered = |request: &Request| request.replied.as_ref().map(|(at, _)| *at);
            let lower = history.iter().position(|request| {
                request.body.kind() == "commit_offsets"
                    && listed.is_some()
                    && offset_of(request.body.get("offsets"), key) == listed
                    && (answered(&history[commit])..answered(list)).contains(&answered(request))
            });
            if let Some(lower) = lower {
                text += &format!(", and a commit of the lower {offset} came in between");
                requests.push(lower);
            }
            Some(Finding::new("Lost commit", text, history, &requests).highlighting(log, &[]))
        })
    })
}

/// One client's history with one register.
#[derive(Default)]
struct Session<'a> {
    /// The values that it has read or written, oldest first.
    seen: Vec<&'a Datum>,
    /// How many of those it has overwritten since.
    overwritten: usize,
    /// Its latest write, with the transaction that made it.
    written: Option<(&'a Datum, usize)>,
}

fn own_writes(history: &History, _: &Settings) -> Option<Finding> {
    let mut sessions = BTreeMap::<_, Session>::new();
    for (index, request) in history
        .iter()
        .enumerate()
        .filter(|(_, request)| request.is_ok())
    {
        for (function, key, value) in request.operations() {
            let session = sessions.entry((request.client, key)).or_default();
            if function != "r" {
                session.overwritten = session.seen.len();
                session.written = Some((value, index));
            } else if let Some((written, writer)) = session.written {
                let is_stale = match value {
                    Datum::List(items) => !items.contains(written),
                    _ if writer == index => value != written,
                    Datum::None => true,
                    _ => session.seen[..session.overwritten].contains(&value),
                };
                if is_stale {
                    let by = if writer == index { "it" } else { "its client" };
                    let name = transaction_name(index);
                    let text =
                        format!("{name} read k{key}={value} after {by} had written {written}");
                    let finding = Finding::new("Stale read", text, history, &[writer, index]);
                    return Some(finding.highlighting(format!("k{key}"), &[written, value]));
                }
            }
            session.seen.push(value);
        }
    }
    None
}

//! Describes the outcomes of the clients' requests in sentences.

use faultline_runtime::Scene;
use faultline_runtime::code::Datum;
use faultline_runtime::panels::newest;
use faultline_runtime::text::{pluralise, shortened};
use faultline_sim::Time;

use super::Profile;
use super::finding::Verdict;
use super::history::{Outcome, Request, describe, transaction_name};
use super::judge::Judge;
use super::message::{entries, items, plain};
use super::settings::Settings;
use crate::sentences::{logged, quoted};

pub fn latest<P: Profile>(run: &Scene<P>, count: usize) -> Vec<(Time, String)> {
    let judge = run.system.judge();
    let mut events = logged(run, &judge.lines, count);
    for (end, index) in judge.completed.iter().rev().take(count) {
        let request = &judge.history[*index];
        let client = run.title(request.client);
        let node = run.mention(request.node);
        let verb_phrase = outcome(request, *index, run.config());
        events.push((*end, format!("{client} {verb_phrase} {node}.")));
    }
    for change in run.config().rate_changes.iter().rev().take(count) {
        let requests = pluralise(change.to as usize, "request");
        events.push((
            change.at,
            format!("The workload is now {requests} a second."),
        ));
    }
    newest(events, count)
}

/// The programs' log, one entry per line.
pub fn log(judge: &Judge) -> String {
    let mut text = String::new();
    for (at, (node, line)) in judge.lines.iter() {
        let at = at.as_secs_f64();
        let node = judge.settings.name(*node);
        text += &format!("{at:8.3} s [{node}] {line}\n");
    }
    text
}

/// The log, and the verdict with the requests behind it.
pub fn text(judge: &Judge, verdict: &Verdict, now: Time) -> String {
    let status = match verdict {
        Verdict::Passed(_) => "passed",
        Verdict::Undecided(_) => "undecided",
        _ => "not passed",
    };
    let reason = verdict.reason(&judge.settings, now);
    let mut text = format!("{}\n{status}: {reason}\n", log(judge));
    if let Some(finding) = verdict.finding() {
        for index in &finding.requests {
            let line = describe(&judge.history, *index, &judge.settings, &finding.highlights);
            text += &format!("  {line}\n");
        }
    }
    text
}

/// The verb phrase between the client's name and the node's, such as "gets an error from".
fn outcome(request: &Request, index: usize, settings: &Settings) -> String {
    let key = request.body.number("key").map(|key| settings.key_name(key));
    let field = |name| {
        let value = request.body.get(name).or(request.result(name));
        shortened(&value.map(plain).unwrap_or_default(), 20)
    };
    let response = match &request.outcome {
        Outcome::Pending | Outcome::TimedOut => return "gets no response from".into(),
        Outcome::Invalid(..) => return "gets an invalid response from".into(),
        Outcome::Rejected(_) | Outcome::Indefinite(_) => return "gets an error from".into(),
        Outcome::Ok(response) => response,
    };
    let is_error = response.kind() == "error";
    let result = settings
        .workload
        .field(request.body.kind())
        .and_then(|field| response.get(field.name));
    match (request.body.kind(), key, result) {
        ("read", Some(key), None | Some(Datum::None)) => format!("finds no {key} at"),
        ("cas", Some(key), _) if is_error => {
            format!("finds that {key} is not {} at", field("from"))
        }
        ("read", Some(key), _) => format!("reads {key} = {} at", field("value")),
        ("write", Some(key), _) => format!("sets {key} to {} at", field("value")),
        ("cas", Some(key), _) => format!("sets {key} to {} at", field("to")),
        ("read", _, Some(Datum::List(_) | Datum::None)) => {
            format!("reads {} at", pluralise(items(result).len(), "value"))
        }
        ("read", ..) => format!("reads a total of {} at", field("value")),
        ("add", ..) => format!("adds {}{} at", field("delta"), field("element")),
        ("broadcast", ..) => format!("stores value {} at", field("message")),
        ("echo", _, Some(text)) => format!("gets {} back from", quoted(&plain(text))),
        ("generate", ..) => format!("gets the ID {} from", quoted(&field("id"))),
        ("send", ..) => format!("appends {} to log {} through", field("msg"), field("key")),
        ("poll", ..) => {
            let lengths = entries(result)
                .iter()
                .map(|(_, log)| items(Some(log)).len());
            format!(
                "fetches {} from",
                pluralise(lengths.sum::<usize>(), "message")
            )
        }
        ("commit_offsets", ..) => "commits its offsets at".into(),
        ("list_committed_offsets", ..) => "reads the committed offsets at".into(),
        ("txn", ..) => format!("commits transaction {} at", transaction_name(index)),
        _ => "gets a response from".into(),
    }
}

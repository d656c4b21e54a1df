//! Converts the judge's history of requests into [`Results`].

use faultline_runtime::Scene;
use faultline_sim::Span;

use super::system::Stdio;
use super::verdict::{is_available, never_served};
use super::{Finding, Request, Results, Status, Validity, json};
use crate::host::finding::{self, Category, FindingKind, Verdict};
use crate::host::highlights::Highlights;
use crate::host::history::{self, History, Outcome};
use crate::host::message::{int, items};
use crate::host::settings::Settings;
use crate::host::workload::{Workload, set};

pub fn results(run: &Scene<Stdio>) -> Results {
    let system = &run.system;
    let settings = run.config();
    let history = &system.judge.history;
    let (validity, found) = match &system.verdict {
        Verdict::Passed(_) => (Validity::Valid, None),
        Verdict::Running | Verdict::Undecided(_) => (Validity::Unknown, None),
        failed => (Validity::Invalid, failed.finding()),
    };
    let (stable_latencies, lost) = set::stability(history, settings, Span::ZERO);
    Results {
        validity,
        reason: system.reason(),
        rule: rule(system, found),
        finding: found.map(|found| finding(found, history, settings.workload)),
        requests: history
            .iter()
            .map(|recorded| request(recorded, settings))
            .collect(),
        stable_latencies,
        lost,
        is_available: is_available(system),
    }
}

fn request(request: &history::Request, settings: &Settings) -> Request {
    // These requests change nothing, so Maelstrom records them as definitely failed even after a
    // timeout or an indefinite error.
    let is_idempotent = matches!(
        (settings.workload, request.body.kind()),
        (Workload::Broadcast | Workload::LinKv, "read") | (_, "list_committed_offsets")
    );
    let (status, response) = match &request.outcome {
        Outcome::Indefinite(body) if is_idempotent => (Status::Fail, Some(body)),
        Outcome::TimedOut if is_idempotent => (Status::Fail, None),
        Outcome::Ok(body) if body.kind() != "error" => (Status::Ok, Some(body)),
        Outcome::Ok(body) | Outcome::Rejected(body) => (Status::Fail, Some(body)),
        Outcome::Indefinite(body) | Outcome::Invalid(body, _) => (Status::Info, Some(body)),
        Outcome::Pending | Outcome::TimedOut => (Status::Info, None),
    };
    Request {
        client: request.client,
        node: request.node,
        kind: request.body.kind().into(),
        label: request.words(settings, &Highlights::default()),
        body: json::object(&request.body.0).to_string(),
        response: response.map(|body| json::object(&body.0).to_string()),
        start: request.start,
        end: request.end,
        status,
        is_final: request.is_final,
    }
}

fn finding(found: &finding::Finding, history: &History, workload: Workload) -> Finding {
    let subject = found.requests.iter().find_map(|index| {
        let request = &history[*index];
        let read = items(request.result(set::elements(workload).name));
        let invented = read
            .iter()
            .find(|item| int(item).is_none_or(|number| number == found.figure));
        let sent = ["message", "element", "msg"]
            .iter()
            .find_map(|name| request.body.get(name));
        sent.or(request.result("id")).or(invented)
    });
    let has_subject =
        found.category == Category::Incorrect && found.kind != Some(FindingKind::Unavailable);
    Finding {
        name: match found.category {
            Category::Invalid => "Invalid response".into(),
            _ => found.name.to_string(),
        },
        kind: found.kind,
        requests: found.requests.clone(),
        subject: subject
            .filter(|_| has_subject)
            .map(|value| json::value(value).to_string()),
    }
}

fn rule(system: &Stdio, found: Option<&finding::Finding>) -> String {
    let kind = found.and_then(|found| found.kind);
    let first = found.and_then(|found| found.requests.first());
    let is_unacknowledged = first.is_some_and(|index| !system.judge.history[*index].is_ok());
    let rule = match (kind, system.params.workload) {
        _ if found.is_some_and(|found| found.category == Category::Invalid) => {
            "A response must have exactly the type and fields that its request calls for."
        }
        (Some(FindingKind::Unavailable), _) if never_served(&system.judge.history).is_some() => {
            "At least one request of each type must succeed."
        }
        (Some(FindingKind::Unavailable), _) if !is_available(system) => {
            match system.params.availability {
                1.0 => "Every request must succeed.",
                share => &format!(
                    "At least {}% of the requests must succeed.",
                    (share * 100.0) as f32
                ),
            }
        }
        (Some(FindingKind::Unavailable), Workload::Echo) if system.outages.stops.is_empty() => {
            "Every request must succeed."
        }
        (Some(FindingKind::Unavailable), Workload::Echo) => {
            "Every request must succeed unless a node is stopped."
        }
        (Some(FindingKind::MissingValue), _) if is_unacknowledged => {
            "A value that any read has returned must reach every node."
        }
        (Some(FindingKind::InventedValue), _) => {
            "A read may return only values that clients have sent, and no node has rejected."
        }
        (Some(FindingKind::ImpossibleTotal), _) => {
            "A read must return the sum of some of the additions so far."
        }
        (Some(FindingKind::LostWrite | FindingKind::Unavailable), _) => {
            "Some poll must return every acknowledged message."
        }
        (_, Workload::Echo) => "Every response must repeat its request's text.",
        (_, Workload::UniqueIds) => "Every ID must be unique.",
        (_, Workload::Broadcast | Workload::GSet) => {
            "Every acknowledged value must reach every node."
        }
        (_, Workload::GCounter | Workload::PnCounter) => {
            "In the end, every node must count every acknowledged addition once."
        }
        (_, Workload::LinKv) => {
            "Each request must appear to take effect at one instant before its response."
        }
        (_, Workload::Kafka) => {
            "Each message must have an offset of its own, and polls must return them in order."
        }
        _ => &format!(
            "The history must be {}.",
            system.params.consistency.adjective()
        ),
    };
    rule.into()
}

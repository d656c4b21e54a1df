//! Quotes the requests and values behind a finding, for a failed test's message. The stage has room
//! only for the finding itself.

use faultline_consistency::isolation::{Action, Anomaly, Dependency, DependencyKind, Transaction};
use faultline_runtime::text::listed;

use crate::host::finding::Finding;
use crate::host::highlights::Highlights;
use crate::host::history::{History, Request, describe, seconds, transaction_name};
use crate::host::message::entries;
use crate::host::settings::Settings;
use crate::host::workload::kafka::log_words;
use crate::host::workload::transactions::{self, Violation};

/// The most requests that are quoted. If a finding has more, only the first ones and the blamed one
/// are.
const QUOTED_MAX: usize = 4;
/// The most steps of a cycle that are described.
const STEPS_MAX: usize = 7;
/// The most `[offset, message]` pairs quoted from a Kafka poll. Pairs whose message the finding is
/// about are kept even beyond this limit.
const PAIRS_MAX: usize = 3;

/// A sentence for each of a finding's requests, with a space before each.
pub fn requests(finding: &Finding, history: &History, settings: &Settings) -> String {
    // For a long cycle of transactions, quote only the blamed request. The cycle's description
    // already names the values, and leaves no room to repeat them.
    let is_long_cycle = settings.workload.is_transactional() && finding.requests.len() > QUOTED_MAX;
    let quoted = if is_long_cycle { 0 } else { QUOTED_MAX };
    let mut sentences = String::new();
    for (position, index) in finding.requests.iter().enumerate() {
        if position < quoted || finding.blamed == Some(*index) {
            let quote = request(history, *index, settings, &finding.highlights);
            sentences.extend([" ", &quote, "."]);
        }
    }
    sentences
}

fn request(
    history: &History,
    index: usize,
    settings: &Settings,
    highlights: &Highlights,
) -> String {
    let request = &history[index];
    let client = settings.name(request.client);
    let node = settings.name(request.node);
    let heading = format!("{client} to {node} at {}", seconds(request.start));
    if let Some(poll) = describe_poll(request, highlights) {
        format!("{heading}: {poll}")
    } else if request.is_optional() && (highlights.keys.is_empty() || !request.is_ok()) {
        let name = transaction_name(index);
        let outcome = request.outcome_words(settings, highlights);
        format!("{name}, {heading}: the final read of every key ({outcome})")
    } else {
        describe(history, index, settings, highlights)
    }
}

/// Describes a successful poll of the log that the finding is about; none for any other request.
fn describe_poll(request: &Request, highlights: &Highlights) -> Option<String> {
    let log = highlights
        .keys
        .first()
        .filter(|_| request.result("msgs").is_some())?;
    let mut offsets = entries(request.body.get("offsets")).iter();
    let (_, from) = offsets.find(|(key, _)| log_words(key) == *log)?;
    let returned = match request.polled(highlights) {
        [] => "nothing".to_owned(),
        pairs => format!(
            "{} as [offset, message]",
            highlights.pairs(pairs, PAIRS_MAX)
        ),
    };
    Some(format!(
        "a poll of {log} from offset {from} returned {returned}"
    ))
}

/// Like `transactions::explain`, but the description of each step of a cycle also names the values
/// that were written.
pub fn with_values(violation: &Violation, history: &History) -> Finding {
    let mut finding = transactions::explain(violation, history);
    if let Anomaly::Cycle(cycle) = &violation.anomaly {
        let edges = cycle.iter().zip(cycle.iter().cycle().skip(1));
        let steps = edges.map(|(edge, next)| describe_step(violation, edge, next.first));
        if let Some(steps) = steps.collect::<Option<Vec<_>>>() {
            finding.text = cycle_text(steps);
        }
    }
    finding
}

/// Joins the steps of a cycle into a text. For a long cycle it begins with a short sentence, which
/// the page shows as the headline.
fn cycle_text(mut steps: Vec<String>) -> String {
    let count = steps.len();
    if count <= QUOTED_MAX {
        return listed(steps, "and");
    }
    if count > STEPS_MAX {
        steps.truncate(STEPS_MAX - 1);
        steps.push(format!(
            "{} more steps close the cycle",
            count - steps.len()
        ));
    }
    format!(
        "{count} transactions form a cycle. {}",
        listed(steps, "and")
    )
}

fn describe_step(violation: &Violation, edge: &Dependency, next: usize) -> Option<String> {
    let key = edge.key.as_deref().unwrap_or_default();
    let [first, second] = [edge.first, next].map(|index| transaction_name(violation.places[index]));
    let [earlier, later] =
        [edge.first, next].map(|index| last_written(&violation.transactions[index], key));
    Some(match edge.kind {
        DependencyKind::WriteWrite => {
            format!(
                "{second} wrote {} to {key} after {first} wrote {}",
                later?, earlier?
            )
        }
        DependencyKind::WriteRead => {
            format!("{second} read {first}'s write of {} to {key}", earlier?)
        }
        DependencyKind::ReadWrite => {
            format!("{first} missed {second}'s write of {} to {key}", later?)
        }
        DependencyKind::Time => format!("{second} began after {first} completed"),
    })
}

/// The last value that a transaction wrote to a key.
fn last_written<'a>(transaction: &'a Transaction, key: &str) -> Option<&'a str> {
    let mut operations = transaction.operations.iter().rev();
    operations.find_map(|operation| match &operation.action {
        Action::Write(value) | Action::Append(value) if operation.key == key => {
            Some(value.as_str())
        }
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use super::cycle_text;

    #[test]
    fn a_long_cycle_gets_a_headline_and_a_very_long_one_is_cut_short() {
        let text = |count| cycle_text((1..=count).map(|step| format!("s{step}")).collect());
        assert_eq!(text(4), "s1, s2, s3 and s4");
        assert_eq!(
            text(5),
            "5 transactions form a cycle. s1, s2, s3, s4 and s5"
        );
        assert_eq!(
            text(30),
            "30 transactions form a cycle. s1, s2, s3, s4, s5, s6 and 24 more steps close the cycle"
        );
    }
}

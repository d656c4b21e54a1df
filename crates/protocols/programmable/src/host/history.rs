//! The history of the clients' requests with their outcomes, and functions that describe them in
//! text.

use std::rc::Rc;

use faultline_runtime::code::Datum;
use faultline_runtime::text::shortened;
use faultline_sim::{NodeId, Time};

use super::highlights::Highlights;
use super::message::{Body, abridged, displayed, entries, items, plain};
use super::schema::Flaw;
use super::settings::Settings;
use super::workload::kafka::log_words;

/// Every request, in the order in which they were sent.
pub type History = [Rc<Request>];

#[derive(Clone, Debug)]
pub struct Request {
    pub client: NodeId,
    /// The last node that the client tried.
    pub node: NodeId,
    /// The node that responded, which may be another.
    pub responder: NodeId,
    pub body: Body,
    pub is_final: bool,
    pub start: Time,
    /// When it reached the node.
    pub received: Option<Time>,
    /// The node's first response, and when it was sent.
    pub replied: Option<(Time, Body)>,
    /// When the client got the response or gave up.
    pub end: Option<Time>,
    pub outcome: Outcome,
    /// The index of the same client's previous request.
    pub previous: Option<usize>,
}

#[derive(Clone, Debug)]
pub enum Outcome {
    Pending,
    Ok(Body),
    /// An error that promises that the request had no effect.
    Rejected(Body),
    /// Any other error.
    Indefinite(Body),
    /// A response that does not fit the request, and why.
    Invalid(Body, Rc<Flaw>),
    TimedOut,
}

impl Outcome {
    /// The response, if the request succeeded.
    pub const fn response(&self) -> Option<&Body> {
        match self {
            Self::Ok(body) => Some(body),
            _ => None,
        }
    }
}

impl Request {
    pub const fn is_ok(&self) -> bool {
        matches!(self.outcome, Outcome::Ok(_))
    }

    pub const fn is_rejected(&self) -> bool {
        matches!(self.outcome, Outcome::Rejected(_))
    }

    /// Whether the request may fail without counting against the run. That holds for a final
    /// transaction, because Maelstrom asks nothing of a transactional store's final state.
    pub fn is_optional(&self) -> bool {
        self.is_final && self.body.kind() == "txn"
    }

    /// A field of its successful response.
    pub fn result(&self, name: &str) -> Option<&Datum> {
        self.outcome.response()?.get(name)
    }

    /// A transaction's operations as function, key and value, with the reads filled in if it
    /// succeeded.
    pub fn operations(&self) -> impl Iterator<Item = (&str, i64, &Datum)> {
        let operations = items(self.result("txn").or(self.body.get("txn")));
        operations
            .iter()
            .filter_map(|operation| match items(Some(operation)) {
                [Datum::Text(function), Datum::Int(key), value] => Some((&**function, *key, value)),
                _ => None,
            })
    }

    /// A transaction's operations, for quoting in a message. A final read has too many keys to
    /// quote, so if the finding is about particular keys, only those are kept.
    pub fn quoted_operations(&self, highlights: &Highlights) -> Vec<(&str, i64, &Datum)> {
        let operations = self.operations();
        operations
            .filter(|(_, key, _)| !self.is_final || highlights.concerns(&format!("k{key}")))
            .collect()
    }

    /// One of a transaction's operations in words.
    pub fn operation_words(
        &self,
        (function, key, value): (&str, i64, &Datum),
        settings: &Settings,
        highlights: &Highlights,
    ) -> String {
        match function {
            "w" => format!("write k{key}={value}"),
            "append" => format!("append {value} to k{key}"),
            _ if self.is_ok() => {
                format!(
                    "read k{key}={}",
                    format_value(value, 4, settings, highlights)
                )
            }
            _ => format!("read k{key}"),
        }
    }

    /// A short description of the request.
    pub fn words(&self, settings: &Settings, highlights: &Highlights) -> String {
        let field = |name| self.body.get(name).map(plain).unwrap_or_default();
        let offsets = |word| {
            format_dict(self.body.get("offsets"), highlights, &|at| {
                format!("{word} {at}")
            })
        };
        match self.body.kind() {
            "txn" => {
                let operations = self.quoted_operations(highlights).into_iter().take(8);
                let text = operations
                    .map(|operation| self.operation_words(operation, settings, highlights));
                shorten_quote(&text.collect::<Vec<_>>().join(", "), 100, highlights)
            }
            "send" => {
                let key = self.body.get("key").map(log_words).unwrap_or_default();
                format!("send {} to {key}", field("msg"))
            }
            "poll" => format!("poll {}", offsets("from")),
            "commit_offsets" => format!("commit {}", offsets("at")),
            "list_committed_offsets" => "list commits".into(),
            kind => {
                let fields = self.body.fields().filter(|(name, _)| *name != "msg_id");
                fields.fold(kind.into(), |text, (name, value)| match (name, value) {
                    ("key", Datum::Int(key)) => {
                        format!("{text} {}", settings.key_name(*key))
                    }
                    ("from" | "to", _) => format!("{text} {name} {value}"),
                    _ => format!("{text} {}", plain(value)),
                })
            }
        }
    }

    /// A short description of the request's outcome.
    pub fn outcome_words(&self, settings: &Settings, highlights: &Highlights) -> String {
        let body = match &self.outcome {
            Outcome::Pending => return "waiting".into(),
            Outcome::TimedOut => return "timed out".into(),
            Outcome::Invalid(..) => return "invalid".into(),
            Outcome::Ok(body) | Outcome::Rejected(body) | Outcome::Indefinite(body) => body,
        };
        if let Some(code) = body.number("code") {
            return format!("error {code}");
        }
        let text = match body.payload() {
            None | Some(("txn", _)) => "ok".into(),
            Some(("offset", offset)) => format!("offset {offset}"),
            Some(("offsets", offsets)) => {
                format_dict(Some(offsets), highlights, &|at| format!("at {at}"))
            }
            Some(("msgs", _)) if !highlights.is_empty() => match self.polled(highlights) {
                [] => "nothing".into(),
                pairs => highlights.pairs(pairs, 2),
            },
            Some(("msgs", logs)) => format_dict(Some(logs), highlights, &|pairs| {
                let pairs = items(Some(pairs)).iter();
                let messages = pairs.filter_map(|pair| items(Some(pair)).last().cloned());
                abridged(&Datum::List(messages.collect()), 4)
            }),
            Some((_, value)) => format_value(value, 5, settings, highlights),
        };
        shorten_quote(&text, 48, highlights)
    }

    /// The `[offset, message]` pairs that a Kafka poll returned for the log that a finding is
    /// about.
    pub fn polled(&self, highlights: &Highlights) -> &[Datum] {
        let mut logs = entries(self.result("msgs")).iter();
        let log = logs.find(|(key, _)| highlights.concerns(&log_words(key)));
        items(log.map(|(_, pairs)| pairs))
    }
}

/// Shortens a quoted request to `chars` characters. One that is quoted for a finding is abridged
/// already, so it gets a much higher limit that only a huge value reaches.
fn shorten_quote(text: &str, chars: usize, highlights: &Highlights) -> String {
    shortened(text, if highlights.is_empty() { chars } else { 400 })
}

/// The requests with their indices.
pub fn numbered(history: &History) -> impl DoubleEndedIterator<Item = (usize, &Request)> {
    history.iter().map(|request| &**request).enumerate()
}

/// The final reads that succeeded.
pub fn final_reads(history: &History) -> impl Iterator<Item = (usize, &Request)> {
    numbered(history).filter(|(_, request)| request.is_final && request.is_ok())
}

/// Formats a value in a response. A long list is abridged to `max_items` items, but always keeps
/// those that the finding is about.
fn format_value(
    value: &Datum,
    max_items: usize,
    settings: &Settings,
    highlights: &Highlights,
) -> String {
    match value {
        Datum::List(elements) => highlights.list(elements, max_items),
        _ if settings.is_external => settings.excerpt(value),
        // Quote a string such as "7", so that it is not mistaken for the number.
        _ => displayed(value),
    }
}

/// Formats a dictionary as "k1 at 2, k2 at 0". If the finding is about particular keys, only those
/// are listed.
fn format_dict(
    dict: Option<&Datum>,
    highlights: &Highlights,
    format_entry: &dyn Fn(&Datum) -> String,
) -> String {
    let entries = entries(dict)
        .iter()
        .map(|(key, value)| (log_words(key), value));
    let quoted: Vec<_> = entries
        .filter(|(key, _)| highlights.concerns(key))
        .map(|(key, value)| format!("{key} {}", format_entry(value)))
        .collect();
    if quoted.is_empty() {
        "nothing".into()
    } else {
        quoted.join(", ")
    }
}

/// A transaction's name in findings.
pub fn transaction_name(index: usize) -> String {
    format!("T{}", index + 1)
}

/// A request and its outcome on one line.
pub fn describe(
    history: &History,
    index: usize,
    settings: &Settings,
    highlights: &Highlights,
) -> String {
    let request = &history[index];
    let name = if settings.workload.is_transactional() {
        transaction_name(index) + ", "
    } else {
        String::new()
    };
    format!(
        "{name}{} to {} at {}: {} ({})",
        settings.name(request.client),
        settings.name(request.node),
        seconds(request.start),
        request.words(settings, highlights),
        request.outcome_words(settings, highlights)
    )
}

pub fn seconds(time: Time) -> String {
    format!("{:.2} s", time.as_secs_f64())
}

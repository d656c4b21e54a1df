//! The clients' requests with their outcomes, and how to put them into words.

use std::rc::Rc;

use faultline_runtime::code::Datum;
use faultline_runtime::text::shortened;
use faultline_sim::{NodeId, Time};
use faultline_view::Label;

use super::settings::Settings;
use crate::own_nodes::message::Body;
use crate::own_nodes::plain;

/// Every request, in the order in which they were sent.
pub type History = [Rc<Request>];

#[derive(Clone, Debug)]
pub struct Request {
    pub client: NodeId,
    pub node: NodeId,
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
    Invalid(Body, Label),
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

    /// A field of its successful response.
    pub fn result(&self, name: &str) -> Option<&Datum> {
        self.outcome.response()?.get(name)
    }

    /// A transaction's operations as function, key and value, with the reads filled in if it
    /// succeeded.
    pub fn operations(&self) -> impl Iterator<Item = (&str, i64, &Datum)> {
        let operations = items(self.result("txn").or(self.body.get("txn")));
        operations.iter().filter_map(|one| match items(Some(one)) {
            [Datum::Text(function), Datum::Int(key), value] => Some((&**function, *key, value)),
            _ => None,
        })
    }

    /// One of a transaction's operations in words.
    pub fn operation_words(&self, (function, key, value): (&str, i64, &Datum)) -> String {
        match function {
            "w" => format!("write k{key}={value}"),
            "append" => format!("append {value} to k{key}"),
            _ if self.is_ok() => format!("read k{key}={}", abridged(value, 4)),
            _ => format!("read k{key}"),
        }
    }

    /// What was asked, in a few words.
    pub fn words(&self) -> String {
        let field = |name| self.body.get(name).map(plain).unwrap_or_default();
        let offsets = |word| keyed(self.body.get("offsets"), &|at| format!("{word} {at}"));
        match self.body.kind() {
            "txn" => {
                let words = self.operations().map(|one| self.operation_words(one));
                shortened(&words.take(8).collect::<Vec<_>>().join(", "), 100)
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
                fields.fold(kind.into(), |words, (name, value)| match (name, value) {
                    ("key", Datum::Int(key)) => {
                        format!("{words} {}", ["x", "y"][*key as usize % 2])
                    }
                    ("from" | "to", _) => format!("{words} {name} {value}"),
                    _ => format!("{words} {}", plain(value)),
                })
            }
        }
    }

    /// What came of it, in a few words.
    pub fn outcome_words(&self) -> String {
        let body = match &self.outcome {
            Outcome::Pending => return "waiting".into(),
            Outcome::TimedOut => return "timed out".into(),
            Outcome::Invalid(..) => return "invalid".into(),
            Outcome::Ok(body) | Outcome::Rejected(body) | Outcome::Indefinite(body) => body,
        };
        if let Some(code) = body.number("code") {
            return format!("error {code}");
        }
        let words = match body.payload() {
            None | Some(("txn", _)) => "ok".into(),
            Some(("offset", offset)) => format!("offset {offset}"),
            Some(("offsets", offsets)) => keyed(Some(offsets), &|at| format!("at {at}")),
            Some(("msgs", logs)) => keyed(Some(logs), &|pairs| {
                let pairs = items(Some(pairs)).iter();
                let messages = pairs.filter_map(|pair| items(Some(pair)).last().cloned());
                abridged(&Datum::List(messages.collect()), 4)
            }),
            Some((_, value)) => abridged(value, 5),
        };
        shortened(&words, 48)
    }
}

/// A dictionary as "k1 at 2, k2 at 0".
fn keyed(dict: Option<&Datum>, words: &dyn Fn(&Datum) -> String) -> String {
    let entry = |(key, value): &(Datum, Datum)| format!("{} {}", log_words(key), words(value));
    match entries(dict) {
        [] => "nothing".into(),
        all => all.iter().map(entry).collect::<Vec<_>>().join(", "),
    }
}

/// A value with at most so many items of a list, the last ones.
pub fn abridged(value: &Datum, most: usize) -> String {
    match value {
        Datum::List(all) if all.len() > most => {
            let tail = Datum::List(all[all.len() - most..].to_vec()).to_string();
            format!("[…, {}", &tail[1..])
        }
        other => plain(other),
    }
}

/// A transaction's name in findings.
pub fn transaction_name(place: usize) -> String {
    format!("T{}", place + 1)
}

/// A request and its outcome on one line.
pub fn describe(history: &History, place: usize, settings: &Settings) -> String {
    let request = &history[place];
    let name = match settings.workload.is_transactional() {
        true => transaction_name(place) + ", ",
        false => String::new(),
    };
    format!(
        "{name}{} to {} at {}: {} ({})",
        settings.name(request.client),
        settings.name(request.node),
        seconds(request.start),
        request.words(),
        request.outcome_words()
    )
}

pub fn seconds(time: Time) -> String {
    format!("{:.2} s", time.as_secs_f64())
}

pub const LOGS_MAX: usize = 8;

/// [`LOGS_MAX`] names for each choice of the parameter `log_names`.
const LOG_NAMES: [&str; 3 * LOGS_MAX] = [
    "k1", "k2", "k3", "k4", "k5", "k6", "k7", "k8", "0", "1", "10", "11", "2", "3", "12", "13",
    "orders", "eu/sales", "x", "Orders", "ad_views", "a:b", "re-tries", "app.log",
];

/// The key of the log with this number, which is one of [`Settings::logs`].
pub fn log_name(log: usize) -> Datum {
    Datum::Text(LOG_NAMES[log].into())
}

/// The reverse of [`log_name`]. Any other key gets a number that no log has.
pub fn log_number(key: &Datum) -> usize {
    let is_it = |name: &&str| matches!(key, Datum::Text(key) if key.as_str() == *name);
    LOG_NAMES.iter().position(is_it).unwrap_or(LOG_NAMES.len())
}

/// A log's key in a sentence. A numeric one keeps its quotes, to set it apart from offsets and
/// messages.
pub fn log_words(key: &Datum) -> String {
    let name = plain(key);
    match name.as_bytes() {
        [b'0'..=b'9'] | [b'0'..=b'9', _] => key.to_string(),
        _ => shortened(&name, 24),
    }
}

pub const fn int(value: &Datum) -> Option<i64> {
    match value {
        Datum::Int(number) => Some(*number),
        _ => None,
    }
}

/// A list's items; none for anything else.
pub fn items(value: Option<&Datum>) -> &[Datum] {
    match value {
        Some(Datum::List(items)) => items,
        _ => &[],
    }
}

/// A dictionary's entries; none for anything else.
pub fn entries(value: Option<&Datum>) -> &[(Datum, Datum)] {
    match value {
        Some(Datum::Dict(entries)) => entries,
        _ => &[],
    }
}

//! A run's history and verdict as plain data, which can cross threads.

use faultline_sim::{NodeId, Span, Time};

use crate::host::finding::FindingKind;

/// Whether a history is correct, in Jepsen's terms.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Validity {
    /// The checker accepted it.
    Valid,
    /// The checker found an anomaly.
    Invalid,
    /// It is unfinished, or the checker could not decide.
    #[default]
    Unknown,
}

/// How a request ended, in Jepsen's terms.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Status {
    /// It took effect.
    Ok,
    /// It certainly had no effect.
    Fail,
    /// It may or may not have taken effect, as after a timeout.
    #[default]
    Info,
}

/// A request of the workload.
#[derive(Clone, Debug)]
pub struct Request {
    /// The sender.
    pub client: NodeId,
    /// The receiver.
    pub node: NodeId,
    /// Its type, such as `broadcast`.
    pub kind: String,
    /// A few words for it, such as "broadcast 17".
    pub label: String,
    /// Its body as JSON, with its `msg_id`.
    pub body: String,
    /// The body of the response as JSON.
    pub response: Option<String>,
    /// When it was sent.
    pub start: Time,
    /// When the client got the response or gave up.
    pub end: Option<Time>,
    /// How it ended.
    pub status: Status,
    /// Whether it is one of the final reads.
    pub is_final: bool,
}

/// An anomaly, with its evidence.
#[derive(Clone, Debug, Default)]
pub struct Finding {
    /// Its name, such as "Lost write". It is the same for every anomaly of a kind.
    pub name: String,
    /// Its kind, if reports treat that specially.
    pub kind: Option<FindingKind>,
    /// The indices of the requests that show it, in order.
    pub requests: Vec<usize>,
    /// The value that was lost, invented or duplicated, as JSON.
    pub subject: Option<String>,
}

/// The clients' history, and the checker's verdict on it.
#[derive(Clone, Debug, Default)]
pub struct Results {
    /// The verdict.
    pub validity: Validity,
    /// The verdict in one sentence.
    pub reason: String,
    /// The rule that was broken or else checked, such as "Every ID must be unique."
    pub rule: String,
    /// The anomaly that makes the history invalid.
    pub finding: Option<Finding>,
    /// Every request but `init` and `topology`, in the order sent.
    pub requests: Vec<Request>,
    /// For `broadcast` and `g-set`, how long each value took to appear in every later read, in
    /// ascending order. These are Jepsen's stable latencies.
    pub stable_latencies: Vec<Span>,
    /// For the same workloads, the values that were acknowledged or read, and then lost.
    pub lost: Vec<i64>,
    /// Whether as many requests succeeded as the parameter `availability` asks for. In `lin-kv`,
    /// errors 20 (no such key) and 22 (precondition failed) count as successes.
    pub is_available: bool,
}

//! The workloads. Each module has its requests, the schema of its responses and its checker.

pub mod counter;
pub mod echo;
pub mod kafka;
pub mod register;
pub mod set;
pub mod transactions;
pub mod unique_ids;

use std::collections::BTreeMap;
use std::fmt::Display;

use faultline_derive::Choice;
use faultline_runtime::text::grouped;
use faultline_sim::{Fingerprint, Kernel, Time};

use super::finding::{Finding, FindingKind, Safety};
use super::history::{History, numbered, seconds};
use super::message::Body;
use super::schema::Field;
use super::settings::Settings;

/// The names are Maelstrom's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Workload {
    #[choice("Echo")]
    Echo,
    #[choice("Unique IDs")]
    UniqueIds,
    #[choice("Broadcast")]
    Broadcast,
    #[choice("Grow-only set")]
    GSet,
    #[choice("Grow-only counter")]
    GCounter,
    #[choice("Counter with decrements")]
    PnCounter,
    #[choice("Linearizable key-value store")]
    LinKv,
    #[choice("Kafka-style log")]
    Kafka,
    #[choice("Transactions on registers")]
    TxnRwRegister,
    #[choice("Transactions on lists")]
    TxnListAppend,
}

impl Workload {
    pub const fn has_final_reads(self) -> bool {
        !matches!(self, Self::Echo | Self::UniqueIds | Self::LinKv)
    }

    pub const fn is_transactional(self) -> bool {
        matches!(self, Self::TxnRwRegister | Self::TxnListAppend)
    }

    /// The field of a successful response to this type of request.
    pub fn field(self, request: &str) -> Option<Field> {
        Some(match (request, self) {
            ("echo", _) => echo::ECHO,
            ("generate", _) => unique_ids::ID,
            ("read", Self::Broadcast | Self::GSet) => set::elements(self),
            ("read", Self::LinKv) => register::VALUE,
            ("read", _) => counter::TOTAL,
            ("txn", _) => transactions::TXN,
            _ => return kafka::field(request),
        })
    }
}

/// The read of a set or a counter.
pub fn read() -> Body {
    Body::new("read", [])
}

/// A map from a pair of numbers to a number and a list index. The checkers share this one map type,
/// with 0 in any part that they do not need, since each further instantiation of `BTreeMap` adds to
/// the WebAssembly download.
pub type Index = BTreeMap<(i64, i64), (i64, usize)>;

/// The hash that stands for a value in an [`Index`]. Among a million values, a collision occurs
/// once in 30 million runs.
pub fn hash(value: &dyn Display) -> i64 {
    let mut hash = Fingerprint::new();
    hash.display(value);
    hash.value() as i64
}

/// The state of the checkers that can judge one response at a time.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    pub ids: unique_ids::Ids,
    values: set::FirstSends,
    totals: counter::Bounds,
}

impl Ledger {
    /// Records that a request may take effect from now on, even if its client gets no response.
    pub fn offer(&mut self, workload: Workload, request: &Body, now: Time) {
        if let Some(value) = set::added(workload, request) {
            self.values.offer(value, now);
        } else if let ("add", Some(delta)) = (request.kind(), request.number("delta")) {
            let may_fall = workload == Workload::PnCounter;
            let lower = if may_fall { delta.min(0) } else { 0 };
            self.totals.shift(lower, delta.max(0), now);
        }
    }

    /// Undoes `offer` for an addition to a counter that has been rejected.
    pub fn withdraw(&mut self, request: &Body, now: Time) {
        if let Some(delta) = request.number("delta") {
            self.totals.shift(-delta.min(0), -delta.max(0), now);
        }
    }

    pub fn check(
        &mut self,
        history: &History,
        index: usize,
        settings: &Settings,
    ) -> Option<Finding> {
        match settings.workload {
            Workload::Echo => echo::check(history, index, settings),
            Workload::UniqueIds => self.ids.check(history, index, settings),
            _ if history[index].body.kind() != "read" => None,
            Workload::Broadcast | Workload::GSet => self.values.check(history, index, settings),
            Workload::GCounter | Workload::PnCounter => self.totals.check(history, index, settings),
            _ => None,
        }
    }
}

/// Checks for a response that is already wrong, whatever happens later in the run.
pub fn safety(history: &History, settings: &Settings, kernel: &Kernel) -> Safety {
    let found = match settings.workload {
        Workload::Kafka => kafka::check(history, settings)
            .err()
            .map(|finding| *finding),
        Workload::LinKv => return register::check_recorded(history, settings, kernel),
        workload if workload.is_transactional() => {
            return transactions::check(history, settings, transactions::explain);
        }
        workload => {
            let mut ledger = Ledger::default();
            for request in history.iter().filter(|request| !request.is_rejected()) {
                ledger.offer(workload, &request.body, request.start);
            }
            (0..history.len()).find_map(|index| ledger.check(history, index, settings))
        }
    };
    found.map_or(Safety::Kept, Safety::Violated)
}

/// Finds data that the final reads lack or disagree about.
pub fn divergence(history: &History, settings: &Settings) -> Option<Finding> {
    match settings.workload {
        Workload::Echo | Workload::UniqueIds | Workload::LinKv => None,
        Workload::Broadcast | Workload::GSet => set::missing(history, settings),
        Workload::GCounter | Workload::PnCounter => counter::wrong_total(history, settings),
        Workload::Kafka => kafka::unseen(history, settings),
        Workload::TxnRwRegister | Workload::TxnListAppend => {
            transactions::divergence(history, settings)
        }
    }
}

/// A node whose last attempt at a final read failed.
pub fn silence(history: &History, settings: &Settings) -> Option<Finding> {
    settings.servers().find_map(|node| {
        let (index, last) =
            numbered(history).rfind(|(_, request)| request.is_final && request.node == node)?;
        let text = format!("the final read at {} failed", settings.name(node));
        (!last.is_ok()).then(|| Finding::of(FindingKind::Unavailable, text, history, &[index]))
    })
}

/// The first request of a type that never succeeded.
pub fn never_served(history: &History) -> Option<Finding> {
    let mut served = Vec::new();
    for request in history.iter().filter(|request| request.is_ok()) {
        if !served.contains(&request.body.kind()) {
            served.push(request.body.kind());
        }
    }
    let (index, request) = numbered(history)
        .find(|(_, request)| !request.is_optional() && !served.contains(&request.body.kind()))?;
    let text = format!("no {} request succeeded", request.body.kind());
    Some(Finding::of(
        FindingKind::Unavailable,
        text,
        history,
        &[index],
    ))
}

/// The first request that failed.
pub fn first_failure(history: &History) -> Option<Finding> {
    let (index, first) =
        numbered(history).find(|(_, request)| !request.is_ok() && !request.is_optional())?;
    let failed = grouped(history.iter().filter(|request| !request.is_ok()).count() as u64);
    let all = grouped(history.len() as u64);
    let at = seconds(first.start);
    let text = format!("{failed} of {all} requests failed, the first at {at}");
    Some(Finding::of(
        FindingKind::Unavailable,
        text,
        history,
        &[index],
    ))
}

/// The guarantee that a passing run has met, as a sentence.
pub fn guarantee(settings: &Settings) -> String {
    let checked = match settings.workload {
        Workload::Echo => "Every response matches its request",
        Workload::UniqueIds => "Every ID is unique",
        Workload::Broadcast | Workload::GSet => "Every node has every acknowledged value",
        Workload::GCounter | Workload::PnCounter => "Every node reads the right total",
        Workload::LinKv => "The history is linearizable",
        Workload::Kafka => "No message was lost, duplicated or reordered",
        _ => &format!("The history is {}", settings.promise),
    };
    checked.into()
}

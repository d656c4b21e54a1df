//! How much of a history succeeded.
//!
//! A store that refuses every request violates nothing, so a checker alone would pass it. Jepsen's
//! `stats` checker exists for the same reason.

use std::collections::BTreeMap;

use faultline_consistency::isolation::Outcome;
use serde::Serialize;

/// The outcomes of a history's operations or transactions, as JSON shows them.
#[derive(Clone, Debug, Serialize)]
pub struct Stats {
    counts: Counts,
    nothing_succeeded: bool,
    never_succeeded: Vec<&'static str>,
    #[serde(rename = "skipped_lines", skip_serializing_if = "Option::is_none")]
    skipped: Option<SkippedLines>,
    #[serde(skip)]
    is_of_transactions: bool,
}

/// The lines of a log that are not events.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Skipped(Option<SkippedLines>);

#[derive(Clone, Copy, Debug, Serialize)]
struct SkippedLines {
    count: usize,
    first: usize,
}

impl Skipped {
    pub(crate) fn add(&mut self, line: usize) {
        let lines = self.0.get_or_insert(SkippedLines {
            count: 0,
            first: line,
        });
        lines.count += 1;
    }
}

#[derive(Clone, Debug, Default, Serialize)]
struct Counts {
    ok: usize,
    failed: usize,
    indeterminate: usize,
}

impl Stats {
    /// Counts operations, each with its name.
    pub(crate) fn of_operations(all: impl Iterator<Item = (Outcome, &'static str)>) -> Self {
        Self::new(all.map(|(outcome, name)| (outcome, [name])), false)
    }

    /// Counts transactions, each with the names of its steps.
    pub(crate) fn of_transactions(
        all: impl Iterator<Item = (Outcome, impl IntoIterator<Item = &'static str>)>,
    ) -> Self {
        Self::new(all, true)
    }

    fn new(
        all: impl Iterator<Item = (Outcome, impl IntoIterator<Item = &'static str>)>,
        is_of_transactions: bool,
    ) -> Self {
        let mut counts = Counts::default();
        let mut has_succeeded = BTreeMap::new();
        for (outcome, names) in all {
            match outcome {
                Outcome::Committed => counts.ok += 1,
                Outcome::Aborted => counts.failed += 1,
                Outcome::Unknown => counts.indeterminate += 1,
            }
            for name in names {
                *has_succeeded.entry(name).or_insert(false) |= outcome == Outcome::Committed;
            }
        }
        has_succeeded.retain(|_, has_succeeded| !*has_succeeded);
        Self {
            nothing_succeeded: counts.ok == 0,
            never_succeeded: has_succeeded.into_keys().collect(),
            counts,
            skipped: None,
            is_of_transactions,
        }
    }

    pub(crate) fn with_skipped(mut self, skipped: Skipped) -> Self {
        self.skipped = skipped.0;
        self
    }

    /// Whether no operation succeeded, or no transaction committed.
    pub fn nothing_succeeded(&self) -> bool {
        self.nothing_succeeded
    }

    /// The kinds of operation, such as `cas`, that were tried but never succeeded.
    pub fn never_succeeded(&self) -> &[&'static str] {
        &self.never_succeeded
    }

    /// The counts in words, with those of any lines that were skipped.
    pub fn sentence(&self) -> String {
        let Counts {
            ok,
            failed,
            indeterminate,
        } = self.counts;
        let noun = if self.is_of_transactions {
            "Transactions"
        } else {
            "Operations"
        };
        let skipped = match self.skipped {
            None => String::new(),
            Some(SkippedLines { count: 1, first }) => {
                format!(" Skipped 1 line that is not an event (line {first}).")
            }
            Some(SkippedLines { count, first }) => {
                format!(" Skipped {count} lines that are not events (the first is line {first}).")
            }
        };
        format!("{noun}: {ok} ok, {failed} failed, {indeterminate} indeterminate.{skipped}")
    }

    /// A sentence on what the verdict does not cover; `None` if every kind of operation succeeded.
    pub fn caveat(&self) -> Option<String> {
        let kinds = match self.never_succeeded.split_last() {
            None => self.nothing_succeeded.then(|| "operation".to_owned())?,
            Some((only, [])) => (*only).to_owned(),
            Some((last, others)) => format!("{} or {last}", others.join(", ")),
        };
        let fact = match (self.is_of_transactions, self.nothing_succeeded) {
            (true, true) => "No transaction is known to have committed".to_owned(),
            (true, false) => format!("No {kinds} is known to have committed"),
            (false, _) => format!("No {kinds} is known to have succeeded"),
        };
        Some(if self.nothing_succeeded {
            format!("{fact}, so this history cannot show that the system works.")
        } else {
            format!("{fact}, so this history covers only the other operations.")
        })
    }
}

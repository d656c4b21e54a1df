//! A verdict in words, with the operations that a reader should look at.

use faultline_consistency::isolation::{Anomaly, Dependency, DependencyKind, key_in_words};
use faultline_consistency::linearizability::{Action, Model, Operation, Value as Held};
use serde::Serialize;

use crate::value::brief;
use crate::{Operations, OperationsReport, Stats, Transactions, TransactionsReport};

const LEVELS: [&str; 4] = [
    "read committed",
    "snapshot isolation",
    "serialisable",
    "strictly serialisable",
];

/// A checker's verdict, in words.
#[derive(Debug, Default, Serialize)]
pub struct Finding {
    /// Whether the history is correct in every respect; `None` if that is undecided, or if nothing
    /// succeeded.
    pub is_correct: Option<bool>,
    /// Whether a longer search could give a more complete verdict.
    pub is_partial: bool,
    /// The verdict in a few words.
    pub headline: String,
    /// The reason, in full sentences.
    pub text: String,
    /// For transactions: each isolation level, and whether it is satisfied.
    pub levels: Vec<(&'static str, Option<bool>)>,
    /// The operations involved, in reading order.
    pub marks: Vec<Mark>,
}

/// An operation that is involved in a violation.
#[derive(Debug, Serialize)]
pub struct Mark {
    /// An index into the timeline's bars.
    pub bar: usize,
    /// Whether the operation is itself the violation, rather than context that helps to explain it.
    pub is_offence: bool,
    /// Its role in the violation, as a sentence.
    pub note: String,
}

impl Finding {
    fn vacuous(stats: &Stats) -> Self {
        let finding = Self {
            headline: "Inconclusive: nothing succeeded".to_owned(),
            ..Self::default()
        };
        finding.with_stats(stats)
    }

    /// Appends the caveat about operations that never succeeded, and the counts.
    fn with_stats(mut self, stats: &Stats) -> Self {
        let sentences = [
            self.text,
            stats.caveat().unwrap_or_default(),
            stats.sentence(),
        ];
        let sentences: Vec<_> = sentences
            .into_iter()
            .filter(|sentence| !sentence.is_empty())
            .collect();
        self.text = sentences.join(" ");
        self
    }
}

fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    letters
        .next()
        .into_iter()
        .flat_map(char::to_uppercase)
        .chain(letters)
        .collect()
}

/// The value that an operation would write.
fn written_value(action: &Action) -> Option<&Held> {
    match action {
        Action::Write { value } | Action::Cas { new: value, .. } => Some(value),
        Action::Read { .. } | Action::Append { .. } => None,
    }
}

/// The key's value just after a completed operation took effect, if the operation reveals it.
fn value_after(action: &Action) -> Option<&Held> {
    match action {
        Action::Read { result } => Some(result),
        Action::Cas { changed: false, .. } => None,
        _ => written_value(action),
    }
}

impl Operations {
    /// Describes a report on this history in words.
    pub fn finding(&self, report: &OperationsReport) -> Finding {
        if report.is_vacuous() {
            return Finding::vacuous(report.stats());
        }
        let mut finding = Finding {
            is_correct: report.linearizable,
            is_partial: report.linearizable != Some(true) && !report.is_first(),
            ..Finding::default()
        };
        let (headline, text) = match (report.violation(), report.linearizable) {
            (Some(violation), _) => ("Not linearizable", capitalised(&violation)),
            (None, Some(_)) => (
                "Linearizable",
                "Every operation can be given one instant between its start and its end so that \
                 all the responses are right."
                    .to_owned(),
            ),
            (None, None) => (
                "Undecided",
                "The checker could neither find a valid order nor rule one out.".to_owned(),
            ),
        };
        finding.headline = headline.to_owned();
        finding.text = text;
        if let Some(index) = report.offending_index {
            finding.marks = self.marks(index);
            if finding.is_partial {
                finding.text += " There may be an earlier violation.";
            }
        }
        finding.with_stats(report.stats())
    }

    /// Marks the offending operation at `index`. For context, the list begins with the write whose
    /// value it saw and the earlier operation whose effect it missed.
    fn marks(&self, index: usize) -> Vec<Mark> {
        let offender = &self.all[index];
        let seen = match &offender.action {
            Action::Read { result } => Some(result),
            Action::Cas {
                expected,
                changed: true,
                ..
            } => Some(expected),
            _ => None,
        };
        let format_value = |current: &Held| brief(&self.value_to_json(current));
        let others = || {
            let all = self
                .drawn_operations()
                .map(|(operation, _)| operation)
                .enumerate();
            all.filter(|(bar, other)| *bar != index && other.key == offender.key)
        };
        let has_failed = |bar: usize| bar >= self.all.len();
        let context_mark = |bar, note| Mark {
            bar,
            is_offence: false,
            note,
        };
        let mut marks = Vec::new();
        let mut note = "This response is the first that no order explains.".to_owned();

        if let Some(seen) = seen {
            let is_refused =
                |other: &Operation| other.end.is_some() && value_after(&other.action).is_none();
            let writers = others().filter(|(_, other)| {
                written_value(&other.action) == Some(seen) && Some(other.start) <= offender.end
            });
            let rank = |(bar, other): &(usize, &Operation)| {
                let had_no_effect = has_failed(*bar) || is_refused(other);
                (!had_no_effect, other.end.is_some(), other.start)
            };
            let value = format_value(seen);
            match writers.max_by_key(rank) {
                Some((bar, other)) if has_failed(bar) || is_refused(other) => {
                    marks.push(context_mark(
                        bar,
                        format!("This failed, so it did not write {value}."),
                    ));
                }
                Some((bar, other)) => marks.push(context_mark(
                    bar,
                    match other.end {
                        Some(_) => format!("This is the latest acknowledged write of {value}."),
                        None => format!("This got no response, but may have written {value}."),
                    },
                )),
                None if seen.is_some() && self.model == Model::Register => {
                    note = format!("No other operation had tried to write {value} by then.");
                }
                None => {}
            }
        }

        let earlier = others().filter(|(bar, other)| {
            let reveals_state = matches!(other.action, Action::Append { .. })
                || value_after(&other.action).is_some();
            !has_failed(*bar) && reveals_state && other.end.is_some_and(|end| end < offender.start)
        });
        // As context, pick the latest earlier operation whose value differs from the one seen. One
        // with the same value would prove nothing, since overlapping operations may take effect in
        // either order.
        let differing =
            earlier.filter(|(_, other)| seen.is_none() || value_after(&other.action) != seen);
        if let Some((bar, other)) = differing.max_by_key(|(_, other)| other.start) {
            let evidence = match value_after(&other.action) {
                Some(current) => format!("The value was {} here", format_value(current)),
                None => "This was acknowledged".to_owned(),
            };
            marks.push(context_mark(
                bar,
                format!("{evidence}, before the offending operation began."),
            ));
        }
        marks.sort_by_key(|mark| {
            self.drawn_operations()
                .nth(mark.bar)
                .map(|(other, _)| other.start)
        });
        marks.push(Mark {
            bar: index,
            is_offence: true,
            note,
        });
        marks
    }
}

impl Transactions {
    /// Describes a report on this history in words.
    pub fn finding(&self, report: &TransactionsReport) -> Finding {
        if report.is_vacuous() {
            return Finding::vacuous(report.stats());
        }
        let levels = report.levels();
        let violated = levels.iter().position(|level| *level == Some(false));
        let (headline, mut text) = match (violated, &report.found) {
            (Some(level), Some(anomaly)) => {
                let name = match anomaly.common_name() {
                    Some(common) => format!("{common} ({})", anomaly.name()),
                    None => anomaly.name().to_owned(),
                };
                let headline = match level {
                    1 => format!("Violates snapshot isolation: {name}"),
                    _ => format!("Not {}: {name}", LEVELS[level]),
                };
                let text = match anomaly {
                    Anomaly::Read { .. } => anomaly.text(|index| self.name(index)) + ".",
                    Anomaly::Cycle(_) => "Each of these transactions must come before the next, and \
                        the last before the first, which no order can satisfy."
                        .to_owned(),
                };
                (headline, text)
            }
            _ if levels[3] == Some(true) => (
                "Strictly serialisable".to_owned(),
                "The transactions could have run one at a time, in an order that respects real time."
                    .to_owned(),
            ),
            _ => (
                "Undecided".to_owned(),
                "The checker could not decide every isolation level.".to_owned(),
            ),
        };
        if let Some(assumption) = self.assumption {
            text = format!("{text} {assumption}");
        }
        let mut marks = match report.found.as_ref().filter(|_| violated.is_some()) {
            Some(Anomaly::Read { reader, key, .. }) => vec![Mark {
                bar: *reader,
                is_offence: true,
                note: format!("Its read of {} is invalid.", key_in_words(key)),
            }],
            Some(Anomaly::Cycle(cycle)) => {
                let pairs = cycle.iter().zip(cycle.iter().cycle().skip(1));
                pairs
                    .map(|(step, next)| self.mark(step, next.first))
                    .collect()
            }
            None => Vec::new(),
        };
        // The transaction that writes the initial values is not drawn.
        marks.retain(|mark| mark.bar < self.all.len());
        Finding {
            is_correct: levels[3],
            is_partial: levels.contains(&None),
            headline,
            text,
            levels: LEVELS.into_iter().zip(levels).collect(),
            marks,
        }
        .with_stats(report.stats())
    }

    fn mark(&self, step: &Dependency, next: usize) -> Mark {
        let next = self.name(next);
        let key = step.key.as_deref().unwrap_or_default();
        let why = match step.kind {
            DependencyKind::WriteWrite => format!("which wrote key {key} after it"),
            DependencyKind::WriteRead => format!("which read its write to key {key}"),
            DependencyKind::ReadWrite => format!("whose write to key {key} it did not see"),
            DependencyKind::Time => "which began after it had completed".to_owned(),
        };
        Mark {
            bar: step.first,
            is_offence: true,
            note: format!("It comes before {next}, {why}."),
        }
    }
}

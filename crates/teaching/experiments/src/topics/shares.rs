//! Templates for a part of a whole, such as the reads that fail, in words that suit any two counts.

use super::Runs;
use crate::cause::Cause;

/// Two figures, and the singular noun for what they count.
#[derive(Clone, Copy)]
pub(super) struct Share {
    pub part: &'static str,
    pub whole: &'static str,
    pub noun: &'static str,
}

impl Share {
    /// Such as "3 of 27 reads", "both reads" or "the only read".
    pub fn words(self, runs: &Runs) -> String {
        let Self { part, whole, noun } = self;
        if runs.now.number(part) < runs.now.number(whole) {
            format!("{{{part}}} of {{{whole}}} {noun}s")
        } else {
            format!("{{{whole}|1: the only {noun}|2: both {noun}s|all # {noun}s}}")
        }
    }

    /// The share as the subject of a verb, with the earlier run's share if that had one.
    pub fn clause(self, runs: &Runs, singular: &str, plural: &str) -> String {
        let (subject, part) = (self.words(runs), self.part);
        format!(
            "{subject} {{{part}|1: {singular}|{plural}}}{}",
            self.contrast(runs)
        )
    }

    /// A smaller count is not an improvement if the whole has shrunk too, so that is then named.
    pub fn contrast(self, runs: &Runs) -> String {
        let Self { part, whole, .. } = self;
        let Some(before) = runs.before.filter(|before| before.has(part)) else {
            return String::new();
        };
        let is_all = |figures: &crate::Figures| figures.number(part) == figures.number(whole);
        match (is_all(before), is_all(runs.now)) {
            (true, true) => ", as before".to_owned(),
            (true, false) => " instead of all of them".to_owned(),
            _ if runs.differs(whole) => {
                format!(" instead of {{before {part}}} of {{before {whole}}}")
            }
            _ => format!("{{instead of {part}}}"),
        }
    }
}

/// The verb of the command that the reader has added to a run in progress, if that is the change.
pub(super) fn added_verb<'a>(runs: &Runs<'a>) -> Option<&'a str> {
    match runs.cause? {
        Cause::Added(command, ..) if command.at > 0 => Some(command.words().verb()),
        _ => None,
    }
}

//! The notice that describes how a change of settings affected the timeline.

use faultline_run::TimedCommand;
use faultline_sim::Time;
use faultline_systems::text::{counted, readable, shortened};

use crate::label;

/// A notice describes this many changes, and counts the rest.
const MAX_DESCRIBED: usize = 2;
const MAX_QUOTED_CHARS: usize = 40;

/// The side effects of a change of settings.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Adjusted {
    pub(super) changes: Vec<Change>,
    /// The run is now just as its author wrote it.
    pub(super) is_authored: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Change {
    Retargeted {
        command: TimedCommand,
        text: String,
    },
    Restored(TimedCommand),
    Dropped(TimedCommand),
    /// The command's node is missing from some of the panes.
    Partial(TimedCommand),
    Ineffective {
        command: TimedCommand,
        why: String,
    },
    /// The command names a message, which may not exist because the program has yet to run.
    Uncertain(TimedCommand),
    ParamMoved {
        label: &'static str,
        node: i64,
    },
    ParamUnused {
        label: &'static str,
        node: i64,
    },
}

impl Adjusted {
    pub(super) fn add(&mut self, change: Change) {
        if !self.changes.contains(&change) {
            self.changes.push(change);
        }
    }

    /// A sentence or two for the user, with any failures first; none if there is nothing to say.
    pub fn notice(&self) -> Option<String> {
        let (failures, others): (Vec<_>, Vec<_>) =
            self.changes.iter().partition(|change| change.is_failure());
        let described = failures.iter().chain(&others).take(MAX_DESCRIBED);
        let mut sentences: Vec<_> = described.map(|change| change.sentence()).collect();
        let rest = self.changes.len() - sentences.len();
        if rest > 0 {
            let rest = counted(rest as u64, "more change", "more changes");
            sentences.push(format!("The timeline has {rest}."));
        }
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }
}

impl Change {
    fn is_failure(&self) -> bool {
        !matches!(
            self,
            Self::Retargeted { .. } | Self::Restored(_) | Self::ParamMoved { .. }
        )
    }

    fn sentence(&self) -> String {
        let (command, predicate) = match self {
            Self::Retargeted { command, text } => {
                (command, format!("is now {}", quoted(&label::long(text))))
            }
            Self::Restored(command) => (command, "is back on the timeline".into()),
            Self::Dropped(command) => (
                command,
                "is left out, because it cannot happen in this run".into(),
            ),
            Self::Partial(command) => (command, "is left out of a run that lacks its node".into()),
            Self::Ineffective { command, why } => {
                // The text after a semicolon is advice for somebody who is typing the command.
                let reason = why.split(';').next().unwrap_or(why).trim_end_matches('.');
                (command, format!("has no effect: {reason}"))
            }
            Self::Uncertain(command) => (command, "may now affect another message, or none".into()),
            Self::ParamMoved { label, node } => return format!("{} is now {node}.", quoted(label)),
            Self::ParamUnused { label, node } => {
                return format!("{} has no effect: there is no node {node}.", quoted(label));
            }
        };
        let at = readable(Time::from_nanos(command.at));
        format!(
            "{} at {at} {predicate}.",
            quoted(&label::long(&command.text))
        )
    }
}

fn quoted(text: &str) -> String {
    format!("\u{201c}{}\u{201d}", shortened(text, MAX_QUOTED_CHARS))
}

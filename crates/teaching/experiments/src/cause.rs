//! Finds the change that the reader made between two runs, and describes it.

use faultline_design::value::value_text;
use faultline_run::TimedCommand;
use faultline_session::label;
use faultline_sim::Time;
use faultline_systems::text::{grouped, listed};
use faultline_systems::{ParamSpec, Value};

use crate::Outcome;
use crate::topics::Topic;
use crate::words::moment;

/// A sentence names at most this many settings.
const NAMED_SETTINGS_MAX: usize = 2;

/// The change that leads from one run to another.
#[derive(Debug, PartialEq)]
pub(crate) enum Cause {
    /// Parameters, each with its value before and after.
    Settings(Vec<(&'static ParamSpec, [Value; 2])>),
    /// A command, and the one at the same time that it has replaced.
    Added(TimedCommand, Option<TimedCommand>),
    Removed(TimedCommand),
    Seed,
    Program,
    Several,
}

impl Cause {
    /// The change from `before` to `after`, or `None` if the runs are the same.
    pub fn between(before: &Outcome, after: &Outcome) -> Option<Self> {
        let old = before.run();
        let new = after.run();
        let mut settings = Vec::new();
        for (earlier, lab) in before.labs().iter().zip(after.labs()) {
            for (spec, value) in lab.values().iter() {
                let is_listed = settings.iter().any(|(other, _)| *other == spec);
                let previous = earlier.values().get(spec.name);
                if let Some(previous) = previous.filter(|previous| *previous != value && !is_listed)
                {
                    settings.push((spec, [previous, value]));
                }
            }
        }
        let only_in = |these: &[TimedCommand], others: &[TimedCommand]| -> Vec<TimedCommand> {
            let is_new = |command: &&TimedCommand| !others.contains(command);
            these.iter().filter(is_new).cloned().collect()
        };
        let added = only_in(&new.commands, &old.commands);
        let removed = only_in(&old.commands, &new.commands);
        // A change of settings or seed can move commands to other nodes, which shows up as commands
        // both removed and added. Only a net gain means that the reader has also added one.
        let has_own_commands = added.len() > removed.len();
        Some(match (&added[..], &removed[..]) {
            _ if old.code != new.code => Self::Program,
            _ if old.seed != new.seed && settings.is_empty() && !has_own_commands => Self::Seed,
            _ if old.seed != new.seed || settings.len() > NAMED_SETTINGS_MAX => Self::Several,
            _ if !settings.is_empty() && has_own_commands => Self::Several,
            _ if !settings.is_empty() => Self::Settings(settings),
            ([], []) => return None,
            ([command], []) => Self::Added(command.clone(), None),
            ([command], [replaced]) => Self::Added(command.clone(), Some(replaced.clone())),
            ([], [command]) => Self::Removed(command.clone()),
            _ => Self::Several,
        })
    }

    /// The first word of a sentence ("With" or "Without"), and the phrase for the change that
    /// follows it.
    pub fn lead(&self, topic: Option<&dyn Topic>) -> (&'static str, String) {
        match self {
            Self::Settings(settings) => {
                let phrases = settings
                    .iter()
                    .map(|(spec, [_, value])| phrase(topic, spec, *value));
                ("With", listed(phrases, "and"))
            }
            Self::Added(command, _) => ("With", command_phrase(topic, command)),
            Self::Removed(command) => ("Without", command_phrase(topic, command)),
            Self::Seed => ("With", "other random choices".to_owned()),
            Self::Program => ("With", "this program".to_owned()),
            Self::Several => ("With", "these changes".to_owned()),
        }
    }

    /// The setting before the change, such as "with a fanout of 1"; empty if that is not one value.
    pub fn circumstance(&self, topic: Option<&dyn Topic>) -> String {
        match self {
            Self::Settings(settings) => match settings[..] {
                [(spec, [value, _])] => format!("with {}", phrase(topic, spec, value)),
                _ => String::new(),
            },
            Self::Added(_, Some(replaced)) => format!("with {}", command_phrase(topic, replaced)),
            _ => String::new(),
        }
    }
}

fn phrase(topic: Option<&dyn Topic>, spec: &ParamSpec, value: Value) -> String {
    if let Some(topic_phrase) = topic.and_then(|topic| topic.phrase(spec.name, value)) {
        return topic_phrase;
    }
    let label = spec.label;
    match value {
        Value::Bool(_) => format!("{label} {}", value_text(spec, value)),
        Value::Choice(_) => format!("{label} set to \u{201c}{}\u{201d}", value_text(spec, value)),
        // Omit the unit: the label says what is counted, and "1 nodes" would be wrong.
        Value::Int(count @ 0..) if !spec.unit.contains(['/', '%', ' ']) => {
            format!("{label} set to {}", grouped(count.unsigned_abs()))
        }
        _ => format!("{label} set to {}", value_text(spec, value)),
    }
}

/// A command in words. One at time zero is described as a setting; any other is quoted with its
/// time.
fn command_phrase(topic: Option<&dyn Topic>, command: &TimedCommand) -> String {
    let text = label::long(&command.text);
    let at = moment(Time::from_nanos(command.at));
    match command.text.split(' ').next() {
        Some("loss") if command.at == 0 && command.text == "loss 0" => "no loss".to_owned(),
        Some("loss" | "size") if command.at == 0 => text,
        Some("add") if command.text == "add" => {
            let noun = topic.map_or("node", |topic| topic.node_noun());
            format!("another {noun} from {at}")
        }
        _ => format!("\u{201c}{text}\u{201d} at {at}"),
    }
}

//! The latency setting in a run whose timeline overrides it.
//!
//! Many lessons begin with a command such as `latency 300-300ms`, which takes the jitter out of the
//! network. That command is then what the control shows and changes.

use faultline_run::{Panes, TimedCommand};
use faultline_sim::{Span, Time};
use faultline_systems::text::in_seconds;
use faultline_systems::{Lab, Value};

pub(crate) const PARAM: &str = "latency";
pub(crate) const PREFIX: &str = "latency ";

/// The constant latency that a command gives the run from its start.
pub(crate) fn opening(lab: &Lab) -> Option<Value> {
    let mut commands = lab.commands().into_iter();
    let command =
        commands.rfind(|command| command.at == Time::ZERO && command.text.starts_with(PREFIX))?;
    constant(&command.text).map(Value::Span)
}

/// The command that sets a constant latency from the start.
pub(crate) fn opening_command(panes: Panes, latency: Span) -> TimedCommand {
    let millis = latency.as_nanos() as f64 / 1e6;
    TimedCommand {
        panes,
        ..TimedCommand::new(0, format!("{PREFIX}{millis}-{millis}ms"))
    }
}

/// A sentence about a latency command other than the opening one: the one in force at the cursor,
/// or else the next.
pub(super) fn caveat(lab: &Lab) -> Option<String> {
    let mut commands = lab.commands();
    commands.retain(|command| {
        command.text.starts_with(PREFIX)
            && (command.at > Time::ZERO || constant(&command.text).is_none())
    });
    let in_force = commands.iter().rfind(|command| command.at <= lab.now());
    let command = in_force.or(commands.first())?;
    let (min, max) = bounds(&command.text)?;
    let range = if min == max {
        min.to_owned()
    } else {
        format!("{min} to {max}")
    };
    Some(format!(
        "The timeline makes it {range} ms from {}.",
        in_seconds(command.at)
    ))
}

/// A latency command's minimum and maximum, in milliseconds.
fn bounds(command: &str) -> Option<(&str, &str)> {
    let range = command.strip_prefix(PREFIX)?.strip_suffix("ms")?;
    range.split_once('-')
}

fn constant(command: &str) -> Option<Span> {
    let (min, _) = bounds(command).filter(|(min, max)| min == max)?;
    format!("{min}ms").parse().ok()
}

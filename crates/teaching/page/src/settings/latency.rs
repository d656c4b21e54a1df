//! The latency setting in a run whose timeline overrides it.
//!
//! Many lessons begin with a command such as `latency 300-300ms`, which takes the jitter out of the
//! network. That command is then what the control shows and changes.

use faultline_run::{Panes, TimedCommand};
use faultline_sim::{Span, Time};
use faultline_systems::commands::FaultVerb;
use faultline_systems::text::in_seconds;
use faultline_systems::{Lab, PlacedCommand, Value};

use super::SettingCommand;

pub(crate) const PARAM: &str = "latency";
pub(crate) const COMMAND: SettingCommand = SettingCommand::new("latency");

/// The constant latency that a command gives the run from its start.
pub(crate) fn opening(lab: &Lab) -> Option<Value> {
    let mut commands = lab.commands().into_iter();
    let command = commands
        .rfind(|command| command.at == Time::ZERO && command.words().is(FaultVerb::Latency))?;
    constant(&command).map(Value::Span)
}

/// The command that sets a constant latency from the start.
pub(crate) fn opening_command(panes: Panes, latency: Span) -> TimedCommand {
    let millis = latency.as_nanos() as f64 / 1e6;
    TimedCommand {
        panes,
        ..TimedCommand::new(0, COMMAND.text(&format!("{millis}-{millis}ms")))
    }
}

/// A sentence about a latency command other than the opening one: the one in force at the cursor,
/// or else the next.
pub(super) fn caveat(lab: &Lab) -> Option<String> {
    let mut commands = lab.commands();
    commands.retain(|command| {
        command.words().is(FaultVerb::Latency)
            && (command.at > Time::ZERO || constant(command).is_none())
    });
    let in_force = commands.iter().rfind(|command| command.at <= lab.now());
    let command = in_force.or(commands.first())?;
    let (min, max) = command.words().latency()?;
    let [min, max] = [min, max].map(Span::as_millis_f64);
    let range = if min == max {
        min.to_string()
    } else {
        format!("{min} to {max}")
    };
    Some(format!(
        "The timeline makes it {range} ms from {}.",
        in_seconds(command.at)
    ))
}

fn constant(command: &PlacedCommand) -> Option<Span> {
    let (min, max) = command.words().latency()?;
    (min == max).then_some(min)
}

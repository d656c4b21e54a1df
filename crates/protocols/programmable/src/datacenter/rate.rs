//! Changing the traffic of the simulation that is running.

use faultline_runtime::commands::{Words, number};
use faultline_runtime::traffic::live;
use faultline_runtime::{CommandError, CommandSpec, OwnCommand, ParamSpec, Scene, Value};

use super::DataCenter;
use super::process::{MachineCommand, RATE_MAX, Settings, USERS};
use super::progress::Event;

pub const SPEC: CommandSpec = CommandSpec {
    help: "The users send this many requests per second from now on. The simulation then counts \
           for its lowest rate.",
    ..live::RATE
};

impl DataCenter {
    /// Whether a parameter's value asks for a search for the capacity.
    pub fn asks_for_search(spec: &ParamSpec, value: Value) -> bool {
        value == Value::Float(RATE_MAX) && Settings::PARAMS.contains(spec)
    }

    /// Whether a simulation is running that is neither a test nor a trial of a search.
    pub fn can_change_rate(&self, settings: &Settings) -> bool {
        let is_running = self
            .attempts
            .last()
            .is_some_and(|attempt| attempt.ended.is_none());
        is_running && settings.rate < RATE_MAX && settings.fixed_rate().is_none()
    }

    /// The latest simulation's rate, if the program chose a different rate from the parameter's.
    pub fn programs_rate(&self, settings: &Settings) -> Option<f64> {
        let rate = self.attempts.last()?.rate;
        let is_programs_choice = rate != settings.fixed_rate().unwrap_or(settings.rate);
        (is_programs_choice && settings.rate < RATE_MAX).then_some(rate)
    }
}

pub fn read(words: &Words) -> Result<OwnCommand<DataCenter>, CommandError> {
    let [text] = words.arguments(SPEC.usage)?;
    let rate = number(text, "rate", (1.0, RATE_MAX - 1.0), "")?;
    Ok(OwnCommand::new(format!("rate {rate}"), move |run| {
        apply(run, rate)
    }))
}

fn apply(run: &mut Scene<DataCenter>, rate: f64) -> Result<(), CommandError> {
    if !run.system.can_change_rate(run.config()) {
        let reason = "the rate can change only during a simulation, and not in a search or a test";
        return Err(CommandError(reason.into()));
    }
    run.ask(USERS, MachineCommand::Rate(rate))?;
    run.reconfigure(live::RATE_MARK).rate = rate;
    if let Some(attempt) = run.system.attempts.last_mut() {
        attempt.rate = rate;
        attempt.lowest_rate = attempt.lowest_rate.min(rate);
        attempt.highest_rate = attempt.highest_rate.max(rate);
    }
    let events = &mut run.system.progress.events;
    events.record(run.world.now(), Event::Began(rate));
    Ok(())
}

//! The playground: a system without a lesson.

use faultline_run::{Run, TimedCommand};
use faultline_sim::Time;
use faultline_systems::{Scenario, SystemInfo};

use crate::Session;

/// The run with which a system's playground opens.
pub fn opening(system: &SystemInfo) -> Run {
    let first = system.playground.scenarios.first();
    run_of(system, first.unwrap_or(&Scenario::titled("")))
}

/// The index of the scenario that a session runs; none for any other run.
pub fn scenario_of(session: &Session) -> Option<usize> {
    let system = session.system();
    let mut scenarios = system.playground.scenarios.iter();
    scenarios.position(|scenario| {
        // A protocol's scenarios apply to an edited copy too.
        let has_program = system.protocol.is_some() || scenario.code == session.code();
        has_program && session.is_experiment(&run_of(system, scenario))
    })
}

/// A scenario as a run at time 0.
pub fn run_of(system: &SystemInfo, scenario: &Scenario) -> Run {
    let mut run = Run::of_system(system.name, scenario.seed);
    let params = scenario.params.iter();
    run.params = params
        .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
        .collect();
    for (millis, text) in scenario.commands {
        run.place(TimedCommand::new(
            Time::from_millis(*millis).as_nanos(),
            *text,
        ));
    }
    run.lesson = system.name.to_owned();
    scenario.code.clone_into(&mut run.code);
    run
}

/// The latest notable events in sentences, the newest first.
pub fn latest_events(session: &Session, count: usize) -> Vec<(Time, String)> {
    session.lab(session.pane_count() - 1).latest_events(count)
}

//! Theoretical predictions for a run, which goals and sweeps draw beside its results.

use faultline_run::Run;
use faultline_sim::Time;
use faultline_systems::theory::{Conditions, Prediction, predict};
use faultline_systems::{SystemInfo, Values};

/// A formula's prediction at the cursor of a single-pane run; none if the run has a program.
pub fn prediction(system: &SystemInfo, run: &Run, metric: &str) -> Option<Prediction> {
    let values = Values::parse(system.params, &run.params)
        .ok()
        .filter(|_| run.code.is_empty())?;
    let until = Time::from_nanos(run.at);
    let commands = run
        .commands
        .iter()
        .map(|command| (command.at, command.text.clone()));
    let commands: Vec<_> = commands.collect();
    predict(
        system.name,
        metric,
        &Conditions {
            values: &values,
            commands: &commands,
            until,
        },
    )
}

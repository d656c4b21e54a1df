//! Finds the event that a node was handling when its program raised an exception.

use faultline_run::ProgramError;
use faultline_run::explore::is_driven;
use faultline_sim::Time;
use faultline_systems::Lab;
use faultline_systems::checker::{Call, Violation, activity};
use faultline_systems::commands::Names;

/// Steps through a run until its program fails, and attaches the failing call to the violation.
pub(crate) fn locate(
    violation: Violation,
    error: &ProgramError,
    lab: &mut Lab,
    until: Time,
    events_max: u64,
) -> Violation {
    // A program that advances the simulation itself has already run by now, so the lab is at the
    // time of its failure.
    if is_driven(lab) {
        return violation.at(lab.now());
    }
    let mut last_step = None;
    while !lab.has_program_ended() {
        last_step = Some(lab.last_entry() + 1);
        let has_next = lab.next_time().is_some_and(|next| next <= until);
        if !has_next || lab.events() >= events_max || !lab.step() {
            return violation;
        }
    }
    let violation = violation.at(lab.now());
    let names = lab.node_names();
    let mut entries = last_step
        .into_iter()
        .flat_map(|first| lab.entries(first, usize::MAX));
    let fatal = entries.find_map(|entry| Call::of(entry).zip(activity(entry, Names(&names))));
    // Nodes start before a run's first step, so only the traceback shows that they failed then.
    let is_starting = error
        .traceback
        .first()
        .is_some_and(|frame| frame.function == "on_start");
    let seconds = lab.now().as_secs_f64();
    match fatal {
        Some((call, activity)) => violation
            .in_call(call)
            .and(&format!("At {seconds:.2} s, {activity}.")),
        None if is_starting => violation
            .at(Time::ZERO)
            .and("At 0.00 s, the nodes were starting."),
        None => violation,
    }
}

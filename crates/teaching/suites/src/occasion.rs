//! What a node was doing when its program raised an exception.

use faultline_run::ProgramError;
use faultline_sim::{Entry, Fault, Kind, Time};
use faultline_systems::Lab;
use faultline_systems::commands::Names;

/// Nodes start before a run's first step, so only the traceback shows that they failed then.
pub(crate) fn at_start(error: &ProgramError) -> Option<(Time, String)> {
    let is_starting = error.traceback.first()?.function == "on_start";
    is_starting.then(|| (Time::ZERO, "At 0.00 s, the nodes were starting.".to_owned()))
}

/// Steps through a run until its program fails, and returns that moment with a sentence about it.
pub(crate) fn of_error(lab: &mut Lab, until: Time, events_max: u64) -> Option<(Time, String)> {
    let mut last_step = None;
    while !lab.has_program_ended() {
        lab.next_time()
            .filter(|next| *next <= until && lab.events() < events_max)?;
        last_step = Some(lab.last_entry() + 1);
        lab.step().then_some(())?;
    }
    let names = lab.node_names();
    let mut entries = lab.entries(last_step?, usize::MAX);
    let activity = entries.find_map(|entry| activity(entry, Names(&names)))?;
    let seconds = lab.now().as_secs_f64();
    Some((lab.now(), format!("At {seconds:.2} s, {activity}.")))
}

fn activity(entry: &Entry, names: Names) -> Option<String> {
    let label = || Some(entry.payload.as_ref()?.label());
    let what = match entry.kind {
        Kind::Faulted {
            fault: Fault::Restart { .. },
        } => "restarting".to_owned(),
        Kind::Delivered { from, .. } => format!("handling “{}” from {}", label()?, names.of(from)),
        Kind::TimerFired { .. } => "handling a timer".to_owned(),
        Kind::Commanded => format!("handling the command “{}”", label()?),
        _ => return None,
    };
    Some(format!("{} was {what}", names.of(entry.node?)))
}

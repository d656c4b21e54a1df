//! The scenario that measures availability under random, independent failures.
//!
//! Requests follow a fixed schedule. A client that waited for each timeout would send fewer of them
//! during an outage, which would overstate the store's availability.

use faultline_runtime::{CommandError, OwnCommand, Scene};
use faultline_sim::{Fault, Purpose, Span, Stream, Time};

use super::process::{CLIENT, Command};
use super::{Quorum, ask};

const TRIAL_COUNT: u64 = 1_000;
const TRIAL_LENGTH: Span = Span::from_millis(500);
/// The delay between a trial's write and its read.
const READ_AFTER: Span = Span::from_millis(250);

pub(super) fn script() -> Vec<(Time, OwnCommand<Quorum>)> {
    let steps = |trial: u64| {
        let start = Time::ZERO + TRIAL_LENGTH * trial;
        [
            (
                start,
                OwnCommand::new("trial", move |run| begin(run, trial)),
            ),
            (start + READ_AFTER, ask("read", Command::Read)),
        ]
    };
    (1..=TRIAL_COUNT).flat_map(steps).collect()
}

/// Begins a trial: decides afresh which replicas are down, and sends a write.
fn begin(run: &mut Scene<Quorum>, trial: u64) -> Result<(), CommandError> {
    let mut random = Stream::derive(run.world.seed(), Purpose::Workload, trial);
    for node in run.config().nodes() {
        let fault = if random.percent(run.config().failure_percent) {
            Fault::Crash { node }
        } else {
            Fault::Restart {
                node,
                empty_disk: false,
            }
        };
        run.apply_outage(&fault)?;
    }
    if run.is_down(CLIENT) {
        return Ok(());
    }
    let value = format!("value_{}", trial + 1).into();
    run.ask(CLIENT, Command::Write { value })
}

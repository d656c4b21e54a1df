//! Lists the events in an interval of a run, in the system's own sentences.

use faultline_sim::{Span, Time};
use faultline_systems::Lab;

/// The number of slices in which the interval is read, because a system remembers only its latest
/// events.
const SLICES: u64 = 24;
const EVENTS_PER_SLICE: usize = 32;

/// The events from one moment to another, oldest first, wherever the lab's cursor is. A busy run
/// gives a sample, and the list ends early once `max_events` have been simulated.
pub fn events_between(lab: &Lab, from: Time, until: Time, max_events: u64) -> Vec<(Time, String)> {
    let mut lab = lab.clone();
    let mut budget = max_events;
    let mut events = Vec::<(Time, String)>::new();
    let length = until.since(from).as_nanos();
    for slice in 0..=SLICES {
        let elapsed = length - length / SLICES * (SLICES - slice);
        let progress = lab.seek(from + Span::from_nanos(elapsed), budget);
        for event in lab.latest_events(EVENTS_PER_SLICE).into_iter().rev() {
            if event.0 >= from && !events.contains(&event) {
                events.insert(events.partition_point(|(at, _)| *at <= event.0), event);
            }
        }
        budget = budget.saturating_sub(progress.events);
        if !progress.reached {
            break;
        }
    }
    events
}

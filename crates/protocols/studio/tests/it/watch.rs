//! Watching a run event by event.

use faultline_runtime::Lab;
use faultline_sim::Time;
use faultline_studio::Studio;
use faultline_studio::event::Event;

/// Runs on to a time, and calls back with everything that the machines report.
pub(crate) fn watch(lab: &mut Lab, until: Time, mut on_event: impl FnMut(&Lab, Event)) {
    while lab.next_time().is_some_and(|next| next <= until) {
        let seen = lab.scene::<Studio>().line_count();
        lab.step();
        for &(_, _, event) in lab.scene::<Studio>().log_after(seen) {
            on_event(lab, event);
        }
    }
    lab.seek(until, 1);
}

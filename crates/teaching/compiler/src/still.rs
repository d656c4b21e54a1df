//! A lesson's picture, for its place on the course page.

use faultline_lesson::{Course, Lesson};
use faultline_run::Recorded;
use faultline_session::Session;
use faultline_view::View;

/// The views of the panes of a lesson's reference run. Empty if it does not run;
/// [`lint`](crate::lint) says why.
pub fn still(course: &Course, lesson: &Lesson) -> Vec<View> {
    let mut opening = lesson.reference_run().clone();
    if opening.panes.is_empty() {
        // No program can be executed here. If the run has no panes to choose from, drop its program
        // and draw the system as it runs without one.
        opening.code.clear();
    }
    let Ok(mut session) = Session::open(course, opening) else {
        return Vec::new();
    };
    let mut panes = 0..session.pane_count();
    if session.needs_recording() {
        // In a lesson with a program, the last pane does not use it. Supply an empty recording so
        // that the session can advance, and draw only that pane.
        let until = session.end().as_nanos();
        let empty_recording = Recorded {
            until,
            ..Recorded::default()
        };
        if session.play(empty_recording).is_err() {
            return Vec::new();
        }
        panes.start = panes.end - 1;
    }
    panes.map(|pane| session.view(pane)).collect()
}

//! The data that a lesson's page opens with.

use std::rc::Rc;

use faultline_lesson::Lesson;
use faultline_run::{Run, SavedComparison, SavedRun};
use faultline_session::Session;
use faultline_session::sharing::Address;

use crate::activity::Activity;
use crate::panel::Panel;

/// All that [`LessonState::open`](crate::LessonState::open) needs.
pub struct Opening {
    /// The lesson, story or playground.
    pub lesson: Rc<Lesson>,
    /// The comparison that came with the link's run.
    pub comparison: Option<SavedComparison>,
    /// Whether it is a lesson of the course, or a story on one.
    pub is_in_course: bool,
    /// The slug of the lesson that follows it.
    pub next_lesson: Option<&'static str>,
    /// The run in the address, or else the lesson's own.
    pub session: Session,
    /// The address's runs to check on replay: those saved with a fingerprint, or by a release that
    /// had none.
    pub expected: Vec<SavedRun>,
    /// The address.
    pub address: Address,
    /// Its text after the `#`, which may also name a step, a sweep or a failed test.
    pub fragment: String,
    /// The reader has had time to read the result in the still image, which a lead-in would hide
    /// again.
    pub has_read_still: bool,
    /// Whether presenter mode is on already, since it carries over from one lesson to the next.
    pub is_presenting: bool,
    /// Whether the reader last left a lesson's tools visible.
    pub shows_tools: bool,
    /// Whether the tools would stand beside the stage, rather than in a sheet beneath it.
    pub has_room_for_column: bool,
    /// The panel that the reader has pinned open.
    pub pinned_panel: Option<Panel>,
    /// The panel that the previous lesson wanted this one to open with.
    pub requested_panel: Option<Panel>,
    /// The value that [`Effect::SaveVote`](crate::Effect::SaveVote) saved last.
    pub saved_vote: Option<String>,
    /// Votes have been taken in this tab, or it has a live room.
    pub has_lecture: bool,
    /// The browser has reloaded the end page, or come back to it through its history.
    pub was_on_end_page: bool,
    /// An activity that takes the page over permanently: a test, or the studio.
    pub guest: Option<Box<dyn Activity>>,
}

/// The run of the step or challenge that a fragment names, or else the lesson's opening.
pub fn first_run(lesson: &Lesson, fragment: &str) -> Run {
    let id = Address::step_in(fragment).unwrap_or_default();
    match lesson.steps.iter().position(|step| step.id == id) {
        Some(index) => lesson.moment(index),
        None => Run {
            step: lesson
                .goal_ids
                .iter()
                .find(|goal| *goal == id)
                .unwrap_or(&lesson.opening.step)
                .clone(),
            ..lesson.opening.clone()
        },
    }
}

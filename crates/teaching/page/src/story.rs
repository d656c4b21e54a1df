//! A story on the page: each step has a scene, which may be of any system.
//!
//! Entering a scene replaces the session. The walkthrough, the votes and the speaker view carry on,
//! so to them a story is a lesson.

mod capture;

use std::rc::Rc;

use faultline_lesson::scene::Scene;
use faultline_lesson::{Course, Lesson};
use faultline_run::{Recorded, RecordingRequest, SavedComparison};
use faultline_session::Session;
use faultline_session::sharing::Address;

use crate::LessonState;
use crate::experiment::Report;
use crate::playback::Playback;

/// A scene is simulated this far before it is first painted, and the rest of the way in frames.
const EVENTS_AT_ONCE: u64 = 50_000;

/// The type of [`enter_scene`], which the page loads with a story.
pub type EnterScene = fn(&mut LessonState, usize);
/// Looks up the answer to a request among those that were recorded in advance.
pub type RecordedAhead = fn(&RecordingRequest) -> Option<Recorded>;

/// A story as the page opens it at an address, with the scene of the step that the address names.
pub fn at_address(story: &Lesson, address: &Address, fragment: &str) -> Lesson {
    let run = address.run().ok().flatten().map(|run| run.step);
    let id = run.as_deref().or(Address::step_in(fragment));
    let index = story.steps.iter().position(|step| Some(&*step.id) == id);
    story.at_scene(index.unwrap_or_default())
}

/// Puts the scene of the step at an index on the stage.
pub fn enter_scene(page: &mut LessonState, step: usize) {
    let lesson = page.lesson().at_scene(step);
    let Some(system) = lesson.scene(step).map(|scene| scene.system.0) else {
        return;
    };
    let run = lesson.opening.clone();
    let mut session = match Session::open_among(&[system], &Course::of(lesson.clone()), run) {
        Ok(session) => session,
        Err(why) => return page.status.refuse(why.to_string()),
    };
    let ids = lesson.steps.iter().map(|step| step.id.as_str());
    session.mark_done(ids.filter(|id| page.session().is_done(id)));
    if system.name != page.session().system().name {
        // A panel's choices, such as a metric, mean nothing to another system.
        page.panels.close();
    }
    page.playback = Playback::new(session, lesson.speed);
    page.play_recorded_ahead();
    page.playback
        .change(|session| session.settle(EVENTS_AT_ONCE));
    page.content.restage(Rc::new(lesson));
    page.restart_experiment();
    page.selection = Default::default();
    page.editor = Default::default();
    page.search = Default::default();
    page.settings_notice = None;
    page.status.clear_refusal();
}

impl LessonState {
    /// The current step's scene, if this is a story that has scenes.
    pub fn scene(&self) -> Option<&Scene> {
        self.lesson().scene(self.session().step_index())
    }

    /// The period and the earlier run of the scene's result, whether or not the run has changed.
    pub(crate) fn scene_result(&self) -> Option<&SavedComparison> {
        self.scene()?.result.as_ref()
    }

    /// Whether the stage shows the scene's own result.
    pub(crate) fn shows_scene_result(&self) -> bool {
        self.scene_result().is_some() && !self.is_off_script()
    }

    /// The sentence that follows the step's narration.
    pub fn scene_report(&self) -> Option<Report> {
        let is_said = self.scene()?.says_result && self.shows_scene_result();
        let report = self.report_on_run().filter(|_| is_said);
        report.filter(|_| !self.walkthrough.shows_bars(self.session()))
    }

    /// The recording that a session wants, if that was made in advance.
    pub(crate) fn recorded_ahead(&self, session: &Session) -> Option<Recorded> {
        self.environment.recorded_ahead?(&session.wanted_recording()?)
    }

    /// Spares the stage its wait for the engine, if the run was recorded in advance.
    pub(crate) fn play_recorded_ahead(&mut self) {
        if let Some(recorded) = self.recorded_ahead(self.session()) {
            // If it is refused, the run is recorded in the usual way.
            let _ = self.playback.change(|session| session.play(recorded));
        }
    }

    /// Enters a step's scene, and returns whether it has one.
    pub(crate) fn go_to_scene(&mut self, step: usize) -> bool {
        let has_scene = self.lesson().scene(step).is_some();
        if let Some(enter) = self.environment.enter_scene.filter(|_| has_scene) {
            enter(self, step);
        }
        has_scene
    }
}

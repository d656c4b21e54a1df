//! The lesson page as the editor's preview, and as the source of an added step.

use std::rc::Rc;

use faultline_lesson::Lesson;
use faultline_saved_work::edits::Capture;
use faultline_view::arrangement::Shown;
use faultline_view::display::{DisplayList, Size};
use faultline_view::mechanism::{self, Focus};
use faultline_view::picture::Stage;
use serde::{Deserialize, Serialize};

use crate::panel::Panel;
use crate::{Effect, LessonState, Message};

/// The size at which the stage is painted to see what it highlights.
const STAGE_SIZE: Size = Size {
    width: 1_100.0,
    height: 420.0,
    scale: 1.0,
};

/// The editor's request to its preview.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct PreviewRequest {
    /// The address of the copy, from the `#` on.
    pub address: String,
    /// The file of a story that is too long for that address to hold.
    pub file: Option<String>,
    /// The id of a step or a challenge.
    pub step: String,
    /// Which of its texts is being written.
    pub aspect: Aspect,
    /// Whether it is shown in presenter mode.
    pub is_projected: bool,
}

/// The state in which a step is previewed, which depends on the text that is being edited.
#[derive(Clone, Copy, Debug, Default, Deserialize, PartialEq, Serialize)]
pub enum Aspect {
    /// As a learner finds it.
    #[default]
    Step,
    /// With *Why?* open.
    Why,
    /// After the right answer, which the next step comments on.
    Feedback,
}

/// Words that the narration has in bold, although the stage does not highlight them.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Unmarked {
    /// The words.
    pub words: String,
    /// The stage's actual name for the node that they seem to mean.
    pub instead: Option<String>,
}

impl LessonState {
    /// Shows what the editor wants, in a lesson that differs from the open one only in its words.
    pub fn preview(&mut self, lesson: Rc<Lesson>, request: &PreviewRequest) -> Vec<Effect> {
        let lesson = Rc::new(lesson.at_scene(self.session().step_index()));
        self.content.reword(Rc::clone(&lesson));
        self.playback
            .session_without_repaint()
            .reword(Lesson::clone(&lesson));
        self.set_presenting(request.is_projected);
        self.panels.set_modal(None);
        if let Some(index) = lesson.steps.iter().position(|step| step.id == request.step) {
            let step = &lesson.steps[index];
            let is_answered = request.aspect == Aspect::Feedback && !step.options.is_empty();
            let index = index + usize::from(is_answered);
            if self.session().step_id() != lesson.steps[index].id || self.is_off_script() {
                self.go_to_step(index);
                self.restore_starter_program();
            }
            self.run_expected_solution();
            let guesses = &mut self.walkthrough.guesses;
            guesses.retain(|(id, _)| *id != step.id);
            guesses.extend(is_answered.then(|| (step.id.clone(), step.answer)));
        }
        if request.aspect == Aspect::Why {
            self.panels.show(Panel::Why);
        } else {
            self.panels.close_if(|panel| panel == Panel::Why);
        }
        self.mark_stage_for_step();
        self.update(Message::Changed, self.environment.clone())
    }

    /// The solution of the exercise that the current step follows, if the site has it.
    fn expected_solution(&self) -> Option<&str> {
        let lesson = self.lesson();
        let solution = lesson.solution(lesson.steps.get(self.earlier_exercise()?));
        Some(solution).filter(|code| !code.is_empty())
    }

    /// Runs the exercise's solution in a preview of a later step, because students reach that step
    /// with a program that works.
    fn run_expected_solution(&mut self) {
        let solution = self.expected_solution().filter(|_| self.lacks_solution());
        if let Some(solution) = solution.map(str::to_owned) {
            self.try_change(|session| session.set_code(&solution));
        }
    }

    /// Restores the starter program when the exercise itself is previewed, since students reach it
    /// without the solution.
    fn restore_starter_program(&mut self) {
        let session = self.session();
        let lesson = self.lesson();
        let is_exercise = session.current_step().is_some_and(|step| step.by_code);
        if is_exercise && session.code() == session.solution() {
            let starter = lesson.moment(session.step_index()).code;
            self.try_change(|session| session.set_code(&starter));
        }
    }

    /// The stage as it is now.
    pub fn capture(&self) -> Capture {
        let session = self.session();
        let view = &self.stage_view;
        let moment = self.lesson().moment(session.step_index());
        let is_at_moment = self.is_narrated() && session.now().as_nanos() == moment.at;
        let mut shown = view.shown(&self.playback);
        // Unless the instructor has chosen another view, capture the one that the step specifies. A
        // narrow editor window may show only the cluster or the results, where a projector would
        // show both.
        if !view.differs_from_step(&self.playback) && !self.content.is_playground() {
            shown = session.staging().view;
        }
        let mut run = session.titled_run();
        // After an exercise, the preview runs its solution. A step added there should run each
        // student's own program, so do not capture the solution.
        if self.content.is_preview() && self.expected_solution() == Some(&run.code) {
            run.code.clone_from(&moment.code);
        }
        let follow = match session.pane_count() {
            1 => String::new(),
            _ => session.pane_id(view.followed(session)).to_owned(),
        };
        Capture {
            step: self.capture_step(run.clone(), shown, follow.clone()),
            run,
            is_untouched: is_at_moment && !self.content.is_playground()
                || self.activity.has_stage() && session.command_count() == moment.commands.len(),
            view: shown,
            follow,
        }
    }

    /// The current step's bold words that highlight nothing. None is reported where that cannot be
    /// determined, as in a chart, or before the stage has come to rest at the step's moment.
    pub fn unmarked(&self) -> Vec<Unmarked> {
        let session = self.session();
        if session.needs_recording()
            || self.shows_sweep()
            || (self.scene()).is_some_and(|scene| scene.cover.is_some() || scene.result.is_some())
            || self.playback.is_playing()
            || !self.is_narrated()
        {
            return Vec::new();
        }
        let views: Vec<_> = (0..session.pane_count())
            .map(|pane| session.view(pane))
            .collect();
        let followed = &views[self.stage_view.followed(session)];
        let shown = session.staging().view;
        let paint = |marks: Vec<String>| {
            let mut lists = vec![DisplayList::new(); views.len() + 1];
            if shown != Shown::Mechanism {
                Stage::new(views.iter().map(|view| (view, STAGE_SIZE)), &marks)
                    .paint(&mut lists[1..]);
            }
            if shown != Shown::Result || !followed.has_results() {
                let focus = Focus {
                    marks,
                    ..session.focus()
                };
                mechanism::paint(followed, STAGE_SIZE, &focus, &mut lists[0]);
            }
            lists
        };
        let plain = paint(Vec::new());
        let is_marked = |words: &String| paint(vec![words.clone()]) != plain;
        let is_in_program = |words: &String| self.has_editor() && session.code().contains(words);
        let unmarked = |words: String| {
            let name = words.rsplit(' ').next().unwrap_or_default();
            let is_node = followed
                .cluster
                .nodes
                .iter()
                .any(|node| *node.name == *name);
            let singular = words.strip_suffix('s').map(str::to_owned);
            let node = is_node.then(|| format!("node {name}"));
            let instead = node.into_iter().chain(singular).find(is_marked);
            Unmarked { words, instead }
        };
        let marks = session.focus().marks.into_iter();
        marks
            .filter(|words| !is_in_program(words) && !is_marked(words))
            .map(unmarked)
            .collect()
    }
}

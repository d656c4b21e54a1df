//! An exercise in its lesson: the outcome of its tests, a failed test on the stage, and whether the
//! learner has solved it or viewed the solution.

use faultline_course::walkthrough::Walkthrough;
use faultline_course::{Run, Session, Step};
use yew::prelude::*;

use super::LessonPage;
use super::update::refusal;
use crate::app::dom;
use crate::app::el::{El, el};
use crate::app::progress::Standing;
use crate::workspace::intent::Tested;
use crate::workspace::player::Player;

impl LessonPage {
    pub(super) fn take_tests(&mut self, ctx: &Context<Self>, player: &Player, tested: Tested) {
        if tested.step != player.read(Session::step_index) {
            return;
        }
        player.quietly(|session| self.walk.tested(session, tested.passed.clone()));
        if tested.passed.is_some() {
            self.keep_progress(ctx, player);
        }
        if !tested.summary.is_empty() {
            self.said = tested.summary.clone();
        }
        self.tested = tested;
    }

    /// What the current exercise's tests have come to; none before they have run.
    pub(super) fn test_summary(&self, session: &Session) -> Option<AttrValue> {
        let Tested { step, summary, .. } = &self.tested;
        (*step == session.step_index() && !summary.is_empty()).then(|| summary.clone())
    }

    /// Whether the step describes one of the lesson's programs, but the stage runs the learner's.
    pub(super) fn has_replaced_example(&self, player: &Player) -> bool {
        let (lesson, index) = (self.lesson.0, player.read(Session::step_index));
        let mut example = lesson.opening.code.as_str();
        for step in lesson.steps.iter().take(index) {
            if step.by_code {
                example = "";
            } else if !step.action.code.is_empty() {
                example = &step.action.code;
            }
        }
        // A step that is playing may have loaded the next example.
        !example.is_empty()
            && !self.is_story()
            && !self.walk.is_playing()
            && player.read(|session| session.code() != example)
    }

    /// Whether the step expects the solution to an earlier exercise, but the stage runs a program
    /// from before it, or an attempt while it is still unsolved.
    pub(super) fn lacks_solution(&self, player: &Player) -> bool {
        let (lesson, index) = (self.lesson.0, player.read(Session::step_index));
        let steps = lesson.steps.get(..=index).unwrap_or_default();
        let exercise = steps.iter().rposition(|step| step.by_code);
        let Some(exercise) = exercise.filter(|exercise| *exercise < index) else {
            return false;
        };
        player.read(|session| {
            let (code, task) = (session.code(), &steps[exercise]);
            let loads = |steps: &[Step]| {
                !code.is_empty() && steps.iter().any(|step| step.action.code == code)
            };
            let is_older = code == lesson.opening.code || loads(&steps[..exercise]);
            let is_solved = session.is_done(&task.id) || code == lesson.solution(Some(task));
            (is_older || !is_solved) && !loads(&steps[exercise + 1..])
        })
    }

    pub(super) fn leave_exercise(&mut self, ctx: &Context<Self>, player: &Player) {
        player.pause();
        self.leave_the_stage(player);
        self.close_text();
        self.refused = refusal(player.change(|session| self.walk.leave_exercise(session)));
        self.begin_step(ctx, player);
        self.focus_soon("main");
    }

    /// Notes that the learner was shown a program, which may be the solution to exercises.
    pub(super) fn saw_program(&self, ctx: &Context<Self>, code: &str) {
        let (lesson, site) = (self.lesson.0, &ctx.props().site);
        let mut progress = site.progress.of(&lesson.slug);
        let known = progress.viewed.len();
        for step in lesson.steps.iter().filter(|step| step.by_code) {
            if lesson.solution(Some(step)).trim() == code.trim() {
                progress.view_solution(&step.id);
            }
        }
        if self.keeps_progress() && progress.viewed.len() > known {
            site.on_progress.emit((&lesson.slug, progress));
        }
    }

    /// Says whether an exercise has been solved, or its solution viewed.
    pub(super) fn standing(&self, ctx: &Context<Self>, step: usize) -> Option<El> {
        let step = Some(&self.lesson.0.steps[step]).filter(|step| step.by_code)?;
        let progress = ctx.props().site.progress.of(&self.lesson.0.slug);
        let (class, words) = match progress.standing(&step.id) {
            Standing::Open => return None,
            Standing::Viewed => ("standing", "Solution viewed"),
            Standing::Solved => ("standing solved", "\u{2713} Solved"),
        };
        Some(el("span").class(class).id("standing").text(words))
    }

    pub(super) fn show_counterexample(&mut self, player: &Player, run: &Run, heading: String) {
        player.pause();
        self.leave_the_stage(player);
        self.close_text();
        self.walk.stop();
        self.refused = refusal(player.change(|session| session.go_to(run)));
        if self.refused.is_some() {
            return;
        }
        self.linked_test = None;
        self.name_counterexample(player, heading);
        dom::show_soon(".lesson > .event");
        // Presenter mode has no Play button, and Space would press the focused one instead.
        if self.walk.presenting {
            self.focus_soon("main");
        }
    }

    /// Presents the run on the stage as a failed test.
    pub(super) fn name_counterexample(&mut self, player: &Player, heading: String) {
        self.stage_view.begin_step();
        // The step's own choice of cluster or results shows its failures best.
        self.stage_view.is_live = false;
        self.said = format!("The stage shows a failed test. {heading}.").into();
        self.counterexample = Some((player.read(timeless), heading.into()));
    }

    /// The heading of the failed test that is on the stage, if one is.
    pub(super) fn counterexample(&self, player: &Player) -> Option<AttrValue> {
        let (run, heading) = self.counterexample.as_ref()?;
        (player.read(timeless) == *run).then(|| heading.clone())
    }

    /// Whether the run on the stage is the one that the step's text describes.
    pub(super) fn is_narrated(&self, player: &Player) -> bool {
        self.is_playground() || !self.ask(player, Walkthrough::is_changed)
    }
}

/// The run, wherever its cursor is.
fn timeless(session: &Session) -> Run {
    Run {
        at: 0,
        ..session.edits()
    }
}

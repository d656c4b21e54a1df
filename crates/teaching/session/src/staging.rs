//! The current step's stage directions: views, highlights and comparisons.

use std::ops::Range;

use faultline_lesson::goals::Goal;
use faultline_lesson::staging::Staging;
use faultline_sim::Time;
use faultline_view::View;
use faultline_view::arrangement::Shown;
use faultline_view::mechanism::{CONTROLS, FAULT_BUTTONS, Focus};

use crate::Session;

/// The most events that compared steps may take together, because the page waits for them.
const MAX_COMPARED_EVENTS: u64 = 300_000;
/// The most steps on either side with which a step is compared. The limit is needed because a story
/// may have many similar steps.
const MAX_COMPARED_STEPS: usize = 2;

impl Session {
    /// The stage directions of the current step; the defaults without a lesson.
    pub fn staging(&self) -> Staging {
        let step = self.current_step();
        step.map(|step| step.staging.clone()).unwrap_or_default()
    }

    /// The pane whose mechanism the current step follows.
    pub fn followed_pane(&self) -> usize {
        self.pane_followed_at(self.step_index())
    }

    /// The pane to watch while the current step plays. After a button, this is the pane that the
    /// next step follows. After an answer, it is the pane in which the question was asked.
    pub fn playing_pane(&self) -> usize {
        let index = self.step_index();
        let looks_ahead = self.steps().get(index..index + 2).is_some_and(|pair| {
            pair[0].options.is_empty() && pair[1].staging.view != Shown::Result
        });
        self.pane_followed_at(index + usize::from(looks_ahead))
    }

    fn pane_followed_at(&self, step: usize) -> usize {
        let follow = self.steps().get(step).map(|step| &*step.staging.follow);
        let named = (0..self.pane_count()).find(|pane| Some(self.pane_id(*pane)) == follow);
        named.unwrap_or(self.pane_count() - 1)
    }

    /// The range of consecutive steps around `step` that show the results of the same seed and
    /// commands under different settings. Empty if `step` is not part of such a comparison.
    pub fn compared_steps(&self, step: usize) -> Range<usize> {
        let is_compared_with_next = |index: usize| {
            let lesson = self.lesson()?;
            let pair = self.steps().get(index..index + 2)?;
            // Compared steps share their charts' scales. A step that asks a question is not
            // compared with the next, because the scale would hint at the answer.
            // A story's scenes keep the scales with which they were captured.
            let shows_results = pair[0].options.is_empty()
                && pair[0].scene.is_none()
                && pair
                    .iter()
                    .all(|step| step.staging.view != Shown::Mechanism);
            let [before, after] =
                shows_results.then(|| [index, index + 1].map(|index| lesson.moment(index)))?;
            let differs = before.params != after.params || before.panes != after.panes;
            let is_same_test = before.seed == after.seed && before.commands == after.commands;
            // A run with a program cannot be simulated without the engine.
            let is_native = before.code.is_empty() && after.code.is_empty();
            (differs && is_same_test && is_native).then_some(())
        };
        let is_linked = |index: &usize| is_compared_with_next(*index).is_some();
        let earlier = (0..step)
            .rev()
            .take(MAX_COMPARED_STEPS)
            .take_while(is_linked)
            .count();
        let later = (step..step + MAX_COMPARED_STEPS)
            .take_while(is_linked)
            .count();
        if earlier + later == 0 {
            return 0..0;
        }
        step - earlier..step + later + 1
    }

    /// The views of every pane at these steps' moments, apart from those that take long to reach.
    pub fn results_of(&self, steps: Range<usize>) -> Vec<View> {
        let mut views = Vec::new();
        let mut budget = MAX_COMPARED_EVENTS;
        for run in steps.filter_map(|step| Some(self.lesson()?.moment(step))) {
            let built = self.setup.build(&run, &run.commands, 1);
            for mut pane in built.map(|(panes, _)| panes).unwrap_or_default() {
                let lab = &mut pane.lab;
                let at = Time::from_nanos(run.at);
                if lab.is_heavy() {
                    return views;
                }
                let progress = lab.seek(at, budget);
                budget = budget.saturating_sub(progress.events);
                views.extend(progress.reached.then(|| lab.view()));
            }
        }
        views
    }

    /// The parts that the current step highlights, and those that later steps have yet to reveal.
    pub fn focus(&self) -> Focus {
        let steps = self.lesson().map_or(&[][..], |lesson| &lesson.steps);
        let later = steps.iter().skip(self.step_index() + 1);
        let mut hidden: Vec<_> = later.flat_map(|step| step.staging.reveal.clone()).collect();
        let step = self.current_step();
        if let Some(scene) = step.and_then(|step| step.scene.as_ref()) {
            hidden.clone_from(&scene.hidden);
        }
        if step.is_some_and(|step| !step.options.is_empty()) {
            hidden.push(FAULT_BUTTONS.to_owned());
        }
        Focus {
            marks: step.map(|step| step.marks()).unwrap_or_default(),
            hidden,
            hint: "",
        }
    }

    /// Like [`Session::focus`], during a goal, which hides more.
    pub fn focus_during(&self, goal: &Goal) -> Focus {
        let mut focus = if goal.is_challenge() {
            Focus::default()
        } else {
            self.focus()
        };
        focus.hidden.retain(|part| part != FAULT_BUTTONS);
        focus.hidden.extend(goal.hide.iter().cloned());
        focus.hidden.push(CONTROLS.to_owned());
        focus
    }
}

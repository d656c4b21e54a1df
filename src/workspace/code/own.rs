//! Opens each exercise on the program that the learner wrote there.

use faultline_saved_work::exercises::Exercises;
use yew::prelude::*;

use super::{Code, Msg};
use crate::app::storage::{self, Local};

pub(super) fn exercises(ctx: &Context<Code>) -> Exercises<'_> {
    Exercises {
        store: &Local,
        slug: &ctx.props().lesson.0.slug,
    }
}

impl Code {
    /// On arriving at an exercise, or when a backup has been restored, replaces a text that the
    /// lesson supplied. A class is shown the lesson's text, and not the presenter's answer.
    pub(super) fn open_own_program(&mut self, ctx: &Context<Self>) {
        let Some(step) = self.exercise(ctx) else {
            return;
        };
        let has_arrived = std::mem::take(&mut self.has_arrived);
        if ctx.props().workspace.presenting {
            return;
        }
        let is_restored = self.code_state.take_restored(&self.file.key());
        if !(has_arrived || is_restored) || !self.file.is_given(&self.text) {
            return;
        }
        let exercises = exercises(ctx);
        // A program that is not tied to an exercise counts only if it is from an earlier visit.
        // Otherwise it is an experiment with the example of an earlier step.
        let untied = || {
            let latest = self.file.latest_text();
            let is_earlier = is_restored || latest == self.latest_at_opening;
            (is_earlier && !exercises.has_programs()).then_some(latest)
        };
        let own = exercises.program(step).or_else(untied);
        if let Some(own) = own.filter(|own| !own.is_empty() && *own != self.text) {
            ctx.link()
                .send_message_batch(vec![Msg::Design(own), Msg::Resumed]);
        }
    }

    /// Ties the text to the current exercise, once it has become the learner's latest program.
    pub(super) fn keep_own_program(&self, ctx: &Context<Self>) {
        if let Some(step) = self.exercise(ctx)
            && !self.file.is_protocol
            && self.file.latest_text() == self.text
        {
            storage::report(exercises(ctx).set_program(step, &self.text));
        }
    }

    /// Whether the text has passed the current exercise's tests, on this visit or an earlier one.
    pub(super) fn has_passed(&self, ctx: &Context<Self>) -> bool {
        let step = self.exercise(ctx);
        step.is_some() && exercises(ctx).has_passed(step, &self.text)
    }
}

//! Adding steps and closing questions, and moving added steps.

use faultline_run::Run;
use faultline_view::arrangement::Shown;
use serde::{Deserialize, Serialize};

use super::Editor;
use crate::edits::field::Place;
use crate::edits::file::Entry;
use crate::edits::moment::Moment;

/// A snapshot of the stage.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Capture {
    /// The run with its cursor, and the step that the page is at.
    pub run: Run,
    /// Whether the run and its cursor are still those that the page's step describes.
    pub is_untouched: bool,
    /// The view.
    pub view: Shown,
    /// The id of the pane whose mechanism is shown; empty if there is only one.
    pub follow: String,
    /// The same stage as a story's step; none if it shows nothing.
    pub step: Option<Entry>,
}

impl Editor {
    /// Whether there is room for another step or question.
    pub fn can_add(&self) -> bool {
        self.edits.can_add()
    }

    /// Adds a step after the open one. It shows what was captured, or else what the next step does.
    /// `entropy`, such as the time, keeps the ids of different copies apart.
    pub fn add_step(&mut self, capture: Option<&Capture>, entropy: u64) {
        if self.edits.has_scenes() {
            return self.add_scene(capture.and_then(|capture| capture.step.clone()), entropy);
        }
        if !self.can_add() {
            return;
        }
        let lesson = &self.original.lesson;
        let mut steps = self.steps();
        let open = steps.iter().position(|place| *place == self.selected);
        let mut index = open.map_or(steps.len(), |index| index + 1);
        let before = |index: usize| {
            steps[..index]
                .last()
                .and_then(Place::id)
                .unwrap_or_default()
        };
        let is_exercise = |id| lesson.step(id).is_some_and(|step| step.by_code);
        // The outcome of a question or a task has to come next, or it would not be seen.
        let needs_outcome_next = |id| {
            let asks = self
                .edited
                .lesson
                .step(id)
                .is_some_and(|step| !step.options.is_empty());
            lesson.step(id).is_some() && (asks || is_exercise(id) || lesson.goal(id).is_some())
        };
        let capture =
            capture.filter(|capture| !(capture.is_untouched && needs_outcome_next(before(index))));
        while index < steps.len() && capture.is_some() && is_exercise(before(index)) {
            index += 1;
        }
        let place = Place::Step(self.edits.new_id(entropy));
        steps.insert(index, place.clone());
        let mut edits = self.edits.clone();
        edits.entry_mut(&place).added = true;
        self.arrange(&mut edits.steps, &steps);
        if let Some(capture) = capture {
            self.store_capture(edits.entry_mut(&place), capture);
        }
        self.replace(edits);
        self.selected = place;
    }

    /// Makes the open step, if it was added, show what was captured.
    pub fn recapture(&mut self, capture: &Capture) {
        if self.is_added() {
            let mut edits = self.edits.clone();
            self.store_capture(edits.entry_mut(&self.selected), capture);
            self.replace(edits);
        }
    }

    fn store_capture(&self, entry: &mut Entry, capture: &Capture) {
        if self.edits.has_scenes() {
            return capture.step.iter().for_each(|step| entry.restage(step));
        }
        let run = capture.run.with_fewest_params(self.original.system);
        entry.run = Some(Moment::of(&run, &self.default_program(entry)));
        entry.view = Some(capture.view);
        entry.follow = Some(capture.follow.clone()).filter(|id| !id.is_empty());
    }

    /// The program that an added step runs unless it has one of its own.
    fn default_program(&self, entry: &Entry) -> String {
        let slot = self.original.slot_after(entry.after.as_deref());
        self.original.lesson.moment(slot.saturating_sub(1)).code
    }

    /// Whether the open step was added, and could come one earlier or later.
    pub fn can_move(&self, is_earlier: bool) -> bool {
        let steps = self.steps();
        let end = if is_earlier {
            steps.first()
        } else {
            steps.last()
        };
        self.is_added() && steps.contains(&self.selected) && end != Some(&self.selected)
    }

    /// Moves the open step, if it was added, one place earlier or later.
    pub fn move_step(&mut self, is_earlier: bool) {
        let mut steps = self.steps();
        let index = steps.iter().position(|place| *place == self.selected);
        let Some(index) = index.filter(|_| self.can_move(is_earlier)) else {
            return;
        };
        steps.swap(index, if is_earlier { index - 1 } else { index + 1 });
        let mut edits = self.edits.clone();
        let old_default = self.default_program(edits.entry_mut(&self.selected));
        self.arrange(&mut edits.steps, &steps);
        // A step stores its program only if it differs from the lesson's at that position. The
        // lesson may run another program at the new position, so compare them again.
        let entry = edits.entry_mut(&self.selected);
        let new_default = self.default_program(entry);
        if let Some(moment) = &mut entry.run {
            let program = moment.program.take().unwrap_or(old_default);
            moment.program = (program != new_default).then_some(program);
        }
        self.replace(edits);
    }

    /// Puts the entries in the order of these steps, and says what each added one follows.
    fn arrange(&self, entries: &mut [Entry], steps: &[Place]) {
        let index = |entry: &Entry| steps.iter().position(|place| place.id() == Some(&entry.id));
        entries.sort_by_key(|entry| index(entry).unwrap_or(usize::MAX));
        for entry in entries.iter_mut().filter(|entry| entry.added) {
            let before = &steps[..index(entry).unwrap_or_default()];
            let original_step = before.iter().rfind(|place| self.original.has(place));
            entry.after = original_step.and_then(Place::id).map(str::to_owned);
        }
    }

    /// Adds a closing question with three blank options.
    pub fn add_question(&mut self, entropy: u64) {
        if !self.can_add() {
            return;
        }
        let place = Place::Question(self.edits.new_id(entropy));
        let mut edits = self.edits.clone();
        let entry = edits.entry_mut(&place);
        entry.added = true;
        entry.set_options(vec![String::new(); 3], None);
        self.replace(edits);
        self.selected = place;
    }
}

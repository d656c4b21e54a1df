//! The part of the editor's form that only a story's step has: its sentence, its view, its slider
//! and its playground.

use faultline_lesson::scene::{Cover, Scene};
use faultline_run::{Run, SavedComparison};
use faultline_session::sharing::Address;
use faultline_systems::ParamSpec;
use faultline_view::arrangement::Shown;

use super::Editor;
use crate::edits::apply::CLOSING;
use crate::edits::field::{Field, Place};
use crate::edits::file::Entry;
use crate::edits::markdown;
use crate::edits::scene::StoredScene;

impl Editor {
    /// Adds a step after the open one, or else at the end.
    pub(super) fn add_scene(&mut self, step: Option<Entry>, entropy: u64) {
        let mut edits = self.edits.clone();
        let open = (edits.steps.iter()).position(|entry| Some(&*entry.id) == self.selected.id());
        let Some(id) = step.and_then(|step| edits.append(step, entropy)) else {
            return;
        };
        if let Some(open) = open {
            edits.steps[open + 1..].rotate_right(1);
        }
        self.replace(edits);
        self.selected = Place::Step(id);
    }

    /// Gives the open step another's stage. Returns whether it keeps words that may be about its
    /// former run.
    pub fn restage(&mut self, other: &Entry) -> bool {
        let is_changed = self.entry().is_some_and(|entry| !entry.has_run_of(other));
        self.change_entry(None, |entry| entry.restage(other));
        is_changed
            && self.entry().is_some_and(|entry| {
                entry.heading != other.heading
                    || entry.narration != other.narration
                    || entry.options.is_some()
            })
    }

    /// The open step's view; none unless it is a story's step that shows a run.
    pub fn view(&self) -> Option<Shown> {
        let scene = self.scene_at(&self.selected)?;
        let view = self.entry()?.view.unwrap_or_default();
        scene.cover.is_none().then_some(view)
    }

    /// Chooses the cluster, the results or both.
    pub fn set_view(&mut self, view: Shown) {
        self.change_entry(None, |entry| entry.view = Some(view));
    }

    /// The scene of a step, as it is once any question has been answered.
    pub(super) fn scene_at(&self, place: &Place) -> Option<&Scene> {
        let Place::Step(id) = place else {
            return None;
        };
        let lesson = &self.edited.lesson;
        let answer = lesson.step(&format!("{CLOSING}{id}"));
        answer.or(lesson.step(id))?.scene.as_deref()
    }

    fn stored_scene(&self) -> Option<&StoredScene> {
        self.entry()?.scene.as_ref()
    }

    fn change_scene(&mut self, change: impl FnOnce(&mut StoredScene)) {
        self.change_entry(None, |entry| _ = entry.scene.as_mut().map(change));
    }

    /// Whether the open step asks about its earlier run, so that its preview is not its own run.
    pub fn asks_about_earlier_run(&self) -> bool {
        self.stored_scene()
            .is_some_and(|scene| scene.before.is_some())
            && !self.options().0.is_empty()
    }

    /// Whether the open step asks a question, and shows the whole run's result only afterwards.
    pub fn asks_before_result(&self) -> bool {
        self.stored_scene()
            .is_some_and(|scene| scene.until.is_some())
            && !self.options().0.is_empty()
    }

    /// Whether the open step shows the page's sentence on its result; none if there is no result.
    pub fn says_result(&self) -> Option<bool> {
        let scene = self.stored_scene()?;
        scene.can_say_result().then_some(scene.sentence)
    }

    /// Shows or hides that sentence.
    pub fn toggle_sentence(&mut self) {
        self.change_scene(|scene| scene.sentence ^= true);
    }

    /// Hides that sentence, and appends its words to the narration, where they can be changed.
    pub fn reword_sentence(&mut self, sentence: &str) {
        let narration = format!(
            "{} {}",
            self.text(Field::Narration),
            markdown::escaped(sentence)
        );
        self.change_entry(None, |entry| {
            entry.narration = Some(markdown::paragraph(narration.trim()));
            entry
                .scene
                .iter_mut()
                .for_each(|scene| scene.sentence = false);
        });
    }

    /// The settings that the open step could offer as a slider.
    pub fn settings(&self) -> Vec<&'static ParamSpec> {
        let scene = self.scene_at(&self.selected);
        let scene = scene.filter(|scene| scene.cover.is_none());
        let values = scene.and_then(|scene| scene.system.0.values(&scene.run.params).ok());
        let specs = values.iter().flat_map(|values| values.iter());
        let specs = specs.map(|(spec, _)| spec);
        specs.filter(|spec| !spec.is_design).collect()
    }

    /// The name of the setting that it offers.
    pub fn slider(&self) -> Option<&str> {
        self.stored_scene()?.slider.as_deref()
    }

    /// Offers another setting, or none.
    pub fn set_slider(&mut self, param: Option<&str>) {
        self.change_scene(|scene| scene.slider = param.map(str::to_owned));
    }

    /// The address at which a playground shows the open step's run and comparison.
    pub fn playground_address(&self) -> Option<String> {
        let scene = self.scene_at(&self.selected)?;
        let system = scene.system.0;
        let in_playground = |run: &Run| {
            let mut run = run.with_all_params(system);
            run.lesson = system.name.to_owned();
            if run.code == system.source() {
                run.code.clear();
            }
            run
        };
        match &scene.cover {
            // The file is untrusted, so its address must not lead anywhere else.
            Some(Cover::Hashes(address)) => address.starts_with("#/hash?").then(|| address.clone()),
            Some(Cover::Blank(_)) => None,
            None => {
                let result = scene.result.as_ref().map(|result| SavedComparison {
                    before: result.before.as_ref().map(in_playground),
                    ..result.clone()
                });
                let address = Address::of_run(&in_playground(&scene.run), false).ok()?;
                Some(address.comparing(result.as_ref()).to_string())
            }
        }
    }
}

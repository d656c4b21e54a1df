//! The editor's outline: one row for each part of the lesson that has a form.

use faultline_lesson::Step;
use faultline_lesson::scene::Cover;

use super::Editor;
use crate::edits::apply::CLOSING;
use crate::edits::field::{Field, Place};
use crate::edits::problem::Severity;

/// A line of the list.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The place that it opens.
    pub place: Place,
    /// A step's number as students see it; none for anything else, and for a skipped step.
    pub number: Option<usize>,
    /// Whether the next number is that of an extra step, which answers this one's question.
    pub has_answer_step: bool,
    /// Its heading, title or question.
    pub title: String,
    /// In a story, the title of the step's system.
    pub system: Option<&'static str>,
    /// Whether it has been changed or added.
    pub is_changed: bool,
    /// Whether students do not get it.
    pub is_left_out: bool,
    /// Whether it is the first step under "Go deeper".
    pub goes_deeper: bool,
    /// Whether the original no longer has it.
    pub is_orphan: bool,
    /// Whether it has an error, or has been outdated by the original.
    pub needs_attention: bool,
}

impl Editor {
    /// Every step in order, whether it is the original's, skipped or added.
    pub(super) fn steps(&self) -> Vec<Place> {
        let original_steps = &self.original.lesson.steps;
        let mut ids = Vec::new();
        for index in 0..=original_steps.len() {
            let added = self.edits.steps.iter().filter(|entry| {
                let is_new = entry.added && self.original.lesson.step(&entry.id).is_none();
                is_new && self.original.slot_after(entry.after.as_deref()) == index
            });
            ids.extend(added.map(|entry| &entry.id));
            ids.extend(original_steps.get(index).map(|step| &step.id));
        }
        ids.into_iter().cloned().map(Place::Step).collect()
    }

    /// The whole list.
    pub fn rows(&self) -> Vec<Row> {
        let original = &self.original.lesson;
        let challenges = original.goals.iter().filter(|goal| goal.is_challenge());
        let mut questions: Vec<_> = original
            .questions
            .iter()
            .map(|question| &question.id)
            .collect();
        let main = original
            .main_part
            .map_or(questions.len(), |part| part.questions);
        let added = self.edits.questions.iter().filter(|entry| entry.added);
        let added: Vec<_> = added
            .map(|entry| &entry.id)
            .filter(|id| !questions.contains(id))
            .collect();
        questions.splice(main..main, added);
        let mut places = vec![Place::About];
        places.extend(self.steps());
        places.extend(challenges.map(|goal| Place::Challenge(goal.id.clone())));
        places.extend(questions.into_iter().cloned().map(Place::Question));
        places.extend(self.edits.story.is_none().then_some(Place::Recap));
        let all = self.edits.entries().map(|(place, _)| place);
        let orphans: Vec<_> = all.filter(|place| !places.contains(place)).collect();
        let rows = places.into_iter().map(|place| self.row(place, false));
        rows.chain(orphans.into_iter().map(|place| self.row(place, true)))
            .collect()
    }

    fn row(&self, place: Place, is_orphan: bool) -> Row {
        let lesson = &self.edited.lesson;
        let id = place.id().unwrap_or_default();
        let index = lesson.steps.iter().position(|step| step.id == id);
        let index = index.filter(|_| matches!(place, Place::Step(_)));
        let entry = self.edits.entry(&place);
        let text = |field, blank: &str| {
            let text = self.text_at(&place, field);
            let blank = if is_orphan { id } else { blank };
            if text.trim().is_empty() {
                blank.to_owned()
            } else {
                text
            }
        };
        let is_exercise = (self.original.lesson.step(id)).is_some_and(|step| step.by_code);
        let title = match place {
            Place::About => "Title and introduction".to_owned(),
            Place::Step(_) if is_exercise => format!("Exercise: {}", text(Field::Heading, "")),
            Place::Step(_) => text(Field::Heading, "New step"),
            Place::Challenge(_) => text(Field::Title, "Challenge"),
            Place::Question(_) => text(Field::Ask, "New question"),
            Place::Recap => "Recap".to_owned(),
        };
        let mut problems = self.edited.problems.iter();
        Row {
            number: index.map(|index| index + 1),
            has_answer_step: index.is_some() && lesson.step(&format!("{CLOSING}{id}")).is_some(),
            title,
            system: self.scene_at(&place).and_then(|scene| match scene.cover {
                Some(Cover::Hashes(_)) => Some("Hash playground"),
                Some(Cover::Blank(_)) => None,
                None => Some(scene.system.0.title),
            }),
            is_changed: entry.is_some() && !self.edits.has_scenes(),
            is_left_out: index.is_none() && entry.is_some_and(|entry| entry.skip),
            goes_deeper: index.is_some() && index == lesson.main_part.map(|part| part.steps),
            is_orphan,
            needs_attention: problems
                .any(|problem| problem.place == place && problem.severity != Severity::Warning),
            place,
        }
    }

    /// The step that a preview shows for the open form, which for a skipped step is the next one.
    pub fn previewed_step(&self) -> &Step {
        let edited_steps = &self.edited.lesson.steps;
        let is_step = matches!(self.selected, Place::Step(_));
        let steps = self.steps().into_iter();
        let mut from_selected = steps.skip_while(|place| is_step && *place != self.selected);
        let next = from_selected.find_map(|place| self.edited.lesson.step(place.id()?));
        next.unwrap_or(&edited_steps[edited_steps.len() - 1])
    }

    /// The step at which a presentation resumes, with its number; none if it is the first. The
    /// closing questions, challenges and recap are reached from the end of the main part.
    pub fn resumed_step(&self) -> Option<(usize, &Step)> {
        let lesson = &self.edited.lesson;
        let steps = &lesson.steps;
        let number = match self.selected {
            Place::About => 1,
            Place::Step(_) => {
                let id = &self.previewed_step().id;
                1 + steps.iter().position(|step| step.id == *id)?
            }
            _ => lesson.main_steps(),
        };
        (number > 1).then(|| (number, &steps[number - 1]))
    }

    /// Opens the form of the step or challenge that a preview has been taken to.
    pub fn follow(&mut self, id: &str) {
        if !id.starts_with(CLOSING) {
            self.select(Place::Challenge(id.to_owned()));
            self.select(Place::Step(id.to_owned()));
        }
    }

    /// The bold phrases in the original narration of the open form's step. The stage highlights
    /// these, and they are known to match something on it.
    pub fn original_marks(&self) -> Vec<String> {
        let step = self
            .selected
            .id()
            .and_then(|id| self.original.lesson.step(id));
        step.map(Step::marks).unwrap_or_default()
    }
}

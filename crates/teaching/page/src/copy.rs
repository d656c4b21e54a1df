//! An edited copy of a lesson, as the page opens it. The published site loads this on demand.

use faultline_lesson::Lesson;
use faultline_lesson::outline::LessonOutline;
use faultline_saved_work::edits::{Edits, Original, outline_of};

/// An edited copy, in the same form as any other lesson that the page opens.
#[derive(Clone)]
pub struct LessonCopy {
    /// The lesson with the link's edits.
    pub lesson: Lesson,
}

/// Pairs each step that the copy skips with the kept step before it. Both are marked done together,
/// so that finishing the copy finishes the lesson. Exercises are left out, since only solving one
/// completes it.
fn skipped(original: &Lesson, copy: &Lesson) -> Vec<(String, String)> {
    let mut skipped = Vec::new();
    let mut before = &copy.steps[0].id;
    for step in &original.steps {
        if copy.steps.iter().any(|kept| kept.id == step.id) {
            before = &step.id;
        } else if !step.by_code {
            skipped.push((step.id.clone(), before.clone()));
        }
    }
    skipped
}

impl LessonCopy {
    /// Builds a copy by applying `edits` to the original. `code` is the encoded form of the edits
    /// in the link.
    pub fn new(original: &Original, edits: &Edits, code: &str) -> Self {
        let edited = original.apply(edits);
        let is_story = edits.story.is_some();
        let mut lesson = edited.annotated_lesson();
        lesson.story = is_story.then(|| code.to_owned());
        let annotations = lesson.annotations.get_or_insert_default();
        annotations.copy = (!is_story).then(|| code.to_owned());
        annotations.skipped = skipped(original.lesson(), &edited.lesson);
        Self { lesson }
    }

    /// The original's outline, with this copy's goals and questions.
    pub fn outline(&self, original: &LessonOutline) -> LessonOutline {
        let mut outline = original.clone();
        outline.goals = self.lesson.goals.iter().map(outline_of).collect();
        outline.questions = self
            .lesson
            .questions
            .iter()
            .map(|question| question.id.clone())
            .collect();
        outline
    }

    /// Whether an open page can change from another copy to this one without starting over.
    pub fn differs_only_in_words(&self, other: &Self) -> bool {
        let skeleton = |copy: &Self| {
            let steps = copy.lesson.steps.iter().map(|step| {
                let mut action = step.action.clone();
                action.label.clear();
                (
                    step.id.clone(),
                    action,
                    step.staging.clone(),
                    step.scene.clone(),
                )
            });
            (steps.collect::<Vec<_>>(), copy.lesson.opening.clone())
        };
        self.lesson.goals == other.lesson.goals
            && self.lesson.incident == other.lesson.incident
            && self.lesson.suites == other.lesson.suites
            && skeleton(self) == skeleton(other)
    }
}

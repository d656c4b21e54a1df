//! Where the optional "Go deeper" part of a lesson begins.

use faultline_curriculum::Lesson;
use faultline_curriculum::roadmap::MainPart;
use faultline_parser::folder::QUESTIONS;
use faultline_parser::manifest::Manifest;
use faultline_parser::{Diagnostics, Files};

use crate::draft::Draft;
use crate::questions;

/// The id of the first optional step of a lesson that was compiled from these files.
pub fn deeper_step_of(files: &Files, lesson: &Lesson) -> Option<String> {
    let text = files.get(&format!("{}/lesson.toml", lesson.slug));
    // A story shares the slug of its base lesson but has its own steps, so the lesson's file does
    // not apply.
    let text = text.filter(|_| lesson.story.is_none())?;
    let manifest: Manifest = toml::from_str(text).ok()?;
    let steps = manifest.steps.into_inner().into_iter();
    // An instructor's edits can skip steps, so take the first optional step that remains. If it is
    // now the lesson's first step, no main part is left, so nothing counts as optional.
    let index = |id: &String| lesson.steps.iter().position(|step| step.id == *id);
    let optional = steps.skip_while(|step| !step.deeper);
    let first = optional
        .map(|step| step.id.into_inner())
        .find(|id| index(id).is_some());
    first.filter(|id| index(id) > Some(0))
}

/// The number of steps and closing questions that precede the optional part.
pub(crate) fn main_part(files: &Files, lesson: &Lesson) -> Option<MainPart> {
    let first = deeper_step_of(files, lesson)?;
    Some(MainPart {
        steps: lesson.steps.iter().position(|step| step.id == first)?,
        questions: questions::edited(files, lesson).1,
    })
}

/// Checks that the lesson's goals and closing questions agree with its optional part.
pub(crate) fn check(files: &Files, draft: &Draft, diagnostics: &mut Diagnostics) {
    let steps = draft.manifest.steps.get_ref();
    if let Some(first) = steps.iter().position(|step| step.deeper) {
        if let Some(closing) = steps[..first].last()
            && draft
                .goals
                .iter()
                .any(|goal| goal.id == *closing.id.get_ref())
        {
            let message = "the step before deeper leads to the recap, so it cannot be a goal";
            diagnostics.add(&draft.toml, closing.id.span(), message);
        }
    } else if questions::counts(files, &draft.lesson).1 > 0 {
        let path = format!("{}/{QUESTIONS}", draft.lesson.slug);
        diagnostics.add_file(
            &path,
            "a question has deeper, but no step in lesson.toml does",
        );
    }
}

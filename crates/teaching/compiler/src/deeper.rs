//! Checks a lesson's optional "Go deeper" part.

use faultline_lesson::parser::Diagnostics;
use faultline_lesson::parser::folder::QUESTIONS;

use crate::draft::Draft;

/// Checks that the lesson's goals and closing questions agree with its optional part.
pub(crate) fn check(draft: &Draft, diagnostics: &mut Diagnostics) {
    let steps = draft.manifest.steps.get_ref();
    if let Some(first) = steps.iter().position(|step| step.deeper) {
        if let Some(closing) = steps[..first].last()
            && draft.lesson.goal(closing.id.get_ref()).is_some()
        {
            let message = "the step before deeper leads to the recap, so it cannot be a goal";
            diagnostics.add(&draft.toml, closing.id.span(), message);
        }
    } else if draft.has_deeper_questions {
        let path = format!("{}/{QUESTIONS}", draft.lesson.slug);
        diagnostics.add_file(
            &path,
            "a question has deeper, but no step in lesson.toml does",
        );
    }
}

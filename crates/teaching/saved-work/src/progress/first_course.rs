//! Progress saved by release 4f50318, whose lessons had other steps.
//!
//! The stored text has no version. A lesson's progress is recognised as old by a step that only
//! the old lesson had; each of the 14 had such a step.

use faultline_lesson::Lesson;
use faultline_run::format::v0::STEPS;

use super::LessonProgress;

/// Translates old progress, and leaves any other as it is.
pub fn migrate(progress: &mut LessonProgress, lesson: &Lesson) {
    let Some((_, steps)) = STEPS.iter().find(|(slug, _)| *slug == lesson.slug) else {
        return;
    };
    let steps = || steps.split(' ').filter_map(|pair| pair.split_once(':'));
    let exists = |id: &str| lesson.steps.iter().any(|step| step.id == id);
    let is_finished = steps().all(|(old, _)| progress.is_done(old));
    if !steps().any(|(old, _)| progress.is_done(old) && !exists(old)) {
        return;
    }
    let is_done = |id: &str| {
        // The old and the current lesson may use one id for different steps, so take an id at face
        // value only if the old lesson did not have it. Translate the others with `STEPS`.
        let is_new = steps().all(|(old, _)| old != id);
        is_finished
            || is_new && progress.is_done(id)
            || steps().any(|(old, new)| new == id && progress.is_done(old))
    };
    let ids = lesson.steps.iter().map(|step| &step.id);
    progress.done = ids.filter(|id| is_done(id)).cloned().collect();
    // The old predictions answered different questions, so keep them under ids that no current step
    // has.
    for (step, _) in &mut progress.guesses {
        if steps().any(|(old, _)| old == step) {
            step.insert_str(0, "4f50318-");
        }
    }
}

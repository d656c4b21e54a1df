//! Where the optional "Go deeper" part of a lesson begins.

use faultline_curriculum::Lesson;
use faultline_parser::Files;
use faultline_parser::manifest::Manifest;

/// The id of the first optional step of a lesson that was compiled from these files.
pub fn deeper_step_of(files: &Files, lesson: &Lesson) -> Option<String> {
    let text = files.get(&format!("{}/lesson.toml", lesson.slug));
    // A story has the slug of the lesson on which it is told, but steps of its own.
    let text = text.filter(|_| lesson.story.is_none())?;
    let manifest: Manifest = toml::from_str(text).ok()?;
    let mut steps = manifest.steps.into_inner().into_iter();
    Some(steps.find(|step| step.deeper)?.id.into_inner())
}

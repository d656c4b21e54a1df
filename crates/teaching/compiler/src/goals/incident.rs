//! Reads `incident.toml`, which makes a lesson an incident.

mod file;
mod proof;
mod reader;
mod response;
mod values;

pub(super) use proof::prove;
pub(super) use response::adapt;

use faultline_lesson::incident::Incident;
use faultline_lesson::parser::folder::INCIDENT;
use faultline_lesson::parser::{Diagnostics, Files, Source};
use faultline_lesson::{Lesson, Link};

use super::links::{check_lessons, link_to};
use crate::Selection;
use file::File;

/// The incident of a lesson that was compiled from these files, if it is one.
pub fn incident_of(files: &Files, lesson: &Lesson) -> Option<Incident> {
    let (_, file) = parse(files, &lesson.slug, &mut Diagnostics::default())?;
    let Some(edits) = crate::edits_of(files, lesson) else {
        return reader::read(files, &file, lesson).ok();
    };
    // The file describes all three of the incident's goals, but the edits may have skipped some.
    // Read it against the lesson's original steps, and apply the edits afterwards.
    let unedited = lesson.annotations.as_ref()?.original.as_deref()?;
    let mut incident = reader::read(files, &file, unedited).ok()?;
    edits.reword_incident(unedited, &lesson.goals, &mut incident);
    Some(incident)
}

/// The incidents whose post-mortems link to a lesson.
pub fn incidents_about(files: &Files, slug: &str) -> Vec<Link> {
    let is_about = |incident: &&str| {
        parse(files, incident, &mut Diagnostics::default()).is_some_and(|(_, file)| {
            file.post_mortem
                .lessons
                .iter()
                .any(|lesson| lesson.get_ref() == slug)
        })
    };
    files
        .keys()
        .filter_map(|path| path.strip_suffix(INCIDENT)?.strip_suffix('/'))
        .filter(is_about)
        .filter_map(|incident| link_to(files, incident))
        .collect()
}

fn parse<'a>(
    files: &'a Files,
    slug: &str,
    diagnostics: &mut Diagnostics,
) -> Option<(Source<'a>, File)> {
    let (path, text) = files.get_key_value(&format!("{slug}/{INCIDENT}"))?;
    let source = Source { path, text };
    let file = toml::from_str(text).map_err(|error| diagnostics.add_toml_error(&source, &error));
    Some((source, file.ok()?))
}

/// If the lesson is an incident, the id of the step in which the cause is named. Reports what is
/// wrong with the file, without playing anything.
pub(crate) fn diagnosis_step(
    selection: &Selection,
    lesson: &Lesson,
    diagnostics: &mut Diagnostics,
) -> Option<String> {
    let files = selection.files();
    let (source, file) = parse(files, &lesson.slug, diagnostics)?;
    let mut diagnosis = None;
    // Skip this if the lesson already has errors. An invalid goal is left out of it, so it
    // would be reported a second time as missing.
    if !diagnostics.any_in(&lesson.slug) {
        match reader::read(files, &file, lesson) {
            Ok(incident) => diagnosis = Some(incident.diagnosis),
            Err((span, message)) => diagnostics.add(&source, span, message),
        }
    }
    check_lessons(selection, &file.post_mortem.lessons, &source, diagnostics);
    diagnosis
}

//! Reads `incident.toml`, which makes a lesson an incident.

mod file;
mod proof;
mod reader;
mod response;
mod values;

pub(super) use proof::prove;
pub(super) use response::adapt;

use std::sync::Arc;

use faultline_lesson::parser::folder::INCIDENT;
use faultline_lesson::parser::{Diagnostics, Files, Source};
use faultline_lesson::{Lesson, Link};

use super::links::{check_lessons, link_to};
use crate::Selection;
use file::File;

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

/// Reads a lesson's incident into it, if it is one. Reports what is wrong with the file, without
/// playing anything.
pub(crate) fn add_to(selection: &Selection, lesson: &mut Lesson, diagnostics: &mut Diagnostics) {
    let files = selection.files();
    let Some((source, file)) = parse(files, &lesson.slug, diagnostics) else {
        return;
    };
    // Skip this if the lesson already has errors. An invalid goal is left out of the lesson, so it
    // would be reported a second time as missing.
    if !diagnostics.any_in(&lesson.slug) {
        match reader::read(files, &file, lesson) {
            Ok(incident) => {
                lesson.diagnosis = Some(incident.diagnosis.clone());
                lesson.incident = Some(Arc::new(incident));
            }
            Err((span, message)) => diagnostics.add(&source, span, message),
        }
    }
    check_lessons(selection, &file.post_mortem.lessons, &source, diagnostics);
}

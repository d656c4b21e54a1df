//! Reads `incident.toml`, which makes a lesson an incident.

mod file;
mod proof;
mod reader;
mod response;
mod values;

pub(super) use proof::prove;
pub(super) use response::adapt;

use faultline_curriculum::{Lesson, Link};
use faultline_incidents::Incident;
use faultline_parser::folder::{self, INCIDENT};
use faultline_parser::{Diagnostics, Files, Source, manifest, prose};

use super::goals_of;
use super::links::{check_lessons, link_to};
use crate::Selection;
use crate::designs::Designs;
use file::File;

/// The incident of a lesson that was compiled from these files, if it is one.
pub fn incident_of(files: &Files, lesson: &Lesson) -> Option<Incident> {
    let (_, file) = parse(files, &lesson.slug, &mut Diagnostics::default())?;
    let goals = goals_of(files, lesson);
    let Some(edits) = crate::edits_of(files, lesson) else {
        return reader::read(files, &file, lesson, &goals).ok();
    };
    // The file describes all three of the incident's goals, but the edits may have skipped some.
    // Read it against the lesson's original steps, and apply the edits afterwards.
    let unedited = with_written_steps(files, lesson)?;
    let acts = super::read(files, &unedited, &mut Diagnostics::default());
    let acts: Vec<_> = acts.into_iter().map(|(goal, _)| goal).collect();
    let mut incident = reader::read(files, &file, &unedited, &acts).ok()?;
    edits.reword_incident(&unedited, &goals, &mut incident);
    Some(incident)
}

/// A copy of an edited lesson, with the opening run, duration and steps restored to those in its
/// folder.
fn with_written_steps(files: &Files, lesson: &Lesson) -> Option<Lesson> {
    let ignored = &mut Diagnostics::default();
    let folders = folder::sort_out(files, ignored);
    let folder = folders.iter().find(|folder| folder.slug == lesson.slug)?;
    let mut manifest = manifest::read(&folder.toml, ignored)?;
    let slug = folder.slug;
    Designs { files, slug }.install(&mut manifest, &folder.toml, ignored);
    let prose = prose::read(&folder.md, &Default::default(), ignored);
    let mut unedited = folder::assemble(folder, &manifest, prose);
    unedited.opening.code.clone_from(&lesson.opening.code);
    if unedited.duration.is_empty() {
        unedited.duration = faultline_systems::find(&unedited.opening.system)?
            .duration
            .to_string();
    }
    Some(Lesson {
        opening: unedited.opening,
        duration: unedited.duration,
        steps: unedited.steps,
        ..lesson.clone()
    })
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

/// Reports what is wrong with the file, without playing anything.
pub(crate) fn check(selection: &Selection, lesson: &Lesson, diagnostics: &mut Diagnostics) {
    let files = selection.files();
    let Some((source, file)) = parse(files, &lesson.slug, diagnostics) else {
        return;
    };
    // Skip this if the lesson already has errors. An invalid goal is left out of `goals_of`, so it
    // would be reported a second time as missing.
    if !diagnostics.any_in(&lesson.slug)
        && let Err((span, message)) = reader::read(files, &file, lesson, &goals_of(files, lesson))
    {
        diagnostics.add(&source, span, message);
    }
    check_lessons(selection, &file.post_mortem.lessons, &source, diagnostics);
}

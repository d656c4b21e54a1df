//! The order of study: what tracks list, and what lessons require.

use std::collections::BTreeSet;

use faultline_lesson::parser::folder::{COURSE_FILE, Folder};
use faultline_lesson::parser::{Diagnostics, Files, Source};
use faultline_lesson::{Course, Lesson, Track};

use crate::Selection;
use crate::draft::Draft;

/// Checks that no two of the folder's own lessons in one track have the same number, since numbers
/// determine their order. A clash across tracks is allowed, and so is one with a built-in lesson,
/// so that a new built-in lesson cannot break somebody's course.
pub(crate) fn check_numbers(
    folders: &[Folder],
    selection: &Selection,
    diagnostics: &mut Diagnostics,
) {
    let mut earlier: Vec<&Folder> = Vec::new();
    let track = |folder: &Folder| selection.setting(folder.slug, "track");
    for folder in folders
        .iter()
        .filter(|folder| !selection.is_included(folder.slug))
    {
        let clash = earlier.iter().find(|other| {
            other.number == folder.number
                && track(other).zip(track(folder)).is_none_or(|(a, b)| a == b)
        });
        if let Some(other) = clash {
            let message = format!("the number {} is taken by {}", folder.number, other.slug);
            diagnostics.add_file(folder.toml.path, message);
        }
        earlier.push(folder);
    }
}

/// Checks that tracks list each lesson at most once, and only lessons that exist.
pub(crate) fn check_order(
    files: &Files,
    tracks: &[(Track, usize)],
    slugs: &BTreeSet<&str>,
    diagnostics: &mut Diagnostics,
) {
    let source = Source {
        path: COURSE_FILE,
        text: files.get(COURSE_FILE).map_or("", String::as_str),
    };
    let mut seen = BTreeSet::new();
    for (track, start) in tracks {
        for slug in &track.order {
            let problem = if !slugs.contains(&**slug) {
                "is not a lesson"
            } else if !seen.insert(slug) {
                "is listed twice"
            } else {
                continue;
            };
            diagnostics.add(
                &source,
                *start..*start,
                format!("{slug:?} in `order` {problem}"),
            );
        }
    }
}

/// Assigns a lesson to the course's own track that lists it. The exception is one of the course's
/// own lessons whose `lesson.toml` already names such a track. An included lesson that no such
/// track lists returns to its former track, if the course keeps the tracks of earlier releases.
pub(crate) fn assign_track(
    lesson: &mut Lesson,
    own_tracks: &[(Track, usize)],
    former: &[Track],
    selection: &Selection,
) {
    if selection.is_included(&lesson.slug)
        && let Some(track) = former
            .iter()
            .find(|track| track.order.contains(&lesson.slug))
    {
        lesson.track.clone_from(&track.id);
    }
    let mut tracks = own_tracks.iter().map(|(track, _)| track);
    let is_assigned = tracks.clone().any(|track| track.id == lesson.track);
    if (!is_assigned || selection.is_included(&lesson.slug))
        && let Some(track) = tracks.find(|track| track.order.contains(&lesson.slug))
    {
        lesson.track.clone_from(&track.id);
    }
}

/// Checks that each lesson's prerequisites exist and come before it. The course's author cannot
/// change an included built-in lesson, so for such a lesson a failing prerequisite is dropped
/// instead of reported.
pub(crate) fn check_prerequisites(
    course: &mut Course,
    drafts: &[Draft],
    selection: &Selection,
    diagnostics: &mut Diagnostics,
) {
    let known = selection.known();
    let order: Vec<_> = course
        .syllabus()
        .map(|lesson| lesson.slug.clone())
        .collect();
    let position = |slug: &str| order.iter().position(|other| other == slug);
    for (draft, lesson) in drafts.iter().zip(&mut course.lessons) {
        for required in &draft.manifest.requires {
            let slug = required.get_ref();
            let problem = match position(slug).zip(position(&lesson.slug)) {
                _ if !known.contains(&**slug) => "is not a lesson",
                Some((required_index, lesson_index)) if required_index >= lesson_index => {
                    "does not come before this lesson"
                }
                _ => continue,
            };
            if selection.is_included(&lesson.slug) {
                lesson.requires.retain(|other| other != slug);
            } else {
                let message = format!("the prerequisite {slug:?} {problem}");
                diagnostics.add(&draft.toml, required.span(), message);
            }
        }
    }
}

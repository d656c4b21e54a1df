//! The order of study: what tracks list, and what lessons require.

use std::collections::BTreeSet;

use super::diagnostic::{Diagnostics, Source};
use super::folder::COURSE_FILE;
use super::{Draft, Files};
use crate::lesson::{Course, Track};

/// Checks that tracks list each lesson at most once, and only lessons that exist.
pub(super) fn check_order(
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
            let problem = match slugs.contains(&**slug) {
                false => "is not a lesson",
                true if !seen.insert(slug) => "is listed twice",
                true => continue,
            };
            diagnostics.add(
                &source,
                *start..*start,
                format!("{slug:?} in `order` {problem}"),
            );
        }
    }
}

/// Checks that each lesson's prerequisites exist and come before it.
pub(super) fn check_prerequisites(
    course: &Course,
    drafts: &[Draft],
    slugs: &BTreeSet<&str>,
    diagnostics: &mut Diagnostics,
) {
    let place = |slug: &str| course.syllabus().position(|lesson| lesson.slug == slug);
    for draft in drafts {
        for required in &draft.manifest.requires {
            let slug = required.get_ref();
            let problem = match place(slug).zip(place(&draft.lesson.slug)) {
                _ if !slugs.contains(&**slug) => "is not a lesson",
                Some((its, own)) if its >= own => "does not come before this lesson",
                _ => continue,
            };
            let message = format!("the prerequisite {slug:?} {problem}");
            diagnostics.add(&draft.toml, required.span(), message);
        }
    }
}

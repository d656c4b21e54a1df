//! `course.toml`: the course's title, the built-in lessons that it includes, its paths and tracks,
//! and how it is published.

use std::collections::BTreeSet;
use std::fmt::Display;
use std::str::FromStr;

use faultline_input::nearest::did_you_mean;
use faultline_lesson::parser::folder::COURSE_FILE;
use faultline_lesson::parser::manifest::{self, Text};
use faultline_lesson::parser::{Diagnostic, Diagnostics, Files, Source};
use faultline_lesson::{Track, text_problem};
use serde::Deserialize;
use toml::Spanned;

use crate::Selection;
use crate::paths::PathEntry;

/// The most characters in a course's title.
const MAX_TITLE: usize = 60;
/// The most characters in a course's description.
const MAX_DESCRIPTION: usize = 300;

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct CourseFile {
    pub title: Option<Text>,
    pub description: Option<Text>,
    #[serde(default)]
    pub no_solutions: bool,
    #[serde(default)]
    pub with_solutions: Vec<String>,
    pub broker: Option<Text>,
    #[serde(default)]
    pub include: Vec<Text>,
    #[serde(default)]
    pub featured: Vec<Text>,
    #[serde(default)]
    pub optional: Vec<Text>,
    #[serde(default)]
    pub paths: Vec<PathEntry>,
    #[serde(default)]
    tracks: Vec<Spanned<Track>>,
    /// The tracks of earlier releases, which other courses may still name.
    #[serde(default)]
    pub former_tracks: Vec<Track>,
}

impl CourseFile {
    /// Parses `course.toml` from these files. The result is empty if the file is missing or
    /// malformed, which [`check`] reports.
    pub fn of(files: &Files) -> Self {
        let text = files.get(COURSE_FILE);
        text.and_then(|text| toml::from_str(text).ok())
            .unwrap_or_default()
    }

    /// Whether `course.toml` exists but cannot be parsed.
    pub fn is_malformed(files: &Files) -> bool {
        files
            .get(COURSE_FILE)
            .is_some_and(|text| toml::from_str::<Self>(text).is_err())
    }

    pub fn tracks(&self) -> impl Iterator<Item = &Track> {
        self.tracks.iter().map(Spanned::get_ref)
    }
}

/// Why a text cannot be a course's title; none if it can.
pub fn title_problem(title: &str) -> Option<String> {
    text_problem(title, MAX_TITLE)
}

/// Whether a course asks to be published without its solutions.
pub fn wants_no_solutions(selection: &Selection) -> bool {
    CourseFile::of(&selection.files).no_solutions
}

/// The broker that a course's live rooms offer first. The caller's `Address` type decides what is
/// valid.
///
/// # Errors
/// The address does not parse.
pub fn broker_of<Address>(selection: &Selection) -> Result<Option<Address>, Diagnostic>
where
    Address: FromStr<Err: Display>,
{
    let Some(broker) = CourseFile::of(&selection.files).broker else {
        return Ok(None);
    };
    let source = Source {
        path: COURSE_FILE,
        text: &selection.files[COURSE_FILE],
    };
    let address = broker.get_ref().parse::<Address>().map(Some);
    address.map_err(|why| source.diagnostic(broker.span(), format!("broker: {why}")))
}

/// Checks a course's own `course.toml`, and returns its tracks, each with its byte offset in the
/// file.
pub(crate) fn check(selection: &Selection, diagnostics: &mut Diagnostics) -> Vec<(Track, usize)> {
    let Some(text) = selection.files.get(COURSE_FILE) else {
        if !selection.base.contains_key(COURSE_FILE) {
            diagnostics.add_file(COURSE_FILE, "this file is missing; it lists the tracks");
        }
        return Vec::new();
    };
    let source = Source {
        path: COURSE_FILE,
        text,
    };
    let file: CourseFile = manifest::read(&source, diagnostics).unwrap_or_default();
    for (name, text, max_chars) in [
        ("title", &file.title, MAX_TITLE),
        ("description", &file.description, MAX_DESCRIPTION),
    ] {
        if let Some(text) = text
            && let Some(problem) = text_problem(text.get_ref(), max_chars)
        {
            diagnostics.add(&source, text.span(), format!("the {name} {problem}"));
        }
    }
    for name in &file.include {
        if let Err(problem) = selection.built_in(name.get_ref()) {
            diagnostics.add(&source, name.span(), problem);
        }
    }
    let known = selection.known();
    for list in [&file.featured, &file.optional] {
        check_slugs(list, &known, &source, diagnostics);
    }
    let mut tracks: Vec<(Track, usize)> = Vec::new();
    for track in file.tracks {
        let span = track.span();
        let track = track.into_inner();
        if tracks.iter().any(|(other, _)| other.id == track.id) {
            let message = format!("duplicate track {:?}", track.id);
            diagnostics.add(&source, span.clone(), message);
        }
        for (name, text, max_chars) in [
            ("id", &track.id, 40),
            ("title", &track.title, 60),
            ("summary", &track.summary, 200),
        ] {
            if let Some(problem) = text_problem(text, max_chars) {
                diagnostics.add(&source, span.clone(), format!("a track's {name} {problem}"));
            }
        }
        tracks.push((track, span.start));
    }
    tracks
}

/// Checks that a list names only lessons, and each of them once.
pub(crate) fn check_slugs(
    list: &[Text],
    known: &BTreeSet<&str>,
    source: &Source,
    diagnostics: &mut Diagnostics,
) {
    for (index, name) in list.iter().enumerate() {
        let slug = name.get_ref();
        if !known.contains(&**slug) {
            let hint = did_you_mean(slug, known.iter().copied());
            diagnostics.add(
                source,
                name.span(),
                format!("{slug:?} is not a lesson{hint}"),
            );
        } else if list[..index].contains(name) {
            diagnostics.add(source, name.span(), format!("{slug:?} is listed twice"));
        }
    }
}

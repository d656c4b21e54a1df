//! Design briefs, which are goals whose answer is a design. Reads them, checks that they cannot be
//! won without the idea that they teach, and searches for designs that win by a loophole.

mod answer_key;
mod changes;
mod enlarged;
mod faults;
pub(super) mod file;
mod proof;
mod search;
mod terms;

pub use answer_key::AnswerKey;
pub use changes::solution_in_words;
pub(super) use proof::prove;
pub use search::Trick;

use faultline_lesson::parser::{Diagnostics, Files};
use faultline_lesson::{Lesson, Link};

use super::file::{Entry, TermsEntry};
use super::links::{check_lessons, link_to};
use super::reader::Reader;
use super::{Problem, source};
use crate::Selection;

/// The answer keys of the briefs of a lesson that was compiled from these files.
pub fn answer_keys_of(files: &Files, lesson: &Lesson) -> Vec<AnswerKey> {
    read_keys(files, lesson).into_iter().flatten().collect()
}

/// A link to each lesson that has a brief, with the slugs of the lessons that its debrief (the
/// discussion of its solution) links to.
pub(crate) struct Debriefs(Vec<(Link, Vec<String>)>);

impl Debriefs {
    pub fn of(files: &Files) -> Self {
        let slugs = files
            .keys()
            .filter_map(|path| path.strip_suffix("/lesson.toml"));
        let debrief = |slug| {
            let lessons = entries(files, slug)
                .into_iter()
                .flat_map(|(_, brief_entry)| brief_entry.lessons);
            let lessons: Vec<_> = lessons.map(toml::Spanned::into_inner).collect();
            lessons.first()?;
            Some((link_to(files, slug)?, lessons))
        };
        Self(slugs.filter_map(debrief).collect())
    }

    pub fn about(&self, slug: &str) -> Vec<Link> {
        let linked = self
            .0
            .iter()
            .filter(|(_, lessons)| lessons.iter().any(|lesson| lesson == slug));
        linked.map(|(link, _)| link.clone()).collect()
    }
}

/// The briefs whose debriefs link to a lesson.
pub fn briefs_about(files: &Files, slug: &str) -> Vec<Link> {
    Debriefs::of(files).about(slug)
}

/// Reports what is wrong with a lesson's briefs, without running any design.
pub(crate) fn check(selection: &Selection, lesson: &Lesson, diagnostics: &mut Diagnostics) {
    let files = selection.files();
    let Some(source) = source(files, &lesson.slug) else {
        return;
    };
    for (_, brief_entry) in entries(files, &lesson.slug) {
        check_lessons(selection, &brief_entry.lessons, &source, diagnostics);
    }
    for key in read_keys(files, lesson) {
        for (span, message) in
            key.map_or_else(|problem| vec![problem], |key| key.mistakes(source.text))
        {
            diagnostics.add(&source, span, message);
        }
    }
}

fn entries(files: &Files, slug: &str) -> Vec<(Entry, file::Brief)> {
    // Every brief has the key `without_idea`, so a file that lacks that text need not be parsed.
    let source = source(files, slug).filter(|source| source.text.contains("without_idea"));
    let all = source.and_then(|source| super::file::parse(source.text).ok());
    let brief = |(entry, terms)| match terms {
        TermsEntry::Design(brief_entry) => Some((entry, *brief_entry)),
        _ => None,
    };
    all.into_iter().flatten().filter_map(brief).collect()
}

fn read_keys(files: &Files, lesson: &Lesson) -> Vec<Result<AnswerKey, Problem>> {
    let key = |(entry, brief_entry): &(Entry, file::Brief)| {
        let system = faultline_systems::find(&lesson.opening.system)?;
        let goal = lesson.goal(entry.id.get_ref())?.clone();
        Some(Reader::new(files, lesson, system, entry).answer_key(brief_entry, goal))
    };
    entries(files, &lesson.slug)
        .iter()
        .filter_map(key)
        .collect()
}

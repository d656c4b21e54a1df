//! Lessons as illustrated articles in static HTML; see `docs/lessons.md`.
//!
//! An [`Article`] is first only text, which is quick to make and to check. [`Article::illustrate`]
//! runs the simulations behind its figures, and an [`Edition`] writes it as a page.

mod compose;
mod directions;
mod illustrate;
mod illustrations;
mod layout;
mod listing;
mod page;
mod parts;
mod plan;
mod sentences;
mod slider;
mod tense;
mod text;
mod wording;

use faultline_compiler::{Selection, briefs_about, incidents_about};
use faultline_lesson::Lesson;
use faultline_lesson::goals::Goal;
use faultline_lesson::parser::{Diagnostic, Files};

pub use page::Edition;
pub use page::compact_svg;
use parts::Part;

/// Whether an article may show solutions.
#[derive(Clone, Debug, PartialEq)]
pub enum Solutions {
    /// The article shows the solutions of goals, and any that the lesson has for its exercises.
    Shown,
    /// No goal's solution is shown. The list holds the stand-ins: placeholder programs that replace
    /// those which would give a solution away.
    Withheld(Vec<String>),
}

/// A lesson, presented as an essay.
#[derive(Clone)]
pub struct Article {
    lesson: Lesson,
    parts: Vec<Part>,
    /// The goals that belong to no step.
    challenges: Vec<Goal>,
    solutions: Solutions,
    /// Whether the lesson's goals can be played in a frame within the article.
    plays_goals: bool,
    wording: wording::Wording,
    mistakes: Vec<Diagnostic>,
}

impl Article {
    /// The mistakes in its `article.toml`. A lesson without that file has none.
    pub fn mistakes(&self) -> &[Diagnostic] {
        &self.mistakes
    }

    /// The sentences that were dropped automatically, because they tell the reader to use a
    /// control.
    pub fn dropped(&self) -> &[String] {
        &self.wording.dropped
    }

    /// The sentences that remain although they seem to refer to the step-by-step view.
    pub fn directions(&self) -> &[String] {
        &self.wording.suspects
    }
}

/// The mistakes in the `article.toml` files of a course's own lessons; none if it does not compile.
pub fn lint(selection: &Selection) -> Vec<Diagnostic> {
    // Check the unedited lessons, since an instructor's edits may reword what `article.toml`
    // quotes.
    let selection = &selection.without_edits();
    let files = selection.files();
    let has_file =
        |slug: &str| !selection.is_included(slug) && files.contains_key(&plan::path(slug));
    if !selection.slugs().into_iter().any(has_file) {
        return Vec::new();
    }
    let course = selection.compile().unwrap_or_default();
    let lessons = course
        .lessons
        .iter()
        .filter(|lesson| has_file(&lesson.slug));
    lessons
        .flat_map(|lesson| Article::new(files, lesson, &Solutions::Shown).mistakes)
        .collect()
}

/// The files that an article depends on: those in its lesson's folder, and the `lesson.toml` of
/// each lesson linked to it by an incident's post-mortem or a brief's debrief. While they and the
/// lesson stay the same, so does the article.
pub fn sources_of(files: &Files, lesson: &Lesson) -> Files {
    let folder = format!("{}/", lesson.slug);
    let uses = [
        incidents_about(files, &lesson.slug),
        briefs_about(files, &lesson.slug),
    ]
    .concat();
    let post_mortem = files.get(&format!("{folder}incident.toml"));
    let is_linked = |slug: &str| {
        uses.iter().any(|link| link.to == slug)
            || post_mortem.is_some_and(|text| text.contains(slug))
    };
    let sources = files.iter().filter(|(path, _)| {
        path.starts_with(&folder) || path.strip_suffix("/lesson.toml").is_some_and(is_linked)
    });
    sources
        .map(|(path, text)| (path.clone(), text.clone()))
        .collect()
}

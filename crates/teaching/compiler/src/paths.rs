//! The `[[paths]]` of `course.toml`.

use faultline_lesson::parser::folder::COURSE_FILE;
use faultline_lesson::parser::manifest::Text;
use faultline_lesson::parser::{Diagnostics, Source};
use faultline_lesson::path::{Path, WHOLE_COURSE};
use faultline_lesson::{Course, text_problem};
use faultline_run::is_name;
use serde::Deserialize;

use crate::Selection;
use crate::course_file::{CourseFile, check_slugs};

/// The most paths in a course. With more, the list would be as hard to choose from as the lessons
/// themselves.
const MAX_PATHS: usize = 8;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct PathEntry {
    id: Text,
    title: Text,
    summary: Text,
    lessons: Vec<Text>,
    #[serde(default)]
    plan: bool,
}

impl Selection {
    /// Gives a course the paths and teaching plans whose lessons it has.
    pub(crate) fn add_paths(&self, course: &mut Course) {
        // If the instructor has added lessons, use only their own paths. The built-in paths do not
        // list those lessons, and so would hide them.
        let has_own_lessons = self.slugs().iter().any(|slug| !self.is_included(slug));
        let file = if has_own_lessons {
            CourseFile::of(&self.files)
        } else {
            self.effective_course_file()
        };
        let (plans, paths): (Vec<_>, Vec<_>) = file.paths.into_iter().partition(|entry| entry.plan);
        let path = |entry: PathEntry| Path {
            id: entry.id.into_inner(),
            title: entry.title.into_inner(),
            summary: entry.summary.into_inner(),
            lessons: entry.lessons.into_iter().map(Text::into_inner).collect(),
        };
        // Without one of its lessons, a path would not be what its title promises.
        let is_complete = |path: &Path| {
            path.lessons
                .iter()
                .all(|slug| course.lesson(slug).is_some())
        };
        let paths = paths.into_iter().map(path).filter(is_complete).collect();
        course.plans = plans.into_iter().map(path).filter(is_complete).collect();
        course.paths = paths;
    }
}

/// Checks the paths of a course's own file.
pub(crate) fn check(selection: &Selection, course: &Course, diagnostics: &mut Diagnostics) {
    let Some((path, text)) = selection.files.get_key_value(COURSE_FILE) else {
        return;
    };
    let source = Source { path, text };
    let paths = CourseFile::of(&selection.files).paths;
    let known = selection.known();
    for (index, path) in paths.iter().enumerate() {
        check_slugs(&path.lessons, &known, &source, diagnostics);
        let mut report = |at: &Text, message: String| diagnostics.add(&source, at.span(), message);
        if let Some(problem) = path.problem(&paths[..index]) {
            report(&path.id, problem);
        }
        for (name, text, max_chars) in [("title", &path.title, 60), ("summary", &path.summary, 200)]
        {
            if let Some(problem) = text_problem(text.get_ref(), max_chars) {
                report(text, format!("a path's {name} {problem}"));
            }
        }
        for (position, name) in path.lessons.iter().enumerate() {
            let mut later = path.lessons[position + 1..].iter().map(Text::get_ref);
            if let Some(lesson) = course.lesson(name.get_ref())
                && let Some(late) = later.find(|slug| lesson.requires.contains(slug))
            {
                report(
                    name,
                    format!(
                        "{:?} must come after its prerequisite {late:?}",
                        lesson.slug
                    ),
                );
            }
        }
    }
}

impl PathEntry {
    fn problem(&self, earlier: &[Self]) -> Option<String> {
        let id = self.id.get_ref();
        if !(1..=40).contains(&id.len()) || !is_name(id) {
            Some("a path's id must be 1 to 40 characters from a-z 0-9 - _".to_owned())
        } else if id == WHOLE_COURSE {
            Some(format!(
                "the id {id:?} is reserved for the whole course, which is always offered"
            ))
        } else if earlier.iter().any(|other| other.id == self.id) {
            Some(format!("duplicate path {id:?}"))
        } else if self.lessons.is_empty() {
            Some(format!("the path {id:?} needs at least one lesson"))
        } else if earlier.len() == MAX_PATHS {
            Some(format!("a course may have at most {MAX_PATHS} paths"))
        } else {
            None
        }
    }
}

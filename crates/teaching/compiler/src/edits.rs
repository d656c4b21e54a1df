//! The folder `edits`: an instructor's changes to the course's lessons.
//!
//! Lint plays the lessons as they were written, and the edits are applied afterwards.

use faultline_input::nearest::did_you_mean;
use faultline_lesson::parser::{Diagnostic, Files};
use faultline_lesson::{Course, Lesson};
use faultline_saved_work::edits::{Edited, Edits, FOLDER, FileError, Original, Severity};
use faultline_session::Session;
use faultline_systems::text::shortened;

use crate::Selection;

/// The paths and texts of the files of edits.
fn edit_files(files: &Files) -> impl Iterator<Item = (&String, &String)> {
    let prefix = format!("{FOLDER}/");
    let in_folder = files.range(prefix.clone()..);
    let in_folder = in_folder.take_while(move |(path, _)| path.starts_with(&prefix));
    in_folder.filter(|(path, _)| path.ends_with(".toml"))
}

/// The edits that a course publishes for a lesson.
pub fn edits_of(files: &Files, lesson: &Lesson) -> Option<Edits> {
    // A story shares the slug of its base lesson but has its own steps, so the lesson's edits do
    // not apply.
    let slug = lesson.story.is_none().then_some(&lesson.slug)?;
    let mentions = edit_files(files).filter(|(_, text)| text.contains(slug));
    let mut all = mentions.filter_map(|(_, text)| Edits::from_text(text).ok());
    all.find(|edits| edits.lesson == *slug && edits.story.is_none())
}

/// A course's edits, applied.
#[derive(Default)]
pub struct Applied {
    /// The lessons that have edits.
    pub lessons: Vec<Edited>,
    /// Problems that prevent publication.
    pub errors: Vec<Diagnostic>,
    /// Problems that do not prevent publication.
    pub warnings: Vec<Diagnostic>,
}

impl Selection {
    /// Whether the course has any file of edits.
    pub fn has_edits(&self) -> bool {
        edit_files(&self.files).next().is_some()
    }

    /// The course without its edits.
    #[must_use]
    pub fn without_edits(&self) -> Self {
        let mut selection = self.clone();
        let paths: Vec<_> = edit_files(&self.files).map(|(path, _)| path).collect();
        selection.files.retain(|path, _| !paths.contains(&path));
        selection
    }

    /// The course without the speaker notes in its edits; none if they have no notes.
    pub fn without_edited_notes(&self) -> Option<Self> {
        let stripped = edit_files(&self.files).filter_map(|(path, text)| {
            let edits = Edits::from_text(text).ok()?;
            (edits.has_notes()).then(|| (path.clone(), edits.without_notes().to_text()))
        });
        let stripped: Vec<_> = stripped.collect();
        (!stripped.is_empty()).then(|| {
            let mut selection = self.clone();
            selection.files.extend(stripped);
            selection
        })
    }

    /// The course with these edits, and no others.
    #[must_use]
    pub fn with_edits(&self, edits: &Edits) -> Self {
        let mut selection = self.without_edits();
        let path = format!("{FOLDER}/{}", edits.file_name());
        selection.files.insert(path, edits.to_text());
        selection
    }

    /// A lesson of the course [without edits](Self::without_edits), ready for edits.
    pub fn original(&self, lesson: &Lesson) -> Option<Original> {
        let slugs = self.known().into_iter().map(str::to_owned).collect();
        let system = faultline_systems::find(&lesson.opening.system)?;
        Some(Original::new(lesson.clone(), system, slugs))
    }

    /// Applies the edits to the course as it was compiled without them.
    pub fn apply_edits(&self, course: &Course) -> Applied {
        let mut applied = Applied::default();
        if !self.has_edits() {
            return applied;
        }
        let unedited = self.without_edits();
        let mut files_by_lesson = Vec::<(String, &str)>::new();
        for (path, text) in edit_files(&self.files) {
            let file_diagnostic = |message: String| Diagnostic {
                file: path.clone(),
                line: 1,
                column: 1,
                message,
            };
            let edits = match Edits::from_text(text) {
                Ok(edits) => edits,
                Err(error) => {
                    applied.errors.push(diagnostic(path, error));
                    continue;
                }
            };
            let slug = &edits.lesson;
            let original = course
                .lesson(slug)
                .and_then(|lesson| unedited.original(lesson));
            if edits.story.is_some() {
                let message =
                    "this is a story; to publish it, export it from the editor as a lesson folder";
                applied.errors.push(file_diagnostic(message.to_owned()));
            } else if let Some((_, other)) = files_by_lesson.iter().find(|(other, _)| other == slug)
            {
                let message =
                    format!("{other} already has the edits of {slug}; keep one of the two files");
                applied.errors.push(file_diagnostic(message));
            } else if let Some(original) = original {
                applied.add(path, text, original.apply(&edits));
            } else if !self.known().contains(&**slug) {
                let hint = did_you_mean(slug, self.known());
                applied.errors.push(file_diagnostic(format!(
                    "there is no lesson {slug:?}{hint}"
                )));
            } else if !self.slugs().contains(&**slug) {
                let message = format!(
                    "these edits are not used, because {slug} is not in the course; see `include` in course.toml"
                );
                applied.warnings.push(file_diagnostic(message));
            }
            files_by_lesson.push((edits.lesson, path));
        }
        applied
    }

    /// The warnings about the course's edits, which do not prevent publication.
    pub fn edit_warnings(&self) -> Vec<Diagnostic> {
        let course = self.has_edits().then(|| self.without_edits().compile());
        let applied = course
            .and_then(Result::ok)
            .map(|course| self.apply_edits(&course));
        applied.unwrap_or_default().warnings
    }

    /// Replaces the lessons that have edits, and returns the edits' errors.
    pub(crate) fn edit(&self, course: &mut Course) -> Vec<Diagnostic> {
        let Applied {
            lessons, errors, ..
        } = self.apply_edits(course);
        for mut lesson in lessons.iter().map(Edited::annotated_lesson) {
            self.unlink_omitted(&mut lesson);
            if let Some(former) = course
                .lessons
                .iter_mut()
                .find(|existing| existing.slug == lesson.slug)
            {
                *former = lesson;
            }
        }
        errors
    }
}

impl Applied {
    fn add(&mut self, path: &str, text: &str, edited: Edited) {
        for problem in &edited.problems {
            let place = &problem.place;
            let name = place.id().map_or_else(String::new, |id| format!(" {id:?}"));
            let key = problem
                .field
                .map_or_else(String::new, |field| format!(", {}", field.key()));
            let message = format!("{}{name}{key}: {}", place.kind(), problem.message);
            let found = diagnostic(path, Edits::locate(text, place, problem.field, &message));
            match problem.severity {
                Severity::Error => self.errors.push(found),
                _ => self.warnings.push(found),
            }
        }
        // Open each edited step's run in a session, which is the only way to check that its
        // commands are valid.
        let lesson = &edited.lesson;
        let course = Course::of(lesson.clone());
        for (index, step) in lesson.steps.iter().enumerate() {
            let is_edited = edited.notes.iter().any(|note| note.step == step.id);
            let run = faultline_run::Run {
                at: 0,
                ..lesson.moment(index)
            };
            if is_edited && let Err(why) = Session::open(&course, run) {
                let place = faultline_saved_work::edits::Place::Step(step.id.clone());
                let message = format!("step {:?}: its run cannot be shown: {why}", step.id);
                self.errors.push(diagnostic(
                    path,
                    Edits::locate(text, &place, None, &message),
                ));
            }
        }
        self.lessons.push(edited);
    }
}

fn diagnostic(path: &str, error: FileError) -> Diagnostic {
    Diagnostic {
        file: path.to_owned(),
        line: error.line,
        column: error.column,
        message: shortened(&error.message, 400),
    }
}

//! The folder `edits`: an instructor's changes to the course's lessons, and their stories.
//!
//! Lint plays the lessons as they were written, and the edits are applied afterwards.

use faultline_input::nearest::did_you_mean;
use faultline_lesson::parser::folder::EDITS_FOLDER;
use faultline_lesson::parser::{Diagnostic, Files};
use faultline_lesson::{Course, Lesson};
use faultline_saved_work::edits::{
    Edited, Edits, FileError, Original, Place, Severity, refused_scene,
};
use faultline_session::Session;
use faultline_systems::text::shortened;

use crate::{Selection, stories};

/// A file of edits, parsed.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct EditsFile {
    pub path: String,
    pub edits: Result<Edits, FileError>,
}

impl EditsFile {
    /// Parses every file of edits.
    pub fn all(files: &Files) -> Vec<Self> {
        let prefix = format!("{EDITS_FOLDER}/");
        let files = files.iter();
        let files = files.filter(|(path, _)| path.starts_with(&prefix) && path.ends_with(".toml"));
        let parse = |(path, text): (&String, &String)| Self {
            path: path.clone(),
            edits: Edits::from_text(text),
        };
        files.map(parse).collect()
    }
}

/// A course's edits, applied.
#[derive(Default)]
pub(crate) struct Applied {
    /// The lessons that have edits.
    lessons: Vec<Edited>,
    /// Problems that prevent publication.
    pub errors: Vec<Diagnostic>,
    /// Problems that do not prevent publication.
    pub warnings: Vec<Diagnostic>,
}

impl Selection {
    fn valid_edits(&self) -> impl Iterator<Item = &Edits> {
        self.edits.iter().flat_map(|file| &file.edits)
    }

    /// The edits that the course publishes for a lesson.
    pub fn edits_of(&self, lesson: &Lesson) -> Option<&Edits> {
        // A story shares the slug of its base lesson but has its own steps, so the lesson's edits
        // do not apply.
        let slug = lesson.story.is_none().then_some(&lesson.slug)?;
        (self.valid_edits()).find(|edits| edits.lesson == *slug && edits.story.is_none())
    }

    /// Whether any of the course's edits has speaker notes.
    pub fn has_edited_notes(&self) -> bool {
        self.valid_edits().any(Edits::has_notes)
    }

    /// The selection whose edits have no speaker notes. Its [files](Self::files) still have them.
    #[must_use]
    pub fn without_edited_notes(&self) -> Self {
        let mut selection = self.clone();
        let all = selection.edits.iter_mut().flat_map(|file| &mut file.edits);
        for edits in all.filter(|edits| edits.has_notes()) {
            *edits = edits.without_notes();
        }
        selection
    }

    /// An [unedited](crate::Compiled::unedited) lesson of the course, ready for edits.
    pub fn original(&self, lesson: &Lesson) -> Option<Original> {
        let slugs = self.known().into_iter().map(str::to_owned).collect();
        let system = faultline_systems::find(&lesson.opening.system)?;
        Some(Original::new(lesson.clone(), system, slugs))
    }

    /// An [unedited](crate::Compiled::unedited) course with the selection's edits.
    pub fn edited(&self, unedited: &Course) -> Course {
        self.apply_edits(unedited).course(self, unedited)
    }

    /// Applies the edits to the lessons of an unedited course, and checks them.
    pub(crate) fn apply_edits(&self, course: &Course) -> Applied {
        let mut applied = Applied::default();
        let mut files_by_lesson = Vec::<(&str, &str)>::new();
        let mut story_names = Vec::new();
        for EditsFile { path, edits } in &self.edits {
            let file_diagnostic = |message: String| Diagnostic {
                file: path.clone(),
                line: 1,
                column: 1,
                message,
            };
            let edits = match edits {
                Ok(edits) => edits,
                Err(error) => {
                    applied.errors.push(diagnostic(path, error.clone()));
                    continue;
                }
            };
            if edits.has_scenes() {
                match stories::name_of(path) {
                    Some(name) if !story_names.contains(&name) => story_names.push(name),
                    _ => applied.errors.push(file_diagnostic(
                        "a story's file needs a name of its own, made of a-z, 0-9, - and _"
                            .to_owned(),
                    )),
                }
                applied.check_story(path, &self.files[path], &self.story(course, edits));
                continue;
            }
            let slug = edits.lesson.as_str();
            let original = course.lesson(slug).and_then(|lesson| self.original(lesson));
            if edits.story.is_some() {
                let message = "this is a story from an earlier release; to publish it, convert it in the editor";
                applied.errors.push(file_diagnostic(message.to_owned()));
            } else if let Some((_, other)) =
                files_by_lesson.iter().find(|(other, _)| *other == slug)
            {
                let message =
                    format!("{other} already has the edits of {slug}; keep one of the two files");
                applied.errors.push(file_diagnostic(message));
            } else if let Some(original) = original {
                applied.add(path, &self.files[path], original.apply(edits));
            } else if !self.known().contains(slug) {
                let hint = did_you_mean(slug, self.known());
                applied.errors.push(file_diagnostic(format!(
                    "there is no lesson {slug:?}{hint}"
                )));
            } else if !self.slugs().contains(slug) {
                let message = format!(
                    "these edits are not used, because {slug} is not in the course; see `include` in course.toml"
                );
                applied.warnings.push(file_diagnostic(message));
            }
            files_by_lesson.push((slug, path));
        }
        applied
    }
}

impl Applied {
    /// Whether no lesson has edits.
    pub fn is_empty(&self) -> bool {
        self.lessons.is_empty()
    }

    /// The course with the edited lessons in place of their originals.
    pub fn course(&self, selection: &Selection, unedited: &Course) -> Course {
        let mut course = unedited.clone();
        for mut lesson in self.lessons.iter().map(Edited::annotated_lesson) {
            selection.unlink_omitted(&mut lesson);
            let mut originals = course.lessons.iter_mut();
            if let Some(original) = originals.find(|original| original.slug == lesson.slug) {
                *original = lesson;
            }
        }
        course
    }

    fn check_story(&mut self, path: &str, text: &str, story: &Edited) {
        self.report(path, text, story);
        if let Some((index, why)) = refused_scene(&story.lesson) {
            let id = &story.lesson.steps[index].id;
            let message = format!("step {id:?}: its run cannot be shown: {why}");
            let error = Edits::locate(text, &Place::Step(id.clone()), None, &message);
            self.errors.push(diagnostic(path, error));
        }
    }

    fn report(&mut self, path: &str, text: &str, edited: &Edited) {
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
    }

    fn add(&mut self, path: &str, text: &str, edited: Edited) {
        self.report(path, text, &edited);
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
                let place = Place::Step(step.id.clone());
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

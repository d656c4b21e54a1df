//! A run or a story that somebody saved: a link, or a file.

use std::path::Path;

use faultline_run::format::run_file::MAX_FILE_BYTES;
use faultline_run::{LinkError, SavedRun, link_in};
use faultline_saved_work::edits::Edits;
use faultline_session::sharing::{Address, MAX_ARCHIVE_BYTES, Story};

use crate::course::{LessonsFolder, SingleLesson};
use crate::failure::Failure;
use crate::input;

/// The contents of an argument, or of the file that it names.
pub enum Source {
    Link(String),
    RunFile(SavedRun),
    StoryZip(Story),
    Edits(Box<Edits>),
}

/// Whether an argument names a file. Lessons, systems and links never have these extensions, and
/// a file without a dot or a slash must not hide a lesson or system of the same name.
pub fn names_file(given: &str) -> bool {
    given == input::STDIN
        || ["json", "txt", "zip"]
            .iter()
            .any(|extension| has_extension(given, extension))
        || given.contains(['.', '/', '\\']) && Path::new(given).is_file()
}

fn has_extension(given: &str, expected: &str) -> bool {
    Path::new(given)
        .extension()
        .is_some_and(|extension| extension.eq_ignore_ascii_case(expected))
}

impl Source {
    /// Reads the file of this name or, if there is none, takes the argument for a link.
    pub fn read(given: &str, lessons: &LessonsFolder) -> Result<Self, Failure> {
        let path = Path::new(given);
        if !names_file(given) && !path.is_file() {
            return Ok(Self::Link(given.to_owned()));
        }
        let refused = |why: String| Failure::Refused(format!("{given}: {why}"));
        if has_extension(given, "zip") {
            let bytes = input::bytes(path, "a story", MAX_ARCHIVE_BYTES).map_err(refused)?;
            let story =
                Story::from_archive(&[(given.to_owned(), bytes)], &lessons.course_if_any()?);
            return story.map(Self::StoryZip).map_err(refused);
        }
        let text = input::text(path, "a run file", MAX_FILE_BYTES).map_err(refused)?;
        // A browser numbers a second download, as in "talk.edits (1).toml".
        if given.contains(".edits") && has_extension(given, "toml") {
            let edits = Edits::from_text(&text).map_err(|why| refused(why.to_string()))?;
            return Ok(Self::Edits(Box::new(edits)));
        }
        if let Some(link) = link_in(&text) {
            return Ok(Self::Link(link.to_owned()));
        }
        SavedRun::from_file(&text, &|slug| lessons.opening(slug))
            .map(Self::RunFile)
            .map_err(|why| refused(why.to_string()))
    }

    /// The saved run. For a story, this is the run of `step`, counted from 1, or by default of the
    /// last step.
    pub fn run(self, step: Option<usize>, lessons: &LessonsFolder) -> Result<SavedRun, Failure> {
        let moment_of = |single: SingleLesson| {
            let lesson = &single.course.lessons[0];
            Ok(lesson.moment(index_of(step, lesson.steps.len())?).into())
        };
        let (run, story) = match self {
            Self::Edits(edits) => {
                let (compiled, sources) = lessons.course_and_sources()?;
                return moment_of(lessons.edited_lesson(*edits, &compiled, sources)?);
            }
            Self::RunFile(saved) => (Ok(saved), None),
            Self::StoryZip(story) => (Err(LinkError::NoRun), Some(story)),
            Self::Link(link) => {
                let run = SavedRun::from_link(&link, &|slug| lessons.opening(slug));
                if step.is_none() && run != Err(LinkError::NoRun) {
                    return run.map_err(Failure::refused);
                }
                let address = Address::parse(&link).unwrap_or_default();
                if address.edits().is_some() {
                    return moment_of(lessons.single_lesson(&link)?);
                }
                (run, address.saved_story().map_err(Failure::refused)?)
            }
        };
        let Some(mut story) = story else {
            return match step {
                Some(_) => Err(Failure::refused("--step: only a story has steps")),
                None => run.map_err(Failure::refused),
            };
        };
        let index = index_of(step, story.steps.len())?;
        Ok(story.steps.swap_remove(index).into())
    }
}

/// The index of a step that is counted from 1, by default of the last.
fn index_of(step: Option<usize>, count: usize) -> Result<usize, Failure> {
    match step.unwrap_or(count) {
        step if (1..=count).contains(&step) => Ok(step - 1),
        step => Err(Failure::Refused(format!(
            "--step {step}: the story has steps 1 to {count}"
        ))),
    }
}

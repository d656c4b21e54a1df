//! The lessons, from their folder or built in.

use std::fs;
use std::path::{Path, PathBuf};

use faultline_course::author::Files;
use faultline_course::author::migrate::is_old;
use faultline_course::format::text::decode;
use faultline_course::suite::Suite;
use faultline_course::{Address, Course, Lesson, Run, RunError, compile};
use faultline_lessons::read_folder;
use faultline_systems::{SystemInfo, find, registry};

use crate::execute::{execute, warn_if_different};
use crate::failure::{Failure, one_line, say};
use crate::program::UNNAMED;
use crate::source::{Source, names_file};
use faultline_course::nearest::did_you_mean;

/// Where lessons are looked for in the working directory and above it.
const FOLDER: &str = "lessons";
/// The files of the built-in course, listed by `build.rs`.
const BUILT_IN: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// Where the lessons are.
#[derive(clap::Args)]
pub struct LessonsFolder {
    /// The lessons folder; defaults to the nearest `lessons` in or above the current directory, or
    /// else the built-in course.
    #[arg(long, value_name = "FOLDER")]
    lessons: Option<PathBuf>,
}

impl LessonsFolder {
    /// The course in the lessons folder, or the built-in one if there is no such folder.
    pub fn course_if_any(&self) -> Result<Course, Failure> {
        match self.lessons.clone().or_else(nearest_folder) {
            Some(folder) => compiled(&read_files(&folder)?, &folder.display().to_string()),
            None => compiled(&built_in()?, "the built-in course"),
        }
    }

    /// A lesson's opening run. If the course cannot be read, says why on standard error.
    pub fn opening(&self, slug: &str) -> Option<Run> {
        let course = self
            .course_if_any()
            .inspect_err(|why| say(&one_line(&format!("note: {why}"))));
        Some(course.ok()?.lesson(slug)?.opening.clone())
    }

    /// A course of one lesson: the one of a name or a link, or the story in a link or a file.
    pub fn only(&self, given: &str) -> Result<Course, Failure> {
        let course = self.course_if_any()?;
        let address = if given.contains('#') || names_file(given) {
            match Source::read(given, self)? {
                Source::Link(link) => Address::parse(&link).map_err(Failure::refused)?,
                Source::RunFile(saved) => Address::lesson(saved.run.name()),
                Source::StoryZip(story) => {
                    Address::of_story(&story.slug(), &story, false).map_err(Failure::refused)?
                }
            }
        } else {
            Address::lesson(given)
        };
        let name = match &address {
            Address::Lesson { slug, .. } => slug,
            _ => given,
        };
        let mut standalone = None;
        if let Some(story) = address.saved_story().map_err(Failure::refused)? {
            let first = &story.steps[0].moment;
            standalone = Some(Lesson::standalone(first, system_named(&first.system)?));
            for step in story
                .steps
                .into_iter()
                .filter(|step| step.fingerprint.is_some())
            {
                warn_if_different(&execute(&course, step.moment, UNNAMED)?, step.fingerprint);
            }
        }
        let lesson = course.lesson(name).or(standalone.as_ref());
        let lesson = lesson.map_or_else(|| lesson_named(&course, name), Ok)?;
        let story = address.story(lesson).map_err(Failure::refused)?;
        Ok(Course::of(story.unwrap_or_else(|| lesson.clone())))
    }

    /// The course that a run of this name needs: a system's name needs none.
    pub fn course_for(&self, of: &str) -> Result<Course, Failure> {
        if find(of).is_some() {
            Ok(Course::default())
        } else {
            self.course_if_any()
        }
    }
}

/// The run of a name: a lesson's as it opens, or a system's with its defaults.
pub fn run_named(course: &Course, name: &str, seed: u64) -> Result<Run, Failure> {
    course.run_of(name, seed).map_err(|error| {
        let RunError::UnknownName { allowed, .. } = &error else {
            return Failure::refused(error);
        };
        let no_lessons = match course.lessons.is_empty() {
            true => " (the lessons folder is empty; see --lessons)",
            false => "",
        };
        let hint = did_you_mean(name, allowed.split(", "));
        Failure::Refused(format!("{error}{no_lessons}{hint}"))
    })
}

/// The lesson of this name.
pub fn lesson_named<'a>(course: &'a Course, name: &str) -> Result<&'a Lesson, Failure> {
    course.lesson(name).ok_or_else(|| {
        let slugs: Vec<_> = course.lessons.iter().map(|one| &*one.slug).collect();
        let hint = did_you_mean(name, slugs.iter().copied());
        Failure::Refused(match slugs.is_empty() {
            true => "the lessons folder is empty; see --lessons".to_owned(),
            false => format!(
                "{name:?} is not a lesson; allowed: {}{hint}",
                slugs.join(", ")
            ),
        })
    })
}

/// The suite of a lesson's step, by default of its last exercise.
pub fn suite_of(lesson: &Lesson, step: Option<&str>) -> Result<Suite, Failure> {
    let exercises = lesson.steps.iter().filter(|step| step.by_code);
    let ids: Vec<_> = exercises.map(|step| step.id.as_str()).collect();
    let slug = &lesson.slug;
    let last = ids.last().copied();
    let last = last.ok_or_else(|| Failure::Refused(format!("{slug} has no coding exercise")))?;
    let step = step.unwrap_or(last);
    lesson.suite(step).ok_or_else(|| {
        Failure::Refused(format!(
            "--step: {slug} has no exercise {step:?}; allowed: {}",
            ids.join(", ")
        ))
    })
}

/// The system of this name.
pub fn system_named(name: &str) -> Result<&'static SystemInfo, Failure> {
    find(name).ok_or_else(|| {
        let names: Vec<_> = registry().iter().map(|info| info.name).collect();
        let hint = did_you_mean(name, names.iter().copied());
        Failure::Refused(format!(
            "{name:?} is not a system; allowed: {}{hint}",
            names.join(", ")
        ))
    })
}

/// The nearest folder of lessons, from the working directory upward.
pub fn nearest_folder() -> Option<PathBuf> {
    let here = std::env::current_dir().ok()?;
    here.ancestors()
        .map(|folder| folder.join(FOLDER))
        .find(|folder| is_course(folder))
}

/// Tells a course, even a broken one, from somebody's unrelated folder of the same name.
fn is_course(folder: &Path) -> bool {
    let mentions = |file: PathBuf, words: [&str; 2]| {
        let bytes = fs::read(file).unwrap_or_default();
        decode(&bytes).is_ok_and(|text| words.iter().all(|word| text.contains(word)))
    };
    let mut entries = fs::read_dir(folder).into_iter().flatten().flatten();
    mentions(folder.join("course.toml"), ["tracks", "summary"])
        || entries.any(|entry| mentions(entry.path().join("lesson.toml"), ["system", "promise"]))
}

fn built_in() -> Result<Files, Failure> {
    let file = |&(path, bytes): &(&str, &[u8])| match decode(bytes) {
        Ok(text) => Ok((path.to_owned(), text)),
        Err(why) => Err(Failure::Failed(format!("the built-in {path}: {why}"))),
    };
    BUILT_IN.iter().map(file).collect()
}

fn compiled(files: &Files, origin: &str) -> Result<Course, Failure> {
    compile(files).map_err(|faults| {
        let first = faults.first().map_or_else(String::new, ToString::to_string);
        Failure::Failed(format!(
            "{origin}: {first} ({} in total; see faultline lint)",
            faults.len()
        ))
    })
}

/// Every text file below a folder, by its path within it, with `/` between the parts.
pub fn read_files(folder: &Path) -> Result<Files, Failure> {
    if !folder.is_dir() {
        return Err(Failure::Refused(format!(
            "{} is not a folder; specify the folder that contains the lesson folders",
            folder.display()
        )));
    }
    let files = read_folder(folder).map_err(Failure::Failed)?;
    if files.get("lesson.toml").is_some_and(|text| is_old(text)) {
        return Err(Failure::Failed(format!(
            "{0} is a lesson in the format of release 4f50318; convert it with `faultline migrate {0}`",
            folder.display()
        )));
    }
    Ok(files)
}

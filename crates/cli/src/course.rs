//! Loading the course, either from a lessons folder or from the copy built into the executable.

mod search;

use std::path::{Path, PathBuf};

use faultline_compiler::course_files::read_folder;
use faultline_compiler::{Compiled, Detail, Selection};
use faultline_input::nearest::did_you_mean;
use faultline_input::text::decode;
use faultline_lesson::parser::folder::{GOALS, INCIDENT};
use faultline_lesson::parser::manifest::is_old;
use faultline_lesson::parser::{Diagnostic, Files};
use faultline_lesson::suite::Suite;
use faultline_lesson::{Course, Lesson};
use faultline_run::{Run, RunError};
use faultline_saved_work::edits::{Edits, StoryName};
use faultline_session::playground;
use faultline_session::sharing::Address;
use faultline_systems::{SystemInfo, find, protocol};

use crate::execute::{execute, warn_if_different};
use crate::failure::{Failure, one_line, say};
use crate::program::UNNAMED;
use crate::source::{Source, names_file};
pub use search::{
    is_course, misnamed_course_file, nearest_folder, resolve_lessons_folder, stray_edits,
};

/// The name of the lessons folder, which is looked for in the working directory and its ancestors.
pub const FOLDER: &str = "lessons";
pub const COURSE_FILE: &str = "course.toml";
pub const BUILT_IN_NAME: &str = "the built-in course";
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

/// Chooses the base course, which supplies any files that a lessons folder lacks.
#[derive(clap::Args)]
pub struct Base {
    /// The folder takes the place of the built-in course, as a fork's does once it is compiled in.
    #[arg(long, hide = true)]
    as_built_in: bool,
}

impl Base {
    /// Combines a folder's files with the base course.
    pub fn select(&self, files: Files) -> Result<Selection, Failure> {
        let base = if self.as_built_in {
            files.clone()
        } else {
            built_in()?
        };
        Ok(Selection::new(files, base))
    }

    /// Like [`select`], but with `--as-built-in` the folder takes no files from the built-in
    /// course.
    pub fn select_folder(&self, folder: &Path) -> Result<Selection, Failure> {
        if self.as_built_in {
            self.select(read_files(folder)?)
        } else {
            select(folder)
        }
    }
}

/// A lesson or a story that a command was given.
pub struct SingleLesson {
    /// A course of that lesson alone. Its options are in the order in which the page shows them.
    pub course: Course,
    /// The whole course's files.
    pub sources: Selection,
    /// The edits in the link, if it was given as one with edits.
    pub linked_edits: Option<Edits>,
}

impl LessonsFolder {
    /// The folder that was named or found; none for the built-in course.
    pub fn folder(&self) -> Option<PathBuf> {
        self.lessons
            .clone()
            .map(resolve_lessons_folder)
            .or_else(nearest_folder)
    }

    /// Warns on standard error of edits files that are misplaced and so have no effect. Commands
    /// that show lessons call this.
    pub fn warn_of_stray_edits(&self) {
        for stray in self.folder().iter().flat_map(|folder| stray_edits(folder)) {
            say(&one_line(&format!("warning: {stray}")));
        }
    }

    /// The course in the lessons folder, or the built-in one if there is no such folder.
    pub fn course_if_any(&self) -> Result<Course, Failure> {
        Ok(self.course_and_sources()?.0.course)
    }

    /// Like [`Self::course_if_any`], with the files that the course was compiled from.
    pub fn course_and_sources(&self) -> Result<(Compiled, Selection), Failure> {
        let (selection, origin) = self.selection()?;
        Ok((compiled(&selection, &origin)?, selection))
    }

    /// Like [`Self::course_and_sources`], but may compile only the `part` that a command needs.
    fn part_and_sources(
        &self,
        part: impl FnOnce(&Selection) -> Option<Compiled>,
    ) -> Result<(Compiled, Selection), Failure> {
        let (selection, origin) = self.selection()?;
        // Any other course is compiled whole, so that its problems are reported.
        let is_built_in = self.folder().is_none() || *selection.files() == built_in()?;
        let part = is_built_in.then(|| part(&selection)).flatten();
        let compiled = part.map_or_else(|| compiled(&selection, &origin), Ok)?;
        Ok((compiled, selection))
    }

    /// A course that includes the lesson or protocol of this name, if there is one. It may be only
    /// an excerpt, which is faster to compile.
    fn course_with(&self, name: &str) -> Result<Compiled, Failure> {
        self.course_with_all(&[name])
    }

    /// Like [`Self::course_with`], for several names.
    pub fn course_with_all(&self, names: &[&str]) -> Result<Compiled, Failure> {
        let part = |selection: &Selection| excerpt(selection, names, Detail::Omitted);
        Ok(self.part_and_sources(part)?.0)
    }

    /// Every lesson, of which all but the named ones may be only outlines.
    pub fn outline_with(&self, slugs: &[&str]) -> Result<(Compiled, Selection), Failure> {
        self.part_and_sources(|selection| excerpt(selection, slugs, Detail::Outline))
    }

    /// A course in which this lesson has its links to other lessons. If no lesson has that name, it
    /// is the whole course.
    pub fn course_around(&self, slug: &str) -> Result<(Compiled, Selection), Failure> {
        self.part_and_sources(|selection| surroundings(selection, slug))
    }

    /// Like [`Self::course_with`], for a name that must be a lesson's. If no lesson has that name,
    /// returns the whole course, so that the error can list its lessons.
    pub fn course_with_lesson(&self, slug: &str) -> Result<Compiled, Failure> {
        let compiled = self.course_with(slug)?;
        match compiled.course.lesson(slug) {
            Some(_) => Ok(compiled),
            None => Ok(self.course_and_sources()?.0),
        }
    }

    /// The course's files, and where they are from.
    pub fn selection(&self) -> Result<(Selection, String), Failure> {
        Ok(match self.folder() {
            Some(folder) => (select(&folder)?, folder.display().to_string()),
            None => (
                Selection::new(built_in()?, Files::new()),
                BUILT_IN_NAME.to_owned(),
            ),
        })
    }

    /// A lesson's opening run. If the course cannot be read, says why on standard error.
    pub fn opening(&self, slug: &str) -> Option<Run> {
        let compiled = self
            .course_with(slug)
            .inspect_err(|why| say(&one_line(&format!("note: {why}"))));
        Some(compiled.ok()?.course.lesson(slug)?.opening.clone())
    }

    /// The lesson that `given` names: a lesson's name or link, or a story's link or file.
    pub fn single_lesson(&self, given: &str) -> Result<SingleLesson, Failure> {
        let (compiled, sources) = self.course_around(given)?;
        let course = &compiled.course;
        self.warn_of_stray_edits();
        let address = if given.contains('#') || names_file(given) {
            match Source::read(given, self)? {
                Source::Link(link) => Address::parse(&link).map_err(Failure::refused)?,
                Source::RunFile(saved) => Address::lesson(saved.run.name()),
                Source::Edits(edits) => return self.edited_lesson(*edits, &compiled, sources),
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
        let mut stories = sources.stories(course).into_iter();
        let published = StoryName::in_address(&address)
            .and_then(|given| stories.find(|(name, _)| given == StoryName::Published(name)));
        let linked = match published {
            Some((_, edits)) => Some(edits),
            None => Edits::in_address(&address).map_err(Failure::refused)?,
        };
        if let Some(edits) = linked {
            return self.edited_lesson(edits, &compiled, sources);
        }
        let mut standalone = None;
        if let Some(story) = address.saved_story().map_err(Failure::refused)? {
            let first = &story.steps[0].moment;
            standalone = Some(Lesson::standalone(first, self.system(&first.system)?));
            for step in story
                .steps
                .into_iter()
                .filter(|step| step.fingerprint.is_some())
            {
                warn_if_different(&execute(course, step.moment, UNNAMED)?, step.fingerprint);
            }
        }
        let lesson = course.lesson(name).or(standalone.as_ref());
        let lesson = lesson.map_or_else(|| lesson_named(course, name), Ok)?;
        let story = address.story(lesson).map_err(Failure::refused)?;
        let mut lesson = story.unwrap_or_else(|| lesson.clone());
        lesson.arrange_options();
        Ok(SingleLesson {
            course: Course::of(lesson),
            sources,
            linked_edits: None,
        })
    }

    /// The copy or the story that a link or a file holds.
    pub fn edited_lesson(
        &self,
        edits: Edits,
        compiled: &Compiled,
        sources: Selection,
    ) -> Result<SingleLesson, Failure> {
        let lesson = self.with_linked_edits(&edits, compiled.unedited(), &sources)?;
        Ok(SingleLesson {
            course: Course::of(lesson),
            sources,
            linked_edits: Some(edits),
        })
    }

    /// The lesson with the edits in a link, which replace any that the course has.
    fn with_linked_edits(
        &self,
        edits: &Edits,
        unedited: &Course,
        sources: &Selection,
    ) -> Result<Lesson, Failure> {
        if edits.has_scenes() {
            let story = sources.story(unedited, edits).annotated_lesson();
            return Ok(Lesson {
                story: Some(edits.to_link().unwrap_or_default()),
                ..story
            });
        }
        let mut lesson = match (&edits.story, unedited.lesson(&edits.lesson)) {
            (Some(story), None) => {
                let system = self.system(&story.system)?;
                let run = Run {
                    lesson: edits.lesson.clone(),
                    ..playground::opening(system)
                };
                Lesson::standalone(&run, system)
            }
            _ => lesson_named(unedited, &edits.lesson)?.clone(),
        };
        if let Some(original) = sources.original(&lesson) {
            lesson = original.apply(edits).annotated_lesson();
        }
        lesson.story = edits.story.as_ref().and_then(|_| edits.to_link().ok());
        if lesson.story.is_none() {
            lesson.arrange_options();
        }
        Ok(lesson)
    }

    /// The system of this name: a built-in one, or the protocol of one of the course's lessons.
    pub fn system(&self, name: &str) -> Result<&'static SystemInfo, Failure> {
        self.course_for(name)?;
        if let Some(system) = find(name) {
            return Ok(system);
        }
        let systems = self.course_if_any()?.systems();
        let names: Vec<_> = systems.iter().map(|info| info.name).collect();
        let hint = did_you_mean(name, names.iter().copied());
        Err(Failure::Refused(format!(
            "{name:?} is not a system; allowed: {}{hint}",
            names.join(", ")
        )))
    }

    /// Installs the course's protocols, unless a stored run's system is already known. If the
    /// system is still unknown afterwards, opening the run reports that.
    pub fn install_protocols(&self, run: &Run) -> Result<(), Failure> {
        self.course_for(&run.system).map(drop)
    }

    /// The course needed to run `name`, a lesson or a protocol. It is empty if `name` is a known
    /// system.
    pub fn course_for(&self, name: &str) -> Result<Course, Failure> {
        if find(name).is_some() {
            Ok(Course::default())
        } else {
            Ok(self.course_with(name)?.course)
        }
    }
}

/// Compiles the lessons that have these names, and the lessons that define their protocols or the
/// protocols of these names. Compiling the `others` whole would take longer than most runs.
fn excerpt(selection: &Selection, names: &[&str], others: Detail) -> Option<Compiled> {
    let files = selection.files();
    let system_of = |slug: &str| {
        let mut lines = files.get(&format!("{slug}/lesson.toml"))?.lines();
        lines.find_map(|line| line.strip_prefix("system = \"")?.strip_suffix('"'))
    };
    let systems: Vec<_> = (names.iter())
        .map(|name| system_of(name).unwrap_or(name))
        .collect();
    let defines_system = |slug: &str| {
        files.contains_key(&format!("{slug}/{}", protocol::FILE))
            && system_of(slug).is_some_and(|system| systems.contains(&system))
    };
    let detail_of = |slug: &str| {
        if names.contains(&slug) || defines_system(slug) {
            Detail::Whole
        } else {
            others
        }
    };
    let compiled = selection.compile_part(&detail_of).ok();
    compiled.filter(|compiled| !compiled.course.lessons.is_empty())
}

/// Compiles a lesson together with those that a post-mortem or a debrief links it with.
fn surroundings(selection: &Selection, slug: &str) -> Option<Compiled> {
    let mentions = |from: &str, to: &str| {
        let text = |file| selection.files().get(&format!("{from}/{file}"));
        let mut texts = [GOALS, INCIDENT].into_iter().filter_map(text);
        texts.any(|text| text.contains(&format!("\"{to}\"")))
    };
    let mut slugs = Vec::from_iter(selection.slugs());
    slugs.retain(|other| *other == slug || mentions(other, slug) || mentions(slug, other));
    (slugs.contains(&slug)).then(|| excerpt(selection, &slugs, Detail::Omitted))?
}

/// The opening run of the lesson called `name`, or a run of that system with its defaults.
pub fn run_named(course: &Course, name: &str, seed: u64) -> Result<Run, Failure> {
    course.run_of(name, seed).map_err(|error| {
        let RunError::UnknownName { allowed, .. } = &error else {
            return Failure::refused(error);
        };
        let no_lessons = if course.lessons.is_empty() {
            " (the lessons folder is empty; see --lessons)"
        } else {
            ""
        };
        let hint = did_you_mean(name, allowed.split(", "));
        Failure::Refused(format!("{error}{no_lessons}{hint}"))
    })
}

/// The lesson of this name.
pub fn lesson_named<'a>(course: &'a Course, name: &str) -> Result<&'a Lesson, Failure> {
    course.lesson(name).ok_or_else(|| {
        let slugs: Vec<_> = course.lessons.iter().map(|lesson| &*lesson.slug).collect();
        let hint = did_you_mean(name, slugs.iter().copied());
        let file = format!("{name}/lesson.toml");
        let hint = if BUILT_IN.iter().any(|(path, _)| *path == file) {
            "; to use the built-in one, add it to `include` in course.toml".to_owned()
        } else {
            hint
        };
        Failure::Refused(if slugs.is_empty() {
            "the lessons folder is empty; see --lessons".to_owned()
        } else {
            format!(
                "{name:?} is not a lesson; allowed: {}{hint}",
                slugs.join(", ")
            )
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

/// The course in a folder, together with the parts that it includes from the built-in course.
pub fn select(folder: &Path) -> Result<Selection, Failure> {
    let files = read_files(folder)?;
    // An empty folder is more likely a mistake than a course. It gets no built-in files, so that
    // its missing course file is reported.
    let base = if files.is_empty() {
        Files::new()
    } else {
        built_in()?
    };
    Ok(Selection::new(files, base))
}

/// A problem as `path:line:column: message`.
pub fn locate(folder: Option<&Path>, selection: &Selection, diagnostic: &Diagnostic) -> String {
    let slug = diagnostic.file.split('/').next().unwrap_or_default();
    match folder.filter(|_| !selection.is_included(slug)) {
        Some(folder) => format!(
            "{}{}{diagnostic}",
            folder.display(),
            std::path::MAIN_SEPARATOR
        ),
        None => format!("{BUILT_IN_NAME}: {diagnostic}"),
    }
}

/// The files of the built-in course.
pub fn built_in() -> Result<Files, Failure> {
    let file = |&(path, bytes): &(&str, &[u8])| match decode(bytes) {
        Ok(text) => Ok((path.to_owned(), text)),
        Err(why) => Err(Failure::Failed(format!("the built-in {path}: {why}"))),
    };
    BUILT_IN.iter().map(file).collect()
}

/// The course, or its first problem.
pub fn compiled(selection: &Selection, origin: &str) -> Result<Compiled, Failure> {
    selection.compile().map_err(|diagnostics| {
        let first = diagnostics
            .first()
            .map_or_else(String::new, ToString::to_string);
        Failure::Failed(format!(
            "{origin}: {first} ({} in total; see faultline lint)",
            diagnostics.len()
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
    if let Some(problem) = misnamed_course_file(folder) {
        return Err(problem);
    }
    let files = read_folder(folder).map_err(Failure::Failed)?;
    if files.get("lesson.toml").is_some_and(|text| is_old(text)) {
        return Err(Failure::Failed(format!(
            "{0} is a lesson in the format of release 0.0.1; convert it with `faultline migrate {0}`",
            folder.display()
        )));
    }
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_excerpt_has_the_same_opening_as_the_course_and_little_else() {
        let selection = Selection::new(built_in().unwrap(), Files::new());
        for lesson in selection.compile().unwrap().course.lessons {
            let subset = excerpt(&selection, &[&lesson.slug], Detail::Omitted)
                .expect(&lesson.slug)
                .course;
            assert_eq!(subset.lesson(&lesson.slug).unwrap().opening, lesson.opening);
            assert!(subset.lessons.len() <= 2, "{}", lesson.slug);
        }
        let paxos = excerpt(&selection, &["paxos"], Detail::Omitted)
            .unwrap()
            .course;
        assert_eq!(paxos.lessons[0].slug, "47-paxos");
        assert!(excerpt(&selection, &["paxso"], Detail::Omitted).is_none());
    }

    #[test]
    fn outlines_and_surroundings_agree_with_the_whole_course() {
        let selection = Selection::new(built_in().unwrap(), Files::new());
        let whole = selection.compile().unwrap().course;
        let outline = excerpt(&selection, &[], Detail::Outline).unwrap().course;
        let headings = |course: &Course| {
            let lessons = course.lessons.iter().cloned();
            Vec::from_iter(lessons.map(|lesson| (lesson.title, lesson.track, lesson.opening)))
        };
        assert_eq!(headings(&outline), headings(&whole));
        for lesson in whole.lessons.iter().step_by(5) {
            let part = surroundings(&selection, &lesson.slug).unwrap().course;
            assert!(part.lesson(&lesson.slug) == Some(lesson), "{}", lesson.slug);
        }
    }
}

//! One course, and the files that it adds to the page.

use std::collections::BTreeSet;
use std::sync::OnceLock;

use faultline_compiler::course_files::{Playgrounds, page_files, playgrounds};
use faultline_compiler::{Compiled, Selection, wants_no_solutions};
use faultline_lesson::{Course, Lesson};
use faultline_run::{RunError, Runner};
use faultline_saved_work::edits::Edits;
use faultline_systems::text::listed;

use crate::article::Edition;
#[cfg(not(target_arch = "wasm32"))]
use rayon::prelude::*;

use crate::maker::{Maker, Recorder, SiteFile};
use crate::opening::{self, Opening};
use crate::solutions::{self, Withheld};
use crate::walk::{self, Wanted};
use crate::{Cache, Files, originals, tape};

const COURSE: &str = "course";
const TAPES: &str = "code/tapes";
const ARTICLES: &str = "read";
/// The suffix of the file with a lesson's solutions in words.
const SOLUTIONS: &str = ".solutions.bin";
/// A summary counts lessons instead of naming them if there are more than this.
const MAX_NAMED_LESSONS: usize = 6;
/// The folders of a site that belong to its course.
pub const FOLDERS: [&str; 3] = [COURSE, TAPES, ARTICLES];

/// A lesson's runs, each with the name of its tape.
type Runs = Result<Vec<(String, Wanted)>, RunError>;

/// A compiled course that is being assembled into a site.
pub struct Assembly {
    selection: Selection,
    course: Course,
    title: Option<String>,
    files: Files,
    withheld: Withheld,
    warnings: Vec<String>,
    /// The runs that need tapes, indexed by lesson.
    runs: Vec<OnceLock<Runs>>,
}

impl Assembly {
    /// A selection that has been compiled, under a title if it has its own.
    pub fn new(selection: &Selection, compiled: &Compiled, title: Option<String>) -> Self {
        let playgrounds = playgrounds();
        let mut assembly = Self::with(selection, compiled.course.clone(), title, &playgrounds);
        if compiled.is_edited() {
            let mut originals = compiled.unedited().clone();
            (originals.lessons).retain(|lesson| selection.edits_of(lesson).is_some());
            let originals = Self::with(selection, originals, None, &playgrounds);
            assembly.add_originals(&compiled.course, &originals);
        }
        assembly.add_edit_warnings(compiled);
        assembly
    }

    /// Like [`Self::new`], but leaves out the solutions and notes that the course does not ask to
    /// publish. `runner` and `cache` are as for [`Self::without_solutions`].
    pub fn for_publishing(
        selection: &Selection,
        compiled: &Compiled,
        title: Option<String>,
        runner: &dyn Runner,
        cache: &Cache,
    ) -> Self {
        if wants_no_solutions(selection) {
            Self::without_solutions(selection, compiled, title, runner, cache)
        } else if has_secrets(selection) {
            let slugs = selection.private_slugs();
            Self::withholding(selection, compiled, title, &slugs, runner, cache)
        } else {
            Self::new(selection, compiled, title)
        }
    }

    /// Like [`Self::new`], but leaves out all solutions and notes. Any of the course's programs that
    /// passes an exercise's tests counts as a solution, so this needs `runner` to run those tests.
    pub fn without_solutions(
        selection: &Selection,
        compiled: &Compiled,
        title: Option<String>,
        runner: &dyn Runner,
        cache: &Cache,
    ) -> Self {
        let lessons = compiled.course.lessons.iter();
        let slugs = lessons.map(|lesson| lesson.slug.clone()).collect();
        Self::withholding(selection, compiled, title, &slugs, runner, cache)
    }

    /// Leaves out the solutions and notes of these lessons, and the notes of all edits.
    fn withholding(
        given: &Selection,
        compiled: &Compiled,
        title: Option<String>,
        slugs: &BTreeSet<String>,
        runner: &dyn Runner,
        cache: &Cache,
    ) -> Self {
        let selection = given.without_edited_notes();
        let secret = selection.private_slugs();
        // Use the unedited course: an exercise or brief that the edits skip can still be opened, so
        // its solution must be withheld too.
        let mut private = compiled.unedited().clone();
        (private.lessons).retain(|lesson| slugs.contains(&lesson.slug));
        let assemble = |mut course: Course, title| {
            let mut playgrounds = playgrounds();
            let mut withheld = solutions::withhold(
                &mut course,
                &private,
                &secret,
                &mut playgrounds,
                runner,
                cache,
            );
            solutions::withhold_debriefs(&mut course, &private, &mut withheld);
            withheld.leak = solutions::answer_elsewhere(&course, &private, &secret).or_else(|| {
                solutions::answer_in_story(&selection, &course, &private, runner, cache)
            });
            let goals = solutions::goal_files(&course, &mut withheld);
            let mut assembly = Self::with(&selection, course, title, &playgrounds);
            assembly.files.extend(goals.into_iter().map(in_course));
            assembly.withheld = withheld;
            assembly
        };
        let full_course = selection.edited(compiled.unedited());
        let mut assembly = assemble(full_course.clone(), title);
        if compiled.is_edited() {
            assembly.add_originals(&full_course, &assemble(compiled.unedited().clone(), None));
        }
        assembly.withheld.has_edited_notes = given.has_edited_notes();
        assembly.add_edit_warnings(compiled);
        assembly.warnings.append(&mut assembly.withheld.warnings);
        assembly
    }

    fn add_edit_warnings(&mut self, compiled: &Compiled) {
        let warnings = compiled.edit_warnings.iter();
        self.warnings.extend(warnings.map(ToString::to_string));
    }

    /// For each lesson in `full_course` that the course has edited, adds the unedited lesson's
    /// files and the edits, which the page's lesson editor needs.
    fn add_originals(&mut self, full_course: &Course, unedited: &Self) {
        let file = |name: &str| unedited.files.get(&format!("{COURSE}/{name}")).cloned();
        for (lesson, published) in full_course.lessons.iter().zip(&self.course.lessons) {
            // Publish a lesson's edits only if nothing but notes was withheld from the lesson.
            // Without solutions they must not reword hints either, since a hint may quote one.
            let is_private = self.withheld.slugs.contains(&lesson.slug);
            let is_publishable = |edits: &Edits| {
                let mut lesson = lesson.clone();
                lesson.notes.clone_from(&published.notes);
                lesson == *published && !(is_private && edits.rewords_hints())
            };
            let files = originals::files(&self.selection, lesson, &is_publishable, &file);
            self.files.extend(files.into_iter().map(in_course));
        }
    }

    fn with(
        selection: &Selection,
        course: Course,
        title: Option<String>,
        playgrounds: &Playgrounds,
    ) -> Self {
        let mut files = page_files(selection, &course, playgrounds);
        files.extend([opening::pages(&course)]);
        let index = Edition::new(&course, title.as_deref()).index();
        Self {
            selection: selection.clone(),
            files: files.into_iter().map(in_course).chain([index]).collect(),
            runs: course.lessons.iter().map(|_| OnceLock::new()).collect(),
            course,
            title,
            withheld: Withheld::default(),
            warnings: Vec::new(),
        }
    }

    /// The files that are available at once: the lessons, and the list of articles.
    pub fn files(&self) -> &Files {
        &self.files
    }

    /// Notes on the content that was left out along with the solutions.
    pub fn withheld(&self) -> &[String] {
        &self.withheld.notes
    }

    /// Says whose solutions and speaker notes the site has.
    pub fn summary(&self) -> String {
        let slugs = self.course.syllabus().map(|lesson| &lesson.slug);
        let (private, public): (Vec<_>, Vec<_>) =
            slugs.partition(|slug| self.withheld.slugs.contains(*slug));
        let name = |slugs: &[&String]| match slugs.len() {
            0 => "no lesson".to_owned(),
            1..=MAX_NAMED_LESSONS => listed(slugs, "and"),
            count => format!("{count} lessons"),
        };
        let edits = if self.withheld.has_edited_notes {
            " The notes in edits are withheld."
        } else {
            ""
        };
        format!(
            "Solutions and speaker notes are published for {}, and withheld for {}.{edits}",
            name(&public),
            name(&private)
        )
    }

    /// Why the site must not be published: it would give away an answer that is to be withheld.
    pub fn leak(&self) -> Option<&str> {
        self.withheld.leak.as_deref()
    }

    /// Warnings about edits that no longer apply, and about content that is still published without
    /// the solutions although it helps with an exercise.
    pub fn warnings(&self) -> &[String] {
        &self.warnings
    }

    /// Makes one of the other files: a tape, their index, a still, a card, part of an article or a
    /// lesson's solutions in words. None if the site has no such file.
    ///
    /// # Errors
    /// A program of the lesson fails.
    pub fn make(&self, address: &str, maker: Maker) -> Result<Option<Vec<u8>>, String> {
        let lessons = || self.course.lessons.iter().enumerate();
        let runs = |index| self.runs(index).iter().flatten();
        if address == in_tapes(tape::INDEX) {
            let all = lessons().flat_map(|(index, _)| runs(index));
            return Ok(Some(index_of(all.map(|(name, _)| &**name))));
        }
        if let Some(requested_name) = tape_name(address) {
            let find =
                |(index, lesson)| Some((lesson, runs(index).find(|run| run.0 == requested_name)?));
            let Some((lesson, run)) = lessons().find_map(find) else {
                return Ok(None);
            };
            return Ok(self.tape(lesson, run, maker)?.map(|tape| tape.content));
        }
        let lesson = |slug: Option<&str>| self.course.lesson(slug?);
        let slugs = [article_slug, opening_slug, solutions_slug].map(|slug_of| slug_of(address));
        let files = match slugs.map(lesson) {
            [Some(lesson), ..] => self.article(lesson, maker),
            [_, Some(lesson), _] => self.opening(lesson, maker),
            [.., Some(lesson)] => self.solutions(lesson, maker),
            _ => Vec::new(),
        };
        let file = files.into_iter().find(|file| file.address == address);
        Ok(file.map(|file| file.content))
    }

    /// Makes every file, and returns them with a warning for each lesson whose steps fail.
    pub fn complete(&self, maker: Maker) -> (Files, Vec<String>) {
        let lessons = 0..self.runs.len();
        // Parallelism helps although only one thread runs Python at a time, because the figures
        // take as long as the Python does.
        #[cfg(not(target_arch = "wasm32"))]
        let lessons = lessons.into_par_iter().with_max_len(1);
        let generated: Vec<_> = lessons
            .map(|index| self.lesson_files(index, maker))
            .collect();
        let mut files = self.files.clone();
        let mut warnings = Vec::new();
        let mut inventory = serde_json::Map::new();
        for (generated, warning) in generated {
            warnings.extend(warning);
            for file in generated {
                inventory.insert(file.address.clone(), file.key.into());
                files.insert(file.address, file.content);
            }
        }
        let index = index_of(files.keys().filter_map(|address| tape_name(address)));
        files.insert(in_tapes(tape::INDEX), index);
        let inventory = serde_json::Value::from(inventory).to_string();
        files.insert(crate::INVENTORY.to_owned(), inventory.into_bytes());
        (files, warnings)
    }

    /// Puts the files of the lesson at this index into the cache, and returns whether there is such
    /// a lesson. WebAssembly has no threads, so several instances share the work in this way.
    pub fn cache_lesson(&self, index: usize, maker: Maker) -> bool {
        let exists = index < self.runs.len();
        if exists {
            self.lesson_files(index, maker);
        }
        exists
    }

    /// A lesson's tapes, opening, article and solutions, and its first failure.
    fn lesson_files(&self, index: usize, maker: Maker) -> (Vec<SiteFile>, Option<String>) {
        let lesson = &self.course.lessons[index];
        let runs = self.runs(index);
        let mut warning = runs.as_ref().err().map(|why| failure(lesson, why));
        let mut generated = Vec::new();
        for run in runs.iter().flatten() {
            match self.tape(lesson, run, maker) {
                Ok(tape) => generated.extend(tape),
                Err(why) => warning = warning.or(Some(why)),
            }
        }
        generated.extend(self.opening(lesson, maker));
        generated.extend(self.article(lesson, maker));
        generated.extend(self.solutions(lesson, maker));
        (generated, warning)
    }

    fn runs(&self, lesson: usize) -> &Runs {
        self.runs[lesson].get_or_init(|| {
            let runs = walk::runs_of(&self.course.lessons[lesson])?;
            let named = |run: Wanted| (tape::name(&run.request), run);
            Ok(runs.into_iter().map(named).collect())
        })
    }

    /// Makes a run's tape. `None` if the program fails and is allowed to; the page then runs it, to
    /// show the error.
    fn tape(
        &self,
        lesson: &Lesson,
        (name, run): &(String, Wanted),
        maker: Maker,
    ) -> Result<Option<SiteFile>, String> {
        match self.recorder(lesson, maker).tape(&run.request) {
            Ok((key, content)) => Ok(Some(SiteFile {
                address: in_tapes(&format!("{name}.bin")),
                key,
                content,
            })),
            Err(why) if run.must_run => Err(failure(lesson, &why)),
            Err(_) => Ok(None),
        }
    }

    fn article(&self, lesson: &Lesson, maker: Maker) -> Vec<SiteFile> {
        let edition = Edition::new(&self.course, self.title.as_deref());
        (self.recorder(lesson, maker)).article(&edition, self.selection.files(), lesson)
    }

    fn opening(&self, lesson: &Lesson, maker: Maker) -> Vec<SiteFile> {
        let addresses = opening::SUFFIXES.map(|suffix| format!("{COURSE}/{}{suffix}", lesson.slug));
        let opening = Opening::new(&self.selection, lesson);
        self.recorder(lesson, maker)
            .opening(lesson, &opening, addresses)
    }

    fn solutions(&self, lesson: &Lesson, maker: Maker) -> Vec<SiteFile> {
        if self.withheld.slugs.contains(&lesson.slug) {
            return Vec::new();
        }
        let address = format!("{COURSE}/{}{SOLUTIONS}", lesson.slug);
        self.recorder(lesson, maker).solutions(lesson, address)
    }

    fn recorder<'a>(&'a self, lesson: &Lesson, maker: Maker<'a>) -> Recorder<'a> {
        let is_private = self.withheld.slugs.contains(&lesson.slug);
        let originals = is_private.then_some(&self.withheld.originals);
        Recorder { maker, originals }
    }
}

/// Whether a course has any solution or note that it does not ask to publish.
pub fn has_secrets(selection: &Selection) -> bool {
    wants_no_solutions(selection)
        || !selection.private_slugs().is_empty()
        || !selection.publishes_all_solutions() && selection.has_edited_notes()
}

fn in_course((name, content): (String, Vec<u8>)) -> (String, Vec<u8>) {
    (format!("{COURSE}/{name}"), content)
}

fn in_tapes(name: &str) -> String {
    format!("{TAPES}/{name}")
}

fn tape_name(address: &str) -> Option<&str> {
    within(address, TAPES)?.strip_suffix(".bin")
}

/// The lesson to whose article a file belongs.
fn article_slug(address: &str) -> Option<&str> {
    let page = || within(address, ARTICLES)?.strip_suffix("/index.html");
    page().or_else(|| within(address, COURSE)?.strip_suffix(".figures.bin"))
}

/// The lesson whose opening a file shows.
fn opening_slug(address: &str) -> Option<&str> {
    let name = within(address, COURSE)?;
    opening::SUFFIXES
        .into_iter()
        .find_map(|suffix| name.strip_suffix(suffix))
}

fn solutions_slug(address: &str) -> Option<&str> {
    within(address, COURSE)?.strip_suffix(SOLUTIONS)
}

fn within<'a>(address: &'a str, folder: &str) -> Option<&'a str> {
    address.strip_prefix(folder)?.strip_prefix('/')
}

fn index_of<'a>(names: impl Iterator<Item = &'a str>) -> Vec<u8> {
    serde_json::Value::from_iter(names).to_string().into_bytes()
}

fn failure(lesson: &Lesson, why: &dyn std::fmt::Display) -> String {
    format!(
        "a step of {} fails: {why} (see faultline lint)",
        lesson.slug
    )
}

//! The lesson compiler: makes a course of lesson folders, and lints it by playing it through.
//!
//! A lesson is a folder `NN-slug` with `lesson.toml` (everything a machine acts on) and
//! `lesson.md` (everything a person reads); `course.toml` beside the folders names the tracks,
//! and `glossary.toml` defines the terms.
//! [`course_files`] reads the files into a map from path to text, so that nothing else here needs a
//! file system.
//!
//! Because lint plays every lesson, a change to a system cannot silently falsify the numbers in its
//! prose. From format 5, lint also paints each step, and checks that the picture shows what the
//! text names.

// This crate's tests only run natively, so a wasm32 test build compiles it as empty.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]

mod captions;
mod course_file;
pub mod course_files;
mod deeper;
mod designs;
mod draft;
mod draw;
mod edits;
mod figures;
mod glossary;
mod goals;
mod lead_in;
mod mentions;
pub mod migrate;
mod outline;
mod painted;
mod paths;
mod play;
mod practice;
mod protocol;
mod questions;
pub mod screens;
mod selection;
mod sliders;
mod step_picture;
mod still;
pub mod stops;
mod suites;
mod sweeps;
mod syllabus;
mod withheld;

use faultline_lesson::Course;
use faultline_lesson::parser::{Diagnostic, Diagnostics, Files, folder, manifest, prose, rules};
use faultline_run::Engine;
use faultline_session::Session;

use designs::Designs;
use draft::Draft;
use glossary::Glossary;
use protocol::Checks;

pub use course_file::{broker_of, title_problem, wants_no_solutions};
pub use edits::{Applied, edits_of};
pub use goals::{
    brief::{AnswerKey, Trick, answer_keys_of, briefs_about, solution_in_words},
    incident::incidents_about,
};
pub use selection::Selection;
pub use sliders::{as_shown, offered_slider, sentences_at_stops};
pub use step_picture::StepPicture;
pub use still::still;
pub use sweeps::sweeps_of;
pub use withheld::{is_withheld, withhold};

/// Reads a lessons folder.
///
/// # Errors
/// Everything that is wrong with it, by file, line and column, except what shows only when the
/// lessons are played: [`lint`] finds that too.
pub fn compile(files: &Files) -> Result<Course, Vec<Diagnostic>> {
    Selection::new(files.clone(), Files::new()).compile()
}

/// Reports every problem in a lessons folder: the errors from [`compile`], and those found by
/// playing each lesson's steps in order. Lessons with code are played only if `engine` is given.
/// Wherever the learner must write code, the starter code must fail and the solution must pass.
pub fn lint(files: &Files, engine: Option<&dyn Engine>) -> Vec<Diagnostic> {
    lint_pictures(files, engine, &mut |_| {})
}

/// [`lint`], calling back with the picture of every step that it plays.
pub fn lint_pictures(
    files: &Files,
    engine: Option<&dyn Engine>,
    watch: &mut dyn FnMut(&StepPicture),
) -> Vec<Diagnostic> {
    let selection = Selection::new(files.clone(), Files::new());
    lint_lessons(&selection, &|_| true, engine, watch)
}

impl Selection {
    /// Reads the course.
    ///
    /// # Errors
    /// As [`compile`].
    pub fn compile(&self) -> Result<Course, Vec<Diagnostic>> {
        let mut diagnostics = Diagnostics::default();
        let unedited = self.has_edits().then(|| self.without_edits());
        let (mut course, ..) = read(unedited.as_ref().unwrap_or(self), &mut diagnostics);
        let mut diagnostics = diagnostics.sorted();
        if diagnostics.is_empty() {
            diagnostics = self.edit(&mut course);
        }
        if diagnostics.is_empty() {
            Ok(course)
        } else {
            Err(diagnostics)
        }
    }

    /// The glossary's search keywords, each with the name of its term.
    pub fn keywords(&self) -> Vec<(String, String)> {
        Glossary::read(self, &mut Diagnostics::default()).keywords
    }

    /// As [`lint`], but plays only the lessons whose slugs are wanted.
    pub fn lint(
        &self,
        is_wanted: &dyn Fn(&str) -> bool,
        engine: Option<&dyn Engine>,
    ) -> Vec<Diagnostic> {
        self.lint_watching(is_wanted, engine, &mut |_| {})
    }

    /// As [`Self::lint`], but calls `watch` with the session at the start of each step that it
    /// plays.
    pub fn lint_watching(
        &self,
        is_wanted: &dyn Fn(&str) -> bool,
        engine: Option<&dyn Engine>,
        watch: &mut dyn FnMut(&Session),
    ) -> Vec<Diagnostic> {
        lint_lessons(self, is_wanted, engine, &mut |picture| {
            watch(picture.session)
        })
    }
}

fn lint_lessons(
    selection: &Selection,
    is_wanted: &dyn Fn(&str) -> bool,
    engine: Option<&dyn Engine>,
    watch: &mut dyn FnMut(&StepPicture),
) -> Vec<Diagnostic> {
    let mut diagnostics = Diagnostics::default();
    // The lessons are played as their authors wrote them.
    let unedited = selection.has_edits().then(|| selection.without_edits());
    let edited = selection;
    let selection = unedited.as_ref().unwrap_or(selection);
    let (course, drafts, glossary) = read(selection, &mut diagnostics);
    for draft in drafts.iter().filter(|draft| is_wanted(&draft.lesson.slug)) {
        // A lesson that already has errors may not open, so it is not played.
        if !diagnostics.any_in(&draft.lesson.slug) {
            let charts = sweeps::prove(&selection.files, &draft.lesson, engine, &mut diagnostics);
            let mut step_runs = Vec::new();
            let watch = &mut |picture: &StepPicture| {
                step_runs.push(picture.session.run());
                watch(picture);
            };
            play::play(&course, draft, &charts, engine, watch, &mut diagnostics);
            goals::prove(
                &selection.files,
                &course,
                &draft.lesson,
                engine,
                &mut diagnostics,
            );
            practice::prove(&selection.files, &draft.lesson, &mut diagnostics);
            sliders::check(&course, draft, &step_runs, engine, &mut diagnostics);
            if let Some(runner) = engine.and_then(Engine::runner) {
                for suite in draft.lesson.suites.iter() {
                    suites::smoke_test(&draft.lesson, suite, runner, &mut diagnostics);
                }
            }
        }
        deeper::check(draft, &mut diagnostics);
        if draft.manifest.is_strict() {
            glossary.check_teaches(draft, &mut diagnostics);
            rules::check_feedback(
                &draft.manifest,
                &draft.lesson,
                &draft.toml,
                &mut diagnostics,
            );
        }
    }
    let mut diagnostics = diagnostics.sorted();
    diagnostics.extend(edited.apply_edits(&course).errors);
    diagnostics
}

/// Reads as much of the course as possible, and reports the errors in the rest.
fn read<'a>(
    selection: &'a Selection,
    diagnostics: &mut Diagnostics,
) -> (Course, Vec<Draft<'a>>, Glossary) {
    let files = &selection.files;
    let folders = folder::sort_out(files, diagnostics);
    let own_tracks = course_file::check(selection, diagnostics);
    let mut tracks = selection.tracks();
    let former_tracks = selection.former_tracks();
    let slugs = selection.known();
    let mut glossary = Glossary::read(selection, diagnostics);
    // Stop if `course.toml` is malformed. Its tracks and included lessons are then unknown, so
    // valid lessons that name them would get spurious errors.
    if course_file::CourseFile::is_malformed(files) {
        return (Course::default(), Vec::new(), glossary);
    }
    let mut drafts = Vec::new();
    let mut protocols = Vec::new();
    for folder in &folders {
        let manifest = manifest::read(&folder.toml, diagnostics);
        if manifest.is_none() && migrate::is_old(folder.toml.text) {
            continue;
        }
        let prose = prose::read(&folder.md, &slugs, diagnostics);
        let Some(mut manifest) = manifest else {
            continue;
        };
        let designs = Designs {
            files,
            slug: folder.slug,
        };
        if !designs.install(&mut manifest, &folder.toml, diagnostics) {
            continue;
        }
        if !protocol::install(folder, &manifest, &mut protocols, diagnostics) {
            continue;
        }
        let system = faultline_systems::find(manifest.system.get_ref());
        let liveness = system.map(Checks::of).unwrap_or_default().liveness;
        rules::check_manifest(&manifest, &tracks, &liveness, &folder.toml, diagnostics);
        rules::check_alone(&manifest, folder, diagnostics);
        rules::check_code(&manifest, folder, diagnostics);
        sliders::check_templates(&manifest, &folder.toml, diagnostics);
        rules::check_steps_match(&manifest, &folder.toml, &prose, &folder.md, diagnostics);
        let mut lesson = folder::assemble(folder, &manifest, prose);
        if lesson.duration.is_empty()
            && let Some(info) = faultline_systems::find(&lesson.opening.system)
        {
            lesson.duration = info.duration.to_string();
        }
        // Take the protocol's source from the system rather than from this folder. Several lessons
        // may share a protocol, and only the first has its file.
        if let Some(protocol) =
            faultline_systems::find(&lesson.opening.system).and_then(|system| system.protocol)
        {
            lesson.has_protocol = true;
            let pars = lesson.puzzles.iter_mut().map(|puzzle| &mut puzzle.par);
            let runs = [&mut lesson.opening]
                .into_iter()
                .chain(&mut lesson.reference);
            for run in runs.chain(pars) {
                run.code.clone_from(&protocol.source);
            }
            lesson.code.get_or_insert_default();
        }
        lesson.suites = suites::read(folder, &lesson, diagnostics).into();
        goals::add_to(files, &mut lesson, diagnostics);
        goals::incident::add_to(selection, &mut lesson, diagnostics);
        goals::brief::check(selection, &lesson, diagnostics);
        practice::add_to(files, &mut lesson, diagnostics);
        let (questions, main_questions) = questions::read(files, folder.slug, diagnostics);
        let has_deeper_questions = main_questions < questions.len();
        lesson.questions = questions;
        if let Some(part) = &mut lesson.main_part {
            part.questions = main_questions;
        }
        sweeps::mark_steps(files, &mut lesson, diagnostics);
        sliders::assign(files, &manifest, &mut lesson);
        glossary.link(&mut lesson);
        selection.unlink_omitted(&mut lesson);
        syllabus::assign_track(&mut lesson, &own_tracks, &former_tracks, selection);
        drafts.push(Draft {
            lesson,
            manifest,
            toml: folder.toml,
            md: folder.md,
            wrong_programs: folder.wrong_programs(),
            has_deeper_questions,
            is_incident: files.contains_key(&format!("{}/{}", folder.slug, folder::INCIDENT)),
        });
    }
    let lessons: Vec<_> = drafts.iter().map(|draft| draft.lesson.clone()).collect();
    tracks.retain_mut(|track| {
        (track.order).retain(|slug| lessons.iter().any(|lesson| lesson.slug == *slug));
        lessons.iter().any(|lesson| lesson.track == track.id)
    });
    let mut course = Course {
        tracks,
        lessons,
        glossary: glossary.terms.clone(),
        ..Course::default()
    };
    selection.add_paths(&mut course);
    syllabus::check_numbers(&folders, selection, diagnostics);
    syllabus::check_order(files, &own_tracks, &slugs, diagnostics);
    syllabus::check_prerequisites(&mut course, &drafts, selection, diagnostics);
    paths::check(selection, &course, diagnostics);
    (course, drafts, glossary)
}

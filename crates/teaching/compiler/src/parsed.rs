//! A course whose files have been parsed, once, for compiling and linting alike.

use faultline_lesson::parser::{Diagnostic, Diagnostics, rules};
use faultline_lesson::{Course, Lesson};
use faultline_run::Engine;

use crate::draft::Draft;
use crate::edits::Applied;
use crate::glossary::Glossary;
use crate::read::{Detail, read};
use crate::{AnswerKey, Selection, StepPicture, deeper, goals, play, sliders, suites, sweeps};

/// A selection's lessons, as far as they could be read, with the positions of their parts.
pub struct Parsed<'a> {
    selection: &'a Selection,
    /// The lessons as their authors wrote them.
    course: Course,
    drafts: Vec<Draft<'a>>,
    glossary: Glossary,
    diagnostics: Diagnostics,
    edits: Applied,
}

/// A course without errors, with the data that only its tools need.
#[derive(Clone)]
pub struct Compiled {
    /// The course, with its edits applied.
    pub course: Course,
    /// The problems of the edits that do not prevent publication.
    pub edit_warnings: Vec<Diagnostic>,
    unedited: Option<Course>,
    answer_keys: Vec<AnswerKey>,
}

impl Compiled {
    /// Whether any lesson has edits.
    pub fn is_edited(&self) -> bool {
        self.unedited.is_some()
    }

    /// The lessons as their authors wrote them.
    pub fn unedited(&self) -> &Course {
        self.unedited.as_ref().unwrap_or(&self.course)
    }

    /// The answer keys of a lesson's briefs.
    pub fn answer_keys<'a>(&'a self, lesson: &'a Lesson) -> impl Iterator<Item = &'a AnswerKey> {
        self.answer_keys.iter().filter(|key| {
            key.goal.start.lesson == lesson.slug && lesson.goal(&key.goal.id).is_some()
        })
    }
}

impl Selection {
    /// Parses the course, for a caller that needs more than one of [`Parsed`]'s results.
    pub fn parse(&self) -> Parsed<'_> {
        self.parse_in_detail(&|_| Detail::Whole)
    }

    /// Compiles only as much of each lesson as the caller needs, with the whole ones first. The
    /// course must be known to be valid, because a part of it cannot be checked.
    ///
    /// # Errors
    /// Edits that need more of the course.
    pub fn compile_part(
        &self,
        detail_of: &dyn Fn(&str) -> Detail,
    ) -> Result<Compiled, Vec<Diagnostic>> {
        let mut parsed = self.parse_in_detail(detail_of);
        parsed.diagnostics = Diagnostics::default();
        parsed.compile()
    }

    fn parse_in_detail(&self, detail_of: &dyn Fn(&str) -> Detail) -> Parsed<'_> {
        let mut diagnostics = Diagnostics::default();
        let (course, drafts, glossary) = read(self, detail_of, &mut diagnostics);
        Parsed {
            selection: self,
            edits: self.apply_edits(&course),
            course,
            drafts,
            glossary,
            diagnostics,
        }
    }

    /// Parses and compiles the course.
    ///
    /// # Errors
    /// As [`Parsed::compile`].
    pub fn compile(&self) -> Result<Compiled, Vec<Diagnostic>> {
        self.parse().compile()
    }
}

impl Parsed<'_> {
    /// The lessons as their authors wrote them; none if they have errors.
    pub fn unedited(&self) -> Option<&Course> {
        self.diagnostics.is_empty().then_some(&self.course)
    }

    /// The problems of the edits that do not prevent publication; none if the lessons have errors.
    pub fn edit_warnings(&self) -> &[Diagnostic] {
        self.unedited().map_or(&[], |_| &self.edits.warnings)
    }

    /// Compiles the course.
    ///
    /// # Errors
    /// Everything that is wrong with it, by file, line and column, except what shows only when the
    /// lessons are played: [`Self::lint`] finds that too.
    pub fn compile(&self) -> Result<Compiled, Vec<Diagnostic>> {
        let unedited = (self.unedited()).ok_or_else(|| self.diagnostics.clone().sorted())?;
        if !self.edits.errors.is_empty() {
            return Err(self.edits.errors.clone());
        }
        let goal_files = self.drafts.iter().flat_map(|draft| &draft.goals);
        let answer_keys = goal_files.flat_map(|file| &file.answer_keys);
        Ok(Compiled {
            course: self.edits.course(self.selection, unedited),
            edit_warnings: self.edits.warnings.clone(),
            unedited: (!self.edits.is_empty()).then(|| unedited.clone()),
            answer_keys: answer_keys.cloned().collect(),
        })
    }

    /// As [`lint`](crate::lint), but plays only the lessons whose slugs are wanted.
    pub fn lint(
        &self,
        is_wanted: &dyn Fn(&str) -> bool,
        engine: Option<&dyn Engine>,
    ) -> Vec<Diagnostic> {
        self.lint_watching(is_wanted, engine, &mut |_| {})
    }

    /// As [`Self::lint`], but calls `watch` with the picture of every step that it plays.
    pub fn lint_watching(
        &self,
        is_wanted: &dyn Fn(&str) -> bool,
        engine: Option<&dyn Engine>,
        watch: &mut dyn FnMut(&StepPicture),
    ) -> Vec<Diagnostic> {
        let mut diagnostics = self.diagnostics.clone();
        let drafts = self.drafts.iter();
        for draft in drafts.filter(|draft| is_wanted(&draft.lesson.slug)) {
            // A lesson that already has errors may not open, so it is not played.
            if !diagnostics.any_in(&draft.lesson.slug) {
                self.play(draft, engine, watch, &mut diagnostics);
            }
            deeper::check(draft, &mut diagnostics);
            if draft.manifest.is_strict() {
                self.glossary.check_teaches(draft, &mut diagnostics);
                rules::check_feedback(
                    &draft.manifest,
                    &draft.lesson,
                    &draft.toml,
                    &mut diagnostics,
                );
            }
        }
        let mut diagnostics = diagnostics.sorted();
        diagnostics.extend_from_slice(&self.edits.errors);
        diagnostics
    }

    /// Plays a lesson's sweeps, steps, goals, practice problems, sliders and exercises.
    fn play(
        &self,
        draft: &Draft,
        engine: Option<&dyn Engine>,
        watch: &mut dyn FnMut(&StepPicture),
        diagnostics: &mut Diagnostics,
    ) {
        let course = &self.course;
        let charts = sweeps::prove(draft, engine, diagnostics);
        let mut step_runs = Vec::new();
        let watch = &mut |picture: &StepPicture| {
            step_runs.push(picture.session.run());
            watch(picture);
        };
        play::play(course, draft, &charts, engine, watch, diagnostics);
        goals::prove(course, draft, engine, diagnostics);
        if let Some(practice) = &draft.practice {
            practice.prove(&draft.lesson, diagnostics);
        }
        sliders::check(course, draft, &step_runs, engine, diagnostics);
        if let Some(runner) = engine.and_then(Engine::runner) {
            for suite in draft.lesson.suites.iter() {
                suites::smoke_test(&draft.lesson, suite, runner, diagnostics);
            }
        }
    }
}

//! Takes the solutions and the speaker notes out of a course's private lessons.
//!
//! A lesson's text describes the runs of the programs that its steps load, so a program that gives
//! a solution away cannot simply be dropped. It is replaced by a placeholder program, a *stand-in*,
//! whose tapes are recorded by running the original. The stage then plays as before, but the
//! original's source is in no published file.

mod debriefs;
mod exercise;
mod goals;
mod stories;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use faultline_compiler::course_files::Playgrounds;
use faultline_lesson::{Block, Course, Inline, Lesson};
use faultline_run::Runner;

pub use debriefs::{answer_elsewhere, withhold_debriefs};
use exercise::Exercise;
pub use goals::goal_files;
pub use stories::answer_in_story;

use crate::Cache;

/// A map from each stand-in to the program that it replaces.
pub type Originals = BTreeMap<String, String>;

/// The text that replaces a quoted solution.
const OMITTED_TEXT: &str = "(solution not published)";

#[derive(Default)]
pub struct Withheld {
    /// The private lessons.
    pub slugs: BTreeSet<String>,
    /// Whether notes were removed from the course's edits.
    pub has_edited_notes: bool,
    pub originals: Originals,
    /// Notes on the content that was left out, apart from the solutions themselves.
    pub notes: Vec<String>,
    /// Warnings about content that stays, although it helps with an exercise.
    pub warnings: Vec<String>,
    /// An answer that could not be left out.
    pub leak: Option<String>,
}

/// Takes the solutions and notes out of those lessons of a course that `original` has unedited. The
/// playgrounds lose their solutions only if that is every lesson, since they are built in.
/// `secret` names the lessons whose solutions are not public elsewhere.
pub fn withhold(
    course: &mut Course,
    original: &Course,
    secret: &BTreeSet<String>,
    playgrounds: &mut Playgrounds,
    runner: &dyn Runner,
    cache: &Cache,
) -> Withheld {
    let exercises = Exercise::all(original);
    let mut filter = Filter {
        exercises: &exercises,
        secret,
        runner,
        cache,
        withheld: Withheld::default(),
    };
    let slugs = original.lessons.iter().map(|lesson| lesson.slug.clone());
    filter.withheld.slugs = slugs.collect();
    for lesson in &mut course.lessons {
        if !filter.withheld.slugs.contains(&lesson.slug) {
            continue;
        }
        lesson.notes.clear();
        filter.scripted_programs(lesson);
        filter.menus(lesson);
        filter.text(lesson);
        if let Some(code) = &mut lesson.code {
            code.solution.clear();
        }
        (lesson.steps.iter_mut()).for_each(|step| step.solution.clear());
    }
    if original.lessons.len() == course.lessons.len() {
        for (system, programs) in playgrounds {
            filter.playground(system, programs);
        }
    }
    filter.withheld.notes.dedup();
    filter.withheld
}

/// Gives each goal the program that its step now has, and each challenge the opening's, since the
/// goals hold copies of the programs that stand-ins have replaced. A puzzle's run has its own.
fn update_goal_programs(lesson: &mut Lesson) {
    let mut goals = lesson.goals.to_vec();
    for goal in &mut goals {
        if goal.puzzle.is_none() && !goal.start.code.is_empty() {
            let step = lesson.steps.iter().position(|step| step.id == goal.id);
            goal.start.code = lesson.moment(step.unwrap_or(0)).code;
        }
    }
    lesson.set_goals(goals);
}

struct Filter<'a> {
    exercises: &'a [Exercise],
    secret: &'a BTreeSet<String>,
    runner: &'a dyn Runner,
    cache: &'a Cache,
    withheld: Withheld,
}

impl<'a> Filter<'a> {
    /// The first exercise whose solution a program contains.
    fn exercise_copied_in(&self, program: &str) -> Option<&'a Exercise> {
        self.exercises
            .iter()
            .find(|exercise| exercise.is_copied_in(program))
    }

    /// The first of some exercises whose tests a lesson's program passes.
    fn exercise_passed_by(
        &self,
        system: &str,
        program: &str,
        among: impl Fn(&Exercise) -> bool,
    ) -> Option<&'a Exercise> {
        let mut exercises = self.exercises.iter().filter(|exercise| among(exercise));
        exercises.find(|exercise| {
            !program.is_empty() && exercise.accepts(system, program, self.runner, self.cache)
        })
    }

    /// Drops the examples and failure buttons that solve any exercise.
    fn menus(&mut self, lesson: &mut Lesson) {
        let slug = &lesson.slug;
        let system = &lesson.opening.system;
        let mut keep = |kind: &str, label: &str, program: &str| {
            if lesson.has_protocol && program == lesson.opening.code {
                return true;
            }
            // A program that the steps also use has been checked already by `scripted_programs`. If
            // it is still there it is published anyway, so do not drop it here merely for passing
            // tests.
            let is_scripted = program == lesson.opening.code
                || lesson.steps.iter().any(|step| step.action.code == program);
            let solved = self.exercise_copied_in(program);
            let solved =
                solved.or_else(|| self.exercise_passed_by(system, program, |_| !is_scripted));
            if let Some(Exercise { lesson, .. }) = solved {
                let note = format!("{slug}: the {kind} {label:?}, which solves {lesson}");
                self.withheld.notes.push(note);
            }
            solved.is_none()
        };
        if let Some(code) = &mut lesson.code {
            (code.examples).retain(|example| keep("example", &example.label, &example.code));
        }
        (lesson.failures).retain(|failure| keep("failure button", &failure.label, &failure.code));
    }

    /// Replaces the starter and the programs of the steps and their sweeps where they give a solution away.
    fn scripted_programs(&mut self, lesson: &mut Lesson) {
        let slug = lesson.slug.clone();
        let system = lesson.opening.system.clone();
        let protocol = lesson.protocol().to_owned();
        let exercises = (0..lesson.steps.len()).filter(|index| lesson.steps[*index].by_code);
        let mut starts: Vec<_> = exercises.map(|index| lesson.moment(index).code).collect();
        // In a protocol lesson the opening program is `protocol.py`, the subject of the lesson, so
        // it always stays. Check the exercise's separate starter instead.
        let starter = match &mut lesson.code {
            Some(code) if lesson.has_protocol => &mut code.starter,
            _ => &mut lesson.opening.code,
        };
        starts.push(starter.clone());
        let mut places = vec![("the starter".to_owned(), starter)];
        for step in &mut lesson.steps {
            let place = format!("the program of step {:?}", step.id);
            places.push((place, &mut step.action.code));
            if let Some(sweep) = &mut step.sweep {
                let place = format!("the program of the sweep in step {:?}", step.id);
                places.push((place, &mut Arc::make_mut(sweep).run.code));
            }
        }
        let mut helped_exercise = None;
        places.retain(|(_, program)| protocol.is_empty() || **program != protocol);
        for (place, program) in places {
            // An exercise needs its starting program, so keep that even if it passes another
            // lesson's tests, provided that anyone can look up that lesson's solution.
            let is_start = starts.contains(program);
            let is_fatal = |exercise: &Exercise| {
                !is_start || exercise.lesson == slug || self.secret.contains(&exercise.lesson)
            };
            let solved = self.exercise_copied_in(program);
            if let Some(solved) =
                solved.or_else(|| self.exercise_passed_by(&system, program, is_fatal))
            {
                let note = format!("{slug}: {place}, which solves {}", solved.lesson);
                self.withheld.notes.push(note);
                *program = self.stand_in(program, solved);
            } else if helped_exercise.is_none() {
                helped_exercise = self
                    .exercise_passed_by(&system, program, |_| true)
                    .map(|exercise| (place, exercise));
            }
        }
        if let Some((place, Exercise { lesson, .. })) = helped_exercise {
            self.withheld.warnings.push(format!(
                "{slug}: {place} passes the tests of {lesson}, but an exercise starts from it; \
                 consider publishing {slug} after {lesson} is due"
            ));
        }
        if let Some(code) = lesson.code.as_mut().filter(|_| !lesson.has_protocol) {
            code.starter.clone_from(&lesson.opening.code);
        }
        if let Some(reference) = &mut lesson.reference {
            reference.code.clone_from(&lesson.opening.code);
        }
        update_goal_programs(lesson);
    }

    /// Drops the scenarios of a playground that solve any exercise.
    fn playground(&mut self, system: &str, programs: &mut [Option<String>]) {
        let mut last = None;
        for slot in programs.iter_mut() {
            let program = slot.as_deref().unwrap_or_default();
            let solved = self.exercise_copied_in(program);
            if let Some(solved) =
                solved.or_else(|| self.exercise_passed_by(system, program, |_| true))
            {
                let lesson = &solved.lesson;
                let note = format!("the {system} playground: a scenario that solves {lesson}");
                self.withheld.notes.push(note);
                *slot = None;
                last = Some(solved);
            }
        }
        // A playground needs at least one program, so fall back to the exercise's starter.
        if let Some(solved) = last.filter(|_| programs.iter().all(Option::is_none)) {
            let starter = self.starter(solved);
            programs[0] = Some(format!(
                "# This scenario's program solves an exercise, so it is not published here.\n\n{starter}"
            ));
        }
    }

    /// The program that an exercise starts from, or an earlier one if that is itself a solution.
    fn starter(&self, exercise: &'a Exercise) -> &'a str {
        let solves = |other: &Exercise, program: &str| {
            other.is_copied_in(program)
                || self.secret.contains(&other.lesson)
                    && other.accepts(exercise.system(), program, self.runner, self.cache)
        };
        let mut starter = exercise.starter.as_str();
        for earlier in self.exercises.iter().rev() {
            if solves(earlier, starter) {
                starter = &earlier.starter;
            }
        }
        let is_solution = self.exercises.iter().any(|other| solves(other, starter));
        if is_solution { "" } else { starter }
    }

    /// The solved exercise's starting program, under a comment that explains it.
    fn stand_in(&mut self, program: &str, solved: &'a Exercise) -> String {
        let originals = &self.withheld.originals;
        if let Some((known, _)) = originals.iter().find(|(_, original)| *original == program) {
            return known.clone();
        }
        let starter = self.starter(solved);
        // The number makes each stand-in unique, so that different programs get different tapes.
        let stand_in = format!(
            "# The stage plays recording {} of a program\n\
             # that is not published, because it solves\n\
             # \"{}\".\n\
             # To experiment, put your own solution here.\n\n{starter}",
            originals.len() + 1,
            solved.title,
        );
        (self.withheld.originals).insert(stand_in.clone(), program.to_owned());
        stand_in
    }

    /// Removes quoted solutions.
    fn text(&mut self, lesson: &mut Lesson) {
        let slug = lesson.slug.clone();
        let lesson_exercises = || {
            self.exercises
                .iter()
                .filter(|exercise| exercise.lesson == slug)
        };
        let is_solution = |code: &str| {
            lesson_exercises().any(|exercise| exercise.is_quoted_in(code))
                || self.exercise_copied_in(code).is_some()
        };
        let mut quotations = 0;
        lesson.edit_blocks(&mut |blocks| {
            for block in blocks {
                if matches!(block, Block::Code(code) if is_solution(code)) {
                    *block = Block::Paragraph(vec![Inline::Text(OMITTED_TEXT.to_owned())]);
                    quotations += 1;
                }
            }
        });
        // An exercise's own narration may dictate the line to write, and would make no sense
        // without it. So set those narrations aside while quoted solutions are removed, and restore
        // them afterwards.
        let steps = lesson.steps.iter().enumerate();
        let tasks =
            steps.filter(|(_, step)| lesson_exercises().any(|exercise| exercise.step == step.id));
        let tasks: Vec<_> = tasks
            .map(|(index, step)| (index, step.say.clone()))
            .collect();
        (tasks.iter()).for_each(|(step, _)| lesson.steps[*step].say.clear());
        lesson.edit_text(&mut |inlines| {
            for inline in inlines {
                if matches!(inline, Inline::Code(code) if is_solution(code)) {
                    *inline = Inline::Text(OMITTED_TEXT.to_owned());
                    quotations += 1;
                }
            }
        });
        for (step, say) in tasks {
            lesson.steps[step].say = say;
        }
        if quotations > 0 {
            let note = format!("{slug}: code in the text that shows a solution");
            self.withheld.notes.push(note);
        }
    }
}

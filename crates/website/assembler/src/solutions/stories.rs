//! Finds a withheld solution in a story. A story is published as its author's own file, so nothing
//! can be left out of it.

use faultline_compiler::Selection;
use faultline_lesson::{Course, Lesson};
use faultline_run::{Run, Runner};

use super::debriefs::Briefs;
use super::exercise::Exercise;
use crate::Cache;

/// Describes a story's step that solves an exercise or a brief of the unedited lessons in `private`.
/// `course` is what the site publishes.
pub fn answer_in_story(
    selection: &Selection,
    course: &Course,
    private: &Course,
    runner: &dyn Runner,
    cache: &Cache,
) -> Option<String> {
    let exercises = Exercise::all(private);
    let solved_exercise = |run: &Run| {
        let program = Some(&*run.code).filter(|code| !code.is_empty())?;
        let solves = |exercise: &&Exercise| {
            exercise.is_copied_in(program) || exercise.accepts(&run.system, program, runner, cache)
        };
        let is_new = !is_published(course, program);
        let exercise = exercises.iter().filter(|_| is_new).find(solves)?;
        Some(exercise.lesson.clone())
    };
    let solved_brief = |run: &Run| {
        let is_won = |lesson: &&Lesson| {
            lesson.opening.system == run.system
                && Briefs::published(course, lesson).is_some_and(|all| all.are_answered_in(run))
        };
        Some(private.lessons.iter().find(is_won)?.slug.clone())
    };
    selection.stories(course).iter().find_map(|(name, edits)| {
        let story = selection.story(course, edits).lesson;
        story.steps.iter().find_map(|step| {
            let scene = step.scene.as_ref()?;
            let before = scene.result.iter().flat_map(|result| &result.before);
            let mut runs = before.chain([&scene.run]);
            let slug = runs.find_map(|run| solved_exercise(run).or_else(|| solved_brief(run)))?;
            Some(format!(
                "step {:?} of the story {name} shows a solution to {slug}; remove that step, or \
                 list {slug} under `with_solutions` in course.toml",
                step.event
            ))
        })
    })
}

/// Whether one of a course's lessons runs a program, as it does its protocol or its starter.
fn is_published(course: &Course, program: &str) -> bool {
    course.lessons.iter().any(|lesson| {
        lesson.opening.code == program
            || lesson.steps.iter().any(|step| step.action.code == program)
    })
}

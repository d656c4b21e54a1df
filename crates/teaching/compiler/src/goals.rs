//! `goals.toml`: reading a lesson's goals.

pub(crate) mod brief;
mod file;
pub(crate) mod incident;
mod links;
mod proof;
pub(crate) mod reader;
mod terms;

pub(crate) use proof::prove;

use std::ops::Range;

use faultline_lesson::Lesson;
use faultline_lesson::goals::{Goal, Kind};
use faultline_lesson::parser::folder::{GOALS, INCIDENT};
use faultline_lesson::parser::{Diagnostics, Files, Source};
use faultline_sim::Time;
use faultline_systems::Values;

use crate::designs::{Designs, settings_of};
use reader::Reader;

/// The most goals of a lesson.
const MAX_GOALS: usize = 20;

/// A byte range of the file, and an error message.
pub(crate) type Problem = (Range<usize>, String);

/// A goal with the byte range of its id in the file; none for a puzzle that the file does not
/// mention.
type Located = (Goal, Option<Range<usize>>);

/// Reads a lesson's goals into it.
pub(crate) fn add_to(files: &Files, lesson: &mut Lesson, diagnostics: &mut Diagnostics) {
    let goals = read(files, lesson, diagnostics).into_iter();
    let goals: Vec<_> = goals.map(|(goal, _)| goal).collect();
    for step in &mut lesson.steps {
        step.is_brief =
            (goals.iter()).any(|goal| goal.id == step.id && goal.kind() == Kind::Design);
    }
    lesson.set_goals(goals);
}

fn source<'a>(files: &'a Files, slug: &str) -> Option<Source<'a>> {
    let (path, text) = files.get_key_value(&format!("{slug}/{GOALS}"))?;
    Some(Source { path, text })
}

fn read(files: &Files, lesson: &Lesson, diagnostics: &mut Diagnostics) -> Vec<Located> {
    let Some(system) = faultline_systems::find(&lesson.opening.system) else {
        return Vec::new();
    };
    let end = lesson.duration.parse().unwrap_or(Time::ZERO);
    let puzzles = lesson.puzzles.iter().map(|puzzle| {
        let lab = (system.start)(&Values::defaults(system.params), puzzle.par.seed);
        Goal::of_puzzle(puzzle, &lab, end, lesson.speed)
    });
    let mut puzzles: Vec<Goal> = puzzles.collect();
    let mut goals: Vec<Located> = Vec::new();
    if let Some(source) = source(files, &lesson.slug) {
        let entries =
            file::parse(source.text).map_err(|error| diagnostics.add_toml_error(&source, &error));
        let is_incident = files.contains_key(&format!("{}/{INCIDENT}", lesson.slug));
        let designs = Designs {
            files,
            slug: &lesson.slug,
        };
        for (mut entry, terms) in entries.unwrap_or_default() {
            if !designs.resolve(
                entry.run.iter_mut().flat_map(settings_of),
                &source,
                diagnostics,
            ) {
                continue;
            }
            let id_span = entry.id.span();
            let goal = match Reader::new(files, lesson, system, &entry).goal(&terms, &mut puzzles) {
                Ok(goal) if is_incident => {
                    incident::adapt(goal, system).map_err(|why| (id_span.clone(), why))
                }
                other => other,
            };
            match goal {
                Ok(goal) if goals.iter().any(|(other, _)| other.id == goal.id) => {
                    diagnostics.add(&source, id_span, format!("duplicate goal {:?}", goal.id));
                }
                Ok(_) if goals.len() == MAX_GOALS => {
                    diagnostics.add(
                        &source,
                        id_span,
                        format!("a lesson may have at most {MAX_GOALS} goals"),
                    );
                }
                Ok(goal) => goals.push((goal, Some(id_span))),
                Err((span, message)) => diagnostics.add(&source, span, message),
            }
        }
    }
    for (index, mut puzzle) in puzzles.into_iter().enumerate() {
        if goals.iter().any(|(other, _)| other.id == puzzle.id) {
            puzzle.id = format!("{}-{}", puzzle.id, index + 1);
            puzzle.start.step.clone_from(&puzzle.id);
        }
        goals.push((puzzle, None));
    }
    goals.sort_by_key(|(goal, _)| {
        lesson
            .steps
            .iter()
            .position(|step| step.id == goal.id)
            .unwrap_or(usize::MAX)
    });
    goals
}

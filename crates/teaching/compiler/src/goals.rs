//! `goals.toml`: reading a lesson's goals.

pub(crate) mod brief;
mod file;
pub(crate) mod incident;
pub(crate) mod links;
mod proof;
pub(crate) mod reader;
pub(crate) mod solution;
mod terms;

pub(crate) use proof::prove;

use std::ops::Range;

use faultline_lesson::Lesson;
use faultline_lesson::goals::{Goal, Kind};
use faultline_lesson::parser::folder::{GOALS, INCIDENT};
use faultline_lesson::parser::{Diagnostics, Files, Source};
use faultline_sim::Time;
use faultline_systems::{SystemInfo, Values};

use crate::Selection;
use crate::designs::{Designs, settings_of};
use brief::AnswerKey;
use file::{Entry, TermsEntry};
use reader::Reader;

/// The most goals of a lesson.
const MAX_GOALS: usize = 20;

/// A byte range of the file, and an error message.
pub(crate) type Problem = (Range<usize>, String);

/// The parts of a lesson's `goals.toml` that its goals do not hold.
pub(crate) struct GoalsFile<'a> {
    source: Source<'a>,
    /// The byte range of each goal's id; none for a puzzle that the file does not mention.
    id_spans: Vec<Option<Range<usize>>>,
    pub answer_keys: Vec<AnswerKey>,
    /// The slugs of the lessons that its briefs' debriefs (the discussions of their solutions)
    /// link to.
    debrief_lessons: Vec<String>,
}

/// Reads a lesson's goals into it, and reports the mistakes that show without playing any.
pub(crate) fn add_to<'a>(
    selection: &'a Selection,
    lesson: &mut Lesson,
    diagnostics: &mut Diagnostics,
) -> Option<GoalsFile<'a>> {
    let files = selection.files();
    let system = faultline_systems::find(&lesson.opening.system)?;
    let file = files.get_key_value(&format!("{}/{GOALS}", lesson.slug));
    let source = file.map(|(path, text)| Source { path, text });
    let mut entries = Vec::new();
    if let Some(source) = &source {
        match file::parse(source.text) {
            Ok(parsed) => entries = parsed,
            Err(error) => diagnostics.add_toml_error(source, &error),
        }
    }
    let located = build(files, lesson, system, source, &mut entries, diagnostics);
    let (goals, id_spans): (Vec<_>, Vec<_>) = located.into_iter().unzip();
    for step in &mut lesson.steps {
        step.is_brief =
            (goals.iter()).any(|goal| goal.id == step.id && goal.kind() == Kind::Design);
    }
    lesson.set_goals(goals);

    let mut file = GoalsFile {
        source: source?,
        id_spans,
        answer_keys: Vec::new(),
        debrief_lessons: Vec::new(),
    };
    for (entry, terms) in &entries {
        if let TermsEntry::Design(brief) = terms {
            let reader = Reader::new(files, lesson, system, entry);
            let goal = lesson.goal(entry.id.get_ref());
            let key = goal.map(|goal| reader.answer_key(brief, goal.clone()));
            file.add_brief(selection, brief, key, diagnostics);
        }
    }
    Some(file)
}

/// A goal with the byte range of its id.
type Located = (Goal, Option<Range<usize>>);

/// The goals of the entries and of the lesson's puzzles, in the order of their steps.
fn build(
    files: &Files,
    lesson: &Lesson,
    system: &'static SystemInfo,
    source: Option<Source>,
    entries: &mut [(Entry, TermsEntry)],
    diagnostics: &mut Diagnostics,
) -> Vec<Located> {
    let end = lesson.duration.parse().unwrap_or(Time::ZERO);
    let puzzles = lesson.puzzles.iter().map(|puzzle| {
        let lab = (system.start)(&Values::defaults(system.params), puzzle.par.seed);
        Goal::of_puzzle(puzzle, &lab, end, lesson.speed)
    });
    let mut puzzles: Vec<Goal> = puzzles.collect();
    let mut goals: Vec<Located> = Vec::new();
    if let Some(source) = source {
        let is_incident = files.contains_key(&format!("{}/{INCIDENT}", lesson.slug));
        let designs = Designs {
            files,
            slug: &lesson.slug,
        };
        for (entry, terms) in entries {
            if !designs.resolve(
                entry.run.iter_mut().flat_map(settings_of),
                &source,
                diagnostics,
            ) {
                continue;
            }
            let id_span = entry.id.span();
            let goal = match Reader::new(files, lesson, system, entry).goal(terms, &mut puzzles) {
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

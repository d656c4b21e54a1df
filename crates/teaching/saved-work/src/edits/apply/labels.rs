//! Applying the changes to goals, test suites and an incident.

use std::collections::BTreeSet;
use std::sync::Arc;

use faultline_lesson::Lesson;
use faultline_lesson::goals::{Goal, Terms};
use faultline_lesson::incident::Incident;
use faultline_lesson::suite::Suite;

use super::texts::Texts;
use crate::edits::field::{Field, Place};
use crate::edits::file::Edits;
use crate::edits::problem::{Problem, Severity};

pub(super) fn reword_goals(
    edits: &Edits,
    lesson: &Lesson,
    goals: &mut Vec<Goal>,
    problems: &mut Vec<Problem>,
) {
    goals.retain_mut(|goal| {
        let step = lesson.steps.iter().find(|step| step.id == goal.id);
        let place = match step {
            Some(_) => Place::Step(goal.id.clone()),
            None => Place::Challenge(goal.id.clone()),
        };
        let mut texts = Texts::at(edits, place, problems);
        if let Some(step) = step {
            goal.title.clone_from(&step.event);
        } else if texts.is_skipped() {
            return false;
        }
        if let Some(task) = &mut goal.task {
            texts.line(Field::Title, &mut goal.title);
            texts.line(Field::Task, task);
        }
        texts.lines(Field::Rules, &mut goal.rules);
        texts.lines(Field::Hints, &mut goal.hints);
        texts.labels(|rewording| rewording.goal(goal));
        true
    });
}

/// Rewords an incident. The console's texts are edited with the diagnosis step, and the
/// post-mortem's with the last step.
pub(super) fn reword_incident(
    edits: &Edits,
    original: &Lesson,
    goals: &[Goal],
    incident: &mut Incident,
    problems: &mut Vec<Problem>,
) {
    let diagnosis = Place::Step(incident.diagnosis.clone());
    Texts::at(edits, diagnosis, problems).labels(|rewording| rewording.console(incident));
    if let Some(last) = original.steps.last() {
        Texts::at(edits, Place::Step(last.id.clone()), problems)
            .labels(|rewording| rewording.post_mortem(incident));
    }
    // The incident's timeline names each action by the label of its button in the response goal, so
    // copy those labels again now that they may have been reworded.
    let response = goals.iter().find(|goal| goal.id == incident.response);
    if let Some(Terms::Break(terms)) = response.map(|goal| &goal.terms) {
        let cards = terms.rules.iter().filter_map(|rule| rule.button());
        let action = |(command, label): (&str, &str)| (command.to_owned(), label.to_owned());
        incident.actions = cards.map(action).collect();
    }
}

/// Rewords the exercises' test suites. An exercise that is judged only by its step's checks gets an
/// explicit suite, to hold the new words.
pub(super) fn reword_suites(edits: &Edits, lesson: &mut Lesson, problems: &mut Vec<Problem>) {
    for step in &lesson.steps {
        let mut texts = Texts::at(edits, Place::Step(step.id.clone()), problems);
        let suite = texts.has_labels().then(|| lesson.suite(&step.id));
        let Some(mut suite) = suite.flatten() else {
            continue;
        };
        let distinct = count_names(&suite);
        texts.labels(|rewording| rewording.suite(&mut suite));
        if count_names(&suite) < distinct {
            let message = "Two of the tests now have the same name. Give each its own.";
            texts.report.add(None, Severity::Error, message);
            continue;
        }
        let mut suites = lesson.suites.to_vec();
        match suites.iter_mut().find(|other| other.step == step.id) {
            Some(former) => *former = suite,
            None => suites.push(suite),
        }
        lesson.suites = Arc::from(suites);
    }
}

/// The number of distinct scenario names. They must all differ, because a link to a failed test
/// identifies its scenario by name.
fn count_names(suite: &Suite) -> usize {
    let search = suite.search_scenario();
    let scenarios = suite.scenarios.iter().chain(&search);
    let names: BTreeSet<_> = scenarios.map(|scenario| &scenario.name).collect();
    names.len()
}

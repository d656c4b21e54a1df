//! The data that a lesson may report to the instructor of a live lab. `static/live/lab` asks for
//! it, and sends it if the student agrees. A [`Snapshot`] holds only numbers and the lesson's own
//! words.

mod own_text;
mod run;

use std::hash::{DefaultHasher, Hash, Hasher};

use faultline_lesson::goals::{Kind, Line, Mark};
use faultline_saved_work::progress::Standing;
use faultline_saved_work::results::GoalResult;

use crate::LessonState;
use crate::brief::LessonBriefs;
use crate::goal::{ActiveGoal, Author, LessonGoals};
use crate::incident::IncidentConsole;
use crate::state::Modal;
pub use own_text::own_text;
pub use run::{Refusal, SentRun};

/// The step id that is reported while a student is at the closing questions or the recap. No real
/// step can have this id.
pub const ENDING: &str = "(end)";

/// Where a student is at this moment.
#[derive(Debug, Default, PartialEq)]
pub struct Snapshot {
    /// The lesson's slug; empty outside the course's lessons.
    pub lesson: String,
    /// The id of the step or challenge, or [`ENDING`].
    pub step: String,
    /// The goal, brief or exercise there.
    pub task: Option<Task>,
}

/// The student's status in a goal, a brief or an exercise. The editor reports an exercise's tests
/// itself.
#[derive(Debug, Default, PartialEq)]
pub struct Task {
    /// The student has solved it, now or earlier.
    pub is_solved: bool,
    /// The student has looked at the solution.
    pub is_shown: bool,
    /// The number of the last hint that was shown.
    pub hints: usize,
    /// The student's own attempt, if it has just failed.
    pub failure: Option<Failure>,
}

/// A failed attempt.
#[derive(Debug, PartialEq)]
pub struct Failure {
    /// A hash of the moves or the design, so that replaying an attempt does not count it again.
    pub id: u32,
    /// How many conditions it met.
    pub met: usize,
    /// The conditions that it missed.
    pub unmet: Vec<String>,
}

impl Snapshot {
    /// Takes a snapshot of a page. `result` is what the device has saved for the goal of the page's
    /// step.
    pub fn of(page: &LessonState, result: Option<&GoalResult>) -> Self {
        if !page.content.is_course_lesson() {
            return Self::default();
        }
        let session = page.session();
        let lesson = page.lesson().slug.clone();
        let id = session.step_id();
        let step = session.current_step();
        let (step, task) = match step {
            _ if page.panels.modal() == Some(Modal::Recap) => (ENDING, None),
            _ if page.content.has_goal(id) => (id, Some(goal_task(page, result))),
            Some(step) => (&*step.id, step.by_code.then(|| exercise_task(page))),
            None => ("", None),
        };
        Self {
            lesson,
            step: step.to_owned(),
            task,
        }
    }
}

fn exercise_task(page: &LessonState) -> Task {
    let progress = page.environment.progress.of(&page.lesson().slug);
    let standing = progress.standing(page.session().step_id());
    Task {
        is_solved: standing == Standing::Solved,
        is_shown: standing == Standing::Viewed,
        ..Task::default()
    }
}

fn goal_task(page: &LessonState, result: Option<&GoalResult>) -> Task {
    let briefs = page.activity.get::<LessonBriefs>();
    let (author, hints, failure) = if let Some(brief) = briefs.and_then(LessonBriefs::active) {
        let is_lost = brief.report().is_some_and(|report| !report.is_won());
        let failure = is_lost.then(|| failure(page, &brief.checklist()));
        (brief.author(), brief.hints_seen(), failure)
    } else if let Some(goal) = active_goal(page) {
        let board = goal.board();
        // A wrong diagnosis does not end its goal, and so has no verdict.
        let diagnosis = board
            .feedback
            .as_ref()
            .filter(|_| goal.goal().kind() == Kind::Diagnose);
        let is_lost = board
            .verdict
            .as_ref()
            .or(diagnosis)
            .is_some_and(|verdict| !verdict.is_won);
        let failure = (is_lost && !goal.is_busy(page)).then(|| failure(page, &board.checklist));
        (goal.author(), goal.hints_seen(), failure)
    } else {
        (Author::Learner, 0, None)
    };
    Task {
        is_solved: result.is_some_and(GoalResult::is_solved),
        is_shown: author == Author::Solution || result == Some(&GoalResult::Shown),
        hints,
        failure: failure.filter(|_| author == Author::Learner),
    }
}

/// The goal being played, whichever activity holds it. This is not a method of `Activity`, because
/// that would add it to every goal's download.
fn active_goal(page: &LessonState) -> Option<&ActiveGoal> {
    let activity = &page.activity;
    if let Some(console) = activity.get::<IncidentConsole>() {
        return console.active();
    }
    let goals_of_briefs = activity.get().map(LessonBriefs::goals);
    goals_of_briefs.or(activity.get::<LessonGoals>())?.active()
}

fn failure(page: &LessonState, checklist: &[Line]) -> Failure {
    let run = page.session().edits();
    let mut hasher = DefaultHasher::new();
    run.params.hash(&mut hasher);
    for command in &run.commands {
        (command.at, &command.text).hash(&mut hasher);
    }
    let marked = |mark| checklist.iter().filter(move |line| line.mark == mark);
    Failure {
        id: hasher.finish() as u32,
        met: marked(Mark::Met).count(),
        unmet: marked(Mark::Missed).map(|line| line.says.clone()).collect(),
    }
}

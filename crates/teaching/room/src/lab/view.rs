//! The figures in the instructor's lab view. `static/live/lab/words.js` puts them into words.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::report::{Place, Progress, Request, Run, Task};
use super::student::Student;
use super::{Assignment, Lab};

pub(super) const MINUTE_MS: u64 = 60_000;
/// A device reports every minute, and has left once it has been silent for this long.
const ABSENT_MINUTES: u64 = 3;
/// A student who has not advanced for this long is pointed out.
const STUCK_MINUTES: u64 = 5;

/// The lab's current state. Only the instructor sees this.
#[derive(Debug, PartialEq, Serialize)]
pub struct View {
    /// Which of the room's labs this is, so that the figures of each are kept apart.
    number: u32,
    assignment: Assignment,
    /// The students who are sharing their progress now.
    sharing: usize,
    /// The students who have fallen silent without withdrawing their progress.
    absent: usize,
    /// The steps that someone is on, and the tasks that someone has reached.
    rows: Vec<Row>,
    /// The open requests, oldest first.
    requests: Vec<WaitingRequest>,
}

#[derive(Debug, Default, Deserialize, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Row {
    pub place: Place,
    pub here: usize,
    /// How many students at this step are stuck, and the shortest of their waits, in minutes.
    pub stuck: Option<(usize, u64)>,
    /// The commonest unmet condition among the students at this step, and how many missed it.
    pub unmet: Option<(String, usize)>,
    /// The median number of test runs passed by the students at this step who still fail some, and
    /// the total number of test runs.
    pub tests: Option<(u16, u16)>,
    /// How many students have reached the task. This count and those below include students who
    /// have since moved to another step.
    pub reached: usize,
    pub solved: usize,
    pub hinted: usize,
    pub shown: usize,
    pub failures: u64,
}

#[derive(Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
struct WaitingRequest {
    ticket: u32,
    desk: String,
    run: Option<Run>,
    minutes: u64,
    place: Option<Place>,
    is_absent: bool,
}

/// The students and tasks at one step.
#[derive(Default)]
struct Step<'a> {
    /// Each student there, with the minutes since they advanced.
    here: Vec<(&'a Progress, u64)>,
    tasks: Vec<&'a Task>,
}

impl Lab {
    /// The lab's current state, while one is running.
    pub fn view(&self, now_ms: u64) -> Option<View> {
        let assignment = self.assignment.clone()?;
        let minutes_since = |then_ms: u64| now_ms.saturating_sub(then_ms) / MINUTE_MS;
        let is_absent = |student: &Student| minutes_since(student.heard_ms) >= ABSENT_MINUTES;
        let mut steps = BTreeMap::<&Place, Step>::new();
        for student in self.students.values() {
            let Some(progress) = &student.progress else {
                continue;
            };
            for task in &progress.tasks {
                steps.entry(&task.place).or_default().tasks.push(task);
            }
            if !is_absent(student) {
                let step = steps.entry(&progress.place).or_default();
                step.here
                    .push((progress, minutes_since(student.advanced_ms)));
            }
        }
        let waiting = |(student, request, asked_ms): (&Student, &Request, u64)| WaitingRequest {
            ticket: request.ticket,
            desk: request.desk.clone(),
            run: request.run.clone(),
            minutes: minutes_since(asked_ms),
            place: student
                .progress
                .as_ref()
                .map(|progress| progress.place.clone()),
            is_absent: is_absent(student),
        };
        Some(View {
            number: self.number,
            assignment,
            sharing: steps.values().map(|step| step.here.len()).sum(),
            absent: (self.students.values())
                .filter(|student| student.progress.is_some() && is_absent(student))
                .count(),
            rows: steps.iter().map(|(place, step)| step.row(place)).collect(),
            requests: self.requests().into_iter().map(waiting).collect(),
        })
    }
}

impl Step<'_> {
    fn row(&self, place: &Place) -> Row {
        let mut stuck = Vec::new();
        let mut tests = Vec::new();
        let mut unmet = BTreeMap::<&str, usize>::new();
        for &(progress, minutes) in &self.here {
            let task = progress.current_task();
            if task.is_some_and(|task| task.is_solved) {
                continue;
            }
            stuck.extend((minutes >= STUCK_MINUTES).then_some(minutes));
            tests.extend(
                task.filter(|task| task.best < task.tests)
                    .map(|task| (task.best, task.tests)),
            );
            for condition in &progress.unmet {
                *unmet.entry(condition).or_default() += 1;
            }
        }
        tests.sort_unstable();
        let commonest = unmet.into_iter().min_by_key(|(_, count)| Reverse(*count));
        let count = |holds: fn(&Task) -> bool| self.tasks.iter().filter(|task| holds(task)).count();
        Row {
            place: place.clone(),
            here: self.here.len(),
            stuck: stuck.iter().min().map(|minutes| (stuck.len(), *minutes)),
            unmet: commonest.map(|(condition, count)| (condition.to_owned(), count)),
            tests: tests.get(tests.len() / 2).copied(),
            reached: self.tasks.len(),
            solved: count(|task| task.is_solved),
            hinted: count(|task| task.hints > 0),
            shown: count(|task| task.is_shown),
            failures: self.tasks.iter().map(|task| u64::from(task.failures)).sum(),
        }
    }
}

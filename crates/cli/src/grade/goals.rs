//! Grading attempts at goals. A goal is reported as a suite with one scenario of one run.

use faultline_lesson::Lesson;
use faultline_lesson::goals::Goal;
use faultline_lesson::suite::{self, Kind, Report, Row, Verdict};

use super::attempt::{Attempt, AttemptResult};
use super::class::Submission;
use super::hand_in::{Content, HandIn};
use super::{Args, Grade};
use crate::failure::{Failure, say};
use crate::jobs::Aborted;

/// The most links that are replayed for one student.
const ATTEMPTS_MAX: usize = 100;

/// A grade for each submission. `required` lists the goals that the students must solve.
pub fn grade(
    args: &Args,
    lesson: &Lesson,
    required: &[Goal],
    class: &[Submission],
) -> Result<Vec<Grade>, Failure> {
    if args.task.seed != 0 {
        say("note: --seed does not apply to goals, which are replayed with their own seeds");
    }
    let mut attempts = Vec::new();
    let mut entries = Vec::new();
    let hand_ins: Vec<_> = class.iter().map(distinct_hand_ins).collect();
    for hand_in in hand_ins.iter().flatten().flatten() {
        let name = hand_in.name.clone();
        let content = hand_in.content.clone();
        entries.push(
            match content.map(|content| attempt(content, lesson, required)) {
                Ok(Ok(attempt)) => {
                    attempts.push(attempt);
                    Ok(name)
                }
                Ok(Err(why)) => Err(Grade::untested(name, Verdict::Failed, why)),
                Err(why) => Err(Grade::unreadable(name, &why)),
            },
        );
    }
    let mut results = args.parallelism.run(&attempts)?.into_iter();
    let mut grade_next_replay = |name| match results.next().expect("a result for each attempt") {
        Ok(Ok(result)) => grade_of_attempt(name, result, &lesson.goals, &args.task.site),
        Ok(Err(why)) => Grade::untested(name, Verdict::Failed, why),
        // A replay runs the lesson's program and none of the student's code, so an aborted one is
        // undecided rather than failed.
        Err(Aborted::Exceeded(why) | Aborted::Unfinished(why)) => {
            Grade::untested(name, Verdict::Undecided, why)
        }
    };
    let mut grades = entries.into_iter().map(|entry| match entry {
        Ok(name) => grade_next_replay(name),
        Err(grade) => grade,
    });
    let grade_student = |(submission, hand_ins): (&Submission, Option<Vec<_>>)| match hand_ins {
        Some(unique_hand_ins) => combine_grades(
            submission,
            grades.by_ref().take(unique_hand_ins.len()).collect(),
            required,
        ),
        None => {
            let why = format!("there are more than {ATTEMPTS_MAX} files and links");
            Grade::ambiguous(submission, &why)
        }
    };
    Ok(class.iter().zip(hand_ins).map(grade_student).collect())
}

/// A student's hand-ins without repeats; none if there are too many.
fn distinct_hand_ins(submission: &Submission) -> Option<Vec<&HandIn>> {
    let mut unique: Vec<&HandIn> = Vec::new();
    for hand_in in &submission.hand_ins {
        if unique.iter().all(|known| known.content != hand_in.content) {
            unique.push(hand_in);
        }
        if unique.len() > ATTEMPTS_MAX {
            return None;
        }
    }
    Some(unique)
}

/// One grade from a student's best attempt at each goal. The goals are worth the same.
fn combine_grades(submission: &Submission, grades: Vec<Grade>, required: &[Goal]) -> Grade {
    let (mut played, others): (Vec<_>, Vec<_>) =
        grades.into_iter().partition(|grade| grade.error.is_none());
    if played.is_empty() {
        return Grade::without_answer(submission, others);
    }
    played.sort_by_key(|grade| grade.verdict);
    let mut grade = if submission.is_standalone || required.len() == 1 {
        played.remove(0)
    } else {
        grade_per_goal(submission, &played, required)
    };
    grade.share = grade
        .share
        .map(|_| grade.runs_passed as f64 / required.len() as f64);
    if grade.verdict != Verdict::Passed && !others.is_empty() {
        grade.note_not_counted(&others);
        // Leave the points to a person if a hand-in was undecided, unreadable or damaged, since it
        // may be the missing solution.
        if others
            .iter()
            .any(|other| other.verdict == Verdict::Undecided)
            || submission
                .hand_ins
                .iter()
                .any(|hand_in| hand_in.is_unreadable_answer() || hand_in.is_damaged)
        {
            grade.share = None;
        }
    }
    grade
}

/// A grade with a scenario for each goal, taken from the first attempt at it in `played`, which is
/// sorted with the best first.
fn grade_per_goal(submission: &Submission, played: &[Grade], required: &[Goal]) -> Grade {
    let best = |goal: &Goal| {
        let mut rows = played.iter().flat_map(|grade| &grade.scenarios);
        rows.find(|row| row.id == goal.id)
            .cloned()
            .unwrap_or_else(|| {
                let found = "No attempt was handed in.".to_owned();
                row(
                    goal,
                    AttemptResult::unplayed(goal, Verdict::Failed, found, goal.start.seed),
                )
            })
    };
    // No site is passed, because the links already include its address.
    let mut grade = Grade::tested(
        submission.path.clone(),
        report(required.iter().map(best).collect()),
        "",
    );
    grade.solved = Some(format!(
        "Solved {} of {} goals.",
        grade.runs_passed, grade.runs
    ));
    grade
}

/// The attempt to replay, or the reason why the hand-in fails without a replay.
fn attempt(content: Content, lesson: &Lesson, required: &[Goal]) -> Result<Attempt, String> {
    let incident = lesson.incident.as_deref();
    let (run, container) = match content {
        Content::Run(run, container) => (run, container),
        Content::Designs(runs) => {
            return Ok(Attempt::new(runs, required, incident, lesson.protocol()));
        }
        Content::Program(_) => {
            return Err("it is a program, but a goal is handed in as a link".to_owned());
        }
    };
    if run.lesson != lesson.slug {
        return Err(format!(
            "the {container} is for {}, not {}",
            run.name(),
            lesson.slug
        ));
    }
    let candidates = match lesson.goal(&run.step) {
        Some(named) if required.iter().all(|goal| goal.id != named.id) => {
            let ids: Vec<_> = required.iter().map(|goal| &*goal.id).collect();
            return Err(format!(
                "the {container} is for goal {}, not {}",
                named.id,
                ids.join(" or ")
            ));
        }
        Some(named) => std::slice::from_ref(named),
        None => required,
    };
    Ok(Attempt::new(
        vec![*run],
        candidates,
        incident,
        lesson.protocol(),
    ))
}

fn grade_of_attempt(name: String, result: AttemptResult, goals: &[Goal], site: &str) -> Grade {
    let goal = goals.iter().find(|goal| goal.id == result.goal);
    let goal = goal.expect("one of the lesson's goals");
    let verdict = result.verdict;
    let solved = (verdict == Verdict::Passed).then(|| result.found.clone());
    Grade {
        solved,
        ..Grade::tested(name, report(vec![row(goal, result)]), site)
    }
}

fn row(goal: &Goal, result: AttemptResult) -> Row {
    let verdict = result.verdict;
    let failure = suite::Failure {
        verdict,
        kind: Kind::Goal,
        seed: result.seed,
        expected: goal.title.clone(),
        found: result.found,
        has_advice: false,
        evidence: None,
        shows_at: 0,
        at_ms: result.at_ms,
        line: None,
        traceback: Vec::new(),
        schedule: result.schedule,
        link: result.link,
    };
    Row {
        id: goal.id.clone(),
        name: goal.id.clone(),
        detail: goal.title.clone(),
        seeds: vec![result.seed],
        runs: vec![verdict],
        failure: (verdict != Verdict::Passed).then_some(failure),
    }
}

fn report(rows: Vec<Row>) -> Report {
    let verdict = rows
        .iter()
        .map(Row::verdict)
        .fold(Verdict::Passed, Ord::max);
    Report {
        verdict,
        kinds: [(Kind::Goal, verdict)].into(),
        rows,
        is_over: true,
    }
}

//! Grading programs with an exercise's test suite.

use std::iter;

use faultline_lesson::Lesson;
use faultline_lesson::goals::Goal;
use faultline_lesson::suite::{Options, Row, Suite, Verdict};
use faultline_lesson::test_runner::Explored;

use super::class::Submission;
use super::credit::{self, Credit};
use super::hand_in::{Content, Program, file_name};
use super::mark::abbreviated_list;
use super::{Args, Grade};
use crate::failure::Failure;
use crate::jobs::{Aborted, Job};
use crate::program::UNNAMED;

/// The program that is chosen for grading from a submission.
struct Choice<'a> {
    name: &'a str,
    program: Program,
    note: Option<String>,
    /// The files that hold no program.
    others: Vec<Grade>,
}

/// A grade for each submission.
pub fn grade(
    args: &Args,
    lesson: &Lesson,
    suite: &Suite,
    goals: &[Goal],
    class: &[Submission],
) -> Result<Vec<Grade>, Failure> {
    let job = |file: &str, code: &str| Job {
        suite: suite.clone(),
        file: file.to_owned(),
        code: code.to_owned(),
        options: Options {
            round: args.task.seed,
            ..Options::default()
        },
    };
    let choices: Vec<_> = class
        .iter()
        .map(|submission| choose_program(submission, lesson, goals))
        .collect();
    let jobs = choices
        .iter()
        .flatten()
        .map(|choice| job(&choice.program.file, &choice.program.code));
    let mut results = args.parallelism.run(&jobs.collect::<Vec<_>>())?.into_iter();
    let mut grade_choice = |choice: Choice| {
        let name = choice.name.to_owned();
        let mut grade = match results.next().expect("a result for each program") {
            Ok(mut tested) => {
                tested.report.rows.iter_mut().for_each(Row::explain_link);
                Grade {
                    exploration: Explored::of(suite, &tested.report.rows),
                    untested_lines: tested.untested_lines,
                    ..Grade::tested(name, tested.report, &args.task.site)
                }
            }
            Err(Aborted::Unfinished(why)) => Grade::untested(name, Verdict::Undecided, why),
            Err(Aborted::Exceeded(why)) => Grade::untested(name, Verdict::Failed, why),
        };
        grade.notes.extend(choice.note);
        grade.note_not_counted(&choice.others);
        grade
    };
    let grades = choices
        .into_iter()
        .map(|choice| choice.map_or_else(|grade| *grade, &mut grade_choice));
    let mut grades: Vec<_> = grades.collect();

    let is_partial =
        |grade: &Grade| grade.share == Some(0.0) && grade.scenarios.iter().any(credit::is_passed);
    if args.shows_points(class) && grades.iter().any(is_partial) {
        let jobs: Vec<_> = given_programs(lesson)
            .map(|code| job(UNNAMED, code))
            .collect();
        let baseline = credit::baseline(args.parallelism.run(&jobs)?);
        for grade in grades.iter_mut().filter(|grade| is_partial(grade)) {
            let credit = baseline
                .as_ref()
                .map(|baseline_rows| Credit::new(suite, &grade.scenarios, baseline_rows));
            grade.share = credit.as_ref().map(Credit::share);
            grade.notes.extend(credit.as_ref().map(Credit::explanation));
        }
    }
    Ok(grades)
}

fn starter(lesson: &Lesson) -> &str {
    lesson.code.as_ref().map_or("", |code| &code.starter)
}

/// The different programs that a student can take from the editor, the starter first.
fn given_programs(lesson: &Lesson) -> impl Iterator<Item = &str> {
    let examples = lesson.code.iter().flat_map(|code| &code.examples);
    let others = examples
        .map(|example| &*example.code)
        .chain([lesson.protocol()]);
    let others = others.filter(|code| !code.is_empty() && *code != starter(lesson));
    iter::once(starter(lesson)).chain(others)
}

/// The student's one program, or else a grade that says why there is none.
fn choose_program<'a>(
    submission: &'a Submission,
    lesson: &Lesson,
    goals: &[Goal],
) -> Result<Choice<'a>, Box<Grade>> {
    let mut student_programs = Vec::<(&str, Program)>::new();
    let mut lesson_programs = Vec::new();
    let mut unreadable = Vec::new();
    let mut others = Vec::new();
    for hand_in in &submission.hand_ins {
        let name = &*hand_in.name;
        match hand_in
            .content
            .clone()
            .and_then(|content| program(content, goals))
        {
            Ok(found) if is_same_code(&found.code, starter(lesson)) => {
                lesson_programs.insert(0, (name, found))
            }
            Ok(found) if is_same_code(&found.code, lesson.protocol()) => {
                lesson_programs.push((name, found))
            }
            Ok(found)
                if student_programs
                    .iter()
                    .any(|known| is_same_code(&known.1.code, &found.code)) => {}
            Ok(found) => student_programs.push((name, found)),
            Err(why) if hand_in.is_unreadable_answer() => {
                unreadable.push(Grade::unreadable(name.into(), &why))
            }
            Err(why) => others.push(Grade::unreadable(name.into(), &why)),
        }
    }
    if student_programs.len() + unreadable.len() > 1 {
        let names = student_programs.iter().map(|(name, _)| file_name(name));
        let names = abbreviated_list(names.chain(unreadable.iter().map(Grade::name_with_error)));
        let why = format!("there are several different programs ({names})");
        return Err(Grade::ambiguous(submission, &why).into());
    } else if let Some(grade) = unreadable.pop() {
        return Err(grade.into());
    }
    if student_programs.is_empty() && !others.is_empty() {
        // The only programs found are the lesson's own, but the student's answer may be in one of
        // the other files. List them all as having no answer, rather than give the starter a zero.
        let why = "it is the lesson's own code";
        others.extend(
            lesson_programs
                .drain(..)
                .map(|(name, _)| Grade::untested(name.into(), Verdict::Failed, why.into())),
        );
    }
    let remark = if student_programs.is_empty() {
        ", which is the lesson's own code"
    } else {
        ""
    };
    let Some((name, program)) = student_programs.into_iter().chain(lesson_programs).next() else {
        return Err(Grade::without_answer(submission, others).into());
    };
    let note = (!submission.is_standalone).then(|| format!("Graded {}{remark}.", file_name(name)));
    Ok(Choice {
        name,
        program,
        note,
        others,
    })
}

/// Whether two programs differ at most in blank lines and lines of comment.
fn is_same_code(a: &str, b: &str) -> bool {
    let is_code = |line: &&str| !line.is_empty() && !line.trim_start().starts_with('#');
    let [a, b] = [a, b].map(|code| code.lines().map(str::trim_end).filter(is_code));
    a.eq(b)
}

fn program(content: Content, goals: &[Goal]) -> Result<Program, String> {
    let (run, container) = match content {
        Content::Program(program) => return Ok(program),
        Content::Run(run, container) => (run, container),
        Content::Designs(_) => return Err("it is a design, not a program".to_owned()),
    };
    let is_empty = run.code.trim().is_empty();
    let is_attempted = |Goal { start, .. }: &Goal| {
        (&start.lesson, &start.step) == (&run.lesson, &run.step)
            && (is_empty || start.code == run.code)
    };
    if goals.iter().any(is_attempted) {
        Err(format!(
            "the {container} has no program of its own; to grade it as a goal, use --goal {}",
            run.step
        ))
    } else if is_empty {
        Err(format!("the {container} has no program"))
    } else {
        Ok(Program {
            file: UNNAMED.to_owned(),
            code: run.code,
        })
    }
}

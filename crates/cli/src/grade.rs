//! `faultline grade`: grades hand-ins for an exercise or a goal.

pub mod attempt;
pub mod autograder;
mod class;
mod credit;
mod csv;
mod designs;
mod exercise;
mod goals;
mod gradebook;
mod gradescope;
mod hand_in;
mod junit;
mod links;
mod mark;
mod owner;
mod result;
mod task;
mod text;
mod tree;

use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;

use faultline_lesson::suite::Verdict;

use self::class::{Input, Per, Submission};
use self::gradebook::Gradebook;
use self::hand_in::Reader;
use self::mark::Mark;
use self::result::{Grade, Grades, found};
use self::task::Task;
use crate::course::{lesson_named, suite_of};
use crate::destination;
use crate::failure::Failure;
use crate::jobs::Parallelism;
use crate::output::json;

/// Grade solved goals, or programs with an exercise's test suite.
///
/// An exercise's tests are those of the web app, and only the program of a hand-in counts: a link's
/// own parameters and faults are ignored. For a goal, a link's moves are replayed under the lesson's
/// own rules, and for a brief its design is tested.
/// Each hand-in runs in a process of its own, so one that loops or cannot be read does
/// not affect the others.
///
/// The exit code is 0 if every hand-in passes, 1 if any does not, and 2 for an invalid call.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    #[command(flatten)]
    task: Task,
    /// Programs (.py, .star), links, text files with links, run files, design files, backup files, or folders or
    /// zip files of these, such as Canvas and Moodle export.
    #[arg(value_name = "PATH", required = true)]
    paths: Vec<String>,
    /// The unit of a row; by default, each student, and each link in a file outside their folders.
    #[arg(long, value_enum, value_name = "UNIT")]
    per: Option<Per>,
    /// The output format.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
    /// Write to this file instead of standard output.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    #[command(flatten)]
    book: gradebook::Options,
    #[command(flatten)]
    parallelism: Parallelism,
}

#[derive(Clone, Copy, PartialEq, clap::ValueEnum)]
enum Format {
    /// A line for each hand-in, and the reason for each failure.
    Text,
    /// Every scenario of every hand-in.
    Json,
    /// A row for each student, with points, feedback and a replay link for a failure.
    Csv,
    /// JUnit XML: a test suite for each hand-in and a test case for each scenario.
    Junit,
    /// Gradescope's results.json for one student.
    Gradescope,
}

const EXAMPLES: &str = "\
Examples:
  faultline grade 34-cut-cable broadcast.py
  faultline grade 34-cut-cable hand-ins --seed random --format csv --out grades.csv
  faultline grade 34-cut-cable submissions.zip --gradebook exported.csv --out filled.csv
  faultline grade 35-few-messages hand-ins --format junit > results.xml
  faultline grade 09-bully links.txt";

impl Args {
    fn per(&self) -> Option<Per> {
        match self.format {
            Format::Gradescope => Some(Per::Path),
            _ => self
                .per
                .or(self.book.gradebook.as_ref().and(Some(Per::Student))),
        }
    }

    /// Whether points are shown. If not, grading skips the extra tests of the lesson's own
    /// programs, which are needed only to work out partial credit.
    fn shows_points(&self, class: &[Submission]) -> bool {
        match self.format {
            Format::Text if self.book.gradebook.is_none() => {
                self.task.points.is_some()
                    || class.iter().any(|submission| !submission.is_standalone)
            }
            format => format != Format::Junit,
        }
    }

    /// The hand-ins' paths and links, checked against the requested output.
    fn inputs(&self) -> Result<Vec<Input<'_>>, Failure> {
        let given = class::resolve(&self.paths)?;
        if self.format == Format::Gradescope && given.len() > 1 {
            return Err(Failure::refused(
                "--format gradescope takes one student's file or folder",
            ));
        }
        if let Some(out) = &self.out {
            let paths = given.iter().filter_map(|input| match input {
                Input::Path(path) => Some(path),
                Input::Link(_) => None,
            });
            let lessons = self.task.lessons.folder();
            let inputs = paths.chain(&self.book.gradebook).chain(&lessons);
            destination::check(out, inputs.map(PathBuf::as_path))?;
        }
        Ok(given)
    }
}

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    let task = &args.task;
    // Exit code 1 reports on the hand-ins, so a broken course is a refusal (exit code 2) instead.
    let course = task.course().map_err(Failure::refused)?;
    let lesson = lesson_named(&course, &task.lesson)?;
    let required_goals = task.required_goals(lesson)?;
    let gradebook = args.book.open()?;
    let reader = Reader {
        course: &course,
        slug: &lesson.slug,
        goals: &required_goals,
    };
    let class = class::collect(&args.inputs()?, args.per(), &reader)?;
    if let Some(book) = &gradebook {
        book.check(&class)?;
    }
    if args.per().is_none() && args.format == Format::Csv {
        class::note_split_files(&class);
    }
    let (step, mut hand_ins) = if required_goals.is_empty() {
        let suite = suite_of(lesson, task.step.as_deref())?;
        crate::evidence::note_if_missing(&suite);
        let grades = exercise::grade(args, lesson, &suite, &lesson.goals, &class)?;
        (suite.step, grades)
    } else {
        let grades = goals::grade(args, lesson, &required_goals, &class)?;
        (task.step.clone().unwrap_or(task.goal.join(",")), grades)
    };
    let max_points = gradebook
        .as_ref()
        .map_or(task.max_points(), Gradebook::max_points);
    let shows_points = args.shows_points(&class);
    for (grade, submission) in hand_ins.iter_mut().zip(class) {
        grade.mark = Mark::new(grade, submission.owner, max_points, shows_points);
    }
    let passed = hand_ins
        .iter()
        .filter(|grade| grade.verdict == Verdict::Passed);
    let grades = Grades {
        lesson: &lesson.slug,
        step: &step,
        seed: task.seed,
        passed: passed.count(),
        total: hand_ins.len(),
        hand_ins,
        is_for_goals: !required_goals.is_empty(),
    };
    let bytes = match gradebook {
        Some(book) => book.filled(&grades.hand_ins).into_bytes(),
        None => formatted(args, &grades)?,
    };
    match &args.out {
        Some(file) => destination::write(file, &bytes)?,
        None => out.write_all(&bytes)?,
    }
    Ok(ExitCode::from(u8::from(grades.passed < grades.total)))
}

fn formatted(args: &Args, grades: &Grades) -> Result<Vec<u8>, Failure> {
    let mut out = Vec::new();
    match args.format {
        Format::Text => text::write(grades, &mut out)?,
        Format::Json => json::line(grades, &mut out)?,
        Format::Csv => {
            if args.out.is_some() {
                // Without a byte order mark, Excel garbles accented names.
                out.extend("\u{feff}".bytes());
            }
            csv::write(grades, &mut out)?;
        }
        Format::Junit => junit::write(grades, &mut out)?,
        Format::Gradescope => {
            let has_private_runs = grades.seed != 0 && !grades.is_for_goals;
            json::line(
                &gradescope::results(&grades.hand_ins[0], has_private_runs),
                &mut out,
            )?;
        }
    }
    Ok(out)
}

//! `faultline run`: runs a system, a lesson or a run file.

use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;

use faultline_lesson::Course;
use faultline_lesson::suite::{Suite, Verdict};
use faultline_run::{Run, SavedRun, TimedCommand};
use faultline_session::fit_to_cluster;
use faultline_session::sharing::Address;
use faultline_sim::{Span, Time};
use faultline_systems::find;

use crate::course::{LessonsFolder, run_named, suite_of};
use crate::design::{DesignFile, refuse_as_system};
use crate::execute::{execute, note_ineffective_inputs, warn_if_different};
use crate::failure::{Failure, say};
use crate::keys::{self, KeysFile};
use crate::output::{self, Format, Plain, Sampling};
use crate::seeds::{self, Seeds};
use crate::source::{Source, names_file};
use crate::{program, verdict};

/// Run a system or a lesson and print the result.
///
/// A system starts with its default parameters, a lesson with its opening parameters, and a run
/// file with its saved ones. Use --set to change them and --at to add commands. If a lesson
/// compares several runs, text, JSON and CSV output include all of them, while a trace or an image
/// shows only the first.
///
/// With --seeds, the run is repeated for every seed, using all cores, and each numeric metric is
/// summarised: mean, standard deviation, minimum, median, 95th percentile and maximum.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    #[command(flatten)]
    setup: Setup,
    /// The output format.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
    #[command(flatten)]
    sampling: Sampling,
    /// Repeat the run for every seed in an inclusive range: 1..200.
    #[arg(long, value_name = "FROM..TO", conflicts_with_all = ["seed", "link"])]
    seeds: Option<Seeds>,
    /// Print a link to the run, for the web app or `faultline replay`, instead of its result.
    #[arg(long, conflicts_with = "format")]
    link: bool,
    /// Exit with 1 if a property is violated or a checker does not accept the run. For a lesson
    /// with --code and no other changes, exit with 1 unless the exercise's tests pass.
    #[arg(long)]
    exit_code: bool,
    #[command(flatten)]
    lessons: LessonsFolder,
}

// The flags that choose the run, which `sweep` shares. This is not a doc comment, because clap
// would show that in --help.
#[derive(clap::Args)]
pub struct Setup {
    /// A system or a lesson (see `faultline list`), or a run file saved by the web app or `--format
    /// run`.
    #[arg(value_name = "SYSTEM_OR_LESSON")]
    pub of: String,
    #[command(flatten)]
    design: DesignFile,
    /// Set a parameter; may be repeated. `faultline list <system>` shows the parameters.
    #[arg(long, value_name = "NAME=VALUE", value_parser = setting)]
    pub set: Vec<(String, String)>,
    /// The seed for all randomness in the run; defaults to the lesson's or file's seed, or else 1.
    #[arg(long, value_name = "NUMBER", value_parser = seed, allow_negative_numbers = true)]
    seed: Option<u64>,
    /// When the run ends, in virtual time: 60s, 1500ms.
    #[arg(long, value_name = "TIME", value_parser = time)]
    until: Option<Time>,
    /// Schedule a command; may be repeated. Commands at the same time run in the order given.
    #[arg(long, num_args = 2, value_names = ["TIME", "COMMAND"])]
    pub at: Vec<String>,
    /// A program in Python syntax, for a system that accepts one. `faultline list <system>` shows
    /// the functions to define.
    #[arg(long, value_name = "FILE")]
    code: Option<PathBuf>,
    #[command(flatten)]
    pub keys: KeysFile,
}

/// The run that the flags describe.
pub struct Prepared {
    pub run: Run,
    /// The program's name in messages.
    pub program: String,
    course: Course,
    /// The run file that the run is based on, if any.
    file: Option<SavedRun>,
}

impl Setup {
    pub fn prepare(&self, lessons: &LessonsFolder) -> Result<Prepared, Failure> {
        refuse_as_system(&self.of)?;
        let file = names_file(&self.of)
            .then(|| saved_run(&self.of, lessons))
            .transpose()?;
        // A run file is self-contained, so it needs no course.
        let course = match file {
            Some(_) => Course::default(),
            None => lessons.course_for(&self.of)?,
        };
        let mut run = run_of(self, file.clone().map(|saved| saved.run), &course)?;
        let mut program_name = program::UNNAMED.to_owned();
        if let Some(path) = &self.code {
            run.code = program::read(path)?;
            program_name = program::name(path);
            program::select(&mut run, &course, &self.set);
        }
        if self.of == "lab" {
            crate::fallback::extend_lab(&mut run);
        }
        Ok(Prepared {
            run,
            program: program_name,
            course,
            file,
        })
    }
}

const EXAMPLES: &str = "\
Examples:
  faultline run sharding --set strategy=modulo
  faultline run sharding --set strategy=ring --set nodes=4 --set change=remove --format json
  faultline run sharding --at 1s \"crash A\" --at 3s \"restart A\" --until 10s
  faultline run 05-sharding --format svg > sharding.svg
  faultline run sharding --format shiviz > sharding.log
  faultline run sharding --format csv --every 100ms > sharding.csv
  faultline run sharding --at 1s \"crash A\" --format run > my-run.json
  faultline run my-run.json --set strategy=ring
  faultline run sharding --code hash.py --format json
  faultline run sharding --keys emails.txt --set hash=murmur3
  faultline run service --seeds 1..50 --format json
  faultline run studio --design shop.toml --set A.replicas=2 --at 20s \"crash A1\"
  faultline run sharding --set nodes=5 --link";

/// The default seed for a system that is run without a lesson.
const SEED: u64 = 1;

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    args.sampling.check(args.format)?;
    if args.link {
        args.setup.keys.refuse_saving("--link")?;
    } else if args.format == Format::Run {
        args.setup.keys.refuse_saving("--format run")?;
    }
    let prepared = args.setup.prepare(&args.lessons)?;
    crate::fallback::with_services(&args.setup.of, prepared.run.clone(), |run| {
        perform(args, &prepared, run, out)
    })
}

fn perform(
    args: &Args,
    prepared: &Prepared,
    run: Run,
    out: &mut dyn Write,
) -> Result<ExitCode, Failure> {
    let exit_code = |has_passed: bool| ExitCode::from(u8::from(args.exit_code && !has_passed));
    let course = &prepared.course;
    let program_name = &prepared.program;
    let file = prepared.file.clone();
    if let Some(seeds) = args.seeds {
        let format = match args.format {
            Format::Text => Plain::Text,
            Format::Json => Plain::Json,
            _ => {
                return Err(Failure::refused(
                    "--format: with --seeds there is no single run to write; allowed: text, json",
                ));
            }
        };
        return seeds::command(course, &run, program_name, seeds, format, out).map(exit_code);
    }
    // The saved fingerprint says nothing about a run that the flags have changed.
    let expected = file
        .filter(|saved| saved.run == run && !args.setup.keys.is_given())
        .and_then(|saved| saved.fingerprint);
    let session = execute(course, run, program_name)?;
    let mismatch = warn_if_different(&session, expected);
    note_ineffective_inputs(&session);
    if args.link {
        let address = Address::of_saved(&session.saved(), false).map_err(Failure::refused)?;
        writeln!(out, "{address}")?;
    } else {
        output::write(&session, mismatch, args.format, &args.sampling, out)?;
    }
    let is_text_output = matches!(args.format, Format::Text) && !args.link;
    let Some(suite) = exercise(&args.setup, course).filter(|_| is_text_output || args.exit_code)
    else {
        return Ok(exit_code(verdict::has_passed(&session)));
    };
    let report = verdict::test(suite, session.code(), program_name)?;
    if is_text_output {
        verdict::write(&report, &args.setup.of, out)?;
    }
    Ok(exit_code(report.verdict == Verdict::Passed))
}

/// The suite that `run LESSON --code FILE` should also test; none if other flags change the run.
fn exercise(args: &Setup, course: &Course) -> Option<Suite> {
    let is_customised = !args.set.is_empty()
        || !args.at.is_empty()
        || args.seed.is_some()
        || args.until.is_some()
        || args.keys.is_given();
    let lesson = course.lesson(&args.of);
    suite_of(
        lesson.filter(|_| args.code.is_some() && !is_customised)?,
        None,
    )
    .ok()
}

/// Loads a run file and drops its default-valued parameters, which would override a preset chosen
/// with --set.
fn saved_run(file: &str, lessons: &LessonsFolder) -> Result<SavedRun, Failure> {
    let mut saved = Source::read(file, lessons)?.run(None, lessons)?;
    lessons.install_protocols(&saved.run)?;
    // A file with a fingerprint was saved with every parameter spelt out. In one without, the
    // parameters are taken to have been set on purpose, so keep them all.
    if let Some(system) = find(&saved.run.system).filter(|_| saved.fingerprint.is_some()) {
        saved.run = saved.run.with_fewest_params(system);
    }
    Ok(saved)
}

/// The run that the flags describe, starting from a file's run if there is one.
fn run_of(args: &Setup, file: Option<Run>, course: &Course) -> Result<Run, Failure> {
    let is_lesson = file.is_none() && course.lesson(&args.of).is_some();
    let has_explicit_end = file.is_some() || args.until.is_some();
    let mut run = match file {
        Some(run) => run,
        None => {
            let run = run_named(course, &args.of, SEED)?;
            let end = Time::ZERO + duration(course, &run);
            Run {
                at: end.as_nanos(),
                ..run
            }
        }
    };
    if let Some(until) = args.until {
        // A file's `steps` says how many events had run at its own end time. That does not apply to
        // the new end, so reset it to 0, which means all of them.
        run.at = until.as_nanos();
        run.steps = 0;
    }
    let original = run.clone();
    args.design.apply(&mut run, &args.set)?;
    run.seed = args.seed.unwrap_or(run.seed);
    // If `--set` has resized a lesson's cluster, adapt the lesson's commands to the new nodes. Skip
    // that if it also names a node, such as the slow server, since the user has then laid out the
    // cluster themselves.
    let names_node = args.set.iter().any(|(name, _)| name.ends_with("_node"));
    if is_lesson
        && !names_node
        && let Some(system) = find(&run.system)
        && let Some(notice) = fit_to_cluster(system, &original, &mut run).notice()
    {
        say(&format!("note: {notice}"));
    }
    if args.set.iter().any(|(name, _)| name == keys::COUNT) {
        args.keys.refuse_counting("--set keys")?;
    }
    args.keys.apply(&mut run, !has_explicit_end)?;
    schedule(&mut run, &args.at)?;
    Ok(run)
}

/// Places the commands of `--at` in a run whose cursor is at its end.
pub fn schedule(run: &mut Run, pairs: &[String]) -> Result<(), Failure> {
    for [at, command] in pairs.as_chunks().0 {
        let at = time(at).map_err(|error| Failure::refused(format!("--at: {error}")))?;
        if at.as_nanos() > run.at {
            let end = Time::from_nanos(run.at);
            return Err(Failure::Refused(format!(
                "--at {at} {command:?}: the run ends at {end}; give an earlier time or a later \
                 --until"
            )));
        }
        run.place(TimedCommand::new(at.as_nanos(), command));
    }
    Ok(())
}

/// The default length of a run: its lesson's, or else its system's.
fn duration(course: &Course, run: &Run) -> Span {
    let lesson = course.lesson(&run.lesson);
    let lesson_duration = lesson.and_then(|lesson| lesson.duration.parse().ok());
    lesson_duration
        .unwrap_or_else(|| find(&run.system).map_or(Span::ZERO, |system| system.duration))
}

pub fn setting(text: &str) -> Result<(String, String), String> {
    match text.split_once('=') {
        Some((name, value)) if !name.trim().is_empty() => {
            Ok((name.trim().to_owned(), value.trim().to_owned()))
        }
        _ => Err(format!(
            "{text:?} is not of the form name=value, such as nodes=5"
        )),
    }
}

pub fn time(text: &str) -> Result<Time, faultline_sim::TimeError> {
    text.parse()
}

fn seed(text: &str) -> Result<u64, String> {
    text.parse()
        .map_err(|_| format!("{text:?} is not a whole number from 0 to {}", u64::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_are_split_at_the_first_equals_sign() {
        assert_eq!(setting("a=b=c"), Ok(("a".into(), "b=c".into())));
        assert_eq!(setting("a="), Ok(("a".into(), "".into())));
        assert!(setting("a").is_err());
        assert!(setting("=a").is_err());
    }
}

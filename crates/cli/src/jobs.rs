//! Running test suites and attempts at goals side by side, each in a process of its own.
//!
//! A process runs one Python program at a time, and only ending it stops a program that is stuck
//! in a single operation. Processes give both parallelism and isolation.
//!
//! A job arrives as one line on standard input, which the parent then keeps open. However the parent
//! ends, the operating system closes that pipe, and so the child knows to end too.
//! Each line that the child writes is a report, and the last one counts.

use std::io::{self, Write};
use std::process::{self, Command, ExitCode, Stdio};
use std::thread;
use std::time::Duration;

use faultline_lesson::suite::{Options, Report, Suite, Verdict};
use faultline_lesson::test_runner::Testing;
use faultline_script::Coverage;
use rayon::iter::{ParallelBridge as _, ParallelIterator as _};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::failure::Failure;
use crate::output::json;
use crate::{program, progress, watchdog};

/// The hidden subcommand that runs one job.
pub const SUBCOMMAND: &str = "__job";

/// How much CPU time a single operation may take. It is generous, so that a slow machine does not
/// leave a correct program undecided.
const OPERATION_TIME_MAX: Duration = Duration::from_secs(30);

/// A unit of work that runs in a child process.
pub trait Work: DeserializeOwned + Serialize + Sync {
    /// The hidden subcommand that calls [`child`] for this type of work.
    const SUBCOMMAND: &str;
    type Report: DeserializeOwned + Serialize + Send;

    fn perform(self) -> Result<Self::Report, Failure>;
}

/// One program to be tested.
#[derive(Deserialize, Serialize)]
pub struct Job {
    pub suite: Suite,
    /// The program's file name, whose extension tells Python from Starlark.
    pub file: String,
    pub code: String,
    pub options: Options,
}

/// The result of a [`Job`].
#[derive(Deserialize, Serialize)]
pub struct Tested {
    pub report: Report,
    /// The lines that no test ran, if the program passed.
    pub untested_lines: Option<Vec<u32>>,
}

impl Work for Job {
    const SUBCOMMAND: &str = SUBCOMMAND;
    type Report = Tested;

    fn perform(self) -> Result<Tested, Failure> {
        install(&self.suite.system, &self.suite.protocol)?;
        let coverage = Coverage::start(&self.suite.protocol);
        let mut testing =
            Testing::new(self.suite, &self.code, &self.options).map_err(Failure::Refused)?;
        let engine = program::engine(&self.file);
        let report = testing.decide(&engine);
        if report.verdict == Verdict::Failed {
            // Report the verdict now, in case this process does not survive `finish`. That looks
            // for advice to give the student by running altered copies of the program.
            let tested = Tested {
                report,
                untested_lines: None,
            };
            json::line(&tested, &mut io::stdout())?;
        }
        let report = testing.finish(&engine);
        Ok(Tested {
            untested_lines: (report.verdict == Verdict::Passed).then(|| coverage.untested_lines()),
            report,
        })
    }
}

/// Registers a system's Python protocol, if it has one, in a child process, which has no course to
/// load it from.
pub fn install(system: &str, protocol: &str) -> Result<(), Failure> {
    if !protocol.is_empty() {
        let protocol = faultline_declarations::read(system, protocol);
        faultline_systems::hosted::install(protocol.map_err(|why| Failure::Refused(why.message))?);
    }
    Ok(())
}

/// Why a job has no report.
#[derive(Debug)]
pub enum Aborted {
    /// The program asked for far too much memory at once, which fails on every machine.
    Exceeded(String),
    /// The program was stuck, or the process ended for another reason. A faster machine might have
    /// finished.
    Unfinished(String),
}

/// How many processes run at once.
#[derive(clap::Args)]
pub struct Parallelism {
    /// How many programs to test at once; defaults to the number of cores.
    #[arg(long, short, value_name = "NUMBER", value_parser = clap::value_parser!(u16).range(1..=256))]
    jobs: Option<u16>,
}

impl Parallelism {
    /// How many jobs run at once.
    pub fn count(&self) -> usize {
        self.jobs
            .map_or_else(rayon::current_num_threads, usize::from)
    }

    /// Runs jobs, with a progress bar if standard error is a terminal. Results are in their order.
    pub fn run<W: Work>(&self, jobs: &[W]) -> Result<Vec<Result<W::Report, Aborted>>, Failure> {
        let pool = rayon::ThreadPoolBuilder::new().num_threads(self.jobs.map_or(0, usize::from));
        let pool = pool
            .build()
            .map_err(|why| Failure::Failed(why.to_string()))?;
        let bar = progress::bar("Testing", jobs.len());
        let run = |(index, job)| {
            let result = spawn::<W>(job).unwrap_or_else(|why| {
                Err(Aborted::Unfinished(format!(
                    "the test process failed: {why}"
                )))
            });
            bar.inc(1);
            (index, result)
        };
        // `par_bridge` hands out one job at a time, so a slow job holds up no other.
        let mut results: Vec<_> =
            pool.install(|| jobs.iter().enumerate().par_bridge().map(run).collect());
        results.sort_by_key(|(index, _)| *index);
        Ok(results.into_iter().map(|(_, result)| result).collect())
    }
}

/// Does one job in a process of its own.
pub fn spawn<W: Work>(job: &W) -> io::Result<Result<W::Report, Aborted>> {
    let mut child = Command::new(std::env::current_exe()?)
        .arg(W::SUBCOMMAND)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()?;
    let mut child_stdin = child.stdin.take();
    let line = serde_json::to_string(job)? + "\n";
    let sent = (child_stdin.as_mut()).map(|stdin| stdin.write_all(line.as_bytes()));
    let output = child.wait_with_output()?;
    drop(child_stdin);
    sent.transpose()?;
    // A process that is stopped while it writes a later report leaves half a line.
    let stdout_text = String::from_utf8_lossy(&output.stdout);
    if let Some(report) = stdout_text
        .lines()
        .rev()
        .find_map(|line| serde_json::from_str(line).ok())
    {
        return Ok(Ok(report));
    }
    let stderr_text = String::from_utf8_lossy(&output.stderr);
    let mut lines = stderr_text.trim().lines();
    Ok(Err(match output.status.code() {
        Some(watchdog::EXIT_STUCK) => Aborted::Unfinished(watchdog::STUCK.to_owned()),
        Some(watchdog::EXIT_OUT_OF_MEMORY) => {
            Aborted::Exceeded(lines.next_back().unwrap_or_default().to_owned())
        }
        _ => {
            let status = output.status;
            let first = lines.next().unwrap_or_default();
            Aborted::Unfinished(format!("the test process ended ({status}) {first}"))
        }
    }))
}

/// Reads a job from standard input and writes its report.
pub fn child<W: Work>(out: &mut dyn Write) -> Result<ExitCode, Failure> {
    let mut line = String::new();
    io::stdin().read_line(&mut line).map_err(Failure::refused)?;
    let job: W = serde_json::from_str(&line).map_err(Failure::refused)?;
    thread::spawn(exit_with_parent);
    watchdog::start_in_child(OPERATION_TIME_MAX);
    json::line(&job.perform()?, out)?;
    Ok(ExitCode::SUCCESS)
}

fn exit_with_parent() {
    // An error means the same as the end of the input: nobody is waiting for the report.
    let _ = io::copy(&mut io::stdin(), &mut io::sink());
    process::exit(1);
}

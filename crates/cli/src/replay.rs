//! `faultline replay`: runs a shared link, a run file or a test's recording again.

use std::io::Write;
use std::process::ExitCode;

use faultline_lesson::Course;

use crate::course::LessonsFolder;
use crate::execute::{execute, note_ineffective_inputs, warn_if_different};
use crate::failure::Failure;
use crate::output::{self, Format, Sampling};
use crate::program;
use crate::source::Source;
use crate::test::replay::{Rerun, is_recording, play};

/// Replay a shared link, a run file or a test's recording and print the result.
///
/// The run is replayed up to its saved cursor position. Runs are deterministic, so the fingerprint
/// matches the one that the web app showed at that point. Links and run files are self-contained:
/// later changes to a lesson do not affect them. If the fingerprint differs from the saved one, a
/// warning goes to standard error and the JSON gains `replays_differently` and `saved_fingerprint`.
///
/// A recording from `faultline test` holds what the nodes wrote, so it replays without starting any
/// program. Add --bin to try a program, such as a corrected one, against the same faults.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// A shared link (the whole URL, the part from # onwards, or just the code), a run file saved
    /// by the web app or `--format run`, a text file containing a link, a story's link or zip file,
    /// a run.faultline from `faultline test`, or - for standard input.
    #[arg(value_name = "LINK_OR_FILE", allow_hyphen_values = true)]
    source: String,
    /// For a story, the step to replay, counting from 1; defaults to the last.
    #[arg(long, value_name = "NUMBER")]
    step: Option<usize>,
    /// The output format.
    #[arg(long, value_enum, default_value_t = Format::Json)]
    format: Format,
    #[command(flatten)]
    sampling: Sampling,
    #[command(flatten)]
    rerun: Rerun,
    #[command(flatten)]
    lessons: LessonsFolder,
}

impl Args {
    /// Repeats a recorded test, if a program was given.
    pub fn rerun(&self) -> Option<ExitCode> {
        self.rerun.perform(&self.source)
    }
}

const EXAMPLES: &str = "\
Examples:
  faultline replay 'https://example.org/faultline/#/05-sharding?run=3.eJyr...'
  faultline replay \"$(faultline run sharding --set nodes=5 --link)\"
  faultline replay '#/sharding?run=3.eJyr...' --format svg > end.svg
  faultline replay story.zip --step 2
  faultline replay store/latest/run.faultline --bin node.wasm
  faultline replay my-run.json --format csv --every 100ms > metrics.csv";

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    args.sampling.check(args.format)?;
    let (session, fingerprint) = if !is_recording(&args.source) {
        let saved = Source::read(&args.source, &args.lessons)?.run(args.step, &args.lessons)?;
        args.lessons.install_protocols(&saved.run)?;
        let session = execute(&Course::default(), saved.run, program::UNNAMED)?;
        (session, saved.fingerprint)
    } else if args.step.is_some() {
        return Err(Failure::refused("--step: only a story has steps"));
    } else if args.format == Format::Run {
        let why = "--format run: a run file cannot hold what the nodes wrote; share the recording";
        return Err(Failure::refused(why));
    } else {
        play(&args.source)?
    };
    note_ineffective_inputs(&session);
    let mismatch = warn_if_different(&session, fingerprint);
    output::write(&session, mismatch, args.format, &args.sampling, out)?;
    Ok(ExitCode::SUCCESS)
}

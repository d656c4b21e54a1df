//! `faultline`: run, replay, lint and measure without a browser.

mod article;
mod bench;
mod check;
mod course;
mod design;
mod destination;
mod evidence;
mod execute;
mod failure;
mod fallback;
mod goal;
mod grade;
mod handout;
mod history;
mod input;
mod jobs;
mod keys;
mod lint;
mod list;
mod migrate;
mod new;
mod node;
mod output;
mod parallel;
mod program;
mod progress;
mod quiz;
mod repl;
mod replay;
mod run;
mod secret;
mod seeds;
mod serve;
mod site;
mod source;
mod story;
mod storyboard;
mod sweep;
mod test;
mod transactions;
mod usage;
mod verdict;
mod verify;
mod watchdog;

use std::io::{self, BufWriter, Write};
use std::process::ExitCode;

use clap::{CommandFactory, Parser, Subcommand};
use faultline_script::memory::Counting;

use failure::Failure;

#[global_allocator]
static ALLOCATOR: Counting = Counting;

/// Simulate distributed systems in virtual time, without a browser.
///
/// Runs are deterministic: the same parameters, seed and commands produce the same events, here and
/// in the web app. Standard output is designed for scripts as well as people. An invalid argument
/// is reported in one line on standard error, with exit code 2.
#[derive(Parser)]
#[command(name = "faultline", version, after_help = EXAMPLES, max_term_width = 100)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

const EXAMPLES: &str = "\
Examples:
  faultline list sharding
  faultline run sharding --set strategy=modulo
  faultline run sharding --set nodes=5 --at 2s \"crash A\" --format json
  faultline run service --seeds 1..50
  faultline check bully --faults partition
  faultline grade 34-cut-cable hand-ins --format csv
  faultline test -w broadcast --bin ./node --time-limit 20 --nemesis partition
  faultline repl gossip
  faultline lint
  faultline site --lessons my-course --out public
  faultline bench mm1 --limit
  faultline history log.jsonl --model register";

#[derive(Subcommand)]
enum Command {
    List(list::Args),
    Run(run::Args),
    Sweep(sweep::Args),
    Replay(replay::Args),
    Check(check::Args),
    Goal(goal::Args),
    Grade(grade::Args),
    Autograder(grade::autograder::Args),
    Repl(repl::Args),
    New(new::Args),
    Serve(serve::Args),
    Site(site::Args),
    Lint(lint::Args),
    Verify(verify::Args),
    Article(article::Args),
    Storyboard(storyboard::Args),
    Handout(handout::Args),
    Quiz(quiz::Args),
    Bench(bench::Args),
    History(history::Args),
    Test(Box<test::Args>),
    Node(node::Args),
    Migrate(migrate::Args),
    /// Runs one test suite for `grade` or `verify`, in a process of its own.
    #[command(name = jobs::SUBCOMMAND, hide = true)]
    Job,
    /// Replays one attempt at a goal for `grade`, in a process of its own.
    #[command(name = grade::attempt::SUBCOMMAND, hide = true)]
    Attempt,
    /// Performs some runs of a program for `sweep`, in a process of its own.
    #[command(name = sweep::batch::SUBCOMMAND, hide = true)]
    Batch,
    /// Fills the cache beside the executable, for a release archive.
    #[command(hide = true)]
    PrepareArchive,
    /// Ends a node's processes after `test` has been killed.
    #[cfg(unix)]
    #[command(name = test::family::SUBCOMMAND, hide = true)]
    EndNode(test::family::Family),
}

impl Command {
    /// The label of the spinner, if the command can be slow and shows no progress of its own.
    fn slow_task(&self) -> Option<&'static str> {
        Some(match self {
            Self::Run(_) | Self::Replay(_) | Self::Goal(_) => "Simulating",
            Self::Check(_) => "Searching for a counterexample",
            Self::History(_) => "Checking the history",
            Self::Verify(_) => "Verifying",
            Self::Article(_) | Self::Storyboard(_) | Self::Handout(_) => "Playing the lesson",
            Self::Bench(_) => "Measuring",
            _ => return None,
        })
    }
}

fn main() -> ExitCode {
    let mut arguments: Vec<_> = std::env::args_os().collect();
    let is_test = arguments.get(1).is_some_and(|name| name == test::NAME);
    if is_test {
        test::repair_dashes(&mut arguments);
    }
    let command = match Cli::try_parse_from(arguments) {
        Ok(cli) => cli.command,
        Err(error) => return without_command(&error, is_test),
    };
    if let Command::Replay(args) = &command
        && let Some(code) = args.rerun()
    {
        return code;
    }
    let mut out = BufWriter::new(progress::Awaited {
        stream: io::stdout().lock(),
        spinner: command.slow_task().map(progress::spinner),
    });
    let result = match command {
        Command::List(args) => list::command(&args, &mut out),
        Command::Run(args) => run::command(&args, &mut out),
        Command::Sweep(args) => sweep::command(&args, &mut out),
        Command::Batch => jobs::child::<sweep::batch::Batch>(&mut out),
        Command::Replay(args) => replay::command(&args, &mut out),
        Command::Check(args) => check::command(&args, &mut out),
        Command::Goal(args) => goal::command(&args, &mut out),
        Command::Grade(args) => grade::command(&args, &mut out),
        Command::Autograder(args) => grade::autograder::command(&args, &mut out),
        Command::Verify(args) => verify::command(&args, &mut out),
        Command::Job => jobs::child::<jobs::Job>(&mut out),
        Command::Attempt => jobs::child::<grade::attempt::Attempt>(&mut out),
        Command::Repl(args) => repl::command(&args, &mut out),
        Command::New(args) => new::command(&args, &mut out),
        Command::Serve(args) => serve::command(&args, &mut out),
        Command::Site(args) => site::command(&args, &mut out),
        Command::PrepareArchive => site::archive::prepare(),
        Command::Lint(args) => lint::command(&args, &mut out),
        Command::Migrate(args) => migrate::command(&args, &mut out),
        Command::Article(args) => article::command(&args, &mut out),
        Command::Storyboard(args) => storyboard::command(&args, &mut out),
        Command::Handout(args) => handout::command(&args, &mut out),
        Command::Quiz(args) => quiz::command(&args, &mut out),
        Command::Bench(args) => bench::command(&args, &mut out),
        Command::History(args) => history::command(&args, &mut out),
        Command::Test(args) => return test::command(&args),
        #[cfg(unix)]
        Command::EndNode(family) => return test::family::command(&family),
        Command::Node(args) => node::command(&args, &mut out),
    };
    // Output that was written before a failure must still be flushed.
    let flushed = out.flush().map_err(Failure::from);
    match result.and_then(|code| flushed.map(|()| code)) {
        Ok(code) => code,
        Err(failure) => failure.report(),
    }
}

/// Handles clap returning no command to run, because help was requested or the arguments are wrong.
fn without_command(error: &clap::Error, is_test: bool) -> ExitCode {
    if error.use_stderr() {
        let line = usage::one_line(error, &Cli::command());
        return if is_test {
            test::Stop::Arguments(line).report().into()
        } else {
            Failure::Refused(line).report()
        };
    }
    match error.print() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => Failure::from(error).report(),
    }
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;

    #[test]
    fn the_arguments_are_well_defined() {
        super::Cli::command().debug_assert();
    }
}

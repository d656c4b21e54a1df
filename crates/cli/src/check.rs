//! `faultline check`: searches for faults that violate an invariant.

mod design;

use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use faultline_lesson::Course;
use faultline_run::Run;
use faultline_run::explore::{
    Counterexample, Exploration, ExploreRequest, Explored, Outcome, Promise, Trial,
};
use faultline_session::Session;
use faultline_session::sharing::Address;
use faultline_sim::{FaultKind, Span, Time};
use faultline_systems::Lab;
use faultline_systems::text::{grouped, listed};
use rayon::prelude::*;
use serde::Serialize;

use crate::course::LessonsFolder;
use crate::design::{DesignFile, refuse_as_system};
use crate::execute::execute;
use crate::failure::{Failure, say};
use crate::output::{Plain, json};
use crate::program;
use crate::run::{schedule, setting, time};

/// Search for a fault schedule that violates an invariant, then shrink it.
///
/// Each property declares the faults that it should tolerate, and the search injects only those
/// unless you set --faults. It starts with random faults over many seeds, then also injects one
/// extra fault in each state that no earlier run has reached.
///
/// A protocol in Python is also searched with the commands of its scenarios, and its liveness
/// properties are checked after the faults have been repaired.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The system to check; see `faultline list`.
    system: String,
    #[command(flatten)]
    design: DesignFile,
    /// Set a parameter; may be repeated. `faultline list <system>` shows the parameters.
    #[arg(long, value_name = "NAME=VALUE", value_parser = setting)]
    set: Vec<(String, String)>,
    /// Give every run one of the system's own commands; may be repeated.
    #[arg(long, num_args = 2, value_names = ["TIME", "COMMAND"])]
    at: Vec<String>,
    /// How long each run lasts, in virtual time; defaults to the system's usual length, or for a
    /// design to long enough for its surges, timeouts, retries and failovers.
    #[arg(long, value_name = "TIME", value_parser = time)]
    until: Option<Time>,
    /// A program in Python syntax, for a system that accepts one.
    #[arg(long, value_name = "FILE")]
    code: Option<PathBuf>,
    /// The invariant or liveness property to check; defaults to all invariants, and a Python
    /// protocol's liveness properties.
    #[arg(long, value_name = "NAME", default_value = "")]
    property: String,
    /// The types of fault to inject, separated by commas: crash, partition, pause, loss, latency,
    /// duplicate, slow, clock, empty or offset.
    #[arg(long, value_name = "KINDS", value_delimiter = ',')]
    faults: Option<Vec<FaultKind>>,
    /// How long to search, in real time: 30s, 5m.
    #[arg(long, value_name = "TIME", default_value = "30s")]
    budget: Span,
    /// Stop after this many runs without a counterexample, so that the result is the same on every
    /// computer. Runs are made in batches of up to 32, and --budget still applies.
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u64).range(1..))]
    runs: Option<u64>,
    /// The seed for the first run and for the search.
    #[arg(long, value_name = "NUMBER", default_value_t = 1)]
    seed: u64,
    /// The output format.
    #[arg(long, value_enum, default_value_t = Plain::Text)]
    format: Plain,
    /// Whether to exit with 1 if a counterexample is found, or with 3 if the search is inconclusive.
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true)]
    #[arg(action = clap::ArgAction::Set, default_value_t = true, default_missing_value = "true")]
    exit_code: bool,
    #[command(flatten)]
    lessons: LessonsFolder,
}

const EXAMPLES: &str = "\
Examples:
  faultline check bully --property one_leader --faults partition
  faultline check quorum --set r=1 --set w=1
  faultline check paxos --set auto=off --at 1s \"propose P\" --at 2s \"propose Q\"
  faultline check studio --design shop.toml
  faultline check raft --property election_safety --budget 5m --format json";

/// The result of a search, as JSON shows it.
#[derive(Serialize)]
struct Report {
    system: &'static str,
    /// The properties checked, each with the kinds of fault that were injected.
    properties: Vec<Promise>,
    /// Runs that were tried.
    explored: u64,
    /// States in which one extra fault was tried.
    states: u64,
    found: u32,
    /// Whether the nodes sent nothing without faults, so that the search proves little.
    idle: bool,
    /// The number of the run that first violated a property. Later runs shrank that counterexample.
    #[serde(skip_serializing_if = "Option::is_none")]
    found_in: Option<u64>,
    #[serde(flatten, skip_serializing_if = "Option::is_none")]
    broken: Option<Violation>,
}

#[derive(Serialize)]
struct Violation {
    property: String,
    /// When the property is violated.
    at: String,
    seed: u64,
    schedule: Vec<Step>,
    link: String,
}

/// A command as `--at` takes it.
#[derive(Serialize)]
struct Step {
    at: String,
    command: String,
}

impl Args {
    /// Calls `batch`, which makes one batch of runs, until the search is over or has used its
    /// `--budget` or its `--runs`.
    fn run_batches(
        &self,
        mut batch: impl FnMut() -> Result<Explored, Failure>,
    ) -> Result<(), Failure> {
        let end = Instant::now() + Duration::from_nanos(self.budget.as_nanos());
        while Instant::now() < end {
            let progress = batch()?;
            let has_enough = self.runs.is_some_and(|max_runs| progress.runs >= max_runs);
            if progress.is_over || progress.found.is_none() && has_enough {
                break;
            }
        }
        Ok(())
    }
}

impl Report {
    fn new(
        session: &Session,
        properties: Vec<Promise>,
        explored: Explored,
    ) -> Result<Self, Failure> {
        Ok(Self {
            system: session.lab(0).info().name,
            properties,
            explored: explored.runs,
            states: explored.states,
            found: u32::from(explored.found.is_some()),
            idle: false,
            found_in: explored.found_in,
            broken: explored
                .found
                .map(|found| violation(session, found))
                .transpose()?,
        })
    }
}

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    refuse_as_system(&args.system)?;
    let system = args.lessons.system(&args.system)?;
    let mut run = Run::of_system(system.name, args.seed);
    let mut program_name = program::UNNAMED.into();
    if args.code.is_none() {
        run.params.extend(
            system
                .busy
                .iter()
                .map(|&(name, value)| (name.into(), value.into())),
        );
    }
    args.design.apply(&mut run, &args.set)?;
    if system.protocol.is_some() {
        program_name = faultline_systems::protocol::FILE.into();
    }
    if let Some(path) = &args.code {
        run.code = program::read(path)?;
        program_name = program::name(path);
        program::select(&mut run, &Course::default(), &args.set);
    }
    crate::fallback::extend_lab(&mut run);
    crate::fallback::with_services(system.name, run, |run| {
        explore(args, run, &program_name, out)
    })
}

fn explore(
    args: &Args,
    mut run: Run,
    program_name: &str,
    out: &mut dyn Write,
) -> Result<ExitCode, Failure> {
    let system = args.lessons.system(&run.system)?;
    let start = std::mem::replace(
        &mut run.at,
        args.until
            .unwrap_or(Time::ZERO + system.duration)
            .as_nanos(),
    );
    schedule(&mut run, &args.at)?;
    run.at = start;
    if let Some(fault) = run
        .commands
        .iter()
        .find(|command| command.is_fault() || system.takes_design())
    {
        return Err(Failure::Refused(format!(
            "--at: {:?} is a fault, and the search chooses those; use --faults to name their kinds",
            fault.text
        )));
    }
    let session = execute(&Course::default(), run, program_name)?;
    let mut request = ExploreRequest {
        run: session.undisturbed(0),
        property: args.property.clone(),
        faults: args.faults.clone(),
    };
    if system.takes_design() {
        return design::check(args, &session, request, out);
    }
    request.run.until = args.until.map_or(request.run.until, Time::as_nanos);
    let fault_free = request.run.clone();
    let (exploration, untried) = program::start(&fault_free, program_name, |lab| {
        (Exploration::new(request, lab), untried_commands(lab))
    })?;
    let mut search = exploration.map_err(Failure::refused)?;
    args.run_batches(|| {
        let run_trial =
            |trial: &Trial| program::start(&trial.run, program_name, |lab| trial.outcome(lab));
        let outcomes: Result<Vec<Outcome>, Failure> =
            search.trials().par_iter().map(run_trial).collect();
        search.take(outcomes?);
        Ok(search.explored())
    })?;
    let report = Report {
        system: system.name,
        idle: search.is_idle(),
        ..Report::new(&session, search.promises(), search.explored())?
    };
    match args.format {
        Plain::Json => json::line(&report, out)?,
        Plain::Text => write_text(&report, out)?,
    }
    if report.found == 0 && !untried.is_empty() {
        say(&format!(
            "note: no run gave the command {}; add it with --at or in a scenario",
            listed(&untried, "or")
        ));
    }
    Ok(ExitCode::from(match (report.found, report.idle) {
        (1.., _) if args.exit_code => 1,
        (0, true) if args.exit_code => 3,
        _ => 0,
    }))
}

/// The protocol's commands that no run of the search issues. `lab` must have run to its end without
/// faults.
///
/// The search generates commands only if the nodes send nothing by themselves. If they send so much
/// as a heartbeat, it issues only the scenarios' commands, so it may never try the protocol's real
/// work.
fn untried_commands(lab: &Lab) -> Vec<String> {
    let follows_scenarios = lab.commands().is_empty() && lab.kernel().counts().sent > 0;
    let Some(protocol) = lab.info().protocol.filter(|_| follows_scenarios) else {
        return Vec::new();
    };
    let is_given = |verb: &str| {
        let mut given = protocol
            .scenarios
            .iter()
            .flat_map(|scenario| &scenario.commands);
        given.any(|(millis, text)| {
            Time::from_millis(*millis) <= lab.now() && text.split(' ').next() == Some(verb)
        })
    };
    // A command that takes no node only changes a parameter, and starts no work.
    let commands = protocol.commands.iter().zip(lab.info().commands);
    let verbs = commands
        .filter(|(_, spec)| spec.usage.contains("<node>"))
        .map(|(command, _)| command.verb());
    verbs.filter(|verb| !is_given(verb)).collect()
}

fn violation(session: &Session, found: Counterexample) -> Result<Violation, Failure> {
    let replayed = execute(
        &Course::default(),
        session.disturbed(0, &found),
        program::UNNAMED,
    )?;
    let address = Address::of_saved(&replayed.saved(), false).map_err(Failure::refused)?;
    let step = |(at, command): (u64, String)| Step {
        at: Time::from_nanos(at).to_string(),
        command,
    };
    Ok(Violation {
        property: found.property,
        at: Time::from_nanos(found.at).to_string(),
        seed: found.seed,
        schedule: found.commands.into_iter().map(step).collect(),
        link: address.to_string(),
    })
}

fn write_text(report: &Report, out: &mut dyn Write) -> Result<(), Failure> {
    let runs = grouped(report.explored);
    let states = grouped(report.states);
    writeln!(
        out,
        "Tried {runs} runs ({states} states explored systematically):"
    )?;
    for Promise { name, faults } in &report.properties {
        let faults: Vec<_> = faults.iter().map(|kind| kind.name()).collect();
        let faults = if faults.is_empty() {
            "no faults (it promises to tolerate none; choose some with --faults)".into()
        } else {
            faults.join(", ")
        };
        writeln!(out, "  {name}: with {faults}")?;
    }
    let Some(violation) = &report.broken else {
        writeln!(out, "No counterexample found.")?;
        if report.idle {
            writeln!(
                out,
                "But the nodes send no messages by themselves, so this proves little. Give them \
                 something to do with --at or --set."
            )?;
        }
        return Ok(());
    };
    if let Some(run) = report.found_in {
        let rest = grouped(report.explored - run);
        let run = grouped(run);
        writeln!(out, "Found in run {run}, and shrunk in {rest} more.")?;
    }
    writeln!(
        out,
        "{} is violated at {} with seed {}:",
        violation.property, violation.at, violation.seed
    )?;
    for Step { at, command } in &violation.schedule {
        writeln!(out, "  {at:>8}  {command}")?;
    }
    writeln!(out, "{}", violation.link)?;
    Ok(())
}

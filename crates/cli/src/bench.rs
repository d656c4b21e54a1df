//! `faultline bench`: times the kernel's workloads.

use std::io::{self, Write};
use std::process::ExitCode;
use std::time::Instant;

use clap::ValueEnum;
use faultline_experiments::sweeps::statistics::median;
use faultline_script::memory;
use faultline_sim::workloads::{self, Check, Options, Report};
use serde::Serialize;

use crate::failure::Failure;
use crate::output::{Plain, json};

/// How many rounds each loop runs with --limit; odd, so that there is a median.
const LIMIT_ROUNDS: usize = 7;

/// Benchmark the simulation kernel on a fixed workload.
///
/// The workloads run on the same event queue, network and timers as any simulation. Their results
/// are deterministic: `check` is identical on every machine, and only the timings differ. Measure
/// one workload per process, on an otherwise idle machine.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The workload to run.
    #[arg(value_enum, value_name = "WORKLOAD")]
    workload: Workload,
    /// Also run a bare loop over the standard library's binary heap, alternating with the kernel in
    /// the same process, and report the kernel's relative speed (medians of 7 rounds).
    #[arg(long)]
    limit: bool,
    /// Record the full trace during the run, in bounded memory.
    #[arg(long)]
    trace: bool,
    /// The workload's seed; the reference values are for seed 42.
    #[arg(long, value_name = "NUMBER", default_value_t = workloads::SEED, value_parser = parse_seed, allow_negative_numbers = true)]
    seed: u32,
    /// The output format.
    #[arg(long, value_enum, default_value_t = Plain::Text)]
    format: Plain,
}

const EXAMPLES: &str = "\
Examples:
  faultline bench mm1
  faultline bench timers --limit
  faultline bench pingring --trace --format json";

/// A workload's name.
#[derive(Clone, Copy, ValueEnum)]
enum Workload {
    /// One M/M/1 queue, a million customers.
    Mm1,
    /// A thousand tokens round a ring of a thousand nodes, two million deliveries.
    Pingring,
    /// Ten thousand nodes with heartbeats and timeouts, for ten seconds.
    Timers,
}

impl Workload {
    fn name(self) -> &'static str {
        match self {
            Self::Mm1 => "mm1",
            Self::Pingring => "pingring",
            Self::Timers => "timers",
        }
    }
}

/// The benchmark's results, as the text and JSON output report them.
#[derive(Serialize)]
struct Measurement {
    workload: &'static str,
    events: u64,
    /// The event loop's duration, without building the model.
    seconds: f64,
    events_per_s: f64,
    setup_s: f64,
    /// The most memory in use at once, from building the model to the last event.
    peak_bytes: u64,
    /// The number of allocations in the event loop.
    allocations: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    mean_wait: Option<f64>,
    check: Check,
    trace: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    limit: Option<Limit>,
}

/// The figures of the bare loop that the kernel is compared with.
#[derive(Serialize)]
struct Limit {
    seconds: f64,
    events_per_s: f64,
    /// The kernel's speed as a share of the bare loop's.
    ratio: f64,
    /// How many rounds each loop ran.
    turns: usize,
    /// Whether the bare loop computed the same values.
    agrees: bool,
}

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    let measurement = measure(args)?;
    match args.format {
        Plain::Json => json::line(&measurement, out)?,
        Plain::Text => write_text(&measurement, out)?,
    }
    Ok(ExitCode::SUCCESS)
}

fn measure(args: &Args) -> Result<Measurement, Failure> {
    let rounds = if args.limit { LIMIT_ROUNDS } else { 1 };
    let options = Options {
        trace: args.trace,
        limit: args.limit,
        ..Options::default()
    };
    let mut reports = Vec::new();
    let mut memory = Memory::default();
    for _ in 0..rounds {
        let (report, usage) = run_once(args.workload.name(), args.seed, &options)?;
        reports.push(report);
        memory = usage;
    }
    let median_of =
        |value: &dyn Fn(&Report) -> f64| median(&reports.iter().map(value).collect::<Vec<_>>());
    let first = &reports[0];
    let seconds = median_of(&|report| report.seconds);
    let per_s = |seconds: f64| first.events as f64 / seconds;
    let limit = args.limit.then(|| {
        let bare = median_of(&|report| report.limit.map_or(f64::NAN, |limit| limit.seconds));
        Limit {
            seconds: bare,
            events_per_s: per_s(bare),
            ratio: bare / seconds,
            turns: rounds,
            agrees: reports
                .iter()
                .all(|report| report.limit.is_some_and(|limit| limit.agrees)),
        }
    });
    Ok(Measurement {
        workload: first.workload,
        events: first.events,
        seconds,
        events_per_s: per_s(seconds),
        setup_s: median_of(&|report| report.setup_s),
        peak_bytes: memory.peak_bytes,
        allocations: memory.loop_allocations,
        mean_wait: match first.check {
            Check::Mm1 { mean_wait, .. } => Some(mean_wait),
            _ => None,
        },
        check: first.check,
        trace: args.trace,
        limit,
    })
}

/// The memory that the kernel's run used.
#[derive(Clone, Copy, Default)]
struct Memory {
    peak_bytes: u64,
    loop_allocations: u64,
}

/// Runs a workload once. The workload reads the clock before it builds the model, before the event
/// loop and after it, so the clock's closure also samples memory use at those moments. Any later
/// readings come from the bare loop.
fn run_once(name: &str, seed: u32, options: &Options) -> Result<(Report, Memory), Failure> {
    let origin = Instant::now();
    let mut reading = 0;
    let mut bytes_before = 0;
    let mut allocations_before = 0;
    let mut usage = Memory::default();
    let mut clock = || {
        reading += 1;
        match reading {
            1 => {
                memory::reset_peak();
                bytes_before = memory::taken();
            }
            2 => allocations_before = memory::allocations(),
            3 => {
                usage = Memory {
                    peak_bytes: u64::try_from(memory::peak() - bytes_before).unwrap_or(0),
                    loop_allocations: memory::allocations() - allocations_before,
                };
            }
            _ => {}
        }
        origin.elapsed().as_secs_f64()
    };
    let report = workloads::run(name, seed, options, &mut clock).map_err(Failure::refused)?;
    Ok((report, usage))
}

fn write_text(measurement: &Measurement, out: &mut dyn Write) -> io::Result<()> {
    const MILLION: f64 = 1e6;
    let trace = if measurement.trace {
        ", recording the full trace"
    } else {
        ""
    };
    writeln!(
        out,
        "{}: {} events in {:.4} s{trace}: {:.2} million events/s",
        measurement.workload,
        measurement.events,
        measurement.seconds,
        measurement.events_per_s / MILLION
    )?;
    writeln!(
        out,
        "  built in {:.4} s; at most {:.1} KB in use; {} allocations during the loop",
        measurement.setup_s,
        measurement.peak_bytes as f64 / 1e3,
        measurement.allocations
    )?;
    match measurement.check {
        Check::Mm1 { mean_wait, end_ns } => {
            writeln!(
                out,
                "  mean wait {mean_wait:.9} s (theory 10 s), end {end_ns} ns"
            )?;
        }
        Check::Pingring { end_ns, hash } => writeln!(out, "  end {end_ns} ns, hash {hash}")?,
        Check::Timers {
            heartbeats,
            deliveries,
            timeouts,
            hash,
        } => writeln!(
            out,
            "  {heartbeats} heartbeats, {deliveries} deliveries, {timeouts} timeouts, hash {hash}"
        )?,
    }
    if let Some(limit) = &measurement.limit {
        let agrees = if limit.agrees {
            "results match"
        } else {
            "RESULTS DIFFER"
        };
        writeln!(
            out,
            "  bare heap loop: {:.2} million events/s, {agrees}; the kernel reaches {:.3} of \
             that speed (medians of {} rounds)",
            limit.events_per_s / MILLION,
            limit.ratio,
            limit.turns
        )?;
    }
    Ok(())
}

fn parse_seed(text: &str) -> Result<u32, String> {
    text.parse()
        .map_err(|_| format!("{text:?} is not a whole number from 0 to {}", u32::MAX))
}

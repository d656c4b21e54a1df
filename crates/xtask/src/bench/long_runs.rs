//! What each system costs at one length, and at ten times that length.

use std::path::{self, Path};
use std::process::Stdio;

use anyhow::{Context as _, Result, bail};
use serde::Deserialize;

use super::usage::{self, Usage};
use crate::context::Context;
use crate::process;

/// The shorter length for a system in Rust, so that starting the program hardly counts.
const SECONDS: u64 = 1_200;
/// How long a Python program may take before its run counts as stopped.
const TIME_LIMIT: &str = "20s";

/// `faultline list --format json`.
#[derive(Deserialize)]
struct Catalogue {
    systems: Vec<System>,
}

#[derive(Deserialize)]
struct System {
    name: String,
    duration_ms: u64,
}

/// The arguments of a system's run that lasts so many seconds.
fn arguments(system: &str, seconds: u64) -> String {
    format!("run {system} --until {seconds}s --format json")
}

fn shorter_seconds(system: &System) -> u64 {
    let _ = SECONDS;
    system.duration_ms / 1_000
}

/// Measures the chosen systems, or all, and prints a table in Markdown.
pub fn run(context: &Context, chosen: &[String], program: Option<&Path>) -> Result<()> {
    let program = match program {
        Some(program) => path::absolute(program)?,
        None => {
            let build = "cargo build --release -p faultline-cli";
            process::run(&mut process::parsed(build, &context.root))?;
            context.target().join("release/faultline")
        }
    };
    let command = |line: &str| {
        let mut command = process::command(&program, &context.root);
        command.args(line.split_whitespace());
        command
    };
    let listed = process::captured(&mut command("list --format json"))?;
    let Catalogue { mut systems } = serde_json::from_str(&listed).context("not a catalogue")?;
    let names: Vec<&str> = systems.iter().map(|system| &*system.name).collect();
    if let Some(unknown) = chosen.iter().find(|name| !names.contains(&name.as_str())) {
        bail!("no system {unknown:?}; allowed: {}", names.join(", "));
    }
    systems.retain(|system| chosen.is_empty() || chosen.contains(&system.name));
    println!("| system | length | CPU (s) | MB | ten times as long: CPU (s) | MB |");
    println!("| --- | --- | --- | --- | --- | --- |");
    for system in &systems {
        let seconds = shorter_seconds(system);
        let measure = |seconds| -> Result<String> {
            let mut run = command(&arguments(&system.name, seconds));
            run.env("FAULTLINE_TIME_LIMIT", TIME_LIMIT);
            let (usage, status) = usage::measure(run.stdout(Stdio::null()))?;
            Ok(cells(&usage, status.success()))
        };
        let (short, long) = (measure(seconds)?, measure(10 * seconds)?);
        println!("| `{}` | {seconds} s | {short} | {long} |", system.name);
    }
    Ok(())
}

/// A run that did not reach its end has said why on standard error.
fn cells(usage: &Usage, has_ended: bool) -> String {
    let note = if has_ended { "" } else { "stopped at " };
    let (seconds, megabytes) = (usage.cpu_seconds, usage.peak_megabytes);
    format!("{note}{seconds:.2} | {megabytes:.0}")
}

//! Measures each system's CPU time and memory at one run length, and at ten times that length.

use std::path::Path;
use std::process::Stdio;

use anyhow::{Context as _, Result, bail};
use serde::Deserialize;

use super::usage::{self, Usage};
use crate::context::Context;
use crate::process;

/// The shorter run length for a system in Rust, which is long enough that starting the program
/// hardly counts. A system in Python is far slower, so it gets its usual length.
const RUST_SECONDS: u64 = 2_400;
/// How long a Python program may take before its run counts as stopped.
const TIME_LIMIT: &str = "1m";

/// `faultline list --format json`.
#[derive(Deserialize)]
struct Catalogue {
    lessons: Vec<Lesson>,
    systems: Vec<System>,
}

#[derive(Deserialize)]
struct Lesson {
    slug: String,
    system: String,
}

#[derive(Deserialize)]
struct System {
    name: String,
    duration_ms: u64,
}

fn shorter_seconds(context: &Context, lessons: &[Lesson], system: &System) -> u64 {
    let defines_it = |lesson: &Lesson| {
        let folder = context.root.join("lessons").join(&lesson.slug);
        lesson.system == system.name && folder.join("protocol.py").is_file()
    };
    if lessons.iter().any(defines_it) {
        system.duration_ms / 1_000
    } else {
        RUST_SECONDS
    }
}

/// Measures the chosen systems, or all, and prints a table in Markdown.
pub fn run(context: &Context, chosen: &[String], program: Option<&Path>) -> Result<()> {
    let program = super::command_line(context, program)?;
    let command = |line: &str| {
        let mut command = process::command(&program, &context.root);
        command.args(line.split_whitespace());
        command
    };
    let listed = process::capture(&mut command("list --format json"))?;
    let Catalogue {
        lessons,
        mut systems,
    } = serde_json::from_str(&listed).context("not a catalogue")?;
    let names: Vec<&str> = systems.iter().map(|system| &*system.name).collect();
    if let Some(unknown) = chosen.iter().find(|name| !names.contains(&name.as_str())) {
        bail!("no system {unknown:?}; allowed: {}", names.join(", "));
    }
    systems.retain(|system| chosen.is_empty() || chosen.contains(&system.name));
    println!("| system | length | CPU (s) | MB | ten times as long: CPU (s) | MB |");
    println!("| --- | --- | --- | --- | --- | --- |");
    for system in &systems {
        let seconds = shorter_seconds(context, &lessons, system);
        let measure = |seconds: u64| -> Result<String> {
            let name = &system.name;
            let mut run = command(&format!("run {name} --until {seconds}s --format json"));
            run.env("FAULTLINE_TIME_LIMIT", TIME_LIMIT);
            let (usage, status) = usage::measure(run.stdout(Stdio::null()))?;
            Ok(cells(&usage, status.success()))
        };
        let short = measure(seconds)?;
        let long = measure(10 * seconds)?;
        println!("| `{}` | {seconds} s | {short} | {long} |", system.name);
    }
    Ok(())
}

/// The table cells for a run's CPU time and memory. A run that stopped early is marked, and has
/// already given its reason on standard error.
fn cells(usage: &Usage, has_ended: bool) -> String {
    let note = if has_ended { "" } else { "stopped at " };
    let seconds = usage.cpu_seconds;
    let megabytes = usage.peak_megabytes;
    format!("{note}{seconds:.2} | {megabytes:.0}")
}

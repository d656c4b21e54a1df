//! Runs the native test programs side by side.
//!
//! `cargo test` runs them one after another, and a process can run only one Python program at a
//! time, which would leave all cores but one idle for most of the step.

use std::cmp::Reverse;
use std::fs;
use std::io::{self, Write as _};
use std::num::NonZero;
use std::path::PathBuf;
use std::process::Command;
use std::sync::{Mutex, PoisonError};
use std::thread;
use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
use serde_json::Value;

use crate::background::Background;
use crate::context::Context;
use crate::process;
use crate::test::{SWEEP, WORKSPACE};

/// The test that plays every lesson. It is the longest by far, so it gets a process of its own.
const LINT_TEST: &str = "lessons::the_lessons_have_no_fault";
const LINT_PACKAGE: &str = "faultline-course";

/// A compiled test target.
#[derive(Debug, PartialEq)]
struct Program {
    package: String,
    target: String,
    folder: PathBuf,
    file: PathBuf,
}

/// One process to run.
struct Job {
    name: String,
    command: Command,
}

/// All native tests, documentation examples included. Other examples are left to clippy.
pub struct Tests {
    lint: Option<Job>,
    others: Vec<Job>,
}

impl Tests {
    /// Compiles them.
    pub fn build(context: &Context, is_full: bool) -> Result<Self> {
        let build = format!("cargo test {WORKSPACE} --tests --no-run --quiet --message-format");
        let mut build = process::parsed(&build, &context.root);
        let mut programs = programs(&process::captured(build.arg("json-render-diagnostics"))?);
        // The largest have the Python engine and take longest, so they must not start last.
        let size = |one: &Program| fs::metadata(&one.file).map_or(0, |it| it.len());
        programs.sort_by_cached_key(|one| Reverse(size(one)));

        let lint = programs.iter().find(|one| one.has_lint());
        let lint = lint.context("no test program has the lessons' lint")?;
        let mut lint = lint.job("the lessons".to_owned(), &[LINT_TEST]);
        let job = |one: &Program| {
            let name = format!("{} ({})", one.package, one.target);
            one.job(name, &["--skip", LINT_TEST])
        };
        let mut others: Vec<Job> = programs.iter().map(job).collect();
        let docs = format!("cargo test {WORKSPACE} --no-fail-fast --doc");
        for (name, line) in [("documentation", &*docs), ("xtask", "cargo test -p xtask")] {
            let (name, command) = (name.to_owned(), process::parsed(line, &context.root));
            others.push(Job { name, command });
        }
        for job in others.iter_mut().chain([&mut lint]) {
            job.command.envs(is_full.then_some(SWEEP));
        }
        let lint = Some(lint);
        Ok(Self { lint, others })
    }

    /// Starts the lessons' lint in the background, which it can afford because it has no time
    /// limits. Where that is not possible, it stays among the tests.
    pub fn start_lint(&mut self) -> Result<Option<Background>> {
        let lint = self
            .lint
            .take_if(|_| cfg!(unix) && process::find("nice").is_some());
        lint.map(|job| Background::start(&job.command)).transpose()
    }

    /// Runs those that have not been started.
    pub fn run(self) -> Result<()> {
        run_all(self.lint.into_iter().chain(self.others).collect())
    }
}

/// The test programs among cargo's messages.
fn programs(messages: &str) -> Vec<Program> {
    let program = |line| {
        let message: Value = serde_json::from_str(line).ok()?;
        let manifest = PathBuf::from(message["manifest_path"].as_str()?);
        // An id ends in "#name@version", or in "name#version" if its folder has that name.
        let (place, end) = message["package_id"].as_str()?.rsplit_once('#')?;
        let package = end.split_once('@').map(|(name, _)| name);
        let program = Program {
            package: package.or(place.rsplit('/').next())?.to_owned(),
            target: message["target"]["name"].as_str()?.to_owned(),
            folder: manifest.parent()?.to_owned(),
            file: message["executable"].as_str()?.into(),
        };
        (message["profile"]["test"] == true).then_some(program)
    };
    messages.lines().filter_map(program).collect()
}

impl Program {
    fn has_lint(&self) -> bool {
        self.package == LINT_PACKAGE && self.target == "it"
    }

    /// Runs the tests that these arguments select, in the surroundings that cargo would give them.
    fn job(&self, name: String, selection: &[&str]) -> Job {
        let mut command = process::command(&self.file, &self.folder);
        command
            .arg("--exact")
            .args(selection)
            .env("CARGO_MANIFEST_DIR", &self.folder)
            .env("CARGO_PKG_NAME", &self.package);
        Job { name, command }
    }
}

/// Runs the jobs in their order, one for each core at a time, and fails if any has failed.
fn run_all(jobs: Vec<Job>) -> Result<()> {
    let waiting = Mutex::new(jobs.into_iter());
    let next = || (waiting.lock().unwrap_or_else(PoisonError::into_inner)).next();
    let failed = Mutex::new(Vec::new());
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, NonZero::get) {
            scope.spawn(|| {
                while let Some(mut job) = next() {
                    if let Err(why) = job.run() {
                        let mut failed = failed.lock().unwrap_or_else(PoisonError::into_inner);
                        failed.push(format!("{}: {why:#}", job.name));
                    }
                }
            });
        }
    });
    let failed = failed.into_inner().unwrap_or_else(PoisonError::into_inner);
    ensure!(failed.is_empty(), "{}", failed.join("\n"));
    Ok(())
}

impl Job {
    /// Prints a line for a job that passes, and all the output of one that fails.
    fn run(&mut self) -> Result<()> {
        let start = Instant::now();
        let output = self.command.output().context("could not start")?;
        let (said, seconds) = (
            String::from_utf8_lossy(&output.stdout),
            start.elapsed().as_secs_f64(),
        );
        let mut out = io::stdout().lock();
        if !output.status.success() {
            writeln!(out, "{said}{}", String::from_utf8_lossy(&output.stderr))?;
        }
        let passed = said.lines().filter(|line| line.ends_with("... ok")).count();
        writeln!(out, "{seconds:>7.1} s {passed:>5} passed  {}", self.name)?;
        ensure!(output.status.success(), "failed ({})", output.status);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_test_programs_are_taken_from_the_messages() {
        let message = |id: &str, is_test: bool| {
            json!({
                "package_id": id,
                "manifest_path": "/a/Cargo.toml",
                "target": { "name": "it" },
                "profile": { "test": is_test },
                "executable": "/target/it",
            })
        };
        let messages = format!(
            "{}\n{}\n{}\n{{\"reason\":\"build-finished\"}}",
            message("path+file:///a#faultline-course@0.1.0", true),
            message("path+file:///a#faultline-cli@0.1.0", false),
            message("path+file:///faultline#0.1.0", true),
        );
        let found = programs(&messages);
        let packages: Vec<_> = found.iter().map(|one| &*one.package).collect();
        assert_eq!(packages, ["faultline-course", "faultline"]);
        assert!(found[0].has_lint() && !found[1].has_lint());
    }

    #[test]
    fn every_failed_job_is_named() {
        let job = |name: &str, line| Job {
            name: name.to_owned(),
            command: process::parsed(line, &std::env::temp_dir()),
        };
        let jobs = vec![
            job("wrong", "cargo --no-such-option"),
            job("right", "cargo --version"),
            job("missing", "no-such-program"),
        ];
        let why = run_all(jobs).unwrap_err().to_string();
        assert!(why.contains("wrong: failed") && why.contains("missing: could not start"));
        assert!(!why.contains("right"), "{why}");
    }
}

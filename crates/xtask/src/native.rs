//! Runs the native test programs side by side.
//!
//! `cargo test` runs them one after another, and a process can run only one Python program at a
//! time, which would leave all cores but one idle for most of the step.

pub mod named;

use std::cmp::Reverse;
use std::fs;
use std::path::PathBuf;
use std::thread::{self, JoinHandle};

use anyhow::{Context as _, Result};
use serde_json::Value;

use crate::changes::Scope;
use crate::context::Context;
use crate::jobs::{Job, run_all};
use crate::test::{SWEEP, WORKSPACE};
use crate::{cores, packages, process};

/// The test that plays the lessons. It is the longest by far, so every core gets a share of it.
const LINT_TEST: &str = "lessons::the_lessons_have_no_fault";
const LINT_PACKAGE: &str = "faultline-integration";
/// Names the lessons that it plays, separated by commas.
const LINTED: &str = "FAULTLINE_LESSONS";

/// A compiled test target.
#[derive(Debug, PartialEq)]
struct Program {
    package: String,
    target: String,
    folder: PathBuf,
    file: PathBuf,
}

/// The native tests, documentation examples included. Other examples are left to clippy.
pub struct Tests {
    lint: Vec<Job>,
    others: Vec<Job>,
}

impl Tests {
    /// Compiles them. Without a scope, all of them will run, unless those of plain `cargo test` are
    /// skipped.
    pub fn build(
        context: &Context,
        is_full: bool,
        skips_core: bool,
        scope: Option<&Scope>,
    ) -> Result<Self> {
        let mut skipped = packages::all(context)?;
        skipped.retain(|package| skips_core && package.is_core);
        let mut programs = compile(context)?;
        programs.retain(|one| skipped.iter().all(|package| package.name != one.package));
        let filters =
            |package: &str| scope.map_or(Some(Vec::new()), |scope| scope.filters(package));

        let linter = programs.iter().find(|one| one.has_lint());
        let linter = linter.context("no test program has the lessons' lint")?;
        let mut lessons = lessons(context)?;
        if filters(LINT_PACKAGE).is_none_or(|some| !some.is_empty()) {
            lessons.retain(|slug| scope.is_some_and(|scope| scope.lessons.contains(slug)));
        }
        let lint_job = |share: String| {
            let count = share.split(',').count();
            let mut job = linter.job(format!("the lint of {count} of the lessons"));
            job.command.args(["--exact", LINT_TEST]).env(LINTED, share);
            job
        };
        let mut lint: Vec<_> = shares(&lessons, cores::count()).map(lint_job).collect();

        let job = |one: &Program| {
            let mut job = one.job(one.title());
            job.command
                .args(filters(&one.package)?)
                .args(["--skip", LINT_TEST]);
            Some(job)
        };
        let mut others: Vec<Job> = programs.iter().filter_map(job).collect();
        let mut docs = format!("cargo test {WORKSPACE} --no-fail-fast --doc");
        docs.extend(skipped.iter().map(|one| format!(" --exclude {}", one.name)));
        for (name, line, is_wanted) in [
            (
                "documentation",
                &*docs,
                scope.is_none_or(|scope| scope.has_rust),
            ),
            ("xtask", "cargo test -p xtask", filters("xtask").is_some()),
        ] {
            let (name, command) = (name.to_owned(), process::parsed(line, &context.root));
            others.extend(is_wanted.then_some(Job { name, command }));
        }
        for job in others.iter_mut().chain(&mut lint) {
            job.command.envs(is_full.then_some(SWEEP));
        }
        Ok(Self { lint, others })
    }

    /// Starts the lessons' lint in the background at low priority, which it can afford because it
    /// has no time limits. Where that is not possible, it stays among the tests.
    pub fn start_lint(&mut self) -> Option<JoinHandle<Result<()>>> {
        let yielding = |job: &Job| {
            let (name, command) = (job.name.clone(), process::at_low_priority(&job.command)?);
            Some(Job { name, command })
        };
        let jobs = self.lint.iter().map(yielding).collect::<Option<_>>()?;
        self.lint.clear();
        Some(thread::spawn(|| run_all(jobs)))
    }

    /// Runs those that have not been started.
    pub fn run(self) -> Result<()> {
        run_all(self.lint.into_iter().chain(self.others).collect())
    }
}

/// Compiles the test programs, and returns them in the order in which they should start.
fn compile(context: &Context) -> Result<Vec<Program>> {
    let build = format!("cargo test {WORKSPACE} --tests --no-run --quiet --message-format");
    let mut build = process::parsed(&build, &context.root);
    let mut programs = programs(&process::captured(build.arg("json-render-diagnostics"))?);
    // The largest have the Python engine and take longest, so they must not start last.
    let size = |one: &Program| fs::metadata(&one.file).map_or(0, |it| it.len());
    programs.sort_by_cached_key(|one| Reverse(size(one)));
    Ok(programs)
}

/// The names of the lesson folders, in order.
fn lessons(context: &Context) -> Result<Vec<String>> {
    let entries = fs::read_dir(context.root.join("lessons"))?.flatten();
    let folders = entries.filter(|entry| entry.path().is_dir());
    let mut names: Vec<_> = folders
        .filter_map(|entry| entry.file_name().into_string().ok())
        .collect();
    names.sort();
    Ok(names)
}

/// Deals them out in turn, because neighbours take about equally long.
fn shares(lessons: &[String], count: usize) -> impl Iterator<Item = String> {
    (0..count.min(lessons.len())).map(move |first| {
        let share: Vec<_> = lessons[first..].iter().step_by(count).cloned().collect();
        share.join(",")
    })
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
    fn title(&self) -> String {
        format!("{} ({})", self.package, self.target)
    }

    fn has_lint(&self) -> bool {
        self.package == LINT_PACKAGE && self.target == "it"
    }

    /// Runs it in the surroundings that cargo would give it.
    fn job(&self, name: String) -> Job {
        let mut command = process::command(&self.file, &self.folder);
        command
            .env("CARGO_MANIFEST_DIR", &self.folder)
            .env("CARGO_PKG_NAME", &self.package);
        Job { name, command }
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
            message("path+file:///a#faultline-integration@0.1.0", true),
            message("path+file:///a#faultline-cli@0.1.0", false),
            message("path+file:///faultline#0.1.0", true),
        );
        let found = programs(&messages);
        let packages: Vec<_> = found.iter().map(|one| &*one.package).collect();
        assert_eq!(packages, ["faultline-integration", "faultline"]);
        assert!(found[0].has_lint() && !found[1].has_lint());
    }

    #[test]
    fn every_lesson_is_in_exactly_one_share() {
        let lessons = ["a", "b", "c"].map(String::from);
        assert!(shares(&lessons, 1).eq(["a,b,c"]));
        assert!(shares(&lessons, 2).eq(["a,c", "b"]));
        assert!(shares(&lessons, 8).eq(["a", "b", "c"]));
        assert_eq!(shares(&[], 2).count(), 0);
    }
}

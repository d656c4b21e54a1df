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

use crate::changes::{self, Scope};
use crate::context::Context;
use crate::jobs::{Job, run_all};
use crate::packages::{self, Package};
use crate::test::{SWEEP, WORKSPACE};
use crate::{cores, process};

/// The test that plays the lessons. It is the longest by far, so every core gets a share of it.
const LINT_TEST: &str = "lessons::the_lessons_have_no_fault";
const LINT_PACKAGE: &str = "faultline-integration";
/// The environment variable that lists the lessons for the lint to play, separated by commas.
const LESSONS_VARIABLE: &str = "FAULTLINE_LESSONS";
/// Beside the other native tests, the lint plays one lesson in this many, and any that have changed.
const LINT_STRIDE: usize = 8;
/// The arguments that add the ignored tests, apart from those that have steps of their own.
const WITH_LONG_TESTS: [&str; 3] = [
    "--include-ignored",
    "--skip=external::go::",
    "--skip=real_software::",
];

/// Native tests that can be compiled and run without the others.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Group {
    /// Those of plain `cargo test`.
    Core,
    /// Those of the other packages, apart from the lessons' lint.
    Tools,
    /// The lessons' lint.
    Lessons,
}

impl Group {
    pub const ALL: [Self; 3] = [Self::Core, Self::Tools, Self::Lessons];

    /// The arguments with which cargo selects its packages.
    pub fn selection(self, packages: &[Package]) -> String {
        match self {
            Self::Core => String::new(),
            Self::Tools => {
                let core = packages.iter().filter(|package| package.is_core);
                let mut selection = WORKSPACE.to_owned();
                selection.extend(core.map(|package| format!(" --exclude {}", package.name)));
                selection
            }
            Self::Lessons => format!("-p {LINT_PACKAGE}"),
        }
    }

    /// The group of a package's tests, other than the lint.
    fn of(name: &str, packages: &[Package]) -> Self {
        if packages
            .iter()
            .any(|package| package.is_core && package.name == name)
        {
            Self::Core
        } else {
            Self::Tools
        }
    }
}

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
    /// Compiles these groups. Without a scope, all of their tests will run.
    pub fn build(
        context: &Context,
        is_full: bool,
        groups: &[Group],
        scope: Option<&Scope>,
    ) -> Result<Self> {
        let packages = packages::all(context)?;
        let programs = match groups {
            [group] => compile(context, &group.selection(&packages))?,
            _ => compile(context, WORKSPACE)?,
        };
        let mut lint = if groups.contains(&Group::Lessons) {
            let is_whole = is_full || groups == [Group::Lessons];
            lint_jobs(context, &programs, is_whole, scope)?
        } else {
            Vec::new()
        };

        let filters = |package: &str| {
            let filters = scope.map_or(Some(Vec::new()), |scope| scope.filters(package));
            filters.filter(|_| groups.contains(&Group::of(package, &packages)))
        };
        let job = |program: &Program| {
            let mut job = program.job(program.title());
            job.command
                .args(filters(&program.package)?)
                .args(["--skip", LINT_TEST]);
            if is_full {
                job.command.args(WITH_LONG_TESTS);
            }
            Some(job)
        };
        let mut others: Vec<Job> = programs.iter().filter_map(job).collect();
        let cargo_test = |name: &str, arguments: &str| Job {
            name: name.to_owned(),
            command: process::from_line(&format!("cargo test {arguments}"), &context.root),
        };
        for (group, name) in [
            (Group::Core, "the core's documentation"),
            (Group::Tools, "the tools' documentation"),
        ] {
            if groups.contains(&group) && scope.is_none_or(|scope| scope.has_rust) {
                let arguments = format!("{} --no-fail-fast --doc", group.selection(&packages));
                others.push(cargo_test(name, &arguments));
            }
        }
        others.extend(filters("xtask").map(|_| cargo_test("xtask", "-p xtask")));
        for job in others.iter_mut().chain(&mut lint) {
            job.command.envs(is_full.then_some(SWEEP));
        }
        Ok(Self { lint, others })
    }

    /// Starts the lessons' lint in the background at low priority, which is safe because it has no
    /// time limits. If the priority cannot be lowered, the lint runs with the other tests.
    pub fn start_lint(&mut self) -> Option<JoinHandle<Result<()>>> {
        let low_priority = |job: &Job| {
            let name = job.name.clone();
            let command = process::at_low_priority(&job.command)?;
            Some(Job { name, command })
        };
        let jobs = self.lint.iter().map(low_priority).collect::<Option<_>>()?;
        self.lint.clear();
        Some(thread::spawn(|| run_all(jobs)))
    }

    /// Runs the tests that have not been started in the background.
    pub fn run(self) -> Result<()> {
        run_all(self.lint.into_iter().chain(self.others).collect())
    }
}

/// A share of the lessons' lint for each core.
fn lint_jobs(
    context: &Context,
    programs: &[Program],
    is_whole: bool,
    scope: Option<&Scope>,
) -> Result<Vec<Job>> {
    let linter = programs.iter().find(|program| program.has_lint());
    let linter = linter.context("no test program has the lessons' lint")?;
    let mut lessons = lessons(context)?;
    if let Some(scope) = scope
        && scope
            .filters(LINT_PACKAGE)
            .is_none_or(|filters| !filters.is_empty())
    {
        lessons.retain(|slug| scope.lessons.contains(slug));
    } else if !is_whole {
        lessons = sample(lessons, &changes::recent_lesson_files(context));
    }
    let job = |share: String| {
        let count = share.split(',').count();
        let mut job = linter.job(format!("the lint of {count} of the lessons"));
        job.command
            .args(["--exact", LINT_TEST])
            .env(LESSONS_VARIABLE, share);
        job
    };
    Ok(shares(&lessons, cores::count()).map(job).collect())
}

/// Compiles the test programs, and returns them in the order in which they should start.
fn compile(context: &Context, selection: &str) -> Result<Vec<Program>> {
    let build = format!("cargo test {selection} --tests --no-run --quiet --message-format");
    let mut build = process::from_line(&build, &context.root);
    let mut programs = programs(&process::capture(build.arg("json-render-diagnostics"))?);
    // The largest have the Python engine and take longest, so they must not start last.
    let size = |program: &Program| fs::metadata(&program.file).map_or(0, |it| it.len());
    programs.sort_by_cached_key(|program| Reverse(size(program)));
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

/// Every [`LINT_STRIDE`]th lesson, and those with a file in the list of changed ones.
fn sample(lessons: Vec<String>, changed_files: &str) -> Vec<String> {
    let is_chosen = |(index, slug): &(usize, String)| {
        index.is_multiple_of(LINT_STRIDE) || changed_files.contains(&format!("lessons/{slug}/"))
    };
    let chosen = lessons.into_iter().enumerate().filter(is_chosen);
    chosen.map(|(_, slug)| slug).collect()
}

/// Divides the lessons into `count` shares round robin, because neighbouring lessons take about
/// equally long.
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
        let (source, end) = message["package_id"].as_str()?.rsplit_once('#')?;
        let package = end.split_once('@').map(|(name, _)| name);
        let program = Program {
            package: package.or(source.rsplit('/').next())?.to_owned(),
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

    /// A job that runs the program in the folder and environment that cargo would give it.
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
        let packages: Vec<_> = found.iter().map(|program| &*program.package).collect();
        assert_eq!(packages, ["faultline-integration", "faultline"]);
        assert!(found[0].has_lint() && !found[1].has_lint());
    }

    #[test]
    fn every_package_is_compiled_and_run_by_exactly_one_group() {
        let context = Context::new().unwrap();
        let packages = packages::all(&context).unwrap();
        let selected = |selection: &str| -> Vec<String> {
            let line = format!("cargo tree {selection} --depth 0 --color never");
            let tree = process::capture(&mut process::from_line(&line, &context.root)).unwrap();
            let name = |line: &str| Some(line.split_once(' ')?.0.to_owned());
            tree.lines().filter_map(name).collect()
        };
        for group in [Group::Core, Group::Tools] {
            let mut run = selected(WORKSPACE);
            run.retain(|name| Group::of(name, &packages) == group);
            assert!(!run.is_empty(), "{group:?}");
            assert_eq!(selected(&group.selection(&packages)), run, "{group:?}");
        }
    }

    #[test]
    fn a_changed_lesson_joins_the_sample() {
        let lessons = || (10..20).map(|number| format!("{number}-a")).collect();
        assert_eq!(sample(lessons(), ""), ["10-a", "18-a"]);
        let changed = "lessons/13-a/lesson.md\nlessons/course.toml\n";
        assert_eq!(sample(lessons(), changed), ["10-a", "13-a", "18-a"]);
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

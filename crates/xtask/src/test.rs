//! `cargo xtask test` and `cargo xtask check`: every check, cheapest first.

use std::env;
use std::path::PathBuf;

use anyhow::Result;
use clap::{Args, ValueEnum};

use crate::context::Context;
use crate::end_to_end;
use crate::process;
use crate::setup::browser::{self, Browser};
use crate::setup::{npm, tools, wasm};
use crate::site::Site;
use crate::steps::Steps;

/// Options of `cargo xtask test`.
#[derive(Args)]
pub struct Options {
    /// Only these steps; by default all that catch faults of a change.
    steps: Vec<Step>,
    /// Long sweeps too, the documentation, and the site as it is published: for the night and
    /// before a release.
    #[arg(long)]
    full: bool,
    /// Run the remaining steps after one has failed.
    #[arg(long)]
    keep_going: bool,
    /// The browser that the page is tested in: with another than Chromium, no more than what every
    /// browser must do, and no other step.
    #[arg(long, value_enum, default_value = "chromium")]
    browser: Browser,
}

/// One step of the tests; the order here is the order in which they run.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Step {
    /// Formatting.
    Fmt,
    /// Lints.
    Clippy,
    /// Native tests, documentation examples included.
    Native,
    /// Lesson folders.
    Lint,
    /// The page and the engine for learner code, as `cargo xtask serve` builds them.
    Site,
    /// Tests of wasm32 code in a headless browser.
    Wasm,
    /// Tests of the page in a headless browser.
    E2e,
    /// Documentation builds without a warning; only with --full.
    Doc,
    /// The published site, and the tests of the page on it; only with --full.
    Published,
}

/// Set for tests that repeat something for many seeds or cases: all of them, not the first few.
const SWEEP: (&str, &str) = ("FAULTLINE_SWEEP", "full");

/// Every check and test.
pub fn run(context: &Context, options: &Options) -> Result<()> {
    let wanted = |step: &Step| match options.steps.as_slice() {
        [] if options.browser != Browser::Chromium => matches!(step, Step::Site | Step::E2e),
        [] => options.full || !step.only_full(),
        some => some.contains(step),
    };
    let steps: Vec<Step> = Step::value_variants()
        .iter()
        .copied()
        .filter(wanted)
        .collect();
    run_steps(context, &steps, options)
}

/// The quick part, natively.
pub fn check(context: &Context) -> Result<()> {
    let options = Options {
        steps: Vec::new(),
        full: false,
        keep_going: false,
        browser: Browser::Chromium,
    };
    run_steps(context, &[Step::Fmt, Step::Clippy, Step::Native], &options)
}

fn run_steps(context: &Context, wanted: &[Step], options: &Options) -> Result<()> {
    let mut steps = Steps::new(options.keep_going);
    // What is missing should be said now rather than after minutes of other steps.
    if wanted.iter().any(|step| step.needs_tools()) {
        let expectation = "tools (seven minutes the first time, then a second)";
        steps.run("setup", expectation, "cargo xtask test", || {
            wanted
                .iter()
                .try_for_each(|step| step.prepare(context, options.browser))
        })?;
    }
    for step in wanted {
        let name = step.name();
        let again = match step.native() {
            Some(native) => native.to_owned(),
            None => format!("cargo xtask test {name}"),
        };
        let perform = || step.perform(context, options);
        steps.run(name, step.expectation(), &again, perform)?;
    }
    steps.finish()
}

impl Step {
    fn name(self) -> &'static str {
        match self {
            Self::Fmt => "fmt",
            Self::Clippy => "clippy",
            Self::Native => "native",
            Self::Lint => "lint",
            Self::Site => "site",
            Self::Wasm => "wasm",
            Self::E2e => "e2e",
            Self::Doc => "doc",
            Self::Published => "published",
        }
    }

    fn expectation(self) -> &'static str {
        match self {
            Self::Fmt => "the format of every file (a second)",
            Self::Clippy => "lints (2 minutes the first time, then seconds)",
            Self::Native => "native tests (5 minutes the first time, then a minute)",
            Self::Lint => "lesson folders (a second)",
            Self::Site => "the page and its engine (6 minutes the first time, then seconds)",
            Self::Wasm => "wasm32 tests in a browser (a minute the first time, then seconds)",
            Self::E2e => "the page in a browser (4 minutes)",
            Self::Doc => "documentation (a minute the first time, then seconds)",
            Self::Published => "the site as it is published (15 minutes the first time)",
        }
    }

    /// Whether the step is left to the night.
    fn only_full(self) -> bool {
        matches!(self, Self::Doc | Self::Published)
    }

    /// The plain command of a step that is nothing else.
    fn native(self) -> Option<&'static str> {
        // The same features and packages in all of them, so that one step uses what another
        // has built.
        match self {
            Self::Fmt => Some("cargo fmt --all --check"),
            Self::Clippy => Some(
                "cargo clippy --workspace --all-targets \
                 --features faultline-e2e/browser,faultline-conformance/speed,xtask/publish -- -D warnings",
            ),
            Self::Native => Some("cargo test --workspace --no-fail-fast"),
            Self::Doc => Some("RUSTDOCFLAGS=-Dwarnings cargo doc --workspace --no-deps"),
            Self::Lint | Self::Site | Self::Wasm | Self::E2e | Self::Published => None,
        }
    }

    /// Whether the step needs more than a Rust toolchain.
    fn needs_tools(self) -> bool {
        matches!(self, Self::Site | Self::Wasm | Self::E2e | Self::Published)
    }

    /// Sets up what the step needs.
    fn prepare(self, context: &Context, browser: Browser) -> Result<()> {
        match self {
            Self::Site => {
                wasm::Toolchain::new(context)?;
                npm::Packages::new(context)?;
            }
            Self::Wasm => {
                tools::TEST_RUNNER.provide(context)?;
                Browser::Chromium.driver(context)?;
            }
            Self::E2e => {
                browser.driver(context)?;
            }
            _ => {}
        }
        Ok(())
    }

    fn perform(self, context: &Context, options: &Options) -> Result<()> {
        if let Some(line) = self.native() {
            let mut command = process::parsed(line, &context.root);
            if options.full {
                command.env(SWEEP.0, SWEEP.1);
            }
            return process::run(&mut command);
        }
        match self {
            Self::Lint => {
                process::run(process::command(command_line(context)?, &context.root).arg("lint"))
            }
            Self::Site => {
                let toolchain = wasm::Toolchain::new(context)?;
                let site = Site::new(context);
                site.copy_files()?;
                site.build_lessons()?;
                site.build_program(&toolchain)?;
                site.build_learner_code(&toolchain)
            }
            Self::Wasm => {
                let toolchain = wasm::Toolchain::new(context)?;
                let mut test = toolchain.cargo(context, "test")?;
                browser::wasm_tests(context, &mut test)?;
                let packages = ["-p", "faultline", "-p", "faultline-conformance"];
                process::run(test.args(packages).arg("--tests"))
            }
            Self::E2e => end_to_end::run(context, &Site::new(context).folder, options.browser),
            Self::Published => {
                crate::build(context)?;
                end_to_end::run(context, &context.dist(), Browser::Chromium)
            }
            Self::Fmt | Self::Clippy | Self::Native | Self::Doc => Ok(()),
        }
    }
}

/// The command line that the native tests have built.
///
/// `cargo run -p faultline-cli` would build it again, because fewer packages ask for fewer
/// features of the dependencies.
pub fn command_line(context: &Context) -> Result<PathBuf> {
    let build = "cargo test --quiet --workspace --test it --no-run";
    process::run(&mut process::parsed(build, &context.root))?;
    let name = format!("faultline{}", env::consts::EXE_SUFFIX);
    Ok(context.target().join("debug").join(name))
}

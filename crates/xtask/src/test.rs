//! `cargo xtask test` and `cargo xtask check`: every check, cheapest first.

mod parts;

use std::panic::resume_unwind;
use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};
use clap::{Args, ValueEnum};

use self::parts::Part;
use crate::assembler::Assembler;
use crate::binder;
use crate::changes::Scope;
use crate::context::Context;
use crate::cores::Cores;
use crate::end_to_end::{self, Suite};
use crate::native::{self, Group};
use crate::process;
use crate::setup::browser::Browser;
use crate::setup::{go, nginx, npm, python, tools, wasm};
use crate::site::{self, Site};
use crate::steps::Steps;
use crate::{lints, trunk, wasm_tests};

/// Options of `cargo xtask test`.
#[derive(Args)]
pub struct Options {
    /// Only these steps; by default, all that check an ordinary change.
    steps: Vec<Step>,
    /// Long sweeps too, the documentation, and the site as it is published: for the night and
    /// before a release.
    #[arg(long)]
    full: bool,
    /// Only this part of --full; may be repeated.
    #[arg(long = "part", value_name = "NAME", requires = "full")]
    #[arg(conflicts_with_all = ["steps", "changed", "skip_core", "browser"])]
    parts: Vec<Part>,
    /// Only what your changes can affect: those since this commit, or by default all that you have
    /// not pushed.
    #[arg(long, value_name = "COMMIT", require_equals = true, conflicts_with_all = ["full", "only"])]
    changed: Option<Option<String>>,
    /// Leave out the native tests that plain `cargo test` runs.
    #[arg(long, conflicts_with = "only")]
    skip_core: bool,
    /// Run the remaining steps after one has failed.
    #[arg(long)]
    keep_going: bool,
    /// The browser to test the page in. Any but Chromium runs only the tests that every browser
    /// must pass, and no other step.
    #[arg(long, value_enum, default_value = "chromium")]
    browser: Browser,
    /// Only the browser tests whose names contain this; may be repeated. Without such a step, it
    /// selects among the wasm or else the native tests, for which it may also be PACKAGE or
    /// PACKAGE::NAME. A name that matches no test is an error.
    #[arg(long, value_name = "NAME")]
    only: Vec<String>,
}

/// One step of the tests; the order here is the order in which they run.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Step {
    /// Formatting.
    Fmt,
    /// ESLint and tsc for JavaScript; ruff and mypy for Python.
    Scripts,
    /// Lints, natively and for wasm32.
    Clippy,
    /// Compiles the native tests and the site at the same time, which keeps all cores busy.
    Compile,
    /// Native tests, documentation examples included.
    Native,
    /// The native tests that plain `cargo test` runs.
    Core,
    /// The other native tests, apart from the lessons' lint.
    Tools,
    /// The native test that lints the lessons and checks their pictures, on every lesson.
    Lessons,
    /// `faultline test` on Go programs, natively and under WASI; only with --full.
    Go,
    /// The rate limiter against nginx, and the circuit breaker against libraries; only with --full.
    RealSoftware,
    /// `faultline verify` with mutants and random designs; only with --full.
    Verify,
    /// Every lesson folder, of which the native tests lint a sample.
    Lint,
    /// The page and the engine for learner code, as `cargo xtask serve` builds them.
    Site,
    /// The page's components and the fingerprints, under wasm-bindgen-test in a headless browser.
    Wasm,
    /// Tests of the page in a headless browser.
    E2e,
    /// The tests of the page that are not in walks, layouts or presses, on every lesson.
    Journeys,
    /// Fits every lesson to a phone and a projector, where e2e takes a sample.
    Layouts,
    /// Presses at random on every lesson, playground and tool, where e2e takes a sample.
    Presses,
    /// `trunk build`, and a journey through each part of its site; only with --full.
    Trunk,
    /// Documentation builds without a warning; only with --full.
    Doc,
    /// The published site from `trunk build --release`, and the tests of the page on it; only
    /// with --full.
    Published,
    /// The published site, and a walk through every lesson on it; only with --full.
    Walks,
    /// Opens every lesson of the site that is in dist/, as a check before deploying it.
    Smoke,
    /// Checks the site that is in dist/ against the download budgets; the step published does too.
    Budgets,
}

/// The environment variable, with its value, that makes tests run all their seeds or cases instead
/// of the first few.
pub const SWEEP: (&str, &str) = ("FAULTLINE_SWEEP", "full");

/// The arguments for `faultline verify`. Each further seed costs about a minute of CPU time,
/// because it runs every suite's scenarios.
const VERIFY: &str = "verify --mutants --seeds 10 --designs 100";

/// The package selection for every native build, so that cargo resolves the same features for all
/// of them. xtask is tested separately, with the features that it runs with, because Windows cannot
/// relink it while it is running. `faultline-bind` has no tests, and would add features. The other
/// excluded packages are only for wasm32.
pub const WORKSPACE: &str = "--workspace --exclude xtask --exclude faultline-bind \
    --exclude faultline-assembler-wasm --exclude faultline-history-worker \
    --exclude faultline-nodes-worker --exclude faultline-room-worker --exclude faultline-worker";

/// Every check and test.
pub fn run(context: &Context, options: &Options) -> Result<()> {
    let scope = match &options.changed {
        Some(since) => Scope::of_changes(context, since.as_deref())?,
        None => None,
    };
    if options.changed.is_some() && scope.is_none() {
        println!("One of the changed files can affect any test, so they all run.");
    }
    let mut steps: Vec<Step> = options
        .requested_steps()
        .filter(|step| scope.as_ref().is_none_or(|scope| step.is_in(scope)))
        .collect();
    if lints::are_part_of_compiling() {
        // Run clippy last, because it only has to lint the code that the other steps have not
        // compiled.
        steps.sort_by_key(|step| *step == Step::Clippy);
    }
    run_steps(context, &steps, options, scope.as_ref())
}

/// The quick part: format, lints and the native tests.
pub fn check(context: &Context) -> Result<()> {
    let options = Options {
        steps: Vec::new(),
        full: false,
        parts: Vec::new(),
        changed: None,
        skip_core: false,
        keep_going: false,
        browser: Browser::Chromium,
        only: Vec::new(),
    };
    run_steps(
        context,
        &[Step::Fmt, Step::Clippy, Step::Native],
        &options,
        None,
    )
}

fn run_steps(
    context: &Context,
    requested_steps: &[Step],
    options: &Options,
    scope: Option<&Scope>,
) -> Result<()> {
    let selected = selected_step(requested_steps).filter(|_| !options.only.is_empty());
    ensure!(
        options.only.is_empty() || selected.is_some(),
        "--only needs a step that runs tests: native, wasm or one that tests the page, such as e2e"
    );
    let mut steps = Steps::new(options.keep_going);
    // Report a missing tool now, rather than after minutes of other steps.
    if requested_steps.iter().any(|step| step.needs_tools()) {
        steps.run(
            "setup",
            "the tools that are missing",
            "cargo xtask test",
            || {
                // The browser first, because it is the likeliest to need the user's help.
                let mut requested_steps = requested_steps.to_vec();
                requested_steps.sort_by_key(|step| !step.tests_page());
                requested_steps
                    .iter()
                    .try_for_each(|step| step.prepare(context, options.browser))
            },
        )?;
    }
    let mut lint = None;
    for step in requested_steps {
        let name = step.name();
        let is_selection = selected == Some(*step) || selected.is_some() && step.tests_page();
        let mut rerun_command = format!("cargo xtask test {name}");
        rerun_command.extend(options.full.then_some(" --full"));
        if is_selection {
            rerun_command.extend(options.only.iter().map(|name| format!(" --only {name}")));
        }
        let description = if is_selection {
            "the selected tests"
        } else {
            step.description()
        };
        let perform = || match step {
            Step::Native if is_selection => {
                native::named::run(context, &options.only, options.full)
            }
            Step::Wasm if is_selection => wasm_tests::run(context, &options.only),
            _ if is_selection => end_to_end::ensure_exist(context, &options.only)
                .and_then(|()| step.perform(context, options, scope)),
            // The browser tests are often idle, so run the lessons' lint in the background during
            // them.
            Step::Native if requested_steps.contains(&Step::E2e) => {
                let mut tests = options.native_tests(context, scope)?;
                lint = tests.start_lint();
                tests.run()
            }
            _ => step.perform(context, options, scope),
        };
        let result = steps.run(name, description, &rerun_command, perform);
        // Wait for the background lint after the browser tests, and also after a failure, whose
        // cause it may name.
        if let Some(lint) = lint.take_if(|_| *step == Step::E2e || result.is_err()) {
            let description = "the lessons' lint, which has run in the background at low priority";
            let rerun_command = "cargo xtask test native";
            steps.run("native lint", description, rerun_command, || {
                lint.join().unwrap_or_else(|panic| resume_unwind(panic))
            })?;
        }
        result?;
    }
    steps.finish()
}

/// The step whose tests `--only` chooses among: the last one that runs any.
fn selected_step(requested_steps: &[Step]) -> Option<Step> {
    let runs_tests = |step: &Step| matches!(step, Step::Native | Step::Wasm) || step.tests_page();
    requested_steps.iter().copied().rfind(runs_tests)
}

impl Options {
    /// The steps that the arguments ask for, in order.
    fn requested_steps(&self) -> impl Iterator<Item = Step> {
        let all = Step::value_variants().iter().copied();
        all.filter(|step| self.wants(*step))
    }

    fn wants(&self, step: Step) -> bool {
        if !self.steps.is_empty() {
            return self.steps.contains(&step);
        }
        if !self.parts.is_empty() {
            return self.parts.iter().any(|part| part.steps().contains(&step));
        }
        if self.browser != Browser::Chromium {
            return matches!(step, Step::Site | Step::E2e);
        }
        // A full run splits the native and e2e steps into smaller ones, except with --only, where
        // each would repeat the same tests.
        let is_divided = self.full && self.only.is_empty();
        match step {
            Step::Fmt | Step::Scripts | Step::Clippy | Step::Compile | Step::Site | Step::Wasm => {
                true
            }
            Step::Native | Step::E2e => !is_divided,
            Step::Core => is_divided && !self.skip_core,
            Step::Tools
            | Step::Lessons
            | Step::Journeys
            | Step::Walks
            | Step::Layouts
            | Step::Presses => is_divided,
            Step::Go
            | Step::RealSoftware
            | Step::Verify
            | Step::Trunk
            | Step::Doc
            | Step::Published => self.full,
            Step::Lint | Step::Smoke | Step::Budgets => false,
        }
    }

    fn native_tests(&self, context: &Context, scope: Option<&Scope>) -> Result<native::Tests> {
        let groups: &[Group] = if self.skip_core {
            &[Group::Tools, Group::Lessons]
        } else {
            &Group::ALL
        };
        native::Tests::build(context, self.full, groups, scope)
    }
}

impl Step {
    fn name(self) -> &'static str {
        match self {
            Self::Fmt => "fmt",
            Self::Scripts => "scripts",
            Self::Clippy => "clippy",
            Self::Compile => "compile",
            Self::Native => "native",
            Self::Core => "core",
            Self::Tools => "tools",
            Self::Lessons => "lessons",
            Self::Go => "go",
            Self::RealSoftware => "real-software",
            Self::Verify => "verify",
            Self::Lint => "lint",
            Self::Site => "site",
            Self::Wasm => "wasm",
            Self::E2e => "e2e",
            Self::Journeys => "journeys",
            Self::Walks => "walks",
            Self::Layouts => "layouts",
            Self::Presses => "presses",
            Self::Trunk => "trunk",
            Self::Doc => "doc",
            Self::Published => "published",
            Self::Smoke => "smoke",
            Self::Budgets => "budgets",
        }
    }

    fn description(self) -> &'static str {
        match self {
            Self::Fmt => "the format of every file",
            Self::Scripts => "lints and types of JavaScript and Python",
            Self::Clippy => "lints, natively and for wasm32",
            Self::Compile => "the native tests and the site",
            Self::Native => "native tests",
            Self::Core => "the native tests of the core",
            Self::Tools => "the native tests of the command line, Python and the other tools",
            Self::Lessons => "the lessons' lint",
            Self::Go => "Go programs as nodes",
            Self::RealSoftware => "our decisions against those of real software",
            Self::Verify => "the exercises' suites and the briefs, with output only for a problem",
            Self::Lint => "lesson folders",
            Self::Site => "the site with its tapes and articles",
            Self::Wasm => "the components and the fingerprints in a browser",
            Self::E2e | Self::Journeys => "the page in a browser",
            Self::Walks => "every lesson of the published site, to its end",
            Self::Layouts => "every step on a phone and a projector",
            Self::Presses => "a random walk over every page",
            Self::Trunk => "the site that Trunk builds",
            Self::Doc => "documentation",
            Self::Published => "the site as it is published",
            Self::Smoke => "every lesson of the site in dist/",
            Self::Budgets => "the download sizes of the site in dist/",
        }
    }

    fn is_in(self, scope: &Scope) -> bool {
        match self {
            Self::Fmt | Self::Clippy => scope.has_rust,
            Self::Scripts => scope.has_scripts,
            Self::Compile | Self::Site | Self::E2e => scope.browser_filters().is_some(),
            Self::Wasm => scope.has_wasm_tests(),
            _ => true,
        }
    }

    fn tests_page(self) -> bool {
        matches!(
            self,
            Self::E2e
                | Self::Journeys
                | Self::Walks
                | Self::Layouts
                | Self::Presses
                | Self::Trunk
                | Self::Published
                | Self::Smoke
                | Self::Budgets
        )
    }

    /// Whether the step needs more than a Rust toolchain.
    fn needs_tools(self) -> bool {
        self.tests_page()
            || matches!(
                self,
                Self::Scripts
                    | Self::Clippy
                    | Self::Compile
                    | Self::Go
                    | Self::RealSoftware
                    | Self::Site
                    | Self::Wasm
            )
    }

    /// Sets up what the step needs.
    fn prepare(self, context: &Context, browser: Browser) -> Result<()> {
        match self {
            Self::Scripts => {
                npm::Packages::required(context)?;
                python::Linters::provide(context)?;
            }
            Self::Clippy => {
                wasm::Toolchain::new(context)?;
            }
            Self::Compile | Self::Site => {
                wasm::Toolchain::new(context)?;
                npm::Packages::new(context)?;
            }
            Self::Go => {
                go::provide(context)?;
            }
            Self::RealSoftware => {
                nginx::provide()?;
                npm::Packages::required(context)?;
                python::Linters::provide(context)?;
            }
            Self::Wasm => {
                Browser::Chromium.driver(context)?;
                wasm::Toolchain::new(context)?;
                tools::TEST_RUNNER.provide(context)?;
            }
            Self::Trunk | Self::Published => {
                end_to_end::prepare(context, browser)?;
                trunk::program(context)?;
            }
            _ if self.tests_page() => end_to_end::prepare(context, browser)?,
            _ => {}
        }
        Ok(())
    }

    fn perform(self, context: &Context, options: &Options, scope: Option<&Scope>) -> Result<()> {
        let only = scope.and_then(Scope::browser_filters);
        let in_browser = |site: &Path, suite| {
            let only = only.as_ref().unwrap_or(&options.only);
            end_to_end::run(context, site, options.browser, suite, only)
        };
        let natively = |group| native::Tests::build(context, options.full, &[group], scope)?.run();
        match self {
            Self::Scripts => {
                npm::Packages::required(context)?.check_scripts(context)?;
                python::Linters::provide(context)?.check(context)
            }
            Self::Clippy => lints::run(context),
            Self::Compile => compile(context),
            Self::Native => options.native_tests(context, scope)?.run(),
            Self::Core => natively(Group::Core),
            Self::Tools => natively(Group::Tools),
            Self::Lessons => natively(Group::Lessons),
            Self::Go => {
                let line = "cargo test -p faultline-cli --test it -- --ignored external::go::";
                let path = process::path_with(&[go::provide(context)?])?;
                process::run(process::from_line(line, &context.root).env("PATH", path))
            }
            Self::RealSoftware => {
                let line = "cargo test -p faultline-load --test it -- --ignored real_software::";
                let path = process::path_with(&[nginx::provide()?])?;
                let python = python::Linters::provide(context)?.python();
                let mut tests = process::from_line(line, &context.root);
                process::run(tests.env("PATH", path).env("FAULTLINE_PYTHON", python))
            }
            Self::Verify => {
                let mut faultline = process::command(command_line(context)?, &context.root);
                process::run(faultline.args(VERIFY.split(' ')))
            }
            Self::Lint => {
                process::run(process::command(command_line(context)?, &context.root).arg("lint"))
            }
            Self::Site => {
                let site = Site::new(context);
                site.copy_files()?;
                site.build_whole(Assembler::Native)
            }
            Self::Wasm => wasm_tests::run(context, &[]),
            Self::E2e => in_browser(&Site::new(context).folder, Suite::Development),
            Self::Journeys => in_browser(&Site::new(context).folder, Suite::Journeys),
            Self::Walks => {
                // Skip the build if the `published` step has already made the same site.
                if !options.wants(Self::Published) {
                    crate::build(context, None)?;
                }
                in_browser(&context.dist(), Suite::Walks)
            }
            Self::Layouts => in_browser(&Site::new(context).folder, Suite::Layouts),
            Self::Presses => in_browser(&Site::new(context).folder, Suite::Presses),
            Self::Smoke => in_browser(&context.dist(), Suite::Smoke),
            Self::Budgets => in_browser(&context.dist(), Suite::Budgets),
            Self::Trunk => {
                let dist = context.target().join("trunk-dist");
                trunk::build(context, &dist, &[])?;
                in_browser(&dist, Suite::Trunk)
            }
            Self::Published => {
                trunk::build(context, &context.dist(), &["--release"])?;
                in_browser(&context.dist(), Suite::Published)
            }
            Self::Doc => {
                let native = format!("cargo doc {WORKSPACE} --no-deps");
                let tools = "cargo doc -p xtask -p faultline-bind --no-deps";
                let mut page =
                    site::cargo_with_tests(context, &wasm::Toolchain::new(context)?, "doc")?;
                page.arg("--no-deps");
                let [native, tools] =
                    [&*native, tools].map(|line| process::from_line(line, &context.root));
                [native, tools, page]
                    .iter_mut()
                    .try_for_each(|doc| process::run(doc.env("RUSTDOCFLAGS", "-Dwarnings")))
            }
            Self::Fmt => process::run(&mut process::from_line(
                "cargo fmt --all --check",
                &context.root,
            )),
        }
    }
}

fn compile(context: &Context) -> Result<()> {
    let cores = Cores::new()?;
    let site = || {
        cores.run(&mut Site::new(context).cargo_for_all(&wasm::Toolchain::new(context)?)?)?;
        cores.run(wasm_tests::cargo(context)?.arg("--no-run"))
    };
    process::both(site, || {
        let tests =
            format!("cargo test {WORKSPACE} --tests --no-run --features faultline-e2e/browser");
        cores.run(&mut process::from_line(&tests, &context.root))?;
        cores.run(&mut binder::cargo(context))
    })
}

/// The command line, built.
pub fn command_line(context: &Context) -> Result<PathBuf> {
    process::run(&mut process::from_line(
        "cargo build --package faultline-cli",
        &context.root,
    ))?;
    Ok(context.program("faultline"))
}

//! `cargo xtask`: everything that is done to this repository, as one program.
//!
//! It needs Rust and a C compiler, and Node.js with npm for the editor and for publishing. Whatever
//! else a task needs is set up on the way, and kept in a cache folder outside the checkout.

#[cfg(test)]
mod architecture;
#[cfg(any(feature = "publish", test))]
mod archive_manual;
mod assembler;
mod bench;
mod binder;
mod changes;
mod context;
mod cores;
mod end_to_end;
mod failures;
#[cfg(test)]
mod features;
mod filters;
mod jobs;
mod layout;
mod lints;
mod manual;
mod native;
mod notices;
#[cfg(feature = "publish")]
mod package;
mod packages;
#[cfg(any(feature = "publish", test))]
mod packs;
mod process;
#[cfg(test)]
mod profiles;
#[cfg(feature = "publish")]
mod publish;
mod serve;
mod setup;
mod site;
#[cfg(feature = "publish")]
mod split;
mod steps;
mod test;
mod trunk;
mod wasm_tests;
#[cfg(test)]
mod workflows;

use std::ffi::OsString;
use std::path::{self, Path, PathBuf};
use std::process::ExitCode;

use anyhow::Result;
use clap::{Parser, Subcommand};
use context::Context;
use faultline_site::SiteAddress;

#[derive(Parser)]
#[command(name = "cargo xtask", about = "Serve, build, test and bench Faultline")]
struct Arguments {
    #[command(subcommand)]
    task: Task,
}

#[derive(Subcommand)]
enum Task {
    /// Set up what is missing, build, and serve the page, rebuilding on every change.
    Serve(serve::Options),
    /// Build the static site, ready to be put on any web server, into dist/.
    Build {
        /// Where the site will be published, for canonical links and sitemap.xml.
        #[arg(long, value_name = "URL")]
        url: Option<SiteAddress>,
    },
    /// Build the page without a course, for the --page option of faultline site and serve.
    Page {
        /// The folder to write it to.
        #[arg(long, value_name = "FOLDER")]
        out: PathBuf,
        /// Only for serving on this machine: it is much larger, and much quicker to build.
        #[arg(long)]
        local: bool,
    },
    /// Build a release archive with the command line, the page and the lessons into target/package/.
    Package {
        /// The site that `cargo xtask build` made of this commit, on any platform; by default it is
        /// built now.
        #[arg(long, value_name = "FOLDER")]
        page: Option<PathBuf>,
        /// Accept an executable that needs a newer glibc than Ubuntu 22.04 has.
        #[arg(long)]
        any_glibc: bool,
    },
    /// Run the checks and tests, in a real browser too; --full adds the slow ones.
    Test(test::Options),
    /// Run the quick part of the tests: format, clippy and the native tests.
    Check,
    /// Measure the kernel beside a bare event loop.
    Bench(bench::Options),
    /// Run cargo for wasm32 with the compiler and tools that the build uses.
    #[command(after_help = "Example: cargo xtask wasm clippy -p faultline -- -D warnings")]
    Wasm {
        /// The cargo subcommand and its arguments; `--target` is added.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true, required = true)]
        arguments: Vec<String>,
    },
    /// Build the site for `trunk serve` or `trunk build`, which run this by themselves.
    #[command(hide = true)]
    TrunkHook,
    /// The runner with which `cargo test --target wasm32-unknown-unknown` starts each test program.
    #[command(hide = true, disable_help_flag = true)]
    WasmRunner {
        module: PathBuf,
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<OsString>,
    },
}

/// Performs the task that the command line names.
pub fn main() -> ExitCode {
    match perform(&Arguments::parse().task) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Builds the site that is published, with the tools that only publishing needs.
#[cfg(feature = "publish")]
fn build(context: &Context, url: Option<&SiteAddress>) -> Result<()> {
    publish::run(context, url)
}

/// Builds the site by running `xtask-publish`, which has the tools that only publishing needs.
#[cfg(not(feature = "publish"))]
fn build(context: &Context, url: Option<&SiteAddress>) -> Result<()> {
    let url = url.into_iter().flat_map(|url| ["--url", url.as_str()]);
    process::run(publisher(context).arg("build").args(url))
}

#[cfg(feature = "publish")]
fn page(context: &Context, out: &Path) -> Result<()> {
    publish::page(context, out)
}

#[cfg(not(feature = "publish"))]
fn page(context: &Context, out: &Path) -> Result<()> {
    process::run(publisher(context).args(["page", "--out"]).arg(out))
}

#[cfg(feature = "publish")]
fn package(context: &Context, page: Option<&Path>, any_glibc: bool) -> Result<()> {
    package::run(context, page, any_glibc)
}

#[cfg(not(feature = "publish"))]
fn package(context: &Context, page: Option<&Path>, any_glibc: bool) -> Result<()> {
    let mut package = publisher(context);
    package
        .arg("package")
        .args(any_glibc.then_some("--any-glibc"));
    if let Some(page) = page {
        package.arg("--page").arg(page);
    }
    process::run(&mut package)
}

#[cfg(not(feature = "publish"))]
fn publisher(context: &Context) -> std::process::Command {
    let line = "cargo run --package xtask --features publish --bin xtask-publish --";
    process::from_line(line, &context.root)
}

fn perform(task: &Task) -> Result<()> {
    let context = Context::new()?;
    match task {
        Task::Serve(options) => serve::run(&context, options),
        Task::Build { url } => build(&context, url.as_ref()),
        Task::Page { out, local: true } => site::local_page(&context, &path::absolute(out)?),
        Task::Page { out, local: false } => page(&context, &path::absolute(out)?),
        Task::Package { page, any_glibc } => {
            let page = page.as_ref().map(path::absolute).transpose()?;
            package(&context, page.as_deref(), *any_glibc)
        }
        Task::Test(options) => test::run(&context, options),
        Task::Check => test::check(&context),
        Task::Bench(options) => bench::run(&context, options),
        Task::Wasm { arguments } => setup::wasm::run_cargo(&context, arguments),
        Task::TrunkHook => trunk::hook(&context),
        Task::WasmRunner { module, arguments } => {
            wasm_tests::run_module(&context, module, arguments)
        }
    }
}

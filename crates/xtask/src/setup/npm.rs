//! Build-time packages from npm, if npm is installed: axe-core, binaryen and esbuild.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Error, Result};
use faultline_release::node;

use super::apt;
use crate::context::Context;
use crate::process;

/// The installed packages.
pub struct Packages {
    folder: PathBuf,
}

impl Packages {
    /// Installs what the lock file names; `None` where npm is missing or too old.
    pub fn new(context: &Context) -> Result<Option<Self>> {
        let folder = context.root.join("node_modules");
        let lock_file = context.root.join("package-lock.json");
        let lock_contents =
            fs::read(&lock_file).with_context(|| format!("reading {lock_file:?}"))?;
        let stamp = folder.join(".faultline-lock.json");
        if fs::read(&stamp).is_ok_and(|installed| installed == lock_contents) {
            return Ok(Some(Self { folder }));
        }
        let Some(npm) = process::find("npm") else {
            return Ok(None);
        };
        if let Err(why) = node::check_version() {
            eprintln!("warning: {why}");
            return Ok(None);
        }
        let _lock = context.lock(&context.target(), "npm")?;
        if !fs::read(&stamp).is_ok_and(|installed| installed == lock_contents) {
            println!("  installing npm packages (about 10 s)");
            let mut install = process::command(npm, &context.root);
            // Skip the install scripts, so that esbuild stays a script that node runs, as binaryen
            // is.
            process::run(install.args([
                "ci",
                "--ignore-scripts",
                "--no-audit",
                "--no-fund",
                "--loglevel=error",
            ]))?;
            fs::write(&stamp, lock_contents).with_context(|| format!("writing {stamp:?}"))?;
        }
        Ok(Some(Self { folder }))
    }

    /// Like `new`, for tasks that need the packages. It installs npm itself where that is possible.
    pub fn required(context: &Context) -> Result<Self> {
        node::check_version().map_err(Error::msg)?;
        if let Some(packages) = Self::new(context)? {
            return Ok(packages);
        }
        apt::install("Node.js with npm", &["nodejs", "npm"])?;
        Self::new(context)?.context("there is no usable npm on PATH")
    }

    /// Makes one small file of a script or a style sheet and what it imports.
    pub fn bundle(&self, context: &Context, input: &Path, output: &Path) -> Result<()> {
        self.esbuild(context, &["--bundle"], input, output)
    }

    /// Like [`Self::bundle`], for a module whose exports other scripts import.
    pub fn bundle_module(&self, context: &Context, input: &Path, output: &Path) -> Result<()> {
        self.esbuild(context, &["--bundle", "--format=esm"], input, output)
    }

    fn esbuild(
        &self,
        context: &Context,
        options: &[&str],
        input: &Path,
        output: &Path,
    ) -> Result<()> {
        let mut esbuild = process::command("node", &context.root);
        esbuild
            .arg(self.folder.join("esbuild/bin/esbuild"))
            .args(["--minify", "--charset=utf8", "--log-level=error"])
            .args(options)
            .arg(format!("--outfile={}", output.display()))
            .arg(input);
        process::run(&mut esbuild)
    }

    /// Lints and type-checks the JavaScript, and runs the live room's tests.
    pub fn check_scripts(&self, context: &Context) -> Result<()> {
        let run = |tool: &str, arguments: &[&str]| {
            process::run(
                process::command("node", &context.root)
                    .arg(self.folder.join(tool))
                    .args(arguments),
            )
        };
        let types = |project| run("typescript/bin/tsc", &["--project", project]);
        // Type-check each project separately: all but the first run under Node.js, whose types the
        // page's scripts must not see.
        let projects = [
            ".",
            "crates/website/assembler-wasm",
            "crates/xtask/lighthouse",
            "tests/live",
            "tests/offline",
        ];
        let tests = || {
            let mut lines = ["node tests/live/all.js", "node tests/offline/all.js"].into_iter();
            lines.try_for_each(|line| process::run(&mut process::from_line(line, &context.root)))
        };
        process::both(
            || run("eslint/bin/eslint.js", &[]).and_then(|()| tests()),
            || projects.into_iter().try_for_each(types),
        )
    }

    /// The accessibility checker that end-to-end tests load into the page.
    pub fn axe(&self) -> PathBuf {
        self.folder.join("axe-core/axe.min.js")
    }
}

/// The tools that only publishing needs.
#[cfg(feature = "publish")]
impl Packages {
    /// Binaryen, the optimiser, a module for node.
    pub fn binaryen(&self) -> PathBuf {
        self.folder.join("binaryen/index.js")
    }

    /// Makes a script smaller.
    pub fn minify(&self, context: &Context, script: &Path) -> Result<()> {
        self.esbuild(context, &["--allow-overwrite"], script, script)
    }
}

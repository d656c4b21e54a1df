//! The site as it is served while one works on it, and as the tests visit it, in `target/site`.
//!
//! | what | from where |
//! | --- | --- |
//! | `index.html`, and everything in `static/` | as it stands |
//! | `app.js`, `app_bg.wasm` | the page's program |
//! | `course/` | the lessons |
//! | `code/` | the editor and the engine for learner code |
//! | `conformance/` | for the tests: runs that must be equal natively and in a browser |

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use wasm_bindgen_cli_support::Bindgen;

use crate::context::Context;
use crate::process;
use crate::setup::npm;
use crate::setup::wasm::{TARGET, Toolchain};

/// What trunk's server puts into the page's security policy for its own script; no other server
/// does.
const NONCE: &str = " 'nonce-LIVE-RELOAD-NONCE'";

/// The cargo profile of the development site.
pub const DEVELOPMENT: &str = "site";

/// Every development build names all of these, so that cargo resolves the same features each time
/// and compiles shared crates once.
const PACKAGES: [&str; 3] = ["faultline", "faultline-worker", "faultline-conformance"];

/// A folder that a web server can serve, and how its programs are compiled.
pub struct Site<'a> {
    context: &'a Context,
    /// Where it is.
    pub folder: PathBuf,
    /// How cargo compiles its programs.
    profile: &'static str,
}

impl<'a> Site<'a> {
    /// The site for development, in `target/site`.
    pub fn new(context: &'a Context) -> Self {
        Self::with(context, "site", DEVELOPMENT)
    }

    /// A site in a folder of `target`, with programs of a profile.
    pub fn with(context: &'a Context, folder: &str, profile: &'static str) -> Self {
        Self {
            context,
            folder: context.target().join(folder),
            profile,
        }
    }

    /// Copies what is served as it stands.
    pub fn copy_files(&self) -> Result<()> {
        let root = &self.context.root;
        copy_folder(&root.join("static"), &self.folder)?;
        let html = fs::read_to_string(root.join("index.html"))?;
        let for_trunk = |line: &&str| line.contains("data-trunk") || line.contains("`trunk serve`");
        let lines = html.lines().filter(|line| !for_trunk(line));
        let html = lines.collect::<Vec<_>>().join("\n").replace(NONCE, "");
        fs::write(self.folder.join("index.html"), html).context("writing index.html")
    }

    /// Compiles the lessons, having built the program that does.
    pub fn build_lessons(&self) -> Result<()> {
        let mut build = process::command("cargo", &self.context.root);
        build.args([
            "build",
            "--package",
            "faultline-lessons",
            "--bin",
            LESSON_COMPILER,
        ]);
        process::run(&mut build)?;
        self.compile_lessons()
    }

    /// Compiles the lessons with the program that was built last.
    pub fn compile_lessons(&self) -> Result<()> {
        let name = format!("{LESSON_COMPILER}{}", std::env::consts::EXE_SUFFIX);
        let compiler = self.context.target().join("debug").join(name);
        let mut compile = process::command(compiler, &self.context.root);
        process::run(compile.arg("lessons").arg(self.folder.join("course")))
    }

    /// Builds the page's program.
    pub fn build_program(&self, toolchain: &Toolchain) -> Result<()> {
        self.compile(toolchain, &PACKAGES, &["--bin", "app"])?;
        self.bind_if_changed("app", "app", &self.folder)
    }

    /// Builds the page, the engine and the conformance runs in one go, which keeps all cores busy.
    pub fn build_all(&self, toolchain: &Toolchain) -> Result<()> {
        self.compile(toolchain, &PACKAGES, &["--bin", "app", "--lib"])?;
        self.build_program(toolchain)?;
        self.build_learner_code(toolchain)?;
        let folder = self.folder.join("conformance");
        self.bind_if_changed("faultline_conformance", "runs", &folder)
    }

    fn compile(&self, toolchain: &Toolchain, packages: &[&str], targets: &[&str]) -> Result<()> {
        let mut cargo = toolchain.cargo(self.context, "build")?;
        for package in packages {
            cargo.args(["--package", package]);
        }
        cargo.args(["--profile", self.profile]).args(targets);
        match self.profile {
            DEVELOPMENT => process::run(&mut cargo),
            _ => process::run_for_release(&mut cargo),
        }
    }

    fn bind_if_changed(&self, compiled: &str, name: &str, to: &Path) -> Result<()> {
        let module = self.compiled(compiled);
        let modified = |path: &Path| fs::metadata(path).and_then(|data| data.modified()).ok();
        // The script is written last, so an interrupted run does not count as done.
        if modified(&to.join(format!("{name}.js"))) > modified(&module) {
            return Ok(());
        }
        bind(&module, name, to, false)
    }

    /// Builds the engine for learner code, and the editor where npm is there: without it the page
    /// has a plain text area.
    pub fn build_learner_code(&self, toolchain: &Toolchain) -> Result<()> {
        let folder = self.folder.join("code");
        // Built by itself, the published engine carries no pictures.
        let packages: &[&str] = match self.profile {
            DEVELOPMENT => &PACKAGES,
            _ => &["faultline-worker"],
        };
        self.compile(toolchain, packages, &["--lib"])?;
        self.bind_if_changed("faultline_worker", "engine", &folder)?;
        match npm::Packages::new(self.context)? {
            Some(packages) => {
                let editor = self.context.root.join("src/workspace/code/editor.js");
                packages.bundle(self.context, &editor, &folder.join("editor.js"))
            }
            None => {
                println!("  npm is not installed: the editor is a plain text area");
                Ok(())
            }
        }
    }

    /// What cargo has made of a crate.
    pub fn compiled(&self, name: &str) -> PathBuf {
        let folder = self.context.wasm_target().join(TARGET).join(self.profile);
        folder.join(name).with_extension("wasm")
    }
}

/// The program that compiles lessons.
const LESSON_COMPILER: &str = "compile-lessons";

/// Makes a compiled module and its JavaScript fit for a browser, as wasm-bindgen's command line
/// does for `--target web`. Parts that were split off use the table of functions, which is the
/// linker's.
pub fn bind(module: &Path, name: &str, to: &Path, has_parts: bool) -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen
        .input_path(module)
        .web(true)?
        .typescript(false)
        .omit_default_module_path(false)
        .keep_lld_exports(has_parts)
        .out_name(name);
    bindgen
        .generate(to)
        .with_context(|| format!("binding {}", module.display()))
}

/// Copies a folder and the folders in it.
pub fn copy_folder(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to).with_context(|| format!("creating {to:?}"))?;
    for entry in fs::read_dir(from).with_context(|| format!("reading {from:?}"))? {
        let entry = entry?;
        let target = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy_folder(&entry.path(), &target)?;
        } else {
            fs::copy(entry.path(), &target).with_context(|| format!("writing {target:?}"))?;
        }
    }
    Ok(())
}

//! The site as it is served while one works on it, and as the tests visit it, in `target/site`.
//!
//! | what | from where |
//! | --- | --- |
//! | `index.html`, and everything in `static/` | as it stands |
//! | `app.js`, `app_bg.wasm` | the page's program |
//! | `course/` | the lessons, and their stills, which `serve` makes on demand |
//! | `code/` | the editor and the engine for learner code |
//! | `code/tapes/`, `read/` | the tapes and articles, which `serve` also makes on demand |
//! | `history/checker*` | the history checker |
//! | `live/built/` | the live room's state machine and libraries |
//! | `test/` | the node tester, the report's script and style sheet, and the manual |
//! | `notices.txt` | the licences of third-party software |

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::SystemTime;

use anyhow::{Context as _, Error, Result, ensure};
use faultline_site::live::Live;
use faultline_site::{SiteAddress, output};

use crate::assembler::Assembler;
use crate::context::Context;
use crate::setup::npm;
use crate::setup::wasm::{TARGET, Toolchain};
use crate::{binder, manual, notices, process};

/// The cargo profile of the development site.
pub const DEVELOPMENT_PROFILE: &str = "site";

/// The packages that run in Web Workers.
pub const WORKERS: &str = "-p faultline-worker -p faultline-history-worker \
    -p faultline-nodes-worker -p faultline-room-worker";
/// The packages that every development build selects besides `WORKERS`, so that cargo resolves the
/// same features each time and compiles shared crates once.
pub const OTHER_PACKAGES: &str =
    "-p faultline -p faultline-assembler-wasm -p faultline-conformance";

/// The page's program and the site assembler.
const PROGRAMS: &str = "--bin app --bin assembler";
/// The modules of the other packages.
const MODULES: &str = "--lib";

/// The folder of the node tester's report scripts.
pub const REPORT_SCRIPTS: &str = "crates/tester/nodes/src/report/script";
/// The style sheet of its report.
pub const REPORT_STYLE: &str = "crates/tester/nodes/src/report/page/style.css";

/// A folder that a web server can serve, and how its programs are compiled.
pub struct Site<'a> {
    context: &'a Context,
    /// The site's folder.
    pub folder: PathBuf,
    /// How cargo compiles its programs.
    profile: &'static str,
    /// The pages that follow the build, if it is being served.
    live: Option<&'a Live>,
}

impl<'a> Site<'a> {
    /// The site for development, in `target/site`.
    pub fn new(context: &'a Context) -> Self {
        Self::for_development(context, "site")
    }

    /// A development site in the given folder of `target`.
    pub fn for_development(context: &'a Context, folder: &str) -> Self {
        Self::with(context, folder, DEVELOPMENT_PROFILE)
    }

    /// A site in a folder of `target`, with programs of a profile.
    pub fn with(context: &'a Context, folder: &str, profile: &'static str) -> Self {
        Self {
            context,
            folder: context.target().join(folder),
            profile,
            live: None,
        }
    }

    /// Shows the commands' progress and errors in the open pages too.
    pub fn reporting_to(mut self, live: &'a Live) -> Self {
        self.live = Some(live);
        self
    }

    fn run(&self, command: &mut Command) -> Result<()> {
        let Some(live) = self.live else {
            return process::run(command);
        };
        let description = process::describe(command);
        let status = live
            .run(command)
            .with_context(|| format!("could not start: {description}"))?;
        ensure!(status.success(), "failed ({status}): {description}");
        Ok(())
    }

    /// Builds everything that [`Self::copy_files`] does not copy, for a server that cannot make
    /// files on demand.
    pub fn build_whole(&self, assembler: Assembler) -> Result<()> {
        let toolchain = Toolchain::new(self.context)?;
        let page = || {
            process::both(|| self.bundle_libraries(), || self.build_all(&toolchain))?;
            self.write_notices()
        };
        let course = || self.assemble_course(assembler);
        match assembler {
            Assembler::Native => process::both(page, course),
            // The Node.js assembler is built with the page, so the course must wait for it.
            Assembler::Node => page().and_then(|()| course()),
        }
    }

    /// Copies the static files, which are served without being built.
    pub fn copy_files(&self) -> Result<()> {
        self.copy_files_to(&self.folder)
    }

    /// Like `copy_files`, but into the given folder.
    pub fn copy_files_to(&self, folder: &Path) -> Result<()> {
        let root = &self.context.root;
        copy_folder(&root.join("static"), folder)?;
        self.copy_tester_files(&folder.join("test"))?;
        let html = fs::read_to_string(root.join("index.html"))?;
        let lines = html.lines().filter(|line| !line.contains("data-trunk"));
        let html = lines.collect::<Vec<_>>().join("\n");
        fs::write(folder.join("index.html"), html).context("writing index.html")
    }

    /// Copies the node tester's report scripts and style sheet, and writes its manual. The site's
    /// security policy forbids a report's inline script and styles, so it serves them as files.
    fn copy_tester_files(&self, folder: &Path) -> Result<()> {
        let root = &self.context.root;
        copy_folder(&root.join(REPORT_SCRIPTS), &folder.join("report"))?;
        copy_file(&root.join(REPORT_STYLE), &folder.join("report/style.css"))?;
        fs::write(folder.join("manual.html"), manual::page(root)?).context("writing the manual")
    }

    /// Compiles the lessons, and deletes any tapes and articles.
    pub fn compile_lessons(&self, assembler: Assembler) -> Result<()> {
        self.build_assembler(assembler)?;
        self.run(&mut assembler.lessons(self.context, &self.folder))
    }

    /// Compiles the lessons, and makes all their tapes and articles.
    pub fn assemble_course(&self, assembler: Assembler) -> Result<()> {
        let assembler = assembler.for_publishing(self.context, &self.folder)?;
        self.build_assembler(assembler)?;
        println!("  recording the lessons and writing the articles (a few minutes the first time)");
        self.run(&mut assembler.full_build(self.context, &self.folder))
    }

    fn build_assembler(&self, assembler: Assembler) -> Result<()> {
        match assembler {
            Assembler::Native => self.run(&mut Assembler::cargo(self.context)),
            Assembler::Node => Ok(()),
        }
    }

    /// Writes the third-party notices, unless their sources are the same as last time.
    pub fn write_notices(&self) -> Result<()> {
        let file = self.folder.join(notices::FILE);
        let sources = ["Cargo.lock", "package-lock.json", notices::FONT_LICENCE];
        let is_older = |source: &&str| modified(&self.context.root.join(source)) < modified(&file);
        if sources.iter().all(is_older) {
            return Ok(());
        }
        fs::write(&file, notices::of_site(self.context)?).context("writing the notices")
    }

    /// Notes the engine's size, from which the page computes the progress of its download.
    pub fn note_engine_size(&self) -> Result<()> {
        let folder = self.folder.join("code");
        let bytes = fs::metadata(folder.join("engine_bg.wasm"))?.len();
        let note = serde_json::json!({ "bytes": bytes }).to_string();
        fs::write(folder.join("engine.json"), note).context("writing engine.json")
    }

    /// Builds the page's program and the site assembler.
    pub fn build_programs(&self, toolchain: &Toolchain) -> Result<()> {
        self.compile(self.cargo_for(toolchain, PROGRAMS)?)?;
        self.bind_programs()
    }

    /// Builds the page, the site assembler and the workers with one cargo command, which keeps all
    /// cores busy.
    fn build_all(&self, toolchain: &Toolchain) -> Result<()> {
        self.compile(self.cargo_for_all(toolchain)?)?;
        self.bind_programs()?;
        self.bind_workers()
    }

    /// The command that compiles the page, the site assembler and the workers.
    pub fn cargo_for_all(&self, toolchain: &Toolchain) -> Result<Command> {
        self.cargo_for(toolchain, &format!("{PROGRAMS} {MODULES}"))
    }

    /// Builds what runs in Web Workers: the Python engine, the two checkers and the live room.
    pub fn build_workers(&self, toolchain: &Toolchain) -> Result<()> {
        self.compile(match self.profile {
            DEVELOPMENT_PROFILE => self.cargo_for(toolchain, MODULES)?,
            // Build the published workers without the page, so that the engine leaves out the code
            // for pictures.
            _ => self.cargo(toolchain, &format!("{WORKERS} {MODULES}"))?,
        })?;
        self.bind_workers()
    }

    fn cargo_for(&self, toolchain: &Toolchain, targets: &str) -> Result<Command> {
        self.cargo(toolchain, &format!("{WORKERS} {OTHER_PACKAGES} {targets}"))
    }

    fn cargo(&self, toolchain: &Toolchain, selection: &str) -> Result<Command> {
        let mut cargo = toolchain.cargo(self.context, "build")?;
        cargo
            .args(["--profile", self.profile])
            .args(selection.split(' '));
        Ok(cargo)
    }

    fn compile(&self, mut cargo: Command) -> Result<()> {
        binder::build_during(self.context, || self.run(&mut cargo))
    }

    fn bind_programs(&self) -> Result<()> {
        let assembler = || self.bind("assembler", &Assembler::script(self.context));
        process::both(assembler, || self.bind_page())
    }

    /// Generates the browser bindings for the compiled page.
    pub fn bind_page(&self) -> Result<()> {
        self.bind("app", &self.folder.join("app.js"))
    }

    fn bind_workers(&self) -> Result<()> {
        for (compiled, script) in [
            ("faultline_worker", "code/engine.js"),
            ("faultline_history_worker", "history/checker.js"),
            ("faultline_nodes_worker", "test/tester.js"),
            ("faultline_room_worker", "live/built/machine.js"),
        ] {
            self.bind(compiled, &self.folder.join(script))?;
        }
        self.note_engine_size()
    }

    /// Writes a script and its module, unless they are up to date.
    fn bind(&self, compiled: &str, script: &Path) -> Result<()> {
        let module = self.compiled(compiled);
        // The script is written last, so an interrupted run does not count as done.
        if modified(script) > modified(&module) {
            return Ok(());
        }
        let name = script.file_stem().unwrap_or_default().to_string_lossy();
        binder::bind(
            self.context,
            &module,
            &name,
            script.parent().unwrap_or(script),
        )
    }

    /// Bundles the editor and the live room's libraries, if npm is installed.
    pub fn bundle_libraries(&self) -> Result<()> {
        match npm::Packages::new(self.context)? {
            Some(packages) => {
                for (module, script) in [
                    ("mqtt/dist/mqtt.esm.js", "live/built/mqtt.js"),
                    ("uqr/dist/index.mjs", "live/built/qr.js"),
                ] {
                    let module = self.context.root.join("node_modules").join(module);
                    packages.bundle_module(self.context, &module, &self.folder.join(script))?;
                }
                let editor = self.context.root.join("src/workspace/code/editor.js");
                packages.bundle(self.context, &editor, &self.folder.join("code/editor.js"))
            }
            None => {
                println!("  npm is not installed: the editor is a plain text area, without tests");
                println!("  and a live room can only be rehearsed");
                Ok(())
            }
        }
    }

    /// Writes the finished site, with its version, into the folder from which it is published.
    pub fn write_to(&self, dist: &Path, url: Option<&SiteAddress>) -> Result<()> {
        faultline_site::Site::read(&self.folder)
            .and_then(|site| site.at(url.cloned()).published())
            .and_then(|files| output::write(dist, &files))
            .map_err(Error::msg)
    }

    /// The path of a crate's compiled module.
    pub fn compiled(&self, name: &str) -> PathBuf {
        let folder = self.context.wasm_target().join(TARGET).join(self.profile);
        folder.join(name).with_extension("wasm")
    }
}

/// A cargo command on the development site's packages, with its profile, so that their tests use
/// what the site has compiled. The caller names the targets.
pub fn cargo_with_tests(
    context: &Context,
    toolchain: &Toolchain,
    subcommand: &str,
) -> Result<Command> {
    let mut cargo = toolchain.cargo(context, subcommand)?;
    cargo.args(["--profile", DEVELOPMENT_PROFILE]);
    cargo
        .args(WORKERS.split(' '))
        .args(OTHER_PACKAGES.split(' '));
    Ok(cargo)
}

/// `cargo xtask page --local`: the page without a course, compiled as for development.
pub fn local_page(context: &Context, out: &Path) -> Result<()> {
    output::prepare(out).map_err(Error::msg)?;
    let toolchain = Toolchain::new(context)?;
    let _lock = context.lock(&context.target(), "local")?;
    let site = Site::for_development(context, "local");
    let _ = fs::remove_dir_all(&site.folder);
    site.copy_files()?;
    site.bundle_libraries()?;
    site.compile(site.cargo(
        &toolchain,
        &format!("{WORKERS} -p faultline --bin app {MODULES}"),
    )?)?;
    process::both(|| site.bind_page(), || site.bind_workers())?;
    site.write_notices()?;
    site.write_to(out, None)
}

fn modified(path: &Path) -> Option<SystemTime> {
    fs::metadata(path).and_then(|data| data.modified()).ok()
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
            copy_file(&entry.path(), &target)?;
        }
    }
    Ok(())
}

/// Copies a file by reading and writing it. On macOS, `fs::copy` reports a change to its source,
/// which would make a watcher build again.
pub fn copy_file(from: &Path, to: &Path) -> Result<()> {
    let content = fs::read(from).with_context(|| format!("reading {from:?}"))?;
    fs::write(to, content).with_context(|| format!("writing {to:?}"))
}

#[cfg(test)]
mod tests {
    use faultline_release::Source;

    use super::*;

    /// If this fails, a list in `crates/website/release/src/source.rs` lacks a file.
    #[test]
    fn the_pages_source_is_a_workspace_with_the_same_lock_file() {
        let checkout = Context::new().unwrap();
        let root = checkout.target().join("tmp/page-source");
        let _ = fs::remove_dir_all(&root);
        let source = Source::of_page(&checkout.root).unwrap();
        source.write(&root).unwrap();
        let resolve = "cargo tree --locked --package xtask --depth 0";
        process::capture(&mut process::from_line(resolve, &root)).unwrap();
        let unpacked = Context { root, ..checkout };
        let site = Site::with(&unpacked, "tmp/page-files", "page");
        site.copy_files().unwrap();
        assert!(Source::of_page(&unpacked.root).unwrap() == source);
    }
}

//! `cargo xtask serve`: serves the page on this machine, and rebuilds it after every change.

mod on_demand;
mod plan;

use std::net::{Ipv4Addr, TcpListener};
use std::path::{Component, Path, PathBuf};
use std::sync::{Arc, OnceLock, mpsc};
use std::time::{Duration, Instant};
use std::{env, fs, iter, thread};

use anyhow::{Context as _, Result, anyhow};
use clap::Args;
use faultline_site::http;
use faultline_site::live::{Live, spoken};
use notify::{Event, RecursiveMode, Watcher as _};

use crate::assembler::Assembler;
use crate::context::Context;
use crate::setup::npm;
use crate::setup::wasm::Toolchain;
use crate::site::Site;
use crate::{notices, process};
use on_demand::OnDemand;
pub use plan::WATCHED;
use plan::{Part, Plan, changed_parts};

/// How long the files must stay unchanged before a build starts.
const DEBOUNCE: Duration = Duration::from_millis(50);

/// The path prefixes of the parts that are built while the lab is already open. These files are
/// withheld while their part is waiting to be built.
const WITHHELD: [(Part, &[&str]); 2] = [
    (Part::Notices, &[notices::FILE]),
    (
        Part::LearnerCode,
        &[
            "code/engine",
            "history/checker",
            "test/tester",
            on_demand::FOLDERS[0],
            on_demand::FOLDERS[1],
        ],
    ),
];

/// Options of `cargo xtask serve`.
#[derive(Args)]
pub struct Options {
    /// The port on 127.0.0.1.
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// Open the page in the default browser.
    #[arg(long)]
    open: bool,
}

/// Serves until stopped.
pub fn run(context: &Context, options: &Options) -> Result<()> {
    let port = options.port;
    let server = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(|error| {
        anyhow!("no server on port {port}: {error}; choose another with --port")
    })?;
    let address = format!("http://{}/", server.local_addr()?);
    let live = Arc::new(Live::default());
    let builder = Builder {
        context,
        site: Site::new(context).reporting_to(&live),
        live: &live,
        toolchain: OnceLock::new(),
        assembler: Assembler::quickest_to_build(),
        on_demand: Arc::default(),
    };
    let plan = Plan::new();
    builder.announce(&plan);
    for (part, prefixes) in WITHHELD {
        live.withhold(part.step(), prefixes);
    }
    thread::spawn({
        let live = Arc::clone(&live);
        let folder = builder.site.folder.clone();
        let on_demand = Arc::clone(&builder.on_demand);
        let answer = move |target: &str| {
            live.answer(target, |name| match fs::read(file(&folder, name)?) {
                Err(_) if OnDemand::makes(name) => live.making(name, || on_demand.make(name)),
                read => read.ok(),
            })
        };
        move || http::serve(&server, answer)
    });
    println!("\n  Open {address} to follow the build; it turns into the lab by itself.\n");
    if options.open {
        // The opener may not return until the browser is closed.
        let root = context.root.clone();
        let address = address.clone();
        thread::spawn(move || open(&root, &address));
    }

    let (changed, changes) = mpsc::channel();
    let mut watcher = notify::recommended_watcher(changed)?;
    for path in WATCHED.map(|(path, _)| context.root.join(path)) {
        if path.is_dir() {
            watcher.watch(&path, RecursiveMode::Recursive)?;
        } else if let Some(folder) = path.parent().filter(|folder| folder.is_dir()) {
            // A file is watched through its folder, because an editor may save by replacing it.
            watcher.watch(folder, RecursiveMode::NonRecursive)?;
        }
    }
    thread::scope(|scope| {
        // Download the npm packages while the page compiles. If that fails, the editor's step
        // retries and reports it.
        scope.spawn(|| npm::Packages::new(context));
        build_and_watch(&builder, plan, &changes, &address)
    })
}

/// Builds what is planned, and then whatever changes.
fn build_and_watch(
    builder: &Builder,
    mut plan: Plan,
    changes: &mpsc::Receiver<notify::Result<Event>>,
    address: &str,
) -> Result<()> {
    let root = &builder.context.root;
    // The time spent building, which leaves out any wait for a fix.
    let mut spent = Duration::ZERO;
    loop {
        while !plan.is_idle() {
            let begun = Instant::now();
            let was_open = plan.is_open();
            builder.announce(&plan);
            let part = plan.pending()[0];
            if plan.finish(part, builder.build(part)) {
                builder.live.reload();
            }
            spent += begun.elapsed();
            if plan.is_open() && !was_open {
                println!("\n  Faultline is at {address} (Ctrl-C stops it)");
                println!(
                    "  That took {}. Lessons with code and the articles come next.\n",
                    spoken(spent)
                );
            }
            // Check for new edits between parts, so that an edit reaches the page before the slower
            // parts of the previous one are built.
            plan.add(changed_parts(root, changes.try_iter().flatten()));
        }
        if plan.has_failed() {
            println!("\n  The build failed. It runs again when you save a change.\n");
        } else {
            println!(
                "\n  Everything works at {address} (built in {})\n",
                spoken(spent)
            );
            spent = Duration::ZERO;
        }
        while plan.is_idle() {
            let first = changes.recv().context("nothing is watched")?;
            // Wait for the changes to settle, because one save can change several files, or one
            // file several times.
            let more = iter::from_fn(|| changes.recv_timeout(DEBOUNCE).ok());
            plan.add(changed_parts(root, iter::once(first).chain(more).flatten()));
        }
    }
}

/// Builds parts of the site, and reports progress to the terminal and the open pages.
struct Builder<'a> {
    context: &'a Context,
    site: Site<'a>,
    live: &'a Live,
    toolchain: OnceLock<Toolchain>,
    assembler: Assembler,
    on_demand: Arc<OnDemand>,
}

impl Builder<'_> {
    /// Lists the steps to come, which also stops their old files from being served.
    fn announce(&self, plan: &Plan) {
        let parts = plan.pending();
        let steps: Vec<_> = parts.iter().map(|part| part.step()).collect();
        self.live.plan(&steps);
        if parts.contains(&Part::LearnerCode) {
            // The old engine's recordings must not be cached as the work of the new code.
            self.on_demand.set(None);
        }
    }

    fn build(&self, part: Part) -> bool {
        let site = &self.site;
        let step = part.step();
        let begun = Instant::now();
        println!("  {step}");
        let on_demand_command = || self.assembler.on_demand_command(self.context, &site.folder);
        let built = self.live.step(step, || match part {
            Part::Files => site.copy_files(),
            Part::Editor => site.bundle_libraries(),
            Part::Program => site.build_programs(self.toolchain()?),
            Part::Lessons => (site.compile_lessons(self.assembler))
                .map(|()| self.on_demand.restart(on_demand_command())),
            Part::Notices => site.write_notices(),
            Part::LearnerCode => (site.build_workers(self.toolchain()?))
                .map(|()| self.on_demand.set(Some(on_demand_command()))),
        });
        match &built {
            Ok(()) => println!("  {step} took {}", spoken(begun.elapsed())),
            Err(error) => eprintln!("error: {error:#}"),
        }
        built.is_ok()
    }

    /// The wasm32 toolchain. It is set up lazily within a build step, so that a failure is shown
    /// and retried like any other.
    fn toolchain(&self) -> Result<&Toolchain> {
        if let Some(toolchain) = self.toolchain.get() {
            return Ok(toolchain);
        }
        let toolchain = Toolchain::new(self.context)?;
        Ok(self.toolchain.get_or_init(|| toolchain))
    }
}

/// The path of a requested file, or `None` if the name would lead outside the folder.
fn file(folder: &Path, name: &str) -> Option<PathBuf> {
    let inside = (Path::new(name).components()).all(|part| matches!(part, Component::Normal(_)));
    inside.then(|| folder.join(name))
}

/// Opens an address in the default browser, where there is one.
fn open(root: &Path, address: &str) {
    let program = match env::consts::OS {
        "macos" => "open",
        "windows" => "explorer",
        _ => "xdg-open",
    };
    if let Err(error) = process::run(process::command(program, root).arg(address)) {
        println!("  no browser was opened: {error:#}");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_stay_inside_of_the_folder() {
        let folder = Path::new("site");
        assert_eq!(
            file(folder, "page/start.js"),
            Some("site/page/start.js".into())
        );
        assert_eq!(file(folder, "../secret"), None);
        assert_eq!(file(folder, "/etc/passwd"), None);
    }
}

//! `cargo xtask build`: the site that is published, in `dist/`; and `cargo xtask page`, which is
//! the same without a course.
//!
//! It is the site of [`crate::site`] made small: the program is split into what a first visit needs
//! and what loads on demand. [`faultline_site`] gives it its version.

use std::cmp::Reverse;
use std::fs;
use std::num::NonZero;
use std::path::{Path, PathBuf};
use std::process::{Child, Stdio};
use std::thread;
use std::time::Instant;

use anyhow::{Context as _, Error, Result, anyhow, bail, ensure};
use faultline_release::{Source, executable};
use faultline_site::{INDEX, SERVICE_WORKER, SOURCE, SiteAddress, output, short_hash};
use sha2::{Digest, Sha256};

use crate::assembler::Assembler;
use crate::context::Context;
use crate::process;
use crate::setup::npm;
use crate::setup::wasm::Toolchain;
use crate::site::Site;
use crate::split;

/// The script that runs binaryen.
const OPTIMISE: &str = include_str!("optimise.mjs");

/// The cargo profile of the published programs.
const PROFILE: &str = "page";

/// The link with which index.html preloads the program, in two forms: for development, and for the
/// split and compressed program. The preload keeps a slow connection busy, but lets the first
/// frame's few files overtake the program.
const PRELOAD: [&str; 2] = [
    r#"<link rel="preload" href="app_bg.wasm" as="fetch" type="application/wasm" crossorigin>"#,
    r#"<link rel="preload" href="app.bin" as="fetch" crossorigin fetchpriority="low">"#,
];

/// The link with which index.html preloads the program's script. Once the program is split,
/// `start.js` requests its scripts after the first paint instead.
const SCRIPT_PRELOAD: &str = r#"<link rel="modulepreload" href="app.js">"#;

/// Builds the site in `dist/`.
pub fn run(context: &Context, url: Option<&SiteAddress>) -> Result<()> {
    site(context, &context.dist(), url)?;
    println!("The site is in {}", context.dist().display());
    Ok(())
}

/// Builds the site, and replaces a folder with it.
pub fn site(context: &Context, dist: &Path, url: Option<&SiteAddress>) -> Result<()> {
    let toolchain = Toolchain::new(context)?;
    let packages = npm::Packages::required(context)?;
    let _lock = context.lock(&context.target(), "dist")?;
    let site = new_site(context)?;
    // Link-time optimisation and binaryen spend minutes on a single core.
    process::run_on_idle_cores(Assembler::cargo(context), || {
        build_optimised(context, &toolchain, &packages, &site)
    })?;
    site.assemble_course(Assembler::Native)?;
    let _ = fs::remove_dir_all(dist);
    site.write_to(dist, url)?;
    packages.minify(context, &dist.join(SERVICE_WORKER))?;
    // The whole folder is replaced every time, so it needs no list of our files.
    Ok(fs::remove_file(dist.join(output::LIST))?)
}

/// Builds the page alone. `faultline` adds the lessons, tapes and articles by itself, which saves
/// compiling the simulator and RustPython natively.
pub fn page(context: &Context, out: &Path) -> Result<()> {
    output::prepare(out).map_err(Error::msg)?;
    let toolchain = Toolchain::new(context)?;
    let packages = npm::Packages::new(context)?;
    let _lock = context.lock(&context.target(), "dist")?;
    let site = new_site(context)?;
    match packages {
        Some(packages) => build_optimised(context, &toolchain, &packages, &site)?,
        // Without npm, build the program unsplit, because the loader of a split program needs an
        // npm package.
        None => {
            compile_app(context, &toolchain, &[])?;
            site.bind_page()?;
            build_workers(&toolchain, &site)?;
        }
    }
    site.write_to(out, None)
}

/// A fresh site with everything that needs no compiler.
fn new_site(context: &Context) -> Result<Site<'_>> {
    let site = Site::with(context, "published", PROFILE);
    let _ = fs::remove_dir_all(&site.folder);
    site.copy_files()?;
    site.write_notices()?;
    let source = Source::of_page(&context.root).and_then(|source| source.zip());
    fs::write(
        site.folder.join(SOURCE),
        source.context("packing the source")?,
    )?;
    Ok(site)
}

/// Builds the programs, split, optimised and compressed.
fn build_optimised(
    context: &Context,
    toolchain: &Toolchain,
    packages: &npm::Packages,
    site: &Site,
) -> Result<()> {
    // Keep the relocations, which tell the splitter which code and data belong together.
    let options = ["--features", "split", "--", "-Clink-arg=--emit-relocs"];
    compile_app(context, toolchain, &options)?;
    let parts = split::program(context, &site.compiled("app"), &site.folder)?;
    build_workers(toolchain, site)?;
    println!("  optimising and compressing (a few minutes the first time)");
    let modules = [files(&site.folder, "wasm")?, files(&parts.folder, "wasm")?];
    optimise(context, packages, &modules.concat())?;
    site.note_engine_size()?;
    parts.pack(&site.folder)?;
    bundle(context, packages, &site.folder)?;
    let path = site.folder.join(INDEX);
    let html = fs::read_to_string(&path)?;
    for link in [SCRIPT_PRELOAD, PRELOAD[0]] {
        ensure!(html.contains(link), "{INDEX} has no {link}");
    }
    let html = html.replace(SCRIPT_PRELOAD, "");
    Ok(fs::write(path, html.replace(PRELOAD[0], PRELOAD[1]))?)
}

fn compile_app(context: &Context, toolchain: &Toolchain, options: &[&str]) -> Result<()> {
    println!("  building the page");
    let mut cargo = toolchain.cargo(context, "rustc")?;
    cargo.args(["--package", "faultline", "--bin", "app"]);
    process::run(cargo.args(["--profile", PROFILE]).args(options))
}

fn build_workers(toolchain: &Toolchain, site: &Site) -> Result<()> {
    println!("  building the Python engine");
    site.build_workers(toolchain)?;
    site.bundle_libraries()?;
    let engine = fs::read(site.compiled("faultline_worker"))?;
    executable::check_environment(&engine).map_err(|why| anyhow!("the Python engine {why}"))
}

/// Bundles the style sheets in `page` into one and its scripts into one, and minifies every script.
fn bundle(context: &Context, packages: &npm::Packages, site: &Path) -> Result<()> {
    let page = site.join("page");
    let style_sheet = page.join("style.css");
    let bundled = site.join("style.css");
    packages.bundle(context, &style_sheet, &bundled)?;
    // The articles and the join page load the site menu's files by themselves.
    let menu_sheet = page.join("menu.css");
    let menu_script = page.join("menu.js");
    for sheet in files(&page, "css")? {
        if sheet != menu_sheet {
            fs::remove_file(sheet)?;
        }
    }
    packages.minify(context, &menu_sheet)?;
    fs::rename(bundled, style_sheet)?;
    packages.minify(context, &site.join("article/style.css"))?;
    // The first paint waits for this script, and must not wait for its imports as well.
    let start = page.join("start.js");
    let bundled = site.join("start.js");
    packages.bundle_module(context, &start, &bundled)?;
    for script in files(&page, "js")? {
        if script != menu_script {
            fs::remove_file(script)?;
        }
    }
    fs::rename(bundled, start)?;
    let loader = context.root.join("crates/xtask/src/loader.js");
    packages.bundle_module(context, &loader, &site.join("loader.js"))?;
    for script in files(site, "js")? {
        if script != site.join(SERVICE_WORKER) {
            packages.minify(context, &script)?;
        }
    }
    Ok(())
}

/// The files of an extension in a folder and in the folders in it.
fn files(folder: &Path, extension: &str) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).with_context(|| format!("reading {folder:?}"))? {
        let path = entry?.path();
        if path.is_dir() {
            found.extend(files(&path, extension)?);
        } else if path.extension().is_some_and(|actual| actual == extension) {
            found.push(path);
        }
    }
    Ok(found)
}

/// Runs binaryen over the page's WebAssembly on all processors, reusing cached results.
fn optimise(context: &Context, packages: &npm::Packages, modules: &[PathBuf]) -> Result<()> {
    let cache = context.target().join("binaryen");
    fs::create_dir_all(&cache)?;
    let hasher = Sha256::new()
        .chain_update(OPTIMISE)
        .chain_update(fs::read(context.root.join("package-lock.json"))?);
    let files: Vec<_> = modules
        .iter()
        .map(|module| cache_path(module, hasher.clone(), &cache).map(|cached| (module, cached)))
        .collect::<Result<_>>()?;
    let missing = files.iter().filter(|(_, cached)| !cached.is_file());
    run_binaryen(context, packages, &missing.cloned().collect::<Vec<_>>())?;
    for (module, optimised) in &files {
        fs::copy(optimised, module).with_context(|| format!("writing {module:?}"))?;
    }
    Ok(())
}

/// The cache path of a file's optimised form, named by the hash of its inputs.
fn cache_path(input: &Path, hasher: Sha256, cache: &Path) -> Result<PathBuf> {
    let bytes = fs::read(input).with_context(|| format!("reading {input:?}"))?;
    let name = short_hash(hasher.chain_update(bytes));
    Ok(cache.join(name).with_extension("wasm"))
}

/// Optimises each (input, output) pair of files, in as many processes as there are processors.
fn run_binaryen(
    context: &Context,
    packages: &npm::Packages,
    files: &[(&PathBuf, PathBuf)],
) -> Result<()> {
    if files.is_empty() {
        return Ok(());
    }
    let start = Instant::now();
    let length = |path: &Path| fs::metadata(path).map_or(0, |data| data.len());
    // The largest file first, each to the process with the least work.
    let mut order: Vec<_> = files.iter().collect();
    order.sort_by_key(|(input, _)| Reverse(length(input)));
    let workers = thread::available_parallelism().map_or(1, NonZero::get);
    let mut shares: Vec<(u64, Vec<_>)> = vec![(0, Vec::new()); workers.min(files.len())];
    for file in order {
        if let Some(share) = shares.iter_mut().min_by_key(|share| share.0) {
            share.0 += length(file.0);
            share.1.push(file);
        }
    }
    let partial = |output: &Path| output.with_extension("partial");
    let mut processes = Vec::new();
    for (index, (_, share)) in shares.into_iter().enumerate() {
        // Windows limits a command line to 32,767 characters, too few for hundreds of paths.
        let list = context
            .target()
            .join(format!("binaryen/files-{index}.json"));
        let pairs = share.iter().map(|(input, output)| (input, partial(output)));
        fs::write(&list, serde_json::to_vec(&pairs.collect::<Vec<_>>())?)
            .with_context(|| format!("writing {list:?}"))?;
        let mut node = process::command("node", &context.root);
        node.arg(context.root.join("crates/xtask/src/optimise.mjs"))
            .arg(packages.binaryen())
            .arg(list);
        // Capture stderr, because binaryen warns about unknown names for every file.
        node.stderr(Stdio::piped());
        processes.push(node.spawn().context("starting node")?);
    }
    // Wait for every process before checking the results, so that none keeps running after another
    // has failed.
    let results = processes.into_iter().map(Child::wait_with_output);
    for result in results.collect::<Vec<_>>() {
        let output = result?;
        if !output.status.success() {
            bail!("binaryen: {}", String::from_utf8_lossy(&output.stderr));
        }
    }
    for (_, output) in files {
        fs::rename(partial(output), output)?;
    }
    let inputs = files.iter().map(|(input, _)| length(input));
    let outputs = files.iter().map(|(_, output)| length(output));
    println!(
        "  binaryen made {} KB of {} in {:.0} s, {} files",
        outputs.sum::<u64>() / 1000,
        inputs.sum::<u64>() / 1000,
        start.elapsed().as_secs_f64(),
        files.len()
    );
    Ok(())
}

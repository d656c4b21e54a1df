//! `cargo xtask package`: a release archive for this platform.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::path::{Path, PathBuf};
use std::{env, fs};

use anyhow::{Context as _, Error, Result, anyhow, ensure};
use faultline_release::{Source, executable};
use faultline_site::SOURCE;

use crate::archive_manual as manual;
use crate::context::Context;
use crate::notices;
use crate::process;
use crate::site::copy_folder;

/// The paths that are copied from the checkout besides the manual.
const COPIED: [&str; 3] = ["LICENSE", "examples", "lessons"];

/// Builds `faultline` and packs it with the page, the lessons, the manual, notices and the source.
pub fn run(context: &Context, page: Option<&Path>, any_glibc: bool) -> Result<()> {
    let tar = tar().context("packaging needs tar on PATH")?;
    let source = Source::complete(&context.root).context("reading the source")?;
    let mut copied = manual::files(source.files())?;
    copied.extend(
        COPIED
            .iter()
            .flat_map(|path| manual::under(source.files(), path)),
    );
    let page = match page {
        Some(folder) => folder.to_owned(),
        None => crate::build(context, None).map(|()| context.dist())?,
    };
    check_page(context, &page)?;
    let program = build_program(context, any_glibc)?;

    let name = format!("faultline-{}-{ARCH}-{OS}", env!("CARGO_PKG_VERSION"));
    let output = context.target().join("package");
    let folder = output.join(&name);
    if folder.exists() {
        fs::remove_dir_all(&folder).with_context(|| format!("removing {folder:?}"))?;
    }
    for file in copied {
        let to = folder.join(file);
        fs::create_dir_all(to.parent().unwrap_or(&folder))?;
        fs::copy(context.root.join(file), to).with_context(|| format!("copying {file}"))?;
    }
    // `faultline site` looks for the page in a folder of this name.
    copy_folder(&page, &folder.join("page"))?;
    let packed = folder.join(format!("faultline{EXE_SUFFIX}"));
    fs::copy(program, &packed)?;
    println!("  preparing the lessons for other courses (a few minutes)");
    process::run(process::command(packed, &folder).arg("prepare-archive"))?;
    fs::write(folder.join(SOURCE), source.zip()?)?;
    fs::write(
        folder.join(notices::FILE),
        notices::of_command_line(context)?,
    )?;

    // With -a, tar chooses the format by the extension.
    let archive = format!("{name}.{}", if cfg!(windows) { "zip" } else { "tar.gz" });
    process::run(process::command(tar, &output).args(["-acf", &archive, &name]))?;
    println!("The archive is {}", output.join(archive).display());
    Ok(())
}

fn check_page(context: &Context, folder: &Path) -> Result<()> {
    let page = faultline_site::Site::read(folder).map_err(Error::msg)?;
    let path = folder.display();
    let zip = page.file(SOURCE).unwrap_or_default();
    ensure!(
        !zip.is_empty(),
        "{path} has no {SOURCE}; run `cargo xtask build`"
    );
    if !Source::of_page(&context.root)?.is_in(zip) {
        eprintln!("warning: the source has changed since {path} was built");
    }
    Ok(())
}

/// Builds with the settings of `cargo install --locked`, so that each reuses the other's work.
fn build_program(context: &Context, any_glibc: bool) -> Result<PathBuf> {
    let build = "cargo build --release --locked --package faultline-cli";
    process::run(&mut process::from_line(build, &context.root))?;
    let path = context.release_program("faultline");
    let program = fs::read(&path).with_context(|| format!("reading {path:?}"))?;
    executable::check_environment(&program).map_err(|why| anyhow!("faultline {why}"))?;
    if !any_glibc {
        executable::check_glibc(&program).map_err(|why| {
            anyhow!("faultline {why}; build it on that system, or pass --any-glibc")
        })?;
    }
    Ok(path)
}

/// Windows' own tar can write zip files, unlike the one from Git, which may come first on PATH.
fn tar() -> Option<PathBuf> {
    match env::var_os("SystemRoot").filter(|_| cfg!(windows)) {
        Some(root) => Some(Path::new(&root).join("System32/tar.exe")),
        None => process::find("tar"),
    }
}

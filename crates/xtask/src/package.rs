//! `cargo xtask package`: a release archive of the command line for this platform.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;

use anyhow::{Context as _, Result};

use crate::context::Context;
use crate::notices;
use crate::process;
use crate::site::copy_folder;

const DOCUMENTS: [&str; 3] = ["CHANGELOG.md", "LICENSE", "README.md"];

/// Builds `faultline` and packs it with its manual and third-party notices.
pub fn run(context: &Context) -> Result<()> {
    let tar = process::find("tar").context("packaging needs tar on PATH")?;
    let build = "cargo build --release --locked --package faultline-cli";
    process::run_for_release(&mut process::parsed(build, &context.root))?;

    let name = format!("faultline-{}-{ARCH}-{OS}", env!("CARGO_PKG_VERSION"));
    let output = context.target().join("package");
    let folder = output.join(&name);
    if folder.exists() {
        fs::remove_dir_all(&folder).with_context(|| format!("removing {folder:?}"))?;
    }
    copy_folder(&context.root.join("docs"), &folder.join("docs"))?;
    let program = format!("faultline{EXE_SUFFIX}");
    let documents = DOCUMENTS.map(|file| (context.root.clone(), file));
    let built = (context.target().join("release"), program.as_str());
    for (from, file) in documents.into_iter().chain([built]) {
        fs::copy(from.join(file), folder.join(file)).with_context(|| format!("copying {file}"))?;
    }
    fs::write(
        folder.join(notices::FILE),
        notices::of_command_line(context)?,
    )?;

    let archive = format!("{name}.tar.gz");
    process::run(process::command(tar, &output).args(["-czf", &archive, &name]))?;
    println!("The archive is {}", output.join(archive).display());
    Ok(())
}

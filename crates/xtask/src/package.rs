//! `cargo xtask package`: a release archive for this platform.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::path::{Path, PathBuf};
use std::{env, fs};

use anyhow::{Context as _, Error, Result};
use clap::Args;

use crate::context::Context;
use crate::notices;
use crate::process;
use crate::site::copy_folder;

const DOCUMENTS: [&str; 3] = ["CHANGELOG.md", "LICENSE", "README.md"];

/// Options of `cargo xtask package`.
#[derive(Args)]
pub struct Options {
    /// The site that `cargo xtask build` made of this commit, on any platform; by default it is
    /// built now.
    #[arg(long, value_name = "FOLDER")]
    page: Option<PathBuf>,
}

/// Builds `faultline` and packs it with the page, the lessons, the manual and third-party notices.
pub fn run(context: &Context, options: &Options) -> Result<()> {
    let tar = tar().context("packaging needs tar on PATH")?;
    let page = match &options.page {
        Some(folder) => folder.clone(),
        None => crate::build(context, None).map(|()| context.dist())?,
    };
    faultline_site::Site::read(&page).map_err(Error::msg)?;
    let build = "cargo build --release --locked --package faultline-cli";
    process::run_for_release(&mut process::parsed(build, &context.root))?;

    let name = format!("faultline-{}-{ARCH}-{OS}", env!("CARGO_PKG_VERSION"));
    let output = context.target().join("package");
    let folder = output.join(&name);
    if folder.exists() {
        fs::remove_dir_all(&folder).with_context(|| format!("removing {folder:?}"))?;
    }
    for name in ["docs", "examples", "lessons"] {
        copy_folder(&context.root.join(name), &folder.join(name))?;
    }
    // `faultline site` looks for it under this name.
    copy_folder(&page, &folder.join("page"))?;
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

    // With -a, tar chooses the format by the extension.
    let archive = format!("{name}.{}", if cfg!(windows) { "zip" } else { "tar.gz" });
    process::run(process::command(tar, &output).args(["-acf", &archive, &name]))?;
    println!("The archive is {}", output.join(archive).display());
    Ok(())
}

/// Windows' own tar can write zip files, unlike the one from Git, which may come first on PATH.
fn tar() -> Option<PathBuf> {
    match env::var_os("SystemRoot").filter(|_| cfg!(windows)) {
        Some(root) => Some(Path::new(&root).join("System32/tar.exe")),
        None => process::find("tar"),
    }
}

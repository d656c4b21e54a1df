//! The Rust project's own compiler, with its wasm32 target, as conda-forge packages it.

use std::fs;
use std::path::PathBuf;
use std::sync::OnceLock;

use anyhow::{Context as _, Result};

use super::wasm::TARGET;
use crate::context::Context;
use crate::process;

/// conda-forge does not have the target for every release, so the version is fixed.
const VERSION: &str = "1.96.0";

/// The folder of the compiler's programs, if it is in the cache or micromamba can put it there.
pub fn compiler(context: &Context) -> Option<PathBuf> {
    // One attempt, so that all the builds of a task use the same compiler.
    static FOUND: OnceLock<Option<PathBuf>> = OnceLock::new();
    let find = || {
        let found = provide(context).inspect_err(|why| println!("  {why:#}"));
        found.ok().flatten()
    };
    // On Windows, conda lays out its folders differently.
    cfg!(unix).then(|| FOUND.get_or_init(find).clone())?
}

fn provide(context: &Context) -> Result<Option<PathBuf>> {
    let name = format!("rust-{VERSION}");
    let prefix = context.cache.join(&name);
    // A conda environment cannot be renamed once it is complete, so a file says that it is.
    let complete = prefix.join("complete");
    let _lock = context.lock(&context.cache, &name)?;
    if !complete.is_file() {
        let Some(micromamba) = process::find("micromamba") else {
            return Ok(None);
        };
        println!("  installing Rust {VERSION} for wasm32 from conda-forge (a 410 MB download)");
        let _ = fs::remove_dir_all(&prefix);
        let mut create = process::command(micromamba, &context.cache);
        create
            .args(["create", "--yes", "--quiet", "--override-channels"])
            .args(["--channel", "conda-forge", "--prefix"])
            .arg(&prefix)
            .arg(format!("rust={VERSION}"))
            .arg(format!("rust-std-{TARGET}={VERSION}"));
        process::run(&mut create)?;
        fs::write(&complete, "").with_context(|| format!("writing {complete:?}"))?;
    }
    Ok(Some(prefix.join("bin")))
}

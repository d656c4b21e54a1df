//! Runs `crates/website/bind` (the *binder*), which generates a module's browser bindings with
//! wasm-bindgen.

use std::path::Path;
use std::process::Command;

use anyhow::Result;

use crate::context::Context;
use crate::process;

/// The command that builds the binder.
pub fn cargo(context: &Context) -> Command {
    // An installed `faultline` turns on cargo's progress bar for every build, but should show only
    // the page's.
    let line = "CARGO_TERM_PROGRESS_WHEN=never cargo build --quiet --package faultline-bind";
    process::from_line(line, &context.root)
}

/// Builds the binder during `compile`, on the cores that this leaves idle.
pub fn build_during(context: &Context, compile: impl FnOnce() -> Result<()>) -> Result<()> {
    // `xtask-publish` links the binder as a library, so there is nothing to build.
    if cfg!(feature = "publish") {
        return compile();
    }
    process::run_on_idle_cores(cargo(context), compile)
}

/// Writes `NAME.js` and `NAME_bg.wasm` into a folder.
#[cfg(not(feature = "publish"))]
pub fn bind(context: &Context, module: &Path, name: &str, to: &Path) -> Result<()> {
    let mut bind = process::command(context.program("bind"), &context.root);
    process::run(bind.arg(module).arg(name).arg(to))
}

/// Writes `NAME.js` and `NAME_bg.wasm` into a folder.
#[cfg(feature = "publish")]
pub fn bind(_: &Context, module: &Path, name: &str, to: &Path) -> Result<()> {
    faultline_bind::bind(module, name, to, false)
}

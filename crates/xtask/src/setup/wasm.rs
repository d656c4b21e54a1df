//! A compiler for wasm32: the active toolchain's, with the target that rustup adds, or else
//! conda-forge's.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, Result};

use super::conda;
use crate::context::Context;
use crate::process;

/// The target triple of the page.
pub const TARGET: &str = "wasm32-unknown-unknown";

/// A compiler for wasm32 with what it needs.
pub enum Toolchain {
    /// The active toolchain, which has the target.
    Active,
    /// conda-forge's, whose programs are in this folder.
    Conda { bin: PathBuf },
}

impl Toolchain {
    /// Finds or sets up a compiler for wasm32.
    pub fn new(context: &Context) -> Result<Self> {
        let has_target = || has_target(process::command("rustc", &context.root));
        if has_target() {
            return Ok(Self::Active);
        }
        if process::find("rustup").is_some() && may_install() {
            println!("  adding {TARGET} with rustup (about 10 s)");
            let mut add = process::command("rustup", &context.root);
            if process::run(add.args(["target", "add", TARGET])).is_ok() && has_target() {
                return Ok(Self::Active);
            }
            println!("  rustup could not add it; looking for another compiler");
        }
        let bin = conda::compiler(context).with_context(|| {
            format!(
                "the compiler cannot build for {TARGET}; run `rustup target add {TARGET}`, or put \
                 micromamba on PATH for conda-forge's compiler"
            )
        })?;
        Ok(Self::Conda { bin })
    }

    /// A cargo command that builds for wasm32, in a target folder of its own: two compilers would
    /// throw away each other's work in one.
    pub fn cargo(&self, context: &Context, subcommand: &str) -> Result<Command> {
        let mut command = match self {
            Self::Active => process::command("cargo", &context.root),
            Self::Conda { bin } => cargo_in(bin, context)?,
        };
        command
            .env("CARGO_TARGET_DIR", context.wasm_target())
            .env("CARGO_BUILD_BUILD_DIR", context.wasm_build())
            // A browser does not use debug information, and binding takes half the time without it.
            .env("CARGO_PROFILE_DEV_DEBUG", "0")
            .args([subcommand, "--target", TARGET])
            .args(["--config", &super::rustpython::path_override(context)?]);
        // conda-forge's compiler lags behind the release that the manifests ask for.
        if matches!(self, Self::Conda { .. }) {
            command.arg("--ignore-rust-version");
        }
        Ok(command)
    }
}

/// The cargo in a folder, using the compiler next to it.
fn cargo_in(bin: &Path, context: &Context) -> Result<Command> {
    let mut command = process::command(bin.join("cargo"), &context.root);
    // These name or configure rustup's compiler.
    for name in [
        "RUSTUP_TOOLCHAIN",
        "RUSTC",
        "RUSTDOC",
        "RUSTFLAGS",
        "LD_LIBRARY_PATH",
    ] {
        command.env_remove(name);
    }
    command.env("PATH", process::path_with(&[bin.to_path_buf()])?);
    Ok(command)
}

/// Whether rustup may install what is missing, which `RUSTUP_AUTO_INSTALL=0` forbids.
fn may_install() -> bool {
    !env::var("RUSTUP_AUTO_INSTALL").is_ok_and(|value| value == "0")
}

/// `cargo xtask wasm …`: one cargo command with everything in place.
pub fn run_cargo(context: &Context, arguments: &[String]) -> Result<()> {
    let toolchain = Toolchain::new(context)?;
    let (subcommand, rest) = arguments.split_first().context("no cargo subcommand")?;
    let mut command = toolchain.cargo(context, subcommand)?;
    if subcommand == "test" {
        super::browser::wasm_tests(context, &mut command)?;
    }
    process::run(command.args(rest))
}

/// Whether the compiler comes with the target's standard library.
fn has_target(mut rustc: Command) -> bool {
    let libraries = rustc.args(["--print", "target-libdir", "--target", TARGET]);
    let Some(folder) = process::output(libraries) else {
        return false;
    };
    fs::read_dir(folder).is_ok_and(|entries| {
        let is_std = |name: &str| name.starts_with("libstd-");
        (entries.flatten()).any(|entry| is_std(&entry.file_name().to_string_lossy()))
    })
}

//! A compiler for wasm32: the active toolchain's, with the target that rustup adds; or else
//! conda-forge's; or else the distribution's, with a standard library that is built once from the
//! source it comes with. The distribution's comes last because it is much slower.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, Result, bail};

use super::{apt, conda};
use crate::context::Context;
use crate::process;

/// The target triple of the page.
pub const TARGET: &str = "wasm32-unknown-unknown";

/// The folder of the distribution's compiler.
const DISTRIBUTION_BIN: &str = "/usr/bin";

/// Changes whenever the way the standard library is built changes, so that an older one in the
/// cache is not taken for a current one.
const SYSROOT_RECIPE: &str = "6";

/// The variable that passes options to the compiler through cargo. It has its own separator,
/// because paths may contain spaces.
const FLAGS: &str = "CARGO_ENCODED_RUSTFLAGS";
const FLAG_SEPARATOR: &str = "\x1f";

/// A compiler for wasm32 with what it needs.
pub enum Toolchain {
    /// The active toolchain, which has the target.
    Active,
    /// conda-forge's, whose programs are in this folder.
    Conda { bin: PathBuf },
    /// The one in `/usr/bin`, with the folder of the standard library that was built for it.
    Distribution { sysroot: PathBuf },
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
        if let Some(bin) = conda::compiler(context) {
            return Ok(Self::Conda { bin });
        }
        let sysroot = distribution(context)?;
        Ok(Self::Distribution { sysroot })
    }

    /// A cargo command that builds for wasm32, in a target folder of its own: two compilers would
    /// throw away each other's work in one.
    pub fn cargo(&self, context: &Context, subcommand: &str) -> Result<Command> {
        let mut command = match self {
            Self::Active => process::command("cargo", &context.root),
            Self::Conda { bin } => cargo_in(bin, context)?,
            Self::Distribution { sysroot } => {
                let bin = Path::new(DISTRIBUTION_BIN);
                let mut command = cargo_in(bin, context)?;
                let flags = [
                    format!("--sysroot={}", sysroot.display()),
                    format!("-Clinker={}", bin.join("rust-lld").display()),
                ];
                command.env(FLAGS, flags.join(FLAG_SEPARATOR));
                command
            }
        };
        command
            .env("CARGO_TARGET_DIR", context.wasm_target())
            .env("CARGO_BUILD_BUILD_DIR", context.wasm_build())
            // A browser does not use debug information, and binding takes half the time without it.
            .env("CARGO_PROFILE_DEV_DEBUG", "0")
            .args([subcommand, "--target", TARGET])
            .args(["--config", &super::rustpython::path_override(context)?]);
        // The fallback compilers lag behind the release that the manifests ask for.
        if !matches!(self, Self::Active) {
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

/// Sets up Debian's compiler; gives the folder of its standard library for wasm32.
fn distribution(context: &Context) -> Result<PathBuf> {
    if !apt::is_debian() {
        bail!("the compiler cannot build for {TARGET}; with rustup: rustup target add {TARGET}");
    }
    let rustc = Path::new(DISTRIBUTION_BIN).join("rustc");
    let source = Path::new("/usr/lib/rustlib/src/rust/library/std");
    let clippy = Path::new(DISTRIBUTION_BIN).join("clippy-driver");
    if !rustc.is_file() || !clippy.is_file() || !source.is_dir() {
        let packages = [
            "rustc-web",
            "cargo-web",
            "rust-web-clippy",
            "rust-web-src",
            "rust-web-llvm",
        ];
        apt::install("a compiler for wasm32", &packages)?;
    }
    let version = process::output(process::command(&rustc, Path::new("/")).arg("-vV"));
    let version = version.context("rustc -vV failed")?;
    if !Path::new(DISTRIBUTION_BIN).join("rust-lld").exists() {
        apt::install("a linker for wasm32", &[&linker_package(&version)?])?;
    }
    standard_library(context, &version)
}

/// A field of what `rustc -vV` says.
fn field<'a>(text: &'a str, name: &str) -> Result<&'a str> {
    text.lines()
        .find_map(|line| line.strip_prefix(name)?.strip_prefix(": "))
        .with_context(|| format!("rustc -vV says nothing of {name}: {text}"))
}

/// The package of the linker that belongs to the compiler.
fn linker_package(version: &str) -> Result<String> {
    let llvm = field(version, "LLVM version")?;
    let (major, _) = llvm.split_once('.').unwrap_or((llvm, ""));
    Ok(format!("lld-{major}"))
}

/// The cache folder's name for a standard library built by this compiler, which no other can read.
fn sysroot_name(version: &str) -> Result<String> {
    let release = field(version, "release")?;
    let commit = field(version, "commit-hash")?;
    let commit = commit.get(..9).unwrap_or(commit);
    Ok(format!("wasm-sysroot-{release}-{commit}-{SYSROOT_RECIPE}"))
}

/// Builds the standard library for wasm32 into the cache, once per compiler.
fn standard_library(context: &Context, version: &str) -> Result<PathBuf> {
    let name = sysroot_name(version)?;
    let sysroot = context.cache.join(&name);
    let _lock = context.lock(&context.cache, &name)?;
    if sysroot.is_dir() {
        return Ok(sysroot);
    }
    println!("  building the standard library for wasm32 (a minute and a half, once)");
    let work = context.cache.join(format!("{name}.building"));
    let _ = fs::remove_dir_all(&work);
    let package = work.join("empty");
    fs::create_dir_all(package.join("src"))?;
    let manifest = "[package]\nname = \"empty\"\nedition = \"2021\"\n[workspace]\n\
                    [profile.release]\nopt-level = \"s\"\npanic = \"abort\"\n";
    fs::write(package.join("Cargo.toml"), manifest)?;
    fs::write(package.join("src/lib.rs"), "")?;
    // Builds an empty package as if it were the page, and keeps only the libraries that it needs.
    let compiler = Toolchain::Distribution {
        sysroot: PathBuf::from("/usr"),
    };
    let mut build = compiler.cargo(context, "build")?;
    build
        .current_dir(&package)
        .arg("--release")
        // Building `std` from source is a nightly feature; compiler and source are of one
        // version, so it is safe here.
        .env("RUSTC_BOOTSTRAP", "1")
        .env("CARGO_UNSTABLE_BUILD_STD", "std,panic_abort,test")
        .env("CARGO_TARGET_DIR", work.join("target"))
        // Keep the intermediate files there too, because the libraries are copied from among them.
        .env("CARGO_BUILD_BUILD_DIR", work.join("target"))
        // Embed bitcode, which link-time optimisation of the published page needs, and remap the
        // paths so that the page names none of this machine's folders.
        .env(
            FLAGS,
            [
                "-Cembed-bitcode=yes",
                "--remap-path-prefix=/usr/lib/rustlib/src/rust/library=std",
            ]
            .join(FLAG_SEPARATOR),
        );
    process::run(&mut build)?;
    let libraries = work.join("sysroot/lib/rustlib").join(TARGET).join("lib");
    fs::create_dir_all(&libraries)?;
    for entry in fs::read_dir(work.join("target").join(TARGET).join("release/deps"))? {
        let path = entry?.path();
        let file = path.file_name().unwrap_or_default().to_string_lossy();
        if file.ends_with(".rlib") && !file.starts_with("libempty-") {
            fs::copy(&path, libraries.join(&*file))?;
        }
    }
    // Move it into place only when it is complete, so that an interrupted build leaves no partial
    // sysroot.
    fs::rename(work.join("sysroot"), &sysroot)?;
    let _ = fs::remove_dir_all(&work);
    Ok(sysroot)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compilers_of_one_version_keep_their_libraries_apart() {
        let version = |commit| format!("release: 1.96.0\ncommit-hash: {commit}\nhost: here");
        let name = |commit| sysroot_name(&version(commit)).unwrap();
        assert!(name("ac68faa20c58").starts_with("wasm-sysroot-1.96.0-ac68faa20-"));
        assert_ne!(name("ac68faa20c58"), name("unknown"));
        assert!(sysroot_name("release: 1.96.0").is_err());
    }

    #[test]
    fn the_linker_is_of_the_compilers_llvm() {
        let text = "rustc 1.96.0 (abc 2026-05-25)\nrelease: 1.96.0\nLLVM version: 22.1.2";
        assert_eq!(linker_package(text).unwrap(), "lld-22");
        assert!(linker_package("rustc 1.96.0").is_err());
    }
}

//! Clippy, natively and for wasm32.
//!
//! `cargo clippy` shares nothing with a build, so on a fresh checkout it checks every crate and
//! dependency once more for each target. `.ci/run` avoids that by compiling our crates with
//! `clippy-driver`, which is rustc with the lints added.

use std::env;
use std::path::Path;

use anyhow::Result;

use crate::context::Context;
use crate::setup::wasm::Toolchain;
use crate::test::WORKSPACE;
use crate::{process, site, wasm_tests};

const DENY: [&str; 3] = ["--", "-D", "warnings"];
/// A measurement for `cargo xtask bench`, which no test step compiles.
const WASM_BENCHMARK: [&str; 2] = ["--test", "speed"];

/// Whether every build already lints what it compiles.
pub fn are_part_of_compiling() -> bool {
    env::var_os("RUSTC_WORKSPACE_WRAPPER")
        .is_some_and(|wrapper| Path::new(&wrapper).file_stem() == Some("clippy-driver".as_ref()))
}

/// Lints all our code or, if builds already lint what they compile, only the code that the tests
/// and the site leave out.
pub fn run(context: &Context) -> Result<()> {
    let cargo = |line: &str| process::from_line(&format!("cargo {line}"), &context.root);
    let toolchain = Toolchain::new(context)?;
    if are_part_of_compiling() {
        let rest = format!("build {WORKSPACE} --bins --examples --bench kernel");
        process::run(&mut cargo(&rest))?;
        let mut wasm = site::cargo_with_tests(context, &toolchain, "build")?;
        process::run(wasm.args(WASM_BENCHMARK))?;
    } else {
        let native = format!("clippy {WORKSPACE} --all-targets --features faultline-e2e/browser");
        process::run(cargo(&native).args(DENY))?;
        let mut wasm = site::cargo_with_tests(context, &toolchain, "clippy")?;
        wasm.args(["--lib", "--bins"]).args(wasm_tests::PROGRAMS);
        process::run(wasm.args(WASM_BENCHMARK).args(DENY))?;
        // The published page declares its lazy functions differently.
        let mut split = site::cargo_with_tests(context, &toolchain, "clippy")?;
        split.args(["--bin", "app", "--features", "faultline/split"]);
        process::run(split.args(DENY))?;
    }
    let tools = "clippy -p xtask -p faultline-bind --all-targets --features xtask/publish";
    process::run(cargo(tools).args(DENY))
}

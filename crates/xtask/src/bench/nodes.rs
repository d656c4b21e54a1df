//! What `faultline test` costs on two Gossip Glomers challenges, with a node written in Go.

use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};

use super::usage::{self, Usage};
use crate::context::Context;
use crate::process;
use crate::setup::go;

const SOURCE: &str = "crates/cli/tests/nodes/glomers.go";
const CHALLENGE_2: &str = "test --bin ./node -w unique-ids --node-count 3 --time-limit 30 \
    --rate 1000 --availability total --nemesis partition";
const CHALLENGE_2_SECONDS: f64 = 30.0;
const CHALLENGE_3C: &str = "test --bin node.wasm -w broadcast --node-count 5 --time-limit 20 \
    --rate 10 --nemesis partition --test-count 10";
/// Ten runs, each with 20 seconds of requests and 10 of recovery.
const CHALLENGE_3C_SECONDS: f64 = 300.0;

/// Builds the command line and the node, measures and prints.
pub fn run(context: &Context) -> Result<()> {
    ensure!(
        cfg!(target_os = "linux"),
        "this benchmark reads /proc, so it needs Linux"
    );
    let folder = context.target().join("bench-nodes");
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder)?;
    build(context, &folder)?;
    let program = context.target().join("release/faultline");

    let host = measure(&program, CHALLENGE_2, &folder)?;
    let history = fs::read_to_string(folder.join("store/latest/history.edn"))?;
    let requests = history.matches(":type :ok").count();
    let wasi = measure(&program, CHALLENGE_3C, &folder)?;
    println!(
        "\nChallenge 2: {requests} requests in {:.1} s, for which the host took {:.2} of a core \
         (target 0.5) and {:.0} MB (target 500)",
        host.seconds,
        host.cpu_seconds / CHALLENGE_2_SECONDS,
        host.peak_megabytes
    );
    println!(
        "Challenge 3c under WASI: {:.1} times as fast as real time per core (target 10)",
        CHALLENGE_3C_SECONDS / wasi.cpu_seconds
    );
    Ok(())
}

fn build(context: &Context, folder: &Path) -> Result<()> {
    let go = go::provide(context)?.join("go");
    let wasi = [("GOOS", "wasip1"), ("GOARCH", "wasm")];
    for (file, target) in [("node", None), ("node.wasm", Some(wasi))] {
        let mut build = process::command(&go, folder);
        build
            .args(["build", "-o", file])
            .arg(context.root.join(SOURCE));
        process::run(
            build
                .env("CGO_ENABLED", "0")
                .envs(target.into_iter().flatten()),
        )?;
    }
    process::run(&mut process::parsed(
        "cargo build --release -p faultline-cli",
        &context.root,
    ))
}

fn measure(program: &Path, line: &str, folder: &Path) -> Result<Usage> {
    let mut test = process::command(program, folder);
    let (usage, status) = usage::measure(test.args(line.split_whitespace()))?;
    ensure!(status.success(), "`faultline {line}` ended with {status}");
    Ok(usage)
}

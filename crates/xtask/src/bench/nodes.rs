//! What `faultline test` costs on two Gossip Glomers challenges, with a node written in Go.

use std::path::Path;
use std::time::{Duration, Instant};
use std::{fs, thread};

use anyhow::{Context as _, Result, ensure};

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

/// Linux's `USER_HZ`.
const TICKS_PER_SECOND: f64 = 100.0;

/// What a process used, without its children.
#[derive(Default)]
struct Usage {
    seconds: f64,
    cpu_seconds: f64,
    peak_megabytes: f64,
}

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

/// Samples a test until it ends. The totals that `wait4` gives would include its nodes.
fn measure(program: &Path, line: &str, folder: &Path) -> Result<Usage> {
    let (start, mut usage) = (Instant::now(), Usage::default());
    let mut child = process::command(program, folder)
        .args(line.split_whitespace())
        .spawn()?;
    loop {
        thread::sleep(Duration::from_millis(10));
        let read = |file| fs::read_to_string(format!("/proc/{}/{file}", child.id()));
        usage.seconds = start.elapsed().as_secs_f64();
        usage.cpu_seconds = cpu_seconds(&read("stat")?).context("no CPU time in /proc")?;
        // A process that has just ended has no memory to report.
        usage.peak_megabytes = peak_megabytes(&read("status")?).unwrap_or(usage.peak_megabytes);
        if let Some(status) = child.try_wait()? {
            ensure!(status.success(), "`faultline {line}` ended with {status}");
            return Ok(usage);
        }
    }
}

/// User and system time are the 12th and 13th fields after the program's name.
fn cpu_seconds(stat: &str) -> Option<f64> {
    let mut fields = stat.rsplit_once(')')?.1.split_whitespace().skip(11);
    let mut ticks = || fields.next()?.parse::<f64>().ok();
    Some((ticks()? + ticks()?) / TICKS_PER_SECOND)
}

fn peak_megabytes(status: &str) -> Option<f64> {
    let kibibytes = status.split_once("VmHWM:")?.1.split_whitespace().next()?;
    Some(kibibytes.parse::<f64>().ok()? * 1024.0 / 1e6)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn usage_leaves_out_children_and_takes_the_peak() {
        let stat = "7 (a (b) c) S 1 7 7 0 -1 4194304 90 0 0 0 120 30 900 900 20 0";
        assert_eq!(cpu_seconds(stat), Some(1.5));
        assert_eq!(
            peak_megabytes("VmHWM:\t 125000 kB\nVmRSS:\t 9 kB"),
            Some(128.0)
        );
    }
}

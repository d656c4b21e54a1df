//! Measures how much faster a parameter sweep runs on two cores than on one.

use std::time::Instant;

use anyhow::{Result, ensure};

use crate::context::Context;
use crate::process;

/// 540 runs, of which the longest has nine times the events of the shortest.
const SWEEP: &str = "sweep service --set demand=exponential --vary rate=6..54:6 \
    --vary policy=random,round-robin,least-connections --metric latency_ms_p95 --seeds 1..20 \
    --until 120s --format csv";
/// How many times the sweep is timed. It is odd, so that the median is one of the measurements.
const REPETITIONS: usize = 5;
const TARGET_SPEEDUP: f64 = 1.8;

/// Times the release build of the command line, which must exist, from start to exit.
pub fn report(context: &Context) -> Result<String> {
    let program = context.release_program("faultline");
    let mut seconds = [Vec::new(), Vec::new()];
    let mut outputs = Vec::new();
    for _ in 0..REPETITIONS {
        for (jobs, seconds) in ["1", "2"].into_iter().zip(&mut seconds) {
            let mut sweep = process::command(&program, &context.root);
            sweep.args(SWEEP.split_whitespace()).args(["--jobs", jobs]);
            let start = Instant::now();
            outputs.push(process::capture(&mut sweep)?);
            seconds.push(start.elapsed().as_secs_f64());
        }
    }
    ensure!(
        outputs.iter().all(|output| *output == outputs[0]),
        "the sweep's results differ between turns"
    );
    let [one_core, two_cores] = seconds.map(|mut seconds| {
        seconds.sort_by(f64::total_cmp);
        seconds[REPETITIONS / 2]
    });
    Ok(format!(
        "{one_core:.2} s on one core, {two_cores:.2} s on two: {:.2} times as fast \
         (target {TARGET_SPEEDUP})",
        one_core / two_cores
    ))
}

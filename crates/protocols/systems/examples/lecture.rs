//! Measures the cost of a playground's frame after six minutes, and after an hour.
//!
//! `cargo run --release -p faultline-systems --example lecture [SYSTEM...]`

use std::hint::black_box;
use std::time::Instant;

use faultline_sim::{Span, Time};
use faultline_systems::{Lab, registry};

#[path = "../tests/it/long_runs/playground.rs"]
mod playground;

const FRAME: Span = Span::from_millis(16);
const FRAMES: usize = 600;

/// The median time to compute a frame, over ten seconds of frames, in microseconds.
fn frame_micros(lab: &mut Lab, from: Time) -> f64 {
    lab.seek(from, u64::MAX);
    let frame = |_| {
        let start = Instant::now();
        black_box(playground::frame(lab, FRAME));
        start.elapsed()
    };
    let mut times: Vec<_> = (0..FRAMES).map(frame).collect();
    times.sort_unstable();
    times[FRAMES / 2].as_secs_f64() * 1e6
}

fn main() {
    let chosen: Vec<String> = std::env::args().skip(1).collect();
    println!("| system | scenario | µs after 6 min | µs after 60 min | ratio |");
    println!("| --- | --- | --- | --- | --- |");
    let is_chosen =
        |name: &str| chosen.is_empty() || chosen.iter().any(|selected| selected == name);
    for system in registry().iter().filter(|system| is_chosen(system.name)) {
        for (title, mut lab) in playground::scenarios(system) {
            let [early, late] = [360, 3_600].map(|at| frame_micros(&mut lab, Time::from_secs(at)));
            let name = system.name;
            let ratio = late / early;
            println!("| `{name}` | {title} | {early:.0} | {late:.0} | {ratio:.1} |");
        }
    }
}

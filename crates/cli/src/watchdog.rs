//! Ends the process when a learner's program is stuck in one operation that nothing can interrupt.

use std::sync::OnceLock;
use std::time::{Duration, Instant};
use std::{process, thread};

use faultline_script::backstop;

use crate::failure::{one_line, say};
use crate::program::TIME_MAX;

/// The message for a program that is stuck.
pub const STUCK: &str = "a single operation exceeded the time limit";

/// The program's name, and the exit code for its failure.
static WATCHED: OnceLock<(String, i32)> = OnceLock::new();

/// Starts watching, unless that has been done.
pub fn start(name: &str, exit_code: i32) {
    start_with(name, exit_code, TIME_MAX);
}

/// The same, allowing a single operation this much time.
pub fn start_with(name: &str, exit_code: i32, patience: Duration) {
    if WATCHED.set((name.to_owned(), exit_code)).is_ok() {
        backstop::on_memory_exhausted(|line, message| fail(&format!("{line}:1: {message}")));
        thread::spawn(move || watch(patience));
    }
}

fn watch(patience: Duration) {
    let (mut last, mut since) = (None, Instant::now());
    loop {
        thread::sleep(Duration::from_millis(500));
        let beat = backstop::heartbeat();
        if beat.is_none() || beat != last {
            (last, since) = (beat, Instant::now());
        } else if since.elapsed() > patience {
            fail(&format!("1:1: stopped: {STUCK}"));
        }
    }
}

fn fail(message: &str) -> ! {
    let (name, exit_code) = WATCHED.get().map_or(("", 1), |(name, code)| (name, *code));
    say(&one_line(&format!("error: {name}:{message}")));
    process::exit(exit_code)
}

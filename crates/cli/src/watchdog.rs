//! Ends the process when a learner's program is stuck in one operation that nothing can interrupt.
//!
//! Its limits count CPU time, because a busy machine or a suspended process is not the program's
//! fault.

use std::sync::OnceLock;
use std::time::{Duration, Instant};
use std::{process, thread};

use cpu_time::ProcessTime;
use faultline_script::backstop;

use crate::failure::{one_line, say};
use crate::program::TIME_MAX;
use crate::progress;

/// The message for a program that is stuck.
pub const STUCK: &str = "a single operation exceeded the time limit";
/// The exit code with which a child tells its parent that its program is stuck.
pub const EXIT_STUCK: i32 = 70;
/// The exit code for a program that has asked for far too much memory. The child's last line says
/// where.
pub const EXIT_OUT_OF_MEMORY: i32 = 71;

/// The recipient of the report on why the process has ended.
enum Recipient {
    /// A user, who knows the program by this name and expects this exit code for its failure.
    User { name: String, exit_code: i32 },
    /// The process that has given this one a [job](crate::jobs).
    Parent,
}

static RECIPIENT: OnceLock<Recipient> = OnceLock::new();

/// Starts the watchdog thread, unless it is already running.
pub fn start(name: &str, exit_code: i32) {
    let name = name.to_owned();
    start_for(Recipient::User { name, exit_code }, TIME_MAX);
}

/// Like [`start`], for a job's process, allowing a single operation this much CPU time.
pub fn start_in_child(time_limit: Duration) {
    start_for(Recipient::Parent, time_limit);
}

fn start_for(recipient: Recipient, time_limit: Duration) {
    if RECIPIENT.set(recipient).is_ok() {
        backstop::on_memory_exhausted(|line, message| fail(EXIT_OUT_OF_MEMORY, line, message));
        thread::spawn(move || watch(time_limit));
    }
}

fn watch(time_limit: Duration) {
    let mut last = None;
    // The process's CPU time is that of all its threads, so the wall clock must agree with it.
    let now = || (ProcessTime::now(), Instant::now());
    let mut since = now();
    loop {
        thread::sleep(Duration::from_millis(500));
        let heartbeat = backstop::heartbeat();
        if heartbeat.is_none() || heartbeat != last {
            last = heartbeat;
            since = now();
        } else if since.0.elapsed().min(since.1.elapsed()) > time_limit {
            fail(EXIT_STUCK, 1, &format!("stopped: {STUCK}"));
        }
    }
}

fn fail(code_for_parent: i32, line: u32, message: &str) -> ! {
    let (report, exit_code) = match RECIPIENT.get() {
        Some(Recipient::User { name, exit_code }) => {
            (format!("error: {name}:{line}:1: {message}"), *exit_code)
        }
        _ => (format!("line {line}: {message}"), code_for_parent),
    };
    say(&one_line(&report));
    progress::erase();
    process::exit(exit_code)
}

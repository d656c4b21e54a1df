//! Progress on standard error: one changing line in a terminal, and occasional lines in a log.

use std::sync::Mutex;
use std::time::{Duration, Instant};

use faultline_sim::Time;
use faultline_systems::stdio::Progress;
use faultline_systems::text::grouped;
use indicatif::ProgressBar;

use crate::failure::{one_line, say};

const LOG_INTERVAL: Duration = Duration::from_secs(5);

/// A status line on standard error, which disappears when this is dropped.
pub struct StatusLine {
    bar: ProgressBar,
    last_logged: Mutex<Instant>,
}

impl StatusLine {
    pub fn new() -> Self {
        Self {
            bar: crate::progress::spinner(""),
            last_logged: Mutex::new(Instant::now()),
        }
    }

    pub fn show(&self, text: &str) {
        self.show_in_terminal(text);
        if self.bar.is_hidden()
            && let Ok(mut last_logged) = self.last_logged.lock()
            && last_logged.elapsed() >= LOG_INTERVAL
        {
            *last_logged = Instant::now();
            say(text);
        }
    }

    pub fn show_in_terminal(&self, text: &str) {
        self.bar.set_message(text.to_owned());
    }

    /// Writes a permanent line above the status line.
    pub fn print(&self, line: &str) {
        say(&one_line(line));
    }
}

/// The status line's text, which says how far a run has come.
pub fn describe(now: Time, progress: &Progress) -> String {
    let Some((start, end)) = progress.workload else {
        return format!("Setting up the nodes: {:.0} s", now.as_secs_f64());
    };
    let seconds = |from: Time, to: Time| to.since(from).as_secs_f64().round();
    let phase = match progress.final_reads {
        _ if now < end => format!(
            "Running: {} of {} s",
            seconds(start, now),
            seconds(start, end)
        ),
        Some(reads) if now < reads => format!("Settling: final reads in {} s", seconds(now, reads)),
        _ => "Finishing".into(),
    };
    let requests = grouped(progress.requests);
    let failed = grouped(progress.failed);
    format!("{phase} · requests: {requests} sent, {failed} rejected or timed out")
}

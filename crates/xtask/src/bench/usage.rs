//! The CPU time and peak memory of a process, from Linux's `/proc`.

use std::process::{Command, ExitStatus};
use std::time::{Duration, Instant};
use std::{fs, thread};

use anyhow::{Context as _, Result, ensure};

/// Linux's `USER_HZ`.
const TICKS_PER_SECOND: f64 = 100.0;

/// A process's resource usage.
#[derive(Default)]
pub struct Usage {
    pub seconds: f64,
    pub cpu_seconds: f64,
    /// The CPU time of the children that it has waited for, which the other figures leave out.
    pub children_cpu_seconds: f64,
    pub peak_megabytes: f64,
}

/// Samples a process until it ends. The totals that `wait4` gives would include its children.
pub fn measure(command: &mut Command) -> Result<(Usage, ExitStatus)> {
    ensure!(
        cfg!(target_os = "linux"),
        "this benchmark reads /proc, so it needs Linux"
    );
    let start = Instant::now();
    let mut usage = Usage::default();
    let mut child = command.spawn()?;
    loop {
        thread::sleep(Duration::from_millis(10));
        let read = |file| fs::read_to_string(format!("/proc/{}/{file}", child.id()));
        usage.seconds = start.elapsed().as_secs_f64();
        (usage.cpu_seconds, usage.children_cpu_seconds) =
            cpu_seconds(&read("stat")?).context("no CPU time in /proc")?;
        // A process that has just ended has no memory to report.
        usage.peak_megabytes = peak_megabytes(&read("status")?).unwrap_or(usage.peak_megabytes);
        if let Some(status) = child.try_wait()? {
            return Ok((usage, status));
        }
    }
}

/// User and system time are the 12th and 13th fields after the program's name, and its
/// children's are the next two.
fn cpu_seconds(stat: &str) -> Option<(f64, f64)> {
    let mut fields = stat.rsplit_once(')')?.1.split_whitespace().skip(11);
    let mut ticks = || fields.next()?.parse::<f64>().ok();
    let mut seconds = || Some((ticks()? + ticks()?) / TICKS_PER_SECOND);
    Some((seconds()?, seconds()?))
}

fn peak_megabytes(status: &str) -> Option<f64> {
    let kibibytes = status.split_once("VmHWM:")?.1.split_whitespace().next()?;
    Some(kibibytes.parse::<f64>().ok()? * 1024.0 / 1e6)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn usage_separates_children_and_takes_the_peak() {
        let stat = "7 (a (b) c) S 1 7 7 0 -1 4194304 90 0 0 0 120 30 900 900 20 0";
        assert_eq!(cpu_seconds(stat), Some((1.5, 18.0)));
        assert_eq!(
            peak_megabytes("VmHWM:\t 125000 kB\nVmRSS:\t 9 kB"),
            Some(128.0)
        );
    }
}

//! Runs test programs side by side, and reports each failure as it happens.

use std::io::{self, BufRead as _, BufReader, Write};
use std::process::{Command, Stdio};
use std::sync::{Mutex, PoisonError};
use std::thread;
use std::time::Instant;

use anyhow::{Context as _, Result, ensure};

use crate::cores;

/// A test process to run. Its output must be in libtest's format.
pub struct Job {
    pub name: String,
    pub command: Command,
}

/// Runs the jobs in their order, one for each core at a time, and fails if any has failed.
pub fn run_all(jobs: Vec<Job>) -> Result<()> {
    let waiting = Mutex::new(jobs.into_iter());
    let next = || (waiting.lock().unwrap_or_else(PoisonError::into_inner)).next();
    let failed = Mutex::new(Vec::new());
    thread::scope(|scope| {
        for _ in 0..cores::count() {
            scope.spawn(|| {
                while let Some(job) = next() {
                    let name = job.name.clone();
                    if let Err(why) = job.run(&mut io::stdout()) {
                        let mut failed = failed.lock().unwrap_or_else(PoisonError::into_inner);
                        failed.push(format!("{name}: {why:#}"));
                    }
                }
            });
        }
    });
    let failed = failed.into_inner().unwrap_or_else(PoisonError::into_inner);
    ensure!(failed.is_empty(), "{}", failed.join("\n"));
    Ok(())
}

impl Job {
    /// Runs the job and prints a one-line summary. Whenever a test fails, it also prints the output
    /// since the previous failure.
    fn run(self, out: &mut dyn Write) -> Result<()> {
        let Self { name, mut command } = self;
        let start = Instant::now();
        let (output, writer) = io::pipe()?;
        // libtest would otherwise hold a failure's message back until every test has ended.
        command.env("RUST_TEST_NOCAPTURE", "1").stdin(Stdio::null());
        let child = command.stdout(writer.try_clone()?).stderr(writer).spawn();
        // Drop the command, because it holds the pipe's write end open.
        drop(command);
        let mut child = child.context("could not start")?;
        let mut unreported = String::new();
        let mut passed = 0;
        for line in BufReader::new(output).split(b'\n') {
            let line = String::from_utf8_lossy(&line?).trim_end().to_owned();
            if let Some(summary) = line.strip_prefix("test result: ") {
                passed += summary
                    .split(' ')
                    .nth(1)
                    .and_then(|count| count.parse().ok())
                    .unwrap_or(0);
            } else if line.ends_with("... FAILED") || line == "FAILED" {
                out.write_all(format!("\n---- {name}\n{unreported}{line}\n\n").as_bytes())?;
                unreported.clear();
            } else if !line.is_empty() && !line.ends_with("... ok") && !line.contains("... ignored")
            {
                unreported += &format!("{line}\n");
            }
        }
        let status = child.wait()?;
        if status.success() {
            unreported.clear();
        }
        let seconds = start.elapsed().as_secs_f64();
        let summary = format!("{unreported}{seconds:>7.1} s {passed:>5} passed  {name}\n");
        out.write_all(summary.as_bytes())?;
        ensure!(status.success(), "failed ({status})");
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::process;

    #[test]
    fn every_failed_job_is_named() {
        let job = |name: &str, line| Job {
            name: name.to_owned(),
            command: process::from_line(line, &std::env::temp_dir()),
        };
        let jobs = vec![
            job("wrong", "cargo --no-such-option"),
            job("right", "cargo --version"),
            job("missing", "no-such-program"),
        ];
        let why = run_all(jobs).unwrap_err().to_string();
        assert!(why.contains("wrong: failed") && why.contains("missing: could not start"));
        assert!(!why.contains("right"), "{why}");
    }

    /// The job goes on only once its first failure has been written to the file that it watches.
    #[cfg(unix)]
    #[test]
    fn a_failure_is_reported_while_the_other_tests_still_run() {
        let log = std::env::temp_dir().join(format!("xtask-jobs-{}", std::process::id()));
        let script = r#"echo "test a ... ok"; echo "1 is not 2" >&2; echo "test b ... FAILED"
            for _ in $(seq 600); do grep -q "1 is not 2" "$0" && break; sleep 0.1; done
            grep -q "1 is not 2" "$0" && echo "test result: FAILED. 7 passed; 1 failed"; exit 101"#;
        let mut command = Command::new("sh");
        command.args(["-c", script]).arg(&log);
        let name = "sums".to_owned();
        let result = Job { name, command }.run(&mut std::fs::File::create(&log).unwrap());
        let output_text = std::fs::read_to_string(&log).unwrap();
        std::fs::remove_file(log).unwrap();
        assert!(result.is_err());
        assert!(
            output_text.contains("---- sums\n1 is not 2\ntest b ... FAILED"),
            "{output_text}"
        );
        assert!(output_text.ends_with("7 passed  sums\n"), "{output_text}");
    }
}

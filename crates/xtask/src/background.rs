//! A process that gets only the processor time that others leave unused.

use std::io::{self, PipeReader, Read as _};
use std::process::{Child, Command};

use anyhow::{Context as _, Result, ensure};

/// A running process, stopped when dropped.
pub struct Background {
    child: Child,
    output: PipeReader,
}

impl Background {
    /// Starts a command through `nice`.
    pub fn start(command: &Command) -> Result<Self> {
        let mut nice = Command::new("nice");
        nice.args(["-n", "19"])
            .arg(command.get_program())
            .args(command.get_args());
        if let Some(folder) = command.get_current_dir() {
            nice.current_dir(folder);
        }
        for (name, value) in command.get_envs() {
            match value {
                Some(value) => nice.env(name, value),
                None => nice.env_remove(name),
            };
        }
        let (output, writer) = io::pipe()?;
        nice.stdout(writer.try_clone()?).stderr(writer);
        let child = nice.spawn().context("could not start nice")?;
        Ok(Self { child, output })
    }

    /// Waits until it has ended and prints its output. Fails if it has failed.
    pub fn wait(mut self) -> Result<()> {
        let mut output = Vec::new();
        self.output.read_to_end(&mut output)?;
        println!("{}", String::from_utf8_lossy(&output).trim());
        let status = self.child.wait()?;
        ensure!(status.success(), "failed ({status})");
        Ok(())
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    fn start(script: &str) -> Background {
        let mut shell = Command::new("sh");
        shell.args(["-c", script]).current_dir("/").env("WORD", "a");
        Background::start(&shell).unwrap()
    }

    #[test]
    fn it_runs_in_the_commands_folder_and_environment_and_its_failure_is_reported() {
        assert!(start(r#"test "$WORD$(pwd)" = a/"#).wait().is_ok());
        let why = start("exit 3").wait().unwrap_err().to_string();
        assert!(why.contains("exit status: 3"), "{why}");
    }

    #[test]
    fn it_is_stopped_when_dropped() {
        let sleeper = start("exec sleep 600");
        let is_running = format!("kill -0 {} 2>/dev/null", sleeper.child.id());
        assert!(start(&is_running).wait().is_ok());
        drop(sleeper);
        assert!(start(&is_running).wait().is_err());
    }
}

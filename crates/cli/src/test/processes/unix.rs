//! Process control on Linux and macOS.

use std::env;
use std::io::{self, PipeReader};
use std::os::unix::process::{CommandExt, ExitStatusExt};
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};

use nix::errno::Errno;
use nix::sys::signal::{Signal, killpg};
use nix::unistd::{AccessFlags, Pid, access};

use super::family::{self, Family};

/// The script of a node's guard process. It waits for its input to close, which happens however
/// Faultline ends, and then kills the node and its descendants. It is a shell so that `killall
/// faultline` spares it. It ignores SIGHUP, which the kernel sends first if the node is paused at
/// that moment.
const GUARD: &str = r#"trap '' HUP INT TERM
read never
"$@" $$
kill -s KILL 0"#;

/// A program and its descendants, which end when this is dropped or Faultline is killed.
pub struct Group {
    pub child: Child,
    /// The leader of the process group. It starts first, so the program is never unguarded.
    guard: Child,
    family: Family,
}

impl Group {
    pub fn spawn(command: &mut Command) -> io::Result<Self> {
        let mark = family::fresh_mark();
        let mut guard = Command::new("/bin/sh")
            .args(["-c", GUARD, "guard"])
            .arg(env::current_exe().unwrap_or_default())
            .args([family::SUBCOMMAND, &mark])
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .process_group(0)
            .spawn()
            .map_err(|why| io::Error::other(format!("/bin/sh: {why}")))?;
        command.env(family::VARIABLE, &mark);
        let spawned = command.process_group(pid(&guard).as_raw()).spawn();
        // If the program did not start, end its guard. `wait` closes the guard's input, which makes
        // it exit.
        let child = spawned.inspect_err(|_| _ = guard.wait())?;
        Ok(Self {
            child,
            family: Family::new(mark, pid(&guard)),
            guard,
        })
    }

    /// Pauses or resumes the program. Returns whether this platform supports pausing.
    pub fn set_paused(&self, is_paused: bool) -> bool {
        if is_paused {
            _ = self.family.freeze();
        } else {
            self.family.resume();
        }
        true
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        self.family.kill();
        let _ = killpg(pid(&self.guard), Signal::SIGKILL);
        let _ = self.child.kill();
        let _ = self.child.wait();
        let _ = self.guard.wait();
    }
}

fn pid(child: &Child) -> Pid {
    Pid::from_raw(child.id().cast_signed())
}

/// How many bytes are waiting in a pipe.
pub fn unread(pipe: &PipeReader) -> u64 {
    rustix::io::ioctl_fionread(pipe).unwrap_or(0)
}

/// The signal that ended a process.
pub fn signal_name(status: ExitStatus) -> Option<&'static str> {
    Signal::try_from(status.signal()?).ok().map(Signal::as_str)
}

pub fn is_executable(path: &Path) -> bool {
    access(path, AccessFlags::X_OK).is_ok()
}

pub fn is_wrong_format(error: &io::Error) -> bool {
    error.raw_os_error() == Some(Errno::ENOEXEC as i32)
}

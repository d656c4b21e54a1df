//! Process control on Linux and macOS.

use std::fs;
use std::io::{self, PipeReader, Write};
use std::os::unix::process::{CommandExt, ExitStatusExt};
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};

use nix::errno::Errno;
use nix::sys::signal::{Signal, kill, killpg};
use nix::unistd::{AccessFlags, Pid, access};

/// Waits for the end of its input, which comes however Faultline ends, and then kills its group.
/// The kernel sends SIGHUP first if the node is paused at that moment.
const GUARD: &str = r#"trap '' HUP INT TERM
read node && { read rest; kill -s KILL -- "-$node"; }
kill -s KILL 0"#;

/// A program and its descendants, which end when this is dropped or Faultline is killed.
pub struct Group {
    pub child: Child,
    /// The leader of the process group. It starts first, so the program is never unguarded.
    guard: Child,
}

impl Group {
    pub fn spawn(command: &mut Command) -> io::Result<Self> {
        let mut guard = Command::new("/bin/sh")
            .args(["-c", GUARD])
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .process_group(0)
            .spawn()
            .map_err(|why| io::Error::other(format!("/bin/sh: {why}")))?;
        let spawned = command.process_group(pid(&guard).as_raw()).spawn();
        // Waiting closes the guard's input.
        let child = spawned.inspect_err(|_| _ = guard.wait())?;
        let mut group = Self { child, guard };
        if let Some(input) = &mut group.guard.stdin {
            writeln!(input, "{}", group.child.id())?;
        }
        Ok(group)
    }

    /// Freezes or releases the program. Returns whether this platform can.
    pub fn set_paused(&self, is_paused: bool) -> bool {
        self.signal(if is_paused {
            Signal::SIGSTOP
        } else {
            Signal::SIGCONT
        });
        let _ = kill(pid(&self.guard), Signal::SIGCONT);
        true
    }

    fn signal(&self, signal: Signal) {
        // Some wrappers, such as `timeout`, move to a group of their own.
        for leader in family(pid(&self.child))
            .into_iter()
            .chain([pid(&self.guard)])
        {
            let _ = killpg(leader, signal);
        }
    }
}

/// A process and, where `/proc` lists them, its descendants.
fn family(root: Pid) -> Vec<Pid> {
    let with_parent = |entry: fs::DirEntry| {
        let process = entry.file_name().to_str()?.parse().ok()?;
        let stat = fs::read_to_string(entry.path().join("stat")).ok()?;
        let parent = stat.rsplit_once(") ")?.1.split(' ').nth(1)?.parse().ok()?;
        Some((Pid::from_raw(process), Pid::from_raw(parent)))
    };
    let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
    let mut others: Vec<_> = entries.filter_map(with_parent).collect();
    let mut family = vec![root];
    while let Some(child) = others
        .iter()
        .position(|(_, parent)| family.contains(parent))
    {
        family.push(others.swap_remove(child).0);
    }
    family
}

impl Drop for Group {
    fn drop(&mut self) {
        self.signal(Signal::SIGKILL);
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

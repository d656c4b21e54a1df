//! Finding every process that a node has started.
//!
//! A child can leave its process group, and a daemon also detaches from its parent. Each node
//! therefore has a unique mark in its environment, which its descendants inherit.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::process::{self, ExitCode};
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::UNIX_EPOCH;

use nix::sys::signal::{Signal, kill, killpg};
use nix::unistd::{Pid, getpgid};
use sysinfo::{ProcessRefreshKind, ProcessesToUpdate, System, UpdateKind};

pub const SUBCOMMAND: &str = "end-node";
pub const VARIABLE: &str = "FAULTLINE_NODE_MARK";
/// The most searches for new descendants. A process that we lack permission to stop could go on
/// starting others for ever.
const SEARCHES_MAX: usize = 20;

/// A node's processes, without their guard.
#[derive(clap::Args)]
pub struct Family {
    /// The value that they have in their environment.
    mark: String,
    /// The leader of their process group.
    guard: i32,
}

/// A mark that no other node on this machine has.
pub fn fresh_mark() -> String {
    static COUNT: AtomicU64 = AtomicU64::new(0);
    let now = UNIX_EPOCH.elapsed().unwrap_or_default().as_nanos();
    let count = COUNT.fetch_add(1, Ordering::Relaxed);
    format!("{}-{now}-{count}", process::id())
}

/// The subcommand that a node's guard process runs once Faultline has been killed. It kills a
/// family only when called by that family's own guard.
pub fn command(family: &Family) -> ExitCode {
    if Pid::parent() != family.guard() {
        return ExitCode::FAILURE;
    }
    family.kill();
    ExitCode::SUCCESS
}

impl Family {
    pub const fn new(mark: String, guard: Pid) -> Self {
        Self {
            mark,
            guard: guard.as_raw(),
        }
    }

    const fn guard(&self) -> Pid {
        Pid::from_raw(self.guard)
    }

    /// Suspends every process in the family, including any that start meanwhile, and returns their
    /// IDs.
    pub fn freeze(&self) -> BTreeSet<Pid> {
        let mut frozen = BTreeSet::new();
        for _ in 0..SEARCHES_MAX {
            let found = &self.members() - &frozen;
            if found.is_empty() {
                break;
            }
            signal(&found, Signal::SIGSTOP);
            frozen.extend(found);
        }
        frozen
    }

    pub fn resume(&self) {
        // Resume the process group first, because searching for the other members takes a few
        // milliseconds.
        let _ = killpg(self.guard(), Signal::SIGCONT);
        signal(&self.members(), Signal::SIGCONT);
    }

    pub fn kill(&self) {
        signal(&self.freeze(), Signal::SIGKILL);
    }

    /// The processes in the group or with the mark, and their descendants.
    fn members(&self) -> BTreeSet<Pid> {
        let details = ProcessRefreshKind::nothing()
            .without_tasks()
            .with_environ(UpdateKind::Always);
        // This fails only on a platform whose processes cannot be listed.
        let Ok(mut system) = System::new() else {
            return BTreeSet::new();
        };
        system.refresh_processes_specifics(ProcessesToUpdate::All, false, details);
        let mark = OsString::from(format!("{VARIABLE}={}", self.mark));
        let mut members = BTreeSet::new();
        let mut others = Vec::new();
        for process in system.processes().values() {
            let id = pid(process.pid());
            if process.environ().contains(&mark) || getpgid(Some(id)) == Ok(self.guard()) {
                members.insert(id);
            } else if let Some(parent) = process.parent() {
                others.push((id, pid(parent)));
            }
        }
        while let Some(child) = others
            .iter()
            .position(|(_, parent)| members.contains(parent))
        {
            members.insert(others.swap_remove(child).0);
        }
        members.remove(&self.guard());
        members.remove(&Pid::this());
        members
    }
}

fn pid(id: sysinfo::Pid) -> Pid {
    Pid::from_raw(id.as_u32().cast_signed())
}

fn signal(processes: &BTreeSet<Pid>, signal: Signal) {
    for process in processes {
        let _ = kill(*process, signal);
    }
}

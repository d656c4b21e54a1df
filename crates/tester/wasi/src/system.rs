//! The operating system that a node sees: WASI preview 1, with nothing real behind it.
//!
//! The functions' parameters, and the layouts of their records, are those of
//! `wasi_snapshot_preview1.witx`.

mod abi;
mod clock;
mod files;
mod poll;
mod streams;

use std::collections::VecDeque;

use faultline_nodes::Mistake;
use faultline_sim::{Stream, Time};

use crate::limits::{self, Limiter};
use abi::Errno;
pub use abi::{Args, Memory};
pub use clock::Clock;
pub use files::Files;
use poll::Polling;
pub use poll::Wait;

/// Everything about a process that is outside its memory.
pub struct System {
    pub name: String,
    pub clock: Clock,
    pub files: Files,
    pub limiter: Limiter,
    pub stdin: VecDeque<u8>,
    pub unread_since: Time,
    pub is_stdin_closed: bool,
    /// Whether the program has ever made a blocking read of stdin, during which no timer can wake
    /// it.
    pub has_blocked: bool,
    pub stdout: Vec<u8>,
    pub stderr: Vec<u8>,
    pub output_left: usize,
    args: Vec<String>,
    random: Stream,
    polling: Polling,
}

/// Why a call does not return to the program.
#[derive(Clone, Copy, Debug)]
pub enum Stop {
    Wait(Wait),
    Exit(u32),
    /// Describes the mistake, given the node's name.
    Mistake(fn(&str) -> Mistake),
}

/// Why a call does not succeed.
pub enum Failure {
    Errno(Errno),
    Stop(Stop),
}

impl From<Errno> for Failure {
    fn from(errno: Errno) -> Self {
        Self::Errno(errno)
    }
}

impl From<Stop> for Failure {
    fn from(stop: Stop) -> Self {
        Self::Stop(stop)
    }
}

type Reply = Result<(), Failure>;
pub type Function = fn(&mut System, &mut Memory, Args) -> Reply;

pub fn function(name: &str) -> Function {
    match name {
        "args_get" => args_get,
        "args_sizes_get" => |system, memory, args| write_sizes(&system.args, memory, args),
        "clock_res_get" => clock::res_get,
        "clock_time_get" => clock::time_get,
        "environ_sizes_get" => |_, memory, args| write_sizes(&[], memory, args),
        "fd_close" => files::close,
        "fd_fdstat_get" => files::fdstat_get,
        "fd_fdstat_set_flags" => files::fdstat_set_flags,
        "fd_filestat_get" => files::filestat_get,
        "fd_pread" | "fd_pwrite" => files::refuse_storage,
        "fd_prestat_dir_name" => files::prestat_dir_name,
        "fd_prestat_get" => files::prestat_get,
        "fd_read" => streams::read,
        "fd_seek" => files::seek,
        "fd_write" => streams::write,
        "path_filestat_get" => files::path_filestat_get,
        "path_open" => files::path_open,
        "path_rename" => files::path_rename,
        "path_unlink_file" => files::path_unlink_file,
        "poll_oneoff" => poll::oneoff,
        "proc_exit" => |_, _, args| Err(Stop::Exit(args.get::<1>()[0]).into()),
        "random_get" => random_get,
        "sched_yield" => poll::sched_yield,
        // The environment is empty, and files have no contents or folders to look after.
        "environ_get"
        | "fd_datasync"
        | "fd_filestat_set_size"
        | "fd_sync"
        | "path_create_directory" => |_, _, _| Ok(()),
        _ => |_, _, _| Err(Errno::NoSys.into()),
    }
}

impl System {
    pub fn new(name: &str, args: &[String], clock: Clock, random: Stream, files: Files) -> Self {
        Self {
            name: name.into(),
            clock,
            files,
            limiter: Limiter::default(),
            stdin: VecDeque::new(),
            unread_since: Time::ZERO,
            is_stdin_closed: false,
            has_blocked: false,
            stdout: Vec::new(),
            stderr: Vec::new(),
            output_left: limits::OUTPUT_BYTES_MAX,
            args: args.into(),
            random,
            polling: Polling::default(),
        }
    }

    /// Whether reading stdin would return at once.
    pub fn is_readable(&self) -> bool {
        !self.stdin.is_empty() || self.is_stdin_closed
    }

    /// Makes a call, and returns its error number, which is 0 for success.
    pub fn call(
        &mut self,
        function: Function,
        memory: &mut Memory,
        args: Args,
    ) -> Result<i32, Stop> {
        let errno = match function(self, memory, args) {
            Ok(()) => 0,
            Err(Failure::Errno(errno)) => errno as i32,
            Err(Failure::Stop(stop)) => {
                self.polling.waiting_since.get_or_insert(self.clock.now());
                return Err(stop);
            }
        };
        self.polling.waiting_since = None;
        Ok(errno)
    }
}

fn write_sizes(strings: &[String], memory: &mut Memory, args: Args) -> Reply {
    let [count_at, bytes_at] = args.get();
    let bytes: usize = strings.iter().map(|string| string.len() + 1).sum();
    memory.write_u32(count_at, strings.len() as u32)?;
    memory.write_u32(bytes_at, bytes as u32)
}

fn args_get(system: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [mut pointer_at, mut text_at] = args.get();
    for arg in &system.args {
        memory.write_u32(pointer_at, text_at)?;
        memory.write(text_at, format!("{arg}\0").as_bytes())?;
        pointer_at += 4;
        text_at += arg.len() as u32 + 1;
    }
    Ok(())
}

fn random_get(system: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [at, length] = args.get();
    for chunk in memory.slice(at, length)?.chunks_mut(8) {
        let bytes = system.random.range(0, u64::MAX).to_le_bytes();
        chunk.copy_from_slice(&bytes[..chunk.len()]);
    }
    Ok(())
}

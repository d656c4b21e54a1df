//! File descriptors, and an empty root folder in which every new file leads to the node's log.
//!
//! Many programs open a log file and give up if they cannot. One that reads a file back is stopped,
//! since losing its data would blame it for a bug that it does not have.

use std::collections::BTreeSet;

use super::{Args, Errno, Memory, Reply, Stop, System};
use crate::mistakes;

const FILES_MAX: usize = 1024;
const PATH_BYTES_MAX: u32 = 1024;
const ROOT_NAME: &[u8] = b"/";

const FLAG_NONBLOCK: u8 = 4;
const OPEN_CREATE: u32 = 1;
const RIGHT_WRITE: u32 = 1 << 6;

#[derive(Clone, Copy, PartialEq)]
pub enum Kind {
    Stdin,
    Stdout,
    Stderr,
    Root,
    Log,
}

impl Kind {
    const fn file_type(self) -> u8 {
        match self {
            // Report the type "unknown", because WASI has no type for pipes and a character device
            // would be taken for a terminal.
            Self::Stdin | Self::Stdout | Self::Stderr => 0,
            Self::Root => 3,
            Self::Log => 4,
        }
    }

    const fn filestat(self) -> [u8; 64] {
        let mut record = [0; 64];
        record[16] = self.file_type();
        record
    }
}

#[derive(Clone, Copy)]
pub struct File {
    pub kind: Kind,
    flags: u8,
}

impl File {
    pub const fn is_blocking(self) -> bool {
        self.flags & FLAG_NONBLOCK == 0
    }
}

#[derive(Clone)]
pub struct Files {
    /// The open files, indexed by descriptor.
    open: Vec<Option<File>>,
    created: BTreeSet<Vec<u8>>,
}

impl Default for Files {
    fn default() -> Self {
        let kinds = [Kind::Stdin, Kind::Stdout, Kind::Stderr, Kind::Root];
        Self {
            open: kinds.map(|kind| Some(File { kind, flags: 0 })).into(),
            created: BTreeSet::new(),
        }
    }
}

impl Files {
    pub fn after_restart(self) -> Self {
        Self {
            created: self.created,
            ..Self::default()
        }
    }

    pub fn get(&mut self, fd: u32) -> Result<&mut File, Errno> {
        self.open
            .get_mut(fd as usize)
            .and_then(Option::as_mut)
            .ok_or(Errno::BadF)
    }

    fn check_root(&mut self, fd: u32) -> Result<(), Errno> {
        (self.get(fd)?.kind == Kind::Root)
            .then_some(())
            .ok_or(Errno::BadF)
    }

    fn find(&self, path: &[u8]) -> Option<Kind> {
        match path {
            b"." => Some(Kind::Root),
            b"dev/stdin" => Some(Kind::Stdin),
            b"dev/stdout" => Some(Kind::Stdout),
            b"dev/stderr" => Some(Kind::Stderr),
            _ => self.created.contains(path).then_some(Kind::Log),
        }
    }

    fn add(&mut self, file: File) -> Result<u32, Errno> {
        if self.open.len() < FILES_MAX {
            self.open.push(None);
        }
        let fd = self
            .open
            .iter()
            .position(Option::is_none)
            .ok_or(Errno::MFile)?;
        self.open[fd] = Some(file);
        Ok(fd as u32)
    }
}

pub fn path_open(System { files, .. }: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [
        folder,
        _lookup,
        path_at,
        length,
        open_flags,
        rights,
        _inherited,
        flags,
        result_at,
    ] = args.get();
    files.check_root(folder)?;
    if length > PATH_BYTES_MAX {
        return Err(Errno::NameTooLong.into());
    }
    let path = memory.slice(path_at, length)?;
    let kind = match files.find(path) {
        Some(Kind::Log) if rights & RIGHT_WRITE == 0 => {
            return Err(Stop::Mistake(mistakes::stored_data).into());
        }
        Some(kind) => kind,
        None if open_flags & OPEN_CREATE == 0 => return Err(Errno::NoEnt.into()),
        None if files.created.len() == FILES_MAX => return Err(Errno::MFile.into()),
        None => {
            files.created.insert(path.to_vec());
            Kind::Log
        }
    };
    let flags = flags as u8;
    memory.write_u32(result_at, files.add(File { kind, flags })?)
}

pub fn path_filestat_get(system: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [folder, _lookup, path_at, length, result_at] = args.get();
    system.files.check_root(folder)?;
    let kind = system.files.find(memory.slice(path_at, length)?);
    memory.write(result_at, &kind.ok_or(Errno::NoEnt)?.filestat())
}

/// Renames a file, so that programs can rotate their logs. A program that saves data this way is
/// detected when it reads the file back.
pub fn path_rename(System { files, .. }: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [
        old_folder,
        old_at,
        old_length,
        new_folder,
        new_at,
        new_length,
    ] = args.get();
    files.check_root(old_folder)?;
    files.check_root(new_folder)?;
    if new_length > PATH_BYTES_MAX {
        return Err(Errno::NameTooLong.into());
    }
    let new = memory.slice(new_at, new_length)?.to_vec();
    if !files.created.remove(&*memory.slice(old_at, old_length)?) {
        return Err(Errno::NoEnt.into());
    }
    files.created.insert(new);
    Ok(())
}

/// Removes a file. This succeeds for any path, since Go also removes folders this way, and folders
/// are not tracked.
pub fn path_unlink_file(system: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [folder, path_at, length] = args.get();
    system.files.check_root(folder)?;
    system
        .files
        .created
        .remove(&*memory.slice(path_at, length)?);
    Ok(())
}

pub fn refuse_storage(_: &mut System, _: &mut Memory, _: Args) -> Reply {
    Err(Stop::Mistake(mistakes::stored_data).into())
}

pub fn close(system: &mut System, _: &mut Memory, args: Args) -> Reply {
    let [fd] = args.get();
    system.files.get(fd)?;
    system.files.open[fd as usize] = None;
    Ok(())
}

pub fn seek(system: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [fd, _offset, _whence, result_at] = args.get();
    match system.files.get(fd)?.kind {
        Kind::Log => memory.write(result_at, &0_u64.to_le_bytes()),
        _ => Err(Errno::SPipe.into()),
    }
}

pub fn fdstat_get(system: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [fd, result_at] = args.get();
    let file = system.files.get(fd)?;
    let head = [file.kind.file_type(), 0, file.flags, 0, 0, 0, 0, 0];
    let all_rights = [0xff; 8];
    memory.write(result_at, [head, all_rights, all_rights].as_flattened())
}

pub fn fdstat_set_flags(system: &mut System, _: &mut Memory, args: Args) -> Reply {
    let [fd, flags] = args.get();
    system.files.get(fd)?.flags = flags as u8;
    Ok(())
}

pub fn filestat_get(system: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [fd, result_at] = args.get();
    memory.write(result_at, &system.files.get(fd)?.kind.filestat())
}

pub fn prestat_get(system: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [fd, result_at] = args.get();
    system.files.check_root(fd)?;
    let folder_tag = 0;
    let length = ROOT_NAME.len() as u32;
    memory.write(
        result_at,
        [folder_tag, length].map(u32::to_le_bytes).as_flattened(),
    )
}

pub fn prestat_dir_name(system: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [fd, name_at, length] = args.get();
    system.files.check_root(fd)?;
    if (length as usize) < ROOT_NAME.len() {
        return Err(Errno::NameTooLong.into());
    }
    memory.write(name_at, ROOT_NAME)
}

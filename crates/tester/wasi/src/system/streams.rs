//! Reading stdin, and writing to stdout and the log.

use super::abi::u32_at;
use super::files::Kind;
use super::{Args, Errno, Memory, Reply, Stop, System, Wait};
use crate::mistakes;

pub fn read(system: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [fd, buffers_at, count, result_at] = args.get();
    let file = *system.files.get(fd)?;
    match file.kind {
        Kind::Stdin => {}
        Kind::Log => return Err(Stop::Mistake(mistakes::stored_data).into()),
        _ => return Err(Errno::BadF.into()),
    }
    if !system.is_readable() {
        if file.is_blocking() {
            system.has_blocked = true;
            return Err(Stop::Wait(Wait::INPUT).into());
        }
        system.polling.found_nothing(system.clock.now())?;
        return Err(Errno::Again.into());
    }
    system.polling.made_progress();
    let mut total = 0;
    for buffer in memory.records::<8>(buffers_at, count)? {
        let length = system.stdin.len().min(u32_at(&buffer, 4) as usize);
        memory.write(
            u32_at(&buffer, 0),
            &system.stdin.make_contiguous()[..length],
        )?;
        system.stdin.drain(..length);
        total += length as u32;
    }
    memory.write_u32(result_at, total)
}

pub fn write(system: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [fd, buffers_at, count, result_at] = args.get();
    let output = match system.files.get(fd)?.kind {
        Kind::Stdout => &mut system.stdout,
        Kind::Stderr | Kind::Log => &mut system.stderr,
        Kind::Stdin | Kind::Root => return Err(Errno::BadF.into()),
    };
    let mut total = 0;
    for buffer in memory.records::<8>(buffers_at, count)? {
        let bytes = memory.slice(u32_at(&buffer, 0), u32_at(&buffer, 4))?;
        let length = bytes.len().min(system.output_left);
        output.extend_from_slice(&bytes[..length]);
        system.output_left -= length;
        if length < bytes.len() {
            return Err(Stop::Mistake(mistakes::flood).into());
        }
        total += length as u32;
    }
    memory.write_u32(result_at, total)
}

//! The program's own stack frames, without those of the library.

use faultline_runtime::protocol::FILE as PROTOCOL_FILE;
use ruff_source_file::SourceLocation;
use rustpython_vm::builtins::{PyBaseExceptionRef, PyCode};
use rustpython_vm::frame::FrameRef;
use rustpython_vm::{Py, VirtualMachine};

use crate::text::PROGRAM_FILE;
use crate::trace::hooks;

/// The function name in the frame of a program's top level.
pub const TOP_LEVEL: &str = "<module>";

/// A function, and the source range that it was evaluating.
#[derive(Clone, Debug)]
pub struct Frame {
    pub function: String,
    pub start: SourceLocation,
    pub end: SourceLocation,
}

/// Where an instruction begins and ends in the source.
pub fn location(code: &Py<PyCode>, instruction: usize) -> Option<(SourceLocation, SourceLocation)> {
    let so_far = code.locations.get(..=instruction)?;
    // Many instructions inherit the range of the one before. When tracing, skip back over probes,
    // whose ranges are empty, to find the range that the instruction would have without them.
    let non_probe = so_far
        .iter()
        .rfind(|(start, end)| start != end || !hooks::is_tracing());
    non_probe.or(so_far.last()).copied()
}

fn frame(code: &Py<PyCode>, instruction: usize) -> Option<Frame> {
    if code.source_path.as_str() != PROGRAM_FILE {
        return None;
    }
    let (start, end) = location(code, instruction)?;
    Some(Frame {
        function: code.obj_name.to_string(),
        start,
        end,
    })
}

/// The frames that are running, outermost first.
#[expect(unsafe_code, reason = "the VM lists its frames as raw pointers")]
pub fn current(vm: &VirtualMachine) -> Vec<Frame> {
    // The allocator's backstop may call this while the list is being changed.
    let Ok(frames) = vm.frames.try_borrow() else {
        return Vec::new();
    };
    let frames = frames.iter().filter_map(|pointer| {
        // SAFETY: the VM keeps a frame alive for as long as it is in this list.
        let running = unsafe { pointer.as_ref() };
        frame(&running.code, running.lasti().saturating_sub(1) as usize)
    });
    frames.collect()
}

/// The line of the innermost running frame, from 1; 0 if there is none.
pub fn line(vm: &VirtualMachine) -> u32 {
    current(vm)
        .last()
        .map_or(0, |frame| frame.start.line.get() as u32)
}

/// The frames that an exception has passed through, outermost first.
pub fn of_exception(exception: &PyBaseExceptionRef) -> Vec<Frame> {
    let entries =
        std::iter::successors(exception.__traceback__(), |entry| entry.next.lock().clone());
    // A traceback counts bytes, two for each instruction.
    let frames = entries.filter_map(|entry| frame(&entry.frame.code, entry.lasti as usize / 2));
    frames.collect()
}

/// The program's innermost frame in an exception's traceback, with its variables.
pub fn innermost(exception: &PyBaseExceptionRef) -> Option<FrameRef> {
    let entries =
        std::iter::successors(exception.__traceback__(), |entry| entry.next.lock().clone());
    let user_entries =
        entries.filter(|entry| entry.frame.code.source_path.as_str() == PROGRAM_FILE);
    user_entries.last().map(|entry| entry.frame.clone())
}

/// The line of the lesson's protocol that raised an exception, unless the program's own code did.
pub fn protocol_line(exception: &PyBaseExceptionRef) -> Option<usize> {
    let entries =
        std::iter::successors(exception.__traceback__(), |entry| entry.next.lock().clone());
    let files = [PROGRAM_FILE, PROTOCOL_FILE];
    let user_entries =
        entries.filter(|entry| files.contains(&entry.frame.code.source_path.as_str()));
    let innermost = user_entries.last()?;
    let code = &innermost.frame.code;
    let (start, _) = location(code, innermost.lasti as usize / 2)?;
    (code.source_path.as_str() == PROTOCOL_FILE).then(|| start.line.get())
}

//! Reads the source lines and the variables of the VM's stack frames.

use faultline_runtime::protocol::FILE as PROTOCOL_FILE;
use rustpython_vm::bytecode::CodeFlags;
use rustpython_vm::frame::{Frame, FrameRef};
use rustpython_vm::{PyObjectRef, VirtualMachine};

use super::probe::Probes;
use super::{File, Place, Text, objects, repr};
use crate::stack;
use crate::text::PROGRAM_FILE;

/// The byte limits on the text of one argument, which is often a whole message, and of all of them.
const ARGUMENT_BYTES: usize = 300;
const ARGUMENTS_BYTES: usize = 600;

pub fn depth(vm: &VirtualMachine) -> usize {
    vm.frames.borrow().len()
}

/// The running frames from a depth on, outermost first.
#[expect(unsafe_code, reason = "the VM lists its frames as raw pointers")]
pub fn running(from: usize, vm: &VirtualMachine) -> impl DoubleEndedIterator<Item = FrameRef> {
    (from..depth(vm)).map(|index| {
        let frames = vm.frames.borrow();
        // SAFETY: the VM keeps a frame alive for as long as it is in this list.
        unsafe { frames[index].as_ref() }.to_owned()
    })
}

pub fn name(frame: &Frame) -> &str {
    frame.code.obj_name.as_str()
}

/// The line of one of a frame's instructions; none in the library.
pub fn line(frame: &Frame, instruction: u32) -> Option<Place> {
    let file = match frame.code.source_path.as_str() {
        PROGRAM_FILE => File::Program,
        PROTOCOL_FILE => File::Protocol,
        _ => return None,
    };
    let (start, _) = stack::location(&frame.code, instruction as usize)?;
    Some(Place {
        file,
        line: start.line.get() as u32,
    })
}

/// The first line of the statement or the lambda that a frame is running.
pub fn statement(frame: &Frame, probes: &Probes) -> Option<Place> {
    let place = line(frame, frame.lasti().saturating_sub(1))?;
    Some(match frame.code.first_line_number {
        Some(first) if name(frame) == "<lambda>" => Place {
            line: first.get() as u32,
            ..place
        },
        _ => probes.statement_at(place),
    })
}

/// Whether the library called the innermost function in order to draw a node.
pub fn is_drawing(vm: &VirtualMachine) -> bool {
    running(depth(vm).saturating_sub(2), vm)
        .next()
        .is_some_and(|caller| {
            name(&caller) == "shown" && caller.code.source_path.as_str() == "<library _protocol>"
        })
}

/// A frame's bound variables, some of which are cells. This avoids `Frame::locals`, which would
/// keep their values alive.
#[expect(
    unsafe_code,
    reason = "the VM has no other way to read variables without side effects"
)]
pub fn slots(frame: &Frame) -> impl Iterator<Item = (&str, PyObjectRef)> {
    let code = &frame.code;
    let cells = code
        .cellvars
        .iter()
        .filter(|name| !code.varnames.contains(name));
    let names = code.varnames.iter().chain(cells).chain(&code.freevars[..]);
    names.enumerate().filter_map(|(index, name)| {
        // SAFETY: the frame has ended or is waiting for this thread, as it is during `locals()`.
        let value = unsafe { frame.fastlocals() }.get(index)?.clone()?;
        // Strip the `.suffix` of a comprehension's variable. The compiler's own variables consist
        // of only a suffix, and are skipped.
        let name = name.as_str().split('.').next()?;
        (!name.is_empty() && !name.starts_with("__")).then_some((name, value))
    })
}

pub fn locals<'a>(
    frame: &'a Frame,
    vm: &VirtualMachine,
) -> impl Iterator<Item = (&'a str, PyObjectRef)> {
    slots(frame).filter_map(|(name, value)| Some((name, objects::cell_contents(&value, vm)?)))
}

/// The arguments of a function that has just begun.
pub fn arguments(frame: &Frame, vm: &VirtualMachine) -> Text {
    let code = &frame.code;
    let starred = code.flags & (CodeFlags::VARARGS | CodeFlags::VARKEYWORDS);
    let count = code.arg_count + code.kwonlyarg_count + starred.bits().count_ones();
    listed(frame, count as usize, vm)
}

/// The first `count` variables, without the node itself: `key="a", now=1.5`.
pub fn listed(frame: &Frame, count: usize, vm: &VirtualMachine) -> Text {
    let mut out = String::with_capacity(ARGUMENT_BYTES);
    for (name, value) in locals(frame, vm).take(count) {
        if name == "self" || objects::is_node(&value) {
            continue;
        }
        if !out.is_empty() {
            out.push_str(", ");
        }
        if out.len() > ARGUMENTS_BYTES {
            out.push('…');
            break;
        }
        out.extend([name, "="]);
        repr::write(&mut out, &value, ARGUMENT_BYTES, vm);
    }
    out.into()
}

pub fn is_coroutine(frame: &Frame) -> bool {
    frame.code.flags.contains(CodeFlags::COROUTINE)
}

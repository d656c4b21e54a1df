//! The last defence against a single operation that the meter (the counter of steps and memory)
//! cannot interrupt, such as a regular expression that backtracks for hours or `bytes(9999999999)`.
//!
//! Nothing can unwind out of such an operation, so the host must end the process or the worker. It
//! registers a handler for memory, and watches [`heartbeat`] from another thread for time.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};

use crate::{memory, meter, stack};

/// Reports a program's line and a message, and ends the process.
pub type Handler = fn(line: u32, message: &str) -> !;

static MEMORY_HANDLER: OnceLock<Handler> = OnceLock::new();
static PANIC_HANDLER: OnceLock<Handler> = OnceLock::new();
// One thread runs Python at a time (`vm::with`), so these have a single writer.
static IS_RUNNING: AtomicBool = AtomicBool::new(false);
static BEATS: AtomicU32 = AtomicU32::new(0);

/// Sets what happens when one operation allocates several times the memory limit. It needs the
/// [`Counting`](memory::Counting) allocator.
pub fn on_memory_exhausted(handler: Handler) {
    // Only the first handler to be set is kept.
    let _ = MEMORY_HANDLER.set(handler);
}

/// Sets what happens when the engine panics, for a host whose panics cannot unwind. The line is 0 if
/// it is unknown. Other hosts get an error whose cause is
/// [`Engine`](faultline_run::ErrorCause::Engine).
pub fn on_panic(handler: Handler) {
    // Only the first handler to be set is kept.
    let _ = PANIC_HANDLER.set(handler);
}

pub(crate) fn panicked(line: u32, message: &str) {
    if let Some(handler) = PANIC_HANDLER.get() {
        handler(line, message);
    }
}

/// A number that keeps changing while a program makes progress; `None` if no program is running.
pub fn heartbeat() -> Option<u32> {
    IS_RUNNING
        .load(Ordering::Relaxed)
        .then(|| BEATS.load(Ordering::Relaxed))
}

pub(crate) fn beat() {
    BEATS.store(
        BEATS.load(Ordering::Relaxed).wrapping_add(1),
        Ordering::Relaxed,
    );
}

/// Sets the memory ceiling while Python runs. `None` means that no program is running.
pub(crate) fn watch(ceiling: Option<isize>) {
    beat();
    IS_RUNNING.store(ceiling.is_some(), Ordering::Relaxed);
    memory::set_ceiling(ceiling.unwrap_or(isize::MAX));
}

/// Reports that memory is exhausted. The allocator calls this after lifting its ceiling, so the
/// handler can allocate.
#[cold]
pub(crate) fn memory_exhausted() {
    if let Some(handler) = MEMORY_HANDLER.get() {
        let line = rustpython_vm::vm::thread::with_current_vm(stack::line);
        handler(line.max(1), &meter::memory_message());
    }
}

//! Corrections to RustPython 0.5, where it does not give CPython's answer.
//!
//! Nothing else belongs here. After an upgrade, delete any correction without which
//! `tests/it/differential.rs` and `tests/it/corrections.rs` still pass. `build.rs` applies
//! `corrections/library.rs`.

mod arguments;
mod containers;
mod format;
mod memory_views;
mod numbers;
mod regexes;
mod sorting;
mod strings;
mod syntax;
mod unicode;

use rustpython_compiler::CodeObject;
use rustpython_vm::bytecode::{CO_FAST_CELL, CO_FAST_HIDDEN};
use rustpython_vm::{PyResult, VirtualMachine};

pub use syntax::correct as correct_syntax;
pub use syntax::nodes::At;

/// Corrects the built-in types and functions. The guards that charge built-ins for their work
/// (`vm/guards.rs`) are installed afterwards, so they wrap the corrected versions.
pub fn install(vm: &VirtualMachine) -> PyResult<()> {
    arguments::install(vm);
    containers::install(vm)?;
    format::install(vm);
    memory_views::install(vm);
    numbers::install(vm);
    regexes::install(vm)?;
    strings::install(vm);
    sorting::install(vm)
}

/// Hides a module's cell variables. A module with annotations has an empty cell with the same name
/// as the global that records them. Unless the cell is hidden, `locals()`, `dir()` and `eval()`
/// delete that global.
pub fn correct_module(code: &mut CodeObject) {
    let cells = code.localspluskinds.iter_mut();
    for kind in cells.filter(|kind| **kind & CO_FAST_CELL != 0) {
        *kind |= CO_FAST_HIDDEN;
    }
}

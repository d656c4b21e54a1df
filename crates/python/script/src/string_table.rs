//! Shares short strings among the events that a protocol's observer keeps.

use std::collections::HashMap;

use rustpython_vm::{PyObjectRef, VirtualMachine};

/// Names of nodes, fields and types are short, and a longer text is seldom repeated.
const BYTES_MAX: usize = 32;
/// Names appear early in a run, so a table that unique values have filled still has them.
const ENTRIES_MAX: usize = 4096;

/// One Python object for each short text. Unlike the interpreter's interned strings, these are
/// freed with their realm, and do not depend on the programs that ran before.
#[derive(Default)]
pub struct StringTable(HashMap<Box<str>, PyObjectRef>);

impl StringTable {
    /// The text as a Python string.
    pub fn get(&mut self, text: &str, vm: &VirtualMachine) -> PyObjectRef {
        if let Some(known) = self.0.get(text) {
            return known.clone();
        }
        let string = vm.new_pyobj(text);
        if text.len() <= BYTES_MAX && self.0.len() < ENTRIES_MAX {
            self.0.insert(text.into(), string.clone());
        }
        string
    }
}

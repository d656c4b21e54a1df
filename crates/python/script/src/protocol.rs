//! Loading the program of a [protocol](faultline_runtime::protocol).
//!
//! The learner's program is an edited copy of the lesson's `protocol.py`, or replaces some of its
//! classes. In a test suite, the program must not be able to replace the invariants, the metrics or
//! the *fixed* nodes (those that always run the lesson's class), so these come from the lesson's
//! file alone.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_runtime::code::{Datum, ProtocolRun};
use rustpython_compiler::CodeObject;
use rustpython_vm::builtins::PyDictRef;
use rustpython_vm::{PyResult, VirtualMachine};

use crate::data;
use crate::realm::Realm;
use crate::string_table::StringTable;
use crate::vm::import;

/// Why a program is run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Audience {
    /// For the stage, which also needs the node cards and the results to draw.
    Stage,
    /// For a search or another run that needs only the invariants and metrics, and draws nothing.
    Search,
    /// For a test suite's verdict.
    Suite,
}

/// The state that all copies of a protocol's program share.
pub struct Hosting {
    /// The lesson's `protocol.py`.
    pub bytecode: Rc<CodeObject>,
    pub audience: Audience,
    pub run: RefCell<ProtocolRun>,
}

impl Hosting {
    /// Whether a node runs only the lesson's `protocol.py` and ignores the learner's program. In a
    /// test suite this holds for the fixed nodes, and for the observer: the pseudo-node that
    /// evaluates the invariants and metrics.
    pub fn ignores_program(&self, node: Option<u32>) -> bool {
        let is_fixed = |id| id == ProtocolRun::OBSERVER || self.run.borrow().fixed.contains(&id);
        self.audience == Audience::Suite && node.is_some_and(is_fixed)
    }

    /// Leaves the run's settings where `_protocol.py` finds them.
    pub fn prepare(&self, realm: &Realm, vm: &VirtualMachine) -> PyResult<()> {
        let run = self.run.borrow();
        let entries = [
            ("params", Datum::Dict(run.params.clone())),
            ("classes", Datum::Dict(run.classes.clone())),
            ("is_watched", Datum::Bool(self.audience == Audience::Stage)),
        ];
        let entries = entries.map(|(name, value)| (Datum::Text(name.into()), value));
        let settings = data::value(&Datum::Dict(entries.into()), realm, vm)?;
        realm.builtins.set_item("_run", settings, vm)
    }

    /// Defines the functions that the system calls, once the program has been loaded.
    pub fn install(&self, node: Option<u32>, realm: &Realm, vm: &VirtualMachine) -> PyResult<()> {
        let program = if self.ignores_program(node) {
            vm.ctx.new_dict()
        } else {
            realm.globals.clone()
        };
        let is_observer = node == Some(ProtocolRun::OBSERVER);
        realm
            .strings
            .replace(is_observer.then(StringTable::default));
        let has_imported = realm.modules.contains_key(import::PROTOCOL, vm);
        let module = import::load("_protocol", realm, vm)?;
        let functions = vm.call_method(&module, "install", (program, is_observer, has_imported))?;
        for (name, function) in functions.try_into_value::<PyDictRef>(vm)? {
            realm.globals.set_item(&*name, function, vm)?;
        }
        Ok(())
    }
}

//! The Python objects that one incarnation of one node can reach.
//!
//! All nodes on a thread share an interpreter, because starting one takes as long as a whole run.
//! But each has its own built-ins and executes its own copy of every module that it imports, so
//! only immutable objects are shared, and a crash loses all state.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_runtime::code::{Datum, Entries, Function};
use faultline_sim::Stream;
use litemap::LiteMap;
use rustpython_vm::builtins::PyDictRef;
use rustpython_vm::{PyObjectRef, PyResult, VirtualMachine};

use crate::loaded::Shared;
use crate::string_table::StringTable;
use crate::trace::hooks;
use crate::vm::identity::Ids;
use crate::{meter, vm};

/// A dictionary that the system reads after every call; see [`Datum::Kept`].
pub struct Kept {
    pub dict: PyDictRef,
    /// Its entries after the last call.
    pub before: Entries,
    /// Whether that call changed it.
    pub has_changed: bool,
}

pub struct Realm {
    pub shared: Rc<Shared>,
    pub builtins: PyDictRef,
    /// The imported modules by name, as in `sys.modules`.
    pub modules: PyDictRef,
    /// The program's own module.
    pub globals: PyDictRef,
    pub random: RefCell<Stream>,
    pub ids: RefCell<Ids>,
    /// How long the program slept while it loaded, in nanoseconds. Its clock stays ahead by that.
    pub slept: Cell<u64>,
    /// The program's functions that have been passed to the system's built-ins as callbacks, each
    /// with the handle by which the built-ins refer to it.
    pub functions: RefCell<Vec<(Function, PyObjectRef)>>,
    /// The effects that built-ins have reported to the system during this call.
    pub effects: RefCell<Vec<Datum>>,
    pub kept: RefCell<LiteMap<&'static str, Kept>>,
    /// The memory that the tracer's probes take, which is not counted as the program's.
    pub probe_bytes: Cell<isize>,
    /// Only a protocol's observer has one, because it keeps every event.
    pub strings: RefCell<Option<StringTable>>,
}

thread_local! {
    static CURRENT: RefCell<Option<Rc<Realm>>> = const { RefCell::new(None) };
}

/// The realm whose code is running.
pub fn current(vm: &VirtualMachine) -> PyResult<Rc<Realm>> {
    let realm = CURRENT.with_borrow(Clone::clone);
    realm.ok_or_else(|| vm.new_runtime_error("no program is running"))
}

impl Realm {
    pub fn new(shared: Rc<Shared>, random: Stream, vm: &VirtualMachine) -> Rc<Self> {
        Rc::new(Self {
            shared,
            builtins: vm::builtins::fresh(vm),
            modules: vm.ctx.new_dict(),
            globals: vm.ctx.new_dict(),
            random: RefCell::new(random),
            ids: RefCell::default(),
            slept: Cell::new(0),
            functions: RefCell::default(),
            effects: RefCell::default(),
            kept: RefCell::default(),
            probe_bytes: Cell::new(0),
            strings: RefCell::default(),
        })
    }

    /// Makes this the current realm while `run` runs.
    pub fn enter<R>(self: &Rc<Self>, vm: &VirtualMachine, run: impl FnOnce() -> R) -> R {
        vm::sandbox::reset_shared_builtins(vm);
        let outer = CURRENT.replace(Some(self.clone()));
        let result = run();
        CURRENT.set(outer);
        result
    }

    /// Frees what the program holds. Modules and functions refer to each other, so dropping our
    /// references alone would leave everything to the cycle collector.
    pub fn clear(&self) {
        meter::muted(|| {
            hooks::clear(self);
            self.globals.clear();
            for module in self.modules.values_vec() {
                module.dict().inspect(|dict| dict.clear());
            }
            self.modules.clear();
            self.builtins.clear();
            self.kept.take().values().for_each(|kept| kept.dict.clear());
            drop((self.ids.take(), self.functions.take(), self.strings.take()));
        });
    }
}

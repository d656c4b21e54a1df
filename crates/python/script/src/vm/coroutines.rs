//! Reports a coroutine that is never awaited. CPython only warns of this mistake, but a warning
//! would go unseen while the node does nothing.

use rustpython_vm::builtins::PyCoroutine;
use rustpython_vm::{PyObject, PyResult, VirtualMachine};

use super::patch::wrap_slot;
use crate::error::Kind;
use crate::messages::NEVER_AWAITED;
use crate::meter::{self, Trip};

pub fn install(vm: &VirtualMachine) {
    // A loop over a coroutine lacks an await too, and must not run it as if it were a generator.
    vm.ctx.types.coroutine_type.slots.iter.store(None);
    wrap_slot!(
        vm.ctx.types.coroutine_type.slots.del,
        |original, object: &PyObject, vm: &VirtualMachine| -> PyResult<()> {
            if let Some(coroutine) = object.downcast_ref::<PyCoroutine>().map(|it| it.as_coro())
                && !coroutine.closed()
                && coroutine.frame().lasti() == 0
            {
                let name = coroutine.name().to_string();
                let message = format!("{name}{NEVER_AWAITED}");
                let trip = Trip {
                    unawaited: Some(name),
                    ..Trip::here(Kind::Runtime, message, vm)
                };
                // A finaliser cannot raise, but the next step will.
                meter::trip_with(trip, vm);
            }
            original(object, vm)
        }
    );
}

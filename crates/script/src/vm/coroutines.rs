//! Reports a coroutine that is never awaited. CPython only warns of this mistake, but a warning
//! would go unseen while the node does nothing.

use rustpython_vm::builtins::PyCoroutine;
use rustpython_vm::{PyObject, PyResult, VirtualMachine};

use super::patch::wrap_slot;
use crate::error::Kind;
use crate::meter;

pub fn install(vm: &VirtualMachine) {
    wrap_slot!(
        vm.ctx.types.coroutine_type.slots.del,
        |original, object: &PyObject, vm: &VirtualMachine| -> PyResult<()> {
            if let Some(coroutine) = object.downcast_ref::<PyCoroutine>().map(|it| it.as_coro())
                && !coroutine.closed()
                && coroutine.frame().lasti() == 0
            {
                let name = coroutine.name();
                let message = format!(
                    "{name}() is async but was never awaited: write await before the call, or pass \
                 the call to self.spawn()"
                );
                // A finaliser cannot raise, but the next step will.
                meter::trip(Kind::Runtime, message, vm);
            }
            original(object, vm)
        }
    );
}

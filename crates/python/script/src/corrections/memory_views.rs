//! Stops RustPython from panicking on empty slices of a `memoryview`.

use rustpython_vm::builtins::PySlice;
use rustpython_vm::protocol::PyMapping;
use rustpython_vm::{PyObject, PyObjectRef, PyPayload as _, PyResult, VirtualMachine};

use crate::vm::patch::{wrap_method, wrap_slot};

pub fn install(vm: &VirtualMachine) {
    let class = vm.ctx.types.memoryview_type;
    for name in ["__getitem__", "__setitem__"] {
        wrap_method(class, name, vm, |original, mut args, vm| {
            if let [view, index, ..] = &mut args.args[..] {
                *index = within_buffer(view, index, vm);
            }
            original.call(args, vm)
        });
    }
    let slots = &class.slots.as_mapping;
    wrap_slot!(slots.subscript, |original,
                                 view: PyMapping<'_>,
                                 index: &PyObject,
                                 vm: &VirtualMachine|
     -> PyResult {
        original(view, &within_buffer(view.obj, index, vm), vm)
    });
    wrap_slot!(slots.ass_subscript, |original,
                                     view: PyMapping<'_>,
                                     index: &PyObject,
                                     value: Option<PyObjectRef>,
                                     vm: &VirtualMachine|
     -> PyResult<()> {
        original(view, &within_buffer(view.obj, index, vm), value, vm)
    });
}

/// Replaces an empty slice by `[:0]`. With a step, or in a view that has one, RustPython may place
/// it outside the buffer, and then panics when it is read.
fn within_buffer(view: &PyObject, index: &PyObject, vm: &VirtualMachine) -> PyObjectRef {
    // RustPython reports any error in the view or the slice afterwards.
    let is_empty = |slice: &PySlice| {
        let length = view.length(vm).ok()?;
        let (_, _, selected) = slice.to_saturated(vm).ok()?.adjust_indices(length);
        Some(selected == 0)
    };
    if let Some(slice) = index.downcast_ref::<PySlice>()
        && is_empty(slice) == Some(true)
    {
        let empty = PySlice {
            start: None,
            stop: vm.ctx.new_int(0).into(),
            step: None,
        };
        return empty.into_pyobject(vm);
    }
    index.to_owned()
}

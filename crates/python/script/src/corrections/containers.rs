//! Corrects `deque`, and which types the patterns of a `match` statement accept.

use rustpython_vm::builtins::{PyInt, PyType, PyTypeRef};
use rustpython_vm::function::FuncArgs;
use rustpython_vm::types::PyTypeFlags;
use rustpython_vm::{AsObject as _, Py, PyObjectRef, PyResult, VirtualMachine};

use crate::vm::import::{native_class, native_names};
use crate::vm::patch::{add_flags, wrap_method, wrap_slot};

const COLLECTION: PyTypeFlags = PyTypeFlags::SEQUENCE.union(PyTypeFlags::MAPPING);

pub fn install(vm: &VirtualMachine) -> PyResult<()> {
    let deque = native_class("_collections", "deque", vm)?;
    correct_deque(deque, vm);
    add_flags(deque, PyTypeFlags::SEQUENCE);
    add_flags(vm.ctx.types.mappingproxy_type, PyTypeFlags::MAPPING);
    inherit_matching(vm);
    match_registered_classes(vm)
}

fn correct_deque(deque: &'static Py<PyType>, vm: &VirtualMachine) {
    // When a deque is full, RustPython drops an item and then adds the new one. If `maxlen` is 0
    // there is nothing to drop, so the deque would wrongly end up with one item.
    for name in ["append", "appendleft"] {
        let maxlen = vm.ctx.intern_str("maxlen");
        wrap_method(deque, name, vm, move |original, args, vm| {
            if let [items, _] = &args.args[..]
                && items.fast_isinstance(deque)
                && let Some(limit) = items.get_attr(maxlen, vm)?.downcast_ref::<PyInt>()
                && limit.as_bigint().bits() == 0
            {
                return Ok(vm.ctx.none());
            }
            original.call(args, vm)
        });
    }
    // For a subclass of `deque`, `+` and `*` must return an instance of the subclass. The operators
    // of a plain deque do not go through these methods.
    for name in ["__add__", "__mul__", "__rmul__"] {
        wrap_method(deque, name, vm, move |original, args, vm| {
            let class = args.args.first().map(|items| items.class().to_owned());
            let result = original.call(args, vm)?;
            let Some(class) = class.filter(|_| result.class().is(deque)) else {
                return Ok(result);
            };
            match result.get_attr("maxlen", vm)? {
                limit if vm.is_none(&limit) => class.as_object().call((result,), vm),
                limit => class.as_object().call((result, limit), vm),
            }
        });
    }
    wrap_method(deque, "remove", vm, |original, args, vm| {
        original.call(args, vm).map(|_removed| vm.ctx.none())
    });
    // In CPython, a loop over a deque raises an error if `extend` or `extendleft` adds something
    // meanwhile, but not if it adds nothing. To match that, call `rotate(0)` when there are items
    // to add: it moves nothing, but marks the deque as mutated.
    for name in ["extend", "extendleft"] {
        let rotate = deque.get_attr(vm.ctx.intern_str("rotate"));
        wrap_method(deque, name, vm, move |original, args, vm| {
            let ([items, more], Some(rotate)) = (&args.args[..], &rotate) else {
                return original.call(args, vm);
            };
            let more: Vec<PyObjectRef> = more.try_to_value(vm)?;
            if more.is_empty() {
                return Ok(vm.ctx.none());
            }
            rotate.call((items.clone(), 0), vm)?;
            original.call((items.clone(), vm.ctx.new_list(more)), vm)
        });
    }
}

/// Makes `case Name(text)` bind the whole subject if `Name` derives from `str`, `int` and so on.
fn inherit_matching(vm: &VirtualMachine) {
    wrap_slot!(vm.ctx.types.type_type.slots.new, |original,
                                                  metaclass: PyTypeRef,
                                                  args: FuncArgs,
                                                  vm: &VirtualMachine|
     -> PyResult {
        let is_definition = args.args.len() == 3;
        let created = original(metaclass, args, vm)?;
        if is_definition
            && let Some(class) = created.downcast_ref::<PyType>()
            && let Some(base) = &class.base
        {
            add_flags(class, base.slots.flags & PyTypeFlags::_MATCH_SELF);
        }
        Ok(created)
    });
}

/// Makes classes registered with `Sequence.register` or `Mapping.register` match sequence or
/// mapping patterns.
fn match_registered_classes(vm: &VirtualMachine) -> PyResult<()> {
    let names = native_names("_abc", vm)?;
    let original = names.get_item("_abc_register", vm)?;
    let register = move |kind: PyTypeRef, class: PyObjectRef, vm: &VirtualMachine| -> PyResult {
        let result = original.call((kind.clone(), class.clone()), vm)?;
        if let Some(class) = class.downcast_ref::<PyType>()
            && !(class.slots.flags).intersects(COLLECTION | PyTypeFlags::IMMUTABLETYPE)
        {
            add_flags(class, kind.slots.flags & COLLECTION);
        }
        Ok(result)
    };
    let register = vm.new_function("_abc_register", register);
    names.set_item("_abc_register", register.into(), vm)
}

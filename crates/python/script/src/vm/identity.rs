//! `id()`, `hash()` and default `repr()` without addresses or the platform's word size.

use std::cell::Cell;
use std::collections::HashMap;

use faultline_sim::Fingerprint;
use rustpython_vm::builtins::{PyBytes, PyFrozenSet, PyStr, PyStrRef, PyTuple, PyType, PyWeak};
use rustpython_vm::function::FuncArgs;
use rustpython_vm::types::PyTypeFlags;
use rustpython_vm::{AsObject as _, Py, PyObject, PyObjectRef, PyRef, PyResult, VirtualMachine};

use super::patch::{all_types, wrap_method};
use crate::{meter, realm};

thread_local! {
    /// Whether a call of our `hash()` is in progress, in which case any `__hash__` that runs is
    /// taken to have been called by it and not by a dict.
    static IS_HASHING: Cell<bool> = const { Cell::new(false) };
}

pub fn install(vm: &VirtualMachine) {
    let types = &vm.ctx.types;
    let address = |class: &Py<PyType>| class.slots.repr.load().map(|repr| repr as usize);
    let default = address(types.object_type);
    let with_address = [
        types.function_type,
        types.generator_type,
        types.coroutine_type,
        types.async_generator,
        types.cell_type,
        types.code_type,
        types.weakref_type,
        types.memoryview_type,
    ];
    for class in all_types(vm) {
        if address(&class) == default || with_address.iter().any(|known| known.is(&class)) {
            class.slots.repr.store(Some(repr));
        }
    }
    // Classes inherit the slot through the `__repr__` attribute, so replace that too.
    wrap_method(
        types.object_type,
        "__repr__",
        vm,
        |_, args: FuncArgs, vm| {
            let (object,): (PyObjectRef,) = args.bind(vm)?;
            Ok(repr(&object, vm)?.into())
        },
    );
}

fn repr(object: &PyObject, vm: &VirtualMachine) -> PyResult<PyStrRef> {
    let class = object.class();
    let text = if class.is(vm.ctx.types.function_type) {
        format!(
            "<function {}>",
            object.get_attr("__qualname__", vm)?.str(vm)?
        )
    } else {
        format!("<{} object>", class.name())
    };
    Ok(vm.ctx.new_str(text))
}

/// The ids of a realm's objects, which are numbered in the order in which they are asked for.
#[derive(Default)]
pub struct Ids {
    last: usize,
    by_address: HashMap<usize, (usize, Holder)>,
}

/// Tells whether an address still belongs to the same object.
enum Holder {
    Weak(PyRef<PyWeak>),
    /// For types without weak references; it keeps the address from being reused.
    Strong(PyObjectRef),
}

impl Holder {
    fn is_in_use(&self) -> bool {
        match self {
            Self::Weak(weak) => weak.upgrade().is_some(),
            Self::Strong(object) => object.strong_count() > 1,
        }
    }
}

pub fn id(object: PyObjectRef, vm: &VirtualMachine) -> PyResult<usize> {
    let realm = realm::current(vm)?;
    let ids = &mut *realm.ids.borrow_mut();
    let address = object.get_id();
    let known = &mut ids.by_address;
    if let Some((id, _)) = known.get(&address).filter(|(_, holder)| holder.is_in_use()) {
        return Ok(*id);
    }
    if known.len() == known.capacity() {
        meter::muted(|| known.retain(|_, (_, holder)| holder.is_in_use()));
        known.reserve(known.len());
    }
    let holder = if object
        .class()
        .slots
        .flags
        .has_feature(PyTypeFlags::HAS_WEAKREF)
    {
        Holder::Weak(
            vm.ctx
                .types
                .weakref_type
                .as_object()
                .call((object,), vm)?
                .try_into_value(vm)?,
        )
    } else {
        Holder::Strong(object)
    };
    ids.last += 1;
    known.insert(address, (ids.last, holder));
    Ok(ids.last)
}

pub fn hash(object: PyObjectRef, vm: &VirtualMachine) -> PyResult<i64> {
    // When a dict calls a user-defined `__hash__` that itself calls `hash()`, return RustPython's
    // native hash. The object may equal a string or tuple key, which the dict hashes natively, and
    // equal keys must hash alike. The native hash may depend on the platform, but it stays inside
    // the dict, whose order does not depend on it.
    let frame = vm.current_frame();
    if !IS_HASHING.get() && frame.is_some_and(|frame| frame.code.obj_name.as_str() == "__hash__") {
        return object.hash(vm);
    }
    let was_hashing = IS_HASHING.replace(true);
    let hash = stable_hash(&object, vm);
    IS_HASHING.set(was_hashing);
    hash
}

fn stable_hash(object: &PyObject, vm: &VirtualMachine) -> PyResult<i64> {
    meter::spend(1, vm)?;
    let class = object.class();
    let method = class.get_attr(vm.ctx.names.__hash__);
    let has_custom_hash = class.slots.flags.has_feature(PyTypeFlags::HEAPTYPE)
        && method.is_some_and(|method| {
            vm.is_none(&method) || method.class().is(vm.ctx.types.function_type)
        });
    let nested = |item: &PyObjectRef| vm.with_recursion("while hashing", || stable_hash(item, vm));
    let mut hash = Fingerprint::new();
    if has_custom_hash
        || object.fast_isinstance(vm.ctx.types.int_type)
        || object.fast_isinstance(vm.ctx.types.float_type)
    {
        return object.hash(vm);
    } else if let Some(text) = object.downcast_ref::<PyStr>() {
        hash.text(&text.to_string_lossy());
    } else if let Some(bytes) = object.downcast_ref::<PyBytes>() {
        hash.text(&bytes.as_bytes().escape_ascii().to_string());
    } else if let Some(tuple) = object.downcast_ref::<PyTuple>() {
        for item in tuple.as_slice() {
            hash.text(&nested(item)?.to_string());
        }
    } else if let Some(set) = object.downcast_ref::<PyFrozenSet>() {
        let mut total = 0_i64;
        for item in &set.elements() {
            total = total.wrapping_add(nested(item)?);
        }
        hash.text(&total.to_string());
    } else if !vm.is_none(object) {
        // Fails if the object is unhashable.
        object.hash(vm)?;
        let by_identity = class.slots.hash.load().map(|f| f as usize)
            == vm
                .ctx
                .types
                .object_type
                .slots
                .hash
                .load()
                .map(|f| f as usize);
        if by_identity {
            hash.text(&id(object.to_owned(), vm)?.to_string())
        } else {
            hash.text(&object.repr(vm)?.to_string_lossy())
        }
    }
    // A `__hash__` may return this value, and Python then hashes that integer again. Shift it into
    // the range in which an integer is its own hash, so that it stays the same.
    Ok(hash.value() as i64 >> 4)
}

//! Charges for copying, slicing and searching collections.
//!
//! An infinite loop often adds to a collection as it goes. If one pass over that were free, each
//! step would take longer than the last, and the step limit would be hours away.

use rustpython_vm::builtins::PySlice;
use rustpython_vm::function::{Either, FuncArgs, PyComparisonValue};
use rustpython_vm::protocol::{PyIterReturn, PyMapping, PySequence};
use rustpython_vm::types::{PyComparisonOp, PyTypeFlags};
use rustpython_vm::{AsObject as _, PyObject, PyObjectRef, PyResult, VirtualMachine};

use super::Size;
use crate::meter;
use crate::vm::import;
use crate::vm::patch::{wrap_method, wrap_slot};

/// Putting an item into a set or a dict takes several times as long as copying it.
const HASHED_PER_STEP: u64 = 4;
/// Making a set, however small, takes about as long as this many steps.
const STEPS_PER_SET: u64 = 2;

pub fn install(vm: &VirtualMachine) -> PyResult<()> {
    guard_iterators(vm)?;
    guard_constructors(vm);
    guard_slices(vm);
    guard_sets(vm);
    guard_dicts(vm);
    guard_deques(vm)
}

/// The length of a built-in collection, without calling the program's `__len__`. A range counts as
/// empty, because its iterator pays for each item.
fn length(value: &PyObject, vm: &VirtualMachine) -> u64 {
    let mut class = value.class();
    while class.slots.flags.has_feature(PyTypeFlags::HEAPTYPE)
        && let Some(base) = &class.base
    {
        class = base;
    }
    if class.is(vm.ctx.types.range_type) {
        return 0;
    }
    let slots = &class.slots;
    let length = match (
        slots.as_sequence.length.load(),
        slots.as_mapping.length.load(),
    ) {
        (Some(length), _) => length(value.sequence_unchecked(), vm),
        (_, Some(length)) => length(value.mapping_unchecked(), vm),
        _ => Ok(0),
    };
    length.unwrap_or(0) as u64
}

pub fn scan(value: &PyObject, vm: &VirtualMachine) -> PyResult<()> {
    Size::Items(length(value, vm)).scan(vm)
}

fn rehash(value: &PyObject, vm: &VirtualMachine) -> PyResult<()> {
    meter::spend(length(value, vm) / HASHED_PER_STEP, vm)
}

/// Calls a method that passes over its own collection once.
fn scanning(original: &PyObjectRef, args: FuncArgs, vm: &VirtualMachine) -> PyResult {
    args.args
        .iter()
        .take(1)
        .try_for_each(|receiver| scan(receiver, vm))?;
    original.call(args, vm)
}

/// Calls a method that hashes the items of its arguments.
fn merging(original: &PyObjectRef, args: FuncArgs, vm: &VirtualMachine) -> PyResult {
    args.args
        .iter()
        .skip(1)
        .try_for_each(|other| rehash(other, vm))?;
    original.call(args, vm)
}

/// Charges for each item that a collection's iterator gives. This covers every built-in that takes
/// an iterable, unless it has a fast path for the collection.
fn guard_iterators(vm: &VirtualMachine) -> PyResult<()> {
    macro_rules! guard {
        ($($class:expr),*) => {$(
            let class = $class;
            wrap_slot!(class.slots.iternext, |original, iterator: &PyObject, vm: &VirtualMachine| -> PyResult<PyIterReturn> {
                meter::spend_item(vm)?;
                original(iterator, vm)
            });
        )*};
    }
    let types = &vm.ctx.types;
    guard!(
        types.list_iterator_type,
        types.list_reverseiterator_type,
        types.tuple_iterator_type,
        types.str_iterator_type,
        types.bytes_iterator_type,
        types.set_iterator_type,
        types.dict_keyiterator_type,
        types.dict_valueiterator_type,
        types.dict_itemiterator_type,
        import::native_class("_collections", "_deque_iterator", vm)?
    );
    Ok(())
}

fn guard_constructors(vm: &VirtualMachine) {
    macro_rules! guard {
        ($class:expr, $steps:expr, $charge:ident) => {
            wrap_slot!($class.slots.vectorcall, |original,
                                                 class: &PyObject,
                                                 args: Vec<PyObjectRef>,
                                                 count: usize,
                                                 names: Option<&[PyObjectRef]>,
                                                 vm: &VirtualMachine|
             -> PyResult {
                if let Some(items) = args.first().filter(|_| count > 0) {
                    meter::spend($steps, vm)?;
                    $charge(items, vm)?;
                }
                original(class, args, count, names, vm)
            });
        };
    }
    let types = &vm.ctx.types;
    guard!(types.list_type, 0, scan);
    guard!(types.tuple_type, 0, scan);
    guard!(types.dict_type, 0, rehash);
    guard!(types.set_type, STEPS_PER_SET, rehash);
    guard!(types.frozenset_type, STEPS_PER_SET, rehash);
}

fn guard_slices(vm: &VirtualMachine) {
    macro_rules! guard {
        ($($class:expr),*) => {$(
            wrap_slot!($class.slots.as_mapping.subscript, |original, items: PyMapping<'_>, index: &PyObject, vm: &VirtualMachine| -> PyResult {
                let part = original(items, index, vm)?;
                if index.downcastable::<PySlice>() {
                    Size::of(&part).scan(vm)?;
                }
                Ok(part)
            });
        )*};
    }
    let types = &vm.ctx.types;
    guard!(
        types.list_type,
        types.tuple_type,
        types.str_type,
        types.bytes_type
    );
}

fn guard_sets(vm: &VirtualMachine) {
    type Comparison = PyResult<Either<PyObjectRef, PyComparisonValue>>;
    macro_rules! guard {
        ($($class:expr),*) => {$(
            let slots = &$class.slots.as_number;
            guard!(@new slots.and);
            guard!(@new slots.or);
            guard!(@new slots.subtract);
            guard!(@new slots.xor);
            guard!(@in_place slots.inplace_and);
            guard!(@in_place slots.inplace_or);
            guard!(@in_place slots.inplace_subtract);
            guard!(@in_place slots.inplace_xor);
            wrap_slot!($class.slots.richcompare, |original, a: &PyObject, b: &PyObject, op: PyComparisonOp, vm: &VirtualMachine| -> Comparison {
                meter::spend(length(a, vm).min(length(b, vm)) / HASHED_PER_STEP, vm)?;
                original(a, b, op, vm)
            });
            for name in ["copy", "difference", "intersection", "symmetric_difference", "union"] {
                wrap_method($class, name, vm, scanning);
            }
            wrap_method($class, "update", vm, merging);
        )*};
        (@new $slot:expr) => {
            wrap_slot!($slot, |original, a: &PyObject, b: &PyObject, vm: &VirtualMachine| -> PyResult {
                meter::spend(STEPS_PER_SET, vm)?;
                scan(a, vm)?;
                rehash(b, vm)?;
                original(a, b, vm)
            });
        };
        (@in_place $slot:expr) => {
            wrap_slot!($slot, |original, a: &PyObject, b: &PyObject, vm: &VirtualMachine| -> PyResult {
                rehash(b, vm)?;
                original(a, b, vm)
            });
        };
    }
    guard!(vm.ctx.types.set_type, vm.ctx.types.frozenset_type);
}

fn guard_dicts(vm: &VirtualMachine) {
    let dict = vm.ctx.types.dict_type;
    wrap_method(dict, "copy", vm, scanning);
    wrap_method(dict, "update", vm, merging);
    let slots = &dict.slots.as_number;
    wrap_slot!(slots.or, |original,
                          a: &PyObject,
                          b: &PyObject,
                          vm: &VirtualMachine|
     -> PyResult {
        scan(a, vm)?;
        rehash(b, vm)?;
        original(a, b, vm)
    });
    wrap_slot!(slots.inplace_or, |original,
                                  a: &PyObject,
                                  b: &PyObject,
                                  vm: &VirtualMachine|
     -> PyResult {
        rehash(b, vm)?;
        original(a, b, vm)
    });
}

fn guard_deques(vm: &VirtualMachine) -> PyResult<()> {
    // Like the other built-in types, it lives as long as the interpreter.
    let deque = &**Box::leak(Box::new(import::native_class("_collections", "deque", vm)?));
    for name in ["copy", "count", "index", "remove", "reverse"] {
        wrap_method(deque, name, vm, scanning);
    }
    wrap_slot!(deque.slots.init, |original,
                                  deque: PyObjectRef,
                                  args: FuncArgs,
                                  vm: &VirtualMachine|
     -> PyResult<()> {
        args.args
            .iter()
            .take(1)
            .try_for_each(|items| scan(items, vm))?;
        original(deque, args, vm)
    });
    wrap_slot!(deque.slots.as_sequence.contains, |original,
                                                  items: PySequence<'_>,
                                                  item: &PyObject,
                                                  vm: &VirtualMachine|
     -> PyResult<bool> {
        scan(items.obj, vm)?;
        original(items, item, vm)
    });
    Ok(())
}

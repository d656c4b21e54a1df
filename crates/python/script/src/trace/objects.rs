//! Looks inside Python objects without running the program's code or counting steps.

use std::collections::BTreeMap;

use rustpython_vm::builtins::{PyDict, PyFrozenSet, PyList, PySet, PyStr, PyTuple, PyType};
use rustpython_vm::types::PyTypeFlags;
use rustpython_vm::{AsObject as _, Py, PyObject, PyObjectRef, VirtualMachine};

use super::Shape;
use crate::meter;
use crate::vm::record::Record;

/// The most dict entries that are scanned for a key. A scan is needed when hashing the key would
/// run the program's own code.
const SEARCHED_MAX: usize = 1_000;

/// The key by which a container holds a part.
#[derive(Clone, Copy)]
pub enum Key<'a> {
    None,
    Attribute(&'a str),
    Item(&'a PyObject),
}

pub fn is_native(class: &Py<PyType>) -> bool {
    !class.slots.flags.has_feature(PyTypeFlags::HEAPTYPE)
}

/// A value's class and its bases.
fn classes(value: &PyObject) -> impl Iterator<Item = &Py<PyType>> {
    std::iter::successors(Some(value.class()), |class| class.base.as_deref())
}

fn native_class(value: &PyObject) -> &Py<PyType> {
    classes(value)
        .find(|class| is_native(class))
        .unwrap_or(value.class())
}

pub fn as_str(value: &PyObject) -> Option<&str> {
    value.downcast_ref::<PyStr>()?.to_str()
}

pub fn is_from_module(class: &Py<PyType>, module: &str, vm: &VirtualMachine) -> bool {
    let name = class.get_direct_attr(vm.ctx.names.__module__);
    name.is_some_and(|name| as_str(&name) == Some(module))
}

/// Whether this is a `Node`, a `Timer` or a `Call`, whose attributes lead to the whole runtime.
pub fn is_from_api(value: &PyObject, vm: &VirtualMachine) -> bool {
    classes(value).any(|class| is_from_module(class, "faultline", vm))
}

fn has_fields(value: &PyObject, fields: [&str; 2]) -> bool {
    value.downcast_ref::<Record>().is_some_and(|record| {
        fields
            .iter()
            .all(|field| record.names.iter().any(|name| name == field))
    })
}

pub fn is_message(value: &PyObject) -> bool {
    has_fields(value, ["src", "body"])
}

/// Whether this is the `node` of the function API.
pub fn is_node(value: &PyObject) -> bool {
    has_fields(value, ["now_ms", "set_timer"])
}

/// Whether this is a `Call` that has no result yet.
pub fn is_unfinished_call(value: &PyObject, vm: &VirtualMachine) -> bool {
    is_from_api(value, vm)
        && attribute(value, "_outcome", vm).is_some_and(|outcome| length(&outcome, vm) == 0)
}

pub fn shape(value: &PyObject, vm: &VirtualMachine) -> Shape {
    let class = native_class(value);
    let types = &vm.ctx.types;
    if class.is(types.str_type) || class.is(types.int_type) {
        Shape::Scalar
    } else if class.is(types.dict_type) {
        Shape::Dict
    } else if class.is(types.list_type) {
        Shape::List
    } else if class.is(types.tuple_type) {
        Shape::Tuple
    } else if class.is(types.set_type) || class.is(types.frozenset_type) {
        Shape::Set
    } else if class.slots.as_sequence.ass_item.load().is_some() && &*class.name() == "deque" {
        Shape::List
    } else if value.downcastable::<Record>() && !is_node(value)
        || class.is(types.object_type)
            && !is_from_api(value, vm)
            && attribute(value, "_name_", vm).is_none()
    {
        Shape::Object
    } else {
        Shape::Scalar
    }
}

/// The number of parts of a value that is no scalar.
pub fn length(value: &PyObject, vm: &VirtualMachine) -> usize {
    if let Some(dict) = value.downcast_ref::<PyDict>() {
        return dict.__len__();
    }
    if let Some(length) = native_class(value).slots.as_sequence.length.load() {
        return length(value.sequence_unchecked(), vm).unwrap_or(0);
    }
    let mut count = 0;
    attributes(value, vm, &mut |_, _| {
        count += 1;
        true
    });
    count
}

/// Visits the parts of a value for as long as `visit` returns true, and says whether it always did.
pub fn all_parts(
    value: &PyObject,
    shape: Shape,
    vm: &VirtualMachine,
    visit: &mut dyn FnMut(Key<'_>, &PyObject) -> bool,
) -> bool {
    let mut all = |items: &[PyObjectRef]| items.iter().all(|item| visit(Key::None, item));
    if let Some(mut entries) = ordered_entries(value, vm) {
        entries.all(|(key, item)| visit(Key::Item(&key), &item))
    } else if let Some(dict) = value.downcast_ref::<PyDict>() {
        dict.into_iter()
            .all(|(key, item)| visit(Key::Item(&key), &item))
    } else if let Some(list) = value.downcast_ref::<PyList>() {
        all(&list.borrow_vec())
    } else if let Some(tuple) = value.downcast_ref::<PyTuple>() {
        all(tuple.as_slice())
    } else if let Some(set) = value.downcast_ref::<PySet>() {
        all(&set.elements())
    } else if let Some(set) = value.downcast_ref::<PyFrozenSet>() {
        all(&set.elements())
    } else if shape == Shape::List {
        (0..length(value, vm)).all(|index| all(item_at(value, index, vm).as_slice()))
    } else {
        attributes(value, vm, &mut |name, part| {
            visit(Key::Attribute(name), part)
        })
    }
}

/// The entries of an `OrderedDict`, which keeps their order in a linked list of its own.
fn ordered_entries<'a>(
    value: &'a PyObject,
    vm: &'a VirtualMachine,
) -> Option<impl Iterator<Item = (PyObjectRef, PyObjectRef)> + 'a> {
    /// The first entries are looked up one by one, and only the later ones through an index of the
    /// whole dict. Writing a value in short reads no more than this many, and so avoids building
    /// the index.
    const PREVIEW_ENTRIES: usize = 32;

    let dict = value
        .downcast_ref::<PyDict>()
        .filter(|dict| !is_native(dict.class()))?;
    let mut link = attribute(value, "_OrderedDict__hardroot", vm)?;
    let mut by_identity: Option<BTreeMap<usize, PyObjectRef>> = None;
    let next = move |position| {
        link = attribute(&link, "next", vm)?;
        let key = attribute(&link, "key", vm)?;
        if position < PREVIEW_ENTRIES
            && let Some(item) = entry(dict, &key, &|known| known.is(&key), vm)
        {
            return Some((key, item));
        }
        let index = by_identity.get_or_insert_with(|| {
            let entries = dict.into_iter();
            entries.map(|(key, item)| (key.get_id(), item)).collect()
        });
        let item = index.get(&key.get_id())?.clone();
        Some((key, item))
    };
    Some((0..length(value, vm)).map_while(next))
}

/// The items of a dictionary's `keys()`, `values()` or `items()`, unless there are too many.
pub fn viewed_items(
    value: &PyObject,
    max_items: usize,
    vm: &VirtualMachine,
) -> Option<Vec<PyObjectRef>> {
    let is_view = is_native(value.class())
        && matches!(
            &*value.class().name(),
            "dict_keys" | "dict_values" | "dict_items"
        );
    if !is_view || length(value, vm) > max_items {
        return None;
    }
    meter::natively(|| vm.extract_elements_with(value, Ok).ok())
}

/// Like [`all_parts`], for the attributes that an object or a class stores itself.
pub fn attributes(
    value: &PyObject,
    vm: &VirtualMachine,
    visit: &mut dyn FnMut(&str, &PyObject) -> bool,
) -> bool {
    if let Some(record) = value.downcast_ref::<Record>() {
        let fields = || record.names.iter().zip(&record.values);
        if !is_message(value) {
            return fields().all(|(name, field)| visit(name, field));
        }
        // A message's body repeats its other fields, and its destination is the node itself.
        let first = ["type", "src"]
            .into_iter()
            .filter_map(|target_name| fields().find(|(name, _)| *name == target_name));
        let others =
            fields().filter(|(name, _)| !matches!(name.as_str(), "type" | "src" | "body" | "dest"));
        return first.chain(others).all(|(name, field)| visit(name, field));
    }
    if let Some(class) = value.downcast_ref::<PyType>() {
        let attributes = class.attributes.read();
        return attributes
            .iter()
            .all(|(name, part)| name.to_str().is_none_or(|name| visit(name, part)));
    }
    let mut entries = value.dict().into_iter().flatten();
    if !entries.all(|(name, part)| as_str(&name).is_none_or(|name| visit(name, &part))) {
        return false;
    }
    let has_slots = |class: &&Py<PyType>| {
        class
            .heaptype_ext
            .as_ref()
            .is_some_and(|it| it.slots.is_some())
    };
    classes(value).filter(has_slots).all(|class| {
        attributes(class.as_object(), vm, &mut |name, member| {
            if !member.class().is(vm.ctx.types.member_descriptor_type) {
                return true;
            }
            let part = vm.call_get_descriptor(member, value.to_owned());
            part.and_then(Result::ok)
                .is_none_or(|part| visit(name, &part))
        })
    })
}

pub fn attribute(value: &PyObject, target_name: &str, vm: &VirtualMachine) -> Option<PyObjectRef> {
    let mut found = None;
    attributes(value, vm, &mut |name, part| {
        found = (name == target_name).then(|| part.to_owned());
        found.is_none()
    });
    found
}

/// An item of a list, a tuple or a deque.
pub fn item_at(items: &PyObject, index: usize, vm: &VirtualMachine) -> Option<PyObjectRef> {
    let item = native_class(items).slots.as_sequence.item.load()?;
    item(items.sequence_unchecked(), index as isize, vm).ok()
}

/// A dictionary's value for a key. `is_same` stands in for the program's `__eq__`.
pub fn entry(
    dict: &Py<PyDict>,
    key: &PyObject,
    is_same: &dyn Fn(&PyObject) -> bool,
    vm: &VirtualMachine,
) -> Option<PyObjectRef> {
    let look_up = || {
        if is_native(dict.class()) {
            return dict.get_item_opt(key, vm);
        }
        // Call `dict.get` itself, because an ordinary lookup on a subclass could run its
        // `__missing__`.
        let get = vm.ctx.types.dict_type.as_object().get_attr("get", vm)?;
        let found = get.call(
            (dict.to_owned(), key.to_owned(), vm.ctx.not_implemented()),
            vm,
        )?;
        Ok(Some(found).filter(|found| !found.is(&vm.ctx.not_implemented)))
    };
    if is_native(key.class())
        && let Ok(found) = meter::natively(look_up)
    {
        return found;
    }
    let mut entries = dict.into_iter().take(SEARCHED_MAX);
    entries
        .find(|(known, _)| is_same(known))
        .map(|(_, item)| item)
}

/// A value's truth, unless only the program's code could tell.
pub fn truth(value: &PyObject, vm: &VirtualMachine) -> Option<bool> {
    if value.is(&vm.ctx.true_value) || vm.is_none(value) {
        return Some(!vm.is_none(value));
    }
    meter::natively(|| value.to_owned().try_to_bool(vm).ok())
}

/// The contents of a closure's cell. Any other value is returned as it is.
pub fn cell_contents(value: &PyObject, vm: &VirtualMachine) -> Option<PyObjectRef> {
    if value.class().is(vm.ctx.types.cell_type) {
        value.get_attr("cell_contents", vm).ok()
    } else {
        Some(value.to_owned())
    }
}

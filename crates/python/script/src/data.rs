//! Converts between plain data ([`Datum`]) and Python values. Converting never runs the program's
//! code.

use std::cmp::Ordering;
use std::rc::Rc;

use faultline_runtime::code::{Datum, Entries, Opaque};
use malachite_bigint::{BigInt, Sign};
use rustpython_vm::builtins::{
    PyDict, PyDictRef, PyFloat, PyFrozenSet, PyInt, PyList, PySet, PyStr, PyTuple,
};
use rustpython_vm::types::PyTypeFlags;
use rustpython_vm::{
    AsObject as _, PyObject, PyObjectRef, PyPayload as _, PyResult, VirtualMachine,
};

use crate::realm::{Kept, Realm};
use crate::system::{self, SystemObject};
use crate::vm::record::Record;

/// The maximum nesting of lists in a return value.
const NESTING_MAX: usize = 16;
/// The maximum nesting of objects in a node's displayed state, where they may refer to each other.
const OBJECT_NESTING_MAX: usize = 3;
/// The most values and characters in a return value, because return values are kept with the run.
const PARTS_MAX: usize = 100_000;

/// Converts plain data to a Python value.
pub fn value(datum: &Datum, realm: &Realm, vm: &VirtualMachine) -> PyResult {
    let nested = |datum| value(datum, realm, vm);
    Ok(match datum {
        Datum::None | Datum::Other(_) => vm.ctx.none(),
        Datum::Bool(bool) => vm.new_pyobj(*bool),
        Datum::Int(int) => vm.new_pyobj(*int),
        Datum::Large(bytes) => vm.new_pyobj(BigInt::from_bytes_be(Sign::Plus, bytes)),
        Datum::Float(float) => vm.new_pyobj(*float),
        Datum::Text(text) => match &mut *realm.strings.borrow_mut() {
            Some(strings) => strings.get(text, vm),
            None => vm.new_pyobj(text.as_str()),
        },
        Datum::List(items) => vm
            .ctx
            .new_list(items.iter().map(nested).collect::<PyResult<_>>()?)
            .into(),
        Datum::Record(fields) => Record {
            names: fields.iter().map(|(name, _)| name.clone()).collect(),
            values: fields
                .iter()
                .map(|(_, field)| nested(field))
                .collect::<PyResult<_>>()?,
        }
        .into_pyobject(vm),
        Datum::Dict(entries) => dict(entries, realm, vm)?.into(),
        Datum::Kept(name, first) => persistent_dict(name, first, realm, vm)?,
        Datum::Shown(name) => persistent_dict(name, &Entries::new(), realm, vm)?,
        Datum::Builtin(name) => vm.unwrap_or_none(realm.builtins.get_item_opt(*name, vm)?),
        Datum::Object(object) => SystemObject(Rc::clone(&object.0)).into_pyobject(vm),
        Datum::Function(function) => vm.unwrap_or_none(system::held(function, realm)),
    })
}

fn dict(entries: &Entries, realm: &Realm, vm: &VirtualMachine) -> PyResult<PyDictRef> {
    let dict = vm.ctx.new_dict();
    for (key, entry_value) in entries {
        let key = match key {
            Datum::List(parts) => vm.new_pyobj(joined(parts)),
            other => value(other, realm, vm)?,
        };
        dict.set_item(&*key, value(entry_value, realm, vm)?, vm)?;
    }
    Ok(dict)
}

/// A tuple key as a text, which is how a protocol's invariants receive it: `n2, 7`.
fn joined(parts: &[Datum]) -> String {
    let parts = parts.iter().map(|part| match part {
        Datum::Text(text) => text.clone(),
        other => other.to_string(),
    });
    parts.collect::<Vec<_>>().join(", ")
}

/// The dictionary of this name that persists between calls, created from `first` if it is new.
fn persistent_dict(
    name: &'static str,
    first: &Entries,
    realm: &Realm,
    vm: &VirtualMachine,
) -> PyResult {
    if let Some(kept) = realm.kept.borrow().get(name) {
        return Ok(kept.dict.clone().into());
    }
    let kept = Kept {
        dict: dict(first, realm, vm)?,
        before: first.clone(),
        has_changed: true,
    };
    let dict = kept.dict.clone();
    realm.kept.borrow_mut().insert(name, kept);
    Ok(dict.into())
}

/// About how many bytes a datum takes.
pub fn size(datum: &Datum) -> usize {
    fn parts(datum: &Datum) -> usize {
        1 + match datum {
            Datum::Text(text) => text.len(),
            Datum::List(items) => items.iter().map(parts).sum(),
            Datum::Record(fields) => fields.iter().map(|(_, field)| parts(field)).sum(),
            Datum::Dict(entries) => entries
                .iter()
                .map(|(key, entry_value)| parts(key) + parts(entry_value))
                .sum(),
            _ => 0,
        }
    }
    size_of::<Datum>() + parts(datum)
}

/// The consumer of a value, which decides how objects that are not plain data are converted.
#[derive(Clone, Copy)]
pub enum Reader<'a> {
    /// The simulated system, which refuses such objects.
    System,
    /// A built-in, which may hold the program's functions and the system's objects.
    Builtin(&'a Realm),
    /// A person, who is shown the nearest plain data.
    Display,
}

/// Converts a Python value to plain data.
pub fn datum(value: &PyObject, reader: Reader<'_>, vm: &VirtualMachine) -> Datum {
    let mut conversion = Conversion {
        vm,
        reader,
        parts_left: PARTS_MAX,
        objects: Vec::new(),
    };
    conversion.convert(value, 0)
}

struct Conversion<'a> {
    vm: &'a VirtualMachine,
    reader: Reader<'a>,
    parts_left: usize,
    /// The ids of the objects whose attributes are being converted.
    objects: Vec<usize>,
}

impl Conversion<'_> {
    fn convert(&mut self, value: &PyObject, depth: usize) -> Datum {
        let vm = self.vm;
        let text = value.downcast_ref::<PyStr>();
        match self
            .parts_left
            .checked_sub(1 + text.map_or(0, |text| text.byte_len()))
        {
            Some(left) => self.parts_left = left,
            None => return self.too_large(),
        }
        if let Some(text) = text {
            return Datum::Text(text.to_string_lossy().into_owned());
        }
        if vm.is_none(value) {
            return Datum::None;
        }
        if value.class().is(vm.ctx.types.bool_type) {
            return Datum::Bool(value.is(&vm.ctx.true_value));
        }
        if let Some(int) = value.downcast_ref::<PyInt>() {
            return integer_datum(int.as_bigint());
        }
        if let Some(float) = value.downcast_ref::<PyFloat>() {
            return Datum::Float(float.to_f64());
        }
        if depth >= NESTING_MAX {
            return Datum::Other(Opaque::Described(
                "a value with lists nested too deeply".into(),
            ));
        }
        if let Some(list) = value.downcast_ref::<PyList>() {
            return self.list(&list.borrow_vec(), depth);
        }
        if let Some(tuple) = value.downcast_ref::<PyTuple>() {
            return self.list(tuple.as_slice(), depth);
        }
        if let Some(dict) = value.downcast_ref::<PyDict>() {
            return self.dict(dict.items_vec(), depth);
        }
        if let Some(record) = value.downcast_ref::<Record>() {
            let values = record
                .values
                .iter()
                .map(|field| self.convert(field, depth + 1));
            return Datum::Record(record.names.iter().cloned().zip(values).collect());
        }
        if let Some(items) = self.items(value) {
            return self.list(&items, depth);
        }
        let special = match self.reader {
            Reader::System => None,
            Reader::Builtin(realm) => system::argument(value, realm),
            Reader::Display => self.display(value, depth),
        };
        special.unwrap_or_else(|| Datum::Other(instance(value)))
    }

    fn too_large(&mut self) -> Datum {
        self.parts_left = 0;
        Datum::Other(Opaque::Described("a value that is too large".into()))
    }

    fn list(&mut self, items: &[PyObjectRef], depth: usize) -> Datum {
        if items.len() > self.parts_left {
            return self.too_large();
        }
        Datum::List(
            items
                .iter()
                .map(|item| self.convert(item, depth + 1))
                .collect(),
        )
    }

    fn dict(&mut self, items: Vec<(PyObjectRef, PyObjectRef)>, depth: usize) -> Datum {
        if items.len() > self.parts_left {
            return self.too_large();
        }
        let is_display = matches!(self.reader, Reader::Display);
        let mut entries = Vec::with_capacity(items.len());
        for (key, entry_value) in items {
            // Callbacks and timers are a node's machinery, and not part of its displayed state.
            if is_display
                && depth == 0
                && (entry_value.is_callable() || &*entry_value.class().name() == "Timer")
            {
                continue;
            }
            let key = match self.convert(&key, depth + 1) {
                // A top-level key of the state becomes a metric's name, so a tuple is joined into
                // text.
                Datum::List(parts) if is_display && depth == 0 => Datum::Text(joined(&parts)),
                tuple @ Datum::List(_) if is_display => tuple,
                Datum::Other(_) if self.parts_left == 0 => return self.too_large(),
                Datum::List(_) | Datum::Record(_) | Datum::Dict(_) | Datum::Other(_) => {
                    return Datum::Other(Opaque::Described(
                        "a dict with keys that are not strings or numbers".into(),
                    ));
                }
                key => key,
            };
            entries.push((key, self.convert(&entry_value, depth + 1)));
        }
        Datum::Dict(entries)
    }

    /// The items of a built-in collection that stands for a list: a view, a range or a deque.
    fn items(&self, value: &PyObject) -> Option<Vec<PyObjectRef>> {
        let class = value.class();
        let is_listed = matches!(
            &*class.name(),
            "dict_keys" | "dict_values" | "dict_items" | "range" | "deque"
        );
        let is_builtin = !class.slots.flags.has_feature(PyTypeFlags::HEAPTYPE);
        let fits = is_listed && is_builtin && value.length(self.vm).ok()? <= self.parts_left;
        fits.then(|| self.vm.extract_elements_with(value, Ok).ok())?
    }

    fn display(&mut self, value: &PyObject, depth: usize) -> Option<Datum> {
        let set = value.downcast_ref::<PySet>().map(|set| set.elements());
        if let Some(elements) =
            set.or_else(|| Some(value.downcast_ref::<PyFrozenSet>()?.elements()))
        {
            let mut list = self.list(&elements, depth);
            if let Datum::List(items) = &mut list {
                items.sort_by(display_order);
            }
            return Some(list);
        }
        let is_nested =
            self.objects.contains(&value.get_id()) || self.objects.len() >= OBJECT_NESTING_MAX;
        let mut attributes = value
            .dict()
            .filter(|_| !is_nested && !value.is_callable())?
            .items_vec();
        let name =
            |key: &PyObject| Some(key.downcast_ref::<PyStr>()?.to_string_lossy().into_owned());
        if let Some((_, member)) = attributes
            .iter()
            .find(|(key, _)| name(key).as_deref() == Some("_name_"))
        {
            // An enum's member.
            return Some(self.convert(member, depth));
        }
        attributes.retain(|(key, _)| name(key).is_some_and(|name| !name.starts_with('_')));
        self.objects.push(value.get_id());
        let converted = self.dict(attributes, depth);
        self.objects.pop();
        Some(converted)
    }
}

/// Integers first, then texts; the rest stays in the order of insertion.
fn display_order(left: &Datum, right: &Datum) -> Ordering {
    fn key(datum: &Datum) -> (u8, i64, &str) {
        match datum {
            Datum::Int(int) => (0, *int, ""),
            Datum::Text(text) => (1, 0, text),
            _ => (2, 0, ""),
        }
    }
    key(left).cmp(&key(right))
}

fn integer_datum(int: &BigInt) -> Datum {
    if let Ok(int) = i64::try_from(int) {
        return Datum::Int(int);
    }
    if int.sign() == Sign::Minus {
        return Datum::Other(Opaque::IntegerTooLow);
    }
    if int.bits() > 256 {
        return Datum::Other(Opaque::IntegerTooHigh);
    }
    let (_, bytes) = int.to_bytes_be();
    let mut large = [0; 32];
    large[32 - bytes.len()..].copy_from_slice(&bytes);
    Datum::Large(large)
}

/// A value's class, under the name that learners know.
fn instance(value: &PyObject) -> Opaque {
    let class = value.class().name();
    let kind = match value.downcast_ref::<SystemObject>() {
        Some(object) => object.0.kind(),
        None if value.is_callable() => "function",
        None => match &*class {
            "NoneType" => "None",
            "int" => "integer",
            other => other,
        },
    };
    Opaque::Instance(kind.into())
}

/// A value's type with its article: "a set".
pub fn describe(value: &PyObject) -> String {
    instance(value).to_string()
}

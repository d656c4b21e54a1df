//! Plain data to Starlark's values and back.

use std::rc::Rc;

use faultline_runtime::code::{Datum, Entries};
use num_bigint::{BigInt, Sign};
use send_wrapper::SendWrapper;
use starlark::environment::Module;
use starlark::values::dict::{AllocDict, DictRef};
use starlark::values::float::UnpackFloat;
use starlark::values::list::{AllocList, ListRef};
use starlark::values::structs::{AllocStruct, StructRef};
use starlark::values::tuple::TupleRef;
use starlark::values::{UnpackValue, Value};

use crate::system::{self, SystemObject};
use crate::text::with_article;
use crate::walk::is_scalar;

/// Lists within lists of an answer.
const NESTING_MAX: usize = 16;
/// Values in an answer, and characters in its texts: answers are kept with the run.
const PARTS_MAX: usize = 100_000;

/// A value of this data.
pub fn value<'v>(module: &Module<'v>, datum: &Datum) -> Value<'v> {
    let heap = module.heap();
    match datum {
        Datum::None | Datum::Other(_) => Value::new_none(),
        Datum::Bool(bool) => Value::new_bool(*bool),
        Datum::Int(int) => heap.alloc(*int),
        Datum::Large(bytes) => heap.alloc(BigInt::from_bytes_be(Sign::Plus, bytes)),
        Datum::Float(float) => heap.alloc(*float),
        Datum::Text(text) => heap.alloc(text.as_str()),
        Datum::List(items) => {
            let items: Vec<_> = items.iter().map(|item| value(module, item)).collect();
            heap.alloc(AllocList(items))
        }
        Datum::Record(fields) => {
            let fields = fields
                .iter()
                .map(|(name, field)| (name.as_str(), value(module, field)));
            heap.alloc(AllocStruct(fields.collect::<Vec<_>>()))
        }
        Datum::Dict(entries) => dict(module, entries),
        Datum::Kept(name, first) => system::kept_dict(module, name, first),
        Datum::Builtin(name) => module.get(name).unwrap_or_else(Value::new_none),
        Datum::Object(object) => {
            let object = SendWrapper::new(Rc::clone(&object.0));
            heap.alloc_complex_no_freeze(SystemObject(object))
        }
        Datum::Function(function) => system::kept(module, function).unwrap_or_else(Value::new_none),
    }
}

/// A new dictionary.
pub fn dict<'v>(module: &Module<'v>, entries: &Entries) -> Value<'v> {
    let entries = entries
        .iter()
        .map(|(key, held)| (value(module, key), value(module, held)));
    module.heap().alloc(AllocDict(entries.collect::<Vec<_>>()))
}

/// The data of a value, and about how many bytes it takes.
pub fn datum(value: Value<'_>) -> (Datum, usize) {
    let mut left = PARTS_MAX;
    let datum = convert(value, 0, &mut left, &mut |_| None);
    // Counts a character like a value, which is as large as some of them.
    (datum, (PARTS_MAX - left) + size_of::<Datum>())
}

/// The data of a value in which what is no plain data is what `other` says.
pub fn with<'v>(value: Value<'v>, other: &mut dyn FnMut(Value<'v>) -> Option<Datum>) -> Datum {
    convert(value, 0, &mut PARTS_MAX.clone(), other)
}

fn convert<'v>(
    value: Value<'v>,
    depth: usize,
    left: &mut usize,
    other: &mut dyn FnMut(Value<'v>) -> Option<Datum>,
) -> Datum {
    let parts = 1 + value.unpack_str().map_or(0, str::len);
    match left.checked_sub(parts) {
        Some(rest) => *left = rest,
        None => return Datum::Other("a value that is too large".into()),
    }
    if value.is_none() {
        return Datum::None;
    }
    if let Some(bool) = value.unpack_bool() {
        return Datum::Bool(bool);
    }
    if let Some(text) = value.unpack_str() {
        return Datum::Text(text.into());
    }
    if value.get_type() == "int" {
        return whole(value);
    }
    if let Ok(Some(UnpackFloat(float))) = UnpackFloat::unpack_value(value) {
        return Datum::Float(float);
    }
    let mut nested = |left: &mut usize, value| convert(value, depth + 1, left, other);
    let deep = || Datum::Other("a value with lists nested too deeply".into());
    if let Some(list) = ListRef::from_value(value) {
        if depth >= NESTING_MAX {
            return deep();
        }
        return Datum::List(list.iter().map(|item| nested(left, item)).collect());
    }
    if let Some(tuple) = TupleRef::from_value(value) {
        if depth >= NESTING_MAX {
            return deep();
        }
        return Datum::List(tuple.iter().map(|item| nested(left, item)).collect());
    }
    if let Some(record) = StructRef::from_value(value) {
        if depth >= NESTING_MAX {
            return deep();
        }
        let fields = record.iter();
        let fields = fields.map(|(name, field)| (name.as_str().to_owned(), nested(left, field)));
        return Datum::Record(fields.collect());
    }
    if let Some(dict) = DictRef::from_value(value) {
        if depth >= NESTING_MAX {
            return deep();
        }
        let mut entries = Vec::new();
        for (key, held) in dict.iter() {
            if !is_scalar(key) {
                return Datum::Other("a dict with keys that are not strings or numbers".into());
            }
            entries.push((nested(left, key), nested(left, held)));
        }
        return Datum::Dict(entries);
    }
    other(value).unwrap_or_else(|| Datum::Other(with_article(system::kind(value))))
}

fn whole(value: Value<'_>) -> Datum {
    if let Some(int) = value.unpack_i32() {
        return Datum::Int(i64::from(int));
    }
    let Ok(Some(int)) = BigInt::unpack_value(value) else {
        return Datum::Other("an integer".into());
    };
    if let Ok(int) = i64::try_from(&int) {
        return Datum::Int(int);
    }
    let (sign, bytes) = int.to_bytes_be();
    if sign == Sign::Minus {
        return Datum::Other("an integer below -2^63".into());
    }
    let mut large = [0; 32];
    match large.len().checked_sub(bytes.len()) {
        Some(start) => {
            large[start..].copy_from_slice(&bytes);
            Datum::Large(large)
        }
        None => Datum::Other("an integer above 2^256 - 1".into()),
    }
}

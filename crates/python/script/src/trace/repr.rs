//! Writes values as Python would, within a number of bytes.

use std::fmt::Write as _;

use rustpython_vm::builtins::{
    PyBaseException, PyByteArray, PyBytes, PyFloat, PyFunction, PyInt, PyModule, PyRange, PyStr,
    PyType,
};
use rustpython_vm::{AsObject as _, PyObject, VirtualMachine, literal};

use super::objects::{self, Key};
use super::{Shape, Text};
use crate::system::SystemObject;

/// The byte budget for a value that is shown beside a line.
pub const SHORT: usize = 100;
/// A string keeps this many bytes, however little of the budget is left.
const STRING_MIN: usize = 24;
/// Larger integers are only described. A 256-bit hash must fit even before it is masked.
const BITS_MAX: u64 = 1_024;
/// The largest set that is written out. A set can only be read whole, which takes too long for a
/// larger one.
const SET_MAX: usize = 2_000;
/// The bytes of the budget that each level of nesting uses up, so that a cycle soon ends.
const NESTING_COST: usize = 8;

pub fn short(value: &PyObject, vm: &VirtualMachine) -> Text {
    let mut out = String::new();
    write(&mut out, value, SHORT, vm);
    out.into()
}

/// Appends a value in about `budget` bytes.
pub fn write(out: &mut String, value: &PyObject, budget: usize, vm: &VirtualMachine) {
    let shape = objects::shape(value, vm);
    let (open, close) = match shape {
        Shape::Scalar | Shape::Cycle => return scalar(out, value, budget, vm),
        Shape::List => ('[', ']'),
        Shape::Tuple | Shape::Object => ('(', ')'),
        Shape::Set | Shape::Dict => ('{', '}'),
    };
    let length = objects::length(value, vm);
    match shape {
        Shape::Set if length == 0 => return out.push_str("set()"),
        Shape::Object => type_name(out, value),
        _ => {}
    }
    out.push(open);
    let budget = budget.saturating_sub(NESTING_COST);
    if length > 0 && budget == 0 || shape == Shape::Set && length > SET_MAX {
        out.push('…');
    } else if matches!(shape, Shape::List | Shape::Tuple) {
        write_both_ends(out, value, length, budget, vm);
        out.extend((shape == Shape::Tuple && length == 1).then_some(','));
    } else {
        write_first_parts(out, value, shape, budget, vm);
    }
    out.push(close);
}

pub fn type_name(out: &mut String, value: &PyObject) {
    if objects::is_message(value) {
        out.push_str("Message");
    } else {
        out.push_str(&value.class().name());
    }
}

fn write_first_parts(
    out: &mut String,
    value: &PyObject,
    shape: Shape,
    budget: usize,
    vm: &VirtualMachine,
) {
    let (start, end) = (out.len(), out.len() + budget);
    objects::all_parts(value, shape, vm, &mut |key, part| {
        if out.len() > start {
            out.push_str(", ");
        }
        if out.len() >= end {
            out.push('…');
            return false;
        }
        // One long part must leave room for those after it.
        let budget = (end - out.len()).min(SHORT);
        match key {
            Key::None => {}
            Key::Attribute(name) => out.extend([name, "="]),
            Key::Item(key) => {
                write(out, key, budget / 2, vm);
                out.push_str(": ");
            }
        }
        write(out, part, budget, vm);
        true
    });
}

/// Takes items from the end and the start in turn, because a log's newest entries matter most.
fn write_both_ends(
    out: &mut String,
    items: &PyObject,
    length: usize,
    budget: usize,
    vm: &VirtualMachine,
) {
    let end = out.len() + budget;
    let mut gap = out.len();
    let mut text = String::new();
    for count in 0..length {
        let is_from_start = count % 2 == 1;
        let index = if is_from_start {
            count / 2
        } else {
            length - 1 - count / 2
        };
        text.clear();
        if let Some(item) = objects::item_at(items, index, vm) {
            write(&mut text, &item, end.saturating_sub(out.len()), vm);
        }
        if count >= 2 && (out.len() >= end || text.contains('…')) {
            return out.insert_str(gap, "…, ");
        }
        if count > 0 {
            text.push_str(", ");
        }
        out.insert_str(gap, &text);
        if is_from_start {
            gap += text.len();
        }
    }
}

/// Appends a value whose shape is [`Shape::Scalar`].
pub fn scalar(out: &mut String, value: &PyObject, budget: usize, vm: &VirtualMachine) {
    let class = value.class();
    let budget = budget.max(STRING_MIN);
    if !objects::is_native(class)
        && let Some(member) = objects::attribute(value, "_name_", vm)
        && let Some(member) = objects::as_str(&member)
    {
        out.extend([&class.name(), ".", member]);
    } else if let Some(text) = value.downcast_ref::<PyStr>() {
        match text.to_str() {
            Some(text) => string(out, text, budget),
            None => string(out, &text.to_string_lossy(), budget),
        }
    } else if vm.is_none(value) {
        out.push_str("None");
    } else if class.is(vm.ctx.types.bool_type) {
        out.push_str(if value.is(&vm.ctx.true_value) {
            "True"
        } else {
            "False"
        });
    } else if let Some(int) = value.downcast_ref::<PyInt>().map(|int| int.as_bigint()) {
        let _ = match i64::try_from(int) {
            Ok(small) => write!(out, "{small}"),
            Err(_) if int.bits() <= BITS_MAX => write!(out, "{int}"),
            Err(_) => write!(out, "<an integer of {} bits>", int.bits()),
        };
    } else if let Some(float) = value.downcast_ref::<PyFloat>().map(|float| float.to_f64()) {
        // Rust formats this range as Python does, and faster.
        if (1e-4..1e15).contains(&float.abs()) {
            let _ = write!(out, "{float:?}");
        } else {
            out.push_str(&literal::float::to_string(float));
        }
    } else {
        out.push_str(&describe_other(value, budget, vm));
    }
}

/// Whether a string is written without escapes.
pub fn is_plain(text: &[u8]) -> bool {
    text.iter()
        .all(|byte| matches!(byte, b' '..=b'~') && !matches!(byte, b'"' | b'\\'))
}

fn string(out: &mut String, text: &str, budget: usize) {
    let prefix = &text[..text.floor_char_boundary(budget)];
    out.push('"');
    if is_plain(prefix.as_bytes()) {
        out.push_str(prefix);
    } else {
        for letter in prefix.chars() {
            match letter {
                '"' | '\\' | '\n' | '\r' | '\t' => out.extend(letter.escape_default()),
                _ if letter.is_control() => out.push_str(&format!("\\x{:02x}", letter as u32)),
                _ => out.push(letter),
            }
        }
    }
    out.push(if prefix.len() < text.len() {
        '…'
    } else {
        '"'
    });
}

fn bytes(bytes: &[u8], budget: usize) -> String {
    let end = if bytes.len() > budget / 2 { '…' } else { '"' };
    format!(
        "b\"{}{end}",
        bytes[..bytes.len().min(budget / 2)].escape_ascii()
    )
}

fn describe_other(value: &PyObject, budget: usize, vm: &VirtualMachine) -> String {
    let class = value.class().name();
    if let Some(data) = value.downcast_ref::<PyBytes>() {
        bytes(data.as_bytes(), budget)
    } else if let Some(data) = value.downcast_ref::<PyByteArray>() {
        format!("bytearray({})", bytes(&data.borrow_buf(), budget))
    } else if let Some(range) = value.downcast_ref::<PyRange>() {
        let parts =
            [&range.start, &range.stop, &range.step].map(|part| short(part.as_object(), vm));
        let part_count = if &*parts[2] == "1" { 2 } else { 3 };
        format!("range({})", parts[..part_count].join(", "))
    } else if let Some(items) =
        objects::viewed_items(value, SET_MAX, vm).filter(|_| budget > STRING_MIN)
    {
        // A smaller budget at each level ends the recursion of a dictionary that holds its own view.
        let mut text = format!("{class}(");
        write(
            &mut text,
            vm.ctx.new_list(items).as_object(),
            budget.min(SHORT) - NESTING_COST,
            vm,
        );
        text + ")"
    } else if let Some(class) = value.downcast_ref::<PyType>() {
        format!("<class {}>", class.name())
    } else if let Some(object) = value.downcast_ref::<SystemObject>() {
        format!("<{}>", object.0.kind())
    } else if value.downcastable::<PyBaseException>() {
        format!("<{}>", exception(value, vm))
    } else if value.downcastable::<PyModule>() {
        "<module>".into()
    } else if value.downcastable::<PyFunction>() {
        let name = value.get_attr("__name__", vm).ok();
        format!(
            "<function {}>",
            name.as_deref()
                .and_then(objects::as_str)
                .unwrap_or_default()
        )
    } else if value.is_callable() {
        "<function>".into()
    } else if objects::is_node(value) {
        "<node>".into()
    } else if &*class == "Timer"
        && let Some(label) = objects::attribute(value, "_label", vm)
    {
        format!("<Timer {}>", objects::as_str(&label).unwrap_or_default())
    } else {
        format!("<{class}>")
    }
}

/// Whether a scalar's text is that of a function, a class or a module.
pub fn is_definition(text: &str) -> bool {
    ["<function", "<class ", "<module>"]
        .iter()
        .any(|start| text.starts_with(start))
}

/// `Timeout: n2 did not reply`
pub fn exception(error: &PyObject, vm: &VirtualMachine) -> String {
    let mut out = error.class().name().to_string();
    let reason = error
        .downcast_ref::<PyBaseException>()
        .and_then(|error| error.get_arg(0));
    // Show the exception's argument only if it is a string or an integer. Any other value might
    // contain the exception, and writing it would recurse for ever.
    let is_simple =
        |reason: &&PyObject| reason.downcastable::<PyStr>() || reason.downcastable::<PyInt>();
    if let Some(reason) = reason.as_deref().filter(is_simple) {
        let is_key = out == "KeyError";
        out.push_str(": ");
        match objects::as_str(reason) {
            Some(text) if !is_key && text.len() <= 2 * SHORT => out.push_str(text),
            _ => scalar(&mut out, reason, SHORT, vm),
        }
    }
    out
}

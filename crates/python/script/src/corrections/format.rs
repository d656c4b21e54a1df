//! Reimplements `format()` for strings, integers and floats, which f-strings and `str.format` use,
//! and the `%` operator.

mod floats;
mod percent;
mod spec;
mod template;

use malachite_bigint::{BigInt, Sign};
use rustpython_vm::builtins::{PyFloat, PyInt, PyStr, PyStrRef, try_bigint_to_f64};
use rustpython_vm::common::wtf8::{CodePoint, Wtf8, Wtf8Buf};
use rustpython_vm::function::FuncArgs;
use rustpython_vm::{AsObject as _, PyObject, PyObjectRef, PyResult, VirtualMachine};

use crate::vm::patch::{wrap_method, wrap_slot};
use spec::Spec;

pub fn install(vm: &VirtualMachine) {
    let types = &vm.ctx.types;
    for class in [
        types.bool_type,
        types.float_type,
        types.int_type,
        types.str_type,
    ] {
        wrap_method(class, "__format__", vm, |_, args, vm| format(args, vm));
    }
    correct_float_repr(vm);
    percent::install(vm);
    template::install(vm);
}

fn correct_float_repr(vm: &VirtualMachine) {
    /// Two equally short decimals can be equally near to a float, and `repr` must then choose the
    /// one with an even last digit. Only a representation of at least this length can have such a
    /// tie.
    const MIN_TIE_CHARS: usize = 16;
    fn corrected(value: &PyObject, repr_text: PyStrRef, vm: &VirtualMachine) -> PyResult<PyStrRef> {
        match value.downcast_ref::<PyFloat>() {
            Some(float) if repr_text.char_len() >= MIN_TIE_CHARS => {
                let spec = Spec::parse("", value, vm)?;
                Ok(vm.ctx.new_str(floats::format(float.to_f64(), &spec)))
            }
            _ => Ok(repr_text),
        }
    }
    let class = vm.ctx.types.float_type;
    wrap_method(class, "__repr__", vm, |original, args, vm| {
        let value: PyObjectRef = args.bind(vm)?;
        let repr_text = original.call((value.clone(),), vm)?.try_into_value(vm)?;
        Ok(corrected(&value, repr_text, vm)?.into())
    });
    wrap_slot!(class.slots.repr, |original,
                                  value: &PyObject,
                                  vm: &VirtualMachine|
     -> PyResult<PyStrRef> {
        corrected(value, original(value, vm)?, vm)
    });
}

fn format(args: FuncArgs, vm: &VirtualMachine) -> PyResult {
    let (value, text): (PyObjectRef, PyStrRef) = args.bind(vm)?;
    if text.is_empty() {
        return Ok(value.str(vm)?.into());
    }
    let spec = Spec::parse(&text.to_string_lossy(), &value, vm)?;
    let unknown = || {
        let kind = spec.kind.unwrap_or_default();
        let class = value.class().name();
        vm.new_value_error(format!(
            "Unknown format code '{kind}' for object of type '{class}'"
        ))
    };
    let is_float_kind = spec.kind.is_none_or(|kind| "eEfFgGn%".contains(kind));
    let formatted = if let Some(text) = value.downcast_ref::<PyStr>() {
        match spec.kind {
            None | Some('s') => string(text.as_wtf8(), &spec, vm)?,
            _ => return Err(unknown()),
        }
    } else if let Some(int) = value.downcast_ref::<PyInt>() {
        match spec.kind {
            None | Some('b' | 'c' | 'd' | 'n' | 'o' | 'x' | 'X') => {
                integer(int.as_bigint(), &spec, vm)?
            }
            _ if is_float_kind => floats::format(try_bigint_to_f64(int.as_bigint(), vm)?, &spec),
            _ => return Err(unknown()),
        }
    } else {
        let float = value.downcast_ref::<PyFloat>().filter(|_| is_float_kind);
        floats::format(float.ok_or_else(unknown)?.to_f64(), &spec)
    };
    Ok(vm.new_pyobj(formatted))
}

/// Fails with the first of the named options that is used.
fn reject_options(options: &[(bool, &str)], context: &str, vm: &VirtualMachine) -> PyResult<()> {
    match options.iter().find(|(is_used, _)| *is_used) {
        Some((_, option)) => Err(vm.new_value_error(format!("{option} not allowed {context}"))),
        None => Ok(()),
    }
}

fn string(text: &Wtf8, spec: &Spec, vm: &VirtualMachine) -> PyResult<Wtf8Buf> {
    let options = [
        (spec.sign.is_some(), "Sign"),
        (spec.drops_negative_zero, "Negative zero coercion (z)"),
        (spec.is_alternate, "Alternate form (#)"),
        (spec.align == '=', "'=' alignment"),
    ];
    reject_options(&options, "in string format specifier", vm)?;
    Ok(spec.text(text))
}

fn integer(value: &BigInt, spec: &Spec, vm: &VirtualMachine) -> PyResult<Wtf8Buf> {
    let options = [
        (spec.precision.is_some(), "Precision"),
        (spec.drops_negative_zero, "Negative zero coercion (z)"),
    ];
    reject_options(&options, "in integer format specifier", vm)?;
    if spec.kind == Some('c') {
        let options = [
            (spec.sign.is_some(), "Sign"),
            (spec.is_alternate, "Alternate form (#)"),
        ];
        reject_options(&options, "with integer format specifier 'c'", vm)?;
        return Ok(spec.text(&character(value, vm)?));
    }
    Ok(whole_number(value, spec))
}

/// Formats an integer. The precision, which only `%` allows, is the minimum number of digits.
fn whole_number(value: &BigInt, spec: &Spec) -> Wtf8Buf {
    let (radix, prefix) = match spec.kind {
        Some('b') => (2, "0b"),
        Some('o') => (8, "0o"),
        Some('x') => (16, "0x"),
        Some('X') => (16, "0X"),
        _ => (10, ""),
    };
    let mut digits = value.magnitude().to_str_radix(radix);
    if spec.kind == Some('X') {
        digits.make_ascii_uppercase();
    }
    let missing = spec.precision.unwrap_or(0).saturating_sub(digits.len());
    digits.insert_str(0, &"0".repeat(missing));
    let prefix = if spec.is_alternate { prefix } else { "" };
    spec.number(value.sign() == Sign::Minus, prefix, &digits, "")
}

fn character(code: &BigInt, vm: &VirtualMachine) -> PyResult<Wtf8Buf> {
    let character = u32::try_from(code).ok().and_then(CodePoint::from_u32);
    let character = character.map(Wtf8Buf::from);
    character.ok_or_else(|| vm.new_overflow_error("%c arg not in range(0x110000)"))
}

/// Applies `!s`, `!r` or `!a`; `None` for any other letter.
fn convert(value: &PyObject, letter: char, vm: &VirtualMachine) -> PyResult<Option<PyStrRef>> {
    Ok(Some(match letter {
        's' => value.str(vm)?,
        'r' => value.repr(vm)?,
        'a' => {
            let repr_text = value.repr(vm)?;
            (vm.ctx).new_str(rustpython_vm::common::str::to_ascii(repr_text.as_wtf8()))
        }
        _ => return Ok(None),
    }))
}

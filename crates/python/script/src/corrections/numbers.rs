//! Corrections to float division, rounding and integer conversion.

use malachite_bigint::{BigInt, Sign};
use rustpython_vm::builtins::{PyFloat, PyInt, PyStr, PyTypeRef};
use rustpython_vm::function::FuncArgs;
use rustpython_vm::{PyObject, PyObjectRef, PyResult, VirtualMachine};

use super::unicode;
use crate::vm::floats::operands;
use crate::vm::patch::{wrap_method, wrap_slot};

/// The most digits that rounding considers. It exceeds both the decimals needed to tell floats
/// apart and the digits that a float can have before its point.
const DIGITS_MAX: usize = 330;

pub fn install(vm: &VirtualMachine) {
    let float = vm.ctx.types.float_type;
    let int = vm.ctx.types.int_type;
    let slots = &float.slots.as_number;
    for slot in [&slots.floor_divide, &slots.right_floor_divide] {
        slot.store(Some(|a, b, vm| {
            divide(a, b, vm, |(quotient, _)| vm.new_pyobj(quotient))
        }));
    }
    for slot in [&slots.remainder, &slots.right_remainder] {
        slot.store(Some(|a, b, vm| {
            divide(a, b, vm, |(_, remainder)| vm.new_pyobj(remainder))
        }));
    }
    for slot in [&slots.divmod, &slots.right_divmod] {
        slot.store(Some(|a, b, vm| divide(a, b, vm, |both| vm.new_pyobj(both))));
    }
    for class in [int, vm.ctx.types.bool_type] {
        wrap_slot!(class.slots.as_number.true_divide, |original,
                                                       a: &PyObject,
                                                       b: &PyObject,
                                                       vm: &VirtualMachine|
         -> PyResult {
            Ok(with_signed_zero(original(a, b, vm)?, a, b, vm))
        });
    }
    wrap_method(float, "__round__", vm, round_float);
    wrap_method(int, "__round__", vm, round_int);
    wrap_method(int, "to_bytes", vm, |original, args, vm| {
        let length = args.args.get(1).or_else(|| args.kwargs.get("length"));
        let length = length.and_then(|length| length.downcast_ref::<PyInt>());
        if length.is_some_and(|length| length.as_bigint().sign() == Sign::Minus) {
            return Err(vm.new_value_error("length argument must be non-negative"));
        }
        original.call(args, vm)
    });
    wrap_slot!(int.slots.new, |original,
                               class: PyTypeRef,
                               args: FuncArgs,
                               vm: &VirtualMachine|
     -> PyResult {
        let plain = args.args.first().and_then(|text| in_ascii(text));
        let read = plain.and_then(|plain| {
            let mut args = args.clone();
            args.args[0] = vm.new_pyobj(plain);
            original(class.clone(), args, vm).ok()
        });
        // An error should quote the text as it was given.
        read.map_or_else(|| original(class, args, vm), Ok)
    });
}

/// A text with the digits and spaces of other scripts replaced by ASCII ones; `None` if it is not a
/// non-ASCII string.
fn in_ascii(text: &PyObject) -> Option<String> {
    let text = text
        .downcast_ref::<PyStr>()
        .filter(|text| !text.isascii())?;
    let plain = |c: char| match unicode::decimal(c) {
        Some(digit) => char::from(b'0' + digit),
        None if c.is_whitespace() => ' ',
        None => c,
    };
    Some(text.to_str()?.chars().map(plain).collect())
}

/// Floor division and remainder of floats. The quotient is derived from the exact remainder, so `1
/// // 0.1` is 9 although `1 / 0.1` is 10.
fn divide(
    a: &PyObject,
    b: &PyObject,
    vm: &VirtualMachine,
    result: impl FnOnce((f64, f64)) -> PyObjectRef,
) -> PyResult {
    let Some((a, b)) = operands(a, b, vm)? else {
        return Ok(vm.ctx.not_implemented());
    };
    if b == 0.0 {
        return Err(vm.new_zero_division_error("division by zero"));
    }
    let mut remainder = libm::fmod(a, b);
    let mut quotient = (a - remainder) / b;
    if remainder == 0.0 {
        remainder = 0.0_f64.copysign(b);
    } else if (remainder < 0.0) != (b < 0.0) {
        remainder += b;
        quotient -= 1.0;
    }
    // The quotient is a whole number, but for a rounding error in either direction.
    let quotient = match quotient.floor() {
        _ if quotient == 0.0 => 0.0_f64.copysign(a / b),
        floor if quotient - floor > 0.5 => floor + 1.0,
        floor => floor,
    };
    Ok(result((quotient, remainder)))
}

/// Gives a zero quotient its sign. RustPython divides integers as a fraction, whose zero has no
/// sign, but `0 / -4` is -0.0 in CPython.
fn with_signed_zero(
    quotient: PyObjectRef,
    a: &PyObject,
    b: &PyObject,
    vm: &VirtualMachine,
) -> PyObjectRef {
    let is_negative = |operand: &PyObject| {
        let integer = operand.downcast_ref::<PyInt>();
        integer.is_some_and(|integer| integer.as_bigint().sign() == Sign::Minus)
    };
    let value = quotient
        .downcast_ref::<PyFloat>()
        .map(|float| float.to_f64());
    if value == Some(0.0) && is_negative(a) != is_negative(b) {
        vm.new_pyobj(-0.0_f64)
    } else {
        quotient
    }
}

/// The second argument of `__round__`: whether it is negative, and its magnitude up to `limit`.
fn decimals(args: &FuncArgs, limit: usize) -> Option<(bool, usize)> {
    let [_, decimals] = &args.args[..] else {
        return None;
    };
    let decimals = decimals.downcast_ref::<PyInt>()?.as_bigint();
    let count = usize::try_from(decimals.magnitude()).map_or(limit, |count| count.min(limit));
    Some((decimals.sign() == Sign::Minus, count))
}

/// Rounds a float by formatting it, which rounds the exact binary value once. Scaling by a power of
/// ten would round twice.
fn round_float(original: &PyObjectRef, mut args: FuncArgs, vm: &VirtualMachine) -> PyResult {
    let value = args
        .args
        .first()
        .and_then(|it| it.downcast_ref::<PyFloat>());
    let Some(value) = value.map(|it| it.to_f64()) else {
        return original.call(args, vm);
    };
    let rounded = match decimals(&args, DIGITS_MAX) {
        None => {
            args.args[0] = vm.new_pyobj(value.round_ties_even());
            return original.call(args, vm);
        }
        Some(_) if !value.is_finite() => return Ok(vm.new_pyobj(value)),
        Some((false, decimals)) => format!("{value:.decimals$}"),
        Some((true, zeros)) => {
            // The fractional part only breaks ties, so one digit can stand for it: 25.7 rounds like
            // 251 tenths.
            let tenths = format!(
                "{:.0}{}",
                value.abs().trunc(),
                u8::from(value.fract() != 0.0)
            );
            let tenths = tenths.parse().unwrap_or_default();
            format!("{}e-1", to_power_of_ten(&tenths, zeros + 1))
        }
    };
    match rounded.parse().unwrap_or(value).copysign(value) {
        rounded if rounded.is_finite() => Ok(vm.new_pyobj(rounded)),
        _ => Err(vm.new_overflow_error("rounded value too large to represent")),
    }
}

/// The result is a plain `int`, also for a `bool` or the member of an `IntEnum`.
fn round_int(original: &PyObjectRef, args: FuncArgs, vm: &VirtualMachine) -> PyResult {
    let value = args.args.first().and_then(|it| it.downcast_ref::<PyInt>());
    let Some(value) = value.map(|value| value.as_bigint().clone()) else {
        return original.call(args, vm);
    };
    // Cap the count at the number's length in bits, at which any number already rounds to zero.
    let rounded = match decimals(&args, value.bits() as usize + 1) {
        Some((true, zeros)) => to_power_of_ten(&value, zeros),
        _ => original.call(args, vm).map(|_| value)?,
    };
    Ok(vm.new_pyobj(rounded))
}

/// The nearest multiple of a power of ten, and in a tie the even one.
fn to_power_of_ten(value: &BigInt, zeros: usize) -> BigInt {
    let unit = BigInt::from(10).pow(zeros as u32).magnitude().clone();
    let (count, rest) = (value.magnitude() / &unit, value.magnitude() % &unit);
    let twice = &rest + &rest;
    let is_up = twice > unit || (twice == unit && count.bit(0));
    BigInt::from_biguint(value.sign(), (count + u32::from(is_up)) * unit)
}

//! Float operations in which RustPython 0.5 differs from CPython or between platforms.

use rustpython_vm::builtins::{PyFloat, PyInt, try_bigint_to_f64};
use rustpython_vm::function::{ArgIterable, FuncArgs};
use rustpython_vm::{AsObject as _, PyObject, PyObjectRef, PyResult, VirtualMachine};

use super::patch::wrap_method;
use crate::meter;

/// More decimals than any float has.
const DECIMALS_MAX: usize = 330;

pub fn install(vm: &VirtualMachine) {
    let float = vm.ctx.types.float_type;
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
    for slot in [&slots.power, &slots.right_power] {
        slot.store(Some(power));
    }
    wrap_method(float, "__round__", vm, round);
}

fn operands(a: &PyObject, b: &PyObject, vm: &VirtualMachine) -> PyResult<Option<(f64, f64)>> {
    let operand = |value: &PyObject| match value.downcast_ref::<PyFloat>() {
        Some(float) => Some(Ok(float.to_f64())),
        None => Some(try_bigint_to_f64(
            value.downcast_ref::<PyInt>()?.as_bigint(),
            vm,
        )),
    };
    operand(a)
        .zip(operand(b))
        .map(|(a, b)| Ok((a?, b?)))
        .transpose()
}

/// The quotient is derived from the exact remainder, so `1 // 0.1` is 9 although `1 / 0.1` is 10.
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

/// `libm` gives the same bits everywhere, which the platform's `pow` does not.
pub fn power(a: &PyObject, b: &PyObject, modulus: &PyObject, vm: &VirtualMachine) -> PyResult {
    let Some((base, exponent)) = operands(a, b, vm)?.filter(|_| vm.is_none(modulus)) else {
        return Ok(vm.ctx.not_implemented());
    };
    let result = libm::pow(base, exponent);
    if !base.is_finite() || !exponent.is_finite() || result.is_finite() {
        Ok(vm.new_pyobj(result))
    } else if result.is_nan() {
        let (length, angle) = (libm::pow(-base, exponent), std::f64::consts::PI * exponent);
        let parts = (length * libm::cos(angle), length * libm::sin(angle));
        vm.ctx.types.complex_type.as_object().call(parts, vm)
    } else if base == 0.0 {
        Err(vm.new_zero_division_error("zero to a negative power"))
    } else {
        Err(vm.new_overflow_error("result too large"))
    }
}

/// Formatting rounds the exact binary value once; scaling by a power of ten would round twice.
fn round(original: &PyObjectRef, args: FuncArgs, vm: &VirtualMachine) -> PyResult {
    if let [value, decimals] = &args.args[..]
        && let Some(value) = value.downcast_ref::<PyFloat>().map(|value| value.to_f64())
        && let Some(decimals) = decimals.downcast_ref::<PyInt>()
        && let Ok(decimals) = usize::try_from(decimals.as_bigint())
    {
        let decimals = decimals.min(DECIMALS_MAX);
        return Ok(vm.new_pyobj(format!("{value:.decimals$}").parse().unwrap_or(value)));
    }
    original.call(args, vm)
}

/// `sum`, with Neumaier's compensation for floats as in CPython 3.12 and later.
pub fn sum(mut args: FuncArgs, vm: &VirtualMachine) -> PyResult {
    args.args.extend(args.kwargs.shift_remove("start"));
    let (items, start): (ArgIterable, rustpython_vm::function::OptionalArg) = args.bind(vm)?;
    let mut total = start.unwrap_or_else(|| vm.new_pyobj(0));
    if total.class().is(vm.ctx.types.str_type) {
        return Err(vm.new_type_error("sum() can't sum strings [use ''.join(seq) instead]"));
    }
    let float = |value: &PyObject| {
        value
            .downcast_ref_if_exact::<PyFloat>(vm)
            .map(|float| float.to_f64())
    };
    let mut lost = 0.0;
    for item in items.iter(vm)? {
        let item = item?;
        meter::spend(1, vm)?;
        if let (Some(a), Some(b)) = (float(&total), float(&item)) {
            let (large, small) = if a.abs() >= b.abs() { (a, b) } else { (b, a) };
            lost += (large - (a + b)) + small;
        }
        total = vm._add(&total, &item)?;
    }
    Ok(match float(&total) {
        Some(total) if lost != 0.0 && lost.is_finite() => vm.new_pyobj(total + lost),
        _ => total,
    })
}

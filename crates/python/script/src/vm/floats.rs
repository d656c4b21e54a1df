//! Float operations that must give the same result on every platform, or count their steps.

use rustpython_vm::builtins::{PyFloat, PyInt, try_bigint_to_f64};
use rustpython_vm::function::{ArgIterable, FuncArgs};
use rustpython_vm::{AsObject as _, PyObject, PyResult, VirtualMachine};

use crate::meter;

pub fn install(vm: &VirtualMachine) {
    let slots = &vm.ctx.types.float_type.slots.as_number;
    for slot in [&slots.power, &slots.right_power] {
        slot.store(Some(power));
    }
}

/// Two numbers as floats; `None` if either is something else.
pub fn operands(a: &PyObject, b: &PyObject, vm: &VirtualMachine) -> PyResult<Option<(f64, f64)>> {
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

/// Raises a float to a power with `libm`, which gives the same bits everywhere, unlike the
/// platform's `pow`.
pub fn power(a: &PyObject, b: &PyObject, modulus: &PyObject, vm: &VirtualMachine) -> PyResult {
    let Some((base, exponent)) = operands(a, b, vm)?.filter(|_| vm.is_none(modulus)) else {
        return Ok(vm.ctx.not_implemented());
    };
    let result = libm::pow(base, exponent);
    if !base.is_finite() || !exponent.is_finite() || result.is_finite() {
        Ok(vm.new_pyobj(result))
    } else if result.is_nan() {
        let length = libm::pow(-base, exponent);
        let angle = std::f64::consts::PI * exponent;
        let parts = (length * libm::cos(angle), length * libm::sin(angle));
        vm.ctx.types.complex_type.as_object().call(parts, vm)
    } else if base == 0.0 {
        Err(vm.new_zero_division_error("zero to a negative power"))
    } else {
        Err(vm.new_overflow_error("result too large"))
    }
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
    let mut compensation = 0.0;
    for item in items.iter(vm)? {
        let item = item?;
        meter::spend(1, vm)?;
        if let (Some(a), Some(b)) = (float(&total), float(&item)) {
            let (large, small) = if a.abs() >= b.abs() { (a, b) } else { (b, a) };
            compensation += (large - (a + b)) + small;
        }
        total = vm._add(&total, &item)?;
    }
    Ok(match float(&total) {
        Some(total) if compensation != 0.0 && compensation.is_finite() => {
            vm.new_pyobj(total + compensation)
        }
        _ => total,
    })
}

//! The built-in names that every realm starts with.

use std::cell::OnceCell;

use faultline_runtime::text::excerpt;
use malachite_bigint::{BigInt, Sign};
use rustpython_compiler::Mode;
use rustpython_vm::builtins::{PyDict, PyDictRef, PyIntRef, PyStr, PyStrRef};
use rustpython_vm::function::FuncArgs;
use rustpython_vm::{AsObject as _, Py, PyObjectRef, PyPayload as _, PyResult, VirtualMachine};
use sha2::{Digest as _, Sha256};

use super::{floats, guards, identity, import, record};
use crate::error::Kind;
use crate::{compile, data, meter, realm};

thread_local! {
    static PRISTINE: OnceCell<&'static PyDictRef> = const { OnceCell::new() };
}

fn pristine() -> &'static Py<PyDict> {
    PRISTINE.with(|cell| *cell.get().expect("the interpreter has started"))
}

/// A copy of the built-ins for a new realm.
pub fn fresh(vm: &VirtualMachine) -> PyDictRef {
    pristine().copy().into_ref(&vm.ctx)
}

/// The names of all built-ins.
pub fn names() -> Vec<String> {
    let names = pristine().keys_vec().into_iter();
    names
        .filter_map(|name| Some(name.downcast_ref::<PyStr>()?.to_string()))
        .collect()
}

pub fn install(vm: &VirtualMachine) -> PyResult<()> {
    let names = vm.builtins.dict().copy().into_ref(&vm.ctx);
    for name in [
        "__loader__",
        "__spec__",
        "breakpoint",
        "exit",
        "quit",
        "help",
    ] {
        names.pop_item(name, vm)?;
    }
    macro_rules! define {
        ($name:expr, $function:expr) => {
            names.set_item($name, vm.new_function($name, $function).into(), vm)?
        };
    }
    define!("__import__", import::by_program);
    define!("compile", compile_text);
    define!("hash", identity::hash);
    define!("id", identity::id);
    define!("print", print);
    define!("sum", floats::sum);
    for (name, mode) in [("eval", Mode::Eval), ("exec", Mode::Exec)] {
        let original = names.get_item(name, vm)?;
        define!(name, move |args: FuncArgs, vm: &VirtualMachine| evaluate(
            &original, mode, args, vm
        ));
    }
    let original = names.get_item("ord", vm)?;
    define!("ord", move |text: PyObjectRef, vm: &VirtualMachine| ord(
        &original, text, vm
    ));
    for name in ["max", "min", "sorted"] {
        let original = names.get_item(name, vm)?;
        define!(name, move |args: FuncArgs, vm: &VirtualMachine| {
            guards::linear(&original, args, vm)
        });
    }
    for name in ["input", "open"] {
        define!(name, move |_: FuncArgs, vm: &VirtualMachine| -> PyResult {
            Err(vm.new_runtime_error(format!(
                "{name}() is not available: a simulated program has no files or keyboard"
            )))
        });
    }

    // Programs written for Starlark use these without an import.
    define!("sha256", sha256);
    define!("struct", record::from_keywords);
    define!("fail", fail);
    define!("random", |vm: &VirtualMachine| -> PyResult<f64> {
        Ok(realm::current(vm)?.random.borrow_mut().unit())
    });
    define!("randint", randint);
    define!("choice", choice);
    let types = &vm.ctx.types;
    for (class, name) in [
        (types.str_type, "elems"),
        (types.str_type, "codepoints"),
        (types.bytes_type, "elems"),
    ] {
        let items = |text: PyObjectRef, vm: &VirtualMachine| {
            vm.ctx.types.list_type.as_object().call((text,), vm)
        };
        class.set_attr(
            vm.ctx.intern_str(name),
            vm.new_method(name, class, items).into(),
        );
    }
    PRISTINE
        .with(|cell| cell.set(Box::leak(Box::new(names))))
        .ok();
    Ok(())
}

/// A faster `ord`. The VM's builds and discards an exception on every call, which doubles the time
/// that a typical hash function takes.
fn ord(original: &PyObjectRef, value: PyObjectRef, vm: &VirtualMachine) -> PyResult {
    match value.downcast_ref::<PyStr>().map(|text| text.as_bytes()) {
        Some([ascii]) => Ok(vm.new_pyobj(*ascii)),
        None if value.fast_isinstance(vm.ctx.types.int_type) => {
            Err(vm.new_type_error("ord() expected string of length 1, but int found"))
        }
        _ => original.call((value,), vm),
    }
}

fn joined(values: &[PyObjectRef], separator: &str, vm: &VirtualMachine) -> PyResult<String> {
    let mut text = String::new();
    for (index, value) in values.iter().enumerate() {
        text.push_str(if index > 0 { separator } else { "" });
        text.push_str(&value.str(vm)?.to_string_lossy());
        meter::spend(1, vm)?;
    }
    Ok(text)
}

fn print(args: FuncArgs, vm: &VirtualMachine) -> PyResult<()> {
    let option = |name: &str, default: &str| {
        let text = args
            .kwargs
            .get(name)
            .and_then(|value| value.downcast_ref::<PyStr>());
        text.map_or_else(
            || default.to_owned(),
            |text| text.to_string_lossy().into_owned(),
        )
    };
    meter::print(&(joined(&args.args, &option("sep", " "), vm)? + &option("end", "\n")));
    Ok(())
}

fn compiled(text: &Py<PyStr>, mode: Mode, vm: &VirtualMachine) -> PyResult {
    let text = text.to_string_lossy();
    meter::spend(text.len() as u64, vm)?;
    let text = if matches!(mode, Mode::Eval) {
        text.trim_start()
    } else {
        &text
    };
    match compile::dynamic(text, mode) {
        Ok(code) => Ok(vm.ctx.new_code(code).into()),
        Err(error) if error.kind == Kind::Stopped => {
            let trip = meter::Trip {
                cause: error.cause,
                ..meter::Trip::here(error.kind, error.message, vm)
            };
            Err(meter::trip_with(trip, vm))
        }
        Err(error) => {
            let message = error.message.trim_start_matches("SyntaxError: ");
            Err(vm
                .ctx
                .exceptions
                .syntax_error
                .as_object()
                .call((message,), vm)?
                .try_into_value(vm)?)
        }
    }
}

fn compile_text(
    text: PyStrRef,
    _file: PyObjectRef,
    mode: PyStrRef,
    _: FuncArgs,
    vm: &VirtualMachine,
) -> PyResult {
    compiled(
        &text,
        if mode.to_str() == Some("eval") {
            Mode::Eval
        } else {
            Mode::Exec
        },
        vm,
    )
}

/// `eval` and `exec`, with step counting in the code and the realm's built-ins in its globals.
fn evaluate(
    original: &PyObjectRef,
    mode: Mode,
    mut args: FuncArgs,
    vm: &VirtualMachine,
) -> PyResult {
    if let Some(source) = args.args.first_mut()
        && !source.class().is(vm.ctx.types.code_type)
    {
        *source = compiled(&*source.clone().try_into_value::<PyStrRef>(vm)?, mode, vm)?;
    }
    let globals = args.args.get(1).or(args.kwargs.get("globals"));
    if let Some(globals) = globals.and_then(|globals| globals.downcast_ref::<PyDict>())
        && !globals.contains_key("__builtins__", vm)
    {
        globals.set_item(
            "__builtins__",
            realm::current(vm)?.builtins.clone().into(),
            vm,
        )?;
    }
    original.call(args, vm)
}

fn sha256(value: PyObjectRef, vm: &VirtualMachine) -> PyResult<BigInt> {
    let Some(text) = value.downcast_ref::<PyStr>() else {
        let description = data::describe(&value);
        return Err(vm.new_type_error(format!(
            "sha256() takes a string, not {description}: write sha256(str(x))"
        )));
    };
    meter::spend(1 + text.byte_len() as u64 / 64, vm)?;
    let digest = Sha256::digest(text.to_string_lossy().as_bytes());
    Ok(BigInt::from_bytes_be(Sign::Plus, &digest))
}

fn fail(args: FuncArgs, vm: &VirtualMachine) -> PyResult {
    Err(vm.new_runtime_error(format!("fail: {}", joined(&args.args, " ", vm)?)))
}

fn randint(low: PyIntRef, high: PyIntRef, vm: &VirtualMachine) -> PyResult<BigInt> {
    let (low, high) = (low.as_bigint(), high.as_bigint());
    if low > high {
        return Err(vm.new_value_error(format!(
            "randint(a, b) needs a <= b, but {low} is greater than {high}"
        )));
    }
    let realm = realm::current(vm)?;
    let mut random = realm.random.borrow_mut();
    let width = high - low;
    if let Ok(width) = u64::try_from(&width) {
        return Ok(low + BigInt::from(random.range(0, width)));
    }
    // With 64 spare bits, the remainder's bias is negligible.
    let words = (0..width.bits() / 64 + 2).map(|_| random.range(0, u64::MAX));
    let bytes: Vec<u8> = words.flat_map(u64::to_be_bytes).collect();
    Ok(low + BigInt::from_bytes_be(Sign::Plus, &bytes) % (width + BigInt::from(1)))
}

fn choice(items: PyObjectRef, vm: &VirtualMachine) -> PyResult {
    let length = items.length(vm)?;
    if length == 0 {
        return Err(vm.new_index_error(format!(
            "cannot choose from {}",
            excerpt(&items.repr(vm)?.to_string_lossy())
        )));
    }
    let index = realm::current(vm)?.random.borrow_mut().index(length);
    items.get_item(&index, vm)
}

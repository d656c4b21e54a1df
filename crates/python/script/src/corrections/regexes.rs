//! Corrections to regular expressions. Those to the pattern compiler are in `library.rs`.

use std::cell::RefCell;
use std::mem::ManuallyDrop;
use std::sync::LazyLock;

use malachite_bigint::Sign;
use rustpython_vm::builtins::{PyInt, PyList, PyStr, PyTuple};
use rustpython_vm::function::FuncArgs;
use rustpython_vm::{AsObject as _, PyObject, PyObjectRef, PyResult, VirtualMachine};

use super::unicode;
use crate::meter;
use crate::vm::import::{native_class, native_names};
use crate::vm::patch::wrap_method;

/// Codes from `re._constants`.
const CATEGORY_DIGIT: u32 = 0;
const CATEGORY_NOT_DIGIT: u32 = 1;
const CATEGORY_WORD: u32 = 4;
const CATEGORY_NOT_WORD: u32 = 5;
const CATEGORY_UNI_WORD: u32 = 14;
const CATEGORY_UNI_NOT_WORD: u32 = 15;
const CATEGORY: u32 = 8;
const NEGATE: u32 = 21;
const RANGE: u32 = 22;

/// The arguments that limit a search to part of a text.
const BOUNDS: [&str; 2] = ["pos", "endpos"];
type Bounds = [Option<usize>; 2];

thread_local! {
    /// The `pos` and `endpos` of each match that was found with them, since RustPython's matches do
    /// not store them. It is never dropped, because dropping Python objects needs thread-locals
    /// that may already be gone.
    static MATCH_BOUNDS: ManuallyDrop<RefCell<Vec<(PyObjectRef, Bounds)>>> =
        const { ManuallyDrop::new(RefCell::new(Vec::new())) };
}

pub fn install(vm: &VirtualMachine) -> PyResult<()> {
    let ranges = vm.new_function("category_ranges", category_ranges);
    native_names("_sre", vm)?.set_item("category_ranges", ranges.into(), vm)?;

    let pattern = native_class("_sre", "Pattern", vm)?;
    for name in ["match", "fullmatch", "search"] {
        wrap_method(pattern, name, vm, |original, mut args, vm| {
            let bounds = clamp_bounds(&mut args, vm);
            let found = original.call(args, vm)?;
            if bounds != [None; 2] && !vm.is_none(&found) {
                remember_bounds(found.clone(), bounds);
            }
            Ok(found)
        });
    }
    wrap_method(pattern, "finditer", vm, |original, mut args, vm| {
        let bounds = clamp_bounds(&mut args, vm);
        let matches = original.call(args, vm)?;
        if bounds == [None; 2] {
            return Ok(matches);
        }
        let remember = vm.new_function("finditer", move |found: PyObjectRef| {
            remember_bounds(found.clone(), bounds);
            found
        });
        vm.ctx
            .types
            .map_type
            .as_object()
            .call((remember, matches), vm)
    });
    wrap_method(pattern, "findall", vm, findall);
    wrap_method(pattern, "sub", vm, substitute);
    wrap_method(pattern, "subn", vm, substitute);

    let found = native_class("_sre", "Match", vm)?;
    wrap_method(found, "expand", vm, |_, args, vm| {
        vm.import("re", 0)?.get_attr("_expand", vm)?.call(args, vm)
    });
    for (index, name) in BOUNDS.into_iter().enumerate() {
        let get = move |found: PyObjectRef, vm: &VirtualMachine| bound(&found, index, vm);
        let getter = vm.ctx.new_readonly_getset(name, found, get);
        found.set_attr(vm.ctx.intern_str(name), getter.into());
    }
    Ok(())
}

/// The first character of each run of characters that pass a test, and the first one after it. No
/// letter or digit lies beyond the first four planes.
fn edges(test: fn(char) -> bool) -> Vec<u32> {
    let passes = |code| char::from_u32(code).is_some_and(test);
    let changes = (1..0x4_0000).filter(|code| passes(*code) != passes(code - 1));
    changes.collect()
}

fn ranges(edges: &[u32]) -> Vec<u32> {
    let runs = edges.chunks(2);
    runs.flat_map(|run| [RANGE, run[0], run[1] - 1]).collect()
}

/// The instructions that match `\d`, `\D`, `\w` or `\W` in a set of characters; none for other
/// categories. Those for `\w` decide on some characters for the whole set, so they must come last.
fn category_ranges(category: u32, vm: &VirtualMachine) -> Vec<PyObjectRef> {
    static DIGITS: LazyLock<Vec<u32>> = LazyLock::new(|| edges(|c| unicode::decimal(c).is_some()));
    /// Characters that only the matcher takes for letters, such as Devanagari's vowel signs.
    static MARKS: LazyLock<Vec<u32>> =
        LazyLock::new(|| edges(|c| !unicode::is_alpha(c) && c.is_alphabetic() && !c.is_numeric()));
    let codes = match category {
        CATEGORY_DIGIT => ranges(&DIGITS),
        CATEGORY_NOT_DIGIT => ranges(&[&[0], &DIGITS[..], &[char::MAX as u32 + 1]].concat()),
        // ASCII is decided first, which spares it the long list.
        CATEGORY_WORD => [
            &[CATEGORY, CATEGORY_WORD, NEGATE, RANGE, 0, 0x7F][..],
            &ranges(&MARKS),
            &[NEGATE, CATEGORY, CATEGORY_UNI_WORD],
        ]
        .concat(),
        CATEGORY_NOT_WORD => [&[CATEGORY, CATEGORY_UNI_NOT_WORD], &ranges(&MARKS)[..]].concat(),
        _ => Vec::new(),
    };
    codes.into_iter().map(|code| vm.new_pyobj(code)).collect()
}

/// Brings `pos` and `endpos` into the range that the matcher accepts, and returns them.
fn clamp_bounds(args: &mut FuncArgs, vm: &VirtualMachine) -> Bounds {
    [0, 1].map(|index| {
        let given = args.args.get_mut(2 + index);
        let given = given.or(args.kwargs.get_mut(BOUNDS[index]))?;
        let number = given.downcast_ref::<PyInt>()?.as_bigint();
        let bound = match number.sign() {
            Sign::Minus => 0,
            _ => usize::try_from(number).unwrap_or(usize::MAX),
        };
        *given = vm.new_pyobj(bound);
        Some(bound)
    })
}

fn remember_bounds(found: PyObjectRef, bounds: Bounds) {
    MATCH_BOUNDS.with(|known| {
        let known = &mut *known.borrow_mut();
        if known.len() == known.capacity() {
            meter::muted(|| known.retain(|(found, _)| found.strong_count() > 1));
            known.reserve(known.len());
        }
        known.push((found, bounds));
    });
}

/// A match's `pos` or `endpos`. RustPython wrongly gives the match's own span for these.
fn bound(found: &PyObject, index: usize, vm: &VirtualMachine) -> PyResult<usize> {
    let length = found.get_attr("string", vm)?.length(vm)?;
    let given = MATCH_BOUNDS.with(|known| {
        let known = known.borrow();
        known.iter().rfind(|(other, _)| other.is(found))?.1[index]
    });
    Ok(given.map_or([0, length][index], |given| given.min(length)))
}

/// Wraps a substitution so that a replacement function that returns `None` deletes the match.
fn substitute(original: &PyObjectRef, mut args: FuncArgs, vm: &VirtualMachine) -> PyResult {
    if let Some(function) = args.args.get_mut(1).filter(|it| it.is_callable()) {
        let re = vm.import("re", 0)?;
        *function = vm.call_method(&re, "_or_nothing", (function.clone(),))?;
    }
    original.call(args, vm)
}

/// Wraps `findall` so that a group that takes no part in a match gives an empty text, of the same
/// type as the one searched.
fn findall(original: &PyObjectRef, mut args: FuncArgs, vm: &VirtualMachine) -> PyResult {
    clamp_bounds(&mut args, vm);
    let text = args.args.get(1).or(args.kwargs.get("string"));
    let is_str = text.is_some_and(|text| text.downcastable::<PyStr>());
    let empty: PyObjectRef = if is_str {
        vm.ctx.empty_str.to_owned().into()
    } else {
        vm.ctx.new_bytes(Vec::new()).into()
    };
    let found = original.call(args, vm)?;
    let filled = |group: &PyObjectRef| {
        let is_missing = vm.is_none(group) || (!is_str && group.downcastable::<PyStr>());
        if is_missing { &empty } else { group }.clone()
    };
    if let Some(list) = found.downcast_ref::<PyList>() {
        for item in list.borrow_vec_mut().iter_mut() {
            *item = match item.downcast_ref::<PyTuple>() {
                Some(groups) => vm.ctx.new_tuple(groups.iter().map(filled).collect()).into(),
                None => filled(item),
            };
        }
    }
    Ok(found)
}

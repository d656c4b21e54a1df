//! Corrections to the methods of `str` that count bytes instead of characters, or only handle
//! ASCII.
//!
//! A correction returns `None` to leave a call to RustPython, which also reports wrong arguments.

use std::fmt::Write as _;

use rustpython_vm::builtins::{PyDict, PyInt, PySlice, PyStr, PyStrRef};
use rustpython_vm::function::FuncArgs;
use rustpython_vm::protocol::PyMapping;
use rustpython_vm::{AsObject as _, PyObject, PyObjectRef, PyResult, VirtualMachine};
use unicode_casing::CharExt;

use super::unicode::{self, is_cased, is_space, is_titlecase};
use crate::meter;
use crate::vm::patch::{wrap_method, wrap_slot};

pub fn install(vm: &VirtualMachine) {
    correct_slices(vm);
    correct_repr(vm);
    correct_predicates(vm);
    for (name, from_end) in [("split", false), ("rsplit", true)] {
        correct(name, vm, move |call| split(call, from_end));
    }
    correct("strip", vm, |call| strip(call, true, true));
    correct("lstrip", vm, |call| strip(call, true, false));
    correct("rstrip", vm, |call| strip(call, false, true));
    correct("capitalize", vm, |call| recase(call, capitalize));
    correct("swapcase", vm, |call| recase(call, swapcase));
    correct("title", vm, |call| recase(call, title));
    correct("count", vm, count);
    correct("expandtabs", vm, expandtabs);
    correct("replace", vm, replace);
    correct("translate", vm, translate);
    correct("zfill", vm, zfill);
    for class in [vm.ctx.types.bytes_type, vm.ctx.types.bytearray_type] {
        // RustPython's `isspace` does not count the vertical tab as whitespace, but its `strip`
        // does, so test whether stripping leaves nothing.
        wrap_method(class, "isspace", vm, |_, args, vm| {
            let bytes: PyObjectRef = args.bind(vm)?;
            let rest = vm.call_method(&bytes, "strip", ())?;
            Ok(vm.new_pyobj(bytes.length(vm)? > 0 && rest.length(vm)? == 0))
        });
    }
}

/// A call of a method.
struct Call<'a> {
    text: &'a str,
    args: &'a FuncArgs,
    vm: &'a VirtualMachine,
}

impl<'a> Call<'a> {
    /// The arguments, if they fit these parameters. An empty name stands for a positional-only
    /// parameter.
    fn bind<const N: usize>(&self, names: [&str; N]) -> Option<[Option<&'a PyObjectRef>; N]> {
        let positional = &self.args.args[1..];
        let keywords = &self.args.kwargs;
        let bound: [_; N] = std::array::from_fn(|index| {
            positional.get(index).or_else(|| keywords.get(names[index]))
        });
        (bound.iter().flatten().count() == positional.len() + keywords.len()).then_some(bound)
    }

    fn is_absent(&self, argument: Option<&PyObjectRef>) -> bool {
        argument.is_none_or(|argument| self.vm.is_none(argument))
    }

    fn return_str(&self, text: &str) -> Option<PyResult> {
        Some(Ok(self.vm.ctx.new_str(text).into()))
    }
}

fn as_text(value: &PyObject) -> Option<&str> {
    value.downcast_ref::<PyStr>()?.to_str()
}

fn as_number(value: Option<&PyObjectRef>, default: i64) -> Option<i64> {
    value.map_or(Some(default), |value| {
        value.downcast_ref::<PyInt>()?.as_bigint().try_into().ok()
    })
}

/// A count of which any negative value means "all".
fn as_limit(value: Option<&PyObjectRef>) -> Option<usize> {
    Some(usize::try_from(as_number(value, -1)?).unwrap_or(usize::MAX))
}

fn correct(
    name: &'static str,
    vm: &VirtualMachine,
    correction: impl Fn(&Call<'_>) -> Option<PyResult> + 'static,
) {
    wrap_method(
        vm.ctx.types.str_type,
        name,
        vm,
        move |original, args, vm| {
            let text = args.args.first().and_then(|text| as_text(text));
            let call = text.map(|text| Call {
                text,
                args: &args,
                vm,
            });
            match call.and_then(|call| correction(&call)) {
                Some(result) => result,
                None => original.call(args, vm),
            }
        },
    );
}

/// Recounts the length of string slices, since RustPython may record one too many for a slice with
/// a step.
fn correct_slices(vm: &VirtualMachine) {
    fn recount(part: PyObjectRef, vm: &VirtualMachine) -> PyObjectRef {
        match part.downcast_ref::<PyStr>() {
            Some(part) => vm.ctx.new_str(part.as_wtf8()).into(),
            None => part,
        }
    }
    let class = vm.ctx.types.str_type;
    wrap_method(class, "__getitem__", vm, |original, args, vm| {
        Ok(recount(original.call(args, vm)?, vm))
    });
    wrap_slot!(class.slots.as_mapping.subscript, |original,
                                                  text: PyMapping<'_>,
                                                  index: &PyObject,
                                                  vm: &VirtualMachine|
     -> PyResult {
        let part = original(text, index, vm)?;
        let has_step = (index.downcast_ref::<PySlice>()).is_some_and(|it| it.step.is_some());
        Ok(if has_step { recount(part, vm) } else { part })
    });
}

/// Corrects `repr` of a string. RustPython escapes every character that is newer than its Unicode
/// tables, such as many emoji.
fn correct_repr(vm: &VirtualMachine) {
    correct("__repr__", vm, |call| {
        call.bind([])?;
        call.return_str(&repr(call.text)?)
    });
    wrap_slot!(
        vm.ctx.types.str_type.slots.repr,
        |original, text: &PyObject, vm: &VirtualMachine| -> PyResult<PyStrRef> {
            match as_text(text).and_then(repr) {
                Some(shown) => Ok(vm.ctx.new_str(shown)),
                None => original(text, vm),
            }
        }
    );
}

fn repr(text: &str) -> Option<String> {
    if text.is_ascii() {
        return None;
    }
    let quote = if text.contains('\'') && !text.contains('"') {
        '"'
    } else {
        '\''
    };
    let mut escaped = String::from(quote);
    for c in text.chars() {
        let written = match (c, u32::from(c)) {
            ('\\' | '\n' | '\r' | '\t', _) => write!(escaped, "{}", c.escape_default()),
            _ if c == quote => write!(escaped, "\\{c}"),
            _ if unicode::is_printable(c) => escaped.write_char(c),
            (_, code @ ..=0xFF) => write!(escaped, "\\x{code:02x}"),
            (_, code @ ..=0xFFFF) => write!(escaped, "\\u{code:04x}"),
            (_, code) => write!(escaped, "\\U{code:08x}"),
        };
        written.ok()?;
    }
    escaped.push(quote);
    Some(escaped)
}

fn correct_predicates(vm: &VirtualMachine) {
    type Test = fn(&str) -> bool;
    let tests: [(_, Test); 7] = [
        ("isalnum", |text| text.chars().all(unicode::is_alnum)),
        ("isalpha", |text| text.chars().all(unicode::is_alpha)),
        ("isdigit", |text| text.chars().all(unicode::is_digit)),
        ("isnumeric", |text| text.chars().all(unicode::is_numeric)),
        ("isprintable", |text| {
            text.chars().all(unicode::is_printable)
        }),
        ("islower", |text| has_only_case(text, char::is_lowercase)),
        ("isupper", |text| has_only_case(text, char::is_uppercase)),
    ];
    for (name, test) in tests {
        correct(name, vm, move |call| {
            call.bind([])?;
            (!call.text.is_ascii()).then(|| Ok(call.vm.new_pyobj(test(call.text))))
        });
    }
}

fn has_only_case(text: &str, is_case: fn(char) -> bool) -> bool {
    text.chars().any(is_case) && text.chars().filter(|c| is_cased(*c)).all(is_case)
}

fn split(call: &Call<'_>, from_end: bool) -> Option<PyResult> {
    let [separator, limit] = call.bind(["sep", "maxsplit"])?;
    if !call.is_absent(separator) {
        return None;
    }
    let limit = as_limit(limit)?;
    let mut rest = call.text;
    let mut words = Vec::new();
    loop {
        rest = if from_end {
            rest.trim_end_matches(is_space)
        } else {
            rest.trim_start_matches(is_space)
        };
        if rest.is_empty() {
            break;
        }
        let halves = if words.len() == limit {
            None
        } else if from_end {
            rest.rsplit_once(is_space).map(|(rest, word)| (word, rest))
        } else {
            rest.split_once(is_space)
        };
        let word;
        (word, rest) = halves.unwrap_or((rest, ""));
        words.push(call.vm.ctx.new_str(word).into());
    }
    if from_end {
        words.reverse();
    }
    Some(Ok(call.vm.ctx.new_list(words).into()))
}

fn strip(call: &Call<'_>, start: bool, end: bool) -> Option<PyResult> {
    let [unwanted] = call.bind([""])?;
    let unwanted = if call.is_absent(unwanted) {
        None
    } else {
        Some(as_text(unwanted?)?)
    };
    let is_unwanted = |c| unwanted.map_or_else(|| is_space(c), |all| all.contains(c));
    let mut text = call.text;
    if start {
        text = text.trim_start_matches(is_unwanted);
    }
    if end {
        text = text.trim_end_matches(is_unwanted);
    }
    call.return_str(text)
}

enum Case {
    Lower,
    Title,
    Upper,
}

/// Changes the case of each character, as chosen from it and the one before.
fn recase(call: &Call<'_>, choose: fn(Option<char>, char) -> Case) -> Option<PyResult> {
    call.bind([])?;
    // The lower case of sigma depends on its place in the word.
    let lowered = call.text.to_lowercase();
    let mut lowered = lowered.chars();
    let mut result = String::new();
    let mut previous = None;
    for c in call.text.chars() {
        let mut lower = lowered.by_ref().take(c.to_lowercase().len());
        match choose(previous.replace(c), c) {
            Case::Lower => result.extend(&mut lower),
            Case::Title => result.extend(CharExt::to_titlecase(c)),
            Case::Upper => result.extend(c.to_uppercase()),
        }
        lower.for_each(drop);
    }
    call.return_str(&result)
}

fn capitalize(previous: Option<char>, _: char) -> Case {
    previous.map_or(Case::Title, |_| Case::Lower)
}

fn swapcase(_: Option<char>, c: char) -> Case {
    if c.is_lowercase() {
        Case::Upper
    } else if is_titlecase(c) {
        Case::Title
    } else {
        Case::Lower
    }
}

fn title(previous: Option<char>, _: char) -> Case {
    if previous.is_some_and(is_cased) {
        Case::Lower
    } else {
        Case::Title
    }
}

/// Corrects `count("")`: the empty string occurs between characters, not between bytes.
fn count(call: &Call<'_>) -> Option<PyResult> {
    let [needle, start, end] = call.bind([""; 3])?;
    as_text(needle?).filter(|needle| needle.is_empty())?;
    let length = call.text.chars().count() as i64;
    let position = |given: Option<_>, default| {
        let position = as_number(given.filter(|_| !call.is_absent(given)), default)?;
        Some(if position < 0 {
            (position + length).max(0)
        } else {
            position
        })
    };
    let count = position(end, length)?.min(length) - position(start, 0)? + 1;
    Some(Ok(call.vm.new_pyobj(count.max(0))))
}

fn replace(call: &Call<'_>) -> Option<PyResult> {
    let [old, new, limit] = call.bind(["", "", "count"])?;
    as_text(old?).filter(|old| old.is_empty())?;
    call.return_str(&call.text.replacen("", as_text(new?)?, as_limit(limit)?))
}

fn expandtabs(call: &Call<'_>) -> Option<PyResult> {
    let [size] = call.bind(["tabsize"])?;
    let size = usize::try_from(as_number(size, 8)?.max(0)).unwrap_or(usize::MAX);
    let max_spaces = call.text.matches('\t').count().saturating_mul(size);
    if let Err(error) = meter::allow_bytes(max_spaces, call.vm) {
        return Some(Err(error));
    }
    let mut result = String::new();
    let mut column = 0;
    for c in call.text.chars() {
        let (c, times) = match c {
            '\t' if size == 0 => continue,
            '\t' => (' ', size - column % size),
            _ => (c, 1),
        };
        result.extend(std::iter::repeat_n(c, times));
        column = if matches!(c, '\n' | '\r') {
            0
        } else {
            column + times
        };
    }
    call.return_str(&result)
}

/// Corrects `translate` for a table that is a sequence, which must leave the characters beyond its
/// end unchanged.
fn translate(call: &Call<'_>) -> Option<PyResult> {
    let [table] = call.bind([""])?;
    let vm = call.vm;
    let table = table.filter(|table| !table.downcastable::<PyDict>())?;
    let translated = || {
        let entries = vm.ctx.new_dict();
        for code in call.text.chars().map(|c| vm.new_pyobj(u32::from(c))) {
            match table.get_item(&*code, vm) {
                Ok(entry) => entries.set_item(&*code, entry, vm)?,
                Err(error) if error.fast_isinstance(vm.ctx.exceptions.lookup_error) => {}
                Err(error) => return Err(error),
            }
        }
        vm.call_method(&vm.new_pyobj(call.text), "translate", (entries,))
    };
    Some(translated())
}

fn zfill(call: &Call<'_>) -> Option<PyResult> {
    let [width] = call.bind([""])?;
    let width = usize::try_from(as_number(Some(width?), 0)?).ok()?;
    let zeros = "0".repeat(width.saturating_sub(call.text.chars().count()));
    let (sign, rest) = (call.text).split_at(call.text.starts_with(['+', '-']).into());
    call.return_str(&[sign, &zeros, rest].concat())
}

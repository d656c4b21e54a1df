//! The `%` operator of strings.

use std::slice;

use rustpython_vm::builtins::{PyInt, PyStr, PyTuple};
use rustpython_vm::common::wtf8::Wtf8Buf;
use rustpython_vm::{AsObject as _, PyObject, PyObjectRef, PyResult, VirtualMachine};

use super::spec::{Reader, Spec, affordable};
use super::{character, convert, floats, whole_number};
use crate::meter;
use crate::vm::patch::wrap_method;

pub fn install(vm: &VirtualMachine) {
    let class = vm.ctx.types.str_type;
    class.slots.as_number.remainder.store(Some(remainder));
    wrap_method(class, "__mod__", vm, |_, args, vm| {
        let (template, values): (PyObjectRef, PyObjectRef) = args.bind(vm)?;
        remainder(&template, &values, vm)
    });
}

fn remainder(template: &PyObject, values: &PyObject, vm: &VirtualMachine) -> PyResult {
    let Some(template) = template.downcast_ref::<PyStr>() else {
        return Ok(vm.ctx.not_implemented());
    };
    let template = template.to_string_lossy();
    let values = values.to_owned();
    let tuple = values.downcast_ref::<PyTuple>();
    let is_mapping = tuple.is_none()
        && !values.downcastable::<PyStr>()
        && values.class().has_attr(vm.ctx.names.__getitem__);
    let mut filler = Filler {
        template: &template,
        reader: Reader(&template),
        values: tuple.map_or(slice::from_ref(&values), |tuple| tuple.as_slice()),
        mapping: is_mapping.then_some(&*values),
        vm,
    };
    let mut result = Wtf8Buf::new();
    while let Some((plain, rest)) = filler.reader.0.split_once('%') {
        result.push_str(plain);
        filler.reader.0 = rest;
        match filler.reader.one_of("%") {
            Some(percent) => result.push_char(percent),
            None => result.push_wtf8(&filler.field()?),
        }
        meter::spend(0, vm)?;
    }
    result.push_str(filler.reader.0);
    if !filler.values.is_empty() && !is_mapping {
        return Err(vm.new_type_error("not all arguments converted during string formatting"));
    }
    Ok(vm.new_pyobj(result))
}

struct Filler<'a> {
    template: &'a str,
    reader: Reader<'a>,
    /// The values that have not been used yet.
    values: &'a [PyObjectRef],
    mapping: Option<&'a PyObject>,
    vm: &'a VirtualMachine,
}

impl Filler<'_> {
    /// Reads what follows a `%`, and formats its value.
    fn field(&mut self) -> PyResult<Wtf8Buf> {
        let vm = self.vm;
        let named = self.reader.one_of("(").map(|_| self.named()).transpose()?;
        let flags: String = std::iter::from_fn(|| self.reader.one_of("-+ #0")).collect();
        let (is_negative, width) = self.size()?;
        let precision = self.reader.one_of(".").map(|_| self.size()).transpose()?;
        self.reader.one_of("hlL");
        let kind = self.reader.any();
        let kind = kind.ok_or_else(|| vm.new_value_error("incomplete format"))?;
        let value = named.map_or_else(|| self.next(), Ok)?;
        let (fill, align) = if is_negative || flags.contains('-') {
            (' ', '<')
        } else if flags.contains('0') && !"acrs".contains(kind) {
            ('0', '=')
        } else {
            (' ', '>')
        };
        let mut spec = Spec {
            fill,
            align,
            sign: ['+', ' '].into_iter().find(|sign| flags.contains(*sign)),
            is_alternate: flags.contains('#'),
            width,
            precision: precision.map(|(is_negative, size)| if is_negative { 0 } else { size }),
            kind: Some(kind),
            ..Spec::default()
        };
        match kind {
            'd' | 'i' | 'u' | 'o' | 'x' | 'X' => integer(&value, kind, &spec, vm),
            'e' | 'E' | 'f' | 'F' | 'g' | 'G' => {
                Ok(floats::format(value.try_float(vm)?.to_f64(), &spec))
            }
            'c' => {
                spec.precision = None;
                Ok(spec.text(&letter(&value, vm)?))
            }
            _ => match convert(&value, kind, vm)? {
                Some(text) => Ok(spec.text(text.as_wtf8())),
                None => {
                    let index = self.template.chars().count() - self.reader.0.chars().count() - 1;
                    let code = u32::from(kind);
                    Err(vm.new_value_error(format!(
                        "unsupported format character '{kind}' ({code:#x}) at index {index}"
                    )))
                }
            },
        }
    }

    fn next(&mut self) -> PyResult {
        let value = self.values.split_off_first().cloned();
        value.ok_or_else(|| (self.vm).new_type_error("not enough arguments for format string"))
    }

    /// Reads the rest of `(key)`, which may itself contain brackets, and looks it up.
    fn named(&mut self) -> PyResult {
        let vm = self.vm;
        let mapping = self.mapping;
        let mapping = mapping.ok_or_else(|| vm.new_type_error("format requires a mapping"))?;
        let mut depth = 1;
        let halves = self.reader.0.split_once(|c| {
            depth += i32::from(c == '(') - i32::from(c == ')');
            depth == 0
        });
        let key;
        (key, self.reader.0) = halves.ok_or_else(|| vm.new_value_error("incomplete format key"))?;
        self.values = &[];
        mapping.get_item(key, vm)
    }

    /// A width or a precision, and whether `*` gave a negative one.
    fn size(&mut self) -> PyResult<(bool, usize)> {
        let vm = self.vm;
        if self.reader.one_of("*").is_none() {
            return Ok((false, self.reader.size(vm)?.unwrap_or(0)));
        }
        let size = self.next()?.downcast::<PyInt>();
        let size = size.map_err(|_| vm.new_type_error("* wants int"))?;
        let size: i64 = size.try_to_primitive(vm)?;
        let magnitude = size.unsigned_abs().try_into().unwrap_or(usize::MAX);
        Ok((size < 0, affordable(magnitude, vm)?))
    }
}

fn integer(value: &PyObject, kind: char, spec: &Spec, vm: &VirtualMachine) -> PyResult<Wtf8Buf> {
    let is_decimal = "diu".contains(kind);
    let truncated = || is_decimal.then(|| value.number().int(vm))?;
    let Some(number) = value.try_index_opt(vm).or_else(truncated) else {
        let expected = if is_decimal {
            "a real number"
        } else {
            "an integer"
        };
        let class = value.class().name();
        return Err(vm.new_type_error(format!(
            "%{kind} format: {expected} is required, not {class}"
        )));
    };
    Ok(whole_number(number?.as_bigint(), spec))
}

fn letter(value: &PyObject, vm: &VirtualMachine) -> PyResult<Wtf8Buf> {
    match (value.downcast_ref::<PyStr>(), value.try_index_opt(vm)) {
        (Some(text), _) if text.char_len() == 1 => Ok(text.as_wtf8().to_owned()),
        (_, Some(code)) => character(code?.as_bigint(), vm),
        _ => Err(vm.new_type_error("%c requires an int or a unicode character")),
    }
}

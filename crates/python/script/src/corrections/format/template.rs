//! `str.format` and `str.format_map`.

use rustpython_vm::builtins::PyStrRef;
use rustpython_vm::common::wtf8::Wtf8Buf;
use rustpython_vm::{PyObjectRef, PyResult, VirtualMachine};

use super::convert;
use super::spec::Reader;
use crate::meter;
use crate::vm::patch::wrap_method;

/// How deeply fields may nest: a field's specification may contain fields, but only one level deep.
const DEPTH_MAX: usize = 2;

pub fn install(vm: &VirtualMachine) {
    let class = vm.ctx.types.str_type;
    wrap_method(class, "format", vm, |original, args, vm| {
        let Some((template, values)) = args.args.split_first() else {
            return original.call(args, vm);
        };
        let named = |name: &str| {
            let value = args.kwargs.get(name).cloned();
            value.ok_or_else(|| vm.new_key_error(vm.new_pyobj(name)))
        };
        fill(
            template.clone().try_into_value(vm)?,
            Some(values),
            &named,
            vm,
        )
    });
    wrap_method(class, "format_map", vm, |_, args, vm| {
        let (template, mapping): (PyStrRef, PyObjectRef) = args.bind(vm)?;
        fill(template, None, &|name| mapping.get_item(name, vm), vm)
    });
}

fn fill(
    template: PyStrRef,
    values: Option<&[PyObjectRef]>,
    named: &dyn Fn(&str) -> PyResult,
    vm: &VirtualMachine,
) -> PyResult {
    let mut filler = Filler {
        values,
        named,
        is_automatic: None,
        used: 0,
        vm,
    };
    Ok(vm.new_pyobj(filler.fill(&template.to_string_lossy(), 1)?))
}

struct Filler<'a> {
    values: Option<&'a [PyObjectRef]>,
    named: &'a dyn Fn(&str) -> PyResult,
    /// Whether the fields are numbered automatically. The first positional field decides that.
    is_automatic: Option<bool>,
    used: usize,
    vm: &'a VirtualMachine,
}

/// `{name!conversion:spec}`
struct Field<'a> {
    name: &'a str,
    conversion: Option<char>,
    spec: &'a str,
}

impl<'a> Field<'a> {
    /// Reads what follows the opening brace.
    fn read(reader: &mut Reader<'a>) -> Result<Self, &'static str> {
        let mut is_in_key = false;
        let end = reader.0.find(|c| {
            is_in_key = c == '[' || (is_in_key && c != ']');
            !is_in_key && "{}!:".contains(c)
        });
        let name;
        (name, reader.0) = (reader.0).split_at(end.ok_or("expected '}' before end of string")?);
        let conversion = reader.one_of("!").and_then(|_| reader.any());
        let mut spec = "";
        match reader.any() {
            Some('}') => {}
            Some(':') => {
                let mut depth = 1;
                let halves = reader.0.split_once(|c| {
                    depth += i32::from(c == '{') - i32::from(c == '}');
                    depth == 0
                });
                (spec, reader.0) = halves.ok_or("unmatched '{' in format spec")?;
            }
            Some('{') if conversion.is_none() => return Err("unexpected '{' in field name"),
            _ => return Err("expected ':' after conversion specifier"),
        }
        Ok(Self {
            name,
            conversion,
            spec,
        })
    }
}

impl Filler<'_> {
    fn fill(&mut self, template: &str, depth: usize) -> PyResult<Wtf8Buf> {
        let vm = self.vm;
        let mut reader = Reader(template);
        let mut result = Wtf8Buf::new();
        while let Some(position) = reader.0.find(['{', '}']) {
            if depth > DEPTH_MAX {
                return Err(vm.new_value_error("Max string recursion exceeded"));
            }
            let brace = &reader.0[position..=position];
            result.push_str(&reader.0[..position]);
            reader.0 = &reader.0[position + 1..];
            if reader.one_of(brace).is_some() {
                result.push_str(brace);
            } else if brace == "}" || reader.0.is_empty() {
                let message = format!("Single '{brace}' encountered in format string");
                return Err(vm.new_value_error(message));
            } else {
                let field = Field::read(&mut reader).map_err(|why| vm.new_value_error(why))?;
                result.push_wtf8(self.field(&field, depth)?.as_wtf8());
                meter::spend(0, vm)?;
            }
        }
        result.push_str(reader.0);
        Ok(result)
    }

    fn field(&mut self, field: &Field<'_>, depth: usize) -> PyResult<PyStrRef> {
        let vm = self.vm;
        let mut value = self.value(field.name)?;
        if let Some(letter) = field.conversion {
            let unknown = || vm.new_value_error(format!("Unknown conversion specifier {letter}"));
            value = convert(&value, letter, vm)?.ok_or_else(unknown)?.into();
        }
        let spec = self.fill(field.spec, depth + 1)?;
        vm.format(&value, vm.ctx.new_str(spec))
    }

    /// The value of a name such as `0`, `node.id` or `terms[2]`.
    fn value(&mut self, name: &str) -> PyResult {
        fn word(text: &str) -> (&str, &str) {
            text.split_at(text.find(['.', '[']).unwrap_or(text.len()))
        }
        let vm = self.vm;
        let (first, mut rest) = word(name);
        let mut value = match as_index(first) {
            None if !first.is_empty() => (self.named)(first)?,
            index => self.positional(index)?,
        };
        while !rest.is_empty() {
            let (is_attribute, parts) = match rest.split_at_checked(1) {
                Some((".", after)) => (true, Some(word(after))),
                Some(("[", after)) => (false, after.split_once(']')),
                _ => (false, None),
            };
            let invalid =
                || vm.new_value_error(format!("Invalid field name '{name}' in format string"));
            let key;
            (key, rest) = parts
                .filter(|(key, _)| !key.is_empty())
                .ok_or_else(invalid)?;
            value = match as_index(key) {
                _ if is_attribute => value.get_attr(&vm.ctx.new_str(key), vm)?,
                Some(index) => value.get_item(&index, vm)?,
                None => value.get_item(key, vm)?,
            };
        }
        Ok(value)
    }

    fn positional(&mut self, index: Option<usize>) -> PyResult {
        let vm = self.vm;
        let unexpected = || vm.new_value_error("Format string contains positional fields");
        let values = self.values.ok_or_else(unexpected)?;
        if *self.is_automatic.get_or_insert(index.is_none()) != index.is_none() {
            let [from, to] = match index {
                Some(_) => ["automatic field numbering", "manual field specification"],
                None => ["manual field specification", "automatic field numbering"],
            };
            return Err(vm.new_value_error(format!("cannot switch from {from} to {to}")));
        }
        let index = index.unwrap_or(self.used);
        self.used += 1;
        values.get(index).cloned().ok_or_else(|| {
            vm.new_index_error(format!(
                "Replacement index {index} out of range for positional args tuple"
            ))
        })
    }
}

fn as_index(text: &str) -> Option<usize> {
    text.parse().ok().filter(|_| !text.starts_with('+'))
}

//! Finds the variables that a program keeps between calls, and names them.

use std::collections::BTreeMap;
use std::rc::Rc;

use rustpython_vm::builtins::{PyBoundMethod, PyCode, PyFunction, PyTuple, PyType};
use rustpython_vm::{AsObject as _, PyObject, VirtualMachine};

use super::snapshot::{Item, Snapshot};
use super::writes::{self, Slot, Write, Writes};
use super::{Shape, State, Text, Value, objects, repr};
use crate::realm::Realm;
use crate::text::PROGRAM_FILE;

/// A visitor, which receives a variable's name in parts, its value, and the address of its holder.
type Visit<'a> = &'a mut dyn FnMut(&[&str], &PyObject, usize);

/// The latest copy of one node's variables.
#[derive(Default)]
pub struct Variables {
    pub state: State,
    /// The call that loaded the program.
    loaded_in: usize,
    globals: Vec<Item>,
    memory: Dictionary,
    disk: Dictionary,
}

impl Variables {
    /// Forgets all but the disk.
    pub fn restart(&mut self, call: usize) {
        self.loaded_in = call;
        self.globals.clear();
        self.memory = Dictionary::default();
    }

    /// Brings the copy up to date after a call, and returns the number of its parts.
    pub fn update(
        &mut self,
        realm: &Realm,
        call: usize,
        writes: &Writes,
        has_failed: bool,
        vm: &VirtualMachine,
    ) -> usize {
        let mut snapshot = Snapshot::new(call, writes, vm);
        let kept = realm.kept.borrow();
        let is_class = || {
            let mut globals = (&realm.globals).into_iter();
            globals.any(|(name, value)| {
                objects::as_str(&name) == Some("on_message")
                    && value.downcastable::<PyBoundMethod>()
            })
        };
        if let (Some(memory), Some(disk)) = (kept.get("node.state"), kept.get("node.disk")) {
            // Copy the disk only if it may have changed. The engine sets `has_changed` only after a
            // call that succeeds, so also copy it after a failure, and just after the program has
            // loaded.
            if disk.has_changed || has_failed || call <= self.loaded_in + 1 {
                self.disk
                    .update(disk.dict.as_object(), &mut snapshot, &|key| {
                        format!("{}.disk[{key}]", if is_class() { "self" } else { "node" })
                    });
            }
            self.memory
                .update(memory.dict.as_object(), &mut snapshot, &|key| {
                    if is_class() {
                        format!("self.{}", key.trim_matches('"'))
                    } else {
                        format!("node.state[{key}]")
                    }
                });
        }
        let old = std::mem::take(&mut self.globals);
        globals(realm, vm, &mut |path, value, holder| {
            let name = path.join(".");
            let mut candidates = old.get(self.globals.len()).into_iter().chain(&old);
            let old = candidates.find(|(known, _)| **known == name);
            let write = writes.get(holder, Slot::named(path[path.len() - 1]));
            let (copy, _) = snapshot.copy(value, old.map(|(_, old)| old), write);
            self.globals.push((
                old.map_or_else(|| name.into(), |(name, _)| name.clone()),
                copy,
            ));
        });
        // Hide a node's unchanged constants, which would crowd out its state.
        let globals = self.globals.iter().filter(|(name, value)| {
            let is_constant = name.contains('.') || !name.contains(char::is_lowercase);
            kept.is_empty() || !is_constant || value.changed.call != self.loaded_in
        });
        let memory: Vec<_> = self
            .memory
            .variables
            .iter()
            .chain(globals)
            .cloned()
            .collect();
        replace_if_changed(&mut self.state.memory, &memory);
        replace_if_changed(&mut self.state.disk, &self.disk.variables);
        snapshot.parts
    }
}

fn replace_if_changed(old: &mut Rc<[Item]>, new: &[Item]) {
    if old.len() != new.len()
        || old
            .iter()
            .zip(new)
            .any(|(old, new)| !Rc::ptr_eq(&old.1, &new.1))
    {
        *old = new.into();
    }
}

/// A dictionary whose entries are shown as variables.
#[derive(Default)]
struct Dictionary {
    copy: Option<Rc<Value>>,
    /// The variable's name for each key.
    names: BTreeMap<Text, Text>,
    variables: Vec<Item>,
}

impl Dictionary {
    fn update(
        &mut self,
        dict: &PyObject,
        snapshot: &mut Snapshot<'_>,
        name: &dyn Fn(&str) -> String,
    ) {
        let (copy, _) = snapshot.copy(dict, self.copy.as_ref(), Write::default());
        if self
            .copy
            .replace(copy.clone())
            .is_some_and(|old| Rc::ptr_eq(&old, &copy))
        {
            return;
        }
        if self.names.len() > 2 * copy.items.len() {
            self.names.clear();
        }
        self.variables.clear();
        for (key, value) in copy
            .items
            .iter()
            .filter(|(_, value)| !repr::is_definition(&value.text))
        {
            let name = self
                .names
                .entry(key.clone())
                .or_insert_with(|| name(key).into());
            self.variables.push((name.clone(), value.clone()));
        }
        if copy.omitted > 0 {
            let rest = Value {
                text: copy.text.clone(),
                items: Vec::new(),
                ..*copy
            };
            self.variables.push((name("…").into(), Rc::new(rest)));
        }
    }
}

/// Visits the global variables, and what the program's classes and functions hold.
pub fn globals(realm: &Realm, vm: &VirtualMachine, visit: Visit<'_>) {
    for (name, value) in &realm.globals {
        let Some(name) = objects::as_str(&name).filter(|name| !name.starts_with("__")) else {
            continue;
        };
        if let Some(class) = value.downcast_ref::<PyType>() {
            let is_enum = || objects::attribute(&value, "_member_map_", vm).is_some();
            if objects::is_from_module(class, "__main__", vm) && !is_enum() {
                attributes(name, &value, vm, visit);
            }
        } else if value.downcastable::<PyFunction>() {
            function(name, &value, vm, visit);
        } else if value.downcastable::<PyBoundMethod>() {
            if let Ok(instance) = value.get_attr("__self__", vm)
                && objects::is_from_module(instance.class(), "__main__", vm)
            {
                visit(&[name, "__self__"], &instance, 0);
            }
        } else if is_data(&value, vm) {
            visit(&[name], &value, realm.globals.get_id());
        }
    }
}

fn is_data(value: &PyObject, vm: &VirtualMachine) -> bool {
    let class = value.class();
    let is_from = |module| objects::is_from_module(class, module, vm);
    if class.slots.descr_get.load().is_some() || class.is(vm.ctx.types.module_type) {
        return false;
    }
    if value.is_callable() {
        return is_from("__main__");
    }
    objects::is_native(class)
        || !["__future__", "_missing", "logging", "typing"]
            .into_iter()
            .any(is_from)
}

fn attributes(owner: &str, value: &PyObject, vm: &VirtualMachine, visit: Visit<'_>) {
    objects::attributes(value, vm, &mut |name, part| {
        let is_internal = || {
            ["__", "_abc_", "faultline_"]
                .iter()
                .any(|start| name.starts_with(start))
        };
        if is_data(part, vm) && !is_internal() {
            visit(&[owner, name], part, writes::address(value));
        }
        true
    });
}

/// A function can keep state in its attributes, its closure and its mutable defaults.
fn function(owner: &str, function: &PyObject, vm: &VirtualMachine, visit: Visit<'_>) -> Option<()> {
    let get = |name: &'static str| function.get_attr(vm.ctx.intern_str(name), vm).ok();
    let code = get("__code__")?.downcast::<PyCode>().ok()?;
    if code.source_path.as_str() != PROGRAM_FILE {
        return None;
    }
    attributes(owner, function, vm, visit);
    if !code.freevars.is_empty() {
        let cells = get("__closure__")?;
        for (index, name) in code.freevars.iter().enumerate() {
            let cell = objects::item_at(&cells, index, vm)?;
            if let Some(value) =
                objects::cell_contents(&cell, vm).filter(|value| is_data(value, vm))
            {
                visit(&[owner, name.as_str()], &value, cell.get_id());
            }
        }
    }
    let defaults = get("__defaults__")?.downcast::<PyTuple>().ok()?;
    let parameters = code.varnames.iter().take(code.arg_count as usize);
    for (name, value) in parameters.rev().zip(defaults.as_slice().iter().rev()) {
        if !matches!(objects::shape(value, vm), Shape::Scalar | Shape::Tuple) {
            visit(&[owner, name.as_str()], value, 0);
        }
    }
    Some(())
}

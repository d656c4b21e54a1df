//! Removes every route by which a program could reach another realm (another node's Python objects)
//! or the interpreter's own modules.

use std::cell::OnceCell;

use rustpython_vm::builtins::{PyDict, PyList, PyStrInterned, PyType};
use rustpython_vm::gc_state::gc_state;
use rustpython_vm::types::PyTypeFlags;
use rustpython_vm::{AsObject as _, Py, PyObjectRef, PyResult, VirtualMachine};

use super::import;
use super::patch::{add_flags, all_types, remove, wrap_method};

/// The built-ins that the VM itself looks up in its own `builtins` module.
const NEEDED_BY_VM: [&str; 4] = ["getattr", "iter", "next", "reversed"];

thread_local! {
    static SHARED_BUILTINS: OnceCell<&'static [(&'static PyStrInterned, PyObjectRef)]> =
        const { OnceCell::new() };
}

pub fn install(vm: &VirtualMachine) -> PyResult<()> {
    let types = &vm.ctx.types;
    // Frames lead to the globals of whoever called or was called.
    remove(types.traceback_type, &["tb_frame"], vm);
    remove(types.generator_type, &["gi_frame"], vm);
    remove(types.coroutine_type, &["cr_frame"], vm);
    remove(types.async_generator, &["ag_frame"], vm);
    // Handmade bytecode would have no step counting, and the VM trusts it with memory safety.
    remove(types.code_type, &["replace", "__replace__", "__new__"], vm);
    types.code_type.slots.new.store(Some(|_, _, vm| {
        Err(vm.new_type_error("cannot create code objects"))
    }));
    // The subclasses of a built-in type include those of other realms.
    wrap_method(
        types.type_type,
        "__subclasses__",
        vm,
        |original, args, vm| {
            let class = args
                .args
                .first()
                .and_then(|class| class.downcast_ref::<PyType>());
            if class.is_some_and(|class| class.slots.flags.has_feature(PyTypeFlags::IMMUTABLETYPE))
            {
                Ok(vm.ctx.new_list(Vec::new()).into())
            } else {
                original.call(args, vm)
            }
        },
    );
    // A few types that all realms share are mutable, such as `typing.Generic`.
    for class in all_types(vm) {
        add_flags(&class, PyTypeFlags::IMMUTABLETYPE);
    }

    let mut shared = vec![(
        vm.ctx.intern_str("__import__"),
        vm.new_function("__import__", import::by_vm).into(),
    )];
    for name in NEEDED_BY_VM {
        shared.push((vm.ctx.intern_str(name), vm.builtins.get_attr(name, vm)?));
    }
    SHARED_BUILTINS.with(|cell| cell.set(shared.leak())).ok();
    reset_shared_builtins(vm);
    Ok(())
}

/// Restores the VM's own `builtins`. A function made with empty globals exposes that dictionary, so
/// it must carry nothing from one call to the next.
pub fn reset_shared_builtins(vm: &VirtualMachine) {
    let names = vm.builtins.dict();
    names.clear();
    let shared = SHARED_BUILTINS.with(|cell| cell.get().copied());
    for (name, value) in shared.unwrap_or_default() {
        // The keys are plain strings, so this cannot fail.
        let _ = names.set_item(*name, value.clone(), vm);
    }
}

/// Takes apart the classes, dictionaries, lists and closures that a finished recording left.
/// RustPython's collector misses some references, such as a function's to its annotations or an
/// exception's to its frames, so their cycles would leak.
pub fn dismantle(vm: &VirtualMachine) {
    // The interpreter's initial objects are frozen, and in none of these generations.
    for generation in 0..=2 {
        for object in gc_state().get_objects(Some(generation)) {
            if let Some(dict) = object.downcast_ref::<PyDict>() {
                dict.clear();
            } else if let Some(list) = object.downcast_ref::<PyList>() {
                let items = std::mem::take(&mut *list.borrow_vec_mut());
                drop(items);
            } else if object.class().is(vm.ctx.types.cell_type) {
                // It fails only if the cell is empty already.
                let _ = object.del_attr("cell_contents", vm);
            }
        }
    }
    let classes = all_types(vm);
    for class in &classes {
        let is_shared =
            |class: &Py<PyType>| class.slots.flags.has_feature(PyTypeFlags::IMMUTABLETYPE);
        if is_shared(class) {
            let is_kept = |sub: PyObjectRef| sub.downcast_ref().is_some_and(is_shared);
            class
                .subclasses
                .write()
                .retain(|weak| weak.upgrade().is_some_and(is_kept));
        } else {
            class.modified();
            let attributes = std::mem::take(&mut *class.attributes.write());
            // The method resolution order begins with the class itself.
            class.mro.write().retain(|base| !base.is(class));
            drop(attributes);
        }
    }
}

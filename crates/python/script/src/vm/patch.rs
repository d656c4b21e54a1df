//! Tools for changing the behaviour of RustPython's built-in types without forking it.

use rustpython_vm::builtins::{PyType, PyTypeRef};
use rustpython_vm::function::FuncArgs;
use rustpython_vm::types::PyTypeFlags;
use rustpython_vm::{AsObject as _, Py, PyObjectRef, PyResult, VirtualMachine};

/// Replaces a type slot, if it is filled, by a closure that receives the original function first.
///
/// A slot holds a bare function pointer, so each use of the macro keeps its original in a static.
/// That must be the same function whenever the use runs.
macro_rules! wrap_slot {
    ($slot:expr, |$original:ident $(, $name:ident: $type:ty)*| -> $result:ty $body:block) => {
        if let Some(found) = $slot.load() {
            static ORIGINAL: std::sync::OnceLock<fn($($type),*) -> $result> =
                std::sync::OnceLock::new();
            ORIGINAL.get_or_init(|| found);
            fn wrapper($($name: $type),*) -> $result {
                let $original = ORIGINAL.get().expect("it is set before the slot");
                $body
            }
            $slot.store(Some(wrapper));
        }
    };
}
pub(crate) use wrap_slot;

/// Replaces a method by one that receives the original, and the arguments with `self` first.
pub fn wrap_method(
    class: &'static Py<PyType>,
    name: &'static str,
    vm: &VirtualMachine,
    wrapper: impl Fn(&PyObjectRef, FuncArgs, &VirtualMachine) -> PyResult + 'static,
) {
    let key = vm.ctx.intern_str(name);
    if let Some(original) = class.get_direct_attr(key) {
        let method = move |args: FuncArgs, vm: &VirtualMachine| wrapper(&original, args, vm);
        class.set_attr(key, vm.new_method(name, class, method).into());
    }
}

/// Adds to a type's flags.
#[expect(unsafe_code, reason = "RustPython has no setter for a type's flags")]
pub fn add_flags(class: &Py<PyType>, added: PyTypeFlags) {
    if !class.slots.flags.contains(added) {
        let flags = (&raw const class.slots.flags).cast_mut();
        // SAFETY: the type is on this thread's heap, nothing borrows its flags across a call, and the
        // VM changes the flags of its own types in the same way.
        unsafe { flags.write_volatile(flags.read() | added) };
    }
}

/// Removes attributes from a built-in type.
pub fn remove(class: &Py<PyType>, names: &[&str], vm: &VirtualMachine) {
    class.modified();
    for name in names {
        class
            .attributes
            .write()
            .shift_remove(vm.ctx.intern_str(*name));
    }
}

/// Every type that exists.
pub fn all_types(vm: &VirtualMachine) -> Vec<PyTypeRef> {
    let mut found = vec![vm.ctx.types.object_type.to_owned()];
    let mut done = 0;
    while let Some(class) = found.get(done).cloned() {
        let subclasses = class.subclasses.read();
        let subclasses = subclasses
            .iter()
            .filter_map(|weak| weak.upgrade()?.downcast::<PyType>().ok());
        // A type with several bases is listed under each; we take it from the first.
        found
            .extend(subclasses.filter(|sub| sub.base.as_ref().is_some_and(|base| base.is(&class))));
        done += 1;
    }
    found
}

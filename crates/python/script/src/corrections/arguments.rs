//! Makes `hex()` accept the keyword arguments that CPython accepts and RustPython refuses.

use rustpython_vm::VirtualMachine;

use crate::vm::patch::wrap_method;

pub fn install(vm: &VirtualMachine) {
    let types = &vm.ctx.types;
    for class in [
        types.bytes_type,
        types.bytearray_type,
        types.memoryview_type,
    ] {
        wrap_method(class, "hex", vm, |original, mut args, vm| {
            for (position, name) in [(1, "sep"), (2, "bytes_per_sep")] {
                if args.args.len() == position {
                    args.args.extend(args.kwargs.shift_remove(name));
                }
            }
            // Without a separator, the size of the groups makes no difference.
            if args.args.len() == 1 {
                args.kwargs.shift_remove("bytes_per_sep");
            }
            original.call(args, vm)
        });
    }
}

//! Text encodings beyond the VM's UTF-8 and ASCII. `re` needs Latin-1, and hashes that come from
//! Java or JavaScript need UTF-16.

use rustpython_vm::builtins::{PyBytesRef, PyStrRef};
use rustpython_vm::function::{ArgBytesLike, OptionalArg};
use rustpython_vm::{PyObjectRef, PyResult, VirtualMachine};

const BYTE_ORDER_MARK: u32 = 0xFEFF;

pub fn install(vm: &VirtualMachine) -> PyResult<()> {
    let module = rustpython_vm::import::import_builtin(vm, "_codecs")?;
    let function = |name| module.get_attr(name, vm);
    let latin_1 = vm.new_pyobj((
        function("latin_1_encode")?,
        function("latin_1_decode")?,
        (),
        (),
    ));
    let mut codecs = vec![("latin1", latin_1.clone()), ("iso88591", latin_1)];
    let names = ["utf16", "utf16le", "utf16be", "utf32", "utf32le", "utf32be"];
    codecs.extend(names.map(|name| (name, WideEncoding::named(name).codec(vm))));
    let search = move |name: PyStrRef| {
        let name = name.to_str()?.replace(['-', '_'], "");
        let (_, codec) = codecs.iter().find(|(known, _)| *known == name)?;
        Some(codec.clone())
    };
    function("register")?.call((vm.new_function("search", search),), vm)?;
    Ok(())
}

/// UTF-16 or UTF-32. Lone surrogates are always encoded, and never decoded.
#[derive(Clone, Copy)]
struct WideEncoding {
    name: &'static str,
    unit_bytes: usize,
    is_big_endian: bool,
    has_mark: bool,
}

impl WideEncoding {
    fn named(name: &'static str) -> Self {
        Self {
            name,
            unit_bytes: if name.contains("16") { 2 } else { 4 },
            is_big_endian: name.ends_with("be"),
            has_mark: !name.ends_with('e'),
        }
    }

    fn codec(self, vm: &VirtualMachine) -> PyObjectRef {
        let encode = move |text: PyStrRef, _errors: OptionalArg, vm: &VirtualMachine| {
            (self.encode(&text, vm), text.char_len())
        };
        let decode = move |data: ArgBytesLike, _errors: OptionalArg, vm: &VirtualMachine| {
            let data = data.borrow_buf().to_vec();
            let length = data.len();
            if let Some(text) = self.decode(&data) {
                return Ok((text, length));
            }
            let name = vm.ctx.new_str(self.name);
            let reason = vm.ctx.new_str("illegal encoding");
            Err(vm.new_unicode_decode_error_real(name, vm.ctx.new_bytes(data), 0, length, reason))
        };
        vm.new_pyobj((
            vm.new_function("encode", encode),
            vm.new_function("decode", decode),
            (),
            (),
        ))
    }

    fn encode(self, text: &PyStrRef, vm: &VirtualMachine) -> PyBytesRef {
        let mut bytes = Vec::new();
        let mut push = |unit: u32| {
            if self.is_big_endian {
                bytes.extend(&unit.to_be_bytes()[4 - self.unit_bytes..]);
            } else {
                bytes.extend(&unit.to_le_bytes()[..self.unit_bytes]);
            }
        };
        if self.has_mark {
            push(BYTE_ORDER_MARK);
        }
        if self.unit_bytes == 2 {
            text.as_wtf8()
                .encode_wide()
                .for_each(|unit| push(unit.into()));
        } else {
            text.as_wtf8()
                .code_points()
                .for_each(|point| push(point.to_u32()));
        }
        vm.ctx.new_bytes(bytes)
    }

    fn decode(mut self, mut data: &[u8]) -> Option<String> {
        if !data.len().is_multiple_of(self.unit_bytes) {
            return None;
        }
        if self.has_mark
            && let Some((first, rest)) = data.split_at_checked(self.unit_bytes)
        {
            self.is_big_endian = big_endian(first.iter()) == BYTE_ORDER_MARK;
            if self.unit(first) == BYTE_ORDER_MARK {
                data = rest;
            }
        }
        let units = data.chunks(self.unit_bytes).map(|bytes| self.unit(bytes));
        if self.unit_bytes == 2 {
            char::decode_utf16(units.map(|unit| unit as u16))
                .map(Result::ok)
                .collect()
        } else {
            units.map(char::from_u32).collect()
        }
    }

    fn unit(self, bytes: &[u8]) -> u32 {
        if self.is_big_endian {
            big_endian(bytes.iter())
        } else {
            big_endian(bytes.iter().rev())
        }
    }
}

fn big_endian<'a>(bytes: impl Iterator<Item = &'a u8>) -> u32 {
    bytes.fold(0, |unit, byte| unit << 8 | u32::from(*byte))
}

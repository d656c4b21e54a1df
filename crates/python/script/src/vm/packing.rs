//! The native functions behind `struct`: the VM's packing routines, with CPython's checks.

use std::iter;
use std::ops::Range;

use rustpython_vm::buffer::{FormatSpec, new_struct_error};
use rustpython_vm::builtins::{PyByteArray, PyBytes, PyBytesRef, PyStr, PyTupleRef};
use rustpython_vm::function::{ArgBytesLike, ArgMemoryBuffer};
use rustpython_vm::{PyObject, PyObjectRef, PyResult, TryFromObject, VirtualMachine};

use crate::meter;

/// The format codes that `struct` allows. They are checked here because the VM's parser also
/// accepts those of the buffer protocol.
const CODES: &[u8] = b"xcbB?hHiIlLqQnNefdspP";

/// A parsed format. Native sizes are those of 64-bit Linux on every platform.
pub struct Format {
    spec: FormatSpec,
    is_native: bool,
    /// Each code, with the number of values that it takes.
    codes: Vec<(u8, usize)>,
}

impl TryFromObject for Format {
    fn try_from_object(vm: &VirtualMachine, format: PyObjectRef) -> PyResult<Self> {
        let text = (format.downcast_ref::<PyStr>().map(|text| text.as_bytes()))
            .or_else(|| Some(format.downcast_ref::<PyBytes>()?.as_bytes()));
        let mut text = text
            .ok_or_else(|| vm.new_type_error("the first argument must be a format, such as '<I'"))?
            .to_vec();
        let is_native = !matches!(text.first(), Some(b'<' | b'>' | b'=' | b'!'));
        for code in text.iter_mut().filter(|_| is_native) {
            match code {
                b'l' | b'n' => *code = b'q',
                b'L' | b'N' | b'P' => *code = b'Q',
                _ => {}
            }
        }
        let has_order = !is_native || text.starts_with(b"@");
        let codes = codes(&text[usize::from(has_order)..], vm)?;
        let spec = FormatSpec::parse(&text, vm)?;
        meter::allow_bytes(spec.size, vm)?;
        Ok(Self {
            spec,
            is_native,
            codes,
        })
    }
}

fn codes(text: &[u8], vm: &VirtualMachine) -> PyResult<Vec<(u8, usize)>> {
    let mut codes = Vec::new();
    let mut repeat = None::<usize>;
    for &code in text {
        if code.is_ascii_digit() {
            let tens = repeat.unwrap_or(0).saturating_mul(10);
            repeat = Some(tens.saturating_add((code - b'0').into()));
        } else if CODES.contains(&code) {
            let values = match (code, repeat.take()) {
                (b'x', _) => 0,
                (b's' | b'p', _) | (_, None) => 1,
                (_, Some(repeat)) => repeat,
            };
            codes.push((code, values));
        } else if repeat.is_some() || !code.is_ascii_whitespace() {
            return Err(new_struct_error(vm, "bad char in struct format"));
        }
    }
    match repeat {
        Some(_) => Err(new_struct_error(
            vm,
            "repeat count given without format specifier",
        )),
        None => Ok(codes),
    }
}

impl Format {
    fn pack(&self, values: &[PyObjectRef], vm: &VirtualMachine) -> PyResult<Vec<u8>> {
        let (expected, given) = (self.spec.arg_count, values.len());
        if expected != given {
            let message = format!("pack expected {expected} items for packing (got {given})");
            return Err(new_struct_error(vm, message));
        }
        let codes = self
            .codes
            .iter()
            .flat_map(|&(code, count)| iter::repeat_n(code, count));
        for (code, value) in codes.zip(values) {
            self.check(code, value, vm)?;
        }
        self.spec.pack(values.to_vec(), vm)
    }

    /// Checks a value as CPython does. For these invalid values, the VM would raise a `TypeError`
    /// or pack an infinity.
    fn check(&self, code: u8, value: &PyObject, vm: &VirtualMachine) -> PyResult<()> {
        let is_bytes = value.downcast_ref::<PyBytes>().is_some();
        let message = match code {
            b'c' if !is_bytes => "char format requires a bytes object of length 1".to_owned(),
            b's' | b'p' if !is_bytes && value.downcast_ref::<PyByteArray>().is_none() => {
                format!("argument for '{}' must be a bytes object", char::from(code))
            }
            b'e' | b'f' | b'd' => match value.try_float_opt(vm) {
                Some(Ok(float)) => {
                    let float = float.to_f64();
                    let overflows = float.is_finite() && (float as f32).is_infinite();
                    if code == b'f' && overflows && !self.is_native {
                        return Err(vm.new_overflow_error("float too large to pack with f format"));
                    }
                    return Ok(());
                }
                _ => "required argument is not a float".to_owned(),
            },
            _ => return Ok(()),
        };
        Err(new_struct_error(vm, message))
    }

    /// Where the data lies in a buffer of this length. A negative offset counts from the end.
    fn locate(&self, offset: i64, length: usize, vm: &VirtualMachine) -> PyResult<Range<usize>> {
        let size = self.spec.size;
        let start = if offset < 0 {
            offset + length as i64
        } else {
            offset
        };
        match usize::try_from(start) {
            Ok(start) if start.saturating_add(size) <= length => Ok(start..start + size),
            _ => Err(new_struct_error(
                vm,
                format!("{size} bytes at offset {offset} do not fit in a buffer of {length} bytes"),
            )),
        }
    }
}

pub fn calcsize(format: Format) -> usize {
    format.spec.size
}

pub fn pack(format: Format, values: PyTupleRef, vm: &VirtualMachine) -> PyResult<PyBytesRef> {
    Ok(vm.ctx.new_bytes(format.pack(&values, vm)?))
}

pub fn pack_into(
    format: Format,
    buffer: ArgMemoryBuffer,
    offset: i64,
    values: PyTupleRef,
    vm: &VirtualMachine,
) -> PyResult<()> {
    // Packing can run the program's code, so the buffer is borrowed only afterwards.
    let data = format.pack(&values, vm)?;
    let mut bytes = buffer.borrow_buf_mut();
    let place = format.locate(offset, bytes.len(), vm)?;
    bytes[place].copy_from_slice(&data);
    Ok(())
}

pub fn unpack(format: Format, buffer: ArgBytesLike, vm: &VirtualMachine) -> PyResult<PyTupleRef> {
    format.spec.unpack(&buffer.borrow_buf(), vm)
}

pub fn unpack_from(
    format: Format,
    buffer: ArgBytesLike,
    offset: i64,
    vm: &VirtualMachine,
) -> PyResult<PyTupleRef> {
    let bytes = buffer.borrow_buf();
    format
        .spec
        .unpack(&bytes[format.locate(offset, bytes.len(), vm)?], vm)
}

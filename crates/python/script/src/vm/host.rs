//! The native functions behind `python/library`, as the module `_host`, and the library's `sys`.

use std::cell::RefCell;

use faultline_runtime::code::FunctionSpec;
use rand_mt::Mt;
use rustpython_vm::buffer::struct_error_type;
use rustpython_vm::builtins::{PyBytesRef, PyDictRef, PyStrRef};
use rustpython_vm::class::PyClassImpl as _;
use rustpython_vm::function::{ArgBytesLike, ArgIntoFloat, FuncArgs, OptionalArg};
use rustpython_vm::{PyObjectRef, PyPayload, PyResult, VirtualMachine, pyclass};
use sha2::Digest;

use super::record::Record;
use super::{packing, protocol};
use crate::{meter, realm, stack};

/// The functions of `math` that take one float, and whether an infinite result is an overflow
/// rather than a pole.
type Unary = (&'static str, fn(f64) -> f64, bool);
const UNARY: [Unary; 26] = [
    ("acos", libm::acos, false),
    ("acosh", libm::acosh, false),
    ("asin", libm::asin, false),
    ("asinh", libm::asinh, false),
    ("atan", libm::atan, false),
    ("atanh", libm::atanh, false),
    ("cbrt", libm::cbrt, false),
    ("cos", libm::cos, false),
    ("cosh", libm::cosh, true),
    ("erf", libm::erf, false),
    ("erfc", libm::erfc, false),
    ("exp", libm::exp, true),
    ("exp2", libm::exp2, true),
    ("expm1", libm::expm1, true),
    ("fabs", libm::fabs, false),
    ("gamma", libm::tgamma, true),
    ("lgamma", libm::lgamma, false),
    ("ln", libm::log, false),
    ("ln10", libm::log10, false),
    ("ln2", libm::log2, false),
    ("log1p", libm::log1p, false),
    ("sin", libm::sin, false),
    ("sinh", libm::sinh, true),
    ("sqrt", libm::sqrt, false),
    ("tan", libm::tan, false),
    ("tanh", libm::tanh, false),
];
type Binary = (&'static str, fn(f64, f64) -> f64);
const BINARY: [Binary; 7] = [
    ("atan2", libm::atan2),
    ("copysign", libm::copysign),
    ("fmod", libm::fmod),
    ("hypot", libm::hypot),
    ("nextafter", libm::nextafter),
    ("pow", libm::pow),
    ("remainder", libm::remainder),
];

/// The names in `_host`; `python/_host.pyi` has their types.
pub fn functions(vm: &VirtualMachine) -> PyResult<PyDictRef> {
    Twister::make_static_type();
    let names = vm.ctx.new_dict();
    macro_rules! define {
        ($name:expr, $function:expr) => {
            names.set_item($name, vm.new_function($name, $function).into(), vm)?
        };
    }
    for (name, function, overflows) in UNARY {
        define!(name, move |x: ArgIntoFloat, vm: &VirtualMachine| {
            let x = f64::from(x);
            checked(function(x), &[x], overflows, vm)
        });
    }
    for (name, function) in BINARY {
        define!(name, move |x: ArgIntoFloat,
                            y: ArgIntoFloat,
                            vm: &VirtualMachine| {
            let (x, y) = (f64::from(x), f64::from(y));
            checked(function(x, y), &[x, y], x != 0.0, vm)
        });
    }
    define!("frexp", |x: ArgIntoFloat| libm::frexp(x.into()));
    define!("ldexp", |x: ArgIntoFloat,
                      exponent: i32,
                      vm: &VirtualMachine| {
        let x = f64::from(x);
        checked(libm::ldexp(x, exponent), &[x], true, vm)
    });
    define!("now_ns", now_ns);
    define!("sleep_ns", sleep_ns);
    define!("clock_offset_ns", |vm: &VirtualMachine| -> PyResult<i64> {
        Ok(realm::current(vm)?.shared.clock_offset.get())
    });
    define!("load_library", protocol::load_library);
    define!("load_protocol", protocol::load_protocol);
    define!("unexplained_operation", protocol::unexplained_operation);
    define!("isolation_anomaly", protocol::isolation_anomaly);
    define!("random_word", |vm: &VirtualMachine| -> PyResult<u64> {
        Ok(realm::current(vm)?.random.borrow_mut().range(0, u64::MAX))
    });
    define!("twister", |key: Vec<u32>| Twister(RefCell::new(
        Mt::new_with_key(key)
    )));
    define!("digest", digest);
    macro_rules! blake2 {
        ($name:expr, $library:ident) => {
            define!($name, |data: PyBytesRef,
                            size: usize,
                            key: PyBytesRef,
                            salt: PyBytesRef,
                            person: PyBytesRef,
                            vm: &VirtualMachine| {
                meter::spend(data.len() as u64 / 64, vm)?;
                let fits = (1..=$library::OUTBYTES).contains(&size)
                    && key.len() <= $library::KEYBYTES
                    && salt.len() <= $library::SALTBYTES
                    && person.len() <= $library::PERSONALBYTES;
                if !fits {
                    return Err(
                        vm.new_value_error("digest_size, key, salt or person is out of range")
                    );
                }
                let mut options = $library::Params::new();
                options
                    .hash_length(size)
                    .key(&key)
                    .salt(&salt)
                    .personal(&person);
                Ok(vm.ctx.new_bytes(options.hash(&data).as_bytes().to_vec()))
            })
        };
    }
    blake2!("blake2b", blake2b_simd);
    blake2!("blake2s", blake2s_simd);
    define!("crc32", |data: ArgBytesLike, start: u32| {
        let mut hasher = crc32fast::Hasher::new_with_initial(start);
        hasher.update(&data.borrow_buf());
        hasher.finalize()
    });
    define!("adler32", |data: ArgBytesLike, start: u32| {
        let mut hasher = adler2::Adler32::from_checksum(start);
        hasher.write_slice(&data.borrow_buf());
        hasher.checksum()
    });
    define!("seeded_hash", seeded_hash);
    define!("calcsize", packing::calcsize);
    define!("pack", packing::pack);
    define!("pack_into", packing::pack_into);
    define!("unpack", packing::unpack);
    define!("unpack_from", packing::unpack_from);
    names.set_item("StructError", struct_error_type(vm).clone().into(), vm)?;
    Ok(names)
}

fn checked(result: f64, arguments: &[f64], overflows: bool, vm: &VirtualMachine) -> PyResult<f64> {
    let is_invalid = result.is_nan() && !arguments.iter().any(|x| x.is_nan());
    let is_infinite = result.is_infinite() && arguments.iter().all(|x| x.is_finite());
    if is_infinite && overflows {
        Err(vm.new_overflow_error("math range error"))
    } else if is_infinite || is_invalid {
        Err(vm.new_value_error("math domain error"))
    } else {
        Ok(result)
    }
}

fn now_ns(vm: &VirtualMachine) -> PyResult<u64> {
    let realm = realm::current(vm)?;
    let shared = &realm.shared;
    let driven = shared.run.borrow().as_ref().map(|run| run.lab.now());
    let now = driven.unwrap_or(shared.clock.get()).as_nanos();
    Ok(now.saturating_add(realm.slept.get()))
}

/// Implements `time.sleep` by advancing the realm's clock, and returns whether that was allowed. It
/// is only allowed while the program loads, when nothing else waits for it. It is refused under `if
/// __name__ == "__main__":`, where a loop could sleep for ever; the resulting error makes the
/// loader leave that block out.
fn sleep_ns(nanos: u64, vm: &VirtualMachine) -> PyResult<bool> {
    let realm = realm::current(vm)?;
    let may_sleep = stack::current(vm).first().is_some_and(|outermost| {
        outermost.function == stack::TOP_LEVEL
            && !(realm.shared.code).is_in_demo(outermost.start.line.get() as u32)
            && !realm.shared.functions.contains(&FunctionSpec::MAIN)
    });
    if may_sleep {
        realm.slept.update(|slept| slept.saturating_add(nanos));
    }
    Ok(may_sleep)
}

fn digest(name: PyStrRef, data: ArgBytesLike, vm: &VirtualMachine) -> PyResult {
    meter::spend(data.len() as u64 / 64, vm)?;
    let data = &*data.borrow_buf();
    let digest = match name.to_str().unwrap_or_default() {
        "md5" => md5::Md5::digest(data).to_vec(),
        "sha1" => sha1::Sha1::digest(data).to_vec(),
        "sha224" => sha2::Sha224::digest(data).to_vec(),
        "sha256" => sha2::Sha256::digest(data).to_vec(),
        "sha384" => sha2::Sha384::digest(data).to_vec(),
        "sha512" => sha2::Sha512::digest(data).to_vec(),
        "sha3_224" => sha3::Sha3_224::digest(data).to_vec(),
        "sha3_256" => sha3::Sha3_256::digest(data).to_vec(),
        "sha3_384" => sha3::Sha3_384::digest(data).to_vec(),
        "sha3_512" => sha3::Sha3_512::digest(data).to_vec(),
        _ => return Err(vm.new_value_error(format!("unsupported hash type {name}"))),
    };
    Ok(vm.ctx.new_bytes(digest).into())
}

/// The hash functions behind the modules `mmh3` and `xxhash`, which have already checked that the
/// seed fits.
fn seeded_hash(
    name: PyStrRef,
    data: ArgBytesLike,
    seed: u64,
    vm: &VirtualMachine,
) -> PyResult<u128> {
    meter::spend(data.len() as u64 / 64, vm)?;
    let data = &*data.borrow_buf();
    Ok(match name.to_str().unwrap_or_default() {
        "murmur3_32" => murmur3::murmur3_32_of_slice(data, seed as u32).into(),
        "murmur3_x64" => murmur3::murmur3_x64_128_of_slice(data, seed as u32),
        "murmur3_x86" => murmur3::murmur3_x86_128_of_slice(data, seed as u32),
        "XXH32" => twox_hash::XxHash32::oneshot(seed as u32, data).into(),
        "XXH64" => twox_hash::XxHash64::oneshot(seed, data).into(),
        _ => return Err(vm.new_value_error(format!("unsupported hash type {name}"))),
    })
}

/// The Mersenne Twister, so that `random.seed(1)` gives the numbers that CPython gives.
#[pyclass(module = false, name = "Twister")]
#[derive(Debug, PyPayload)]
struct Twister(RefCell<Mt>);

#[pyclass(flags(DISALLOW_INSTANTIATION))]
impl Twister {
    #[pymethod]
    fn word(&self) -> u32 {
        self.0.borrow_mut().next_u32()
    }

    #[pymethod]
    fn __copy__(&self) -> Self {
        Self(self.0.clone())
    }

    #[pymethod]
    fn __deepcopy__(&self, _memo: PyObjectRef) -> Self {
        self.__copy__()
    }
}

/// The parts of `sys` that the library and the VM need. It is a record, and so immutable.
pub fn sys(vm: &VirtualMachine) -> PyResult {
    let modules =
        realm::current(vm).map_or_else(|_| vm.ctx.new_dict(), |realm| realm.modules.clone());
    let function = |name| vm.sys_module.get_attr(name, vm);
    let fields = [
        ("modules", modules.into()),
        ("maxsize", vm.new_pyobj(isize::MAX)),
        ("byteorder", vm.new_pyobj("little")),
        // Claim to be WASI, where `uuid` does not look for a network card.
        ("platform", vm.new_pyobj("wasi")),
        ("intern", function("intern")?),
        ("exc_info", function("exc_info")?),
        (
            "_clear_type_descriptors",
            function("_clear_type_descriptors")?,
        ),
        (
            "_getframemodulename",
            vm.new_function("_getframemodulename", |_: OptionalArg| "__main__")
                .into(),
        ),
        ("_getframe", vm.new_function("_getframe", frame).into()),
        ("stdout", stdout(vm)),
        // An exception in a finaliser is dropped.
        (
            "unraisablehook",
            vm.new_function("unraisablehook", |_: FuncArgs| ()).into(),
        ),
    ];
    let (names, values) = fields
        .into_iter()
        .map(|(name, value)| (name.to_owned(), value))
        .unzip();
    Ok(Record { names, values }.into_pyobject(vm))
}

/// Where `pprint` writes.
fn stdout(vm: &VirtualMachine) -> PyObjectRef {
    let write = |text: PyStrRef| meter::print(&text.to_string_lossy());
    let names = vec!["write".to_owned()];
    let values = vec![vm.new_function("write", write).into()];
    Record { names, values }.into_pyobject(vm)
}

/// An empty stand-in for a frame, since real ones lead to other realms.
fn frame(_depth: OptionalArg, vm: &VirtualMachine) -> Record {
    let names = ["f_globals", "f_locals"].map(String::from).into();
    let values = vec![vm.ctx.new_dict().into(), vm.ctx.new_dict().into()];
    Record { names, values }
}

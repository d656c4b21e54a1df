//! Loading a module, and refusing one that was built for another kind of host.

use std::fmt;

use faultline_nodes::{Cluster, Mistake};
use sha2::{Digest as _, Sha256};
use wasmi::{Config, Engine, ExternType, ImportType, ValType};

use crate::cluster::Instances;
use crate::{fuel, limits, mistakes};

/// A validated WASI preview 1 program. Its clones share their compiled code.
#[derive(Clone)]
pub struct Module {
    code: wasmi::Module,
    hash: [u8; 32],
    has_goroutines: bool,
}

impl Module {
    /// The size of the largest module.
    pub const BYTES_MAX: usize = 64 << 20;

    /// Whether a file that starts with these bytes is WebAssembly. Four are enough.
    pub fn is_wasm(bytes: &[u8]) -> bool {
        bytes.starts_with(b"\0asm")
    }

    /// Loads a `.wasm` file without running any of it.
    ///
    /// # Errors
    /// It is too large, damaged, or not a single-threaded WASI preview 1 program.
    pub fn new(bytes: &[u8]) -> Result<Self, Mistake> {
        check_header(bytes)?;
        let code = wasmi::Module::new(&engine(), bytes).map_err(|why| explain(&why.to_string()))?;
        code.imports()
            .try_for_each(|import| check_import(&import))?;
        check_exports(&code)?;
        Ok(Self {
            hash: Sha256::digest(bytes).into(),
            has_goroutines: has_goroutines(bytes, &code),
            code,
        })
    }

    /// The file's SHA-256 in hexadecimal.
    pub fn hash(&self) -> String {
        self.hash.iter().map(|byte| format!("{byte:02x}")).collect()
    }

    /// A cluster for one run. The arguments follow the program's name, which is always `node`.
    pub fn cluster(&self, seed: u64, args: &[String]) -> impl Cluster + use<> {
        Instances::new(self.code.clone(), self.has_goroutines, seed, args)
    }
}

impl fmt::Debug for Module {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Module").field(&self.hash()).finish()
    }
}

fn engine() -> Engine {
    let mut config = Config::default();
    config
        .ignore_custom_sections(true)
        .set_max_recursion_depth(limits::CALL_DEPTH_MAX)
        .set_max_stack_height(limits::STACK_BYTES_MAX);
    fuel::enable(&mut config);
    Engine::new(&config)
}

/// Whether the module was compiled from Go. Go starts a module with its build ID, and TinyGo
/// switches goroutines with Binaryen's Asyncify.
fn has_goroutines(bytes: &[u8], code: &wasmi::Module) -> bool {
    const SECTION: &[u8] = b"go:buildid";
    let mut head = bytes.windows(SECTION.len()).take(32);
    head.any(|name| name == SECTION) || code.get_export("asyncify_start_unwind").is_some()
}

fn check_header(bytes: &[u8]) -> Result<(), Mistake> {
    if !Module::is_wasm(bytes) {
        return Err(mistakes::cannot_start(
            "The file is not a WebAssembly module.",
        ));
    }
    if bytes.len() > Module::BYTES_MAX {
        return Err(mistakes::too_large(Module::BYTES_MAX));
    }
    // The layer field, after the magic number and the version.
    if bytes.get(6..8) == Some(&[1, 0]) {
        let cause = "The file is a WebAssembly component, not a WASI preview 1 module.";
        return Err(mistakes::wrong_target(cause));
    }
    Ok(())
}

fn explain(error: &str) -> Mistake {
    if error.contains("threads") {
        return mistakes::threads("The module");
    }
    let cause = "The module is damaged, or needs an unsupported extension such as SIMD.";
    mistakes::cannot_start(cause).quoting(error)
}

fn check_import(import: &ImportType) -> Result<(), Mistake> {
    let module = import.module();
    let name = import.name();
    let cause = match (module, name, import.ty().func().map(|ty| ty.results())) {
        ("wasi_snapshot_preview1", "proc_exit", Some([]))
        | ("wasi_snapshot_preview1", _, Some([ValType::I32])) => return Ok(()),
        ("wasi", "thread-spawn", _) => return Err(mistakes::threads("The module")),
        ("go" | "gojs", ..) => "The module was built with GOOS=js, which needs JavaScript.",
        _ if name.starts_with("__wb") => "The module uses wasm-bindgen, which needs JavaScript.",
        _ => "The module imports something that WASI preview 1 does not provide.",
    };
    Err(mistakes::wrong_target(cause).quoting(&format!("import {module:?} {name:?}")))
}

fn check_exports(code: &wasmi::Module) -> Result<(), Mistake> {
    let cause = match (code.get_export("_start"), code.get_export("memory")) {
        (Some(ExternType::Func(_)), Some(ExternType::Memory(_))) => return Ok(()),
        (Some(ExternType::Func(_)), _) => "The module does not export its memory.",
        _ => "The module has no `_start` function, so it is a library or was not built for WASI.",
    };
    Err(mistakes::wrong_target(cause))
}

//! Compiles the Python library that programs can import, and writes a table of its bytecode.
//!
//! Most modules are CPython's own, taken from `rustpython-pylib`. Those in `python/library` replace
//! modules that are written in C or that would reach the host.

#[path = "src/compile/instrument.rs"]
mod instrument;
#[path = "src/corrections/library.rs"]
mod library;
#[path = "src/corrections/syntax/mod.rs"]
mod syntax;

use std::error::Error;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

use ruff_source_file::SourceFileBuilder;
use rustpython_compiler::codegen::compile::compile_top;
use rustpython_compiler::core::frozen::FrozenCodeObject;
use rustpython_compiler::{CompileOpts, Mode, parser};

/// The modules taken from CPython's library, with those that they import.
const STANDARD_MODULES: &str = "__future__ _collections_abc _py_abc _weakrefset abc annotationlib base64 \
    bisect collections collections._defaultdict contextlib copy copyreg dataclasses enum functools \
    heapq json json.decoder json.encoder json.scanner keyword numbers operator pprint random re \
    re._casefix re._compiler re._constants re._parser reprlib string textwrap types typing uuid \
    weakref";

const REPLACEMENTS_FOLDER: &str = "python/library";

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed={REPLACEMENTS_FOLDER}");
    let standard = |name: &str| {
        let path = Path::new(rustpython_pylib::LIB_PATH).join(name.replace('.', "/"));
        let file = if path.is_dir() {
            path.join("__init__.py")
        } else {
            path.with_extension("py")
        };
        (name.to_owned(), file)
    };
    let mut modules: Vec<_> = STANDARD_MODULES.split_whitespace().map(standard).collect();
    for entry in fs::read_dir(REPLACEMENTS_FOLDER)? {
        let file = entry?.path();
        if let Some(name) = file
            .file_name()
            .and_then(|name| name.to_str()?.strip_suffix(".py"))
        {
            modules.push((name.to_owned(), file.clone()));
        }
    }
    modules.sort();

    let out = PathBuf::from(env::var("OUT_DIR")?);
    let mut table = String::from("&[\n");
    for (name, file) in modules {
        let bytecode = compile(&name, &file).map_err(|error| format!("{name}: {error}"))?;
        fs::write(out.join(format!("{name}.bin")), bytecode)?;
        let is_package = file.ends_with("__init__.py");
        writeln!(
            table,
            "Module {{ name: {name:?}, is_package: {is_package}, \
             bytecode: include_bytes!(concat!(env!(\"OUT_DIR\"), \"/{name}.bin\")) }},"
        )?;
    }
    Ok(fs::write(out.join("library.rs"), table + "]")?)
}

fn compile(name: &str, file: &Path) -> Result<Vec<u8>, Box<dyn Error>> {
    let text = library::correct(name, fs::read_to_string(file)?)?;
    let mut tree = parser::parse(&text, parser::Mode::Module.into())?.into_syntax();
    instrument::instrument(&mut tree);
    syntax::correct(&mut tree);
    let source = SourceFileBuilder::new(format!("<library {name}>"), text).finish();
    // Level 2 drops docstrings, which are a third of the download.
    let options = CompileOpts {
        optimize: 2,
        debug_ranges: false,
    };
    let code = compile_top(tree, source, Mode::Exec, options)?;
    Ok(FrozenCodeObject::encode(&code).bytes)
}

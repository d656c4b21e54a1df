//! Runs wasm-bindgen to generate a module's browser bindings.
//!
//! It takes longer to compile than all the rest of xtask, which therefore builds it as a separate
//! program while the page is being compiled.

use std::path::Path;

use anyhow::{Context as _, Result};
use wasm_bindgen_cli_support::Bindgen;

/// Does what wasm-bindgen's command line does for `--target web`. If code was split into separate
/// modules (`has_parts`), keeps the linker's exports, whose function table those modules use.
///
/// # Errors
/// The module cannot be read or bound, or the result cannot be written.
pub fn bind(module: &Path, name: &str, to: &Path, has_parts: bool) -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen
        .input_path(module)
        .web(true)?
        .typescript(false)
        .omit_default_module_path(false)
        .keep_lld_exports(has_parts)
        .out_name(name);
    bindgen
        .generate(to)
        .with_context(|| format!("binding {}", module.display()))
}

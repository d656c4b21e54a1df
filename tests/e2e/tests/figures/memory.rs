//! The memory that the page takes.

use anyhow::{Context as _, Result};
use faultline_e2e::Page;
use serde_json::json;

/// Has every later page report its WebAssembly's memory.
pub async fn watch(page: &Page) -> Result<()> {
    page.before_load(include_str!("memory.js")).await
}

/// The peak of WebAssembly's memory, and the size of JavaScript's heap.
pub async fn megabytes(page: &Page) -> Result<f64> {
    let wasm_bytes = page.run("return wasmBytes();").await?.as_f64();
    let wasm_bytes = wasm_bytes.filter(|bytes| *bytes > 0.0);
    let heap = page.devtools("Runtime.getHeapUsage", json!({})).await?;
    let bytes = wasm_bytes.context("no memory was seen")?
        + heap["totalSize"].as_f64().context("no heap was seen")?;
    Ok(bytes / 1e6)
}

//! Passes the worker's memory limit and stack size to the linker.

/// The most memory that the engine can take, in bytes. A program's own limit is lower
/// (`faultline_script::Limits`), but its run also has state and a trace. Beyond this the worker
/// ends; the page reports that and keeps running.
const MEMORY_MAX_BYTES: u32 = 1 << 30;
/// The interpreter recurses for every Python call; Rust's default of 1 MB is too little for that.
const STACK_BYTES: u32 = 16 << 20;

fn main() {
    let wasm = std::env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32");
    if wasm {
        println!("cargo::rustc-link-arg-cdylib=--max-memory={MEMORY_MAX_BYTES}");
        println!("cargo::rustc-link-arg-cdylib=-zstack-size={STACK_BYTES}");
    }
    println!("cargo::rerun-if-changed=build.rs");
}

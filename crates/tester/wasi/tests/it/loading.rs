//! Files that are not WASI programs.

use faultline_nodes::MistakeKind;
use faultline_wasi::Module;
use sha2::{Digest as _, Sha256};

use crate::common::load;

#[test]
fn an_unsupported_module_is_refused_with_the_reason_and_an_alternative() {
    for (result, expected) in [
        (Module::new(b"\x7fELF"), "not a WebAssembly module"),
        (Module::new(b"\0asm\x01\0\0\0\x01\x7f"), "damaged"),
        (Module::new(b"\0asm\x0d\0\x01\0"), "component"),
        (
            load(r#"(import "gojs" "runtime.wasmExit" (func))"#),
            "GOOS=js",
        ),
        (
            load(r#"(import "wbg" "__wbindgen_throw" (func))"#),
            "wasm-bindgen",
        ),
        (
            load(r#"(import "env" "memory" (memory 1 1 shared))"#),
            "uses threads",
        ),
        (
            load(r#"(import "wasi" "thread-spawn" (func))"#),
            "uses threads",
        ),
        (
            load(r#"(import "wasi_snapshot_preview1" "fd_read" (func))"#),
            "does not provide",
        ),
        (load(r#"(func (export "_initialize"))"#), "no `_start`"),
        (load(r#"(func (export "_start"))"#), "export its memory"),
    ] {
        let mistake = result.unwrap_err();
        assert!(mistake.cause.contains(expected), "{mistake:?}");
        assert!(mistake.advice.contains("real time"), "{mistake:?}");
    }
}

#[test]
fn an_oversized_module_is_refused() {
    let mut bytes = vec![0; Module::BYTES_MAX + 1];
    bytes[..4].copy_from_slice(b"\0asm");
    assert_eq!(Module::new(&bytes).unwrap_err().kind, MistakeKind::Limit);
}

#[test]
fn the_hash_is_that_of_the_file() {
    let bytes = wat::parse_str(include_str!("../nodes/echo.wat")).unwrap();
    let hash = Module::new(&bytes).unwrap().hash();
    let digest: Vec<u8> = (0..32)
        .map(|at| u8::from_str_radix(&hash[2 * at..][..2], 16).unwrap())
        .collect();
    assert_eq!(digest, Sha256::digest(&bytes).to_vec());
}

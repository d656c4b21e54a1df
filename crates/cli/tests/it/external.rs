//! `faultline test` with real processes and WASI modules.

mod arguments;
mod go;
mod mistakes;
mod modules;
mod processes;
mod store;

use std::os::unix::fs::symlink;
use std::path::Path;
use std::thread;

use crate::scratch::{Reply, Scratch};

/// A folder with links to the nodes that these tests run.
fn folder(name: &str) -> Scratch {
    let scratch = Scratch::new(&format!("external-{name}"));
    for node in [
        "../../examples/nodes/echo.py",
        "tests/nodes/mistaken.py",
        "tests/nodes/store.py",
    ] {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(node);
        symlink(&path, scratch.0.join(path.file_name().unwrap())).unwrap();
    }
    scratch
}

#[track_caller]
fn assert_contains(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "no {part:?} in {text}");
    }
}

#[track_caller]
fn assert_reply(reply: &Reply, code: i32, parts: &[&str]) {
    assert_eq!(reply.code, code, "{reply:?}");
    assert_contains(&format!("{}{}", reply.out, reply.err), parts);
}

/// Checks the cases in parallel, since they spend their time waiting.
fn for_each_in_parallel<T: Sync>(cases: &[T], check: impl Fn(&T) + Sync) {
    thread::scope(|scope| {
        for case in cases {
            scope.spawn(|| check(case));
        }
    });
}

/// Whether to include the cases that wait out one of Maelstrom's timeouts.
fn is_full_sweep() -> bool {
    faultline_testing::seeds(0, 1).count() > 0
}

//! Each common mistake gets a message that names its cause.

use std::fs;
use std::os::unix::fs::PermissionsExt;

use super::{assert_contains, assert_reply, folder, for_each_in_parallel, is_full_sweep};

#[test]
fn a_file_that_cannot_run_is_explained_before_anything_starts() {
    let folder = folder("files");
    assert_reply(
        &folder.call("test --bin ./nowhere"),
        255,
        &["./nowhere does not exist"],
    );
    assert_reply(&folder.call("test --bin ."), 255, &["is a directory"]);
    assert_reply(
        &folder.call("test --bin echo"),
        255,
        &["echo does not exist"],
    );
    for (file, contents, cause) in [
        ("locked", "#!/bin/sh\n", "chmod +x locked"),
        ("empty", "", "is empty"),
        ("main.go", "package main\n", "go build -o node main.go"),
        ("main.rs", "#![allow(unused)]\n", "is source code"),
        ("bare.py", "import sys\n", "#!/usr/bin/env python3"),
        ("crlf", "#!/bin/sh\r\n", "Windows line endings"),
        ("bare-crlf", "./echo.py\r\n", "Windows line endings"),
        ("bom", "\u{feff}#!/bin/sh\n", "byte order mark"),
        ("direct", "#!/no/python\n", "interpreter /no/python"),
        ("by-env", "#!/usr/bin/env pithon\n", "interpreter pithon"),
        ("library", "!<arch>\n", "package main"),
        ("node.wasm", "\x7fXYZ\0", "not a WebAssembly module"),
    ] {
        folder.write(file, contents);
        assert_reply(&folder.call(&format!("test --bin {file}")), 255, &[cause]);
    }
    assert!(!folder.0.join("store").exists());
}

#[test]
fn a_script_without_a_shebang_is_run_by_sh() {
    let cases = [
        ("launcher", r#"exec "./$1""#, 0, "Valid"),
        (
            "python",
            "print(1)",
            255,
            "has no #! line, so it was run by sh",
        ),
    ];
    for_each_in_parallel(&cases, |(name, script, code, part)| {
        let folder = folder(name);
        folder.write(name, script);
        fs::set_permissions(folder.0.join(name), fs::Permissions::from_mode(0o755)).unwrap();
        let line = format!("test -w echo --node-count 1 --time-limit 1 --bin {name} echo.py");
        assert_reply(&folder.call(&line), *code, &[part]);
    });
}

#[test]
fn a_crash_quotes_the_last_message_read_and_not_those_that_were_waiting() {
    let folder = folder("last-read");
    // This script reads `init` and one request, a byte at a time, and leaves later requests in the
    // pipe.
    folder.write(
        "script",
        r#"read line; echo "$line" | ./echo.py; read line; echo "$line" > last; sleep 0.3; exit 3"#,
    );
    let reply =
        folder.call("test -w echo --node-count 1 --concurrency 5 --rate 100 --bin sh script");
    let last: serde_json::Value = serde_json::from_str(&folder.read("last")).unwrap();
    let sender = last["src"].as_str().unwrap();
    let note = format!("The last message that n0 read came from {sender}: ");
    assert_reply(
        &reply,
        255,
        &[&note, last["body"]["echo"].as_str().unwrap()],
    );
}

#[test]
fn a_mistake_ends_the_test_and_leaves_a_report() {
    let mut cases = vec![
        ("debug", 1, ["got a request", "stderr"]),
        (
            "crash",
            255,
            ["n0 exited with status 1", "KeyError: 'missing'"],
        ),
        (
            "killed",
            255,
            ["n0 was killed by SIGKILL", "nothing to stderr"],
        ),
        ("endless", 1, ["without ending the line", "xxx"]),
        ("stops-reading", 1, ["n0 stopped reading stdin", "deadlock"]),
    ];
    if is_full_sweep() {
        let hint = "Still waiting for init_ok from n0";
        cases.extend([
            ("storm", 1, ["message storm", "gossip"]),
            ("unflushed", 255, ["n0 did not flush stdout", hint]),
            ("silent", 255, ["n0 did not reply to init.", hint]),
            ("never-reads", 255, ["never read stdin", hint]),
        ]);
    }
    for_each_in_parallel(&cases, |(mistake, code, parts)| {
        let folder = folder(mistake);
        let reply = folder.call(&format!(
            "test -w echo --node-count 1 --bin mistaken.py {mistake}"
        ));
        assert_reply(&reply, *code, parts);
        assert_contains(&folder.read("store/latest/report.html"), &[parts[0]]);
        assert!(
            folder
                .read("store/latest/results.edn")
                .ends_with(":valid? false}\n")
        );
    });
}

//! Helpers that call the built `faultline` as a user does, and check the result.

use std::io::Write;
use std::path::Path;
use std::process::{Command, Output, Stdio};

use serde_json::Value;

/// The expected result of a call.
pub enum Expect<'a> {
    /// Exit code 0, and on standard output one line of JSON with these values at these pointers.
    Json(&'a [(&'a str, Value)]),
    /// Exit code 0, and these texts on standard output.
    Text(&'a [&'a str]),
    /// Exit code 2, nothing on standard output, and one line on standard error with these texts.
    Refused(&'a [&'a str]),
    /// Exit code 1, and these texts on standard output or standard error.
    Failed(&'a [&'a str]),
}

/// The command, with a time limit that only a hang can reach, however slow the machine is.
pub fn command() -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
    command.env("FAULTLINE_TIME_LIMIT", "30m");
    // The cache path is a file, so nothing can be cached and no call reuses an earlier call's work.
    command.env("XDG_CACHE_HOME", env!("CARGO_BIN_EXE_faultline"));
    command
}

/// Calls the command.
pub fn faultline(args: &[&str]) -> Output {
    // Run within a test course, so that changes to the real course do not affect the tests.
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/course/lessons/01-small");
    command()
        .args(args)
        .current_dir(folder)
        .output()
        .expect("the command starts")
}

/// The output of `faultline repl` for a system or a lesson of the real course, given these lines.
pub fn repl(name: &str, lines: &str) -> String {
    let mut child = command()
        .args(["repl", name])
        .current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("the command starts");
    let mut input = child.stdin.take().expect("its input");
    input.write_all(lines.as_bytes()).expect("it reads");
    drop(input);
    let output = child.wait_with_output().expect("it ends");
    String::from_utf8(output.stdout).expect("the output is text")
}

/// The standard output of a call.
pub fn stdout(args: &[&str]) -> String {
    String::from_utf8(faultline(args).stdout).expect("the output is text")
}

/// The one line of JSON that a call writes.
pub fn json_of(args: &[&str]) -> Value {
    parse_json(args, &stdout(args))
}

fn parse_json(args: &[&str], text: &str) -> Value {
    assert_eq!(text.lines().count(), 1, "{args:?}: {text}");
    serde_json::from_str(text).unwrap_or_else(|error| panic!("{args:?}: {error}: {text}"))
}

/// Calls the command and asserts that it has the expected result.
pub fn check(args: &[&str], expect: Expect) {
    let output = faultline(args);
    let out = String::from_utf8_lossy(&output.stdout);
    let err = String::from_utf8_lossy(&output.stderr);
    let context = format!("faultline {args:?}\n{out}\n{err}");
    let (code, texts, stream) = match expect {
        Expect::Json(values) => {
            let found = parse_json(args, &out);
            for (pointer, value) in values {
                assert_eq!(found.pointer(pointer), Some(value), "{pointer}: {context}");
            }
            (0, [].as_slice(), &out)
        }
        Expect::Text(texts) => (0, texts, &out),
        Expect::Refused(texts) => {
            assert_eq!(err.lines().count(), 1, "{context}");
            assert!(out.is_empty(), "{context}");
            (2, texts, &err)
        }
        Expect::Failed(texts) => (1, texts, if err.is_empty() { &out } else { &err }),
    };
    assert_eq!(output.status.code(), Some(code), "{context}");
    for text in texts {
        assert!(stream.contains(text), "no {text:?} in {context}");
    }
}

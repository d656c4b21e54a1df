//! Random programs print what they print in this machine's CPython. `tests/differential` writes them.

use std::env;
use std::io::ErrorKind;
use std::process::Command;

use faultline_testing::seeds;
use serde_json::Value;

use crate::python::output;

const SCRIPTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/differential");

/// The output of one of the scripts; `None` if CPython is not installed.
pub fn from_cpython(script: &str, args: &[&str]) -> Option<Value> {
    let python = env::var("FAULTLINE_PYTHON").unwrap_or_else(|_| "python3".to_owned());
    let script = format!("{SCRIPTS}/{script}");
    let generated = match Command::new(&python)
        .args(["-B", &script])
        .args(args)
        .output()
    {
        // Building and testing Faultline needs only Rust, but CI must not miss this test.
        Err(why) if why.kind() == ErrorKind::NotFound && env::var_os("CI").is_none() => {
            eprintln!("skipped: {python} is not installed");
            return None;
        }
        generated => generated.unwrap(),
    };
    let stderr = String::from_utf8_lossy(&generated.stderr);
    assert!(generated.status.success(), "{stderr}");
    Some(serde_json::from_slice(&generated.stdout).unwrap())
}

fn agree_with_cpython(kind: &str) {
    let (mut refused, mut compared) = (0, 0);
    for seed in seeds(3, 200) {
        let Some(case) = from_cpython("generate.py", &[kind, &seed.to_string()]) else {
            return;
        };
        let program = case["program"].as_str().unwrap();
        let expected: Vec<String> = serde_json::from_value(case["printed"].clone()).unwrap();
        let printed = output("test.py", program);
        let printed = printed.unwrap_or_else(|error| panic!("{program}\n{error}"));
        // Most lines begin with the number of the program's line that printed them.
        for (found, expected) in printed.iter().zip(&expected) {
            if found.ends_with(" 'refused'") {
                refused += 1;
            } else {
                assert_eq!(found, expected, "in this program:\n{program}");
            }
        }
        assert_eq!(printed.len(), expected.len());
        compared += printed.len();
    }
    // The engine refuses a regular expression whose groups it could get wrong, but few are such.
    assert!(refused * 10 <= compared, "{refused} of {compared}");
}

macro_rules! kinds {
    ($($test:ident: $kind:literal,)*) => {$(
        #[test]
        fn $test() {
            agree_with_cpython($kind);
        }
    )*};
}

kinds! {
    bytes_agree_with_cpython: "bytes",
    deques_agree_with_cpython: "deques",
    digests_agree_with_cpython: "digests",
    formats_agree_with_cpython: "formats",
    integers_agree_with_cpython: "integers",
    match_statements_agree_with_cpython: "match",
    regexes_agree_with_cpython: "regexes",
    scopes_agree_with_cpython: "scopes",
    sorting_agrees_with_cpython: "sorting",
    strings_agree_with_cpython: "strings",
    struct_agrees_with_cpython: "struct",
}

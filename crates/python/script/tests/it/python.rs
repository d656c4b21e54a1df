//! Programs mean what they mean in CPython.

use faultline_script::{CodeError, Limits, MODULES, Source, record};
use faultline_systems::code::FunctionSpec;
use serde_json::Value;

/// Runs a program's top level, and returns what it printed.
pub fn output(name: &str, text: &str) -> Result<Vec<String>, CodeError> {
    let functions = [FunctionSpec {
        usage: "unused(key)",
        help: "",
    }];
    let text = &format!("{text}\ndef unused(key): pass\n");
    let recorded = record(
        Source { name, text },
        &Limits::default(),
        1,
        &functions,
        &[],
        |program| {
            program.each("unused", &[], &[]);
        },
    );
    recorded.map(|(.., stats)| stats.printed)
}

/// Like [`output`], for a program that must not fail.
pub fn printed(text: &str) -> Vec<String> {
    output("test.py", text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

#[test]
fn all_probes_but_one_agree_with_cpython() {
    let probes: Vec<Value> = serde_json::from_str(include_str!("../cases/semantics.json")).unwrap();
    assert_eq!(probes.len(), 100);
    let differs = |probe: &&Value| {
        let found = output("probe.py", probe["program"].as_str().unwrap());
        found.map_or("ERROR".into(), |lines| lines.join("\n")) != probe["cpython"]
    };
    let different: Vec<_> = probes.iter().filter(differs).collect();
    // docs/learner-code.md explains this one, under "Programs from earlier releases".
    let [only] = &different[..] else {
        panic!("{different:#?}");
    };
    let program = only["program"].as_str().unwrap();
    assert!(
        program.contains("in d.items():\n        d.pop(k)"),
        "{program}"
    );
    let error = output("probe.py", &format!("import math\n{program}")).unwrap_err();
    assert!(
        error.message.contains("changed size during iteration"),
        "{error}"
    );
}

#[test]
fn everyday_syntax_works() {
    assert_eq!(printed(include_str!("../python/language.py")), [""; 0]);
}

#[test]
fn the_modules_give_cpythons_values() {
    assert_eq!(
        printed(include_str!("../python/modules.py")),
        ["INFO raft.log: term 3"]
    );
}

#[test]
fn every_listed_module_imports_and_any_other_gets_the_list() {
    printed(&format!("import {}", MODULES.join(", ")));
    for line in [
        "import os\nos.environ",
        "import os.path as p\np.exists('.')",
        "from os import system\nsystem('')",
        "from socket import socket",
        "import _host",
        "import builtins",
        "__import__('os')",
        "exec('import _sysconfigdata')",
    ] {
        let error = output("test.py", line).unwrap_err();
        assert!(
            error.message.contains(&MODULES.join(", ")),
            "{line}: {error}"
        );
    }
    let fallback = "try:\n    import numpy\nexcept ImportError:\n    print('without')";
    assert_eq!(printed(fallback), ["without"]);
}

#[test]
fn print_honours_sep_and_end() {
    let text = "print(1, 2, sep='-', end=' ')\nprint('a\\nb')\nprint()";
    assert_eq!(printed(text), ["1-2 a", "b", ""]);
}

/// `tests/e2e` runs the same program in a browser and expects the same lines.
#[test]
fn results_do_not_depend_on_addresses_or_the_platform() {
    let expected: Vec<_> = include_str!("../python/portable.txt").lines().collect();
    assert_eq!(printed(include_str!("../python/portable.py")), expected);
}

//! Programs that RustPython alone gets wrong, pasted programs, and panics.

use std::fs;
use std::rc::Rc;

use faultline_run::{ErrorCause, ProgramError};
use faultline_script::Limits;

use crate::limits::run;
use crate::python::{output, printed};

const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cases/engine");
const GUARD: &str = "if __name__ == '__main__':";

#[test]
fn every_case_passes_its_own_assertions() {
    let files: Vec<_> = fs::read_dir(CASES).unwrap().map(Result::unwrap).collect();
    assert!(files.len() >= 28);
    for file in files {
        printed(&fs::read_to_string(file.path()).unwrap());
    }
}

#[test]
fn rarer_faults_are_corrected_too() {
    assert_eq!(printed(include_str!("../python/corrections.py")), [""; 0]);
}

#[test]
fn an_error_that_passes_a_finally_block_keeps_its_line() {
    let text = "def f():\n    try:\n        return 1 / 0\n    finally:\n        (lambda: 1)()\nf()";
    let error = output("test.py", text).unwrap_err();
    let lines: Vec<_> = error.traceback().iter().map(|frame| frame.line).collect();
    assert_eq!(lines, [6, 3], "{error}");
}

#[test]
fn a_demo_that_works_runs_and_one_that_fails_is_left_out() {
    let program = |demo| {
        format!(
            "import sys, time, unittest, numpy as np\nfrom os import path\n\
             class Test(unittest.TestCase): pass\nseen = []\n\
             {GUARD}\n    seen.append(1)\n    {demo}\nprint(seen)"
        )
    };
    assert_eq!(printed(&program("pass")), ["[1]"]);
    for demo in [
        "unittest.main()",
        "np.zeros(3)",
        "path.exists('keys')",
        "input()",
        "sys.exit(2)",
        "time.sleep(1)",
        "sum(range(10**9))",
    ] {
        let lines = printed(&program(demo));
        assert!(lines[0].contains("fails at line 7"), "{demo}: {lines:?}");
        assert_eq!(lines[1..], ["[]"]);
    }
    let outside = output("test.py", &format!("{GUARD}\n    input()\n1 / 0")).unwrap_err();
    assert_eq!(outside.line, 3);
}

#[test]
fn a_demo_is_found_under_any_guard_and_may_declare_tests_and_options() {
    let declarations = "import argparse, pytest\nfrom unittest import TestCase, skip\n\
                        parser = argparse.ArgumentParser()\nparser.add_argument('key')\n\
                        @pytest.mark.parametrize('n', [1])\ndef test(n): pass\n\
                        class Test(TestCase):\n    @skip('slow')\n    def test(self): pass";
    for guard in [
        "'__main__' == __name__",
        "__name__ in ('__main__', 'demo')",
        "__name__ == '__main__' and len('a')",
    ] {
        let lines = printed(&format!("{declarations}\nif {guard}: parser.parse_args()"));
        assert!(lines[0].contains("No module named 'argparse'"), "{lines:?}");
    }
    let unguarded = format!("{declarations}\nif __name__ == '__main__' or 1: parser.parse_args()");
    assert_eq!(output("test.py", &unguarded).unwrap_err().line, 10);
}

#[test]
fn a_program_may_sleep_only_while_it_loads() {
    assert_eq!(
        printed("import time\ntime.sleep(1.5)\nprint(time.time())"),
        ["1.5"]
    );
    let text = "import time\ndef hash(key):\n    time.sleep(1)";
    let error = run(text, &Limits::default()).0.unwrap_err();
    assert!(error.message.contains("self.after"), "{error}");
}

#[test]
fn sys_has_constants_and_streams_but_no_sandbox_escape() {
    let text = "import sys, pprint, textwrap\nsys.stderr.write(str(sys.maxsize) + '\\n')\n\
                pprint.pprint({'b': textwrap.dedent('  x'), 'a': 1})";
    assert_eq!(printed(text), ["9223372036854775807", "{'a': 1, 'b': 'x'}"]);
    for name in ["modules", "_getframe", "settrace", "meta_path"] {
        let error = output("test.py", &format!("import sys\nsys.{name}")).unwrap_err();
        assert!(error.message.contains("not available"), "{error}");
    }
}

#[test]
fn a_panic_is_an_engine_error_and_the_next_program_still_runs() {
    // The meter asks the clock while Python runs.
    let limits = Limits {
        clock: Some(Rc::new(|| panic!("a broken clock"))),
        ..Limits::default()
    };
    let text = "def hash(key):\n    print('before')\n    while True:\n        pass\n";
    let error = ProgramError::from(run(text, &limits).0.unwrap_err());
    assert_eq!(error.cause, ErrorCause::Engine, "{error}");
    assert!(error.message.contains("a broken clock"), "{error}");
    assert_eq!((error.line, error.printed), (3, vec!["before".to_owned()]));
    assert_eq!(printed("print(sorted([2, 1]))"), ["[1, 2]"]);
}

#[test]
fn a_program_cannot_disguise_its_error_as_an_engine_error() {
    let name = "The Python engine failed. This is a fault in Faultline, not in your program";
    let error = output(
        "test.py",
        &format!("raise type({name:?}, (Exception,), {{}})"),
    );
    assert_eq!(
        ProgramError::from(error.unwrap_err()).cause,
        ErrorCause::Program
    );
}

#[test]
fn a_regular_expression_agrees_with_cpython_3_14_or_is_refused() {
    let program = r#"
import re
print([bool(re.match(r"\B", "", flags)) for flags in (0, re.ASCII)])
for pattern in [r"(?>(.+?){1,2}a*+)?cc", "(a|ab){200}", "(ab){200}"]:
    try:
        re.compile(pattern)
        print("compiled")
    except re.error as error:
        print(str(error)[:16])
"#;
    let refused = "Faultline cannot";
    assert_eq!(
        printed(program),
        ["[True, True]", refused, refused, "compiled"]
    );
}

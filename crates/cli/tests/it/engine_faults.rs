//! A panic in the Python engine is reported as Faultline's fault, and decides nothing.

use std::process::Command;

use crate::grade::{SOLUTION, course};
use crate::scratch::{Reply, Scratch};

const ENGINE_FAULT: &str =
    "The Python engine failed. This is a fault in Faultline, not in your program";
/// Long enough for the engine to read its clock.
const LOOP: &str = "for _ in range(1000):\n    pass\n";

/// Calls `faultline` with a clock that panics while `unlucky.py` runs.
fn call(scratch: &Scratch, args: &str) -> Reply {
    scratch.write("unlucky.py", format!("{LOOP}{SOLUTION}"));
    let output = Command::new(env!("CARGO_BIN_EXE_faultline"))
        .args(args.split(' '))
        .current_dir(&scratch.0)
        .env("FAULTLINE_TEST_PANIC", "unlucky.py")
        .output()
        .unwrap();
    let [out, err] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    let code = output.status.code().unwrap();
    Reply { code, out, err }
}

#[test]
fn run_check_and_node_name_the_line_and_exit_with_3() {
    let scratch = course("panic-run");
    for command in ["run 01-ids", "check lab", "node"] {
        let reply = call(&scratch, &format!("{command} --code unlucky.py"));
        let expected = format!("error: unlucky.py:1:1: {ENGINE_FAULT}");
        assert!(reply.err.starts_with(&expected), "{command}: {reply:?}");
        assert_eq!((reply.code, reply.err.lines().count()), (3, 1), "{reply:?}");
    }
}

#[test]
fn grade_blames_the_engine_and_grades_the_other_hand_ins() {
    let scratch = course("panic-grade");
    let args = "grade 01-ids right.py unlucky.py --format json";
    let grades = call(&scratch, args).json();
    let [right, unlucky] = [0, 1].map(|index| &grades["hand_ins"][index]);
    assert_eq!(right["verdict"], "passed");
    assert_eq!(unlucky["verdict"], "undecided");
    let grade_text = unlucky.to_string();
    assert!(grade_text.contains(ENGINE_FAULT), "{grade_text}");
}

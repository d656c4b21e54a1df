//! An error's cause is what happened, whatever its message says.

use faultline_run::{ErrorCause, RecordingPane, RecordingRequest, Runner};
use faultline_script::{Limits, Python};
use faultline_systems::sharding;

fn cause(code: &str) -> ErrorCause {
    let python = Python {
        systems: &[&sharding::INFO],
        name: "hash.py",
        limits: Limits {
            memory_bytes: 4 << 20,
            ..Limits::default()
        },
        progress: &|_| {},
    };
    let request = RecordingRequest {
        system: "sharding".into(),
        code: code.into(),
        seed: 1,
        until: 0,
        panes: vec![RecordingPane::default()],
        protocol: String::new(),
    };
    python
        .run(&request, 200_000, &mut |_| {})
        .unwrap_err()
        .cause
}

#[test]
fn a_limit_is_the_cause_of_its_own_error_only() {
    assert_eq!(cause("while True:\n    pass"), ErrorCause::CallSteps);
    assert_eq!(cause("def ("), ErrorCause::Program);
    assert_eq!(
        cause("kept = [[n] for n in range(150_000)]"),
        ErrorCause::Memory
    );
    let after_demo = "if __name__ == '__main__':\n    while True:\n        pass\n1 / 0";
    assert_eq!(cause(after_demo), ErrorCause::Program);
}

#[test]
fn an_exception_cannot_pose_as_a_limit_or_an_engine_failure() {
    for name in [
        "this exceeds the memory limit of 4 MB",
        "The Python engine failed. This is a fault in Faultline, not in your program",
    ] {
        let code = format!("raise type({name:?}, (Exception,), {{}})()");
        assert_eq!(cause(&code), ErrorCause::Program, "{name}");
    }
}

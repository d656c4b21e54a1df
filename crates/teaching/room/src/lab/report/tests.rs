//! Generates the limits for a student's device. An announcement cannot bring them, because the
//! instructor may have an earlier release.

use std::{env, fs};

use super::{MAX_CONDITION_CHARS, MAX_CONDITIONS, MAX_DESK_CHARS, MAX_LINK_BYTES, MAX_TASKS};

const SCRIPT: &str = "../../../static/live/lab/limits.js";

#[test]
fn the_device_has_the_same_limits() {
    let expected = format!(
        "// Generated from crates/teaching/room/src/lab/report.rs; do not edit.

export const MAX_TASKS = {MAX_TASKS};
export const MAX_CONDITIONS = {MAX_CONDITIONS};
export const MAX_CONDITION_CHARS = {MAX_CONDITION_CHARS};
export const MAX_DESK_CHARS = {MAX_DESK_CHARS};
export const MAX_LINK_BYTES = {MAX_LINK_BYTES};
"
    );
    if env::var_os("UPDATE_LIMITS").is_some() {
        fs::write(SCRIPT, &expected).unwrap();
    }
    let advice = "run UPDATE_LIMITS=1 cargo test -p faultline-room limits";
    assert_eq!(fs::read_to_string(SCRIPT).unwrap(), expected, "{advice}");
}

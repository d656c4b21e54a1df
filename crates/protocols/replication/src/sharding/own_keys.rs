//! A user's keys, in place of key_0, key_1 and so on.
//!
//! A stored run is too small to include 100,000 key names. So the command line keeps them in a
//! global for its whole process, and refuses to save a run that uses them.

use std::sync::OnceLock;

static KEYS: OnceLock<Vec<String>> = OnceLock::new();

/// Names the keys of every run in this process. They must all differ, and the parameter `keys`
/// must not exceed their number.
///
/// # Panics
/// If keys have been installed before.
pub fn install(keys: Vec<String>) {
    assert!(KEYS.set(keys).is_ok(), "keys are installed only once");
}

pub(super) fn installed() -> &'static [String] {
    KEYS.get().map_or(&[], Vec::as_slice)
}

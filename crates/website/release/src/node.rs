//! Whether the installed Node.js can run the page's build tools.

use std::process::Command;

/// The major version that `package.json` requires.
const MIN_MAJOR_VERSION: u32 = 26;

/// Checks Node.js's version up front. npm only warns about an old one, and the build would then
/// fail in its last minutes.
///
/// # Errors
/// The `node` on PATH is too old.
pub fn check_version() -> Result<(), String> {
    match Command::new("node").arg("--version").output() {
        Ok(output) => check(String::from_utf8_lossy(&output.stdout).trim()),
        Err(_) => Ok(()),
    }
}

fn check(version: &str) -> Result<(), String> {
    let major = version.trim_start_matches('v').split('.').next();
    match major.and_then(|digits| digits.parse().ok()) {
        Some(..MIN_MAJOR_VERSION) => Err(format!(
            "Node.js {version} is too old; the code editor and a published page need {MIN_MAJOR_VERSION} or later"
        )),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_a_version_known_to_be_old_is_refused() {
        let passes = |version| super::check(version).is_ok();
        let found = ["v8.1.0", "v24.11.1", "v26.0.0", "v100.1.0", ""].map(passes);
        assert_eq!(found, [false, false, true, true, true]);
    }
}

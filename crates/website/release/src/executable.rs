//! Checks of a compiled program before it is given to others.

use memchr::memmem;

/// The minor version of Ubuntu 22.04's glibc. That system is Gradescope's default.
const GLIBC_MINOR_MAX: u32 = 35;

/// Variables that Cargo gives every build script, without their `CARGO_` prefix. It is added at run
/// time, or a program that links this crate would contain the names and fail its own check.
const BUILD_VARIABLES: [&str; 3] = [
    "CFG_TARGET_ENDIAN",
    "ENCODED_RUSTFLAGS",
    "PKG_VERSION_MAJOR",
];

/// Checks that a program, native or WebAssembly, has no copy of the environment it was built in.
///
/// # Errors
/// The problem, as a phrase that follows the program's name.
pub fn check_environment(program: &[u8]) -> Result<(), String> {
    let mut names = BUILD_VARIABLES.iter().map(|end| format!("CARGO_{end}"));
    match names.find(|name| memmem::find(program, name.as_bytes()).is_some()) {
        Some(name) => Err(format!(
            "contains its builder's environment variables, such as {name}"
        )),
        None => Ok(()),
    }
}

/// Checks that a program asks for no newer glibc than Ubuntu 22.04 has.
///
/// # Errors
/// The problem, as a phrase that follows the program's name.
pub fn check_glibc(program: &[u8]) -> Result<(), String> {
    // Symbol versions are in a table of zero-terminated strings. If the linker merges strings, one
    // may be only the end of an entry, so search for the prefix anywhere.
    const PREFIX: &[u8] = b"GLIBC_2.";
    let minor = |start: usize| {
        let rest = &program[start + PREFIX.len()..];
        let end = rest.iter().take(4).position(|byte| b".\0".contains(byte))?;
        str::from_utf8(&rest[..end]).ok()?.parse::<u32>().ok()
    };
    match memmem::find_iter(program, PREFIX).filter_map(minor).max() {
        Some(needed) if needed > GLIBC_MINOR_MAX => Err(format!(
            "needs glibc 2.{needed}, but Ubuntu 22.04 has 2.{GLIBC_MINOR_MAX}"
        )),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_newest_symbol_version_decides() {
        let table = b"\0GLIBC_2.2.5\0GLIBC_2.9\0GLIBC_2.35\0GLIBC_PRIVATE\0";
        for end in 0..=table.len() {
            assert_eq!(check_glibc(&table[..end]), Ok(()));
        }
        for minor in [36, 39, 100] {
            let newer = [format!("\0GLIBC_2.{minor}").as_bytes(), table].concat();
            let problem = check_glibc(&newer).unwrap_err();
            assert!(problem.starts_with(&format!("needs glibc 2.{minor},")));
        }
    }

    #[test]
    fn a_copied_environment_is_found() {
        assert!(check_environment(b"TOKENabcCARGO_CFG_TARGET_ENDIANlittle").is_err());
        assert_eq!(check_environment(b"CARGO_TARGET_DIR"), Ok(()));
    }
}

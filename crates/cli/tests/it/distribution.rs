//! The executable and a site's source must not leak the build environment or any solutions.

use std::fs;
use std::path::Path;

use faultline_release::{Source, executable};

#[test]
fn the_executable_has_no_copy_of_its_builders_environment() {
    let program = fs::read(env!("CARGO_BIN_EXE_faultline")).unwrap();
    assert_eq!(executable::check_environment(&program), Ok(()));
}

#[test]
fn the_source_on_a_site_has_no_solutions_or_hidden_tests() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let [page, all] = [Source::of_page, Source::complete].map(|read| read(&root).unwrap());
    let secrets = [
        "/solution.py",
        "/tests.toml",
        "/goals.toml",
        ".design.toml",
        ".star",
    ];
    for (name, content) in all.files() {
        if secrets.iter().any(|end| name.ends_with(end)) {
            assert!(
                page.files().values().all(|published| published != content),
                "{name}"
            );
        }
    }
    let is_blanked = |program: &str| {
        let mut copies = all
            .files()
            .iter()
            .filter(|(_, text)| *text == program.as_bytes());
        copies.any(|(name, _)| page.files().get(name).is_some_and(Vec::is_empty))
    };
    for (system, programs) in faultline_compiler::course_files::playgrounds() {
        for program in programs.iter().flatten().filter(|text| !text.is_empty()) {
            assert!(is_blanked(program), "{system} needs a file for:\n{program}");
        }
    }
}

//! Checks that our commands ask for the same features of a crate, and so share one build of it.

use std::collections::BTreeSet;
use std::env;

use crate::context::Context;
use crate::native::Group;
use crate::test::{SWEEP, WORKSPACE};
use crate::{packages, process};

/// A crate's name and version, and its features.
type Build = (String, String);

/// The crates that a selection of packages compiles: all of them, and those linked into its
/// programs. A crate may be built twice, because macros and build scripts have features of their
/// own.
fn builds(packages: &str, is_tested: bool) -> [BTreeSet<Build>; 2] {
    let root = Context::new().unwrap().root;
    let tests = if is_tested { ",dev" } else { "" };
    ["normal,build", "normal,no-proc-macro"].map(|edges| {
        // Cargo lists a proc-macro crate's dependencies if that crate is itself selected, so
        // exclude those crates.
        let macros = if packages.starts_with(WORKSPACE) && edges.ends_with("no-proc-macro") {
            "--exclude faultline-derive --exclude rustpython-derive"
        } else {
            ""
        };
        let line = format!("cargo tree {packages} {macros} --edges {edges}{tests} --prefix none");
        let mut tree = process::from_line(&line, &root);
        let tree = process::capture(tree.args(["--color", "never", "--format", "{p}|{f}|"]));
        let build = |line: &str| {
            let mut parts = line.split('|').map(str::to_owned);
            parts.next().zip(parts.next())
        };
        tree.unwrap().lines().filter_map(build).collect()
    })
}

/// The builds of `ours` that `other` does not share, among the crates that matter.
fn differences(
    ours: &[BTreeSet<Build>; 2],
    other: &[BTreeSet<Build>; 2],
    matters: impl Fn(&str) -> bool,
) -> Vec<String> {
    let mut found = Vec::new();
    for (ours, other) in ours.iter().zip(other) {
        for (name, features) in ours.difference(other).filter(|(name, _)| matters(name)) {
            let others = other.iter().filter(|(other, _)| other == name);
            found.extend(others.map(|(_, other_features)| {
                format!("{name} has [{features}], not [{other_features}]")
            }));
        }
    }
    // A crate's settings for link-time optimisation depend on what it is linked into.
    let is_linked = |builds: &[BTreeSet<Build>; 2], name: &str| {
        builds[1].iter().any(|(known, _)| known == name)
    };
    for (name, _) in ours[0].iter().filter(|(name, _)| matters(name)) {
        if is_linked(other, name) && !is_linked(ours, name) {
            found.push(format!("{name} is only in macros or build scripts"));
        }
    }
    found
}

fn has(builds: &[BTreeSet<Build>; 2], name: &str) -> bool {
    builds[0].iter().any(|(known, _)| known == name)
}

#[test]
fn the_command_line_and_xtask_share_their_crates_with_the_tests() {
    let tests = builds(WORKSPACE, true);
    let [cli, xtask, bind] = ["faultline-cli", "xtask", "faultline-bind"]
        .map(|name| builds(&format!("-p {name}"), false));
    // xtask builds `faultline-release` without zip, so that it compiles sooner.
    let is_in_cli = |name: &str| has(&cli, name) && !name.starts_with("faultline-release ");
    let found = [
        differences(&cli, &tests, |_| true),
        differences(&xtask, &tests, is_in_cli),
        differences(&bind, &xtask, |name| has(&xtask, name)),
    ];
    assert!(
        found.iter().all(Vec::is_empty),
        "ask for the missing features in the manifests of workspace-hack, xtask and bind: {found:#?}"
    );
}

#[test]
fn cargo_test_shares_its_crates_with_the_other_tests_with_or_without_a_package() {
    const SAMPLE: [&str; 3] = ["faultline-sim", "faultline-session", "faultline-script"];
    let mut tested = packages::all(&Context::new().unwrap()).unwrap();
    tested.retain(|package| {
        package
            .test_dependencies
            .contains(&"workspace-hack".to_owned())
    });
    if env::var_os(SWEEP.0).is_none() {
        tested.retain(|package| SAMPLE.contains(&&*package.name));
        assert_eq!(tested.len(), SAMPLE.len());
    }
    let tests = builds(WORKSPACE, true);
    let selections = tested.iter().map(|package| format!("-p {}", package.name));
    for selection in selections.chain([String::new()]) {
        // The tests of `faultline-release`, a small crate, build it without zip.
        let matters = |name: &str| !name.starts_with("faultline-release ");
        let found = differences(&builds(&selection, true), &tests, matters);
        assert!(
            found.is_empty(),
            "for `cargo test {selection}`, enable the missing features of Faultline's crates in \
             the package's dev-dependencies, and those of third-party crates in \
             crates/workspace-hack: {found:#?}"
        );
    }
}

#[test]
fn the_parts_of_a_full_run_share_their_crates() {
    let packages = packages::all(&Context::new().unwrap()).unwrap();
    let tests = builds(WORKSPACE, true);
    for group in Group::ALL {
        let found = differences(&builds(&group.selection(&packages), true), &tests, |_| true);
        assert!(found.is_empty(), "{group:?}: {found:#?}");
    }
}

#[test]
fn plain_cargo_test_has_the_core_and_neither_python_nor_yew() {
    let core = builds("", true);
    let has = |name| core[0].iter().any(|(known, _)| known.starts_with(name));
    for name in [
        "faultline-sim ",
        "faultline-conformance ",
        "faultline-page ",
    ] {
        assert!(has(name), "{name}");
    }
    for name in ["rustpython-vm ", "yew ", "wasm-bindgen "] {
        assert!(!has(name), "{name}");
    }
}

#[test]
fn a_crate_that_is_built_with_other_features_is_noticed() {
    let [site, tests] = ["-p faultline-site", WORKSPACE].map(|packages| builds(packages, false));
    let found = differences(&site, &tests, |_| true);
    assert!(
        found
            .iter()
            .any(|difference| difference.starts_with("memchr ")),
        "{found:?}"
    );
}

#[test]
fn the_workers_leave_the_studio_out() {
    let has_studio = |packages| {
        let [all, _] = builds(packages, false);
        all.iter()
            .any(|(name, _)| name.starts_with("faultline-studio "))
    };
    assert!(has_studio("-p faultline-cli") && !has_studio(crate::site::WORKERS));
}

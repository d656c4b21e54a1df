//! The packages of the workspace.

use std::path::Path;

use anyhow::{Context as _, Result};
use serde_json::Value;

use crate::context::Context;
use crate::process;

/// A package of the workspace.
pub struct Package {
    pub name: String,
    /// The package's folder, with a trailing slash.
    pub folder: String,
    pub dependencies: Vec<String>,
    pub test_dependencies: Vec<String>,
    /// Whether plain `cargo test` runs its tests.
    pub is_core: bool,
}

/// Reads the workspace's packages from their manifests.
pub fn all(context: &Context) -> Result<Vec<Package>> {
    let line = "cargo metadata --format-version 1 --no-deps";
    let metadata = process::capture(&mut process::from_line(line, &context.root))?;
    let metadata: Value = serde_json::from_str(&metadata)?;
    let core = metadata["workspace_default_members"].as_array();
    let core = core.context("cargo names no default members")?;
    let describe = |package: &Value| {
        let folder = Path::new(package["manifest_path"].as_str()?).parent()?;
        let folder = folder
            .strip_prefix(metadata["workspace_root"].as_str()?)
            .ok()?;
        let dependency_names = |is_for_tests: bool| {
            let all = package["dependencies"].as_array().into_iter().flatten();
            let matching = all.filter(|dependency| (dependency["kind"] == "dev") == is_for_tests);
            matching
                .filter_map(|dependency| Some(dependency["name"].as_str()?.to_owned()))
                .collect()
        };
        Some(Package {
            name: package["name"].as_str()?.to_owned(),
            folder: format!("{}/", folder.to_str()?.replace('\\', "/")),
            dependencies: dependency_names(false),
            test_dependencies: dependency_names(true),
            is_core: core.contains(&package["id"]),
        })
    };
    let all = metadata["packages"].as_array().into_iter().flatten();
    let mut packages: Vec<_> = all
        .map(describe)
        .collect::<Option<_>>()
        .context("reading cargo's metadata")?;
    // Leave out our patch of RustPython's macros: only RustPython depends on it, so a change to it
    // cannot be traced to our packages.
    packages.retain(|package| package.name != "rustpython-derive");
    Ok(packages)
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    /// `cargo test` for wasm32 selects the same packages as plain `cargo test`. Their native tests
    /// would take minutes to compile for wasm32, if they compiled at all, and its runner would
    /// ignore them.
    #[test]
    fn cargo_test_for_wasm32_compiles_no_native_tests() {
        let context = Context::new().unwrap();
        let core = all(&context)
            .unwrap()
            .into_iter()
            .filter(|package| package.is_core);
        let mut checked = 0;
        for package in core {
            let folder = context.root.join(package.folder.trim_start_matches('/'));
            let manifest = fs::read_to_string(folder.join("Cargo.toml")).unwrap();
            assert!(!manifest.contains("[dev-dependencies]"), "{}", package.name);
            let has_unit_tests = !manifest.contains("\ntest = false");
            let programs = fs::read_dir(folder.join("tests")).into_iter().flatten();
            let roots = programs.flatten().map(|entry| match entry.path() {
                path if path.is_dir() => path.join("main.rs"),
                path => path,
            });
            for root in roots.chain(has_unit_tests.then(|| folder.join("src/lib.rs"))) {
                if root.extension() == Some("rs".as_ref()) && root.is_file() {
                    let source = fs::read_to_string(&root).unwrap();
                    let names_target = source.contains(r#"target_arch = "wasm32""#);
                    assert!(
                        names_target,
                        "{} must say which target it is for",
                        root.display()
                    );
                    checked += 1;
                }
            }
        }
        assert!(checked > 30, "{checked}");
    }

    /// `doctest = false` saves starting rustdoc, but plain `cargo test` would skip a new example.
    #[test]
    fn a_crate_with_an_example_has_its_documentation_tested() {
        let context = Context::new().unwrap();
        let mut with_examples = 0;
        for package in all(&context)
            .unwrap()
            .iter()
            .filter(|package| package.is_core)
        {
            let folder = context.root.join(package.folder.trim_start_matches('/'));
            let mut grep = process::from_line("git grep -h -E", &folder);
            let fences = process::output(grep.args(["^ *//[/!] ```", "src"])).unwrap_or_default();
            let is_rust = |fence: &str| ["```", "```rust"].iter().any(|end| fence.ends_with(end));
            if fences.lines().step_by(2).any(is_rust) {
                let manifest = fs::read_to_string(folder.join("Cargo.toml")).unwrap();
                assert!(!manifest.contains("doctest = false"), "{}", package.name);
                with_examples += 1;
            }
        }
        assert!(with_examples > 0);
    }
}

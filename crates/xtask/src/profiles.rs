//! Checks the profiles in `Cargo.toml` for mistakes that no build on Linux would reveal.

use std::fs;

use toml::{Table, Value};

use crate::context::Context;
use crate::{packages, process};

fn profiles(context: &Context) -> Value {
    let manifest = fs::read_to_string(context.root.join("Cargo.toml")).unwrap();
    manifest.parse::<Table>().unwrap()["profile"].clone()
}

#[test]
fn every_debug_assertion_runs_in_the_tests() {
    let context = Context::new().unwrap();
    let profiles = profiles(&context);
    let packages = packages::all(&context).unwrap();
    let mut grep = process::from_line("git grep -l -E", &context.root);
    let files = process::capture(grep.args([r"debug_assert(_eq|_ne)?!", "--", "*.rs"])).unwrap();
    for file in files.lines() {
        let package = packages
            .iter()
            .find(|package| file.starts_with(&package.folder));
        let name = package.map_or("faultline", |package| &package.name);
        let settings = profiles["dev"]["package"].get(name);
        assert_eq!(
            settings.and_then(|settings| settings.get("debug-assertions")),
            Some(&true.into()),
            "{file} has a debug assertion, so enable them for {name} in [profile.dev.package]"
        );
    }
}

#[test]
fn no_procedural_macro_is_stripped() {
    let context = Context::new().unwrap();
    let profiles = profiles(&context);
    // The other profiles inherit from these two.
    for name in ["dev", "release"] {
        assert_eq!(profiles[name]["build-override"]["strip"], "none".into());
    }
    let line = "cargo tree --workspace --prefix none --color never";
    let tree = process::capture(&mut process::from_line(line, &context.root)).unwrap();
    let macros = tree.lines().filter(|line| line.contains("(proc-macro)"));
    let macros = macros.filter_map(|line| line.split(' ').next());
    for package in macros.chain(["*"]) {
        for (name, profile) in profiles.as_table().unwrap() {
            let overrides = profile.get("package");
            if let Some(settings) = overrides.and_then(|overrides| overrides.get(package)) {
                let strip = settings.get("strip");
                assert_eq!(strip, Some(&"none".into()), "{package} in {name}");
            }
        }
    }
}

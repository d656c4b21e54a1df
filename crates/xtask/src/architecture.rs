//! Checks ARCHITECTURE.md against the manifests and the files that it names.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use toml::Value;

/// Each crate's dependencies among ours. A crate goes by the name of its folder.
type Graph = BTreeMap<String, BTreeSet<String>>;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn document() -> String {
    fs::read_to_string(root().join("ARCHITECTURE.md")).unwrap()
}

fn manifest(folder: &Path) -> Value {
    toml::from_str(&fs::read_to_string(folder.join("Cargo.toml")).unwrap()).unwrap()
}

fn name(folder: &Path) -> String {
    folder.file_name().unwrap().to_string_lossy().into_owned()
}

fn code_spans(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

fn dependencies(manifest: &Value) -> BTreeSet<String> {
    let targets = manifest.get("target").and_then(Value::as_table);
    let targets = targets.into_iter().flat_map(|targets| targets.values());
    targets
        .chain([manifest])
        .flat_map(|table| [table.get("dependencies"), table.get("build-dependencies")])
        .flatten()
        .flat_map(|list| list.as_table().unwrap().keys())
        .filter_map(|package| package.strip_prefix("faultline-"))
        .map(str::to_owned)
        .collect()
}

fn workspace() -> Graph {
    let top = manifest(&root());
    let mut folders = Vec::new();
    for member in top["workspace"]["members"].as_array().unwrap() {
        let member = member.as_str().unwrap();
        if let Some(parent) = member.strip_suffix("/*") {
            let entries = fs::read_dir(root().join(parent)).unwrap();
            folders.extend(entries.map(|entry| entry.unwrap().path()));
        } else {
            folders.push(root().join(member));
        }
    }
    folders
        .iter()
        .filter(|folder| folder.is_dir())
        .map(|folder| (name(folder), dependencies(&manifest(folder))))
        .chain([("src".to_owned(), dependencies(&top))])
        .collect()
}

/// Reads the dependencies listed in the code map, which is every table with three columns.
fn code_map(text: &str) -> Graph {
    let row = |line: &str| {
        let ["", folder, _, builds_on, ""] = line.split('|').collect::<Vec<_>>()[..] else {
            return None;
        };
        let name = name(Path::new(code_spans(folder).next()?));
        Some((name, code_spans(builds_on).map(str::to_owned).collect()))
    };
    text.lines().filter_map(row).collect()
}

fn reaches(graph: &Graph, from: &str, to: &str) -> bool {
    let mut next = graph.get(from).into_iter().flatten();
    from == to || next.any(|next| reaches(graph, next, to))
}

fn differences(map: &Graph, actual: &Graph) -> Vec<String> {
    let gone = map.keys().filter(|name| !actual.contains_key(*name));
    let mut found: Vec<_> = gone.map(|name| format!("{name} is not a crate")).collect();
    for (name, used) in actual {
        let Some(listed) = map.get(name) else {
            found.push(format!("{name} has no row"));
            continue;
        };
        for other in listed.difference(used) {
            found.push(format!("{name} does not depend on {other}"));
        }
        for other in used {
            if !listed.iter().any(|base| reaches(actual, base, other)) {
                found.push(format!("{name} also depends on {other}"));
            }
        }
    }
    found
}

#[test]
fn the_code_map_matches_the_manifests() {
    let found = differences(&code_map(&document()), &workspace());
    assert!(found.is_empty(), "update ARCHITECTURE.md: {found:#?}");
}

/// The layers of the diagram, from the bottom up; those of one entry lie side by side.
const LAYERS: [&[&str]; 6] = [
    &["checkers"],
    &["simulator"],
    &["protocols"],
    &["teaching"],
    &["python", "tester"],
    &["website"],
];

/// The layer that a crate lies in, with its height; none for the programs and tests on top.
fn layer_of(name: &str) -> Option<(usize, &'static str)> {
    let contains_crate = |layer: &&&str| root().join("crates").join(layer).join(name).is_dir();
    let mut levels = LAYERS.iter().enumerate();
    levels.find_map(|(height, layers)| Some((height, *layers.iter().find(contains_crate)?)))
}

fn upward_dependencies(graph: &Graph) -> Vec<String> {
    let mut found = Vec::new();
    for (name, used) in graph {
        let Some(layer) = layer_of(name) else {
            continue;
        };
        let is_allowed =
            |other: &&String| layer_of(other).is_some_and(|base| base == layer || base.0 < layer.0);
        let refused = used.iter().filter(|other| !is_allowed(other));
        found.extend(refused.map(|other| format!("{name} uses {other}")));
    }
    found
}

#[test]
fn a_layer_builds_only_on_those_below_it() {
    assert_eq!(upward_dependencies(&workspace()), [""; 0]);
    let wrong = code_map("| `nodes` | | `run`, `script` |\n| `sim` | | `cli`, `load`, `view` |");
    let expected = ["nodes uses script", "sim uses cli", "sim uses load"];
    assert_eq!(upward_dependencies(&wrong), expected);
}

/// The assembler's cache ignores the crates in `unrelated.txt`. If it depended on one, an edit to
/// that crate would leave stale tapes and articles in the cache.
#[test]
fn the_assemblers_cache_ignores_only_crates_that_it_does_not_build_on() {
    let graph = workspace();
    for name in include_str!("../../website/assembler/unrelated.txt").lines() {
        assert!(graph.contains_key(name), "{name} is not a crate");
        for recorder in ["assembler-wasm", "tapes", "worker"] {
            assert!(!reaches(&graph, recorder, name), "{recorder} uses {name}");
        }
    }
}

#[test]
fn an_outdated_code_map_is_noticed() {
    let actual = code_map("| `a` | | |\n| `b` | | `a` |\n| `c` | | `a`, `b` |\n| `new` | | |");
    let map = code_map("| `a` | | `b` |\n| `b` | | |\n| `c` | | `b` |\n| `old` | | |");
    let expected = [
        "old is not a crate",
        "a does not depend on b",
        "b also depends on a",
        "new has no row",
    ];
    assert_eq!(differences(&map, &actual), expected);
}

#[test]
fn every_path_exists() {
    let text = document();
    let paths: Vec<_> = code_spans(&text)
        .filter(|span| span.contains('/'))
        .collect();
    assert!(!paths.is_empty());
    for path in paths {
        assert!(root().join(path).exists(), "ARCHITECTURE.md names {path}");
    }
}

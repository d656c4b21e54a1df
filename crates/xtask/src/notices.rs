//! The third-party notices that ship with the site and with the command line.
//!
//! They are made from `cargo metadata`, `package-lock.json` and the packages' own licence files.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::{env, fs};

use anyhow::{Context as _, Result, bail};
use serde_json::Value;

use crate::context::Context;
use crate::process;
use crate::setup::wasm::TARGET;

/// The file's name, in the site and in the archive.
pub const FILE: &str = faultline_site::NOTICES;

/// The licence of the page's font.
pub const FONT_LICENCE: &str = "static/page/fonts/OFL.txt";

const PREAMBLE: &str = include_str!("notices/preamble.txt");
/// Standard licence texts by SPDX identifier, for packages that are published without a licence
/// file.
const STANDARD_TEXTS: [(&str, &str); 4] = [
    ("BSL-1.0", include_str!("notices/BSL-1.0.txt")),
    ("CC0-1.0", include_str!("notices/CC0-1.0.txt")),
    ("MIT", include_str!("notices/MIT.txt")),
    (
        "LGPL-3.0-only",
        concat!(
            include_str!("notices/LGPL-3.0.txt"),
            "\n\n",
            include_str!("notices/GPL-3.0.txt")
        ),
    ),
];
/// How the names of licence files begin, in lower case.
const LICENCE_FILES: [&str; 5] = ["licen", "copying", "copyright", "notice", "unlicense"];
/// A build dependency whose contents end up in the program: CPython's library.
const EMBEDDED: &str = "rustpython-pylib";
/// The prefixes of the npm packages that are bundled into the page. The rest are tools.
const BUNDLED: [&str; 5] = ["@codemirror/", "@lezer/", "mqtt", "uqr", "xz-decompress"];

/// A piece of third-party software.
struct Package {
    /// Its name, version, licence and authors, on one line.
    heading: String,
    /// The licence texts that apply to it.
    texts: Vec<String>,
}

/// The notices for the page, its engine, its editor and its font.
pub fn of_site(context: &Context) -> Result<String> {
    let mut packages = crates(
        context,
        TARGET,
        &[
            "faultline",
            "faultline-worker",
            "faultline-history-worker",
            "faultline-nodes-worker",
            "faultline-room-worker",
        ],
    )?;
    packages.extend(npm_packages(&context.root)?);
    packages.push(Package {
        heading: "Arimo, the font (OFL-1.1)".to_owned(),
        texts: vec![read(&context.root.join(FONT_LICENCE))?],
    });
    Ok(document(&packages))
}

/// The notices for `faultline` on this platform.
#[cfg(any(feature = "publish", test))]
pub fn of_command_line(context: &Context) -> Result<String> {
    let host = "rustc --print host-tuple";
    let host = process::capture(&mut process::from_line(host, &context.root))?;
    Ok(document(&crates(context, host.trim(), &["faultline-cli"])?))
}

/// Prints each licence text once, under all the packages that it applies to.
fn document(packages: &[Package]) -> String {
    let mut by_text: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for package in packages {
        for text in &package.texts {
            let headings = by_text.entry(text.trim_matches('\n')).or_default();
            headings.insert(&package.heading);
        }
    }
    let section = |(text, headings): (&str, BTreeSet<&str>)| {
        let headings = Vec::from_iter(headings).join("\n");
        format!("\n{}\n{headings}\n\n{text}\n", "=".repeat(100))
    };
    let sections: BTreeSet<_> = by_text.into_iter().map(section).collect();
    // The byte order mark tells a browser the encoding, which servers often leave out.
    let preamble = format!("\u{feff}{}", PREAMBLE.replace("{source}", &source()));
    sections
        .into_iter()
        .fold(preamble, |all, section| all + &section)
}

/// Where the source of this build can be found.
fn source() -> String {
    let beside = format!(
        "{}, in the same folder as this file",
        faultline_site::SOURCE
    );
    match env::var("FAULTLINE_SOURCE_URL") {
        Ok(url) if !url.is_empty() => format!("{beside}, and {url}"),
        _ => beside,
    }
}

/// The crates from a registry that some of our packages are linked with.
fn crates(context: &Context, platform: &str, roots: &[&str]) -> Result<Vec<Package>> {
    let line = format!("cargo metadata --format-version 1 --filter-platform {platform}");
    let metadata = process::capture(&mut process::from_line(&line, &context.root))?;
    let metadata: Value = serde_json::from_str(&metadata)?;
    let packages = by_id(&metadata["packages"]);
    let nodes = by_id(&metadata["resolve"]["nodes"]);
    let is_macro = |id: &str| packages[id]["targets"][0]["kind"][0] == "proc-macro";
    let is_linked = |dependency: &&Value| {
        let id = text(&dependency["pkg"]);
        let is_normal = items(&dependency["dep_kinds"]).any(|kind| kind["kind"].is_null());
        is_normal && !is_macro(id) || packages[id]["name"] == EMBEDDED
    };
    let is_root = |id: &&str| roots.contains(&text(&packages[id]["name"]));
    let linked = reachable(packages.keys().copied().filter(is_root), |id| {
        let dependencies = items(&nodes[id]["deps"]).filter(is_linked);
        dependencies
            .map(|dependency| text(&dependency["pkg"]))
            .collect()
    });
    let describe = |data: &Value| {
        let manifest = Path::new(text(&data["manifest_path"]));
        let folder = manifest.parent().context("a manifest is in a folder")?;
        let mut files = licence_files(folder)?;
        files.extend(data["license_file"].as_str().map(|file| folder.join(file)));
        // A crate that links a C library carries it in a folder, with the library's own licence.
        if data["links"].is_string() {
            let entries = fs::read_dir(folder)?.flatten().map(|entry| entry.path());
            for inner in entries.filter(|path| path.is_dir()) {
                files.extend(licence_files(&inner)?);
            }
        }
        let authors: Vec<_> = items(&data["authors"]).map(text).collect();
        package(data, &authors.join(", "), &files)
    };
    let linked = linked.into_iter().map(|id| packages[id]);
    let third_party = linked.filter(|data| !data["source"].is_null());
    third_party.map(describe).collect()
}

/// The bundled npm packages; none if they are not installed, and so not bundled.
fn npm_packages(root: &Path) -> Result<Vec<Package>> {
    let modules = root.join("node_modules");
    if !modules.is_dir() {
        return Ok(Vec::new());
    }
    let lock: Value = serde_json::from_str(&read(&root.join("package-lock.json"))?)?;
    let is_bundled = |name: &&str| BUNDLED.iter().any(|start| name.starts_with(start));
    let roots = keys(&lock["packages"][""]["devDependencies"]).filter(is_bundled);
    let bundled = reachable(roots, |name| {
        keys(&lock["packages"][format!("node_modules/{name}")]["dependencies"]).collect()
    });
    let describe = |name: &str| {
        let folder = modules.join(name);
        let data: Value = serde_json::from_str(&read(&folder.join("package.json"))?)?;
        let author = data["author"].get("name").unwrap_or(&data["author"]);
        package(&data, text(author), &licence_files(&folder)?)
    };
    bundled.into_iter().map(describe).collect()
}

/// Describes a package from cargo's or npm's data, which use the same field names.
fn package(data: &Value, authors: &str, files: &BTreeSet<PathBuf>) -> Result<Package> {
    let [name, version, licence] = ["name", "version", "license"].map(|key| text(&data[key]));
    let mut texts: Vec<_> = files.iter().map(|file| read(file)).collect::<Result<_>>()?;
    if texts.is_empty() {
        let choices: Vec<_> = licence
            .split(" OR ")
            .flat_map(|choice| choice.split('/'))
            .collect();
        match STANDARD_TEXTS.iter().find(|(id, _)| choices.contains(id)) {
            Some((_, standard)) => texts.push((*standard).to_owned()),
            None => bail!("{name} has no licence file; add the text of {licence:?} to notices.rs"),
        }
    }
    let parts = [&format!("{name} {version}"), licence, authors];
    let parts: Vec<_> = parts.into_iter().filter(|part| !part.is_empty()).collect();
    let heading = parts.join(" | ");
    Ok(Package { heading, texts })
}

fn licence_files(folder: &Path) -> Result<BTreeSet<PathBuf>> {
    let mut files = BTreeSet::new();
    for entry in fs::read_dir(folder).with_context(|| format!("reading {folder:?}"))? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().to_lowercase();
        if LICENCE_FILES.iter().any(|start| name.starts_with(start)) && entry.path().is_file() {
            files.insert(entry.path());
        }
    }
    Ok(files)
}

/// The roots of a graph and all that they lead to.
fn reachable<'a>(
    roots: impl Iterator<Item = &'a str>,
    edges: impl Fn(&'a str) -> Vec<&'a str>,
) -> BTreeSet<&'a str> {
    let mut found = BTreeSet::new();
    let mut pending = Vec::from_iter(roots);
    while let Some(next) = pending.pop() {
        if found.insert(next) {
            pending.extend(edges(next));
        }
    }
    found
}

fn read(file: &Path) -> Result<String> {
    let bytes = fs::read(file).with_context(|| format!("reading {file:?}"))?;
    Ok(String::from_utf8_lossy(&bytes).replace("\r\n", "\n"))
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn keys(object: &Value) -> impl Iterator<Item = &str> {
    let entries = object.as_object().into_iter().flatten();
    entries.map(|(key, _)| key.as_str())
}

fn by_id(list: &Value) -> BTreeMap<&str, &Value> {
    items(list).map(|item| (text(&item["id"]), item)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_notices_cover_what_is_shipped_and_no_tools() {
        let context = Context::new().unwrap();
        let site = of_site(&context).unwrap();
        let command_line = of_command_line(&context).unwrap();
        for notices in [&site, &command_line] {
            for expected in [
                "source code: source.zip",
                "\nmalachite-nz ",
                "GNU LESSER GENERAL PUBLIC LICENSE",
                "GNU GENERAL PUBLIC LICENSE",
                "PYTHON SOFTWARE FOUNDATION LICENSE",
            ] {
                assert!(notices.contains(expected), "{expected} is missing");
            }
            assert!(!notices.contains("\ninsta "), "only tests use it");
        }
        assert!(site.contains("\nyew ") && site.contains("SIL OPEN FONT LICENSE"));
        assert!(command_line.contains("\nclap ") && !command_line.contains("\nyew "));
        assert!(command_line.contains("Daan Leijen"), "mimalloc's notice");
        let has_editor = context.root.join("node_modules").is_dir();
        assert_eq!(site.contains("\n@codemirror/view "), has_editor);
    }
}

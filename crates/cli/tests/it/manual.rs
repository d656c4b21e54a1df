//! The generated parts of the manual are current. `UPDATE_MANUAL=1` rewrites them.

use std::path::{Path, PathBuf};
use std::{env, fs};

use faultline_course::author::compile;
use serde_json::Value;

use crate::common::{json_of, stdout};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Checks or rewrites the text between a page's `<!-- generated: NAME -->` and `<!-- end -->`.
fn check_page(page: &str, parts: &[(&str, String)]) {
    let path = root().join(page);
    let found = fs::read_to_string(&path).expect("the page exists");
    let mut wanted = found.clone();
    for (name, text) in parts {
        let marker = format!("<!-- generated: {name} -->\n");
        let (before, rest) = wanted.split_once(&marker).expect("a start marker");
        let (_, after) = rest.split_once("<!-- end -->").expect("an end marker");
        wanted = format!("{before}{marker}\n{text}\n<!-- end -->{after}");
    }
    if env::var_os("UPDATE_MANUAL").is_some() {
        fs::write(&path, wanted).expect("the page is writable");
    } else {
        assert!(
            found == wanted,
            "{page} is stale; run UPDATE_MANUAL=1 cargo test -p faultline-cli manual"
        );
    }
}

/// A Markdown table whose first column is set as code.
fn table<const N: usize>(head: [&str; N], rows: impl Iterator<Item = [String; N]>) -> String {
    let mut text = format!("| {} |\n|{}\n", head.join(" | "), " --- |".repeat(N));
    for mut row in rows {
        row[0] = format!("`{}`", row[0]);
        let cells = row.map(|cell| cell.replace('|', "\\|"));
        text.push_str(&format!("| {} |\n", cells.join(" | ")));
    }
    text
}

/// A table of some fields of a JSON array's objects.
fn json_table<const N: usize>(head: [&str; N], array: &Value, fields: [&str; N]) -> String {
    let row = |item: &Value| fields.map(|field| item[field].as_str().expect("text").to_owned());
    table(head, array.as_array().expect("an array").iter().map(row))
}

/// The lessons by track. `list` has neither the tracks' titles nor their order.
fn lessons() -> String {
    let files = faultline_lessons::read_folder(&root().join("lessons")).expect("the lessons");
    let course = compile(&files).expect("a valid course");
    let mut tracks = Vec::new();
    for track in &course.tracks {
        let rows = course.lessons_of(track).map(|lesson| {
            let system = format!("`{}`", lesson.opening.system);
            [&lesson.slug, &lesson.title, &lesson.subtitle, &system].map(String::clone)
        });
        let table = table(["lesson", "topic", "question", "system"], rows);
        let summary = track.summary.replace(". ", ".\n");
        tracks.push(format!("### {}\n\n{summary}\n\n{table}", track.title));
    }
    tracks.join("\n")
}

/// The names and descriptions under a heading of `-h`.
fn entries(help: &str, heading: &str) -> Vec<[String; 2]> {
    let lines = help.lines().skip_while(|line| *line != heading).skip(1);
    lines
        .take_while(|line| !line.is_empty())
        .map(|line| {
            let (name, about) = line.trim().split_once("  ").expect("two columns");
            [name.to_owned(), about.trim().to_owned()]
        })
        .collect()
}

/// Each command with its arguments, except the options that the page explains once.
fn commands() -> String {
    let mut sections = Vec::new();
    for [command, about] in entries(&stdout(&["-h"]), "Commands:") {
        if command == "help" {
            continue;
        }
        let help = stdout(&[command.as_str(), "-h"]);
        let rows = ["Arguments:", "Options:"]
            .into_iter()
            .flat_map(|heading| entries(&help, heading))
            .filter(|[name, _]| !name.starts_with("-h,") && !name.starts_with("--lessons"));
        let table = table(["argument", "meaning"], rows);
        sections.push(format!("### {command}\n\n{about}.\n\n{table}"));
    }
    sections.join("\n")
}

#[test]
fn the_catalogue_is_current() {
    let list = json_of(&["list", "--format", "json"]);
    let systems = json_table(
        ["system", "title", "summary"],
        &list["systems"],
        ["name", "title", "summary"],
    );
    let faults = json_table(
        ["command", "effect"],
        &list["common_commands"],
        ["usage", "help"],
    );
    let parts = [
        ("lessons", lessons()),
        ("systems", systems),
        ("faults", faults),
    ];
    check_page("docs/catalogue.md", &parts);
}

#[test]
fn the_command_reference_is_current() {
    check_page("docs/cli.md", &[("commands", commands())]);
}

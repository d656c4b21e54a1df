//! The manual agrees with the command line. `UPDATE_MANUAL=1` rewrites its generated parts.

use std::path::{Path, PathBuf};
use std::{env, fs};

use faultline_compiler::compile;
use serde_json::Value;

use crate::common::{json_of, stdout};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Checks or rewrites the text between a page's `<!-- generated: NAME -->` and `<!-- end -->`.
fn check_page(page: &str, parts: &[(&str, String)]) {
    let path = root().join(page);
    let found = fs::read_to_string(&path).expect("the page exists");
    let mut expected = found.clone();
    for (name, text) in parts {
        let marker = format!("<!-- generated: {name} -->\n");
        let (before, rest) = expected.split_once(&marker).expect("a start marker");
        let (_, after) = rest.split_once("<!-- end -->").expect("an end marker");
        expected = format!("{before}{marker}\n{text}\n<!-- end -->{after}");
    }
    if env::var_os("UPDATE_MANUAL").is_some() {
        fs::write(&path, expected).expect("the page is writable");
    } else {
        assert!(
            found == expected,
            "{page} is stale; run UPDATE_MANUAL=1 cargo xtask test native --only manual::"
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
    let files = faultline_compiler::course_files::read_folder(&root().join("lessons"))
        .expect("the lessons");
    let course = compile(&files).expect("a valid course");
    let mut tracks = Vec::new();
    for track in &course.tracks {
        let rows = course.lessons_of(track).map(|lesson| {
            let system = format!("`{}`", lesson.opening.system);
            [&lesson.slug, &lesson.title, &system].map(String::clone)
        });
        let table = table(["lesson", "topic", "system"], rows);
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

fn commands() -> impl Iterator<Item = [String; 2]> {
    let commands = entries(&stdout(&["-h"]), "Commands:");
    commands.into_iter().filter(|[name, _]| name != "help")
}

/// Every page with its text.
fn pages() -> Vec<(PathBuf, String)> {
    let folders = [root(), root().join("docs")].map(|folder| fs::read_dir(folder).unwrap());
    let files = folders.into_iter().flatten();
    files
        .map(|file| file.unwrap().path())
        .filter(|path| path.extension().is_some_and(|end| end == "md"))
        .map(|path| (path.clone(), fs::read_to_string(path).unwrap()))
        .collect()
}

/// The long options in a command line or a help text.
fn options(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|c: char| !c.is_alphanumeric() && c != '-');
    words.filter(|word| word.starts_with("--") && word.len() > 2)
}

/// The options that a page gives to a command, but that its help does not list.
fn unknown_options(page: &str, command: &str, help: &str) -> Vec<String> {
    let page = page.replace("\\\n", "");
    let call = format!("faultline {command} ");
    page.split(['\n', '`'])
        .filter_map(|line| line.split_once(&call))
        .flat_map(|(_, arguments)| options(arguments))
        .filter(|used| !options(help).any(|known| known == *used))
        .map(str::to_owned)
        .collect()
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
    let parts = [("lessons", lessons()), ("systems", systems)];
    check_page("docs/catalogue.md", &parts);
    check_page("docs/faults.md", &[("faults", faults)]);
}

#[test]
fn the_command_reference_is_current() {
    let commands = table(["command", "purpose"], commands());
    check_page("docs/cli.md", &[("commands", commands)]);
}

#[test]
fn the_examples_use_only_options_that_exist() {
    let pages = pages();
    for [command, _] in commands() {
        let help = stdout(&[command.as_str(), "-h"]);
        for (path, page) in &pages {
            let unknown = unknown_options(page, &command, &help);
            assert!(unknown.is_empty(), "{path:?} gives {command} {unknown:?}");
        }
    }
}

#[test]
fn an_unknown_option_is_found_on_a_continued_line() {
    let page = "`faultline run raft --seeds 1..9 \\\n --seed 1`, but not `--other`";
    assert_eq!(unknown_options(page, "run", "--seeds <RANGE>"), ["--seed"]);
}

#[test]
fn the_executable_the_changelog_and_the_manual_name_one_version() {
    let read = |page: &str| fs::read_to_string(root().join(page)).unwrap();
    let changelog = read("CHANGELOG.md");
    let mut headings = changelog
        .lines()
        .filter_map(|line| line.strip_prefix("## "));
    let version = headings.next().unwrap();
    assert_eq!(
        stdout(&["--version"]).trim(),
        format!("faultline {version}")
    );
    assert!(read("docs/installing.md").contains(&format!("faultline-{version}-")));
}

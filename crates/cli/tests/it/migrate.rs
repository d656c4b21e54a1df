//! `faultline migrate` on the lessons of release 4f50318.

use faultline_compiler::course_files::read_folder;
use faultline_lesson::parser::Files;

use crate::scratch::{Scratch, pinned};

fn old_course(name: &str, is_included: fn(&str) -> bool) -> (Scratch, Files) {
    let scratch = Scratch::new(name);
    let mut files = read_folder(&pinned("4f50318/lessons")).unwrap();
    files.retain(|path, _| path == "course.toml" || is_included(path));
    for (path, text) in &files {
        scratch.write(&format!("lessons/{path}"), text);
    }
    (scratch, files)
}

#[test]
fn the_whole_course_converts_without_losing_text() {
    let (scratch, files) = old_course("migrate-all", |_| true);
    for command in [
        "lint",
        "lint lessons/09-bully",
        "list",
        "run 09-bully",
        "handout 09-bully",
    ] {
        let reply = scratch.call(command);
        assert!(
            reply.code == 1 && (reply.out + &reply.err).contains("faultline migrate"),
            "{command}"
        );
    }
    let report = scratch.call("migrate lessons");
    assert!(
        report.code == 0 && report.out.contains("14 lessons converted"),
        "{report:?}"
    );
    assert!(!report.out.contains(": shortened its"), "{report:?}");
    // Lint has played every converted step against the checks that its author wrote.
    // One expects a throughput that was a tenth too low, and two the counts of a registry that
    // hands out expired entries.
    let to_fix: Vec<_> = report
        .out
        .lines()
        .filter(|line| line.contains("To fix"))
        .collect();
    let why = "this check fails after the step's button has played";
    let outdated = [
        ("02-scaling", "87:44", 22),
        ("12-discovery", "87:29", 9),
        ("12-discovery", "89:29", 9),
    ];
    let line = |(slug, place, found)| {
        format!("To fix: {slug}/lesson.toml:{place}: {why} (found: {found})")
    };
    assert_eq!(to_fix, outdated.map(line));
    for (path, old) in files.iter().filter(|(path, _)| path.contains("/lesson.")) {
        assert_eq!(scratch.read(&format!("lessons/{path}.orig")), *old);
        let (slug, name) = path.split_once('/').unwrap();
        let [manifest, prose] =
            ["toml", "md"].map(|end| scratch.read(&format!("lessons/{slug}/lesson.{end}")));
        if name == "lesson.md" {
            let is_structure =
                |line: &str| line.starts_with("### ") || ["---", "## Steps"].contains(&line);
            assert_eq!(
                old.lines()
                    .find(|line| !is_structure(line) && !prose.contains(line)),
                None
            );
            continue;
        }
        let both = (manifest + &prose).replace('\\', "");
        let (comments, settings): (Vec<_>, Vec<_>) =
            old.lines().partition(|line| line.starts_with('#'));
        let strings = settings
            .iter()
            .flat_map(|line| line.split('"').skip(1).step_by(2));
        for text in strings.filter(|text| text.contains(' ')).chain(comments) {
            assert!(both.contains(&text.replace('\\', "")), "{path}: {text}");
        }
        assert_eq!(
            scratch.call(&format!("run {slug} --until 2s")).code,
            0,
            "{slug}"
        );
    }
    assert!(
        scratch
            .call("migrate .")
            .out
            .contains("\n0 lessons converted")
    );
}

#[test]
fn a_lesson_that_cannot_be_converted_is_left_alone() {
    let (scratch, files) = old_course("migrate-one", |path| path.starts_with("05"));
    let path = "lessons/05-sharding/lesson.toml";
    let old = &files["05-sharding/lesson.toml"];
    scratch.write("lessons/05-sharding/lesson.toml.orig", "precious");
    for (text, expected_text) in [
        (
            old.replace("minutes", "minuets"),
            "lesson.toml:8:1: unknown field",
        ),
        (old.replace("\"look-up\"", "\"look\""), "must be in both"),
        (old.clone(), "move it away first"),
    ] {
        scratch.write(path, &text);
        let reply = scratch.call("migrate lessons/05-sharding");
        assert!(
            reply.code == 1 && reply.out.contains(expected_text),
            "{reply:?}"
        );
        assert_eq!(scratch.read(path), text);
        assert_eq!(
            scratch.read("lessons/05-sharding/lesson.md"),
            files["05-sharding/lesson.md"]
        );
    }
    assert_eq!(scratch.call("migrate nowhere").code, 2);
}

#[test]
fn surplus_buttons_are_merged_and_failing_checks_reported() {
    let (scratch, files) = old_course("migrate-long", |path| path.starts_with("05"));
    let waits = format!(
        "actions = [{}{{",
        "{ label = \"Wait\", play = \"10ms\" }, ".repeat(25)
    );
    let manifest = files["05-sharding/lesson.toml"]
        .replace("actions = [{", &waits)
        .replace("\"open\"", "\"violated\"")
        .replace("When Node C", &"Think first. ".repeat(80));
    scratch.write("lessons/05-sharding/lesson.toml", manifest);
    let report = scratch.call("migrate lessons/05-sharding").out;
    assert!(
        report.contains("merged into one") && report.contains("(found: open)"),
        "{report}"
    );
    assert!(
        report.contains("step \"add-node\": shortened its question"),
        "{report}"
    );
    assert_eq!(report.matches("To fix").count(), 1, "{report}");
}

//! Compiling, proving and searching a brief, on the template of `faultline new --brief`.

use std::path::Path;

use faultline_compiler::{AnswerKey, Selection, compile, lint, solution_in_words};
use faultline_lesson::Course;
use faultline_lesson::parser::Files;

use crate::lessons::lessons;

const SLUG: &str = "60-tickets";
const COURSE: &str = "[[tracks]]\nid = \"ours\"\ntitle = \"Ours\"\nsummary = \"Our briefs.\"\n";
const GLOSSARY: &str =
    "[[terms]]\nname = \"availability\"\ndefinition = \"The share of requests that succeed.\"\n";

/// The template as a course of its own, with some texts replaced in some files.
fn edited(edits: &[[&str; 3]]) -> Files {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../cli/src/new/brief");
    let mut files = Files::from([
        ("course.toml".into(), COURSE.into()),
        ("glossary.toml".into(), GLOSSARY.into()),
    ]);
    for (name, text) in faultline_compiler::course_files::read_folder(&folder).unwrap() {
        let text = text
            .replace("TRACK", "ours")
            .replace("\"03-balancing\"", "");
        files.insert(format!("{SLUG}/{name}"), text);
    }
    for [file, old, new] in edits {
        let text = files.get_mut(&format!("{SLUG}/{file}")).unwrap();
        assert!(text.contains(old), "{file} has no {old:?}");
        *text = text.replacen(old, new, 1);
    }
    files
}

fn key(edits: &[[&str; 3]]) -> AnswerKey {
    answer_keys(edited(edits)).remove(0)
}

/// The answer keys of all the briefs in these files.
pub fn answer_keys(files: Files) -> Vec<AnswerKey> {
    let compiled = Selection::new(files, Files::new()).compile().unwrap();
    let lessons = compiled.course.lessons.iter();
    lessons
        .flat_map(|lesson| compiled.answer_keys(lesson))
        .cloned()
        .collect()
}

#[test]
fn the_template_is_proved_and_quoted_in_the_manual() {
    assert_eq!(lint(&edited(&[]), None), []);
    let manual = include_str!("../../../../../docs/briefs.md");
    assert!(manual.contains(include_str!("../../../../cli/src/new/brief/goals.toml")));
}

#[test]
fn every_mistake_is_named_and_only_lint_tests_designs() {
    for (table, compiles) in [
        (include_str!("brief_lint/unreadable.txt"), false),
        (include_str!("brief_lint/unproved.txt"), true),
    ] {
        for row in table.lines() {
            let cells: Vec<_> = row.split(" | ").collect();
            let files = edited(&[[cells[0], cells[1], cells[2]]]);
            assert_eq!(compile(&files).is_ok(), compiles, "{row}");
            let found = lint(&files, None);
            assert!(
                found
                    .iter()
                    .any(|diagnostic| diagnostic.to_string().contains(cells[3])),
                "{row}: {found:?}"
            );
        }
    }
}

#[test]
fn a_step_sets_and_checks_a_part_that_an_earlier_step_brought() {
    let step = r#"id = "blind"
        button = "Stop checking"
        do.set = { "LoadBalancer.health_checks" = false }
        checks = [{ metric = "param.LoadBalancer.health_checks", is = "equals", value = "off" }]
        [[steps]]
        id = "debrief""#;
    let files = edited(&[
        ["lesson.toml", "id = \"debrief\"", step],
        [
            "lesson.md",
            "## A spare",
            "## It checks. {#blind}\n\nIt need not.\n\n## A spare",
        ],
    ]);
    assert_eq!(lint(&files, None), []);
}

#[test]
fn the_starter_keeps_its_steps_settings_but_not_its_faults() {
    let action = r#"do = { set = { "Customers.rate" = 61 }, commands = ["crash Tickets1"] }"#;
    let start = key(&[["lesson.toml", "do.play = \"1s\"", action]])
        .goal
        .start;
    assert_eq!(
        (start.at, start.commands.len(), start.params.len()),
        (0, 0, 1)
    );
    assert!(start.params[0].1.contains("rate = 61"));
}

#[test]
fn a_solution_is_described_as_changes_to_the_starter() {
    let changes = solution_in_words(&Course::default(), &key(&[]).goal, None).unwrap();
    assert_eq!(changes[0], "Add Load balancer after Customers");
    assert_eq!(changes.last().unwrap(), "Tickets: set “Instances” to 2");
}

#[test]
fn the_lessons_of_a_debrief_link_back() {
    for (listed, count) in [("lessons = []", 0), ("lessons = [\"60-tickets\"]", 1)] {
        let selection = Selection::new(
            edited(&[["goals.toml", "lessons = []", listed]]),
            Files::new(),
        );
        let outline = selection.outline(&selection.compile().unwrap().course);
        assert_eq!(outline.lessons[0].briefs.len(), count);
    }
}

#[test]
fn the_search_finds_tricks_that_lint_misses() {
    // Retries get past a dead instance without any health checks.
    let retries = [
        "goals.toml",
        "seeds =",
        "change.\"load-balancer -> any\" = { retries = [0, 5], timeout = [\"100ms\", \"1s\"] }\nseeds =",
    ];
    let wasteful = [
        ["goals.toml", "cost = 225", "cost = 285"],
        [
            "solution.design.toml",
            "instances = 2",
            "instances = 2\nworkers = 10",
        ],
    ];
    for (key, expected) in [
        (key(&[retries]), "without the idea"),
        (key(&wasteful), "far under par"),
    ] {
        assert_eq!(key.prove(true).into_iter().find_map(Result::err), None);
        let suspects = key.suspects(1, 150);
        assert_eq!(key.suspects(1, 5), suspects[..5]);
        assert_ne!(key.suspects(2, 5), suspects[..5]);
        let trick = suspects
            .iter()
            .find_map(|design| key.trick(design))
            .expect(expected);
        assert!(trick.message.contains(expected), "{}", trick.message);
    }
}

/// This tries only a few designs. The full sweep tries 200 for each brief, in the test of
/// `faultline verify --mutants`.
#[test]
fn no_shipped_brief_is_won_by_a_trick_in_its_first_random_designs() {
    let keys = answer_keys(lessons());
    assert!(!keys.is_empty());
    for key in keys {
        let slug = &key.goal.start.lesson;
        let suspects = key.suspects(1, 2);
        assert_eq!(suspects.len(), 2, "{slug}");
        let trick = suspects.iter().find_map(|design| key.trick(design));
        assert_eq!(trick.map(|trick| trick.message), None, "{slug}");
    }
}

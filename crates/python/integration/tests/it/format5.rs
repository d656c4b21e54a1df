//! The additions of lesson format 5: one picture that shows what the text says, and an optional
//! part.

use faultline_compiler::{compile, lint};
use faultline_lesson::parser::Files;
use faultline_view::arrangement::Shown;

use crate::lessons::engine;

const TOML: &str = "60-battery/lesson.toml";
const MD: &str = "60-battery/lesson.md";
const GOALS: &str = "60-battery/goals.toml";

/// A file, some of its text, and what replaces that.
type Edit<'a> = (&'a str, &'a str, &'a str);

fn files(edits: &[Edit]) -> Files {
    let files = [
        (
            "course.toml",
            include_str!("../../../../teaching/compiler/tests/it/tiny/course.toml"),
        ),
        (
            "glossary.toml",
            "[[terms]]\nname = \"node\"\ndefinition = \"A computer.\"",
        ),
        (TOML, include_str!("format5/lesson.toml")),
        (MD, include_str!("format5/lesson.md")),
        (GOALS, include_str!("format5/goals.toml")),
        (
            "60-battery/sweeps.toml",
            include_str!("format5/sweeps.toml"),
        ),
        (
            "60-battery/protocol.py",
            include_str!("format5/protocol.py"),
        ),
    ];
    let mut files = Files::from(files.map(|(path, text)| (path.to_owned(), text.to_owned())));
    for &(file, from, to) in edits {
        let text = files.get_mut(file).unwrap();
        assert!(text.contains(from), "{file} has no {from:?}");
        *text = text.replacen(from, to, 1);
    }
    files
}

fn lint_messages(edits: &[Edit]) -> String {
    let diagnostics = lint(&files(edits), Some(&engine()));
    Vec::from_iter(diagnostics.iter().map(ToString::to_string)).join("\n")
}

#[test]
fn the_mechanism_is_the_default_and_the_optional_part_is_found() {
    let lesson = compile(&files(&[])).unwrap().lessons.remove(0);
    assert_eq!(lesson.steps[0].staging.view, Shown::Mechanism);
    assert_eq!(lesson.steps[lesson.main_steps()].id, "goal");
    let undivided = compile(&files(&[(TOML, "deeper = true", "")])).unwrap();
    assert_eq!(undivided.lessons[0].main_part, None);
}

#[test]
fn each_rule_has_a_lesson_that_breaks_it() {
    assert_eq!(lint_messages(&[]), "");
    let figure = "\"nodes\"\nfigures = [{ says = \"16 cells\", metric = \"cell_count\" }]";
    let question = "options = [\"Yes\", \"No\"]\nanswer = \"No\"";
    for (file, from, to, expected) in [
        (
            MD,
            "**Charging**",
            "**Charge remaining**",
            "only in the results",
        ),
        (MD, "**62.5%**", "**Charging**", "only in the mechanism"),
        (MD, "**Charging**", "**Battery**", "it is not drawn"),
        (
            MD,
            "after 37 cycles",
            "after 37 **cycles**",
            "a whole label",
        ),
        (MD, "**Limit**", "**Charging**", "not in the sweep's chart"),
        (GOALS, "view = \"result\"", "", "only in the results"),
        (
            TOML,
            "\"nodes\"",
            "\"nodes\"\nview = \"both\"",
            "not on a phone",
        ),
        (MD, "plugged in", "at 62.5%", "62.5%, but it is drawn only"),
        (MD, "**62.5%**", "63%", "the picture's 62.5%"),
        (MD, "after 37 cycles", "after 37 s", "the number 37 s"),
        (
            MD,
            "Watch the",
            "After 37 cycles, watch the",
            "the number 37",
        ),
        (TOML, "\"nodes\"", figure, "the number 16"),
        (MD, "about 63%", "about 73%", "the number 73"),
        (MD, "have left", "have left node B", "names node B"),
        (
            MD,
            "Both are plugged in",
            "Two batteries",
            "the lesson's title",
        ),
        (
            MD,
            "Some of the charge is gone",
            "Charge remaining",
            "a title in",
        ),
        (TOML, "view = \"result\"", "", "does nothing"),
        (TOML, "format = 5", "format = 3", "needs format = 5"),
        (
            TOML,
            "\"nodes\"",
            "\"nodes\"\ndeeper = true",
            "the first step",
        ),
        (
            TOML,
            "\"sweep\"",
            "\"sweep\"\ndeeper = true",
            "only one step",
        ),
        (TOML, "button = \"Go on\"", question, "a plain button"),
    ] {
        let found = lint_messages(&[(file, from, to)]);
        assert!(found.contains(expected), "{from} -> {to}: {found}");
    }
}

#[test]
fn format_3_accepts_what_any_view_shows() {
    let edits = [
        (TOML, "format = 5", "format = 3"),
        (TOML, "deeper = true", ""),
        (TOML, "\"nodes\"", "\"nodes\"\ndo.play = \"100ms\""),
        (TOML, "\"results\"", "\"results\"\ndo.play = \"100ms\""),
        (MD, "**62.5%**", "node B **Charging** at 63%"),
    ];
    assert_eq!(lint_messages(&edits), "");
    let course = compile(&files(&edits)).unwrap();
    assert_eq!(course.lessons[0].steps[0].staging.view, Shown::Both);
}

#[test]
fn goals_and_questions_agree_with_the_optional_part() {
    let unmarked = (TOML, "deeper = true", "");
    let found = lint_messages(&[unmarked, (TOML, "\"sweep\"", "\"sweep\"\ndeeper = true")]);
    assert!(found.contains("cannot be a goal"), "{found}");

    let mut files = files(&[unmarked]);
    let question = "[[questions]]\nid = 'q'\nask = 'Which?'\noptions = ['A', 'B', 'C']\n\
                    answer = 'A'\nwhy = 'It is first.'\ndeeper = true";
    files.insert("60-battery/questions.toml".to_owned(), question.to_owned());
    let found = format!("{:?}", lint(&files, Some(&engine())));
    assert!(found.contains("a question has deeper"), "{found}");
}

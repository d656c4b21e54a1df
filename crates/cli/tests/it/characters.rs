//! Tests that lint identifies invisible and look-alike characters in a course's TOML files.

use crate::grade::course;

const TESTS: &str = "01-ids/tests.toml";
const LESSON: &str = "01-ids/lesson.toml";
const GLOSSARY: &str = "[[terms]]\nname = \"ID\"\n";

/// Lint's output after the first `from` in a file is replaced, and the line of that change.
fn lint_after_replacing(name: &str, file: &str, from: &str, to: &str) -> (String, usize) {
    let scratch = course(name);
    let path = format!("lessons/{file}");
    let text = match file {
        "glossary.toml" => GLOSSARY.to_owned(),
        _ => scratch.read(&path),
    };
    let (before, _) = text.split_once(from).expect(from);
    scratch.write(&path, text.replacen(from, to, 1));
    let reply = scratch.call("lint");
    assert_eq!(reply.code, 1, "{to:?}: {reply:?}");
    (reply.out + &reply.err, before.split('\n').count())
}

#[test]
fn a_character_that_breaks_the_syntax_is_named_at_its_line() {
    for file in [TESTS, LESSON, "course.toml", "glossary.toml"] {
        for (from, to, description) in [
            (
                " = ",
                "\u{a0}= ",
                "a no-break space (U+00A0): replace it with an ordinary space",
            ),
            (
                " = ",
                "\u{200b} = ",
                "a zero-width space (U+200B): delete it",
            ),
            (
                " = ",
                " \u{ff1d} ",
                "a full-width character (U+FF1D): replace it with a plain =",
            ),
            (
                " = ",
                "\u{435} = ",
                "a Cyrillic letter (U+0435): replace it with a plain e",
            ),
            (
                " = ",
                "ß = ",
                "ß (U+00DF), which is allowed only within quotes",
            ),
            (
                "= \"",
                "= \u{201c}",
                "a typographic quote (U+201C): replace it with a plain \"",
            ),
            ("\"\n", "\u{201d}\n", "a typographic quote (U+201D)"),
            ("\"\n", "\"\u{feff}\n", "a byte order mark (U+FEFF)"),
            ("\"\n", "\u{b}\"\n", "a control character (U+000B)"),
        ] {
            let (output, line) = lint_after_replacing("characters-syntax", file, from, to);
            let is_expected = |output_line: &str| {
                output_line.contains(&format!(".toml:{line}:")) && output_line.contains(description)
            };
            assert!(output.lines().any(is_expected), "{file}, {to:?}: {output}");
        }
    }
}

#[test]
fn a_character_that_disguises_a_value_is_named() {
    for (file, from, to, description) in [
        (
            LESSON,
            "\"lab\"",
            "\"l\u{430}b\"",
            "a Cyrillic letter (U+0430)",
        ),
        (
            LESSON,
            "unique-ids",
            "unique\u{2011}ids",
            "a typographic dash (U+2011)",
        ),
        (
            TESTS,
            "\"write\"",
            "\"write\u{200b}\"",
            "a zero-width space (U+200B)",
        ),
        (TESTS, "crash {", "cr\u{ad}ash {", "a soft hyphen (U+00AD)"),
    ] {
        let (output, line) = lint_after_replacing("characters-value", file, from, to);
        assert!(
            output.contains(&format!("line {line} has {description}")),
            "{output}"
        );
    }
}

#[test]
fn prose_and_comments_are_not_blamed_for_another_mistake() {
    let mistake = "# It\u{2019}s\u{a0}fine.\nnote = \"5\u{a0}s\"\nkey value\n[[suites]]";
    let (output, line) = lint_after_replacing("characters-prose", TESTS, "[[suites]]", mistake);
    assert!(
        output.contains(&format!("tests.toml:{}:", line + 2)),
        "{output}"
    );
    assert!(!output.contains("U+"), "{output}");
}

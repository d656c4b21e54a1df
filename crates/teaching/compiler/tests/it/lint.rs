//! Every rule of lesson folders has a bad lesson here that it must catch.

use faultline_compiler::{compile, lint};
use faultline_lesson::parser::Files;
use faultline_run::Run;
use faultline_session::Session;

use crate::tiny::files as tiny;

const TOML: &str = "01-tiny/lesson.toml";
const MD: &str = "01-tiny/lesson.md";

/// The text to replace, its replacement, the text at which the error is reported (empty for the
/// file's start), and part of the expected message.
type Case<'a> = (&'a str, &'a str, &'a str, &'a str);

/// Applies each case's edit to a file of the tiny lesson, and expects that case's diagnostic.
#[track_caller]
fn check(file: &str, cases: &[Case]) {
    for (from, to, at, expected) in cases {
        let mut files = tiny();
        let text = files.get_mut(file).expect("a file of the tiny lesson");
        assert!(text.contains(from), "{file} does not contain {from:?}");
        *text = text.replacen(from, to, 1);
        let offset = text
            .find(at)
            .unwrap_or_else(|| panic!("{at:?} is not in the changed {file}"));
        let before = &text[..offset];
        let line = before.matches('\n').count() + 1;
        let column = before.chars().rev().take_while(|c| *c != '\n').count() + 1;
        expect(&files, &format!("{file}:{line}:{column}: "), expected);
    }
}

#[track_caller]
fn expect(files: &Files, location: &str, expected: &str) {
    let diagnostics: Vec<String> = lint(files, None).iter().map(ToString::to_string).collect();
    let found = diagnostics
        .iter()
        .any(|diagnostic| diagnostic.starts_with(location) && diagnostic.contains(expected));
    assert!(
        found,
        "no fault at {location:?} with {expected:?} among:\n{}",
        diagnostics.join("\n")
    );
}

#[test]
fn the_tiny_lesson_passes_the_lint() {
    let diagnostics: Vec<String> = lint(&tiny(), None)
        .iter()
        .map(ToString::to_string)
        .collect();
    assert_eq!(diagnostics, Vec::<String>::new());
}

#[test]
fn a_lesson_opens_with_the_commands_on_its_timeline() {
    let mut files = tiny();
    let toml = files.get_mut(TOML).expect("the tiny lesson");
    let with = "at = \"3s\"\ntimeline = [{ at = \"1s\", command = \"add\", pane = \"left\" }]";
    *toml = toml.replacen("at = \"100ms\"", with, 1);
    let course = compile(&files).expect("no faults");
    let opening = course.lessons[0].opening.clone();
    let mut session = Session::open(&course, opening.clone()).expect("it opens");
    let machines = |session: &Session| [0, 1].map(|pane| session.lab(pane).node_names().len());
    assert_eq!(machines(&session), [5, 4]);
    // The learner can remove the command, and restarting the lesson restores it.
    let id = session.commands()[0].id;
    session.remove(id);
    assert_eq!(machines(&session), [4, 4]);
    session.begin_again().expect("the opening opens");
    let step = session.run().step;
    assert_eq!(session.run(), Run { step, ..opening });
}

#[test]
fn the_tiny_lesson_compiles_to_this() {
    let course = compile(&tiny()).expect("no faults");
    insta::assert_snapshot!(serde_json::to_string_pretty(&course).expect("plain data"));
}

#[test]
fn a_folder_has_these_files_and_no_others() {
    let with = |path: &str, text: &str| {
        let mut files = tiny();
        files.insert(path.to_owned(), text.to_owned());
        files
    };
    let without = |path: &str| {
        let mut files = tiny();
        files.remove(path);
        files
    };
    expect(&without("course.toml"), "course.toml:1:1: ", "missing");
    expect(&without(TOML), "01-tiny/lesson.toml:1:1: ", "missing");
    expect(&without(MD), "01-tiny/lesson.md:1:1: ", "missing");
    expect(
        &with("notes.txt", ""),
        "notes.txt:1:1: ",
        "does not belong here",
    );
    expect(
        &with("01-tiny/evil.html", ""),
        "01-tiny/evil.html:1:1: ",
        "lesson.toml, lesson.md",
    );
    expect(
        &with("01-tiny/a/lesson.md", ""),
        "01-tiny/a/lesson.md:1:1: ",
        "does not belong in a lesson",
    );
    expect(
        &with("1-tiny/lesson.md", ""),
        "1-tiny/lesson.toml:1:1: ",
        "two digits, a hyphen",
    );
    expect(
        &with("02-Tiny/lesson.md", ""),
        "02-Tiny/lesson.toml:1:1: ",
        "two digits, a hyphen",
    );
    expect(
        &with(MD, &"x".repeat(65 * 1024)),
        "01-tiny/lesson.md:1:1: ",
        "at most 65536",
    );
    let mut twice = tiny();
    twice.insert("01-other/lesson.toml".into(), String::new());
    twice.insert("01-other/lesson.md".into(), String::new());
    expect(
        &twice,
        "01-tiny/lesson.toml:1:1: ",
        "the number 1 is taken by 01-other",
    );
}

#[test]
fn the_course_file_is_strict() {
    let again = "summary = \"Building blocks.\"";
    let two = format!("{again}\n\n[[tracks]]\nid = \"workshop\"\ntitle = \"T\"\n{again}");
    let second = "[[tracks]]\nid = \"workshop\"\ntitle = \"T\"";
    check(
        "course.toml",
        &[
            (
                "id",
                "ID",
                "ID",
                "unknown field `ID`, expected one of `id`, `title`, `summary`",
            ),
            (
                "\"The workshop\"",
                "\"\"",
                "[[tracks]]",
                "a track's title is empty",
            ),
            (again, &two, second, "duplicate track \"workshop\""),
        ],
    );
}

#[test]
fn the_schema_is_strict() {
    check(
        TOML,
        &[
            (
                "minutes = 5",
                "minutes = 5\ncolour = 1",
                "colour",
                "unknown field `colour`, expected",
            ),
            ("minutes = 5\n", "", "", "missing field `minutes`"),
            ("minutes = 5", "minutes = \"5\"", "\"5\"", "the quotes"),
            ("minutes = 5", "minutes = ", "\nsystem", ""),
            ("seed = 7", "seed = -7", "-7", "number of at least 0"),
            (
                "set = { strategy",
                "sets = { strategy",
                "sets",
                "unknown field `sets`",
            ),
            (
                "is = \"above\"",
                "is = \"more\"",
                "\"more\"",
                "unknown variant `more`, expected one of",
            ),
            (
                "value = 50",
                "value = [50]",
                "[50]",
                "expected text, a number, true or false",
            ),
            (
                "keys = 100",
                "keys = 100, keys = 200",
                "keys = 200",
                "duplicate key",
            ),
        ],
    );
}

#[test]
fn texts_have_limits() {
    let long = "x".repeat(51);
    let button = "Ask for exactly one more than is allowed!";
    check(
        TOML,
        &[
            (
                "A tiny lesson",
                &long,
                "\"xxx",
                "title has 51 characters; at most 50 are allowed",
            ),
            ("\"A tiny lesson\"", "\"\"", "\"\"", "title is empty"),
            (
                "A tiny lesson",
                " Tiny",
                "\" Tiny\"",
                "begins or ends with a space",
            ),
            (
                "A tiny lesson",
                "Ti\\nny",
                "\"Ti\\nny\"",
                "line break or control character",
            ),
            (
                "See a machine join.",
                "See it. Say it.",
                "\"See",
                "one sentence",
            ),
            (
                "See a machine join.",
                "See a machine",
                "\"See",
                "one sentence, ending in . ! or ?",
            ),
            (
                "[\"sharding\"]",
                "[]",
                "[]",
                "teaches must list 1 to 16 terms",
            ),
            ("minutes = 5", "minutes = 0", "0\nsystem", "from 1 to 120"),
            (
                "speed = 0.5",
                "speed = 0.0",
                "0.0\n",
                "speed must be a number from 0.001 to 1000",
            ),
            (
                "speed = 0.5",
                "speed = nan",
                "nan",
                "speed must be a number",
            ),
            (
                "\"Ask\"",
                &format!("{button:?}"),
                &format!("{button:?}"),
                "at most 40 are allowed",
            ),
        ],
    );
    let long = "x".repeat(91);
    check(
        MD,
        &[
            (
                "How much moves?",
                "",
                "## It answered",
                "the narration is empty",
            ),
            (
                "## It answered.",
                &format!("## {long}"),
                "## xxx",
                "the heading has 91 characters",
            ),
            (
                "Take more keys.",
                &"Take it. ".repeat(112),
                "## It grew",
                "the narration has 1007 characters",
            ),
            (
                "Take more keys.",
                "Take [it](01-tiny).",
                "## It grew",
                "links are not allowed in the narration",
            ),
        ],
    );
}

#[test]
fn names_are_those_of_the_registry() {
    let both = "id = \"right\", set = { strategy = \"x\" }";
    check(
        TOML,
        &[
            (
                "track = \"workshop\"",
                "track = \"x\"",
                "\"x\"",
                "no such track; allowed: workshop",
            ),
            (
                "system = \"sharding\"",
                "system = \"x\"",
                "\"x\"",
                "no such system; allowed: service, rate-limit, sharding",
            ),
            (
                "change = \"none\"",
                "changes = \"none\"",
                "changes",
                "'changes' is not a parameter",
            ),
            (
                "change = \"none\"",
                "change = \"x\"",
                "\"x\"",
                "use add, remove or none",
            ),
            (
                "strategy = \"modulo\"",
                "strategy = \"x\"",
                "\"x\"",
                "use modulo, ring",
            ),
            ("id = \"right\"", both, "\"x\"", "use modulo, ring"),
            (
                "set = { keys = 200 }",
                "set = { keys = 0 }",
                "0 } }",
                "a whole number from 1",
            ),
            (
                "\"keys\", \"strategy\"",
                "\"key\"",
                "\"key\"",
                "\"key\" is not a parameter; allowed:",
            ),
            (
                "\"keys\", \"strategy\"",
                "\"keys\", \"keys\"",
                "\"keys\"]",
                "listed twice",
            ),
            (
                "\"keys_moved\"",
                "\"moved\"",
                "\"moved\"",
                "no metric \"moved\"; allowed: keys_total",
            ),
            ("node.D.keys", "node.D.key", "\"node.D.key\"", "no metric"),
            (
                "property.no_key",
                "property.key",
                "\"property.key",
                "allowed: no_key_lost",
            ),
            (
                "value = \"open\"",
                "value = \"fine\"",
                "\"fine\"",
                "\"held\" or \"violated\"",
            ),
            (
                "param.keys",
                "param.key",
                "\"param.key\"",
                "no parameter \"key\"",
            ),
            (
                "value = 200",
                "value = 0",
                "0 }]\n\n[[steps",
                "a whole number from 1",
            ),
            (
                "pane = \"right\"",
                "pane = \"x\"",
                "\"x\"",
                "no such pane; allowed: left, right",
            ),
            ("value = 50", "value = \"many\"", "\"many\"", "not a number"),
        ],
    );
}

#[test]
fn times_fit_the_lesson() {
    let timeline = |commands: &str| format!("at = \"3s\"\ntimeline = [{commands}]");
    let late = timeline("{ at = \"11s\", command = \"add\" }");
    let mixed = timeline("{ at = \"2s\", command = \"add\" }, { at = \"1s\", command = \"add\" }");
    let wrong = timeline("{ at = \"2s\", command = \"jump\" }");
    let nowhere = timeline("{ at = \"2s\", command = \"add\", pane = \"x\" }");
    let at = "at = \"100ms\"";
    check(
        TOML,
        &[
            (
                "duration = \"10s\"",
                "duration = \"10\"",
                "\"10\"",
                "no known unit",
            ),
            (
                "duration = \"10s\"",
                "duration = \"0s\"",
                "\"0s\"",
                "more than 0s",
            ),
            (
                at,
                "at = \"11s\"",
                "\"11s\"",
                "must not exceed the duration, 10s",
            ),
            (at, &late, "\"11s\"", "at must not exceed the duration, 10s"),
            (at, &mixed, "\"1s\"", "in time order"),
            (at, &wrong, "\"sharding\"\nduration", "fails to open"),
            (at, &nowhere, "\"x\"", "no such pane; allowed: left, right"),
            (
                "play = \"100ms\"",
                "play = \"11s\"",
                "\"11s\"",
                "play must not exceed the duration, 10s",
            ),
            (
                "play = \"1s\" }",
                "play = \"soon\" }",
                "\"soon\"",
                "expected a number and a unit",
            ),
            (
                "play = \"1s\" }",
                "play = \"10s\" }",
                "\"grow\"",
                "past the lesson's end at 10s",
            ),
        ],
    );
}

#[test]
fn steps_and_panes_are_well_formed() {
    let panes = "{ id = \"b\" }, { id = \"c\" }, { id = \"right\" }";
    let steps = "[[steps]]\nid = \"s\"\n".repeat(97) + "[[failures]]";
    let first = "[[failures]]\nbutton = \"Crash A\"\ndo = { play = \"1s\" }\n";
    let nine = first.repeat(8) + "[[failures]]\nbutton = \"Last\"";
    check(
        TOML,
        &[
            (
                "id = \"right\"",
                "id = \"left\"",
                "\"left\" },\n]",
                "duplicate pane \"left\"",
            ),
            (
                "id = \"right\"",
                "id = \"Right\"",
                "\"Right\"",
                "a-z 0-9 - _",
            ),
            (
                "{ id = \"right\" }",
                panes,
                "\"right\" }",
                "at most 3 panes",
            ),
            (
                "id = \"more\"",
                "id = \"grow\"",
                "\"grow\"\nbutton",
                "duplicate step \"grow\"",
            ),
            (
                "id = \"more\"",
                "id = \"even more\"",
                "\"even more\"",
                "a-z 0-9 - _",
            ),
            (
                "[[failures]]",
                &steps,
                "\"ask\"",
                "has 101 steps; 1 to 100 are allowed",
            ),
            (
                "button = \"Ask\"\n",
                "",
                "\"ask\"",
                "either a button or options",
            ),
            (
                "answer = \"Much\"",
                "answer = \"Much\"\nbutton = \"Go\"",
                "\"grow\"",
                "either a button or options",
            ),
            (
                "id = \"end\"",
                "id = \"end\"\nbutton = \"Go\"",
                "\"end\"",
                "the last step ends the lesson, so it cannot have",
            ),
            (
                "set = { keys = 200 }",
                "",
                "\"more\"",
                "this button does nothing",
            ),
            ("\"Ask\"", "\"\"", "\"\"", "a button's text is empty"),
            (
                "answer = \"Much\"",
                "answer = \"3\"",
                "\"3\"",
                "one of the options: Little, Much",
            ),
            (
                "answer = \"Much\"",
                "",
                "\"grow\"",
                "a question must have an answer",
            ),
            (
                "[\"Little\", \"Much\"]",
                "[\"Much\"]",
                "\"grow\"",
                "2 to 4 options",
            ),
            (
                "\"Little\"",
                "\"Much\"",
                "\"Much\"]",
                "duplicate option \"Much\"",
            ),
            (
                "[[failures]]\nbutton = \"Crash A\"",
                &nine,
                "\"Last\"",
                "at most 8 failures",
            ),
            (
                "value = 200",
                "value = 200, already = true",
                "\"more\"",
                "every check is marked as passing already",
            ),
        ],
    );
}

#[test]
fn both_files_have_the_same_steps() {
    check(
        MD,
        &[
            (
                "{#more}",
                "{#less}",
                "## It grew",
                "no step \"less\" in lesson.toml, which has: ask",
            ),
            ("{#more}", "{#grow}", "## It grew", "\"grow\" appears twice"),
        ],
    );
    check(
        TOML,
        &[(
            "id = \"more\"",
            "id = \"less\"",
            "\"less\"",
            "no ## heading with {#less}",
        )],
    );
    let mut files = tiny();
    let text = files.get_mut(MD).expect("a file of the tiny lesson");
    *text = text
        .replacen("{#ask}", "{#x}", 1)
        .replacen("{#grow}", "{#ask}", 1)
        .replacen("{#x}", "{#grow}", 1);
    expect(&files, "01-tiny/lesson.md:7:1: ", "not in the same order");
}

#[test]
fn prose_has_its_sections() {
    check(
        MD,
        &[
            (
                "## Remember",
                "## Recall",
                "## Recall",
                "\"Recall\" is neither a step",
            ),
            (
                "## Notes",
                "## Remember",
                "## Remember\n\nWait",
                "repeated or out of order",
            ),
            (
                "## Notes",
                "## Late. {#end}",
                "## Late",
                "steps must come before ## Recap",
            ),
            (
                "Two *clusters*",
                "# Title\n\nTwo",
                "# Title",
                "title belongs in lesson.toml",
            ),
            ("It grew.", "It grew.\n\n---", "---", "is not allowed here"),
        ],
    );
    let end = |files: &Files| {
        let lines = files[MD].matches('\n').count() + 1;
        format!("{MD}:{lines}:1: ")
    };
    for (text, section) in [
        ("Machines join.", "## Recap"),
        ("See [it again](../01-tiny/lesson.md).", "## Read on"),
    ] {
        let mut files = tiny();
        let md = files.get_mut(MD).expect("a file of the tiny lesson");
        *md = md.replacen(text, "", 1);
        expect(&files, &end(&files), &format!("nothing under {section}"));
    }
    let mut files = tiny();
    let text = files.get_mut(MD).expect("a file of the tiny lesson");
    *text = text[text.find("## ").expect("steps")..].to_owned();
    expect(&files, "01-tiny/lesson.md:1:1: ", "no introduction");
}

#[test]
fn prose_is_plain() {
    let sentence = "It lives somewhere.";
    check(
        MD,
        &[
            (
                sentence,
                "<script>x</script>",
                "<script>",
                "HTML is not allowed",
            ),
            (sentence, "Ask <b>it</b>.", "<b>", "HTML is not allowed"),
            (
                sentence,
                "- Ask\n\n  <div>it</div>",
                "<div>",
                "HTML is not allowed",
            ),
            (sentence, "Ask <!-- it -->.", "<!--", "HTML is not allowed"),
            (
                sentence,
                "![it](https://example.org/x.png)",
                "![it]",
                "images are not allowed",
            ),
            (
                sentence,
                "- Ask ![it](x.png)",
                "![it]",
                "images are not allowed",
            ),
            (sentence, "<me@example.org>", "<me@", "cannot link to"),
            (sentence, "Ask\\\nit.", "\\\nit", "start a new paragraph"),
            ("1. Add it.\n2. ", "3. Add it.\n4. ", "3. Add", "start at 1"),
            (
                sentence,
                &("> ".repeat(12) + sentence),
                "> > > > > > It",
                "at most 6 deep",
            ),
        ],
    );
    for to in [
        "http://example.org",
        "javascript:alert(1)",
        "//example.org",
        "/etc",
        "02-other",
        "../01-other/lesson.md",
        "https://",
        "https:///x",
        "https://a\\b",
        "data:text/html,x",
        "#ask",
        "",
    ] {
        let expected = "use an https:// address or a lesson (01-tiny)";
        check(MD, &[(sentence, &format!("[it]({to})"), "[it](", expected)]);
    }
}

#[test]
fn lessons_must_be_playable() {
    check(
        TOML,
        &[
            (
                "\"keys_moved\", is = \"above\"",
                "\"keys_moved\", is = \"below\"",
                "\"keys_moved\"",
                "passes before the step's button is pressed (found: 0)",
            ),
            (
                "value = 50",
                "value = 100",
                "\"keys_moved\"",
                "fails after the step's button has played",
            ),
            (
                "node.D.keys",
                "node.F.keys",
                "\"node.F.keys\"",
                "no such value exists at that point",
            ),
            (
                ", already = true",
                "",
                "\"property.no",
                "set already = true",
            ),
            (
                "value = \"open\"",
                "value = \"violated\"",
                "\"property.no",
                "fails after",
            ),
            (
                "[\"lookup x\"]",
                "[\"look x\"]",
                "\"ask\"",
                "this button does not work: at 0.1s",
            ),
            (
                "[\"crash A\"]",
                "[\"crash D\"]",
                "\"Crash A\"",
                "this button does not work",
            ),
        ],
    );
    let mut files = tiny();
    let text = files.get_mut(MD).expect("a file of the tiny lesson");
    *text = text.replacen("**remainder**", "**magic**", 1);
    expect(
        &files,
        "01-tiny/lesson.md:1:1: ",
        "highlights \"magic\", which is not on the stage at that point",
    );
}

#[test]
fn a_damaged_file_never_causes_a_panic() {
    // Every file cut at every place, and with every byte replaced by a bracket.
    let files = tiny();
    for (path, text) in &files {
        for at in (0..text.len()).filter(|at| text.is_char_boundary(*at)) {
            let cut = text[..at].to_owned();
            let bracket = format!("{}[{}", &text[..at], &text[(at + 1).min(text.len())..]);
            for changed in [cut, bracket] {
                let mut files = files.clone();
                files.insert(path.clone(), changed);
                let _ = compile(&files);
            }
        }
    }
}

/// `docs/lessons.md` must mention every field of the schema.
#[test]
fn the_description_of_lesson_folders_names_every_field() {
    let manual = include_str!("../../../../../docs/lessons.md");
    let places = [
        (TOML, "minutes = 5"),
        (TOML, "seed = 7"),
        (TOML, "id = \"left\""),
        (TOML, "id = \"ask\""),
        (TOML, "play = \"1s\""),
        (TOML, "button = \"Crash A\""),
        (TOML, "metric = \"keys_moved\""),
        ("course.toml", "id = \"workshop\""),
    ];
    for (file, field) in places {
        let mut files = tiny();
        let text = files.get_mut(file).expect("a file of the tiny lesson");
        // An unknown field makes the parser list the known ones.
        let within = [",", " }"].map(|next| format!("{field}{next}"));
        let comma = if within.iter().any(|next| text.contains(next)) {
            ", "
        } else {
            "\n"
        };
        *text = text.replacen(field, &format!("{field}{comma}unheard_of = 1"), 1);
        let diagnostics = lint(&files, None);
        let is_unknown_field = |diagnostic: &&faultline_lesson::parser::Diagnostic| {
            diagnostic.message.contains("unheard_of")
        };
        let message = &diagnostics
            .iter()
            .find(is_unknown_field)
            .expect("a fault")
            .message;
        let fields: Vec<&str> = message.split('`').skip(3).step_by(2).collect();
        assert!(fields.len() >= 2, "{message}");
        for name in fields {
            let word = format!("`{name}`");
            let table = format!("[{name}]");
            assert!(
                manual.contains(&word) || manual.contains(&table),
                "docs/lessons.md does not name {name}"
            );
        }
    }
}

#[test]
fn no_lesson_is_blamed_for_a_syntax_error_in_the_course_file() {
    let mut files = tiny();
    files.get_mut("course.toml").unwrap().push_str("[[tracks");
    let diagnostics = lint(&files, None);
    let blamed: Vec<_> = diagnostics
        .iter()
        .map(|diagnostic| &*diagnostic.file)
        .collect();
    assert_eq!(blamed, ["course.toml"]);
    assert!(compile(&files).is_err());
}

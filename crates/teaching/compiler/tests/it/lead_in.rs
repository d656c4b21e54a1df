//! The sentences that are shown while a lesson plays into its first step.

use faultline_compiler::{compile, lint};
use faultline_lesson::parser::Files;

/// Node D joins during the lead-in, and 74.6% of the keys have moved by its end.
const MANIFEST: &str = r#"
track = "workshop"
title = "A node joins"
promise = "See the keys move."
teaches = ["sharding"]
minutes = 5
system = "sharding"

[opening]
seed = 42
at = "2s"
params = { nodes = 3, change = "none", strategy = "modulo" }
timeline = [{ at = "1s", command = "add D" }]

[[steps]]
id = "joined"
view = "result"
options = ["Yes", "No"]
answer = "Yes"
do = { commands = ["add E"], play = "1s" }

[[steps]]
id = "end"
"#;

fn lesson(setting: &str, narration: &str) -> Files {
    let prose = format!(
        "Keys move.\n\n## D has joined. {{#joined}}\n\n{narration}\n\n## So has E. {{#end}}\n\n\
         That was all.\n\n## Recap\n\nKeys move.\n\n## Read on\n\nNothing.\n"
    );
    let mut files = crate::tiny::files();
    files.insert("01-tiny/lesson.toml".into(), format!("{setting}{MANIFEST}"));
    files.insert("01-tiny/lesson.md".into(), prose);
    files
}

#[test]
fn no_sentence_is_shown_unless_the_lesson_says_so() {
    for (setting, narration, expected_count) in [
        ("lead_in_sentences = 1", "Each dot is a key. Most move.", 1),
        ("", "There are four nodes.", 0),
        ("", "Most keys are on another node.", 0),
        ("", "In all, 74.6% move. Each dot is a key.", 0),
        ("", "Here is **node D**.", 0),
        ("", "A node joined.", 0),
        ("", "Will more move?", 0),
    ] {
        let files = lesson(setting, narration);
        let course = compile(&files).unwrap();
        assert_eq!(
            course.lessons[0].lead_in_sentences, expected_count,
            "{narration}"
        );
    }
}

#[test]
fn lint_finds_words_that_run_ahead_of_the_picture() {
    for (second, expected) in [
        ("In all, 74.6% moved.", "does not show \"74.6%\""),
        ("Here is **node D**.", "does not show \"node D\""),
        ("Will more move?", "it asks the question"),
        ("", "has only 1"),
    ] {
        let narration = format!("There are 1,000 **keys**. {second}");
        for setting in ["", "lead_in_sentences = 1"] {
            assert_eq!(lint(&lesson(setting, &narration), None), []);
        }
        let diagnostics = lint(&lesson("lead_in_sentences = 2", &narration), None);
        assert!(
            matches!(&diagnostics[..], [only] if only.message.contains(expected)),
            "{diagnostics:?}"
        );
    }
}

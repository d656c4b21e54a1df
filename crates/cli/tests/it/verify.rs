//! `faultline verify`, and what the lint says about `tests.toml`.

use std::path::Path;

use faultline_compiler::compile;
use faultline_compiler::course_files::read_folder;
use faultline_lesson::test_runner::Case;

use crate::grade::{TESTS, course};
use crate::scratch::call;

const FILE: &str = "lessons/01-ids/tests.toml";

fn root() -> &'static Path {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."))
}

#[test]
fn lint_plays_only_the_lesson_whose_folder_is_named() {
    let scratch = course("lint-one");
    scratch.write(FILE, TESTS.replace("fails = \"crash\"", "fails = \"calm\""));
    assert_eq!(scratch.call("new payments").code, 0);
    for (folder, code, summary) in [
        ("lessons/60-payments", 0, "1 lesson checked: no problems"),
        ("lessons/01-ids/", 1, "1 lesson checked: 1 problem"),
        ("lessons/01-ids/..", 1, "2 lessons checked: 1 problem"),
        ("lessons", 1, "2 lessons checked: 1 problem"),
    ] {
        let reply = scratch.call(&format!("lint {folder}"));
        assert!(
            reply.code == code && reply.out.contains(summary),
            "{reply:?}"
        );
    }
}

#[test]
fn a_suite_that_misjudges_a_program_is_reported() {
    let scratch = course("verify-programs");
    for command in ["lint", "verify --mutants --seeds 3"] {
        let reply = scratch.call(command);
        assert_eq!(reply.code, 0, "{reply:?}");
    }
    let harmless =
        "[[suites.harmless]]\nline = 'x'\nchange = 'dropped'\nbecause = 'No.'\n[[suites.right]]";
    for (old, new, command, problem) in [
        (
            "fails = \"crash\"",
            "fails = \"calm\"",
            "lint",
            "passes the scenario \"calm\"",
        ),
        (
            "{self.count}",
            "{self.cont}",
            "lint",
            "does not violate a requirement",
        ),
        (
            "value = 5",
            "value = 500",
            "lint",
            "the solution does not pass \"calm\"",
        ),
        (
            "__import__('uuid').uuid4().hex",
            "7",
            "verify",
            "\"random IDs\" does not pass",
        ),
        (
            "is = \"not\"\nvalue = \"violated\"",
            "is = \"not\"\nvalue = \"held\"",
            "verify",
            "the starter passes",
        ),
        (
            "value = 5",
            "value = 0",
            "verify --mutants",
            "change = \"dropped\") survives",
        ),
        (
            "[[suites.right]]",
            harmless,
            "verify --mutants",
            "no such mutant survives",
        ),
    ] {
        assert!(TESTS.contains(old), "{old}");
        scratch.write(FILE, TESTS.replace(old, new));
        let reply = scratch.call(command);
        assert!(
            reply.code == 1 && reply.out.contains(problem),
            "{new}: {reply:?}"
        );
    }
}

#[test]
fn mistakes_in_the_file_are_reported_with_their_line() {
    let mut files = read_folder(&root().join("crates/cli/tests/graded")).unwrap();
    for (old, new, line, problem) in [
        (
            "step = \"write\"",
            "step = \"end\"",
            2,
            "no step \"end\" with by_code",
        ),
        ("seeds = 2", "seed = 2", 5, "unknown field `seed`"),
        ("seeds = 2", "seeds = 0", 24, "from 1 to 1000"),
        ("nodes = 2", "nodez = 2", 24, "nodez"),
        ("property.right", "property.left", 9, "no property \"left\""),
        (
            "metric = \"commands_processed\"",
            "checker = \"nope\"",
            17,
            "no checker \"nope\"",
        ),
        (
            "\"commands_processed\"",
            "\"commands\"",
            17,
            "no metric \"commands\"",
        ),
        ("value = 5", "value = \"five\"", 17, "must be a number"),
        ("id = \"calm\"", "id = \"crash\"", 24, "must be unique"),
        (
            "crash {node}",
            "crash {node.3}",
            28,
            "no entry for {node.3}",
        ),
        ("crash {node}", "crash {node", 28, "never closed"),
        ("crash {node}", "crush {node}", 28, "crush"),
        ("1s..1200ms", "2s..1s", 28, "ends before it begins"),
        ("1s..1200ms", "9s", 28, "after the run's end"),
        ("for = \"100ms\", ", "", 28, "both for and then"),
        (
            "fails = \"crash\"",
            "fails = \"crush\"",
            45,
            "no scenario \"crush\"",
        ),
        ("[\"id=self.count\"", "[\"self.count\"", 42, "not 3 times"),
        ("\"starter.py\"", "\"none.py\"", 42, "no file \"none.py\""),
    ] {
        files.insert("01-ids/tests.toml".to_owned(), TESTS.replace(old, new));
        let problems = compile(&files).expect_err(new);
        let is_expected = |found: &faultline_lesson::parser::Diagnostic| {
            found.line == line && found.message.contains(problem)
        };
        assert!(problems.iter().any(is_expected), "{new}: {problems:?}");
    }
}

#[test]
fn damaged_files_never_panic_and_cases_stay_within_their_run() {
    let mut files = read_folder(&root().join("crates/cli/tests/graded")).unwrap();
    let pieces = ["{", "}", "..", ".", "0", "9999999999", "s", "é", "-", ""];
    let mut accepted = 0;
    for seed in faultline_testing::seeds(300, 5_000) {
        let mut random = faultline_sim::Stream::derive(seed, faultline_sim::Purpose::Chaos, 0);
        let mut text = TESTS.to_owned();
        let at = random.index(text.len());
        text.replace_range(at..at + random.index(2), pieces[random.index(pieces.len())]);
        files.insert("01-ids/tests.toml".to_owned(), text);
        let Ok(course) = compile(&files) else {
            continue;
        };
        accepted += 1;
        let suite = course.lessons[0].suite("write").unwrap();
        for scenario in &suite.scenarios {
            let case = Case::new(&suite, scenario, seed).unwrap();
            assert!(
                case.commands()
                    .iter()
                    .all(|command| command.at <= case.until)
            );
        }
    }
    assert!(accepted > 0 || std::env::var_os("FAULTLINE_SEED").is_some());
}

#[test]
fn every_exercise_of_the_course_has_a_thorough_suite() {
    let course = compile(&read_folder(&root().join("lessons")).unwrap()).unwrap();
    for lesson in &course.lessons {
        for step in lesson.steps.iter().filter(|step| step.by_code) {
            let name = format!("{}, step {}", lesson.slug, step.id);
            let suite = lesson
                .suites
                .iter()
                .find(|suite| suite.step == step.id)
                .expect(&name);
            assert!(suite.scenarios.len() >= 2, "{name}");
            for scenario in &suite.scenarios {
                let seeds = scenario.seeds.unwrap_or(suite.seeds);
                assert!(seeds >= 2, "{name}: {} has one seed", scenario.id);
            }
            assert!(suite.right.len() >= 2 && suite.wrong.len() >= 2, "{name}");
        }
    }
}

/// Without a long wait, a suite would miss a backoff without a cap, or a counter that restarts
/// after a crash.
#[test]
fn every_suite_with_a_nemesis_also_has_a_long_wait_for_a_fault_or_repair() {
    let course = compile(&read_folder(&root().join("lessons")).unwrap()).unwrap();
    for suite in course
        .lessons
        .iter()
        .flat_map(|lesson| lesson.suites.iter())
    {
        let events = suite
            .scenarios
            .iter()
            .flat_map(|scenario| &scenario.timeline);
        let mut commands = events.flat_map(|event| &event.command.0);
        if !commands.any(|text| text.starts_with("nemesis:")) {
            continue;
        }
        let mut longest = 0;
        for scenario in &suite.scenarios {
            let case = Case::new(suite, scenario, 1).unwrap();
            let mut previous = 0;
            for fault in case.commands().iter().filter(|command| command.is_fault()) {
                longest = longest.max((fault.at - previous) / 1_000_000_000);
                previous = fault.at;
            }
        }
        // Lesson 40 is Raft, whose timeouts are a fraction of a second, so a shorter wait is
        // enough.
        let min_seconds = if suite.lesson == "40-own-store" {
            5
        } else {
            20
        };
        assert!(
            longest >= min_seconds,
            "{}, step {}: {longest} s",
            suite.lesson,
            suite.step
        );
    }
}

/// Checks one lesson only. `cargo xtask test verify` checks the whole course.
#[test]
fn a_suite_of_the_course_catches_its_mutants() {
    let reply = call(root(), &["verify", "31-echo", "--mutants"], b"");
    assert_eq!(reply.code, 0, "{reply:?}");
}

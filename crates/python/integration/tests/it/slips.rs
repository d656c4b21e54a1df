//! The advice that a beginner gets for a slip (a common coding mistake) in one of the first
//! exercises. A look-alike resembles a slip but has another cause, so it must not get that advice.

use std::fs;

use faultline_lesson::Course;
use faultline_lesson::specimen::Role;
use faultline_lesson::suite::{Options, Report, Suite, Verdict};
use faultline_lesson::test_runner::Testing;
use faultline_run::Engine as _;
use faultline_run::slip::Confidence;
use faultline_script::{HashRunner, Source};
use faultline_systems::sharding;
use faultline_tapes::engine;

use crate::shipped::course;

const LOOK_ALIKES: &str = include_str!("look_alikes.txt");

fn exercise(course: &Course, slug: &str) -> (Suite, String) {
    let lesson = course.lesson(slug).unwrap();
    let suite = lesson.suites[0].clone();
    let mut specimens = suite.specimens(lesson).into_iter();
    let solution = specimens
        .find(|specimen| specimen.role == Role::Solution)
        .unwrap();
    (suite, solution.code)
}

fn test(suite: Suite, code: &str, options: &Options) -> Report {
    Testing::new(suite, code, options)
        .unwrap()
        .finish(&engine())
}

fn unescaped(text: &str) -> String {
    let mut lines = text.split("\\n");
    let first = lines.next().unwrap().to_owned();
    lines.fold(first, |text, line| {
        let code = line.trim_start_matches('>');
        format!("{text}\n{}{code}", "    ".repeat(line.len() - code.len()))
    })
}

fn rows(table: &str) -> impl Iterator<Item = &str> {
    (table.lines()).filter(|row| !row.is_empty() && !row.starts_with('#'))
}

/// The failure of a lesson's solution after some edits, each a text and its replacement.
fn failure(course: &Course, slug: &str, edits: &[String]) -> Option<String> {
    let (suite, mut code) = exercise(course, slug);
    for edit in edits.chunks(2) {
        assert!(code.contains(&edit[0]), "{slug} lacks {:?}", edit[0]);
        code = code.replacen(&edit[0], &edit[1], 1);
    }
    let options = Options {
        fail_fast: true,
        ..Options::default()
    };
    let report = test(suite, &code, &options);
    report.worst().map(|(_, failure)| failure.found.clone())
}

/// The error or the advice that the hash playground shows.
fn in_playground(text: &str) -> String {
    let runner = HashRunner {
        spec: sharding::INFO.code.as_ref().unwrap(),
        read: sharding::returned::words,
        clock: None,
    };
    let keys: Vec<_> = (0..30).map(|number| format!("key_{number}")).collect();
    let name = "hash.py";
    match runner.run(Source { name, text }, &keys) {
        Ok(hashed) => hashed.advice.unwrap_or_default(),
        Err(error) => error.message,
    }
}

#[test]
fn a_slip_gets_its_fix() {
    let course = course();
    let mut misses = Vec::new();
    for row in faultline_testing::sample(20, rows(include_str!("slips.txt"))) {
        let cells: Vec<_> = row.split(" ; ").map(unescaped).collect();
        let [slug, edits @ .., expected] = &cells[..] else {
            panic!("{row}")
        };
        let found = failure(&course, slug, edits);
        let is_right = found.as_ref().is_some_and(|found| match expected.as_str() {
            "nothing" => !found.contains("On line"),
            _ => found.contains(expected),
        });
        if !is_right {
            misses.push(format!("{row}\n    {found:?}"));
        }
    }
    assert!(misses.is_empty(), "{}", misses.join("\n"));
}

#[test]
fn a_look_alike_does_not_get_the_advice_for_the_slip() {
    let course = course();
    let mut misses = Vec::new();
    for row in faultline_testing::sample(30, rows(LOOK_ALIKES)) {
        let cells: Vec<_> = row.split(" ; ").map(unescaped).collect();
        let [_, slug, edits @ .., wrong] = &cells[..] else {
            panic!("{row}")
        };
        let advice = match slug.as_str() {
            "playground" => Some(in_playground(&edits[0])),
            _ => failure(&course, slug, edits),
        };
        if advice.as_ref().is_none_or(|advice| advice.contains(wrong)) {
            misses.push(format!("{row}\n    {advice:?}"));
        }
    }
    assert!(misses.is_empty(), "{}", misses.join("\n"));
}

#[test]
fn every_rule_has_a_look_alike() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../script/src/slips");
    let mut rules = Vec::new();
    for file in fs::read_dir(folder).unwrap() {
        let source = fs::read_to_string(file.unwrap().path()).unwrap();
        let entries = source.split("Rule::").skip(1);
        rules.extend(entries.filter_map(|entry| Some(entry.split(['(', ')']).nth(1)?.to_owned())));
    }
    assert!(
        rules.iter().any(|rule| rule == "forgotten_await"),
        "{rules:?}"
    );
    rules.retain(|rule| !rows(LOOK_ALIKES).any(|row| row.split(" ; ").next() == Some(rule)));
    assert!(rules.is_empty(), "{rules:?}");
}

#[test]
fn a_flood_of_retries_is_named_and_ends_the_suite() {
    let (suite, solution) = exercise(&course(), "34-cut-cable");
    let code = solution.replace("timeout=1.5", "timeout=0.01");
    let mut testing = Testing::new(suite, &code, &Options::default()).unwrap();
    let report = testing.decide(&engine());
    assert_eq!(report.rows.iter().flat_map(|row| &row.runs).count(), 1);
    let (_, failure) = report.worst().unwrap();
    assert!(failure.found.contains("flood of messages"), "{failure:?}");
}

/// Advice without a repair to try cannot be verified, so it would reach anyone who made a different
/// mistake in one of these programs.
#[test]
fn no_right_program_gets_advice_that_cannot_be_tried() {
    let course = course();
    let engine = engine();
    for lesson in &course.lessons {
        let specimens = lesson
            .suites
            .iter()
            .flat_map(|suite| suite.specimens(lesson));
        for specimen in
            specimens.filter(|specimen| matches!(specimen.role, Role::Solution | Role::Right))
        {
            for slip in engine.runner().unwrap().slips(&specimen.code) {
                assert!(
                    slip.repaired.is_some(),
                    "{}: {}",
                    specimen.name,
                    slip.advice
                );
            }
        }
    }
}

/// A short timer in a program with other timers is only a guess, because a slower heartbeat can
/// hide a race in Raft and so look like a repair.
#[test]
fn a_short_timer_beside_others_is_only_a_guess() {
    let (_, raft) = exercise(&course(), "40-own-store");
    let mut slips = engine().runner().unwrap().slips(&raft);
    slips.retain(|slip| slip.advice.contains("too soon"));
    assert!(!slips.is_empty());
    for slip in slips {
        assert_eq!(slip.confidence, Confidence::Possible, "{}", slip.advice);
    }
}

#[test]
fn a_runaway_ends_the_suite_at_its_first_violation() {
    let (suite, solution) = exercise(&course(), "28-ball");
    let code = solution.replace("self.timer.cancel()", "pass");
    let report = test(suite, &code, &Options::default());
    assert_eq!(report.rows.iter().flat_map(|row| &row.runs).count(), 1);
    let (_, failure) = report.worst().unwrap();
    assert!(report.is_over && failure.at_ms == 1_000, "{failure:?}");
    assert!(
        failure.found.contains("timers are multiplying"),
        "{failure:?}"
    );
}

#[test]
fn many_timers_and_a_harmless_slip_do_not_fail_a_program() {
    let (suite, solution) = exercise(&course(), "31-echo");
    let extra = "        msg.echo == 1\n        for _ in range(600): self.after(3, int)\n";
    let options = Options {
        only: "calm".into(),
        seeds: Some(1),
        ..Options::default()
    };
    assert_eq!(
        test(suite, &(solution + extra), &options).verdict,
        Verdict::Passed
    );
}

#[test]
fn a_repair_that_passes_by_flooding_the_network_is_not_suggested() {
    let (suite, _) = exercise(&course(), "36-counter");
    let code = include_str!("merge_clears_dirty.txt");
    let report = test(suite, code, &Options::default());
    let (_, failure) = report.worst().unwrap();
    assert!(!failure.found.contains("On line"), "{}", failure.found);
}

#[test]
fn an_exception_that_reads_like_advice_does_not_suppress_it() {
    let course = course();
    for text in ["no", "On line 3"] {
        let guard = format!(
            "text = None
        text == msg.echo
        if text is None:
            raise ValueError({text:?})"
        );
        let edits = ["# The request's text is in msg.echo.".to_owned(), guard];
        let found = failure(&course, "31-echo", &edits).unwrap();
        assert!(found.contains("== only compares"), "{found}");
    }
}

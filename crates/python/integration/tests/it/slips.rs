//! What a beginner is told about a slip in one of the first exercises.

use faultline_course::suite::{Options, Report, Role, Suite, Testing, Verdict};
use faultline_course::{Course, Engine as _};
use faultline_tapes::engine;

use crate::shipped::course;

/// The table begins with the slips that are always tried.
const QUICK_SLIPS: u64 = 36;

fn exercise(course: &Course, slug: &str) -> (Suite, String) {
    let lesson = course.lesson(slug).unwrap();
    let suite = lesson.suites[0].clone();
    let mut specimens = suite.specimens(lesson).into_iter();
    let solution = specimens.find(|one| one.role == Role::Solution).unwrap();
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

#[test]
fn a_slip_gets_its_fix() {
    let course = course();
    let rows: Vec<_> = include_str!("slips.txt")
        .lines()
        .filter(|row| !row.starts_with('#'))
        .collect();
    let count = faultline_testing::seeds(QUICK_SLIPS, rows.len() as u64).count();
    let options = Options {
        fail_fast: true,
        ..Options::default()
    };
    let mut misses = Vec::new();
    for row in &rows[..count] {
        let cells: Vec<_> = row.split(" ; ").map(unescaped).collect();
        let [slug, edits @ .., expected] = &cells[..] else {
            panic!("{row}")
        };
        let (suite, mut code) = exercise(&course, slug);
        for edit in edits.chunks(2) {
            assert!(code.contains(&edit[0]), "{row}");
            code = code.replacen(&edit[0], &edit[1], 1);
        }
        let report = test(suite, &code, &options);
        let found = report.worst().map(|(_, failure)| &failure.found);
        let is_right = found.is_some_and(|found| match expected.as_str() {
            "nothing" => !found.contains("On line"),
            _ => found.contains(expected),
        });
        if !is_right {
            misses.push(format!("{row}\n    {found:?}"));
        }
    }
    assert!(misses.is_empty(), "{}", misses.join("\n"));
}

/// Such advice would reach anyone who made a different mistake in one of these programs.
#[test]
fn no_right_program_gets_advice_that_cannot_be_tried() {
    let (course, engine) = (course(), engine());
    for lesson in &course.lessons {
        let specimens = lesson
            .suites
            .iter()
            .flat_map(|suite| suite.specimens(lesson));
        for specimen in specimens.filter(|one| matches!(one.role, Role::Solution | Role::Right)) {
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

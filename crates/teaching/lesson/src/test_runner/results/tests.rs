//! The JSON that the Tests tab draws.

use serde_json::{Value, from_value, json};

use crate::suite::{Options, Suite};
use crate::test_runner::{Exploration, Results, Specification, Testing, untested_note};

fn requirement(kind: &str, text: &str, only: &[&str], except: &[&str]) -> Value {
    json!({"kind": kind, "text": text, "only": only, "except": except})
}

fn suite() -> Suite {
    let suite = json!({
        "step": "log", "goal": "Replicate the log.", "system": "raft", "until": "5s", "seeds": 2,
        "requirements": [
            requirement("efficiency", "It is quick.", &["calm"], &[]),
            requirement("liveness", "It replies.", &[], &[]),
            requirement("safety", "It has one leader.", &[], &["loss"]),
            requirement("safety", "It counts votes.", &["vote.split", "vote.slow"], &[]),
        ],
        "scenarios": [
            {"id": "calm", "name": "No faults"},
            {"id": "loss", "name": "Message loss", "seeds": 3},
            {"id": "vote.split", "name": "Election: Split vote", "seed": 7},
            {"id": "vote.slow", "name": "Election: Slow vote"},
        ],
        "search": {"faults": ["crash", "loss"], "runs": 4},
    });
    let exploration = json!({
        "runs": 8, "faults": ["crash"], "uptime": "1s..2s", "outage": "1s..2s", "until": "+1s",
    });
    let exploration: Exploration = from_value(exploration).unwrap();
    let mut suite: Suite = from_value(suite).unwrap();
    suite.scenarios.extend(exploration.scenarios().unwrap());
    suite
}

/// A row of two runs, with the verdicts of those that were made.
fn row(id: &str, runs: &[&str]) -> Value {
    json!({"id": id, "name": id, "detail": "8 runs", "seeds": [1, 2], "runs": runs})
}

fn failing(id: &str, verdict: &str, kind: &str, expected: &str) -> Value {
    let mut row = row(id, &["passed", verdict]);
    row["failure"] = json!({
        "verdict": verdict, "kind": kind, "seed": 2, "expected": expected, "found": "secret",
        "at_ms": 0, "traceback": [], "schedule": [],
    });
    row
}

fn results(rows: &[Value]) -> Value {
    let report = json!({"verdict": "failed", "kinds": {}, "rows": rows, "is_over": true});
    let report = from_value(report).unwrap();
    json!(Results::new(&suite(), report, Vec::new()))
}

#[test]
fn failures_are_ranked_by_verdict_then_kind_then_row() {
    let results = results(&[
        failing("slow", "undecided", "error", ""),
        failing("late", "failed", "liveness", ""),
        row("fine", &["passed", "passed"]),
        failing("No faults", "failed", "safety", ""),
        failing("twice", "failed", "safety", ""),
    ]);
    let expected = json!([
        {"id": "No faults", "is_worst": true, "summary": "Even on a perfect network: secret"},
        {"id": "twice", "is_worst": true, "summary": "twice: secret"},
        {"id": "late", "is_worst": false, "summary": "late: secret"},
        {"id": "slow", "is_worst": false, "summary": "slow: secret"},
    ]);
    assert_eq!(results["failures"], expected);
}

#[test]
fn the_tally_counts_skipped_runs_apart() {
    for (runs, tally) in [
        (&["passed", "passed"][..], "All 2 runs passed"),
        (&["passed", "failed"], "1 of 2 runs passed"),
        (&["failed"], "0 of 1 run passed, 1 skipped"),
    ] {
        assert_eq!(results(&[row("calm", runs)])["tally"], tally);
    }
}

#[test]
fn exploration_is_mentioned_once_it_has_a_row() {
    let calm = row("calm", &["passed", "passed"]);
    let exploring = row(&suite().scenarios[4].id, &["passed"]);
    let words = |results: Value| json!([results["progress"], results["explored"]]);
    assert_eq!(
        words(results(&[calm.clone(), exploring])),
        json!(["Exploring: 3 of 4 runs made…", "Explored: 8 runs."])
    );
    assert_eq!(words(results(&[calm])), json!(["2 of 2 runs made…", null]));
}

#[test]
fn a_lab_hears_only_the_suites_own_words() {
    let results = results(&[
        failing("late", "failed", "liveness", "It replies."),
        failing("slow", "undecided", "efficiency", "It is quick."),
        failing("raises", "failed", "error", "secret"),
    ]);
    let expected = json!(["The program runs without errors.", "It replies."]);
    assert_eq!(results["unmet"], expected);
}

#[test]
fn each_range_of_untested_lines_leads_to_its_first() {
    let note = |lines: &[u32]| -> String {
        let phrases = untested_note(lines).into_iter();
        let marked = phrases.map(|phrase| match phrase.line {
            Some(line) => format!("[{}]({line})", phrase.text),
            None => phrase.text,
        });
        marked.collect()
    };
    assert_eq!(note(&[]), "");
    assert_eq!(
        note(&[4]),
        "No test ran line [4](4), so the pass says nothing about it."
    );
    assert_eq!(
        note(&[1, 4, 5, 6, 9]),
        "No test ran lines [1](1), [4–6](4) and [9](9), so the pass says nothing about them."
    );
    let odd: Vec<u32> = (1..30).step_by(2).collect();
    assert!(note(&odd).contains("[21](21), [23](23) and 3 more, so"));
}

#[test]
fn the_planned_rows_are_those_with_which_testing_begins() {
    let testing = Testing::new(suite(), "", &Options::default()).unwrap();
    let planned = &json!(Specification::new(&suite()))["planned"];
    assert_eq!(planned["rows"], json!(testing.report().rows));
    assert_eq!(planned["runs"], json!({"passed": 0, "made": 0, "all": 12}));
}

#[test]
fn a_requirement_says_briefly_where_it_applies() {
    let specification = json!(Specification::new(&suite()));
    let sections = specification["sections"].as_array().unwrap().iter();
    let sections: Vec<_> = sections
        .map(|section| json!([section["label"]["name"], section["requirements"]]))
        .collect();
    let expected = json!([
        ["Correctness", [
            {"text": "It has one leader.", "scope": "Not in “Message loss”."},
            {"text": "It counts votes.", "scope": "Only in the “Election” scenarios."},
        ]],
        ["Progress", [{"text": "It replies.", "scope": null}]],
        ["Efficiency", [{"text": "It is quick.", "scope": "Only in “No faults”."}]],
    ]);
    assert_eq!(json!(sections), expected);
    assert_eq!(specification["explorations"].as_array().unwrap().len(), 1);
}

//! The lint's messages about goals.

use faultline_compiler::lint;

use super::{Fixture, edited, files, rows};
use crate::lessons::engine;

#[test]
fn the_fixtures_pass_the_lint() {
    assert_eq!(lint(&files(""), Some(&engine())), []);
}

#[test]
fn every_mistake_is_named() {
    for [slug, old, new, expected] in rows(include_str!("mistakes.txt")) {
        let found = lint(&edited(slug, old, &new.replace("\\n", "\n")), None);
        assert!(
            found
                .iter()
                .any(|problem| problem.file.ends_with("/goals.toml")
                    && problem.message.contains(expected)),
            "{new}: {found:?}"
        );
    }
}

#[test]
fn a_mistake_is_reported_at_its_line_and_column() {
    let found = lint(&edited("01-leader", "\"9s\"", "\"soon\""), None);
    assert_eq!((found.len(), found[0].line, found[0].column), (1, 4, 9));
}

#[test]
fn goals_in_python_are_proved_if_there_is_an_engine() {
    let files = edited("02-relay", "'21'", "'12'");
    assert_eq!(lint(&files, None), []);
    let found = lint(&files, Some(&engine()));
    assert_eq!(found[0].message, "the solution loses: B heard '21'.");
}

#[test]
fn a_goal_cannot_be_a_programming_step() {
    let mut files = files("02-relay");
    let lesson = files.get_mut("02-relay/lesson.toml").unwrap();
    *lesson = lesson.replace("button =", "by_code = true\nbutton =");
    let found = format!("{:?}", lint(&files, None));
    assert!(
        found.contains("must come before the programming steps"),
        "{found}"
    );
}

#[test]
fn a_run_that_is_too_busy_for_the_page_is_refused() {
    let mut files = files("03-route");
    let lesson = files.get_mut("03-route/lesson.toml").unwrap();
    *lesson = lesson
        .replace("rate = 1 ", "rate = 5000 ")
        .replace("100ms", "2s");
    let found = format!("{:?}", lint(&files, None));
    assert!(found.contains("at most 20000 are allowed"), "{found}");
}

#[test]
fn a_file_may_have_no_goals() {
    let mut files = files("03-route");
    files.insert("03-route/goals.toml".to_owned(), "# Later.".to_owned());
    assert!(Fixture::of(&files).goals.is_empty());
}

#[test]
fn a_lesson_has_at_most_twenty_goals() {
    let mut files = files("01-leader");
    let text = files.get_mut("01-leader/goals.toml").unwrap();
    let last = text[text.rfind("[[goals]]").unwrap()..].to_owned();
    text.extend((5..=21).map(|n| last.replace("patience", &format!("goal-{n}"))));
    let found = lint(&files, None);
    assert_eq!(found.len(), 1, "{found:?}");
    assert_eq!(found[0].message, "a lesson may have at most 20 goals");
}

#[test]
fn a_goal_takes_the_place_of_its_puzzle() {
    let run = "run = { seed = 3, at = \"1s\", params = { nodes = 5 } }";
    let fixture = Fixture::of(&edited("01-leader", run, "puzzle = \"one_leader\""));
    let ids: Vec<_> = fixture.goals.iter().map(|goal| goal.id.as_str()).collect();
    assert_eq!(ids, ["split", "order", "sides", "patience"]);
    let goal = fixture.goal("sides");
    assert_eq!(
        (goal.puzzle.as_deref(), goal.start.seed),
        (Some("one_leader"), 7)
    );
    assert!(goal.is_challenge() && !fixture.goal("split").is_challenge());
}

//! Goals' solutions in the words of the page's controls.

use faultline_compiler::solution_in_words;
use faultline_lesson::goals::{Kind, Subject};
use faultline_session::Session;

use crate::lessons::course;

#[test]
fn each_kind_of_goal_is_solved_in_the_words_of_its_controls() {
    let course = course();
    for (slug, id, expected) in [
        ("04-rate-limiting", "burst", "Send 5 requests (at 3.4 s)"),
        (
            "04-rate-limiting",
            "ten",
            "Capacity (tokens): 10; Refill (tokens a second): 2",
        ),
        (
            "06-quorums",
            "in-both",
            "Write v2, from Alice to node 3: Hold back (at 0.124 s)",
        ),
        (
            "37-old-answer",
            "checker",
            "Decision 1: Yes, it could; Decision 2: Yes, it could; Decision 3: No, impossible",
        ),
        (
            "37-old-answer",
            "puzzle-linearizable",
            "A partition cuts off node 3 and Bob (at 0 s)",
        ),
        (
            "91-table-errors",
            "diagnose",
            "Storage is flooding Metadata",
        ),
    ] {
        let goal = course.lesson(slug).unwrap().goal(id).unwrap();
        let words = solution_in_words(&course, goal, None).unwrap();
        assert_eq!(words.join("; "), expected);
    }
}

/// Leaves out the goals whose moves need the Python engine.
#[test]
fn no_solution_is_empty_or_has_a_line_of_its_script() {
    let course = course();
    for lesson in &course.lessons {
        let goals = lesson.goals.iter();
        for goal in goals.filter(|goal| goal.kind() != Kind::Break || goal.start.code.is_empty()) {
            let words = solution_in_words(&course, goal, None).unwrap();
            let is_script = |line: &String| {
                goal.solution
                    .iter()
                    .any(|command| line.starts_with(command))
            };
            assert!(
                !words.is_empty() && !words.iter().any(is_script),
                "{}, {}: {words:?}",
                lesson.slug,
                goal.id
            );
        }
    }
}

#[test]
fn a_client_is_named_as_on_the_stage() {
    let course = course();
    let opening = course.lesson("04-rate-limiting").unwrap().opening.clone();
    let view = Session::open(&course, opening).unwrap().view(0);
    let title = Subject::Node("bad".into()).title(&view.cluster);
    assert_eq!(title, "Greedy user");
}

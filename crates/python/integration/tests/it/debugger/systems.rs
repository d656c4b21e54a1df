//! The debugger in every kind of system that runs Python.

use faultline_lesson::test_runner::Case;
use faultline_script::debugger::{Action, Step, Subject};

use super::Learner;
use crate::shipped::course;

#[test]
fn every_exercises_solution_can_be_stepped_through_in_the_order_of_time() {
    for lesson in &course().lessons {
        let Some(suite) = lesson.suites.last() else {
            continue;
        };
        let solution = suite.specimens(lesson).swap_remove(0).code;
        let case = Case::new(suite, &suite.scenarios[0], 1).unwrap();
        let mut learner = Learner::new(Subject::Run(case.request(suite, &solution), 0), 0);
        assert!(learner.view.failure.is_none(), "{}", lesson.slug);
        let mut last_moment = learner.act(Action::Number(1)).view.seek;
        for _ in 1..learner.view.count.min(5) {
            learner.act(Action::Call(Step::Next));
            let at =
                |moment: Option<faultline_script::debugger::Moment>| moment.map(|moment| moment.at);
            assert!(at(learner.view.seek) >= at(last_moment), "{}", lesson.slug);
            last_moment = learner.view.seek;
        }
        let mut lines = learner.call().lines.iter();
        assert!(
            lines.any(|ran| !ran.line.in_protocol && !ran.passes.is_empty()),
            "{}",
            lesson.slug
        );
    }
}

fn hash_rows(body: &str, key: &str) -> Vec<String> {
    let code = format!("def hash(key):\n{body}");
    let key = key.to_owned();
    let rows = Learner::new(Subject::Hash { code, key }, 0)
        .view
        .hash
        .into_iter();
    rows.map(|row| format!("{} {}", row.label, row.value.unwrap_or_default()))
        .collect()
}

#[test]
fn one_key_shows_the_hash_after_each_character() {
    let by_character = " h = 1\n for c in key:\n  h *= 2\n  h += ord(c)\n h ^= 1\n return h % 100";
    assert_eq!(
        hash_rows(by_character, "ab"),
        [
            "line 2 1",
            "\"a\" 99",
            "\"b\" 296",
            "line 6 297",
            "result 97"
        ]
    );
    let by_bit =
        " h = 0\n for b in key.encode():\n  h += b\n  for _ in range(2):\n   h *= 2\n return h";
    assert_eq!(hash_rows(by_bit, "é")[1..3], ["\"é\" 780", "\"é\" 3796"]);
    let by_index = " i = h = 0\n while i < len(key):\n  h += ord(key[i])\n  i += 1\n return h";
    assert_eq!(hash_rows(by_index, "ab")[1..3], ["pass 1 97", "pass 2 195"]);
    let on_one_line = " h = 1\n for c in key: h = 2 * h + ord(c)\n return h";
    assert_eq!(
        hash_rows(on_one_line, "ab")[1..3],
        ["\"a\" 99", "\"b\" 296"]
    );
    let wide = " h = 1 << 200\n for c in key:\n  h = ord(c) + h % 2\n return h";
    assert_eq!(hash_rows(wide, "a")[1], "\"a\" 97");
    assert!(hash_rows(" return sum(key.encode())", "ab").is_empty());
}

#[test]
fn one_key_does_not_mistake_a_temporary_for_the_hash() {
    let second_loop = " h = 0\n for x in codes:\n  h = h * 31 + x\n return h";
    for first_loop in [
        " codes = []\n for c in key:\n  n = ord(c)\n  codes.append(n)\n",
        " codes = []\n n = 0\n for c in key:\n  n = ord(c)\n  codes.append(n)\n",
        " codes = []\n for c in key:\n  n = 0\n  for _ in range(1):\n   n += ord(c)\n  codes.append(n)\n",
    ] {
        let rows = hash_rows(&format!("{first_loop}{second_loop}"), "ab");
        assert_eq!(rows[1..], ["\"a\" 97", "\"b\" 3105", "result 3105"]);
    }
    let after_an_index = " i = h = 0\n while i < len(key):\n  i += 1\n for c in key:\n  h += ord(c)\n \
                          result = h * i\n return result";
    assert_eq!(
        hash_rows(after_an_index, "ab")[1..3],
        ["\"a\" 97", "\"b\" 195"]
    );
    let no_accumulator =
        " codes = []\n for c in key:\n  n = ord(c)\n  codes.append(n)\n return sum(codes)";
    assert!(hash_rows(no_accumulator, "ab").is_empty());
}

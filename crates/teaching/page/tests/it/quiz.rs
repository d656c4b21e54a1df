//! The two tries at a closing question, and which questions are asked.

use faultline_lesson::question::Question;
use faultline_page::quiz::{Tries, Verdict, due, reordered, reordered_keeping_last};
use faultline_saved_work::results::Results;

use crate::support::COURSE;

/// A question whose third option is right.
fn question() -> Question {
    let options = ["2", "3", "4", "5"].map(str::to_owned).to_vec();
    Question {
        id: "r".into(),
        ask: "R?".into(),
        options,
        answer: 2,
        why: "Overlap.".into(),
    }
}

#[test]
fn a_wrong_answer_gets_one_more_try_and_only_the_first_is_saved() {
    let question = question();
    for (choices, verdict, marks, saved) in [
        (&[4][..], Verdict::Unanswered, "....", None),
        (&[2], Verdict::Right, "..+.", Some(true)),
        (&[2, 0], Verdict::Right, "..+.", Some(true)),
        (&[0], Verdict::TryAgain, "-...", Some(false)),
        // A double click does not use up the second try.
        (&[0, 0], Verdict::TryAgain, "-...", Some(false)),
        (&[0, 2], Verdict::Corrected, "-.+.", Some(false)),
        (&[0, 3], Verdict::Missed, "-.+-", Some(false)),
        (&[0, 3, 2], Verdict::Missed, "-.+-", Some(false)),
    ] {
        let mut tries = Tries::default();
        let mut results = Results::default();
        for option in choices {
            if let Some(is_right) = tries.choose(&question, *option) {
                results.note_answer("r", is_right);
            }
        }
        let sign = |option| match tries.mark(&question, option) {
            Some(true) => '+',
            Some(false) => '-',
            None => '.',
        };
        assert_eq!(tries.verdict(&question), verdict, "{choices:?}");
        assert_eq!((0..4).map(sign).collect::<String>(), marks, "{choices:?}");
        assert_eq!(results.answer("r"), saved, "{choices:?}");
    }
}

#[test]
fn questions_are_not_repeated_once_they_are_right_or_their_part_is_over() {
    let ids = ["a", "b"].map(str::to_owned);
    for (stored, earlier, asked) in [
        ("", 1, "ab"),
        ("question a missed", 0, "ab"),
        ("question a missed", 1, "b"),
        ("question a missed\nquestion b right", 1, ""),
        ("question a right\nquestion b right", 0, ""),
    ] {
        let results = Results::parse(stored).unwrap();
        assert_eq!(due(&ids, earlier, &results).concat(), asked, "{stored}");
    }
}

#[test]
fn a_review_reorders_every_question_and_keeps_its_answer() {
    for lesson in &COURSE.lessons {
        for question in &lesson.questions {
            for turn in 0..3 {
                let again = reordered(question, turn);
                assert_ne!(again.options, question.options, "{}", lesson.slug);
                assert!(
                    question
                        .options
                        .iter()
                        .all(|option| again.options.contains(option))
                );
                assert_eq!(
                    again.options[again.answer],
                    question.options[question.answer]
                );
                assert_eq!(again.id, question.id);
            }
        }
    }
}

#[test]
fn a_review_reorders_an_instructors_options_but_the_last_may_sum_them_up() {
    for (shown, expected) in [
        ("Lesen|Schreiben|Keins davon", "Schreiben|Lesen|Keins davon"),
        ("Push|Pull|Both|Neither", "Pull|Push|Both|Neither"),
        ("2|3|4|5", "5|4|3|2"),
        ("Ja|Nein", "Nein|Ja"),
    ] {
        let mut question = question();
        question.options = shown.split('|').map(str::to_owned).collect();
        question.answer = 0;
        let again = reordered_keeping_last(&question, 1);
        assert_eq!(again.options.join("|"), expected);
        assert_eq!(again.options[again.answer], question.options[0]);
    }
}

#[test]
fn a_review_keeps_a_scale_in_order_and_references_true() {
    for (shown, expected) in [
        ("2|3|4|5", "5|4|3|2"),
        ("Push|Pull|Both", "Pull|Push|Both"),
        ("Push|Pull|The former, twice", "Push|Pull|The former, twice"),
    ] {
        let mut question = question();
        question.options = shown.split('|').map(str::to_owned).collect();
        assert_eq!(reordered(&question, 1).options.join("|"), expected);
    }
}

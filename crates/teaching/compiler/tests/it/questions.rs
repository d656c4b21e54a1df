//! Closing questions: `questions.toml`, and those of the built-in course.

use faultline_compiler::compile;
use faultline_lesson::parser::Files;
use faultline_lesson::{Lesson, Step};

use crate::lessons::course;
use crate::option_order::biases;

const FILE: &str = "01-tiny/questions.toml";
const QUESTION: &str = "[[questions]]
id = 'five'
ask = 'How many?'
options = ['4', '2', '3']
answer = '4'
why = 'They overlap.'
";

fn with(text: &str) -> Files {
    let mut files = crate::tiny::files();
    files.insert(FILE.to_owned(), text.to_owned());
    files
}

#[test]
fn options_are_arranged_and_the_answer_follows() {
    let lesson = crate::tiny::course().lessons.remove(0);
    assert!(lesson.questions.is_empty());
    for (more, options, answer) in [("", "234", 2), ("shuffle = false", "423", 0)] {
        let course = compile(&with(&format!("{QUESTION}{more}"))).unwrap();
        let question = &course.lessons[0].questions[0];
        assert_eq!(
            (&*question.options.concat(), question.answer),
            (options, answer)
        );
    }
}

#[test]
fn mistakes_are_reported_where_they_are() {
    let edited = |old: &str, new: &str| QUESTION.replace(old, new);
    let many = (0..11).map(|number| edited("five", &format!("q{number}")));
    for (text, expected) in [
        (edited("five", "Five!"), "2:6: a question's id must be"),
        (edited("How many?", ""), "3:7: ask is empty"),
        (
            edited(", '3'", ""),
            "4:11: a question must have 3 or 4 options",
        ),
        (edited("'3'", "'2'"), "4:22: duplicate option \"2\""),
        (
            edited("3", &"é".repeat(91)),
            "4:22: an option has 91 characters",
        ),
        (
            edited("= '4'", "= '5'"),
            "5:10: the answer must be one of the options",
        ),
        (edited("why", "because"), "6:1: unknown field `because`"),
        (QUESTION.repeat(2), "8:6: duplicate question \"five\""),
        (
            many.collect(),
            "62:6: a lesson may have at most 10 questions",
        ),
    ] {
        let found = compile(&with(&text)).unwrap_err();
        assert_eq!(found.len(), 1, "{found:?}");
        assert!(
            found[0]
                .to_string()
                .starts_with(&format!("{FILE}:{expected}")),
            "{found:?}"
        );
    }
}

#[test]
fn every_lesson_ends_with_questions() {
    let course = course();
    let lacking: Vec<_> = (course.lessons.iter())
        .filter(|lesson| lesson.questions.len() < 3)
        .map(|lesson| &*lesson.slug)
        .collect();
    assert_eq!(lacking, [""; 0]);
}

#[test]
fn no_guessing_strategy_beats_chance_on_the_closing_questions() {
    let course = course();
    let steps = (course.lessons.iter())
        .flat_map(|lesson| lesson.questions.clone())
        .map(|question| Step {
            options: question.options,
            answer: question.answer,
            ..Step::default()
        });
    let all = Lesson {
        steps: steps.collect(),
        ..Lesson::default()
    };
    assert_eq!(biases(&[all]), [""; 0]);
}

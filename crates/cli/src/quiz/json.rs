//! A quiz as JSON, for scripts and for proofreading.

use std::io::Write;

use serde::Serialize;

use super::Quiz;
use super::pool::{Item, Pool};
use crate::failure::Failure;
use crate::output;

#[derive(Serialize)]
struct Document<'a> {
    seed: u64,
    problems: Vec<Problem<'a>>,
}

#[derive(Serialize)]
struct Problem<'a> {
    lesson: &'a str,
    kind: &'a str,
    title: &'a str,
    ask: &'a str,
    /// Empty if the answer is a number.
    options: Vec<Choice<'a>>,
    unit: Option<&'a str>,
    /// The number, or the right option's value.
    answer: &'a str,
    result: &'a str,
    working: &'a str,
    mistakes: Vec<Mistake<'a>>,
    link: &'a str,
}

#[derive(Serialize)]
struct Choice<'a> {
    value: &'a str,
    label: &'a str,
}

#[derive(Serialize)]
struct Mistake<'a> {
    value: &'a str,
    feedback: &'a str,
}

pub fn write(quiz: &Quiz, out: &mut dyn Write) -> Result<(), Failure> {
    let pools = quiz.pools.iter();
    let problems = pools.flat_map(|pool| pool.items.iter().map(move |item| problem(pool, item)));
    let document = Document {
        seed: quiz.seed,
        problems: problems.collect(),
    };
    output::json::line(&document, out)
}

fn problem<'a>(pool: &'a Pool, item: &'a Item) -> Problem<'a> {
    let choices = item.options.iter().filter(|_| item.unit.is_none());
    let choices = choices.map(|option| Choice {
        value: &option.value,
        label: &option.label,
    });
    let mistakes = item.options.iter().filter_map(|option| {
        Some(Mistake {
            value: &option.value,
            feedback: option.feedback.as_deref()?,
        })
    });
    Problem {
        lesson: &pool.lesson,
        kind: &pool.kind,
        title: &pool.title,
        ask: &item.ask,
        options: choices.collect(),
        unit: item.unit.as_deref(),
        answer: &item.correct_option().value,
        result: &item.result,
        working: &item.working,
        mistakes: mistakes.collect(),
        link: &item.link,
    }
}

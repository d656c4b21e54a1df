//! The sections after the essay: the recap, the terms, the questions and further reading.

use faultline_lesson::Lesson;

use super::{body, prose};
use crate::article::compose::without_turn;
use crate::article::parts::Prediction;
use crate::article::{Article, sentences};

pub fn html(article: &Article) -> String {
    let lesson = &article.lesson;
    let sections = [
        (
            "recap",
            "Recap",
            prose::blocks(&lesson.remember) + &terms(lesson),
        ),
        ("quiz", "Check yourself", quiz(article)),
        ("reading", "Further reading", prose::blocks(&lesson.reading)),
    ];
    let mut html = String::new();
    for (id, title, inner) in sections.iter().filter(|(.., inner)| !inner.is_empty()) {
        html += &format!("<section id={id}><h2>{title}</h2>\n{inner}</section>\n");
    }
    html
}

fn terms(lesson: &Lesson) -> String {
    let entry = |name: &String| {
        let term = lesson.terms.iter().find(|term| term.name == *name)?;
        let name = prose::words(&term.heading());
        let definition = prose::words(&term.definition);
        Some(format!("<dt>{name}</dt><dd>{definition}</dd>"))
    };
    let entries: String = lesson.teaches.iter().filter_map(entry).collect();
    if entries.is_empty() {
        return entries;
    }
    format!(
        "<details class=terms><summary>Terms in this article</summary><dl>{entries}</dl></details>"
    )
}

fn quiz(article: &Article) -> String {
    let mut html = String::new();
    for (question, number) in article.lesson.questions.iter().zip(1..) {
        let prediction = Prediction {
            ask: sentences::of(&format!("{number}. {}", question.ask)),
            options: question.options.clone(),
            answer: question.answer,
            why: sentences::of(&question.why),
        };
        html += &body::question(&format!("question-{number}"), &prediction);
    }
    for goal in &article.challenges {
        let title = without_turn(&goal.title);
        html += &format!(
            "<div class=challenge><div class=turn><p><small>Challenge</small> <span>{}</span></p>{}</div></div>\n",
            prose::words(&title),
            body::try_it(article, &goal.id, Some(goal), &title),
        );
    }
    html
}

//! A quiz as numbered papers to print, or as their keys.

use base64::prelude::{BASE64_STANDARD, Engine};
use faultline_session::exports::html::{document as page, unbroken};
use faultline_view::svg::escaped;

use super::Quiz;
use super::pool::{Item, Pool};
use crate::handout;

const CSS: &str = include_str!("paper.css");

pub fn papers(quiz: &Quiz) -> String {
    document("Quiz", quiz, paper)
}

pub fn keys(quiz: &Quiz) -> String {
    document("Key to the quiz", quiz, key)
}

fn document(title: &str, quiz: &Quiz, sheet: fn(&Quiz, usize) -> String) -> String {
    let variants = 0..quiz.pools[0].items.len();
    let body: String = variants.map(|variant| sheet(quiz, variant)).collect();
    page(title, &format!("{}{CSS}", handout::CSS), &body)
}

fn paper(quiz: &Quiz, variant: usize) -> String {
    format!(
        "<article class=\"handout paper\">\n<p class=name>Name</p>\n<h1>Paper {}</h1>\n\
         <p class=topics>{}</p>\n{}</article>\n",
        variant + 1,
        escaped(&quiz.topics()),
        sections(quiz, variant, question)
    )
}

fn key(quiz: &Quiz, variant: usize) -> String {
    format!(
        "<article class=\"handout key\">\n<h1>Key to paper {}</h1>\n\
         <p class=topics>Seed {}</p>\n{}</article>\n",
        variant + 1,
        quiz.seed,
        sections(quiz, variant, solution)
    )
}

fn sections(quiz: &Quiz, variant: usize, content: fn(&Item) -> String) -> String {
    let section = |(pool, number): (&Pool, usize)| {
        let (title, content) = (to_html(&pool.title), content(&pool.items[variant]));
        format!(
            "<section>\n<p class=tag>Paper {}</p>\n<h2>{number}. {title}</h2>\n{content}</section>\n",
            variant + 1
        )
    };
    quiz.pools.iter().zip(1..).map(section).collect()
}

fn question(item: &Item) -> String {
    let answer = if let Some(unit) = &item.unit {
        format!("<p class=blank>Answer <span></span> {}</p>", to_html(unit))
    } else {
        let boxes = item.options.iter();
        let boxes = boxes.map(|option| format!("<li>{}</li>", to_html(&option.label)));
        format!("<ul class=boxes>{}</ul>", boxes.collect::<String>())
    };
    format!(
        "<p>{}</p>\n<img alt=\"{}\" width={} src=\"data:image/png;base64,{}\">\n{answer}\n",
        to_html(&item.ask),
        escaped(&item.picture.alt_text),
        item.picture.width,
        BASE64_STANDARD.encode(&item.picture.png)
    )
}

fn solution(item: &Item) -> String {
    let mistakes = item.options.iter().filter_map(|option| {
        let (label, feedback) = (to_html(&option.label), to_html(option.feedback.as_ref()?));
        Some(format!("<li><i>{label}:</i> {feedback}</li>"))
    });
    format!(
        "<p><b>Answer: {}</b></p>\n<p>{}</p>\n<ul class=mistakes>{}</ul>\n\
         <p class=link><a href=\"{link}\">{link}</a></p>\n",
        to_html(&item.correct_option().label),
        to_html(&item.working),
        mistakes.collect::<String>(),
        link = escaped(&item.link)
    )
}

fn to_html(plain: &str) -> String {
    escaped(&unbroken(plain))
}

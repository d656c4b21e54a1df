//! An article's parts as HTML.

use faultline_lesson::goals::Goal;
use faultline_session::sharing::Address;
use faultline_view::svg::escaped;

use super::{ROOT, figure, prose};
use crate::article::parts::{Listing, Part, Prediction, Task};
use crate::article::{Article, listing};

/// A question's options are stacked vertically if they have more characters than this in total.
const MAX_ONE_ROW_CHARS: usize = 64;

/// The article's body. The byline follows the opening figure, so that the whole figure fits on the
/// first screen.
pub fn html(article: &Article, byline: &str) -> String {
    let lesson = &article.lesson;
    let part = |(index, part): (usize, &Part)| match part {
        Part::Section { id, title } => {
            format!(
                "<h2 id=\"step-{}\">{}</h2>\n",
                escaped(id),
                prose::words(title)
            )
        }
        Part::Prose(blocks) => prose::blocks(blocks),
        Part::Narration { text, is_marked } => {
            format!("<p>{}</p>\n", prose::narration(text, *is_marked))
        }
        Part::Prediction(prediction) => question(&format!("prediction-{index}"), prediction),
        Part::Task(content) => task(article, content),
        Part::Listing(listing) => program(listing),
        Part::RunFigure(run_figure) => figure::html(lesson, run_figure),
        Part::SweepChart(sweep) => sweep.html.clone(),
    };
    let mut pieces: Vec<_> = article.parts.iter().enumerate().map(part).collect();
    let opens_on_figure = matches!(article.parts.first(), Some(Part::RunFigure(_)));
    let byline = format!("<p class=meta>{byline}</p>\n");
    pieces.insert(usize::from(opens_on_figure), byline);
    pieces.concat()
}

/// A question. It uses radio buttons, so that the style sheet alone can reveal the answer.
pub fn question(name: &str, question: &Prediction) -> String {
    let choice = |class: &str, words: &str| {
        let words = prose::words(words);
        format!("<label class={class}><input type=radio name={name}>{words}</label>")
    };
    let mut choices = String::new();
    for (index, option) in question.options.iter().enumerate() {
        choices += &choice(
            if index == question.answer {
                "right"
            } else {
                "wrong"
            },
            option,
        );
    }
    let is_long = question.options.concat().chars().count() > MAX_ONE_ROW_CHARS;
    let right = &question.options[question.answer];
    format!(
        "<fieldset class=question><legend>{}</legend>\n<div class=\"choices{}\">{choices}</div>{}\n\
         <div aria-live=polite><p class=answer><b class=if-right>Correct.</b> \
         <b class=if-wrong>Not quite.</b> <b class=unless-right>Answer: {}{}</b> {}</p></div>\
         </fieldset>\n",
        prose::narration(&question.ask, false),
        if is_long { " long" } else { "" },
        choice("reveal", "Show the answer"),
        prose::words(right),
        if right.ends_with(['.', '?', '!']) {
            ""
        } else {
            "."
        },
        prose::inlines(&question.why),
    )
}

/// The link to a goal or an exercise in the step-by-step view. If the goal can be played within the
/// article, the link also has a `data-frame` address, which `static/article/goal.js` opens in a
/// frame instead.
pub fn try_it(article: &Article, step: &str, goal: Option<&Goal>, title: &str) -> String {
    let slug = &article.lesson.slug;
    let to = escaped(&Address::of_step(slug, step));
    let title = escaped(title);
    let frame = if goal.is_some_and(|goal| article.plays_in_place(goal)) {
        let address = escaped(&Address::of_goal_in_article(slug, step));
        format!(" data-frame=\"{ROOT}{address}\"")
    } else {
        String::new()
    };
    format!("<a class=try href=\"{ROOT}{to}\"{frame} aria-label=\"Try it: {title}\">Try it</a>")
}

fn task(article: &Article, task: &Task) -> String {
    let mut html = format!(
        "<div class=task><div class=turn><p><small>{}</small> <b>{}</b></p>{}</div>\n",
        task.kind(),
        prose::words(task.title.trim_end_matches('.')),
        try_it(article, &task.step, task.goal.as_ref(), &task.title),
    );
    let mut add = |start: &str, inner: String, end: &str| {
        if !inner.is_empty() {
            html.extend([start, &inner, end, "\n"]);
        }
    };
    add("<p>", prose::narration(&task.text, false), "</p>");
    add("<div class=card>", task.picture.clone(), "</div>");
    add(
        "<ul class=checklist>",
        prose::items(&task.checklist),
        "</ul>",
    );
    let details = prose::blocks(&task.details);
    add(
        "<details><summary>Hints and details</summary>",
        details,
        "</details>",
    );
    html + &outcome(task) + "</div>\n"
}

/// A goal's solution and outcome, folded away so that the reader can think first.
fn outcome(task: &Task) -> String {
    let solution = task.solution.as_deref().unwrap_or_default();
    let mut html = String::new();
    if !task.moves.is_empty() {
        html += &format!("<ol class=moves>{}</ol>", prose::items(&task.moves));
    }
    let words = prose::words(format!("{solution} {}", task.outcome).trim());
    if !words.is_empty() {
        html += &format!("<p>{words}</p>");
    }
    if html.is_empty() {
        return html;
    }
    let (class, label) = if task.moves.is_empty() && solution.is_empty() {
        ("outcome", "What it shows")
    } else {
        ("outcome solution", "One solution")
    };
    format!("<details class=\"{class}\"><summary>{label}</summary>{html}</details>\n")
}

fn program(program: &Listing) -> String {
    format!(
        "<details class=listing{}><summary>{}</summary><pre><code>{}</code></pre></details>\n",
        if program.is_open { " open" } else { "" },
        program.title,
        listing::html(&program.code, &program.marks),
    )
}

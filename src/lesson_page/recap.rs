//! The end of a lesson: what it has taught, its terms, further reading and the next lesson.

use faultline_course::Address;
use faultline_course::glossary::Term;
use yew::Html;

use crate::app::el::{El, el};
use crate::app::prose::blocks;
use crate::content::LessonRef;

pub fn content(lesson: LessonRef) -> Html {
    let (to, words) = match lesson.following() {
        Some(LessonRef(next)) => (Address::lesson(&next.slug), format!("Next: {}", next.title)),
        None => (Address::Course, "All lessons".to_owned()),
    };
    let next = el("a")
        .class("black")
        .id("next-lesson")
        .set("href", to.to_string())
        .text(words);
    let playground = el("a")
        .set(
            "href",
            Address::lesson(&lesson.0.opening.system).to_string(),
        )
        .text("Experiment in the playground");
    el("div")
        .class("prose recap")
        .child(blocks(&lesson.0.remember))
        .child_some(terms(lesson))
        .child(el("h3").text("Further reading"))
        .child(blocks(&lesson.0.reading))
        .child(el("div").class("onward").child(next).child(playground))
        .into()
}

/// The terms that a lesson teaches, with their definitions.
pub fn terms(LessonRef(lesson): LessonRef) -> Option<El> {
    let defined = |name: &String| lesson.terms.iter().find(|term| term.name == *name);
    let entry = |term: &'static Term| {
        [
            el("dt").text(term.heading()),
            el("dd").text(term.definition.as_str()),
        ]
    };
    let entries: Vec<El> = lesson
        .teaches
        .iter()
        .filter_map(defined)
        .flat_map(entry)
        .collect();
    (!entries.is_empty()).then(|| {
        el("section")
            .child(el("h3").text("Terms"))
            .child(el("dl").class("terms").children(entries))
    })
}

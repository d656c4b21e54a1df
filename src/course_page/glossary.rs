//! The glossary's page.

use std::sync::OnceLock;

use faultline_lesson::glossary::Term;
use faultline_session::sharing::Address;
use yew::prelude::*;

use super::loaded::use_loaded;
use crate::app::dom;
use crate::app::el::{El, el};
use crate::content::LessonEntry;

static TERMS: OnceLock<Vec<Term>> = OnceLock::new();

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The term to show; empty for the top of the page.
    pub id: String,
}

#[component]
pub fn Glossary(props: &Props) -> Html {
    let terms = use_loaded("glossary.bin", &TERMS, true);
    use_effect_with((props.id.clone(), terms.is_ok()), |(id, _)| {
        let element = format!("term-{id}");
        if let Some(entry) = dom::document().get_element_by_id(&element) {
            dom::focus(&element);
            entry.scroll_into_view();
        }
    });
    let content = terms.map_or_else(Html::from, |terms| {
        let entries = el("dl")
            .class("glossary")
            .children(terms.iter().map(|term| {
                entry(term)
                    .id(format!("term-{}", term.id()))
                    .set("tabindex", "-1")
                    .class_if("entry", term.id() == props.id, "chosen")
            }));
        html! { <>{ letters(terms) }{ entries }</> }
    });
    html! { <>{ el("h1").class("page-title").text("Glossary") }{ content }</> }
}

/// A link to the first term of each letter.
fn letters(terms: &[Term]) -> El {
    let initial = |term: &Term| term.name.chars().take(1).collect::<String>().to_uppercase();
    let mut firsts: Vec<&Term> = terms.iter().collect();
    firsts.dedup_by_key(|term| initial(term));
    let link = |term: &Term| {
        el("a")
            .class("plain")
            .set("href", Address::Glossary(term.id()).to_string())
            .text(initial(term))
    };
    el("nav")
        .class("letters")
        .set("aria-label", "Terms by letter")
        .children(firsts.into_iter().map(link))
}

/// A term with its definition, synonyms and lessons, for a definition list.
pub fn entry(term: &'static Term) -> El {
    let link = |LessonEntry(lesson)| {
        el("a")
            .set("href", Address::lesson(&lesson.slug).to_string())
            .text(lesson.title.as_str())
    };
    let lessons = term
        .lessons
        .iter()
        .filter_map(|slug| LessonEntry::find(slug));
    let lessons = (!term.lessons.is_empty()).then(|| {
        el("dd")
            .class("taught")
            .child(el("span").text("Lessons:"))
            .children(lessons.map(link))
    });
    let synonyms = (!term.synonyms.is_empty()).then(|| {
        el("dd")
            .class("muted")
            .text(format!("Also: {}", term.synonyms.join(", ")))
    });
    el("div")
        .child(el("dt").text(term.heading()))
        .child(el("dd").text(term.definition.as_str()))
        .child_some(synonyms)
        .child_some(lessons)
}

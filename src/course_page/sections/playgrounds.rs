//! The gallery of playgrounds.

use std::sync::OnceLock;

use faultline_page::site::gallery::{self, Exhibit, System};
use faultline_session::sharing::Address;
use faultline_view::theme::Theme;
use yew::prelude::*;

use super::card::{card, drawing, page, shelf};
use crate::app::el::{El, el};
use crate::content::course;
use crate::course_page::loaded::use_loaded;
use crate::course_page::thumbnail::{self, thumbnail};
use crate::lesson_page::studio;

static SYSTEMS: OnceLock<Vec<System>> = OnceLock::new();

const LEDE: &str =
    "Run a system without a lesson: change its settings, break it and share the run.";

#[derive(PartialEq, Properties)]
pub struct Props {
    pub theme: &'static Theme,
}

#[component]
pub fn Playgrounds(props: &Props) -> Html {
    // If the thumbnails fail to load, the cards are shown without them.
    let _ = use_loaded("thumbnails.bin", &thumbnail::ALL, true);
    let systems = use_loaded("systems.bin", &SYSTEMS, true);
    let page = page("playgrounds", LEDE);
    let shelves = match systems {
        Ok(systems) => gallery::arrange(course(), systems),
        Err(placeholder) => return page.child(placeholder).into(),
    };
    let exhibit = |exhibit: &Exhibit<'static>| {
        let link = el("a")
            .set("href", Address::lesson(exhibit.system).to_string())
            .text(exhibit.title);
        let picture = exhibit.lesson.map(|slug| thumbnail(slug, props.theme));
        card(picture, el("h3").child(link), exhibit.line)
    };
    let shelves = shelves.iter().map(|group| {
        let is_key = group.title == gallery::KEY_TOPICS;
        let cards = el("ul")
            .class_if("link-cards", !is_key, "compact")
            .children(group.exhibits.iter().map(exhibit))
            .child_some(is_key.then(own_design));
        shelf(group.title, cards)
    });
    page.children(shelves).into()
}

fn own_design() -> El {
    let link = el("a").set("href", studio::ADDRESS).text("Your own design");
    let line = "Combine balancers, limiters, shards and breakers in the studio.";
    card(Some(drawing("studio")), el("h3").child(link), line)
}

//! The home page's tour: a tile for each idea, and the chosen one live on the stage.

use faultline_page::tour::{demo_of, first_demo, lessons};
use faultline_session::sharing::Address;
use faultline_view::theme::Theme;
use yew::prelude::*;

use super::live_demo::LiveDemo;
use super::thumbnail::thumbnail;
use crate::app::el::{El, el};
use crate::app::outline;
use crate::content::course;

/// If the tour has a demonstration of `HASH_SYSTEM`, it also gets a tile for the hash playground.
/// That tile shows the thumbnail of `HASH_LESSON`, if the course has that lesson.
const HASH_SYSTEM: &str = "sharding";
const HASH_LESSON: &str = "13-hash";

#[derive(PartialEq, Properties)]
pub struct Props {
    pub theme: &'static Theme,
    /// Whether the thumbnails have loaded, so that the tiles are drawn again.
    pub has_pictures: bool,
}

/// Whether the course has a tour.
pub fn exists() -> bool {
    !lessons(course(), outline::of_course()).is_empty()
}

/// The stage and the tiles, as items of the grid around them.
#[component]
pub fn Tour(props: &Props) -> Html {
    let theme = props.theme;
    let chosen = use_state(|| first_demo(course(), outline::of_course()));
    let slugs = lessons(course(), outline::of_course());
    let idea = |slug: &&str| {
        let lesson = course().lesson(slug)?;
        let Some(demo) = demo_of(course(), slug) else {
            let link = el("a").set("href", Address::lesson(slug).to_string());
            return Some(tile(link, slug, &lesson.title, theme));
        };
        let choose = chosen.setter();
        let button = el("button")
            .set("type", "button")
            .id(format!("idea-{}", demo.system))
            .state("aria-pressed", *chosen == Some(demo))
            .on_click(Callback::from(move |_| choose.set(Some(demo))));
        Some(tile(button, slug, demo.title, theme))
    };
    let mut demos = slugs.iter().filter_map(|slug| demo_of(course(), slug));
    let hashes = demos.find(|demo| demo.system == HASH_SYSTEM).map(|ring| {
        let link = el("a")
            .id("begin-hash")
            .set("href", faultline_hashes::ADDRESS);
        let picture = course().lesson(HASH_LESSON).map(|_| HASH_LESSON);
        tile(
            link,
            picture.unwrap_or(ring.lesson),
            "Write your own hash",
            theme,
        )
    });
    let tiles = el("ul")
        .class("ideas")
        .set("aria-label", "Key ideas")
        .children(slugs.iter().filter_map(idea))
        .child_some(hashes);
    let stage = chosen.map(|demo| html! { <LiveDemo key={demo.lesson} {demo} {theme} /> });
    html! { <>{ tiles }{ for stage }</> }
}

fn tile(control: El, slug: &str, title: &'static str, theme: &'static Theme) -> El {
    let control = control
        .class("idea")
        .child(thumbnail(slug, theme))
        .child(el("span").text(title));
    el("li").child(control)
}

//! A practice problem on the ordinary stage, at `#/practice?…`. This part loads on demand, and its
//! logic is in [`faultline_page::practice`].

mod page;
mod screen;

use std::sync::OnceLock;

use faultline_lesson::practice::Topic;
use faultline_page::practice::choosing;
use futures_util::future::join;
use yew::prelude::*;

use crate::app::el::{El, el};
use crate::app::part::{Lazy, Part};
use crate::app::{Site, dom};
use crate::content::{LoadFailed, load_style};
use crate::lazy::lazy;

/// The file with every lesson's kinds of problem.
pub const FILE: &str = "practice.bin";

/// The contents of [`FILE`], once it has loaded.
pub static TOPICS: OnceLock<Vec<Topic>> = OnceLock::new();

/// The entry point.
struct Problems(fn(Site, String) -> Html);

lazy! { practice:
    fn load() -> Result<&'static Problems, LoadFailed> {
        Ok(&Problems(|site, fragment| html! { <page::Page {site} {fragment} /> }))
    }
}

impl Lazy for Problems {
    async fn load() -> Result<&'static Self, LoadFailed> {
        let (problems, style) = join(load(), load_style("practice/style.css")).await;
        style.and(problems)
    }
}

/// The page of the problem or topic in the address; none if that asks for the list of topics.
pub fn problem(site: &Site) -> Option<Html> {
    let (site, fragment) = (site.clone(), dom::fragment());
    let has_query = fragment.contains("problem=") || fragment.contains("topic=");
    let content =
        Callback::from(move |part: &'static Problems| part.0(site.clone(), fragment.clone()));
    has_query.then(|| html! { <Part<Problems> {content} /> })
}

/// A dot for each kind of problem, and how many are solved.
pub fn standing(solved: &[bool]) -> El {
    let dot = |is_solved: &bool| el("i").flag("data-solved", *is_solved);
    let dots = el("span")
        .set("aria-hidden", "true")
        .children(solved.iter().map(dot));
    el("p")
        .class("kinds-solved")
        .child(dots)
        .child(el("span").text(choosing::standing(solved)))
}

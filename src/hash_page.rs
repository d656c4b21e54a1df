//! The hash playground, a part of the program that loads on demand. Its logic is in
//! `faultline-hashes`.

mod columns;
mod controls;
mod own_keys;
mod pictures;
mod program;
mod results;
mod resume;
mod runner;
mod screen;
mod share;
mod story;
mod top;

use std::pin::Pin;
use std::rc::Rc;

use faultline_experiments::story_results::HashStep;
use faultline_hashes::{ADDRESS, Playground};
use faultline_session::sharing::Address;
use futures_util::future::join;
use yew::prelude::*;

use crate::app::Site;
use crate::app::el::{El, el};
use crate::app::part::{Lazy, Part};
use crate::content::{LessonEntry, LoadFailed, load_style};
use crate::lazy::lazy;

pub const TITLE: &str = "Hash playground";
/// The system whose lessons lead here.
pub const SYSTEM: &str = "sharding";

/// The playground's entry points.
pub struct Hashes {
    screen: fn(Site, Option<Staged>) -> Html,
    /// Computes all the results at an address in the background.
    pub finish: fn(String) -> Finishing,
}

type Finishing = Pin<Box<dyn Future<Output = Option<(HashStep, Rc<Playground>)>>>>;

/// A story's step, which shows only the playground's results.
#[derive(Clone)]
pub struct Staged {
    pub address: AttrValue,
    /// Those results, if they were computed in advance.
    pub finished: Option<Rc<Playground>>,
}

impl PartialEq for Staged {
    fn eq(&self, other: &Self) -> bool {
        self.address == other.address
    }
}

lazy! { hashes:
    fn load() -> Result<&'static Hashes, LoadFailed> {
        Ok(&Hashes {
            screen: |site, staged| html! { <screen::Screen {site} {staged} /> },
            finish: |address| Box::pin(story::finish(address)),
        })
    }
}

impl Lazy for Hashes {
    async fn load() -> Result<&'static Self, LoadFailed> {
        let (hashes, style) = join(load(), load_style("hash/style.css")).await;
        style.and(hashes)
    }
}

/// Whether an address leads here. `#/hash` does so only if the course has no lesson or system
/// called `hash`.
pub fn serves(address: &Address) -> bool {
    matches!(address, Address::Lesson { slug, .. } if *slug == ADDRESS[2..])
        && LessonEntry::at(address).is_none()
}

/// The link to the playground from a lesson's header.
pub fn header_link() -> El {
    el("a")
        .class("plain")
        .id("hash-playground")
        .set("href", ADDRESS)
        .child(el("span").class("wide-only").text(TITLE))
        .child(el("span").class("narrow-only").text("Hashes"))
}

/// The page, which opens afresh for each visit.
pub fn page(site: &Site, visit: u32) -> Html {
    let site = site.clone();
    let content =
        Callback::from(move |hashes: &'static Hashes| (hashes.screen)(site.clone(), None));
    html! { <Part<Hashes> key={visit} {content} /> }
}

/// The results at one of the playground's addresses, with or without their verdict.
pub fn in_story(site: &Site, staged: Staged, has_verdict: bool) -> Html {
    let site = site.clone();
    let content =
        move |hashes: &'static Hashes| (hashes.screen)(site.clone(), Some(staged.clone()));
    let content = Callback::from(content);
    el("div")
        .class_if("hashes staged", !has_verdict, "unsaid")
        .child(html! { <Part<Hashes> {content} /> })
        .into()
}

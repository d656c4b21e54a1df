//! The site menu's pages Practice, Playgrounds, Tools and Teach. The home page does not load them.

mod card;
mod playgrounds;
mod practice;
mod teach;
mod tools;

use faultline_session::sharing::Address;
use faultline_session::sharing::menu::{self, Entry};
use futures_util::future::join;
use yew::prelude::*;

use crate::app::Site;
use crate::app::el::el;
use crate::app::part::{Lazy, Part};
use crate::content::{LessonEntry, LoadFailed, load_style};
use crate::lazy::lazy;
use playgrounds::Playgrounds;
use practice::Topics;
use teach::Teach;

#[derive(Clone, Copy, PartialEq)]
pub enum Section {
    Practice,
    Playgrounds,
    Tools,
    Teach,
}

impl Section {
    /// The page at an address, unless the course has a lesson or a system of the same name.
    pub fn at(address: &Address) -> Option<Self> {
        let Address::Lesson { slug, .. } = address else {
            return None;
        };
        [Self::Practice, Self::Playgrounds, Self::Tools, Self::Teach]
            .into_iter()
            .find(|section| section.entry().address.strip_prefix("#/") == Some(slug))
            .filter(|_| LessonEntry::at(address).is_none())
    }

    pub fn entry(self) -> Entry {
        match self {
            Self::Practice => menu::PRACTICE,
            Self::Playgrounds => menu::PLAYGROUNDS,
            Self::Tools => menu::TOOLS,
            Self::Teach => menu::TEACH,
        }
    }

    pub(super) fn view(self, site: &Site) -> Html {
        let site = site.clone();
        let content = Callback::from(move |pages: &'static Pages| pages.0(self, site.clone()));
        let title = el("h1").class("page-title").text(self.entry().label);
        html! { <>{ title }<Part<Pages> {content} /></> }
    }
}

/// Draws what follows a page's title.
struct Pages(fn(Section, Site) -> Html);

lazy! { sections:
    fn load() -> Result<&'static Pages, LoadFailed> {
        Ok(&Pages(|section, site| match section {
            Section::Practice => html! { <Topics {site} /> },
            Section::Playgrounds => html! { <Playgrounds theme={site.theme} /> },
            Section::Tools => tools::view().into(),
            Section::Teach => html! { <Teach {site} /> },
        }))
    }
}

impl Lazy for Pages {
    async fn load() -> Result<&'static Self, LoadFailed> {
        let (pages, style) = join(load(), load_style("sections/style.css")).await;
        style.and(pages)
    }
}

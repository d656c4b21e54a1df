//! The home page, the site menu's other pages, the glossary and the frames of the history checker
//! and the node tester. Their code is a separate download, which a lesson does not need.

mod catalogue;
mod glossary;
mod home;
mod live_demo;
pub(crate) mod loaded;
mod node_test;
mod paths;
mod results;
pub(crate) mod review;
mod search_link;
mod sections;
pub(crate) mod thumbnail;
mod tile;
mod tour;
mod welcome;

use std::pin::Pin;

use faultline_session::sharing::{Address, menu};
use yew::prelude::*;

use crate::app::dialog::Dialog;
use crate::app::el::{El, button_of, el};
use crate::app::header::{header, offline_button};
use crate::app::part::Part;
use crate::app::{Site, outline};
use crate::content::{self, LessonEntry, LoadFailed};
use crate::lazy::lazy;
use crate::lesson_page::node_test::SLUG;
use crate::lesson_page::tools::Tools;
use crate::lesson_page::{self, studio};
use glossary::Glossary;
use home::Home;
pub use sections::Section;

/// Makes the page of an address.
pub type Page = fn(&Site, &Address) -> Html;

type Loading = Pin<Box<dyn Future<Output = Result<Page, LoadFailed>>>>;

lazy! { course_page:
    fn loader() -> Result<fn() -> Loading, LoadFailed> {
        // Wait for the outline too, so that the lessons do not shift when it arrives.
        Ok(|| Box::pin(async { outline::load().await.map(|_| page as Page) }))
    }
}

/// Loads the part and the course's outline, unless that has been done.
///
/// # Errors
/// They did not load.
pub async fn load() -> Result<Page, LoadFailed> {
    loader().await?().await
}

/// Whether an address leads to one of these pages. `#/test` leads to the node tester only if the
/// course has no lesson or system called `test`.
pub fn serves(address: &Address) -> bool {
    match address {
        Address::Lesson { slug, .. } if slug == SLUG => LessonEntry::at(address).is_none(),
        Address::Lesson { .. } => Section::at(address).is_some(),
        Address::Speaker => false,
        Address::Course | Address::Glossary(_) | Address::History => true,
    }
}

fn page(site: &Site, address: &Address) -> Html {
    if Section::at(address) == Some(Section::Practice)
        && let Some(problem) = lesson_page::practice::problem(site)
    {
        return problem;
    }
    let main = el("main").id("main").class("course").set("tabindex", "-1");
    let (entry, main) = match (Section::at(address), address) {
        (Some(section), _) => (section.entry(), main.child(section.view(site))),
        (None, Address::Glossary(id)) => (
            menu::LEARN,
            main.child(html! { <Glossary id={id.clone()} /> }),
        ),
        (None, Address::History) => (menu::TOOLS, history_checker(main)),
        (None, Address::Lesson { .. }) => match node_test::workspace(site) {
            Some(workspace) => return workspace,
            None => (menu::TOOLS, node_test::tester(site, main)),
        },
        (None, _) => {
            search_link::follow();
            (
                menu::LEARN,
                main.child(html! { <Home site={site.clone()} /> }),
            )
        }
    };
    html! { <>{ header(site, Some(entry)) }{ main }<Footer site={site.clone()} /></> }
}

#[derive(PartialEq, Properties)]
struct Props {
    site: Site,
}

/// A section of the home page, with its heading.
fn section(title: &'static str, about: &'static str) -> El {
    let heading = el("div")
        .child(el("h2").text(title))
        .child(el("p").text(about));
    el("section").child(heading)
}

fn studio_link(id: &'static str) -> El {
    let about = "Draw a system of your own, load it, and see what happens to the data.";
    let link = el("a")
        .class("btn")
        .id(id)
        .set("href", studio::ADDRESS)
        .text("Open the studio");
    let hint = el("p").text(
        "Combine services, caches, queues and shards without code, or start from an example.",
    );
    section("Studio", about)
        .class("track")
        .child(el("div").class("row").child(link).child(hint))
}

fn history_link() -> El {
    let about = "Recorded by Jepsen, Maelstrom or your own test harness.";
    let link = el("a")
        .class("btn")
        .id("check-history")
        .set("href", Address::History.to_string())
        .text("Check a history");
    let hint = el("p").text("Or drop the file anywhere on this page.");
    let row = el("div").class("row").child(link).child(hint);
    section("Real histories", about).class("track").child(row)
}

/// The checker is a custom element, which `static/history/page.js` defines.
fn history_checker(main: El) -> El {
    let waiting = "Loading the history checker\u{2026} If this takes long, check your connection \
                   and reload the page.";
    let script = el("script")
        .set("type", "module")
        .set("src", content::address("history/page.js"));
    main.child(el("history-checker").text(waiting))
        .child(script)
}

fn notices_link() -> El {
    el("a")
        .id("notices")
        .set("href", content::address("notices.txt"))
        .text("Licences")
}

/// The footer: a privacy statement, the glossary's link and the button for backups.
#[component]
fn Footer(props: &Props) -> Html {
    let open = use_state(|| false);
    let show = open.clone();
    let hide = open.clone();
    let dialog = open.then(|| {
        let site = props.site.clone();
        let content = Callback::from(move |tools: &'static Tools| (tools.progress)(&site, true));
        let content = html! { <Part<Tools> {content} /> };
        let on_close = Callback::from(move |()| hide.set(false));
        html! { <Dialog id="progress-dialog" title="Your progress" {content} {on_close} /> }
    });
    el("footer")
        .class("foot")
        .child(el("p").text(
            "Everything runs on this device. Nothing is sent anywhere unless you join a live room.",
        ))
        .child(lesson_page::menu::glossary().id("glossary-link"))
        .child(notices_link())
        .child(offline_button("use-offline").class("plain"))
        .child(
            button_of("plain", "Your progress and backup")
                .id("your-progress")
                .on_click(Callback::from(move |_| show.set(true))),
        )
        .child_some(dialog)
        .into()
}

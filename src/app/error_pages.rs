//! Pages that explain what cannot be opened, and where to go instead. Their code loads on demand.

use faultline_session::sharing::{Address, AddressError};
use yew::prelude::*;

use super::Site;
use super::el::{El, el};
use super::header::header;
use crate::content::{LessonEntry, LoadFailed, OpenError, course};
use crate::lazy::lazy;

/// The entry points of the lazily loaded error pages.
pub struct Pages {
    /// For an address that leads nowhere.
    pub not_found: fn(&Site, &AddressError) -> Html,
    /// For the address of a lesson that does not exist.
    pub no_lesson: fn(&Site, &str) -> Html,
    /// For a link whose run cannot be opened; offers to open the lesson from the start.
    pub broken_link: fn(&Site, LessonEntry, &OpenError) -> Html,
}

static PAGES: Pages = Pages {
    not_found: |site, why| not_found(site, "Page not found", why.to_string()),
    no_lesson: |site, slug| {
        let why = format!("There is no lesson called \"{slug}\".");
        not_found(site, "Lesson not found", why)
    },
    broken_link,
};

lazy! { error_pages:
    /// Loads the part, unless that has been done.
    ///
    /// # Errors
    /// It did not load.
    pub fn load() -> Result<&'static Pages, LoadFailed> {
        Ok(&PAGES)
    }
}

/// The page for an address that leads nowhere. It lists all the lessons.
fn not_found(site: &Site, title: &'static str, why: String) -> Html {
    let lesson = |lesson: &'static faultline_lesson::Lesson| {
        let address = Address::lesson(&lesson.slug).to_string();
        let label = format!("{} {}", lesson.number, lesson.title);
        el("li").child(el("a").set("href", address).text(label))
    };
    let body = el("div")
        .class("text")
        .child(el("p").text("These lessons are available:"))
        .child(el("ul").children(course().lessons.iter().map(lesson)));
    let main_link = ("#/".to_owned(), "Go to the course".to_owned());
    page(site, title, why, body, main_link)
}

/// The page for a link whose run cannot be opened. It offers to open the lesson from the start.
fn broken_link(site: &Site, lesson: LessonEntry, why: &OpenError) -> Html {
    let (title, why) = match why {
        OpenError::Run(why) => ("This run cannot be opened", why.to_string()),
        OpenError::Copy(why) => ("This copy or story cannot be opened", why.clone()),
        OpenError::LoadFailed => ("This run cannot be opened", "it did not load".to_owned()),
    };
    if !lesson.is_in_course() {
        return not_found(site, title, why);
    }
    let body = el("p").text(
        "The lesson itself is fine. Ask for the link again, or start the lesson from the \
         beginning.",
    );
    let lesson_address = Address::lesson(&lesson.0.slug).to_string();
    let label = format!("Start \u{201c}{}\u{201d}", lesson.0.title);
    page(site, title, why, body, (lesson_address, label))
}

fn page(
    site: &Site,
    title: &'static str,
    why: String,
    body: El,
    (address, label): (String, String),
) -> Html {
    let links = el("div").class("row").children([
        el("a")
            .class("black")
            .id("afresh")
            .set("href", address)
            .text(label),
        el("a").class("btn").set("href", "#/").text("All lessons"),
    ]);
    let main = el("main")
        .id("main")
        .class("sorry")
        .set("tabindex", "-1")
        .children([
            el("h1").text(title),
            el("p").class("reason").id("why").text(why),
            body,
            links,
        ]);
    html! { <>{ header(site, None) }{ main }</> }
}

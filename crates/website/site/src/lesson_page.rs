//! A separate HTML page for each lesson, for link previews. A chat ignores the URL fragment, so
//! `#/SLUG` alone would get the home page's preview.
//!
//! Each page is the home page under another title, and the fragment still decides what opens. It
//! lies beside the home page, so every relative address works for both, and
//! `static/page/address.js` can change from one to the other without loading anything.

use crate::title::{self, escaped};
use crate::{Files, between, link_preview};

/// The site assembler's list of each lesson's slug, title and description.
const PAGE_LIST: &str = "course/pages.json";
/// The text before the list of lesson slugs in every such page, and in `index.html`.
const SLUGS_PREFIX: &str = "name=\"lessons\" content=\"";
const STILL_SUFFIX: &str = ".still.json";

pub struct LessonPage {
    pub slug: String,
    pub title: String,
    description: String,
}

/// Lists the lessons' slugs in the home page, and returns their pages. An older home page has no
/// place for the list, and gets none.
pub fn announce(home: &mut String, files: &Files) -> Vec<LessonPage> {
    let (Some(place), Some(list)) = (between(home, SLUGS_PREFIX, "\""), files.get(PAGE_LIST))
    else {
        return Vec::new();
    };
    let list: Vec<[String; 3]> = serde_json::from_slice(list).unwrap_or_default();
    let slugs: Vec<_> = list.iter().map(|[slug, ..]| escaped(slug)).collect();
    home.replace_range(place, &slugs.join(" "));
    let page = |[slug, title, description]: [String; 3]| LessonPage {
        slug,
        title,
        description,
    };
    list.into_iter().map(page).collect()
}

/// Removes the list of slugs from a home page that may get another course.
pub fn forget(home: &mut String) {
    if let Some(place) = between(home, SLUGS_PREFIX, "\"") {
        home.drain(place);
    }
}

/// Whether a file of a site is such a page.
pub fn is_page(name: &str) -> bool {
    name != crate::INDEX && name.ends_with(".html") && !name.contains('/')
}

/// Whether a file only stands in for a lesson: its page or card for link previews, or a still that
/// is shown until the WebAssembly has downloaded.
pub fn is_stand_in(name: &str) -> bool {
    is_page(name) || link_preview::made_card(name).is_some() || name.ends_with(STILL_SUFFIX)
}

impl LessonPage {
    pub fn name(&self) -> String {
        format!("{}.html", self.slug)
    }

    /// The file of the same lesson's article.
    pub fn article(&self) -> String {
        format!("read/{}/{}", self.slug, crate::INDEX)
    }

    /// Its name and content, given the home page.
    pub fn file(&self, home: &str) -> (String, Vec<u8>) {
        let [slug, title, description] =
            [&self.slug, &self.title, &self.description].map(|text| escaped(text));
        let site = between(home, "<title>", "</title>").map_or("", |place| &home[place]);
        let mut html = home.to_owned();
        title::replace(&mut html, title::TITLES, &title);
        title::replace(&mut html, title::DESCRIPTIONS, &description);
        let html = html
            .replacen("</title>", &format!(" \u{b7} {site}</title>"), 1)
            .replacen("href=\"read/\"", &format!("href=\"read/{slug}/\""), 1);
        (self.name(), html.into_bytes())
    }
}

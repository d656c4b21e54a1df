//! The preview that a chat app shows for a link to a page: its Open Graph tags, and a lesson's
//! card, which is a picture of its first step.
//!
//! A chat app may fetch a picture again long after the link was shared, so the cards lie outside
//! the version's folder, whose name changes with each version of the site.

use crate::lesson_page::LessonPage;
use crate::title::{DESCRIPTIONS, TITLES, escaped};
use crate::{SiteAddress, between};

/// The prefix and suffix of a card's name: as the assembler makes it, and as it is published.
const ASSEMBLED_AFFIXES: (&str, &str) = ("course/", ".card.png");
const PUBLISHED_AFFIXES: (&str, &str) = ("cards/", ".png");
/// How the tags that are added here begin and end.
const FIRST_TAG: &str = "<meta property=\"og:type\"";
const LAST_TAG: &str = "<meta name=\"twitter:card\" content=\"summary_large_image\">\n";

/// Where a file of the assembler's is published, if it is a card.
pub fn published_card(name: &str) -> Option<String> {
    renamed(name, ASSEMBLED_AFFIXES, PUBLISHED_AFFIXES)
}

/// The assembler's name for a published file, if it is a card.
pub fn made_card(name: &str) -> Option<String> {
    renamed(name, PUBLISHED_AFFIXES, ASSEMBLED_AFFIXES)
}

fn renamed(name: &str, from: (&str, &str), to: (&str, &str)) -> Option<String> {
    let slug = name.strip_prefix(from.0)?.strip_suffix(from.1)?;
    Some([to.0, slug, to.1].concat())
}

/// The inputs for the previews of a site's pages.
pub struct LinkPreviews<'a> {
    pub home: &'a str,
    pub lessons: &'a [LessonPage],
    pub address: Option<&'a SiteAddress>,
}

impl LinkPreviews<'_> {
    /// A page with the tags that it lacks. One that belongs to no lesson has the first lesson's card.
    pub fn add(&self, file: &str, html: &str) -> String {
        let page_lesson = self
            .lessons
            .iter()
            .find(|lesson| file == lesson.name() || file == lesson.article());
        let is_article = page_lesson.is_some_and(|lesson| file == lesson.article());
        let site = text_in(self.home, TITLES[0]);
        let mut tags = vec![
            (
                "type",
                if is_article { "article" } else { "website" }.to_owned(),
            ),
            ("site_name", site.clone()),
            (
                "title",
                page_lesson.map_or(site, |lesson| escaped(&lesson.title)),
            ),
            ("description", text_in(html, DESCRIPTIONS[0])),
        ];
        tags.extend(self.address.map(|address| ("url", address.of(file))));
        if let Some(lesson) = page_lesson.or(self.lessons.first()) {
            let card = [PUBLISHED_AFFIXES.0, &lesson.slug, PUBLISHED_AFFIXES.1].concat();
            let image = match self.address {
                Some(address) => address.of(&card),
                None => "../".repeat(file.matches('/').count()) + &escaped(&card),
            };
            let alt = format!(
                "The first step of the lesson \u{201c}{}\u{201d}",
                lesson.title
            );
            tags.extend([
                ("image", image),
                ("image:width", "1200".to_owned()),
                ("image:height", "630".to_owned()),
                ("image:alt", escaped(&alt)),
            ]);
        }
        let mut head = String::new();
        for (property, content) in tags {
            let start = format!("<meta property=\"og:{property}\"");
            if !html.contains(&start) {
                head += &format!("{start} content=\"{content}\">\n");
            }
        }
        html.replacen("</head>", &format!("{head}{LAST_TAG}</head>"), 1)
    }
}

/// Takes those tags out of a page that may be published elsewhere.
pub fn remove(html: &mut String) {
    if let Some(place) = between(html, FIRST_TAG, LAST_TAG) {
        html.drain(place.start - FIRST_TAG.len()..place.end + LAST_TAG.len());
    }
}

/// The text between two delimiters, which is already escaped.
fn text_in(html: &str, (start, end): (&str, &str)) -> String {
    between(html, start, end)
        .map_or("", |place| &html[place])
        .to_owned()
}

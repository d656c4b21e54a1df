//! A course's title and description in the page's static files.

use serde_json::{Map, Value};

use crate::between;

/// The delimiters around a text in the head of `index.html`, and in its body.
type Places = [(&'static str, &'static str); 2];

pub const TITLES: Places = [("<title>", "</title>"), ("<h1>", "</h1>")];
pub const DESCRIPTIONS: Places = [
    ("name=\"description\" content=\"", "\""),
    ("<p class=\"lede\">", "</p>"),
];

/// Writes an escaped text into both places.
pub fn replace(html: &mut String, places: Places, text: &str) {
    for (start, end) in places {
        if let Some(place) = between(html, start, end) {
            html.replace_range(place, text);
        }
    }
}

/// Writes the title and description into `index.html`. The page's program reads them from the root
/// element.
pub fn in_html(html: &mut String, title: Option<&str>, description: Option<&str>) {
    for (name, text, places) in [
        ("title", title, TITLES),
        ("description", description, DESCRIPTIONS),
    ] {
        let Some(text) = text.map(escaped) else {
            continue;
        };
        replace(html, places, &text);
        *html = html.replacen("<html", &format!("<html data-{name}=\"{text}\""), 1);
    }
}

/// The web app manifest with the title and description.
pub fn in_manifest(
    manifest: &[u8],
    title: Option<&str>,
    description: Option<&str>,
) -> serde_json::Result<Vec<u8>> {
    let mut fields: Map<String, Value> = serde_json::from_slice(manifest)?;
    for (name, text) in [
        ("name", title),
        ("short_name", title),
        ("description", description),
    ] {
        fields.extend(text.map(|text| (name.to_owned(), text.into())));
    }
    serde_json::to_vec_pretty(&fields)
}

/// A text as HTML content, or as an attribute's value in double quotation marks.
pub fn escaped(text: &str) -> String {
    html_escape::encode_double_quoted_attribute(text).into_owned()
}

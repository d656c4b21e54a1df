//! A course's title and description in the page's static files.

use serde_json::{Map, Value};

use crate::between;

/// Writes them into `index.html`. The page's program reads them from the root element.
pub fn in_html(html: &mut String, title: Option<&str>, description: Option<&str>) {
    let titles = [("<title>", "</title>"), ("<h1>", "</h1>")];
    let descriptions = [
        ("name=\"description\" content=\"", "\""),
        ("<p class=\"lede\">", "</p>"),
    ];
    for (name, text, places) in [
        ("title", title, titles),
        ("description", description, descriptions),
    ] {
        let Some(text) = text.map(escaped) else {
            continue;
        };
        for (start, end) in places {
            if let Some(place) = between(html, start, end) {
                html.replace_range(place, &text);
            }
        }
        *html = html.replacen("<html", &format!("<html data-{name}=\"{text}\""), 1);
    }
}

/// The web app manifest with them.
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

pub fn escaped(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;")
}

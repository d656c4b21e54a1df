//! A site's public address, which search engines need for canonical links and the sitemap.

use std::str::FromStr;

use crate::title::escaped;

/// The sitemap's file.
pub const SITEMAP: &str = "sitemap.xml";
const CANONICAL: (&str, &str) = ("<link rel=\"canonical\" href=\"", "\">");

/// The address of a site's home page, with a slash at its end.
#[derive(Clone, Debug)]
pub struct SiteAddress(String);

impl FromStr for SiteAddress {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let rest = text
            .strip_prefix("https://")
            .or(text.strip_prefix("http://"));
        if !rest.is_some_and(|rest| rest.starts_with(char::is_alphanumeric)) {
            return Err("expected an address such as https://example.edu/course/".to_owned());
        }
        let is_forbidden = |character: &char| {
            character.is_whitespace() || character.is_control() || "?#\\".contains(*character)
        };
        if let Some(character) = text.chars().find(is_forbidden) {
            return Err(format!("a site's address cannot contain {character:?}"));
        }
        let folder = crate::address_of(text).trim_end_matches('/');
        Ok(Self(format!("{folder}/")))
    }
}

impl SiteAddress {
    /// As text.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    pub(crate) fn of(&self, file: &str) -> String {
        escaped(&format!("{}{}", self.0, crate::address_of(file)))
    }

    /// A page with a canonical link.
    pub(crate) fn with_canonical(&self, file: &str, html: &str) -> String {
        let (start, end) = CANONICAL;
        html.replacen(
            "</head>",
            &format!("{start}{}{end}</head>", self.of(file)),
            1,
        )
    }

    pub(crate) fn sitemap<'a>(&self, pages: impl Iterator<Item = &'a str>) -> String {
        let entry = |page| format!("<url><loc>{}</loc></url>\n", self.of(page));
        format!(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
             <urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{}</urlset>\n",
            pages.map(entry).collect::<String>()
        )
    }
}

/// Takes the canonical link out of a page that may be published elsewhere.
pub fn remove_canonical(html: &mut String) {
    let (start, end) = CANONICAL;
    if let Some(place) = crate::between(html, start, end) {
        html.drain(place.start - start.len()..place.end + end.len());
    }
}

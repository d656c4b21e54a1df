//! Finding links in what students write.

use std::collections::BTreeSet;

use faultline_run::link_in;
use faultline_session::sharing::Address;

/// The characters that may surround a link in prose, a table, Markdown, HTML or rich text.
const DELIMITERS: &str = "<>()[]{}\"'`*,;|\\，。；、";

/// The different links to runs in a text, which may repeat one as a target and as its label.
pub fn to_runs(text: &str) -> impl Iterator<Item = &str> {
    let mut seen = BTreeSet::new();
    let links = words(text).filter_map(link_in);
    links.filter(move |link| seen.insert(&link[link.find('#').unwrap_or(0)..]))
}

/// The first link that only opens a step.
pub fn to_step(text: &str) -> Option<&str> {
    words(text).find(|word| Address::step_in(word).is_some())
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| c.is_whitespace() || DELIMITERS.contains(c))
}

#[cfg(test)]
mod tests {
    use super::to_runs;

    #[test]
    fn links_are_found_once_whatever_surrounds_them() {
        let links = ["https://example.org/#/a?run=3.eA-_", "#/a?run=3.eB"];
        for form in [
            "@",
            "@.",
            "[@](@)",
            "**@**",
            "<a href='@'>@</a>",
            r"{\ul @\par}",
        ] {
            for gap in [" and ", ",", ";", "\t", "|", "\u{a0}", "。"] {
                let text = links.map(|link| form.replace('@', link)).join(gap);
                assert_eq!(to_runs(&text).collect::<Vec<_>>(), links, "{text}");
            }
        }
    }
}

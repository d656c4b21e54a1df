//! Selects the manual for the release archive: its pages and every file that they link to. Also
//! checks those links.

use std::collections::BTreeSet;

use anyhow::{Result, ensure};
use faultline_site::Files;
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

/// The pages that a reader may open first: files, or folders of them.
const ENTRY_POINTS: [&str; 3] = ["README.md", "CHANGELOG.md", "docs"];

/// The source files that the manual needs. Fails if a link or an anchor leads nowhere.
pub fn files(source: &Files) -> Result<BTreeSet<&str>> {
    let starts = ENTRY_POINTS.iter().flat_map(|start| under(source, start));
    let mut pending: Vec<_> = starts.collect();
    let mut found = BTreeSet::new();
    let mut anchors = BTreeSet::new();
    let mut links = Vec::new();
    while let Some(name) = pending.pop() {
        if !found.insert(name) || !is_page(name) {
            continue;
        }
        let page = Page::parse(&String::from_utf8_lossy(&source[name]));
        anchors.extend(page.anchors.iter().map(|anchor| format!("{name}#{anchor}")));
        for link in page.links {
            let target = resolve(name, &link);
            pending.extend(under(source, &target));
            links.push((name, link, target));
        }
    }
    let works = |link: &str, target: &str| match link.split_once('#') {
        Some((_, anchor)) if is_page(target) => anchors.contains(&format!("{target}#{anchor}")),
        _ => !under(source, target).is_empty(),
    };
    let dead = links.iter().filter(|(_, link, to)| !works(link, to));
    let dead: Vec<_> = dead
        .map(|(page, link, _)| format!("{page}: {link}"))
        .collect();
    ensure!(
        dead.is_empty(),
        "these links lead nowhere, or to files that git does not track:\n{}",
        dead.join("\n")
    );
    Ok(found)
}

/// The file at a path, or the files in the folder there.
pub fn under<'a>(source: &'a Files, path: &str) -> Vec<&'a str> {
    let folder = format!("{path}/");
    let names = source.keys().map(String::as_str);
    names
        .filter(|name| *name == path || name.starts_with(&folder))
        .collect()
}

/// Whether a file is a page whose links are followed. Lessons are not: their links are addresses
/// within the course, which lint checks.
fn is_page(name: &str) -> bool {
    name.ends_with(".md") && !name.ends_with("/lesson.md")
}

/// The path that a page's link leads to.
fn resolve(page: &str, link: &str) -> String {
    let path = link.split_once('#').map_or(link, |(path, _)| path);
    if path.is_empty() {
        return page.to_owned();
    }
    let mut parts: Vec<_> = page.split('/').collect();
    parts.pop();
    for part in path.trim_end_matches('/').split('/') {
        if part == ".." && parts.last().is_some_and(|last| *last != "..") {
            parts.pop();
        } else if part != "." {
            parts.push(part);
        }
    }
    parts.join("/")
}

#[derive(Default)]
struct Page {
    /// Its links, without those to other sites.
    links: Vec<String>,
    anchors: BTreeSet<String>,
}

impl Page {
    fn parse(text: &str) -> Self {
        let parser = Parser::new_ext(text, Options::ENABLE_TABLES);
        let mut page = Self::default();
        let definitions = parser.reference_definitions().iter();
        (page.links).extend(definitions.map(|(_, definition)| definition.dest.to_string()));
        let mut heading = String::new();
        for event in parser {
            match event {
                Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                    page.links.push(dest_url.into_string());
                }
                Event::Start(Tag::Heading { .. }) => heading.clear(),
                Event::Text(text) | Event::Code(text) => heading += &text,
                Event::End(TagEnd::Heading(_)) => page.add_anchor(&heading),
                _ => {}
            }
        }
        page.links.retain(|link| !link.contains(':'));
        page
    }

    /// Names a heading as GitHub does.
    fn add_anchor(&mut self, heading: &str) {
        let mut name = heading.to_lowercase().replace(' ', "-");
        name.retain(|character| character.is_alphanumeric() || "-_".contains(character));
        let mut unique = name.clone();
        let mut repeats = 0;
        while !self.anchors.insert(unique) {
            repeats += 1;
            unique = format!("{name}-{repeats}");
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_release::Source;

    use super::*;
    use crate::context::Context;

    fn with_page(text: &str) -> Files {
        let files = [
            ("docs/a.md", text),
            ("MORE.md", "# What's `new`?\n# Twice\n# Twice\n[Code](src/)"),
            ("src/lib.rs", ""),
            ("unlinked.md", "[Dead](gone.md)"),
        ];
        files
            .map(|(name, text)| (name.to_owned(), text.into()))
            .into()
    }

    #[test]
    fn linked_files_are_packaged_with_what_they_link_to() {
        let source = with_page("[a](../MORE.md#whats-new) [b](../MORE.md#twice-1) `[c](code)`");
        let expected = ["MORE.md", "docs/a.md", "src/lib.rs"];
        assert_eq!(files(&source).unwrap(), expected.into());
    }

    #[test]
    fn a_dead_link_is_named() {
        for link in [
            "b.md",
            "#twice",
            "../MORE.md#twice-2",
            "../../MORE.md",
            "../sr",
        ] {
            for text in ["[a](@)", "![a](@)", "[a]: @", "| a |\n| - |\n| [a](@) |"] {
                let error = files(&with_page(&text.replace('@', link))).unwrap_err();
                assert!(error.to_string().ends_with(&format!("docs/a.md: {link}")));
            }
        }
    }

    #[test]
    fn the_manual_has_no_dead_links() {
        let source = Source::complete(&Context::new().unwrap().root).unwrap();
        assert!(files(source.files()).unwrap().contains("CONTRIBUTING.md"));
    }
}

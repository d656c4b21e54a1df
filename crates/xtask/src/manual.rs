//! `docs/nodes.md` as a page of the site, for readers who have no checkout.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use pulldown_cmark::{Options, Parser};

/// The sections of `docs/maelstrom.md` that a node's author needs.
const SECTIONS: [&str; 2] = ["Workloads", "Services"];
const EXAMPLES: [&str; 5] = ["echo.go", "echo.rs", "echo.py", "echo.js", "broadcast.go"];

/// A document that the manual links to, and that is therefore appended to the page.
struct Appendix {
    link: String,
    title: &'static str,
    markdown: String,
}

/// The page, for the site's `test` folder.
pub fn page(root: &Path) -> Result<String> {
    let mut body = html(&read(root, "docs/nodes.md")?);
    for appendix in appendices(root)? {
        let title = appendix.title;
        let content = html(&appendix.markdown);
        body = body.replace(&format!("\"{}\"", appendix.link), &format!("\"#{title}\""));
        body += &format!("<h2 id=\"{title}\">{title}</h2>{content}");
    }
    let body = without_dead_links(&body);
    Ok(format!(include_str!("manual.html"), body = body))
}

fn appendices(root: &Path) -> Result<Vec<Appendix>> {
    let reference = read(root, "docs/maelstrom.md")?;
    let mut appendices = Vec::new();
    for title in SECTIONS {
        let mut sections = reference.split("\n## ");
        let section = sections
            .find_map(|section| section.strip_prefix(title))
            .with_context(|| format!("docs/maelstrom.md has no section {title}"))?;
        appendices.push(Appendix {
            link: format!("maelstrom.md#{}", title.to_lowercase()),
            title,
            markdown: section.to_owned(),
        });
    }
    for title in EXAMPLES {
        let path = format!("examples/nodes/{title}");
        appendices.push(Appendix {
            link: format!("../{path}"),
            title,
            markdown: format!("```\n{}```", read(root, &path)?),
        });
    }
    Ok(appendices)
}

fn read(root: &Path, path: &str) -> Result<String> {
    fs::read_to_string(root.join(path)).with_context(|| format!("reading {path}"))
}

fn html(text: &str) -> String {
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, Parser::new_ext(text, Options::ENABLE_TABLES));
    html
}

/// Replaces links into the repository with their text, because the rest of the repository is not on
/// the site.
fn without_dead_links(page: &str) -> String {
    const LINK: &str = "<a href=\"";
    let works = |address: &str| match address.strip_prefix('#') {
        Some(id) => page.contains(&format!("id=\"{id}\"")),
        None => address.starts_with("http"),
    };
    let mut pieces = page.split(LINK);
    let mut html = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        match piece.split_once("\">") {
            Some((address, rest)) if !works(address) => html += &rest.replacen("</a>", "", 1),
            _ => html.extend([LINK, piece]),
        }
    }
    html
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_links_that_work_on_the_site_are_kept() {
        let page = html("See [the flags](cli.md#test), [this](#gone) and [Go](https://go.dev).");
        let expected = r#"<p>See the flags, this and <a href="https://go.dev">Go</a>.</p>"#;
        assert_eq!(without_dead_links(&page).trim_end(), expected);
    }

    #[test]
    fn the_page_links_to_its_own_copy_of_the_messages_and_examples() {
        let page = page(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")).unwrap();
        for title in SECTIONS.iter().chain(&EXAMPLES) {
            assert!(page.contains(&format!("href=\"#{title}\"")), "{title}");
        }
        assert!(page.contains("list_committed_offsets") && page.contains("package main"));
    }
}

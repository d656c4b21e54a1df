//! `docs/nodes.md` as a page of the site, for readers who have no checkout.

use anyhow::{Result, anyhow};

/// The page, for the site's `test` folder.
pub fn page(text: &str) -> Result<String> {
    let body = markdown::to_html_with_options(text, &markdown::Options::gfm())
        .map_err(|why| anyhow!("reading the manual: {why}"))?;
    let body = without_local_links(&body);
    Ok(format!(include_str!("manual.html"), body = body))
}

/// The rest of the repository is not on the site, so a link into it becomes its words.
fn without_local_links(html: &str) -> String {
    const LINK: &str = "<a href=\"";
    let mut pieces = html.split(LINK);
    let mut html = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        match piece.split_once('>') {
            Some((_, rest)) if !piece.starts_with("http") => html += &rest.replacen("</a>", "", 1),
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
        let html = page("See [the flags](cli.md#test) and [Go](https://go.dev).").unwrap();
        let expected = r#"<p>See the flags and <a href="https://go.dev">Go</a>.</p>"#;
        assert!(html.contains(expected), "{html}");
    }
}

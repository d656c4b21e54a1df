//! The site menu, which the page, the articles and the join page share. `static/page/menu.css`
//! styles it.

/// An entry of the menu.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Entry {
    /// The link's words.
    pub label: &'static str,
    /// Relative to the site's root.
    pub address: &'static str,
}

/// The home page.
pub const LEARN: Entry = entry("Learn", "#/");
/// The practice problems.
pub const PRACTICE: Entry = entry("Practice", "#/practice");
/// The gallery of playgrounds.
pub const PLAYGROUNDS: Entry = entry("Playgrounds", "#/playgrounds");
/// The gallery of articles.
pub const ARTICLES: Entry = entry("Articles", "read/");
/// The studio, the hash playground, the node tester and the history checker.
pub const TOOLS: Entry = entry("Tools", "#/tools");
/// The page for instructors.
pub const TEACH: Entry = entry("Teach", "#/teach");
/// The home page, with the focus in its search field.
pub const SEARCH: Entry = entry("Search", "#/?search");

/// The menu, in order.
pub const ENTRIES: [Entry; 7] = [LEARN, PRACTICE, PLAYGROUNDS, ARTICLES, TOOLS, TEACH, SEARCH];

const fn entry(label: &'static str, address: &'static str) -> Entry {
    Entry { label, address }
}

/// The menu of a static page, to follow the logo in its header. `root` leads from that page to the
/// site's root, as `../` does. The theme button stays hidden unless the page loads `page/menu.js`.
pub fn html(root: &str, current: Option<Entry>) -> String {
    let items = ENTRIES.map(|entry| {
        let Entry { label, address } = entry;
        let mark = if current == Some(entry) {
            r#" aria-current="page""#
        } else {
            ""
        };
        format!(r#"<li><a href="{root}{address}"{mark}>{label}</a></li>"#)
    });
    format!(
        r#"<nav class="site-menu" aria-label="Site">
<button id="menu-toggle" type="button" popovertarget="site-links">Menu</button>
<ul id="site-links" popover>
{}
<li><button id="theme" type="button" hidden><span>Theme</span></button></li>
</ul>
</nav>"#,
        items.join("\n")
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sharing::Address;

    #[test]
    fn the_join_page_has_this_menu() {
        let page = include_str!("../../../../../static/join/index.html");
        let lines: Vec<_> = page.lines().map(str::trim).collect();
        assert!(lines.join("\n").contains(&html("../", None)));
    }

    #[test]
    fn every_fragment_is_an_address_and_only_search_asks_for_the_field() {
        for entry in ENTRIES.into_iter().filter(|entry| *entry != ARTICLES) {
            assert!(Address::parse(entry.address).is_ok(), "{entry:?}");
            assert_eq!(Address::is_search(entry.address), entry == SEARCH);
        }
        assert_eq!(Address::parse(SEARCH.address), Ok(Address::Course));
    }
}

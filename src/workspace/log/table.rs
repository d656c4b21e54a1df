//! The table: as high as all rows together, with elements only for those in sight.

use std::ops::Range;

use faultline_page::log::row::{COLUMNS, Kinds, cells, pieces};
use faultline_systems::{LogEntry, number};
use faultline_view::Selection;
use web_sys::{Element, HtmlElement, KeyboardEvent};
use yew::prelude::*;

use crate::app::dom;
use crate::app::el::{El, el};

/// A row's height in pixels until one is on the page to be measured.
const USUAL_ROW_PX: f64 = 25.6;
/// Extra rows rendered beyond each edge, so that a quick scroll shows no gap.
const OVERSCAN_ROWS: usize = 8;

/// The table's scroll position and visible rows.
#[derive(Debug)]
pub struct Table {
    row_px: f64,
    /// Whether the row height has changed since the rows were positioned.
    moved: bool,
    top: usize,
    rows: usize,
    /// Whether the table is scrolled to the end, where it stays as rows are added.
    at_end: bool,
    /// A row that is to be brought into sight.
    reveal: Option<usize>,
    /// The row that was at the top before rows changed their height, and is to be there again.
    top_to_restore: Option<usize>,
}

impl Default for Table {
    fn default() -> Self {
        Self {
            row_px: USUAL_ROW_PX,
            moved: false,
            top: 0,
            rows: 12,
            at_end: true,
            reveal: None,
            top_to_restore: None,
        }
    }
}

/// The table's contents.
pub struct Contents<'a> {
    /// The rows in sight, with their numbers.
    pub rows: &'a [(usize, LogEntry)],
    /// How many rows there are.
    pub count: usize,
    /// The selected entry.
    pub current: Option<u64>,
    /// The workspace's selection, whichever component it was made in.
    pub selected: &'a Selection,
    /// The search text.
    pub needle: &'a str,
}

/// Whether a key means something in the table.
pub fn handles_key(event: &KeyboardEvent) -> bool {
    let plain = !event.ctrl_key() && !event.meta_key() && !event.alt_key();
    let keys = [
        "ArrowDown",
        "ArrowUp",
        "PageDown",
        "PageUp",
        "Home",
        "End",
        "/",
        "n",
        "N",
        "c",
        "C",
        "Enter",
        "Escape",
    ];
    plain && keys.contains(&&*event.key())
}

impl Table {
    /// The rows that have elements.
    pub fn range(&self, count: usize) -> Range<usize> {
        let first = if self.at_end && self.reveal.is_none() {
            count.saturating_sub(self.rows)
        } else {
            self.top.min(count.saturating_sub(self.rows))
        };
        let first = first.saturating_sub(OVERSCAN_ROWS);
        first..(first + self.rows + 2 * OVERSCAN_ROWS).min(count)
    }

    /// How many rows are a page.
    pub fn page(&self) -> usize {
        self.rows.saturating_sub(1).max(1)
    }

    /// The first row in sight.
    pub fn top(&self) -> usize {
        self.top
    }

    /// Brings a row into sight when it is next shown.
    pub fn reveal_row(&mut self, row: Option<usize>) {
        self.reveal = row;
    }

    /// Updates the visible range. Returns whether it has changed.
    pub fn update_range(&mut self, body: &NodeRef) -> bool {
        let Some(body) = body.cast::<HtmlElement>() else {
            return false;
        };
        let height = f64::from(body.client_height());
        let scrolled = f64::from(body.scroll_top());
        let rest = f64::from(body.scroll_height()) - scrolled - height;
        let before = (self.top, self.rows, self.at_end);
        self.top = (scrolled / self.row_px) as usize;
        self.rows = (height / self.row_px) as usize + 1;
        if std::mem::take(&mut self.moved) {
            return true;
        }
        self.at_end = rest < self.row_px;
        before != (self.top, self.rows, self.at_end)
    }

    /// Scrolls to the wanted position after the rows have been rendered. Returns whether the
    /// visible rows must be recomputed.
    pub fn settle(&mut self, body: &NodeRef) -> bool {
        let Some(body) = body.cast::<HtmlElement>() else {
            return false;
        };
        let row_px = row_px(&body).unwrap_or(self.row_px);
        if self.row_px != row_px {
            // The font size has changed, so rows are repositioned before any scrolling.
            self.row_px = row_px;
            self.moved = true;
            self.top_to_restore = (!self.at_end).then_some(self.top);
            return true;
        }
        let height = f64::from(body.client_height());
        // The header covers the first visible row.
        let visible_px = height - self.row_px;
        let scrolled = f64::from(body.scroll_top());
        let rows = (height / self.row_px) as usize + 1;
        let resized = rows != self.rows;
        let target = match (self.reveal.take(), self.top_to_restore.take()) {
            (Some(row), _) => {
                self.at_end = false;
                let place = row as f64 * self.row_px;
                if place < scrolled {
                    place - visible_px / 3.0
                } else if place + self.row_px > scrolled + visible_px {
                    place - visible_px * 2.0 / 3.0
                } else {
                    return resized;
                }
            }
            (None, Some(top)) => {
                self.at_end = false;
                (top as f64 * self.row_px).ceil()
            }
            (None, None) if self.at_end => f64::from(body.scroll_height()) - height,
            (None, None) => return resized,
        };
        let target = target.max(0.0) as i32;
        if body.scroll_top() != target {
            body.set_scroll_top(target);
            return true;
        }
        resized
    }

    /// The table with its head.
    pub fn view(&self, body: &NodeRef, contents: &Contents) -> El {
        let heads = COLUMNS.iter().map(|(name, class)| {
            el("div")
                .class(class)
                .set("role", "columnheader")
                .text(*name)
        });
        let head = el("div")
            .class("log-row log-head")
            .set("role", "row")
            .set("aria-rowindex", "1")
            .children(heads);
        let first = contents.rows.first().map_or(0, |(row, _)| *row);
        let place = format!("transform:translateY({:.0}px)", first as f64 * self.row_px);
        let rows = el("div")
            .class("log-rows")
            .set("role", "rowgroup")
            .set("style", place)
            .children(
                contents
                    .rows
                    .iter()
                    .map(|(row, entry)| line(*row, entry, contents)),
            );
        let height = format!("height:{:.0}px", contents.count as f64 * self.row_px);
        let all = el("div")
            .class("log-all")
            .set("role", "presentation")
            .set("style", height)
            .child(rows);
        let current = contents.current.filter(|id| {
            let mut rows = contents.rows.iter();
            rows.any(|(_, entry)| entry.id == *id)
        });
        let empty =
            (contents.count == 0).then(|| el("p").class("loading").text("No matching events yet."));
        el("div")
            .class("log-body")
            .id("log-body")
            .node(body)
            .set("tabindex", "0")
            .set("role", "grid")
            .set("aria-label", "Log")
            .set("aria-rowcount", (contents.count + 1).to_string())
            .set_some("aria-activedescendant", current.map(row_id))
            .child(
                el("div")
                    .set("role", "rowgroup")
                    .class("log-heads")
                    .child(head),
            )
            .child(all)
            .child_some(empty)
    }
}

fn row_id(id: u64) -> String {
    format!("log-{id}")
}

fn line(row: usize, entry: &LogEntry, contents: &Contents) -> El {
    let is_current = contents.current == Some(entry.id);
    let linked = match contents.selected {
        Selection::Message(id) => entry.message.as_ref() == Some(id),
        Selection::Node(name) => entry.node.as_ref() == Some(name),
        Selection::Mark(mark) => mark.strip_prefix('e') == Some(&*entry.id.to_string()),
        Selection::None => false,
    };
    let mut class = format!("log-row {}", Kinds::class(entry.kind));
    if linked {
        class.push_str(" linked");
    }
    let texts = cells(entry).into_iter().zip(COLUMNS);
    let texts = texts.enumerate().map(|(column, (text, (_, class)))| {
        let cell = el("div").class(class).set("role", "gridcell");
        let searched = (1..6).contains(&column);
        if column == 6 && !text.is_empty() {
            let cause = el("span")
                .class("link")
                .set("data-cause", entry.id.to_string())
                .set("title", "Go to the event that caused this");
            return cell.child(cause.text(format!("↑ {text}")));
        }
        if !searched || contents.needle.is_empty() {
            return cell.text(text);
        }
        let pieces = pieces(&text, contents.needle).into_iter();
        let pieces = pieces.map(|(text, found)| {
            let tag = if found { "mark" } else { "span" };
            el(tag).text(text.to_owned())
        });
        cell.children(pieces.collect::<Vec<_>>())
    });
    el("div")
        .set("class", class)
        .id(row_id(entry.id))
        .set("role", "row")
        .set("data-id", entry.id.to_string())
        .set("aria-rowindex", (row + 2).to_string())
        .state("aria-selected", is_current)
        .children(texts)
}

/// The row of column heads, which is as high as any other row.
pub fn head(body: &Element) -> Option<Element> {
    body.query_selector(".log-head").ok()?
}

/// A row's height, which the style sheet chooses by the screen.
fn row_px(body: &Element) -> Option<f64> {
    let style = dom::window().get_computed_style(&head(body)?).ok()??;
    number::read(
        style
            .get_property_value("height")
            .ok()?
            .strip_suffix("px")?,
    )
}

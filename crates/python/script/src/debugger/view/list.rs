//! The list of the calls that match the filter.

use std::ops::Range;

use faultline_runtime::text::{counted, shortened};
use serde::Serialize;

use super::{Link, call, lines, words};
use crate::debugger::{Debugger, passes};

/// The number of calls that are listed on each side of the selected one.
const CONTEXT_CALLS: usize = 40;
const DETAIL_CHARS: usize = 200;

/// A part of a long list.
#[derive(Debug, Serialize)]
pub struct Page {
    /// A link to the previous part of the list.
    pub earlier: Option<Link>,
    /// Its items.
    pub items: Vec<ListItem>,
    /// A link to the next part of the list.
    pub later: Option<Link>,
}

/// A call, or a line that it printed.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ListItem {
    /// The call's time; empty for none.
    pub time: String,
    /// Its node; empty for none.
    pub node: String,
    /// Its trigger or the printed line, as a link to the call.
    pub link: Link,
    /// Its input, or what the chosen line did in it.
    pub detail: String,
    /// Whether it is the selected call.
    pub is_selected: bool,
    /// Whether it comes after the cursor.
    pub is_later: bool,
}

impl Page {
    /// The page for `range` out of `count` items, with links to the neighbouring pages. Those links
    /// call each item a `noun`.
    pub(super) fn new(
        count: usize,
        range: Range<usize>,
        noun: &str,
        item: &dyn Fn(usize) -> ListItem,
    ) -> Self {
        let more = |others: usize, side: &str, neighbour: usize| {
            (others > 0).then(|| Link {
                text: counted(
                    others as u64,
                    &format!("{side} {noun}"),
                    &format!("{side} {noun}s"),
                ),
                ..item(neighbour).link
            })
        };
        let end = range.end.min(count);
        Self {
            earlier: more(range.start, "earlier", range.start.saturating_sub(1)),
            items: (range.start..end).map(item).collect(),
            later: more(count - end, "later", end),
        }
    }
}

impl Debugger {
    pub(super) fn call_list(&self) -> Page {
        let middle = self
            .matches
            .partition_point(|index| Some(*index) < self.selected);
        // The range moves in strides, so that most steps leave every row in its place.
        let stride = middle - middle % CONTEXT_CALLS;
        let range = stride.saturating_sub(CONTEXT_CALLS)..stride + 2 * CONTEXT_CALLS;
        Page::new(self.matches.len(), range, "call", &|position| {
            let index = self.matches[position];
            let trigger = words::trigger(&self.history, index);
            let link = Link::to(trigger, index, self.filter.line.map(Into::into));
            ListItem {
                detail: shortened(&self.detail(index), DETAIL_CHARS),
                ..self.list_item(index, link)
            }
        })
    }

    pub(super) fn list_item(&self, index: usize, link: Link) -> ListItem {
        ListItem {
            time: words::time_of(&self.history, index),
            node: self.history.node(index).to_owned(),
            link,
            detail: String::new(),
            is_selected: self.selected == Some(index),
            is_later: index >= self.elapsed && !self.history.is_timeless,
        }
    }

    fn detail(&self, index: usize) -> String {
        let history = &self.history;
        let on_line = self.filter.line.map(|line| {
            let passes = passes::of(history.call(index), None);
            let passes = passes.iter().filter(|pass| pass.place == line.into());
            let notes = passes.flat_map(|pass| lines::notes(history, index, pass));
            let texts: Vec<_> = notes.take(DETAIL_CHARS).map(|note| note.text()).collect();
            texts.join("; ")
        });
        on_line
            .filter(|text| !text.is_empty())
            .unwrap_or_else(|| call::input(history, index))
    }
}

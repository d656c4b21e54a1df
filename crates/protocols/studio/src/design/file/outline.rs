//! The positions of a file's headers and keys, used to locate errors and to attach comments.

use std::collections::BTreeMap;
use std::ops::Range;

use super::NO_KEY;
use crate::design::{Design, DesignError, Item};

/// The headers and keys of a file, by the offset at which each starts.
pub(super) struct Outline<'a> {
    text: &'a str,
    entries: BTreeMap<usize, Entry<'a>>,
}

struct Entry<'a> {
    /// The item whose table holds the entry, or `None` at the top level of the file.
    item: Option<Item>,
    key: &'a str,
    /// The offset at which the entry's value ends.
    end: usize,
}

impl<'a> Outline<'a> {
    pub fn new(text: &'a str) -> Self {
        Self {
            text,
            entries: BTreeMap::new(),
        }
    }

    pub fn add(&mut self, item: Option<Item>, key: &'a str, span: Range<usize>) {
        self.entries.insert(
            span.start,
            Entry {
                item,
                key,
                end: span.end,
            },
        );
    }

    /// Whether the table of a part or a connection has a key.
    pub fn has(&self, item: Item, key: &str) -> bool {
        let mut entries = self.entries.values();
        entries.any(|entry| entry.item == Some(item) && entry.key == key)
    }

    /// An error on the line that has this offset.
    pub fn error(&self, offset: usize, message: impl Into<String>) -> DesignError {
        let breaks = self
            .text
            .trim_end()
            .bytes()
            .take(offset)
            .filter(|&byte| byte == b'\n');
        DesignError {
            line: Some(breaks.count() + 1),
            ..DesignError::new(message)
        }
    }

    /// Gives an error the line of its key, or else that of its table's header.
    pub fn locate(&self, error: DesignError) -> DesignError {
        let find = |key: &str| {
            self.entries
                .iter()
                .find(|(_, entry)| entry.item == error.item && entry.key == key)
        };
        match find(error.key).or_else(|| find(NO_KEY)) {
            Some((&offset, _)) => self.error(offset, error.message),
            None => error,
        }
    }

    /// Gives each comment to the entry on its line, or else to the one below it.
    pub fn attach_comments(&self, design: &mut Design) {
        let mut scanned_to = 0;
        for (start, _) in self.text.match_indices('#') {
            let before = self
                .entries
                .range(..start)
                .next_back()
                .map(|(_, entry)| entry);
            if start < scanned_to || before.is_some_and(|entry| start < entry.end) {
                continue;
            }
            let comment_text = self.text[start..].lines().next().unwrap_or_default();
            scanned_to = start + comment_text.len();
            let beside = before.filter(|entry| !self.text[entry.end..start].contains('\n'));
            let owner =
                beside.or_else(|| self.entries.range(start..).next().map(|(_, entry)| entry));
            let comments = match owner.and_then(|entry| entry.item) {
                Some(Item::Part(index)) => &mut design.parts[index].comments,
                Some(Item::Connection(index)) => &mut design.connections[index].comments,
                Some(Item::Site) | None => &mut design.comments,
            };
            let comment = comments
                .entry(owner.map_or(NO_KEY, |entry| entry.key).to_owned())
                .or_default();
            match beside {
                Some(_) => comment.beside.extend([" ", comment_text.trim_end()]),
                None => comment.above.extend([comment_text.trim_end(), "\n"]),
            }
        }
    }
}

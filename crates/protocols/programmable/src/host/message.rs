//! A message in Maelstrom's protocol is a dictionary with a `type`. It travels as JSON when nodes
//! are real processes. This module also formats the values in messages.

use std::borrow::Cow;
use std::fmt::Display;
use std::rc::Rc;

use faultline_runtime::code::{Datum, Entries};
use faultline_runtime::text::shortened;
use faultline_sim::Payload;

/// A message's fields, and the line of the program that sent it. Clones share the contents.
#[derive(Clone, Debug, Default)]
pub struct Body(pub Rc<Entries>, pub Option<u32>);

/// Only the contents count: a receiver cannot tell which line sent them.
impl PartialEq for Body {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0
    }
}

impl Body {
    /// A message of this type with these fields.
    pub fn new<'a>(kind: &str, fields: impl IntoIterator<Item = (&'a str, Datum)>) -> Self {
        let kind = ("type", Datum::Text(kind.into()));
        let fields = [kind].into_iter().chain(fields);
        let entry = |(name, value): (&str, Datum)| (Datum::Text(name.into()), value);
        Self(Rc::new(fields.map(entry).collect()), None)
    }

    /// Adds a field, or replaces the one with that name.
    #[must_use]
    pub fn with(mut self, name: &str, value: Datum) -> Self {
        let entries = Rc::make_mut(&mut self.0);
        match entries.iter_mut().find(|(key, _)| is_named_key(key, name)) {
            Some((_, existing)) => *existing = value,
            None => entries.push((Datum::Text(name.into()), value)),
        }
        self
    }

    /// A field.
    pub fn get(&self, name: &str) -> Option<&Datum> {
        let found = self.0.iter().find(|(key, _)| is_named_key(key, name));
        found.map(|(_, value)| value)
    }

    /// The message's type; empty if it has none.
    pub fn kind(&self) -> &str {
        match self.get("type") {
            Some(Datum::Text(kind)) => kind,
            _ => "",
        }
    }

    /// A field that is a whole number.
    pub fn number(&self, name: &str) -> Option<i64> {
        match self.get(name) {
            Some(Datum::Int(number)) => Some(*number),
            _ => None,
        }
    }

    /// Its fields other than the type.
    pub fn fields(&self) -> impl Iterator<Item = (&str, &Datum)> {
        self.0.iter().filter_map(|(key, value)| match key {
            Datum::Text(name) if name != "type" => Some((name.as_str(), value)),
            _ => None,
        })
    }

    /// Marks the message as the response to a request.
    pub(crate) fn in_reply_to(self, request: &Self) -> Self {
        let id = request.get("msg_id").cloned();
        self.with("in_reply_to", id.unwrap_or(Datum::None))
    }

    /// Its first field other than `type`, `msg_id` and `in_reply_to`.
    pub(crate) fn payload(&self) -> Option<(&str, &Datum)> {
        self.fields().find(|(name, _)| !is_envelope(name))
    }

    /// The first field other than `type`, `msg_id`, `in_reply_to` and `expected`. Maelstrom rejects
    /// a response that has such a field.
    pub(crate) fn extra_field(&self, expected: Option<&str>) -> Option<&str> {
        let mut names = self.fields().map(|(name, _)| name);
        names.find(|name| !is_envelope(name) && Some(*name) != expected)
    }
}

fn is_envelope(field: &str) -> bool {
    matches!(field, "msg_id" | "in_reply_to")
}

fn is_named_key(key: &Datum, name: &str) -> bool {
    matches!(key, Datum::Text(key) if key == name)
}

impl Payload for Body {
    fn label(&self) -> Cow<'static, str> {
        self.kind().to_owned().into()
    }

    fn details(&self, field: &mut dyn FnMut(&str, &dyn Display)) {
        for (name, value) in self.fields() {
            field(name, value);
        }
    }

    fn source_line(&self) -> Option<u32> {
        self.1
    }
}

/// A value without the quotation marks around a text.
pub(crate) fn plain(key: &Datum) -> String {
    match key {
        Datum::Text(text) => text.clone(),
        other => other.to_string(),
    }
}

/// Prepares a node's variable for display. A message that the program has stored would print only
/// as "a record", so each is converted to a dictionary of its fields.
pub(crate) fn readable(value: &Datum) -> Datum {
    match value {
        Datum::List(items) => Datum::List(items.iter().map(readable).collect()),
        Datum::Dict(entries) => Datum::Dict(
            entries
                .iter()
                .map(|(key, value)| (key.clone(), readable(value)))
                .collect(),
        ),
        Datum::Record(fields) => {
            // The body repeats the other fields.
            let fields = fields.iter().filter(|(name, _)| name != "body");
            Datum::Dict(
                fields
                    .map(|(name, value)| (Datum::Text(name.clone()), readable(value)))
                    .collect(),
            )
        }
        other => other.clone(),
    }
}

pub(crate) fn brief(value: &Datum) -> String {
    shortened(&plain(value), 24)
}

/// Formats a key or an item for the stage. A string is quoted only where it could be misread
/// otherwise. A list is written as a tuple, since a Python key or set item cannot be a list.
pub(crate) fn unambiguous(value: &Datum) -> String {
    match value {
        Datum::Text(text) if !reads_as_value(text) && !text.contains([',', ':']) => text.clone(),
        Datum::List(parts) => {
            let formatted: Vec<_> = parts.iter().map(unambiguous).collect();
            let end = if parts.len() == 1 { ",)" } else { ")" };
            format!("({}{end}", formatted.join(", "))
        }
        other => other.to_string(),
    }
}

/// Formats a variable's whole value for the stage. Commas and colons cannot mislead there, so they
/// do not make a string need quotes.
pub(crate) fn displayed(value: &Datum) -> String {
    match value {
        Datum::Text(text) if !reads_as_value(text) => text.clone(),
        other => other.to_string(),
    }
}

fn reads_as_value(text: &str) -> bool {
    matches!(text, "" | "None" | "True" | "False")
        || text.starts_with(['(', '[', '{', '"', ' '])
        || text.ends_with(' ')
        || text.parse::<f64>().is_ok()
}

/// A value with only the last items of a long list.
pub(crate) fn abridged(value: &Datum, max_items: usize) -> String {
    match value {
        Datum::List(all) => format!("[{}]", selection(all, max_items, &|_| false)),
        other => plain(other),
    }
}

/// The items that must be kept, and the last of the others up to `max_items` in all, with an
/// ellipsis for each gap.
pub(crate) fn selection(
    all: &[Datum],
    max_items: usize,
    must_keep: &dyn Fn(usize) -> bool,
) -> String {
    let mut is_kept: Vec<bool> = (0..all.len()).map(must_keep).collect();
    let spare_slots = max_items.saturating_sub(is_kept.iter().filter(|is_kept| **is_kept).count());
    let others = is_kept.iter_mut().rev().filter(|is_kept| !**is_kept);
    others.take(spare_slots).for_each(|is_kept| *is_kept = true);
    let mut parts = Vec::new();
    for (index, item) in all.iter().enumerate() {
        if is_kept[index] {
            parts.push(item.to_string());
        } else if index == 0 || is_kept[index - 1] {
            parts.push("…".into());
        }
    }
    parts.join(", ")
}

pub(crate) const fn int(value: &Datum) -> Option<i64> {
    match value {
        Datum::Int(number) => Some(*number),
        _ => None,
    }
}

/// A list's items; none for anything else.
pub(crate) fn items(value: Option<&Datum>) -> &[Datum] {
    match value {
        Some(Datum::List(items)) => items,
        _ => &[],
    }
}

/// A dictionary's entries; none for anything else.
pub(crate) fn entries(value: Option<&Datum>) -> &[(Datum, Datum)] {
    match value {
        Some(Datum::Dict(entries)) => entries,
        _ => &[],
    }
}

/// About how many bytes a dictionary takes.
pub(crate) fn size_of_entries(entries: &Entries) -> usize {
    fn size(value: &Datum) -> usize {
        let heap_bytes = match value {
            Datum::List(items) => items.iter().map(size).sum(),
            Datum::Dict(entries) => size_of_entries(entries),
            Datum::Text(text) => text.len(),
            _ => 0,
        };
        size_of::<Datum>() + heap_bytes
    }
    entries
        .iter()
        .map(|(key, value)| size(key) + size(value))
        .sum()
}

//! The keys and values that a checker's finding is about. They are always kept when the finding's
//! requests are abridged for quoting.

use faultline_runtime::code::Datum;

use super::message::{items, selection};

/// The keys and values that a finding is about, as they appear in a sentence. The default singles
/// out nothing.
#[derive(Clone, Debug, Default)]
pub struct Highlights {
    /// Logs, or keys of transactions.
    pub keys: Vec<String>,
    /// Messages in those logs, or elements of lists and sets.
    pub values: Vec<String>,
}

impl Highlights {
    pub const fn is_empty(&self) -> bool {
        self.keys.is_empty() && self.values.is_empty()
    }

    /// Whether to keep this key when a quoted request has no room for all its keys.
    pub fn concerns(&self, key: &str) -> bool {
        self.keys.is_empty() || self.keys.iter().any(|known| known == key)
    }

    /// Formats a list, keeping its highlighted elements and then the last others, up to `max_items`
    /// in all.
    pub fn list(&self, elements: &[Datum], max_items: usize) -> String {
        let formatted: Vec<_> = elements.iter().map(Datum::to_string).collect();
        format!("[{}]", self.select(elements, &formatted, max_items))
    }

    /// Like `list`, for the `[offset, message]` pairs of a Kafka poll, and without the outer
    /// brackets.
    pub fn pairs(&self, pairs: &[Datum], max_items: usize) -> String {
        let message = |pair| items(Some(pair)).last().map(Datum::to_string);
        let formatted: Vec<_> = pairs
            .iter()
            .map(|pair| message(pair).unwrap_or_default())
            .collect();
        self.select(pairs, &formatted, max_items)
    }

    /// Abridges a list to `max_items` items, keeping the highlighted values. Only two occurrences
    /// of each must be kept, since that is enough to show a duplicate.
    fn select(&self, all: &[Datum], formatted: &[String], max_items: usize) -> String {
        let mut required = Vec::new();
        for value in &self.values {
            required.extend(
                (0..all.len())
                    .filter(|index| formatted[*index] == *value)
                    .take(2),
            );
        }
        selection(all, max_items, &|index| required.contains(&index))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn quoted(elements: &[i64], highlights: &[i64]) -> String {
        let highlights = Highlights {
            keys: Vec::new(),
            values: highlights.iter().map(i64::to_string).collect(),
        };
        let elements: Vec<_> = elements.iter().copied().map(Datum::Int).collect();
        highlights.list(&elements, 3)
    }

    #[test]
    fn an_abridged_list_keeps_every_highlighted_value() {
        let log = [1, 2, 3, 4, 5, 6, 7];
        assert_eq!(quoted(&log, &[]), "[…, 5, 6, 7]");
        assert_eq!(quoted(&log, &[1]), "[1, …, 6, 7]");
        assert_eq!(quoted(&log, &[2, 4]), "[…, 2, …, 4, …, 7]");
        assert_eq!(quoted(&log, &[1, 2, 3, 5]), "[1, 2, 3, …, 5, …]");
        assert_eq!(quoted(&[8; 9], &[8]), "[8, 8, …, 8]");
        assert_eq!(quoted(&[], &[8]), "[]");
    }
}

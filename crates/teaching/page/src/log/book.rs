//! A run's trace entries as rows, which are read in pages, and filtered and searched incrementally.

use std::collections::BTreeMap;

use faultline_systems::{Lab, LogEntry, PlacedCommand, Values};

use super::row::{Kinds, contains};

/// The number of entries in a page.
const ENTRIES_PER_PAGE: u64 = 128;
/// The most pages to cache.
const PAGES_MAX: usize = 64;
/// Entries that one frame filters and searches; what is left waits for the next.
const ENTRIES_PER_FRAME: usize = 4_000;
/// The most entries that a backward search examines.
const MAX_LOOK_BACK_ENTRIES: u64 = 50_000;

/// Which rows to show.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Filter {
    /// Only this node's entries; empty for all nodes.
    pub node: String,
    /// Only entries of these kinds.
    pub kinds: Kinds,
}

impl Filter {
    fn passes(&self, entry: &LogEntry) -> bool {
        let node = self.node.is_empty()
            || entry.node.as_deref() == Some(&*self.node)
            || entry.peer.as_deref() == Some(&*self.node);
        node && self.kinds.has(entry.kind)
    }

    fn passes_everything(&self) -> bool {
        *self == Self::default()
    }
}

/// The inputs that determine a run's trace, apart from the cursor.
#[derive(Clone, Debug, PartialEq)]
struct RunKey {
    system: &'static str,
    values: Values,
    seed: u64,
    commands: Vec<PlacedCommand>,
}

impl RunKey {
    fn of(lab: &Lab) -> Self {
        let commands = lab.commands().into_iter();
        Self {
            system: lab.info().name,
            values: lab.values().clone(),
            seed: lab.seed(),
            // Ignore `refused`, which changes with the cursor: it is known only once the command
            // has been applied.
            commands: commands
                .map(|command| PlacedCommand {
                    refused: None,
                    ..command
                })
                .collect(),
        }
    }
}

/// The rows of a run's log.
#[derive(Debug, Default)]
pub struct LogRows {
    run: Option<RunKey>,
    pages: BTreeMap<u64, Vec<LogEntry>>,
    filter: Filter,
    /// The search text in lower case; empty if there is no search.
    needle: String,
    /// The range of retained entries, up to the cursor.
    first: u64,
    last: u64,
    /// The entries that pass the filter; unused while the filter passes everything.
    rows: Vec<u64>,
    /// The filtered entries that match the search.
    found: Vec<u64>,
    /// The next entry to filter and search.
    next: u64,
}

impl LogRows {
    /// Processes one frame's share of new entries, and returns whether more remain.
    pub fn update(&mut self, lab: &Lab) -> bool {
        let run = RunKey::of(lab);
        if self.run.as_ref() != Some(&run) {
            self.run = Some(run);
            self.clear();
        }
        self.last = lab.last_entry();
        self.first = lab
            .trace(1, 1)
            .first()
            .map_or(self.last + 1, |entry| entry.id);
        self.next = self.next.max(self.first);
        if self.filter.passes_everything() && self.needle.is_empty() {
            return false;
        }
        let page = lab.trace(self.next, ENTRIES_PER_FRAME);
        let may_have_more = page.len() == ENTRIES_PER_FRAME;
        for entry in page {
            self.next = entry.id + 1;
            if !self.filter.passes(&entry) {
                continue;
            }
            if !self.filter.passes_everything() {
                self.rows.push(entry.id);
            }
            if contains(&entry, &self.needle) {
                self.found.push(entry.id);
            }
        }
        may_have_more
    }

    fn clear(&mut self) {
        self.pages.clear();
        self.rows.clear();
        self.found.clear();
        self.next = 1;
    }

    /// Sets the filter and the search text.
    pub fn ask(&mut self, filter: Filter, needle: &str) {
        let needle = needle.to_ascii_lowercase();
        if (&filter, &needle) != (&self.filter, &self.needle) {
            self.filter = filter;
            self.needle = needle;
            self.rows.clear();
            self.found.clear();
            self.next = 1;
        }
    }

    /// The current filter.
    pub fn filter(&self) -> &Filter {
        &self.filter
    }

    /// The current search text.
    pub fn needle(&self) -> &str {
        &self.needle
    }

    /// How many rows there are up to the cursor.
    pub fn count(&self) -> usize {
        if self.filter.passes_everything() {
            return (self.last + 1).saturating_sub(self.first) as usize;
        }
        self.visible(&self.rows).len()
    }

    /// The part of a list of ids that is still retained and is not after the cursor.
    fn visible<'a>(&self, list: &'a [u64]) -> &'a [u64] {
        let from = list.partition_point(|id| *id < self.first);
        let to = list.partition_point(|id| *id <= self.last);
        list.get(from..to).unwrap_or_default()
    }

    /// The entry of a row.
    pub fn id(&self, row: usize) -> Option<u64> {
        if self.filter.passes_everything() {
            let id = self.first + row as u64;
            return (id <= self.last).then_some(id);
        }
        self.visible(&self.rows).get(row).copied()
    }

    /// The row of an entry; none if it is filtered away.
    pub fn row(&self, id: u64) -> Option<usize> {
        if !(self.first..=self.last).contains(&id) {
            return None;
        }
        if self.filter.passes_everything() {
            return Some((id - self.first) as usize);
        }
        self.visible(&self.rows).binary_search(&id).ok()
    }

    /// The number of rows that match the search, and an entry's position among them.
    pub fn matches(&self, id: Option<u64>) -> (usize, Option<usize>) {
        let found = self.visible(&self.found);
        let position = id.and_then(|id| found.binary_search(&id).ok());
        (found.len(), position)
    }

    /// The nearest matching row after an entry, or before it, wrapping round at the ends.
    pub fn next_match(&self, from: Option<u64>, forward: bool) -> Option<u64> {
        let found = self.visible(&self.found);
        let from = from.unwrap_or(if forward { 0 } else { u64::MAX });
        if forward {
            let next = found.get(found.partition_point(|id| *id <= from));
            next.or(found.first()).copied()
        } else {
            let position = found.partition_point(|id| *id < from);
            let before = position
                .checked_sub(1)
                .and_then(|position| found.get(position));
            before.or(found.last()).copied()
        }
    }

    /// The entry with this id.
    pub fn entry(&mut self, lab: &Lab, id: u64) -> Option<LogEntry> {
        let number = id.checked_sub(1)? / ENTRIES_PER_PAGE;
        let known = self.pages.get(&number).and_then(|page| find(page, id));
        if let Some(known) = known {
            return Some(known.clone());
        }
        // The last page may have grown, and an old page may have lost its first entries.
        let mut page = lab.trace(number * ENTRIES_PER_PAGE + 1, ENTRIES_PER_PAGE as usize);
        page.retain(|entry| (entry.id - 1) / ENTRIES_PER_PAGE == number);
        let entry = find(&page, id).cloned();
        while self.pages.len() >= PAGES_MAX {
            self.pages.pop_first();
        }
        self.pages.insert(number, page);
        entry
    }

    /// The latest entry up to the cursor that satisfies a predicate, looking back only a limited
    /// way.
    pub fn latest(&self, lab: &Lab, predicate: impl Fn(&LogEntry) -> bool) -> Option<u64> {
        let mut end = self.last + 1;
        let oldest = self.first.max(end.saturating_sub(MAX_LOOK_BACK_ENTRIES));
        while end > oldest {
            let start = end.saturating_sub(ENTRIES_PER_FRAME as u64).max(oldest);
            let page = lab.trace(start, (end - start) as usize);
            let found = page.iter().rev().find(|entry| predicate(entry));
            if let Some(found) = found {
                return Some(found.id);
            }
            end = start;
        }
        None
    }
}

/// Finds an entry in a page, whose ids are consecutive.
fn find(page: &[LogEntry], id: u64) -> Option<&LogEntry> {
    let first = page.first()?.id;
    page.get(usize::try_from(id.checked_sub(first)?).ok()?)
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_sim::Time;

    /// A run of the sharding system that has gone on for a while.
    fn lab(until_ms: u64) -> Lab {
        let info = faultline_systems::find("sharding").expect("the system");
        let mut lab = (info.start)(&Values::defaults(info.params), 42);
        assert!(
            lab.seek(Time::from_nanos(until_ms * 1_000_000), 10_000_000)
                .reached
        );
        lab
    }

    fn update_fully(book: &mut LogRows, lab: &Lab) {
        while book.update(lab) {}
    }

    fn rows(book: &LogRows) -> Vec<u64> {
        (0..book.count()).filter_map(|row| book.id(row)).collect()
    }

    #[test]
    fn every_entry_is_a_row_and_is_read_by_pages() {
        let lab = lab(3_000);
        let mut book = LogRows::default();
        update_fully(&mut book, &lab);
        let trace = lab.trace(1, usize::MAX);
        assert_eq!(book.count(), trace.len());
        for entry in trace.iter().step_by(37) {
            assert_eq!(book.entry(&lab, entry.id).as_ref(), Some(entry));
            let row = book.row(entry.id).expect("a row");
            assert_eq!(book.id(row), Some(entry.id));
        }
        assert!(book.pages.len() <= PAGES_MAX);
        assert_eq!(book.entry(&lab, trace.len() as u64 + 1), None);
        assert_eq!(book.entry(&lab, 0), None);
    }

    #[test]
    fn the_filter_and_the_search_agree_with_a_linear_scan() {
        let lab = lab(3_000);
        let mut book = LogRows::default();
        let filter = Filter {
            node: "B".into(),
            kinds: Kinds::Messages,
        };
        book.ask(filter.clone(), "KEY_7");
        update_fully(&mut book, &lab);
        let trace = lab.trace(1, usize::MAX);
        let passing = trace.iter().filter(|entry| filter.passes(entry));
        let expected: Vec<u64> = passing.clone().map(|entry| entry.id).collect();
        assert!(expected.len() > 10);
        assert_eq!(rows(&book), expected);
        let matching = passing.filter(|entry| contains(entry, "key_7"));
        let matching: Vec<u64> = matching.map(|entry| entry.id).collect();
        assert!(matching.len() > 1);
        assert_eq!(book.matches(Some(matching[1])), (matching.len(), Some(1)));
        assert_eq!(book.next_match(None, true), matching.first().copied());
        assert_eq!(book.next_match(Some(matching[0]), true), Some(matching[1]));
        assert_eq!(book.next_match(Some(matching[1]), false), Some(matching[0]));
        // The search wraps round.
        assert_eq!(
            book.next_match(matching.last().copied(), true),
            Some(matching[0])
        );
    }

    #[test]
    fn going_back_hides_what_comes_later_and_a_command_changes_it() {
        let mut lab = lab(3_000);
        let mut book = LogRows::default();
        book.ask(
            Filter {
                kinds: Kinds::Messages,
                ..Filter::default()
            },
            "",
        );
        update_fully(&mut book, &lab);
        let before = rows(&book);
        lab.seek(Time::from_nanos(1_050_000_000), u64::MAX);
        update_fully(&mut book, &lab);
        let earlier = rows(&book);
        assert!(earlier.len() < before.len());
        assert_eq!(before[..earlier.len()], earlier);
        lab.seek(Time::from_nanos(3_000_000_000), u64::MAX);
        update_fully(&mut book, &lab);
        assert_eq!(rows(&book), before);
        lab.insert(Time::from_nanos(1_050_000_000), "crash B")
            .expect("a command");
        update_fully(&mut book, &lab);
        let kinds = Kinds::Messages;
        let trace = lab.trace(1, usize::MAX);
        let expected = trace.iter().filter(|entry| kinds.has(entry.kind));
        assert_eq!(
            rows(&book),
            expected.map(|entry| entry.id).collect::<Vec<_>>()
        );
    }

    #[test]
    fn the_latest_of_a_kind_is_found() {
        let lab = lab(3_000);
        let mut book = LogRows::default();
        update_fully(&mut book, &lab);
        let trace = lab.trace(1, usize::MAX);
        let sent = trace.iter().rev().find(|entry| entry.kind == "sent");
        let latest = book.latest(&lab, |entry| entry.kind == "sent");
        assert_eq!(latest, sent.map(|entry| entry.id));
        assert_eq!(book.latest(&lab, |entry| entry.kind == "none"), None);
    }
}

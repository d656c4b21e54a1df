//! A learner's progress in each kind of practice problem.
//!
//! Each kind has a key, with one line: `open` or `solved`, the number of right answers in a row, and
//! the fingerprints of the latest problems, as in `open 1 5f0c19aa 03b7e6d2`.

use std::fmt;

use crate::merge::{Merged, combine};
use crate::recovery::set_aside;
use crate::{Full, Store, history};

/// The prefix of the keys; the lesson's slug and the kind's id follow.
pub(crate) const KEY_PREFIX: &str = "faultline.practice.v1.";
/// How many new problems must be answered correctly in a row for their kind to count as solved.
pub const STREAK_TO_SOLVE: u32 = 2;
/// How many answered problems are remembered.
const MAX_SEEN: usize = 40;

/// A learner's record in one kind of problem.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Record {
    is_solved: bool,
    streak: u32,
    /// The fingerprints of recently seen problems, the latest first.
    seen: Vec<u32>,
}

impl Record {
    /// Reads a kind's record, which is empty if it has none that can be read.
    pub fn read(store: &dyn Store, lesson: &str, kind: &str) -> Self {
        let stored = store.get(&key(lesson, kind));
        stored.as_deref().and_then(Self::parse).unwrap_or_default()
    }

    /// Whether the kind has ever been solved. A later slip does not undo that.
    pub fn is_solved(&self) -> bool {
        self.is_solved
    }

    /// How many fresh problems in a row were right.
    pub fn streak(&self) -> u32 {
        self.streak
    }

    /// Whether the problem with a fingerprint has been answered recently.
    pub fn has_seen(&self, fingerprint: u64) -> bool {
        self.seen.contains(&(fingerprint as u32))
    }

    /// Notes that a problem's answer has been seen, and returns whether the problem was fresh.
    pub fn see(&mut self, fingerprint: u64) -> bool {
        let is_fresh = !self.has_seen(fingerprint);
        if !is_fresh {
            self.seen.retain(|seen| *seen != fingerprint as u32);
            // A repeat suggests that this kind has few distinct problems. Forget the oldest, so
            // that it becomes fresh again and the learner never runs out of problems that count.
            self.seen.pop();
        }
        self.seen.insert(0, fingerprint as u32);
        self.seen.truncate(MAX_SEEN);
        is_fresh
    }

    /// Notes the first answer to a problem, which counts only if the problem is fresh.
    pub fn note(&mut self, fingerprint: u64, is_right: bool) {
        if !self.see(fingerprint) {
            return;
        }
        self.streak = if is_right {
            self.streak.saturating_add(1)
        } else {
            0
        };
        self.is_solved |= self.streak >= STREAK_TO_SOLVE;
    }

    /// Stores the record. Read it just before changing it, because another tab may have changed it
    /// too.
    ///
    /// # Errors
    /// The store is full.
    pub fn save(&self, store: &dyn Store, lesson: &str, kind: &str) -> Result<(), Full> {
        let key = key(lesson, kind);
        if let Some(unreadable) = store.get(&key).filter(|text| Self::parse(text).is_none()) {
            set_aside(store, &key, &unreadable)?;
        }
        history::save(store, &key, &self.to_string())
    }

    fn parse(text: &str) -> Option<Self> {
        let mut words = text.split(' ');
        let is_solved = match words.next()? {
            "solved" => true,
            "open" => false,
            _ => return None,
        };
        let streak = words.next()?.parse().ok()?;
        let seen = words.map(|word| u32::from_str_radix(word, 16).ok());
        let mut seen = seen.collect::<Option<Vec<_>>>()?;
        seen.truncate(MAX_SEEN);
        Some(Self {
            is_solved,
            streak,
            seen,
        })
    }
}

/// The text that is stored.
impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let state = if self.is_solved { "solved" } else { "open" };
        write!(f, "{state} {}", self.streak)?;
        (self.seen.iter()).try_for_each(|fingerprint| write!(f, " {fingerprint:08x}"))
    }
}

fn key(lesson: &str, kind: &str) -> String {
    format!("{KEY_PREFIX}{lesson}.{kind}")
}

/// Merges a backup's record. The local streak is kept, because otherwise restoring a backup could
/// undo a wrong answer.
pub(crate) fn merge(store: &dyn Store, key: &str, text: &str) -> Result<Merged, Full> {
    combine(store, key, text, Record::parse, |mut local, mut other| {
        local.is_solved |= other.is_solved;
        other.seen.retain(|seen| !local.seen.contains(seen));
        local.seen.extend(other.seen);
        local.seen.truncate(MAX_SEEN);
        Ok(local.to_string())
    })
}

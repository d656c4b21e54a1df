//! The decisions of a goal whose answers the learner has been told, and when.

use faultline_session::Session;

use crate::shown::attempt_hash;
use crate::{Full, Store, history};

pub(crate) const KEY_PREFIX: &str = "faultline.revealed.v1.";
/// For this long, giving an answer that was revealed earns no credit.
pub const WAIT_MS: u64 = 10 * 60_000;
/// The most revealed answers remembered for one goal: enough for eight variants of the goal with
/// the most decisions.
const MAX_ENTRIES: usize = 64;

struct Entry {
    seed: u64,
    decision: u64,
    at_ms: u64,
}

impl Entry {
    fn parse(line: &str) -> Option<Self> {
        let mut numbers = line.split(' ').map(|word| word.parse().ok());
        Some(Self {
            seed: numbers.next()??,
            decision: numbers.next()??,
            at_ms: numbers.next()??,
        })
    }
}

/// The answers to one goal that were revealed on this device.
pub struct Revealed<'a> {
    store: &'a dyn Store,
    key: String,
    /// The revealed answers, the latest first.
    entries: Vec<Entry>,
}

impl<'a> Revealed<'a> {
    /// Reads the revealed answers of a lesson's goal.
    pub fn read(store: &'a dyn Store, slug: &str, id: &str) -> Self {
        let key = format!("{KEY_PREFIX}{slug}.{id}");
        let text = store.get(&key).unwrap_or_default();
        Self {
            entries: text.lines().filter_map(Entry::parse).collect(),
            store,
            key,
        }
    }

    /// Whether no answer was ever revealed, with any seed.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Notes that the answers to some decisions, counted from 0, are being revealed.
    ///
    /// # Errors
    /// The store is full.
    pub fn note(&mut self, seed: u64, decisions: &[usize], at_ms: u64) -> Result<(), Full> {
        for decision in decisions.iter().map(|index| *index as u64) {
            self.entries
                .retain(|entry| (entry.seed, entry.decision) != (seed, decision));
            let entry = Entry {
                seed,
                decision,
                at_ms,
            };
            self.entries.insert(0, entry);
        }
        self.entries.truncate(MAX_ENTRIES);
        let line = |entry: &Entry| format!("{} {} {}\n", entry.seed, entry.decision, entry.at_ms);
        let text: String = self.entries.iter().map(line).collect();
        history::save(self.store, &self.key, &text)
    }

    /// Notes that the attempt in a session is the learner's own practice: a win that earned no
    /// credit because it repeated revealed answers.
    ///
    /// # Errors
    /// The store is full.
    pub fn note_practice(&self, session: &Session) -> Result<(), Full> {
        history::save(self.store, &self.practice_key(), &attempt_hash(session))
    }

    /// Whether the attempt in a session is the one last noted as practice. After a reload it comes
    /// from the address, and would otherwise be mistaken for somebody else's link.
    pub fn is_practice(&self, session: &Session) -> bool {
        self.store.get(&self.practice_key()) == Some(attempt_hash(session))
    }

    fn practice_key(&self) -> String {
        format!("{}.own", self.key)
    }

    /// How long it is until a decision counts again; none if it does now. A time in the future is
    /// ignored, or a clock that was put back could lock the goal for good.
    pub fn wait_ms(&self, seed: u64, decision: usize, now_ms: u64) -> Option<u64> {
        let is_wanted = |entry: &&Entry| (entry.seed, entry.decision) == (seed, decision as u64);
        let age_ms = now_ms.checked_sub(self.entries.iter().find(is_wanted)?.at_ms)?;
        WAIT_MS.checked_sub(age_ms).filter(|left| *left > 0)
    }
}

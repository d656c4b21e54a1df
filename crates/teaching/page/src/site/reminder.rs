//! When to offer a backup, in a browser that deletes the storage of sites that go unvisited.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use faultline_saved_work::{PREFIX, Store, progress};

// The reminder's storage keys. They describe only this browser, so they lack the `faultline.`
// prefix that would put them into backups.
const BACKED_UP_HASH_KEY: &str = "faultline-backup.work";
const SAVED_AT_KEY: &str = "faultline-backup.saved";
const DECLINED_AT_KEY: &str = "faultline-backup.declined";

const MINUTES_AFTER_SAVING: u64 = 30;
const MINUTES_AFTER_DECLINING: u64 = 24 * 60;

/// The key prefixes of a learner's own writing, as opposed to progress and scores.
const WRITING_PREFIXES: [&str; 6] = ["code.", "copy.", "history.", "ran.", "stories.", "studio."];
const RESULT_PREFIXES: [&str; 7] = [
    "brief.",
    "wins.",
    "progress",
    "results.",
    "incident.",
    "puzzles.",
    "designs.",
];

/// The event that prompts a check for whether to offer a backup.
#[derive(Clone, Copy, PartialEq)]
pub enum Occasion {
    /// The site or its home page has opened, so an offer interrupts nothing.
    Arrival,
    /// The learner has written something, finished a lesson or opened another.
    Work,
}

fn has_prefix_among(prefixes: &[&str], key: &str) -> bool {
    key.strip_prefix(PREFIX)
        .is_some_and(|name| prefixes.iter().any(|prefix| name.starts_with(prefix)))
}

/// Whether a key of the store holds something that the learner has written.
pub fn is_writing(key: &str) -> bool {
    has_prefix_among(&WRITING_PREFIXES, key)
}

fn is_work(key: &str) -> bool {
    is_writing(key) || has_prefix_among(&RESULT_PREFIXES, key)
}

/// A hash of all saved work, if there is any. Settings are not work.
fn work_hash(store: &dyn Store) -> Option<u64> {
    let hash = |key: String| {
        let text = store.get(&key).filter(|text| !text.is_empty())?;
        let mut hasher = DefaultHasher::new();
        (key, text).hash(&mut hasher);
        Some(hasher.finish())
    };
    let keys = store.keys().into_iter();
    keys.filter(|key| is_work(key))
        .filter_map(hash)
        .reduce(u64::wrapping_add)
}

/// Whether to offer a backup: there is new work, and enough time has passed since the last backup
/// or declined offer.
pub fn is_due(store: &dyn Store, minute: u64, occasion: Occasion) -> bool {
    let number = |key| store.get(key)?.parse::<u64>().ok();
    let is_within = |key, minutes| number(key).is_some_and(|at| minute.abs_diff(at) < minutes);
    let is_too_soon = is_within(DECLINED_AT_KEY, MINUTES_AFTER_DECLINING)
        || (occasion == Occasion::Work && is_within(SAVED_AT_KEY, MINUTES_AFTER_SAVING));
    !is_too_soon && has_new_work(store)
}

/// Whether there is work that the last backup lacks.
pub fn has_new_work(store: &dyn Store) -> bool {
    work_hash(store)
        .is_some_and(|work_hash| store.get(BACKED_UP_HASH_KEY) != Some(work_hash.to_string()))
}

/// Whether there is work other than completed steps.
pub fn has_more_than_progress(store: &dyn Store) -> bool {
    (store.keys().iter()).any(|key| is_work(key) && key != progress::KEY)
}

/// Records that a backup has all the work there is at this minute.
pub fn note_backup(store: &dyn Store, minute: u64) {
    store.remove(DECLINED_AT_KEY);
    save_number(store, SAVED_AT_KEY, minute);
    save_number(
        store,
        BACKED_UP_HASH_KEY,
        work_hash(store).unwrap_or_default(),
    );
}

/// Records that the learner has turned an offer down.
pub fn decline(store: &dyn Store, minute: u64) {
    save_number(store, DECLINED_AT_KEY, minute);
}

fn save_number(store: &dyn Store, key: &str, number: u64) {
    // If the store is full, the offer merely comes back sooner.
    let _ = store.set(key, &number.to_string());
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;
    use std::collections::BTreeMap;

    use faultline_saved_work::Full;

    use super::Occasion::{Arrival, Work};
    use super::*;

    const CODE: &str = "faultline.code.31-echo";

    #[derive(Default)]
    struct Memory(RefCell<BTreeMap<String, String>>);

    impl Store for Memory {
        fn keys(&self) -> Vec<String> {
            self.0.borrow().keys().cloned().collect()
        }

        fn get(&self, key: &str) -> Option<String> {
            self.0.borrow().get(key).cloned()
        }

        fn set(&self, key: &str, text: &str) -> Result<(), Full> {
            self.0.borrow_mut().insert(key.into(), text.into());
            Ok(())
        }

        fn remove(&self, key: &str) {
            self.0.borrow_mut().remove(key);
        }
    }

    #[test]
    fn a_backup_is_due_only_for_work_that_the_last_one_lacks() -> Result<(), Full> {
        let store = Memory::default();
        store.set("faultline.theme", "dark")?;
        store.set("faultline.progress", "")?;
        assert!(!is_due(&store, 0, Arrival));
        store.set(CODE, "x = 1")?;
        assert!(is_due(&store, 0, Work));
        note_backup(&store, 0);
        store.set("faultline.theme", "light")?;
        assert!(!is_due(&store, 100_000, Arrival));
        store.set(CODE, "x = 2")?;
        assert!(is_due(&store, 1, Arrival));
        assert!(!is_due(&store, 29, Work));
        assert!(is_due(&store, 30, Work));
        Ok(())
    }

    #[test]
    fn declining_lasts_a_day_even_if_the_clock_was_wrong() -> Result<(), Full> {
        let store = Memory::default();
        store.set(CODE, "x = 1")?;
        decline(&store, 10_000);
        let due = [10_000, 11_439, 11_440, 0].map(|minute| is_due(&store, minute, Arrival));
        assert_eq!(due, [false, false, true, true]);
        Ok(())
    }
}

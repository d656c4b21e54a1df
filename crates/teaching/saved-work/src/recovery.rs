//! Stored values that could not be read are kept under `<key>.unreadable`, until a release can read
//! them.

use faultline_lesson::Course;

use crate::merge::{Merged, merge};
use crate::progress::{self, Progress};
use crate::results::{self, Results};
use crate::{Full, PREFIX, Store, history};

const UNREADABLE_SUFFIX: &str = ".unreadable";

/// Keeps a copy of an unreadable value, beside any that were set aside before.
///
/// # Errors
/// There is no room for the copy.
pub fn set_aside(store: &dyn Store, key: &str, text: &str) -> Result<(), Full> {
    let mut aside_key = format!("{key}{UNREADABLE_SUFFIX}");
    let mut number = 1;
    while store.get(&aside_key).is_some_and(|other| other != text) {
        number += 1;
        aside_key = format!("{key}{UNREADABLE_SUFFIX}.{number}");
    }
    history::save(store, &aside_key, text)
}

/// The key that a value had before it was set aside; none for an ordinary key.
pub fn original_key(key: &str) -> Option<&str> {
    let (original, _) = key.rsplit_once(UNREADABLE_SUFFIX)?;
    original.starts_with(PREFIX).then_some(original)
}

/// Merges back whatever can be read now. `is_setting` says whether a text is a valid value of a
/// setting; a setting returns only if it has not been chosen again since.
///
/// # Errors
/// The store is full. Values that have not been restored stay set aside.
pub fn recover(
    store: &dyn Store,
    course: &Course,
    is_setting: fn(&str, &str) -> bool,
) -> Result<(), Full> {
    for aside_key in store.keys() {
        let Some((key, text)) =
            original_key(&aside_key).and_then(|key| Some((key, store.get(&aside_key)?)))
        else {
            continue;
        };
        match merge(store, course, key, &text)? {
            Merged::Done => store.remove(&aside_key),
            Merged::UnknownKind if is_setting(key, &text) => {
                if store.get(key).is_none() {
                    store.set(key, &text)?;
                }
                store.remove(&aside_key);
            }
            // Recover line by line, so that one damaged line does not lose the others.
            Merged::Unreadable if key == progress::KEY || key.starts_with(results::KEY_PREFIX) => {
                let (good, bad): (Vec<_>, Vec<_>) = text.lines().partition(|line| {
                    if key != progress::KEY {
                        return Results::parse(line).is_some();
                    }
                    let slug = line.split(' ').next().unwrap_or("");
                    course.lesson(slug).is_some() && Progress::parse(line).is_some()
                });
                if !good.is_empty() && merge(store, course, key, &good.join("\n"))? == Merged::Done
                {
                    store.set(&aside_key, &bad.join("\n"))?;
                }
            }
            Merged::Unreadable | Merged::UnknownKind => {}
        }
    }
    Ok(())
}

//! Local storage. It may be missing (private windows, embedded pages), full or corrupt; the page
//! then works without it and warns once.

use std::cell::RefCell;

use faultline_page::site::reminder;
use faultline_storage::measured::Measured;
use faultline_storage::{Full, Store, history, recovery};
use yew::Callback;

use super::backup_offer;

/// The warning shown when storage is full or disabled.
const UNAVAILABLE: &str = "Your work cannot be saved, because this browser's storage is full or \
     disabled. Before you close the page, copy your program or a link to your run.";
const CORRUPT: &str = "Some saved data could not be read. It has been set aside rather than \
     deleted, and is included in backups.";

thread_local! {
    /// The warnings that have been shown. This and the callback below are global, like the storage
    /// whose failures they report.
    static SHOWN_WARNINGS: RefCell<Vec<&'static str>> = const { RefCell::new(Vec::new()) };
    static ON_WARNING: RefCell<Callback<String>> = RefCell::new(Callback::noop());
}

/// Sets the callback that reports storage failures.
pub fn on_warning(notify: Callback<String>) {
    ON_WARNING.with(|slot| *slot.borrow_mut() = notify);
}

/// Reads and parses a value. Returns the default if the value is missing or cannot be parsed.
pub fn read<T: Default>(key: &str, parse: fn(&str) -> Option<T>) -> T {
    let Some(text) = get(key) else {
        return T::default();
    };
    parse(&text).unwrap_or_else(|| {
        if recovery::set_aside(&Local, key, &text).is_ok() {
            Local.remove(key);
        }
        warn_once(CORRUPT);
        T::default()
    })
}

/// Saves a text, and warns the learner if that fails.
pub fn write(key: &str, text: &str) {
    report(history::save(&Local, key, text));
}

/// Reads which of the results stored under `key` were measured by this version of the site. The
/// others may be out of date, because an update can change the simulation or a lesson.
pub(crate) fn measured(key: &str) -> Measured<'static> {
    let meta = super::dom::document().query_selector("meta[name=version]");
    let version = meta
        .ok()
        .flatten()
        .and_then(|meta| meta.get_attribute("content"));
    Measured::read(&Local, key, version.unwrap_or_default())
}

/// Warns the learner if a save failed.
pub fn report(saved: Result<(), Full>) {
    if saved.is_err() {
        warn_once(UNAVAILABLE);
    }
}

fn get(key: &str) -> Option<String> {
    match storage().map(|storage| storage.get_item(key)) {
        Some(Ok(text)) => text,
        _ => {
            warn_once(UNAVAILABLE);
            None
        }
    }
}

/// The browser's `localStorage`.
pub struct Local;

impl Store for Local {
    fn keys(&self) -> Vec<String> {
        // List all the keys in one call. Reading them by index is unreliable, because another tab
        // may change their order in between.
        let keys = storage().map(|storage| js_sys::Object::keys(&storage));
        keys.into_iter()
            .flatten()
            .filter_map(|key| key.as_string())
            .collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        get(key)
    }

    fn set(&self, key: &str, text: &str) -> Result<(), Full> {
        let storage = storage().ok_or(Full)?;
        storage.set_item(key, text).map_err(|_| Full)?;
        if reminder::is_writing(key) {
            backup_offer::note_work();
        }
        Ok(())
    }

    fn remove(&self, key: &str) {
        if let Some(storage) = storage() {
            let _ = storage.remove_item(key);
        }
    }
}

fn storage() -> Option<web_sys::Storage> {
    web_sys::window()?.local_storage().ok().flatten()
}

fn warn_once(warning: &'static str) {
    if !SHOWN_WARNINGS.with_borrow(|shown| shown.contains(&warning)) {
        SHOWN_WARNINGS.with_borrow_mut(|shown| shown.push(warning));
        ON_WARNING.with(|notify| notify.borrow().emit(warning.to_owned()));
    }
}

//! This site's part of the browser's storage. It may be missing (private windows, embedded pages), full or corrupt; the page
//! then works without it and warns once.

use std::cell::{Cell, RefCell};

use faultline_page::site::reminder;
use faultline_saved_work::measured::Measured;
use faultline_saved_work::site::SiteStore;
use faultline_saved_work::{Full, Store, history, recovery};
use yew::Callback;

use super::{backup_offer, dom};

/// The warning shown when storage is full or disabled.
const UNAVAILABLE: &str = "Your work cannot be saved, because this browser's storage is full or \
     disabled. Before you close the page, copy your program or a link to your run.";
const CORRUPT: &str = "Some saved data could not be read. It has been set aside rather than \
     deleted, and is included in backups.";

thread_local! {
    /// The warnings that have been shown. This and the callback below are global, like the storage
    /// whose failures they report.
    static SHOWN_WARNINGS: RefCell<Vec<&'static str>> = const { RefCell::new(Vec::new()) };
    static ON_WARNING: RefCell<Callback<Warning>> = RefCell::new(Callback::noop());
    /// The length of the last text that the storage refused.
    static REFUSED_BYTES: Cell<usize> = const { Cell::new(0) };
    /// The site's folder on its host. All its pages that use storage lie directly in it.
    static SITE_PATH: String = {
        let path = dom::window().location().pathname().unwrap_or_default();
        path[..path.rfind('/').map_or(0, |slash| slash + 1)].to_owned()
    };
}

/// A change in what the learner should be told about the storage.
pub enum Warning {
    /// This text now applies.
    Show(&'static str),
    /// This text no longer applies.
    Withdraw(&'static str),
}

/// Sets the callback that reports storage failures.
pub fn on_warning(notify: Callback<Warning>) {
    ON_WARNING.with(|slot| *slot.borrow_mut() = notify);
}

/// Gives this site its own copy of what earlier releases saved, on its first visit.
pub fn adopt_earlier_work() {
    for area in [Area::local(), Area::session()].into_iter().flatten() {
        area.with_site(|site| site.adopt());
    }
}

/// Reads and parses a value. Returns the default if the value is missing or cannot be parsed.
pub fn read<T: Default>(key: &str, parse: fn(&str) -> Option<T>) -> T {
    let Some(text) = Local.get(key) else {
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
    let meta = dom::document().query_selector("meta[name=version]");
    let version = meta
        .ok()
        .flatten()
        .and_then(|meta| meta.get_attribute("content"));
    Measured::read(&Local, key, version.unwrap_or_default())
}

/// Whether `static/live/lab/archive.js` has kept the figures of any live lab.
pub fn has_kept_labs() -> bool {
    let keys = Local.keys();
    keys.iter().any(|key| key.starts_with("faultline-labs.v1."))
}

/// Warns the learner if a save failed.
pub fn report(saved: Result<(), Full>) {
    if saved.is_err() {
        warn_once(UNAVAILABLE);
    }
}

/// This site's part of `localStorage`.
pub struct Local;

impl Store for Local {
    fn keys(&self) -> Vec<String> {
        Area::local().map_or_else(Vec::new, |area| area.with_site(|site| site.keys()))
    }

    fn get(&self, key: &str) -> Option<String> {
        let Some(area) = Area::local() else {
            warn_once(UNAVAILABLE);
            return None;
        };
        area.with_site(|site| site.get(key))
    }

    fn set(&self, key: &str, text: &str) -> Result<(), Full> {
        let area = Area::local().ok_or(Full)?;
        area.with_site(|site| site.set(key, text))
            .inspect_err(|Full| REFUSED_BYTES.set(text.len()))?;
        if reminder::is_writing(key) {
            backup_offer::note_work();
        }
        withdraw_warning_if_room(&area);
        Ok(())
    }

    fn remove(&self, key: &str) {
        if let Some(area) = Area::local() {
            area.with_site(|site| site.remove(key));
        }
    }
}

/// This site's part of `sessionStorage`, which survives a reload but not closing the tab.
pub struct PerTab;

impl PerTab {
    /// The text under a key.
    pub fn get(&self, key: &str) -> Option<String> {
        Area::session()?.with_site(|site| site.get(key))
    }

    /// Replaces a value. If there is no new one, or it does not fit, the stale one is removed.
    pub fn keep(&self, key: &str, text: Option<&str>) {
        if let Some(area) = Area::session()
            && text.is_none_or(|text| area.with_site(|site| site.set(key, text)).is_err())
        {
            area.with_site(|site| site.remove(key));
        }
    }
}

/// A storage area, as all sites on the host share it.
struct Area(web_sys::Storage);

impl Area {
    fn local() -> Option<Self> {
        web_sys::window()?.local_storage().ok()?.map(Self)
    }

    fn session() -> Option<Self> {
        web_sys::window()?.session_storage().ok()?.map(Self)
    }

    fn with_site<T>(&self, action: impl FnOnce(SiteStore) -> T) -> T {
        SITE_PATH.with(|path| action(SiteStore { host: self, path }))
    }
}

impl Store for Area {
    fn keys(&self) -> Vec<String> {
        // List all the keys in one call. Reading them by index is unreliable, because another tab
        // may change their order in between.
        let keys = js_sys::Object::keys(&self.0).into_iter();
        keys.filter_map(|key| key.as_string()).collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        self.0.get_item(key).ok()?
    }

    fn set(&self, key: &str, text: &str) -> Result<(), Full> {
        self.0.set_item(key, text).map_err(|_| Full)
    }

    fn remove(&self, key: &str) {
        let _ = self.0.remove_item(key);
    }
}

fn warn_once(warning: &'static str) {
    if !SHOWN_WARNINGS.with_borrow(|shown| shown.contains(&warning)) {
        SHOWN_WARNINGS.with_borrow_mut(|shown| shown.push(warning));
        tell(Warning::Show(warning));
    }
}

/// One successful save proves little, because a full storage still takes a value that does not
/// grow. So this tries a value as large as the one that was refused.
fn withdraw_warning_if_room(area: &Area) {
    const PROBE_KEY: &str = "/faultline-probe/";
    const PROBE_MARGIN_BYTES: usize = 1_000;
    if SHOWN_WARNINGS.with_borrow(|shown| shown.contains(&UNAVAILABLE))
        && (area.set(
            PROBE_KEY,
            &" ".repeat(REFUSED_BYTES.get() + PROBE_MARGIN_BYTES),
        ))
        .is_ok()
    {
        area.remove(PROBE_KEY);
        SHOWN_WARNINGS.with_borrow_mut(|shown| shown.retain(|warning| *warning != UNAVAILABLE));
        tell(Warning::Withdraw(UNAVAILABLE));
    }
}

fn tell(warning: Warning) {
    ON_WARNING.with_borrow(Callback::clone).emit(warning);
}

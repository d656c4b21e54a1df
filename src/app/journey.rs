//! The learner's path and bookmarks, as this device keeps them.

use std::cell::RefCell;

pub(crate) use faultline_page::journey::Journey;
use faultline_storage::progress::Progress;
use faultline_storage::{Store as _, bookmarks};

use super::storage::{self, Local};
use crate::content::{course, roadmap};

const PATH: &str = "faultline.path";

thread_local! {
    /// The choice made in this tab, which must hold even if the browser stores nothing.
    static CHOSEN: RefCell<Option<String>> = const { RefCell::new(None) };
}

pub(crate) fn of(progress: &Progress) -> Journey<'_> {
    Journey {
        course: course(),
        roadmap: roadmap(),
        progress,
        bookmarks: Local.get(bookmarks::KEY).unwrap_or_default(),
        choice: CHOSEN
            .with_borrow(Clone::clone)
            .or_else(|| Local.get(PATH))
            .unwrap_or_default(),
    }
}

pub(crate) fn choose_path(id: &str) {
    CHOSEN.set(Some(id.to_owned()));
    storage::write(PATH, id);
}

pub(crate) fn save_bookmark(slug: &str, step: &str) {
    let stored = Local.get(bookmarks::KEY).unwrap_or_default();
    // A bookmark is not worth a warning, nor the autosave that `storage::write` might evict.
    let _ = Local.set(bookmarks::KEY, &bookmarks::with_visit(&stored, slug, step));
}

pub(crate) fn forget_bookmarks() {
    Local.remove(bookmarks::KEY);
}

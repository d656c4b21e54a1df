//! The splash text of index.html, which stays until the first page can replace it.

use std::cell::RefCell;

use web_sys::Element;

use super::dom;

thread_local! {
    /// The splash while it is shown. It is global because the document has only one, which exists
    /// before any component does.
    static SPLASH: RefCell<Option<Element>> = const { RefCell::new(None) };
}

/// Keeps the splash on the page while `mount` runs. Yew empties the element that it mounts in, but
/// the first page is ready only some tasks later.
pub fn keep_during(mount: impl FnOnce()) {
    let splash = dom::document().get_element_by_id("starting");
    let parent = splash.as_ref().and_then(|splash| splash.parent_node());
    mount();
    if let (Some(splash), Some(parent)) = (&splash, parent) {
        let _ = parent.append_child(splash);
    }
    SPLASH.set(splash);
}

/// Whether the splash is still shown, because no page has rendered yet.
pub fn is_shown() -> bool {
    SPLASH.with_borrow(Option::is_some)
}

/// Removes the splash. Call this from `view`, because the browser may paint before `rendered`.
pub fn dismiss() {
    if let Some(splash) = SPLASH.take() {
        splash.remove();
    }
}

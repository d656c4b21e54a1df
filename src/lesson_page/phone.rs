//! Layout support for phones, beyond `static/page/phone.css`.

use crate::app::dom;

/// Whether the window is phone-sized. The query must match `static/page/phone.css`.
pub fn is_phone() -> bool {
    dom::matches("(max-width: 719px)")
}

/// Scrolls the text beneath the stage back to its start.
pub fn rewind_text() {
    if let Ok(Some(text)) = dom::document().query_selector(".sentence > .words") {
        text.set_scroll_top(0);
    }
}

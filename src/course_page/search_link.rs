//! The site menu's *Search*, which leads to the home page's search field.

use faultline_session::sharing::Address;
use gloo_timers::callback::Timeout;

use crate::app::dom;

const FIELD: &str = "find";
const POLL_MS: u32 = 30;

/// Focuses the field if the address asks for it.
pub fn follow() {
    if Address::is_search(&dom::fragment()) {
        // Reset the address, or a second click on Search would not change it and so would do
        // nothing.
        dom::replace_fragment(&Address::Course.to_string());
        focus_when_drawn();
    }
}

/// Focuses the search field once it exists. The home page draws it only after its first screen.
fn focus_when_drawn() {
    let poll = || match dom::document().get_element_by_id(FIELD) {
        Some(field) => {
            dom::focus(FIELD);
            field.scroll_into_view();
        }
        None if Address::parse(&dom::fragment()) == Ok(Address::Course) => focus_when_drawn(),
        None => {}
    };
    Timeout::new(POLL_MS, poll).forget();
}

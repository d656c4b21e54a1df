//! The browser's address bar. The page updates it only if nothing else has changed it meanwhile.

use faultline_session::sharing::Address;

use crate::app::dom;

/// Set while the address lags behind the run, so that tests can wait for it.
const IS_STALE: &str = "data-address-stale";

pub struct AddressBar {
    /// The fragment that the page opened with, or wrote last.
    last_fragment: String,
}

impl AddressBar {
    pub fn new() -> Self {
        Self {
            last_fragment: dom::fragment(),
        }
    }

    /// Returns the fragment to open with. If it has a `sweep=` parameter, that is dropped from the
    /// remembered fragment, because the sweep dialog manages it from now on.
    pub fn take_opening(&mut self) -> String {
        let opening = self.last_fragment.clone();
        if Address::sweep_in(&opening).is_some() {
            let parts = opening.split_inclusive(['?', '&']);
            self.last_fragment = parts.filter(|part| !part.starts_with("sweep=")).collect();
        }
        opening
    }

    pub fn mark_stale(&self) {
        dom::flag(IS_STALE, true);
    }

    pub fn write(&mut self, address: Option<&str>) {
        // Leave the address alone if something else has changed it: the reader may have followed a
        // link whose `hashchange` has yet to arrive.
        if let Some(address) = address.filter(|_| dom::fragment() == self.last_fragment) {
            self.replace(address);
        }
        dom::flag(IS_STALE, false);
    }

    /// Restores the page's own fragment after *Plot a sweep* has replaced it.
    pub fn restore(&mut self) {
        self.replace(&format!(
            "#{}",
            self.last_fragment.trim_end_matches(['?', '&'])
        ));
    }

    fn replace(&mut self, address: &str) {
        dom::replace_fragment(address);
        // Read the fragment back, because the browser may have escaped it or refused the change.
        self.last_fragment = dom::fragment();
    }
}

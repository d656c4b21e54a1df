//! Stores a draft, the text of a design that is being typed, until it is applied or discarded.
//!
//! One draft comes back under *Edit as text*. Any other, such as a second tab's or a file that is
//! being corrected, is listed among the designs. A draft only ever replaces its own last version.

use faultline_saved_work::studio::{self, DRAFT};
use faultline_saved_work::{Full, Store, history};

use super::library::Storage;

/// Where in the browser's storage a draft is kept.
#[derive(Default, PartialEq)]
pub(super) enum DraftLocation {
    #[default]
    Nowhere,
    /// Under *Edit as text*, unless another tab has since replaced this text.
    Main(String),
    /// In the list, under this key.
    Listed(String),
}

impl DraftLocation {
    /// Stores the next version. If that fails, the last one stays.
    pub fn save(
        &mut self,
        storage: &dyn Storage,
        text: &str,
        may_be_main: bool,
    ) -> Result<(), Full> {
        let store = storage.store();
        let next = if may_be_main && (self.is_main(store) || store.get(DRAFT).is_none()) {
            history::save(store, DRAFT, text)?;
            Self::Main(text.to_owned())
        } else {
            let key = studio::draft_key(text);
            if store.get(&key).is_none() {
                studio::save_draft(store, text, storage.now_ms())?;
                Self::Listed(key)
            } else if *self == Self::Listed(key) {
                return Ok(());
            } else {
                // The text matches another stored draft. Claim no place, so that the next save does
                // not delete that draft.
                Self::Nowhere
            }
        };
        if *self != next {
            self.clear(store);
        }
        *self = next;
        Ok(())
    }

    pub fn clear(&mut self, store: &dyn Store) {
        match &*self {
            Self::Listed(key) => store.remove(key),
            _ if self.is_main(store) => store.remove(DRAFT),
            _ => {}
        }
        *self = Self::Nowhere;
    }

    fn is_main(&self, store: &dyn Store) -> bool {
        matches!(self, Self::Main(text) if store.get(DRAFT).as_ref() == Some(text))
    }
}

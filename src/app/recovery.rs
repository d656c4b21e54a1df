//! Retries stored values that once failed to parse. `storage::read` moves such a value to another
//! key instead of deleting it.

use faultline_page::site::theme::Choice;
use faultline_saved_work::{Store, recovery};

use super::storage::{self, Local};
use super::{LetterKeys, theme};
use crate::content::{LoadFailed, course};
use crate::lazy::lazy;

lazy! { recovery:
    fn load() -> Result<fn(), LoadFailed> {
        Ok(|| storage::report(recovery::recover(&Local, course(), is_setting)))
    }
}

/// Restores the set-aside values that can now be read, and returns whether there were any to try.
/// The parsers are loaded only if there are.
pub async fn attempt() -> bool {
    let is_due = Local
        .keys()
        .iter()
        .any(|key| recovery::original_key(key).is_some());
    is_due && load().await.map(|recover| recover()).is_ok()
}

fn is_setting(key: &str, text: &str) -> bool {
    match key {
        theme::KEY => Choice::parse(text).is_some(),
        LetterKeys::KEY => LetterKeys::parse(text).is_some(),
        _ => false,
    }
}

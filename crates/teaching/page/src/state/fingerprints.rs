//! Whether a link still replays as it did for its author.

use faultline_run::SavedRun;
use faultline_session::Session;

use crate::Notice;

/// The link's runs that have yet to be checked. One without a fingerprint is from a release that
/// saved none.
pub(crate) struct Fingerprints(Vec<SavedRun>);

impl Fingerprints {
    pub fn new(expected: Vec<SavedRun>) -> Self {
        Self(expected)
    }

    /// Checks each run once, as soon as it is on the stage and recorded. There is one notice at most.
    pub fn check(&mut self, session: &Session) -> Option<Notice> {
        let mut notice = None;
        self.0.retain(|saved| {
            let found = session.fingerprint_of(&saved.run);
            if found.is_some() && found != saved.fingerprint {
                notice = Some(match saved.fingerprint {
                    Some(_) => Notice::ReplaysDifferently,
                    None => Notice::SavedByOlderVersion,
                });
            }
            found.is_none()
        });
        if notice.is_some() {
            self.0.clear();
        }
        notice
    }
}

//! The test feedback that a grader's link carries along with its run.
//!
//! The feedback's text is stored in the link because the page could not reproduce it: the run may
//! have a private seed, and shrinking has changed its faults.

use faultline_run::{decode, encode, from_bytes};
use faultline_systems::text::shortened;

use super::Row;
use crate::fragment;

/// Characters kept of each text.
const CHARS_MAX: usize = 600;

/// The frozen layout: the scenario's name, what was expected and what was found.
type Stored = [String; 3];

/// Why a run did not pass. It comes from a link, so it is only ever shown as text.
#[derive(Clone, Debug, PartialEq)]
pub struct Feedback {
    /// The scenario's name.
    pub scenario: String,
    /// The requirement.
    pub expected: String,
    /// A description of the actual behaviour.
    pub found: String,
}

impl Feedback {
    /// Reads the code that follows `test=` in an address; none if it is damaged.
    pub fn from_link(code: &str) -> Option<Self> {
        let (_, bytes) = decode(code).ok()?;
        let stored: Stored = from_bytes(&bytes).ok()?;
        let [scenario, expected, found] = stored.map(|text| shortened(&text, CHARS_MAX));
        Some(Self {
            scenario,
            expected,
            found,
        })
    }

    /// The code for a scenario's name, what was expected and what was found.
    pub fn link_code(texts: [&str; 3]) -> Option<String> {
        let stored: Stored = texts.map(|text| shortened(text, CHARS_MAX));
        encode(&stored).ok()
    }
}

impl Row {
    /// Adds [`Feedback`] to the link of its failure, for someone who gets only that link.
    pub fn explain_link(&mut self) {
        let Some(failure) = &mut self.failure else {
            return;
        };
        let found = match failure.line {
            Some(line) => &format!("{} (line {line})", failure.found),
            None => &failure.found,
        };
        let code = Feedback::link_code([&self.name, &failure.expected, found]);
        if let (Some(link), Some(code)) = (&mut failure.link, code) {
            *link = fragment::with_test(link, &code);
        }
    }
}

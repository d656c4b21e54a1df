//! To be written.

use faultline_systems::{Lab, Value};

use super::{Finding, Topic};
use crate::Question;

pub(super) struct RateLimiting;

impl Topic for RateLimiting {
    fn questions(&self) -> &'static [Question] {
        &[]
    }

    fn phrase(&self, _: &str, _: Value) -> Option<String> {
        None
    }

    fn finding(&self, after: &Lab, before: Option<&Lab>) -> Finding {
        crate::sentence::from_headline(after, before)
    }
}

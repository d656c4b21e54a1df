//! The sentences that accompany a step while it plays.

use faultline_sim::Time;
use serde::{Deserialize, Serialize};

/// A sentence, and the moment of the run from which it is true.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Caption {
    /// The moment.
    pub at: Time,
    /// The sentence, as plain text.
    pub words: String,
}

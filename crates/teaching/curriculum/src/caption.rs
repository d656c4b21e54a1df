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

/// The captions that an author wrote for a step's button.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct StepCaptions {
    /// The step's id.
    pub step: String,
    /// The id of the step that followed this one when the captions were written. If a course's
    /// edits put another step there, the button plays something different, and the captions no
    /// longer apply.
    pub next: String,
    /// The captions, in time order.
    pub captions: Vec<Caption>,
}

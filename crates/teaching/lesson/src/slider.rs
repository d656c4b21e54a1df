//! The setting that a lesson's step offers as a slider.

use serde::{Deserialize, Serialize};

/// A step's slider.
///
/// Trying its values takes runs, so a compiled lesson has it as its author wrote it. The compiler's
/// `offered_slider` fills in the label and the stops.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Slider {
    /// The parameter that it sets.
    pub param: String,
    /// Its name beside the track.
    pub label: String,
    /// The id of the only pane that it changes; empty for all of them.
    pub pane: String,
    /// Its values in ascending order, as the parameter reads them. The page adds the run's own.
    pub stops: Vec<String>,
    /// The sentence on its result, with placeholders for figures; empty for the headline's figure.
    pub says: String,
    /// Whether it comes from the article's figure, and so is offered only if its runs are quick.
    #[serde(skip)]
    pub is_from_article: bool,
}

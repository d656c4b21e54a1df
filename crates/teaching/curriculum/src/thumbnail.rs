//! A lesson's picture on the home page.

use faultline_view::display::DisplayList;
use serde::{Deserialize, Serialize};

/// The optional file in a lesson's folder.
pub const FILE: &str = "thumbnail.svg";

/// Where the picture comes from.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[allow(
    clippy::large_enum_variant,
    reason = "boxing would change a released variant"
)]
pub enum Thumbnail {
    /// The text of the lesson's [`FILE`].
    Svg(String),
    /// Without that file, the mechanism of its reference run.
    Shapes(DisplayList),
}

//! A lesson's picture on the home page.

use faultline_view::display::DisplayList;
use serde::{Deserialize, Serialize};

/// The optional file in a lesson's folder.
pub const FILE: &str = "thumbnail.svg";

/// Where the picture comes from.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[allow(
    clippy::large_enum_variant,
    reason = "a course has only one for each lesson"
)]
pub enum Thumbnail {
    /// The text of the lesson's [`FILE`].
    Svg(String),
    /// The drawing of the mechanism in the lesson's reference run, for a lesson without that file.
    Shapes(DisplayList),
}

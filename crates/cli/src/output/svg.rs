//! The picture at the end of a run.

use faultline_systems::Lab;
use faultline_systems::studio::{self, picture::Sheet};
use faultline_view::display::Size;
use faultline_view::svg;
use faultline_view::theme::Theme;

/// The picture's size, which fits a stage with its read-outs beside it, as a slide or a document
/// shows it.
const WIDTH: f32 = 1100.0;
const HEIGHT: f32 = 720.0;

/// The view at the cursor, as a picture that stands alone.
pub fn picture(lab: &Lab) -> String {
    if lab.info().name == studio::INFO.name {
        return Sheet::of(&[("", lab)]).svg(&Theme::LIGHT);
    }
    svg::view(&lab.view(), Size::new(WIDTH, HEIGHT), &Theme::LIGHT)
}

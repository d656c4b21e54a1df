//! A second chart, for panes with room to spare.

use faultline_view::picture::{Block, column, either, strut, with_least_height};

/// The minimum pane height for a second chart, in multiples of the font size. It is taller than a
/// lesson's stage.
const HEIGHT_MIN: f32 = 23.51;
/// The minimum pane width for a second chart. It excludes phones, whose stage may be very tall.
const WIDTH_MIN: f32 = 34.375;

/// Puts `detail` beneath `main`, but only in a pane that is taller than a lesson's stage, because a
/// step of a lesson should show only one chart.
pub(crate) fn with_detail(main: Block, detail: Block) -> Block {
    let both = column([
        main.clone().high(3.0),
        detail.high(2.0),
        strut(WIDTH_MIN, 0.0),
    ])
    .gap(0.3);
    either([with_least_height(both, HEIGHT_MIN), main])
}

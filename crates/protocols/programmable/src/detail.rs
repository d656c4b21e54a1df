//! A second chart, for panes with room to spare.

use faultline_view::picture::{Block, column, drawing, either, row};

/// An empty drawing of this height cannot shrink enough to fit a lesson's stage.
const STRUT: f32 = 684.0;
/// Nor can one of this width fit a phone, whose stage may be very tall.
const BEAM: f32 = 1_000.0;

/// Puts `detail` beneath `main`, but only in a pane that is taller than a lesson's stage, because a
/// step shows one picture.
pub(crate) fn with_detail(main: Block, detail: Block) -> Block {
    let both = column([
        main.clone().high(3.0),
        detail.high(2.0),
        drawing(BEAM, 1.0, |_| {}),
    ])
    .gap(0.3);
    let tall = row([both.wide(1.0).high(1.0), drawing(1.0, STRUT, |_| {})]).gap(0.0);
    either([tall, main])
}

//! How the mechanism and the result pictures share the stage. `static/page/stage.css` lays the
//! page out in the same proportions.

use serde::{Deserialize, Serialize};

use crate::display::{Rect, Size};

/// The mechanism's share of the width when the results are beside it.
const MECHANISM_SHARE: f32 = 0.58;
/// The smallest stage on which the mechanism and the results are legible side by side, in pixels at
/// scale 1.
const MIN_SIZE_FOR_BOTH: (f32, f32) = (1_080.0, 330.0);
/// The stage width in pixels below which the results of several runs are stacked vertically.
pub const NARROW: f32 = 660.0;
/// The gaps between columns and between rows.
const GAP: (f32, f32) = (32.0, 12.0);

/// The parts of the stage that are shown.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Shown {
    /// The mechanism, with the results beside it.
    #[default]
    Both,
    /// The mechanism alone.
    Mechanism,
    /// The results alone.
    Result,
}

/// Whether a stage is large enough for [`Shown::Both`].
#[must_use]
pub fn has_room_for_both(stage: Size) -> bool {
    stage.width >= MIN_SIZE_FOR_BOTH.0 * stage.scale
        && stage.height >= MIN_SIZE_FOR_BOTH.1 * stage.scale
}

/// The canvases of a stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Arrangement {
    /// The mechanism's canvas, if it is shown.
    pub mechanism: Option<Rect>,
    /// A canvas for each run's result; empty if results are not shown.
    pub results: Vec<Rect>,
}

impl Arrangement {
    /// Divides a stage. With `stacked`, results are never side by side.
    #[must_use]
    pub fn new(stage: Size, shown: Shown, panes: usize, stacked: bool) -> Self {
        let canvas = Rect::new(0.0, 0.0, stage.width, stage.height);
        let (mechanism, rest) = match shown {
            Shown::Mechanism => (Some(canvas), None),
            Shown::Result => (None, Some(canvas)),
            Shown::Both => {
                let (left, rest) = canvas.split_left(stage.width * MECHANISM_SHARE);
                (Some(left), Some(rest.split_left(GAP.0).1))
            }
        };
        let in_rows = stacked || shown == Shown::Both || stage.width < NARROW;
        let cell = |rest: Rect, index: usize| {
            let count = panes as f32;
            let index = index as f32;
            if in_rows {
                let pitch = (rest.height + GAP.1) / count;
                Rect::new(rest.x, rest.y + index * pitch, rest.width, pitch - GAP.1)
            } else {
                let pitch = (rest.width + GAP.0) / count;
                Rect::new(rest.x + index * pitch, rest.y, pitch - GAP.0, rest.height)
            }
        };
        let results = rest.map(|rest| (0..panes).map(|index| cell(rest, index)).collect());
        Self {
            mechanism,
            results: results.unwrap_or_default(),
        }
    }
}

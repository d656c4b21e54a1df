//! The key that a reader moves round a hash ring.

use super::{CONTROLS, Pen};
use crate::display::{Bounds, Point, TargetKind};
use crate::panel::Label;

/// The id of the key's target.
pub const RING_KEY: &str = "ring-key";
/// The command that shows where a key hashes to. Typing into this command's text field moves the
/// key on the ring instead of giving the command.
pub const LOCATE: &str = "locate";

/// Where the reader wants the key. Angles are in turns, clockwise from the top.
#[derive(Clone, Debug, PartialEq)]
pub enum KeyMove {
    /// To the key whose hash is nearest to an angle.
    To(f32),
    /// To the first key that is at least this far away; anticlockwise if it is negative.
    By(f32),
    /// To the key of this name.
    Named(String),
}

/// The key that a move leads to.
#[derive(Clone, Debug, PartialEq)]
pub struct FoundKey {
    /// Its name.
    pub name: Label,
    /// A sentence that names its owner.
    pub summary: String,
}

impl Pen<'_> {
    /// Whether the picture is on an interactive page. Only such a page sets a hint, so the hint
    /// serves as the test.
    #[must_use]
    pub fn is_interactive(&self) -> bool {
        self.shows(CONTROLS) && !self.focus.hint.is_empty()
    }

    /// Lets the reader drag the key at a point round the centre of its ring.
    pub fn ring_key(&mut self, at: Point, ring_center: Point) {
        if !self.is_interactive() {
            return;
        }
        let bounds = Bounds::Circle {
            center: at,
            radius: self.unit * 0.7,
        };
        self.list.set_pivot(ring_center);
        self.list
            .add_target(TargetKind::Key, bounds, RING_KEY, |out| {
                out.push_str("The yellow key. Drag it round the ring, or press Up and Down");
            });
    }
}

//! A picture beside the stage, such as the diagram or the log, painted in the player's frames.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use super::Player;
use crate::app::dom;

/// The largest share of playback time that painting may take, so a crowded picture is painted only
/// in every third or fourth frame. The gap between paints never exceeds `MAX_GAP_MS`.
const TIME_SHARE: f64 = 0.06;
const MAX_GAP_MS: f64 = 200.0;

/// The picture is painted for as long as this is kept.
pub struct SidePicture {
    pub(super) player: Player,
    pub(super) slot: Rc<Slot>,
}

/// A side picture's work in one frame.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum FrameTask {
    /// Process new events without painting. There are few per frame, but many after skipped frames.
    Follow,
    /// Process new events, and paint.
    Paint,
}

pub(super) struct Slot {
    work: RefCell<Box<dyn FnMut(FrameTask) -> bool>>,
    /// A repaint was requested, or events remain to be processed.
    pub dirty: Cell<bool>,
    pub visible: Cell<bool>,
    /// When the picture was last painted, how long that took, and how long to wait before painting
    /// again, all in milliseconds.
    painted_ms: Cell<f64>,
    took_ms: Cell<f64>,
    gap_ms: Cell<f64>,
}

impl SidePicture {
    /// Paints it in the next frame, whether or not the stage has something new.
    pub fn repaint(&self) {
        self.slot.dirty.set(true);
        self.player.0.borrow_mut().request();
    }

    /// Records whether the picture is on screen.
    pub fn set_visible(&self, visible: bool) {
        self.slot.visible.set(visible);
        self.player.0.borrow_mut().request();
    }
}

impl Slot {
    pub fn new(work: Box<dyn FnMut(FrameTask) -> bool>) -> Self {
        Self {
            work: RefCell::new(work),
            dirty: Cell::new(true),
            visible: Cell::new(true),
            painted_ms: Cell::new(0.0),
            took_ms: Cell::new(0.0),
            gap_ms: Cell::new(0.0),
        }
    }

    /// Whether it needs painting regardless of the stage.
    pub fn needs_paint(&self) -> bool {
        self.visible.get() && self.dirty.get()
    }

    /// Whether it is skipping frames because its last painting was slow.
    pub fn is_skipping_frames(&self, now_ms: f64) -> bool {
        now_ms - self.painted_ms.get() < self.gap_ms.get()
    }

    /// Processes new events without painting.
    pub fn follow(&self) {
        self.work.borrow_mut()(FrameTask::Follow);
    }

    pub fn paint_now(&self, now_ms: f64, late_ms: f64) {
        let begun_ms = dom::clock_ms();
        let again = self.work.borrow_mut()(FrameTask::Paint);
        self.painted_ms.set(now_ms);
        // Work that continues in the next frame counts towards the same picture.
        let before_ms = if self.dirty.replace(again) {
            self.took_ms.get()
        } else {
            0.0
        };
        let took_ms = before_ms + dom::clock_ms() - begun_ms;
        self.took_ms.set(took_ms);
        let gap_ms = (took_ms.max(late_ms) / TIME_SHARE).min(MAX_GAP_MS);
        self.gap_ms.set(gap_ms);
    }
}

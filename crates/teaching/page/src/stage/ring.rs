//! The key that the reader moves round a hash ring. Looking at another key changes only the
//! picture, so it is not a command: the lesson keeps its step, and the timeline and Undo stay as
//! they are.

use std::f32::consts::TAU;

use faultline_session::Session;
use faultline_view::Label;
use faultline_view::display::Point;
use faultline_view::mechanism::ring_key::{KeyMove, LOCATE};

use crate::LessonState;

/// How far an arrow key moves the key, in turns.
const ARROW_STEP: f32 = 1.0 / 36.0;

/// The move to a pointer's direction from the centre of the ring.
pub fn towards(pointer: Point, center: Point) -> KeyMove {
    let turn = (pointer.x - center.x).atan2(center.y - pointer.y) / TAU;
    KeyMove::To(turn.rem_euclid(1.0))
}

/// The move for an arrow key. Only Up and Down move round the ring, because Left and Right move the
/// focus to the stage's other targets, as in a toolbar.
pub fn arrow_move(pressed: &str) -> Option<KeyMove> {
    match pressed {
        "ArrowUp" => Some(KeyMove::By(ARROW_STEP)),
        "ArrowDown" => Some(KeyMove::By(-ARROW_STEP)),
        _ => None,
    }
}

/// The reader's key. It lasts until the step changes, or a command picks another key.
pub(crate) struct MovedKey {
    pub name: Label,
    step: usize,
    lookups: Vec<String>,
}

impl MovedKey {
    pub fn new(name: Label, session: &Session) -> Self {
        Self {
            name,
            step: session.step_index(),
            lookups: lookups(session),
        }
    }

    pub fn has_lapsed(&self, session: &Session) -> bool {
        self.step != session.step_index() || self.lookups != lookups(session)
    }
}

/// The commands on the timeline that pick a key.
fn lookups(session: &Session) -> Vec<String> {
    (session.commands().into_iter())
        .filter(|command| matches!(command.words().verb(), "lookup" | LOCATE))
        .map(|command| command.text)
        .collect()
}

impl LessonState {
    pub(crate) fn move_key(&mut self, pane: usize, key_move: &KeyMove) {
        let Some(found) = self.playback.view(pane).mechanism.find_key(key_move) else {
            // A learner's hash function runs only inside the run, so look the key up with a
            // command. The command also explains why a key is invalid.
            if let KeyMove::Named(name) = key_move {
                self.inject(&format!("{LOCATE} {name}"));
            }
            return;
        };
        self.dismiss_popover();
        self.status.clear_refusal();
        self.playback.show_key(Some(found.name));
        if !matches!(key_move, KeyMove::To(_)) {
            self.status.announce(found.summary);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pointer_s_angle_counts_clockwise_from_the_top() {
        let center = Point::new(200.0, 100.0);
        for turn in [0.01, 0.25, 0.5, 0.75, 0.99] {
            let KeyMove::To(found) = towards(center.at_turn(80.0, turn), center) else {
                panic!("not an angle");
            };
            assert!((found - turn).abs() < 1e-4, "{found} for {turn}");
        }
    }
}

//! Ignores late presses. A press that was aimed at *Skip ahead* must not land on the button that
//! has just replaced it, or an explanation would go unread.

use crate::intent::Intent;
use crate::keys::Press;
use crate::{Effect, LessonState, Message, Timer};

/// How long presses are ignored: longer than a reaction or a double click, but too short to read a
/// sentence. `tests/e2e/src/timers.js` identifies the timer by this length.
const LATE_PRESS_MS: u32 = 650;

impl LessonState {
    /// Whether the main button has only just appeared, so that a press of it would be ignored.
    pub fn is_button_new(&self) -> bool {
        self.is_button_new
    }

    /// Briefly ignores presses of the main button. Call it when playback ends and there is text to
    /// read.
    pub(crate) fn ignore_late_presses(&mut self) {
        self.is_button_new = true;
        self.emit(Effect::StartTimer(Timer::LatePress, LATE_PRESS_MS));
    }

    /// Returns whether the message is a late press, which is to be ignored.
    pub(super) fn swallows_late_press(&mut self, message: &Message) -> bool {
        match message {
            Message::Press(Press::Onward | Press::Advance) | Message::Answer(_) => {
                self.is_button_new
            }
            // On a phone, a goal's choices take the button's place.
            Message::Intent(Intent::Inject(_)) if self.activity.awaits_choice() => {
                self.is_button_new
            }
            // Any other input shows that the reader has seen the new button.
            Message::Press(_) | Message::Intent(Intent::Inject(_) | Intent::Step(_)) => {
                self.is_button_new = false;
                false
            }
            _ => false,
        }
    }
}

//! Translates a key into a [`Press`] for the page's current mode, and filters out accidental
//! repeats.

use super::{Press, REMOTE_KEYS, look_up, meaning};

/// A second press within this time is treated as accidental, such as a button's bounce.
const DOUBLE_PRESS_MS: f64 = 350.0;

/// A key that has gone down.
#[derive(Clone, Debug, Default)]
pub struct Key {
    /// The name that the browser reports.
    pub name: String,
    /// Its place on the keyboard, such as `Digit1`.
    pub code: String,
    /// Shift is down too.
    pub has_shift: bool,
    /// It is repeating, because it has not been released.
    pub is_held: bool,
    /// When it went down, which on a busy page is well before it is handled.
    pub at_ms: f64,
}

/// Translates a non-Latin letter to the Latin letter on the same physical key. Other names are
/// returned unchanged.
pub fn on_latin_keys(name: String, code: &str) -> String {
    match code.strip_prefix("Key") {
        Some(letter) if !name.is_ascii() => letter.to_owned(),
        _ => name,
    }
}

/// The state of the page that a key's meaning depends on.
#[derive(Clone, Copy, Debug, Default)]
pub struct Mode {
    /// Single letters, digits and signs act as hot-keys.
    pub has_letters: bool,
    /// A vote is on the screen, so digits count raised hands instead of opening panels.
    pub has_vote: bool,
    /// Keys may come from a remote control.
    pub has_remote: bool,
    /// The page has steps for a remote control's arrows to move through.
    pub has_steps: bool,
}

impl Mode {
    /// Translates a key into its action in this mode.
    pub fn meaning(self, key: &Key) -> Option<Press> {
        let is_character = key.name.chars().count() == 1 && key.name != " ";
        if is_character && !self.has_letters {
            return None;
        }
        if let Some(raised_hand) = raised_hand(key).filter(|_| self.has_vote) {
            return Some(raised_hand);
        }
        let remote = look_up(REMOTE_KEYS, &key.name).filter(|press| match press {
            Press::Resume => true,
            // French keyboards need Shift for a full stop.
            Press::Blank => !key.has_shift || key.name == ".",
            _ => !key.has_shift && self.has_steps,
        });
        match remote.filter(|_| self.has_remote).or(meaning(&key.name))? {
            Press::Vote if key.has_shift => Some(Press::SecondVote),
            Press::SlowMotion if key.has_shift && self.has_remote => Some(Press::OwnQuestion),
            Press::JoinCode if key.has_shift => Some(Press::LiveRoom),
            Press::Onward | Press::Advance
                if key.has_shift && (self.has_steps || self.has_vote) =>
            {
                Some(Press::Reveal)
            }
            press => Some(press),
        }
    }
}

/// Reads a digit key as adding a raised hand, or removing one with Shift. It uses the key's code,
/// because Shift with a digit gives a different sign on each layout.
fn raised_hand(key: &Key) -> Option<Press> {
    let digit = key
        .code
        .trim_start_matches("Digit")
        .trim_start_matches("Numpad");
    let choice = digit.parse::<usize>().ok()?.checked_sub(1)?;
    Some(Press::Hand(choice, if key.has_shift { -1 } else { 1 }))
}

/// The recent keys of one window.
#[derive(Debug, Default)]
pub struct Keyboard {
    last: Option<(Press, f64)>,
}

impl Keyboard {
    /// Whether a press counts. While presenting or voting, a key that is held or pressed twice acts
    /// only once.
    pub fn accepts(&mut self, key: &Key, press: Press, mode: Mode) -> bool {
        use Press::{Advance, Back, Backward, Blank, Close, Forward, Onward, Reveal};
        if !(mode.has_remote || mode.has_vote) || matches!(press, Forward | Back) {
            return true;
        }
        let is_quick_repeat =
            |(last, at_ms): (Press, f64)| last == press && key.at_ms - at_ms < DOUBLE_PRESS_MS;
        let is_double = matches!(press, Advance | Backward | Blank | Close | Onward | Reveal)
            && self.last.is_some_and(is_quick_repeat);
        if key.is_held || is_double {
            return false;
        }
        self.last = Some((press, key.at_ms));
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_alphabets_have_the_same_keys() {
        let read = |name: &str, code| on_latin_keys(name.to_owned(), code);
        assert_eq!(read("л", "KeyK"), "K");
        assert_eq!(read("k", "KeyE"), "k", "Dvorak's own letter counts");
        assert_eq!(read("?", "Minus"), "?");
    }
}

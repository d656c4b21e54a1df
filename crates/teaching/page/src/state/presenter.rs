//! Presenter mode's state between key presses.

/// A point in a presentation that the class needs time to read, so that a hasty key press must not
/// pass it.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Stop {
    /// The question of the step at an index.
    Question(usize),
    /// The goal of the step at an index.
    Goal(usize),
    /// A goal's decision.
    Decision,
    /// The result of a vote.
    Result,
    /// The closing question at an index.
    Closing(usize),
}

/// The state of presenter mode: whether the screen is blank, and what the class is currently
/// reading.
#[derive(Debug, Default)]
pub struct Presenter {
    is_blank: bool,
    is_interrupted: bool,
    stop: Option<Stop>,
    is_stop_new: bool,
    note: Option<&'static str>,
}

impl Presenter {
    /// Whether the projected screen is black.
    pub fn is_blank(&self) -> bool {
        self.is_blank
    }

    /// Why the last key did nothing.
    pub fn note(&self) -> Option<&'static str> {
        self.note
    }

    /// Whether Escape has ended presenter mode. A remote control's start button sends Escape and F5
    /// alternately, so the Escape may have been unintended, and F5 should then resume presenting
    /// instead of reloading the page.
    pub(crate) fn is_interrupted(&self) -> bool {
        self.is_interrupted
    }

    pub(crate) fn is_stop_new(&self) -> bool {
        self.is_stop_new
    }

    pub(crate) fn set_blank(&mut self, is_blank: bool) {
        self.is_blank = is_blank;
    }

    pub(crate) fn set_interrupted(&mut self, is_interrupted: bool) {
        self.is_interrupted = is_interrupted;
    }

    pub(crate) fn set_note(&mut self, note: Option<&'static str>) {
        self.note = note;
    }

    /// Records the current stop, and returns whether it has just appeared in presenter mode.
    pub(crate) fn arrive(&mut self, stop: Option<Stop>, is_presenting: bool) -> bool {
        if std::mem::replace(&mut self.stop, stop) == stop {
            return false;
        }
        self.is_stop_new = stop.is_some() && is_presenting;
        self.is_stop_new
    }

    /// Notes that the presenter has had time to see the current stop.
    pub(crate) fn settle(&mut self) {
        self.is_stop_new = false;
    }
}

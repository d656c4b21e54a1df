//! Which part of the run the diagram shows. Times are nanoseconds.

/// The shortest window, at the highest zoom.
const MIN_WINDOW_NS: u64 = 20_000;
/// The real time for which an event stays in sight while the window follows the cursor. It sets the
/// window's initial length.
const VISIBLE_SECONDS: f64 = 6.0;
/// The cursor's position in a window that follows it, from 0 to 1. This leaves room ahead for
/// messages in flight.
const CURSOR_FRACTION: f64 = 0.78;
/// The share of the window that is left as a margin beside a revealed period.
const MARGIN: f64 = 0.15;

/// A window of time that follows the cursor, or stays where the reader put it.
#[derive(Clone, Debug, PartialEq)]
pub struct Camera {
    from: u64,
    length: u64,
    follows: bool,
    /// Whether the cursor was inside the window at the last call of `window`.
    saw_cursor: bool,
}

impl Camera {
    /// A camera that follows the cursor, with a length that suits a speed in virtual seconds per
    /// second.
    pub fn new(speed: f64) -> Self {
        Self {
            from: 0,
            length: ((speed * VISIBLE_SECONDS * 1e9) as u64).max(MIN_WINDOW_NS),
            follows: true,
            saw_cursor: true,
        }
    }

    /// The window's start and end, given the cursor and the end of the run.
    pub fn window(&mut self, cursor: u64, end: u64) -> (u64, u64) {
        self.length = self.length.clamp(MIN_WINDOW_NS.min(end.max(1)), end.max(1));
        let inside = cursor >= self.from && cursor - self.from <= self.length;
        // The cursor has just left the window, and the reader was watching it, so follow it.
        if self.saw_cursor && !inside {
            self.follows = true;
        }
        if self.follows {
            let before = (self.length as f64 * CURSOR_FRACTION) as u64;
            self.from = cursor.saturating_sub(before);
        }
        self.from = self.from.min(end.max(1) - self.length);
        self.saw_cursor = cursor >= self.from && cursor - self.from <= self.length;
        (self.from, self.from + self.length)
    }

    /// Whether it follows the cursor.
    pub fn follows(&self) -> bool {
        self.follows
    }

    /// Whether the whole run is visible.
    pub fn is_whole(&self, end: u64) -> bool {
        self.length >= end
    }

    /// The length of the window.
    pub fn length(&self) -> u64 {
        self.length
    }

    /// Follows the cursor from now on.
    pub fn follow(&mut self) {
        self.follows = true;
    }

    /// Shows the whole run.
    pub fn whole(&mut self, end: u64) {
        self.set_fixed_window(0, end);
    }

    /// Shows `factor` times as much time, keeping the moment `about` in place. Without one, the
    /// cursor stays in place, and a window that follows it goes on following.
    pub fn zoom(&mut self, factor: f64, about: Option<u64>, cursor: u64, end: u64) {
        let follows = self.follows && about.is_none();
        let middle = about.unwrap_or(if self.saw_cursor {
            cursor
        } else {
            self.from + self.length / 2
        });
        let share = middle.saturating_sub(self.from) as f64 / self.length.max(1) as f64;
        let length = (self.length as f64 * factor) as u64;
        let length = length.clamp(MIN_WINDOW_NS.min(end.max(1)), end.max(1));
        let before = (length as f64 * share.clamp(0.0, 1.0)) as u64;
        self.set_fixed_window(middle.saturating_sub(before), length);
        self.follows = follows;
    }

    /// Moves by a fraction of the window, to later times if positive.
    pub fn pan(&mut self, fraction: f64) {
        let by = (self.length as f64 * fraction.abs()) as u64;
        let from = if fraction < 0.0 {
            self.from.saturating_sub(by)
        } else {
            self.from.saturating_add(by)
        };
        self.set_fixed_window(from, self.length);
    }

    /// Moves so that the window begins there.
    pub fn begin_at(&mut self, from: u64) {
        self.set_fixed_window(from, self.length);
    }

    /// Moves only as far as is needed to see all of a stretch, or its beginning.
    pub fn reveal(&mut self, from: u64, to: u64) {
        let margin = (self.length as f64 * MARGIN) as u64;
        let last = self.from + self.length;
        if from < self.from || from > last {
            self.set_fixed_window(from.saturating_sub(margin * 2), self.length);
        } else if to > last && to - from < self.length {
            let begin = (to + margin).saturating_sub(self.length);
            self.set_fixed_window(begin.min(from), self.length);
        }
    }

    /// Zooms to a period, with a suitable margin on each side.
    pub fn close_to(&mut self, from: u64, to: u64) {
        let length = to - from;
        self.set_fixed_window(from.saturating_sub(length * 2), length * 5);
    }

    fn set_fixed_window(&mut self, from: u64, length: u64) {
        self.from = from;
        self.length = length;
        self.follows = false;
        // The window was moved deliberately, so ignore the cursor until it is in sight again.
        self.saw_cursor = false;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: u64 = 1_000_000_000;
    const END: u64 = 20 * SECOND;

    /// Six seconds long.
    fn camera() -> Camera {
        Camera::new(1.0)
    }

    #[test]
    fn the_window_follows_the_cursor_within_the_run() {
        let mut camera = camera();
        assert_eq!(camera.window(0, END), (0, 6 * SECOND));
        let (from, to) = camera.window(12 * SECOND, END);
        assert_eq!(to - from, 6 * SECOND);
        assert!(from < 8 * SECOND && to < 15 * SECOND, "{from} {to}");
        assert_eq!(camera.window(END, END), (14 * SECOND, END));
    }

    #[test]
    fn a_window_that_was_moved_stays_until_the_cursor_leaves_it() {
        let mut camera = camera();
        camera.window(10 * SECOND, END);
        camera.pan(-0.2);
        let held = camera.window(10 * SECOND, END);
        assert!(!camera.follows());
        assert_eq!(camera.window(9 * SECOND, END), held);
        let (from, _) = camera.window(END, END);
        assert!(camera.follows() && from > held.0);
        // A window that was moved elsewhere stays there while time runs.
        camera.begin_at(0);
        assert_eq!(camera.window(END, END), (0, 6 * SECOND));
        assert_eq!(camera.window(19 * SECOND, END), (0, 6 * SECOND));
    }

    #[test]
    fn zooming_keeps_the_time_under_the_pointer_in_place() {
        let mut camera = camera();
        let (from, to) = camera.window(10 * SECOND, END);
        let about = from + (to - from) / 3;
        camera.zoom(0.5, Some(about), 10 * SECOND, END);
        let (from, to) = camera.window(10 * SECOND, END);
        assert_eq!(to - from, 6 * SECOND / 2);
        assert!((from + (to - from) / 3).abs_diff(about) < 10);
        for _ in 0..100 {
            camera.zoom(0.5, None, 10 * SECOND, END);
        }
        assert_eq!(camera.length(), MIN_WINDOW_NS);
        for _ in 0..100 {
            camera.zoom(2.0, None, 10 * SECOND, END);
        }
        assert_eq!(camera.window(10 * SECOND, END), (0, END));
        assert!(camera.is_whole(END));
    }

    #[test]
    fn zooming_at_the_cursor_keeps_following_it() {
        let mut camera = camera();
        camera.window(10 * SECOND, END);
        camera.zoom(0.5, None, 10 * SECOND, END);
        assert!(camera.follows());
    }

    #[test]
    fn a_selection_outside_the_window_is_revealed() {
        let mut camera = camera();
        camera.window(2 * SECOND, END);
        camera.reveal(15 * SECOND, 16 * SECOND);
        let (from, to) = camera.window(2 * SECOND, END);
        assert!(from < 15 * SECOND && to > 16 * SECOND && !camera.follows());
        // Revealing a visible period does not move the window.
        camera.reveal(14 * SECOND, 15 * SECOND);
        assert_eq!(camera.window(2 * SECOND, END), (from, to));
    }

    #[test]
    fn a_run_of_zero_length_is_handled() {
        let mut camera = camera();
        assert_eq!(camera.window(0, 0), (0, 1));
        camera.zoom(0.5, Some(3), 0, 0);
        camera.pan(1.0);
        assert_eq!(camera.window(0, 0), (0, 1));
    }
}

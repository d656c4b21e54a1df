//! Which caption is due while a step plays, and how far time may run before it has been read.

use faultline_lesson::caption::Caption;
use faultline_sim::{Span, Time};

/// The time allowed to notice a caption, and to read each of its characters. The rates are those of
/// subtitles.
const NOTICE_MS: f64 = 400.0;
const MS_PER_CHARACTER: f64 = 50.0;

/// A step's captions, and the reader's place among them.
#[derive(Default)]
pub(crate) struct Captions {
    all: Vec<Caption>,
    /// How many have appeared.
    shown: usize,
    /// The playing time that the latest one still needs.
    unread_ms: f64,
    /// The step's own playback speed. If the reader chooses a higher one, the reading time shrinks
    /// in proportion.
    speed: f64,
}

impl Captions {
    pub fn new(all: Vec<Caption>, speed: f64) -> Self {
        Self {
            all,
            speed,
            ..Self::default()
        }
    }

    pub fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// How many have appeared.
    pub fn shown(&self) -> usize {
        self.shown
    }

    /// The text of the latest caption to have appeared.
    pub fn current(&self) -> Option<&str> {
        Some(&self.all[..self.shown].last()?.words)
    }

    pub(super) fn is_read(&self) -> bool {
        self.unread_ms <= 0.0
    }

    /// Moves to the caption that is due at the cursor, which may have jumped either way.
    pub(super) fn follow(&mut self, now: Time) {
        let due = self.all.partition_point(|caption| caption.at <= now);
        let passed = self.all.partition_point(|caption| caption.at < now);
        // Captions with the same time are shown one after another.
        let shown = (self.shown + usize::from(self.is_read())).clamp(passed, due);
        if std::mem::replace(&mut self.shown, shown) != shown {
            let reading_ms =
                |words: &str| NOTICE_MS + words.chars().count() as f64 * MS_PER_CHARACTER;
            self.unread_ms = self.current().map_or(0.0, reading_ms);
        }
    }

    /// Counts a frame as reading time, and returns the latest time that the cursor may reach in it.
    /// The cursor is paced to arrive at the next caption, or `end`, just as this one has been read.
    pub(super) fn pace(&mut self, now: Time, end: Time, frame_ms: f64, speed: f64) -> Time {
        let next = self.all.get(self.shown).map_or(end, |next| next.at);
        let next = next.min(end).max(now);
        if self.is_read() {
            return next;
        }
        let read_ms = frame_ms * (speed / self.speed).max(1.0);
        let share = read_ms / self.unread_ms;
        self.unread_ms -= read_ms;
        if self.is_read() {
            return next;
        }
        now + Span::from_nanos((next.since(now).as_nanos() as f64 * share) as u64)
    }
}

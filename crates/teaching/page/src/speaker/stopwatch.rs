//! How long a lesson has been presented for.

/// A lesson's stopwatch. It uses the wall clock, so that it can be saved and continue after a
/// reload.
#[derive(Debug, Default)]
pub struct Stopwatch {
    lesson: String,
    started_ms: u64,
}

impl Stopwatch {
    /// Reads what [`Self::saved`] wrote.
    pub fn resume(saved: &str) -> Option<Self> {
        let (started_ms, lesson) = saved.split_once(' ')?;
        Some(Self {
            lesson: lesson.to_owned(),
            started_ms: started_ms.parse().ok()?,
        })
    }

    /// Serialises the stopwatch as a line of text.
    pub fn saved(&self) -> String {
        format!("{} {}", self.started_ms, self.lesson)
    }

    /// Starts again if this is another lesson, and returns whether it is.
    pub fn follow(&mut self, lesson: &str, now_ms: u64) -> bool {
        let is_new = self.lesson != lesson;
        if is_new {
            self.lesson = lesson.to_owned();
            self.started_ms = now_ms;
        }
        is_new
    }

    /// Starts again.
    pub fn reset(&mut self, now_ms: u64) {
        self.started_ms = now_ms;
    }

    /// The whole seconds since it started.
    pub fn seconds(&self, now_ms: u64) -> u64 {
        now_ms.saturating_sub(self.started_ms) / 1_000
    }
}

//! Ranges of durations, and drawing a random number on a logarithmic scale.

use std::fmt;

use faultline_sim::{Span, Stream};
use serde::{Deserialize, Serialize};

const MILLISECOND_NS: u64 = 1_000_000;
const LONGEST_MS: u64 = 600_000;
/// The number of bisections in one draw.
const HALVINGS: u32 = 10;

/// Times in milliseconds, written as `100ms..2s` or as a single time.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
#[serde(try_from = "String", into = "String")]
pub struct TimeRange {
    /// The shortest time.
    pub low: u64,
    /// The longest time.
    pub high: u64,
}

/// A text that is not a [`TimeRange`].
#[derive(Debug, thiserror::Error)]
#[error(
    "{0:?} is not a range of times; write one such as \"100ms..2s\", from low to high, in whole \
     milliseconds and up to 600s"
)]
pub struct RangeError(String);

impl TimeRange {
    /// A random time in the range, on a [logarithmic] scale.
    pub fn draw(self, random: &mut Stream) -> u64 {
        logarithmic(self.low, self.high, random)
    }

    /// The low and high ends, or a single value if they are equal.
    pub fn ends(self) -> Vec<u64> {
        let mut ends = vec![self.low, self.high];
        ends.dedup();
        ends
    }
}

/// A number between two others, with every order of magnitude as likely as any other.
///
/// It bisects at geometric means, because floating-point logarithms differ between platforms.
pub fn logarithmic(low: u64, high: u64, random: &mut Stream) -> u64 {
    // Use fixed-point arithmetic, or small numbers would all round down to the low end.
    const SCALE: u64 = 1_000;
    let (mut from, mut to) = (low.max(1) * SCALE, high.max(1) * SCALE);
    for _ in 0..HALVINGS {
        let middle = (from * to).isqrt();
        if random.chance(0.5) {
            from = middle;
        } else {
            to = middle;
        }
    }
    ((from + SCALE / 2) / SCALE).clamp(low, high)
}

/// A time formatted for a sentence, such as "1.5 s".
pub fn in_words(millis: u64) -> String {
    if (1..1_000).contains(&millis) {
        format!("{millis} ms")
    } else {
        format!("{} s", millis as f64 / 1e3)
    }
}

impl fmt::Display for TimeRange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ends: Vec<_> = self.ends().into_iter().map(in_words).collect();
        f.write_str(&ends.join(" to "))
    }
}

impl TryFrom<String> for TimeRange {
    type Error = RangeError;

    fn try_from(text: String) -> Result<Self, RangeError> {
        let millis = |end: &str| {
            let nanos = end.trim().parse::<Span>().ok()?.as_nanos();
            (nanos.is_multiple_of(MILLISECOND_NS)).then_some(nanos / MILLISECOND_NS)
        };
        let (low, high) = text.split_once("..").unwrap_or((&text, &text));
        match (millis(low), millis(high)) {
            (Some(low), Some(high)) if low <= high && high <= LONGEST_MS => Ok(Self { low, high }),
            _ => Err(RangeError(text)),
        }
    }
}

impl From<TimeRange> for String {
    fn from(TimeRange { low, high }: TimeRange) -> Self {
        format!("{low}ms..{high}ms")
    }
}

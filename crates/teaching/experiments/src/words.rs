//! Small phrases that the sentences share.

use faultline_sim::Time;

/// A moment to a tenth of a second, such as "16.8 s" or "30 s".
pub(crate) fn moment(at: Time) -> String {
    let tenths = at.as_nanos() / 100_000_000;
    format!("{}\u{a0}s", tenths as f64 / 10.0)
}

pub(crate) fn quoted(text: &str) -> String {
    format!("\u{201c}{text}\u{201d}")
}

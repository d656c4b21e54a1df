//! Virtual time as text, and the speeds to choose from.

use faultline_systems::number;
use faultline_systems::text::readable;

/// Virtual seconds per real second, from slow to fast, with how they are written.
pub const SPEEDS: [(f64, &str); 13] = [
    (0.001, "1/1000"),
    (0.002, "1/500"),
    (0.005, "1/200"),
    (0.01, "1/100"),
    (0.02, "1/50"),
    (0.05, "1/20"),
    (0.1, "1/10"),
    (0.25, "1/4"),
    (0.5, "1/2"),
    (1.0, "1"),
    (2.0, "2"),
    (5.0, "5"),
    (20.0, "20"),
];

/// The index of the speed nearest to one given, by ratio.
pub fn nearest_speed(speed: f64) -> usize {
    let distance = |index: &usize| {
        let ratio = SPEEDS[*index].0 / speed.max(1e-6);
        ratio.max(1.0 / ratio)
    };
    (0..SPEEDS.len())
        .min_by(|a, b| distance(a).total_cmp(&distance(b)))
        .unwrap_or_default()
}

/// Formats a time as minutes, seconds and milliseconds: `00:12.400`. It is truncated rather than
/// rounded, so that a time shown has been reached.
pub fn long(nanos: u64) -> String {
    let millis = nanos / 1_000_000;
    let (minutes, seconds) = (millis / 60_000, millis / 1_000 % 60);
    format!("{minutes:02}:{seconds:02}.{:03}", millis % 1_000)
}

/// Formats a time as `12.4 s` or, under a tenth of a second, as `3.1 ms`. It is truncated rather
/// than rounded.
pub fn seconds(nanos: u64) -> String {
    let tenths = |unit: u64| (nanos / unit, nanos / (unit / 10) % 10);
    match nanos {
        0 => "0 s".to_owned(),
        1..100_000_000 => {
            let (whole, tenth) = tenths(1_000_000);
            format!("{whole}.{tenth} ms")
        }
        _ => {
            let (whole, tenth) = tenths(1_000_000_000);
            format!("{whole}.{tenth} s")
        }
    }
}

/// Formats a time to the millisecond, as `12.403 s`. It is truncated rather than rounded.
pub fn milliseconds(nanos: u64) -> String {
    let millis = nanos / 1_000_000;
    format!("{}.{:03} s", millis / 1_000, millis % 1_000)
}

/// Formats a time as `00:30`, with milliseconds only if there are any: `00:01.500`.
pub fn short(nanos: u64) -> String {
    let text = long(nanos);
    match text.strip_suffix(".000") {
        Some(whole) => whole.to_owned(),
        None => text,
    }
}

/// A field's value, rounded if it is a time in nanoseconds, which only an export needs in full.
pub fn abridged(value: &str) -> String {
    let time = value.parse().ok().filter(|_| value.ends_with("ns"));
    time.map_or_else(|| value.to_owned(), readable)
}

/// Parses a typed time such as `12.4` or `0:12.4`. The unit of seconds is optional.
///
/// # Errors
/// The text is not a time. The message lists the accepted formats.
pub fn read(text: &str) -> Result<u64, String> {
    parse_nanos(text).ok_or_else(|| {
        format!(
            "{text:?} is not a valid time. Enter seconds (12.4) or minutes and seconds (1:02.5)."
        )
    })
}

fn parse_nanos(text: &str) -> Option<u64> {
    let text = text.trim().trim_end_matches('s').trim_end();
    let (minutes, seconds) = text.rsplit_once(':').unwrap_or(("0", text));
    let minutes: u64 = minutes.trim().parse().ok()?;
    let seconds = number::read(seconds.trim())?;
    let allowed = (0.0..1e6).contains(&seconds) && minutes < 20_000;
    // Rounded to microseconds, because nothing finer is ever shown.
    allowed.then(|| minutes * 60_000_000_000 + (seconds * 1e6).round() as u64 * 1_000)
}

/// Formats a time for an input field, in a form that [`read`] parses: `12.4`.
pub fn typed(nanos: u64) -> String {
    format!("{}", nanos as f64 / 1e9)
}

/// Formats a time for a screen reader: `12.4 seconds`.
pub fn spoken(nanos: u64) -> String {
    let tenths = nanos / 100_000_000;
    match tenths % 10 {
        0 if tenths == 10 => "1 second".to_owned(),
        0 => format!("{} seconds", tenths / 10),
        rest => format!("{}.{rest} seconds", tenths / 10),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_formatted_like_a_stopwatch() {
        assert_eq!(long(12_400_000_000), "00:12.400");
        assert_eq!(long(12_400_999_999), "00:12.400");
        assert_eq!(long(3_725_001_000_000), "62:05.001");
        assert_eq!(seconds(12_490_000_000), "12.4 s");
        assert_eq!(seconds(3_140_000), "3.1 ms");
        assert_eq!(short(30_000_000_000), "00:30");
        assert_eq!(short(1_500_000_000), "00:01.500");
        assert_eq!(spoken(12_400_000_000), "12.4 seconds");
        assert_eq!(spoken(2_000_000_000), "2 seconds");
    }

    #[test]
    fn typed_times_are_parsed() {
        for (text, nanos) in [
            ("12.4", 12_400_000_000),
            (" 12.4 s ", 12_400_000_000),
            ("0", 0),
            ("1:02.5", 62_500_000_000),
            ("62:05.001", 3_725_001_000_000),
        ] {
            assert_eq!(read(text), Ok(nanos), "{text}");
            assert_eq!(read(&typed(nanos)), Ok(nanos), "{text}");
        }
        for text in [
            "",
            "x",
            "-1",
            "1e300",
            "nan",
            "inf",
            ":",
            "1:-2",
            "99999999:0",
        ] {
            assert!(read(text).is_err(), "{text}");
        }
    }

    #[test]
    fn speeds_rise_and_the_nearest_is_found() {
        assert!(SPEEDS.windows(2).all(|pair| pair[0].0 < pair[1].0));
        for (index, (speed, _)) in SPEEDS.iter().enumerate() {
            assert_eq!(nearest_speed(*speed), index);
        }
        assert_eq!(SPEEDS[nearest_speed(0.4)].1, "1/2");
        assert_eq!(nearest_speed(0.0), 0);
    }
}

//! Small helpers for text that people read.

use std::fmt;

use faultline_sim::Time;
pub use faultline_view::plural::{noun_for, pluralise};

/// Names for clients that stand for people.
pub const PEOPLE: [&str; 10] = [
    "Ann", "Bob", "Cem", "Dora", "Eli", "Fay", "Gus", "Hana", "Ivo", "June",
];
/// The maximum number of characters of input that an error message quotes.
const EXCERPT_CHARS: usize = 60;

/// Shortens input for a one-line message, and replaces its control characters.
pub fn excerpt(text: &str) -> String {
    shortened(text, EXCERPT_CHARS)
}

/// The first characters of a text, without control characters, and an ellipsis if there are
/// more.
pub fn shortened(text: &str, chars: usize) -> String {
    let mut out: String = text
        .chars()
        .take(chars)
        .map(|c| if c.is_control() { ' ' } else { c })
        .collect();
    if text.chars().nth(chars).is_some() {
        out.push('…');
    }
    out
}

/// Joins words as a sentence does: "a, b or c" with `last` being "or".
pub fn listed<T: fmt::Display>(words: impl IntoIterator<Item = T>, last: &str) -> String {
    let words: Vec<String> = words.into_iter().map(|word| word.to_string()).collect();
    match words.as_slice() {
        [] => String::new(),
        [only] => only.clone(),
        [head @ .., tail] => format!("{} {last} {tail}", head.join(", ")),
    }
}

/// A whole number with commas as thousands separators: 10,000.
pub fn grouped(number: u64) -> String {
    let mut out = String::new();
    faultline_view::number::push_count(&mut out, number);
    out
}

/// "1 query" or "1,200 queries": `pluralise` with thousands separators.
pub fn counted(count: u64, one: &str, many: &str) -> String {
    pluralise(grouped(count), (one, many))
}

/// A time as a message shows it, such as "6.449s": to the millisecond, or to four significant
/// digits below a second.
///
/// It is rounded up, so that a command typed with this time is not too early.
pub fn readable(time: Time) -> String {
    const MILLISECOND: u64 = 1_000_000;
    let nanos = time.as_nanos();
    let hidden_digits = nanos.checked_ilog10().unwrap_or(0).saturating_sub(3);
    let step = 10_u64.pow(hidden_digits).min(MILLISECOND);
    let nanos = nanos.div_ceil(step).saturating_mul(step);
    let (unit, per_unit) = match nanos {
        0 | 1_000_000_000.. => ("s", 1_000_000_000),
        MILLISECOND.. => ("ms", MILLISECOND),
        _ => ("us", 1_000),
    };
    match nanos % per_unit {
        0 => Time::from_nanos(nanos).to_string(),
        rest => {
            let thousandths = format!("{:03}", rest / (per_unit / 1_000));
            let decimals = thousandths.trim_end_matches('0');
            format!("{}.{decimals}{unit}", nanos / per_unit)
        }
    }
}

/// A moment in seconds, such as "0.833s", rounded up to the millisecond as in [`readable`].
pub fn in_seconds(time: Time) -> String {
    // Times below a millisecond would all round up to 0.001s, so show them with more precision.
    if time < Time::from_millis(1) {
        return readable(time);
    }
    format!("{}s", time.as_nanos().div_ceil(1_000_000) as f64 / 1e3)
}

/// The text with its first letter in upper case.
pub fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_readable_time_is_short_and_never_early() {
        for (nanos, text) in [
            (0, "0s"),
            (7, "0.007us"),
            (1_250_000, "1.25ms"),
            (250_000_000, "250ms"),
            (448_404_249, "448.5ms"),
            (999_999_999, "1s"),
            (6_448_000_000, "6.448s"),
            (6_448_404_249, "6.449s"),
            (120_000_000_000, "2m"),
            (1_234_050_000_001, "1234.051s"),
        ] {
            assert_eq!(readable(Time::from_nanos(nanos)), text);
            assert!(text.parse::<Time>().unwrap().as_nanos() >= nanos);
        }
        assert_eq!(readable(Time::MAX), "18446744073.709s");
    }

    #[test]
    fn numbers_are_grouped_by_thousands() {
        for (number, text) in [
            (0, "0"),
            (999, "999"),
            (1_000, "1,000"),
            (1_234_567, "1,234,567"),
        ] {
            assert_eq!(grouped(number), text);
        }
    }

    #[test]
    fn words_are_joined_as_in_a_sentence() {
        assert_eq!(listed(["a"], "or"), "a");
        assert_eq!(listed(["a", "b", "c"], "and"), "a, b and c");
        assert_eq!(listed([] as [&str; 0], "or"), "");
    }
}

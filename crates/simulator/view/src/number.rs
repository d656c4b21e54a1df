//! Formats numbers for pictures and sentences.

/// Rounds up to 1, 2 or 5 times a power of ten. Returns 1 if the value is not positive.
#[must_use]
pub fn next_round(minimum: f64) -> f64 {
    if minimum <= 0.0 {
        return 1.0;
    }
    let mut unit = 1.0;
    while unit > minimum {
        unit /= 10.0;
    }
    while unit * 10.0 <= minimum {
        unit *= 10.0;
    }
    let steps = [1.0, 2.0, 5.0].map(|count| unit * count);
    let found = steps.into_iter().find(|step| *step >= minimum);
    found.unwrap_or(unit * 10.0)
}

/// Appends a whole number with commas between thousands, e.g. "1,000".
pub fn push_count(out: &mut String, value: u64) {
    push_grouped(out, &value.to_string());
}

fn push_grouped(out: &mut String, digits: &str) {
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
}

/// Appends a number rounded to one decimal, without a trailing ".0", e.g. "24.6" or "250".
/// NaN is written as "0", and magnitudes above 10^12 are clamped, so that the text is always valid
/// in SVG.
pub fn push_short(out: &mut String, value: f64) {
    out.push_str(&to_one_decimal(value).to_string());
}

/// Appends a number for reading: commas between thousands, at most one decimal.
pub fn push_readable(out: &mut String, value: f64) {
    let value = to_one_decimal(value);
    if value < 0.0 {
        out.push('-');
    }
    let text = value.abs().to_string();
    let whole = text.find('.').unwrap_or(text.len());
    push_grouped(out, &text[..whole]);
    out.push_str(&text[whole..]);
}

fn to_one_decimal(value: f64) -> f64 {
    const MAX_MAGNITUDE: f64 = 1e12;
    // The cast turns NaN into 0, and removes the sign of -0.
    let tenths = libm::round(value.clamp(-MAX_MAGNITUDE, MAX_MAGNITUDE) * 10.0) as i64;
    tenths as f64 / 10.0
}

const MICROSECOND_NS: u64 = 1_000;
const MILLISECOND_NS: u64 = 1_000_000;
const SECOND_NS: u64 = 1_000_000_000;

/// Appends a time, given in nanoseconds, in its natural unit with at most `decimals` decimals and
/// no trailing zeros, such as "1.002 s" or "12.5 ms".
pub fn push_moment(out: &mut String, ns: u64, decimals: u32) {
    let unit = match ns {
        0 | SECOND_NS.. => SECOND_NS,
        MILLISECOND_NS.. => MILLISECOND_NS,
        _ => MICROSECOND_NS,
    };
    // Limit the precision to a nanosecond.
    let (whole, part) = split(ns, unit, decimals.min(unit.ilog10()));
    push_count(out, whole);
    out.push_str(part.trim_end_matches('0').trim_end_matches('.'));
    out.push_str(unit_name(unit));
}

/// Appends a tick label for an axis that extends to `max_ns` in steps of `step_ns`. All ticks use
/// one unit, with enough decimals to distinguish them.
pub fn push_tick(out: &mut String, ns: u64, step_ns: u64, max_ns: u64) {
    let unit = match max_ns {
        SECOND_NS.. => SECOND_NS,
        MILLISECOND_NS.. => MILLISECOND_NS,
        _ => MICROSECOND_NS,
    };
    let mut decimals = 0;
    let mut place = unit;
    while !step_ns.is_multiple_of(place) && place > 1 {
        place /= 10;
        decimals += 1;
    }
    let (whole, part) = split(ns, unit, decimals);
    push_count(out, whole);
    out.push_str(&part);
    out.push_str(unit_name(unit));
}

/// Rounds a time and splits it into whole units and a fraction that includes the decimal point.
fn split(ns: u64, unit: u64, decimals: u32) -> (u64, String) {
    let places = 10u64.pow(decimals);
    let place = unit / places;
    let rounded = ns.saturating_add(place / 2) / place;
    let part = match decimals as usize {
        0 => String::new(),
        width => format!(".{:0width$}", rounded % places),
    };
    (rounded / places, part)
}

const fn unit_name(unit: u64) -> &'static str {
    match unit {
        SECOND_NS => " s",
        MILLISECOND_NS => " ms",
        _ => " µs",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(write: impl FnOnce(&mut String)) -> String {
        let mut out = String::new();
        write(&mut out);
        out
    }

    #[test]
    fn counts_have_commas() {
        for (value, expected) in [
            (0, "0"),
            (999, "999"),
            (1000, "1,000"),
            (1_234_567, "1,234,567"),
            (u64::MAX, "18,446,744,073,709,551,615"),
        ] {
            assert_eq!(text(|out| push_count(out, value)), expected);
        }
    }

    #[test]
    fn moments_have_their_natural_unit() {
        for (ns, decimals, expected) in [
            (0, 3, "0 s"),
            (1_002_000_000, 3, "1.002 s"),
            (1_002_400_000, 3, "1.002 s"),
            (1_002_400_000, 6, "1.0024 s"),
            (1_999_999_999, 3, "2 s"),
            (12_500_000, 3, "12.5 ms"),
            (999, 3, "0.999 µs"),
            (4_000_000_000_000, 3, "4,000 s"),
            (u64::MAX, 3, "18,446,744,073.709 s"),
        ] {
            assert_eq!(text(|out| push_moment(out, ns, decimals)), expected);
        }
    }

    #[test]
    fn ticks_have_enough_decimals_to_differ() {
        for (ns, step, max, expected) in [
            (2_000_000_000, 1_000_000_000, 9_000_000_000, "2 s"),
            (2_000_000_000, 500_000_000, 9_000_000_000, "2.0 s"),
            (1_002_000_000, 2_000_000, 1_100_000_000, "1.002 s"),
            (20_000_000, 5_000_000, 90_000_000, "20 ms"),
            (20_500, 500, 60_000, "20.5 µs"),
            (3, 1, 5, "0.003 µs"),
        ] {
            assert_eq!(text(|out| push_tick(out, ns, step, max)), expected);
        }
    }

    #[test]
    fn short_numbers_have_one_decimal_at_most() {
        for (value, expected) in [
            (0.0, "0"),
            (-0.04, "0"),
            (24.649, "24.6"),
            (24.65, "24.7"),
            (-3.25, "-3.3"),
            (1000.0, "1000"),
            (f64::NAN, "0"),
            (f64::INFINITY, "1000000000000"),
        ] {
            assert_eq!(text(|out| push_short(out, value)), expected, "{value}");
        }
        assert_eq!(text(|out| push_readable(out, 12345.67)), "12,345.7");
    }
}

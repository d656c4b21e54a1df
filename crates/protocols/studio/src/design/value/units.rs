//! The ways to write a unit, in lower case.

use faultline_runtime::ParamSpec;

/// A unit of time, as a multiple of one that the simulator reads.
pub(super) fn of_time(word: &str) -> Option<(&'static str, u64)> {
    let word = word.trim_end_matches('.');
    let singular = word
        .strip_suffix('s')
        .filter(|rest| rest.chars().count() > 1);
    Some(match singular.unwrap_or(word) {
        "n" | "ns" | "nsec" | "nano" | "nanosecond" => ("ns", 1),
        // The micro sign and the Greek letter look alike.
        "u" | "us" | "\u{b5}s" | "\u{3bc}s" | "usec" | "micro" | "microsecond" => ("us", 1),
        "ms" | "msec" | "milli" | "millisec" | "millisecond" => ("ms", 1),
        "s" | "sec" | "second" => ("s", 1),
        "m" | "min" | "minute" => ("m", 1),
        "h" | "hr" | "hour" => ("m", 60),
        _ => return None,
    })
}

/// A text without the setting's own unit at its end.
pub(super) fn strip<'a>(spec: &ParamSpec, text: &'a str) -> &'a str {
    let without = |text: &'a str, endings: &[&str]| {
        let rest = endings.iter().find_map(|ending| text.strip_suffix(*ending));
        rest.unwrap_or(text).trim_end()
    };
    match spec.unit {
        "%" => without(text, &["%", "percent", "per cent"]),
        "times" => without(text, &["times", "x", "×"]),
        "req/s" => {
            let rates = [
                "rps",
                "qps",
                "/s",
                "/ s",
                "/sec",
                "/second",
                "per sec",
                "per second",
                "a second",
            ];
            without(
                without(text, &rates),
                &["requests", "request", "reqs", "req"],
            )
        }
        "entries" => without(text, &["entries", "entry"]),
        // A count without a unit is named after what it counts, as in "3 replicas".
        "" => {
            let noun = spec.name.rsplit('.').next().unwrap_or_default();
            without(text, &[noun, noun.trim_end_matches('s')])
        }
        unit => without(text, &[unit, unit.trim_end_matches('s')]),
    }
}

//! Formats names and figures for sentences. Figures are rounded, so that they are quick to read and
//! seldom change.

use faultline_runtime::text::grouped;
use faultline_sim::Span;

use crate::design::{Design, Kind, Part};

/// A part within a sentence: "Shop", or "the queue" if it is the only one and has no other name.
pub fn part_name(design: &Design, part: usize) -> String {
    let kind = design.parts[part].kind;
    match design.parts[part].label() {
        label if label == kind.label() && design.parts_of(kind).count() == 1 => {
            format!("the {}", kind.noun())
        }
        label => label,
    }
}

/// Whether a part's machines have names of their own, such as "Shop2".
pub(crate) fn is_numbered(part: &Part) -> bool {
    part.machines() > 1 || matches!(part.kind, Kind::Service | Kind::Cache | Kind::Database)
}

/// A machine's name within a sentence. A part's only machine goes by the part's label, since
/// identifiers such as `LoadBalancer` are for commands.
pub(crate) fn machine(design: &Design, part: usize, index: usize) -> String {
    if is_numbered(&design.parts[part]) {
        design.parts[part].machine_name(index as u32)
    } else {
        part_name(design, part)
    }
}

/// Capitalises an opening article, but never a machine's name.
pub(crate) fn capitalised(text: String) -> String {
    text.strip_prefix("the ")
        .map(|rest| format!("The {rest}"))
        .unwrap_or(text)
}

/// A whole number with two significant digits: "7", "84" or "1,200".
pub fn rounded(value: f64) -> String {
    let whole = value.round() as u64;
    let step = 10_u64.pow(whole.max(10).ilog10() - 1);
    grouped((whole + step / 2) / step * step)
}

/// A share in whole per cent.
pub fn percent(share: f64) -> String {
    format!("{}%", (share.clamp(0.0, 1.0) * 100.0).round() as u32)
}

/// A share of requests in whole per cent, where "0%" must mean none and "100%" all.
pub fn share(share: f64) -> String {
    match share {
        _ if share > 0.0 && share < 0.005 => "under 1%".to_owned(),
        0.995..1.0 => "over 99%".to_owned(),
        _ => percent(share),
    }
}

/// A share to a tenth of a per cent, rounded down so that "100%" means all.
pub fn availability(share: f64) -> String {
    format!("{}%", tenths((share * 1_000.0) as u64))
}

/// "0.4 ms", "84 ms" or "1.2 s".
pub fn duration(span: Span) -> String {
    match span.as_millis_f64() {
        ms if ms < 1.0 => format!("{} ms", tenths((ms * 10.0).ceil() as u64)),
        ms if ms < 994.5 => format!("{} ms", rounded(ms)),
        ms => format!("{} s", tenths((ms / 100.0).round() as u64)),
    }
}

/// How soon one thing followed another: "straight after" or "84 ms after".
pub fn after(gap: Span) -> String {
    if gap == Span::ZERO {
        "straight after".to_owned()
    } else {
        format!("{} after", duration(gap))
    }
}

fn tenths(count: u64) -> String {
    match count % 10 {
        0 => grouped(count / 10),
        tenth => format!("{}.{tenth}", grouped(count / 10)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rounding_never_hides_a_failure_or_reorders_events() {
        assert_eq!(
            [0.0, 7.4, 84.0, 996.0, 1_249.0].map(rounded),
            ["0", "7", "84", "1,000", "1,200"]
        );
        assert_eq!(
            [1.0, 0.99999, 0.5].map(availability),
            ["100%", "99.9%", "50%"]
        );
        assert_eq!(
            [0.0, 0.004, 0.996, 1.0].map(share),
            ["0%", "under 1%", "over 99%", "100%"]
        );
        let spans = [20, 84_400, 999_000, 1_240_000].map(Span::from_micros);
        assert_eq!(spans.map(duration), ["0.1 ms", "84 ms", "1 s", "1.2 s"]);
        let at = faultline_sim::Time::from_nanos(19_999_900_000);
        assert_eq!(crate::follow::moment(at), "19.999\u{a0}s");
    }
}

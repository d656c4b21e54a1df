//! The name on a part's card, which can be any text.

use faultline_view::display::{Family, Weight};
use faultline_view::measure;

use crate::design::{Kind, Part};

/// "Database A", or "Shop × 3" while it has three machines.
pub fn of(part: &Part, machines: u32) -> String {
    match machines {
        count if count > 1 && part.kind != Kind::Database => {
            format!("{} ×\u{a0}{count}", part.label())
        }
        _ => part.label(),
    }
}

/// The width at size 1.
pub fn width(text: &str) -> f32 {
    measure::width(text, 1.0, Weight::Strong, Family::Sans)
}

/// Splits a name into two lines that are as even as possible. The second is empty if there is
/// nowhere to break.
pub fn halves(text: &str) -> [&str; 2] {
    // Chinese and Japanese may break after any character.
    let breaks = text.match_indices(|c| matches!(c, ' ' | '-' | '_' | '\u{3040}'..='\u{9fff}'));
    let splits = breaks.map(|(at, separator)| {
        <[&str; 2]>::from(text.split_at(at + separator.len())).map(str::trim)
    });
    let wider = |[first, second]: &[&str; 2]| width(first).max(width(second));
    splits
        .min_by(|a, b| wider(a).total_cmp(&wider(b)))
        .unwrap_or([text, ""])
}

/// Shortens a line to a width at size 1. A short last word stays, because that is often a number
/// or a letter which tells two parts apart.
pub fn shortened(text: &str, limit: f32) -> String {
    if width(text) <= limit {
        return text.to_owned();
    }
    let last = text.rfind(' ').filter(|at| width(&text[*at..]) < 3.0);
    let (head, tail) = text.split_at(last.unwrap_or(text.len()));
    let (head, _) = measure::fit(head, limit - width(tail), 1.0, Weight::Strong, Family::Sans);
    format!("{head}…{tail}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_name_breaks_evenly_and_keeps_its_number() {
        assert_eq!(
            halves("The order history service"),
            ["The order", "history service"]
        );
        assert_eq!(halves("注文履歴"), ["注文", "履歴"]);
        assert_eq!(halves("Checkout"), ["Checkout", ""]);
        let short = shortened("Recommendations 12", 6.0);
        assert!(short.starts_with("Rec") && short.ends_with("… 12") && width(&short) <= 6.0);
    }
}

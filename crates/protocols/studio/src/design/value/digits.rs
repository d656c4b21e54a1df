//! Numbers with thousands separators, and with a decimal point or comma.

use super::Cause;

const SEPARATORS: [char; 6] = ['.', ',', ' ', '_', '\'', '’'];

/// The number at the start of a text in plain form, such as "1234.5", and whatever follows it.
pub(super) fn read(text: &str, is_count: bool) -> Result<(String, &str), Cause> {
    let end = text.find(|c: char| !c.is_ascii_digit() && !SEPARATORS.contains(&c));
    let (number, rest) = text.split_at(end.unwrap_or(text.len()));
    let number = number.trim();
    if !number.contains(|c: char| c.is_ascii_digit()) {
        return Err(Cause::NotAllowed);
    }
    // A decimal mark comes last, and only once.
    let mark = number
        .rfind(['.', ','])
        .filter(|&at| !number[..at].contains(&number[at..=at]));
    let (whole, fraction) = mark.map_or((number, ""), |at| (&number[..at], &number[at + 1..]));
    let groups: Vec<_> = whole.split(SEPARATORS).collect();
    if !is_valid_grouping(&groups) || fraction.contains(SEPARATORS) {
        return Err(Cause::MisplacedSeparator);
    }
    let decimal = match fraction.trim_end_matches('0') {
        "" if !whole.is_empty() => groups.concat(),
        "" => "0".to_owned(),
        places => format!("{}.{places}", groups.concat()),
    };
    if groups.len() > 1 || !is_valid_grouping(&[whole, fraction]) {
        return Ok((decimal, rest));
    }
    // Do not use the setting's range to resolve an ambiguous separator, or a latency of "1,500 ms"
    // would quietly become 1.5 ms.
    let thousands = format!("{whole}{fraction}");
    if number.contains(',') {
        if is_count || fraction == "000" {
            Ok((thousands, rest))
        } else {
            Err(Cause::Ambiguous("comma", [thousands, decimal]))
        }
    } else if is_count {
        Err(Cause::Ambiguous("full stop", [thousands, decimal]))
    } else {
        Ok((decimal, rest))
    }
}

/// Whether digits are grouped as in 100,000, or as in India's 1,00,000.
fn is_valid_grouping(groups: &[&str]) -> bool {
    let [first, middle @ .., last] = groups else {
        return true;
    };
    (1..=3).contains(&first.len())
        && !first.starts_with('0')
        && middle.iter().all(|group| matches!(group.len(), 2 | 3))
        && last.len() == 3
}

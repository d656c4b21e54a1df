//! Warnings about markup that students will see as it was typed.

use faultline_lesson::Inline;
use faultline_lesson::parser::snippet;
use faultline_lesson::sentences::is_caseless;

const STRAY_STARS_WARNING: &str = "Students will see ** here. For bold, put one pair directly before the words \
    and another directly after them.";
const UNSPACED_ITALICS_WARNING: &str = "Students will see these asterisks, because they could mean multiplication. \
    To emphasise the words between them, use ** instead.";
const FORMULA_WARNING: &str = "LaTeX is not supported, so students will see this formula as you typed it. \
    You can paste signs such as ×, ≤ and ².";
const HTML_WARNING: &str =
    "HTML is not supported, so students will see these tags as you typed them.";
const STRIKETHROUGH_WARNING: &str = "Strikethrough is not supported, so students will see ~~ here.";
const PLAIN_TEXT_WARNING: &str = "This text cannot have bold, italics, code or links, so students will see \
    those marks as you typed them.";
const LIST_WARNING: &str =
    "This text is one paragraph, so its list will run together. Put a list under Why?";
const HTML_TAGS: &str = "a b code del em i mark p s small span strong sub sup u";

/// The warning for parsed Markdown, if any. Code spans are not checked.
pub(super) fn in_prose(text: &[Inline]) -> Option<&'static str> {
    text.iter().find_map(|inline| match inline {
        Inline::Text(words) => unsupported_markup_warning(words)
            .or(has_stray_stars(words).then_some(STRAY_STARS_WARNING))
            .or(has_unspaced_italics(words).then_some(UNSPACED_ITALICS_WARNING)),
        _ => None,
    })
}

/// The warning, if any, for a text that supports no formatting.
pub(super) fn in_plain_text(text: &str) -> Option<&'static str> {
    unsupported_markup_warning(text).or(is_formatted(text).then_some(PLAIN_TEXT_WARNING))
}

/// The warning, if any, for the source of a text that becomes one paragraph.
pub(super) fn in_lines(source: &str) -> Option<&'static str> {
    let is_item = |line: &&str| {
        let line = line.trim_start();
        let rest = line.trim_start_matches(|letter: char| letter.is_ascii_digit());
        let markers = if rest == line {
            ["- ", "* "]
        } else {
            [". ", ") "]
        };
        markers.iter().any(|marker| rest.starts_with(marker))
    };
    (source.lines().filter(is_item).count() > 1).then_some(LIST_WARNING)
}

/// Whether a text has `**` that is not a power.
pub(super) fn has_bold(text: &str) -> bool {
    text.contains("**") && is_formatted(text)
}

fn is_formatted(text: &str) -> bool {
    let inlines = snippet::paragraph(text, &[]).unwrap_or_default();
    has_stray_stars(text)
        || inlines
            .iter()
            .any(|inline| !matches!(inline, Inline::Text(_)))
}

fn has_stray_stars(text: &str) -> bool {
    text.match_indices("**").any(|(at, _)| {
        let before = &text[..at];
        let after = &text[at + 2..];
        let is_operand = |letter: char| {
            letter.is_alphanumeric() && !is_caseless(letter) || "()[]{}|-−".contains(letter)
        };
        let is_power = before.ends_with(is_operand) && after.starts_with(is_operand);
        !(is_power || before.ends_with(' ') && after.starts_with(' '))
    })
}

/// Whether a text has words between asterisks in a script without spaces, as in `这是*重要*的`.
fn has_unspaced_italics(text: &str) -> bool {
    let parts: Vec<_> = text.split('*').collect();
    parts.windows(3).any(|parts| {
        parts[0].ends_with(is_caseless)
            && !parts[1].is_empty()
            && parts[1].chars().all(is_caseless)
            && parts[2].starts_with(is_caseless)
    })
}

fn unsupported_markup_warning(text: &str) -> Option<&'static str> {
    let has_tag = HTML_TAGS
        .split(' ')
        .any(|tag| text.contains(&format!("</{tag}>")));
    if has_formula(text) {
        Some(FORMULA_WARNING)
    } else if has_tag
        || ["<br>", "<br/>", "<br />"]
            .iter()
            .any(|tag| text.contains(tag))
    {
        Some(HTML_WARNING)
    } else {
        (text.matches("~~").count() > 1).then_some(STRIKETHROUGH_WARNING)
    }
}

/// Whether a text has a LaTeX formula. Dollar signs count only if there is no space just inside
/// them and they do not look like prices.
fn has_formula(text: &str) -> bool {
    let parts: Vec<_> = text.split('$').collect();
    let is_formula = |pair: &[&str]| {
        let inside = pair[0];
        let after = pair[1];
        let is_amount = inside.ends_with(char::is_numeric)
            && !inside.starts_with(|first: char| first.is_ascii_alphabetic())
            && !inside.contains(['\\', '^', '=', '+']);
        !inside.is_empty()
            && inside.trim() == inside
            && !is_amount
            && !after.starts_with(char::is_numeric)
    };
    parts[1..].windows(2).any(is_formula) || text.contains("\\(") && text.contains("\\)")
}

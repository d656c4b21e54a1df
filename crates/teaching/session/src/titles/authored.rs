//! Decides whether an author's title is still true after a change of settings.
//!
//! A title names the settings that tell its pane from the others, so it holds while those do. But
//! it may also quote one that the panes share, as "of three" and "no slow server" do, so it gives
//! way if it has a word of a changed setting, or a number that its own settings do not explain.

use faultline_run::Pane;
use faultline_studio::design::value::value_text;
use faultline_systems::text::shortened;
use faultline_systems::{ParamSpec, Value, Values};
use faultline_view::Label;

use super::derived::{MAX_TERM_CHARS, SEPARATOR, setting_phrases};
use crate::Session;

const NUMBER_WORDS: [&str; 11] = [
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten",
];
/// Shorter words, such as "of" and "per", say nothing about a setting.
const MIN_WORD_CHARS: usize = 4;

/// A pane's own title and term, if they still hold. `authored` has each pane's values as the author
/// gave them. A setting that was changed in this pane alone takes the place of the term.
pub(super) fn title(session: &Session, pane: usize, authored: &[Values]) -> Option<[Label; 2]> {
    let Pane { title, term, .. } = session.pane(pane);
    let original = authored.get(pane).filter(|_| !title.is_empty())?;
    let current = |pane: usize, spec: &ParamSpec| session.lab(pane).values().get(spec.name);
    let is_distinctive = |spec: &ParamSpec, value: Value| {
        (authored.iter()).any(|other| other.get(spec.name) != Some(value))
    };
    let (changed, unchanged): (Vec<_>, Vec<_>) =
        (original.iter()).partition(|(spec, value)| current(pane, spec) != Some(*value));

    let text = format!("{title} {term}");
    let title_words = words(&text);
    let is_quoted = |spec: &ParamSpec, value: Value| {
        let setting_words = words(&format!("{} {}", spec.label, value_text(spec, value)));
        let mut long_words = setting_words
            .iter()
            .filter(|word| word.len() >= MIN_WORD_CHARS);
        long_words.any(|word| title_words.contains(word))
    };
    let is_explained = |number: f64| {
        let mut settings = unchanged.iter();
        settings.any(|(spec, value)| is_distinctive(spec, *value) && reads_as(*value, number))
    };
    let mut numbers = title_words.iter().filter_map(|word| number(word));
    let is_outdated = (changed.iter())
        .any(|(spec, value)| is_distinctive(spec, *value) || is_quoted(spec, *value));
    if is_outdated || !changed.is_empty() && !numbers.all(is_explained) {
        return None;
    }

    let differs_between_panes = |spec: &&ParamSpec| {
        (0..session.pane_count()).any(|other| current(other, spec) != current(pane, spec))
    };
    let changed = changed.iter().map(|(spec, _)| *spec);
    let own_changes: Vec<_> = changed.filter(differs_between_panes).collect();
    let term = if own_changes.is_empty() {
        term.clone()
    } else {
        let phrases = setting_phrases(session, pane, &own_changes);
        shortened(&phrases.join(SEPARATOR), MAX_TERM_CHARS)
    };
    Some([title.as_str().into(), term.into()])
}

fn words(text: &str) -> Vec<String> {
    let text = text.to_lowercase().replace(',', "");
    let words = text.split(|letter: char| !letter.is_alphanumeric() && letter != '.');
    words.map(str::to_owned).collect()
}

fn number(word: &str) -> Option<f64> {
    let spelt = NUMBER_WORDS.iter().position(|spelt| *spelt == word);
    let digits = word.trim_end_matches(|letter: char| !letter.is_ascii_digit());
    spelt.map(|count| count as f64).or(digits.parse().ok())
}

fn reads_as(value: Value, number: f64) -> bool {
    match value {
        Value::Int(count) => count as f64 == number,
        Value::Float(measure) => measure == number,
        Value::Span(span) => [span.as_secs_f64(), span.as_millis_f64()].contains(&number),
        _ => false,
    }
}

//! JSON: objects one after another, or one array of them.

use serde::de::{DeserializeOwned, IgnoredAny};
use serde_json::Deserializer;

use super::{Parsed, skip_blanks};
use crate::ReadError;

/// The first field of the first entry that is among `fields`. Parsing stops there, since one entry
/// can be a whole history.
pub fn first_field(text: &str, fields: &[&'static str]) -> Option<&'static str> {
    let mut rest = skip_blanks(text);
    rest = skip_blanks(rest.strip_prefix('[').unwrap_or(rest)).strip_prefix('{')?;
    loop {
        let (name, after) = parse::<String>(skip_blanks(rest)).ok()?;
        if let Some(field) = fields.iter().find(|field| **field == name) {
            return Some(field);
        }
        (_, rest) = parse::<IgnoredAny>(after.trim_start().strip_prefix(':')?).ok()?;
    }
}

/// Visits every entry with its line and its length in bytes. An error suggests the `example`.
pub fn each<T: DeserializeOwned>(
    text: &str,
    example: &str,
    mut visit: impl FnMut(usize, usize, T) -> Result<(), String>,
) -> Result<(), ReadError> {
    let hint = format!("; expected a line such as {example}");
    let parse_with_length =
        |text| parse(text).map(|(entry, rest)| ((text.len() - rest.len(), entry), rest));
    super::each(text, &hint, parse_with_length, |line, (length, entry)| {
        visit(line, length, entry)
    })
}

fn parse<T: DeserializeOwned>(text: &str) -> Parsed<'_, T> {
    let mut stream = Deserializer::from_str(text).into_iter();
    match stream.next() {
        Some(Ok(entry)) => Ok((entry, &text[stream.byte_offset()..])),
        Some(Err(error)) => {
            // The parser notices a truncated line only at the start of a later one. In that case,
            // report the line where the entry begins.
            let failing = text
                .lines()
                .nth(error.line().saturating_sub(1))
                .unwrap_or_default();
            let begins_entry = failing.trim_start().starts_with('{')
                && error.column() <= 1 + failing.len() - failing.trim_start().len();
            let is_cut_short = error.is_syntax() && (error.column() <= 1 || begins_entry);
            let line = if error.is_eof() || is_cut_short {
                1
            } else {
                error.line().max(1)
            };
            let message = error.to_string();
            let cause = message.split(" at line ").next().unwrap_or_default();
            Err(ReadError::at(line, cause))
        }
        None => Err(ReadError::at(1, "an entry is missing")),
    }
}

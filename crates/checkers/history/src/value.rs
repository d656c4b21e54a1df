//! The values in a file: checking them, and quoting them in messages.

use serde_json::Value;

/// The values that [`scalar`] accepts, for error messages.
pub const SCALARS: &str = "a whole number, a string, true, false";

/// The JSON text of a writable value, so that 1 and "1" differ.
pub fn scalar(value: &Value) -> Option<String> {
    match value {
        Value::Number(number) if number.is_f64() => None,
        // Numbers bypass `serde_json::to_string`, which reserves 128 bytes per string, because long
        // lists hold millions of them.
        Value::Number(number) => Some(number.to_string()),
        Value::String(_) | Value::Bool(_) => serde_json::to_string(value).ok(),
        _ => None,
    }
}

/// Reads the field `part` as a whole number of at least `from`, or returns an error message.
pub fn whole(part: &str, value: &Value, from: u64) -> Result<u64, String> {
    let number = value.as_u64().filter(|number| *number >= from);
    number.ok_or_else(|| refusal(part, value, &format!("a whole number of at least {from}")))
}

/// The error message for a field, `part`, whose value is not among those `allowed`.
pub fn refusal(part: &str, value: &Value, allowed: &str) -> String {
    format!("{part} is {}; allowed: {allowed}", brief(value))
}

/// A value as JSON, with the middle left out if it is long.
pub fn brief(value: &Value) -> String {
    shortened(value.to_string())
}

/// The text, with the middle left out if it is long.
pub fn shortened(text: String) -> String {
    const CHARS_PER_END: usize = 40;
    let length = text.chars().count();
    if length <= 2 * CHARS_PER_END {
        return text;
    }
    let begin: String = text.chars().take(CHARS_PER_END).collect();
    let end: String = text.chars().skip(length - CHARS_PER_END).collect();
    format!("{begin}...{end} ({length} characters)")
}

/// A name for use in a sentence: unquoted, unless it has control characters that could affect a
/// terminal.
pub fn called(name: &Value) -> String {
    match name {
        Value::String(name) if !name.contains(char::is_control) => name.clone(),
        other => brief(other),
    }
}

//! What a learner is told: Python's own message, followed by a hint where we know a likely cause.

mod exceeded;
mod foreign;
mod runtime;
mod syntax;

pub use exceeded::{Exceeded, TOO_MUCH_RETURNED};
pub use runtime::{NEVER_AWAITED, exception, tripped, undefined};
pub use syntax::{compile_error, parse_error};

use faultline_run::slip::with_stop;

use crate::error::CodeError;
use crate::slips;
use crate::text::Text;

/// What a record is called until we know the variable that holds it.
pub const A_RECORD: &str = "this value";
/// Field names that a message lists.
const NAMES_MAX: usize = 14;
/// How some errors go on to guess at a fix, which a slip's own advice replaces.
const GENERAL_ADVICE: [&str; 12] = [
    ": write def hash",
    "; write def hash",
    "; add & 0x",
    "; scale it",
    "; convert it",
    "; sorted() turns",
    ". You can import",
    ": write def on_",
    "; write class",
    "; end the function",
    ": was it called",
    ", and its fields keyword",
];

/// Adds the slip that has caused an error or, failing that, a hint that goes by its message alone.
pub fn advised(mut fault: CodeError, hint: Option<String>, text: &Text) -> CodeError {
    let (place, advice) = slips::behind(&fault, text).unzip();
    let general = GENERAL_ADVICE
        .iter()
        .find_map(|start| fault.message.find(start));
    if let Some(start) = general.filter(|_| advice.is_some()) {
        fault.message.truncate(start);
    }
    if let Some(advice) = advice.or(hint) {
        fault.message = format!("{} {advice}", with_stop(&fault.message));
    }
    // Any other error stays at the last line of its traceback.
    match place.filter(|_| fault.trace.is_empty() || fault.recursive_call().is_some()) {
        Some(place) => CodeError {
            trace: fault.trace,
            printed: fault.printed,
            ..text.fault(fault.kind, place, fault.message)
        },
        None => fault,
    }
}

/// The candidate that a name is most likely a misspelling of. Identifiers are short, so this is
/// stricter than the suggestions for commands, and it ignores case.
pub fn nearest<'a>(name: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let lower = name.to_lowercase();
    // The distance takes quadratic time and memory, and a key can be any string.
    let is_short = |other: &str| name.len().max(other.len()) <= 64;
    let scored = candidates
        .into_iter()
        .filter(|other| *other != name && is_short(other));
    let scored = scored.map(|other| {
        (
            strsim::damerau_levenshtein(&lower, &other.to_lowercase()),
            other,
        )
    });
    let (distance, best) = scored.min()?;
    (distance <= (name.chars().count() / 3).min(2)).then_some(best)
}

/// Says that a value lacks a field, and which ones it has.
pub fn no_field(owner: &str, name: &str, fields: &[String]) -> String {
    let start = format!("{owner} has no .{name}");
    if let Some(near) = nearest(name, fields.iter().map(String::as_str)) {
        return format!("{start}: did you mean .{near}?");
    }
    match fields.len() {
        0 => start,
        1..=NAMES_MAX => format!("{start}; it has {}", fields.join(", ")),
        _ => format!("{start}; it has {}, ...", fields[..NAMES_MAX].join(", ")),
    }
}

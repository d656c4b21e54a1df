//! Errors in a design, with their locations.

use std::fmt;

use faultline_input::nearest::nearest;
use faultline_runtime::text::{excerpt, listed};

use crate::design::Item;

/// Why a file cannot be read, or an edit cannot be made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DesignError {
    /// The line of the file, counted from 1, if the design came from one.
    pub line: Option<usize>,
    /// A sentence or two that name the part, and say what to do.
    pub message: String,
    /// The item and key at fault. The file reader turns these into a line number.
    pub(crate) item: Option<Item>,
    pub(crate) key: &'static str,
}

pub(crate) type Result<T = ()> = std::result::Result<T, DesignError>;

impl DesignError {
    /// An error that is about no line in particular.
    pub fn new(message: impl Into<String>) -> Self {
        Self {
            line: None,
            message: message.into(),
            item: None,
            key: "",
        }
    }

    pub(crate) fn about(item: Item, key: &'static str, message: String) -> Self {
        Self {
            item: Some(item),
            key,
            ..Self::new(message)
        }
    }
}

impl fmt::Display for DesignError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(line) = self.line {
            write!(f, "line {line}: ")?;
        }
        f.write_str(&self.message)
    }
}

impl std::error::Error for DesignError {}

/// Quotes user input for a message, shortened and without unprintable characters.
pub(crate) fn quoted(text: &str) -> String {
    format!("'{}'", excerpt(text).replace(is_unprintable, " "))
}

/// Whether a character would break a line, reorder the text around it, or make an SVG invalid.
pub(crate) fn is_unprintable(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{fffe}' | '\u{ffff}')
}

/// A sentence that suggests the name that was probably meant, or else lists them all.
pub(crate) fn suggest_name(given: &str, allowed: &[&str]) -> String {
    // Comparing takes quadratic time, so a long text is cut first.
    let given = excerpt(given);
    let names = || allowed.iter().copied();
    let mut suffix_matches = names().filter(|name| given.len() > 3 && name.ends_with(&given));
    let best_match = names()
        .find(|name| name.eq_ignore_ascii_case(&given))
        .or_else(|| nearest(&given, names()))
        .or_else(|| suffix_matches.next());
    match best_match {
        Some(name) => format!("Did you mean {}?", quoted(name)),
        None => format!("Use {}.", listed(allowed, "or")),
    }
}

//! Reads a list of keys, one to a line, as editors and spreadsheets save it. Anything that the
//! reader cleans up or has to guess is reported in a note.

mod table;

use std::borrow::Cow;
use std::collections::BTreeSet;

use faultline_input::text::{TextError, decode, normalize};
use faultline_systems::text::{counted, excerpt, grouped};

pub use table::{Column, Table};

/// The most keys in a list, not counting repeats.
pub const KEYS_MAX: usize = 100_000;
/// The size of the largest file.
pub const BYTES_MAX: usize = 32_000_000;
/// The most characters in a key.
pub const KEY_CHARS_MAX: usize = 1_000;

/// The cell separators of spreadsheets, apart from tabs, which count as white space.
const SEPARATORS: [(char, &str); 2] = [(',', "commas"), (';', "semicolons")];
/// First lines that are more likely a column's heading than a key.
const HEADINGS: [&str; 9] = [
    "key", "id", "name", "email", "url", "user", "username", "user_id", "word",
];

/// The keys of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyFile {
    /// At least one, all different, in the file's order.
    pub keys: Vec<String>,
    /// Sentences on how the file was read.
    pub notes: Vec<String>,
}

/// Why a file is not a list of keys. Lines are counted from 1.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum KeyFileError {
    /// More than [`BYTES_MAX`].
    #[error("the keys take more than {} MB; use fewer or shorter keys", BYTES_MAX / 1_000_000)]
    TooLarge,
    /// A ZIP or OLE container.
    #[error(
        "the file is a workbook (such as .xlsx) or an archive, not text; save the column of keys \
         as CSV"
    )]
    Workbook,
    /// Any other file that is not text.
    #[error(
        "the file is binary, or UTF-16 without a byte order mark; use UTF-8 text with one key to a \
         line"
    )]
    Binary,
    /// Text in an encoding that could only be guessed.
    #[error(transparent)]
    Encoding(#[from] TextError),
    /// Nothing but blank lines.
    #[error("there are no keys; write one key to a line")]
    Empty,
    /// This line has the first key beyond [`KEYS_MAX`].
    #[error(
        "there are more than {max} different keys by line {0}; use at most {max}",
        max = grouped(KEYS_MAX as u64)
    )]
    TooMany(usize),
    /// This line's key has more than [`KEY_CHARS_MAX`] characters.
    #[error(
        "line {0} has more than {max} characters, the most for a key; write one key to a line",
        max = grouped(KEY_CHARS_MAX as u64)
    )]
    TooLong(usize),
    /// This line has cells on both sides of a tab.
    #[error("line {0} has several columns, separated by tabs; keep only the column of keys")]
    Columns(usize),
    /// This line has a control character, which a terminal would interpret.
    #[error("line {0} has the control character U+{code:04X}; remove it", code = u32::from(*.1))]
    Control(usize, char),
    /// On this line, the key's cell contains a line break or a tab; the string says which.
    #[error("the key on line {0} has a {1} in it; remove that, or choose another column")]
    InCell(usize, &'static str),
    /// A quotation mark on this line is never closed, so the following rows cannot be separated.
    #[error("line {0} has an unclosed quotation mark; close it or remove it")]
    Unclosed(usize),
    /// The column with this number, counted from 1, is empty.
    #[error("column {0} has no keys; choose another")]
    EmptyColumn(usize),
    /// No column has this number or heading.
    #[error("there is no column “{name}”; the columns are {columns}")]
    NoSuchColumn {
        /// The column's number or heading, as the user gave it.
        name: String,
        /// See [`Table::columns_in_words`].
        columns: String,
    },
    /// Several columns have this heading.
    #[error("several columns are headed “{name}”, so give a number; the columns are {columns}")]
    RepeatedHeading {
        /// The heading, as the user gave it.
        name: String,
        /// See [`Table::columns_in_words`].
        columns: String,
    },
}

/// Decodes a file in UTF-8 or UTF-16.
///
/// # Errors
/// The file is too large, or not text.
pub fn text_of(bytes: &[u8]) -> Result<String, KeyFileError> {
    if bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"\xD0\xCF\x11\xE0") {
        return Err(KeyFileError::Workbook);
    }
    if bytes.len() > BYTES_MAX {
        return Err(KeyFileError::TooLarge);
    }
    let has_utf16_bom = matches!(bytes, [0xFF, 0xFE, ..] | [0xFE, 0xFF, ..]);
    if !has_utf16_bom && bytes.contains(&0) {
        return Err(KeyFileError::Binary);
    }
    Ok(decode(bytes)?)
}

/// Reads each line as one key.
///
/// # Errors
/// It has no keys or too many, or a line that cannot be a key.
pub fn parse(text: &str) -> Result<KeyFile, KeyFileError> {
    if text.len() > BYTES_MAX {
        return Err(KeyFileError::TooLarge);
    }
    let text = normalize(text);
    let padding = SEPARATORS
        .into_iter()
        .find(|(separator, _)| has_empty_column(&text, *separator));
    let is_padding = |character| padding.is_some_and(|(separator, _)| separator == character);
    let mut collector = Collector::default();
    let mut quoted = 0;
    let mut unclosed = None;
    for (number, line) in (1..).zip(text.lines()) {
        let cell = trim(trim(line).trim_matches(is_padding));
        let key = unquote(cell).map_or(Cow::Borrowed(cell), Cow::Owned);
        if key.trim().is_empty() || is_markup(line) {
            continue;
        }
        collector.add(&key, number)?;
        collector.trimmed += u64::from(line.trim() != line);
        quoted += u64::from(key != cell);
        if cell.starts_with('"') && cell.matches('"').count() % 2 == 1 {
            unclosed.get_or_insert(number);
        }
    }
    let notes = [
        counted_if_any(quoted, "key", "keys")
            .map(|keys| format!("Quotation marks around {keys} were removed.")),
        padding.map(|(_, name)| format!("The {name} of empty columns were removed.")),
        unclosed.map(|line| {
            format!("Line {line} has an unclosed quotation mark, which was kept in its key.")
        }),
        text.lines().find(|line| is_markup(line)).map(|line| {
            format!(
                "Lines such as “{}” were skipped as formatting.",
                excerpt(line)
            )
        }),
        collector.keys.first().and_then(|first| heading_note(first)),
        columns_note(&text),
    ];
    collector.finish(notes).ok_or(KeyFileError::Empty)
}

/// Collects the distinct keys, and counts those that were repeated or trimmed.
#[derive(Default)]
struct Collector {
    keys: Vec<String>,
    seen: BTreeSet<String>,
    repeated: u64,
    trimmed: u64,
}

impl Collector {
    fn add(&mut self, key: &str, line: usize) -> Result<(), KeyFileError> {
        check(key, line)?;
        if !self.seen.insert(key.to_owned()) {
            self.repeated += 1;
        } else if self.keys.len() == KEYS_MAX {
            return Err(KeyFileError::TooMany(line));
        } else {
            self.keys.push(key.to_owned());
        }
        Ok(())
    }

    /// Returns the keys, with `notes` and the collector's own notes; `None` if there are no keys.
    fn finish(self, notes: impl IntoIterator<Item = Option<String>>) -> Option<KeyFile> {
        let own_notes = [
            counted_if_any(self.repeated, "repeated key was", "repeated keys were")
                .map(|keys| format!("{keys} counted once.")),
            counted_if_any(self.trimmed, "key", "keys")
                .map(|keys| format!("White space around {keys} was removed.")),
        ];
        (!self.keys.is_empty()).then(|| KeyFile {
            keys: self.keys,
            notes: own_notes.into_iter().chain(notes).flatten().collect(),
        })
    }
}

/// Puts a paste on lines of its own, between the text that was `before` and `after` the cursor.
pub fn with_paste(before: &str, pasted: &str, after: &str) -> String {
    let parts = [before, pasted, after].map(|part| part.trim_end_matches(['\r', '\n']));
    let parts: Vec<&str> = parts.into_iter().filter(|part| !part.is_empty()).collect();
    parts.join("\n")
}

/// Trims white space and byte-order marks, which concatenated files have in the middle.
fn trim(line: &str) -> &str {
    line.trim_start_matches('\u{feff}').trim()
}

/// Whether a line is Excel's `sep=` declaration, or the fence around a list copied from Markdown.
fn is_markup(line: &str) -> bool {
    matches!(
        line,
        "sep=," | "sep=;" | "```" | "```csv" | "```text" | "```txt"
    )
}

fn non_blank_lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines()
        .map(trim)
        .filter(|line| !line.is_empty() && !is_markup(line))
}

/// Whether every line starts with the separator, or every line ends with it.
fn has_empty_column(text: &str, separator: char) -> bool {
    non_blank_lines(text).all(|line| line.ends_with(separator))
        || non_blank_lines(text).all(|line| line.starts_with(separator))
}

/// The contents of one quoted CSV cell.
fn unquote(cell: &str) -> Option<String> {
    let inner = cell.strip_prefix('"')?.strip_suffix('"')?;
    let is_one_cell = inner.split("\"\"").all(|part| !part.contains('"'));
    is_one_cell.then(|| inner.replace("\"\"", "\""))
}

fn check(key: &str, line: usize) -> Result<(), KeyFileError> {
    if key.chars().nth(KEY_CHARS_MAX).is_some() {
        return Err(KeyFileError::TooLong(line));
    }
    match key.chars().find(|character| character.is_control()) {
        Some('\t') => Err(KeyFileError::Columns(line)),
        Some(control) => Err(KeyFileError::Control(line, control)),
        None => Ok(()),
    }
}

fn counted_if_any(count: u64, singular: &str, plural: &str) -> Option<String> {
    (count > 0).then(|| counted(count, singular, plural))
}

fn is_heading(cell: &str) -> bool {
    let word = cell.to_ascii_lowercase();
    HEADINGS.contains(&word.strip_suffix('s').unwrap_or(&word))
}

fn heading_note(first: &str) -> Option<String> {
    is_heading(first).then(|| {
        let first = excerpt(first);
        format!("The first line, “{first}”, was counted as a key; delete it if it is a heading.")
    })
}

/// If every line contains a comma, or every line a semicolon, returns a note that these were kept
/// as part of the keys. The file may be a table, but that cannot be told from a list of composite
/// keys.
fn columns_note(text: &str) -> Option<String> {
    let (_, name) = SEPARATORS.into_iter().find(|(separator, _)| {
        let mut rows = non_blank_lines(text).map(|line| line.trim_matches(*separator));
        rows.all(|row| row.contains(*separator) && unquote(row).is_none())
    })?;
    Some(format!("Each whole line is one key, including its {name}."))
}

#[cfg(test)]
mod tests;

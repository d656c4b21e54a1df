//! Writes and reads CSV.
//!
//! Files are written as RFC 4180 says, with commas and CRLF. A text that a spreadsheet would take
//! for a formula gets an apostrophe in front, as OWASP recommends against "CSV injection", because
//! it may come from a stranger's link or a student's phone. Numbers stay numbers, even negative
//! ones.
//!
//! The `csv` crate can neither quote one chosen cell nor say where a cell was in its file, so this
//! uses only its parser, `csv-core`.

use std::borrow::Cow;
use std::iter;
use std::ops::Range;

use csv_core::{ReadFieldResult, ReaderBuilder};

/// The signs that begin a formula. Japanese spreadsheets accept the full-width forms too.
const FORMULA_SIGNS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

/// A cell to write.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Cell<'a> {
    /// A missing value.
    Empty,
    /// A whole number.
    Int(i64),
    /// A number, which is left out unless it is finite.
    Float(f64),
    /// A text, which is never written as a formula.
    Text(&'a str),
}

impl<'a> Cell<'a> {
    fn written(self) -> Cow<'a, str> {
        match self {
            Self::Int(number) => number.to_string().into(),
            Self::Float(number) if number.is_finite() => number.to_string().into(),
            Self::Empty | Self::Float(_) => "".into(),
            Self::Text(text) if is_formula(text) => in_quotes(&format!("'{text}")).into(),
            Self::Text(text) => quoted(text),
        }
    }
}

fn is_formula(text: &str) -> bool {
    // A spreadsheet may trim a cell before it looks for a formula.
    text.starts_with(['\t', '\r', '\n']) || text.trim_start().starts_with(FORMULA_SIGNS)
}

/// A text as one cell, whether the file is split at commas, semicolons or tabs. Unlike
/// [`Cell::Text`], it is not guarded against being taken for a formula.
pub fn quoted(text: &str) -> Cow<'_, str> {
    if text.contains([',', ';', '\t', '"', '\r', '\n']) {
        in_quotes(text).into()
    } else {
        text.into()
    }
}

fn in_quotes(text: &str) -> String {
    format!("\"{}\"", text.replace('"', "\"\""))
}

/// Appends a row, with its line ending.
pub fn row<'a>(cells: impl IntoIterator<Item = Cell<'a>>, out: &mut String) {
    for (index, cell) in cells.into_iter().enumerate() {
        if index > 0 {
            out.push(',');
        }
        out.push_str(&cell.written());
    }
    out.push_str("\r\n");
}

/// A cell that was read.
#[derive(Debug, Eq, PartialEq)]
pub struct Field {
    /// Its value, without quotation marks.
    pub text: String,
    /// Its bytes in the file. Those of a row's first cell include any byte order mark or line
    /// endings before it.
    pub span: Range<usize>,
}

/// The rows of a file, apart from empty lines. Each has at least one cell.
pub fn read(source: &str, separator: u8) -> impl Iterator<Item = Vec<Field>> {
    let mut reader = ReaderBuilder::new().delimiter(separator).build();
    let mut buffer = vec![0; 1_024];
    let mut at = 0;
    iter::from_fn(move || {
        let mut fields = Vec::new();
        let mut start = at;
        let mut length = 0;
        loop {
            let (result, read, written) =
                reader.read_field(&source.as_bytes()[at..], &mut buffer[length..]);
            at += read;
            length += written;
            match result {
                ReadFieldResult::InputEmpty => {}
                ReadFieldResult::OutputFull => buffer.resize(2 * buffer.len(), 0),
                ReadFieldResult::End => return None,
                ReadFieldResult::Field { record_end } => {
                    fields.push(Field {
                        text: String::from_utf8_lossy(&buffer[..length]).into_owned(),
                        // The byte that ended the cell has been read too, unless the file ended it.
                        span: start..at - read.min(1),
                    });
                    if record_end {
                        return Some(fields);
                    }
                    start = at;
                    length = 0;
                }
            }
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn written(cells: &[Cell]) -> String {
        let mut out = String::new();
        row(cells.iter().copied(), &mut out);
        out
    }

    #[test]
    fn texts_are_quoted_where_they_must_be() {
        for (text, cell) in [
            ("plain text", "plain text"),
            ("", ""),
            ("a,b", "\"a,b\""),
            ("say \"hi\"", "\"say \"\"hi\"\"\""),
            ("two\r\nlines", "\"two\r\nlines\""),
            ("=1+1", "\"'=1+1\""),
            (" =1+1", "\"' =1+1\""),
            ("\u{3000}＝1+1", "\"'\u{3000}＝1+1\""),
            ("+1", "\"'+1\""),
            ("-1", "\"'-1\""),
            ("@SUM(A1)", "\"'@SUM(A1)\""),
            ("\t=1", "\"'\t=1\""),
            ("＝1+1", "\"'＝1+1\""),
            ("＝1", "\"'＝1\""),
            ("=\"x\",1", "\"'=\"\"x\"\",1\""),
            ("a=b", "a=b"),
            ("x;=1+1;", "\"x;=1+1;\""),
        ] {
            assert_eq!(written(&[Cell::Text(text)]), format!("{cell}\r\n"));
        }
    }

    #[test]
    fn numbers_are_numbers() {
        let cells = [
            Cell::Float(1.5),
            Cell::Float(2.0),
            Cell::Float(0.000_001),
            Cell::Int(-3),
            Cell::Float(-0.1),
            Cell::Float(f64::NAN),
            Cell::Empty,
            Cell::Float(1e21),
        ];
        assert_eq!(
            written(&cells),
            "1.5,2,0.000001,-3,-0.1,,,1000000000000000000000\r\n"
        );
    }

    #[test]
    fn a_cell_of_any_length_is_read_with_its_place() {
        for length in [0, 1, 1_022, 1_023, 1_024, 5_000] {
            let text = format!("\"{}", "a".repeat(length));
            let cell = quoted(&text);
            for end in ["", "\r\n", "\n\n"] {
                let source = format!("x;y\n1;{cell}{end}");
                let rows: Vec<_> = read(&source, b';').collect();
                assert_eq!(rows.len(), 2);
                assert_eq!(rows[1][1].text, text);
                assert_eq!(source[rows[1][1].span.clone()], *cell);
            }
        }
    }
}

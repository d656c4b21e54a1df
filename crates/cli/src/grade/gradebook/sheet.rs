//! A CSV file in which some cells can be replaced or left out while the others stay as they are.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use csv_core::{ReadFieldResult, ReaderBuilder};
use faultline_systems::text::{excerpt, pluralise};

const BYTE_ORDER_MARK: char = '\u{feff}';

pub struct Cell {
    /// The cell's value, without quotes or surrounding space.
    pub text: String,
    span: Range<usize>,
}

pub struct Sheet {
    source: String,
    delimiter: char,
    /// The rows that are not blank, beginning with the headings. All have the same length.
    pub rows: Vec<Vec<Cell>>,
}

/// New texts by row and column. The first column cannot be changed.
pub type Edits = BTreeMap<(usize, usize), String>;

impl Sheet {
    pub fn read(source: String) -> Result<Self, String> {
        // The first heading has no punctuation, so the first delimiter is the file's.
        let delimiter = source.bytes().find(|byte| b",;\t".contains(byte));
        let delimiter = delimiter.unwrap_or(b',');
        let sheet = Self {
            rows: parse_rows(&source, delimiter),
            delimiter: delimiter.into(),
            source,
        };
        sheet.check_shape()?;
        Ok(sheet)
    }

    fn check_shape(&self) -> Result<(), String> {
        const ADVICE: &str = "use the file as it was exported";
        let first = self.rows.first().ok_or("it is empty")?;
        let line = |row: &[Cell]| self.source[..row[0].span.end].split('\n').count();
        if first[0].text.to_lowercase().starts_with("sep=") {
            return Err(format!(
                "line {} begins with \"sep=\", a hint for Excel that Canvas and Moodle cannot \
                 import; remove that line, or {ADVICE}",
                line(first)
            ));
        }
        // Saving in a spreadsheet program pads a title with empty cells.
        let is_title = |row: &[Cell]| row[1..].iter().all(|cell| cell.text.is_empty());
        if is_title(first) && self.rows.iter().any(|row| !is_title(row)) {
            return Err(format!(
                "line {} has only {:?}, but the headings must come first; remove the lines above \
                 them, or {ADVICE}",
                line(first),
                excerpt(&first[0].text)
            ));
        }
        match self.rows.iter().find(|row| row.len() != first.len()) {
            Some(row) => Err(format!(
                "line {} has {}, but the first has {}; {ADVICE}",
                line(row),
                pluralise(row.len(), "cell"),
                first.len()
            )),
            None => Ok(()),
        }
    }

    /// The whole file with some cells replaced.
    pub fn edited(&self, edits: &Edits) -> String {
        let mut out = String::new();
        let mut copied = 0;
        for (&(row, column), text) in edits {
            let span = &self.rows[row][column].span;
            out += &self.source[copied..span.start];
            out += &quoted(text);
            copied = span.end;
        }
        out + &self.source[copied..]
    }

    /// Only some of the rows and columns, with some cells replaced, in the file's own dialect.
    pub fn excerpt(&self, rows: &BTreeSet<usize>, columns: &[usize], edits: &Edits) -> String {
        let headings_end = self.rows[0].last().map_or(0, |cell| cell.span.end);
        let newline = ["\r\n", "\r"]
            .into_iter()
            .find(|newline| self.source[headings_end..].starts_with(newline));
        let mut out = String::new();
        if self.source.starts_with(BYTE_ORDER_MARK) {
            out.push(BYTE_ORDER_MARK);
        }
        for &row in rows {
            let cell = |&column: &usize| match edits.get(&(row, column)) {
                Some(text) => quoted(text),
                // The span of a row's first cell also covers any byte order mark or line ends
                // before it.
                None => self.source[self.rows[row][column].span.clone()]
                    .trim_start_matches([BYTE_ORDER_MARK, '\r', '\n'])
                    .to_owned(),
            };
            let cells: Vec<_> = columns.iter().map(cell).collect();
            out += &cells.join(&self.delimiter.to_string());
            out += newline.unwrap_or("\n");
        }
        out
    }
}

fn quoted(text: &str) -> String {
    if text.contains([',', ';', '\t', '"', '\r', '\n']) {
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        text.to_owned()
    }
}

fn parse_rows(source: &str, delimiter: u8) -> Vec<Vec<Cell>> {
    let mut reader = ReaderBuilder::new().delimiter(delimiter).build();
    let mut rows = Vec::new();
    let mut row = Vec::<Cell>::new();
    let mut buffer = vec![0; source.len() + 1];
    let mut start = 0;
    let mut at = 0;
    let mut length = 0;
    loop {
        let (result, read, written) =
            reader.read_field(&source.as_bytes()[at..], &mut buffer[length..]);
        at += read;
        length += written;
        match result {
            ReadFieldResult::InputEmpty | ReadFieldResult::OutputFull => {}
            ReadFieldResult::End => return rows,
            ReadFieldResult::Field { record_end } => {
                row.push(Cell {
                    text: String::from_utf8_lossy(&buffer[..length]).trim().to_owned(),
                    // The byte that ended the cell has been read too, unless the file ended it.
                    span: start..at - read.min(1),
                });
                start = at;
                length = 0;
                if record_end {
                    let is_used = row.iter().any(|cell| !cell.text.is_empty());
                    rows.extend(is_used.then_some(std::mem::take(&mut row)));
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Sheet;

    #[test]
    fn an_edit_changes_only_its_cell_in_every_dialect() {
        let cells = ["", " é ", "\"\"", "\"a,;\r\n\"\"b\""];
        for choice in 0..2 * 3 * 3 * 2 * 4 * 4 {
            let mut left = choice;
            let mut pick = |options: &[&'static str]| {
                let picked = options[left % options.len()];
                left /= options.len();
                picked
            };
            let bom = pick(&["", "\u{feff}"]);
            let separator = pick(&[",", ";", "\t"]);
            let newline = pick(&["\n", "\r\n", "\r"]);
            let end = pick(&["", newline]);
            let second = pick(&cells);
            let third = pick(&cells);
            let file = |second: &str, third: &str| {
                format!(
                    "{bom}\"A\"{separator}B{separator}C{newline}x{separator}{second}{separator}{third}{end}"
                )
            };
            let sheet = Sheet::read(file(second, third)).unwrap();
            let edited = |column, text: &str| sheet.edited(&[((1, column), text.into())].into());
            assert_eq!(sheet.rows[0][0].text, "A");
            assert_eq!(edited(1, "7"), file("7", third));
            assert_eq!(edited(2, "7,5\""), file(second, "\"7,5\"\"\""));
            assert_eq!(
                sheet.excerpt(&[0, 1].into(), &[0, 2], &[((1, 1), "7".into())].into()),
                format!("{bom}\"A\"{separator}C{newline}x{separator}{third}{newline}")
            );
        }
    }
}

//! A CSV file in which some cells can be replaced or left out while the others stay as they are.

use std::collections::{BTreeMap, BTreeSet};

use faultline_input::csv::{self, Field, quoted};
use faultline_systems::text::{excerpt, pluralise};

const BYTE_ORDER_MARK: char = '\u{feff}';

pub struct Sheet {
    source: String,
    delimiter: char,
    /// The rows that are not blank, beginning with the headings. All have the same length, and
    /// their texts are trimmed.
    pub rows: Vec<Vec<Field>>,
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
        let line = |row: &[Field]| self.source[..row[0].span.end].split('\n').count();
        if first[0].text.to_lowercase().starts_with("sep=") {
            return Err(format!(
                "line {} begins with \"sep=\", a hint for Excel that Canvas and Moodle cannot \
                 import; remove that line, or {ADVICE}",
                line(first)
            ));
        }
        // Saving in a spreadsheet program pads a title with empty cells.
        let is_title = |row: &[Field]| row[1..].iter().all(|cell| cell.text.is_empty());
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
                Some(text) => quoted(text).into_owned(),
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

fn parse_rows(source: &str, delimiter: u8) -> Vec<Vec<Field>> {
    let mut rows: Vec<_> = csv::read(source, delimiter).collect();
    for cell in rows.iter_mut().flatten() {
        cell.text = cell.text.trim().to_owned();
    }
    rows.retain(|row| row.iter().any(|cell| !cell.text.is_empty()));
    rows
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

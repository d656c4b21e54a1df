//! A file with several columns, one of which holds the keys.

use faultline_input::csv;
use faultline_input::text::normalize;
use faultline_systems::text::{excerpt, listed};

use super::{
    Collector, KeyFile, KeyFileError, counted_if_any, is_heading, is_markup, trim, unquote,
};

/// The separators to try. If several fit equally well the last wins, because a file separated by
/// semicolons may also contain decimal commas.
const SEPARATORS: [u8; 3] = *b",;\t";
/// How many rows are sampled to work out the layout.
const ROWS_SAMPLED: usize = 200;
const MAX_TITLE_ROWS: usize = 5;
const EXAMPLES_PER_COLUMN: usize = 3;
const MAX_COLUMNS_LISTED: usize = 12;

/// Text read as CSV, with the separator that fits it best. It may have only one column.
#[derive(Debug, Eq, PartialEq)]
pub struct Table {
    text: String,
    separator: u8,
    sample: Vec<Row>,
    /// How many title rows precede the row that may hold the headings.
    title_rows: usize,
}

/// A column that is not empty.
#[derive(Debug, Eq, PartialEq)]
pub struct Column {
    /// Counted from 0.
    pub index: usize,
    /// Its heading, or else as in "Column 2".
    pub name: String,
    /// Its first few keys.
    pub examples: Vec<String>,
}

#[derive(Debug, Eq, PartialEq)]
struct Row {
    line: usize,
    cells: Vec<String>,
    /// Whether a stray quotation mark has swallowed the following lines.
    is_unclosed: bool,
}

impl Row {
    fn cell(&self, index: usize) -> &str {
        self.cells.get(index).map_or("", |cell| trim(cell))
    }

    fn filled(&self) -> impl Iterator<Item = usize> {
        (0..self.cells.len()).filter(|index| !self.cell(*index).is_empty())
    }

    fn has_data(&self) -> bool {
        self.cells.iter().any(|cell| is_data(cell))
    }
}

/// Whether a cell contains a digit or an `@`, which a heading rarely does.
fn is_data(cell: &str) -> bool {
    cell.contains(|letter: char| letter.is_numeric() || letter == '@')
}

impl Table {
    /// Works out the separator and any title from the first rows.
    pub fn new(text: &str) -> Self {
        let text = normalize(text);
        let sample =
            |separator| -> Vec<Row> { rows(&text, separator).take(ROWS_SAMPLED).collect() };
        let fitting = SEPARATORS.into_iter().filter_map(|separator| {
            let rows = sample(separator);
            let split = rows.iter().filter(|row| row.cells.len() > 1).count();
            let filled = rows.iter().filter(|row| row.filled().count() > 1).count();
            // A plain list may contain some commas or semicolons, so they must split most rows. It
            // never contains tabs, so one row with several cells is enough for those.
            let fits = 2 * split > rows.len() || separator == b'\t' && filled > 0;
            // Score by the share of rows split, not their number, because a wrong separator also
            // breaks multi-line cells into extra rows.
            fits.then(|| (separator, (filled > 0, ROWS_SAMPLED * split / rows.len())))
        });
        let best = fitting.max_by_key(|(_, fit)| *fit);
        let separator = best.map_or(b'\t', |(separator, _)| separator);
        let sample = sample(separator);
        let is_title = |row: &Row| row.filled().eq([0]);
        let title_rows = (sample.iter().take(MAX_TITLE_ROWS + 1)).position(|row| !is_title(row));
        // If the first full row is data, the rows above it are data with empty cells, not a title.
        let title_rows = title_rows.filter(|index| !sample[*index].has_data());
        Self {
            text,
            separator,
            sample,
            title_rows: title_rows.unwrap_or(0),
        }
    }

    /// Whether there is a choice of column to make.
    pub fn has_several_columns(&self) -> bool {
        self.sample.len() > 1 && self.sample.iter().any(|row| row.filled().count() > 1)
    }

    /// Whether each whole line could be read as a key instead. That is ruled out if the separator
    /// is a tab, which no key may contain.
    pub fn allows_whole_lines(&self) -> bool {
        self.separator != b'\t'
    }

    /// Reads each whole line as a key.
    ///
    /// # Errors
    /// As for [`parse`](super::parse).
    pub fn whole_lines(&self) -> Result<KeyFile, KeyFileError> {
        super::parse(&self.text)
    }

    /// Guesses whether the first row holds headings. It must contain no digits or email addresses,
    /// and one of its cells must be a common heading or sit above a column of such data.
    pub fn seems_to_have_headings(&self) -> bool {
        let [first, rest @ ..] = &self.sample[self.title_rows..] else {
            return false;
        };
        let heads_data = |index| {
            let mut cells = rest
                .iter()
                .map(|row| row.cell(index))
                .filter(|cell| !cell.is_empty());
            cells.next().is_some_and(is_data) && cells.all(is_data)
        };
        !first.has_data()
            && (first.filled()).any(|index| is_heading(first.cell(index)) || heads_data(index))
    }

    /// The columns that have something in the first rows.
    pub fn columns(&self, has_headings: bool) -> Vec<Column> {
        let headings = self.headings().filter(|_| has_headings);
        let body = &self.sample[headings.map_or(0, |_| self.title_rows + 1)..];
        let column = |index: usize| {
            let heading = headings.map_or("", |row| row.cell(index));
            let cells = body.iter().map(|row| row.cell(index));
            let examples = cells
                .filter(|cell| !cell.is_empty())
                .take(EXAMPLES_PER_COLUMN);
            let examples: Vec<String> = examples.map(excerpt).collect();
            (!examples.is_empty() || !heading.is_empty()).then(|| Column {
                index,
                name: match heading {
                    "" => format!("Column {}", index + 1),
                    heading => excerpt(heading),
                },
                examples,
            })
        };
        (0..self.width()).filter_map(column).collect()
    }

    /// Lists the columns by number and first cell, as in "1 (“id”) and 2 (“email”)".
    pub fn columns_in_words(&self) -> String {
        let columns = self.columns(false);
        let described = columns.iter().take(MAX_COLUMNS_LISTED).map(|column| {
            match self.headings().map_or("", |row| row.cell(column.index)) {
                "" => (column.index + 1).to_string(),
                first => format!("{} (“{}”)", column.index + 1, excerpt(first)),
            }
        });
        let more = columns.len().saturating_sub(MAX_COLUMNS_LISTED);
        listed(
            described.chain(counted_if_any(more as u64, "more", "more")),
            "and",
        )
    }

    /// Reads the column with this number, from 1, or else this heading, in any case.
    ///
    /// # Errors
    /// No single column has that name, or as for [`Self::keys`].
    pub fn keys_named(&self, name: &str) -> Result<KeyFile, KeyFileError> {
        let name = name.trim();
        let headings = self.headings().ok_or(KeyFileError::Empty)?;
        if let Ok(number) = name.parse::<usize>()
            && (1..=self.width()).contains(&number)
        {
            return self.keys(number - 1, self.seems_to_have_headings());
        }
        let has_name = |index: &usize| headings.cell(*index).to_lowercase() == name.to_lowercase();
        let name = excerpt(name);
        let columns = self.columns_in_words();
        match headings.filled().filter(has_name).collect::<Vec<_>>()[..] {
            [index] => self.keys(index, true),
            [] => Err(KeyFileError::NoSuchColumn { name, columns }),
            _ => Err(KeyFileError::RepeatedHeading { name, columns }),
        }
    }

    /// Reads the column at an index.
    ///
    /// # Errors
    /// It has no keys or too many, or a cell that cannot be a key.
    pub fn keys(&self, index: usize, has_headings: bool) -> Result<KeyFile, KeyFileError> {
        let first = self.headings().ok_or(KeyFileError::Empty)?;
        let mut collector = Collector::default();
        let mut empty_cells = 0;
        let mut first_too_wide_line = None;
        let mut first_multiline_row = None;
        for row in rows(&self.text, self.separator) {
            if row.is_unclosed {
                return Err(KeyFileError::Unclosed(row.line));
            }
            // Files that have been concatenated repeat their headings.
            let repeats = || {
                first
                    .filled()
                    .all(|index| row.cell(index) == first.cell(index))
            };
            if has_headings && (row.line <= first.line || repeats()) {
                continue;
            }
            if row.filled().any(|index| index >= first.cells.len()) {
                first_too_wide_line.get_or_insert(row.line);
            }
            if row.cells.iter().any(|cell| cell.contains('\n')) {
                first_multiline_row.get_or_insert(row.line);
            }
            match row.cell(index) {
                "" => empty_cells += 1,
                cell if cell.contains('\n') => {
                    return Err(KeyFileError::InCell(row.line, "line break"));
                }
                cell if cell.contains('\t') => return Err(KeyFileError::InCell(row.line, "tab")),
                cell => {
                    // The CSV reader does not unquote a cell that starts with a space, so do that
                    // here.
                    let is_padded = cell != row.cells[index];
                    let unquoted = unquote(cell).filter(|_| is_padded);
                    collector.trimmed += u64::from(is_padded);
                    collector.add(unquoted.as_deref().unwrap_or(cell), row.line)?;
                }
            }
        }
        let start = if has_headings {
            format!("from line {}, beneath its heading", first.line + 1)
        } else {
            "from the first line".to_owned()
        };
        let name = match first.cell(index) {
            heading if has_headings && !heading.is_empty() => format!("“{}”", excerpt(heading)),
            _ => (index + 1).to_string(),
        };
        let notes = [
            Some(format!("The keys are those of column {name}, {start}.")),
            counted_if_any(self.title_rows as u64, "line", "lines")
                .filter(|_| has_headings)
                .map(|lines| format!("That leaves out {lines} above the headings.")),
            counted_if_any(empty_cells, "row has", "rows have")
                .map(|rows| format!("{rows} nothing in that column.")),
            first_multiline_row.map(|line| {
                format!("A quotation that begins on line {line} joins several lines into one row.")
            }),
            first_too_wide_line.map(|line| {
                format!(
                    "Line {line} has more cells than line {}, so its key may come from the wrong \
                     column.",
                    first.line
                )
            }),
        ];
        collector
            .finish(notes)
            .ok_or(KeyFileError::EmptyColumn(index + 1))
    }

    fn headings(&self) -> Option<&Row> {
        self.sample.get(self.title_rows)
    }

    fn width(&self) -> usize {
        let widths = self.sample.iter().map(|row| row.cells.len());
        widths.max().unwrap_or(0)
    }
}

/// The rows that are not blank.
fn rows(text: &str, separator: u8) -> impl Iterator<Item = Row> {
    let mut line = 1;
    let mut end = 0;
    csv::read(text, separator).filter_map(move |fields| {
        let start = end;
        end = fields.last()?.span.end;
        let source = text[start..end].trim_start_matches('\n');
        line += end - start - source.len();
        let row = Row {
            line,
            cells: fields.into_iter().map(|field| field.text).collect(),
            is_unclosed: source.trim_end().contains('\n') && source.matches('"').count() % 2 == 1,
        };
        line += source.matches('\n').count();
        (!is_markup(source.trim()) && row.filled().count() > 0).then_some(row)
    })
}

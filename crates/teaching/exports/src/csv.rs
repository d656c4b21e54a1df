//! Metrics as CSV: RFC 4180, comma, CRLF, a header, UTF-8 without a byte order mark.
//!
//! A text that a spreadsheet would take for a formula gets an apostrophe in front, as the Open
//! Worldwide Application Security Project recommends against "CSV injection": names and values
//! may come from a link that a stranger made. Numbers stay numbers, also negative ones.

mod series;

use std::fmt::Write as _;

use faultline_session::samples::Number;
use faultline_sim::Time;
use faultline_systems::MetricValue;

use crate::MeasuredRun;
pub(crate) use series::{Series, table};

/// Every figure of every run at one time: `metric,value,unit,time_ms`, between `pane` and `title`
/// where there are several runs. A run that ended early has two more rows, which say when and why.
pub(crate) fn metrics(runs: &[MeasuredRun], time: Time) -> String {
    let mut out = String::new();
    let columns = if runs.len() > 1 { 0..6 } else { 1..5 };
    let head = ["pane", "metric", "value", "unit", "time_ms", "title"].map(Cell::Text);
    row(head[columns.clone()].iter().copied(), &mut out);
    for run in runs {
        for (name, value, unit) in &run.figures {
            let cells = [
                Cell::Text(&run.name.id),
                Cell::Text(name),
                Cell::of(value),
                Cell::Text(unit),
                Cell::Float(time.as_millis_f64()),
                Cell::Text(&run.name.title),
            ];
            row(cells[columns.clone()].iter().copied(), &mut out);
        }
    }
    out
}

/// One CSV field.
#[derive(Clone, Copy, Debug, PartialEq)]
#[doc(hidden)]
pub enum Cell<'a> {
    Empty,
    Int(i64),
    Float(f64),
    Text(&'a str),
}

impl From<Number> for Cell<'_> {
    fn from(number: Number) -> Self {
        match number {
            Number::Int(count) => Cell::Int(count),
            Number::Float(measure) => Cell::Float(measure),
        }
    }
}

impl<'a> Cell<'a> {
    fn of(value: &'a MetricValue) -> Self {
        match value {
            MetricValue::Int(count) => Cell::Int(*count),
            MetricValue::Float(measure) => Cell::Float(*measure),
            MetricValue::Text(text) => Cell::Text(text),
        }
    }

    fn write(self, out: &mut String) {
        // Writing to a `String` cannot fail.
        let _ = match self {
            Cell::Int(count) => write!(out, "{count}"),
            Cell::Float(measure) if measure.is_finite() => write!(out, "{measure}"),
            Cell::Empty | Cell::Float(_) => Ok(()),
            Cell::Text(text) => {
                write_text(text, out);
                Ok(())
            }
        };
    }
}

fn write_text(text: &str, out: &mut String) {
    // Include the full-width forms, which a Japanese spreadsheet also treats as formulas.
    // A spreadsheet may trim a cell before it looks for one.
    let is_formula = text.starts_with(['\t', '\r', '\n'])
        || (text.trim_start()).starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
    // Some spreadsheets also split cells at semicolons and tabs, where a formula could begin.
    if !is_formula && !text.contains([',', ';', '\t', '"', '\r', '\n']) {
        out.push_str(text);
        return;
    }
    out.push('"');
    if is_formula {
        out.push('\'');
    }
    out.push_str(&text.replace('"', "\"\""));
    out.push('"');
}

/// One line of a CSV file whose cells are all text.
pub fn csv_line<'a>(texts: impl IntoIterator<Item = &'a str>) -> String {
    let mut out = String::new();
    row(texts.into_iter().map(Cell::Text), &mut out);
    out
}

#[doc(hidden)]
pub fn row<'a>(cells: impl IntoIterator<Item = Cell<'a>>, out: &mut String) {
    for (index, cell) in cells.into_iter().enumerate() {
        if index > 0 {
            out.push(',');
        }
        cell.write(out);
    }
    out.push_str("\r\n");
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
}

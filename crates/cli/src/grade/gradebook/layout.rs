//! Finding an assignment's columns and the students in a gradebook.

use std::iter;
use std::ops::Range;

use faultline_input::csv::Field;

use super::Options;
use super::sheet::{Edits, Sheet};
use crate::grade::owner::Platform;

pub struct Layout {
    pub platform: Platform,
    /// Canvas's row of the assignments' full marks.
    points_possible: Option<usize>,
    /// The rows that are students.
    pub students: Vec<usize>,
    /// The column of the platform's identifier.
    pub id: usize,
    /// How many columns at the start say who a student is.
    pub identity_columns: usize,
    /// The columns that may name a student's group.
    pub groups: Range<usize>,
    pub points: usize,
    pub feedback: Option<usize>,
    pub max_points: f64,
    pub decimal_mark: &'static str,
}

impl Layout {
    pub fn of(sheet: &Sheet, options: &Options) -> Result<Self, String> {
        let is_participant = |row: &Vec<Field>| !digits_at_end(&row[0].text).is_empty();
        // Canvas does not translate these headings, so they identify its gradebook. Moodle
        // translates all of its own, so its worksheet is recognised by the participant's number in
        // each row.
        match (column(sheet, "ID"), column(sheet, "Section")) {
            _ if sheet.rows.len() < 2 => Err("it has no students".to_owned()),
            (Some(id), Some(section)) => Self::canvas(sheet, options, id, section),
            _ if sheet.rows[1..].iter().all(is_participant) => Self::moodle(sheet, options),
            _ => Err(
                "it is neither a Canvas gradebook, whose first line has ID and Section, nor a \
                      Moodle grading worksheet, whose rows all begin with a participant's number"
                    .to_owned(),
            ),
        }
    }

    fn canvas(sheet: &Sheet, options: &Options, id: usize, section: usize) -> Result<Self, String> {
        if options.feedback_column.is_some() {
            return Err("Canvas imports no feedback; get it with --format csv".to_owned());
        }
        let rows = &sheet.rows;
        let heading = |at: usize| &*rows[0][at].text;
        let points_possible = rows.iter().position(|row| row[0].text == "Points Possible");
        let possible = &rows[points_possible.ok_or("it has no Points Possible row")?];
        if let Some(row) = rows.iter().find(|row| is_reformatted(&row[id].text)) {
            return Err(format!(
                "the ID of {:?} is {:?}, but Canvas's IDs are only digits; a spreadsheet program \
                 has probably reformatted them, so use the file as it was exported",
                row[0].text, row[id].text
            ));
        }
        let assignments =
            (section + 1..possible.len()).filter_map(|at| Some((at, title_and_id(heading(at))?)));
        let chosen = assignments.clone().filter(|&(at, (title, id))| {
            (options.column.as_deref()).is_none_or(|name| {
                let name = name.trim().to_lowercase();
                [heading(at), title, id]
                    .iter()
                    .any(|text| text.to_lowercase() == name)
            })
        });
        let [(points, _)] = chosen.collect::<Vec<_>>()[..] else {
            return Err(choose_column_message(
                "--column",
                assignments.map(|(at, _)| heading(at)),
            ));
        };
        let (max_points, decimal_mark) =
            parse_max_points("Points Possible", &possible[points].text)?;
        Ok(Self {
            platform: Platform::Canvas,
            points_possible,
            students: (1..rows.len())
                .filter(|at| !rows[*at][id].text.is_empty())
                .collect(),
            id,
            identity_columns: section,
            groups: 0..0,
            points,
            feedback: None,
            max_points,
            decimal_mark,
        })
    }

    fn moodle(sheet: &Sheet, options: &Options) -> Result<Self, String> {
        let rows = &sheet.rows;
        let headings_from = |first| rows[0].iter().skip(first).map(|cell| &*cell.text);
        let points = column(sheet, options.column.as_deref().unwrap_or("Grade"))
            .filter(|at| (2..rows[0].len() - 1).contains(at))
            .ok_or_else(|| choose_column_message("--column", headings_from(2)))?;
        let heading = options.feedback_column.as_deref();
        let feedback = column(sheet, heading.unwrap_or("Feedback comments"));
        let feedback = feedback.filter(|at| *at > points + 1);
        if heading.is_some() && feedback.is_none() {
            return Err(choose_column_message(
                "--feedback-column",
                headings_from(points + 2),
            ));
        }
        // The column after the grade holds the maximum grade. If the assignment is marked on a
        // scale, it holds the scale instead, which is refused for not being a number.
        let (max_points, decimal_mark) =
            parse_max_points(&rows[0][points + 1].text, &rows[1][points + 1].text)?;
        if rows[1..]
            .iter()
            .any(|row| number(&row[points + 1].text) != Some(max_points))
        {
            return Err(format!(
                "the maximum grade must follow {:?}, but {:?} differs between students",
                rows[0][points].text,
                rows[0][points + 1].text
            ));
        }
        let groups = match (column(sheet, "Group"), column(sheet, "Marker")) {
            (Some(group), _) => group..group + 1,
            // In any language, the group precedes the grade, with at most the marker between them.
            (None, marker) => (points - 2).max(2)..marker.unwrap_or(points),
        };
        Ok(Self {
            platform: Platform::Moodle,
            points_possible: None,
            students: (1..rows.len()).collect(),
            id: 0,
            identity_columns: column(sheet, "Status").unwrap_or(points),
            groups,
            points,
            feedback,
            max_points,
            decimal_mark,
        })
    }

    /// The rows that describe the columns.
    pub fn headings(&self) -> impl Iterator<Item = usize> {
        iter::once(0).chain(self.points_possible)
    }

    /// The columns to keep in the file for import. Canvas needs every column up to the section, but
    /// the rest are dropped, or it would also import other assignments, notes and overrides.
    /// Moodle's worksheet covers only one assignment, so it keeps them all.
    pub fn columns_to_import(&self, sheet: &Sheet) -> Vec<usize> {
        match self.platform {
            Platform::Canvas => (0..=self.identity_columns).chain([self.points]).collect(),
            Platform::Moodle => (0..sheet.rows[0].len()).collect(),
        }
    }

    pub fn lacks_feedback(&self) -> bool {
        self.platform == Platform::Moodle && self.feedback.is_none()
    }

    /// The name of a row's student in messages.
    pub fn name(&self, row: &[Field]) -> String {
        format!("{} ({})", row[0].text, row[1].text)
    }
}

/// The columns with which Canvas's importer expects a gradebook to begin, in their order.
const CANVAS_START: [&str; 9] = [
    "Student",
    "LastName",
    "FirstName",
    "ID",
    "SIS User ID",
    "SIS Login ID",
    "Integration ID",
    "Root Account",
    "Section",
];

/// Restores the order of a Canvas gradebook's first columns, which a spreadsheet may have changed.
pub fn in_canvas_order(sheet: Sheet) -> Result<Sheet, String> {
    let has = |heading| column(&sheet, heading).is_some();
    let start: Vec<_> = (CANVAS_START.iter())
        .filter_map(|heading| column(&sheet, heading))
        .collect();
    let is_canvas = has("ID") && has("Section") && (has("Student") || has("LastName"));
    if !is_canvas || start.iter().copied().eq(0..start.len()) {
        return Ok(sheet);
    }
    let rest = (0..sheet.rows[0].len()).filter(|at| !start.contains(at));
    let columns: Vec<_> = start.iter().copied().chain(rest).collect();
    let rows = (0..sheet.rows.len()).collect();
    Sheet::read(sheet.excerpt(&rows, &columns, &Edits::new()))
}

/// Parses a number. As in Canvas's importer, the last point or comma is the decimal mark.
pub fn number(text: &str) -> Option<f64> {
    let (whole, fraction) = text.rsplit_once(['.', ',']).unwrap_or((text, ""));
    format!(
        "{}.{fraction}",
        whole.replace(['.', ',', ' ', '\u{a0}', '\u{202f}'], "")
    )
    .parse()
    .ok()
}

/// Whether an ID has become a number such as 4101.0, 4,101 or 4.10E+03, which Canvas may take for
/// another student's.
fn is_reformatted(id: &str) -> bool {
    let is_formatting = |c: char| c.is_whitespace() || ".,'’E+".contains(c);
    id.starts_with(|c: char| c.is_ascii_digit())
        && id.contains(is_formatting)
        && id.chars().all(|c| c.is_ascii_digit() || is_formatting(c))
}

/// The full marks, and the decimal mark with which they are written.
fn parse_max_points(heading: &str, text: &str) -> Result<(f64, &'static str), String> {
    let points = number(text).filter(|points| *points > 0.0 && points.is_finite());
    let points = points.ok_or_else(|| {
        format!("{heading} is {text:?}, but the assignment must be worth a number of points")
    })?;
    let has_comma = text.rfind(',') > text.rfind('.');
    Ok((points, if has_comma { "," } else { "." }))
}

pub fn column(sheet: &Sheet, heading: &str) -> Option<usize> {
    sheet.rows[0]
        .iter()
        .position(|cell| cell.text.eq_ignore_ascii_case(heading))
}

fn choose_column_message<'a>(option: &str, headings: impl Iterator<Item = &'a str>) -> String {
    let headings: Vec<_> = headings.map(|heading| format!("{heading:?}")).collect();
    if headings.is_empty() {
        format!("it has no column that {option} could name")
    } else {
        format!(
            "name one column with {option}; allowed: {}",
            headings.join(", ")
        )
    }
}

/// The parts of a heading such as "Homework 1 (4711)".
fn title_and_id(heading: &str) -> Option<(&str, &str)> {
    let parts = heading.strip_suffix(')')?.rsplit_once(" (");
    parts.filter(|(_, id)| id.parse::<u64>().is_ok())
}

pub fn digits_at_end(text: &str) -> &str {
    &text[text.trim_end_matches(|c: char| c.is_ascii_digit()).len()..]
}

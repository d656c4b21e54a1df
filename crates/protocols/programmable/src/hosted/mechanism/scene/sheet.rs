//! Cells in rows and columns: a table, whose first column names its rows, or a grid.

use faultline_view::display::Rect;
use faultline_view::mechanism::Pen;
use faultline_view::{Label, Tone};

use super::key::Key;
use crate::hosted::item::{self, Item};
use crate::hosted::mechanism::items;
use crate::hosted::widgets::{COLUMNS_MAX, Fields};

/// Lengths in units of the font size: a line of text, the gap between cells, and a row's preferred
/// extra height.
const LINE_HEIGHT: f32 = 1.3;
const GAP: f32 = 0.25;
const ROW_EXTRA_HEIGHT: f32 = 0.95;
/// The rows that a scrolling table is given room for, however many it has.
const SCROLLING_ROWS: usize = 3;
/// How much larger the type is where there is room.
const ENLARGEMENT: f32 = 1.16;

type Cell = Vec<Item>;

#[derive(Clone, Default)]
pub struct Sheet {
    title: Label,
    caption: Label,
    /// One for each column.
    headings: Vec<Label>,
    rows: Vec<Vec<Cell>>,
    key: Key,
    is_table: bool,
    scrolls: bool,
}

/// Divides a length among items, given each one's minimum and preferred size. Spare room goes to
/// the smallest items first, so that with enough room all are equal. A shortfall is taken from the
/// largest first.
pub fn share(size_ranges: &[(f32, f32)], available: f32) -> Vec<f32> {
    let (minimum, preferred) = total(size_ranges);
    if minimum < available && available < preferred {
        let part = (available - minimum) / (preferred - minimum);
        return size_ranges
            .iter()
            .map(|size_range| size_range.0 + (size_range.1 - size_range.0) * part)
            .collect();
    }
    let length = |size_range: &(f32, f32), level: f32| {
        if available >= preferred {
            size_range.1.max(level)
        } else {
            size_range.0.min(level)
        }
    };
    let mut level = available.max(0.0) / size_ranges.len() as f32;
    for _ in size_ranges {
        let fixed = size_ranges
            .iter()
            .map(|size_range| length(size_range, level))
            .filter(|size| *size != level);
        let others = size_ranges.len() - fixed.clone().count();
        if others > 0 {
            level = (available - fixed.sum::<f32>()).max(0.0) / others as f32;
        }
    }
    size_ranges
        .iter()
        .map(|size_range| length(size_range, level))
        .collect()
}

fn total(size_ranges: &[(f32, f32)]) -> (f32, f32) {
    size_ranges.iter().fold((0.0, 0.0), |sum, size_range| {
        (sum.0 + size_range.0, sum.1 + size_range.1)
    })
}

fn cell(items: Fields, now: f64) -> Cell {
    items
        .each()
        .map(|fields| Item::read(fields).at(now))
        .collect()
}

/// A cell's colour, by which a grid's legend counts the cells of each kind.
fn colour(cell: &Cell) -> Option<Tone> {
    cell.first().map(|item| item.tone().unwrap_or(Tone::Hair))
}

impl Sheet {
    pub fn table(fields: Fields, now: f64) -> Self {
        let columns = 0..fields.list(1).count().min(COLUMNS_MAX);
        let row = |row: Fields| columns.clone().map(|at| cell(row.list(at), now)).collect();
        Self {
            title: fields.text(5).into(),
            caption: fields.text(4).into(),
            headings: columns
                .clone()
                .map(|at| fields.list(1).text(at).into())
                .collect(),
            rows: fields.list(2).each().map(row).collect(),
            key: Key::default(),
            is_table: true,
            scrolls: fields.flag(3),
        }
    }

    pub fn grid(fields: Fields, now: f64) -> Self {
        let cells = fields.list(2);
        let columns = fields.whole(3).clamp(1, COLUMNS_MAX);
        let row = |first: usize| {
            (first..first + columns)
                .map(|at| cell(cells.list(at), now))
                .collect()
        };
        let rows: Vec<Vec<Cell>> = (0..cells.count()).step_by(columns).map(row).collect();
        let mut key = Key::read(fields.list(4), "");
        for (text, tone) in &mut key.0 {
            let count = rows
                .iter()
                .flatten()
                .filter(|cell| colour(cell) == *tone)
                .count();
            *text = format!("{count} {text}").into();
        }
        Self {
            title: fields.text(1).into(),
            headings: vec![Label::default(); columns],
            rows,
            key,
            ..Self::default()
        }
    }

    pub fn parts(&self) -> Vec<&str> {
        let headings = self
            .headings
            .iter()
            .chain([&self.title])
            .map(|part| &**part);
        headings
            .chain(self.rows.iter().filter_map(|row| self.name(row)))
            .collect()
    }

    fn name<'a>(&self, row: &'a [Cell]) -> Option<&'a str> {
        row.first()?
            .first()
            .filter(|_| self.is_table)
            .map(Item::words)
    }

    /// A copy without the rows and columns that are still hidden; none if that leaves only the
    /// rows' names.
    pub fn revealed(&self, pen: &Pen) -> Option<Self> {
        let mut sheet = self.clone();
        sheet
            .rows
            .retain(|row| self.name(row).is_none_or(|name| pen.shows(name)));
        for column in (0..self.headings.len())
            .rev()
            .filter(|at| !pen.shows(&self.headings[*at]))
        {
            sheet.headings.remove(column);
            for row in &mut sheet.rows {
                row.remove(column);
            }
        }
        let has_contents = sheet.headings.len() >= self.headings.len().clamp(1, 2);
        (has_contents && pen.shows(&self.title)).then_some(sheet)
    }

    fn has_names(&self) -> bool {
        let is_named =
            |row: &Vec<Cell>| matches!(row[0][..], [] | [Item::Text(..) | Item::Chip(..)]);
        self.is_table && self.headings.len() > 1 && self.rows.iter().all(is_named)
    }

    /// Each column's minimum and preferred widths, including its gap.
    fn columns(&self, pen: &Pen) -> Vec<(f32, f32)> {
        let column = |(at, heading): (usize, &Label)| {
            let heading = pen.small(Tone::Muted).width(heading) + pen.unit * 0.15;
            let cells = self
                .rows
                .iter()
                .map(|row| items::cell_widths(&row[at], pen));
            let max = cells.fold((heading, heading), |max, cell| {
                (max.0.max(cell.0), max.1.max(cell.1))
            });
            (
                max.0 + pen.unit * GAP,
                max.1.max(max.0) + pen.unit * 2.5 * GAP,
            )
        };
        self.headings.iter().enumerate().map(column).collect()
    }

    pub fn widths(&self, pen: &Pen) -> (f32, f32) {
        total(&self.columns(pen))
    }

    /// Each row's minimum and preferred heights, including its gap.
    fn pitches(&self, pen: &Pen) -> Vec<(f32, f32)> {
        let size_range = |row: &[Cell]| {
            let cells = row.iter().map(|cell| items::height(cell, pen));
            let minimum = cells.fold(items::height(&[], pen), f32::max) + pen.unit * GAP;
            (minimum, minimum * 1.25 + pen.unit * ROW_EXTRA_HEIGHT)
        };
        if self.scrolls {
            vec![size_range(self.rows.last().map_or(&[], |row| row)); SCROLLING_ROWS]
        } else {
            self.rows.iter().map(|row| size_range(row)).collect()
        }
    }

    fn headings_height(&self, pen: &Pen) -> f32 {
        f32::from(self.headings.iter().any(|heading| !heading.is_empty())) * LINE_HEIGHT * pen.unit
    }

    pub fn heights(&self, pen: &Pen) -> (f32, f32) {
        let line = |is_empty: bool| f32::from(!is_empty) * LINE_HEIGHT * pen.unit;
        let frame =
            line(self.title.is_empty()) + line(self.key.0.is_empty()) + self.headings_height(pen);
        let (minimum, preferred) = total(&self.pitches(pen));
        (
            frame + minimum,
            frame + preferred + line(self.caption.is_empty()),
        )
    }

    pub fn paint(&self, bounds: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let muted = pen.small(Tone::Muted);
        let (mut rect, foot) = bounds.split_bottom(self.key.height(bounds.width, pen));
        self.key.paint(foot, pen);
        let needed = total(&self.pitches(pen)).0 + self.headings_height(pen);
        // When height is short, the cells have priority over the title, and the title over the
        // caption.
        let mut title_width = bounds.width;
        if !self.title.is_empty() && rect.height - unit * LINE_HEIGHT >= needed * 0.9 {
            let at = rect.at(0.0, 0.0).moved(0.0, unit * 0.5);
            let style = match pen.body(Tone::Ink).bold() {
                style if style.width(&self.title) <= rect.width => style,
                _ => pen.small(Tone::Ink).bold(),
            };
            items::fitted_text(&self.title, at, style, rect.width, pen);
            title_width = style.width(&self.title) + unit;
            rect = rect.split_top(unit * LINE_HEIGHT).1;
        }
        let caption = muted.width(&self.caption);
        if title_width + caption <= bounds.width {
            pen.text(
                &self.caption,
                bounds.at(1.0, 0.0).moved(0.0, unit * 0.5),
                muted.right(),
            );
        } else if caption > 0.0
            && caption <= bounds.width
            && rect.height - unit * LINE_HEIGHT >= needed * 1.15
        {
            let (rest, line) = rect.split_bottom(unit * LINE_HEIGHT);
            pen.text(&self.caption, line.at(0.0, 0.6), muted);
            rect = rest;
        }
        if rect.height >= needed * 1.35
            && rect.width >= self.widths(pen).1 * ENLARGEMENT
            && (!self.has_notes() || rect.height >= needed * 1.9)
        {
            pen.unit *= ENLARGEMENT;
        }
        self.paint_cells(rect, pen);
        pen.unit = unit;
    }

    fn has_notes(&self) -> bool {
        let mut items = self.rows.iter().flatten().flatten();
        items.any(|item| matches!(item, Item::Tile(tile) if !tile.note.is_empty()))
    }

    /// Whether a column holds logs, queues or scales.
    fn is_long(&self, column: usize) -> bool {
        let mut cells = self.rows.iter().map(|row| &row[column][..]);
        cells.any(|cell| matches!(cell, [Item::Places(_) | Item::Dots(_) | Item::Gauge(_)]))
    }

    /// The columns' widths. Spare room goes to the long columns if there are any, and never to the
    /// column of row names.
    fn column_widths(&self, size_ranges: &[(f32, f32)], available: f32, pen: &Pen) -> Vec<f32> {
        let spare = available - total(size_ranges).1;
        if spare <= 0.0 {
            return share(size_ranges, available);
        }
        let mut growing: Vec<_> = (0..size_ranges.len())
            .filter(|at| self.is_long(*at))
            .collect();
        if growing.is_empty() {
            growing.extend(usize::from(self.has_names())..size_ranges.len());
        }
        let margin = (spare / size_ranges.len() as f32 / 2.0).min(pen.unit * 1.5);
        let mut widths: Vec<_> = size_ranges
            .iter()
            .map(|size_range| size_range.1 + margin)
            .collect();
        let growing_ranges: Vec<_> = growing.iter().map(|at| size_ranges[*at]).collect();
        let left = spare - margin * (size_ranges.len() - growing_ranges.len()) as f32;
        for (at, width) in growing
            .iter()
            .zip(share(&growing_ranges, total(&growing_ranges).1 + left))
        {
            widths[*at] = width;
        }
        widths
    }

    fn paint_cells(&self, rect: Rect, pen: &mut Pen) {
        let gap = pen.unit * GAP;
        let muted = pen.small(Tone::Muted);
        let has_names = self.has_names();
        let size_ranges = self.columns(pen);
        let widths = self.column_widths(&size_ranges, rect.width + gap, pen);
        let (head, body) = rect.split_top(self.headings_height(pen));
        let mut pitches = self.pitches(pen);
        if self.scrolls {
            let fitting = (body.height / pitches[0].0 / 1.3) as usize;
            pitches.resize(fitting.min(self.rows.len()).max(SCROLLING_ROWS), pitches[0]);
        }
        // Rows may be a little below their minimum height, but their words must not touch.
        while total(&pitches).0 * 0.8 > body.height && pitches.pop().is_some() {}
        let first = self.rows.len().saturating_sub(pitches.len());
        if first > 0 && !self.scrolls {
            pen.list
                .omit(&format!("{first} of the rows of “{}”", self.title));
        }
        let heights = share(&pitches, body.height);
        let mut left = rect.x;
        for (column, width) in widths.iter().map(|width| width - gap).enumerate() {
            let is_name = has_names && column == 0;
            let is_long = self.is_long(column);
            let minimum = size_ranges[column].0;
            let (across, style) = if is_name {
                (0.0, muted)
            } else {
                (0.5, muted.centered())
            };
            let heading = Rect::new(left, head.y, width, head.height);
            items::fitted_text(
                &self.headings[column],
                heading.at(across, 0.5),
                style,
                heading.width,
                pen,
            );
            let mut top = body.y + gap / 2.0;
            for (row, height) in self.rows[first..].iter().zip(&heights) {
                let margin = if is_long {
                    (width - minimum).clamp(0.0, 2.0 * gap) / 2.0
                } else {
                    0.0
                };
                let cell = Rect::new(left, top, width, height - gap).inset(margin, 0.0);
                if is_name {
                    items::paint(&row[column], cell.at(0.0, 0.5), cell.width, pen)
                } else {
                    items::fill(&row[column], cell, pen)
                }
                top += height;
            }
            left += width + gap;
        }
    }

    pub fn describe(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        if !self.title.is_empty() {
            sentences.push(format!("{}.", self.title));
        }
        for (text, tone) in &self.key.0 {
            let cells = self
                .rows
                .iter()
                .flatten()
                .filter(|cell| colour(cell) == *tone);
            let cells: Vec<_> = cells.map(|cell| item::describe(cell)).collect();
            let colon = if cells.is_empty() { "" } else { ": " };
            sentences.push(format!("{text}{colon}{}.", cells.join(", ")));
        }
        let is_unlisted = |cell: &Cell| {
            !cell.is_empty() && self.key.0.iter().all(|entry| entry.1 != colour(cell))
        };
        for row in &self.rows {
            let cells = self
                .headings
                .iter()
                .zip(row)
                .filter(|(_, cell)| is_unlisted(cell));
            let cells: Vec<_> = cells
                .map(|(heading, cell)| {
                    format!("{heading} {}", item::describe(cell))
                        .trim()
                        .to_owned()
                })
                .collect();
            match &cells[..] {
                [] => {}
                [name, rest @ ..] if self.has_names() => {
                    sentences.push(format!("{name}: {}.", rest.join("; ")))
                }
                _ => sentences.push(format!("{}.", cells.join("; "))),
            }
        }
        sentences
    }
}

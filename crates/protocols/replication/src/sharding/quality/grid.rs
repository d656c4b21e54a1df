//! The avalanche grid: a row for each bit of the key, and a column for each bit of the hash. Grey is
//! ideal, blue flips too rarely, and orange too often.

use faultline_view::display::{DisplayList, Paint, Point, Rect, Stroke};
use faultline_view::mechanism::{Diagram, Pen};
use faultline_view::picture::{Block, column, drawing, either, text};
use faultline_view::{Tone, Topology};

use super::Avalanche;
use super::probes::CHARACTER_BITS;
use super::verdict::percent;

/// The widths and heights at which the grid can be drawn in a picture, the tallest first. The first
/// that fits is used.
const SIZES: [(f32, f32); 3] = [(288.0, 252.0), (288.0, 168.0), (288.0, 84.0)];
/// The least size of a square at which grid lines are drawn. They would hide the colours of smaller
/// squares.
const GRID_LINES_MIN_SQUARE: f32 = 5.0;
/// A biased pair is drawn at least this large, so that a single one shows in a fine grid.
const SQUARE_MIN: f32 = 1.5;
const TOO_RARE_TONE: Tone = Tone::Series(0);
const TOO_FREQUENT_TONE: Tone = Tone::Bad;

impl Avalanche {
    /// The grid as a part of a larger picture. As a [`Diagram`], it fills a canvas.
    pub fn picture(&self) -> Block {
        let captioned = |(width, height)| {
            let area = Rect::new(0.0, 0.0, width, height);
            let squares = drawing(width, height, |list| self.paint_squares(area, list));
            let axes = text("↓ key bits, → hash bits from the top")
                .quiet()
                .centred();
            column([squares, axes]).gap(0.2)
        };
        either(SIZES.map(captioned)).says(self.in_words())
    }

    /// The grid's text alternative.
    pub fn in_words(&self) -> String {
        let share = |index: usize| {
            let share = self.biased_among(index..index + 1, 0..self.bits());
            (share > 0.0).then(|| format!("{} for {}", percent(share), self.label(index)))
        };
        let shares: Vec<String> = (0..self.characters.len()).filter_map(share).collect();
        if shares.is_empty() {
            return "No pair of bits is biased".to_owned();
        }
        format!("Biased pairs of bits: {}", shares.join(", "))
    }

    fn label(&self, index: usize) -> String {
        format!("character {}", self.characters[index].position + 1)
    }

    fn paint_squares(&self, area: Rect, list: &mut DisplayList) {
        list.rect(area, 0.0, Some(Paint::new(Tone::Hair, 0.75)), None);
        let columns = self.bits();
        let characters = self.characters.len();
        let rows = characters * CHARACTER_BITS;
        let (width, height) = (area.width / columns as f32, area.height / rows as f32);
        let corner = |column: usize, row: usize| {
            Point::new(area.x + column as f32 * width, area.y + row as f32 * height)
        };
        for row in 0..rows {
            for (column, bit) in (0..columns).rev().enumerate() {
                if self.is_biased(row, bit) {
                    let bias = self.bias(row, bit);
                    let tone = if bias < 0.0 {
                        TOO_RARE_TONE
                    } else {
                        TOO_FREQUENT_TONE
                    };
                    let paint = Paint::new(tone, (bias.abs() as f32 * 2.0).min(1.0));
                    let Point { x, y } = corner(column, row);
                    let square = Rect::new(x, y, width.max(SQUARE_MIN), height.max(SQUARE_MIN));
                    list.rect(square, 0.0, Some(paint), None);
                }
            }
        }
        let across = |row: usize| (corner(0, row), corner(columns, row));
        if width.min(height) >= GRID_LINES_MIN_SQUARE {
            let down = (1..columns).map(|column| (corner(column, 0), corner(column, rows)));
            list.segments(
                (1..rows).map(across).chain(down),
                Stroke::new(Tone::Paper, 0.6),
            );
        }
        let between_characters = (1..characters).map(|index| across(index * CHARACTER_BITS));
        let gap = (height * 0.5).clamp(0.5, 2.0);
        list.segments(between_characters, Stroke::new(Tone::Paper, gap));
    }
}

impl Diagram for Avalanche {
    fn paint(&self, _: &Topology, pen: &mut Pen) {
        let unit = pen.unit;
        let style = pen.body(Tone::Muted);
        let last = self.characters.len() - 1;
        // The first label may be taller than its rows.
        let area = pen.area.split_bottom(unit * 1.6).0.split_top(unit * 0.4).1;
        let squares = area
            .split_left(style.width(&self.label(last)) + unit * 0.6)
            .1;
        let squares = squares.split_top(squares.height.min(squares.width)).0;
        self.paint_squares(squares, pen.list);
        let pitch = squares.height / self.characters.len() as f32;
        let stride = (style.line_height() / pitch).ceil().max(1.0) as usize;
        let others = (0..(last + 1).saturating_sub(stride)).step_by(stride);
        for index in others.chain([last]) {
            let y = squares.y + (index as f32 + 0.5) * pitch;
            pen.text(&self.label(index), Point::new(area.x, y), style);
        }
        let [left, right] = [0.0, 1.0].map(|across| squares.at(across, 1.0).moved(0.0, unit * 0.8));
        let left_label_width = pen.text("top bit", left, style).width + unit;
        let lowest = ["lowest bit of the hash", "lowest bit"];
        pen.text_within(
            &lowest,
            right,
            style.right(),
            squares.width - left_label_width,
        );
    }

    fn describe(&self) -> Vec<String> {
        vec![format!("{}.", self.in_words())]
    }
}

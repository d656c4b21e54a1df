//! Text and pictures, set one beneath another in a column that grows as long as they need.

use faultline_view::display::{Anchor, DisplayList, Family, Point, Stroke, Text, Weight};
use faultline_view::{Tone, measure};

use super::GUTTER;

/// A size in pixels, and a weight.
type Font = (f32, Weight);

pub const TITLE: Font = (26.0, Weight::Strong);
pub const FIGURE: Font = (22.0, Weight::Strong);
pub const HEADING: Font = (17.0, Weight::Strong);
pub const BODY: Font = (15.0, Weight::Regular);
pub const NAME: Font = (14.0, Weight::Strong);
pub const SMALL: Font = (13.0, Weight::Regular);

#[derive(Default)]
pub struct Column {
    pub list: DisplayList,
    pub width: f32,
    pub height: f32,
    /// The text alternative.
    pub sentences: Vec<String>,
}

impl Column {
    pub fn new(width: f32) -> Self {
        Self {
            width,
            ..Self::default()
        }
    }

    pub fn skip(&mut self, height: f32) {
        self.height += height;
    }

    pub fn rule(&mut self) {
        let start = Point::new(0.0, self.height + 16.0);
        self.list.segments(
            [(start, start.moved(self.width, 0.0))],
            Stroke::new(Tone::Hair, 1.0),
        );
        self.skip(30.0);
    }

    pub fn paragraph(&mut self, text: &str, font: Font, tone: Tone) {
        self.wrap(text, " ", font, tone);
    }

    /// Short phrases, with lines broken between them rather than within one.
    pub fn series(&mut self, phrases: &[String], font: Font, tone: Tone) {
        self.wrap(&phrases.join(" · "), " · ", font, tone);
    }

    fn wrap(&mut self, content: &str, separator: &str, (size, weight): Font, tone: Tone) {
        self.sentences
            .push(format!("{}.", content.trim_end_matches('.')));
        let width = self.width;
        let fitting = |rest| measure::fit(rest, width, size, weight, Family::Sans).0;
        let lines = measure::wrap(content, separator, fitting);
        for line in lines.into_iter().filter(|line| !line.is_empty()) {
            let text = Text {
                content: self.list.add_str(line),
                at: Point::new(0.0, self.height + size),
                anchor: Anchor::Start,
                size,
                weight,
                family: Family::Sans,
                halo: false,
                on: None,
            };
            self.list.text_span(text, tone.into());
            self.skip(size * 1.4);
        }
    }

    pub fn picture(&mut self, list: &DisplayList, height: f32, sentences: Vec<String>) {
        self.list
            .add_list(list, Point::new(0.0, self.height), 1.0, 0.0);
        self.sentences.extend(sentences);
        self.skip(height);
    }

    /// Fills `cells` cells row by row, in as many columns as fit at a width of `min_width`.
    pub fn grid(&mut self, cells: usize, min_width: f32, fill: &dyn Fn(usize, &mut Self)) {
        let columns = (((self.width + GUTTER) / (min_width + GUTTER)) as usize)
            .min(cells)
            .max(1);
        let pitch = (self.width + GUTTER) / columns as f32;
        let mut top = 0.0;
        for index in 0..cells {
            if index % columns == 0 {
                top = self.height + 12.0;
            }
            let mut cell = Self::new(pitch - GUTTER);
            fill(index, &mut cell);
            let corner = Point::new((index % columns) as f32 * pitch, top);
            self.list.add_list(&cell.list, corner, 1.0, 0.0);
            self.sentences.extend(cell.sentences);
            self.height = self.height.max(top + cell.height);
        }
    }
}

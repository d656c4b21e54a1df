//! Text layout: breaks text into lines that fit a width, each made of pieces in one style.
//!
//! [`measure::wrap`] takes one style, whereas these lines continue from one style into the next.

use super::sizes::Sizes;
use super::{Align, Run, Text, TextSize};
use crate::display::{Anchor, DisplayList, Family, Paint, Point, Rect, Weight};
use crate::measure;
use crate::panel::Tone;

/// The distance between baselines, as a multiple of the font size.
const LEADING: f32 = 1.25;
/// The part of that distance above the baseline.
const ASCENT: f32 = 0.93;

/// Words of one style on one line.
struct Piece<'a> {
    run: &'a Run,
    words: &'a str,
    /// The offset from the line's left end.
    x: f32,
    width: f32,
}

#[derive(Default)]
struct LineOfText<'a> {
    pieces: Vec<Piece<'a>>,
    width: f32,
    /// The largest font size on the line.
    size: f32,
}

/// Lays out text with a picture's sizes and a given font size for ordinary text.
#[derive(Clone, Copy)]
pub struct Letters<'s> {
    pub sizes: &'s Sizes,
    pub ordinary: f32,
}

impl<'s> Letters<'s> {
    /// The ordinary text of a picture.
    pub fn of(sizes: &'s Sizes) -> Self {
        let ordinary = sizes.unit;
        Self { sizes, ordinary }
    }

    fn size(&self, run: &Run) -> f32 {
        self.sizes.of(run.size, self.ordinary)
    }

    fn width(&self, run: &Run, words: &str) -> f32 {
        measure::width(words, self.size(run), weight(run), family(run))
    }

    /// The width of the widest word, and of the widest line without wrapping.
    pub fn widths(&self, text: &Text) -> (f32, f32) {
        let word = text.runs.iter().flat_map(|run| {
            let words = run.words.split([' ', '\n']);
            words.map(|word| self.width(run, word))
        });
        let lines = self.lines(text, f32::INFINITY);
        let line = lines.iter().map(|line| line.width);
        (word.fold(0.0, f32::max), line.fold(0.0, f32::max))
    }

    /// The height of a text at this width.
    pub fn height(&self, text: &Text, width: f32) -> f32 {
        let lines = self.lines(text, width);
        lines.iter().map(|line| line.size * LEADING).sum()
    }

    fn lines<'a>(&self, text: &'a Text, limit: f32) -> Vec<LineOfText<'a>> {
        let mut lines = vec![LineOfText::default()];
        for run in &text.runs {
            for (index, part) in run.words.split('\n').enumerate() {
                if index > 0 {
                    lines.push(LineOfText::default());
                }
                self.add(&mut lines, run, part, limit);
            }
        }
        // An empty line has the ordinary height.
        for line in lines.iter_mut().filter(|line| line.pieces.is_empty()) {
            line.size = self.ordinary;
        }
        lines
    }

    /// Appends words to the last line, starting a new line before each word that does not fit.
    fn add<'a>(&self, lines: &mut Vec<LineOfText<'a>>, run: &'a Run, part: &'a str, limit: f32) {
        let mut rest = part;
        while !rest.is_empty() {
            let Some(line) = lines.last_mut() else { return };
            // Leading spaces are dropped at the start of a line, but kept after other pieces.
            if line.pieces.is_empty() {
                rest = rest.trim_start_matches(' ');
            }
            let words = rest.trim_start_matches(' ');
            let space = self.width(run, &rest[..rest.len() - words.len()]);
            let available_width = limit - line.width - space;
            let fitting_len = self.fitting_len(run, words, available_width);
            // The separating space may also be at the end of the previous run.
            let is_separated = |last: &Piece| space > 0.0 || last.x + last.width < line.width;
            let may_break = line.pieces.last().is_some_and(is_separated);
            let taken = match fitting_len {
                0 if may_break => {
                    lines.push(LineOfText::default());
                    continue;
                }
                // A word that is too long for any line is shortened when it is painted.
                0 => words.find(' ').unwrap_or(words.len()),
                taken => taken,
            };
            let (words, after) = words.split_at(taken);
            if !words.is_empty() {
                let width = self.width(run, words);
                let x = line.width + space;
                line.width = x + width;
                line.size = line.size.max(self.size(run));
                line.pieces.push(Piece {
                    run,
                    words,
                    x,
                    width,
                });
            }
            rest = after;
            if !rest.trim_start_matches(' ').is_empty() {
                lines.push(LineOfText::default());
            } else if !rest.is_empty() {
                // Trailing spaces separate these words from the next run.
                line.width += self.width(run, rest);
                return;
            }
        }
    }

    /// The length in bytes of the longest prefix of whole words that fits a width.
    fn fitting_len(&self, run: &Run, words: &str, available_width: f32) -> usize {
        if self.width(run, words.trim_end()) <= available_width + 0.01 {
            return words.trim_end().len();
        }
        let ends = words.match_indices(' ').map(|(at, _)| at);
        let fits = ends.take_while(|at| self.width(run, &words[..*at]) <= available_width);
        fits.last().unwrap_or(0)
    }

    /// Paints as many lines of a text as fit in a rectangle.
    pub fn paint(
        &self,
        list: &mut DisplayList,
        text: &Text,
        rect: Rect,
        (across, down): (Align, Align),
        on: Option<Tone>,
    ) {
        let lines = self.lines(text, rect.width);
        let mut height = 0.0;
        let fits = |line: &&LineOfText| {
            height += line.size * LEADING;
            height <= rect.height + 1.0
        };
        let visible_lines = lines.iter().take_while(fits).count();
        for piece in lines[visible_lines..].iter().flat_map(|line| &line.pieces) {
            list.omit(piece.words);
        }
        let height: f32 = lines[..visible_lines]
            .iter()
            .map(|line| line.size * LEADING)
            .sum();
        let mut y = rect.y + (rect.height - height) * part(down);
        for line in &lines[..visible_lines] {
            let base = y + line.size * ASCENT;
            self.line(list, line, rect, base, across, on);
            y += line.size * LEADING;
        }
    }

    fn line(
        &self,
        list: &mut DisplayList,
        line: &LineOfText,
        rect: Rect,
        base: f32,
        across: Align,
        on: Option<Tone>,
    ) {
        let left = rect.x + (rect.width - line.width).max(0.0) * part(across);
        // Anchoring a single piece aligns it exactly in any font. A line of several pieces relies
        // on measured widths.
        let anchor = match (&line.pieces[..], across) {
            ([_], Align::Middle) => Anchor::Middle,
            ([_], Align::End) => Anchor::End,
            _ => Anchor::Start,
        };
        for piece in &line.pieces {
            let size = self.size(piece.run);
            let run = piece.run;
            let available_width = rect.right() - left - piece.x;
            let (words, cut) = measure::fit(
                piece.words,
                available_width + 0.1,
                size,
                weight(run),
                family(run),
            );
            if cut {
                list.omit(piece.words);
            }
            if words.is_empty() || cut && words.chars().count() < 2 {
                continue;
            }
            let x = left + piece.x;
            let mut background = on;
            if run.marked {
                let width = piece.width.min(available_width);
                let pad = size * 0.14;
                let mark = Rect::new(x - pad, base - size * 0.85, width + 2.0 * pad, size * 1.1);
                list.rect(mark, 2.0, Some(Tone::Mark.into()), None);
                background = Some(Tone::Mark);
            }
            let anchor = if cut { Anchor::Start } else { anchor };
            let content = list.add_text(|out| {
                out.push_str(words);
                if cut {
                    out.push('…');
                }
            });
            let text = crate::display::Text {
                content,
                at: Point::new(x + piece.width * anchor_fraction(anchor), base),
                anchor,
                size,
                weight: weight(run),
                family: family(run),
                halo: false,
                on: background,
            };
            list.text_span(text, Paint::from(run.tone));
        }
    }
}

fn weight(run: &Run) -> Weight {
    if run.strong {
        Weight::Strong
    } else {
        Weight::Regular
    }
}

fn family(run: &Run) -> Family {
    match run.size {
        TextSize::Headline => Family::Serif,
        _ => Family::Sans,
    }
}

/// The fraction of the free space that precedes content with this alignment.
pub fn part(align: Align) -> f32 {
    match align {
        Align::Start => 0.0,
        Align::Middle => 0.5,
        Align::End => 1.0,
    }
}

fn anchor_fraction(anchor: Anchor) -> f32 {
    match anchor {
        Anchor::Start => 0.0,
        Anchor::Middle => 0.5,
        Anchor::End => 1.0,
    }
}

//! Countable items, drawn as dots or small icons, either stacked in rows (a heap) or in a queue.

use super::sizes::Sizes;
use super::{Dots, Group, Sign, TextSize};
use crate::display::{Anchor, DisplayList, Family, Paint, Point, Rect, Stroke, Text, Weight};
use crate::measure;
use crate::panel::Tone;

/// The maximum, preferred and minimum pitch (the distance between dots' centres), as multiples of
/// the font size.
const PITCH_MAX: f32 = 2.2;
const PITCH_PREFERRED: f32 = 0.6;
const PITCH_MIN: f32 = 0.34;
/// The smallest pitch at which a heap keeps its labels. They are left out if they would force the
/// dots closer together than this.
const PITCH_VISIBLE: f32 = 0.17;
/// The height to which a queue may shrink if room is short, as a multiple of the font size.
const QUEUE_HEIGHT_MIN: f32 = 1.2;
/// The limit on a heap's preferred height, as a multiple of the font size.
const HEAP_HEIGHT_PREFERRED_MAX: f32 = 8.0;
/// A dot's diameter as a fraction of the pitch.
const DOT_DIAMETER: f32 = 0.78;
/// The height of a group's label, as a multiple of its font size.
const LABEL_HEIGHT: f32 = 1.2;

impl Dots {
    /// The number of items.
    pub fn count(&self) -> u32 {
        self.groups.iter().map(|group| group.count).sum()
    }

    /// The number of slots, occupied or not.
    fn places(&self) -> u32 {
        self.count().max(self.room).max(1)
    }

    /// Whether this is a queue with only one slot, which is drawn as a single centred icon.
    pub fn is_one(&self) -> bool {
        self.queue && self.places() == 1
    }

    /// The minimum and preferred widths.
    pub fn widths(&self, sizes: &Sizes) -> (f32, f32) {
        let places = self.places() as f32;
        if self.queue {
            (
                places * PITCH_MIN * sizes.unit,
                places * PITCH_MAX * sizes.unit,
            )
        } else {
            (places.min(10.0) * PITCH_MIN * sizes.unit, 9.0 * sizes.unit)
        }
    }

    /// The minimum and preferred heights at this width.
    pub fn heights(&self, width: f32, sizes: &Sizes) -> (f32, f32) {
        if self.queue {
            let pitch = (width / self.places() as f32).min(PITCH_MAX * sizes.unit);
            return (pitch.min(QUEUE_HEIGHT_MIN * sizes.unit), pitch);
        }
        let minimum = self.height(width, PITCH_MIN * sizes.unit);
        let preferred =
            self.height(width, PITCH_PREFERRED * sizes.unit) + self.labels(width, sizes);
        (
            minimum,
            preferred
                .min(HEAP_HEIGHT_PREFERRED_MAX * sizes.unit)
                .max(minimum),
        )
    }

    fn non_empty_groups(&self) -> impl Iterator<Item = &Group> {
        self.groups.iter().filter(|group| group.count > 0)
    }

    /// The height of a heap without its labels.
    fn height(&self, width: f32, pitch: f32) -> f32 {
        let columns = (width / pitch + 0.001).max(1.0) as u32;
        let rows: u32 = self
            .non_empty_groups()
            .map(|group| group.count.div_ceil(columns))
            .sum();
        rows.max(self.room.div_ceil(columns)) as f32 * pitch
    }

    /// The total height of a heap's labels; 0 if any is too wide for it.
    fn labels(&self, width: f32, sizes: &Sizes) -> f32 {
        let size = sizes.of(TextSize::Small, sizes.unit);
        let labels = || {
            self.non_empty_groups()
                .filter(|group| !group.label.is_empty())
        };
        let fits = |group: &Group| {
            measure::width(&group.label, size, Weight::Strong, Family::Sans) <= width
        };
        if labels().all(fits) {
            labels().count() as f32 * label(sizes)
        } else {
            0.0
        }
    }

    /// The largest pitch at which all the dots fit in a rectangle.
    pub fn pitch(&self, rect: Rect, sizes: &Sizes) -> f32 {
        let widest = (PITCH_MAX * sizes.unit).min(rect.height);
        if self.queue {
            return (rect.width / self.places() as f32)
                .min(rect.height)
                .min(widest);
        }
        let columns = (rect.width / widest).max(1.0) as u32;
        let pitches = (columns..=self.places().max(columns)).map(|columns| {
            let pitch = rect.width / columns as f32;
            pitch.min(widest)
        });
        let widest = |height: f32| {
            let mut pitches = pitches.clone();
            pitches.find(|pitch| self.height(rect.width, *pitch) <= height)
        };
        // Drop the labels if they would make the dots too small to see.
        let labelled = widest(rect.height - self.labels(rect.width, sizes));
        let labelled = labelled.filter(|pitch| *pitch >= PITCH_VISIBLE * sizes.unit);
        // The last resort, if no pitch that divides the width fits the height: give each group one
        // row, even though the rows then do not fill the width.
        let flat = rect.height / self.non_empty_groups().count().max(1) as f32;
        labelled.or_else(|| widest(rect.height)).unwrap_or(flat)
    }

    /// The share of a rectangle's height that a heap fills.
    pub(super) fn fill(&self, rect: Rect, pitch: f32) -> f32 {
        self.height(rect.width, pitch) / rect.height
    }

    /// The diameter of dots at a pitch.
    pub(super) fn diameter(pitch: f32) -> f32 {
        pitch * DOT_DIAMETER
    }

    /// Paints the dots at this pitch, and calls `named` with the position of each named one.
    pub fn paint<'a>(
        &'a self,
        list: &mut DisplayList,
        rect: Rect,
        pitch: f32,
        sizes: &Sizes,
        mut named: impl FnMut(&'a str, Rect),
    ) {
        if pitch < 1.0 {
            return self.paint_bar(list, rect, pitch, sizes);
        }
        let mut each = |list: &mut DisplayList, group: &'a Group, centers: &[Point]| {
            signs(list, centers, pitch * DOT_DIAMETER / 2.0, group);
            // All dots of a group are alike, so the name goes to the one that is easiest to point
            // at.
            let middle = centers
                .get(centers.len() / 2)
                .filter(|_| !group.named.is_empty());
            if let Some(middle) = middle {
                let row = centers
                    .iter()
                    .find(|other| other.y == middle.y)
                    .unwrap_or(middle);
                let half = pitch / 2.0;
                let place = Rect::new(row.x - half, row.y - half, pitch, pitch);
                named(&group.named, place);
            }
        };
        if self.queue {
            let y = rect.center().y;
            let places = self.places();
            let first = if self.is_one() {
                rect.center().x
            } else {
                rect.right() - pitch / 2.0
            };
            let mut centers = (0..places).map(|index| Point::new(first - index as f32 * pitch, y));
            for group in &self.groups {
                let group_centers: Vec<Point> =
                    centers.by_ref().take(group.count as usize).collect();
                each(list, group, &group_centers);
            }
            let free = Paint::new(Tone::Muted, 0.4);
            list.circles(centers, pitch * 0.11, Some(free), None);
            return;
        }
        let columns = (rect.width / pitch + 0.001).max(1.0) as u32;
        let left = rect.x + (rect.width - columns as f32 * pitch) / 2.0 + pitch / 2.0;
        let mut bottom = rect.bottom();
        let labels = self.labels(rect.width, sizes);
        let has_labels =
            labels > 0.0 && self.height(rect.width, pitch) + labels <= rect.height + 0.01;
        for group in self.non_empty_groups() {
            let center = |index: u32| {
                let (column, row) = (index % columns, index / columns);
                let x = left + column as f32 * pitch;
                Point::new(x, bottom - (row as f32 + 0.5) * pitch)
            };
            let centers: Vec<Point> = (0..group.count).map(center).collect();
            each(list, group, &centers);
            bottom -= group.count.div_ceil(columns) as f32 * pitch;
            if has_labels && !group.label.is_empty() {
                caption(
                    list,
                    group,
                    Point::new(rect.center().x, bottom),
                    rect.width,
                    sizes,
                );
                bottom -= label(sizes);
            }
        }
    }

    /// Paints dots smaller than a pixel as a stacked bar of the same area, so that heaps keep their
    /// common scale. If even a bar would not be visible, reports the dots as omitted.
    fn paint_bar(&self, list: &mut DisplayList, rect: Rect, pitch: f32, sizes: &Sizes) {
        // A heap beyond the ends of its track has zero width, and is not reported as omitted.
        if self.count() == 0 || rect.width <= 0.0 {
            return;
        }
        if self.queue || pitch <= 0.0 || rect.height < sizes.unit {
            return list.omit(&format!("{} dots", self.count()));
        }
        let mut top = rect.bottom();
        for group in self.non_empty_groups() {
            let height = group.count as f32 * pitch * pitch / rect.width;
            top -= height;
            let fill = Paint::new(group.tone.area(), if group.hollow { 0.4 } else { 1.0 });
            let bar = Rect::new(rect.x, top, rect.width, height);
            list.rect(bar, 0.0, Some(fill), None);
        }
    }
}

fn label(sizes: &Sizes) -> f32 {
    sizes.of(TextSize::Small, sizes.unit) * LABEL_HEIGHT
}

/// Draws a group's label above it.
fn caption(list: &mut DisplayList, group: &Group, bottom: Point, width: f32, sizes: &Sizes) {
    let size = sizes.of(TextSize::Small, sizes.unit);
    let (weight, tone) = if group.hollow {
        (Weight::Regular, Tone::Ink)
    } else {
        (Weight::Strong, group.tone)
    };
    let (words, cut) = measure::fit(&group.label, width, size, weight, Family::Sans);
    if words.is_empty() {
        return;
    }
    let content = list.add_text(|out| {
        out.push_str(words);
        if cut {
            out.push('…');
        }
    });
    let text = Text {
        content,
        at: bottom.moved(0.0, -size * 0.28),
        anchor: Anchor::Middle,
        size,
        weight,
        family: Family::Sans,
        halo: false,
        on: None,
    };
    list.text_span(text, tone.into());
}

/// Draws a group's sign at each of these centres.
fn signs(list: &mut DisplayList, centers: &[Point], radius: f32, group: &Group) {
    let places = || centers.iter().copied();
    let fill = Paint::from(group.tone.area());
    let tone = group.tone;
    let line = (radius * 0.3).max(0.8);
    match (group.sign, group.hollow) {
        (Sign::Dot, false) => list.circles(places(), radius, Some(fill), None),
        (Sign::Dot, true) => {
            // Two filled discs make a ring, and need only two paths however many dots there are.
            list.circles(places(), radius, Some(tone.into()), None);
            list.circles(places(), radius - line, Some(Tone::Paper.into()), None);
        }
        (Sign::Person, hollow) => {
            let stroke = hollow.then(|| Stroke::new(tone, line * 0.6));
            let fill = (!hollow).then_some(fill);
            let heads = places().map(|at| at.moved(0.0, -radius * 0.52));
            list.circles(heads, radius * 0.4, fill, stroke);
            for at in places() {
                list.polyline(shoulders(at, radius * 0.9), true, fill, stroke);
            }
        }
        (Sign::Cross | Sign::Check | Sign::Pause, hollow) => {
            let mut strokes = Stroke::new(tone, line);
            if !hollow {
                list.circles(places(), radius, Some(fill), None);
                strokes = Stroke::new(Tone::Paper, radius * 0.26);
            }
            let pieces = places().flat_map(|at| {
                let pieces = strokes_of(group.sign);
                let place = move |(x, y): (f32, f32)| at.moved(x * radius, y * radius);
                pieces.map(move |(from, to)| (place(from), place(to)))
            });
            list.segments(pieces, strokes);
        }
    }
}

/// A sign's two strokes, as fractions of its radius.
fn strokes_of(sign: Sign) -> [((f32, f32), (f32, f32)); 2] {
    match sign {
        Sign::Check => [((-0.45, 0.05), (-0.1, 0.4)), ((-0.16, 0.4), (0.45, -0.35))],
        Sign::Pause => [
            ((-0.25, -0.42), (-0.25, 0.42)),
            ((0.25, -0.42), (0.25, 0.42)),
        ],
        _ => [
            ((-0.38, -0.38), (0.38, 0.38)),
            ((-0.38, 0.38), (0.38, -0.38)),
        ],
    }
}

/// Half an ellipse beneath a head.
fn shoulders(at: Point, radius: f32) -> impl Iterator<Item = Point> {
    (0..=8).map(move |index| {
        let around = Point::default().at_turn(radius, index as f32 / 16.0 - 0.25);
        at.moved(around.x, radius + around.y * 0.92)
    })
}

/// A sign alone, e.g. where a message was lost.
pub fn badge(list: &mut DisplayList, at: Point, radius: f32, sign: Sign, tone: Tone) {
    list.circles([at], radius * 1.15, Some(Tone::Paper.into()), None);
    let group = Group {
        count: 1,
        sign,
        tone,
        ..Group::default()
    };
    signs(list, &[at], radius, &group);
}

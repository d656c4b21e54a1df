//! Computes the size of a part's card, and the positions of its name, figure and machines.

use faultline_view::display::{Point, Rect};
use faultline_view::legibility::SMALLEST_TEXT;

use super::contents::Contents;
use crate::design::Kind;

/// The two sizes of text, from which all other lengths follow.
#[derive(Clone, Copy, Debug)]
pub struct TextSizes {
    /// The size of names.
    pub unit: f32,
    /// The size of figures and captions.
    pub small: f32,
}

impl TextSizes {
    pub(super) fn new(unit: f32, scale: f32) -> Self {
        Self {
            unit: unit * scale,
            small: (unit * 0.87).max(SMALLEST_TEXT) * scale,
        }
    }

    pub fn plus_radius(self) -> f32 {
        self.unit * 0.72
    }
}

/// How a card arranges its name and its figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// One above the other, with room to spare.
    Full,
    /// The same with less room.
    Compact,
    /// Side by side.
    Flat,
    /// With a long name on two lines.
    Narrow,
}

/// How a database shows its machines. Other parts have only bars.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Detail {
    Bars,
    Cylinders,
    /// Cylinders, with their roles beneath them.
    Captions,
}

/// The minimum width of a figure, in ems: enough for "100% busy".
const FIGURE_EMS: f32 = 5.1;
/// The minimum widths of a dot with "100 waiting for", and of a zone's letter and bar.
const WAITING_KEY_EMS: f32 = 8.0;
const ZONE_EMS: f32 = 2.3;
/// More instances than this share one row.
const ROWS_MAX: usize = 4;

/// A part's card, with its position on the canvas.
#[derive(Clone, Copy, Debug)]
pub struct Card {
    pub rect: Rect,
    pub form: Form,
    pub detail: Detail,
    pub machines: usize,
    pub title_lines: usize,
    /// How many zones the card shows letters for.
    pub zones: usize,
    /// Whether each instance has a row of its own, for its workers.
    pub has_rows: bool,
    /// How many lines the key to the workers has. The key says how many are working, waiting and
    /// free.
    pub key_lines: usize,
    /// Whether the card has an extra line that says what the autoscaler is doing.
    pub autoscales: bool,
    /// An outside service has round ends and no bar.
    pub is_outside: bool,
    /// The size of the laptop icon, if the part is a group of clients and there is room to draw it
    /// as a laptop with a label.
    laptop: Option<(f32, f32)>,
    vertical: bool,
    pub(super) sizes: TextSizes,
    title_width: f32,
}

impl Card {
    /// A card at the origin.
    pub(super) fn new(
        contents: &Contents,
        (form, detail): (Form, Detail),
        sizes: TextSizes,
        vertical: bool,
    ) -> Self {
        let TextSizes { unit, small } = sizes;
        let is_outside = contents.kind == Kind::Outside;
        let is_hub = contents.is_hub && detail == Detail::Captions;
        let (key_lines, key) = match (contents.awaited, form) {
            (None, _) => (0, 0.0),
            (Some(name), Form::Full | Form::Compact) if is_hub => {
                (3, WAITING_KEY_EMS + name.clamp(5.0, 10.0))
            }
            (Some(name), Form::Flat) => (
                1,
                WAITING_KEY_EMS + name.min(if vertical { 10.0 } else { 4.0 }),
            ),
            (Some(name), _) if is_hub || contents.is_hub && !vertical => {
                (2, 1.0 + name.clamp(6.0, 10.0))
            }
            (Some(_), _) => (2, 6.6),
        };
        let detail = if contents.kind == Kind::Database {
            detail
        } else {
            Detail::Bars
        };
        let is_laptop = contents.kind == Kind::Clients
            && form != if vertical { Form::Narrow } else { Form::Flat };
        let form = match form {
            Form::Flat if is_laptop || is_outside || detail > Detail::Bars => Form::Compact,
            form => form,
        };
        let (figure, longest) = match form {
            Form::Full if is_laptop => (6.0, 8.0),
            Form::Full if is_outside => (8.8, 11.0),
            Form::Compact if is_outside && vertical => (FIGURE_EMS, 5.6),
            // A dependency with a long name is almost wide enough for a figure and its aside, so
            // widen it to fit them.
            Form::Full if contents.is_dependency && contents.title > 8.0 => (12.0, 11.0),
            Form::Compact if contents.is_dependency && !vertical => (6.2, 11.0),
            Form::Full => (7.9, 11.0),
            Form::Compact => (6.2, 9.0),
            Form::Flat => (FIGURE_EMS, 10.0),
            Form::Narrow => (FIGURE_EMS, 5.6),
        };
        let longest = f32::max(
            longest,
            if form == Form::Flat {
                0.0
            } else {
                key * small / unit
            },
        );
        let wraps = form != Form::Flat
            && contents.title > longest
            && contents.wrapped_title < contents.title;
        let title = if wraps {
            contents.wrapped_title
        } else {
            contents.title
        };
        let longest = match (contents.is_dependency, vertical) {
            (true, true) => longest.max(7.0),
            (true, false) => longest.max(9.2),
            (false, _) => longest,
        };
        let icon = unit * if form == Form::Full { 3.4 } else { 2.7 };
        let mut card = Self {
            rect: Rect::default(),
            form,
            detail,
            machines: contents.machines,
            title_lines: 1 + usize::from(wraps),
            zones: contents.zones,
            has_rows: key_lines == 3 && contents.machines <= ROWS_MAX,
            key_lines,
            autoscales: contents.autoscales,
            is_outside,
            laptop: is_laptop.then_some((icon, icon * 0.7)),
            vertical,
            sizes,
            title_width: (title.min(longest) + 0.02) * unit,
        };
        let foot = key.max(contents.zones as f32 * ZONE_EMS);
        (card.rect.width, card.rect.height) = card.size(figure * small, foot * small);
        card
    }

    fn size(&self, figure: f32, foot_width: f32) -> (f32, f32) {
        let unit = self.sizes.unit;
        let (width, height) = match self.form {
            Form::Flat => (
                (self.title_width + unit * 0.4 + figure).max(unit * 11.8),
                self.line(),
            ),
            _ => (
                self.title_width.max(figure),
                (self.title_lines + 1) as f32 * self.line(),
            ),
        };
        let (side, top, foot) = self.padding();
        let (cell_width, cell_height) = self.cell_size();
        match self.laptop {
            Some((icon_width, icon_height)) if self.vertical => {
                (icon_width + side + width, height.max(icon_height))
            }
            Some((_, icon_height)) => (width, icon_height + top + height),
            None => (
                width
                    .max(foot_width)
                    .max(self.columns() as f32 * cell_width)
                    + 2.0 * side,
                top + height + self.machines.div_ceil(self.columns()) as f32 * cell_height + foot,
            ),
        }
    }

    /// A length of `full` units on a full card, and of `other` units on any other.
    pub(super) fn units(&self, full: f32, other: f32) -> f32 {
        self.sizes.unit * if self.form == Form::Full { full } else { other }
    }

    pub(super) fn line(&self) -> f32 {
        self.units(1.36, 1.2)
    }

    /// The rectangle of a line of text, counting from the top of `area`.
    pub(super) fn line_of(&self, area: Rect, line: usize) -> Rect {
        let rest = area.split_top(line as f32 * self.line()).1;
        rest.split_top(self.line()).0
    }

    /// The padding at each side, above the name, and at the foot for the bar and the queue.
    fn padding(&self) -> (f32, f32, f32) {
        let top = self.units(0.55, 0.27);
        if self.is_outside {
            (self.units(1.4, 0.8), top, top)
        } else {
            (self.units(0.8, 0.5), top, self.foot_height())
        }
    }

    /// How many cylinders stand in a row.
    pub fn columns(&self) -> usize {
        let max_columns = if self.form == Form::Narrow || self.machines == 4 {
            2
        } else {
            3
        };
        self.machines.clamp(1, max_columns)
    }

    fn cell_size(&self) -> (f32, f32) {
        let height = self.units(3.9, 2.75);
        match self.detail {
            Detail::Bars => (0.0, 0.0),
            Detail::Cylinders => (self.units(4.0, 2.7), height),
            // Zone letters make the other cards wider, so leave less room for captions, which then
            // use shorter wordings.
            Detail::Captions if self.zones > 0 => (self.sizes.small * 5.7, height + self.line()),
            Detail::Captions => (self.units(6.2, 6.0), height + self.line()),
        }
    }

    pub fn radius(&self) -> f32 {
        if self.is_outside {
            self.units(1.9, 1.4)
        } else {
            self.units(0.62, 0.52)
        }
    }

    /// How many cards are stacked behind this one, and how far each sticks out at the top and on
    /// the right.
    pub fn stack(&self) -> (usize, f32) {
        let behind = if self.detail == Detail::Bars {
            self.machines.clamp(1, 3) - 1
        } else {
            0
        };
        (behind, self.units(0.33, 0.22))
    }

    /// How far the whole stack sticks out from behind the card.
    pub fn overhang(&self) -> f32 {
        self.stack().0 as f32 * self.stack().1
    }

    pub fn laptop(&self) -> Option<Rect> {
        let (icon_width, icon_height) = self.laptop?;
        let middle = self.rect.center();
        Some(if self.vertical {
            Rect::new(
                self.rect.x,
                middle.y - icon_height / 2.0,
                icon_width,
                icon_height,
            )
        } else {
            Rect::new(
                middle.x - icon_width / 2.0,
                self.rect.y,
                icon_width,
                icon_height,
            )
        })
    }

    /// The rectangle to which connections attach.
    pub fn body(&self) -> Rect {
        self.laptop().unwrap_or(self.rect)
    }

    pub fn is_centred(&self) -> bool {
        self.laptop.is_some() && !self.vertical
    }

    /// The area for the name, the cylinders and the figure.
    pub(super) fn inner(&self) -> Rect {
        let (side, top, foot) = self.padding();
        match self.laptop {
            Some((icon_width, _)) if self.vertical => self.rect.split_left(icon_width + side).1,
            Some((_, icon_height)) => self.rect.split_top(icon_height + top).1,
            None => {
                self.rect
                    .inset(side, 0.0)
                    .split_top(top)
                    .1
                    .split_bottom(foot)
                    .0
            }
        }
    }

    pub fn title(&self, line: usize) -> Rect {
        let row = self.line_of(self.inner(), line);
        if self.form == Form::Flat {
            row.split_left(self.title_width).0
        } else {
            row
        }
    }

    pub fn figure(&self) -> Rect {
        let row = self.inner().split_bottom(self.line()).1;
        match self.form {
            Form::Flat => row.split_left(self.title_width + self.sizes.unit * 0.4).1,
            _ => row,
        }
    }

    fn cell(&self, machine: usize) -> Rect {
        let inner = self.inner();
        let columns = self.columns();
        let (width, height) = (inner.width / columns as f32, self.cell_size().1);
        let corner = Point::new(inner.x, inner.y + self.title_lines as f32 * self.line()).moved(
            (machine % columns) as f32 * width,
            (machine / columns) as f32 * height,
        );
        Rect::new(corner.x, corner.y, width, height)
    }

    pub fn caption(&self, machine: usize) -> Rect {
        self.cell(machine).split_bottom(self.line()).1
    }

    /// A machine's cylinder, or else its share of the card's foot.
    pub fn machine(&self, machine: usize) -> Rect {
        match self.detail {
            Detail::Bars if self.machines == 1 => self.body(),
            Detail::Bars => self.segment(machine).inset(0.0, -self.units(0.3, 0.2)),
            _ => {
                let middle = self
                    .cell(machine)
                    .at(0.5, 0.0)
                    .moved(0.0, self.units(2.08, 1.47));
                Rect::around(middle, self.units(1.55, 1.1), self.units(1.62, 1.17))
            }
        }
    }
}

//! Lays out the foot of a card, beneath its figure: the machines' bars with the letters of their
//! zones, the queue, and the key to the workers.

use faultline_view::display::Rect;

use super::card::Card;

/// One of `count` equal columns, with a gap of at most `gap` between them.
fn column(row: Rect, index: usize, count: usize, gap: f32) -> Rect {
    let gap = (row.width / count as f32 * 0.2).min(gap);
    let pitch = (row.width + gap) / count as f32;
    Rect::new(row.x + index as f32 * pitch, row.y, pitch - gap, row.height)
}

impl Card {
    fn bar_height(&self) -> f32 {
        self.units(0.45, 0.32)
    }

    fn band_height(&self) -> f32 {
        match self.zones {
            _ if self.has_rows => self.machines as f32 * self.line(),
            0 => self.bar_height(),
            _ => self.sizes.small * 1.1,
        }
    }

    pub(super) fn foot_height(&self) -> f32 {
        let key = match self.key_lines + usize::from(self.autoscales) {
            0 => 0.0,
            lines => lines as f32 * self.line() + self.units(0.15, 0.15),
        };
        self.units(1.1, 0.68) + self.band_height() + key
    }

    /// The area for all the bars and letters.
    fn band(&self) -> Rect {
        let inner = self.inner();
        let top = inner.bottom() + self.units(0.27, 0.08);
        Rect::new(inner.x, top, inner.width, self.band_height())
    }

    /// How many groups the bars form: one for each row, or else for each zone.
    pub fn groups(&self) -> usize {
        if self.has_rows {
            self.machines
        } else {
            self.zones.max(1)
        }
    }

    fn group(&self, group: usize) -> Rect {
        if self.has_rows {
            self.line_of(self.band(), group)
        } else {
            column(self.band(), group, self.groups(), self.units(0.45, 0.25))
        }
    }

    /// The letter of a group's zone, which is that of the machine with the same index.
    pub fn letter(&self, group: usize) -> Rect {
        let half = self.sizes.small * 0.53;
        Rect::around(
            self.group(group).at(0.0, 0.5).moved(half, 0.0),
            half,
            half * 1.04,
        )
    }

    /// One machine's bar.
    pub fn segment(&self, machine: usize) -> Rect {
        let groups = self.groups();
        let small = self.sizes.small;
        let indent = if self.zones > 0 { small * 1.26 } else { 0.0 };
        let area = self.group(machine % groups).split_left(indent).1;
        let bars = area.inset(0.0, (area.height - self.bar_height()) / 2.0);
        let count = (self.machines - machine % groups).div_ceil(groups);
        column(bars, machine / groups, count, self.sizes.unit * 0.25)
    }

    /// The row of dots that shows waiting requests.
    pub fn queue(&self) -> Rect {
        let band = self.band();
        let top = band.bottom() + self.units(0.19, 0.11);
        Rect::new(band.x, top, band.width, self.units(0.36, 0.3))
    }

    /// The area for one line of the key to the workers. The autoscaler's line follows the key's
    /// last.
    pub fn key(&self, line: usize) -> Rect {
        let queue = self.queue();
        let top = queue.bottom() + line as f32 * self.line() + self.units(0.12, 0.08);
        Rect::new(queue.x, top, queue.width, self.line())
    }
}

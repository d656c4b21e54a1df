//! A plotters backend that draws into a display list.

use std::cell::Cell;
use std::convert::Infallible;

use plotters_backend::{
    BackendColor, BackendCoord, BackendStyle, DrawingBackend, DrawingErrorKind,
};

use crate::display::{DisplayList, Point, Rect, Stroke};

/// The number of plotters units per pixel. plotters uses integer coordinates, and rounding to whole
/// pixels would make a growing line jitter.
pub const SUBPIXELS: f32 = 16.0;
/// Vertices closer than this many pixels are merged.
const MERGE_DISTANCE: f32 = 0.4;

type DrawResult = Result<(), DrawingErrorKind<Infallible>>;

pub struct Backend<'a> {
    pub list: &'a mut DisplayList,
    /// The style of the next shape. It replaces the style that plotters passes, which has RGB
    /// colours, because a display list needs colour roles that a theme resolves later.
    pub style: &'a Cell<Stroke>,
}

fn point((x, y): BackendCoord) -> Point {
    Point::new(x as f32 / SUBPIXELS, y as f32 / SUBPIXELS)
}

fn corners(path: impl IntoIterator<Item = BackendCoord>) -> Vec<Point> {
    let mut corners: Vec<Point> = path.into_iter().map(point).collect();
    corners.dedup_by(|next, previous| next.distance(*previous) < MERGE_DISTANCE);
    corners
}

impl DrawingBackend for Backend<'_> {
    type ErrorType = Infallible;

    /// Reports a huge size, because a display list has no bounds to clip to.
    fn get_size(&self) -> (u32, u32) {
        (1 << 30, 1 << 30)
    }

    fn ensure_prepared(&mut self) -> DrawResult {
        Ok(())
    }

    fn present(&mut self) -> DrawResult {
        Ok(())
    }

    fn draw_pixel(&mut self, at: BackendCoord, colour: BackendColor) -> DrawResult {
        self.draw_rect(at, (at.0 + 1, at.1 + 1), &colour, true)
    }

    fn draw_rect<S: BackendStyle>(
        &mut self,
        from: BackendCoord,
        to: BackendCoord,
        _: &S,
        _: bool,
    ) -> DrawResult {
        let (from, to) = (point(from), point(to));
        let rect = Rect::new(from.x, from.y, to.x - from.x, to.y - from.y);
        self.list
            .rect(rect, 0.0, Some(self.style.get().paint), None);
        Ok(())
    }

    fn draw_path<S: BackendStyle, I: IntoIterator<Item = BackendCoord>>(
        &mut self,
        path: I,
        _: &S,
    ) -> DrawResult {
        self.list
            .polyline(corners(path), false, None, Some(self.style.get()));
        Ok(())
    }

    fn fill_polygon<S: BackendStyle, I: IntoIterator<Item = BackendCoord>>(
        &mut self,
        path: I,
        _: &S,
    ) -> DrawResult {
        self.list
            .polyline(corners(path), true, Some(self.style.get().paint), None);
        Ok(())
    }
}

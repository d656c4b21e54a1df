//! Paints a chart's lines, areas and bars with plotters' canvas backend.
//!
//! plotters has already laid them out into the display list, which is also what an SVG is written
//! from. The backend takes whole pixels, which would make a growing line shiver, so it draws on a
//! context that is scaled down to fractions of a pixel.

use faultline_view::display::{DisplayList, Geometry, Paint, Point, Shape};
use faultline_view::theme::Theme;
use plotters::backend::DrawingBackend as _;
use plotters::style::{RGBAColor, ShapeStyle};
use plotters_canvas::CanvasBackend;

use super::Canvas;

/// Backend pixels per picture unit. Charts are laid out on this grid.
const SUBPIXELS: f32 = 16.0;

impl Canvas {
    /// Paints shapes for which [`DisplayList::is_series`] holds.
    pub(super) fn series(&self, list: &DisplayList, theme: &Theme, shapes: &[Shape]) {
        let Some(mut backend) = CanvasBackend::with_canvas_object(self.element.clone()) else {
            return;
        };
        let scale = self.density * self.zoom;
        self.transform(scale / f64::from(SUBPIXELS));
        // Reset the context's opacity, because plotters includes the opacity in each colour.
        self.fade(1.0);
        for shape in shapes {
            self.series_shape(&mut backend, list, theme, shape);
        }
        self.transform(scale);
        // The backend has set colours of its own on the same context.
        self.state.fill.set(None);
        self.state.stroke.set(None);
    }

    // Paints one shape. Errors are ignored, since only the backend's circles and text can fail.
    fn series_shape(
        &self,
        backend: &mut CanvasBackend,
        list: &DisplayList,
        theme: &Theme,
        shape: &Shape,
    ) {
        let path = |points| list.points(points).iter().copied().map(on_grid);
        match (shape.geometry, shape.fill, shape.stroke) {
            (Geometry::Polyline { points, .. }, _, Some(stroke)) => {
                let style =
                    style(theme, stroke.paint).stroke_width(to_subpixels(stroke.width) as u32);
                self.dashed(stroke, SUBPIXELS, || {
                    _ = backend.draw_path(path(points), &style);
                });
            }
            (Geometry::Polyline { points, .. }, Some(fill), None) => {
                _ = backend.fill_polygon(path(points), &style(theme, fill));
            }
            (Geometry::Rect { rect, .. }, Some(fill), None) => {
                let (from, to) = (on_grid(rect.at(0.0, 0.0)), on_grid(rect.at(1.0, 1.0)));
                _ = backend.draw_rect(from, to, &style(theme, fill), true);
            }
            _ => {}
        }
    }
}

fn to_subpixels(units: f32) -> i32 {
    (units * SUBPIXELS).round() as i32
}

fn on_grid(point: Point) -> (i32, i32) {
    (to_subpixels(point.x), to_subpixels(point.y))
}

fn style(theme: &Theme, paint: Paint) -> ShapeStyle {
    let digits = theme.graphic(paint.tone).trim_start_matches('#');
    let [_, red, green, blue] = u32::from_str_radix(digits, 16).unwrap_or(0).to_be_bytes();
    RGBAColor(red, green, blue, f64::from(paint.opacity)).into()
}

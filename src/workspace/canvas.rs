//! Paints a display list on a canvas by direct 2d calls, at the density of the screen.

mod series;

use std::cell::Cell;
use std::f32::consts::PI;
use std::f64::consts::{FRAC_PI_2, TAU};

use faultline_systems::number;
use faultline_view::display::{
    Anchor, DisplayList, Family, Geometry, Paint, Point, Shape, Size, Span, Stroke, Text, Weight,
    arrow_corners,
};
use faultline_view::measure;
use faultline_view::theme::Theme;
use wasm_bindgen::prelude::*;
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, HtmlElement};

/// The sans-serif fonts. `static/page/start.js` loads Arimo; the fallbacks have the same metrics.
const SANS: &str = "Arimo, \"Liberation Sans\", Arial, Helvetica, sans-serif";
const MONO: &str = "ui-monospace, \"SF Mono\", \"JetBrains Mono\", \"Noto Sans Mono\", monospace";

/// More device pixels per CSS pixel than this cost time and show nothing.
const MAX_DENSITY: f64 = 3.0;

/// The page's font size, in CSS pixels, at which pictures are drawn unscaled. With a larger font,
/// pictures scale up to match.
const BASE_FONT_PX: f64 = 14.0;

/// Points per path. A browser sorts all of a path's edges, so one path of thousands of pieces is
/// slower than many paths of a hundred. Even, because points come in pairs.
const PART_POINTS: u32 = 128;

/// Arrowheads up to this length, in screen pixels, have their corners snapped to whole pixels. The
/// difference is invisible, and a browser without a graphics card fills thousands of them in half
/// the time, because edges that begin and end on a pixel row are cheaper.
const MAX_SNAPPED_ARROW_PX: f32 = 8.0;
/// Discs up to this diameter, in screen pixels, are drawn as boxes of the same area and a whole
/// number of pixels high, because curves cost four times as much.
const MAX_BOXED_DISC_PX: f32 = 3.5;

#[wasm_bindgen]
extern "C" {
    /// A 2D context that takes integer coordinates. The browser's engine allocates an object for
    /// each fractional number, and twenty thousand per frame soon trigger garbage collection.
    type Pixels;

    #[wasm_bindgen(method, js_name = moveTo)]
    fn move_to(this: &Pixels, x: i32, y: i32);

    #[wasm_bindgen(method, js_name = lineTo)]
    fn line_to(this: &Pixels, x: i32, y: i32);

    /// Sets `letterSpacing`, for which `web_sys` has no binding yet.
    #[wasm_bindgen(method, setter, js_name = letterSpacing)]
    fn set_letter_spacing(this: &Pixels, spacing: &str);

    #[wasm_bindgen(method, setter, js_name = textRendering)]
    fn set_text_rendering(this: &Pixels, rendering: &str);
}

/// The nearest whole pixel.
fn nearest_pixel(pixels: f32) -> i32 {
    pixels.round_ties_even() as i32
}

/// Device pixels per CSS pixel, up to the useful maximum.
pub fn density() -> f64 {
    web_sys::window()
        .map_or(1.0, |window| window.device_pixel_ratio())
        .clamp(1.0, MAX_DENSITY)
}

/// An element's font size in CSS pixels.
pub fn letters(element: &Element) -> f64 {
    let style = web_sys::window().and_then(|window| window.get_computed_style(element).ok()?);
    let size = style.and_then(|style| style.get_property_value("font-size").ok());
    size.and_then(|size| number::read(size.trim_end_matches("px")))
        .unwrap_or(BASE_FONT_PX)
}

/// CSS pixels per picture unit within an element.
fn zoom(element: &Element) -> f64 {
    (letters(element) / BASE_FONT_PX).clamp(1.0, 4.0)
}

/// An element's size in the units of the pictures in it.
pub fn picture_size(element: &Element) -> Size {
    let units = |pixels: i32| (f64::from(pixels) / zoom(element)) as f32;
    Size::new(
        units(element.client_width()),
        units(element.client_height()),
    )
}

/// A canvas element with its context and the size it was last fitted to.
pub struct Canvas {
    element: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    density: f64,
    /// CSS pixels per picture unit.
    zoom: f64,
    width: f64,
    height: f64,
    state: ContextState,
}

/// The context's current settings, where known. Most shapes share the previous shape's style, and
/// each colour or font sent to the browser is a string that it has to parse.
#[derive(Default)]
struct ContextState {
    fill: Cell<Option<&'static str>>,
    stroke: Cell<Option<&'static str>>,
    opacity: Cell<Option<f32>>,
    font: Cell<Option<(Family, Weight, f32)>>,
    anchor: Cell<Option<Anchor>>,
}

impl ContextState {
    fn forget(&self) {
        self.fill.set(None);
        self.stroke.set(None);
        self.opacity.set(None);
        self.font.set(None);
        self.anchor.set(None);
    }
}

/// Records a context setting, and returns whether it has changed.
fn update_setting<T: Copy + PartialEq>(setting: &Cell<Option<T>>, value: T) -> bool {
    setting.replace(Some(value)) != Some(value)
}

impl Canvas {
    /// Wraps a canvas; `None` if the browser provides no 2D context.
    pub fn new(element: HtmlCanvasElement) -> Option<Self> {
        let context = element.get_context("2d").ok()??.dyn_into().ok()?;
        Some(Self {
            element,
            context,
            density: 1.0,
            zoom: 1.0,
            width: 0.0,
            height: 0.0,
            state: ContextState::default(),
        })
    }

    /// Whether this wraps `element`.
    pub fn is(&self, element: &HtmlCanvasElement) -> bool {
        &self.element == element
    }

    /// The size that a picture on it has, in its own units.
    pub fn size(&self) -> Size {
        Size::new(
            (self.width / self.zoom) as f32,
            (self.height / self.zoom) as f32,
        )
    }

    /// CSS pixels per picture unit.
    pub fn zoom(&self) -> f32 {
        self.zoom as f32
    }

    /// The size of its box on the page.
    fn box_size(&self) -> (f64, f64) {
        let element = &self.element;
        (
            f64::from(element.client_width()),
            f64::from(element.client_height()),
        )
    }

    /// Whether its box on the page is as large as when it was fitted.
    pub fn is_fitted(&self) -> bool {
        self.box_size() == (self.width, self.height)
    }

    /// Fits the canvas to its box on the page.
    pub fn fit(&mut self) {
        let (width, height) = self.box_size();
        self.zoom = zoom(&self.element);
        // Elements laid over the picture use the same zoom.
        if let Some(parent) = self.element.parent_element()
            && let Some(parent) = parent.dyn_ref::<HtmlElement>()
        {
            // Leave `--zoom` unset when there is no zoom, because any style change would force
            // another layout for the next canvas.
            let _ = if self.zoom > 1.0 {
                parent
                    .style()
                    .set_property("--zoom", &self.zoom.to_string())
            } else {
                parent.style().remove_property("--zoom").map(drop)
            };
        }
        self.resize(width, height, density());
    }

    /// Sets the canvas's size in CSS pixels, with `density` device pixels for each.
    pub fn resize(&mut self, width: f64, height: f64, density: f64) {
        if width != self.width || height != self.height || density != self.density {
            self.width = width;
            self.height = height;
            self.density = density;
            self.element.set_width((width * density).round() as u32);
            self.element.set_height((height * density).round() as u32);
            // Resizing a canvas resets its context's settings.
            self.state.forget();
        }
    }

    /// Clears the canvas and paints the list.
    pub fn paint(&self, list: &DisplayList, theme: &Theme) {
        self.paint_all(&[list], theme);
    }

    /// Clears the canvas and paints lists, one over the other.
    pub fn paint_all(&self, lists: &[&DisplayList], theme: &Theme) {
        self.clear();
        for list in lists {
            self.shapes(list, theme);
        }
    }

    /// Clears the canvas and paints the list as large as that allows, in its middle.
    pub fn paint_fitted(&self, list: &DisplayList, theme: &Theme) {
        let (right, bottom) = list.extent();
        let (width, height) = (self.size().width, self.size().height);
        let scale = (width / right.max(1.0)).min(height / bottom.max(1.0));
        let corner = Point::new(
            (width - right * scale) / 2.0,
            (height - bottom * scale) / 2.0,
        );
        let mut fitted = DisplayList::new();
        fitted.add_list(list, corner, scale, 0.0);
        self.paint(&fitted, theme);
    }

    /// Paints the list on the theme's background colour, for a picture that is saved as a file.
    pub fn paint_on_paper(&self, list: &DisplayList, theme: &Theme) {
        self.clear();
        self.fill_with(theme.paper, 1.0);
        self.context.fill_rect(0.0, 0.0, self.width, self.height);
        self.shapes(list, theme);
    }

    fn clear(&self) {
        let context = &self.context;
        // Set the transform every time, in case the browser has reset the canvas.
        self.transform(self.density * self.zoom);
        context.clear_rect(0.0, 0.0, self.width, self.height);
        context.set_line_join("round");
        context.set_line_cap("butt");
    }

    fn transform(&self, scale: f64) {
        let context = &self.context;
        let _ = context.set_transform(scale, 0.0, 0.0, scale, 0.0, 0.0);
    }

    fn shapes(&self, list: &DisplayList, theme: &Theme) {
        let shapes = list.shapes();
        let mut next = 0;
        while let Some(shape) = shapes.get(next) {
            let series = (next..).take_while(|index| list.is_series(*index)).count();
            match series {
                0 => self.shape(list, theme, shape),
                _ => self.series(list, theme, &shapes[next..next + series]),
            }
            next += series.max(1);
        }
    }

    fn fill_with(&self, colour: &'static str, opacity: f32) {
        self.fade(opacity);
        if update_setting(&self.state.fill, colour) {
            self.context.set_fill_style_str(colour);
        }
    }

    fn stroke_with(&self, colour: &'static str, opacity: f32) {
        self.fade(opacity);
        if update_setting(&self.state.stroke, colour) {
            self.context.set_stroke_style_str(colour);
        }
    }

    fn fade(&self, opacity: f32) {
        if update_setting(&self.state.opacity, opacity) {
            self.context.set_global_alpha(f64::from(opacity));
        }
    }

    fn shape(&self, list: &DisplayList, theme: &Theme, shape: &Shape) {
        if let Geometry::Text(text) = &shape.geometry {
            if let Some(fill) = shape.fill {
                self.text(list, theme, text, fill);
            }
            return;
        }
        let has_alpha = |paint: Paint| paint.opacity < 1.0;
        let stroked = shape.stroke.map(|stroke| stroke.paint);
        // A translucent shape is drawn whole, or its overlapping parts would be blended twice.
        let is_translucent = shape.fill.is_some_and(has_alpha) || stroked.is_some_and(has_alpha);
        let max_points = if is_translucent {
            u32::MAX
        } else {
            PART_POINTS
        };
        let mut rest = Some(shape.geometry);
        while let Some(mut part) = rest {
            rest = part.split_off(max_points);
            self.trace(list, &part);
            if let Some(fill) = shape.fill {
                self.fill_with(theme.graphic(fill.tone), fill.opacity);
                self.context.fill();
            }
            if let Some(stroke) = shape.stroke {
                self.stroke(theme, stroke);
            }
        }
    }

    fn stroke(&self, theme: &Theme, stroke: Stroke) {
        let context = &self.context;
        self.stroke_with(theme.graphic(stroke.paint.tone), stroke.paint.opacity);
        context.set_line_width(f64::from(stroke.width));
        self.dashed(stroke, 1.0, || context.stroke());
    }

    /// Draws with a stroke's dash pattern, on a context with `units` units per picture unit.
    fn dashed(&self, stroke: Stroke, units: f32, draw: impl FnOnce()) {
        let context = &self.context;
        let pattern = stroke.dash.pattern();
        if pattern.is_empty() {
            return draw();
        }
        let unit = f64::from(stroke.width.max(1.0) * units);
        let lengths: js_sys::Array = pattern
            .iter()
            .map(|length| JsValue::from_f64(f64::from(*length) * unit))
            .collect();
        let _ = context.set_line_dash(&lengths);
        draw();
        let _ = context.set_line_dash(&js_sys::Array::new());
    }

    /// Makes the geometry the current path.
    fn trace(&self, list: &DisplayList, geometry: &Geometry) {
        let context = &self.context;
        context.begin_path();
        match *geometry {
            Geometry::Segments { points } => {
                for [from, to] in list.points(points).as_chunks().0 {
                    context.move_to(f64::from(from.x), f64::from(from.y));
                    context.line_to(f64::from(to.x), f64::from(to.y));
                }
            }
            Geometry::Polyline { points, closed } => {
                let mut points = list.points(points).iter();
                if let Some(first) = points.next() {
                    context.move_to(f64::from(first.x), f64::from(first.y));
                }
                for point in points {
                    context.line_to(f64::from(point.x), f64::from(point.y));
                }
                if closed {
                    context.close_path();
                }
            }
            Geometry::Circles { centers, radius } => {
                if 2.0 * radius * self.scale() <= MAX_BOXED_DISC_PX {
                    self.small_discs(list.points(centers), radius);
                    return;
                }
                let radius = f64::from(radius);
                for center in list.points(centers) {
                    let (x, y) = (f64::from(center.x), f64::from(center.y));
                    context.move_to(x + radius, y);
                    let _ = context.arc(x, y, radius, 0.0, TAU);
                }
            }
            Geometry::Rect { rect, radius } => {
                let (x, y) = (f64::from(rect.x), f64::from(rect.y));
                let (width, height) = (f64::from(rect.width), f64::from(rect.height));
                if radius > 0.0 {
                    let radius = f64::from(radius);
                    let _ = context.round_rect_with_f64(x, y, width, height, radius);
                } else {
                    context.rect(x, y, width, height);
                }
            }
            Geometry::Sectors {
                center,
                inner,
                outer,
                spans,
            } => self.sectors(center, (inner, outer), list, spans),
            // Arrowheads and sectors are filled, which closes them implicitly. Closing each one
            // explicitly takes quadratic time in Chromium, which walks over the whole path so far.
            Geometry::Arrows { heads, length } => {
                if length * self.scale() <= MAX_SNAPPED_ARROW_PX {
                    self.small_arrows(list.points(heads), length);
                    return;
                }
                for [tip, along] in list.points(heads).as_chunks().0 {
                    let [tip, left, right] = arrow_corners(*tip, *along, length);
                    context.move_to(f64::from(tip.x), f64::from(tip.y));
                    context.line_to(f64::from(left.x), f64::from(left.y));
                    context.line_to(f64::from(right.x), f64::from(right.y));
                }
            }
            Geometry::Text(_) => {}
        }
    }

    /// Screen pixels per picture unit.
    fn scale(&self) -> f32 {
        (self.density * self.zoom) as f32
    }

    /// Calls `add` with the context's transform set to screen pixels.
    fn in_pixels(&self, add: impl FnOnce()) {
        let scaled = self.scale() != 1.0;
        if scaled {
            self.transform(1.0);
        }
        add();
        if scaled {
            self.transform(self.density * self.zoom);
        }
    }

    fn small_arrows(&self, heads: &[Point], length: f32) {
        let scale = self.scale();
        let path: &Pixels = self.context.unchecked_ref();
        self.in_pixels(|| {
            for [tip, along] in heads.as_chunks().0 {
                // Compute the base's corners relative to the tip, so that the arrowhead keeps its
                // shape as it moves.
                let [_, left, right] = arrow_corners(Point::default(), *along, length * scale);
                let (x, y) = (nearest_pixel(tip.x * scale), nearest_pixel(tip.y * scale));
                path.move_to(x, y);
                path.line_to(x + nearest_pixel(left.x), y + nearest_pixel(left.y));
                path.line_to(x + nearest_pixel(right.x), y + nearest_pixel(right.y));
            }
        });
    }

    fn small_discs(&self, centers: &[Point], radius: f32) {
        let scale = self.scale();
        let radius = radius * scale;
        let height = nearest_pixel(2.0 * radius).max(1) as f32;
        let width = PI * radius * radius / height;
        self.in_pixels(|| {
            for center in centers {
                let left = center.x * scale - width / 2.0;
                let top = nearest_pixel(center.y * scale - height / 2.0);
                let (left, width) = (f64::from(left), f64::from(width));
                self.context
                    .rect(left, f64::from(top), width, f64::from(height));
            }
        });
    }

    fn sectors(&self, center: Point, (inner, outer): (f32, f32), list: &DisplayList, spans: Span) {
        let context = &self.context;
        let (x, y) = (f64::from(center.x), f64::from(center.y));
        let (inner, outer) = (f64::from(inner), outer);
        for span in list.points(spans) {
            // Turns run clockwise from the top, a canvas' angles clockwise from the right.
            let from = f64::from(span.x) * TAU - FRAC_PI_2;
            let to = f64::from(span.y) * TAU - FRAC_PI_2;
            let start = center.at_turn(outer, span.x);
            context.move_to(f64::from(start.x), f64::from(start.y));
            let _ = context.arc(x, y, f64::from(outer), from, to);
            let _ = context.arc_with_anticlockwise(x, y, inner, to, from, true);
        }
    }

    fn text(&self, list: &DisplayList, theme: &Theme, text: &Text, fill: Paint) {
        let context = &self.context;
        if update_setting(&self.state.font, (text.family, text.weight, text.size)) {
            let family = match text.family {
                Family::Sans | Family::Figure | Family::Serif => SANS,
                Family::Mono => MONO,
            };
            let weight = text.weight.number();
            let size = text.size;
            context.set_font(&format!("{weight} {size}px {family}"));
            let pixels: &Pixels = context.unchecked_ref();
            // Otherwise some browsers round each advance to whole pixels.
            pixels.set_text_rendering("geometricPrecision");
            pixels.set_letter_spacing(&format!("{}px", text.tracking() * size));
        }
        if update_setting(&self.state.anchor, text.anchor) {
            context.set_text_align(match text.anchor {
                Anchor::Start => "left",
                Anchor::Middle => "center",
                Anchor::End => "right",
            });
        }
        let (x, y) = (f64::from(text.at.x), f64::from(text.at.y));
        let content = list.str(text.content);
        // Limit the text to the width that the layout assumed for it, because neighbouring shapes
        // were placed by that width.
        let max_width = f64::from(measure::width(content, text.size, text.weight, text.family));
        if text.halo {
            self.stroke_with(theme.paper, 1.0);
            context.set_line_width(f64::from(text.halo_width()));
            let _ = context.stroke_text_with_max_width(content, x, y, max_width);
        }
        self.fill_with(theme.letters(fill.tone, text.on), fill.opacity);
        let _ = context.fill_text_with_max_width(content, x, y, max_width);
    }
}

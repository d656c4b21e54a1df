//! Where a pointer is.

use faultline_systems::number;
use faultline_view::display::{Point, Rect};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, MouseEvent, PointerEvent};

/// How far from a target a mouse still hits it, pixels.
const MOUSE_SLOP: f32 = 5.0;
/// How far from a target a finger still hits it, in pixels.
const FINGER_SLOP: f32 = 16.0;

/// Where an event is on a picture.
pub fn place(picture: &HtmlElement, event: &MouseEvent) -> Point {
    let bounds = picture.get_bounding_client_rect();
    let zoom = zoom(picture);
    Point::new(
        ((f64::from(event.client_x()) - bounds.left()) / zoom) as f32,
        ((f64::from(event.client_y()) - bounds.top()) / zoom) as f32,
    )
}

/// Where a rectangle of a picture is in the window.
pub fn in_window(picture: &HtmlElement, rect: Rect) -> Rect {
    let bounds = picture.get_bounding_client_rect();
    let zoom = zoom(picture) as f32;
    let (x, y) = (
        bounds.left() as f32 + rect.x * zoom,
        bounds.top() as f32 + rect.y * zoom,
    );
    Rect::new(x, y, rect.width * zoom, rect.height * zoom)
}

/// The picture's zoom, which grows with the font size.
fn zoom(picture: &HtmlElement) -> f64 {
    let zoom = picture.style().get_property_value("--zoom").ok();
    zoom.and_then(|zoom| number::read(&zoom)).unwrap_or(1.0)
}

/// How far from a target an event still hits it.
pub fn slop(event: &MouseEvent) -> f32 {
    let pointer = event.dyn_ref::<PointerEvent>();
    if pointer.is_some_and(|pointer| pointer.pointer_type() == "touch") {
        FINGER_SLOP
    } else {
        MOUSE_SLOP
    }
}

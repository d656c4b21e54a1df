//! A lesson's picture on the home page.

use faultline_lesson::parser::Files;
use faultline_lesson::thumbnail::{FILE, Thumbnail};
use faultline_lesson::{Course, Lesson};
use faultline_view::display::{DisplayList, Point, Size};
use faultline_view::mechanism::{self, Focus};
use faultline_view::svg::{self, Description};
use faultline_view::theme::Theme;

use crate::still;

/// The size in pixels at which the picture is painted, before it is scaled down.
const PAINT_SIZE: Size = Size {
    width: 495.0,
    height: 260.0,
    scale: 1.0,
};
const SCALE: f32 = 0.4;

pub fn of(files: &Files, course: &Course, lesson: &Lesson) -> Thumbnail {
    match files.get(&format!("{}/{FILE}", lesson.slug)) {
        Some(svg) => Thumbnail::Svg(svg.clone()),
        None => Thumbnail::Shapes(paint_mechanism(course, lesson)),
    }
}

/// A thumbnail as an SVG file, for pages that do not load the WebAssembly.
pub fn as_svg(thumbnail: &Thumbnail) -> String {
    match thumbnail {
        Thumbnail::Svg(svg) => svg.clone(),
        Thumbnail::Shapes(list) => {
            let size = Size::new(PAINT_SIZE.width * SCALE, PAINT_SIZE.height * SCALE);
            svg::write(list, size, &Theme::LIGHT, Description::default())
        }
    }
}

/// The mechanism without its words, which would be too small to read.
fn paint_mechanism(course: &Course, lesson: &Lesson) -> DisplayList {
    let mut large = DisplayList::new();
    let mut small = DisplayList::new();
    if let Some(view) = still(course, lesson).last() {
        mechanism::paint(view, PAINT_SIZE, &Focus::default(), &mut large);
    }
    small.add_list(&large, Point::new(0.0, 0.0), SCALE, f32::INFINITY);
    small
}

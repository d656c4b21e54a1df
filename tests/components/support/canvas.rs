//! The drawing calls on a canvas, and the resulting pixels.

use serde::Deserialize;
use web_sys::HtmlCanvasElement;

use super::browser::{calls_on, pixels_of};

/// A call on a 2d context or the setting of a style, with the context's state at the time.
#[derive(Debug, Deserialize)]
pub struct Call {
    pub name: String,
    pub numbers: Vec<f64>,
    /// The call's non-numeric argument, if it has one.
    pub text: String,
    /// Device pixels per unit of the call's numbers.
    pub scale: f64,
    /// The style that the call paints with, as the browser writes it.
    pub colour: String,
    pub alpha: f32,
    pub is_dashed: bool,
    pub align: String,
    pub font_size: f32,
}

/// The calls since a canvas was last cleared.
pub fn calls(canvas: &HtmlCanvasElement) -> Vec<Call> {
    serde_json::from_str(&calls_on(canvas)).unwrap()
}

/// The channels of `#rrggbb`, or of `rgba(r, g, b, a)` without the last.
pub fn rgb(colour: &str) -> [u8; 3] {
    if let Some(digits) = colour.strip_prefix('#') {
        let [_, channels @ ..] = u32::from_str_radix(digits, 16).unwrap().to_be_bytes();
        return channels;
    }
    let mut parts = colour.trim_start_matches("rgba(").split(',');
    [(); 3].map(|()| parts.next().unwrap().trim().parse().unwrap())
}

/// A copy of a canvas's pixels.
pub struct Pixels {
    width: usize,
    rgba: Vec<u8>,
}

impl Pixels {
    pub fn of(canvas: &HtmlCanvasElement) -> Self {
        Self {
            width: canvas.width() as usize,
            rgba: pixels_of(canvas),
        }
    }

    /// Every pixel as red, green, blue and opacity, row by row.
    pub fn all(&self) -> &[[u8; 4]] {
        self.rgba.as_chunks().0
    }

    pub fn at(&self, x: usize, y: usize) -> [u8; 4] {
        self.all()[y * self.width + x]
    }
}

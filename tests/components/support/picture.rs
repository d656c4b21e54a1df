//! A pane of the stage as it was painted: its shapes, text and pixels, and its accessible
//! equivalents in the document.
//!
//! The shapes are read from the calls on the canvas rather than from the display list, so a fault
//! anywhere between the simulator and the browser shows.

use std::f32::consts::TAU;

use faultline_view::Tone;
use faultline_view::display::{Point, Rect};
use faultline_view::theme::Theme;
use wasm_bindgen::JsCast;
use web_sys::{HtmlCanvasElement, HtmlElement};

use super::browser::{find, find_all, with_plain_spaces};
use super::canvas::{Call, Pixels, calls, rgb};

/// The theme in which the tests open the page.
pub(super) const THEME: &Theme = &Theme::LIGHT;

/// How far above its base line the middle of a text is, as a share of its size.
const MIDDLE_OF_TEXT: f32 = 0.35;

/// A piece of a path. Lengths are CSS pixels.
#[derive(Clone, Debug)]
enum Form {
    Line(Vec<Point>),
    Rect(Rect),
    Circle(Arc),
    Sector(Arc),
}

/// A circle, or the outer edge of a sector.
#[derive(Clone, Copy, Debug)]
pub struct Arc {
    pub center: Point,
    pub radius: f32,
    /// The arc's share of a whole circle.
    pub turns: f32,
}

struct Shape {
    form: Form,
    colour: [u8; 3],
    is_filled: bool,
    is_dashed: bool,
}

/// Some shapes, in the order in which they were painted.
pub struct Shapes<'a>(Vec<&'a Shape>);

/// The button that lies over a node.
#[derive(Debug)]
pub struct Node {
    pub name: String,
    /// The button's accessible name.
    pub label: String,
    pub bounds: Rect,
}

pub struct Picture {
    alt_text: String,
    shapes: Vec<Shape>,
    /// Each text, with its middle.
    labels: Vec<(String, Point)>,
    nodes: Vec<Node>,
    pixels: Pixels,
    density: f32,
}

impl Picture {
    /// The picture in the pane that a selector finds.
    pub(super) fn of(pane: &str) -> Self {
        let canvas = find(&format!("{pane} canvas")).unwrap_or_else(|| panic!("no {pane}"));
        let canvas: HtmlCanvasElement = canvas.unchecked_into();
        assert!(canvas.client_width() > 0, "{pane} is not shown");
        assert_eq!(canvas.get_attribute("role").as_deref(), Some("img"));
        let buttons = find_all(&format!("{pane} .target.round"));
        let mut picture = Self {
            alt_text: with_plain_spaces(&canvas.get_attribute("aria-label").unwrap()),
            shapes: Vec::new(),
            labels: Vec::new(),
            nodes: buttons.iter().map(|button| node(button, &canvas)).collect(),
            pixels: Pixels::of(&canvas),
            density: canvas.width() as f32 / canvas.client_width() as f32,
        };
        let mut path = Vec::new();
        for call in calls(&canvas) {
            picture.replay(&call, &mut path);
        }
        picture
    }

    fn replay(&mut self, call: &Call, path: &mut Vec<Form>) {
        let length = |index: usize| (call.numbers[index] * call.scale) as f32 / self.density;
        let point = || Point::new(length(0), length(1));
        let rect = || Form::Rect(Rect::new(length(0), length(1), length(2), length(3)));
        let shape = |form: Form| Shape {
            form,
            colour: rgb(&call.colour),
            is_filled: call.name != "stroke",
            is_dashed: call.is_dashed,
        };
        match (call.name.as_str(), path.last_mut()) {
            ("beginPath", _) => path.clear(),
            ("moveTo", _) => path.push(Form::Line(vec![point()])),
            ("lineTo", Some(Form::Line(corners))) => corners.push(point()),
            ("rect" | "roundRect", _) => path.push(rect()),
            ("arc", Some(last)) => {
                *last = match *last {
                    // A second arc is a sector's inner edge.
                    Form::Circle(outer) => Form::Sector(outer),
                    _ => Form::Circle(Arc {
                        center: point(),
                        radius: length(2),
                        turns: (call.numbers[4] - call.numbers[3]) as f32 / TAU,
                    }),
                }
            }
            _ if call.alpha == 0.0 => {}
            ("fill" | "stroke", _) => self.shapes.extend(path.iter().cloned().map(shape)),
            ("fillRect", _) => self.shapes.push(shape(rect())),
            ("fillText", _) => {
                let to_middle = match call.align.as_str() {
                    "center" => 0.0,
                    "right" => -length(2) / 2.0,
                    _ => length(2) / 2.0,
                };
                let middle = point().moved(to_middle, -MIDDLE_OF_TEXT * call.font_size);
                self.labels.push((with_plain_spaces(&call.text), middle));
            }
            _ => {}
        }
    }

    fn painted(&self, tone: Tone, is_filled: bool) -> Shapes<'_> {
        let colour = rgb(THEME.graphic(tone));
        let is_match = |shape: &&Shape| shape.colour == colour && shape.is_filled == is_filled;
        Shapes(self.shapes.iter().filter(is_match).collect())
    }

    /// The shapes that are filled with a tone, at any opacity.
    pub fn filled(&self, tone: Tone) -> Shapes<'_> {
        self.painted(tone, true)
    }

    /// The lines and outlines of a tone.
    pub fn stroked(&self, tone: Tone) -> Shapes<'_> {
        self.painted(tone, false)
    }

    /// Whether the pixel at a place has a tone in full, so that nothing covers it.
    pub fn shows(&self, tone: Tone, at: Point) -> bool {
        let [x, y] = [at.x, at.y].map(|length| (length * self.density) as usize);
        let [colour @ .., opacity] = self.pixels.at(x, y);
        colour == rgb(THEME.graphic(tone)) && opacity == u8::MAX
    }

    /// The middle of each text that is exactly these words.
    pub fn labels(&self, expected_text: &str) -> Vec<Point> {
        let found = self.labels.iter().filter(|(text, _)| text == expected_text);
        found.map(|(_, middle)| *middle).collect()
    }

    /// The middle of the first text that is exactly these words. Panics if there is none.
    #[track_caller]
    pub fn label(&self, expected_text: &str) -> Point {
        let Some(&middle) = self.labels(expected_text).first() else {
            let all: Vec<_> = self.labels.iter().map(|(text, _)| text).collect();
            panic!("{expected_text:?} is not among the words on the canvas: {all:?}");
        };
        middle
    }

    /// Fails unless the picture's text alternative contains this text.
    #[track_caller]
    pub fn assert_says(&self, expected_text: &str) {
        let alt_text = &self.alt_text;
        assert!(
            alt_text.contains(expected_text),
            "{expected_text:?} is not in {alt_text:?}"
        );
    }

    #[track_caller]
    pub fn node(&self, name: &str) -> &Node {
        let found = self.nodes.iter().find(|node| node.name == name);
        found.unwrap_or_else(|| panic!("no node {name} among {:?}", self.nodes))
    }

    /// The time axis, read off the lowest row of labels such as "2 s".
    #[track_caller]
    pub fn time_axis(&self) -> TimeAxis {
        let tick = |(text, middle): &(String, Point)| {
            Some((text.strip_suffix(" s")?.parse::<f32>().ok()?, *middle))
        };
        let mut ticks: Vec<_> = self.labels.iter().filter_map(tick).collect();
        let lowest = ticks.iter().map(|(_, at)| at.y).fold(0.0, f32::max);
        ticks.retain(|(_, at)| at.y > lowest - 1.0);
        let [(from, left), .., (to, right)] = ticks[..] else {
            panic!("there is no time axis among {:?}", self.labels);
        };
        let pixels_per_second = (right.x - left.x) / (to - from);
        TimeAxis {
            zero: left.x - from * pixels_per_second,
            pixels_per_second,
        }
    }
}

fn node(button: &HtmlElement, canvas: &HtmlCanvasElement) -> Node {
    let button_rect = button.get_bounding_client_rect();
    let canvas_rect = canvas.get_bounding_client_rect();
    let (x, y) = (
        button_rect.left() - canvas_rect.left(),
        button_rect.top() - canvas_rect.top(),
    );
    Node {
        name: button.get_attribute("data-target").unwrap_or_default(),
        label: with_plain_spaces(&button.get_attribute("aria-label").unwrap_or_default()),
        bounds: Rect::new(
            x as f32,
            y as f32,
            button_rect.width() as f32,
            button_rect.height() as f32,
        ),
    }
}

/// Where the moments of a run are on a picture.
pub struct TimeAxis {
    zero: f32,
    pixels_per_second: f32,
}

impl TimeAxis {
    pub fn seconds_at(&self, x: f32) -> f32 {
        (x - self.zero) / self.pixels_per_second
    }
}

impl Shapes<'_> {
    fn pick<T>(&self, pick: impl Fn(&Form) -> Option<T>) -> Vec<T> {
        self.0
            .iter()
            .filter_map(|shape| pick(&shape.form))
            .collect()
    }

    pub fn dashed(mut self) -> Self {
        self.0.retain(|shape| shape.is_dashed);
        self
    }

    pub fn solid(mut self) -> Self {
        self.0.retain(|shape| !shape.is_dashed);
        self
    }

    /// The corners of each line or polygon.
    pub fn lines(&self) -> Vec<Vec<Point>> {
        self.pick(|form| match form {
            Form::Line(corners) => Some(corners.clone()),
            _ => None,
        })
    }

    pub fn rects(&self) -> Vec<Rect> {
        self.pick(|form| match form {
            Form::Rect(rect) => Some(*rect),
            _ => None,
        })
    }

    /// The rectangles that are level with a place, such as the label of a row.
    pub fn rects_beside(&self, point: Point) -> Vec<Rect> {
        let mut rects = self.rects();
        rects.retain(|rect| (rect.y..rect.bottom()).contains(&point.y));
        rects
    }

    /// The middle of each circle.
    pub fn circles(&self) -> Vec<Point> {
        self.pick(|form| match form {
            Form::Circle(circle) => Some(circle.center),
            _ => None,
        })
    }

    pub fn sectors(&self) -> Vec<Arc> {
        self.pick(|form| match form {
            Form::Sector(sector) => Some(*sector),
            _ => None,
        })
    }
}

/// Whether a point lies in a rectangle.
pub fn is_within(point: Point, rect: Rect) -> bool {
    rect.contains(&Rect::around(point, 0.0, 0.0))
}

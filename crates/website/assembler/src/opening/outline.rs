//! Shapes and letters as polygons.

use faultline_view::display::{DisplayList, Geometry, Point, Rect, Text, Weight, arrow_corners};
use faultline_view::measure;
use ttf_parser::{Face, OutlineBuilder};

/// Straight lines through points. A closed path ends where it began.
pub type Path = Vec<Point>;

/// The number of line segments that approximate each curve of a glyph.
const CURVE_STEPS: u8 = 4;

pub fn paths(list: &DisplayList, geometry: &Geometry) -> Vec<Path> {
    let pairs = |span| list.points(span).as_chunks::<2>().0.iter();
    match *geometry {
        Geometry::Segments { points } => pairs(points).map(|ends| ends.to_vec()).collect(),
        Geometry::Polyline {
            points,
            closed: false,
        } => vec![list.points(points).to_vec()],
        Geometry::Polyline { points, .. } => vec![closed(list.points(points).iter().copied())],
        Geometry::Circles { centers, radius } => {
            let circle = |center: &Point| closed(arc(*center, radius, 0.0, 1.0));
            list.points(centers).iter().map(circle).collect()
        }
        Geometry::Rect { rect, radius } => vec![rounded(rect, radius)],
        Geometry::Sectors {
            center,
            inner,
            outer,
            spans,
        } => {
            let sector = |&Point { x: from, y: to }: &Point| {
                closed(arc(center, outer, from, to).chain(arc(center, inner, to, from)))
            };
            list.points(spans).iter().map(sector).collect()
        }
        Geometry::Arrows { heads, length } => pairs(heads)
            .map(|[tip, along]| closed(arrow_corners(*tip, *along, length)))
            .collect(),
        Geometry::Text(text) => letters(list, &text),
    }
}

fn closed(points: impl IntoIterator<Item = Point>) -> Path {
    let mut path = Path::from_iter(points);
    path.extend(path.first().copied());
    path
}

/// `from` and `to` are in turns, clockwise from the top.
fn arc(center: Point, radius: f32, from: f32, to: f32) -> impl Iterator<Item = Point> {
    // This many chords stay within a twentieth of a pixel of the arc.
    let chords = ((to - from).abs() * 10.0 * radius.sqrt()).ceil().max(1.0);
    (0..=chords as u16)
        .map(move |index| center.at_turn(radius, from + (to - from) * f32::from(index) / chords))
}

fn rounded(rect: Rect, radius: f32) -> Path {
    let radius = radius.min(rect.width.min(rect.height) / 2.0);
    let inner = rect.inset(radius, radius);
    let corners = [
        (inner.right(), inner.y, 0.0),
        (inner.right(), inner.bottom(), 0.25),
        (inner.x, inner.bottom(), 0.5),
        (inner.x, inner.y, 0.75),
    ];
    let corner = |(x, y, turn): (f32, f32, f32)| arc(Point::new(x, y), radius, turn, turn + 0.25);
    closed(corners.into_iter().flat_map(corner))
}

fn font(weight: Weight) -> Face<'static> {
    let file: &[u8] = match weight {
        Weight::Regular => include_bytes!("../../../../simulator/view/fonts/arimo-regular.ttf"),
        Weight::Strong => include_bytes!("../../../../simulator/view/fonts/arimo-bold.ttf"),
    };
    Face::parse(file, 0).expect("the stage's font is well formed")
}

pub fn has_letters_for(text: &str) -> bool {
    let font = font(Weight::Regular);
    text.chars()
        .all(|letter| font.glyph_index(letter).is_some())
}

fn letters(list: &DisplayList, text: &Text) -> Vec<Path> {
    let font = font(text.weight);
    let mut pen = Pen {
        origin: Point::new(list.text_bounds(text).x, text.at.y),
        scale: text.size / f32::from(font.units_per_em()),
        paths: Vec::new(),
        path: Path::new(),
    };
    for letter in list.str(text.content).chars() {
        if let Some(glyph) = font.glyph_index(letter) {
            font.outline_glyph(glyph, &mut pen);
        }
        pen.origin.x += measure::width(&letter.to_string(), text.size, text.weight, text.family);
    }
    pen.paths
}

/// Collects the contours of glyphs.
struct Pen {
    origin: Point,
    scale: f32,
    paths: Vec<Path>,
    path: Path,
}

impl Pen {
    fn place(&self, x: f32, y: f32) -> Point {
        self.origin.moved(x * self.scale, -y * self.scale)
    }
}

impl OutlineBuilder for Pen {
    fn move_to(&mut self, x: f32, y: f32) {
        self.line_to(x, y);
    }

    fn line_to(&mut self, x: f32, y: f32) {
        self.path.push(self.place(x, y));
    }

    fn quad_to(&mut self, control_x: f32, control_y: f32, x: f32, y: f32) {
        let control = self.place(control_x, control_y);
        let to = self.place(x, y);
        let from = self.path.last().copied().unwrap_or(control);
        self.path.extend((1..=CURVE_STEPS).map(|step| {
            let part = f32::from(step) / f32::from(CURVE_STEPS);
            from.toward(control, part)
                .toward(control.toward(to, part), part)
        }));
    }

    /// Never needed in practice, because TrueType has no cubic curves.
    fn curve_to(&mut self, _: f32, _: f32, _: f32, _: f32, x: f32, y: f32) {
        self.line_to(x, y);
    }

    fn close(&mut self) {
        self.paths.push(closed(self.path.drain(..)));
    }
}

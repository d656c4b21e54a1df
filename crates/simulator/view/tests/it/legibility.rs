//! Text is measured with the font that is shipped, and each kind of illegible text is found.

use std::path::Path;
use std::{env, fs};

use faultline_view::display::{DisplayList, Point, Rect, Size, Stroke};
use faultline_view::mechanism::{self, Callout, Diagram, Focus, Mechanism, Pen, Side};
use faultline_view::picture::{Picture, Stage, text};
use faultline_view::{Tone, Topology, View, legibility};
use ttf_parser::Face;

const CANVAS: Size = Size::new(300.0, 200.0);

#[test]
fn the_table_of_advances_is_that_of_the_font() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let read = |name| fs::read(root.join(format!("fonts/arimo-{name}.ttf")));
    let files = ["regular", "bold"].map(|name| read(name).unwrap());
    let [regular, bold] = [0, 1].map(|index| Face::parse(&files[index], 0).unwrap());
    assert_eq!(regular.units_per_em(), 2048);
    assert!(regular.tables().kern.is_none());
    let entry = |code: u16| {
        let c = char::from_u32(code.into())?;
        let advance = |face: &Face| face.glyph_hor_advance(face.glyph_index(c)?);
        Some(format!(
            "({code:#06x}, {}, {}),",
            advance(&regular)?,
            advance(&bold)?
        ))
    };
    let entries: Vec<String> = (0..u16::MAX).filter_map(entry).collect();
    let lines = entries
        .chunks(4)
        .map(|line| format!("    {}\n", line.join(" ")));
    let table = format!("[\n{}]\n", lines.collect::<String>());
    let path = root.join("src/measure/advances.in");
    if env::var_os("UPDATE_ADVANCES").is_some() {
        fs::write(&path, &table).unwrap();
    }
    assert_eq!(
        fs::read_to_string(path).unwrap(),
        table,
        "set UPDATE_ADVANCES=1"
    );
}

struct ClosureDiagram(fn(&mut Pen));

impl Diagram for ClosureDiagram {
    fn paint(&self, _: &Topology, pen: &mut Pen) {
        (self.0)(pen);
    }

    fn describe(&self) -> Vec<String> {
        Vec::new()
    }
}

fn faults(draw: fn(&mut Pen)) -> Vec<String> {
    let view = View {
        mechanism: Mechanism::new(ClosureDiagram(draw)),
        ..View::default()
    };
    let mut list = DisplayList::new();
    mechanism::paint(&view, CANVAS, &Focus::default(), &mut list);
    legibility::faults(&list, CANVAS)
}

fn write(pen: &mut Pen, words: &str, x: f32) {
    pen.text(words, Point::new(x, 100.0), pen.body(Tone::Ink));
}

fn horizontal_line(pen: &mut Pen) {
    let stroke = Stroke::new(Tone::Ink, 1.0);
    pen.line(Point::new(0.0, 100.0), Point::new(300.0, 100.0), stroke);
}

#[test]
fn every_kind_of_illegible_text_is_found() {
    let overlapping = faults(|pen| {
        write(pen, "first", 10.0);
        write(pen, "second", 20.0);
    });
    assert_eq!(overlapping, [r#""second" overlaps "first""#]);
    let outside = faults(|pen| write(pen, "edge", 290.0));
    assert_eq!(outside, [r#""edge" leaves the canvas"#]);
    let struck = faults(|pen| {
        horizontal_line(pen);
        write(pen, "label", 10.0);
    });
    assert_eq!(struck, [r#"a line strikes through "label""#]);
    let dropped =
        faults(|pen| pen.text_within(&["wide"], Point::default(), pen.body(Tone::Ink), 5.0));
    assert_eq!(dropped, [r#""wide" does not fit"#]);
    let tiny = faults(|pen| {
        let mut style = pen.body(Tone::Ink);
        style.size = 9.0;
        pen.text("tiny", Point::new(10.0, 50.0), style);
    });
    assert_eq!(tiny, [r#""tiny" is only 9.0 px high"#]);
}

#[test]
fn a_result_picture_reports_the_words_that_it_cuts_or_drops() {
    for (words, size) in [
        ("Unbreakable", Size::new(50.0, 100.0)),
        ("one two three four five six", Size::new(60.0, 25.0)),
    ] {
        let view = View {
            stage: Picture::new(text(words)),
            ..View::default()
        };
        let mut list = DisplayList::new();
        Stage::new([(&view, size)], &[]).paint([&mut list]);
        assert!(!list.omitted().is_empty(), "{words}");
    }
}

#[test]
fn free_labels_keep_clear_of_each_other_or_are_reported() {
    fn crowd(pen: &mut Pen, count: usize) {
        let node = Rect::around(Point::new(150.0, 100.0), 20.0, 20.0);
        pen.reserve(node);
        horizontal_line(pen);
        for _ in 0..count {
            pen.callout(Callout::new(node, Side::Right).line("Follower", pen.body(Tone::Ink)));
        }
    }
    assert_eq!(faults(|pen| crowd(pen, 5)), Vec::<String>::new());
    let too_many = faults(|pen| crowd(pen, 30));
    assert!(!too_many.is_empty());
    assert!(
        too_many.iter().all(|fault| fault.ends_with("does not fit")),
        "{too_many:?}"
    );
}

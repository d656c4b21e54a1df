//! The series' current values, written as labels inside a chart's plot.

use faultline_view::Tone;
use faultline_view::chart::{Layer, Plot};
use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::Pen;

#[derive(Debug)]
pub struct Readout {
    pub label: String,
    pub value: String,
    pub tone: Tone,
    /// The end of its line, or the middle of the end of its band.
    pub at: (f64, f64),
    /// Whether it is the chart's one large figure.
    pub is_large: bool,
}

#[derive(Debug, Default)]
pub struct Readouts(pub Vec<Readout>);

impl Readout {
    fn paint(&self, plot: &Plot, pen: &mut Pen) {
        let area = plot.area();
        let end = plot.place(self.at);
        let small = pen.small(self.tone);
        let (text, suffix, style) = if self.is_large {
            let factor = (area.height / pen.unit * 0.45).min(2.3);
            (
                self.value.clone(),
                " now",
                pen.scaled(factor, self.tone).bold(),
            )
        } else {
            (format!("{}: {}", self.label, self.value), "", small.bold())
        };
        let (width, height) = (style.width(&text) + small.width(suffix), style.size * 1.15);
        let rows = if !self.is_large {
            [0.0, -1.0, 1.0]
        } else if end.y - height < area.y {
            [0.65, 1.5, -0.65]
        } else {
            [-0.65, 0.65, -1.5]
        };
        let right = end.x - pen.unit * 0.5;
        let candidates = [0.0, 0.25, 0.5, 1.0, -0.5].map(|leftward_shift| {
            rows.map(|row| {
                let middle = Point::new(
                    right - width / 2.0 - leftward_shift * area.width,
                    end.y + row * height,
                );
                Rect::around(middle, width / 2.0 + 2.0, height / 2.0).kept_within(area)
            })
        });
        let mut candidates = candidates.as_flattened().iter();
        match candidates.find(|rect| width < area.width && pen.is_free(**rect)) {
            Some(rect) => {
                pen.haloed_text(&text, rect.at(0.0, 0.5), style);
                let baseline = rect
                    .at(1.0, 0.5)
                    .moved(0.0, (style.size - small.size) * 0.35);
                pen.haloed_text(suffix.trim(), baseline, small.right());
            }
            None if self.is_large => {}
            None => pen.list.omit(&text),
        }
    }
}

impl Layer for Readouts {
    fn paint(&self, plot: &Plot, _: Rect, pen: &mut Pen) {
        for readout in &self.0 {
            readout.paint(plot, pen);
        }
    }

    fn says(&self, _: &str) -> bool {
        false
    }

    fn describe(&self) -> Vec<String> {
        let sentence = |readout: &Readout| {
            let kind = if readout.is_large { "" } else { " (stacked)" };
            format!("{}{kind}: {} now.", readout.label, readout.value)
        };
        self.0.iter().map(sentence).collect()
    }
}

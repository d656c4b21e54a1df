//! A sweep's chart. It is drawn in advance for every stop of its slider, so that
//! `static/article/chart.js` needs no simulator.

use faultline_experiments::sweeps::Curves;
use faultline_session::reader::figure::{Width, shapes};
use faultline_view::display::{DisplayList, Size};
use faultline_view::svg::escaped;
use serde::Serialize;
use serde_json::json;

use super::{ROOT, figure, paths};

/// The chart at one width.
#[derive(Default, Serialize)]
struct Frames {
    /// Each distinct shape, stored once because most are the same at all stops.
    shapes: Vec<String>,
    /// For each stop, the indices of its shapes.
    frames: Vec<Vec<usize>>,
    /// For each stop, how far across the picture it is, from 0 to 1.
    places: Vec<f32>,
}

fn size(width: Width) -> Size {
    Size::new(
        width.pixels(),
        if width == Width::Wide { 420.0 } else { 360.0 },
    )
}

impl Frames {
    fn new(curves: &Curves, size: Size) -> Self {
        let mut all = Self::default();
        let mut list = DisplayList::new();
        for (index, stop) in curves.stops().iter().enumerate() {
            let plot = curves.chart(Some(index)).paint(size, &mut list);
            all.places
                .push(plot.map_or(0.0, |plot| plot.x_of(stop.x) / size.width));
            let frame = paths::elements(&shapes(&list))
                .map(|shape| all.index(shape))
                .collect();
            all.frames.push(frame);
        }
        all
    }

    fn index(&mut self, shape: &str) -> usize {
        let known = self.shapes.iter().position(|known| known == shape);
        known.unwrap_or_else(|| {
            self.shapes.push(shape.to_owned());
            self.shapes.len() - 1
        })
    }

    fn at(&self, stop: usize) -> String {
        self.frames[stop]
            .iter()
            .map(|index| self.shapes[*index].as_str())
            .collect()
    }
}

pub fn chart(curves: &Curves, caption: &str) -> String {
    let selected = curves.selected();
    let widths = Width::ALL.map(|width| Frames::new(curves, size(width)));
    let drawings = Width::ALL.map(|width| (widths[width as usize].at(selected), size(width)));
    let readings: Vec<_> = (0..curves.stops().len())
        .map(|stop| curves.reading(stop))
        .collect();
    let data = json!({ "widths": widths, "readings": readings, "selected": selected });
    let link = curves.plan().address().map(|to| {
        format!(
            "<a class=open href=\"{ROOT}{}\">Open in playground</a>",
            escaped(&to)
        )
    });
    format!(
        "<figure class=chart>{}<div class=\"axis scripted\">\
         <input type=range aria-label=\"{}\" autocomplete=off max=1 step=any></div>\n\
         <script type=\"application/json\">{}</script>\n\
         <div class=more><details><summary>The numbers</summary><div tabindex=0>{}</div></details>{}</div>\
         {}</figure>\n",
        figure::picture(&drawings, &curves.chart(None).describe().join(" ")),
        escaped(&curves.x_label()),
        data.to_string().replace('<', "\\u003c"),
        curves.table_html(),
        link.unwrap_or_default(),
        figure::caption(format!("{caption} {}", curves.caption()).trim()),
    )
}

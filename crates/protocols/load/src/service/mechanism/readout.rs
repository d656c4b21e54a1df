//! The latency and throughput of a closed-loop client, in large type above the cluster.

use faultline_runtime::Scene;
use faultline_runtime::panels::seconds;
use faultline_view::Tone;
use faultline_view::display::Rect;
use faultline_view::mechanism::Pen;

use super::phrase;
use crate::service::{Member, Service, figures};

pub struct Readout {
    median: String,
    p95: String,
    throughput: String,
    /// A request's service time, if that is the same on every server.
    work: Option<String>,
}

impl Readout {
    pub fn of(run: &Scene<Service>, members: &[Member]) -> Self {
        let [median, p95] = figures::latencies(run);
        let mut works = members.iter().map(|member| figures::work(run, member));
        let work = works.next();
        Self {
            median,
            p95,
            throughput: figures::throughput(run),
            work: work
                .filter(|first| works.all(|other| other == *first))
                .map(seconds),
        }
    }

    /// Whether the servers differ in speed, so that no single latency describes them.
    pub const fn is_uneven(&self) -> bool {
        self.work.is_none()
    }

    pub fn describe(&self) -> String {
        format!(
            "The median latency is {} and the p95 latency {}, at {} requests/s.",
            self.median, self.p95, self.throughput
        )
    }

    /// The figures that the lesson does not hide, each with its name.
    fn visible_figures(&self, pen: &Pen) -> Vec<(&str, &'static str)> {
        let mut visible = match &self.work {
            Some(work) => vec![(&*self.median, "latency"), (&**work, "computing each")],
            None if pen.shows("tail") => vec![
                (&*self.median, "median latency"),
                (&*self.p95, "p95 latency"),
            ],
            None => Vec::new(),
        };
        if pen.shows("throughput") {
            visible.push((&self.throughput, "requests/s"));
        }
        visible
    }

    /// Draws the figures in a row at the top of `area`, unless that would leave less than
    /// `min_height`. Returns the remaining area.
    pub fn paint(&self, area: Rect, min_height: f32, pen: &mut Pen) -> Rect {
        let unit = pen.unit;
        let visible = self.visible_figures(pen);
        let is_stacked = area.width < 40.0 * unit;
        let is_large = !is_stacked && area.height >= 22.0 * unit;
        let large = pen
            .scaled(if is_large { 2.1 } else { 1.45 }, Tone::Ink)
            .bold();
        let height = large.line_height() + if is_stacked { unit * 1.4 } else { 0.0 };
        if visible.is_empty() || area.height - height < min_height {
            return area;
        }
        let (row, rest) = area.split_top(height);
        let pitch = (row.width / 3.0).min(unit * 16.0);
        for (index, (value, name)) in visible.into_iter().enumerate() {
            let at = row
                .at(0.0, 0.0)
                .moved(index as f32 * pitch + 2.0, large.size * 0.6);
            let end = phrase(pen, &[(value, large)], at);
            let at = if is_stacked {
                at.moved(0.0, unit * 1.4)
            } else {
                end.moved(0.0, (large.size - unit) * 0.35)
            };
            pen.text(name, at, pen.body(Tone::Ink));
        }
        pen.reserve(row);
        rest
    }
}

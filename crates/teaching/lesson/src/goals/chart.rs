//! The chart of a goal with one setting: each value that was tested leaves a point.

use faultline_view::Tone;
use faultline_view::chart::{self, Axis, Line, number};

use crate::goals::board::{Chart, Dial};

impl Chart {
    /// The results against the setting, whose values stand at 0, 1, 2 and so on.
    pub fn drawn(&self, dial: &Dial) -> chart::Chart {
        let x = Axis::categories(
            &dial.label,
            dial.stops.iter().map(|stop| stop.label.clone()).collect(),
        );
        let tested = (0..).map(f64::from).zip(&self.points);
        let tested: Vec<_> = tested
            .filter_map(|(x, point)| point.map(|(y, is_won)| ((x, y), is_won)))
            .collect();
        let mut plot = chart::Chart::new(x, Axis::new(&self.label, "").floating())
            .line(
                Line::new(
                    "",
                    Tone::Ink,
                    tested.iter().map(|(point, _)| *point).collect(),
                )
                .markers(),
            )
            .level(&format!("Goal: {}", number(self.target)), self.target)
            .cursor(dial.chosen as f64)
            .placeholder("Each test leaves a dot here");
        if self.theory.iter().any(Option::is_some) {
            let values = self.theory.iter().map(|value| value.unwrap_or(f64::NAN));
            let points = (0..).map(f64::from).zip(values).collect();
            plot = plot.line(Line::new("Theory", Tone::Series(0), points).theory());
        }
        // The current value comes first, so that its label always finds room.
        let (current, others): (Vec<_>, Vec<_>) = tested
            .into_iter()
            .partition(|((x, _), _)| *x == dial.chosen as f64);
        for (point, is_won) in current.into_iter().chain(others) {
            plot = plot.note(
                point,
                &number(point.1),
                if is_won { Tone::Ok } else { Tone::Ink },
            );
        }
        plot
    }
}

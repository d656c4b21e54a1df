//! A protocol's charts. The program gives only the present values, and their past is kept here,
//! so a chart adds little to the tape however long the run is.

mod readout;

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_runtime::Scene;
use faultline_runtime::code::Datum;
use faultline_view::Tone;
use faultline_view::chart::{Axis, Chart, Line, Stretch, number};

use super::Hosted;
use super::widgets::Fields;
use readout::{Readout, Readouts};

/// A chart's length is divided into this many slots, each of which keeps its last value.
const SLOTS: f64 = 600.0;
/// Stacked lines are added up at this many moments.
const STACKED_POINTS: f64 = 120.0;

/// The value of a line or a lane, which holds until the next reading.
#[derive(Clone, PartialEq)]
struct Reading {
    number: Option<f64>,
    state: String,
    tone: Option<Tone>,
}

#[derive(Clone)]
struct Series {
    /// Its chart's title, its kind and its label.
    key: [String; 3],
    readings: VecDeque<(f64, Reading)>,
}

/// The history of every series in the charts that the program returned last.
#[derive(Clone, Default)]
pub struct Charts(Vec<Rc<Series>>);

fn key<'a>(chart: Fields<'a>, part: Fields<'a>) -> [&'a str; 3] {
    [chart.text(1), part.text(0), part.text(1)]
}

fn length(chart: Fields) -> f64 {
    chart.number(3).unwrap_or_default().clamp(1.0, 600.0)
}

impl Charts {
    pub fn record(&mut self, results: &Datum, now: f64) {
        let mut before = std::mem::take(&mut self.0);
        for chart in Fields::of(results)
            .each()
            .filter(|block| block.text(0) == "chart")
        {
            for part in chart.list(4).each() {
                let key = key(chart, part);
                let mut series = match before.iter().position(|series| series.key == key) {
                    Some(index) => before.swap_remove(index),
                    None => Rc::new(Series {
                        key: key.map(String::from),
                        readings: VecDeque::new(),
                    }),
                };
                let reading = Reading {
                    number: part.number(2),
                    state: part.text(2).to_owned(),
                    tone: part.tone(3),
                };
                if series
                    .readings
                    .back()
                    .is_none_or(|(_, last)| *last != reading)
                {
                    Rc::make_mut(&mut series).add(now, reading, length(chart));
                }
                self.0.push(series);
            }
        }
    }

    pub fn draw(&self, run: &Scene<Hosted>, fields: Fields) -> Chart {
        let now = run.now().as_secs_f64();
        let length = length(fields);
        let chart_series = self
            .0
            .iter()
            .filter(|series| series.key[0] == fields.text(1));
        let mut numbers = chart_series
            .flat_map(|series| &series.readings)
            .filter_map(|entry| entry.1.number);
        let mut axis = Axis::new(fields.text(1), fields.text(2));
        if numbers.all(|number| number.fract() == 0.0) {
            axis = axis.whole();
        }
        let end = now.max(length.min(10.0));
        let mut chart = Chart::new(Axis::time((end - length).max(0.0), end), axis);
        if !fields.flag(5) {
            chart = run.mark_faults(chart);
        }
        let mut stack = stack_baseline(fields, now);
        let mut readouts = Readouts::default();
        let featured = fields.list(6);
        for (index, part) in fields.list(4).each().enumerate() {
            let Some(series) = self.0.iter().find(|series| series.key == key(fields, part)) else {
                continue;
            };
            let label = part.text(1);
            let tone = part.tone(3).unwrap_or(Tone::Series(index as u8 % 6));
            let points = match part.text(0) {
                "state" => {
                    chart = chart.lane(label, series.states(now));
                    continue;
                }
                "rate" => series.rates(now, length),
                _ => series.values(now),
            };
            let latest = points.last().copied().filter(|point| point.1.is_finite());
            let beneath = stack
                .last()
                .filter(|_| part.flag(5))
                .map_or(0.0, |point| point.1);
            let readout = |tone, unit: &str, is_large| {
                latest.map(|(at, value)| Readout {
                    label: label.into(),
                    value: number(value) + unit,
                    tone,
                    at: (at, beneath + if is_large { value } else { value / 2.0 }),
                    is_large,
                })
            };
            let line = match part.text(0) {
                _ if part.flag(5) => {
                    readouts.0.extend(readout(tone, "", false));
                    band(&mut stack, &points, tone)
                }
                "limit" => Line::new(label, Tone::Ink, points).steps().theory(),
                "rate" => Line::new(label, tone, points),
                _ => Line::new(label, tone, points).steps(),
            };
            if featured.count() > 0 && featured.text(0) == label {
                readouts.0.extend(readout(
                    featured.tone(1).unwrap_or(tone),
                    featured.text(2),
                    true,
                ));
            }
            chart = chart.line(if part.flag(4) && !part.flag(5) {
                line.area()
            } else {
                line
            });
        }
        if readouts.0.is_empty() {
            chart
        } else {
            chart.layer(readouts)
        }
    }
}

/// The baseline for a chart's stacked lines: a point at zero for each time at which they are
/// summed.
fn stack_baseline(chart: Fields, now: f64) -> Vec<(f64, f64)> {
    let has_rates = chart
        .list(4)
        .each()
        .any(|part| part.flag(5) && part.text(0) == "rate");
    let step = if has_rates {
        1.0
    } else {
        length(chart) / STACKED_POINTS
    };
    let first = (((now - length(chart)) / step) as u32).max(has_rates.into());
    let times = (first..=(now / step) as u32).map(|index| f64::from(index) * step);
    times
        .chain((!has_rates).then_some(now))
        .map(|at| (at, 0.0))
        .collect()
}

/// Raises the top of a stack by some values, and returns the band that they add.
fn band(stack: &mut [(f64, f64)], values: &[(f64, f64)], tone: Tone) -> Line {
    let mut spread = Vec::new();
    for (at, top) in stack.iter_mut() {
        let earlier = &values[..values.partition_point(|value| value.0 <= *at)];
        // A gap is NaN and adds nothing, since `max` ignores NaN.
        let value = earlier.last().map_or(0.0, |value| value.1.max(0.0));
        spread.push((*at, *top, *top + value));
        *top += value;
    }
    Line::new("", tone, stack.to_vec()).spread(spread)
}

impl Series {
    fn add(&mut self, now: f64, reading: Reading, length: f64) {
        // Use a whole number of slots per second. Rates are computed per second, so a slot that
        // straddled two seconds would make them inexact.
        let slot = |time: f64| (time * (SLOTS / length).floor()).floor();
        match self.readings.back_mut() {
            Some((at, last)) if slot(*at) == slot(now) => *last = reading,
            _ => self.readings.push_back((now, reading)),
        }
        // The first rate in view needs the count from up to two seconds earlier.
        while self
            .readings
            .get(1)
            .is_some_and(|(at, _)| *at < now - length - 2.0)
        {
            self.readings.pop_front();
        }
    }

    fn values(&self, now: f64) -> Vec<(f64, f64)> {
        let point = |(at, reading): &(f64, Reading)| (*at, reading.number.unwrap_or(f64::NAN));
        let present = self.readings.back().map(|last| (now, point(last).1));
        self.readings.iter().map(point).chain(present).collect()
    }

    /// How much a count grew in each whole second. A second in which it fell, as after a crash, is
    /// left as a gap.
    fn rates(&self, now: f64, length: f64) -> Vec<(f64, f64)> {
        let count_before =
            |second: f64| match self.readings.partition_point(|entry| entry.0 < second) {
                0 => (second == 0.0).then_some(0.0),
                next => self.readings[next - 1].1.number,
            };
        let growth = |end: f64| {
            Some(count_before(end)? - count_before(end - 1.0)?).filter(|increase| *increase >= 0.0)
        };
        let ends = ((now - length).max(1.0) as u32..=now as u32).map(f64::from);
        ends.map(|end| (end, growth(end).unwrap_or(f64::NAN)))
            .collect()
    }

    fn states(&self, now: f64) -> Vec<Stretch> {
        let ends = self.readings.iter().skip(1).map(|next| next.0).chain([now]);
        let stretch = |((from, reading), to): (&(f64, Reading), f64)| {
            let tone = reading.tone.unwrap_or(Tone::Series(0));
            (!reading.state.is_empty()).then(|| Stretch::new(*from, to, &reading.state, tone))
        };
        self.readings.iter().zip(ends).filter_map(stretch).collect()
    }
}

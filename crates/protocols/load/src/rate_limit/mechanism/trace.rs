//! Draws each client's 200s and 429s on a time axis, beneath the level of its limiter.

use faultline_runtime::Scene;
use faultline_sim::NodeId;
use faultline_view::Tone;
use faultline_view::display::{Dash, Paint, Point, Rect, Stroke};
use faultline_view::mechanism::{Badge, Pen};
use faultline_view::number::next_round;

use super::{PASSED, TOKEN, row};
use crate::rate_limit::history::REQUESTS_MAX;
use crate::rate_limit::limiter::{Algorithm, Decision};
use crate::rate_limit::process::SERVER;
use crate::rate_limit::{RateLimit, client_title};

/// The axis spans this many windows, within these bounds in seconds.
const AXIS_WINDOWS: f64 = 2.4;
const AXIS_SECONDS: (f64, f64) = (0.5, 30.0);
/// The share of the axis that lies ahead of the present.
const FUTURE_SHARE: f64 = 0.12;
/// A fixed window's axis ends this many windows after the next boundary.
const WINDOWS_PAST_BOUNDARY: f64 = 0.25;
/// The share of each fixed window during which the axis scrolls to bring the next boundary into
/// view.
const SCROLL_SHARE: f64 = 0.25;

/// The stretch of time that is shown, in seconds on the server's clock.
pub struct Axis {
    from: f64,
    span: f64,
    now: f64,
    window: f64,
    /// The time between two requests of the busiest client.
    gap: f64,
    capacity: f64,
    algorithm: Algorithm,
}

impl Axis {
    pub fn of(run: &Scene<RateLimit>) -> Self {
        let settings = run.config();
        let now = run.clock_of(SERVER).as_secs_f64();
        let window = settings.quota.window();
        let gap = settings.good_every.min(settings.bad_every).as_secs_f64();
        let span = (window.as_secs_f64() * AXIS_WINDOWS).clamp(AXIS_SECONDS.0, AXIS_SECONDS.1);
        let span = span.min(gap * REQUESTS_MAX);
        let windows = span / window.as_secs_f64();
        // The axis stands still for most of a fixed window, so that the present moves towards its end.
        let end = if settings.algorithm == Algorithm::FixedWindow && (2.0..3.0).contains(&windows) {
            let elapsed = now / window.as_secs_f64();
            let full_windows = libm::floor(elapsed);
            let scrolled = ((elapsed - full_windows) / SCROLL_SHARE).min(1.0);
            (full_windows + scrolled + WINDOWS_PAST_BOUNDARY) * window.as_secs_f64()
        } else {
            now + span * FUTURE_SHARE
        };
        Self {
            from: (end - span).max(run.system.traced_from.as_secs_f64()),
            span,
            now,
            gap,
            window: window.as_secs_f64(),
            capacity: settings.capacity.into(),
            algorithm: settings.algorithm,
        }
    }

    fn x(&self, at: f64, plot: Rect) -> f32 {
        plot.x + plot.width * ((at - self.from) / self.span).clamp(0.0, 1.0) as f32
    }

    fn pixels(&self, seconds: f64, plot: Rect) -> f32 {
        plot.width * (seconds / self.span) as f32
    }

    /// The multiples of a step that are on the axis.
    fn multiples(&self, step: f64) -> impl Iterator<Item = f64> {
        let (first, last) = (libm::ceil(self.from / step), (self.from + self.span) / step);
        (first as u64..=last as u64).map(move |index| index as f64 * step)
    }

    /// Draws the ticks beneath a plot, the present, and the windows that the algorithm counts in.
    fn paint(&self, plot: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let muted = pen.small(Tone::Muted);
        let vertical = |x: f32| (Point::new(x, plot.y), Point::new(x, plot.bottom()));
        let now = self.x(self.now, plot);
        let windows_fit = self.pixels(self.window, plot) >= unit * 0.5;
        let mut heading = "";
        if let Algorithm::SlidingLog | Algorithm::SlidingCounter = self.algorithm {
            let x = self.x(self.now - self.window, plot);
            let window = Rect::new(x, plot.y, now - x, plot.height);
            pen.list
                .rect(window, 3.0, Some(Paint::new(PASSED, 0.1)), None);
            heading = "sliding window";
            let style = pen.small(PASSED).right();
            let right = now.max(plot.x + style.width(heading));
            pen.text(heading, Point::new(right, plot.y - unit * 0.6), style);
        }
        if windows_fit
            && matches!(
                self.algorithm,
                Algorithm::FixedWindow | Algorithm::SlidingCounter
            )
        {
            let places: Vec<_> = self
                .multiples(self.window)
                .map(|at| self.x(at, plot))
                .collect();
            let stroke = Stroke::new(Tone::Ink, 1.3).dashed(Dash::Dashed);
            pen.list
                .segments(places.iter().map(|x| vertical(*x)), stroke);
            let style = pen.small(Tone::Ink).centered();
            let pitch = self.pixels(self.window, plot);
            let mut wordings = ["window boundary", "boundary"].into_iter();
            let text = wordings.find(|text| style.width(text) + unit * 1.0 <= pitch);
            let text = text.filter(|_| heading.is_empty()).unwrap_or_default();
            let half_width = style.width(text) / 2.0;
            let y = plot.y - unit * 0.6;
            let (past, future) = places.split_at(places.partition_point(|x| *x <= now));
            let mut free_from = plot.x;
            for x in past.iter().filter(|x| *x + half_width <= plot.right()) {
                free_from = pen.text(text, Point::new(*x, y), style).right() + unit * 0.5;
            }
            if let Some(&next) = future.first().filter(|_| !text.is_empty()) {
                let left = Rect::new(now, plot.y, next - now, plot.height);
                pen.list
                    .rect(left, 0.0, Some(Paint::new(Tone::Muted, 0.1)), None);
                let style = style.bold();
                for text in ["next boundary", "next"] {
                    let half_width = style.width(text) / 2.0;
                    let x = next.min(plot.right() - half_width);
                    if x - half_width >= free_from {
                        pen.text(text, Point::new(x, y), style);
                        break;
                    }
                }
            }
        }
        let (top, foot) = vertical(now);
        pen.list.segments(
            [(top, foot.moved(0.0, 3.0))],
            Stroke::new(Tone::Muted, 1.6).faded(0.7),
        );
        let style = pen.small(Tone::Ink).bold().centered();
        let x = now.min(plot.right() - style.width("now") / 2.0);
        let present = pen.text("now", Point::new(x, foot.y + unit * 0.8), style);
        let base = (plot.at(0.0, 1.0), plot.at(1.0, 1.0));
        pen.list.segments([base], Stroke::new(Tone::Muted, 1.0));
        let step = next_round(self.span * f64::from(unit * 4.0 / plot.width));
        for at in self.multiples(step) {
            let foot = Point::new(self.x(at, plot), plot.bottom());
            pen.list.segments(
                [(foot, foot.moved(0.0, 3.0))],
                Stroke::new(Tone::Muted, 1.0),
            );
            let text = format!("{} s", libm::round(at * 1e3) / 1e3);
            let half_width = muted.width(&text) / 2.0;
            let is_clear = (foot.x - x).abs() >= half_width + present.width / 2.0 + 2.0;
            if is_clear && foot.x + half_width <= plot.right() {
                pen.text(&text, foot.moved(0.0, unit * 0.8), muted.centered());
            }
        }
    }
}

pub struct Trace {
    pub client: &'static str,
    /// When requests passed, and when they were rejected.
    responses: [Vec<f64>; 2],
    /// The corners of the level's line.
    level: Vec<(f64, f64)>,
}

impl Trace {
    pub fn of(run: &Scene<RateLimit>, client: NodeId, axis: &Axis) -> Self {
        let history = run.system.history(client);
        let mut responses = [Vec::new(), Vec::new()];
        for (at, decision) in &history.decisions {
            // A leaky bucket answers a request when it leaves the queue.
            let (kind, answered) = match decision {
                Decision::Pass { wait } => (0, (*at + *wait).as_secs_f64()),
                Decision::Refuse { .. } => (1, at.as_secs_f64()),
            };
            if (axis.from..=axis.now).contains(&answered) {
                responses[kind].push(answered);
            }
        }
        let mut level = history.line(axis.from, run.clock_of(SERVER));
        if let [(start, low), (end, high), ..] = level[..]
            && start < axis.from
            && end > start
        {
            level[0] = (
                axis.from,
                low + (high - low) * (axis.from - start) / (end - start),
            );
        }
        if run.is_down(SERVER) {
            level.clear();
        }
        Self {
            client: client_title(client),
            responses,
            level,
        }
    }

    pub fn describe(&self, axis: &Axis) -> String {
        let [passed, rejected] = [0, 1].map(|kind| self.responses[kind].len());
        let client = self.client;
        let span = axis.now - axis.from;
        format!("{client}: in the last {span:.1} s, {passed} passed and {rejected} got a 429.")
    }

    fn paint_level(&self, axis: &Axis, plot: Rect, pen: &mut Pen) {
        let tone = match axis.algorithm {
            Algorithm::TokenBucket => TOKEN,
            _ => PASSED,
        };
        // Leave room above the limit for a learner's program, which may let more requests pass than
        // it should.
        let top = axis.capacity
            * if axis.algorithm == Algorithm::Custom {
                2.2
            } else {
                1.0
            };
        let y = |level: f64| plot.bottom() - plot.height * (level / top).min(1.0) as f32;
        let corner = |&(at, level): &(f64, f64)| Point::new(axis.x(at, plot), y(level));
        let line = || self.level.iter().map(corner);
        let start = self.level.first().map_or(axis.now, |(at, _)| *at);
        let feet = [(axis.now, 0.0), (start, 0.0)].map(|foot| corner(&foot));
        pen.list.polyline(
            line().chain(feet),
            true,
            Some(Paint::new(tone.area(), 0.18)),
            None,
        );
        pen.list
            .polyline(line(), false, None, Some(Stroke::new(tone, 1.6)));
        let limit = [plot.x, plot.right()].map(|x| Point::new(x, y(axis.capacity)));
        let dotted = Stroke::new(Tone::Muted, 1.0)
            .dashed(Dash::Dotted)
            .faded(0.7);
        pen.list.segments([limit.into()], dotted);
    }
}

/// Draws all traces over one axis. `is_named` is for traces that do not stand beside their clients.
pub fn paint(traces: &[Trace], axis: &Axis, area: Rect, is_named: bool, pen: &mut Pen) {
    let unit = pen.unit;
    let area = area.split_top(unit * 1.4).1.split_bottom(unit * 1.4).0;
    let margin = if is_named { 8.4 } else { 4.8 };
    let (margin, plot) = area.split_left(unit * margin);
    let plot = plot.split_right(unit * 0.3).0;
    axis.paint(plot, pen);
    for (index, trace) in traces.iter().enumerate() {
        let lane = row(plot, index, traces.len());
        let line = (lane.height * 0.19).clamp(unit * 1.15, unit * 2.0);
        let spare = lane.height - 2.0 * line;
        let has_level = pen.shows("level") && spare >= unit * 1.5;
        let below = spare * 0.1;
        let (level, responses) = lane.split_bottom(below).0.split_bottom(2.0 * line);
        let label = |y: f32| Point::new(margin.right() - unit * 0.75, y);
        if has_level {
            let level = level.inset(0.0, level.height * 0.1);
            trace.paint_level(axis, level, pen);
            let text = match axis.algorithm {
                Algorithm::TokenBucket => "tokens",
                Algorithm::LeakyBucket => "queue",
                Algorithm::Custom if axis.window == 1.0 => "last 1 s",
                Algorithm::Custom => "recent",
                _ => "count",
            };
            pen.text(
                text,
                label(level.center().y),
                pen.small(Tone::Muted).right(),
            );
        }
        if index > 0 {
            let rule = (Point::new(margin.x, lane.y), lane.at(1.0, 0.0));
            pen.list.segments([rule], Stroke::new(Tone::Hair, 1.0));
        }
        if is_named {
            let name = trace.client.split(' ').next().unwrap_or_default();
            let at = Point::new(margin.x, responses.center().y);
            pen.text(name, at, pen.small(Tone::Ink).bold());
        }
        let kinds = [
            ("passed", PASSED, Badge::Check),
            ("rejected", Tone::Bad, Badge::Cross),
        ];
        for (kind, (status, tone, badge)) in kinds.into_iter().enumerate() {
            let track = row(responses, kind, 2);
            pen.text(
                status,
                label(track.center().y),
                pen.small(tone).bold().right(),
            );
            // Stack the passed requests only if there are no rejections. Rejections have no room to
            // stack, so a stack beside them would look like the greater number.
            let headroom = if has_level || !trace.responses[1].is_empty() {
                0.0
            } else {
                level.height
            };
            paint_responses(
                &trace.responses[kind],
                axis,
                track,
                headroom,
                (status, tone, badge),
                pen,
            );
        }
    }
    pen.reserve(area);
}

/// Draws a badge for each response. Responses too close to tell apart are binned and drawn as a
/// count, with their badges stacked above it if there is headroom. The bins divide the windows
/// evenly, so that no count straddles a boundary or changes as the axis scrolls.
fn paint_responses(
    times: &[f64],
    axis: &Axis,
    track: Rect,
    headroom: f32,
    (status, tone, badge): (&str, Tone, Badge),
    pen: &mut Pen,
) {
    let y = track.center().y;
    let style = pen.small(tone).bold().centered();
    let min_bin_width = style.width("×12") + 5.0;
    let bin = match axis.pixels(axis.window, track) / min_bin_width {
        bins @ 1.0.. => axis.window / f64::from(libm::floorf(bins)),
        bins => axis.window * f64::from(libm::ceilf(1.0 / bins)),
    };
    let radius = (track.height * 0.38)
        .min(min_bin_width * 0.3)
        .min(axis.pixels(axis.gap, track) * 0.56)
        .max(4.0);
    let rule = (track.at(0.0, 0.5), track.at(1.0, 0.5));
    pen.list
        .segments([rule], Stroke::new(Tone::Muted, 1.0).faded(0.2));
    let mut singles = Vec::new();
    let mut counts = Vec::new();
    let bin_of = |at: f64| (at / bin) as u64;
    let groups = || times.chunk_by(|a, b| bin_of(*a) == bin_of(*b));
    let is_dense = |group: &[f64]| {
        axis.pixels(group[group.len() - 1] - group[0], track) < (group.len() - 1) as f32 * radius
    };
    for group in groups() {
        let middle = (libm::floor(group[0] / bin) + 0.5) * bin;
        // A single badge next to a count would be read as part of it, so it is drawn as a count
        // too.
        let is_near = |other: &[f64]| bin_of(other[0]).abs_diff(bin_of(group[0])) <= 1;
        if !groups().any(|other| is_near(other) && is_dense(other)) {
            singles.extend(group.iter().map(|at| axis.x(*at, track)));
        } else if middle >= axis.from {
            let x = track.x + axis.pixels(middle - axis.from, track);
            counts.push((x, group.len()));
        }
    }
    counts.retain(|(x, _)| x + min_bin_width * 0.3 <= track.right());
    for x in singles {
        pen.badge(Point::new(x, y), radius, badge, tone);
    }
    for (x, count) in counts {
        let text = format!("{}{count}", if count < 100 { "×" } else { "" });
        let pill = Rect::around(
            Point::new(x, y),
            style.width(&text) / 2.0 + 2.0,
            style.size * 0.58,
        );
        if pen.is_marked(&format!("{count} {status}")) {
            let halo = pill.inset(-4.0, -3.0);
            pen.list.rect(halo, 3.0, Some(Tone::Mark.into()), None);
        }
        let (fill, edge) = (Tone::Paper.into(), Stroke::new(tone, 1.5));
        pen.list
            .rect(pill, style.size * 0.45, Some(fill), Some(edge));
        pen.text(&text, pill.center(), style);
        let pitch = (headroom / (count as f32).max(axis.capacity as f32)).min(radius * 2.4);
        for place in (0..count).filter(|_| pitch >= 7.0) {
            let at = Point::new(x, pill.y - 1.0 - (place as f32 + 0.5) * pitch);
            pen.badge(at, pitch * 0.46, badge, tone);
        }
    }
}

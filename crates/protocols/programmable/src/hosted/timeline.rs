//! Turns the timeline that a Python protocol returns into a space-time diagram: lanes of events
//! over true (not local) time, arrows for messages, and cuts such as a snapshot's.

use faultline_runtime::Scene;
use faultline_view::Tone;
use faultline_view::chart::Chart;
use faultline_view::display::Dash;
use faultline_view::lanes::{Annotations, Arrow, Caption, Event, Lane, LaneDiagram, Path};

use super::Hosted;
use super::widgets::Fields;

/// How far a timeline scrolls past its last item, as a share of its length.
const RESTING_MARGIN: f64 = 0.1;
/// How long the arrow of a lost message is, as a share of the timeline's length.
const LOST_ARROW_LENGTH: f64 = 0.08;

/// The timeline as a chart. It scrolls with the run, and stops scrolling at the last activity.
pub fn chart(run: &Scene<Hosted>, fields: Fields) -> Chart {
    let names = fields.list(1);
    let now = run.now().as_secs_f64();
    let lanes: Vec<String> = (0..names.count()).map(|at| names.text(at).into()).collect();
    let lane = |name: &str| lanes.iter().position(|known| known == name);
    let length = fields.number(4).unwrap_or(10.0).max(0.001);
    let items = fields.list(2).each();
    let ends = items.clone().map(|item| item.number(3).unwrap_or(now));
    let end = now.min(ends.reduce(f64::max).unwrap_or(now) + length * RESTING_MARGIN);
    let start = fields.number(3).unwrap_or((end - length).max(0.0));
    let event = |item: Fields| {
        let at = item.number(2)?;
        let (until, default_tone) = match (item.text(0), item.text(4)) {
            ("mark", "") => (None, Tone::Ink),
            ("mark", _) => (None, Tone::Series(0)),
            ("span", _) => (item.number(3).or(Some(now)), Tone::Series(0)),
            _ => return None,
        };
        let event = Event {
            lane: lane(item.text(1))?,
            at,
            until,
            mark: Caption {
                words: item.text(4).into(),
                tone: item.tone(5).unwrap_or(default_tone),
                is_solid: item.flag(6),
            },
        };
        until.is_none_or(|until| until > at).then_some(event)
    };
    let mut arrows = Vec::new();
    let mut arrow_labels = Vec::new();
    let mut in_flight = Vec::new();
    for item in items.clone().filter(|item| item.text(0) == "arrow") {
        let (Some(from), Some(to), Some(sent)) =
            (lane(item.text(1)), lane(item.text(4)), item.number(2))
        else {
            continue;
        };
        let arrival = item.number(3).or_else(|| expected_arrival(run, item, sent));
        let arrives = arrival.unwrap_or(sent + length * LOST_ARROW_LENGTH);
        let tone = item.tone(5).unwrap_or(Tone::Muted);
        let arrow = Arrow {
            dash: if item.flag(6) {
                Dash::default()
            } else {
                Dash::Dashed
            },
            is_lost: item.flag(8) || arrival.is_none(),
            ..Arrow::new((from, sent), (to, arrives), tone)
        };
        if !item.text(7).is_empty() {
            arrow_labels.push(Path {
                moments: vec![arrow.from, arrow.to],
                words: item.text(7).into(),
                tone,
            });
        }
        if item.number(3).is_none() && !arrow.is_lost {
            in_flight.push(arrow)
        } else {
            arrows.push(arrow)
        }
    }
    let cut = |cut: Fields| {
        let moment = |point: Fields| Some((lane(point.text(0))?, point.number(1)?));
        Path {
            moments: cut.list(0).each().filter_map(moment).collect(),
            words: cut.text(1).into(),
            tone: cut.tone(2).unwrap_or(Tone::Ink),
        }
    };
    // Arrows are normally drawn in full, even into the future. If any message is still in flight,
    // they are drawn only up to the present, so that they grow as it travels.
    let drawn_until = if in_flight.is_empty() {
        f64::INFINITY
    } else {
        now
    };
    arrows.append(&mut in_flight);
    let annotations = Annotations {
        cuts: fields.list(7).each().map(cut).collect(),
        arrow_labels,
    };
    let diagram = LaneDiagram {
        events: items.filter_map(event).collect(),
        arrows,
        lanes: lanes.into_iter().map(Lane::new).collect(),
    };
    let window = (start, start + length);
    diagram.chart(fields.text(5), window, drawn_until, annotations)
}

/// When the message of an arrow without an end will arrive; none if it is no longer in flight.
fn expected_arrival(run: &Scene<Hosted>, arrow: Fields, sent: f64) -> Option<f64> {
    // A lane is often a node's name with a word before it, as in "Bank A".
    let node = |lane: &str| {
        lane.split(' ')
            .rev()
            .find_map(|word| run.config().find(word))
    };
    let from = node(arrow.text(1));
    let to = node(arrow.text(4));
    let flight = run.in_flight().find(|flight| {
        (flight.sent.as_secs_f64() - sent).abs() < 1e-6
            && from.is_none_or(|from| from == flight.from)
            && to.is_none_or(|to| to == flight.to)
    })?;
    let now = run.now().as_secs_f64();
    Some(
        if run.held_since(flight.id).is_some() || flight.arrives < run.now() {
            // A held message is drawn halfway along its arrow.

            2.0 * now - sent
        } else {
            flight.arrives.as_secs_f64()
        },
    )
}

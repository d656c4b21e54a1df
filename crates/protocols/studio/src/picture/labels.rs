//! Draws the labels beside a connection, which give its purpose and its problems.

use faultline_view::Tone;
use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::TextStyle;

use super::connections::{MIN_VISIBLE_SHARE, error_and_retry_shares};
use super::layout::Route;
use super::{Painter, WARNING_TONE};
use crate::design::Kind;
use crate::design::settings::{self, Excess, Link, Requests};
use crate::explain::words::{percent, rounded};
use crate::moment::Moment;
use crate::status::Role;

/// The candidate positions for a label, as fractions of the way along its connection, best first.
const LABEL_POSITIONS: [f32; 7] = [0.65, 0.35, 0.5, 0.8, 0.2, 0.92, 0.08];

/// With more connections than this, trying every one of the `LABEL_POSITIONS` would slow each frame down.
const SEARCHED_ROUTES_MAX: usize = 64;

/// The words that set a connection apart from an ordinary call, such as "optional" and "payments".
pub(super) fn purpose(link: Link) -> Vec<String> {
    let mut words = Vec::new();
    words.extend(link.optional.then(|| "optional".to_owned()));
    match link.requests {
        Requests::All => {}
        Requests::Reads => words.push("reads".to_owned()),
        Requests::Writes => words.push("writes".to_owned()),
        Requests::Payments => words.push("payments".to_owned()),
    }
    words.extend((link.fan_out > 1).then(|| format!("{} calls", link.fan_out)));
    words
}

/// Whether the breaker is open at every machine that calls along a connection.
pub(super) fn is_breaker_open_everywhere(moment: &Moment, connection: usize) -> bool {
    let open = moment.status.connections[connection].open_breakers as usize;
    let callers = moment
        .machines(moment.design.connections[connection].from)
        .iter();
    let live = callers.filter(|machine| {
        moment.can_answer(machine) && !matches!(machine.role, Role::Spare | Role::Starting)
    });
    open > 0 && open >= live.count()
}

/// A label for calls that are not being sent: in red if they are refused, and in amber if they
/// wait.
pub(super) fn barrier(moment: &Moment, connection: usize) -> Option<([String; 2], Tone)> {
    let flow = &moment.status.connections[connection];
    let refused = flow.refused / (flow.refused + flow.rate).max(1.0);
    if flow.open_breakers > 0 {
        return Some((["breaker".to_owned(), "open".to_owned()], Tone::Bad));
    }
    if flow.pooled > 0 {
        let waiting = format!("({} waiting)", rounded(flow.pooled.into()));
        return Some((["pool full".to_owned(), waiting], WARNING_TONE));
    }
    (refused >= MIN_VISIBLE_SHARE).then(|| {
        let link = moment.design.link(connection);
        let share = percent(refused);
        // Name the bulkhead only if there is no breaker, since a breaker that has closed again may
        // have refused some of the calls.
        let words = if link.excess == Excess::Refuse && !link.breaker {
            [format!("{share} refused"), "(bulkhead)".to_owned()]
        } else {
            [format!("{share} refused"), "(not sent)".to_owned()]
        };
        (words, Tone::Bad)
    })
}

/// Whether calls are shown as refused. A connection's share of failures leaves those out.
fn is_refusing(moment: &Moment, connection: usize) -> bool {
    matches!(barrier(moment, connection), Some((_, Tone::Bad)))
}

/// The calls that are hedges, as a share of the others.
fn hedged(moment: &Moment, connection: usize) -> Option<[String; 2]> {
    let flow = &moment.status.connections[connection];
    let share = flow.hedges / (flow.rate - flow.hedges).max(1.0);
    (share >= 0.005).then(|| [percent(share), "hedged".to_owned()])
}

/// Whether a request may still succeed after it has failed on this connection.
fn may_recover_from_failure(moment: &Moment, connection: usize) -> bool {
    let connections = &moment.design.connections;
    let mut path = moment
        .upstream(connections[connection].from)
        .into_iter()
        .chain([connection]);
    path.any(|index| {
        let link = &connections[index];
        settings::Link::read(&link.settings).retries > 0
            || link.settings.bool("optional")
            || moment.kind(link.from) == Kind::Queue
            || moment.kind(link.to) == Kind::Cache
    })
}

/// Half the width and half the height of some lines of text.
pub(super) fn extent(lines: &[String], style: TextStyle) -> (f32, f32) {
    let widths = lines.iter().map(|line| style.width(line));
    (
        widths.fold(0.0, f32::max) / 2.0 + 2.0,
        lines.len() as f32 * style.size * 0.55,
    )
}

impl Painter<'_, '_> {
    /// Labels each connection that has room. The purpose labels are placed first, so that they stay
    /// still while the other labels come and go.
    pub(super) fn connection_labels(&mut self) {
        let routes = &self.layout.routes;
        let radius = self.layout.plus_radius();
        let moment = self.moment;
        let design = &self.moment.design;
        let muted = self.small(Tone::Muted);
        for route in routes {
            self.pen.reserve(Rect::around(route.plus, radius, radius));
        }
        self.tags();
        for (index, route) in routes.iter().enumerate() {
            self.purpose_label(route, design.link(index), muted);
        }
        for (index, route) in routes.iter().enumerate() {
            if let Some((words, tone)) = barrier(moment, index) {
                let style = self.small(tone).bold();
                _ = self.phrase(route, &words, " ", style) || self.label(route, &words[..1], style);
            }
            self.error_and_retry_labels(index, route);
        }
        for (index, route) in routes.iter().enumerate() {
            if let Some(words) = hedged(moment, index) {
                self.phrase(route, &words, " ", muted);
            }
            if let Some(queue) = design.queue(design.connections[index].from)
                && design.link(index).requests == Requests::All
            {
                if queue == index {
                    self.label(route, &["writes".to_owned()], muted);
                } else if design.ends(index).1 != Kind::Cache && !moment.write_calls[index] {
                    self.label(route, &["reads".to_owned()], muted);
                }
            }
        }
    }

    /// Writes out the meaning of a connection's tag, but only where the words cannot be mistaken
    /// for another connection's label.
    fn purpose_label(&mut self, route: &Route, link: Link, style: TextStyle) {
        let words = purpose(link);
        let one_line = [words.join(", ")];
        // A single word has only one form.
        for lines in [&one_line[..], &words[..]].into_iter().take(words.len()) {
            let half = extent(lines, style);
            if let Some(rect) = self
                .beside(route, half, 1.5)
                .or_else(|| self.patch(route, half))
            {
                return self.lines(lines, rect, style);
            }
        }
        if link.fan_out > 1 {
            _ = self.label(route, &words[words.len() - 1..], style)
                || self.label(route, &[format!("×{}", link.fan_out)], style);
        }
    }

    /// Says what a connection's colours mean.
    fn error_and_retry_labels(&mut self, index: usize, route: &Route) {
        let moment = self.moment;
        let ends = &moment.design.connections[index];
        let flow = &moment.status.connections[index];
        // Failures are named where they begin and where clients meet them, not on every hop.
        let names_failures = moment.kind(ends.from) == Kind::Clients
            || !moment.is_dead(index)
                && 2.0 * (flow.timeouts + moment.load(ends.to).shed) > flow.errors;
        for (share, tone, noun) in error_and_retry_shares(moment, index)
            .into_iter()
            .skip(usize::from(!names_failures))
        {
            let Some(share) = share.map(percent) else {
                continue;
            };
            let style = self.small(tone).bold();
            let words = |noun: &str| [format!("{share} of"), noun.to_owned(), "fail".to_owned()];
            if tone == Tone::Bad && is_refusing(moment, index) {
                self.phrase(route, &words("those sent"), " ", style);
            } else if tone == Tone::Bad && may_recover_from_failure(moment, index) {
                _ = self.phrase(route, &words("attempts"), " ", style)
                    || self.label(route, &words("tries"), style);
            } else {
                self.phrase(route, &[share, noun.to_owned()], " ", style);
            }
        }
    }

    /// Draws some words beside a connection on one line, or else on a line each.
    fn phrase(
        &mut self,
        route: &Route,
        words: &[String],
        separator: &str,
        style: TextStyle,
    ) -> bool {
        words.is_empty()
            || self.label(route, &[words.join(separator)], style)
            || words.len() > 1 && self.label(route, words, style)
    }

    /// Draws lines of text beside a connection, or on it if another is nearly as close.
    fn label(&mut self, route: &Route, lines: &[String], style: TextStyle) -> bool {
        let half = extent(lines, style);
        let place = self
            .beside(route, half, 1.5)
            .or_else(|| self.patch(route, half))
            .or_else(|| self.beside(route, half, 0.4));
        place
            .inspect(|rect| self.lines(lines, *rect, style))
            .is_some()
    }

    /// Finds room for a label next to a connection's button, or else further along the connection.
    /// Every other connection must be at least `distance_ratio` times as far from the label as this one.
    fn beside(
        &self,
        route: &Route,
        (half_width, half_height): (f32, f32),
        distance_ratio: f32,
    ) -> Option<Rect> {
        let margin = self.pen.unit * 0.5;
        let gap = self.layout.plus_radius() + 3.0;
        // Where there is a choice, avoid a place right beside a card, where the words would read as
        // part of its name.
        let is_near_card = |rect: &Rect| {
            let mut cards = self.layout.cards.iter();
            cards.any(|card| card.rect.overlaps(&rect.inset(-margin, 0.0)))
        };
        let is_unambiguous = |rect: &Rect, gap: f32| {
            let around = rect.inset(-gap * distance_ratio, -gap * distance_ratio);
            !self.others(route).any(|other| other.crosses(around))
        };
        let area = self.pen.area.inset(0.1, 0.1);
        let near = |at: Point, gap: f32| {
            let sides = [
                (0.0, -gap - half_height),
                (0.0, gap + half_height),
                (gap + half_width, 0.0),
                (-gap - half_width, 0.0),
                (margin, -gap - half_height),
                (margin, gap + half_height),
                (half_width * 0.7, -gap - half_height),
                (half_width * 0.7, gap + half_height),
                (-half_width * 0.7, -gap - half_height),
                (-half_width * 0.7, gap + half_height),
                (gap + half_width, -half_height),
                (-gap - half_width, -half_height),
            ];
            let candidates = sides.map(|(x, y)| {
                Rect::around(at.moved(x, y), half_width, half_height).kept_within(area)
            });
            candidates
                .into_iter()
                .filter(|rect| self.is_clear(rect) && is_unambiguous(rect, gap))
                .min_by_key(is_near_card)
        };
        if self.layout.routes.len() > SEARCHED_ROUTES_MAX {
            return near(route.plus, gap);
        }
        near(route.plus, gap)
            .or_else(|| {
                LABEL_POSITIONS
                    .iter()
                    .find_map(|share| near(route.at(*share).0, margin * 1.2))
            })
            .or_else(|| near(route.plus, gap * 1.7))
    }

    /// Clears a patch of background on a connection for a label, at a place where it hides no other
    /// connection.
    fn patch(&mut self, route: &Route, (half_width, half_height): (f32, f32)) -> Option<Rect> {
        let mut candidates = LABEL_POSITIONS
            .iter()
            .map(|share| Rect::around(route.at(*share).0, half_width, half_height));
        let rect = candidates.find(|rect| {
            self.pen.area.contains(rect)
                && self.pen.is_free(*rect)
                && !self.others(route).any(|other| other.crosses(*rect))
        })?;
        self.pen
            .list
            .rect(rect, self.pen.unit * 0.3, Some(Tone::Paper.into()), None);
        Some(rect)
    }

    pub(super) fn others(&self, route: &Route) -> impl Iterator<Item = &Route> {
        self.layout
            .routes
            .iter()
            .filter(move |other| !std::ptr::eq(*other, route))
    }

    /// Whether a label in `rect` would touch nothing, not even a passing message.
    pub(super) fn is_clear(&self, rect: &Rect) -> bool {
        let mut routes = self.layout.routes.iter();
        let margin = self.pen.unit * 0.33;
        self.pen.area.contains(rect)
            && self.pen.is_free(*rect)
            && !routes.any(|route| route.crosses(rect.inset(-margin, -margin)))
    }

    /// Centres lines of text in a rectangle.
    pub(super) fn lines(&mut self, lines: &[String], rect: Rect, style: TextStyle) {
        for (index, line) in lines.iter().enumerate() {
            let down = (index as f32 + 0.5) / lines.len() as f32;
            self.pen.text(line, rect.at(0.5, down), style.centered());
        }
    }
}

/// A connection's text alternative.
pub(super) fn describe(moment: &Moment, connection: usize) -> String {
    let ends = &moment.design.connections[connection];
    let flow = &moment.status.connections[connection];
    let (from, to) = (moment.label(ends.from), moment.label(ends.to));
    let mut text = format!("From {from} to {to}: {} req/s", rounded(flow.rate));
    let mut notes = purpose(moment.design.link(connection));
    notes.extend(barrier(moment, connection).map(|(text, _)| text.join(" ")));
    notes.extend(hedged(moment, connection).map(|text| text.join(" ")));
    text.extend(notes.iter().map(|note| format!(", {note}")));
    for (share, tone, noun) in error_and_retry_shares(moment, connection) {
        let noun = match tone {
            Tone::Bad if is_refusing(moment, connection) => "of those sent fail",
            Tone::Bad => "of attempts fail",
            _ => noun,
        };
        text.extend(share.map(|share| format!(", {} {noun}", percent(share))));
    }
    text + if moment.cut_on(connection).is_some() {
        ", with a cut link."
    } else {
        "."
    }
}

//! Draws a database's machines as cylinders, with their roles and the state of replication.

use faultline_sim::Status as State;
use faultline_view::Tone;
use faultline_view::display::{Dash, Paint, Point, Stroke};
use faultline_view::mechanism::Badge;

use super::cards::fault_badge;
use super::layout::{Card, Detail};
use super::{Painter, TRAFFIC_TONE, figures};
use crate::moment::is_primary;
use crate::status::{MachineStatus, Role};

impl Painter<'_, '_> {
    pub(super) fn cylinders(&mut self, card: &Card, machines: &[MachineStatus]) {
        let has_captions = card.detail == Detail::Captions;
        if has_captions {
            self.replication(card, machines);
        }
        for (index, machine) in machines.iter().enumerate() {
            let rect = card.machine(index);
            let tone = fault_badge(machine).map_or(Tone::Ink, |(_, tone)| tone);
            let tint = is_primary(machine).then_some(Paint::new(TRAFFIC_TONE, 0.18));
            self.shape(machine, rect, tint, self.pen.outline(tone));

            let style = self.pen.body(Tone::Ink).bold().centered();
            let name = if style.width(&machine.name) <= rect.width * 0.86 {
                machine.name.to_string()
            } else {
                (index + 1).to_string()
            };
            match machine.state {
                State::Down => self.pen.haloed_text(&name, rect.at(0.5, 0.63), style),
                _ => _ = self.pen.text(&name, rect.at(0.5, 0.63), style),
            }
            let star = match machine.role {
                Role::OldPrimary => Some((Badge::Star, Tone::Bad)),
                _ => is_primary(machine).then_some((Badge::Star, Tone::Ink)),
            };
            if let Some(badge) = fault_badge(machine).or(star) {
                self.badge(rect.at(0.96, 0.13), rect.width * 0.19, badge);
            }
            if has_captions {
                let caption = figures::caption(self.moment, machine);
                // If there is a shorter wording, keep a margin, so that it is chosen before the
                // caption runs into its neighbour.
                let margin = if caption.wordings.len() > 1 { 0.3 } else { 0.0 };
                self.write(
                    &caption.wordings,
                    card.caption(index).inset(margin * self.pen.unit, 0.0),
                    self.small(caption.tone).centered(),
                );
            }
        }
    }

    /// Draws the replication links. Every replica copies from the primary, so it is linked to that
    /// machine alone.
    fn replication(&mut self, card: &Card, machines: &[MachineStatus]) {
        let is_primary_role =
            |machine: &MachineStatus| matches!(machine.role, Role::Primary | Role::NewPrimary);
        let primary = machines.iter().position(is_primary_role).unwrap_or(0);
        for replica in (0..machines.len()).filter(|index| *index != primary) {
            let (first, last) = (primary.min(replica), primary.max(replica));
            if first / card.columns() == last / card.columns() {
                let points = along_row(card, first, last, self.pen.unit);
                self.link(&points, &machines[first], &machines[last]);
            } else {
                let points = across_rows(card, primary, replica, self.pen.unit);
                self.link(&points, &machines[primary], &machines[replica]);
            }
        }
    }

    fn link(&mut self, points: &[Point], machine: &MachineStatus, other: &MachineStatus) {
        let unit = self.pen.unit;
        let is_cut = self.moment.is_cut(machine.node, other.node);
        let stroke = if is_cut || machine.state != State::Up || other.state != State::Up {
            Stroke::new(Tone::Muted, unit * 0.1)
                .dashed(Dash::Dashed)
                .faded(0.7)
        } else {
            Stroke::new(TRAFFIC_TONE, unit * 0.15).faded(0.3)
        };
        self.pen
            .list
            .polyline(points.iter().copied(), false, None, Some(stroke));
        if is_cut {
            // Draw the cut at the replica's end of the link, which no other link shares.
            let start = if machine.role == Role::Replica {
                0
            } else {
                points.len() - 2
            };
            let (from, to) = (points[start], points[start + 1]);
            self.cut((from.toward(to, 0.5), from.direction_to(to)), unit);
        }
    }
}

/// Where a link meets the left or right side of a machine.
fn port(card: &Card, machine: usize, is_right: bool, unit: f32) -> Point {
    let rect = card.machine(machine);
    if is_right {
        rect.at(1.0, 0.55).moved(unit * 0.3, 0.0)
    } else {
        rect.at(0.0, 0.55).moved(-unit * 0.3, 0.0)
    }
}

/// The corners of a link that passes over a machine, from left to right.
fn corners_above(card: &Card, machine: usize, unit: f32) -> [Point; 2] {
    let around = card.machine(machine).inset(-unit * 0.3, -unit * 0.22);
    [around.at(0.0, 0.0), around.at(1.0, 0.0)]
}

fn along_row(card: &Card, left: usize, right: usize, unit: f32) -> Vec<Point> {
    let mut points = vec![port(card, left, true, unit)];
    points.extend((left + 1..right).flat_map(|between| corners_above(card, between, unit)));
    points.push(port(card, right, false, unit));
    points
}

/// A link to a replica in another row. It follows the primary's row, and turns beside the replica's
/// column to keep clear of captions.
fn across_rows(card: &Card, primary: usize, replica: usize, unit: f32) -> Vec<Point> {
    let (from, to) = (primary % card.columns(), replica % card.columns());
    let arrives_right = to < from || to == 0;
    let side = if arrives_right { 1.0 } else { 0.0 };
    let turn = card.caption(replica).at(side, 0.0).x;
    let start = port(card, primary, turn > card.machine(primary).x, unit);
    let end = port(card, replica, arrives_right, unit);
    let mut points = vec![start];
    if to > from + 1 {
        points.extend(corners_above(card, primary + 1, unit));
    } else if from > to + 1 {
        points.extend(corners_above(card, primary - 1, unit).into_iter().rev());
    }
    let level = points[points.len() - 1].y;
    points.extend([Point::new(turn, level), Point::new(turn, end.y), end]);
    points
}

//! A database's machines as cylinders, with their roles and the state of replication.

use faultline_sim::Status as State;
use faultline_view::Tone;
use faultline_view::display::{Dash, Paint, Point, Stroke};
use faultline_view::mechanism::Badge;

use super::cards::fault_badge;
use super::layout::{Card, Detail};
use super::{FLOW, Painter, figures};
use crate::explain::is_primary;
use crate::status::{MachineStatus, Role};

impl Painter<'_, '_> {
    pub(super) fn cylinders(&mut self, card: &Card, machines: &[MachineStatus]) {
        let has_captions = card.detail == Detail::Captions;
        for (index, machine) in machines.iter().enumerate() {
            let rect = card.machine(index);
            let tone = fault_badge(machine).map_or(Tone::Ink, |(_, tone)| tone);
            let tint = is_primary(machine).then_some(Paint::new(FLOW, 0.18));
            self.shape(machine, rect, tint, self.pen.outline(tone));

            let style = self.pen.body(Tone::Ink).bold().centered();
            let name = match style.width(&machine.name) <= rect.width * 0.86 {
                true => machine.name.to_string(),
                false => (index + 1).to_string(),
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
                self.write(
                    &caption.wordings,
                    card.caption(index),
                    self.small(caption.tone).centered(),
                );
            }
            if has_captions && index % card.columns() > 0 {
                let gap = self.pen.unit * 0.3;
                let from = card.machine(index - 1).at(1.0, 0.55).moved(gap, 0.0);
                self.replication(
                    (from, rect.at(0.0, 0.55).moved(-gap, 0.0)),
                    [&machines[index - 1], machine],
                );
            }
        }
    }

    /// The link between two neighbouring machines.
    fn replication(&mut self, (from, to): (Point, Point), [one, other]: [&MachineStatus; 2]) {
        let unit = self.pen.unit;
        let is_cut = self.moment.is_cut(one.node, other.node);
        let stroke = match is_cut || one.state != State::Up || other.state != State::Up {
            true => Stroke::new(Tone::Muted, unit * 0.1)
                .dashed(Dash::Dashed)
                .faded(0.7),
            false => Stroke::new(FLOW, unit * 0.15).faded(0.3),
        };
        self.pen.line(from, to, stroke);
        if is_cut {
            self.cut((from.toward(to, 0.5), from.direction_to(to)), unit);
        }
    }
}

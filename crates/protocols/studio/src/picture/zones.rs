//! The letters of the machines' zones, and the key that explains them.

use faultline_runtime::text::listed;
use faultline_view::Tone;
use faultline_view::display::{Paint, Rect};

use super::Painter;
use super::cards::in_service;
use super::layout::Card;
use crate::design::zone_letter;
use crate::moment::Moment;
use crate::status::ZoneState;

/// For each zone that has a fault, a clause such as "Zone b is lost".
pub(super) fn faults(moment: &Moment) -> impl Iterator<Item = String> {
    (0..).zip(&moment.status.zones).filter_map(|(index, zone)| {
        let fault = match zone.state {
            ZoneState::Up => return None,
            ZoneState::Lost => "is lost",
            ZoneState::CutOff => "is cut off",
            ZoneState::Unpowered => "has no power",
        };
        Some(format!("Zone {} {fault}", zone_letter(index)))
    })
}

/// For example, "Shop runs in zones a and b."
pub(super) fn describe(moment: &Moment, part: usize) -> Option<String> {
    let machines = in_service(moment, part);
    let zones = (0..moment.design.zones())
        .filter(|zone| machines.iter().any(|machine| machine.zone == Some(*zone)));
    let letters: Vec<String> = zones.map(|zone| zone_letter(zone).into()).collect();
    let noun = match letters.len() {
        0 => return None,
        1 => "zone",
        _ => "zones",
    };
    Some(format!(
        "{} runs in {noun} {}.",
        moment.label(part),
        listed(letters, "and")
    ))
}

impl Painter<'_, '_> {
    pub(super) fn zone_letters(&mut self, part: usize, card: &Card) {
        for (group, machine) in self.moment.machines(part)[..card.groups()]
            .iter()
            .enumerate()
        {
            if let Some(zone) = machine.zone {
                self.zone_letter(card.letter(group), zone);
            }
        }
    }

    fn zone_letter(&mut self, rect: Rect, zone: u32) {
        let (background, style) = match self.moment.status.zones[zone as usize].state {
            ZoneState::Up => (Paint::new(Tone::Muted, 0.14), self.small(Tone::Muted)),
            _ => (Tone::Bad.into(), self.small(Tone::Bad).on(Tone::Bad)),
        };
        self.pen
            .list
            .rect(rect, rect.width * 0.22, Some(background), None);
        self.pen.text(
            &zone_letter(zone).to_string(),
            rect.at(0.5, 0.46),
            style.centered(),
        );
    }

    /// Says in a free corner what the letters mean, or which zones are in trouble.
    pub(super) fn zone_key(&mut self) {
        let zones = &self.moment.status.zones;
        let faults: Vec<String> = faults(self.moment).collect();
        let (zone, tone, wordings) = match zones.iter().position(|zone| zone.state != ZoneState::Up)
        {
            _ if zones.is_empty() => return,
            Some(zone) if faults.len() > 1 => (
                zone,
                Tone::Bad,
                [
                    faults.join(". "),
                    format!("{} zones have failed", faults.len()),
                ],
            ),
            Some(zone) => (zone, Tone::Bad, [faults.concat(), "zone down".to_owned()]),
            None => (
                0,
                Tone::Muted,
                ["Letters show each machine’s zone", "zone"].map(String::from),
            ),
        };
        let style = self.small(tone);
        let side = style.size * 1.1;
        let area = self.pen.area.inset(style.size * 0.6, style.size * 0.6);
        for text in wordings {
            let width = side * 1.4 + style.width(&text);
            let corners = [(0.0, 0.0), (0.0, 1.0), (1.0, 1.0), (1.0, 0.0)].map(|(x, y)| {
                Rect::around(area.at(x, y), width / 2.0, side / 2.0).kept_within(area)
            });
            if let Some(rect) = corners.into_iter().find(|rect| self.is_clear(rect)) {
                self.zone_letter(rect.split_left(side).0, zone as u32);
                self.pen.text(&text, rect.at(1.0, 0.5), style.right());
                return;
            }
        }
    }
}

//! Draws a small note beside a card while a safeguard, such as health checks or a retry budget, is
//! active there. A safeguard prevents problems, so nothing else in the picture would show it. A
//! provider's orphaned charges get a note for the same reason: nothing else shows them.

use faultline_runtime::text::{counted, grouped, noun_for};
use faultline_view::Tone;
use faultline_view::display::{Bounds, Rect};

use super::Painter;
use super::cards::in_service;
use super::labels::extent;
use crate::design::Kind;
use crate::moment::Moment;

/// The name of each safeguard that is at work at a part, and what it is doing.
fn active_safeguards(moment: &Moment, part: usize) -> Vec<[String; 2]> {
    let design = &moment.design;
    let status = &moment.status.parts[part];
    let is_on = |kind, name| moment.kind(part) == kind && moment.settings(part).bool(name);
    let mut notes = Vec::new();
    if moment.is_unavailable(part) {
        return notes;
    }
    let mut note = |name: &str, effect: String| notes.push([name.to_owned(), effect]);
    if is_on(Kind::Balancer, "health_checks") {
        let mut passing = 0;
        let mut total = 0;
        for call in design.outgoing(part) {
            for machine in in_service(moment, design.connections[call].to) {
                passing += u32::from(!machine.unhealthy);
                total += 1;
            }
        }
        // Health checks are on by default, so they are only worth a note while some machine is in
        // trouble.
        let mut machines = moment.parts().flat_map(|part| moment.machines(part));
        if passing < total || machines.any(|machine| !moment.can_answer(machine)) {
            note("health checks", format!("{passing} of {total} in use"));
        }
    }
    if is_on(Kind::Database, "read_your_writes") && status.load.entries > 0 {
        note("read-your-writes", "skips stale copies".to_owned());
    }
    if status.deduplicated > 0 {
        note(
            "idempotency keys",
            counted(status.deduplicated, "repeat ignored", "repeats ignored"),
        );
    }
    let retrying = design
        .outgoing(part)
        .filter(|call| moment.status.connections[*call].retries > 0.0);
    if let Some(link) = retrying
        .map(|call| design.link(call))
        .find(|link| link.retry_budget)
    {
        note("retry budget", format!("{}% of requests", link.budget));
    }
    notes
}

/// The note about orphaned charges at a provider. The audit counts them for the whole design, so
/// they are shown only if the design has a single provider.
fn orphans(moment: &Moment, part: usize) -> Option<[String; 2]> {
    let count = moment.status.totals.orphaned_charges;
    (count > 0 && moment.design.parts_of(Kind::Outside).eq([part])).then(|| {
        [
            format!("{} orphaned", grouped(count)),
            noun_for(count, "charge"),
        ]
    })
}

pub(super) fn describe(moment: &Moment, part: usize) -> impl Iterator<Item = String> {
    let label = moment.label(part);
    let charges = orphans(moment, part).map(|note| format!("{label} has {}.", note.join(" ")));
    let notes = active_safeguards(moment, part).into_iter();
    notes
        .map(move |[name, effect]| format!("Safeguard at {label}: {name} ({effect})."))
        .chain(charges)
}

impl Painter<'_, '_> {
    pub(super) fn safeguards(&mut self) {
        for part in self.moment.parts() {
            if let Some(note) = orphans(self.moment, part) {
                _ = self.note(part, Tone::Bad, &note) || self.note(part, Tone::Bad, &note[..1]);
            }
            for note in active_safeguards(self.moment, part) {
                let words: Vec<String> = note[0]
                    .split_inclusive([' ', '-'])
                    .map(|word| word.trim().to_owned())
                    .collect();
                _ = self.note(part, Tone::Ok, &note)
                    || self.note(part, Tone::Ok, &note[..1])
                    || self.note(part, Tone::Ok, &words);
            }
        }
    }

    /// Draws lines of text against a side of a card, if they are nearer to it than to any other.
    fn note(&mut self, part: usize, tone: Tone, lines: &[String]) -> bool {
        let style = self.small(tone);
        let cards = &self.layout.cards;
        let (half_width, half_height) = extent(lines, style);
        let gap = cards[part].overhang() + self.pen.unit * 0.35;
        let around = cards[part]
            .rect
            .inset(-gap - half_width, -gap - half_height);
        let is_nearest_own_card = |rect: &Rect| {
            let distance = |part: usize| Bounds::Rect(cards[part].rect).distance(rect.center());
            (0..cards.len()).all(|other| distance(other) >= distance(part))
        };
        let sides = [
            (0.5, 1.0),
            (0.5, 0.0),
            (1.0, 0.5),
            (0.0, 0.5),
            (0.75, 0.0),
            (0.25, 0.0),
        ];
        let candidates = sides.map(|(x, y)| {
            Rect::around(around.at(x, y), half_width, half_height)
                .kept_within(self.pen.area.inset(0.1, 0.1))
        });
        let place = candidates
            .into_iter()
            .find(|rect| self.is_clear(rect) && is_nearest_own_card(rect));
        place
            .inspect(|rect| self.lines(lines, *rect, style))
            .is_some()
    }
}

//! Draws the workers of a service that holds them during its calls, as working, waiting or free.

use faultline_runtime::text::{counted, listed};
use faultline_view::Tone;
use faultline_view::display::{Paint, Point, Rect, Stroke};

use super::labels::barrier;
use super::layout::Card;
use super::{Painter, TRAFFIC_TONE, WAITING_TONE, title};
use crate::design::settings::Waiting;
use crate::design::{Design, Kind};
use crate::moment::Moment;
use crate::status::{Load, MachineStatus};

#[derive(Clone, Copy)]
enum State {
    Working,
    Waiting,
    /// Waiting, but not for the part that the card names.
    WaitingForOthers,
    Free,
}

/// Whether a part's workers stay with their requests while it calls others.
pub(super) fn are_held(design: &Design, part: usize) -> bool {
    design.parts[part].kind == Kind::Service
        && design.parts[part].settings.read::<Waiting>("waiting") == Waiting::Hold
        && design.outgoing(part).next().is_some()
}

/// Whether a third of the caller's workers are waiting on one connection.
pub(super) fn are_blocked_on(moment: &Moment, connection: usize) -> bool {
    let held = moment.status.connections[connection].held;
    held > 1
        && 3 * held
            >= moment
                .load(moment.design.connections[connection].from)
                .workers
}

/// The name of the part that answers a call, beyond any that only pass it on.
pub(super) fn awaited(design: &Design, connection: usize) -> String {
    let part = design.connections[connection].to;
    let passes_on = matches!(
        design.parts[part].kind,
        Kind::Balancer | Kind::Limiter | Kind::Breaker
    );
    match design.outgoing(part).next() {
        Some(next) if passes_on && !design.branches(part) => awaited(design, next),
        _ => design.parts[part].label(),
    }
}

/// The connection that a card names as holding up its workers. There is none while all is well,
/// because the busiest connection then changes too often for its name to be read.
fn named_call(moment: &Moment, part: usize) -> Option<usize> {
    let held = |call: &usize| moment.status.connections[*call].held;
    moment
        .design
        .outgoing(part)
        .max_by_key(held)
        .filter(|call| {
            are_blocked_on(moment, *call) || held(call) > 0 && barrier(moment, *call).is_some()
        })
}

fn free(load: &Load) -> u32 {
    load.workers.saturating_sub(load.working + load.held)
}

impl Painter<'_, '_> {
    /// One instance's workers: a dot for each if they fit, or else a bar in the same colours.
    pub(super) fn workers(&mut self, card: &Card, row: Rect, machine: &MachineStatus) {
        let moment = self.moment;
        let load = &machine.load;
        let waiting = named_call(moment, moment.part_of(machine.node)).map_or(load.held, |call| {
            machine
                .awaited
                .iter()
                .filter(|connection| **connection == call)
                .count() as u32
        });
        let others = load.held.saturating_sub(waiting);
        let width_per_worker = row.width / load.workers.max(1) as f32;
        let unit = self.pen.unit;
        if !card.has_rows || width_per_worker < unit * 0.45 {
            let share = |count: u32| count as f32 / load.workers.max(1) as f32;
            self.pen
                .bar(row, share(load.working + load.held), WAITING_TONE);
            for (before, count, tone) in [
                (0, load.working, TRAFFIC_TONE.area()),
                (load.working + waiting, others, Tone::Muted),
            ] {
                let rest = row.split_left(width_per_worker * before as f32).1;
                let piece = rest.split_left(width_per_worker * count as f32).0;
                let radius = piece.height.min(piece.width) / 2.0;
                if count > 0 {
                    self.pen.list.rect(piece, radius, Some(tone.into()), None);
                }
            }
            return;
        }
        let pitch = width_per_worker.min(unit);
        let mut next = row.at(0.0, 0.5).moved(pitch / 2.0, 0.0);
        for (state, count) in [
            (State::Working, load.working),
            (State::Waiting, waiting),
            (State::WaitingForOthers, others),
            (State::Free, free(load)),
        ] {
            self.dots(next, pitch, count, state);
            next.x += pitch * count as f32;
        }
    }

    /// Draws a dot for each worker in a state. Dots are solid, tinted, dotted or hollow, so that
    /// colour is not the only sign.
    fn dots(&mut self, first: Point, pitch: f32, count: u32, state: State) {
        let edge = |tone| Stroke::new(tone, pitch * 0.1);
        let (fill, edge) = match state {
            State::Working => (Some(TRAFFIC_TONE.area().into()), edge(TRAFFIC_TONE.area())),
            State::Waiting => (Some(Paint::new(WAITING_TONE, 0.35)), edge(WAITING_TONE)),
            State::WaitingForOthers => (None, edge(Tone::Muted)),
            State::Free => (None, edge(Tone::Muted).faded(0.55)),
        };
        let centres = (0..count).map(|index| first.moved(index as f32 * pitch, 0.0));
        if matches!(state, State::WaitingForOthers) {
            self.pen.list.circles(
                centres.clone(),
                pitch * 0.16,
                Some(Tone::Muted.into()),
                None,
            );
        }
        self.pen
            .list
            .circles(centres, pitch * 0.35, fill, Some(edge));
    }

    /// Counts the workers in each state, as far as the card has lines for them.
    pub(super) fn worker_key(&mut self, part: usize, card: &Card) {
        if card.key_lines == 0 {
            return;
        }
        let moment = self.moment;
        let load = self.moment.load(part);
        let held = |call: &usize| moment.status.connections[*call].held;
        let cause = named_call(moment, part);
        let waiting = cause.as_ref().map_or(load.held, held);
        let free = free(load);
        let line = usize::from(card.key_lines == 3);
        if let Some(call) = cause {
            let name = awaited(&moment.design, call);
            let small = self.layout.sizes.small;
            let available_ems = card.key(0).width / small - 1.0;
            let mut wordings = vec![
                format!("{waiting} waiting for"),
                format!("{waiting} wait for"),
            ];
            if card.key_lines == 2 {
                let short = title::shortened(&name, available_ems);
                self.key_line(card.key(1), None, &[name, short], WAITING_TONE);
            } else {
                let short =
                    title::shortened(&name, available_ems - title::width(&wordings[1]) - 0.3);
                wordings = vec![
                    format!("{} {name}", wordings[0]),
                    format!("{} {short}", wordings[1]),
                ];
            }
            wordings.push(format!("{waiting} for"));
            self.key_line(
                card.key(line),
                Some(State::Waiting),
                &wordings,
                WAITING_TONE,
            );
        } else {
            self.waiting_line(
                card.key(line),
                State::Waiting,
                waiting,
                " waiting for a response",
            );
        }
        if card.key_lines == 3 {
            let working = format!("{} working", load.working);
            let used_width = (title::width(&working) + 1.4) * self.layout.sizes.small;
            self.key_line(card.key(0), Some(State::Working), &[working], Tone::Ink);
            if load.held > waiting {
                let rest = card.key(0).split_left(used_width).1;
                self.waiting_line(
                    rest,
                    State::WaitingForOthers,
                    load.held - waiting,
                    " waiting for others",
                );
            }
        }
        if card.key_lines == 3 || card.key_lines == 2 && cause.is_none() {
            let wordings = [
                format!("{free} of {} workers free", load.workers),
                format!("{free} free"),
            ];
            let tone = if free == 0 { Tone::Bad } else { Tone::Ink };
            self.key_line(card.key(line + 1), Some(State::Free), &wordings, tone);
        }
    }

    fn waiting_line(&mut self, row: Rect, state: State, count: u32, full_suffix: &str) {
        let wordings = [full_suffix, " waiting", " wait"].map(|suffix| format!("{count}{suffix}"));
        self.key_line(row, Some(state), &wordings, Tone::Ink);
    }

    fn key_line(&mut self, row: Rect, state: Option<State>, wordings: &[String], tone: Tone) {
        let (dot, text_area) = row.split_left(self.layout.sizes.small);
        if let Some(state) = state {
            self.dots(dot.at(0.35, 0.5), dot.width * 0.85, 1, state);
        }
        self.write(wordings, text_area, self.small(tone));
    }
}

/// For example, "Shop has 48 workers: 2 working, 46 waiting for Recommendations and 0 free."
pub(super) fn describe(moment: &Moment, part: usize) -> Option<String> {
    let design = &moment.design;
    let load = moment.load(part);
    if !are_held(design, part) || load.workers == 0 {
        return None;
    }
    let mut states = vec![format!("{} working", load.working)];
    for call in design.outgoing(part) {
        let held = moment.status.connections[call].held;
        states.extend((held > 0).then(|| format!("{held} waiting for {}", awaited(design, call))));
    }
    states.push(format!("{} free", free(load)));
    let workers = counted(load.workers.into(), "worker", "workers");
    Some(format!(
        "{} has {workers}: {}.",
        moment.label(part),
        listed(states, "and")
    ))
}

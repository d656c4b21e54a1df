//! Draws a part's card: its name, one live figure, a bar for each machine, and its queue.

use faultline_sim::Status as State;
use faultline_view::Tone;
use faultline_view::display::{Anchor, Bounds, Dash, Paint, Rect, Stroke, TargetKind};
use faultline_view::mechanism::Badge;

use super::layout::{Card, Detail, Form};
use super::{Painter, TRAFFIC_TONE, WAITING_TONE, WARNING_TONE, figures, title};
use crate::design::{Kind, settings};
use crate::moment::{Moment, NEAR_LIMIT};
use crate::status::{Load, MachineStatus, Role};

/// The badge of a machine that is not running.
pub(super) fn fault_badge(machine: &MachineStatus) -> Option<(Badge, Tone)> {
    match machine.state {
        State::Up => None,
        State::Paused => Some((Badge::Pause, Tone::Muted)),
        State::Down => Some((Badge::Cross, Tone::Bad)),
    }
}

/// A part's machines, without the instances that an autoscaler has yet to put to work.
pub(super) fn in_service(moment: &Moment, part: usize) -> Vec<&MachineStatus> {
    let mut machines: Vec<_> = moment.machines(part).iter().collect();
    if moment.kind(part) == Kind::Service {
        machines.retain(|machine| !matches!(machine.role, Role::Spare | Role::Starting));
    }
    machines
}

impl Painter<'_, '_> {
    pub(super) fn machine_targets(&mut self) {
        for (card, part) in self.layout.cards.iter().zip(&self.moment.status.parts) {
            for (index, machine) in part.machines.iter().enumerate() {
                let describe = |out: &mut String| {
                    out.push_str(&figures::describe_machine(self.moment, machine))
                };
                let bounds = Bounds::Rect(card.machine(index));
                self.pen
                    .list
                    .add_target(TargetKind::Node, bounds, &machine.name, describe);
            }
        }
    }

    pub(super) fn card(&mut self, part: usize, is_highlighted: bool) {
        let card = &self.layout.cards[part];
        let machines = self.moment.machines(part);
        let unit = self.pen.unit;
        let serving = in_service(self.moment, part);
        self.stack(card, &serving);
        if is_highlighted {
            let halo = card.body().inset(-unit * 0.3, -unit * 0.3);
            self.pen.list.rect(
                halo,
                card.radius() + unit * 0.3,
                Some(Tone::Mark.into()),
                None,
            );
        }
        let is_down = serving.iter().all(|machine| machine.state == State::Down);
        let mut edge = self
            .pen
            .outline(if is_down { Tone::Bad } else { Tone::Ink });
        if machines.iter().all(|machine| machine.role == Role::Spare) {
            edge = edge.dashed(Dash::Dashed).faded(0.6);
        }
        if card.is_outside && !is_down {
            edge = Stroke::new(Tone::Muted, unit * 0.1);
        }
        if let Some(laptop) = card.laptop() {
            self.shape(&machines[0], laptop, None, edge);
        } else {
            self.pen
                .list
                .rect(card.rect, card.radius(), Some(Tone::Paper.into()), None);
            let tint = is_down.then_some(Paint::new(Tone::Bad, 0.08));
            self.pen
                .list
                .rect(card.rect, card.radius(), tint, Some(edge));
        }
        if card.laptop().is_none() && !card.is_outside {
            self.bars(part, card);
            self.zone_letters(part, card);
            self.worker_key(part, card);
            if let Some(figure) = figures::scaling(self.moment, part) {
                self.write(
                    &figure.wordings,
                    card.key(card.key_lines),
                    self.small(figure.tone),
                );
            }
            let badges = self.bar_badges(part, card);
            self.queue(card.queue(), self.moment.load(part), &badges);
        }
        if card.detail > Detail::Bars {
            self.cylinders(card, machines);
        } else if let Some(badge) = serving.iter().copied().find_map(fault_badge) {
            self.badge(
                card.body().at(1.0, 0.0).moved(-unit * 0.15, -unit * 0.05),
                unit * 0.48,
                badge,
            );
        }
        self.name_and_figure(part, card, serving.len());
        self.pen
            .reserve(card.rect.inset(-card.overhang(), -card.overhang()));
    }

    /// Draws a machine's laptop or cylinder.
    pub(super) fn shape(
        &mut self,
        machine: &MachineStatus,
        rect: Rect,
        fill: Option<Paint>,
        edge: Stroke,
    ) {
        let node = &self.cluster.nodes[machine.node.index()];
        self.pen.node_shape(
            node,
            rect.center(),
            (rect.width / 2.0, rect.height / 2.0),
            fill,
            edge,
        );
    }

    /// Draws a part's other instances as a stack behind its card, with any that have crashed at the
    /// back.
    fn stack(&mut self, card: &Card, machines: &[&MachineStatus]) {
        let (layers, step) = card.stack();
        let layers = layers.min(machines.len().saturating_sub(1));
        let crashed = machines
            .iter()
            .filter(|machine| machine.state == State::Down)
            .count();
        for layer in (1..=layers).rev() {
            let edge = if layers - layer < crashed {
                self.pen.outline(Tone::Bad)
            } else {
                Stroke::new(Tone::Muted, self.pen.unit * 0.09).faded(0.65)
            };
            let shift = layer as f32 * step;
            let rect = Rect {
                x: card.rect.x + shift,
                y: card.rect.y - shift,
                ..card.rect
            };
            self.pen
                .list
                .rect(rect, card.radius(), Some(Tone::Paper.into()), Some(edge));
        }
    }

    fn name_and_figure(&mut self, part: usize, card: &Card, machines: usize) {
        let figure = figures::of(self.moment, part, card.detail);
        let mut heading = self.pen.body(Tone::Ink).bold();
        let mut small = self.small(figure.tone);
        if card.is_centred() || card.is_outside {
            heading = heading.centered();
            small = small.centered();
        } else if card.detail > Detail::Bars {
            small = small.centered();
        } else if card.form == Form::Flat {
            small = small.right();
        }
        let name = title::of(&self.moment.design.parts[part], machines as u32);
        let lines = if card.title_lines > 1 {
            title::halves(&name)
        } else {
            [name.as_str(), ""]
        };
        for (index, line) in lines.into_iter().enumerate().take(card.title_lines) {
            let row = card.title(index);
            self.write(
                &[title::shortened(line, row.width / heading.size)],
                row,
                heading,
            );
        }
        let row = card.figure();
        let muted = self.small(Tone::Muted);
        let first = small.width(&figure.wordings[0]);
        let spare = row.width - first - muted.width(&figure.aside);
        if figure.aside.is_empty() || spare < 0.0 {
            return self.write(&figure.wordings, row, small);
        }
        let indent = match std::mem::replace(&mut small.anchor, Anchor::Start) {
            Anchor::Start => 0.0,
            Anchor::Middle => spare / 2.0,
            Anchor::End => spare,
        };
        let start = row.at(0.0, 0.5).moved(indent, 0.0);
        self.pen.text(&figure.wordings[0], start, small);
        self.pen.text(&figure.aside, start.moved(first, 0.0), muted);
    }

    fn bars(&mut self, part: usize, card: &Card) {
        let moment = self.moment;
        let kind = self.moment.kind(part);
        for (index, machine) in moment.machines(part).iter().enumerate() {
            let segment = card.segment(index);
            let load = &machine.load;
            if kind == Kind::Service && matches!(machine.role, Role::Spare | Role::Starting) {
                self.spare_instance_outline(segment, machine.role);
                continue;
            }
            if card.key_lines > 0 && machine.state == State::Up {
                self.workers(card, segment, machine);
                continue;
            }
            let share = match kind {
                _ if machine.state != State::Up => 0.0,
                Kind::Balancer | Kind::Router => {
                    self.split(part, segment);
                    continue;
                }
                Kind::Cache => load.hit_rate.unwrap_or(0.0),
                Kind::Queue => f64::from(load.queue) / f64::from(load.queue_limit.max(1)),
                Kind::Limiter => {
                    load.rate / f64::from(settings::Limiter::read(moment.settings(part)).rate)
                }
                Kind::Clients | Kind::Breaker => load.failing,
                Kind::Service | Kind::Database if figures::has_sudden_backlog(machine) => 1.0,
                Kind::Service | Kind::Database | Kind::Outside => load.utilisation.unwrap_or(0.0),
            };
            let tone = match kind {
                // A cache's bar shows its hit rate, so unlike every other bar it is better when it
                // is fuller.
                Kind::Cache => Tone::Ok,
                Kind::Clients | Kind::Breaker => Tone::Bad,
                _ if moment.slow.contains(&machine.node) => WAITING_TONE,
                _ if load.shed > 0.0 || moment.is_saturated(machine) => Tone::Bad,
                _ if share >= NEAR_LIMIT => WARNING_TONE,
                _ => TRAFFIC_TONE,
            };
            self.pen.bar(segment, share as f32, tone);
        }
    }

    /// Draws the outline of an instance that an autoscaler may add, in amber while the instance
    /// starts.
    fn spare_instance_outline(&mut self, segment: Rect, role: Role) {
        let (fill, tone) = match role {
            Role::Starting => (Some(Paint::new(WARNING_TONE.area(), 0.3)), WARNING_TONE),
            _ => (None, Tone::Hair),
        };
        let radius = segment.height.min(segment.width) / 2.0;
        let edge = Stroke::new(tone, self.pen.unit * 0.07);
        self.pen.list.rect(segment, radius, fill, Some(edge));
    }

    /// Draws the bar of a balancer or a router. These have no capacity limit, so the bar shows how
    /// they divide the traffic.
    fn split(&mut self, part: usize, mut bar: Rect) {
        let moment = self.moment;
        let design = &self.moment.design;
        let mut rates = Vec::new();
        for connection in design.outgoing(part) {
            let instances = moment.machines(design.connections[connection].to).iter();
            match moment.kind(part) {
                Kind::Balancer => rates.extend(instances.map(|machine| machine.load.rate as f32)),
                _ => rates.push(moment.status.connections[connection].rate as f32),
            }
        }
        rates.retain(|rate| *rate > 0.0);
        if rates.is_empty() {
            return self.pen.bar(bar, 0.0, TRAFFIC_TONE);
        }
        let gap = (bar.width / rates.len() as f32 * 0.2).min(self.pen.unit * 0.25);
        let scale = (bar.width - gap * (rates.len() - 1) as f32) / rates.iter().sum::<f32>();
        for rate in rates {
            let (piece, rest) = bar.split_left(rate * scale);
            let radius = piece.height.min(piece.width) / 2.0;
            self.pen
                .list
                .rect(piece, radius, Some(Paint::new(TRAFFIC_TONE, 0.3)), None);
            bar = rest.split_left(gap).1;
        }
    }

    /// Draws a dot for each waiting request, up to the length of the row, avoiding the badges.
    fn queue(&mut self, row: Rect, load: &Load, badges: &[Rect]) {
        let pitch = row.height * 1.3;
        let max_dots = (row.width / pitch) as u32;
        let tone = if load.queue < max_dots {
            Tone::Muted
        } else if load.shed > 0.0 {
            Tone::Bad
        } else {
            WARNING_TONE
        };
        let dot = |index: u32| row.at(0.0, 0.5).moved((index as f32 + 0.4) * pitch, 0.0);
        let dots = (0..max_dots)
            .map(dot)
            .filter(|at| {
                let dot_bounds = Rect::around(*at, row.height, row.height);
                !badges.iter().any(|badge| badge.overlaps(&dot_bounds))
            })
            .take(load.queue as usize);
        self.pen
            .list
            .circles(dots, row.height / 2.0, Some(tone.into()), None);
    }
}

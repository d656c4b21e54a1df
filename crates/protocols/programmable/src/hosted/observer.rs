//! Reports events to the observer, the extra copy of the program that evaluates invariants and
//! metrics, and stores its results.
//!
//! `crates/python/script/python/library/_observer.py` is the Python side of this interface.

use std::rc::Rc;

use faultline_runtime::code::{Datum, Entries, ProtocolRun, Turn};
use faultline_runtime::journal::Journal;
use faultline_runtime::protocol::Invariant;
use faultline_runtime::{MetricValue, Metrics};
use faultline_sim::property::LivenessState;
use faultline_sim::{EntryId, NodeId, Span, Status, Time, World};

use super::cause::Cause;
use super::charts::Charts;
use super::liveness::Liveness;
use super::process::{Line, Machine, Setup};
use super::scenery::Scenery;
use super::settings::Settings;
use super::widgets::{Fields, interned};
use super::{plain, text};

/// A node's state as it was last reported to the observer.
#[derive(Clone, Default)]
struct ReportedState {
    status: &'static str,
    incarnation: u32,
    clock_offset: i64,
    state: Rc<Entries>,
    disk: Rc<Entries>,
}

#[derive(Clone)]
pub struct Observer {
    /// The invariants of the running program, which may be an edited copy of the lesson's.
    pub invariants: &'static [Invariant],
    pub liveness: Vec<Liveness>,
    pub metrics: Rc<Metrics>,
    /// The metrics that last returned `None`, and so read 0.
    pub unmeasured: Rc<Vec<String>>,
    /// The blocks that the `@results` function returned last.
    pub results: Rc<Datum>,
    pub charts: Charts,
    pub scenery: Scenery,
    pub settings: Rc<Settings>,
    /// Whether the program has a `@narration` function.
    pub has_narration: bool,
    /// That function's sentences, and one for each violation.
    pub journal: Journal,
    /// Each violated invariant's name, and what happened.
    violations: Vec<(String, String)>,
    /// For each violation: the ID of the trace's next entry at the time that it was found, and the
    /// cause that it names, if any.
    origins: Vec<(EntryId, Option<Cause>)>,
    turn: Turn,
    seen: Vec<ReportedState>,
    /// The number of lost messages reported to the observer.
    losses: u64,
    /// Whether events have been reported since the last sample of the nodes.
    needs_sample: bool,
    pending: Vec<(NodeId, Line)>,
}

impl Observer {
    pub fn new(setup: &Setup) -> Self {
        let zero = |name: &String| (name.as_str().into(), MetricValue::Int(0));
        let metrics = setup.protocol.metrics.iter();
        let mut observer = Self {
            invariants: &setup.protocol.invariants,
            liveness: Vec::new(),
            metrics: Rc::new(metrics.map(|metric| zero(&metric.name)).collect()),
            unmeasured: Rc::default(),
            results: Rc::new(Datum::None),
            charts: Charts::default(),
            scenery: Scenery::default(),
            has_narration: false,
            journal: Journal::default(),
            violations: Vec::new(),
            origins: Vec::new(),
            turn: Turn {
                node: ProtocolRun::OBSERVER,
                incarnation: Time::ZERO,
                number: 0,
            },
            seen: vec![ReportedState::default(); setup.names.len()],
            settings: Rc::default(),
            losses: 0,
            needs_sample: false,
            pending: Vec::new(),
        };
        if let Some(listed) = observer.ask(setup, "_properties", &Vec::new) {
            let [invariants, liveness] = [0, 1].map(|role| Fields::of(&listed).list(role).each());
            let invariants = invariants.map(|fields| read_invariant(fields, fields.text(2)));
            observer.invariants = interned(invariants.collect());
            observer.has_narration = Fields::of(&listed).list(2).count() > 0;
            observer.liveness = liveness.map(read_liveness).collect();
        }
        if let Some(answer) = observer.ask(setup, "_settings", &Vec::new) {
            observer.settings = Rc::new(Settings::read(&answer, setup));
        }
        observer
    }

    pub fn violation(&self, invariant: &str) -> Option<&str> {
        let found = self.violations.iter().find(|(name, _)| name == invariant);
        found.map(|(_, reason)| reason.as_str())
    }

    /// The first entry of the trace after the step that violated an invariant.
    pub fn entry_after(&self, invariant: &str) -> Option<EntryId> {
        self.origin(invariant).map(|(entry, _)| *entry)
    }

    pub fn cause_of(&self, invariant: &str) -> Option<&Cause> {
        self.origin(invariant)?.1.as_ref()
    }

    fn origin(&self, invariant: &str) -> Option<&(EntryId, Option<Cause>)> {
        let mut violations = self.violations.iter();
        self.origins
            .get(violations.position(|(name, _)| name == invariant)?)
    }

    /// The invariant that was violated first, and what happened.
    pub fn first_violation(&self) -> Option<&(String, String)> {
        self.violations.first()
    }

    pub fn note_line(&mut self, node: NodeId, line: &Line) {
        self.pending.push((node, line.clone()));
    }

    pub fn observe(&mut self, world: &World<Machine>) {
        self.scenery.note_cards(world);
        // Invariants may rely on what `on_start` sets, so they wait until every node has run it.
        if world.nodes().iter().any(|node| !node.has_started) && world.now() == Time::ZERO {
            return;
        }
        self.report(world, self.is_sample_due(world));
    }

    /// Takes a sample now, whatever the interval.
    pub fn catch_up(&mut self, world: &World<Machine>) {
        self.report(world, true);
    }

    /// Whether to sample the nodes now. A sample is taken after an interval's last event, so that
    /// it is not left out of date when the run falls quiet.
    fn is_sample_due(&self, world: &World<Machine>) -> bool {
        let (Some(interval), Some(next)) = (self.settings.interval, world.next_time()) else {
            return true;
        };
        let index = |time: Time| time.as_nanos() / interval.as_nanos();
        let has_fault = |(id, seen): (NodeId, &ReportedState)| {
            (seen.status, seen.incarnation) != (status(world, id), world.incarnation(id))
        };
        index(next) > index(world.now())
            || world.ids().zip(&self.seen).any(has_fault)
            || self
                .pending
                .iter()
                .any(|(_, line)| matches!(line, Line::Commanded(_)))
    }

    /// Sends the observer the new events and, if `is_sample`, the nodes' state.
    fn report(&mut self, world: &World<Machine>, is_sample: bool) {
        let sampled = world.ids().filter(|_| is_sample);
        let changed: Vec<_> = sampled.map(|id| self.update(world, id)).collect();
        let pending = std::mem::take(&mut self.pending);
        let dropped = world.counts().dropped;
        let lost = dropped - std::mem::replace(&mut self.losses, dropped);
        let has_changes = !pending.is_empty() || lost > 0 || changed.contains(&true);
        if !(has_changes || is_sample && self.needs_sample) {
            return;
        }
        self.needs_sample = !is_sample;
        let setup = world.config();
        let seen = self.seen.clone();
        let arguments = || {
            let nodes = world.ids().zip(&seen).zip(&changed);
            let nodes = nodes.map(|((id, seen), changed)| node(world, id, seen, *changed));
            let events = pending.iter().map(|(id, line)| event(setup, *id, line));
            let now = Datum::Float(world.now().as_secs_f64());
            vec![
                now,
                Datum::List(nodes.collect()),
                Datum::List(events.collect()),
                latest_losses(world, lost as usize),
            ]
        };
        if let Some(Datum::List(answer)) = self.ask(setup, "_observe", &arguments) {
            self.apply_answer(answer, world);
        }
        self.scenery.note_sends(&pending);
    }

    pub fn ask(
        &mut self,
        setup: &Setup,
        function: &'static str,
        arguments: &dyn Fn() -> Vec<Datum>,
    ) -> Option<Datum> {
        let turn = self.turn;
        self.turn.number += 1;
        setup.program.as_ref()?.ask(function, turn, arguments)
    }

    /// Records a node's current state, and returns whether it has changed.
    fn update(&mut self, world: &World<Machine>, id: NodeId) -> bool {
        let now = ReportedState {
            status: status(world, id),
            incarnation: world.incarnation(id),
            clock_offset: world.clock_offset_of(id),
            state: Rc::clone(&world.node(id).handlers.state),
            disk: Rc::clone(world.disk(id)),
        };
        let before = std::mem::replace(&mut self.seen[id.index()], now.clone());
        (before.status, before.incarnation, before.clock_offset)
            != (now.status, now.incarnation, now.clock_offset)
            || !Rc::ptr_eq(&before.state, &now.state)
            || !Rc::ptr_eq(&before.disk, &now.disk)
    }

    /// Applies the observer's answer: new invariant violations, changes to liveness properties, the
    /// metrics, the results, new sentences of narration, and what to draw around the nodes. Each is
    /// `None` if it has not changed.
    fn apply_answer(&mut self, answer: Vec<Datum>, world: &World<Machine>) {
        let Ok([violations, progress, metrics, results, sentences, scenery]) =
            <[Datum; 6]>::try_from(answer)
        else {
            return;
        };
        let now = world.now();
        self.scenery.take(&scenery, world);
        if let Datum::List(sentences) = sentences {
            for sentence in &sentences {
                self.journal.tell(now, plain(sentence));
            }
        }
        if let Datum::Dict(violations) = violations {
            for (name, violation) in &violations {
                let violation = Fields::of(violation);
                let label = plain(name).replace('_', " ");
                self.journal
                    .tell(now, format!("The invariant “{label}” is violated."));
                self.violations
                    .push((plain(name), violation.text(0).to_owned()));
                let cause = Cause::read(violation.list(4), world.config());
                self.origins.push((world.next_entry(), cause));
            }
        }
        for change in Fields::of(&progress).each() {
            let mut all = self.liveness.iter_mut();
            if let Some(property) = all.find(|property| property.declared.name == change.text(0)) {
                let count = change
                    .number(1)
                    .map(|count| LivenessState::Ongoing(count.to_bits()));
                let goal = count.unwrap_or(LivenessState::met_if(change.flag(1)));
                property.note(
                    now,
                    goal,
                    change.text(2),
                    world.config().find(change.text(3)),
                    Cause::read(change.list(6), world.config()),
                );
            }
        }
        if let Datum::Dict(metrics) = metrics {
            let metric = |(name, value): &(Datum, Datum)| (plain(name).into(), metric_value(value));
            self.metrics = Rc::new(metrics.iter().map(metric).collect());
            let unmeasured = metrics.iter().filter(|(_, value)| *value == Datum::None);
            self.unmeasured = Rc::new(unmeasured.map(|(name, _)| plain(name)).collect());
        }
        if results != Datum::None {
            self.charts.record(&results, now.as_secs_f64());
            self.results = Rc::new(results);
        }
    }
}

fn status(world: &World<Machine>, id: NodeId) -> &'static str {
    match world.status(id) {
        _ if !world.node(id).has_started => "down",
        Some(Status::Up) => "up",
        Some(Status::Paused) => "paused",
        _ => "down",
    }
}

/// Each loss's sender, and the message's number among those that it sent.
fn latest_losses(world: &World<Machine>, count: usize) -> Datum {
    let earlier = world.losses().count().saturating_sub(count);
    let ids = world.losses().skip(earlier).map(|loss| loss.id);
    let losses = ids.filter(|id| !id.is_copy()).map(|id| {
        let sender = text(&world.config().names[id.from.index()]);
        Datum::List(vec![sender, Datum::Int(id.number.into())])
    });
    Datum::List(losses.collect())
}

/// The time on a node's clock, in seconds.
pub fn clock(world: &World<Machine>, id: NodeId) -> f64 {
    world.clock_of(id).as_secs_f64() + world.clock_offset_of(id) as f64 / 1e9
}

fn node(world: &World<Machine>, id: NodeId, seen: &ReportedState, has_changed: bool) -> Datum {
    let name = text(&world.config().names[id.index()]);
    let mut parts = vec![name, Datum::Float(clock(world, id))];
    if has_changed {
        let stores = [&seen.state, &seen.disk].map(|entries| Datum::Dict(Entries::clone(entries)));
        parts.extend([text(seen.status), Datum::Int(seen.incarnation.into())]);
        parts.extend(stores);
    }
    Datum::List(parts)
}

/// An event's node, kind and fields; for a message, also the other node and its serial number.
/// A command has only its node and its body.
fn event(setup: &Setup, id: NodeId, line: &Line) -> Datum {
    let name = |id: NodeId| text(&setup.names[id.index()]);
    let mut parts = vec![name(id)];
    match line {
        Line::Sent(other, packet) | Line::Received(other, packet) => parts.extend([
            text(if matches!(line, Line::Sent(..)) {
                "send"
            } else {
                "receive"
            }),
            Datum::Dict(Entries::clone(&packet.body.0)),
            name(*other),
            Datum::Int(packet.serial.into()),
        ]),
        Line::Commanded(body) => parts.push(Datum::Dict(Entries::clone(&body.0))),
        Line::Recorded(event) => parts.extend_from_slice(event),
        Line::Text(_) | Line::Crashing => {}
    }
    Datum::List(parts)
}

fn read_liveness(fields: Fields) -> Liveness {
    let options = fields.list(2);
    let within = Span::from_secs(1).scaled(options.number(1).unwrap_or_default());
    Liveness::new(
        &interned(vec![read_invariant(fields, options.text(0))])[0],
        within,
    )
}

fn read_invariant(fields: Fields, survives: &str) -> Invariant {
    let kinds = survives.split_whitespace();
    Invariant {
        name: fields.text(0).to_owned(),
        text: fields.text(1).to_owned(),
        survives: kinds.filter_map(|kind| kind.parse().ok()).collect(),
    }
}

fn metric_value(value: &Datum) -> MetricValue {
    match value {
        Datum::None => MetricValue::Int(0),
        Datum::Int(number) => MetricValue::Int(*number),
        Datum::Float(number) if number.is_finite() => MetricValue::Float(*number),
        Datum::Bool(flag) => MetricValue::from(*flag),
        other => MetricValue::Text(plain(other).into()),
    }
}

pub fn written(value: &MetricValue) -> String {
    match value {
        MetricValue::Int(number) => number.to_string(),
        MetricValue::Float(number) => format!("{number:.2}"),
        MetricValue::Text(text) => text.to_string(),
    }
}

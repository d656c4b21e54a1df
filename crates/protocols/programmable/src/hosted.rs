//! The system that hosts a [protocol written in Python](faultline_runtime::protocol).
//!
//! Each node runs an instance of its class. One more copy of the program, the observer, sees every
//! node's state and evaluates the invariants, the metrics and the results. All of their answers are
//! on the run's tape, so the page replays a protocol as it does any learner's program.

mod blame;
mod catalogue;
mod cause;
mod charts;
mod commands;
mod item;
mod judge;
mod live;
mod liveness;
mod mechanism;
mod narration;
mod observer;
mod process;
mod results;
mod scenery;
mod settings;
mod timeline;
mod widgets;

use std::fmt::Write as _;
use std::rc::Rc;

use faultline_runtime::code::{Datum, Program};
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::protocol::Invariant;
use faultline_runtime::{
    Interest, Lab, Latest, MetricSpec, Metrics, NodeState, Programmable, ReadCommand, Scene,
    System, SystemInfo, Values,
};
use faultline_sim::{Fault, Flight, Monitor, NodeId, Time, World};
use faultline_view::{Label, View};

use crate::host::message::{plain, readable};
pub use catalogue::install;
pub use judge::Judge;
pub use live::{lacks_live_method, live_value, live_verb};
use observer::Observer;
use process::{Line, Machine, Packet, Setup};

/// The defaults from which each hosted protocol's `SystemInfo` is built. It is not in the catalogue
/// itself.
static TEMPLATE: SystemInfo = SystemInfo::of::<Hosted>();

/// A hosted protocol's state outside its nodes.
#[derive(Clone)]
pub struct Hosted {
    setup: Rc<Setup>,
    observer: Observer,
    /// The nodes that have just called `crash()`.
    crashing: Vec<NodeId>,
    /// The nodes' latest log lines.
    lines: Latest<(NodeId, String)>,
}

/// How a protocol's run has violated an invariant; none if it has not, or for any other system.
pub fn violation<'a>(lab: &'a Lab, invariant: &str) -> Option<&'a str> {
    lab.info().protocol?;
    lab.scene::<Hosted>().system.observer.violation(invariant)
}

fn start(values: &Values, seed: u64, program: Option<Rc<dyn Program>>) -> (Hosted, World<Machine>) {
    let setup = Rc::new(Setup::new(values, program));
    let system = Hosted {
        observer: Observer::new(&setup),
        setup: Rc::clone(&setup),
        crashing: Vec::new(),
        lines: Latest::default(),
    };
    let network = system.observer.settings.network(values.span("latency"));
    let nodes = setup.names.len() as u32;
    let mut world = World::new(setup, nodes, network, seed);
    if system.observer.settings.has_fifo() {
        world.enforce_fifo();
    }
    (system, world)
}

impl Programmable for Hosted {
    fn build_with(values: &Values, seed: u64, program: Rc<dyn Program>) -> (Self, World<Machine>) {
        start(values, seed, Some(program))
    }
}

impl System for Hosted {
    type Process = Machine;

    const METRICS: &'static [MetricSpec] = &[
        MetricSpec::declared("messages_sent", "", "Messages sent."),
        MetricSpec::declared("messages_received", "", "Messages delivered."),
        MetricSpec::declared("messages_lost", "", "Messages dropped."),
    ];

    fn info() -> &'static SystemInfo {
        &TEMPLATE
    }

    fn entry(&self) -> &'static SystemInfo {
        self.setup.info
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Machine>) {
        start(values, seed, None)
    }

    fn titles(&self, _: &World<Machine>) -> [String; 2] {
        [self.setup.info.title.into(), String::new()]
    }

    fn node_name(&self, node: NodeId) -> Label {
        self.setup.names[node.index()].clone()
    }

    fn is_test_client(run: &Scene<Self>, node: NodeId) -> bool {
        run.config().class(node).is_reliable
    }

    fn command(&self, value: &Words, names: Names) -> ReadCommand<Self> {
        commands::read(&self.setup, value, names).or_else(|| commands::role_fault(value, names))
    }

    fn on_line(&mut self, world: &World<Machine>, node: NodeId, line: &Line) {
        match line {
            Line::Text(text) => self.lines.record(world.now(), (node, text.clone())),
            Line::Crashing => self.crashing.push(node),
            _ => self.observer.note_line(node, line),
        }
    }

    fn input_time(run: &Scene<Self>, _: u64) -> Option<Time> {
        (!run.system.crashing.is_empty()).then(|| run.now())
    }

    fn on_input(run: &mut Scene<Self>, _: u64) {
        for node in std::mem::take(&mut run.system.crashing) {
            // Ignore the error, since the node may have called `crash()` twice.
            let _ = run.world.apply(&Fault::Crash { node });
        }
    }

    fn observe(&mut self, world: &World<Machine>) {
        self.observer.observe(world);
    }

    fn watch(&self, monitor: &mut Monitor<Scene<Self>>) {
        for invariant in self.observer.invariants {
            let holds =
                |run: &Scene<Self>| run.system.observer.violation(&invariant.name).is_none();
            monitor.always(&invariant.name, &invariant.text, &invariant.survives, holds);
        }
        for (index, property) in self.observer.liveness.iter().enumerate() {
            let goal = move |run: &Scene<Self>| run.system.observer.liveness[index].goal();
            let Invariant {
                name,
                text,
                survives,
            } = property.declared;
            monitor.eventually_with_deadline(name, text, survives, property.within, goal);
        }
    }

    fn view(run: &Scene<Self>) -> View {
        let (mut cluster, mechanism) = mechanism::view(run);
        let id = |index: u32| run.config().find(&cluster.nodes[index as usize].name);
        settings::line_up(&mut cluster.messages, |from, to| {
            id(from)
                .zip(id(to))
                .is_some_and(|(from, to)| run.network().link(from, to).fifo)
        });
        let (headline, stage) = results::view(run);
        View {
            headline,
            stage,
            cluster,
            mechanism,
            ..View::default()
        }
    }

    fn node_title(run: &Scene<Self>, node: NodeId) -> String {
        narration::title(run, node)
    }

    fn latest_events(run: &Scene<Self>, count: usize) -> Vec<(Time, String)> {
        narration::latest(run, count)
    }

    fn interest(_: &Scene<Self>, _: &Flight<'_, Packet>) -> Interest {
        Interest::Notable
    }

    fn inspect(run: &Scene<Self>, id: NodeId, into: &mut NodeState) {
        for (name, value) in run.node(id).handlers.state.iter() {
            into.state(&plain(name), &readable(value));
        }
        for (name, value) in run.disk(id).iter() {
            into.disk(&plain(name), &readable(value));
        }
    }

    fn is_unfinished(run: &Scene<Self>, metric: &str) -> bool {
        let mut unmeasured = run.system.observer.unmeasured.iter();
        unmeasured.any(|name| name == metric)
    }

    fn metrics(run: &Scene<Self>) -> Metrics {
        let counts = run.counts();
        let names = Self::METRICS.iter().map(|spec| spec.name.into());
        let values = [counts.sent, counts.delivered, counts.dropped].map(Into::into);
        let protocol_metrics = run.system.observer.metrics.iter().cloned();
        protocol_metrics.chain(names.zip(values)).collect()
    }

    /// The nodes' log, then the metrics and the properties.
    fn text(run: &Scene<Self>) -> String {
        let mut out = String::new();
        let observer = &run.system.observer;
        // Writing to a string cannot fail.
        for (at, (node, text)) in run.system.lines.iter() {
            let at = at.as_secs_f64();
            let name = run.name(*node);
            let _ = writeln!(out, "{at:8.3} s [{name}] {text}");
        }
        for (name, value) in Self::metrics(run) {
            let _ = writeln!(out, "{name}: {}", observer::written(&value));
        }
        for invariant in observer.invariants {
            let _ = match observer.violation(&invariant.name) {
                Some(reason) => writeln!(out, "{} is violated. {reason}", invariant.name),
                None => writeln!(out, "{} holds.", invariant.name),
            };
        }
        for property in &observer.liveness {
            let _ = writeln!(out, "{}", property.summary());
        }
        out
    }
}

fn text(value: &str) -> Datum {
    Datum::Text(value.to_owned())
}

//! A run's state at one moment: the world, and the system's own state.

use std::any::Any;
use std::fmt::Write;
use std::ops::Deref;
use std::rc::Rc;

use faultline_consistency::isolation::Transaction;
use faultline_sim::property::{Quantifier, Verdict};
use faultline_sim::{
    Entry, EntryId, Fault, FaultError, Kernel, MessageId, Monitor, NodeId, Outcome, Payload,
    Process, Property, Status, Stop, Time, World,
};
use faultline_view::picture::Block;
use faultline_view::{Label, View};

use super::fault_marks::FaultMarks;
use super::outages::Outages;
use super::{
    ClusterView, CommandError, EarlyEnd, NodeState, OwnCommand, Pace, PropertyReport,
    PropertyState, System,
};
use crate::commands::{Names, Words};
use crate::typed::{CommandLine, ReadTyped};
use crate::{Metrics, SystemInfo, Values, panels};

/// The state of a run at one moment. It dereferences to its [`World`].
#[derive(Clone)]
pub struct Scene<S: System> {
    /// Nodes, network and messages.
    pub world: World<S::Process>,
    /// The system's own state.
    pub system: S,
    /// The names of all nodes there are now, in the kernel's order.
    pub names: Rc<[Label]>,
    /// The run's title and technical subtitle.
    pub(super) titles: [Label; 2],
    pub(super) outages: Outages,
    pub(super) fault_marks: FaultMarks,
}

impl<S: System> Deref for Scene<S> {
    type Target = World<S::Process>;

    fn deref(&self) -> &World<S::Process> {
        &self.world
    }
}

impl<S: System> Scene<S> {
    /// A node's name.
    pub fn name(&self, node: NodeId) -> Label {
        match self.names.get(node.index()) {
            Some(name) => name.clone(),
            None => self.system.node_name(node),
        }
    }

    /// Whether a node has crashed.
    pub fn is_down(&self, node: NodeId) -> bool {
        matches!(self.status(node), Some(Status::Down) | None)
    }

    /// Gives a node a command at the current time.
    ///
    /// # Errors
    /// The node is down.
    pub fn ask(
        &mut self,
        node: NodeId,
        command: <S::Process as Process>::Command,
    ) -> Result<(), CommandError> {
        if self.world.command(node, command) {
            return Ok(());
        }
        let name = self.name(node);
        Err(CommandError(format!("node {name} is down")))
    }

    /// Derives the titles again, after a command has changed what they describe.
    pub fn retitle(&mut self) {
        self.titles = self.system.titles(&self.world).map(Label::from);
    }

    /// The log of all nodes as text, with each line's time and the `name` of its node.
    pub fn log_text(&self, name: impl Fn(NodeId) -> Label) -> String {
        let mut out = String::new();
        for (at, node, line) in self.log() {
            // Writing to a `String` cannot fail.
            let _ = writeln!(out, "{:8.3} s [{}] {line}", at.as_secs_f64(), name(*node));
        }
        out
    }
}

/// A scene with a monitor for its properties.
#[derive(Clone)]
pub(super) struct MonitoredScene<S: System> {
    scene: Scene<S>,
    monitor: Monitor<Scene<S>>,
    /// How many lines of the log the system has seen.
    lines: u64,
    /// How many [inputs](System::input_time) it has taken.
    inputs: u64,
}

impl<S: System> MonitoredScene<S> {
    pub(super) fn new((system, world): (S, World<S::Process>)) -> Self {
        let mut monitor = Monitor::default();
        system.watch(&mut monitor);
        let mut watched = Self {
            scene: Scene {
                names: Rc::default(),
                outages: Outages::default(),
                fault_marks: FaultMarks::new(&world),
                titles: system.titles(&world).map(Label::from),
                world,
                system,
            },
            monitor,
            lines: 0,
            inputs: 0,
        };
        watched.observe();
        watched
    }

    /// Applies a command.
    fn change<R>(&mut self, change: impl FnOnce(&mut Scene<S>) -> R) -> R {
        let injected = self.scene.outages.injected;
        let result = change(&mut self.scene);
        if self.scene.outages.injected != injected {
            self.monitor.restart_deadlines(&self.scene.world);
        }
        self.observe();
        if cfg!(feature = "view") {
            let mut marks = std::mem::take(&mut self.scene.fault_marks);
            marks.update(&self.scene.world, &|node| self.scene.title(node));
            self.scene.fault_marks = marks;
        }
        result
    }

    /// Lets the system's recorders and the property monitor observe the latest event or command.
    fn observe(&mut self) {
        let Scene {
            world,
            system,
            names,
            ..
        } = &mut self.scene;
        if names.len() != world.node_count() as usize {
            *names = world.ids().map(|id| system.node_name(id)).collect();
        }
        for (_, node, line) in world.log_after(self.lines) {
            system.on_line(world, *node, line);
        }
        self.lines = world.line_count();
        system.observe(world);
        self.monitor.observe(&self.scene, &self.scene.world);
    }
}

/// One of a system's own commands: an [`OwnCommand`] with its type erased.
pub(super) type SystemCommand = Rc<dyn Any>;

/// A type-erased scene, so that the lab is compiled once for all systems. Keep each method thin,
/// because it is compiled once per system.
pub(super) trait DynScene {
    fn info(&self) -> &'static SystemInfo;
    fn as_any(&self) -> &dyn Any;
    fn fork(&self) -> Box<dyn DynScene>;
    /// The commands that the system schedules by itself.
    fn script(&self, values: &Values) -> Vec<(Time, SystemCommand)>;

    fn kernel(&self) -> &Kernel;
    fn keep_entries_from(&mut self, id: EntryId);
    fn drain_entries(&mut self, into: &mut Vec<Entry>);
    fn size_bytes(&self) -> usize;
    /// How many inputs have been taken, and when the next is due.
    fn inputs(&self) -> (u64, Option<Time>);
    /// Runs at most one event.
    fn run_one(&mut self, until: Time) -> Outcome;
    fn apply_fault(&mut self, fault: &Fault) -> Result<(), FaultError>;
    fn apply_system_command(&mut self, erased: &SystemCommand) -> Result<(), CommandError>;

    /// The names of the nodes there are now.
    fn names(&self) -> &Rc<[Label]>;
    /// The name of a node, which need not exist yet.
    fn node_name(&self, node: NodeId) -> Label;
    fn possible_nodes(&self, at_start: u32, placed: &[&SystemCommand]) -> u32;
    fn read(&self, words: &Words, names: Names) -> Option<Result<SystemCommand, CommandError>>;
    fn write(&self, erased: &SystemCommand) -> String;
    fn typed(&self, line: &CommandLine) -> ReadTyped;
    fn is_awaited(&self) -> bool;
    fn is_unfinished(&self, metric: &str) -> bool;
    fn early_end(&self) -> Option<EarlyEnd>;
    fn transactions(&self) -> Vec<Transaction>;
    fn buys_machines(&self) -> bool;
    fn is_test_client(&self, node: NodeId) -> bool;

    fn view(&self) -> View;
    fn node_title(&self, node: NodeId) -> String;
    fn latest_events(&self, count: usize) -> Vec<(Time, String)>;
    fn narrate(&self, entry: &Entry) -> Option<String>;
    fn pace(&self) -> Option<Pace>;
    fn metrics(&self) -> Metrics;
    fn properties(&self) -> Vec<PropertyReport>;
    /// See [`Monitor::work_done`].
    fn work_done(&self) -> Vec<Option<bool>>;
    fn text(&self) -> String;
    fn inspect(&self, node: NodeId, into: &mut NodeState);
    /// Calls back with every timer of a node, and when it is due.
    fn timers(&self, node: NodeId, each: &mut dyn FnMut(&dyn Payload, Time));
    /// If the message is in flight, calls back with its payload, receiver, send time and arrival
    /// time.
    fn flight(&self, id: MessageId, found: &mut dyn FnMut(&dyn Payload, NodeId, Time, Time));
}

impl<S: System> DynScene for MonitoredScene<S> {
    fn info(&self) -> &'static SystemInfo {
        self.scene.system.entry()
    }

    fn as_any(&self) -> &dyn Any {
        &self.scene
    }

    fn fork(&self) -> Box<dyn DynScene> {
        Box::new(self.clone())
    }

    fn script(&self, values: &Values) -> Vec<(Time, SystemCommand)> {
        let script = self.scene.system.script(values).into_iter();
        script
            .map(|(at, scripted)| (at, Rc::new(scripted) as SystemCommand))
            .collect()
    }

    fn kernel(&self) -> &Kernel {
        &self.scene.world
    }

    fn keep_entries_from(&mut self, id: EntryId) {
        self.scene.world.keep_entries_from(id);
    }

    fn drain_entries(&mut self, into: &mut Vec<Entry>) {
        self.scene.world.drain_entries(into);
    }

    fn size_bytes(&self) -> usize {
        self.scene.world.size_bytes() + self.scene.system.size_bytes()
    }

    fn inputs(&self) -> (u64, Option<Time>) {
        (self.inputs, S::input_time(&self.scene, self.inputs))
    }

    fn run_one(&mut self, until: Time) -> Outcome {
        let input = S::input_time(&self.scene, self.inputs).filter(|due| *due <= until);
        let mut outcome = self.scene.world.run_until(input.unwrap_or(until), 1);
        if input.is_some() && outcome.events == 0 {
            S::on_input(&mut self.scene, self.inputs);
            self.inputs += 1;
            outcome.events = 1;
            outcome.stop = Stop::Budget;
        }
        // Observe only after an event, so that a run does not depend on where its cursor has
        // stopped.
        if outcome.events > 0 {
            self.observe();
        }
        outcome
    }

    fn apply_fault(&mut self, fault: &Fault) -> Result<(), FaultError> {
        self.change(|scene| scene.apply_user_fault(fault))
    }

    fn apply_system_command(&mut self, erased: &SystemCommand) -> Result<(), CommandError> {
        self.change(|scene| (command::<S>(erased).apply)(scene))
    }

    fn names(&self) -> &Rc<[Label]> {
        &self.scene.names
    }

    fn node_name(&self, node: NodeId) -> Label {
        self.scene.name(node)
    }

    fn possible_nodes(&self, at_start: u32, placed: &[&SystemCommand]) -> u32 {
        let placed: Vec<_> = placed
            .iter()
            .map(|erased| &*command::<S>(erased).text)
            .collect();
        self.scene.system.node_count(at_start, &placed)
    }

    fn read(&self, words: &Words, names: Names) -> Option<Result<SystemCommand, CommandError>> {
        let read = self.scene.system.command(words, names)?;
        Some(read.map(|command| Rc::new(command) as SystemCommand))
    }

    fn write(&self, erased: &SystemCommand) -> String {
        command::<S>(erased).text.clone()
    }

    fn typed(&self, line: &CommandLine) -> ReadTyped {
        if cfg!(feature = "text") {
            S::typed(&self.scene, line)
        } else {
            None
        }
    }

    fn is_awaited(&self) -> bool {
        S::is_awaited(&self.scene)
    }

    fn is_unfinished(&self, metric: &str) -> bool {
        S::is_unfinished(&self.scene, metric)
    }

    fn early_end(&self) -> Option<EarlyEnd> {
        S::early_end(&self.scene)
    }

    fn transactions(&self) -> Vec<Transaction> {
        S::transactions(&self.scene)
    }

    fn buys_machines(&self) -> bool {
        self.scene.system.buys_machines()
    }

    fn is_test_client(&self, node: NodeId) -> bool {
        S::is_test_client(&self.scene, node)
    }

    fn view(&self) -> View {
        if !cfg!(feature = "view") {
            return View::default();
        }
        let mut view = S::view(&self.scene);
        if view.cluster.nodes.is_empty() {
            let cluster = ClusterView::of(&self.scene).timers("next timer", |_| true);
            view.cluster = cluster.build();
        }
        if view.stage.root == Block::default() {
            view.stage = panels::figures(self.info(), &S::metrics(&self.scene));
        }
        let [title, term] = if view.title.is_empty() {
            self.scene.titles.clone()
        } else {
            [view.title, view.term]
        };
        View {
            title,
            term,
            ..view
        }
    }

    fn node_title(&self, node: NodeId) -> String {
        self.scene.title(node)
    }

    fn latest_events(&self, count: usize) -> Vec<(Time, String)> {
        if cfg!(feature = "view") {
            S::latest_events(&self.scene, count)
        } else {
            Vec::new()
        }
    }

    fn narrate(&self, entry: &Entry) -> Option<String> {
        cfg!(feature = "view").then(|| S::narrate(&self.scene, entry))?
    }

    fn pace(&self) -> Option<Pace> {
        cfg!(feature = "view").then(|| super::pace::of(&self.scene))?
    }

    fn metrics(&self) -> Metrics {
        S::metrics(&self.scene)
    }

    fn properties(&self) -> Vec<PropertyReport> {
        let verdicts = self.monitor.verdicts_at(self.scene.now());
        let report = |(property, verdict): (&Property<_>, _)| PropertyReport {
            name: property.name(),
            text: property.text(),
            kind: kind(property.quantifier()),
            survives: property.survives(),
            within: property.within(&self.scene),
            state: state(verdict),
        };
        verdicts.map(report).collect()
    }

    fn work_done(&self) -> Vec<Option<bool>> {
        self.monitor.work_done().collect()
    }

    fn text(&self) -> String {
        if cfg!(feature = "text") {
            S::text(&self.scene)
        } else {
            String::new()
        }
    }

    fn inspect(&self, node: NodeId, into: &mut NodeState) {
        S::inspect(&self.scene, node, into);
    }

    fn timers(&self, node: NodeId, each: &mut dyn FnMut(&dyn Payload, Time)) {
        for (_, timer, due) in self.scene.world.timers(node) {
            each(timer, due);
        }
    }

    fn flight(&self, id: MessageId, found: &mut dyn FnMut(&dyn Payload, NodeId, Time, Time)) {
        let mut flights = self.scene.world.in_flight();
        if let Some(flight) = flights.find(|flight| flight.id == id) {
            found(flight.message, flight.to, flight.sent, flight.arrives);
        }
    }
}

/// Downcasts a command to its system's type.
fn command<S: System>(erased: &SystemCommand) -> &OwnCommand<S> {
    erased
        .downcast_ref()
        .expect("a run has only its own system's commands")
}

fn kind(quantifier: Quantifier) -> &'static str {
    match quantifier {
        Quantifier::Always => "always",
        Quantifier::Eventually => "eventually",
        Quantifier::Sometimes => "sometimes",
    }
}

fn state(verdict: Verdict) -> PropertyState {
    match verdict {
        Verdict::Open => PropertyState::Open,
        Verdict::Holds(moment) => PropertyState::Held { at: moment.time },
        Verdict::Violated(moment) => PropertyState::Violated { at: moment.time },
    }
}

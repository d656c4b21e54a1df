//! The traits that a system implements.

use std::rc::Rc;

use faultline_consistency::isolation::Transaction;
use faultline_sim::{
    Entry, Fault, FaultError, Flight, Limits, Monitor, NodeId, Process, Time, World,
};
use faultline_view::paint::node_name;
use faultline_view::{Label, View};

use super::{CommandError, EarlyEnd, Interest, NodeState, Scene};
use crate::code::Program;
use crate::commands::{Names, Words};
use crate::typed::{CommandLine, ReadTyped};
use crate::{MetricSpec, Metrics, SystemInfo, Values};

/// Connects a protocol, which is a [`Process`], to the [`Lab`](super::Lab) that runs it.
///
/// The value holds the run's state outside the nodes: mostly [recorders](crate::record), which
/// [`observe`](System::observe) updates. It is cloned into every checkpoint, so rewinding restores
/// it; put large tables behind an `Rc`.
///
/// A system needs this trait, a [`SystemInfo`] and one line in the catalogue.
pub trait System: Clone + 'static {
    /// The protocol that the nodes run.
    type Process: Process + 'static;

    /// The metrics with their meanings; [`metrics!`](crate::metrics) declares them together with
    /// how they are read.
    const METRICS: &'static [MetricSpec] = &[];

    /// Tighter limits on the trace and the checkpoints, for a system whose ordinary runs have
    /// millions of events. A page also replays such a run over several frames.
    const HEAVY: Option<Limits> = None;

    /// The system's entry in the catalogue.
    fn info() -> &'static SystemInfo;

    /// The catalogue entry for this particular run. Override it in a type that implements several
    /// systems.
    fn entry(&self) -> &'static SystemInfo {
        Self::info()
    }

    /// The run at time 0.
    fn build(values: &Values, seed: u64) -> (Self, World<Self::Process>);

    /// The run's title and technical subtitle, which distinguish it in a comparison.
    fn titles(&self, world: &World<Self::Process>) -> [String; 2] {
        let _ = world;
        [Self::info().title.into(), String::new()]
    }

    /// The commands that the parameters schedule, such as an outage. Each applies before any user's
    /// command at the same time.
    fn script(&self, values: &Values) -> Vec<(Time, OwnCommand<Self>)> {
        let _ = values;
        Vec::new()
    }

    /// A node's display name. It must also cover nodes that commands may add later.
    fn node_name(&self, node: NodeId) -> Label {
        (node.0 + 1).to_string().into()
    }

    /// The maximum number of nodes that the run can have, given the number at the start and the
    /// system's own commands in `placed`, which may add nodes.
    fn node_count(&self, at_start: u32, placed: &[&str]) -> u32 {
        let _ = placed;
        at_start
    }

    /// Whether a node only tests the others, as a workload's client does. The fault search aims no
    /// fault at it.
    fn is_test_client(run: &Scene<Self>, node: NodeId) -> bool {
        let _ = (run, node);
        false
    }

    /// Whether a program may add nodes later, so that a fault may name a node that does not exist
    /// yet.
    fn buys_machines(&self) -> bool {
        false
    }

    /// Parses one of the system's own commands; `None` if the verb is unknown.
    fn command(&self, words: &Words, names: Names) -> ReadCommand<Self> {
        let _ = (words, names);
        None
    }

    /// Handles a terminal line that [`SystemInfo::guide`] does not list. None if it is unknown;
    /// then it may still be a command.
    fn typed(run: &Scene<Self>, line: &CommandLine) -> ReadTyped {
        let _ = (run, line);
        None
    }

    /// Whether a typed command is still waiting for its response.
    fn is_awaited(run: &Scene<Self>) -> bool {
        let _ = run;
        false
    }

    /// Whether a metric has no result yet, such as a duration that only counts the time so far.
    fn is_unfinished(run: &Scene<Self>, metric: &str) -> bool {
        let _ = (run, metric);
        false
    }

    /// When and why the run stopped doing its work, for a system that a failure can halt.
    fn early_end(run: &Scene<Self>) -> Option<EarlyEnd> {
        let _ = run;
        None
    }

    /// The transaction history, for the isolation checker.
    fn transactions(run: &Scene<Self>) -> Vec<Transaction> {
        let _ = run;
        Vec::new()
    }

    /// When the input with this index arrives from outside the simulation, such as a line that a
    /// real process wrote. Inputs are numbered from 0 in order of time. Each counts as an event,
    /// and follows the kernel's own events of the same time.
    fn input_time(run: &Scene<Self>, index: u64) -> Option<Time> {
        let _ = (run, index);
        None
    }

    /// Applies the external input with this index; see [`input_time`](System::input_time).
    fn on_input(run: &mut Scene<Self>, index: u64) {
        let _ = (run, index);
    }

    /// Reacts to a fault that the user has just injected.
    fn on_fault(run: &mut Scene<Self>, fault: &Fault) {
        let _ = (run, fault);
    }

    /// Called for each line that a node logged during the last event or command.
    fn on_line(
        &mut self,
        world: &World<Self::Process>,
        node: NodeId,
        line: &<Self::Process as Process>::Line,
    ) {
        let _ = (world, node, line);
    }

    /// Updates the recorders after every event and command. It must be deterministic, and cheap
    /// when nothing relevant has changed.
    fn observe(&mut self, world: &World<Self::Process>) {
        let _ = world;
    }

    /// Registers the system's safety, liveness and reachability properties.
    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        let _ = monitor;
    }

    /// Registers this particular run's properties. Override it if they depend on the run, as when a
    /// program declares them.
    fn watch(&self, monitor: &mut Monitor<Scene<Self>>) {
        Self::properties(monitor);
    }

    /// Describes the current state for drawing, up to sixty times a second. Parts left empty
    /// default to the run's [title](System::titles), a plain cluster and the charted metrics.
    fn view(run: &Scene<Self>) -> View {
        let _ = run;
        View::default()
    }

    /// A node's name at the start of a sentence: "Server 2", "The client" or "Alice".
    fn node_title(run: &Scene<Self>, node: NodeId) -> String {
        let mut title = node_name(&run.name(node));
        if title.bytes().all(|byte| byte.is_ascii_lowercase()) {
            return format!("The {title}");
        }
        if let Some(initial) = title.get_mut(..1) {
            initial.make_ascii_uppercase();
        }
        title
    }

    /// Up to `count` of the latest notable events, newest first, each as a sentence in the present
    /// tense. They come from recorders or from [the log](Scene::narrate_log).
    fn latest_events(run: &Scene<Self>, count: usize) -> Vec<(Time, String)> {
        run.narrate_log(count, |node, line| {
            Some(format!("{} logs “{line}”.", run.title(node)))
        })
    }

    /// Describes a past trace entry, such as a command or a message, that
    /// [`latest_events`](System::latest_events) does not cover. Faults get a default sentence;
    /// return an empty string to suppress it.
    fn narrate(run: &Scene<Self>, entry: &Entry) -> Option<String> {
        let _ = (run, entry);
        None
    }

    /// How much playback slows down for a message that would be too quick to see.
    fn interest(
        run: &Scene<Self>,
        flight: &Flight<'_, <Self::Process as Process>::Message>,
    ) -> Interest {
        let _ = (run, flight);
        Interest::Routine
    }

    /// Reports a node's volatile and durable state to the inspector. The runtime adds its timers,
    /// and hides the volatile state while it is down.
    fn inspect(scene: &Scene<Self>, node: NodeId, into: &mut NodeState) {
        let _ = (scene, node, into);
    }

    /// The metrics, in the order of [`METRICS`](System::METRICS).
    fn metrics(scene: &Scene<Self>) -> Metrics;

    /// The run as text, as the command line prints it: by default the log of all nodes.
    fn text(scene: &Scene<Self>) -> String {
        scene.log_text(|node| scene.name(node))
    }

    /// The value's approximate size, which bounds the memory of checkpoints. The default allows for
    /// a few recorders.
    fn size_bytes(&self) -> usize {
        size_of::<Self>() + RECORDERS_BYTES
    }
}

/// The approximate size of a typical system's recorders.
const RECORDERS_BYTES: usize = 20_000;

/// A system that can call a learner's program.
pub trait Programmable: System {
    /// The run at time 0, with a program.
    fn build_with(
        values: &Values,
        seed: u64,
        program: Rc<dyn Program>,
    ) -> (Self, World<Self::Process>);
}

/// The result of parsing a system's own command; `None` if the verb is unknown.
pub type ReadCommand<S> = Option<Result<OwnCommand<S>, CommandError>>;

/// Applies a command to a run.
type Apply<S> = Rc<dyn Fn(&mut Scene<S>) -> Result<(), CommandError>>;

/// One of a system's own commands.
#[derive(Clone)]
pub struct OwnCommand<S: System> {
    /// Its normal form, which parses back to the same command.
    pub text: String,
    pub(super) apply: Apply<S>,
}

impl<S: System> OwnCommand<S> {
    /// A command with the normal form `text`, which `apply` carries out or refuses.
    pub fn new(
        text: impl Into<String>,
        apply: impl Fn(&mut Scene<S>) -> Result<(), CommandError> + 'static,
    ) -> Self {
        Self {
            text: text.into(),
            apply: Rc::new(apply),
        }
    }

    /// A fault, for a [script](System::script). Use [`OwnCommand::outage`] if the script also
    /// repairs it.
    pub fn fault(text: impl Into<String>, fault: Fault) -> Self {
        Self::new(text, move |run| {
            let refused = |error: FaultError| CommandError(error.to_string());
            run.world.apply(&fault).map_err(refused)
        })
    }

    /// Parses `<verb> <node>` into a command that gives `ask` to that node.
    ///
    /// # Errors
    /// The words name no node.
    pub fn for_node(
        words: &Words,
        names: Names,
        ask: <S::Process as Process>::Command,
    ) -> Result<Self, CommandError> {
        let verb = words.verb();
        let [node] = words.arguments(&format!("{verb} <node>"))?;
        let node = names.node(node)?;
        let text = format!("{verb} {}", names.of(node));
        Ok(Self::new(text, move |run| run.ask(node, ask.clone())))
    }
}

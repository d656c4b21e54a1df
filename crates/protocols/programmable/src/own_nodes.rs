//! The lab: every node runs a learner's program, and a checker verifies its responses to clients.
//!
//! Messages are those of [Maelstrom](https://github.com/jepsen-io/maelstrom), so the well-known
//! challenges that were written for it are workloads here, and the same program runs there.

mod activity;
pub mod checkers;
mod commands;
mod hub;
mod knowledge;
mod lanes;
mod mechanism;
mod narration;
mod picture;
mod playground;
mod profile;
pub mod raft_checkers;
mod replicas;
mod roles;
mod variables;
mod verdict;
mod wording;

use std::rc::Rc;

use faultline_consistency::linearizability::Model;
use faultline_runtime::code::{CodeSpec, Datum, Program};
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::text::shortened;
use faultline_runtime::traffic::Percentiles;
use faultline_runtime::{
    Interest, Lab, NodeState, OwnCommand, Programmable, ReadCommand, Scene, System, SystemInfo,
    Values, metrics,
};
use faultline_sim::{Entry, Fault, Flight, Monitor, Network, NodeId, Span, Time, World};
use faultline_view::{Label, View};

use crate::host::finding::watch;
use crate::host::judge::Judge;
use crate::host::process::{self, Line, Node};
pub use crate::host::server::NEEDS_SERVICES;
use crate::host::settings::{Cables, Role, Settings};
use crate::host::workload::Workload;
use crate::host::{self, faults, rate};
pub use crate::host::{message, program};
use activity::Activity;
use knowledge::Knowledge;
use message::{Body, plain};
use profile::{OfferedWorkload, Params};
use program::{BUILTINS, FUNCTIONS};
use replicas::Replicas;
use wording::Wording;

/// This system's entry in the registry of systems.
pub static INFO: SystemInfo = SystemInfo {
    name: "lab",
    title: "Programmable nodes",
    summary: "Every node runs your program, clients send it requests, and a checker verifies the responses.",
    params: Params::PARAMS,
    commands: &[
        commands::TELL,
        commands::ASK,
        commands::PEER_DUPLICATION,
        rate::SPEC,
    ],
    charts: &["commands_processed", "messages_sent", "latency_ms_p50"],
    compares: &["passed", "messages_per_op", "latency_ms_p50"],
    duration: Span::from_secs(20),
    code: Some(CodeSpec {
        functions: FUNCTIONS,
        builtins: BUILTINS,
        needs: |_| None,
        rank_by: None,
        start: Lab::start_with::<OwnNodes>,
    }),
    store: Some(Model::Register),
    playground: playground::PLAYGROUND,
    ..SystemInfo::of::<OwnNodes>()
};

/// The `lab` system: the judge, its verdict, and the history that the views show.
#[derive(Clone, Debug)]
pub struct OwnNodes {
    judge: Judge,
    replicas: Replicas,
    activity: Activity,
    /// The program's first mistake.
    mistake: Option<Wording>,
    /// A node that did not answer its final read.
    silent: Option<NodeId>,
    /// A warning about the first response with an extra field, which this system accepts but
    /// Maelstrom would reject.
    extra_field: Option<String>,
}

impl OwnNodes {
    fn start(
        values: &Values,
        seed: u64,
        program: Option<Rc<dyn Program>>,
    ) -> (Self, World<Node<Self>>) {
        let mut settings = Settings::read(values);
        let mut network = Network::around(settings.latency);
        if values.read::<OfferedWorkload>("workload") != OfferedWorkload::None {
            settings.add_clients(1..=settings.nodes);
        }
        if values.read("services") {
            network.confine_faults(settings.node_count());
            settings.add_services();
        }
        if settings.cables != Cables::All {
            let neighbours = |node| settings.neighbours(node).collect();
            network.set_wiring(settings.servers().map(neighbours).collect());
        }
        // Allow a node enough messages to forward every request to every node, and to acknowledge
        // as many.
        settings.allow_per_request(2 * settings.clients);
        settings.program = program;
        let count = settings.node_count();
        let judge = Judge::new(settings);
        let world = World::new(Rc::clone(&judge.settings), count, network, seed);
        let system = Self {
            replicas: Replicas::new(judge.settings.nodes),
            judge,
            activity: Activity::default(),
            mistake: None,
            silent: None,
            extra_field: None,
        };
        (system, world)
    }

    /// How long the requests took; for a broadcast, how long the values took to reach every node.
    fn latencies(&self) -> Percentiles {
        if self.judge.settings.workload != Workload::Broadcast {
            return self.judge.latencies.percentiles().unwrap_or_default();
        }
        let [p50, p95, p99] = [0.5, 0.95, 0.99].map(|share| self.replicas.latency(share));
        Percentiles { p50, p95, p99 }
    }
}

impl Programmable for OwnNodes {
    fn build_with(
        values: &Values,
        seed: u64,
        program: Rc<dyn Program>,
    ) -> (Self, World<Node<Self>>) {
        Self::start(values, seed, Some(program))
    }
}

fn extra_field(response: &Body, settings: &Settings) -> Option<String> {
    let kind = response.kind();
    let expected = settings.workload.field(kind.strip_suffix("_ok")?);
    let field = shortened(response.extra_field(expected.map(|field| field.name))?, 20);
    let note = format!("Maelstrom would reject the extra field {field} in {kind}.");
    settings.program.is_some().then_some(note)
}

/// The entries of `node.state` that are numbers or collections, as metrics such as `n1:votes`.
fn state_metrics(run: &Scene<OwnNodes>) -> Vec<(Label, f64)> {
    let of_node = |id: NodeId| {
        let numbers = run.node(id).state().iter().filter_map(|(name, value)| {
            let number = match value {
                Datum::Int(value) => *value as f64,
                Datum::Float(value) if value.is_finite() => *value,
                Datum::Bool(value) => f64::from(u8::from(*value)),
                Datum::List(items) => items.len() as f64,
                Datum::Dict(entries) => entries.len() as f64,
                _ => return None,
            };
            Some((format!("{}:{}", run.name(id), plain(name)).into(), number))
        });
        numbers.collect::<Vec<_>>()
    };
    run.config().servers().flat_map(of_node).collect()
}

impl System for OwnNodes {
    crate::host::system_basics!();

    metrics! { |run|
        /// 1 if the checker accepted the run, otherwise 0.
        "passed" = run.system.verdict().0;

        /// 1 if the linearizability checker ran out of budget: the run neither passed nor failed.
        "undecided" = run.system.is_undecided();

        /// Why the run passed or failed.
        "reason" = Label::from(run.system.verdict().1.reason);

        /// Client requests that were answered.
        "commands_processed" = run.system.judge.succeeded;

        /// Client requests that were rejected or timed out.
        "errors" = run.system.judge.failed;

        /// Acknowledged broadcast values that have not reached every node.
        "unheard" = Knowledge::of(run).missing(&run.system.replicas).count();

        /// Messages between nodes per client request.
        "messages_per_op" = run.system.judge.messages_per_op();

        /// Median request latency. For a broadcast, the time that a value takes to reach every
        /// node.
        "latency_ms_p50" ["ms"] = run.system.latencies().p50;

        /// p95 latency: 1 request in 20 is slower than this.
        "latency_ms_p95" ["ms"] = run.system.latencies().p95;

        /// The longest time that a broadcast value took to reach every node.
        "spread_ms_max" ["ms"] = run.system.replicas.latency(1.0);

        /// Messages sent by nodes and clients.
        "messages_sent" = run.counts().sent;

        /// Messages delivered.
        "messages_received" = run.counts().delivered;

        /// Messages dropped.
        "messages_lost" = run.counts().dropped;

        for (name, value) in (state_metrics(run)) {
            /// An entry of node.state: its value if it is a number, or the length of a list or
            /// dictionary.
            "state.<name>" = value;
        }
    }

    fn script(&self, _: &Values) -> Vec<(Time, OwnCommand<Self>)> {
        let settings = &self.judge.settings;
        let half = settings.nodes.div_ceil(2);
        // Each client stays with its own node.
        let clients = settings.nodes..settings.nodes + half.min(settings.clients);
        let groups = vec![(0..half).chain(clients).map(NodeId).collect()];
        faults::script(settings, vec![Fault::Partition { groups }])
    }

    fn command(&self, words: &Words, names: Names) -> ReadCommand<Self> {
        Some(match words.verb() {
            "rate" => rate::read(words, |system: &mut Self| &mut system.judge),
            "tell" => commands::tell(words, names),
            "ask" => commands::ask(words, names),
            "peer-duplication" => commands::peer_duplication(words),
            _ => return roles::read(words, names),
        })
    }

    fn on_line(&mut self, world: &World<Node<Self>>, node: NodeId, line: &Line) {
        let now = world.now();
        let settings = world.config();
        self.judge.record::<Self>(world, node, line);
        self.activity.record(now, node, line, settings);
        match (line, self.judge.latest_of(node)) {
            (Line::Received(from, body), _) => match settings.role(node) {
                Role::Server if settings.is_client(*from) => {
                    self.replicas.on_request(now, node, body)
                }
                Role::Server => self.replicas.on_gossip(now, node, body),
                Role::Client(_) if self.extra_field.is_none() => {
                    self.extra_field = extra_field(body, settings)
                }
                _ => {}
            },
            (Line::Completed { .. }, Some(request)) if request.is_ok() => {
                self.replicas.on_success(now, request, settings.workload);
            }
            (Line::Done, Some(request)) if request.is_final && !request.is_ok() => {
                self.silent.get_or_insert(request.node);
            }
            _ => {}
        }
    }

    fn observe(&mut self, world: &World<Node<Self>>) {
        self.judge.observe(world);
        self.replicas.forget_stopped(world);
        self.keep_mistake();
        self.activity.observe(world, &self.judge, &self.replicas);
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        watch(
            monitor,
            |run| run.system.is_right(),
            |run| run.system.goal(),
        );
    }

    fn view(run: &Scene<Self>) -> View {
        picture::view(run)
    }

    fn latest_events(run: &Scene<Self>, count: usize) -> Vec<(Time, String)> {
        narration::latest(run, count)
    }

    fn narrate(run: &Scene<Self>, entry: &Entry) -> Option<String> {
        narration::of_entry(run, entry)
    }

    fn interest(run: &Scene<Self>, flight: &Flight<'_, Body>) -> Interest {
        mechanism::interest(run, flight)
    }

    fn inspect(run: &Scene<Self>, id: NodeId, into: &mut NodeState) {
        process::inspect(run, id, into);
    }

    /// The programs' log, and the verdict.
    fn text(run: &Scene<Self>) -> String {
        let log = host::narration::log(&run.system.judge);
        // Without clients, only a message storm can be held against a run.
        if run.config().clients == 0 {
            return match &run.system.mistake {
                Some(mistake) => format!("{log}\nnot passed: {}\n", mistake.reason),
                None => format!("{log}messages sent: {}\n", run.counts().sent),
            };
        }
        let (passed, Wording { reason, .. }) = run.system.verdict();
        let verdict = if passed {
            "passed"
        } else if run.system.is_undecided() {
            "undecided"
        } else {
            "not passed"
        };
        let note = run.system.extra_field.as_ref();
        let note = note.map_or(String::new(), |note| format!("note: {note}\n"));
        log + &format!("\n{note}{verdict}: {reason}\n")
    }
}

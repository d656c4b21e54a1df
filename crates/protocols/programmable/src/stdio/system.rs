//! The `stdio` system, which merges the nodes' output with the test's own schedule.

use std::rc::Rc;

use faultline_consistency::isolation::Transaction;
use faultline_runtime::code::{CodeSpec, Program};
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::{
    Lab, NodeState, Programmable, ReadCommand, Scene, System, SystemInfo, Values, metrics,
};
use faultline_sim::{
    Entry, Fault, Kind, Latency, Link, Monitor, NodeId, Purpose, Span, Stream, Time, World,
};
use faultline_view::{Label, View};

use super::generator::Generator;
use super::outages::Outages;
use super::profile::Params;
use super::schedule::{self, Phase};
use super::setup::{self, Setup};
use super::{commands, picture, transcript};
use crate::host::finding::{Category, Verdict, watch};
use crate::host::judge::Judge;
use crate::host::message::Body;
use crate::host::process::{self, Line, Node};
use crate::host::{narration, workload};

pub static INFO: SystemInfo = SystemInfo {
    name: "stdio",
    title: "Your own program",
    summary: "Every node is a program in any language, tested with one of Maelstrom's workloads.",
    params: Params::PARAMS,
    commands: &[commands::ISOLATE, commands::RING],
    charts: &["commands_processed", "messages_per_op", "latency_ms_p50"],
    duration: Span::from_secs(80),
    code: Some(CodeSpec {
        functions: &[],
        builtins: &[],
        needs: |_| None,
        rank_by: None,
        start: Lab::start_with::<Stdio>,
    }),
    ..SystemInfo::of::<Stdio>()
};

pub type Cluster = World<Node<Stdio>>;

#[derive(Clone, Debug)]
pub struct Stdio {
    pub params: Params,
    pub judge: Judge,
    pub verdict: Verdict,
    pub setup: Setup,
    pub phase: Phase,
    pub generator: Generator,
    pub outages: Outages,
    /// Decides when the next request is sent, and by which client.
    pub random: Stream,
    /// This field and the next two mean the same as their namesakes in
    /// [`Progress`](super::Progress).
    pub workload: Option<(Time, Time)>,
    pub final_reads: Option<Time>,
    pub silent: Option<(NodeId, &'static str)>,
    /// When the command `ring` was given.
    pub rings: Vec<Time>,
    /// For each server, how many messages it has sent and received.
    pub traffic: Vec<(u64, u64)>,
    transcript: Option<Rc<dyn Program>>,
    /// How many of the transcript's outputs have been sent.
    outputs: u64,
}

impl Stdio {
    fn start(values: &Values, seed: u64, transcript: Option<Rc<dyn Program>>) -> (Self, Cluster) {
        let params = Params::read(values);
        let judge = Judge::new(params.settings(values));
        let settings = Rc::clone(&judge.settings);
        let count = judge.settings.node_count();
        let mut world = World::new(settings, count, params.network(), seed);
        let system = Self {
            params,
            judge,
            verdict: Verdict::Running,
            setup: Setup::new(&params, &mut world),
            phase: Phase::Starting,
            generator: Generator::new(seed, &params),
            outages: Outages::default(),
            random: Stream::derive(seed, Purpose::Workload, 1),
            workload: None,
            final_reads: None,
            silent: None,
            rings: Vec::new(),
            traffic: vec![(0, 0); params.nodes as usize],
            transcript,
            outputs: 0,
        };
        (system, world)
    }

    pub fn end(&mut self, verdict: Verdict) {
        if self.phase != Phase::Over && self.verdict.is_right() {
            self.verdict = verdict;
        }
        self.phase = Phase::Over;
    }

    pub fn reason(&self) -> String {
        match &self.verdict {
            Verdict::Running => "The test has not finished.".into(),
            verdict => verdict.reason(&self.judge.settings, Time::ZERO),
        }
    }

    fn output_time(&self) -> Option<Time> {
        transcript::time(self.transcript.as_deref()?, self.outputs)
    }
}

/// Sends a message from outside any handler.
pub fn inject(world: &mut Cluster, from: NodeId, to: NodeId, body: Body) {
    // The world would apply the default link's latency, but clients' messages take no time, so swap
    // the link for this send.
    let usual = *world.network().default_link();
    if world.config().is_client(from.max(to)) {
        let instant = Link::new(Latency::Constant(Span::ZERO));
        world.network_mut().set_default_link(instant);
    }
    world.send(from, to, body);
    world.network_mut().set_default_link(usual);
}

fn send_output(run: &mut Scene<Stdio>) {
    let Scene { world, system, .. } = run;
    let recorded = system.transcript.as_deref();
    let output = recorded.and_then(|recorded| transcript::message(recorded, system.outputs));
    system.outputs += 1;
    let servers = world.config().nodes;
    let all = world.node_count();
    let Some((from, to, body)) = output.filter(|(from, to, _)| from.0 < servers && to.0 < all)
    else {
        return;
    };
    system.traffic[from.index()].0 += 1;
    system.on_line(world, from, &Line::Sent(to, body.clone()));
    inject(world, from, to, body.clone());
    system.setup.on_sent(from, world);
    system.setup.hold_messages(to, world);
    if to == setup::sender(world.config())
        && let Some(finding) = system.setup.on_reply(from, &body, world)
    {
        system.end(Verdict::Incorrect(Rc::new(finding)));
    }
}

impl Programmable for Stdio {
    fn build_with(values: &Values, seed: u64, transcript: Rc<dyn Program>) -> (Self, Cluster) {
        Self::start(values, seed, Some(transcript))
    }
}

impl System for Stdio {
    crate::host::system_basics!();

    metrics! { |run|
        /// 1 if the checker accepted the run, otherwise 0.
        "passed" = matches!(run.system.verdict, Verdict::Passed(_));

        /// 1 if the run ended but neither passed nor failed.
        "undecided" = matches!(run.system.verdict, Verdict::Undecided(_));

        /// Why the run passed or failed.
        "reason" = Label::from(run.system.reason());

        /// Client requests that succeeded.
        "commands_processed" = run.system.judge.succeeded;

        /// Client requests that were rejected or timed out.
        "errors" = run.system.judge.failed;

        /// Messages among nodes and services per client request.
        "messages_per_op" = run.system.judge.messages_per_op();

        /// Median request latency.
        "latency_ms_p50" ["ms"] = run.system.judge.latencies.percentiles().unwrap_or_default().p50;

        /// p95 latency: 1 request in 20 is slower than this.
        "latency_ms_p95" ["ms"] = run.system.judge.latencies.percentiles().unwrap_or_default().p95;

        /// Messages sent by nodes, services and clients.
        "messages_sent" = run.counts().sent;

        /// Messages dropped.
        "messages_lost" = run.counts().dropped;
    }

    fn command(&self, words: &Words, _: Names) -> ReadCommand<Self> {
        match words.verb() {
            "isolate" => Some(commands::isolate(words, &self.judge.settings)),
            "ring" => Some(commands::ring(words, &self.judge.settings)),
            _ => None,
        }
    }

    fn input_time(run: &Scene<Self>, _: u64) -> Option<Time> {
        let times = [run.system.output_time(), schedule::due(run)];
        times.into_iter().flatten().min()
    }

    fn on_input(run: &mut Scene<Self>, _: u64) {
        match run.system.output_time() {
            Some(at) if at <= run.now() => send_output(run),
            _ => schedule::advance(run),
        }
    }

    fn on_fault(run: &mut Scene<Self>, fault: &Fault) {
        run.system.setup.on_fault(fault, &mut run.world);
        run.system.outages.on_fault(fault, &run.world);
        if let Fault::Restart { node, .. } = *fault
            && !run.system.params.is_first_revision()
        {
            schedule::reconnect(run, node);
        }
    }

    fn on_line(&mut self, world: &Cluster, node: NodeId, line: &Line) {
        self.judge.record::<Self>(world, node, line);
        if let Line::Completed { .. } = line
            && let Some(request) = self.judge.latest_of(node)
        {
            self.generator.on_completed(request, &self.params);
        }
        if let (Line::Received(..), Some((_, received))) =
            (line, self.traffic.get_mut(node.index()))
        {
            *received += 1;
        }
        if let (Verdict::Running, Some(finding)) =
            (&self.verdict, self.judge.mistake(Category::Incorrect))
        {
            self.verdict = Verdict::Incorrect(Rc::new(finding.clone()));
        }
    }

    fn observe(&mut self, world: &Cluster) {
        self.judge.observe(world);
    }

    fn transactions(run: &Scene<Self>) -> Vec<Transaction> {
        workload::transactions::export(&run.system.judge.history)
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        watch(
            monitor,
            |run| run.system.verdict.is_right(),
            |run| run.system.verdict.goal(),
        );
    }

    fn view(run: &Scene<Self>) -> View {
        picture::view(run)
    }

    fn latest_events(run: &Scene<Self>, count: usize) -> Vec<(Time, String)> {
        narration::latest(run, count)
    }

    fn narrate(run: &Scene<Self>, entry: &Entry) -> Option<String> {
        if let Kind::Dropped { id, to, .. } = entry.kind {
            let from = run.name(id.from);
            let to = run.name(to);
            return Some(format!("A message from {from} to {to} is dropped."));
        }
        let is_cut = matches!(
            entry.kind,
            Kind::Faulted {
                fault: Fault::Link { .. }
            }
        );
        (is_cut && run.system.rings.contains(&entry.time))
            .then(|| "A partition leaves each node with a different majority.".into())
    }

    fn inspect(run: &Scene<Self>, id: NodeId, into: &mut NodeState) {
        if let Some((sent, received)) = run.system.traffic.get(id.index()) {
            into.state("messages sent", sent);
            into.state("messages received", received);
        }
        process::inspect(run, id, into);
    }

    fn text(run: &Scene<Self>) -> String {
        narration::text(&run.system.judge, &run.system.verdict, run.now())
    }
}

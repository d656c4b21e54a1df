//! Quorums and availability: of N replicas, a read waits for R and a write for W. The rules are in
//! `process`; this file has the metrics, properties and text output.

mod availability;
mod charts;
mod console;
mod driver;
mod events;
mod mechanism;
mod picture;
mod playground;
mod process;
mod request;
mod roaming;
mod settings;
mod summary;
mod trials;
mod undecided;
mod workload;

use std::fmt::Write;
use std::rc::Rc;

use faultline_consistency::linearizability::Model;
use faultline_runtime::code::{CodeSpec, FunctionSpec};
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::journal::Journal;
use faultline_runtime::text::{excerpt, grouped};
use faultline_runtime::{
    CommandError, CommandSpec, Curve, Interest, Lab, Latest, NodeState, OwnCommand, ReadCommand,
    Scene, System, SystemInfo, Values, metrics,
};
use faultline_sim::property::LivenessState;
use faultline_sim::{
    Entry, Fault, FaultKind, Flight, Latency, Link, Monitor, Network, NodeId, Span, Status, Time,
    World,
};
use faultline_view::{Label, View};

use availability::Availability;
use process::{CLIENT, Command, KEY, Message, Node, Versioned};
use request::{Kind, Origin, Request};
use settings::{Scenario, Settings};
pub use summary::Summary;
use undecided::Undecided;

/// This system's entry in the registry of systems.
pub static INFO: SystemInfo = SystemInfo {
    name: "quorum",
    title: "Quorums and availability",
    summary: "N replicas store one key. A write waits for W of them, and a read waits for R.",
    params: Settings::PARAMS,
    commands: &[
        CommandSpec {
            usage: "read",
            label: "Read",
            help: "The client reads the key.",
        },
        CommandSpec {
            usage: "write <value>",
            label: "Write",
            help: "The client writes a value of up to 40 characters, with the next version number.",
        },
    ],
    charts: &[
        "nodes_behind",
        "stale_reads",
        "node.<name>.version",
        "reads_failed",
        "writes_failed",
    ],
    busy: &[("scenario", "workload")],
    duration: Span::from_secs(14),
    code: Some(CodeSpec {
        functions: &[FunctionSpec::MAIN],
        builtins: driver::BUILTINS,
        needs: |_| None,
        rank_by: None,
        start: |values, seed, _| Lab::start::<Quorum>(values, seed),
    }),
    store: Some(Model::Register),
    guide: console::GUIDE,
    playground: playground::PLAYGROUND,
    ..SystemInfo::of::<Quorum>()
};

/// The least and greatest latency of the reliable network.
const LATENCY: (Span, Span) = (Span::from_millis(5), Span::from_millis(15));
/// The lossy network's least latency, and the mean of the exponential delay that is added to it.
const LOSSY_LATENCY: (Span, Span) = (Span::from_millis(2), Span::from_millis(40));
/// The share of messages that the lossy network drops.
const LOSS_PERCENT: f64 = 5.0;
/// The latency from Alice or Bob to the nearest replica, and the extra latency to each further one.
const DISTANCE_MS: (u64, u64) = (10, 20);
/// The longest value that can be written.
const VALUE_CHARS_MAX: usize = 40;
/// The most requests, crashes and restarts that the text output lists.
const STEPS_MAX: usize = 24;

/// The subject of a paragraph in the text output.
#[derive(Clone, Copy, PartialEq)]
enum StepKind {
    Request,
    Crash,
    Restart,
}

/// The quorum system, and the history that its views and metrics need.
#[derive(Clone)]
pub struct Quorum {
    /// The node ID of Bob, the second client, if the scenario has one. See `Settings::bob`.
    bob: Option<NodeId>,
    /// The acknowledged writes, over time.
    acknowledged: Latest<Acknowledged>,
    /// Reads that missed an acknowledged write.
    stale_reads: u64,
    /// How many reads have had each [`Outcome`].
    reads: [Curve; 3],
    undecided: Undecided,
    availability: Availability,
    journal: Journal,
    /// The highest version that a read has returned, over time.
    highest_read: Latest<u32>,
    /// Reads that missed no acknowledged write, but returned an older version than an earlier read.
    non_monotonic_reads: u64,
    /// The text output's lines about crashes and restarts.
    crashes: Latest<(StepKind, String)>,
    /// The nodes that were down after the previous event.
    down: Vec<NodeId>,
    /// The request that the writer, and Bob, had last decided after the previous event.
    observed: [Option<Rc<Request>>; 2],
    /// The last write and the last read that succeeded or failed.
    last_write: Option<Rc<Request>>,
    last_read: Option<Rc<Request>>,
    /// The read before the last.
    earlier_read: Option<Rc<Request>>,
}

/// The writes that had been acknowledged by some time.
#[derive(Clone, Default)]
struct Acknowledged {
    last: Versioned,
    /// This is `last`, unless a writer without its counter has reused an old version.
    highest: Versioned,
}

impl Acknowledged {
    /// Whether a value is the last write, or a later one that has not been acknowledged.
    fn is_up_to_date(&self, held: &Versioned) -> bool {
        *held == self.last || *held > self.highest
    }
}

/// How a request has ended.
#[derive(Clone, Copy, PartialEq)]
enum Outcome {
    Good,
    /// A read returned an older version than had been acknowledged or read.
    Stale,
    Failed,
}

/// The value on each replica's disk.
fn replica_values(world: &World<Node>) -> impl Iterator<Item = &Versioned> {
    let nodes = world.config().nodes();
    nodes.map(move |id| &world.disk(id).held)
}

/// Alice is nearest to the first replica and Bob to the last. No latency is random, so that a
/// learner can tell whose reply comes first.
fn network_between(bob: NodeId, settings: &Settings) -> Network {
    let (nearest, step) = DISTANCE_MS;
    let mut network = Network::constant(Span::from_millis(nearest));
    for node in settings.nodes() {
        for (client, rank) in [(CLIENT, node.0 - 1), (bob, settings.n - node.0)] {
            let latency = Span::from_millis(nearest + step * u64::from(rank));
            let link = Link::new(Latency::Constant(latency));
            network.set_link(client, node, link);
            network.set_link(node, client, link);
        }
    }
    network
}

impl Quorum {
    /// The last version that was acknowledged.
    fn version(&self) -> u32 {
        (self.acknowledged.at(Time::MAX)).map_or(0, |writes| writes.last.version)
    }

    /// The newest version that has been acknowledged or read.
    fn newest_known_version(&self) -> u32 {
        let read = self.highest_read.at(Time::MAX).copied();
        self.version().max(read.unwrap_or(0))
    }

    /// If a read was stale: the version, acknowledged before the read began, that it missed.
    fn missed_version(&self, request: &Request) -> Option<u32> {
        let answer = request.answer.as_ref()?;
        let writes = self.acknowledged.at(request.started)?;
        (request.kind == Kind::Read && !writes.is_up_to_date(answer)).then_some(writes.last.version)
    }

    /// Whether a read returned an older version than a read that had finished before it began.
    fn is_non_monotonic(&self, request: &Request) -> bool {
        let answer = request.answer.as_ref().map(|answer| answer.version);
        request.kind == Kind::Read
            && answer.is_some_and(|version| Some(&version) < self.highest_read.at(request.started))
    }

    fn outcome(&self, request: &Request) -> Outcome {
        match request.answer {
            None => Outcome::Failed,
            Some(_) if self.missed_version(request).is_some() || self.is_non_monotonic(request) => {
                Outcome::Stale
            }
            Some(_) => Outcome::Good,
        }
    }

    /// Formats a request and its outcome as the workshop's `visualize_availability.py` prints them.
    fn format_request(&self, request: &Request) -> String {
        let needed = request.needed;
        let mut out = match &request.kind {
            Kind::Read => format!("Requesting key '{KEY}' from all nodes (R={needed})...\n"),
            Kind::Write(Versioned { version, value }) => format!(
                "Writing key '{KEY}' = '{value}' as Version {version} to all nodes (W={needed})...\n"
            ),
        };
        for node in (1..=request.sent).map(NodeId) {
            if request.in_quorum(node).is_none() {
                let _ = writeln!(out, "  ❌ Node {node} is DOWN");
            }
        }
        let _ = writeln!(out, "{request}");
        if let Some(version) = self.missed_version(request) {
            let _ = writeln!(out, "  ⚠️ STALE: Version {version} had been acknowledged");
        }
        out
    }

    fn observe_decision(&mut self, world: &World<Node>, id: NodeId) {
        let Node::Client(client) = world.node(id) else {
            return;
        };
        self.undecided.observe(world.now(), id, client);
        let Some(request) = &client.decided else {
            return;
        };
        let observed = &mut self.observed[usize::from(id != CLIENT)];
        if observed
            .as_ref()
            .is_some_and(|last| Rc::ptr_eq(last, request))
        {
            return;
        }
        *observed = Some(Rc::clone(request));
        self.undecided.remove(id, request);
        let (last, topic) = match request.kind {
            Kind::Read => (&mut self.last_read, "read"),
            Kind::Write(_) => (&mut self.last_write, "write"),
        };
        let before = last.replace(Rc::clone(request));
        let now = world.now();
        let outcome = self.outcome(request);
        if request.kind == Kind::Read {
            let count = &mut self.reads[outcome as usize];
            count.record(now, count.max() + 1.0);
            self.earlier_read.clone_from(&before);
        }
        let sentence = events::decision(self, world.config(), id, request);
        let has_same_result =
            before.is_some_and(|previous| previous.answer.is_some() == request.answer.is_some());
        if request.origin == Origin::Workload && has_same_result && outcome != Outcome::Stale {
            self.journal.update(now, topic, sentence);
        } else {
            self.journal.tell(now, sentence);
        }
        match (&request.kind, &request.answer) {
            (_, None) => {}
            (Kind::Read, Some(answer)) => self.observe_read(now, request, answer.version),
            (Kind::Write(new), Some(_)) => self.observe_write(now, request.started, new),
        }
    }

    fn observe_read(&mut self, now: Time, request: &Request, version: u32) {
        let misses = self.missed_version(request).is_some();
        self.stale_reads += u64::from(misses);
        self.non_monotonic_reads += u64::from(!misses && self.is_non_monotonic(request));
        if Some(&version) > self.highest_read.at(Time::MAX) {
            self.highest_read.record(now, version);
        }
    }

    /// Notes an acknowledged write. Of two that overlap in time, the higher counts as the last.
    fn observe_write(&mut self, now: Time, started: Time, new: &Versioned) {
        let highest_at = |time| self.acknowledged.at(time).map(|writes| &writes.highest);
        if Some(new) > highest_at(now) || Some(new) <= highest_at(started) {
            let writes = Acknowledged {
                last: new.clone(),
                highest: highest_at(now)
                    .map_or(new, |highest| highest.max(new))
                    .clone(),
            };
            self.acknowledged.record(now, writes);
        }
    }

    fn observe_crashes(&mut self, world: &World<Node>) {
        for id in world.ids() {
            let is_down = world.status(id) == Some(Status::Down);
            if is_down == self.down.contains(&id) {
                continue;
            }
            let heading = match (is_down, self.down.is_empty()) {
                (true, true) => "💥 DISASTER: KILLING",
                (true, false) => "💥 CATASTROPHE: KILLING",
                (false, _) => "🔄 RECOVERY: RESTARTING",
            };
            let name = match id {
                _ if self.bob.is_some() && world.config().is_client(id) => {
                    self.node_name(id).to_uppercase()
                }
                CLIENT => "THE CLIENT".into(),
                node => format!("NODE {node}"),
            };
            let line = format!("\n--- {heading} {name} ---\n");
            let kind = if is_down {
                StepKind::Crash
            } else {
                StepKind::Restart
            };
            self.crashes.record(world.now(), (kind, line));
            self.down.retain(|node| *node != id);
            self.down.extend(is_down.then_some(id));
        }
    }
}

impl System for Quorum {
    type Process = Node;

    fn info() -> &'static SystemInfo {
        &INFO
    }

    metrics! { |run|
        /// Reads that got R replies before the timeout.
        "reads_ok" = run.counter("reads_ok");

        /// Reads that timed out with fewer than R replies.
        "reads_failed" = run.counter("reads_failed");

        /// Writes that W replicas acknowledged before the timeout.
        "writes_ok" = run.counter("writes_ok");

        /// Writes that got fewer than W acknowledgements. Some replicas may still have stored them.
        "writes_failed" = run.counter("writes_failed");

        /// Reads that returned an older version than the last one acknowledged before they began.
        "stale_reads" = run.system.stale_reads;

        /// Reads that returned an older version than an earlier read did, although no newer write
        /// had been acknowledged.
        "reads_back" = run.system.non_monotonic_reads;

        /// The last version that was acknowledged; all nodes start at 1.
        "version" = run.system.version();

        for (name, id) in (run.config().nodes().map(|id| (run.name(id), id))) {
            /// The version on the node's disk.
            "node.<name>.version" = run.disk(id).held.version;
        }

        /// Nodes, up or down, that hold an older version than the last one acknowledged.
        "nodes_behind" = replica_values(run).filter(|held| held.version < run.system.version()).count();

        /// Mean latency of successful reads.
        "read_ms" ["ms"] = run.mean("read_ms");

        /// Mean latency of successful writes.
        "write_ms" ["ms"] = run.mean("write_ms");

        /// Updates that read repair sent to stale replicas.
        "repairs" = run.counter("repairs");

        /// Nodes for which the client keeps a hint.
        "hints" = run.disk(CLIENT).hints.len();

        /// Hints that were delivered to their replica.
        "hints_delivered" = run.counter("hints_delivered");

        /// Messages sent by the client and all replicas.
        "messages_sent" = run.counts().sent;

        /// Share of the finished reads that succeeded; 100 before any has finished.
        "read_availability_percent" ["%"] = availability::percent(run, "reads_ok", "reads_failed");

        /// Share of the finished writes that succeeded; 100 before any has finished.
        "write_availability_percent" ["%"] = availability::percent(run, "writes_ok", "writes_failed");
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Node>) {
        let settings = Settings::read(values);
        let network = if settings.scenario == Scenario::Stale {
            let (floor, mean) = LOSSY_LATENCY;
            let mut link = Link::new(Latency::Exponential { floor, mean });
            link.loss_percent = LOSS_PERCENT;
            Network::new(link)
        } else if let Some(bob) = settings.bob() {
            network_between(bob, &settings)
        } else if settings.is_roaming() {
            Network::constant(roaming::LINK_LATENCY)
        } else {
            Network::uniform(LATENCY.0, LATENCY.1)
        };
        let mut system = Self {
            bob: settings.bob(),
            acknowledged: Latest::default(),
            stale_reads: 0,
            reads: Default::default(),
            undecided: Undecided::default(),
            availability: Availability::default(),
            journal: Journal::default(),
            highest_read: Latest::default(),
            non_monotonic_reads: 0,
            crashes: Latest::default(),
            down: Vec::new(),
            observed: Default::default(),
            last_write: None,
            last_read: None,
            earlier_read: None,
        };
        let initial = Acknowledged {
            last: settings.initial(),
            highest: settings.initial(),
        };
        system.acknowledged.record(Time::ZERO, initial);
        let node_count = settings.n + 1 + u32::from(system.bob.is_some());
        (system, World::new(settings, node_count, network, seed))
    }

    fn titles(&self, world: &World<Node>) -> [String; 2] {
        let Settings { n, r, w, .. } = world.config();
        let title = if r.max(w) > n {
            "Impossible quorums"
        } else if r + w > *n {
            "Strict quorums"
        } else {
            "Partial quorums"
        };
        [title.into(), format!("W = {w}, R = {r} of {n}")]
    }

    /// Schedules the scenario's commands. The random failures scenario has its trials. The workshop
    /// demo has three reads, with a node killed before the second and before the third.
    fn script(&self, values: &Values) -> Vec<(Time, OwnCommand<Self>)> {
        match Settings::read(values).scenario {
            Scenario::Guide => {}
            Scenario::Failures => return trials::script(),
            _ => return Vec::new(),
        }
        let read = || ask("read", Command::Read);
        let kill = |node| OwnCommand::fault("crash", Fault::Crash { node: NodeId(node) });
        let steps = [
            (3, read()),
            (6, kill(2)),
            (7, read()),
            (10, kill(3)),
            (11, read()),
        ];
        let steps = steps.into_iter();
        steps
            .map(|(at, step)| (Time::from_secs(at), step))
            .collect()
    }

    fn node_name(&self, node: NodeId) -> Label {
        match node {
            CLIENT if self.bob.is_some() => "Alice".into(),
            _ if self.bob == Some(node) => "Bob".into(),
            CLIENT => "client".into(),
            node => node.to_string().into(),
        }
    }

    fn command(&self, words: &Words, _: Names) -> ReadCommand<Self> {
        match words.verb() {
            "read" => Some(
                words
                    .arguments::<0>("read")
                    .map(|_| ask("read", Command::Read)),
            ),
            "write" => Some(value(words).map(|value| {
                let text = format!("write {value}");
                ask(text, Command::Write { value })
            })),
            _ => None,
        }
    }

    fn is_awaited(run: &Scene<Self>) -> bool {
        // In the roaming scenario, count only the requests that a user made. The client also sends
        // requests on a fixed schedule, and in an outage one of those is always open, so the wait
        // would never end.
        let is_relevant =
            |request: &Request| request.origin == Origin::Command || !run.config().is_roaming();
        let is_waiting = |id| matches!(run.node(id), Node::Client(client) if client.open.iter().any(is_relevant));
        is_waiting(CLIENT) || is_waiting(run.config().reader())
    }

    fn observe(&mut self, world: &World<Node>) {
        self.observe_crashes(world);
        for id in [CLIENT].into_iter().chain(self.bob) {
            self.observe_decision(world, id);
        }
        let latest = [&self.last_read, &self.last_write].map(Option::as_deref);
        self.availability.record(world, latest);
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        monitor.always(
            "no_stale_read",
            "No read returns a value older than the last acknowledged write",
            FaultKind::BUT_EMPTY,
            |run| run.system.stale_reads == 0,
        );
        monitor.always(
            "acknowledged_kept",
            "The last acknowledged write is on at least one disk",
            FaultKind::BUT_EMPTY,
            |run| {
                let writes = run.system.acknowledged.at(Time::MAX);
                writes
                    .is_none_or(|writes| replica_values(run).any(|held| writes.is_up_to_date(held)))
            },
        );
        monitor.eventually_within(
            "a_read_succeeds",
            "Reads keep succeeding",
            &[FaultKind::Duplicate],
            |run| run.config().timeout * 5,
            |run| LivenessState::Attempts {
                succeeded: run.counter("reads_ok"),
                failed: run.counter("reads_failed"),
            },
        );
    }

    fn view(run: &Scene<Self>) -> View {
        picture::view(run)
    }

    fn latest_events(run: &Scene<Self>, count: usize) -> Vec<(Time, String)> {
        run.system.journal.latest(count)
    }

    fn narrate(run: &Scene<Self>, entry: &Entry) -> Option<String> {
        events::narrate(run, entry)
    }

    fn interest(run: &Scene<Self>, flight: &Flight<'_, Message>) -> Interest {
        mechanism::interest(run, flight)
    }

    fn inspect(run: &Scene<Self>, id: NodeId, into: &mut NodeState) {
        let disk = run.disk(id);
        let Node::Client(client) = run.node(id) else {
            into.state("in memory", &"nothing: all state is on disk");
            return into.disk(KEY, &disk.held);
        };
        for request in &client.open {
            let kind = &request.kind;
            let replies = request.replies.len();
            let needed = request.needed;
            into.state(
                "waiting for",
                &format!("{kind}, {replies} of {needed} replies"),
            );
        }
        let last = client.decided.as_ref().map(|last| match &last.answer {
            Some(answer) => format!("{}: {answer}", last.kind),
            None => format!("{}: failed", last.kind),
        });
        into.state("last operation", &last.unwrap_or("no operation yet".into()));
        into.disk("highest version", &disk.issued);
        for (node, missed) in &disk.hints {
            into.disk("hint", &format!("node {node} missed {missed}"));
        }
    }

    /// The run's requests and crashes, in the format of the workshop's program.
    fn text(run: &Scene<Self>) -> String {
        let system = &run.system;
        let requests = run
            .log()
            .map(|(at, _, request)| (*at, (StepKind::Request, system.format_request(request))));
        let mut steps: Vec<_> = requests.chain(system.crashes.iter().cloned()).collect();
        steps.sort_by_key(|(at, _)| *at);
        let listed_steps = &steps[steps.len().saturating_sub(STEPS_MAX)..];
        let mut kinds = listed_steps.iter().map(|(_, (kind, _))| *kind).peekable();
        let begins_with_crash = kinds.peek() == Some(&StepKind::Crash);
        let requests = kinds.filter(|kind| *kind == StepKind::Request).count() as u64;
        let mut out = match run.counter("closed") - requests {
            0 if begins_with_crash => String::new(),
            0 => "--- SYSTEM HEALTHY ---\n".into(),
            earlier => format!("... {} earlier operations ...\n", grouped(earlier)),
        };
        out.extend(listed_steps.iter().map(|(_, (_, text))| &**text));
        out = out.trim_start().into();
        if run.config().scenario == Scenario::Guide {
            return out;
        }
        let [reads_ok, reads_failed, writes_ok, writes_failed] =
            ["reads_ok", "reads_failed", "writes_ok", "writes_failed"]
                .map(|name| run.counter(name));
        let stale = run.system.stale_reads;
        out + &format!(
            "\nReads: {reads_ok} ok, {reads_failed} failed, {stale} stale. \
             Writes: {writes_ok} ok, {writes_failed} failed.\n"
        )
    }
}

/// A command that makes the client read or write.
fn ask(text: impl Into<String>, command: Command) -> OwnCommand<Quorum> {
    OwnCommand::new(text, move |run: &mut Scene<Quorum>| {
        let client = match command {
            Command::Read => run.config().reader(),
            Command::Write { .. } => CLIENT,
        };
        let refused = |_| CommandError("the client is down".into());
        run.ask(client, command.clone()).map_err(refused)
    })
}

/// Parses the value of a `write` command.
fn value(words: &Words) -> Result<Label, CommandError> {
    let value = words.rest();
    match value.chars().count() {
        0 => Err("'write' is not complete; use write <value>".into()),
        1..=VALUE_CHARS_MAX => Ok(value.into()),
        _ => Err(format!(
            "value '{}' is too long; use at most {VALUE_CHARS_MAX} characters",
            excerpt(value)
        )),
    }
    .map_err(CommandError)
}

#[cfg(test)]
mod tests;

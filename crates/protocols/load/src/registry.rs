//! Service discovery: nodes register, their heartbeats renew their entries, and the registry
//! removes any node that falls silent.

mod client;
mod console;
mod events;
mod mechanism;
mod picture;
mod process;
mod service;
mod silence;
mod table;
mod theory;

use std::fmt::Write;

use faultline_runtime::commands::{Names, Words};
use faultline_runtime::journal::Journal;
use faultline_runtime::text::grouped;
use faultline_runtime::traffic::live;
use faultline_runtime::{
    Curve, Integral, Interest, Latest, NodeState, OwnCommand, Playground, ReadCommand, Scenario,
    Scene, States, System, SystemInfo, Values, metrics,
};
use faultline_sim::property::LivenessState;
use faultline_sim::{
    Fault, FaultKind, Flight, Monitor, Network, NodeId, Span, Status, Time, World,
};
use faultline_view::{Label, View};
use litemap::LiteMap;

use client::Call;
use console::port;
use process::{Command, HttpStatus, Line, Message, Node, REGISTRY, Settings, name};
use silence::Silence;

/// This system's entry in the list of all systems.
pub static INFO: SystemInfo = SystemInfo {
    name: "registry",
    title: "Service discovery",
    summary: "Nodes register and send heartbeats, and the registry removes any that fall silent.",
    params: Settings::PARAMS,
    commands: &[live::RATE, live::EVERY],
    charts: &[
        "registered",
        "dead_entries",
        "missing",
        "expired_running",
        "calls_failed",
    ],
    duration: Span::from_secs(45),
    guide: console::GUIDE,
    playground: PLAYGROUND,
    ..SystemInfo::of::<Registry>()
};

/// The most requests per second of one client.
const RATE_MAX: f64 = 100.0;

const PLAYGROUND: Playground = Playground {
    scenarios: &[
        Scenario {
            params: &[("nodes", "4"), ("scenario", "none"), ("latency", "150ms")],
            ..Scenario::titled("Healthy nodes send heartbeats")
        },
        Scenario {
            params: &[("nodes", "4"), ("scenario", "none"), ("latency", "150ms")],
            commands: &[(4_000, "crash node3"), (14_000, "restart node3")],
            ..Scenario::titled("A node crashes and returns")
        },
        Scenario {
            params: &[
                ("nodes", "4"),
                ("scenario", "none"),
                ("latency", "150ms"),
                ("unknown_heartbeat", "200"),
            ],
            commands: &[(4_000, "pause node2"), (12_000, "resume node2")],
            ..Scenario::titled("A paused node is forgotten")
        },
        Scenario {
            params: &[
                ("nodes", "4"),
                ("scenario", "none"),
                ("latency", "150ms"),
                ("loss", "35"),
            ],
            ..Scenario::titled("Lost heartbeats")
        },
        Scenario {
            params: &[("nodes", "4"), ("scenario", "none"), ("latency", "150ms")],
            commands: &[(4_000, "crash registry"), (7_000, "restart registry")],
            ..Scenario::titled("The registry restarts empty")
        },
    ],
    params: &["ttl", "heartbeat_every", "loss", "nodes", "call_every"],
    actions: &[
        ("Crash node 1", "crash node1"),
        ("Restart node 1", "restart node1"),
    ],
    ..Playground::PLAIN
};

/// When the scripted fault pauses the last node, and when it resumes it.
const PAUSE_INTERVAL: (Time, Time) = (Time::from_secs(22), Time::from_secs(32));
/// The visualiser's text for an empty registry.
const EMPTY_TEXT: &str = "No active nodes registered.";
/// The text output has at most this many log lines, and this many rows.
const LINES_MAX: usize = 24;
const ROWS_MAX: usize = 50;

/// The measurements and history that a run records for its metrics and views.
#[derive(Clone)]
pub struct Registry {
    client: NodeId,
    /// The history of each node's state. Index 0 is node1.
    states: States<State>,
    listed: Curve,
    running: Curve,
    /// How many entries expired although their nodes were running. `expected` is the number that
    /// theory predicts.
    expired_running: u32,
    expected: Integral,
    /// At the last observation: how many nodes could expire falsely, and the message loss in
    /// percent.
    at_risk: (usize, f64),
    /// The detection time of the latest failure: from the node's stop until its entry expired.
    detected: Span,
    calls_to_dead: u32,
    /// The node that each recent call went to, and whether it was running.
    calls: Latest<(NodeId, bool)>,
    /// The counts of expired entries and of calls to nodes at the last observation.
    last_counts: [u64; 2],
    /// How many requests had finished at the last observation.
    calls_finished: u64,
    silence: Silence,
    journal: Journal,
}

/// Whether a node is running, and whether the registry lists it.
#[derive(Clone, Copy, PartialEq)]
struct State {
    runs: bool,
    listed: bool,
}

impl State {
    fn is_missing(self) -> bool {
        self.runs && !self.listed
    }

    fn is_dead(self) -> bool {
        self.listed && !self.runs
    }
}

/// When the registry last heard from each listed node. Empty while the registry is down.
fn entries(world: &World<Node>) -> &LiteMap<NodeId, Time> {
    static NONE: LiteMap<NodeId, Time> = LiteMap::new_vec();
    match world.node(REGISTRY) {
        Node::Registry(table) if world.status(REGISTRY) != Some(Status::Down) => &table.last_seen,
        _ => &NONE,
    }
}

/// Formats the time since `then`, such as "1.3s ago".
fn age(now: Time, then: Time) -> String {
    format!("{:.1}s ago", now.since(then).as_secs_f64())
}

impl Registry {
    /// How many nodes are in a state that satisfies `predicate`.
    fn count(&self, predicate: impl Fn(State) -> bool) -> usize {
        let states = self.states.current().iter();
        states.filter(|(state, _)| predicate(*state)).count()
    }

    /// Records an expiry: a false positive if the node is running, and otherwise a detection time.
    fn on_expiry(&mut self, node: NodeId, now: Time) {
        let mut stopped = None;
        for (state, from, _) in self.states.of(NodeId(node.0 - 1), now) {
            stopped = (!state.runs).then_some(stopped.unwrap_or(from));
        }
        match stopped {
            Some(at) => self.detected = now.since(at),
            None => self.expired_running += 1,
        }
    }

    /// Updates the prediction if the nodes at risk of a false expiry, or the loss rate, have
    /// changed.
    fn update_risk(&mut self, world: &World<Node>) {
        let nodes = match world.config().unknown_heartbeat {
            _ if !world.is_up(REGISTRY) => 0,
            // An unlisted node will register again. The predicted rate of expiries allows for the
            // time that this takes, so count every running node, listed or not.
            HttpStatus::NotFound => self.count(|state| state.runs),
            HttpStatus::Ok => self.count(|state| state.runs && state.listed),
        };
        let at_risk = (nodes, world.network().default_link().loss_percent);
        if at_risk != self.at_risk {
            self.at_risk = at_risk;
            self.predict(world);
        }
    }

    /// Records how often theory expects a running node's entry to expire from now on.
    fn predict(&mut self, world: &World<Node>) {
        let (nodes, loss_percent) = self.at_risk;
        let per_s = theory::expiries_per_s(world.config(), loss_percent / 100.0);
        self.expected.record(world.now(), per_s * nodes as f64);
    }
}

impl System for Registry {
    type Process = Node;

    fn info() -> &'static SystemInfo {
        &INFO
    }

    metrics! { |run|
        /// Nodes that the registry lists.
        "registered" = run.system.count(|state| state.listed);

        /// Nodes that are running, not crashed or paused.
        "running" = run.system.count(|state| state.runs);

        /// Nodes that are listed but not running.
        "dead_entries" = run.system.count(State::is_dead);

        /// Nodes that are running but not listed.
        "missing" = run.system.count(State::is_missing);

        /// Entries that expired because no heartbeat arrived within the TTL.
        "expired" = run.counter("expired");

        /// False positives: entries that expired while their node was running.
        "expired_running" = run.system.expired_running;

        /// The number of false positives that theory predicts at this rate of message loss.
        "expired_running_expected" = run.system.expected.total(run.now());

        /// Registrations that reached the registry.
        "registrations" = run.counter("registrations");

        /// Detection time: from a node's failure until its entry expired, for the latest one; 0
        /// before any.
        "detected_ms" ["ms"] = run.system.detected;

        /// Requests that the client began, each with a lookup.
        "calls" = run.counter("calls");

        /// Requests that a node answered.
        "calls_ok" = run.counter("calls_ok");

        /// Requests that timed out, or found no node listed.
        "calls_failed" = run.counter("calls_failed");

        /// Requests sent to a node that was not running.
        "calls_to_dead" = run.system.calls_to_dead;

        /// Messages sent by all nodes.
        "messages_sent" = run.counts().sent;
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Node>) {
        let settings = Settings::read(values);
        let mut network = Network::around(settings.latency);
        let mut link = *network.default_link();
        link.loss_percent = settings.loss;
        network.set_default_link(link);
        let system = Self {
            client: settings.client(),
            states: States::default(),
            listed: Curve::default(),
            running: Curve::default(),
            expired_running: 0,
            expected: Integral::default(),
            at_risk: (0, 0.0),
            detected: Span::ZERO,
            calls_to_dead: 0,
            calls: Latest::default(),
            last_counts: [0; 2],
            calls_finished: 0,
            silence: Silence::default(),
            journal: Journal::default(),
        };
        let nodes = settings.nodes + 2;
        (system, World::new(settings, nodes, network, seed))
    }

    fn titles(&self, world: &World<Node>) -> [String; 2] {
        let settings = world.config();
        let ttl = settings.ttl;
        let every = settings.heartbeat_every;
        [
            // The title names the reply to unknown nodes, because that is what distinguishes two
            // registries shown side by side.
            format!("Unknown nodes get {}", settings.unknown_heartbeat.name()),
            format!("TTL {ttl}, a heartbeat every {every}"),
        ]
    }

    /// The scripted fault, if the settings have one: the last node is paused for a while.
    fn script(&self, values: &Values) -> Vec<(Time, OwnCommand<Self>)> {
        if Settings::read(values).scenario == process::Scenario::None {
            return Vec::new();
        }
        let node = NodeId(self.client.0 - 1);
        vec![
            (
                PAUSE_INTERVAL.0,
                OwnCommand::outage("pause", Fault::Pause { node }),
            ),
            (
                PAUSE_INTERVAL.1,
                OwnCommand::outage("resume", Fault::Resume { node }),
            ),
        ]
    }

    fn node_name(&self, node: NodeId) -> Label {
        match node {
            REGISTRY => "registry".into(),
            _ if node == self.client => "client".into(),
            _ => name(node).into(),
        }
    }

    fn command(&self, words: &Words, _: Names) -> ReadCommand<Self> {
        live::read_pace::<Self>(words, "call_every", RATE_MAX, |run, interval| {
            let every = if interval == live::NEVER {
                Span::ZERO
            } else {
                interval
            };
            run.reconfigure(live::RATE_MARK).call_every = every;
            let sentence = live::clients_send(1, interval, false);
            run.system.journal.tell(run.world.now(), sentence);
            run.system.predict(&run.world);
            run.world.command(run.system.client, Command::Rate);
            Ok(())
        })
    }

    fn on_line(&mut self, world: &World<Node>, _: NodeId, line: &Line) {
        self.journal.tell(world.now(), events::line(world, *line));
    }

    fn observe(&mut self, world: &World<Node>) {
        let now = world.now();
        let counters = ["expired", "calls_sent"].map(|name| world.counter(name));
        let expired = (counters[0] - self.last_counts[0]) as usize;
        for (.., line) in world.log().rev().take(expired).rev() {
            if let Line::Expired(node) = *line {
                self.on_expiry(node, now);
            }
        }
        if counters[1] != self.last_counts[1]
            && let Node::Client(client) = world.node(self.client)
            && let Call::Calling(node) = client.last_call
        {
            self.calls_to_dead += u32::from(!world.is_up(node));
            self.calls.record(now, (node, world.is_up(node)));
        }
        self.last_counts = counters;
        let entries = entries(world);
        let state = |id| State {
            runs: world.is_up(id),
            listed: entries.contains_key(&id),
        };
        let states = world.config().services().map(state);
        self.states.record(now, states);
        self.listed
            .record(now, self.count(|state| state.listed) as f64);
        self.running
            .record(now, self.count(|state| state.runs) as f64);
        self.update_risk(world);
        self.silence.record(world);
        events::observe(self, world);
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        monitor.always(
            "no_false_expiry",
            "No running node's entry expires",
            // Only these faults are survived, because any fault that loses or delays heartbeats
            // looks like a crash to the registry.
            &[FaultKind::Crash, FaultKind::Duplicate, FaultKind::Empty],
            |run| run.system.expired_running == 0,
        );
        monitor.always(
            "nobody_forgotten",
            "A running node is listed again within three heartbeats",
            // This property does not even survive crashes, because there is only one registry.
            &[FaultKind::Duplicate],
            |run| {
                // The next heartbeat's reply tells the node to register. Each lost heartbeat or
                // reply costs one more period.
                let grace_period = run.config().heartbeat_every.scaled(3.0) + run.config().timeout;
                let mut states = run.system.states.current().iter();
                !states.any(|(state, since)| {
                    state.is_missing() && run.now().since(*since) > grace_period
                })
            },
        );
        monitor.eventually_within(
            "everyone_listed",
            "All running nodes are listed",
            &[],
            |run| (run.config().heartbeat_every + run.config().latency) * 5 + run.config().timeout,
            |run| {
                let states = run.system.states.current().iter();
                let missing = states.filter(|(state, _)| state.is_missing());
                match missing.map(|(_, since)| since.as_nanos()).min() {
                    Some(earliest) => LivenessState::Pending(earliest),
                    None if run.system.count(|state| state.runs) == 0 => LivenessState::Idle,
                    None => LivenessState::Met,
                }
            },
        );
    }

    fn node_title(run: &Scene<Self>, node: NodeId) -> String {
        match node {
            REGISTRY => "The registry".into(),
            _ if node == run.system.client => "The client".into(),
            _ => format!("Node {}", node.0),
        }
    }

    fn latest_events(run: &Scene<Self>, count: usize) -> Vec<(Time, String)> {
        run.system.journal.latest(count)
    }

    fn view(run: &Scene<Self>) -> View {
        picture::view(run)
    }

    fn interest(run: &Scene<Self>, flight: &Flight<'_, Message>) -> Interest {
        mechanism::interest(run, flight)
    }

    fn inspect(run: &Scene<Self>, id: NodeId, into: &mut NodeState) {
        match run.node(id) {
            Node::Registry(table) => {
                into.state("entries", &table.last_seen.len());
                for (node, last_seen) in table.last_seen.iter() {
                    let seen = age(run.clock_of(REGISTRY), *last_seen);
                    into.state("entry", &format!("{} seen {seen}", name(*node)));
                }
            }
            Node::Service(service) => {
                let status = match (service.retry, service.listed) {
                    (Some(_), _) => "waiting for the registry",
                    (None, true) => "registered",
                    (None, false) => "not registered",
                };
                into.state("own view", &status);
            }
            Node::Client(client) => {
                into.state("requests in flight", &client.open.len());
                into.state("last request", &client.last_call);
            }
        }
        into.disk("disk", &"none: all state is in memory");
    }

    /// The log of the workshop's registry, followed by the visualiser's rows.
    fn text(run: &Scene<Self>) -> String {
        let mut out = String::new();
        let count = |name| run.counter(name);
        let lines = count("registrations") + count("expired");
        if let Some(earlier @ 1..) = lines.checked_sub(LINES_MAX as u64) {
            let _ = writeln!(out, "... {} earlier lines ...", grouped(earlier));
        }
        for (.., line) in run.log().rev().take(LINES_MAX).rev() {
            let _ = writeln!(out, "{line}");
        }
        out.push('\n');
        let entries = entries(run);
        if entries.is_empty() {
            let _ = writeln!(out, "{EMPTY_TEXT}");
        }
        for (&node, last_seen) in entries.iter().take(ROWS_MAX) {
            let seen = age(run.clock_of(REGISTRY), *last_seen);
            let _ = writeln!(out, "{} | {} | {seen}", name(node), port(node));
        }
        if let Some(more @ 1..) = entries.len().checked_sub(ROWS_MAX) {
            let _ = writeln!(out, "... and {more} more nodes");
        }
        let [expired, calls, failed] =
            ["expired", "calls", "calls_failed"].map(|name| grouped(count(name)));
        let running = grouped(run.system.expired_running.into());
        out + &format!(
            "\nExpired: {expired}, of which {running} were running. \
             Calls: {calls}, of which {failed} failed.\n"
        )
    }
}

#[cfg(test)]
mod tests;

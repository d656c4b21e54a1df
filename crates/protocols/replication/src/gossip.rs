//! Gossip: each node regularly exchanges its state with random peers, until an update reaches them
//! all. The rules are in `process`; this file has the metrics, properties and scenarios.

mod console;
mod events;
mod fingerprint;
mod mechanism;
mod picture;
mod process;
mod progress;
mod settings;
mod summary;
mod theory;
mod tree;
mod versions;

use std::fmt::{Display, Write};
use std::rc::Rc;

use faultline_runtime::commands::{Names, Words};
use faultline_runtime::journal::Journal;
use faultline_runtime::text::{grouped, readable};
use faultline_runtime::{
    CommandError, CommandSpec, Curve, Elapsed, Interest, NodeState, OwnCommand, Playground,
    ReadCommand, Scenario, Scene, System, SystemInfo, Values, metrics,
};
use faultline_sim::property::LivenessState;
use faultline_sim::{
    Entry, FaultKind, Flight, Monitor, Network, NodeId, Span, Status, Time, World,
};
use faultline_view::{Label, View};

use process::{Command, Message, Node};
pub use progress::Progress;
use settings::{Mode, Settings};
pub use summary::Summary;
use theory::Epidemic;
use tree::Tree;
use versions::Version;

/// This system's entry in the registry of systems.
pub static INFO: SystemInfo = SystemInfo {
    name: "gossip",
    title: "Gossip",
    summary: "Each node regularly gossips with a random peer, until an update reaches them all.",
    params: Settings::PARAMS,
    commands: &[
        CommandSpec {
            usage: "update <node>",
            label: "Update",
            help: "Increments a node's own version, which then spreads to the others; \
               curl -X POST http://localhost:7001/update does the same.",
        },
        CommandSpec {
            usage: "neighbors <node> [node]",
            label: "Choose peers",
            help: "Until it restarts, the first node gossips only with the nodes listed after it; with \
               none listed, it gossips with all.",
        },
    ],
    charts: &["informed", "messages_sent", "spread_ms"],
    stopwatches: &["spread_rounds"],
    guide: console::GUIDE,
    playground: PLAYGROUND,
    ..SystemInfo::of::<Gossip>()
};

const PLAYGROUND: Playground = Playground {
    scenarios: &[
        // The update comes just before the first round, so round k ends at about k seconds.
        Scenario {
            params: &[
                ("nodes", "100"),
                ("lockstep", "on"),
                ("period", "1s"),
                ("first_update", "900ms"),
                ("latency", "200ms"),
            ],
            ..Scenario::titled("A hundred nodes in lockstep")
        },
        Scenario {
            params: &[("nodes", "12"), ("latency", "400ms"), ("timeout", "2s")],
            ..Scenario::titled("Twelve nodes")
        },
        Scenario {
            params: &[("nodes", "1000"), ("latency", "200ms")],
            ..Scenario::titled("A thousand nodes")
        },
        Scenario {
            params: &[("nodes", "12"), ("latency", "400ms"), ("timeout", "2s")],
            commands: &[(0, "partition 2,3,4,5,6"), (16_000, "heal")],
            ..Scenario::titled("A partition heals")
        },
        Scenario {
            params: &[("nodes", "100"), ("latency", "200ms"), ("hot_rounds", "2")],
            ..Scenario::titled("A rumour dies out")
        },
        Scenario {
            params: &[("nodes", "5"), ("latency", "400ms"), ("timeout", "2s")],
            commands: &[
                (3_000, "update 3"),
                (5_000, "update 3"),
                (7_000, "update 5"),
            ],
            ..Scenario::titled("Version vectors")
        },
    ],
    params: &["nodes", "fanout", "mode", "hot_rounds"],
    actions: &[("Update node 1", "update 1")],
    speed: 1.0,
};

/// Counting the live and informed nodes takes a scan of the whole cluster, which after every event
/// would cost more than the run itself. So unless a version vector has changed, the scan runs only
/// once every `nodes / NODES_PER_EVENT` events, and a crash in a large cluster is noticed late.
const NODES_PER_EVENT: u64 = 16;
/// The most nodes that the text output lists.
const ROWS_MAX: u32 = 50;

/// The gossip system, and the history that its views and metrics need.
#[derive(Clone)]
pub struct Gossip {
    epidemic: Epidemic,
    last_update: Option<Update>,
    /// The time from the last update until all live nodes had it.
    spread: Elapsed,
    /// The messages sent while the last update spread; none until it has finished spreading.
    spread_messages: Option<u64>,
    /// The time from the last restart until all live nodes had the same vector.
    catch_up: Elapsed,
    informed: Curve,
    /// The last update's infection tree. Views and checkpoints share it, and it is copied on write.
    tree: Rc<Tree>,
    last_census: Census,
    last_progress: Progress,
    journal: Journal,
    last_counters: Counters,
}

/// The run's counters when the nodes were last scanned.
#[derive(Clone, Copy, Default)]
struct Counters {
    changes: u64,
    updates: u64,
    restarts: u64,
    events: u64,
}

/// An update that a user or the script made to a node.
#[derive(Clone, Copy)]
struct Update {
    node: NodeId,
    version: Version,
    at: Time,
    /// The number of messages that all nodes had sent when the update was made.
    sent_before: u64,
    /// The network's loss rate while the update spread; none if the rate changed in that time.
    loss_percent: Option<f64>,
}

/// Counts of the live nodes at one instant.
#[derive(Clone, Copy, Default)]
struct Census {
    /// Nodes that are running or paused.
    live: u32,
    /// The live nodes that have the last update.
    informed: u32,
    /// Whether all live nodes have the same vector.
    agreed: bool,
}

/// The nodes that have not crashed.
fn live(world: &World<Node>) -> impl Iterator<Item = NodeId> {
    let ids = world.ids();
    ids.filter(|&id| world.status(id) != Some(Status::Down))
}

impl Gossip {
    fn is_informed(&self, node: &Node) -> bool {
        let has_update = |update: Update| node.versions.of(update.node.0) >= update.version;
        self.last_update.is_some_and(has_update)
    }

    fn census(&self, world: &World<Node>) -> Census {
        let mut census = Census::default();
        let mut digest = None;
        let mut agreed = true;
        for node in live(world).map(|id| world.node(id)) {
            census.live += 1;
            census.informed += u32::from(self.is_informed(node));
            let node_digest = node.versions.digest();
            agreed &= *digest.get_or_insert(node_digest) == node_digest;
        }
        census.agreed = agreed && census.live > 0;
        census
    }

    /// The round in which the last update reached every live node, or else the current one.
    fn spread_rounds(&self, world: &World<Node>) -> u64 {
        let spread = self.spread.span(world.now()).unwrap_or_default();
        spread.as_nanos().div_ceil(world.config().period.as_nanos())
    }

    /// The messages sent from the last update until it reached every live node, or else until now.
    fn spread_messages(&self, world: &World<Node>) -> u64 {
        let so_far = |update: Update| world.counts().sent - update.sent_before;
        self.spread_messages
            .or(self.last_update.map(so_far))
            .unwrap_or(0)
    }

    fn record_update(&mut self, world: &World<Node>) {
        let updated = |id: NodeId| Some((world.node(id).updated_at?, id));
        if let Some((at, node)) = world.ids().filter_map(updated).max() {
            let version = world.node(node).versions.of(node.0);
            self.last_update = Some(Update {
                node,
                version,
                at,
                sent_before: world.counts().sent,
                loss_percent: Some(world.network().default_link().loss_percent),
            });
            self.spread.begin(at);
            self.spread_messages = None;
            self.journal.tell(at, events::update(node, version));
            let mut tree = Tree::new(world.node_count());
            tree.add(node, None, at);
            self.tree = Rc::new(tree);
        }
    }

    /// Adds the nodes that have just received the last update for the first time.
    fn grow_tree(&mut self, world: &World<Node>) {
        for (id, node) in world.ids().zip(world.nodes()) {
            if !self.tree.contains(id) && self.is_informed(node) {
                Rc::make_mut(&mut self.tree).add(id, node.learned_from, world.now());
                if let Some(sentence) = events::infection(&self.tree, world.node_count()) {
                    self.journal.tell(world.now(), sentence);
                }
            }
        }
    }
}

impl System for Gossip {
    type Process = Node;

    fn info() -> &'static SystemInfo {
        &INFO
    }

    fn is_unfinished(run: &Scene<Self>, metric: &str) -> bool {
        match metric {
            "spread_ms" => run.system.spread.goes_on(),
            "catch_up_ms" => run.system.catch_up.goes_on(),
            _ => false,
        }
    }

    metrics! { |run|
        /// Time from the last update until every live node had it, so far; 0 before any update.
        "spread_ms" ["ms"] = run.system.spread.span(run.now()).unwrap_or_default();

        /// The time to reach every node that the logistic model predicts.
        "spread_expected_ms" ["ms"] = run.system.epidemic.spread_s() * 1_000.0;

        /// Live nodes that have the last update; 0 before any update.
        "informed" = run.system.census(run).informed;

        /// Nodes that have not crashed.
        "nodes_up" = run.system.census(run).live;

        /// Updates made by users.
        "updates" = run.counter("updates");

        /// 1 if all live nodes have the same version vector, otherwise 0.
        "agreed" = run.system.census(run).agreed;

        /// Time from the last restart until all live nodes converged, so far; 0 before any.
        "catch_up_ms" ["ms"] = run.system.catch_up.span(run.now()).unwrap_or_default();

        /// Times that a running node replaced a version with an older one.
        "forgotten" = run.counter("forgotten");

        /// Exchanges that timed out.
        "timeouts" = run.counter("timeouts");

        /// Messages sent by all nodes.
        "messages_sent" = run.counts().sent;

        /// Rounds from the last update until every live node had it, so far, rounded up.
        "spread_rounds" ["rounds"] = run.system.spread_rounds(run);
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Node>) {
        let settings = Settings::read(values);
        let system = Self {
            epidemic: Epidemic::of(&settings),
            last_update: None,
            spread: Elapsed::default(),
            spread_messages: None,
            catch_up: Elapsed::default(),
            informed: Curve::default(),
            tree: Rc::default(),
            last_census: Census::default(),
            last_progress: Progress::NoUpdate,
            journal: Journal::default(),
            last_counters: Counters::default(),
        };
        let nodes = settings.nodes;
        let network = Network::around(settings.latency);
        (system, World::new(settings, nodes, network, seed))
    }

    fn titles(&self, world: &World<Node>) -> [String; 2] {
        let &Settings { nodes, period, .. } = world.config();
        let verb = match world.config().mode {
            Mode::Push => "push to",
            Mode::Pull => "pull from",
            Mode::PushPull => "push-pull with",
        };
        let peers = match world.config().fanout.min(nodes - 1) {
            1 => "one random peer".into(),
            many => format!("{many} random peers"),
        };
        [
            format!("{} nodes", grouped(nodes.into())),
            format!("{verb} {peers} every {period}"),
        ]
    }

    /// Updates node 1 automatically, unless a user has updated a node by then.
    fn script(&self, values: &Values) -> Vec<(Time, OwnCommand<Self>)> {
        let at = Time::ZERO + values.span("first_update");
        let update = OwnCommand::new("update 1", |run: &mut Scene<Self>| {
            match run.system.last_update {
                None => run.ask(NodeId(0), Command::Update),
                Some(_) => Ok(()),
            }
        });
        let script = (at > Time::ZERO).then_some((at, update));
        script.into_iter().collect()
    }

    fn command(&self, words: &Words, names: Names) -> ReadCommand<Self> {
        match words.verb() {
            "neighbors" => Some(neighbours(words, names)),
            _ => console::read_update(words, names),
        }
    }

    fn observe(&mut self, world: &World<Node>) {
        if let Some(last_update) = &mut self.last_update
            && self.spread.goes_on()
        {
            let loss_percent = world.network().default_link().loss_percent;
            last_update.loss_percent = last_update
                .loss_percent
                .filter(|rate| *rate == loss_percent);
        }
        let counters = Counters {
            changes: world.counter("changes"),
            updates: world.counter("updates"),
            restarts: world.counter("restarts"),
            events: world.event_count(),
        };
        let last = self.last_counters;
        let due = last.events + u64::from(world.node_count()) / NODES_PER_EVENT;
        if counters.changes == last.changes && counters.events < due {
            return;
        }
        self.last_counters = counters;
        let now = world.now();
        if counters.updates != last.updates {
            self.record_update(world);
        }
        if counters.changes != last.changes {
            self.grow_tree(world);
        }
        if counters.restarts != last.restarts {
            self.catch_up.begin(now);
        }
        let census = self.census(world);
        let before = std::mem::replace(&mut self.last_census, census);
        let is_undisturbed = counters.updates == last.updates
            && counters.restarts == last.restarts
            && census.live == before.live;
        if is_undisturbed && census.informed < before.informed {
            self.journal
                .update(now, "overwritten", events::overwritten(census));
        }
        let progress = self.progress(world, census);
        if progress != std::mem::replace(&mut self.last_progress, progress)
            && let Some(sentence) = events::ending(progress, census)
        {
            self.journal.tell(now, sentence);
        }
        if self.last_update.is_some() {
            self.informed.record(now, census.informed.into());
        }
        if census.live > 0 && census.informed == census.live {
            self.spread.end(now);
            self.spread_messages = Some(self.spread_messages(world));
        }
        if census.agreed {
            self.catch_up.end(now);
        }
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        monitor.always(
            "nothing_forgotten",
            "No running node replaces a version with an older one",
            FaultKind::BUT_EMPTY,
            |run| run.counter("forgotten") == 0,
        );
        monitor.eventually_within(
            "everyone_informed",
            "An update reaches every live node",
            &[FaultKind::Duplicate],
            |run| {
                // Partners are chosen at random, so reaching the last node can take many more
                // rounds than expected.
                let settings = run.config();
                let expected = Span::from_secs(1).scaled(run.system.epidemic.spread_s());
                expected * 2 + (settings.period + settings.latency) * 15 + settings.anti_entropy * 3
            },
            |run| match (run.system.last_update, run.system.last_census) {
                (None, _) | (_, Census { live: 0, .. }) => LivenessState::Idle,
                (_, census) if census.informed == census.live => LivenessState::Met,
                (Some(last_update), _) => LivenessState::Pending(last_update.at.as_nanos()),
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
        let node = run.node(id);
        into.state("own version", &node.versions.of(id.0));
        into.state("versions", &node.versions);
        into.state("exchanges started", &node.exchanges);
        into.state("replies awaited", &node.waiting.len());
        if let Some(at) = node.updated_at {
            into.state("updated at", &readable(at));
        }
        if run.config().hot_rounds > 0 {
            into.state("rounds left to spread", &node.hot);
        }
        match run.disk(id) {
            Some(versions) => into.disk("versions", versions),
            None => into.disk("versions", &"none"),
        }
    }

    fn text(run: &Scene<Self>) -> String {
        report(run, ROWS_MAX, |versions| versions.to_string())
    }
}

/// Reads `neighbors 1 2 3`.
fn neighbours(words: &Words, names: Names) -> Result<OwnCommand<Gossip>, CommandError> {
    let mut given = words.rest().split_whitespace();
    let node = names.node(given.next().unwrap_or_default())?;
    let mut text = format!("neighbors {}", names.of(node));
    let mut peers = Vec::new();
    for name in given {
        let peer = names.node(name)?;
        if peer == node || peers.contains(&peer) {
            return Err(CommandError(format!("node {name} is named twice")));
        }
        let _ = write!(text, " {}", names.of(peer));
        peers.push(peer);
    }
    Ok(OwnCommand::new(text, move |run| {
        run.ask(
            node,
            Command::Neighbours {
                peers: peers.clone(),
            },
        )
    }))
}

/// Formats a version or a version vector.
type Formatter = fn(&dyn Display) -> String;

/// A text report: a row with the port and version vector of each node, up to `rows_max`, then how
/// the last update spread.
fn report(run: &Scene<Gossip>, rows_max: u32, formatter: Formatter) -> String {
    let mut out = String::new();
    for id in run.ids().take(rows_max as usize) {
        let [node, port, state] = row(run, id, formatter);
        let _ = writeln!(out, "{node} | {port} | {state}");
    }
    if let Some(more @ 1..) = run.node_count().checked_sub(rows_max) {
        let _ = writeln!(out, "... and {more} more nodes");
    }
    let Some(Update { node, version, .. }) = run.system.last_update else {
        return out + "\nNo node has been updated.\n";
    };
    let Census { informed, live, .. } = run.system.census(run);
    let seconds = run.system.spread.span(run.now()).unwrap_or_default();
    let seconds = seconds.as_secs_f64();
    let expected = run.system.epidemic.spread_s();
    let spread = if run.system.spread.goes_on() {
        format!("is known to {informed} of {live} live nodes after {seconds:.2} s")
    } else {
        format!("reached every live node in {seconds:.2} s (expected {expected:.2} s)")
    };
    out + &format!(
        "\nUpdate {}:{} {spread}.\n",
        node.0 + 1,
        formatter(&version)
    )
}

/// A node's row, as the workshop's `visualize_gossip.py` prints it: its name, its port, and its
/// version vector or that it is down.
fn row(run: &Scene<Gossip>, id: NodeId, formatter: Formatter) -> [Label; 3] {
    let number = id.0 + 1;
    let state = match run.status(id) {
        Some(Status::Down) | None => "[OFFLINE]".into(),
        _ => formatter(&run.node(id).versions),
    };
    let port = console::port(id).to_string();
    [format!("Node {number}").into(), port.into(), state.into()]
}

#[cfg(test)]
mod tests;

//! Leader election by the bully algorithm: the highest running node leads. The rules are in
//! `process`; this file has the metrics, properties and scenarios.

mod charts;
mod console;
mod election;
mod events;
mod log;
mod mechanism;
mod picture;
mod process;
mod settings;
mod summary;

use faultline_runtime::commands::{Names, Words};
use faultline_runtime::text::readable;
use faultline_runtime::{
    Curve, Interest, NodeState, Playground, ReadCommand, Scenario, Scene, States, Stopwatch,
    System, SystemInfo, Values, leader_faults, metrics,
};
use faultline_sim::property::LivenessState;
use faultline_sim::{
    FaultKind, Flight, Latency, Link, Monitor, Network, NodeId, Status, Time, World,
};
use faultline_view::View;

use election::LatestElection;
use events::Narrator;
use process::{Election, Message, Node, id};
use settings::{NetworkFault, PollsAsk, Settings};
use summary::Takeovers;
pub use summary::{Summary, Takeover};

/// This system's entry in the registry of systems.
pub static INFO: SystemInfo = SystemInfo {
    name: "bully",
    title: "Leader election (bully)",
    summary: "The live node with the highest ID leads. If it stops replying, the others hold an election.",
    params: Settings::PARAMS,
    charts: &["leader", "leaders", "elections", "messages_sent"],
    zero_times: &["leaderless_ms", "two_leaders_ms"],
    guide: console::GUIDE,
    playground: PLAYGROUND,
    ..SystemInfo::of::<Bully>()
};

const FIVE_NODES: &[(&str, &str)] = &[("nodes", "5"), ("latency", "250ms")];

const PLAYGROUND: Playground = Playground {
    scenarios: &[
        // The opening has no faults of its own, which would interfere with the reader's.
        Scenario {
            params: FIVE_NODES,
            ..Scenario::titled("A healthy cluster")
        },
        Scenario {
            params: FIVE_NODES,
            commands: &[(4_000, "crash 5"), (14_000, "restart 5")],
            ..Scenario::titled("The leader crashes and returns")
        },
        Scenario {
            params: FIVE_NODES,
            commands: &[(4_000, "partition 1,2,3|4,5"), (16_000, "heal")],
            ..Scenario::titled("Split brain")
        },
        Scenario {
            params: FIVE_NODES,
            commands: &[(4_000, "pause 5"), (12_000, "resume 5")],
            ..Scenario::titled("The leader pauses")
        },
        Scenario {
            params: FIVE_NODES,
            commands: &[(4_000, "slow 5 5")],
            ..Scenario::titled("A slow leader is taken for dead")
        },
    ],
    params: &["nodes", "timeout", "poll_every", "latency"],
    actions: &[
        ("Crash the leader", "crash leader"),
        ("Isolate the leader", "partition leader"),
    ],
    speed: 1.0,
};

/// The range of a slow link's latency, as fractions of the timeout. A round trip always times out.
const SLOW_LINK_LATENCY_FRACTIONS: (f64, f64) = (0.6, 0.9);

/// The bully system, and the history that its views and metrics need.
#[derive(Clone, Default)]
pub struct Bully {
    roles: States<Role>,
    leaders: Curve,
    leaderless: Stopwatch,
    /// The time with more than one leader.
    multiple_leaders: Stopwatch,
    election: LatestElection,
    takeovers: Takeovers,
    narrator: Narrator,
}

/// A node's role, for the chart of who led when.
#[derive(Clone, Copy, PartialEq)]
enum Role {
    Leads,
    Follows(NodeId),
    /// The node is running, but has no leader or cannot hear from it.
    Silence,
    Paused,
    Down,
}

/// The running nodes that consider themselves the leader, lowest first.
fn leaders(world: &World<Node>) -> impl Iterator<Item = NodeId> {
    let running = world.running();
    running.filter(|&id| world.node(id).leader == Some(id))
}

/// How many running nodes consider this one the leader, including itself.
fn followers(world: &World<Node>, leader: NodeId) -> usize {
    let follows = |id: &NodeId| world.node(*id).leader == Some(leader);
    world.running().filter(follows).count()
}

fn role(world: &World<Node>, node: NodeId) -> Role {
    match (world.status(node), world.node(node).leader) {
        (Some(Status::Up), Some(leader)) if leader == node => Role::Leads,
        // A node whose leader is down, paused or cut off falls through to `Silence`.
        (Some(Status::Up), Some(leader))
            if world.is_up(leader) && !world.network().is_cut(leader, node) =>
        {
            Role::Follows(leader)
        }
        (Some(Status::Up), _) => Role::Silence,
        (Some(Status::Paused), _) => Role::Paused,
        (Some(Status::Down) | None, _) => Role::Down,
    }
}

impl System for Bully {
    type Process = Node;

    fn info() -> &'static SystemInfo {
        &INFO
    }

    metrics! { |run|
        /// The highest running node that considers itself the leader; 0 if there is none.
        "leader" = leaders(run).last().map_or(0, id);

        /// Running nodes that consider themselves the leader.
        "leaders" = leaders(run).count();

        /// The most leaders there were at once.
        "leaders_max" = run.system.leaders.max() as u64;

        /// Running nodes that follow the highest leader, including that leader.
        "followers" = leaders(run).last().map_or(0, |leader| followers(run, leader));

        /// Nodes that are running.
        "nodes_up" = run.running().count();

        /// Elections that nodes started.
        "elections" = run.counter("elections");

        /// Time without a leader.
        "leaderless_ms" ["ms"] = run.system.leaderless.total(run.now());

        /// Time with more than one leader.
        "two_leaders_ms" ["ms"] = run.system.multiple_leaders.total(run.now());

        /// Messages sent by all nodes.
        "messages_sent" = run.counts().sent;
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Node>) {
        let settings = Settings::read(values);
        let nodes = settings.nodes;
        let network = network(&settings);
        (Self::default(), World::new(settings, nodes, network, seed))
    }

    fn titles(&self, world: &World<Node>) -> [String; 2] {
        // The title names the setting that distinguishes two panes side by side.
        let title = match world.config().polls_ask {
            PollsAsk::Leadership => "Pings check leadership",
            PollsAsk::Life => "Pings check only for life",
        };
        let fault_note = match world.config().trouble {
            NetworkFault::None => "",
            NetworkFault::SlowLink => ", slow links to the highest",
            NetworkFault::LostAnswers => ", replies to node 1 are lost",
        };
        let nodes = world.node_count();
        [title.into(), format!("{nodes} nodes{fault_note}")]
    }

    fn on_line(&mut self, world: &World<Node>, node: NodeId, line: &log::Line) {
        self.election.record(world, node, *line);
        self.takeovers.on_line(world, node, *line);
        self.narrator.on_line(world, node, *line);
    }

    fn observe(&mut self, world: &World<Node>) {
        let now = world.now();
        let leaders = leaders(world).count();
        if world.ids().all(|node| role(world, node) == Role::Down) {
            // Every node is down and has forgotten the latest election, so the next one is not a
            // part of it.
            self.election.clear();
        }
        self.takeovers.observe(world, self.election.total_sent);
        self.narrator.observe(world, self.roles.current());
        self.roles
            .record(now, world.ids().map(|id| role(world, id)));
        self.leaders.record(now, leaders as f64);
        self.leaderless.record(now, leaders == 0);
        self.multiple_leaders.record(now, leaders > 1);
    }

    /// If there are several leaders, `leader` in a command means the highest of them.
    fn command(&self, words: &Words, names: Names) -> ReadCommand<Self> {
        leader_faults::read(words, names, |world| {
            leaders(world).max().ok_or_else(leader_faults::no_leader)
        })
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        monitor.always(
            "one_leader",
            "Two nodes never lead at once for longer than the timeout",
            &[FaultKind::Crash],
            |run| run.system.multiple_leaders.longest(run.now()) <= run.config().timeout,
        );
        monitor.eventually_within(
            "everyone_agrees",
            "All running nodes follow the same leader",
            &[FaultKind::Crash],
            |run| {
                // Long enough to notice a dead leader and to hold an election, twice over.
                let settings = run.config();
                let exchange = settings.timeout + settings.latency;
                (settings.poll_every + exchange * 2 + settings.coordinator_wait) * 2
            },
            |run| match run.running().count() {
                0 => LivenessState::Idle,
                running => LivenessState::met_if(
                    leaders(run).any(|leader| followers(run, leader) == running),
                ),
            },
        );
        monitor.sometimes(
            "two_leaders",
            "Two nodes lead at once, if only for a moment",
            |run| leaders(run).count() > 1,
        );
    }

    fn view(run: &Scene<Self>) -> View {
        picture::view(run)
    }

    fn latest_events(run: &Scene<Self>, count: usize) -> Vec<(Time, String)> {
        run.system.narrator.journal.latest(count)
    }

    fn interest(_: &Scene<Self>, flight: &Flight<'_, Message>) -> Interest {
        mechanism::interest(flight.message)
    }

    fn inspect(run: &Scene<Self>, node: NodeId, into: &mut NodeState) {
        let state = run.node(node);
        let leader = match state.leader {
            Some(leader) if leader == node => "itself".into(),
            Some(leader) => run.name(leader),
            None => "unknown".into(),
        };
        into.state("leader", &leader);
        let election = match state.election {
            Election::None => "none",
            Election::AwaitingAnswer(_) => "waiting for an OK",
            Election::AwaitingCoordinator(_) => "waiting for a Coordinator message",
        };
        into.state("election", &election);
        into.state("pings sent", &state.polls);
        into.state("running since", &readable(state.started_at));
    }

    /// The nodes' logs, followed by a row for each node with its port and role, as the workshop's
    /// `visualize_election.py` prints them.
    fn text(run: &Scene<Self>) -> String {
        run.log_text(|node| format!("Node {}", id(node)).into()) + "\n" + &console::rows(run)
    }
}

/// The network, with the permanent fault that the settings ask for.
fn network(settings: &Settings) -> Network {
    let mut network = Network::around(settings.latency);
    let highest = NodeId(settings.nodes - 1);
    match settings.trouble {
        NetworkFault::None => {}
        NetworkFault::SlowLink => {
            let slow = Link::new(Latency::Uniform {
                min: settings.timeout.scaled(SLOW_LINK_LATENCY_FRACTIONS.0),
                max: settings.timeout.scaled(SLOW_LINK_LATENCY_FRACTIONS.1),
            });
            for other in (0..highest.0).map(NodeId) {
                network.set_link(highest, other, slow);
                network.set_link(other, highest, slow);
            }
        }
        NetworkFault::LostAnswers => {
            // Lose the replies of the second-highest node, which is the one that must answer node 1
            // once the highest has crashed. With only two nodes, lose those of the highest.
            let silent = NodeId(highest.0.saturating_sub(1).max(1));
            let mut link = *network.default_link();
            link.loss_percent = 100.0;
            network.set_link(silent, NodeId(0), link);
        }
    }
    network
}

#[cfg(test)]
mod tests;

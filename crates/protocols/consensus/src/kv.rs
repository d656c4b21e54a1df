//! A key-value store that several machines keep by [Raft](crate::raft), and clients who write and read
//! it at the same time. Whether their answers are right is for a judge to say: one order of all
//! operations must explain them.

mod freshness;
mod judge;
mod mechanism;
mod picture;

use std::convert::Infallible;

use faultline_derive::Params;
use faultline_linearizability::Model;
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::text::PEOPLE;
use faultline_runtime::{
    Interest, NodeState, OwnCommand, Playground, ReadCommand, Scenario, Scene, States, System,
    SystemInfo, Values, metrics,
};
use faultline_sim::{Fault, FaultKind, Flight, Monitor, Network, NodeId, Span, Time, World};
use faultline_view::{Label, View};

use crate::raft::client::KEYS;
use crate::raft::process::{CLIENT, Message, Node, Reads, Settings as Raft, Users};
use crate::raft::{self, leader};
use freshness::Commits;
use judge::Judge;

/// The registry's entry.
pub static INFO: SystemInfo = SystemInfo {
    name: "kv",
    title: "A store on several machines",
    summary: "Clients write and read keys that several machines keep, and a judge looks at the answers.",
    params: Settings::PARAMS,
    charts: &["answered", "read_ms", "given_up"],
    store: Some(Model::Kv),
    playground: PLAYGROUND,
    ..SystemInfo::of::<Kv>()
};

const LEADER_READS: &[(&str, &str)] = &[("latency", "150ms"), ("every", "2s")];
const FOLLOWER_READS: &[(&str, &str)] =
    &[("latency", "150ms"), ("every", "2s"), ("reads", "follower")];

const PLAYGROUND: Playground = Playground {
    scenarios: &[
        Scenario {
            params: LEADER_READS,
            ..Scenario::titled("Reads from the leader")
        },
        Scenario {
            params: FOLLOWER_READS,
            ..Scenario::titled("Reads from the nearest replica")
        },
        Scenario {
            params: FOLLOWER_READS,
            commands: &[(3_900, "partition 2,Ann"), (20_000, "heal")],
            ..Scenario::titled("Stale reads in a partition")
        },
        Scenario {
            params: LEADER_READS,
            commands: &[(3_900, "partition 2,Ann"), (20_000, "heal")],
            ..Scenario::titled("Unavailable in a partition")
        },
    ],
    params: &["reads", "nodes"],
    actions: &[
        ("Crash the leader", "crash leader"),
        ("Isolate the leader", "partition leader"),
    ],
    speed: 0.4,
};

/// When the cable is cut, and whole again.
const CUT: (Time, Time) = (Time::from_secs(8), Time::from_secs(18));

/// What can be set.
#[derive(Clone, Debug, Params)]
struct Settings {
    /// Who says what a key holds: the leader, once it knows that it still leads; the log, in which a
    /// read is an entry like a write; or whoever is nearest, who may not have heard the latest.
    #[param("Who answers a read", default = Reads::Leader)]
    reads: Reads,
    /// Whether the cable to some machines is cut from 8 s to 18 s: to fewer than half, among them the
    /// first leader. The first client is on their side.
    #[param("Cut the cable", default = false)]
    partition: bool,
    /// How many machines hold the store. More than half of them must agree.
    #[param("Machines", default = 3, range = 1..=9)]
    nodes: u32,
    /// How many clients write and read, in turn.
    #[param("Clients", default = 3, range = 1..=5)]
    clients: u32,
    /// How many keys there are.
    #[param("Keys", default = 1, range = 1..=5)]
    keys: u32,
    /// From one question of a client to its next; it waits for the answer first.
    #[param("Ask every", default = "1s", range = "300ms"..="60s")]
    every: Span,
    /// How long a machine that hears of no leader waits before it wants to lead; a client that gets
    /// no answer asks another machine after as long.
    #[param("Election time-out", default = "1500ms", range = "100ms"..="60s")]
    election_timeout: Span,
    /// How long a message takes on average; each takes half as much to half as much again.
    #[param("Message latency", default = "50ms", range = "1ms"..="10s")]
    latency: Span,
}

/// What the run shows of its past.
#[derive(Clone, Debug)]
pub struct Kv {
    names: Vec<Label>,
    judge: Judge,
    commits: Commits,
    /// What the first key holds on each machine: none while it is down.
    held: States<Option<u32>>,
}

fn raft_settings(settings: &Settings) -> Raft {
    Raft {
        nodes: settings.nodes,
        election_timeout: settings.election_timeout,
        write_every: settings.every,
        latency: settings.latency,
        users: Users {
            clients: settings.clients,
            keys: settings.keys,
            reads: settings.reads,
        },
        ..Raft::read(&Values::defaults(raft::INFO.params))
    }
}

impl System for Kv {
    type Process = Node;
    type Command = Infallible;

    metrics! { |run|
        /// 1 while one order of all operations explains every answer, else 0.
        "linearizable" = run.system.judge.is_linearizable() == Some(true);

        /// 1 if the linearizability checker ran out of budget: the history may be right or wrong.
        "undecided" = run.system.judge.is_linearizable().is_none();

        /// Answers that one order explains.
        "explained" = run.system.judge.explained;

        /// Questions that were answered.
        "answered" = run.counter("answered");

        /// Questions that a client gave up: they may have been done, or not.
        "given_up" = run.counter("given_up");

        /// Mean time until a client knew what a key holds.
        "read_ms" ["ms"] = run.mean("read_ms");

        /// The machine that leads; 0 if none does.
        "leader" = leader(run).map_or(0, |(id, _)| id.0);

        /// Messages that machines and clients sent.
        "messages_sent" = run.counts().sent;
    }

    fn info() -> &'static SystemInfo {
        &INFO
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Node>) {
        let raft = raft_settings(&Settings::read(values));
        let nodes = raft.nodes + raft.users.clients;
        let name = |id: u32| match raft.client(NodeId(id)) {
            Some(place) => PEOPLE[place as usize].into(),
            None => id.to_string().into(),
        };
        let system = Self {
            names: (0..nodes).map(name).collect(),
            judge: Judge::default(),
            commits: Commits::default(),
            held: States::default(),
        };
        let network = Network::around(raft.latency);
        (system, World::new(raft, nodes, network, seed))
    }

    fn titles(&self, world: &World<Node>) -> [String; 2] {
        let [title, term] = match world.config().users.reads {
            Reads::Leader => ["The leader answers", "read index"],
            Reads::Log => ["Reads go through the log", "replicated reads"],
            Reads::Follower => ["The nearest machine answers", "follower reads"],
        };
        [title.into(), term.into()]
    }

    fn node_name(&self, node: NodeId) -> Label {
        self.names[node.index()].clone()
    }

    fn command(&self, words: &Words, names: Names) -> ReadCommand<Self> {
        raft::target::read(words, names)
    }

    fn script(&self, values: &Values) -> Vec<(Time, OwnCommand<Self>)> {
        let settings = Settings::read(values);
        if !settings.partition {
            return Vec::new();
        }
        let few = (settings.nodes.max(3) as usize - 1) / 2;
        let side = raft_settings(&settings).members_from_leader().take(few);
        let groups = vec![side.chain([CLIENT]).collect()];
        vec![
            (
                CUT.0,
                OwnCommand::outage("cut", Fault::Partition { groups }),
            ),
            (CUT.1, OwnCommand::outage("heal", Fault::Heal)),
        ]
    }

    fn observe(&mut self, world: &World<Node>) {
        let held = world
            .config()
            .first_members()
            .map(|id| match world.node(id) {
                Node::Server(server) if world.is_up(id) => {
                    Some(server.chat.value(KEYS[0]).parse().unwrap_or(0))
                }
                _ => None,
            });
        self.held.record(world.now(), held);
        self.commits.observe(world);
        self.judge
            .observe(world.operations(), world.counter("answered"));
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        monitor.always(
            "linearizable",
            "One order of all operations explains every answer",
            FaultKind::ALL,
            |run| run.system.judge.wrong.is_none(),
        );
    }

    fn view(run: &Scene<Self>) -> View {
        picture::view(run)
    }

    fn interest(run: &Scene<Self>, flight: &Flight<'_, Message>) -> Interest {
        mechanism::interest(run, flight)
    }

    fn inspect(run: &Scene<Self>, id: NodeId, into: &mut NodeState) {
        match run.node(id) {
            Node::Client(client) => {
                let open = client.open.as_ref().map(|open| open.ask.to_string());
                into.state("waits for", &open.unwrap_or("nothing".into()));
            }
            Node::Server(server) => {
                into.state("applied entries", &server.last_applied);
                for (key, value) in server.chat.values.iter() {
                    into.state(key, value);
                }
                into.disk("term", &run.disk(id).term);
                into.disk("last entry", &run.disk(id).log.last());
            }
        }
    }

    /// What the machines said, and whether the answers fit.
    fn text(run: &Scene<Self>) -> String {
        let verdict = match run.system.judge.is_linearizable() {
            None => "Undecided: the linearizability checker ran out of budget.",
            Some(true) => "One order explains every answer.",
            Some(false) => "An answer fits no order of all questions.",
        };
        format!("{}\n{verdict}\n", run.log_text(|node| run.name(node)))
    }

    fn size_bytes(&self) -> usize {
        size_of::<Self>() + self.held.size_bytes() + self.commits.size_bytes()
    }
}

#[cfg(test)]
mod tests;

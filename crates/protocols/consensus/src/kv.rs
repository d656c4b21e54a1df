//! A key-value store replicated by [Raft](crate::raft), with concurrent clients. A checker tests
//! whether the history of their operations is linearizable.

mod checker;
mod freshness;
mod mechanism;
mod narration;
mod picture;

use faultline_consistency::linearizability::Model;
use faultline_derive::Params;
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::journal::Journal;
use faultline_runtime::text::PEOPLE;
use faultline_runtime::traffic::live;
use faultline_runtime::{
    Interest, NodeState, OwnCommand, Playground, ReadCommand, Scenario, Scene, States, System,
    SystemInfo, Values, metrics,
};
use faultline_sim::{Entry, Fault, FaultKind, Flight, Monitor, Network, NodeId, Span, Time, World};
use faultline_view::{Label, View};

use crate::raft::client::KEYS;
use crate::raft::leadership::Leadership;
use crate::raft::process::{CLIENT, Message, Node, Reads, Settings as Raft, Users};
use crate::raft::{self, leader};
use checker::HistoryChecker;
use freshness::Commits;

/// This system's entry in the registry.
pub static INFO: SystemInfo = SystemInfo {
    name: "kv",
    title: "A replicated key-value store",
    summary: "Clients write and read keys on a Raft cluster, and a checker tests the history for linearizability.",
    params: Settings::PARAMS,
    commands: &[live::RATE, live::EVERY],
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
    params: &["reads", "nodes", "clients", "every", "latency"],
    actions: &[
        ("Crash the leader", "crash leader"),
        ("Isolate the leader", "partition leader"),
    ],
    speed: 0.4,
};

/// Each client's highest request rate, per second.
const RATE_MAX: f64 = 5.0;
/// When the partition starts and heals.
const PARTITION: (Time, Time) = (Time::from_secs(8), Time::from_secs(18));

#[derive(Clone, Debug, Params)]
struct Settings {
    /// How reads are served: by the leader, after it confirms that it still leads; through the log,
    /// like writes; or by the nearest replica, which may be stale.
    #[param("Reads are served by", default = Reads::Leader)]
    reads: Reads,
    /// Whether a network partition cuts off a minority of the replicas from 8 s to 18 s. The first
    /// leader and the first client are on the minority side.
    #[param("Network partition", default = false)]
    partition: bool,
    /// How many replicas hold the store. A write needs a majority of them.
    #[param("Replicas", default = 3, range = 1..=9)]
    nodes: u32,
    /// How many clients there are. Each alternates between writes and reads.
    #[param("Clients", default = 3, range = 1..=5)]
    clients: u32,
    /// How many keys there are.
    #[param("Keys", default = 1, range = 1..=5)]
    keys: u32,
    /// The interval between a client's requests. It always waits for the last one to end.
    #[param("Request every", default = "1s", range = "300ms"..="60s")]
    every: Span,
    /// How long a follower waits without hearing from a leader before it starts an election. A
    /// client waits as long for a response before it tries another replica.
    #[param("Election timeout", default = "1500ms", range = "100ms"..="60s")]
    election_timeout: Span,
    /// The mean delay of a message. Each takes between 50% and 150% of this.
    #[param("Message latency", default = "50ms", range = "1ms"..="10s")]
    latency: Span,
}

/// The checker and recorders that observe a run of the store.
#[derive(Clone, Debug)]
pub struct Kv {
    names: Vec<Label>,
    history: HistoryChecker,
    commits: Commits,
    leadership: Leadership,
    /// The first key's value on each replica; `None` while the replica is not up.
    replica_values: States<Option<u32>>,
    /// When the current partition between replicas began; `None` if there is none.
    split_at: Option<Time>,
    journal: Journal,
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

    metrics! { |run|
        /// 1 while the history of operations is linearizable, else 0.
        "linearizable" = run.system.history.is_linearizable() == Some(true);

        /// 1 if the linearizability checker ran out of budget, or the run outlasted its recorded
        /// history: the run may be right or wrong.
        "undecided" = run.system.history.is_linearizable().is_none();

        /// Completed operations in the part of the history that is linearizable.
        "explained" = run.system.history.explained;

        /// Requests that got a response.
        "answered" = run.counter("answered");

        /// Requests that timed out. They may or may not have taken effect.
        "given_up" = run.counter("given_up");

        /// Mean latency of reads.
        "read_ms" ["ms"] = run.mean("read_ms");

        /// The current leader, or 0 if there is none.
        "leader" = leader(run).map_or(0, |(id, _)| id.0);

        /// Messages sent by replicas and clients.
        "messages_sent" = run.counts().sent;
    }

    fn info() -> &'static SystemInfo {
        &INFO
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Node>) {
        let raft = raft_settings(&Settings::read(values));
        let nodes = raft.nodes + raft.users.clients;
        let name = |id: u32| match raft.client(NodeId(id)) {
            Some(position) => PEOPLE[position as usize].into(),
            None => id.to_string().into(),
        };
        let system = Self {
            names: (0..nodes).map(name).collect(),
            history: HistoryChecker::default(),
            commits: Commits::default(),
            leadership: Leadership::default(),
            replica_values: States::default(),
            split_at: None,
            journal: Journal::default(),
        };
        let network = Network::around(raft.latency);
        (system, World::new(raft, nodes, network, seed))
    }

    fn titles(&self, world: &World<Node>) -> [String; 2] {
        let [title, term] = match world.config().users.reads {
            Reads::Leader => ["Reads from the leader", "read index"],
            Reads::Log => ["Reads through the log", "replicated reads"],
            Reads::Follower => ["Reads from the nearest replica", "follower reads"],
        };
        [title.into(), term.into()]
    }

    fn node_name(&self, node: NodeId) -> Label {
        self.names[node.index()].clone()
    }

    fn command(&self, words: &Words, names: Names) -> ReadCommand<Self> {
        let pace = live::read_pace::<Self>(words, "every", RATE_MAX, |run, interval| {
            let sentence = raft::rate::set_interval(run, interval);
            run.system.journal.tell(run.world.now(), sentence);
            Ok(())
        });
        pace.or_else(|| raft::target::read(words, names))
    }

    fn script(&self, values: &Values) -> Vec<(Time, OwnCommand<Self>)> {
        let settings = Settings::read(values);
        if !settings.partition {
            return Vec::new();
        }
        let minority_size = (settings.nodes.max(3) as usize - 1) / 2;
        let side = raft_settings(&settings)
            .members_from_leader()
            .take(minority_size);
        let groups = vec![side.chain([CLIENT]).collect()];
        vec![
            (
                PARTITION.0,
                OwnCommand::outage("cut", Fault::Partition { groups }),
            ),
            (PARTITION.1, OwnCommand::outage("heal", Fault::Heal)),
        ]
    }

    fn observe(&mut self, world: &World<Node>) {
        let values = world
            .config()
            .first_members()
            .map(|id| match world.node(id) {
                Node::Server(server) if world.is_up(id) => {
                    Some(server.state_machine.value(KEYS[0]).parse().unwrap_or(0))
                }
                _ => None,
            });
        self.replica_values.record(world.now(), values);
        let members = || world.config().first_members();
        let is_split = members().any(|from| members().any(|to| world.network().is_cut(from, to)));
        self.split_at = is_split.then(|| self.split_at.unwrap_or(world.now()));
        self.commits.observe(world);
        self.leadership.observe(world);
        self.history.follow(world, world.counter("answered"));
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        monitor.always(
            "linearizable",
            "The history of reads and writes is linearizable",
            FaultKind::ALL,
            |run| run.system.history.violation.is_none(),
        );
    }

    fn latest_events(run: &Scene<Self>, count: usize) -> Vec<(Time, String)> {
        narration::latest_events(run, count)
    }

    fn narrate(run: &Scene<Self>, entry: &Entry) -> Option<String> {
        raft::narration::narrate(run, entry)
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
                into.state("waiting for", &open.unwrap_or("nothing".into()));
            }
            Node::Server(server) => {
                into.state("applied entries", &server.last_applied);
                for (key, value) in server.state_machine.values.iter() {
                    into.state(key, value);
                }
                into.disk("term", &run.disk(id).current_term);
                into.disk("last entry", &run.disk(id).log.last());
            }
        }
    }

    /// The nodes' log lines, and the linearizability verdict.
    fn text(run: &Scene<Self>) -> String {
        let verdict = match run.system.history.is_linearizable() {
            None if run.is_history_full() => "Undecided: the run outlasted its recorded history.",
            None => "Undecided: the linearizability checker ran out of budget.",
            Some(true) => "One order explains every answer.",
            Some(false) => "An answer fits no order of all questions.",
        };
        format!("{}\n{verdict}\n", run.log_text(|node| run.name(node)))
    }

    fn size_bytes(&self) -> usize {
        size_of::<Self>()
            + self.history.checker.size_bytes()
            + self.replica_values.size_bytes()
            + self.commits.size_bytes()
            + self.leadership.size_bytes()
    }
}

#[cfg(test)]
mod tests;

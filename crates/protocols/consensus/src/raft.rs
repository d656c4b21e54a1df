//! Raft: most nodes agree on a log, whatever fails.

pub(crate) mod chat;
pub(crate) mod client;
mod commands;
mod console;
pub(crate) mod log;
mod logs;
pub(crate) mod mechanism;
mod members;
pub(crate) mod picture;
mod playground;
pub(crate) mod process;
mod safety;
pub(crate) mod server;
pub(crate) mod target;

use std::fmt::Write;

use faultline_linearizability::Model;
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::{
    Curve, Interest, NodeState, ReadCommand, Scene, Stopwatch, System, SystemInfo, Values, metrics,
};
use faultline_sim::property::Goal;
use faultline_sim::{FaultKind, Flight, Monitor, Network, NodeId, Time, World};
use faultline_view::{Label, View};

use process::{CLIENT, Message, Node, Settings};
use safety::{Liveness, Safety};
use server::{Role, Server};

/// The registry's entry.
pub static INFO: SystemInfo = SystemInfo {
    name: "raft",
    title: "Agreement on a log (Raft)",
    summary: "Nodes elect a leader, and what it has written on most of them is never lost.",
    params: Settings::PARAMS,
    commands: commands::SPECS,
    charts: &["committed", "leader", "term", "elections", "messages_sent"],
    store: Some(Model::Kv),
    guide: console::GUIDE,
    playground: playground::PLAYGROUND,
    ..SystemInfo::of::<Raft>()
};

/// What the run shows of its past.
#[derive(Clone, Default)]
pub struct Raft {
    safety: Safety,
    liveness: Liveness,
    committed: Curve,
    leaderless: Stopwatch,
}

/// All nodes that may hold the log, running or not.
fn nodes(world: &World<Node>) -> impl Iterator<Item = NodeId> + use<> {
    (1..world.node_count()).map(NodeId)
}

/// The nodes that run and hold the log.
fn servers(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Server)> {
    let running = world.running();
    running.filter_map(|id| match world.node(id) {
        Node::Server(server) => Some((id, server)),
        Node::Client(_) => None,
    })
}

/// All that take themselves for the leader.
fn leaders(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Server)> {
    servers(world).filter(|(_, server)| matches!(server.role, Role::Leader(_)))
}

/// The leader of the newest term; an older one may not know yet.
pub(crate) fn leader(world: &World<Node>) -> Option<(NodeId, &Server)> {
    leaders(world).max_by_key(|(id, _)| world.disk(*id).term)
}

/// The server that has applied the most entries; a crashed one counts until it restarts.
pub(crate) fn most_applied(world: &World<Node>) -> Option<(NodeId, &Server)> {
    let all = world.ids().filter_map(|id| match world.node(id) {
        Node::Server(server) => Some((id, server)),
        Node::Client(_) => None,
    });
    all.max_by_key(|(_, server)| server.last_applied)
}

/// Up to where the log is known to be safe, by any node.
fn committed(world: &World<Node>) -> u32 {
    let all = servers(world).map(|(_, server)| server.commit_index);
    all.max().unwrap_or(0)
}

impl System for Raft {
    type Process = Node;
    type Command = std::convert::Infallible;

    fn info() -> &'static SystemInfo {
        &INFO
    }

    metrics! { |run|
        /// The node that leads in the newest term; 0 if none does.
        "leader" = leader(run).map_or(0, |(id, _)| id.0);

        /// Nodes that take themselves for the leader; one in an older term may not know yet.
        "leaders" = leaders(run).count();

        /// The newest term that a node has seen.
        "term" = nodes(run).map(|id| run.disk(id).term).max().unwrap_or(0);

        /// How often a node wanted to lead.
        "elections" = run.counter("elections");

        /// Entries of the log that are safe.
        "committed" = run.system.committed.max() as u64;

        /// Nodes that run.
        "nodes_up" = servers(run).count();

        /// Requests of the client that were answered.
        "answered" = run.counter("answered");

        /// Mean time until a request was answered.
        "answer_ms" ["ms"] = run.mean("answer_ms");

        /// Tests of the chat that went well.
        "tests_passed" = run.counter("tests_passed");

        /// Tests of the chat that failed, or took longer than 10 s.
        "tests_failed" = run.counter("tests_failed");

        /// Time without a leader.
        "leaderless_ms" ["ms"] = run.system.leaderless.total(run.now());

        for (name, id) in (nodes(run).map(|id| (run.name(id), id))) {
            /// The last entry of the node's log.
            "node.<name>.last" = run.disk(id).log.last().index;
        }

        /// Messages that all machines sent.
        "messages_sent" = run.counts().sent;
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Node>) {
        let settings = Settings::read(values);
        let (machines, network) = (settings.nodes + 1, Network::around(settings.latency));
        (
            Self::default(),
            World::new(settings, machines, network, seed),
        )
    }

    fn titles(&self, world: &World<Node>) -> [String; 2] {
        let settings = world.config();
        let title = match (settings.pre_vote, settings.check_quorum) {
            (true, true) => "Most must agree",
            (false, _) => "Who wants to lead asks at once",
            (true, false) => "A leader leads until it hears better",
        };
        [title.into(), format!("{} machines", settings.nodes)]
    }

    fn node_name(&self, node: NodeId) -> Label {
        match node {
            CLIENT => "client".into(),
            node => node.to_string().into(),
        }
    }

    fn command(&self, words: &Words, names: Names) -> ReadCommand<Self> {
        commands::read(words, names).or_else(|| target::read(words, names))
    }

    /// Each `add-member` may bring the next node.
    fn node_count(&self, at_start: u32, placed: &[&str]) -> u32 {
        let more = placed.iter().filter(|text| text.starts_with(commands::ADD));
        (at_start + more.count() as u32).min(commands::NODES_MAX + 1)
    }

    fn observe(&mut self, world: &World<Node>) {
        self.safety.observe(world);
        let now: Time = world.now();
        self.committed.record(now, f64::from(committed(world)));
        let somebody_leads = leader(world).is_some();
        self.leaderless.record(now, !somebody_leads);
        self.liveness.observe(world, somebody_leads);
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        monitor.always(
            "election_safety",
            "No two nodes lead in one term",
            FaultKind::ALL,
            |run| !run.system.safety.broken.election_safety,
        );
        monitor.always(
            "leader_append_only",
            "A leader never changes or deletes entries of its log",
            FaultKind::ALL,
            |run| !run.system.safety.broken.leader_append_only,
        );
        monitor.always(
            "log_matching",
            "Logs that agree in one entry agree in all before it",
            FaultKind::ALL,
            |run| !run.system.safety.broken.log_matching,
        );
        monitor.always(
            "leader_completeness",
            "A new leader has every entry that was committed before its term",
            FaultKind::ALL,
            |run| !run.system.safety.broken.leader_completeness,
        );
        monitor.always(
            "state_machine_safety",
            "No two nodes apply different entries at the same place",
            FaultKind::ALL,
            |run| !run.system.safety.broken.state_machine_safety,
        );
        monitor.always(
            "liveness",
            "While most can talk, somebody leads before long",
            &[FaultKind::Crash, FaultKind::Pause, FaultKind::Partition],
            |run| !run.system.liveness.is_broken,
        );
        monitor.eventually_within(
            "a_leader",
            "A node leads",
            &[FaultKind::Duplicate],
            |run| run.config().election_timeout.scaled(safety::LEADERLESS_MAX),
            |run| Goal::met_if(leader(run).is_some()),
        );
    }

    fn is_awaited(run: &Scene<Self>) -> bool {
        run.running().any(|id| match run.node(id) {
            Node::Client(client) => client.is_awaited(),
            Node::Server(server) => !server.asked.is_empty(),
        })
    }

    fn view(run: &Scene<Self>) -> View {
        picture::view(run)
    }

    fn interest(run: &Scene<Self>, flight: &Flight<'_, Message>) -> Interest {
        mechanism::messages::interest(run, flight)
    }

    fn inspect(run: &Scene<Self>, id: NodeId, into: &mut NodeState) {
        let server = match run.node(id) {
            Node::Server(server) => server,
            Node::Client(client) => {
                let open = client.open.as_ref().map(|open| open.ask.to_string());
                return into.state("waits for", &open.unwrap_or("nothing".into()));
            }
        };
        into.state("is", &picture::role(run, id));
        into.state("safe entries", &server.commit_index);
        into.state("applied entries", &server.last_applied);
        let disk = run.disk(id);
        into.disk("term", &disk.term);
        let vote = disk
            .voted_for
            .map_or("nobody".into(), |node| run.name(node));
        into.disk("voted for", &vote);
        into.disk("last entry", &disk.log.last());
        into.disk("members", disk.log.members());
        into.disk("snapshot", &disk.log.snapshot);
    }

    /// What the nodes said, and what each is at the end.
    fn text(run: &Scene<Self>) -> String {
        let mut out = run.log_text(|node| match node {
            CLIENT => "Client".into(),
            node => format!("Node {node}").into(),
        }) + "\n";
        for (id, disk) in nodes(run).map(|id| (id, run.disk(id))) {
            let (term, last) = (disk.term, disk.log.last().index);
            let role = picture::role(run, id);
            let _ = writeln!(out, "Node {id} | term {term} | {last} entries | {role}");
        }
        out
    }

    fn size_bytes(&self) -> usize {
        size_of::<Self>() + self.safety.size_bytes() + 10_000
    }
}

#[cfg(test)]
mod tests;

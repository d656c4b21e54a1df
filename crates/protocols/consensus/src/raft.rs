//! Raft: a cluster agrees on a log as long as a majority of it can communicate.
//!
//! The algorithm is in `raft/server.rs`. This file connects it to the runtime: metrics, properties,
//! commands and views.

pub(crate) mod client;
mod commands;
mod console;
mod demo;
pub(crate) mod leadership;
mod local_writes;
pub(crate) mod log;
mod logs;
pub(crate) mod mechanism;
mod members;
pub(crate) mod narration;
pub(crate) mod picture;
mod playground;
pub(crate) mod process;
pub(crate) mod rate;
pub(crate) mod rpc;
mod safety;
pub(crate) mod server;
pub(crate) mod state_machine;
pub(crate) mod target;

use std::fmt::Write;

use faultline_consistency::linearizability::Model;
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::journal::Journal;
use faultline_runtime::typed::{CommandLine, ReadTyped};
use faultline_runtime::{
    Curve, Elapsed, Interest, Lab, NodeState, ReadCommand, Scene, Stopwatch, System, SystemInfo,
    Values, metrics,
};
use faultline_sim::property::LivenessState;
use faultline_sim::{Entry, FaultKind, Flight, Monitor, Network, NodeId, Span, Time, World};
use faultline_view::{Label, View};

use demo::Demo;
use leadership::Leadership;
use local_writes::LocalWrites;
use process::{CLIENT, Message, Node, Settings};
use safety::{Liveness, Safety};
use server::{Peer, Role, Server};

/// This system's entry in the registry.
pub static INFO: SystemInfo = SystemInfo {
    name: "raft",
    title: "Raft consensus",
    summary: "Nodes elect a leader, which replicates a log and commits its entries on a majority.",
    params: Settings::PARAMS,
    commands: commands::SPECS,
    charts: &["committed", "leader", "term", "elections", "messages_sent"],
    stopwatches: &["election_ms"],
    zero_times: &["leaderless_ms"],
    store: Some(Model::Kv),
    guide: console::GUIDE,
    playground: playground::PLAYGROUND,
    ..SystemInfo::of::<Raft>()
};

/// The checkers and recorders that observe a Raft run.
#[derive(Clone, Default)]
pub struct Raft {
    safety: Safety,
    liveness: Liveness,
    committed: Curve,
    leaderless: Stopwatch,
    /// The latest period without a leader.
    election: Elapsed,
    leadership: Leadership,
    local_writes: LocalWrites,
    demo: Demo,
    journal: Journal,
}

/// All server nodes, running or not.
fn nodes(world: &World<Node>) -> impl Iterator<Item = NodeId> + use<> {
    (1..world.node_count()).map(NodeId)
}

/// The running servers.
fn servers(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Server)> {
    let running = world.running();
    running.filter_map(|id| match world.node(id) {
        Node::Server(server) => Some((id, server)),
        Node::Client(_) => None,
    })
}

/// The running servers that believe they are the leader.
fn leaders(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Server)> {
    servers(world).filter(|(_, server)| matches!(server.role, Role::Leader(_)))
}

/// The leader of the newest term. A leader of an older term may not know that it was deposed.
pub(crate) fn leader(world: &World<Node>) -> Option<(NodeId, &Server)> {
    leaders(world).max_by_key(|(id, _)| world.disk(*id).current_term)
}

/// A node that believes that it leads, although no majority has answered it for two election
/// timeouts or two heartbeats, whichever is longer.
pub fn stranded_leader(lab: &Lab) -> Option<NodeId> {
    let run = lab.scene::<Raft>();
    let patience = run
        .config()
        .election_timeout
        .max(run.config().heartbeat_every)
        * 2;
    let mut stranded = leaders(run).filter(|(id, server)| {
        let Role::Leader(leader) = &server.role else {
            return false;
        };
        let is_recent = |peer: &&Peer| run.clock_of(*id).since(peer.last_heard) <= patience;
        2 * (1 + leader.peers.iter().filter(is_recent).count()) <= 1 + leader.peers.len()
    });
    stranded.next().map(|(id, _)| id)
}

/// How long the client has been waiting for the response to its current request.
pub fn client_wait(lab: &Lab) -> Option<Span> {
    let run = lab.scene::<Raft>();
    match run.node(CLIENT) {
        Node::Client(client) => Some(run.now().since(client.open.as_ref()?.since)),
        Node::Server(_) => None,
    }
}

/// The server that has applied the most entries; a crashed one counts until it restarts.
pub(crate) fn most_applied(world: &World<Node>) -> Option<(NodeId, &Server)> {
    let all = world.ids().filter_map(|id| match world.node(id) {
        Node::Server(server) => Some((id, server)),
        Node::Client(_) => None,
    });
    all.max_by_key(|(_, server)| server.last_applied)
}

/// The highest commit index of any running server.
fn committed(world: &World<Node>) -> u32 {
    let indexes = servers(world).map(|(_, server)| server.commit_index);
    indexes.max().unwrap_or(0)
}

impl System for Raft {
    type Process = Node;

    fn info() -> &'static SystemInfo {
        &INFO
    }

    metrics! { |run|
        /// The leader of the highest term, or 0 if there is none.
        "leader" = leader(run).map_or(0, |(id, _)| id.0);

        /// Nodes that believe they are the leader, including stale leaders of earlier terms.
        "leaders" = leaders(run).count();

        /// The highest term that any node has seen.
        "term" = nodes(run).map(|id| run.disk(id).current_term).max().unwrap_or(0);

        /// Elections started.
        "elections" = run.counter("elections");

        /// Committed log entries.
        "committed" = run.system.committed.max() as u64;

        /// Nodes that are up.
        "nodes_up" = servers(run).count();

        /// Client requests that got a response.
        "answered" = run.counter("answered");

        /// Mean latency of a client request.
        "answer_ms" ["ms"] = run.mean("answer_ms");

        /// Chat tests that passed.
        "tests_passed" = run.counter("tests_passed");

        /// Chat tests that failed or took longer than 10 s.
        "tests_failed" = run.counter("tests_failed");

        /// Time without a leader.
        "leaderless_ms" ["ms"] = run.system.leaderless.total(run.now());

        for (name, id) in (nodes(run).map(|id| (run.name(id), id))) {
            /// The index of the last entry in the node's log.
            "node.<name>.last" = run.disk(id).log.last().index;
        }

        /// Messages sent by all nodes.
        "messages_sent" = run.counts().sent;
        /// Time to elect a leader: the length of the latest period without one, so far.
        "election_ms" ["ms"] = run.system.election.span(run.now()).unwrap_or_default();
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Node>) {
        let settings = Settings::read(values);
        let node_count = settings.nodes + 1;
        let network = Network::around(settings.latency);
        (
            Self::default(),
            World::new(settings, node_count, network, seed),
        )
    }

    fn titles(&self, world: &World<Node>) -> [String; 2] {
        let settings = world.config();
        let title = match (settings.pre_vote, settings.check_quorum) {
            (true, true) => "Raft",
            (false, _) => "Raft without pre-vote",
            (true, false) => "Raft without check quorum",
        };
        [title.into(), format!("{} nodes", settings.nodes)]
    }

    fn node_name(&self, node: NodeId) -> Label {
        match node {
            CLIENT => "client".into(),
            node => node.to_string().into(),
        }
    }

    fn command(&self, words: &Words, names: Names) -> ReadCommand<Self> {
        commands::read(words, names)
            .or_else(|| target::read(words, names))
            .or_else(|| demo::read(words))
    }

    fn typed(run: &Scene<Self>, line: &CommandLine) -> ReadTyped {
        demo::typed(run, line)
    }

    /// Allows for one more node per `add-member` command, since each may spawn one.
    fn node_count(&self, at_start: u32, placed: &[&str]) -> u32 {
        let more = placed
            .iter()
            .filter(|text| Words::split(text).verb() == commands::ADD_MEMBER);
        (at_start + more.count() as u32).min(commands::NODES_MAX + 1)
    }

    fn observe(&mut self, world: &World<Node>) {
        self.safety.observe(world);
        let now: Time = world.now();
        self.committed.record(now, f64::from(committed(world)));
        let has_leader = leader(world).is_some();
        self.leaderless.record(now, !has_leader);
        if has_leader {
            self.election.end(now);
        } else if !self.election.goes_on() {
            self.election.begin(now);
        }
        self.leadership.observe(world);
        self.local_writes.observe(world);
        self.liveness.observe(world, has_leader);
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        monitor.always(
            "election_safety",
            "There is at most one leader per term",
            FaultKind::ALL,
            |run| !run.system.safety.broken.election_safety,
        );
        monitor.always(
            "leader_append_only",
            "A leader never overwrites or deletes entries in its own log",
            FaultKind::ALL,
            |run| !run.system.safety.broken.leader_append_only,
        );
        monitor.always(
            "log_matching",
            "Logs that agree on an entry agree on all entries before it",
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
            "No two nodes apply different entries at the same index",
            FaultKind::ALL,
            |run| !run.system.safety.broken.state_machine_safety,
        );
        monitor.always(
            "liveness",
            "While a majority can communicate, a leader is soon elected",
            &[FaultKind::Crash, FaultKind::Pause, FaultKind::Partition],
            |run| !run.system.liveness.is_broken,
        );
        monitor.eventually_within(
            "a_leader",
            "A leader is elected",
            &[FaultKind::Duplicate],
            |run| run.config().election_timeout.scaled(safety::LEADERLESS_MAX),
            |run| LivenessState::met_if(leader(run).is_some()),
        );
    }

    fn is_awaited(run: &Scene<Self>) -> bool {
        run.running().any(|id| match run.node(id) {
            Node::Client(client) => client.is_awaited(),
            // Of the requests that users make directly at a server, only reads count as awaited.
            // The terminal reports the outcome of such a write separately, so other commands need
            // not wait for it.
            Node::Server(server) => server
                .local_requests
                .iter()
                .any(|(_, request)| request.is_read()),
        })
    }

    fn latest_events(run: &Scene<Self>, count: usize) -> Vec<(Time, String)> {
        narration::latest_events(run, count)
    }

    fn narrate(run: &Scene<Self>, entry: &Entry) -> Option<String> {
        narration::narrate(run, entry)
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
                return into.state("pending request", &open.unwrap_or("none".into()));
            }
        };
        let role = if run.is_down(id) {
            "Crashed".into()
        } else {
            mechanism::role_node(run, id, server).role
        };
        into.state("role", &role);
        let leader = server
            .leader
            .map_or("unknown".into(), |node| run.name(node));
        into.state("leader", &leader);
        into.state("commit index", &server.commit_index);
        into.state("last applied", &server.last_applied);
        let disk = run.disk(id);
        into.disk("term", &disk.current_term);
        let vote = disk
            .voted_for
            .map_or("nobody".into(), |node| run.name(node));
        into.disk("voted for", &vote);
        into.disk("last entry", &disk.log.last());
        into.disk("members", disk.log.members());
        into.disk("snapshot", &disk.log.snapshot);
    }

    /// The nodes' log lines, then each node's final term, log length and role.
    fn text(run: &Scene<Self>) -> String {
        let mut out = run.log_text(|node| match node {
            CLIENT => "Client".into(),
            node => format!("Node {node}").into(),
        }) + "\n";
        for (id, disk) in nodes(run).map(|id| (id, run.disk(id))) {
            let term = disk.current_term;
            let last = disk.log.last().index;
            let role = picture::role(run, id);
            let _ = writeln!(out, "Node {id} | term {term} | {last} entries | {role}");
        }
        out.extend(console::unsuccessful_writes(run).map(|line| line + "\n"));
        out
    }

    fn size_bytes(&self) -> usize {
        let recorded = self.leadership.size_bytes() + self.local_writes.size_bytes();
        size_of::<Self>() + self.safety.size_bytes() + recorded + 10_000
    }
}

#[cfg(test)]
mod tests;

//! A canary release: traffic shifts to a new model in stages, and the nodes agree on each stage by
//! two-phase commit.

pub(crate) mod ballot;
mod commands;
mod commit;
mod console;
mod log;
mod mechanism;
mod narration;
mod picture;
mod process;

use std::collections::BTreeMap;

use faultline_runtime::commands::{Names, Words};
use faultline_runtime::journal::Journal;
use faultline_runtime::{
    Curve, Interest, NodeState, Playground, ReadCommand, Scenario, Scene, States, Stopwatch,
    System, SystemInfo, Values, metrics,
};
use faultline_sim::property::LivenessState;
use faultline_sim::{FaultKind, Flight, Monitor, Network, NodeId, Time, World};
use faultline_view::{Label, View};

use log::{Disk, Routing, Status};
use narration::Narrator;
use process::{COORDINATOR, Message, NODES, Node, Settings, host_name};

/// This system's entry in the registry.
pub static INFO: SystemInfo = SystemInfo {
    name: "canary",
    title: "Canary release (two-phase commit)",
    summary: "Three nodes shift traffic to a new model in stages, and agree on each by two-phase commit.",
    params: Settings::PARAMS,
    commands: commands::SPECS,
    charts: &[
        "weight_canary",
        "weight_sampled",
        "blocked",
        "messages_sent",
    ],
    zero_times: &["blocked_ms"],
    guide: console::GUIDE,
    playground: PLAYGROUND,
    ..SystemInfo::of::<Canary>()
};

const MANUAL_ROLLOUT: &[(&str, &str)] = &[("error_rate_percent", "1"), ("steps", "false")];
/// A command that fixes the latency at 300 ms, so that the votes are in flight 450 ms after a
/// proposal.
const FIXED_LATENCY: (u64, &str) = (0, "latency 300-300ms");

const PLAYGROUND: Playground = Playground {
    scenarios: &[
        Scenario {
            params: &[
                ("error_rate_percent", "1"),
                ("to_all", "true"),
                ("latency", "400ms"),
            ],
            ..Scenario::titled("A healthy rollout")
        },
        Scenario {
            params: &[
                ("error_rate_percent", "1"),
                ("canary_extra_errors_percent", "30"),
                ("latency", "400ms"),
            ],
            ..Scenario::titled("A bad model is rolled back")
        },
        Scenario {
            params: MANUAL_ROLLOUT,
            commands: &[FIXED_LATENCY, (1_000, "degrade C"), (2_000, "rollout 20")],
            ..Scenario::titled("One node votes No")
        },
        Scenario {
            params: MANUAL_ROLLOUT,
            commands: &[
                FIXED_LATENCY,
                (2_000, "rollout 20"),
                (2_450, "crash A"),
                (12_000, "restart A"),
            ],
            ..Scenario::titled("The coordinator crashes")
        },
    ],
    params: &[
        "canary_extra_errors_percent",
        "error_rate_max_percent",
        "roll_back",
        "vote_timeout",
        "predict_every",
    ],
    actions: &[
        ("Roll out to 50%", "rollout 50"),
        ("Make C unhealthy", "degrade C"),
    ],
    speed: 1.0,
};

/// The checker and recorders that observe a rollout.
#[derive(Clone, Default)]
pub struct Canary {
    phases: States<Phase>,
    blocked: Stopwatch,
    agreement: Agreement,
    /// The new model's share of traffic over time, in percent, according to the newest traffic
    /// split that any node uses.
    share: Curve,
    /// The highest error rate of any running node, in percent.
    errors: Curve,
    narrator: Narrator,
    journal: Journal,
}

/// A node's phase in the commit protocol.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Phase {
    Down,
    /// It sends this percentage of its traffic to the new model.
    Serves(u32),
    /// It is the coordinator, and waits for votes.
    CollectsVotes,
    /// It has voted Yes and knows no decision.
    InDoubt,
    /// It is the coordinator, and has aborted its latest proposal, of this percentage.
    Aborted(u32),
    /// It has voted No to the latest proposal, of this percentage.
    Refused(u32),
}

fn phase(world: &World<Node>, id: NodeId) -> Phase {
    match world.disk(id).in_doubt() {
        _ if !world.is_up(id) => Phase::Down,
        Some(_) if id == COORDINATOR => Phase::CollectsVotes,
        Some(_) => Phase::InDoubt,
        None => match world.disk(id).aborted() {
            Some((state, _)) if id == COORDINATOR => Phase::Aborted(state.percent),
            Some((state, false)) => Phase::Refused(state.percent),
            _ => Phase::Serves(world.node(id).routing.percent),
        },
    }
}

/// The participants in doubt: they have voted Yes and do not know the decision.
fn in_doubt_participants(world: &World<Node>) -> impl Iterator<Item = NodeId> {
    let is_in_doubt = |id: &NodeId| phase(world, *id) == Phase::InDoubt;
    world.running().filter(is_in_doubt)
}

/// The participants in doubt that cannot learn the decision: the coordinator is not up, or they
/// have already asked for the decision without success.
fn blocked(world: &World<Node>) -> impl Iterator<Item = NodeId> {
    let is_stuck = |id: &NodeId| !world.is_up(COORDINATOR) || world.node(*id).asked > 0;
    in_doubt_participants(world).filter(is_stuck)
}

/// The newest traffic split that any node has committed.
fn newest(world: &World<Node>) -> Routing {
    let all = world.ids().map(|id| world.disk(id).last_committed());
    let newest = all.max_by_key(|state| state.version);
    newest.unwrap_or(Disk::default().last_committed())
}

/// Checks that the nodes' logs are consistent with each other.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Agreement {
    /// The total number of entries at the previous check.
    entries: usize,
    /// Two different traffic splits were committed with the same version number.
    is_version_broken: bool,
    /// A proposal was committed by one node and aborted by another.
    is_decision_broken: bool,
}

impl Agreement {
    #[cfg(test)]
    fn is_broken(self) -> bool {
        self.is_version_broken || self.is_decision_broken
    }

    fn observe(&mut self, world: &World<Node>) {
        let logs = || world.ids().map(|id| &world.disk(id).log);
        let entries = logs().map(Vec::len).sum();
        if entries == self.entries {
            return;
        }
        self.entries = entries;
        let mut versions = BTreeMap::new();
        let mut decisions = BTreeMap::new();
        for (state, status) in logs().flatten() {
            if *status == Status::Prepared {
                continue;
            }
            let decision = decisions.entry(state.transaction).or_insert(*status);
            self.is_decision_broken |= decision != status;
            if *status == Status::Committed {
                let percent = versions.entry(state.version).or_insert(state.percent);
                self.is_version_broken |= *percent != state.percent;
            }
        }
    }
}

impl System for Canary {
    type Process = Node;

    fn info() -> &'static SystemInfo {
        &INFO
    }

    metrics! { |run|
        /// The latest committed version of the traffic split, starting at 1.
        "version" = newest(run).version;

        /// The share of traffic that this version assigns to the new model, from 0 to 1.
        "weight_canary" = f64::from(newest(run).percent) / 100.0;

        /// The share of requests that the new model has actually served since that commit.
        "weight_sampled" = observed_canary_share(run);

        /// Participants in doubt: they have voted Yes and not yet heard the decision.
        "promised" = in_doubt_participants(run).count();

        /// Participants that are in doubt and cannot learn the decision.
        "blocked" = blocked(run).count();

        /// Time during which at least one participant was blocked.
        "blocked_ms" ["ms"] = run.system.blocked.total(run.now());

        /// Committed rollouts.
        "commits" = run.counter("commits");

        /// Aborted proposals.
        "aborts" = run.counter("aborts");

        /// Rollbacks committed because a node was unhealthy.
        "rollbacks" = run.counter("rollbacks");

        /// Requests served by the old model, v1.
        "predictions_v1" = run.counter("predictions_v1");

        /// Requests served by the new model, v2.
        "predictions_v2" = run.counter("predictions_v2");

        for (name, id) in (run.ids().map(|id| (run.name(id), id))) {
            /// The last version that the node has committed.
            "node.<name>.version" = run.disk(id).last_committed().version;

            /// The node's p95 latency: 1 request in 20 is slower than this.
            "node.<name>.p95_ms" ["ms"] = run.node(id).health.p95;

            /// The share of the node's requests that fail.
            "node.<name>.error_rate_percent" ["%"] = run.node(id).health.error_rate;
        }

        /// Nodes that are up.
        "nodes_up" = run.running().count();

        /// Messages sent by all nodes.
        "messages_sent" = run.counts().sent;
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Node>) {
        let settings = Settings::read(values);
        let network = Network::around(settings.latency);
        (Self::default(), World::new(settings, NODES, network, seed))
    }

    fn titles(&self, world: &World<Node>) -> [String; 2] {
        let settings = world.config();
        let errors = format!("base error rate {}%", settings.error_rate_percent);
        ["Two-phase commit".into(), errors]
    }

    fn node_name(&self, node: NodeId) -> Label {
        ["A", "B", "C"][node.index()].into()
    }

    fn command(&self, words: &Words, names: Names) -> ReadCommand<Self> {
        commands::read(words, names)
    }

    fn observe(&mut self, world: &World<Node>) {
        let now = world.now();
        self.phases
            .record(now, world.ids().map(|id| phase(world, id)));
        self.blocked.record(now, blocked(world).next().is_some());
        self.agreement.observe(world);
        let routings = world.nodes().iter().map(|node| node.routing);
        let latest = routings.max_by_key(|routing| routing.version);
        self.share
            .record(now, latest.unwrap_or_default().percent.into());
        let errors = world.running().map(|id| world.node(id).health.error_rate);
        self.errors.record(now, errors.fold(0.0, f64::max));
        self.narrator.observe(world);
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        monitor.always(
            "one_state_per_version",
            "No two nodes commit different traffic splits for the same version",
            FaultKind::BUT_EMPTY,
            |run| !run.system.agreement.is_version_broken,
        );
        monitor.always(
            "one_decision",
            "No proposal is committed by one node and aborted by another",
            FaultKind::BUT_EMPTY,
            |run| !run.system.agreement.is_decision_broken,
        );
        monitor.eventually_within(
            "everyone_agrees",
            "All live nodes use the same traffic split",
            &[FaultKind::Crash, FaultKind::Pause, FaultKind::Duplicate],
            // The deadline is a few heartbeat rounds, since any one heartbeat brings a node up to
            // date.
            |run| (run.config().heartbeat_every + run.config().latency) * 5,
            |run| {
                let states = || run.running().map(|id| run.node(id).routing);
                match states().min_by_key(|state| state.version) {
                    None => LivenessState::Idle,
                    Some(oldest) if states().all(|state| state == oldest) => LivenessState::Met,
                    Some(oldest) => LivenessState::Pending(oldest.version.into()),
                }
            },
        );
    }

    fn node_title(run: &Scene<Self>, node: NodeId) -> String {
        format!("Node {}", run.name(node))
    }

    fn latest_events(run: &Scene<Self>, count: usize) -> Vec<(Time, String)> {
        narration::latest_events(run, count)
    }

    fn view(run: &Scene<Self>) -> View {
        picture::view(run)
    }

    fn interest(_: &Scene<Self>, flight: &Flight<'_, Message>) -> Interest {
        mechanism::interest(flight.message)
    }

    fn inspect(run: &Scene<Self>, id: NodeId, into: &mut NodeState) {
        let node = run.node(id);
        let disk = run.disk(id);
        into.state("traffic split", &node.routing);
        into.state("health", &node.health);
        let [old, new] = node.served;
        into.state(
            "requests since last commit",
            &format!("{old} by v1, {new} by v2"),
        );
        let open = disk.in_doubt().map(|state| state.to_string());
        into.disk("undecided proposal", &open.unwrap_or("none".into()));
        into.disk("last committed", &disk.last_committed());
        into.disk("log entries", &disk.log.len());
    }

    /// The nodes' log lines, then each node's response to a status query.
    fn text(run: &Scene<Self>) -> String {
        run.log_text(|id| host_name(id).into()) + "\n" + &console::query(run)
    }
}

/// The new model's share of the requests since the newest traffic split was committed.
fn observed_canary_share(run: &World<Node>) -> f64 {
    let newest = newest(run);
    let nodes = run.running().map(|id| run.node(id));
    let served = nodes.filter(|node| node.routing == newest);
    let [old, new] = served.fold([0, 0], |[old, new], node| {
        [old + node.served[0], new + node.served[1]]
    });
    f64::from(new) / f64::from((old + new).max(1))
}

#[cfg(test)]
mod tests;

//! Transactions on accounts that are spread over several shards, using two-phase commit.
//!
//! The algorithm is in `transactions/two_phase_commit.rs`. This file connects it to the runtime:
//! metrics, properties, commands and views.

mod bank;
mod commands;
mod coordinator;
mod crash;
mod group;
mod history;
mod ledger;
mod mechanism;
mod narration;
mod picture;
mod process;
mod shard;
mod two_phase_commit;

use faultline_consistency::isolation::{Action, Operation, Outcome, Transaction};
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::journal::Journal;
use faultline_runtime::traffic::live::NEVER;
use faultline_runtime::{
    Elapsed, Interest, NodeState, OwnCommand, Playground, ReadCommand, Scenario, Scene, System,
    SystemInfo, Values, metrics,
};
use faultline_sim::property::LivenessState;
use faultline_sim::{FaultKind, Flight, Monitor, Network, NodeId, Span, Time, World};
use faultline_view::{Label, View};

use bank::{Account, INITIAL_BALANCE};
use group::Role;
use history::History;
use ledger::Ledger;
use process::{Id, Line, Message, Node, OmittedRule, Settings, coordinator_name};
use shard::Shard;

/// This system's entry in the registry.
pub static INFO: SystemInfo = SystemInfo {
    name: "transactions",
    title: "Distributed transactions",
    summary: "Transfers between accounts on different shards, using two-phase commit and locks.",
    params: Settings::PARAMS,
    commands: commands::SPECS,
    charts: &["total", "commits", "aborts", "prepared", "messages_sent"],
    zero_times: &["blocked_ms"],
    playground: PLAYGROUND,
    ..SystemInfo::of::<Transactions>()
};

// Parameters that the scenarios share.
const UNREPLICATED: (&str, &str) = ("copies", "1");
const SLOW_NETWORK: (&str, &str) = ("latency", "400ms");
const STEADY_LOAD: (&str, &str) = ("every", "3s");
/// Long enough for a round trip on the slow network.
const TIMEOUT: (&str, &str) = ("timeout", "3s");
const TWO_SHARDS: (&str, &str) = ("shards", "2");

const PLAYGROUND: Playground = Playground {
    scenarios: &[
        Scenario {
            params: &[UNREPLICATED, SLOW_NETWORK, STEADY_LOAD, TIMEOUT],
            ..Scenario::titled("Concurrent transfers")
        },
        Scenario {
            params: &[
                UNREPLICATED,
                SLOW_NETWORK,
                STEADY_LOAD,
                TIMEOUT,
                ("crash", "coordinator-after-prepare"),
                ("back_after", "8s"),
            ],
            ..Scenario::titled("A coordinator crashes")
        },
        Scenario {
            params: &[
                TWO_SHARDS,
                ("accounts", "2"),
                UNREPLICATED,
                SLOW_NETWORK,
                ("every", "60s"),
                ("timeout", "10s"),
                ("without", "wait-die"),
            ],
            commands: &[
                (1_000, "transfer Ann Ben 30"),
                (1_000, "transfer Ben Ann 10"),
            ],
            ..Scenario::titled("Deadlock")
        },
        Scenario {
            params: &[
                TWO_SHARDS,
                ("accounts", "4"),
                ("latency", "200ms"),
                ("every", "4s"),
                TIMEOUT,
            ],
            commands: &[(6_000, "crash B1"), (20_000, "restart B1")],
            ..Scenario::titled("A replicated shard fails over")
        },
    ],
    params: &["coordinators", "accounts", "every", "without"],
    actions: &[
        ("Transfer 30", "transfer Ann Ben 30"),
        ("Read all accounts", "get"),
    ],
    speed: 1.0,
};

/// The checker and recorders that observe a run.
#[derive(Clone)]
pub struct Transactions {
    history: History,
    /// The latest period in which shards were blocked by a coordinator that was down.
    blocked: Elapsed,
    ledger: Ledger,
    crash: Option<(Time, NodeId)>,
    settings: Settings,
    /// The longest interval between requests so far. The liveness deadline is based on it rather
    /// than on the current interval, so that raising the request rate does not shorten a wait that
    /// has already begun.
    longest_interval: Span,
    journal: Journal,
}

/// The newest state of a shard on any of its replicas.
fn shard(world: &World<Node>, shard: u32) -> &Shard {
    let copies = world.config().group(shard).map(|id| &world.disk(id).copy);
    let newest = copies.max_by_key(|copy| copy.version);
    &newest.expect("a shard has copies").shard
}

fn shards(world: &World<Node>) -> impl Iterator<Item = &Shard> {
    (0..world.config().shards).map(|number| shard(world, number))
}

fn coordinators(world: &World<Node>) -> impl Iterator<Item = NodeId> + use<> {
    (0..world.config().coordinators).map(NodeId)
}

fn shard_name(shard: u32) -> &'static str {
    ["A", "B", "C", "D", "E", "F"][shard as usize]
}

/// The running leader of a shard's newest view.
fn leader(world: &World<Node>, shard: u32) -> Option<NodeId> {
    let leads = |id: &NodeId| matches!(world.node(*id), Node::Replica(replica) if matches!(replica.role, Role::Leader(_)));
    let group = world.config().group(shard).filter(|id| world.is_up(*id));
    group.filter(leads).max_by_key(|id| world.disk(*id).view)
}

/// An account's balance, including committed writes that its shard has not applied yet.
fn coins(world: &World<Node>, account: Account) -> i64 {
    let shard = shard(world, account.shard(world.config().shards));
    let stored = shard.held.iter().find(|(other, _)| *other == account);
    let stored = stored.map_or(0, |(_, balance)| balance.coins);
    let decisions = coordinators(world).flat_map(|id| &world.disk(id).commit_records);
    let open = decisions.filter(|decision| shard.prepared().any(|open| open.id == decision.id));
    let writes = open.flat_map(|decision| &decision.writes.0);
    let last = writes.filter(|(written, _)| *written == account).last();
    last.map_or(stored, |(_, balance)| balance.coins)
}

/// The actual and the expected sum of all balances.
fn totals(world: &World<Node>) -> [i64; 2] {
    let paid_in: i64 = coordinators(world).map(|id| world.disk(id).paid_in).sum();
    let accounts = || world.config().accounts();
    let actual = accounts().map(|account| coins(world, account)).sum();
    [
        actual,
        INITIAL_BALANCE * accounts().count() as i64 + paid_in,
    ]
}

/// The prepared transactions whose coordinator is not up, once for each shard.
fn blocked(world: &World<Node>) -> impl Iterator<Item = Id> {
    let prepared = shards(world).flat_map(Shard::prepared).map(|open| open.id);
    prepared.filter(|id| !world.is_up(id.by))
}

/// The transaction that gives all accounts their initial balance.
fn initial_transaction(settings: &Settings) -> Transaction {
    let by = Id::START;
    let operation = |account: Account| Operation {
        key: account.to_string(),
        action: Action::Write(
            bank::Balance {
                coins: INITIAL_BALANCE,
                by,
            }
            .to_string(),
        ),
    };
    Transaction {
        outcome: Outcome::Committed,
        operations: settings.accounts().map(operation).collect(),
        start: 0,
        end: Some(0),
    }
}

impl System for Transactions {
    type Process = Node;

    fn info() -> &'static SystemInfo {
        &INFO
    }

    metrics! { |run|
        /// 1 if no money has been created or lost, otherwise 0.
        "conserved" = totals(run)[0] == totals(run)[1];

        /// 1 if some serial order of the transactions explains everything that clients have read,
        /// otherwise 0.
        "serializable" = run.system.history.is_serializable() == Some(true);

        /// 1 if the serializability checker ran out of budget or of recorded transactions, so that
        /// a 0 above proves nothing.
        "undecided" = run.system.history.is_serializable().is_none();

        /// The sum of all balances.
        "total" = totals(run)[0] as f64;

        /// Committed transactions.
        "commits" = run.counter("commits");

        /// Aborted attempts.
        "aborts" = run.counter("aborts");

        /// Prepared transactions that await a decision, counted once per shard.
        "prepared" = shards(run).flat_map(Shard::prepared).count();

        /// Prepared transactions whose coordinator is down, counted once per shard.
        "blocked" = blocked(run).count();

        /// How long shards were blocked, the last time that a coordinator was down.
        "blocked_ms" ["ms"] = run.system.blocked.span(run.now()).unwrap_or(Span::ZERO);

        /// Failovers: how often another replica became the leader of a shard.
        "takeovers" = run.counter("takeovers");

        for (name, coins) in (run.config().accounts().map(|account| (account.name(), coins(run, account)))) {
            /// The account's balance.
            "account.<name>.coins" = coins as f64;
        }

        /// Messages sent by all nodes.
        "messages_sent" = run.counts().sent;
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Node>) {
        let settings = Settings::read(values);
        let node_count = settings.node_count();
        let network = Network::around(settings.latency);
        let world = World::new(settings.clone(), node_count, network, seed);
        let system = Self {
            history: History::new(initial_transaction(&settings)),
            blocked: Elapsed::default(),
            ledger: Ledger::default(),
            crash: crash::find_time_and_node(&world),
            longest_interval: settings.every,
            journal: Journal::default(),
            settings,
        };
        (system, world)
    }

    fn titles(&self, world: &World<Node>) -> [String; 2] {
        let title = match world.config().without {
            OmittedRule::Nothing => "Atomic transactions",
            OmittedRule::Locks => "Without locks",
            OmittedRule::Waiting => "Prepared shards abort on a timeout",
            OmittedRule::WaitDie => "Without deadlock prevention",
        };
        [title.into(), "two-phase commit".into()]
    }

    /// Schedules the crash that the `crash` setting asks for, and the restart.
    fn script(&self, _: &Values) -> Vec<(Time, OwnCommand<Self>)> {
        let commands = |(at, node)| crash::commands(at, node, self.settings.back_after);
        self.crash.into_iter().flat_map(commands).collect()
    }

    fn node_name(&self, node: NodeId) -> Label {
        let Some(shard) = self.settings.shard_of(node) else {
            return coordinator_name(node).into();
        };
        let first = self.settings.group(shard).next().unwrap_or(node);
        match self.settings.copies {
            1 => shard_name(shard).into(),
            _ => format!("{}{}", shard_name(shard), node.0 - first.0 + 1).into(),
        }
    }

    fn command(&self, words: &Words, _: Names) -> ReadCommand<Self> {
        commands::read(words, &self.settings)
    }

    fn on_line(&mut self, world: &World<Node>, _: NodeId, line: &Line) {
        match line {
            Line::Decided { id, record } => self.history.decide(*id, record),
            Line::Answered { id } => self.history.answer(*id, world.now()),
            _ => {}
        }
    }

    fn transactions(run: &Scene<Self>) -> Vec<Transaction> {
        run.system.history.transactions()
    }

    fn observe(&mut self, world: &World<Node>) {
        self.ledger.observe(world);
        match blocked(world).next() {
            None => self.blocked.end(world.now()),
            Some(_) if self.blocked.goes_on() => {}
            Some(_) => self.blocked.begin(world.now()),
        }
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        monitor.always(
            "money_is_conserved",
            "No money is created or lost",
            FaultKind::BUT_EMPTY,
            |run| {
                let [actual, expected] = totals(run);
                actual == expected
            },
        );
        monitor.eventually_within(
            "a_transfer",
            "Transactions keep committing",
            &[FaultKind::Duplicate],
            |run| {
                let settings = run.config();
                let every = run.system.longest_interval;
                (every + settings.timeout + settings.write_time + settings.latency * 4) * 10
            },
            |run| match run.counter("commits") {
                _ if run.config().every == NEVER => LivenessState::Idle,
                0 => LivenessState::Pending(0),
                commits => LivenessState::Ongoing(commits),
            },
        );
    }

    fn node_title(run: &Scene<Self>, node: NodeId) -> String {
        let kind = match run.config().shard_of(node) {
            None => "Coordinator",
            Some(_) if run.config().copies == 1 => "Shard",
            Some(_) => "Replica",
        };
        format!("{kind} {}", run.name(node))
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
        picture::inspect(run, id, into);
    }

    /// The nodes' log lines, and the sum of all balances.
    fn text(run: &Scene<Self>) -> String {
        let [actual, expected] = totals(run);
        let log = run.log_text(|node| run.name(node));
        format!("{log}\nAll accounts hold {actual} coins; {expected} were paid in.\n")
    }

    fn size_bytes(&self) -> usize {
        size_of::<Self>() + self.ledger.size_bytes() + self.history.size_bytes()
    }
}

#[cfg(test)]
mod tests;

//! The rollout's settings, messages and nodes, including request serving and health. The commit
//! protocol is in `commit.rs`.

use std::fmt::{self, Display};

use faultline_derive::{Params, Payload};
use faultline_runtime::traffic::live::NEVER;
use faultline_sim::{NodeId, Outbox, Process, Span, TimerId};
use faultline_view::Label;

use super::console;
use super::log::{Disk, ProposalReason, Routing};

/// Node A, which proposes and decides. The others are participants.
pub const COORDINATOR: NodeId = NodeId(0);
pub const NODES: u32 = 3;
/// A participant's p95 latency (in milliseconds) and error rate (in percent) drift at random before
/// it votes. These are the largest change in one drift, and the lowest values that a drift can
/// reach.
const MAX_DRIFT: Health = health(5.0, 1.0);
const BEST_HEALTH: Health = health(60.0, 1.0);
/// A degraded node's latency and error rate, as a multiple of their limits.
const DEGRADED_FACTOR: f64 = 2.0;
/// The percentage of requests that are slower than the p95 latency.
const TAIL_PERCENT: u32 = 5;

#[derive(Clone, Debug, Params)]
pub struct Settings {
    /// Each node's initial p95 latency: 1 request in 20 is slower than this.
    #[param("Initial p95 latency", unit = "ms", default = 120.0, range = 1.0..=5_000.0, log)]
    pub p95_ms: f64,
    /// The share of requests that fail with the old model. With the default limit, every node votes
    /// No at 10% and Yes at 1%.
    #[param("Base error rate", unit = "%", default = 10.0, range = 0.0..=100.0)]
    pub error_rate_percent: f64,
    /// A node with a higher p95 latency is unhealthy and votes No.
    #[param("p95 latency limit", unit = "ms", default = 200.0, range = 1.0..=5_000.0, log)]
    pub p95_max_ms: f64,
    /// A node with a higher error rate is unhealthy and votes No.
    #[param("Error rate limit", unit = "%", default = 5.0, range = 0.0..=100.0)]
    pub error_rate_max_percent: f64,
    /// Whether the coordinator proposes 5%, 20% and 50% automatically. It extends the rollout only
    /// after the new model has served a request at the current share.
    #[param("Automatic rollout", default = true)]
    pub steps: bool,
    /// Whether the automatic rollout continues to 100%.
    #[param("Continue to 100%", default = false)]
    pub to_all: bool,
    /// Whether the coordinator proposes the previous share when a node becomes unhealthy.
    #[param("Automatic rollback", default = true)]
    pub roll_back: bool,
    /// The time between stages of the automatic rollout.
    #[param("Time between stages", default = "2s", range = "100ms"..="60s")]
    pub pause: Span,
    /// How long the coordinator waits for votes before it aborts. A prepared participant waits
    /// equally long for the decision before it asks the other nodes.
    #[param("Vote timeout", default = "2s", range = "100ms"..="60s")]
    pub vote_timeout: Span,
    /// How often a node sends the others its traffic split and its health.
    #[param("Heartbeat interval", default = "2s", range = "100ms"..="60s")]
    pub heartbeat_every: Span,
    /// The mean time between requests at each node.
    #[param("Request interval", default = "100ms", range = "2ms"..="10s", log)]
    pub predict_every: Span,
    /// The mean delay of a message. Each takes between 50% and 150% of this.
    #[param("Message latency", default = "50ms", range = "1ms"..="10s")]
    pub latency: Span,
    /// How much higher the new model's error rate is, in percentage points. A node's error rate
    /// rises with the share of traffic that it sends there.
    #[param("New model's extra errors", unit = "%", default = 0.0, range = 0.0..=100.0)]
    pub canary_extra_errors_percent: f64,
    /// How much slower the new model is. It shows in the p95 latency once the model gets more than
    /// 5% of the traffic.
    #[param("New model's extra latency", unit = "ms", default = 0.0, range = 0.0..=5_000.0)]
    pub canary_extra_latency_ms: f64,
    #[param(from = Rules::default())]
    pub rules: Rules,
}

/// Rules that keep the nodes in agreement. Tests leave one out and must then find a violation.
#[derive(Clone, Copy, Debug)]
pub struct Rules {
    /// A participant that has voted Yes does not decide alone.
    pub waits_for_decision: bool,
    /// A participant votes No to a version that it has already committed.
    pub versions_are_new: bool,
}

impl Default for Rules {
    fn default() -> Self {
        Self {
            waits_for_decision: true,
            versions_are_new: true,
        }
    }
}

/// A node's p95 latency and error rate.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Health {
    /// Milliseconds.
    pub p95: f64,
    /// Percent.
    pub error_rate: f64,
}

const fn health(p95: f64, error_rate: f64) -> Health {
    Health { p95, error_rate }
}

impl Health {
    pub fn is_good(&self, settings: &Settings) -> bool {
        self.p95 <= settings.p95_max_ms && self.error_rate <= settings.error_rate_max_percent
    }
}

impl Display for Health {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { p95, error_rate } = self;
        write!(f, "P95: {p95:.1}ms, Error Rate: {error_rate:.2}%")
    }
}

#[derive(Clone, Debug, Payload)]
#[payload(skip(tested_version))]
pub enum Message {
    /// Asks a participant to vote on a traffic split.
    Prepare { state: Routing },
    /// A participant's vote.
    Vote { transaction: u32, vote: Vote },
    /// The decision to commit or abort.
    Decision { state: Routing, commit: bool },
    /// A participant in doubt asks another node for the decision.
    Ask { state: Routing },
    /// Carries the sender's last committed split.
    Heartbeat { committed: Routing },
    HealthSnapshot {
        health: Health,
        /// The sender's [`Node::tested_version`].
        tested_version: u32,
    },
}

/// A vote and its reason.
#[derive(Clone, Copy, Debug)]
pub struct Vote {
    pub yes: bool,
    pub reason: &'static str,
}

impl Vote {
    pub const fn no(reason: &'static str) -> Self {
        Self { yes: false, reason }
    }
}

impl Display for Vote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let word = if self.yes { "COMMIT" } else { "ABORT" };
        write!(f, "{word} ({})", self.reason)
    }
}

/// A node's timers.
#[derive(Clone, Debug, Payload)]
pub enum Timer {
    /// The next stage of the rollout.
    Step,
    /// The coordinator's timeout for votes.
    VotesDue {
        transaction: u32,
    },
    /// A prepared participant's timeout for the decision.
    DecisionDue {
        transaction: u32,
    },
    Heartbeat,
    Predict,
}

/// A user's command to a node.
#[derive(Clone, Debug, Payload)]
pub enum NodeCommand {
    /// To A: propose this share for the new model.
    RollOut { percent: u32 },
    /// Become unhealthy.
    Degrade,
    /// Return to the base latency and error rate.
    Recover,
    /// Commit the prepared proposal without knowing the decision.
    GoAlone,
    /// Adopt a new request rate.
    Rate,
    /// Adopt a new base error rate.
    Errors,
    /// Adopt a change in the new model's error rate.
    ExtraErrors,
}

/// Which model served each of the latest requests.
#[derive(Clone, Copy, Debug, Default)]
pub struct RecentRequests {
    /// One bit for each request, set for the new model; the lowest is the latest.
    bits: u64,
    count: u32,
}

impl RecentRequests {
    fn record(&mut self, is_new: bool) {
        self.bits = self.bits << 1 | u64::from(is_new);
        self.count = (self.count + 1).min(u64::BITS);
    }

    /// Whether the new model served them, the latest first.
    pub fn iter(self) -> impl Iterator<Item = bool> {
        (0..self.count).map(move |age| self.bits >> age & 1 == 1)
    }
}

/// A node's volatile state.
#[derive(Clone, Debug)]
pub struct Node {
    /// The traffic split in use.
    pub routing: Routing,
    /// Requests served by each model under that split.
    pub served: [u32; 2],
    /// Whether the last prediction came from the new model.
    pub last_was_new: bool,
    pub recent: RecentRequests,
    /// Its health on the old model alone.
    baseline: Health,
    /// Its health with the traffic that it sends to the new model.
    pub health: Health,
    /// The latest version under which the new model is known to have served a request.
    pub tested_version: u32,
    /// The highest committed version that any heartbeat has reported.
    pub highest_heard: u32,
    /// The participants that have voted Yes to A's proposal.
    pub agreed: Vec<NodeId>,
    /// The node that has voted No to A's proposal.
    pub veto: Option<NodeId>,
    /// How many times this node has asked the others for the pending decision.
    pub asked: u32,
    /// The last step of the roll-out that A has proposed since it started.
    pub tried_percent: u32,
    next_request: Option<TimerId>,
    is_degraded: bool,
}

impl Node {
    fn start(&mut self, out: &mut Outbox<'_, Self>) {
        self.routing = out.disk().last_committed();
        for line in console::banner(out.me()) {
            out.log(line);
        }
        let pause = out.config().pause;
        let heartbeat = out.config().heartbeat_every;
        if out.me() == COORDINATOR {
            out.set_timer(Timer::Step, pause);
        }
        // Stagger the nodes' heartbeats.
        let first = out.random().span(Span::ZERO, heartbeat);
        out.set_timer(Timer::Heartbeat, first);
        self.schedule_request(out);
    }

    /// Schedules the next request after a random wait, whose mean is the current interval.
    fn schedule_request(&mut self, out: &mut Outbox<'_, Self>) {
        if let Some(timer) = self.next_request.take() {
            out.cancel_timer(timer);
        }
        let every = out.config().predict_every;
        if every != NEVER {
            let next = out.random().span(Span::ZERO, every.scaled(2.0));
            self.next_request = Some(out.set_timer(Timer::Predict, next));
        }
    }

    /// Changes the node's health by a small random amount. A participant does so before it votes.
    pub fn drift(&mut self, out: &mut Outbox<'_, Self>) {
        let mut drifted = |value: f64, by: f64, best: f64| {
            let change = (out.random().unit() * 2.0 - 1.0) * by;
            (value + change).max(best)
        };
        self.baseline = Health {
            p95: drifted(self.baseline.p95, MAX_DRIFT.p95, BEST_HEALTH.p95),
            error_rate: drifted(
                self.baseline.error_rate,
                MAX_DRIFT.error_rate,
                BEST_HEALTH.error_rate,
            ),
        };
        self.measure(out.config());
    }

    /// Updates its health. The new model's defects show only once it has served a request here.
    pub fn measure(&mut self, settings: &Settings) {
        self.health = self.baseline;
        if self.served[1] == 0 {
            return;
        }
        let percent = self.routing.percent;
        let extra = settings.canary_extra_errors_percent * f64::from(percent) / 100.0;
        self.health.error_rate = (self.health.error_rate + extra).min(100.0);
        if percent > TAIL_PERCENT {
            self.health.p95 += settings.canary_extra_latency_ms;
        }
    }

    /// Serves a request with a model chosen at random by the weights.
    fn predict(&mut self, out: &mut Outbox<'_, Self>) {
        let is_new = out.random().percent(f64::from(self.routing.percent));
        self.last_was_new = is_new;
        self.recent.record(is_new);
        self.served[usize::from(is_new)] += 1;
        if is_new {
            self.tested_version = self.tested_version.max(self.routing.version);
            self.measure(out.config());
        }
        out.count(["predictions_v1", "predictions_v2"][usize::from(is_new)], 1);
        self.schedule_request(out);
    }

    fn heartbeat(&mut self, out: &mut Outbox<'_, Self>) {
        for to in out.others() {
            let committed = self.routing;
            let health = self.health;
            out.send(to, Message::Heartbeat { committed });
            out.send(
                to,
                Message::HealthSnapshot {
                    health,
                    tested_version: self.tested_version,
                },
            );
        }
        out.report("Heartbeat sent to peers");
        out.report("Health snapshots sent to peers");
        out.set_timer(Timer::Heartbeat, out.config().heartbeat_every);
        self.roll_back_if_unhealthy(self.health, out);
    }
}

/// A node's name in the logs.
pub fn host_name(node: NodeId) -> &'static str {
    ["node-a", "node-b", "node-c"][node.index()]
}

impl Process for Node {
    type Config = Settings;
    type Message = Message;
    type Timer = Timer;
    type Disk = Disk;
    type Command = NodeCommand;
    type Line = Label;

    fn boot(settings: &Settings, _: NodeId) -> Self {
        Self {
            routing: Disk::default().last_committed(),
            served: [0; 2],
            last_was_new: false,
            recent: RecentRequests::default(),
            health: health(settings.p95_ms, settings.error_rate_percent),
            baseline: health(settings.p95_ms, settings.error_rate_percent),
            tested_version: 0,
            highest_heard: 0,
            agreed: Vec::new(),
            veto: None,
            asked: 0,
            tried_percent: 0,
            next_request: None,
            is_degraded: false,
        }
    }

    fn on_start(&mut self, out: &mut Outbox<'_, Self>) {
        out.write_disk(|disk| disk.knows_after = Some(0));
        self.start(out);
    }

    fn on_restart(&mut self, out: &mut Outbox<'_, Self>) {
        if out.disk().knows_after.is_none() {
            // The disk was erased. The coordinator continues from a transaction number that it has
            // never used. A participant cannot know which proposals it voted for, so it never again
            // takes a missing log entry as proof that it has not voted.
            let before = match out.me() {
                COORDINATOR => out.first_number(),
                _ => u32::MAX,
            };
            out.write_disk(|disk| disk.knows_after = Some(before));
        }
        self.start(out);
        self.recover(out);
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<'_, Self>) {
        match message {
            Message::Prepare { state } => self.on_prepare(from, state, out),
            Message::Vote { transaction, vote } => self.on_vote(from, transaction, vote, out),
            Message::Decision { state, commit } => self.on_decision(state, commit, out),
            Message::Ask { state } => self.on_ask(from, state, out),
            Message::Heartbeat { committed } => {
                let name = host_name(from);
                out.report(format!(
                    "Processing message from {name}: MessageType.HEARTBEAT"
                ));
                self.on_heartbeat(committed, out);
            }
            Message::HealthSnapshot {
                health,
                tested_version,
            } => {
                self.tested_version = self.tested_version.max(tested_version);
                self.roll_back_if_unhealthy(health, out);
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<'_, Self>) {
        match timer {
            Timer::Step => self.next_step(out),
            Timer::VotesDue { transaction } => self.on_votes_due(transaction, out),
            Timer::DecisionDue { transaction } => self.on_decision_due(transaction, out),
            Timer::Heartbeat => self.heartbeat(out),
            Timer::Predict => self.predict(out),
        }
    }

    fn on_command(&mut self, command: NodeCommand, out: &mut Outbox<'_, Self>) {
        let settings = out.config();
        match command {
            NodeCommand::RollOut { percent } => self.propose(percent, ProposalReason::Asked, out),
            NodeCommand::Degrade => {
                self.is_degraded = true;
                let p95 = settings.p95_max_ms;
                let error_rate = settings.error_rate_max_percent;
                self.baseline = health(p95 * DEGRADED_FACTOR, error_rate * DEGRADED_FACTOR);
                self.measure(settings);
                out.log(format!("Does badly: {}", self.health));
            }
            NodeCommand::Recover => {
                self.is_degraded = false;
                self.baseline = health(settings.p95_ms, settings.error_rate_percent);
                self.measure(settings);
                out.log(format!("Does well again: {}", self.health));
            }
            NodeCommand::GoAlone => self.go_alone(out),
            NodeCommand::Rate => self.schedule_request(out),
            // A degraded node ignores the new error rate for now, and adopts it when it recovers.
            NodeCommand::Errors if self.is_degraded => {}
            NodeCommand::Errors => {
                self.baseline.error_rate = settings.error_rate_percent;
                self.measure(settings);
            }
            NodeCommand::ExtraErrors => self.measure(settings),
        }
    }

    fn size_bytes(&self) -> usize {
        size_of::<Self>() + self.agreed.capacity() * size_of::<NodeId>()
    }

    fn disk_size_bytes(disk: &Disk) -> usize {
        size_of::<Disk>() + size_of_val(&*disk.log)
    }
}

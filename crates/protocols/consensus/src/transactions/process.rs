//! The settings, messages, timers and persistent state of coordinators and replicas.

use std::fmt::{self, Display};
use std::rc::Rc;

use faultline_consistency::isolation::Transaction;
use faultline_derive::{Choice, Params, Payload};
use faultline_sim::{NodeId, Outbox, Process, Span, Time};

use super::bank::{Account, Accounts, Balances, Request};
use super::coordinator::Coordinator;
use super::group::{Replica, ShardCopy, Version};
use super::shard::Vote;
use super::two_phase_commit::CommitRecord;

#[derive(Clone, Debug, Params)]
pub struct Settings {
    /// How many shards the accounts are spread over.
    #[param("Shards", default = 3, range = 1..=6)]
    pub shards: u32,
    /// How many accounts there are.
    #[param("Accounts", default = 6, range = 2..=6)]
    pub accounts: u32,
    /// How many replicas each shard has. A shard is available while a majority of them are up.
    #[param("Replicas per shard", default = 3, range = 1..=5)]
    pub copies: u32,
    /// How many nodes coordinate transactions. Each runs one transaction at a time.
    #[param("Coordinators", default = 2, range = 1..=4)]
    pub coordinators: u32,
    /// Which node crashes during a transfer, and at which point of two-phase commit. It restarts later.
    #[param("Crash", default = Crash::None)]
    pub crash: Crash,
    /// How long the crashed node stays down.
    #[param("Restart after", default = "5s", range = "100ms"..="60s")]
    pub back_after: Span,
    /// Switches off one rule of the protocol, so that you can see what breaks.
    #[param("Rule left out", default = OmittedRule::Nothing)]
    pub without: OmittedRule,
    /// The mean time between transactions at each coordinator.
    #[param("Transaction interval", default = "1s", range = "50ms"..="60s")]
    pub every: Span,
    /// How long a node waits for a reply before it retries.
    #[param("Timeout", default = "1s", range = "50ms"..="60s")]
    pub timeout: Span,
    /// How long a coordinator takes to log a decision on disk before it announces it.
    #[param("Log write time", default = "20ms", range = "0ms"..="10s")]
    pub write_time: Span,
    /// The mean delay of a message. Each takes between 50% and 150% of this.
    #[param("Message latency", default = "20ms", range = "1ms"..="10s")]
    pub latency: Span,
}

/// Which node crashes, and at which step. A shard is prepared once it has voted Yes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Crash {
    #[choice("No crash")]
    None,
    #[choice("The coordinator, before Prepare")]
    CoordinatorBeforePrepare,
    #[choice("The coordinator, after all have prepared")]
    CoordinatorAfterPrepare,
    #[choice("The coordinator, after deciding")]
    CoordinatorAfterDecision,
    #[choice("A shard, before preparing")]
    ParticipantBeforePrepare,
    #[choice("A shard, after preparing")]
    ParticipantAfterPrepare,
    #[choice("A shard, after the decision")]
    ParticipantAfterDecision,
}

/// A rule of the protocol that can be left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum OmittedRule {
    #[choice("None: all rules hold")]
    Nothing,
    /// Accounts that a transaction touches are locked until it ends.
    #[choice("Locks")]
    Locks,
    /// A shard that has voted Yes waits for the decision.
    #[choice("Waiting for the decision")]
    Waiting,
    /// A transaction may wait only for a younger one's lock, and otherwise aborts.
    #[choice("Wait-die (deadlock prevention)")]
    WaitDie,
}

impl Settings {
    pub fn accounts(&self) -> impl Iterator<Item = Account> + use<> {
        (0..self.accounts).map(Account)
    }

    /// The replicas of a shard.
    pub fn group(&self, shard: u32) -> impl Iterator<Item = NodeId> + Clone + use<> {
        let first = self.coordinators + shard * self.copies;
        (first..first + self.copies).map(NodeId)
    }

    /// The shard that a node replicates; `None` for a coordinator.
    pub fn shard_of(&self, node: NodeId) -> Option<u32> {
        Some(node.0.checked_sub(self.coordinators)? / self.copies)
    }

    pub fn node_count(&self) -> u32 {
        self.coordinators + self.shards * self.copies
    }
}

/// Identifies a transaction. A coordinator numbers its transactions from 1 in each incarnation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Id {
    pub by: NodeId,
    /// How often the coordinator had restarted.
    pub incarnation: u32,
    pub number: u32,
}

impl Id {
    /// The writer of the initial balances.
    pub const START: Self = Self {
        by: NodeId(0),
        incarnation: 0,
        number: 0,
    };
}

impl Display for Id {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let primes = "'".repeat(self.incarnation as usize);
        write!(f, "{}{primes}{}", coordinator_name(self.by), self.number)
    }
}

pub fn coordinator_name(node: NodeId) -> &'static str {
    ["K", "L", "M", "N"][node.index()]
}

/// A coordinator's request for a shard's vote.
#[derive(Clone, Debug, Payload)]
pub struct Prepare {
    pub id: Id,
    /// When the transaction was first tried, which gives its age for wait-die.
    pub since: Time,
    /// The transaction's accounts on this shard.
    pub accounts: Accounts,
}

/// The first six messages are two-phase commit. The others replicate a shard. Labels are part of a
/// run's fingerprint.
#[derive(Clone, Debug, Payload)]
pub enum Message {
    /// Asks a shard to lock accounts, read them and vote.
    Prepare(Prepare),
    /// A shard's reply to `Prepare`.
    Vote { id: Id, shard: u32, vote: Vote },
    /// The decision to commit: apply these writes and release the locks.
    Commit { id: Id, writes: Balances },
    /// The decision to abort: release the locks.
    Abort { id: Id },
    /// Acknowledges a `Commit`.
    #[payload(label = "Done")]
    Ack { id: Id, shard: u32 },
    /// A shard in doubt asks for the decision.
    #[payload(label = "Ask")]
    Inquiry { id: Id, shard: u32 },
    /// The leader's state, which also serves as its heartbeat.
    Hold { copy: ShardCopy },
    /// Acknowledges a version, or informs a stale leader of a newer view.
    Holds { version: Version },
    /// Starts a view change, and asks for each replica's state.
    Lead { view: u32 },
    /// A replica's reply to `Lead`, with its state.
    Follow { view: u32, copy: ShardCopy },
}

/// The timers of coordinators and replicas.
#[derive(Clone, Debug, Payload)]
pub enum Timer {
    /// A coordinator's next transaction.
    Next,
    /// The retry of an aborted transaction.
    Again,
    /// The coordinator's timeout for votes.
    VotesDue { id: Id },
    /// The write of a commit record has finished.
    Written { id: Id },
    /// Resends unacknowledged commits, periodically.
    Remind,
    /// A prepared shard's timeout for the decision.
    DecisionDue { id: Id },
    /// A leader's next heartbeat, or another replica's timeout for starting a view change.
    Lead,
}

/// A user's command to a coordinator.
#[derive(Clone, Debug, Payload)]
pub enum NodeCommand {
    /// Run a transaction. The label is part of a run's fingerprint.
    #[payload(label = "Order")]
    Run { request: Request },
    /// Adopt a new request rate.
    Rate,
}

/// A line of the log.
#[derive(Clone, Debug)]
pub enum Line {
    /// A coordinator starts an attempt.
    Began { id: Id, request: Request },
    /// A coordinator aborts an attempt.
    Aborted { id: Id, why: AbortReason },
    /// A restarted coordinator finds a commit record on its disk.
    Recovered { id: Id },
    /// A prepared shard asks for the decision.
    Asked { id: Id },
    /// A prepared shard aborts without hearing the decision, which is unsafe.
    GaveUp { id: Id },
    /// A replica becomes the leader of its shard.
    TookOver,
    /// A transaction is decided. Its client does not know yet.
    Decided { id: Id, record: Rc<Transaction> },
    /// The commit is acknowledged to the client.
    Answered { id: Id },
}

impl Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Began { id, request } => write!(f, "{id}: {request}"),
            Self::Aborted { id, why } => {
                let why = match why {
                    AbortReason::Silence => "not all shards answer",
                    AbortReason::Lock => "an older one has the lock",
                    AbortReason::Funds => "there is too little",
                };
                write!(f, "{id}: aborts, {why}")
            }
            Self::Recovered { id } => write!(f, "{id}: finds its decision to commit"),
            Self::Asked { id } => write!(
                f,
                "{id}: hears nothing, and asks {}",
                coordinator_name(id.by)
            ),
            Self::GaveUp { id } => write!(f, "{id}: hears nothing, and gives up alone"),
            Self::TookOver => f.write_str("leads the shard"),
            Self::Decided { id, .. } => write!(f, "{id}: all have said yes, decides to commit"),
            Self::Answered { id } => write!(f, "{id}: is done"),
        }
    }
}

/// Why a coordinator aborts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AbortReason {
    /// A shard has not voted in time.
    Silence,
    /// An older transaction holds a lock.
    Lock,
    /// The balance is too low, so there is no point in retrying.
    Funds,
}

/// Persistent state: a coordinator's commit records, or a replica's copy of its shard.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The commits that some shard has not acknowledged yet.
    pub commit_records: Vec<CommitRecord>,
    /// The net amount that this coordinator's commits have added to the bank.
    pub paid_in: i64,
    /// The newest view that this replica has seen, including one whose view change is unfinished.
    pub view: u32,
    pub copy: ShardCopy,
}

#[derive(Clone, Debug)]
pub enum Node {
    Coordinator(Coordinator),
    Replica(Replica),
}

impl Process for Node {
    type Config = Settings;
    type Message = Message;
    type Timer = Timer;
    type Disk = Disk;
    type Command = NodeCommand;
    type Line = Line;

    fn boot(settings: &Settings, id: NodeId) -> Self {
        match settings.shard_of(id) {
            None => Self::Coordinator(Coordinator::new(settings)),
            Some(shard) => Self::Replica(Replica::new(shard)),
        }
    }

    fn on_start(&mut self, out: &mut Outbox<'_, Self>) {
        match self {
            Self::Coordinator(coordinator) => coordinator.start(out),
            Self::Replica(replica) => replica.start(out),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<'_, Self>) {
        match self {
            Self::Coordinator(coordinator) => coordinator.on_message(from, message, out),
            Self::Replica(replica) => replica.on_message(from, message, out),
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<'_, Self>) {
        match self {
            Self::Coordinator(coordinator) => coordinator.on_timer(&timer, out),
            Self::Replica(replica) => replica.on_timer(&timer, out),
        }
    }

    fn on_command(&mut self, command: NodeCommand, out: &mut Outbox<'_, Self>) {
        if let Self::Coordinator(coordinator) = self {
            match command {
                NodeCommand::Run { request } => coordinator.submit(request, out),
                NodeCommand::Rate => coordinator.schedule_request(out),
            }
        }
    }

    fn size_bytes(&self) -> usize {
        let heap_bytes = match self {
            Self::Coordinator(coordinator) => coordinator.size_bytes(),
            Self::Replica(replica) => replica.size_bytes(),
        };
        size_of::<Self>() + heap_bytes
    }

    fn disk_size_bytes(disk: &Disk) -> usize {
        let decisions = disk.commit_records.len() * size_of::<CommitRecord>();
        size_of::<Disk>() + decisions + disk.copy.shard.size_bytes()
    }
}

//! Raft's settings, messages, timers and persistent state, and the dispatch of events to servers
//! and clients.

use std::fmt::{self, Display};
use std::rc::Rc;

use faultline_derive::{Choice, Params, Payload};
use faultline_runtime::{Preset, SharedVec, Value};
use faultline_sim::{NodeId, Outbox, Process, Span};
use faultline_view::Label;

use super::client::Client;
use super::log::Log;
use super::members::DiskId;
use super::rpc::{AppendEntries, AppendReply, InstallSnapshot, RequestVote, Vote};
use super::server::{Election, FIRST_LEADER, Server};
use super::state_machine::{Request, Response};

/// The first client's id. Servers are numbered from 1.
pub const CLIENT: NodeId = NodeId(0);

#[derive(Clone, Debug, Params)]
pub struct Settings {
    /// Switches off one of Raft's safety rules, so that you can see what breaks.
    #[param("Rule left out", default = Rule::None, presets = LEFT_OUT)]
    pub left_out: Rule,
    /// The initial size of the cluster. Elections and commits need a majority of it.
    #[param("Nodes", default = 5, range = 1..=9)]
    pub nodes: u32,
    /// How long a follower waits for a leader before it starts an election. Each wait is random,
    /// by default between this and twice this, which makes split votes rare. The exception is
    /// node 2's very first wait, which is half of this so that it becomes the first leader.
    #[param("Election timeout", default = "1500ms", range = "100ms"..="60s")]
    pub election_timeout: Span,
    /// The time between the leader's heartbeats.
    #[param("Heartbeat interval", default = "400ms", range = "20ms"..="10s")]
    pub heartbeat_every: Span,
    /// Whether a node checks that it could win before it starts a new term, so that it does not
    /// disrupt a healthy leader.
    #[param("Pre-vote", default = true)]
    pub pre_vote: bool,
    /// Whether a leader steps down when it cannot reach a majority, and followers ignore vote
    /// requests while they hear from a leader.
    #[param("Check quorum", default = true)]
    pub check_quorum: bool,
    /// Whether a leader answers reads at once while its lease lasts, instead of checking with a
    /// majority each time. This needs check quorum, and clocks that run at the same rate.
    #[param("Lease reads", default = false)]
    pub lease_reads: bool,
    /// Whether `fail 2` may crash the first leader.
    #[param("The first leader may fail", default = false)]
    pub fail_leader: bool,
    /// How many entries a node applies before it replaces them with a snapshot.
    #[param("Snapshot after", unit = "entries", default = 1000, range = 4..=10_000, log)]
    pub snapshot_after: u32,
    /// The most entries that one message carries.
    #[param("Entries per message", unit = "entries", default = 64, range = 1..=1000, log)]
    pub entries_per_message: u32,
    /// The time between the automatic client's requests, which alternate between writes and reads.
    #[param("Request interval", default = "1s", range = "100ms"..="60s")]
    pub write_every: Span,
    /// The mean delay of a message. Each takes between 50% and 150% of this.
    #[param("Message latency", default = "50ms", range = "1ms"..="10s")]
    pub latency: Span,
    /// Whether the first two of five nodes run on one computer and the others on a second.
    #[param("Two computers", default = true)]
    pub two_hosts: bool,
    /// The longest random time that is added to an election timeout, as a share of that timeout.
    /// At 0%, all nodes wait equally long.
    #[param("Timeout randomness", unit = "%", default = 100.0, range = 0.0..=400.0)]
    pub timeout_randomness: f64,
    #[param(from = Users::default())]
    pub users: Users,
}

/// The workload: one chat client, or several clients that write and read keys.
#[derive(Clone, Copy, Debug)]
pub struct Users {
    /// How many clients there are. The first is node 0; the others are numbered after the servers.
    pub clients: u32,
    /// How many keys the clients write and read. With 0, they use the chat instead.
    pub keys: u32,
    pub reads: Reads,
}

impl Default for Users {
    fn default() -> Self {
        Self {
            clients: 1,
            keys: 0,
            reads: Reads::Leader,
        }
    }
}

/// How reads of a key are served.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Reads {
    /// The leader answers, after confirming that it is still the leader (read index).
    #[choice("The leader")]
    Leader,
    /// Each read is committed as a log entry, like a write.
    #[choice("The log")]
    Log,
    /// The nearest node answers from its own copy, which may be stale.
    #[choice("The nearest node")]
    Follower,
}

/// A safety rule of Raft that can be switched off to show what it prevents.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Rule {
    #[choice("None: all rules hold")]
    None,
    /// A node saves its vote to disk before it replies.
    #[choice("Votes are saved to disk")]
    SavedVotes,
    /// A leader counts replicas only for entries of its current term (section 5.4.2).
    #[choice("Count replicas only in the current term")]
    OwnTerm,
    /// A node that has lost its disk neither votes nor counts towards a majority.
    #[choice("A node that lost its disk does not vote")]
    EmptyDisks,
    /// A leader starts a membership change only after it has committed the previous one and an
    /// entry of its current term.
    #[choice("One membership change at a time")]
    SingleChanges,
    /// A leader never overwrites its log. Without this, a new write replaces an uncommitted one.
    #[choice("A leader only appends to its log")]
    AppendOnly,
}

/// Settings under which a missing rule soon causes a violation.
const LEFT_OUT: &[Preset] = &[
    Preset {
        option: "saved-votes",
        sets: &[
            ("pre_vote", Value::Bool(false)),
            ("check_quorum", Value::Bool(false)),
        ],
    },
    Preset {
        option: "own-term",
        sets: &[
            ("pre_vote", Value::Bool(false)),
            ("check_quorum", Value::Bool(false)),
            ("entries_per_message", Value::Int(1)),
        ],
    },
];

impl Settings {
    /// The longest that a node waits before it starts an election.
    pub fn longest_timeout(&self) -> Span {
        self.election_timeout
            .scaled(1.0 + self.timeout_randomness / 100.0)
    }

    /// The members of the cluster at the start.
    pub fn first_members(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.nodes).map(NodeId)
    }

    /// All clients.
    pub fn clients(&self) -> impl Iterator<Item = NodeId> + use<> {
        let others = (self.nodes + 1..self.nodes + self.users.clients).map(NodeId);
        [CLIENT].into_iter().chain(others)
    }

    /// A node's position among the clients, from 0; `None` for a server.
    pub fn client(&self, node: NodeId) -> Option<u32> {
        let position = self.clients().position(|client| client == node)?;
        Some(position as u32)
    }

    /// The initial members, starting with the first leader.
    pub fn members_from_leader(&self) -> impl Iterator<Item = NodeId> + use<> {
        let nodes = self.nodes;
        let first = FIRST_LEADER.0 - 1;
        (0..nodes).map(move |position| NodeId((first + position) % nodes + 1))
    }

    /// The server nearest to a client. The first client's is the first leader.
    pub fn nearest(&self, client: NodeId) -> NodeId {
        let position = self.client(client).unwrap_or(0) % self.nodes;
        let mut members = self.members_from_leader();
        members.nth(position as usize).unwrap_or(FIRST_LEADER)
    }
}

/// The messages between servers, and between a client and a server.
#[derive(Clone, Debug, Payload)]
pub enum Message {
    RequestVote(RequestVote),
    Vote(Vote),
    AppendEntries(AppendEntries),
    AppendReply(AppendReply),
    InstallSnapshot(InstallSnapshot),
    /// Asks the target of a leadership transfer to start an election at once.
    TimeoutNow {
        term: u32,
    },
    /// A client's request. A retry has the same number.
    Request {
        number: u32,
        ask: ClientRequest,
    },
    /// The response to the request with this number.
    Reply {
        number: u32,
        answer: Answer,
    },
}

/// A client's request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientRequest {
    /// A request that goes through the log.
    Write(Request),
    /// Reads all public messages.
    Read,
    /// Reads a key.
    Get(Label),
}

impl Display for ClientRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Write(request) => write!(f, "{request}"),
            Self::Read => f.write_str("read"),
            Self::Get(key) => write!(f, "{key}?"),
        }
    }
}

/// A server's response to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The state machine's response to a committed request.
    Done(Response),
    /// All public messages.
    Texts(SharedVec<Label>),
    /// A key's value; empty if it was never written.
    Value(Label),
    /// This node is not the leader. It names the leader, if it knows one.
    NotLeader(Option<NodeId>),
    /// The write was rejected, because the leader is handing over to this node.
    Transferring(NodeId),
}

impl Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Done(Ok(text) | Err(text)) => f.write_str(text),
            Self::Texts(texts) => write!(f, "{} texts", texts.len()),
            Self::Value(value) => f.write_str(value),
            Self::NotLeader(Some(leader)) => {
                write!(f, "Not the leader. Current leader is {leader}")
            }
            Self::NotLeader(None) => f.write_str("Not the leader. There is none"),
            Self::Transferring(to) => {
                write!(f, "Leadership is being transferred to node {to}. Try again")
            }
        }
    }
}

/// A line that a node logs.
#[derive(Clone, Debug)]
pub enum Line {
    /// The answer to a request that a user made directly at this server.
    Answer(Rc<Answer>),
    /// The result of the chat test.
    Tested { has_passed: bool },
    /// Any other line.
    Text(Label),
}

impl From<&str> for Line {
    fn from(text: &str) -> Self {
        Self::Text(text.into())
    }
}

impl From<String> for Line {
    fn from(text: String) -> Self {
        Self::Text(text.into())
    }
}

impl Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Answer(answer) => answer.fmt(f),
            Self::Tested { has_passed: true } => f.write_str("Test passed."),
            Self::Tested { has_passed: false } => f.write_str("Test failed."),
            Self::Text(text) => f.write_str(text),
        }
    }
}

/// The timers of servers and clients.
#[derive(Clone, Debug, Payload)]
pub enum Timer {
    /// The election timeout.
    Election,
    /// The leader's next heartbeat.
    Heartbeat,
    /// The client's next automatic request.
    Next,
    /// The timeout of the client's request with this number.
    Unanswered { number: u32 },
    /// The deadline of the chat test.
    TestOver,
}

/// A user's command to a node.
#[derive(Clone, Debug, Payload)]
pub enum NodeCommand {
    /// To a server: start an election now, without a pre-vote.
    Timeout,
    /// To the leader: transfer leadership to this node.
    Transfer {
        to: NodeId,
    },
    /// To a server: replace the applied entries with a snapshot.
    Snapshot,
    /// To the leader: add this node to the cluster or, with `Leave`, remove it.
    Join {
        node: NodeId,
    },
    Leave {
        node: NodeId,
    },
    /// To a server or the client: make this request for a local user.
    Ask {
        ask: ClientRequest,
    },
    /// To the client: run the chat test.
    Test,
    /// To a client: adopt a new request rate.
    Rate,
    /// To the client: log a line.
    Show {
        line: Label,
    },
}

/// A server's persistent state, which survives a crash.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The latest term that the node has seen.
    pub current_term: u32,
    /// The candidate that it voted for in that term.
    pub voted_for: Option<NodeId>,
    pub log: Log,
    /// `None` on a new or erased disk, until the server starts.
    pub id: Option<DiskId>,
}

#[derive(Clone, Debug)]
pub enum Node {
    Client(Client),
    Server(Server),
}

impl Process for Node {
    type Config = Settings;
    type Message = Message;
    type Timer = Timer;
    type Disk = Disk;
    type Command = NodeCommand;
    type Line = Line;

    fn boot(settings: &Settings, id: NodeId) -> Self {
        match settings.client(id) {
            Some(_) => Self::Client(Client::default()),
            None => Self::Server(Server::default()),
        }
    }

    fn on_start(&mut self, out: &mut Outbox<'_, Self>) {
        match self {
            Self::Client(client) => client.start(out),
            Self::Server(server) => server.start(out),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<'_, Self>) {
        let prior = self.prior_state(out);
        match (&mut *self, message) {
            (Self::Client(client), Message::Reply { number, answer }) => {
                client.on_reply(number, &answer, out);
            }
            (Self::Server(server), message) => server.on_message(from, message, out),
            // Clients receive nothing but replies.
            (Self::Client(_), _) => {}
        }
        self.assert_invariants(prior, out);
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<'_, Self>) {
        let prior = self.prior_state(out);
        match (&mut *self, timer) {
            (Self::Server(server), Timer::Election) => server.on_election_timeout(out),
            (Self::Server(server), Timer::Heartbeat) => server.on_heartbeat_timeout(out),
            (Self::Client(client), Timer::Next) => client.next(out),
            (Self::Client(client), Timer::Unanswered { number }) => client.try_next(number, out),
            (Self::Client(client), Timer::TestOver) => client.end_test(false, out),
            _ => {}
        }
        self.assert_invariants(prior, out);
    }

    fn on_command(&mut self, command: NodeCommand, out: &mut Outbox<'_, Self>) {
        let prior = self.prior_state(out);
        match (&mut *self, command) {
            (Self::Server(server), NodeCommand::Timeout) => {
                server.start_election(Election::Regular, out)
            }
            (Self::Server(server), NodeCommand::Transfer { to }) => {
                server.transfer_leadership(to, out)
            }
            (Self::Server(server), NodeCommand::Snapshot) => server.take_snapshot(out),
            (Self::Server(server), NodeCommand::Join { node }) => {
                server.change_members(|members| members.with_learner(node), out);
            }
            (Self::Server(server), NodeCommand::Leave { node }) => {
                server.change_members(|members| members.without(node), out);
            }
            (Self::Server(server), NodeCommand::Ask { ask }) => server.ask(ask, out),
            (Self::Client(client), NodeCommand::Ask { ask }) => client.ask(ask, true, out),
            (Self::Client(client), NodeCommand::Test) => client.test(out),
            (Self::Client(client), NodeCommand::Rate) => client.follow_rate(out),
            (Self::Client(_), NodeCommand::Show { line }) => out.log(Line::Text(line)),
            _ => {}
        }
        self.assert_invariants(prior, out);
    }

    fn size_bytes(&self) -> usize {
        let heap_bytes = match self {
            Self::Client(client) => client.size_bytes(),
            Self::Server(server) => server.size_bytes(),
        };
        size_of::<Self>() + heap_bytes
    }

    fn disk_size_bytes(disk: &Disk) -> usize {
        let log = &disk.log;
        size_of::<Disk>() + size_of_val(&*log.entries) + log.snapshot.state_machine.size_bytes()
    }
}

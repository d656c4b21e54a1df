//! One client, and three replicas that store versioned values.
//!
//! The client sends the program's requests one at a time, and pings the replicas periodically to
//! detect failures.

use std::borrow::Cow;
use std::fmt::{self, Display};

use faultline_consistency::linearizability::Action;
use faultline_derive::{Choice, Params, Payload};
use faultline_sim::{NodeId, OperationId, Outbox, Process, Span};
use faultline_view::Label;
use litemap::LiteMap;

/// The client's node ID. The replicas have the following ones.
pub const CLIENT: NodeId = NodeId(0);
/// The replicas.
pub const MACHINES: [NodeId; 3] = [NodeId(1), NodeId(2), NodeId(3)];

/// The capstone's parameters.
#[derive(Clone, Debug, Params)]
pub struct Settings {
    /// How often the chaos monkey crashes one of the running replicas.
    #[param("Crash a replica every", default = "10s", range = "1s"..="300s")]
    pub period: Span,
    /// Whether a crashed replica restarts, and whether it keeps its data.
    #[param("Replicas restart", default = Return::Disk)]
    pub returns: Return,
    /// How long a crashed replica stays down.
    #[param("Restart after", default = "5s", range = "1s"..="300s")]
    pub after: Span,
    /// How many keys the client writes, in turn.
    #[param("Keys", default = 10, range = 1..=10)]
    pub keys: u32,
    /// How many of its keys the client reads after each write: the one just written, and then
    /// those written longest ago.
    #[param("Reads after a write", default = 3, range = 1..=10)]
    pub reads: u32,
    /// How long the client waits for a replica's response.
    #[param("Timeout", default = "1s", range = "10ms"..="10s")]
    pub timeout: Span,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Return {
    #[choice("With their data")]
    Disk,
    #[choice("With an empty disk")]
    Empty,
    #[choice("Never")]
    Never,
}

/// A value with its version.
#[derive(Clone, Debug, PartialEq, Eq, Payload)]
pub struct Versioned {
    pub version: u64,
    pub value: Label,
}

impl Display for Versioned {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} (version {})", self.value, self.version)
    }
}

/// Messages between the client and the replicas. The client numbers its requests.
#[derive(Clone, Debug, Payload)]
pub enum Message {
    /// Stores a value, unless the replica has a newer version.
    Put {
        key: Label,
        version: u64,
        value: Label,
        request: u32,
    },
    /// The response to a put: whether the value was stored.
    Stored { stored: bool, request: u32 },
    /// Requests a key's value.
    Get { key: Label, request: u32 },
    /// The response to a get: the value and its version.
    Holds {
        version: u64,
        value: Label,
        request: u32,
    },
    /// The response to a get, if the replica does not have the key.
    HoldsNothing { request: u32 },
    /// A health check.
    Ping,
    /// The response to a ping.
    Pong,
}

/// The timer for the client's next round of pings.
#[derive(Clone, Debug, Payload)]
pub struct Probe;

/// A command from the program to the client.
#[derive(Clone, Debug)]
pub enum ClientCommand {
    Put {
        to: NodeId,
        key: Label,
        new: Versioned,
    },
    Get {
        from: NodeId,
        key: Label,
    },
    /// The program begins a read or write of a key.
    Begin(Label, Action),
    /// The read or write ends, with its result if it has one, and a line for the client to log.
    End(Option<Action>, String),
}

impl faultline_sim::Payload for ClientCommand {
    fn label(&self) -> Cow<'static, str> {
        match self {
            Self::Put { .. } => "Put",
            Self::Get { .. } => "Get",
            Self::Begin(..) => "Begin",
            Self::End(..) => "End",
        }
        .into()
    }

    fn details(&self, _: &mut dyn FnMut(&str, &dyn Display)) {}
}

/// A replica's response.
#[derive(Clone, Debug, PartialEq)]
pub enum Reply {
    Stored(bool),
    Holds(Option<Versioned>),
}

/// The client's state.
#[derive(Clone, Debug, Default)]
pub struct Client {
    /// The number of the latest request, to which `reply` belongs.
    pub request: u32,
    pub reply: Option<Reply>,
    /// The read or write in progress.
    operation: Option<OperationId>,
    /// The replicas that have answered the latest round of pings.
    answered: Vec<NodeId>,
    /// The replicas that the client considers down.
    pub down: Vec<NodeId>,
}

type Out<'a> = Outbox<'a, Node>;

impl Client {
    /// Marks the replicas that missed the last ping as down, and pings again.
    fn probe(&mut self, out: &mut Out) {
        for node in MACHINES {
            if !self.answered.contains(&node) && !self.down.contains(&node) {
                self.down.push(node);
                let alive = MACHINES.len() - self.down.len();
                let name = name(node);
                let total = MACHINES.len();
                out.log(format!("⚠️ Marked {name} as DOWN. Alive: {alive}/{total}"));
            }
        }
        self.ping_all(out);
    }

    fn ping_all(&mut self, out: &mut Out) {
        self.answered.clear();
        for node in MACHINES {
            out.send(node, Message::Ping);
        }
        out.set_timer(Probe, out.config().timeout);
    }

    fn on_pong(&mut self, from: NodeId, out: &mut Out) {
        self.answered.push(from);
        if self.down.contains(&from) {
            self.down.retain(|node| *node != from);
            out.log(format!("✅ Node {} recovered!", name(from)));
        }
    }

    fn on_reply(&mut self, request: u32, reply: Reply) {
        if request == self.request {
            self.reply = Some(reply);
        }
    }

    fn on_command(&mut self, ask: ClientCommand, out: &mut Out) {
        match ask {
            ClientCommand::Put { to, key, new } => {
                let request = self.next();
                let Versioned { version, value } = new;
                let put = Message::Put {
                    key,
                    version,
                    value,
                    request,
                };
                out.send(to, put);
            }
            ClientCommand::Get { from, key } => {
                let request = self.next();
                out.send(from, Message::Get { key, request });
            }
            ClientCommand::Begin(key, action) => {
                self.operation = Some(out.begin_operation(&key, action))
            }
            ClientCommand::End(answer, line) => {
                if let (Some(operation), Some(answer)) = (self.operation.take(), answer) {
                    out.end_operation(operation, answer);
                }
                if !line.is_empty() {
                    out.log(line);
                }
            }
        }
    }

    fn next(&mut self) -> u32 {
        self.reply = None;
        self.request += 1;
        self.request
    }
}

/// A node's name: A, B or C for a replica.
pub fn name(node: NodeId) -> &'static str {
    ["client", "A", "B", "C"][node.index()]
}

/// A replica's stored values, by key.
pub type Disk = LiteMap<Label, Versioned>;

#[derive(Clone, Debug)]
pub enum Node {
    Client(Client),
    /// A replica, whose only state is its disk.
    Store,
}

impl Process for Node {
    type Config = Settings;
    type Message = Message;
    type Timer = Probe;
    type Disk = Disk;
    type Command = ClientCommand;
    type Line = String;

    fn boot(_: &Settings, id: NodeId) -> Self {
        match id {
            CLIENT => Self::Client(Client::default()),
            _ => Self::Store,
        }
    }

    fn on_start(&mut self, out: &mut Out) {
        if let Self::Client(client) = self {
            client.request = out.first_number();
            client.ping_all(out);
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Out) {
        let client = match self {
            Self::Client(client) => client,
            Self::Store => return handle_request(from, message, out),
        };
        match message {
            Message::Stored { stored, request } => client.on_reply(request, Reply::Stored(stored)),
            Message::Holds {
                version,
                value,
                request,
            } => client.on_reply(request, Reply::Holds(Some(Versioned { version, value }))),
            Message::HoldsNothing { request } => client.on_reply(request, Reply::Holds(None)),
            Message::Pong => client.on_pong(from, out),
            // Only replicas receive requests.
            Message::Put { .. } | Message::Get { .. } | Message::Ping => {}
        }
    }

    fn on_timer(&mut self, _: Probe, out: &mut Out) {
        if let Self::Client(client) = self {
            client.probe(out);
        }
    }

    fn on_command(&mut self, ask: ClientCommand, out: &mut Out) {
        if let Self::Client(client) = self {
            client.on_command(ask, out);
        }
    }

    fn disk_size_bytes(disk: &Disk) -> usize {
        disk.len() * size_of::<(Label, Versioned)>()
    }
}

/// Handles a request at a replica.
fn handle_request(from: NodeId, message: Message, out: &mut Out) {
    let reply = match message {
        Message::Put {
            key,
            version,
            value,
            request,
        } => {
            let current = out.disk().get(&key);
            let stored = current.is_none_or(|current| current.version <= version);
            if stored {
                out.write_disk(|disk| disk.insert(key, Versioned { version, value }));
            }
            Message::Stored { stored, request }
        }
        Message::Get { key, request } => match out.disk().get(&key).cloned() {
            Some(Versioned { version, value }) => Message::Holds {
                version,
                value,
                request,
            },
            None => Message::HoldsNothing { request },
        },
        Message::Ping => Message::Pong,
        // Only the client receives responses.
        _ => return,
    };
    out.send(from, reply);
}

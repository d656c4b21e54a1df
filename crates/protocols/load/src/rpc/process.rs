//! The RPC system's nodes: clients that send requests, and a server that executes each by appending
//! it to a list.

use std::fmt::{self, Display};

use faultline_derive::{Choice, Params, Payload};
use faultline_runtime::text::PEOPLE;
use faultline_sim::{MessageId, NodeId, Outbox, Process, Span, Time};

use super::client::Client;
use super::server::Store;

/// The server's node id. The clients follow.
pub const SERVER: NodeId = NodeId(0);

pub fn name(node: NodeId) -> &'static str {
    match node {
        SERVER => "server",
        client => PEOPLE[client.index() - 1],
    }
}

#[derive(Clone, Debug, Params)]
pub struct Settings {
    /// At-least-once: clients retry. At-most-once: clients never retry, and the server discards
    /// duplicates. Exactly-once: clients retry, and the server discards duplicates.
    #[param("Semantics", default = Semantics::ExactlyOnce)]
    pub semantics: Semantics,
    /// How the server recognises a duplicate: by client and sequence number, or by the number
    /// alone, which fails because every client counts from 1.
    #[param("Deduplicate by", default = Dedup::ClientAndSequence)]
    pub dedup: Dedup,
    /// How long a cached reply stays in the deduplication table.
    #[param("Keep replies", default = Retention::UntilSeen)]
    pub keep: Retention,
    /// How long replies stay cached, if they are kept for a fixed time.
    #[param("Retention time", default = "3s", range = "100ms"..="600s")]
    pub keep_for: Span,
    /// The number of clients.
    #[param("Clients", default = 2, range = 1..=10)]
    pub clients: u32,
    /// The share of requests and replies that the network loses.
    #[param("Message loss", unit = "%", default = 10.0, range = 0.0..=100.0)]
    pub loss_percent: f64,
    /// How long a client waits for a reply.
    #[param("Timeout", default = "5s", range = "10ms"..="60s")]
    pub timeout: Span,
    /// How long a client waits before its first retry. Each further retry waits that much longer.
    #[param("Initial backoff", default = "100ms", range = "1ms"..="10s")]
    pub retry_wait: Span,
    /// The pause between the end of a client's request and its next one.
    #[param("Between requests", default = "2s", range = "100ms"..="60s")]
    pub every: Span,
    /// The mean time that a message takes. Each takes between half and one and a half times this.
    #[param("Message latency", default = "50ms", range = "1ms"..="10s")]
    pub latency: Span,
}

/// How many times a request may be executed if its reply does not arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
#[expect(clippy::enum_variant_names, reason = "these are the standard names")]
pub enum Semantics {
    #[choice("At-least-once")]
    AtLeastOnce,
    #[choice("At-most-once")]
    AtMostOnce,
    #[choice("Exactly-once")]
    ExactlyOnce,
}

/// The key by which the server recognises a duplicate request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Dedup {
    #[choice("Client and number")]
    ClientAndSequence,
    #[choice("Number only")]
    SequenceOnly,
}

/// How long the server caches replies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Retention {
    /// Each request acknowledges the replies that its client no longer needs.
    #[choice("Until acknowledged")]
    UntilSeen,
    #[choice("For a fixed time")]
    ForATime,
    #[choice("For ever")]
    ForEver,
}

/// Identifies a request by its client and sequence number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RequestId {
    pub client: NodeId,
    pub number: u32,
}

/// E.g. "A1", Ann's first.
impl Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // A client that has lost its disk continues from a much higher number, so show only the low
        // bits to keep the label short.
        let number = self.number & 0xff_ffff;
        write!(f, "{}{number}", &name(self.client)[..1])
    }
}

/// The server's reply: which request it executed, and where that is in its list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Receipt {
    pub request: RequestId,
    /// The position in the list, from 1.
    pub position: u32,
    /// When it was executed, by the server's clock.
    pub at: Time,
}

impl Display for Receipt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} is number {} on the list",
            self.request, self.position
        )
    }
}

#[derive(Clone, Debug, Payload)]
pub enum Message {
    /// A request. `seen` acknowledges that the client needs no reply up to that sequence number.
    Append { number: u32, seen: u32 },
    /// The reply to request `number`.
    Appended { number: u32, receipt: Receipt },
}

/// A client's timers.
#[derive(Clone, Debug, Payload)]
pub enum Timer {
    /// The next request is due.
    Next,
    /// No reply has arrived in time.
    Timeout,
    /// The backoff before a retry has ended.
    Again,
}

/// A line of a node's log.
#[derive(Clone, Debug)]
pub enum Line {
    /// A client has sent a request. The number is the attempt, from 1.
    Sent(RequestId, u32, MessageId),
    /// The server has executed a request, and replied.
    Executed(Receipt, MessageId),
    /// The server has treated a request as a duplicate, and resent a cached reply.
    Deduplicated(RequestId, Receipt, MessageId),
    /// The client was answered, or has given up.
    Ended(RequestId, Option<Receipt>),
}

impl Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Sent(request, 1, _) => write!(f, "orders {request}"),
            Self::Sent(request, tries, _) => {
                write!(f, "no answer: orders {request} again ({tries})")
            }
            Self::Executed(receipt, _) => write!(f, "{receipt}"),
            Self::Deduplicated(request, receipt, _) => {
                write!(f, "has had {request}, and answers again: {receipt}")
            }
            Self::Ended(_, Some(receipt)) => write!(f, "is told: {receipt}"),
            Self::Ended(request, None) => write!(f, "no answer: gives {request} up"),
        }
    }
}

/// Durable state: a client's last request, or the server's list and cached replies.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The sequence number of the client's last request.
    pub last: u32,
    /// Whether the client still waits for its answer.
    pub waits: bool,
    pub store: Store,
}

#[derive(Clone, Debug)]
pub enum Node {
    Server,
    Client(Client),
}

/// A user's command to a client.
#[derive(Clone, Copy, Debug, Payload)]
pub enum Command {
    /// Switch to the interval that is now in the settings.
    Rate,
}

impl Process for Node {
    type Config = Settings;
    type Message = Message;
    type Timer = Timer;
    type Disk = Disk;
    type Command = Command;
    type Line = Line;

    fn boot(_: &Settings, id: NodeId) -> Self {
        match id {
            SERVER => Self::Server,
            _ => Self::Client(Client::default()),
        }
    }

    fn on_start(&mut self, out: &mut Outbox<'_, Self>) {
        if let Self::Client(client) = self {
            client.start(out);
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<'_, Self>) {
        match (self, message) {
            (Self::Server, Message::Append { number, seen }) => {
                super::server::on_request(from, number, seen, out);
            }
            (Self::Client(client), Message::Appended { number, receipt }) => {
                client.on_reply(number, receipt, out);
            }
            _ => {}
        }
    }

    fn on_command(&mut self, _: Command, out: &mut Outbox<'_, Self>) {
        if let Self::Client(client) = self {
            client.follow_rate(out);
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<'_, Self>) {
        if let Self::Client(client) = self {
            client.on_timer(&timer, out);
        }
    }

    fn disk_size_bytes(disk: &Disk) -> usize {
        size_of::<Disk>() + disk.store.size_bytes()
    }
}

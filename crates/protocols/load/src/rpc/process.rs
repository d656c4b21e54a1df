//! Clients that order, and a server that puts each order on its list.

use std::fmt::{self, Display};

use faultline_derive::{Choice, Params, Payload};
use faultline_runtime::text::PEOPLE;
use faultline_sim::{MessageId, NodeId, Outbox, Process, Span, Time};

use super::client::Client;
use super::server::Store;

/// The server's number in the kernel; clients come after it.
pub const SERVER: NodeId = NodeId(0);

/// What a node is called.
pub fn name(node: NodeId) -> &'static str {
    match node {
        SERVER => "server",
        client => PEOPLE[client.index() - 1],
    }
}

/// What can be set.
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
    #[param("Keep replies", default = Keep::UntilSeen)]
    pub keep: Keep,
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

/// How often an order is done whose answer does not come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
#[expect(clippy::enum_variant_names, reason = "so the literature calls them")]
pub enum Semantics {
    #[choice("At-least-once")]
    AtLeastOnce,
    #[choice("At-most-once")]
    AtMostOnce,
    #[choice("Exactly-once")]
    ExactlyOnce,
}

/// By what the server knows an order again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Dedup {
    #[choice("Client and number")]
    ClientAndSequence,
    #[choice("Number only")]
    SequenceOnly,
}

/// How long the server keeps answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Keep {
    /// Each request acknowledges the replies that its client no longer needs.
    #[choice("Until acknowledged")]
    UntilSeen,
    #[choice("For a fixed time")]
    ForATime,
    #[choice("For ever")]
    ForEver,
}

/// An order: whose it is, and which of theirs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Order {
    pub client: NodeId,
    pub number: u32,
}

/// E.g. "A1", Ann's first.
impl Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // A client that has lost its disk goes on from a number far above.
        let number = self.number & 0xff_ffff;
        write!(f, "{}{number}", &name(self.client)[..1])
    }
}

/// What the server answers: which order is on its list, and where.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Receipt {
    pub order: Order,
    /// From 1.
    pub place: u32,
    /// When it was put there, by the server's clock.
    pub at: Time,
}

impl Display for Receipt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} is number {} on the list", self.order, self.place)
    }
}

#[derive(Clone, Debug, Payload)]
pub enum Message {
    /// "Put my order of this number on your list. I wait for no answer up to `seen` any more."
    Append { number: u32, seen: u32 },
    /// The answer to that number.
    Appended { number: u32, receipt: Receipt },
}

/// What a client reminds itself of.
#[derive(Clone, Debug, Payload)]
pub enum Timer {
    /// The next order.
    Next,
    /// No answer came.
    Timeout,
    /// It has waited long enough to ask again.
    Again,
}

/// What happened to an order.
#[derive(Clone, Debug)]
pub enum Line {
    /// A client has sent it for the first, second … time.
    Asked(Order, u32, MessageId),
    /// The server has put it on its list, and said so.
    Done(Receipt, MessageId),
    /// The server took it for one that it has done, and gave this answer again.
    Repeated(Order, Receipt, MessageId),
    /// The client was answered, or has given up.
    Over(Order, Option<Receipt>),
}

impl Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Asked(order, 1, _) => write!(f, "orders {order}"),
            Self::Asked(order, tries, _) => write!(f, "no answer: orders {order} again ({tries})"),
            Self::Done(receipt, _) => write!(f, "{receipt}"),
            Self::Repeated(order, receipt, _) => {
                write!(f, "has had {order}, and answers again: {receipt}")
            }
            Self::Over(_, Some(receipt)) => write!(f, "is told: {receipt}"),
            Self::Over(order, None) => write!(f, "no answer: gives {order} up"),
        }
    }
}

/// What survives a crash: of a client its last order, of the server its list.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The number of the client's last order.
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

/// What a user asks of a client.
#[derive(Clone, Copy, Debug, Payload)]
pub enum Command {
    /// It follows the interval that the settings now have.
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
                super::server::on_order(from, number, seen, out);
            }
            (Self::Client(client), Message::Appended { number, receipt }) => {
                client.on_answer(number, receipt, out);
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

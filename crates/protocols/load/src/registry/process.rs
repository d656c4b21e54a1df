//! The registry, the nodes that register with it, and a client that looks them up.
//!
//! An entry is a lease (Gray and Cheriton, "Leases", 1989): it is valid for a fixed time after the
//! last heartbeat, so no node has to deregister. A registry that keeps nothing on disk rebuilds its
//! table from registrations, as Eureka and Consul agents do. A node must therefore notice when it
//! is no longer listed; here, the reply to its heartbeat says so.

use std::fmt::{self, Display};
use std::rc::Rc;

use faultline_derive::{Choice, Params, Payload};
use faultline_sim::{Fingerprint, NodeId, Outbox, Process, Span, Time};

use super::client::Client;
use super::console::port;
use super::service::Service;
use super::table::Table;

/// The registry's node id. Node1 has id 1, and so on, and the client has the last.
pub const REGISTRY: NodeId = NodeId(0);

/// A node's name, as the workshop has it.
pub fn name(node: NodeId) -> String {
    format!("node{}", node.0)
}

#[derive(Clone, Debug, Params)]
pub struct Settings {
    /// The number of nodes that register, named node1, node2 and so on.
    #[param("Nodes", default = 2, range = 1..=200, log)]
    pub nodes: u32,
    /// The interval between a node's heartbeats. Each node starts at a random time.
    #[param("Heartbeat every", default = "2s", range = "100ms"..="60s")]
    pub heartbeat_every: Span,
    /// How long an entry stays valid after the last heartbeat arrived.
    #[param("Time to live", default = "5s", range = "100ms"..="300s")]
    pub ttl: Span,
    /// How often the registry removes expired entries. Every lookup also removes them.
    #[param("Prune every", default = "1s", range = "100ms"..="60s")]
    pub prune_every: Span,
    /// The reply to a heartbeat from an unlisted node. After 404 the node registers again; after
    /// 200 it stays unlisted.
    #[param("Unknown heartbeat", default = HttpStatus::NotFound)]
    pub unknown_heartbeat: HttpStatus,
    /// The share of all messages that the network loses.
    #[param("Message loss", unit = "%", default = 0.0, range = 0.0..=90.0)]
    pub loss: f64,
    /// How often the client looks up the nodes and sends a request to one of them; 0s means never.
    #[param("Request every", default = "1s", range = "0s"..="60s")]
    pub call_every: Span,
    /// How long nodes and the client wait for a reply.
    #[param("Timeout", default = "1s", range = "10ms"..="10s")]
    pub timeout: Span,
    /// A scripted fault: the last node pauses for ten seconds at 22 s, or none.
    #[param("Scenario", default = Scenario::Freeze)]
    pub scenario: Scenario,
    /// The mean time that a message takes. Each takes between half and one and a half times this.
    #[param("Message latency", default = "10ms", range = "1ms"..="10s")]
    pub latency: Span,
}

impl Settings {
    /// The client's node id.
    pub fn client(&self) -> NodeId {
        NodeId(self.nodes + 1)
    }

    /// The ids of the nodes that register.
    pub fn services(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.nodes).map(NodeId)
    }
}

/// The answer to a heartbeat, as in HTTP.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum HttpStatus {
    #[choice("404: register again", "404")]
    NotFound = 404,
    #[choice("200: OK", "200")]
    Ok = 200,
}

impl Display for HttpStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::NotFound => "register again",
            Self::Ok => "all is well",
        })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Scenario {
    #[choice("A node pauses")]
    Freeze,
    #[choice("None")]
    None,
}

/// Messages between the registry, the nodes and the client. The client numbers its calls.
#[derive(Clone, Debug, Payload)]
#[payload(fold = Message::fold)]
pub enum Message {
    /// A node asks to be listed.
    Register,
    /// The registry acknowledges a registration.
    Registered,
    /// A node renews its entry.
    Heartbeat,
    /// The registry's answer to a heartbeat.
    #[payload(label = says.name())]
    HeartbeatReply { says: HttpStatus },
    /// The client asks for the listed nodes.
    Lookup { request: u32 },
    /// The result of a lookup.
    Entries { nodes: NodeList, request: u32 },
    /// The client calls a node.
    Call { request: u32 },
    /// The node's answer.
    CallReply { request: u32 },
}

impl Message {
    /// Hashes node ids instead of text, which would mean formatting a long list for each lookup.
    fn fold(&self, into: &mut Fingerprint) {
        let (kind, number) = match *self {
            Self::Register => (1, None),
            Self::Registered => (2, None),
            Self::Heartbeat => (3, None),
            Self::HeartbeatReply { says } => (4, Some(says as u32)),
            Self::Lookup { request } => (5, Some(request)),
            Self::Entries { request, .. } => (6, Some(request)),
            Self::Call { request } => (7, Some(request)),
            Self::CallReply { request } => (8, Some(request)),
        };
        into.word(kind);
        let nodes = match self {
            Self::Entries { nodes, .. } => &*nodes.0,
            _ => &[],
        };
        for number in number.into_iter().chain(nodes.iter().map(|node| node.0)) {
            into.word(u64::from(number));
        }
    }
}

/// The nodes that the registry lists: `node1:6001 node2:6002`.
#[derive(Clone, Debug)]
pub struct NodeList(pub Rc<[NodeId]>);

impl Display for NodeList {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = |node: &NodeId| format!("{}:{}", name(*node), port(*node));
        f.write_str(&self.0.iter().map(text).collect::<Vec<_>>().join(" "))
    }
}

/// A node's timers.
#[derive(Clone, Debug, Payload)]
pub enum Timer {
    /// The registry removes expired entries.
    Prune,
    /// A node registers for the first time.
    Begin,
    /// A node's registration was not answered.
    Retry,
    /// A node's next heartbeat.
    Heartbeat,
    /// The client's next call.
    Next,
    /// The client's call was not answered.
    Timeout { request: u32 },
}

/// A line of the registry's log.
#[derive(Clone, Copy, Debug)]
pub enum Line {
    Registered(NodeId),
    Expired(NodeId),
}

impl Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Registered(node) => {
                let name = name(node);
                let port = port(node);
                write!(f, "✅ Node {name} registered on port {port}")
            }
            Self::Expired(node) => write!(f, "💀 Node {} expired (No heartbeat)", name(node)),
        }
    }
}

#[derive(Clone, Debug)]
pub enum Node {
    Registry(Table),
    Service(Service),
    Client(Client),
}

/// A user's command to the client.
#[derive(Clone, Copy, Debug, Payload)]
pub enum Command {
    /// Switch to the interval that is now in the settings.
    Rate,
}

impl Process for Node {
    type Config = Settings;
    type Message = Message;
    type Timer = Timer;
    type Disk = ();
    type Command = Command;
    type Line = Line;

    fn boot(settings: &Settings, id: NodeId) -> Self {
        if id == REGISTRY {
            Self::Registry(Table::default())
        } else if id == settings.client() {
            Self::Client(Client::default())
        } else {
            Self::Service(Service::default())
        }
    }

    fn on_start(&mut self, out: &mut Outbox<'_, Self>) {
        match self {
            Self::Registry(_) => Table::start(out),
            Self::Service(service) => service.start(out),
            Self::Client(client) => client.start(out),
        }
    }

    fn on_restart(&mut self, out: &mut Outbox<'_, Self>) {
        match self {
            Self::Service(service) => service.register(out),
            _ => self.on_start(out),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<'_, Self>) {
        match (self, message) {
            (Self::Registry(table), Message::Register) => table.on_register(from, out),
            (Self::Registry(table), Message::Heartbeat) => table.on_heartbeat(from, out),
            (Self::Registry(table), Message::Lookup { request }) => {
                table.on_lookup(from, request, out);
            }
            (Self::Service(service), Message::Registered) => service.on_registered(out),
            (Self::Service(service), Message::HeartbeatReply { says }) => {
                service.on_heartbeat_reply(says, out);
            }
            (Self::Service(_), Message::Call { request }) => {
                out.send(from, Message::CallReply { request });
            }
            (Self::Client(client), Message::Entries { nodes, request }) => {
                client.on_entries(request, &nodes.0, out);
            }
            (Self::Client(client), Message::CallReply { request }) => {
                client.on_reply(from, request, out);
            }
            // No other combination is ever sent.
            _ => {}
        }
    }

    fn on_command(&mut self, _: Command, out: &mut Outbox<'_, Self>) {
        if let Self::Client(client) = self {
            client.follow_rate(out);
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<'_, Self>) {
        match (self, timer) {
            (Self::Registry(table), Timer::Prune) => table.prune(out),
            (Self::Service(service), Timer::Begin) => service.register(out),
            (Self::Service(service), Timer::Retry) => service.retry(out),
            (Self::Service(_), Timer::Heartbeat) => Service::send_heartbeat(out),
            (Self::Client(client), Timer::Next) => client.next(out),
            (Self::Client(client), Timer::Timeout { request }) => client.on_timeout(request, out),
            _ => {}
        }
    }

    fn size_bytes(&self) -> usize {
        let held = match self {
            Self::Registry(table) => table.last_seen.len() * size_of::<(NodeId, Time)>(),
            Self::Service(_) => 0,
            Self::Client(client) => client.size_bytes(),
        };
        size_of::<Self>() + held
    }
}

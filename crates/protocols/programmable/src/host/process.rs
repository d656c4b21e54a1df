//! The three kinds of process: servers, services and clients.

use std::fmt::{self, Display};
use std::rc::Rc;

use faultline_derive::Payload;
use faultline_runtime::code::Entries;
use faultline_runtime::{NodeState, Scene};
use faultline_sim::{NodeId, Outbox, Process};
use faultline_view::Label;

use super::Profile;
use super::client::Client;
use super::history::Outcome;
use super::message::{Body, plain, readable, size_of_entries};
use super::server::Server;
use super::services::{Service, Store};
use super::settings::{Role, Settings};

/// A process's timers. The variants' names and fields are part of every fingerprint.
#[derive(Clone, Debug, Payload)]
pub enum Timer {
    /// A timer that the program has set.
    Own { name: Label },
    /// A client's next turn.
    Next,
    /// A client's timeout.
    #[payload(label = "Overdue")]
    Timeout,
    /// A client's timeout, with the request's `msg_id`.
    Overdue { question: i64 },
}

/// An event that a process reports to the judge.
#[derive(Clone, Debug)]
pub enum Line {
    /// A line that the program logs.
    Text(String),
    /// Why a client cannot read a response.
    Invalid(Label),
    Sent(NodeId, Body),
    Received(NodeId, Body),
    /// The user has given a server a message.
    Injected(Body),
    Invoked {
        server: NodeId,
        request: Body,
        is_final: bool,
    },
    Completed {
        server: NodeId,
        responder: NodeId,
        outcome: Outcome,
    },
    /// A client has nothing more to send.
    Done,
    /// A server has exceeded the limit on messages, at this line of its program.
    Storm(Option<u32>),
}

impl Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) => f.write_str(text),
            Self::Invalid(reason) => write!(f, "not understood: {reason}"),
            // The other kinds of line never appear in the trace.
            _ => Ok(()),
        }
    }
}

/// The state that survives a crash: a server's `disk`, or a service's whole state.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub entries: Rc<Entries>,
    pub store: Store,
}

#[derive(Clone, Debug)]
pub enum Node<P: Profile> {
    Server(Server),
    Service(Service),
    Client(Client<P>),
}

pub type Out<'a, P> = Outbox<'a, Node<P>>;

pub fn send<P: Profile>(to: NodeId, body: Body, out: &mut Out<P>) {
    out.report(Line::Sent(to, body.clone()));
    let settings = out.config();
    let has_client = settings.is_client(to) || settings.is_client(out.me());
    match settings.client_latency.filter(|_| has_client) {
        Some(latency) => out.send_taking(latency, to, body),
        None => out.send(to, body),
    };
}

impl<P: Profile> Process for Node<P> {
    type Config = Rc<Settings>;
    type Message = Body;
    type Timer = Timer;
    type Disk = Disk;
    type Command = P::NodeCommand;
    type Line = Line;

    fn boot(settings: &Rc<Settings>, id: NodeId) -> Self {
        match settings.role(id) {
            Role::Server => Self::Server(Server::default()),
            Role::Service(service) => Self::Service(service),
            Role::Client(number) => Self::Client(Client::new(number, settings)),
        }
    }

    fn on_start(&mut self, out: &mut Out<P>) {
        match self {
            Self::Server(server) => server.on_start(out),
            Self::Service(_) => {}
            Self::Client(client) => client.on_start(out),
        }
    }

    fn on_message(&mut self, from: NodeId, body: Body, out: &mut Out<P>) {
        out.report(Line::Received(from, body.clone()));
        match self {
            Self::Server(server) => server.on_message(from, &body, out),
            Self::Service(service) => service.serve(from, &body, out),
            Self::Client(client) => client.on_response(from, body, out),
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Out<P>) {
        match (self, timer) {
            (Self::Server(server), Timer::Own { name }) => server.on_timer(&name, out),
            (Self::Client(client), Timer::Next) => client.on_turn(out),
            (Self::Client(client), _) => client.give_up(out),
            _ => {}
        }
    }

    fn on_command(&mut self, command: P::NodeCommand, out: &mut Out<P>) {
        P::on_command(self, command, out);
    }

    fn size_bytes(&self) -> usize {
        size_of::<Self>() + size_of_entries(self.state())
    }

    fn disk_size_bytes(disk: &Disk) -> usize {
        size_of_entries(&disk.entries) + disk.store.size_bytes()
    }
}

impl<P: Profile> Node<P> {
    /// The in-memory state of a server's program.
    pub fn state(&self) -> &Entries {
        match self {
            Self::Server(server) => &server.handlers.state,
            _ => const { &Vec::new() },
        }
    }
}

pub fn inspect<P: Profile>(run: &Scene<P>, id: NodeId, into: &mut NodeState) {
    match run.node(id) {
        Node::Server(server) => {
            for (name, value) in server.handlers.state.iter() {
                into.state(&plain(name), &readable(value));
            }
            for (name, value) in run.disk(id).entries.iter() {
                into.disk(&plain(name), &readable(value));
            }
        }
        Node::Client(client) => into.state("requests", &client.requests),
        Node::Service(service) => {
            into.state("consistency", &service.consistency());
            for (key, value) in run.disk(id).store.contents(*service) {
                into.disk(&key, &value);
            }
        }
    }
}

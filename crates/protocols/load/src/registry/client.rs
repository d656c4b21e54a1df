//! The client: for each call it asks the registry who is there, and calls one of them.

use std::fmt::{self, Display};

use faultline_sim::{NodeId, Outbox, Span, TimerId};

use super::process::{Message, Node, REGISTRY, Timer, name};

/// How the client's last call stands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Call {
    /// There was none yet.
    #[default]
    None,
    /// It asks the registry.
    Asks,
    /// It has called this node.
    Calls(NodeId),
    Answered(NodeId),
    /// This node has not answered.
    Silent(NodeId),
    RegistrySilent,
    /// Nobody is listed.
    Nobody,
}

impl Call {
    pub fn has_failed(self) -> bool {
        matches!(self, Self::Silent(_) | Self::RegistrySilent | Self::Nobody)
    }
}

impl Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::None => f.write_str("no call yet"),
            Self::Asks => f.write_str("asks the registry"),
            Self::Calls(node) => write!(f, "calls {}", name(node)),
            Self::Answered(node) => write!(f, "{} answered", name(node)),
            Self::Silent(node) => write!(f, "{} did not answer", name(node)),
            Self::RegistrySilent => f.write_str("no registry"),
            Self::Nobody => f.write_str("nobody is listed"),
        }
    }
}

/// The client.
#[derive(Clone, Debug, Default)]
pub struct Client {
    requests: u32,
    /// The timer of the next call.
    next: Option<TimerId>,
    /// Calls under way: which, the node once one is chosen, and the time-out.
    pub open: Vec<(u32, Option<NodeId>, TimerId)>,
    pub last_call: Call,
}

impl Client {
    pub fn start(&mut self, out: &mut Outbox<'_, Node>) {
        self.requests = out.first_number();
        self.wait(out);
    }

    /// Makes requests at the interval that the settings now have.
    pub fn follow_rate(&mut self, out: &mut Outbox<'_, Node>) {
        if let Some(timer) = self.next.take() {
            out.cancel_timer(timer);
        }
        self.wait(out);
    }

    fn wait(&mut self, out: &mut Outbox<'_, Node>) {
        let every = out.config().call_every;
        if every > Span::ZERO {
            self.next = Some(out.set_timer(Timer::Next, every));
        }
    }

    pub fn next(&mut self, out: &mut Outbox<'_, Node>) {
        self.wait(out);
        self.requests = self.requests.wrapping_add(1);
        let request = self.requests;
        out.count("calls", 1);
        out.send(REGISTRY, Message::Lookup { request });
        let timer = out.set_timer(Timer::Timeout { request }, out.config().timeout);
        self.open.push((request, None, timer));
        self.last_call = Call::Asks;
    }

    fn position(&self, request: u32) -> Option<usize> {
        self.open.iter().position(|(one, ..)| *one == request)
    }

    /// The registry has said who is listed: one of them is called.
    pub fn on_entries(&mut self, request: u32, nodes: &[NodeId], out: &mut Outbox<'_, Node>) {
        let Some(place) = self.position(request) else {
            return;
        };
        let (_, chosen, timer) = &mut self.open[place];
        // The network may deliver an answer twice.
        if chosen.is_some() {
            return;
        }
        let Some(&node) = nodes.get(out.random().index(nodes.len())) else {
            out.cancel_timer(*timer);
            self.open.swap_remove(place);
            self.last_call = Call::Nobody;
            out.count("calls_failed", 1);
            return;
        };
        *chosen = Some(node);
        out.reset_timer(*timer, out.config().timeout);
        out.send(node, Message::Call { request });
        out.count("calls_sent", 1);
        self.last_call = Call::Calls(node);
    }

    pub fn on_reply(&mut self, from: NodeId, request: u32, out: &mut Outbox<'_, Node>) {
        if let Some(place) = self.position(request) {
            let (.., timer) = self.open.swap_remove(place);
            out.cancel_timer(timer);
            out.count("calls_ok", 1);
            self.last_call = Call::Answered(from);
        }
    }

    pub fn on_timeout(&mut self, request: u32, out: &mut Outbox<'_, Node>) {
        if let Some(place) = self.position(request) {
            let (_, chosen, _) = self.open.swap_remove(place);
            out.count("calls_failed", 1);
            self.last_call = chosen.map_or(Call::RegistrySilent, Call::Silent);
        }
    }

    pub fn size_bytes(&self) -> usize {
        self.open.capacity() * size_of::<(u32, Option<NodeId>, TimerId)>()
    }
}

//! The client: for each call it looks up the listed nodes, and calls one at random.

use std::fmt::{self, Display};

use faultline_sim::{NodeId, Outbox, Span, TimerId};

use super::process::{Message, Node, REGISTRY, Timer, name};

/// The status of the client's last call.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Call {
    /// No call has been made yet.
    #[default]
    None,
    /// The lookup is in flight.
    LookingUp,
    /// The call to this node is in flight.
    Calling(NodeId),
    Answered(NodeId),
    /// The call to this node timed out.
    TimedOut(NodeId),
    LookupTimedOut,
    /// The lookup found no nodes.
    NoneListed,
}

impl Call {
    pub fn has_failed(self) -> bool {
        matches!(
            self,
            Self::TimedOut(_) | Self::LookupTimedOut | Self::NoneListed
        )
    }
}

impl Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::None => f.write_str("no call yet"),
            Self::LookingUp => f.write_str("asks the registry"),
            Self::Calling(node) => write!(f, "calls {}", name(node)),
            Self::Answered(node) => write!(f, "{} answered", name(node)),
            Self::TimedOut(node) => write!(f, "{} did not answer", name(node)),
            Self::LookupTimedOut => f.write_str("no registry"),
            Self::NoneListed => f.write_str("nobody is listed"),
        }
    }
}

#[derive(Clone, Debug, Default)]
pub struct Client {
    requests: u32,
    /// The timer of the next call.
    next: Option<TimerId>,
    /// Calls in flight: the request number, the node once one is chosen, and the timeout's timer.
    pub open: Vec<(u32, Option<NodeId>, TimerId)>,
    pub last_call: Call,
}

impl Client {
    pub fn start(&mut self, out: &mut Outbox<'_, Node>) {
        self.requests = out.first_number();
        self.schedule_next(out);
    }

    /// Makes requests at the interval that the settings now have.
    pub fn follow_rate(&mut self, out: &mut Outbox<'_, Node>) {
        if let Some(timer) = self.next.take() {
            out.cancel_timer(timer);
        }
        self.schedule_next(out);
    }

    fn schedule_next(&mut self, out: &mut Outbox<'_, Node>) {
        let every = out.config().call_every;
        if every > Span::ZERO {
            self.next = Some(out.set_timer(Timer::Next, every));
        }
    }

    pub fn next(&mut self, out: &mut Outbox<'_, Node>) {
        self.schedule_next(out);
        self.requests = self.requests.wrapping_add(1);
        let request = self.requests;
        out.count("calls", 1);
        out.send(REGISTRY, Message::Lookup { request });
        let timer = out.set_timer(Timer::Timeout { request }, out.config().timeout);
        self.open.push((request, None, timer));
        self.last_call = Call::LookingUp;
    }

    fn position(&self, request: u32) -> Option<usize> {
        self.open.iter().position(|(number, ..)| *number == request)
    }

    /// Calls a random node from the result of a lookup.
    pub fn on_entries(&mut self, request: u32, nodes: &[NodeId], out: &mut Outbox<'_, Node>) {
        let Some(index) = self.position(request) else {
            return;
        };
        let (_, chosen, timer) = &mut self.open[index];
        // The network may deliver an answer twice.
        if chosen.is_some() {
            return;
        }
        let Some(&node) = nodes.get(out.random().index(nodes.len())) else {
            out.cancel_timer(*timer);
            self.open.swap_remove(index);
            self.last_call = Call::NoneListed;
            out.count("calls_failed", 1);
            return;
        };
        *chosen = Some(node);
        out.reset_timer(*timer, out.config().timeout);
        out.send(node, Message::Call { request });
        out.count("calls_sent", 1);
        self.last_call = Call::Calling(node);
    }

    pub fn on_reply(&mut self, from: NodeId, request: u32, out: &mut Outbox<'_, Node>) {
        if let Some(index) = self.position(request) {
            let (.., timer) = self.open.swap_remove(index);
            out.cancel_timer(timer);
            out.count("calls_ok", 1);
            self.last_call = Call::Answered(from);
        }
    }

    pub fn on_timeout(&mut self, request: u32, out: &mut Outbox<'_, Node>) {
        if let Some(index) = self.position(request) {
            let (_, chosen, _) = self.open.swap_remove(index);
            out.count("calls_failed", 1);
            self.last_call = chosen.map_or(Call::LookupTimedOut, Call::TimedOut);
        }
    }

    pub fn size_bytes(&self) -> usize {
        self.open.capacity() * size_of::<(u32, Option<NodeId>, TimerId)>()
    }
}

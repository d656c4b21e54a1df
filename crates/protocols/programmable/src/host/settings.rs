//! A run's settings, and the roles and names of its nodes.

use std::rc::Rc;

use faultline_derive::Choice;
use faultline_runtime::code::{Datum, Program};
use faultline_runtime::text::shortened;
use faultline_runtime::{FromValue, Values};
use faultline_sim::{NodeId, Span, Time};
use faultline_view::Label;

use super::faults::FaultPattern;
use super::services::{SERVICES, Service};
use super::workload::kafka::LogNames;
use super::workload::transactions::Consistency;
use super::workload::{Workload, register};

/// Clients begin a little after the servers have started.
pub const STARTS: Span = Span::from_millis(500);

/// A run's settings. Fields that are named after a parameter are documented with the profiles'
/// parameters.
#[derive(Clone, Debug)]
pub struct Settings {
    pub workload: Workload,
    pub nodes: u32,
    pub clients: u32,
    pub rate: u32,
    /// The changes that have led to that rate, the earliest first.
    pub rate_changes: Vec<RateChange>,
    pub lasts: Span,
    pub settle: Span,
    pub timeout: Span,
    pub latency: Span,
    pub cables: Cables,
    pub trouble: FaultPattern,
    pub numbers: ValuePattern,
    pub arrivals: Arrivals,
    pub keys: u32,
    pub consistency: Consistency,
    /// The model that transactions are held to, as in "the history is …".
    pub promise: &'static str,
    pub log_names: LogNames,
    pub final_offsets: bool,
    /// The latency of clients' messages, if it differs from that of other messages.
    pub client_latency: Option<Span>,
    /// How many messages a server may send in a second.
    pub sent_max: u32,
    /// Whether the program was written for Maelstrom itself, and may do whatever that tolerates.
    pub is_external: bool,
    /// Whether to accept the malformed responses that Faultline 0.3.0 accepted, so that its
    /// recordings replay.
    pub is_lax: bool,
    /// Writes a value as the program would: in Python, or in JSON.
    pub format_datum: fn(&Datum) -> String,
    /// The handlers that every server runs.
    pub program: Option<Rc<dyn Program>>,
    sent_per_request: u32,
    roles: Vec<Role>,
    names: Vec<Label>,
}

#[derive(Clone, Copy, Debug)]
pub struct RateChange {
    pub at: Time,
    pub from: u32,
    pub to: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Cables {
    #[choice("Full mesh")]
    All,
    #[choice("Line")]
    Line,
    #[choice("Grid")]
    Grid,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum ValuePattern {
    #[choice("1, 2, 3 and so on")]
    Sequential,
    #[choice("Random")]
    Random,
    #[choice("The same few, repeated")]
    Repeated,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Arrivals {
    #[choice("Staggered")]
    Staggered,
    #[choice("Simultaneous")]
    Simultaneous,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Server,
    Service(Service),
    /// Its number, from 0.
    Client(u32),
}

impl Settings {
    /// Reads the parameters, with defaults for those that a profile lacks. The result has only
    /// servers; clients and services are added later.
    pub fn read(values: &Values) -> Self {
        fn read<T: FromValue>(values: &Values, name: &str, otherwise: T) -> T {
            values
                .get(name)
                .and_then(T::from_value)
                .unwrap_or(otherwise)
        }
        let nodes = values.read("nodes");
        let first = read(values, "first_node", 1);
        let consistency = read(values, "consistency", Consistency::StrictSerializable);
        Self {
            workload: read(values, "workload", Workload::Echo),
            nodes,
            clients: 0,
            rate: read(values, "rate", 1),
            rate_changes: Vec::new(),
            lasts: read(values, "lasts", Span::ZERO),
            settle: read(values, "settle", Span::ZERO),
            timeout: read(values, "timeout", Span::ZERO),
            latency: values.read("latency"),
            cables: read(values, "cables", Cables::All),
            trouble: read(values, "trouble", FaultPattern::None),
            numbers: read(values, "numbers", ValuePattern::Sequential),
            arrivals: read(values, "arrivals", Arrivals::Staggered),
            keys: read(values, "keys", 1),
            consistency,
            promise: consistency.adjective(),
            log_names: read(values, "log_names", LogNames::Short),
            final_offsets: read(values, "final_offsets", false),
            client_latency: None,
            sent_max: 500,
            is_external: false,
            is_lax: false,
            format_datum: Datum::to_string,
            program: None,
            sent_per_request: 0,
            roles: vec![Role::Server; nodes as usize],
            names: (first..first + nodes)
                .map(|number| format!("n{number}").into())
                .collect(),
        }
    }

    /// Raises the limit on a server's messages, so that it may send this many for each request.
    pub fn allow_per_request(&mut self, messages: u32) {
        self.sent_per_request = messages;
        self.sent_max = self.sent_max.max(messages * self.rate);
    }

    pub fn change_rate(&mut self, at: Time, to: u32) {
        let from = std::mem::replace(&mut self.rate, to);
        self.rate_changes.push(RateChange { at, from, to });
        self.allow_per_request(self.sent_per_request);
    }

    pub fn has_requests_after(&self, now: Time) -> bool {
        self.clients > 0 && now < self.ends()
    }

    pub fn add_services(&mut self) {
        for service in Service::ALL {
            self.roles.push(Role::Service(service));
            self.names.push(SERVICES[service as usize].into());
        }
    }

    /// Adds a client for each of these numbers. Number 3, for example, is named `c3`.
    pub fn add_clients(&mut self, numbers: impl Iterator<Item = u32>) {
        for number in numbers {
            self.roles.push(Role::Client(self.clients));
            self.names.push(format!("c{number}").into());
            self.clients += 1;
        }
    }

    pub const fn node_count(&self) -> u32 {
        self.roles.len() as u32
    }

    pub const fn has_services(&self) -> bool {
        self.node_count() > self.nodes + self.clients
    }

    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.nodes).map(NodeId)
    }

    pub fn server_names(&self) -> &[Label] {
        &self.names[..self.nodes as usize]
    }

    /// A client's own server.
    pub const fn server_of(&self, client: u32) -> NodeId {
        NodeId(client % self.nodes)
    }

    pub fn role(&self, id: NodeId) -> Role {
        self.roles[id.index()]
    }

    pub fn is_client(&self, id: NodeId) -> bool {
        matches!(self.role(id), Role::Client(_))
    }

    pub fn name(&self, id: NodeId) -> Label {
        self.names[id.index()].clone()
    }

    pub fn title(&self, id: NodeId) -> String {
        let noun = match self.role(id) {
            Role::Server => "Node",
            Role::Service(_) => "Service",
            Role::Client(_) => "Client",
        };
        format!("{noun} {}", self.name(id))
    }

    pub fn find(&self, name: &str) -> Option<NodeId> {
        let index = self.names.iter().position(|known| **known == *name)?;
        Some(NodeId(index as u32))
    }

    /// The name of a `lin-kv` key in a sentence.
    pub fn key_name(&self, key: i64) -> String {
        if self.is_external {
            format!("k{key}")
        } else {
            register::letter(key).into()
        }
    }

    /// A value in a sentence. A text keeps its quotation marks, since "0" is not 0.
    pub fn excerpt(&self, value: &Datum) -> String {
        shortened(&(self.format_datum)(value), 40)
    }

    /// When the clients stop sending ordinary requests.
    pub fn ends(&self) -> Time {
        Time::ZERO + STARTS + self.lasts
    }

    pub fn final_reads(&self) -> Time {
        self.ends() + self.settle
    }

    /// How many servers stand side by side in a grid.
    pub fn side(&self) -> u32 {
        (1..).find(|side| side * side >= self.nodes).unwrap_or(1)
    }

    /// Whether two servers have a link between them.
    pub fn are_neighbours(&self, node: NodeId, other: NodeId) -> bool {
        match self.cables {
            Cables::All => node != other,
            Cables::Line => node.0.abs_diff(other.0) == 1,
            Cables::Grid => {
                let side = self.side();
                let across = (node.0 % side).abs_diff(other.0 % side);
                across + (node.0 / side).abs_diff(other.0 / side) == 1
            }
        }
    }

    pub fn neighbours(&self, node: NodeId) -> impl Iterator<Item = NodeId> {
        self.servers()
            .filter(move |other| self.are_neighbours(node, *other))
    }
}

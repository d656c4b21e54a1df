//! The parameters, and who is who in the cluster.

use std::ops::Range;
use std::rc::Rc;

use faultline_derive::{Choice, Params};
use faultline_runtime::code::Program;
use faultline_sim::{NodeId, Span, Time};
use faultline_view::Label;

use super::history::LOGS_MAX;
use super::services::Service;
use crate::own_nodes::message::SERVICES;
use crate::own_nodes::{STARTS, Trouble};

#[derive(Clone, Debug, Params)]
pub struct Settings {
    /// Which requests the clients send, and what the checker expects of the responses.
    #[param("Workload", default = Workload::Echo)]
    pub workload: Workload,
    /// How many nodes run the program.
    #[param("Nodes", default = 2, range = 1..=9)]
    pub nodes: u32,
    /// How many clients each node has. A client sends one request at a time.
    #[param("Clients per node", default = 1, range = 1..=4)]
    pub concurrency: u32,
    /// Requests per second from all clients together, if the nodes keep up.
    #[param("Request rate", unit = "1/s", default = 10, range = 1..=1000, log)]
    pub rate: u32,
    /// How many logs the kafka workload uses, or how many keys transactions use at a time.
    #[param("Keys", default = 2, range = 1..=8)]
    pub keys: u32,
    /// The isolation level that transactions must provide.
    #[param("Consistency model", default = Consistency::StrictSerializable)]
    pub consistency: Consistency,
    /// How many of the requests must succeed.
    #[param("Availability", default = Availability::Partial)]
    pub availability: Availability,
    /// How long the clients keep sending requests.
    #[param("Workload duration", default = "10s", range = "1s"..="300s")]
    pub lasts: Span,
    /// How long the nodes have to converge between the last request and the final reads.
    #[param("Settling time", default = "3s", range = "0s"..="60s")]
    pub settle: Span,
    /// How long a client waits for a response.
    #[param("Client timeout", default = "5s", range = "1ms"..="60s")]
    pub timeout: Span,
    /// The average time that a message takes.
    #[param("Message latency", default = "10ms", range = "1ms"..="10s")]
    pub latency: Span,
    /// Whether each message takes between 50% and 150% of the latency, instead of exactly that.
    #[param("Jitter", default = true)]
    pub jitter: bool,
    /// Which faults are injected while the workload runs. A partition divides only the nodes.
    #[param("Faults", default = Trouble::None)]
    pub trouble: Trouble,
    /// The number in the first node's name. Maelstrom itself starts at n0.
    #[param("First node", default = 1, range = 0..=1)]
    pub first_node: u32,
    /// The keys of the kafka workload. With numbers or words, messages repeat across logs.
    #[param("Log names", default = LogNames::Short)]
    pub log_names: LogNames,
    /// Whether the final reads of the kafka workload include the committed offsets.
    #[param("Final offsets", default = false)]
    pub final_offsets: bool,
    /// What every node runs. Without one, a node only echoes.
    #[param(from = None)]
    pub program: Option<Rc<dyn Program>>,
}

/// The names are Maelstrom's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Workload {
    #[choice("Echo")]
    Echo,
    #[choice("Unique IDs")]
    UniqueIds,
    #[choice("Broadcast")]
    Broadcast,
    #[choice("Grow-only set")]
    GSet,
    #[choice("Grow-only counter")]
    GCounter,
    #[choice("Counter with decrements")]
    PnCounter,
    #[choice("Linearizable key-value store")]
    LinKv,
    #[choice("Kafka-style log")]
    Kafka,
    #[choice("Transactions on registers")]
    TxnRwRegister,
    #[choice("Transactions on lists")]
    TxnListAppend,
}

impl Workload {
    pub const fn has_final_reads(self) -> bool {
        !matches!(self, Self::Echo | Self::UniqueIds | Self::LinKv)
    }

    pub const fn is_transactional(self) -> bool {
        matches!(self, Self::TxnRwRegister | Self::TxnListAppend)
    }

    /// The field of a request that adds to a set, and the field of the response that lists the set.
    pub const fn set_fields(self) -> (&'static str, &'static str) {
        match self {
            Self::Broadcast => ("message", "messages"),
            _ => ("element", "value"),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Consistency {
    #[choice("Read uncommitted")]
    ReadUncommitted,
    #[choice("Read committed")]
    ReadCommitted,
    #[choice("Snapshot isolation")]
    SnapshotIsolation,
    #[choice("Serializable")]
    Serializable,
    #[choice("Strict serializable")]
    StrictSerializable,
}

impl Consistency {
    /// As in "the history is …".
    pub const fn adjective(self) -> &'static str {
        match self {
            Self::ReadUncommitted => "read uncommitted",
            Self::ReadCommitted => "read committed",
            Self::SnapshotIsolation => "snapshot isolated",
            Self::Serializable => "serializable",
            Self::StrictSerializable => "strictly serializable",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Availability {
    #[choice("At least one request of each type")]
    Partial,
    #[choice("Every request")]
    Total,
}

/// In the order of the names in [`history`](super::history).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum LogNames {
    #[choice("k1, k2 and so on")]
    Short,
    #[choice("Numbers, as in Maelstrom")]
    Numbers,
    #[choice("Words")]
    Words,
}

/// Node ids are given to the servers first, then to the services, then to the clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Server,
    Service(Service),
    /// Its number, from 0.
    Client(u32),
}

const SERVICE_COUNT: u32 = SERVICES.len() as u32;

impl Settings {
    pub const fn clients(&self) -> u32 {
        self.nodes * self.concurrency
    }

    pub const fn node_count(&self) -> u32 {
        self.nodes + SERVICE_COUNT + self.clients()
    }

    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.nodes).map(NodeId)
    }

    pub fn role(&self, id: NodeId) -> Role {
        match id.0.checked_sub(self.nodes) {
            None => Role::Server,
            Some(place @ ..SERVICE_COUNT) => Role::Service(Service::ALL[place as usize]),
            Some(place) => Role::Client(place - SERVICE_COUNT),
        }
    }

    /// A client stays with one node for the whole run.
    pub const fn server_of(&self, client: u32) -> NodeId {
        NodeId(client % self.nodes)
    }

    pub fn name(&self, id: NodeId) -> Label {
        match self.role(id) {
            Role::Server => format!("n{}", id.0 + self.first_node).into(),
            Role::Service(service) => SERVICES[service as usize].into(),
            Role::Client(number) => format!("c{}", number + 1).into(),
        }
    }

    pub fn find(&self, name: &str) -> Option<NodeId> {
        (0..self.node_count())
            .map(NodeId)
            .find(|id| *self.name(*id) == *name)
    }

    /// When the clients stop sending ordinary requests.
    pub fn ends(&self) -> Time {
        Time::ZERO + STARTS + self.lasts
    }

    pub fn final_reads(&self) -> Time {
        self.ends() + self.settle
    }

    /// The numbers of the logs that the kafka workload uses.
    pub const fn logs(&self) -> Range<usize> {
        let first = self.log_names as usize * LOGS_MAX;
        first..first + self.keys as usize
    }

    /// How many messages a node may send in a second.
    pub fn sent_max(&self) -> u32 {
        (20 * self.rate).max(500)
    }

    /// The first of the keys that transactions use at a time. They move on to fresh keys, as in
    /// Maelstrom, so that lists stay short and each group of keys can be checked by itself.
    pub fn first_key(&self, now: Time) -> i64 {
        let dozen_per_key = f64::from(12 * self.keys) / f64::from(self.rate);
        let period = dozen_per_key.max(self.latency.as_secs_f64() * 20.0);
        let elapsed = now.as_secs_f64() - STARTS.as_secs_f64();
        (elapsed.max(0.0) / period.max(0.25)) as i64 * i64::from(self.keys) + 1
    }
}

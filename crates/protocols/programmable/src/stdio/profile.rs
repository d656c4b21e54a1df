//! The parameters, with Maelstrom's defaults, and how a client handles its commands.

use faultline_derive::{Choice, Params};
use faultline_runtime::Values;
use faultline_runtime::code::Datum;
use faultline_sim::{Kernel, Latency, Link, Network, NodeId, Span};

use super::generator::{Keys, OPERATIONS_PER_GROUP};
use super::models::{self, Model};
use super::system::Stdio;
use super::topology::Topology;
use super::{cycles, json, verdict};
use crate::host::client::Client;
use crate::host::finding::Safety;
use crate::host::judge::Judge;
use crate::host::message::{Body, items};
use crate::host::process::{Node, Out};
use crate::host::server::Server;
use crate::host::settings::Settings;
use crate::host::workload::kafka::{self, Consumer};
use crate::host::workload::{self, Workload, transactions};
use crate::host::{Checks, Profile};

/// The type of the command to begin the final reads. For `kafka`, it has the `keys` to poll.
pub const FINAL_READ: &str = "final_read";
/// The type of the command to stop waiting for a response.
pub const GIVE_UP: &str = "give_up";
/// How many logs one final poll asks for: few enough that a node can fetch every message from a
/// service before the timeout.
const LOGS_PER_FINAL_POLL: usize = 4;
/// The least latency, which is roughly the time that a message takes through Maelstrom. With no
/// latency, a message storm would keep virtual time from advancing.
const LATENCY_MIN: Span = Span::from_micros(100);

#[derive(Clone, Copy, Debug, Params)]
pub struct Params {
    /// Which requests the clients send, and what the checker expects of the responses.
    #[param("Workload", default = Workload::LinKv)]
    pub workload: Workload,
    /// How many nodes run the program.
    #[param("Nodes", default = 5, range = 1..=100)]
    pub nodes: u32,
    /// The number in the first node's name.
    #[param("First node", default = 1, range = 0..=1)]
    #[expect(dead_code, reason = "the host's settings read it by name")]
    first_node: u32,
    /// How many clients there are, each sending one request at a time; 0 means one per node.
    #[param("Clients", default = 0, range = 0..=1000)]
    clients: u32,
    /// Requests per second from all clients together, if the nodes keep up.
    #[param("Request rate", unit = "1/s", default = 5.0, range = 0.0..=100000.0)]
    pub rate: f64,
    /// How long the clients keep sending requests.
    #[param("Time limit", default = "60s", range = "1ms"..="3000s")]
    time_limit: Span,
    /// The average time that a message takes, unless it is from or to a client.
    #[param("Message latency", default = "0ms", range = "0ms"..="60s")]
    latency: Span,
    /// How that time varies.
    #[param("Latency distribution", default = Distribution::Constant)]
    latency_dist: Distribution,
    /// The neighbours that the broadcast workload suggests. Every node can still reach every other.
    #[param("Topology", default = Topology::Grid)]
    pub topology: Topology,
    /// The share of the requests that must succeed.
    #[param("Availability", default = 0.0, range = 0.0..=1.0)]
    pub availability: f64,
    /// The isolation level that transactions must provide.
    #[param("Consistency model", default = Model::StrictSerializable)]
    pub consistency: Model,
    /// How many logs, or keys of transactions, are in use at a time; 0 means 10.
    #[param("Keys", default = 0, range = 0..=1000)]
    pub key_count: u32,
    /// The most operations in a transaction.
    #[param("Transaction length", default = 4, range = 1..=100)]
    pub max_txn_length: u32,
    /// How often a key is written before a fresh one replaces it.
    #[param("Writes per key", default = 16, range = 1..=1000000, log)]
    pub max_writes_per_key: u32,
    /// The version of the clients' behaviour. Recordings made by 0.3.0 replay with 1.
    #[param("Client revision", default = 2, range = 1..=2)]
    revision: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Distribution {
    #[choice("Constant")]
    Constant,
    #[choice("Uniform")]
    Uniform,
    #[choice("Exponential")]
    Exponential,
}

impl Params {
    /// The workload's clients.
    pub const fn clients(&self) -> u32 {
        match self.clients {
            0 => self.nodes,
            clients => clients,
        }
    }

    /// Whether the clients behave as they did in Faultline 0.3.0, so that its recordings replay.
    pub const fn is_first_revision(&self) -> bool {
        self.revision == 1
    }

    pub fn settings(&self, values: &Values) -> Settings {
        let mut settings = Settings::read(values);
        settings.add_services();
        // The extra client `c0` sends only `init` and `topology`.
        settings.add_clients((1..=self.clients()).chain([0]));
        settings.lasts = self.time_limit;
        settings.settle = Span::from_secs(10);
        settings.timeout = match self.workload {
            Workload::LinKv => self.latency.scaled(10.0).max(Span::from_secs(1)),
            _ => Span::from_secs(5),
        };
        settings.keys = Keys::per_group(self);
        settings.client_latency = Some(Span::ZERO);
        settings.is_external = true;
        settings.format_datum = |value| json::value(value).to_string();
        settings.is_lax = self.is_first_revision();
        settings.consistency = self.consistency.level();
        settings.promise = self.consistency.adjective();
        settings
    }

    pub fn network(&self) -> Network {
        let mean = self.latency.max(LATENCY_MIN);
        let mut network = Network::new(Link::new(match self.latency_dist {
            Distribution::Constant => Latency::Constant(mean),
            Distribution::Uniform => Latency::Uniform {
                min: Span::ZERO,
                max: mean + mean,
            },
            Distribution::Exponential => Latency::Exponential {
                floor: Span::ZERO,
                mean,
            },
        }));
        network.confine_faults(self.nodes);
        network
    }
}

#[derive(Clone, Debug, Default)]
pub struct Session {
    pub consumer: Consumer,
    /// The logs that its final polls have yet to reach.
    backlog: Vec<Datum>,
    /// How many final polls of the present logs have returned messages.
    pages: u32,
}

impl Session {
    fn poll_backlog(&mut self) -> Option<Body> {
        let rest = self.backlog.len().saturating_sub(LOGS_PER_FINAL_POLL);
        let keys = self.backlog.split_off(rest);
        self.consumer = Consumer::new(&keys, None);
        self.pages = 0;
        (!keys.is_empty()).then(|| self.consumer.poll())
    }
}

impl Profile for Stdio {
    type Session = Session;
    type NodeCommand = Body;

    const FINAL_ATTEMPTS: u32 = 1;
    // Checking a longer history in mid-run would hold up real processes.
    const CHECKS: Checks = Checks::Doubling(1_024);

    fn judge(&self) -> &Judge {
        &self.judge
    }

    fn follow_up(client: &mut Client<Self>, response: &Body, _: &Settings) -> Option<Body> {
        let session = &mut client.session;
        match (session.consumer.advance(response), client.final_attempts) {
            (offsets, 0) => offsets.map(kafka::commit),
            // Stop paging once a log has returned more pages than it can have, or a faulty node
            // could keep the polls going for ever.
            (Some(_), _) if session.pages < OPERATIONS_PER_GROUP => {
                session.pages += 1;
                Some(session.consumer.poll())
            }
            _ => session.poll_backlog(),
        }
    }

    fn final_read(client: &mut Client<Self>, _: &Settings) -> Body {
        client.session.poll_backlog().unwrap_or_else(workload::read)
    }

    /// Does nothing: the real process gets the message, and its response comes from the transcript.
    fn receive_bare(_: &mut Server, _: NodeId, _: &Body, _: &mut Out<Self>) {}

    fn on_command(node: &mut Node<Self>, command: Body, out: &mut Out<Self>) {
        let Node::Client(client) = node else {
            return;
        };
        if command.kind() == GIVE_UP {
            return client.give_up(out);
        }
        let session = &mut client.session;
        let keys = items(command.get("keys"));
        if command.kind() == FINAL_READ {
            session.backlog = keys.to_vec();
            return client.begin_final_read(out);
        }
        if !keys.is_empty() {
            // This request assigns logs to a Kafka consumer. As in Maelstrom, the consumer asks for
            // their committed offsets, but keeps polling from its own.
            session.consumer = Consumer::new(keys, session.consumer.poll().get("offsets"));
        }
        client.invoke(command, out);
    }

    fn safety(judge: &Judge, kernel: &Kernel) -> Safety {
        let history = &judge.history[..];
        let settings = &*judge.settings;
        if settings.workload == Workload::LinKv {
            return verdict::linearizability(history, settings);
        }
        if !settings.workload.is_transactional() {
            return workload::safety(history, settings, kernel);
        }
        match transactions::check(history, settings, cycles::explain) {
            violated @ Safety::Violated(_) => violated,
            safety if settings.promise == Model::ReadAtomic.adjective() => {
                models::atomicity(history).map_or(safety, Safety::Violated)
            }
            safety => safety,
        }
    }
}

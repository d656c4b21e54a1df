//! The parameters of `maelstrom`, and the schedule and contents of its clients' requests.

use faultline_derive::{Choice, Params};
use faultline_sim::{Kernel, NodeId, Span, Stream, Time};

use super::Maelstrom;
use crate::host::client::Client;
use crate::host::faults::FaultPattern;
use crate::host::finding::Safety;
use crate::host::judge::Judge;
use crate::host::message::Body;
use crate::host::process::{Node, Out};
use crate::host::server::Server;
use crate::host::settings::{Cables, STARTS, Settings};
use crate::host::workload::kafka::{self, Consumer, LOGS_MAX, LogNames};
use crate::host::workload::transactions::{self, Consistency};
use crate::host::workload::{self, Workload, counter, echo, register, set, unique_ids};
use crate::host::{Checks, Profile};

const OPERATIONS_MAX: u64 = 4;

#[derive(Params)]
#[expect(dead_code, reason = "the host's settings read them by name")]
pub struct Params {
    /// Which requests the clients send, and what the checker expects of the responses.
    #[param("Workload", default = Workload::Echo)]
    workload: Workload,
    /// How many nodes run the program.
    #[param("Nodes", default = 2, range = 1..=25)]
    nodes: u32,
    /// How many clients each node has. A client sends one request at a time.
    #[param("Clients per node", default = 1, range = 1..=4)]
    concurrency: u32,
    /// Requests per second from all clients together, if the nodes keep up.
    #[param("Request rate", unit = "1/s", default = 10, range = 1..=1000, log)]
    rate: u32,
    /// How many logs the kafka workload uses, or how many keys transactions use at a time.
    #[param("Keys", default = 2, range = 1..=8)]
    keys: u32,
    /// The isolation level that transactions must provide.
    #[param("Consistency model", default = Consistency::StrictSerializable)]
    consistency: Consistency,
    /// How many of the requests must succeed.
    #[param("Availability", default = Availability::Partial)]
    availability: Availability,
    /// How long the clients keep sending requests.
    #[param("Workload duration", default = "10s", range = "1s"..="300s")]
    lasts: Span,
    /// How long the nodes have to converge between the last request and the final reads.
    #[param("Settling time", default = "3s", range = "0s"..="60s")]
    settle: Span,
    /// How long a client waits for a response.
    #[param("Client timeout", default = "5s", range = "1ms"..="60s")]
    timeout: Span,
    /// The average time that a message takes.
    #[param("Message latency", default = "10ms", range = "1ms"..="10s")]
    latency: Span,
    /// Whether each message takes between 50% and 150% of the latency, instead of exactly that.
    #[param("Jitter", default = true)]
    jitter: bool,
    /// Which faults are injected while the workload runs. A partition divides only the nodes.
    #[param("Faults", default = FaultPattern::None)]
    trouble: FaultPattern,
    /// The number in the first node's name. Maelstrom itself starts at n0.
    #[param("First node", default = 1, range = 0..=1)]
    first_node: u32,
    /// The keys of the kafka workload. With numbers or words, messages repeat across logs.
    #[param("Log names", default = LogNames::Short)]
    log_names: LogNames,
    /// Whether the final reads of the kafka workload include the committed offsets.
    #[param("Final offsets", default = false)]
    final_offsets: bool,
    /// Which nodes are suggested as neighbours. As in Maelstrom, any node can reach any other.
    #[param("Topology", default = Cables::All)]
    cables: Cables,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Availability {
    #[choice("At least one request of each type")]
    Partial,
    #[choice("Every request")]
    Total,
}

#[derive(Clone, Debug, Default)]
pub struct Session {
    consumer: Option<Consumer>,
    /// For each log, how many messages the client has sent in this incarnation.
    sent: [i64; LOGS_MAX],
}

impl Session {
    fn consumer(&mut self, settings: &Settings) -> &mut Consumer {
        let from_start = || Consumer::new(&kafka::logs(settings), None);
        self.consumer.get_or_insert_with(from_start)
    }
}

impl Profile for Maelstrom {
    type Session = Session;
    type NodeCommand = Body;

    const CHECKS: Checks = Checks::Doubling(u64::MAX);

    fn judge(&self) -> &Judge {
        &self.judge
    }

    fn first_turn(_: u32, settings: &Settings, random: &mut Stream) -> Option<Span> {
        Some(jittered(settings, random).scaled(0.5))
    }

    fn pause(settings: &Settings, now: Time, random: &mut Stream) -> Span {
        jittered(settings, random).min(settings.ends().since(now))
    }

    fn generate(
        client: &mut Client<Self>,
        settings: &Settings,
        now: Time,
        random: &mut Stream,
    ) -> Option<Body> {
        let workload = settings.workload;
        let keys = settings.keys as usize;
        Some(match (workload, random.index(10)) {
            (Workload::Echo, _) => echo::request("hello", client.fresh(settings)),
            (Workload::UniqueIds, _) => unique_ids::request(),
            (Workload::LinKv, _) => register::generate(random),
            (Workload::TxnRwRegister | Workload::TxnListAppend, _) => {
                let mut operations = (0..random.range(1, OPERATIONS_MAX)).map(|_| {
                    let key = first_key(settings, now) + random.index(keys) as i64;
                    (key, (!random.chance(0.5)).then(|| client.fresh(settings)))
                });
                transactions::request(workload, &mut operations)
            }
            (Workload::Kafka, ..5) => {
                let log = random.index(keys);
                let message = match settings.log_names {
                    LogNames::Short => client.fresh(settings),
                    _ => client.value(client.values + client.session.sent[log], settings),
                };
                client.session.sent[log] += 1;
                kafka::send(kafka::logs(settings)[log].clone(), message)
            }
            (Workload::Kafka, 5..9) => client.session.consumer(settings).poll(),
            // The client acts as a consumer that has restarted and lost its offsets.
            (Workload::Kafka, _) => kafka::list_offsets(kafka::logs(settings)),
            (_, ..5) => workload::read(),
            (Workload::Broadcast | Workload::GSet, _) => set::add(workload, client.fresh(settings)),
            (Workload::GCounter | Workload::PnCounter, _) => counter::generate(workload, random),
        })
    }

    fn follow_up(client: &mut Client<Self>, response: &Body, settings: &Settings) -> Option<Body> {
        let consumer = client.session.consumer(settings);
        if let offsets @ Some(_) = response.get("offsets") {
            *consumer = Consumer::new(&kafka::logs(settings), offsets);
        }
        match (consumer.advance(response), client.final_attempts) {
            (offsets, 0) => offsets.map(kafka::commit),
            // A node may return a log in pages.
            (Some(_), _) => Some(consumer.poll()),
            (None, _) => (settings.final_offsets && response.kind() == "poll_ok")
                .then(|| kafka::list_offsets(kafka::logs(settings))),
        }
    }

    fn final_read(client: &mut Client<Self>, settings: &Settings) -> Body {
        if client.final_attempts == 0 {
            client.session.consumer = None;
        }
        match settings.workload {
            Workload::Kafka => client.session.consumer(settings).poll(),
            workload if workload.is_transactional() => {
                let end = first_key(settings, settings.ends()) + i64::from(settings.keys);
                transactions::request(workload, &mut (1..end).map(|key| (key, None)))
            }
            _ => workload::read(),
        }
    }

    /// Without a program, a node only echoes.
    fn receive_bare(server: &mut Server, from: NodeId, body: &Body, out: &mut Out<Self>) {
        let echo = body.get("echo").map(|echo| ("echo", echo.clone()));
        let response = Body::new(&format!("{}_ok", body.kind()), echo);
        server.send(from, response.in_reply_to(body), out);
    }

    /// The only command is to follow a new rate.
    fn on_command(node: &mut Node<Self>, _: Body, out: &mut Out<Self>) {
        if let Node::Client(client) = node {
            client.follow_rate(out);
        }
    }

    fn safety(judge: &Judge, kernel: &Kernel) -> Safety {
        workload::safety(&judge.history, &judge.settings, kernel)
    }
}

fn jittered(settings: &Settings, random: &mut Stream) -> Span {
    let mean = f64::from(settings.clients) / f64::from(settings.rate);
    Span::from_secs(1).scaled(mean * (0.5 + random.unit()))
}

/// The first of the keys that transactions use at time `now`. Transactions regularly move on to
/// fresh keys, as in Maelstrom, so that lists stay short and each group of keys can be checked by
/// itself.
fn first_key(settings: &Settings, now: Time) -> i64 {
    let period = |rate: u32| {
        let dozen_per_key = f64::from(12 * settings.keys) / f64::from(rate);
        dozen_per_key
            .max(settings.latency.as_secs_f64() * 20.0)
            .max(0.25)
    };
    // `period` is how long one group of keys stays in use at a given rate. Count the periods at
    // each past rate separately, so that lowering the rate does not bring back old keys.
    let earlier = settings
        .rate_changes
        .iter()
        .map(|change| (change.at, change.from));
    let mut periods = 0.0;
    let mut since = STARTS.as_secs_f64();
    for (until, rate) in earlier.chain([(now, settings.rate)]) {
        let until = until.as_secs_f64().max(since);
        periods += (until - since) / period(rate);
        since = until;
    }
    periods as i64 * i64::from(settings.keys) + 1
}

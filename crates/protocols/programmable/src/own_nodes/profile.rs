//! The lab's parameters, and the schedule and contents of its clients' requests.

use std::rc::Rc;

use faultline_derive::{Choice, Params};
use faultline_runtime::code::Datum;
use faultline_runtime::{Preset, Value};
use faultline_sim::{Kernel, NodeId, Span, Stream, Time};

use super::OwnNodes;
use super::commands::ordered;
use crate::host::client::Client;
use crate::host::faults::FaultPattern;
use crate::host::finding::Safety;
use crate::host::judge::Judge;
use crate::host::message::{Body, int};
use crate::host::process::{Line, Node, Out, send};
use crate::host::server::Server;
use crate::host::settings::{Arrivals, Cables, Settings, ValuePattern};
use crate::host::workload::{self, Workload, counter, echo, register, set, unique_ids};
use crate::host::{Checks, Profile, rate};

/// The default number of nodes for each workload.
const NODES: &[Preset] = &[
    nodes("echo", 3),
    nodes("unique-ids", 3),
    nodes("broadcast", 5),
    nodes("g-counter", 3),
    nodes("lin-kv", 3),
];

const fn nodes(option: &'static str, count: i64) -> Preset {
    let sets: &[_] = match count {
        3 => &[("nodes", Value::Int(3))],
        _ => &[("nodes", Value::Int(5))],
    };
    Preset { option, sets }
}

#[derive(Params)]
#[expect(dead_code, reason = "the host's settings read them by name")]
pub struct Params {
    /// Which requests the clients send, and what the checker expects of the responses.
    #[param("Workload", default = OfferedWorkload::Echo, presets = NODES)]
    workload: OfferedWorkload,
    /// How many nodes run the program.
    #[param("Nodes", default = 2, range = 1..=25)]
    nodes: u32,
    /// Requests per second, from all clients together.
    #[param("Request rate", unit = "1/s", default = 10, range = 1..=200, log)]
    rate: u32,
    /// How long the clients keep sending requests.
    #[param("Workload duration", default = "10s", range = "1s"..="300s")]
    lasts: Span,
    /// How long the nodes have to converge between the last request and the final reads.
    #[param("Settling time", default = "3s", range = "0s"..="60s")]
    settle: Span,
    /// How long a client waits for a response.
    #[param("Client timeout", default = "1s", range = "1ms"..="60s")]
    timeout: Span,
    /// The average time that a message takes. Each one takes between 50% and 150% of this.
    #[param("Message latency", default = "10ms", range = "1ms"..="10s")]
    latency: Span,
    /// Which nodes have a direct link to each other.
    #[param("Topology", default = Cables::All)]
    cables: Cables,
    /// Which faults are injected while the workload runs.
    #[param("Faults", default = FaultPattern::None)]
    trouble: FaultPattern,
    /// Which numbers the clients echo and broadcast. A program cannot guess random ones.
    #[param("Numbers", default = ValuePattern::Sequential)]
    numbers: ValuePattern,
    /// Whether the clients take turns, or all send their requests at the same instant.
    #[param("Request timing", default = Arrivals::Staggered)]
    arrivals: Arrivals,
    /// Whether the program can call the services lin-kv, seq-kv, lww-kv and lin-tso.
    #[param("Services", default = false)]
    services: bool,
}

/// The host's workloads that the lab offers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum OfferedWorkload {
    #[choice("None (no clients)")]
    None,
    #[choice("Echo")]
    Echo,
    #[choice("Unique IDs")]
    UniqueIds,
    #[choice("Broadcast")]
    Broadcast,
    #[choice("Grow-only counter")]
    GCounter,
    #[choice("Linearizable key-value store")]
    LinKv,
}

impl Profile for OwnNodes {
    type Session = ();
    type NodeCommand = Body;

    const SETS_TIMERS_FIRST: bool = true;
    const FAILS_OVER: bool = true;
    const IS_STRICT: bool = false;
    const CHECKS: Checks = Checks::EachResponse;

    fn judge(&self) -> &Judge {
        &self.judge
    }

    fn first_turn(client: u32, settings: &Settings, random: &mut Stream) -> Option<Span> {
        let share = match settings.arrivals {
            Arrivals::Staggered => f64::from(client) / f64::from(settings.clients),
            Arrivals::Simultaneous => 0.0,
        };
        Some(Self::pause(settings, Time::ZERO, random).scaled(share))
    }

    fn pause(settings: &Settings, _: Time, _: &mut Stream) -> Span {
        Span::from_secs(1).scaled(f64::from(settings.clients) / f64::from(settings.rate))
    }

    fn generate(
        client: &mut Client<Self>,
        settings: &Settings,
        _: Time,
        random: &mut Stream,
    ) -> Option<Body> {
        let turn = client.values;
        client.values += 1;
        let mut number = |nth| match settings.numbers {
            ValuePattern::Sequential => client.value(nth, settings),
            ValuePattern::Random => client.value(nth, settings) * 100 + random.index(100) as i64,
            // Each number comes twice in a row, again later, and from every client.
            ValuePattern::Repeated => nth / 2 % 3 + 1,
        };
        Some(match settings.workload {
            Workload::Echo => echo::request("hello", number(turn)),
            Workload::UniqueIds => unique_ids::request(),
            Workload::LinKv => register::generate(random),
            _ if turn % 2 == 1 => workload::read(),
            Workload::GCounter => counter::add(1 + random.index(counter::DELTA_MAX) as i64),
            workload => set::add(workload, number(turn / 2)),
        })
    }

    fn retry_after(settings: &Settings) -> Span {
        settings.timeout
    }

    fn start_bare(server: &mut Server, _: &mut Out<Self>) {
        server.handlers.state = Rc::new(vec![(Datum::Text("answers".into()), Datum::Int(0))]);
    }

    /// Without a program, a node returns each request as its own response, and counts them.
    fn receive_bare(server: &mut Server, from: NodeId, body: &Body, out: &mut Out<Self>) {
        let kind = Datum::Text(format!("{}_ok", body.kind()));
        send(from, body.clone().with("type", kind).in_reply_to(body), out);
        let (_, count) = &mut Rc::make_mut(&mut server.handlers.state)[0];
        *count = Datum::Int(int(count).unwrap_or(0) + 1);
    }

    fn on_command(node: &mut Node<Self>, body: Body, out: &mut Out<Self>) {
        match (node, ordered(&body, out.config())) {
            (Node::Server(server), _) => {
                out.report(Line::Injected(body.clone()));
                server.deliver("you", &body, out);
            }
            (Node::Client(client), Some((server, request))) => {
                client.give_up(out);
                client.server = server;
                client.invoke(request, out);
            }
            (Node::Client(client), None) if body.kind() == rate::ORDER => client.follow_rate(out),
            _ => {}
        }
    }

    /// Checks only `lin-kv`. The other workloads' responses have already been checked as they
    /// arrived.
    fn safety(judge: &Judge, kernel: &Kernel) -> Safety {
        register::check_recorded(&judge.history, &judge.settings, kernel)
    }
}

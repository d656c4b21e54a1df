//! Remote procedure calls: what happens to a request when the network loses it or its reply.

mod client;
mod events;
mod mechanism;
mod outcomes;
mod picture;
mod process;
mod server;
mod timeline;

use faultline_runtime::commands::{Names, Words};
use faultline_runtime::journal::Journal;
use faultline_runtime::traffic::live;
use faultline_runtime::{
    Interest, Latest, NodeState, Playground, ReadCommand, Scenario, Scene, System, SystemInfo,
    Values, metrics,
};
use faultline_sim::{FaultKind, Flight, Link, MessageId, Monitor, Network, NodeId, Time, World};
use faultline_view::{Label, View};

use crate::charts::LONG_SECONDS;
use crate::recorders::Count;
use outcomes::Outcomes;
use process::{Command, Dedup, Line, Message, Node, RequestId, SERVER, Semantics, Settings};

/// This system's entry in the list of all systems.
pub static INFO: SystemInfo = SystemInfo {
    name: "rpc",
    title: "Remote calls on a lossy network",
    summary: "Requests and replies get lost, so a request may be executed twice, or never.",
    params: Settings::PARAMS,
    commands: &[live::RATE, live::EVERY],
    charts: &["duplicates_applied", "lost", "wrong", "cache_size"],
    duration: faultline_sim::Span::from_secs(120),
    playground: PLAYGROUND,
    ..SystemInfo::of::<Rpc>()
};

/// A scenario's parameters: a common set that makes requests slow enough to follow by eye, followed
/// by those given.
macro_rules! slow {
    ($($param:expr),*) => {
        &[("timeout", "2s"), ("latency", "400ms"), ("every", "1s"), $($param),*]
    };
}

const ONE_CLIENT: (&str, &str) = ("clients", "1");
const LOSSY: (&str, &str) = ("loss_percent", "25");

/// The most requests per second of one client.
const RATE_MAX: f64 = 10.0;

const PLAYGROUND: Playground = Playground {
    scenarios: &[
        Scenario {
            params: slow![ONE_CLIENT, LOSSY],
            ..Scenario::titled("Retries with deduplication")
        },
        Scenario {
            params: slow![ONE_CLIENT, LOSSY, ("semantics", "at-least-once")],
            ..Scenario::titled("Retries without deduplication")
        },
        Scenario {
            params: slow![ONE_CLIENT, LOSSY, ("semantics", "at-most-once")],
            ..Scenario::titled("No retries")
        },
        Scenario {
            params: slow![
                ONE_CLIENT,
                LOSSY,
                ("keep", "for-a-time"),
                ("keep_for", "1s")
            ],
            ..Scenario::titled("The table forgets too early")
        },
        Scenario {
            params: slow![("loss_percent", "0"), ("dedup", "sequence-only")],
            ..Scenario::titled("Two clients with the same numbers")
        },
    ],
    params: &["semantics", "loss_percent", "timeout", "clients", "every"],
    actions: &[("Drop the replies", "cut server>Ann"), ("Heal", "heal")],
    ..Playground::PLAIN
};

/// The measurements and history that a run records for its metrics and views.
#[derive(Clone, Debug, Default)]
pub struct Rpc {
    requests: Outcomes,
    /// Messages in flight, and the latest of those that have arrived or been lost.
    in_flight: Vec<SentMessage>,
    finished_messages: Latest<SentMessage>,
    /// How many requests, and how many replies, were lost.
    lost: [u64; 2],
    /// Requests that ran once, more than once, and never.
    outcomes: [Count; 3],
    /// Replies in the deduplication table.
    cached: Count,
    journal: Journal,
}

/// A message as the views show it.
#[derive(Clone, Copy, Debug)]
struct SentMessage {
    id: MessageId,
    request: RequestId,
    is_reply: bool,
    sent: Time,
    is_lost: bool,
}

impl System for Rpc {
    type Process = Node;

    metrics! { |run|
        /// Requests that clients have made, not counting retries.
        "orders" = run.system.requests.totals.requests;

        /// Requests whose client received a reply.
        "answered" = run.system.requests.totals.answered;

        /// Times that the server executed a request that it had already executed.
        "duplicates_applied" = run.system.requests.totals.duplicates;

        /// Requests that were never executed, and that their client no longer waits for.
        "lost" = run.system.requests.totals.lost;

        /// Requests that were executed, but whose client gave up without a reply.
        "unknown" = run.system.requests.totals.unknown;

        /// Replies that belonged to another client's request.
        "wrong" = run.system.requests.totals.wrong;

        /// Cached replies in the server's deduplication table.
        "cache_size" = run.disk(SERVER).store.kept();

        /// Request messages that the network lost.
        "questions_lost" = run.system.lost[0];

        /// Reply messages that the network lost.
        "answers_lost" = run.system.lost[1];

        /// Messages sent by all nodes.
        "messages_sent" = run.counts().sent;
    }

    fn info() -> &'static SystemInfo {
        &INFO
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Node>) {
        let settings = Settings::read(values);
        let mut network = Network::around(settings.latency);
        let loss_percent = settings.loss_percent;
        let link = Link {
            loss_percent,
            ..*network.default_link()
        };
        network.set_default_link(link);
        let nodes = settings.clients + 1;
        let system = Self {
            outcomes: std::array::from_fn(|_| Count::covering(LONG_SECONDS)),
            cached: Count::covering(LONG_SECONDS),
            ..Self::default()
        };
        (system, World::new(settings, nodes, network, seed))
    }

    fn titles(&self, world: &World<Node>) -> [String; 2] {
        let settings = world.config();
        let [title, term] = match (settings.semantics, settings.dedup) {
            (Semantics::AtLeastOnce, _) => ["Retries", "at-least-once"],
            (Semantics::AtMostOnce, _) => ["No retries", "at-most-once"],
            (_, Dedup::ClientAndSequence) => ["Retries with deduplication", "exactly-once"],
            (_, Dedup::SequenceOnly) => ["Deduplication by number only", "no guarantee"],
        };
        [title.into(), term.into()]
    }

    fn node_name(&self, node: NodeId) -> Label {
        process::name(node).into()
    }

    fn command(&self, words: &Words, _: Names) -> ReadCommand<Self> {
        live::read_pace::<Self>(words, "every", RATE_MAX, |run, interval| {
            run.reconfigure(live::RATE_MARK).every = interval;
            let sentence = live::clients_send(run.config().clients, interval, true);
            run.system.journal.tell(run.world.now(), sentence);
            for client in (1..run.node_count()).map(NodeId) {
                run.world.command(client, Command::Rate);
            }
            Ok(())
        })
    }

    fn on_line(&mut self, world: &World<Node>, _: NodeId, line: &Line) {
        let sentence = events::line(self, line);
        self.journal.tell(world.now(), sentence);
        let (id, request, is_reply) = match *line {
            Line::Sent(request, _, message) => {
                self.requests.update(request, |_| {});
                (message, request, false)
            }
            Line::Executed(receipt, message) => {
                self.requests
                    .execute(receipt, &world.disk(SERVER).store.list);
                (message, receipt.request, true)
            }
            Line::Deduplicated(request, _, message) => (message, request, true),
            Line::Ended(request, receipt) => {
                let answered = receipt.map(|receipt| receipt.request == request);
                self.requests.update(request, |outcome| {
                    outcome.has_ended = true;
                    outcome.answered = answered;
                });
                return;
            }
        };
        self.in_flight.push(SentMessage {
            id,
            request,
            is_reply,
            sent: world.now(),
            is_lost: false,
        });
    }

    fn observe(&mut self, world: &World<Node>) {
        let is_in_flight =
            |record: &SentMessage| world.in_flight().any(|flight| flight.id == record.id);
        let (in_flight, finished) = std::mem::take(&mut self.in_flight)
            .into_iter()
            .partition(is_in_flight);
        self.in_flight = in_flight;
        for mut record in finished {
            record.is_lost = world.losses().any(|loss| loss.id == record.id);
            self.lost[usize::from(record.is_reply)] += u64::from(record.is_lost);
            self.finished_messages.record(world.now(), record);
            if record.is_lost {
                self.journal.tell(world.now(), events::loss(&record));
            }
        }
        let totals = &self.requests.totals;
        // A request that has not run and whose client is still waiting is in none of these three
        // totals.
        let totals = [totals.once, totals.repeated, totals.lost];
        for (outcome, total) in self.outcomes.iter_mut().zip(totals) {
            outcome.record(world.now(), total);
        }
        self.cached
            .record(world.now(), world.disk(SERVER).store.kept() as u32);
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        monitor.always(
            "never_twice",
            "No request is executed twice",
            FaultKind::BUT_EMPTY,
            |run| run.system.requests.totals.repeated == 0,
        );
        monitor.always(
            "answers_are_true",
            "Every confirmed request has been executed",
            FaultKind::BUT_EMPTY,
            |run| run.system.requests.totals.wrong == 0,
        );
    }

    fn node_title(_: &Scene<Self>, node: NodeId) -> String {
        match node {
            SERVER => "The server".into(),
            client => process::name(client).into(),
        }
    }

    fn latest_events(run: &Scene<Self>, count: usize) -> Vec<(Time, String)> {
        run.system.journal.latest(count)
    }

    fn view(run: &Scene<Self>) -> View {
        picture::view(run)
    }

    fn interest(run: &Scene<Self>, flight: &Flight<'_, Message>) -> Interest {
        mechanism::interest(run, flight)
    }

    fn inspect(run: &Scene<Self>, id: NodeId, into: &mut NodeState) {
        let disk = run.disk(id);
        if id != SERVER {
            into.disk("last sequence number", &disk.last);
            return into.state("waiting for a reply", &disk.waits);
        }
        into.state("executions", &disk.store.list.len());
        for (client, kept) in disk.store.kept.iter() {
            let label = match *client {
                SERVER => "cached replies".into(),
                client => format!("cached replies for {}", run.name(client)),
            };
            into.disk(&label, &kept.len());
        }
    }

    fn size_bytes(&self) -> usize {
        let counts = self.outcomes.iter().chain([&self.cached]);
        size_of::<Self>() + counts.map(Count::size_bytes).sum::<usize>() + 30_000
    }
}

#[cfg(test)]
mod tests;

//! Cache stampede, or thundering herd: a popular key expires, and every request for it queries the
//! database.
//!
//! There are two workloads. In the workshop's, all clients request a key that has just expired,
//! once and at the same moment. In the other, clients keep requesting keys that were all cached at
//! the start and so expire together, which shows the value of jitter and early expiry.

mod app;
mod cache;
mod clients;
mod console;
mod database;
mod events;
mod expiries;
mod mechanism;
mod picture;
mod process;

use std::fmt::Write;

use faultline_runtime::commands::{Names, Words};
use faultline_runtime::journal::Journal;
use faultline_runtime::text::{grouped, readable};
use faultline_runtime::traffic::live;
use faultline_runtime::{
    CommandError, CommandSpec, Interest, NodeState, OwnCommand, Playground, ReadCommand, Sampled,
    Scenario, Scene, System, SystemInfo, Values, metrics,
};
use faultline_sim::property::LivenessState;
use faultline_sim::{FaultKind, Flight, Monitor, Network, NodeId, Span, Status, Time, World};
use faultline_view::{Label, View};

use crate::recorders::Count;
use app::App;
use clients::{Clients, Waits};
use database::Database;
use expiries::Expiries;
use process::{
    APP, CLIENTS, Command, DATABASE, Key, Line, Message, Node, Protection, Settings, Traffic,
};

/// This system's entry in the list of all systems.
pub static INFO: SystemInfo = SystemInfo {
    name: "stampede",
    title: "Cache stampede",
    summary: "A hot key expires, and every request for it queries the database.",
    params: Settings::PARAMS,
    commands: &[
        CommandSpec {
            usage: "ask",
            label: "Send a burst",
            help: "Every client requests user_42 now.",
        },
        CommandSpec {
            usage: "expire",
            label: "Expire the cache",
            help: "Every cached value expires now.",
        },
        CommandSpec {
            usage: "flush",
            label: "Empty the cache",
            help: "Deletes every cached value, so that not even a stale one can be served.",
        },
        live::RATE,
        live::EVERY,
    ],
    charts: &["db_queries", "db_queue", "latency_ms_p99", "stale_served"],
    duration: Span::from_secs(10),
    guide: console::GUIDE,
    playground: PLAYGROUND,
    ..SystemInfo::of::<Stampede>()
};

/// Steady requests for one key, with single flight. Without its first entry, the list gives the
/// same traffic with no protection.
const HOT_KEY: &[(&str, &str)] = &[
    ("protection", "single-flight"),
    ("asks", "again"),
    ("clients", "30"),
    ("ttl", "5s"),
    ("latency", "100ms"),
];

/// The most requests per second of one client.
const RATE_MAX: f64 = 100.0;

const PLAYGROUND: Playground = Playground {
    scenarios: &[
        Scenario {
            params: HOT_KEY.split_at(1).1,
            ..Scenario::titled("A hot key keeps expiring")
        },
        Scenario {
            params: HOT_KEY,
            ..Scenario::titled("Single flight")
        },
        Scenario {
            params: &[("clients", "100"), ("latency", "100ms")],
            ..Scenario::titled("100 clients at once")
        },
        Scenario {
            params: &[
                ("asks", "again"),
                ("clients", "100"),
                ("keys", "200"),
                ("query_time", "200ms"),
                ("latency", "50ms"),
            ],
            ..Scenario::titled("200 keys expire together")
        },
        Scenario {
            params: &[("protection", "single-flight"), ("latency", "100ms")],
            commands: &[(2_500, "crash db"), (4_000, "restart db"), (5_000, "ask")],
            ..Scenario::titled("The shared query is lost")
        },
    ],
    params: &["protection", "clients", "ttl", "query_time", "gap"],
    actions: &[("Expire the cache", "expire"), ("Send a burst", "ask")],
    ..Playground::PLAIN
};

/// The interval between samples of the recent latencies.
const SAMPLE_INTERVAL: Span = Span::from_millis(250);
/// The inspector lists at most this many keys.
const KEYS_MAX: usize = 8;

/// The measurements and history that a run records for its metrics and views.
#[derive(Clone)]
pub struct Stampede {
    /// Queries at the database, running or queued.
    queries: Count,
    /// Requests that wait at the application for the result of a query.
    waiting: Count,
    /// The most queries in the database's queue, and the most including those that ran.
    queue_max: u32,
    active_max: u32,
    waits: Sampled<Waits>,
    /// The number of cache hits at the last observation.
    hits: u64,
    expiries: Expiries,
    journal: Journal,
}

/// The three nodes.
fn nodes(world: &World<Node>) -> (&Clients, &App, &Database) {
    match world.nodes() {
        [
            Node::Clients(clients),
            Node::App(app),
            Node::Database(database),
        ] => (clients, app, database),
        _ => unreachable!("the nodes are the clients, the app and the database"),
    }
}

/// The clients' current waiting times, which are empty while the clients are down.
fn waits(world: &World<Node>) -> Waits {
    match world.status(CLIENTS) {
        Some(Status::Down) => Waits::default(),
        _ => nodes(world).0.waits(world.now()),
    }
}

/// How many queries the database is running, and how many are queued.
fn at_database(world: &World<Node>) -> (u32, u32) {
    let (.., Database { station, .. }) = nodes(world);
    let waiting = station.waiting() as u32;
    (station.active() - waiting, waiting)
}

/// The latency in milliseconds that this share of all answers did not exceed; 0 before the first.
fn latency_ms(world: &World<Node>, share: f64) -> f64 {
    let all = world.samples().get("latency_ms");
    all.and_then(|all| all.quantile(share)).unwrap_or(0.0)
}

fn set_interval(run: &mut Scene<Stampede>, interval: Span) -> Result<(), CommandError> {
    if run.config().asks == Traffic::Once {
        let reason = "one burst has no rate; choose steady traffic first";
        return Err(CommandError(reason.into()));
    }
    run.reconfigure(live::RATE_MARK).gap = interval;
    run.retitle();
    let sentence = events::command(Command::Rate, run.config());
    run.system.journal.tell(run.world.now(), sentence);
    run.world.command(CLIENTS, Command::Rate);
    Ok(())
}

impl System for Stampede {
    type Process = Node;

    fn info() -> &'static SystemInfo {
        &INFO
    }

    metrics! { |run|
        /// Queries that the application sent to the database.
        "db_queries" = run.counter("db_queries");

        /// The latency of the slowest request, including any that is still waiting.
        "total_ms" ["ms"] = nodes(run).0.longest_wait(run.now());

        /// Queries for a key that was already being queried.
        "duplicate_queries" = run.counter("duplicates");

        /// Queries made before the value expired.
        "early_queries" = run.counter("early");

        /// Requests sent by all clients.
        "requests" = run.counter("requests");

        /// Requests that got a response.
        "answered" = run.counter("answered");

        /// Cache hits: requests that found a fresh value.
        "hits" = run.counter("hits");

        /// Requests that waited for another request's query.
        "waited" = run.counter("waited");

        /// Requests that got a stale value.
        "stale_served" = run.counter("stale");

        /// Keys whose cached value is fresh.
        "keys_fresh" = nodes(run).1.fresh(run.clock_of(APP));

        /// Queries that the database is running.
        "db_active" = at_database(run).0;

        /// Queries in the database's queue.
        "db_queue" = at_database(run).1;

        /// The greatest length of the database's queue.
        "db_queue_max" = run.system.queue_max;

        /// The most queries at the database at once, queued or running.
        "db_active_max" = run.system.active_max;

        /// Median latency: half of the responses were slower.
        "latency_ms_p50" ["ms"] = latency_ms(run, 0.50);

        /// p95 latency: 1 response in 20 was slower.
        "latency_ms_p95" ["ms"] = latency_ms(run, 0.95);

        /// p99 latency: 1 response in 100 was slower.
        "latency_ms_p99" ["ms"] = latency_ms(run, 0.99);

        /// Messages sent by all nodes.
        "messages_sent" = run.counts().sent;
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Node>) {
        let settings = Settings::read(values);
        let network = Network::around(settings.latency);
        let system = Self {
            queries: Count::default(),
            queue_max: 0,
            waiting: Count::default(),
            active_max: 0,
            waits: Sampled::new(SAMPLE_INTERVAL),
            hits: 0,
            expiries: Expiries::default(),
            journal: Journal::default(),
        };
        (system, World::new(settings, 3, network, seed))
    }

    /// The title and subtitle, such as "Single flight" and "5 clients ask for user_42 at once".
    fn titles(&self, world: &World<Node>) -> [String; 2] {
        let settings = world.config();
        let title = match settings.protection {
            Protection::None => "No protection",
            other => Protection::OPTIONS[other as usize].1,
        };
        let clients = match settings.clients {
            1 => "one client asks".to_owned(),
            many => format!("{} clients ask", grouped(many.into())),
        };
        let keys = match settings.key_count {
            1 => Key(0).to_string(),
            many => format!("{} keys", grouped(many.into())),
        };
        let timing = match settings.asks {
            Traffic::Once => "at once".to_owned(),
            Traffic::Again if settings.gap == live::NEVER => "only on command".to_owned(),
            Traffic::Again => format!("every {}", readable(Time::ZERO + settings.gap)),
        };
        [title.into(), format!("{clients} for {keys} {timing}")]
    }

    fn node_name(&self, node: NodeId) -> Label {
        match node {
            CLIENTS => "clients".into(),
            APP => "app".into(),
            _ => "db".into(),
        }
    }

    fn command(&self, words: &Words, _: Names) -> ReadCommand<Self> {
        let (node, error_if_down, command) = match words.verb() {
            "ask" => (CLIENTS, "the clients are down", Command::Ask),
            "expire" => (APP, "the application is down", Command::Expire),
            "flush" => (APP, "the application is down", Command::Flush),
            _ => return live::read_pace(words, "gap", RATE_MAX, set_interval),
        };
        let ask = move |run: &mut Scene<Self>| {
            if run.world.command(node, command) {
                run.system.journal.tell(
                    run.world.now(),
                    events::command(command, run.world.config()),
                );
                Ok(())
            } else {
                Err(CommandError(error_if_down.into()))
            }
        };
        let verb = words.verb();
        let read = words.arguments::<0>(verb);
        Some(read.map(|_| OwnCommand::new(verb, ask)))
    }

    fn on_line(&mut self, world: &World<Node>, _: NodeId, line: &Line) {
        events::on_line(&mut self.journal, world, line);
        self.expiries.on_line(world, line);
    }

    fn observe(&mut self, world: &World<Node>) {
        let now = world.now();
        let (running, waiting) = at_database(world);
        events::observe(self, world);
        // A crashed node keeps its last state until it restarts, so count 0 for it instead.
        let unless_down = |node, count| match world.status(node) {
            Some(Status::Down) => 0,
            _ => count,
        };
        self.queries
            .record(now, unless_down(DATABASE, running + waiting));
        self.waiting
            .record(now, unless_down(APP, nodes(world).1.waiting));
        self.queue_max = self.queue_max.max(waiting);
        self.active_max = self.active_max.max(running + waiting);
        self.waits.record(now, || waits(world));
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        monitor.always(
            "nothing_stale",
            "No client receives a stale value",
            FaultKind::BUT_EMPTY,
            |run| run.counter("stale") == 0,
        );
        monitor.sometimes("herd", "Two queries for the same key run at once", |run| {
            run.counter("duplicates") > 0
        });
        monitor.eventually_within(
            "all_answered",
            "Requests are answered, however slowly",
            &[],
            |run| {
                // The oldest request may queue behind a query for every client and every key.
                let settings = run.config();
                let rounds = (settings.clients + settings.key_count).div_ceil(settings.connections);
                (settings.query_time * rounds.into() + settings.latency * 4) * 3
            },
            |run| {
                let has_answers = run.counter("answered") > 0;
                // Under steady traffic some request is nearly always in flight, so report that as
                // ongoing rather than pending.
                let is_steady = has_answers && run.config().asks == Traffic::Again;
                match nodes(run).0.calls.iter().next() {
                    _ if run.is_down(CLIENTS) => LivenessState::Idle,
                    Some((oldest, ..)) if is_steady => LivenessState::Ongoing(oldest.into()),
                    Some((oldest, ..)) => LivenessState::Pending(oldest.into()),
                    None if has_answers => LivenessState::Met,
                    None => LivenessState::Idle,
                }
            },
        );
    }

    fn node_title(_: &Scene<Self>, node: NodeId) -> String {
        match node {
            CLIENTS => "The client group",
            APP => "The app",
            _ => "The database",
        }
        .into()
    }

    fn latest_events(run: &Scene<Self>, count: usize) -> Vec<(Time, String)> {
        run.system.journal.latest(count)
    }

    fn view(run: &Scene<Self>) -> View {
        picture::view(run)
    }

    fn interest(run: &Scene<Self>, flight: &Flight<'_, Message>) -> Interest {
        mechanism::interest(run, flight.message)
    }

    fn inspect(run: &Scene<Self>, id: NodeId, into: &mut NodeState) {
        let now = run.now();
        let settings = run.config();
        match run.node(id) {
            Node::Clients(clients) => {
                into.state("clients", &settings.clients);
                into.state("requests waiting", &clients.calls.open());
                let longest = Time::ZERO + clients.longest_wait(now);
                into.state("longest wait", &readable(longest));
            }
            Node::App(app) => {
                for (key, entry) in (0..).map(Key).zip(&app.cache).take(KEYS_MAX) {
                    let status = match entry.map(|entry| entry.fresh_until) {
                        Some(until) if run.clock_of(id) < until => {
                            format!("fresh until {}", readable(until))
                        }
                        Some(until) => format!("expired at {}", readable(until)),
                        None => "not cached".into(),
                    };
                    into.state("key", &format!("{key}: {status}"));
                }
                let queries = app.queries().filter(|query| !query.lost);
                into.state("queries in flight", &queries.count());
                into.state("requests waiting for them", &app.waiting);
            }
            Node::Database(_) => {
                let (running, waiting) = at_database(run);
                let busy = format!("{running} of {}", settings.connections);
                into.state("connections busy", &busy);
                into.state("queued", &waiting);
            }
        }
    }

    /// The application's log, and the workshop's totals.
    fn text(run: &Scene<Self>) -> String {
        let [_, subtitle] = run.system.titles(run);
        // These titles are fixed, and independent of the labels on the stage, because scripts may
        // parse this text.
        let title = match run.config().protection {
            Protection::None => "Everyone asks",
            Protection::SingleFlight => "Single flight",
            Protection::StaleLock => "Lock, old value meanwhile",
            Protection::Jitter => "Jittered expiry",
            Protection::Early => "Early expiry, by chance",
        };
        let mut out = format!("{title}: {subtitle}\n\n");
        for (at, _, line) in run.log() {
            let _ = writeln!(out, "{:8.3} s   {line}", at.as_secs_f64());
        }
        let queries = run.counter("db_queries");
        let time = nodes(run).0.longest_wait(run.now()).as_secs_f64();
        out + &format!("\nTOTAL DB QUERIES: {queries}\nTOTAL TIME: {time:.2}s\n")
    }
}

#[cfg(test)]
mod tests;

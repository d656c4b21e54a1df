//! The nodes: the clients, the application with its cache, and the database behind it.

use std::fmt::{self, Display};

use faultline_derive::{Choice, Params, Payload};
use faultline_sim::{NodeId, Outbox, Process, Span};

use super::app::App;
use super::clients::Clients;
use super::database::Database;

/// The node ids.
pub const CLIENTS: NodeId = NodeId(0);
pub const APP: NodeId = NodeId(1);
pub const DATABASE: NodeId = NodeId(2);

#[derive(Clone, Debug, Params)]
pub struct Settings {
    /// How the application protects the database when a key expires.
    #[param("Protection", default = Protection::None)]
    pub protection: Protection,
    /// The number of clients.
    #[param("Clients", default = 5, range = 1..=1_000, log)]
    pub clients: u32,
    /// One burst of requests for a key that has just expired, or steady requests at random times
    /// for keys that were all cached at the start.
    #[param("Traffic", default = Traffic::Once)]
    pub asks: Traffic,
    /// With steady traffic: the mean gap between one client's requests.
    #[param("Between requests", default = "1s", range = "10ms"..="60s")]
    pub gap: Span,
    /// With steady traffic: the number of keys, all equally popular.
    #[param("Keys", default = 1, range = 1..=1_000, log)]
    pub keys: u32,
    /// How long a cached value stays fresh. Jitter adds a random time, up to the same again.
    #[param("Time to live", default = "10s", range = "100ms"..="600s")]
    pub ttl: Span,
    /// How long the database takes to run one query.
    #[param("Query time", default = "2s", range = "1ms"..="60s")]
    pub query_time: Span,
    /// How many queries the database can run at once. The others wait in a queue.
    #[param("Connections", default = 10, range = 1..=1_000, log)]
    pub connections: u32,
    /// With stale-while-revalidate: how long after its expiry a value may still be served.
    #[param("Serve stale for", default = "60s", range = "0s"..="3600s")]
    pub stale_for: Span,
    /// With early expiry: how early values are refreshed. 1 is the usual choice, and higher is
    /// earlier.
    #[param("Beta", default = 1.0, range = 0.1..=10.0, log)]
    pub beta: f64,
    /// With single flight or stale-while-revalidate: a query that takes longer counts as lost, and
    /// the next request sends another.
    #[param("Lock timeout", default = "30s", range = "100ms"..="600s")]
    pub lease: Span,
    /// The mean time that a message takes. Each takes between half and one and a half times this.
    #[param("Message latency", default = "500us", range = "10us"..="1s")]
    pub latency: Span,
    /// The number of keys in use. A single burst requests only one.
    #[param(from = if asks == Traffic::Once { 1 } else { keys })]
    pub key_count: u32,
}

/// How the database is protected from a herd.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Protection {
    /// Every cache miss queries the database.
    #[choice("None")]
    None,
    /// A cache miss waits for a query that is already in flight, as with Go's `singleflight`.
    #[choice("Single flight")]
    SingleFlight,
    /// One query refreshes the value while every request gets the stale one (RFC 5861, 2010).
    #[choice("Stale-while-revalidate")]
    StaleLock,
    /// Each TTL is extended at random, so that keys do not expire together.
    #[choice("TTL jitter")]
    Jitter,
    /// A request may refresh a value at random shortly before it expires (Vattani, Chierichetti,
    /// Lowenstein, "Optimal Probabilistic Cache Stampede Prevention", VLDB 2015).
    #[choice("Early expiry")]
    Early,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Traffic {
    #[choice("One burst")]
    Once,
    #[choice("Steady")]
    Again,
}

/// A key, counted from 0: `user_42` and so on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Key(pub u32);

impl Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "user_{}", self.0 + 42)
    }
}

/// A client's request for a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Payload)]
pub struct Request {
    pub key: Key,
    /// Counted from 1.
    pub client: u32,
    /// Unique among the requests of all clients.
    pub number: u32,
}

#[derive(Clone, Debug, Payload)]
pub enum Message {
    /// From a client to the application.
    Get(Request),
    /// From the application to a client.
    Value { from: Source, number: u32 },
    /// From the application to the database.
    Query { key: Key, query: u32 },
    /// From the database to the application.
    Row { key: Key, query: u32 },
}

/// Where a response's value came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    Cache,
    /// The cache, with a value that had expired.
    Stale,
    /// A query that the request made.
    Query,
    /// A query that another request had made.
    Flight,
}

impl Display for Source {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Cache => "cache",
            Self::Stale => "stale cache",
            Self::Query => "database",
            Self::Flight => "shared query",
        })
    }
}

#[derive(Clone, Debug, Payload)]
pub enum Timer {
    /// The next request of the steady traffic, or the single burst, is due.
    Next,
    /// The database is done with a query.
    Done,
}

/// A user's command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Payload)]
pub enum Command {
    /// All clients ask for the first key at once.
    Ask,
    /// Every cached value expires.
    Expire,
    /// The application forgets every value.
    Flush,
    /// The clients follow the interval that the settings now have.
    Rate,
}

/// A line of the application's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Line {
    /// A request makes a query, perhaps before the value expires.
    Queries {
        request: Request,
        query: u32,
        early: bool,
    },
    /// A request waits for a query that is in flight.
    Waits(Request),
    /// A request gets a stale value.
    Stale(Request),
    /// A query has returned, and `answers` waiting requests get its value.
    Cached {
        key: Key,
        query: u32,
        took: Span,
        answers: usize,
    },
}

impl Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Queries {
                request: Request { key, client, .. },
                query,
                early,
            } => {
                let early = if *early { ", before it expires" } else { "" };
                write!(
                    f,
                    "[DB] Client {client} queries {key} (query {query}{early})"
                )
            }
            Self::Waits(Request { client, .. }) => {
                write!(
                    f,
                    "[SingleFlight] Client {client} waiting for existing request..."
                )
            }
            Self::Stale(Request { key, client, .. }) => {
                write!(f, "[Stale] Client {client} gets the old {key}")
            }
            Self::Cached {
                key,
                query,
                took,
                answers,
            } => {
                let took = took.as_secs_f64();
                write!(f, "[Cache] {key} is back after {took:.2}s (query {query}, ")?;
                match answers {
                    0 => f.write_str("nobody waits for it)"),
                    1 => f.write_str("one answer)"),
                    many => write!(f, "{many} answers)"),
                }
            }
        }
    }
}

#[derive(Clone, Debug)]
pub enum Node {
    /// All clients together.
    Clients(Box<Clients>),
    App(App),
    Database(Database),
}

impl Process for Node {
    type Config = Settings;
    type Message = Message;
    type Timer = Timer;
    type Disk = ();
    type Command = Command;
    type Line = Line;

    fn boot(settings: &Settings, id: NodeId) -> Self {
        match id {
            CLIENTS => Self::Clients(Box::new(Clients::new())),
            APP => Self::App(App::new(settings)),
            _ => Self::Database(Database::new(settings)),
        }
    }

    fn on_start(&mut self, out: &mut Outbox<'_, Self>) {
        match self {
            Self::Clients(clients) => clients.start(out),
            Self::App(app) => app.start(out),
            Self::Database(_) => {}
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<'_, Self>) {
        match (self, message) {
            (Self::App(app), Message::Get(request)) => app.on_request(request, out),
            (Self::App(app), Message::Row { key, query }) => app.on_row(key, query, out),
            (Self::Database(database), Message::Query { key, query }) => {
                database.on_query(from, key, query, out);
            }
            (Self::Clients(clients), Message::Value { from, number }) => {
                clients.on_value(from, number, out);
            }
            // No other combination is ever sent.
            _ => {}
        }
    }

    fn on_timer(&mut self, _: Timer, out: &mut Outbox<'_, Self>) {
        match self {
            Self::Clients(clients) => clients.on_next(out),
            Self::Database(database) => database.on_done(out),
            Self::App(_) => {}
        }
    }

    fn on_command(&mut self, command: Command, out: &mut Outbox<'_, Self>) {
        match (self, command) {
            (Self::Clients(clients), Command::Ask) => clients.ask_all(out),
            (Self::Clients(clients), Command::Rate) => clients.follow_rate(out),
            (Self::App(app), Command::Expire) => app.expire(out),
            (Self::App(app), Command::Flush) => app.flush(out),
            _ => {}
        }
    }

    fn on_pace(&mut self, out: &mut Outbox<'_, Self>) {
        if let Self::Database(database) = self {
            database.schedule(out);
        }
    }

    fn size_bytes(&self) -> usize {
        let held = match self {
            Self::Clients(clients) => clients.size_bytes(),
            Self::App(app) => app.size_bytes(),
            Self::Database(database) => database.station.size_bytes(),
        };
        size_of::<Self>() + held
    }
}

//! The rate limiter's nodes: a server that enforces a quota, and its clients.

use std::fmt::{self, Display};
use std::rc::Rc;

use faultline_derive::{Choice, Params, Payload};
use faultline_runtime::code::Program;
use faultline_runtime::traffic::Calls;
use faultline_sim::{Fingerprint, NodeId, Outbox, Process, Span};

use super::client::Client;
use super::limiter::{Algorithm, Decision, Quota};
use super::server::Server;

/// The server's node id. The clients follow.
pub const SERVER: NodeId = NodeId(0);
pub const GOOD: NodeId = NodeId(1);
pub const GREEDY: NodeId = NodeId(2);
/// Each client's name in commands, and its title in the workshop's visualiser.
pub const CLIENTS: [(&str, &str); 3] = [
    ("good", "😇 Good User"),
    ("bad", "😈 Bad Actor"),
    ("burst", "💥 Burst"),
];

#[derive(Clone, Debug, Params)]
pub struct Settings {
    /// The algorithm that enforces the limit.
    #[param("Algorithm", default = Algorithm::TokenBucket)]
    pub algorithm: Algorithm,
    /// The size of a bucket, or the limit per window. A window lasts as long as an empty bucket
    /// takes to refill.
    #[param("Capacity", unit = "requests", default = 5, range = 1..=1_000, log)]
    pub capacity: u32,
    /// The sustained rate: how many requests may pass per second in the long run.
    #[param("Refill", unit = "requests/s", default = 5.0, range = 0.01..=1_000.0, log)]
    pub refill: f64,
    /// Whether each user has a separate limit, or all share one, as users behind one IP address do.
    #[param("Limit per", default = Key::User)]
    pub key: Key,
    /// Whether a client that gets a 429 stops sending for as long as Retry-After says.
    #[param("Honour Retry-After", default = false)]
    pub honour_retry_after: bool,
    /// The time between the good user's requests.
    #[param("Good user's interval", default = "1s", range = "10ms"..="60s")]
    pub good_every: Span,
    /// The time between the greedy user's requests.
    #[param("Greedy user's interval", default = "100ms", range = "1ms"..="60s")]
    pub bad_every: Span,
    /// How long the greedy user waits before it starts to send.
    #[param("Greedy user starts after", default = "0s", range = "0s"..="60s")]
    pub bad_after: Span,
    /// Whether requests arrive at even intervals, or at random with the same mean interval.
    #[param("Arrivals", default = Pace::Even)]
    pub arrivals: Pace,
    /// The size of a burst that a third user sends after a window or two; 0 means no third user.
    #[param("Burst", unit = "requests", default = 0, range = 0..=1_000)]
    pub burst: u32,
    /// Whether the burst arrives in the middle of a window, is split across a window boundary, or
    /// is repeated at ten different offsets from the boundary.
    #[param("Burst timing", default = BurstTiming::AtOnce)]
    pub burst_timing: BurstTiming,
    /// The mean time that a message takes to arrive. Each takes between 50% and 150% of this.
    #[param("Message latency", default = "10ms", range = "1ms"..="10s")]
    pub latency: Span,
    #[param(from = Quota { capacity, per_s: refill })]
    pub quota: Quota,
    /// The learner's program, which [`Algorithm::Custom`] calls.
    #[param(from = None)]
    pub program: Option<Rc<dyn Program>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Key {
    #[choice("User")]
    User,
    #[choice("IP address (shared)")]
    Address,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Pace {
    #[choice("Evenly")]
    Even,
    #[choice("At random")]
    Poisson,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum BurstTiming {
    #[choice("All at once")]
    AtOnce,
    #[choice("Across a window boundary")]
    Boundary,
    #[choice("At ten different offsets")]
    Sweep,
}

/// Requests and responses. Clients number their requests, and a response echoes the number.
#[derive(Clone, Copy, Debug, Payload)]
#[payload(fold = fold)]
pub enum Message {
    Request {
        number: u32,
    },
    OK {
        status: u32,
        number: u32,
    },
    /// A retry may pass after `retry_after` seconds, which are whole, as in HTTP.
    TooManyRequests {
        status: u32,
        retry_after: u64,
        number: u32,
    },
}

/// Hashes numbers instead of text, because a run can send thousands of messages a second.
fn fold(message: &Message, into: &mut Fingerprint) {
    let (status, number, seconds) = match *message {
        Message::Request { number } => (0, number, 0),
        Message::OK { status, number } => (status, number, 0),
        Message::TooManyRequests {
            status,
            retry_after,
            number,
        } => (status, number, retry_after),
    };
    into.word(status.into());
    into.word(number.into());
    into.word(seconds);
}

/// A node's timers.
#[derive(Clone, Copy, Debug, Payload)]
pub enum Timer {
    /// A client's next request.
    Next,
    /// A client's scheduled burst.
    Burst { requests: u32 },
    /// A client's oldest request times out, unless it has been answered.
    Timeout,
    /// A queued request leaves the server's leaky bucket.
    Serve { client: NodeId, number: u32 },
}

/// A user's command to a client.
#[derive(Clone, Copy, Debug, Payload)]
pub enum Command {
    /// Send this many requests at once.
    Burst { requests: u32 },
    /// Switch to the interval that is now in the settings.
    Rate,
}

/// The outcome of a client's request.
#[derive(Clone, Copy, Debug)]
pub enum Response {
    /// 200, after this time.
    Ok(Span),
    /// 429, with the seconds to wait.
    TooMany(u64),
    TimedOut,
}

impl Display for Response {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Ok(latency) => write!(f, "200 after {:.0} ms", latency.as_millis_f64()),
            Self::TooMany(seconds) => write!(f, "429, retry after {seconds} s"),
            Self::TimedOut => f.write_str("no answer"),
        }
    }
}

/// A line of a node's log.
#[derive(Clone, Copy, Debug)]
pub enum Line {
    /// The server has decided on a client's request.
    Decided { client: NodeId, decision: Decision },
    /// A client's request has ended.
    Answered(Response),
}

/// As the workshop's visualiser prints it.
impl Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (client, decision) = match self {
            Self::Decided { client, decision } => (client, decision),
            Self::Answered(response) => return response.fmt(f),
        };
        let (name, title) = CLIENTS[client.index() - 1];
        let outcome = match decision {
            Decision::Refuse { .. } => "⛔ BLOCKED (429) - Rate Limit Working!",
            Decision::Pass { .. } if name == "bad" => "✅ SUCCESS (200) - Server Vulnerable!",
            Decision::Pass { .. } => "✅ SUCCESS (200)",
        };
        write!(f, "{title}: {outcome}")
    }
}

#[derive(Clone, Debug)]
pub enum Node {
    Server(Server),
    Client(Client),
}

impl Node {
    /// A client's open requests.
    pub fn calls(&self) -> Option<&Calls<()>> {
        match self {
            Self::Server(_) => None,
            Self::Client(client) => Some(&client.calls),
        }
    }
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
            SERVER => Self::Server(Server::new(settings)),
            _ => Self::Client(Client::new()),
        }
    }

    fn on_start(&mut self, out: &mut Outbox<'_, Self>) {
        match self {
            Self::Server(server) => server.start(out),
            Self::Client(client) => client.start(out),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<'_, Self>) {
        match (self, message) {
            (Self::Server(server), Message::Request { number }) => {
                server.on_request(from, number, out);
            }
            (Self::Client(client), Message::OK { number, .. }) => client.on_ok(number, out),
            (
                Self::Client(client),
                Message::TooManyRequests {
                    number,
                    retry_after,
                    ..
                },
            ) => client.on_too_many(number, retry_after, out),
            // Only clients send requests, and only the server responds.
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<'_, Self>) {
        match (self, timer) {
            (Self::Server(server), Timer::Serve { client, number }) => {
                server.waiting -= 1;
                server.serve(client, number, out);
            }
            (Self::Client(client), Timer::Next) => client.next(out),
            (Self::Client(client), Timer::Burst { requests }) => client.burst(requests, out),
            (Self::Client(client), Timer::Timeout) => client.on_timeout(out),
            // A node sets only the timers of its own role.
            _ => {}
        }
    }

    fn on_command(&mut self, command: Command, out: &mut Outbox<'_, Self>) {
        match (self, command) {
            (Self::Client(client), Command::Burst { requests }) => client.burst(requests, out),
            (Self::Client(client), Command::Rate) => client.follow_rate(out),
            (Self::Server(_), _) => {}
        }
    }

    fn size_bytes(&self) -> usize {
        let held = match self {
            Self::Server(server) => server.size_bytes(),
            Self::Client(client) => client.calls.size_bytes(),
        };
        size_of::<Self>() + held
    }
}

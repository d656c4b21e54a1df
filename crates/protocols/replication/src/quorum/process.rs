//! One client, and nodes that each hold a copy of one key.
//!
//! The client sends a read or a write to every node, and takes it for done once R or W of them
//! have replied (Gifford, "Weighted voting for replicated data", 1979). The highest version
//! among the first R replies is the answer. A version is written by this one client alone, so
//! a counter orders them. One scenario calls that client Alice, and leaves the reads to Bob.

use std::fmt::{self, Display};
use std::rc::Rc;

use faultline_derive::{Choice, Params, Payload};
use faultline_sim::{NodeId, Outbox, Process, Span};
use faultline_view::Label;

use super::client::{Client, Request};

/// The client's number in the kernel; node 1 is number 1, and so on.
pub const CLIENT: NodeId = NodeId(0);
/// The one key there is.
pub const KEY: &str = "my_key";
/// The longest price that fits inside a replica on the stage.
const PRICE_CHARS_MAX: usize = 4;

/// What can be set.
#[derive(Clone, Debug, Params)]
pub struct Settings {
    /// How many replicas store the key.
    #[param("N, replicas", default = 3, range = 1..=9)]
    pub n: u32,
    /// How many replicas must reply to a read. If R + W > N, every read quorum overlaps every write
    /// quorum.
    #[param("R, read quorum", default = 2, range = 1..=9)]
    pub r: u32,
    /// How many replicas must acknowledge a write before it succeeds.
    #[param("W, write quorum", default = 2, range = 1..=9)]
    pub w: u32,
    /// What happens automatically: the workshop's three reads and two crashes, alternating writes
    /// and reads on a reliable network, the same on a slow and lossy network, or nothing. In
    /// two-clients, Alice writes and Bob reads on command, from opposite ends of the network. In
    /// failures, each of 1,000 trials crashes replicas at random, then writes and reads. In roaming,
    /// each request reaches a random replica first and then its neighbours, and a read follows each
    /// write as soon as that has finished. Price is two-clients with a value that starts at $10,
    /// and the stage shows values as well as versions.
    #[param("Traffic", default = Scenario::Guide)]
    pub scenario: Scenario,
    /// Whether a read writes the newest value back to nodes that replied with an older one.
    #[param("Read repair", default = false)]
    pub read_repair: bool,
    /// Whether a read writes its value back to W replicas before it returns, so that no later read
    /// returns an older one.
    #[param("Write back before returning", default = false)]
    pub write_back: bool,
    /// Whether the client keeps the writes that a replica missed, and delivers them when it returns.
    #[param("Hinted handoff", default = false)]
    pub hinted_handoff: bool,
    /// How long the client waits for replies before the operation fails.
    #[param("Timeout", default = "1s", range = "10ms"..="10s")]
    pub timeout: Span,
    /// In the scenario with random failures, the chance that a replica is down during a trial,
    /// independently of other replicas and trials. A trial takes half a second.
    #[param("Failure probability", unit = "%", default = 20.0, range = 0.0..=100.0)]
    pub failure_percent: f64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Scenario {
    #[choice("Workshop demo")]
    Guide,
    #[choice("Writes and reads")]
    Workload,
    #[choice("Writes and reads, lossy network")]
    Stale,
    #[choice("Manual")]
    None,
    #[choice("Alice writes, Bob reads", "two-clients")]
    TwoClients,
    #[choice("Random failures")]
    Failures,
    #[choice("Roaming client")]
    Roaming,
    #[choice("Alice sets a price, Bob reads it")]
    Price,
}

impl Settings {
    /// If the client writes, and reads what it has written, of its own accord: how long it waits
    /// before a write, and before the read that follows.
    pub fn workload(&self) -> Option<[Span; 2]> {
        match self.scenario {
            Scenario::Workload => Some([Span::from_millis(400); 2]),
            // The read follows its write at once.
            Scenario::Stale => Some([Span::from_millis(100), Span::ZERO]),
            Scenario::Guide
            | Scenario::None
            | Scenario::TwoClients
            | Scenario::Failures
            | Scenario::Roaming
            | Scenario::Price => None,
        }
    }

    pub fn is_roaming(&self) -> bool {
        self.scenario == Scenario::Roaming
    }

    /// The second client, if there is one. He is numbered after the replicas.
    pub fn bob(&self) -> Option<NodeId> {
        matches!(self.scenario, Scenario::TwoClients | Scenario::Price)
            .then_some(NodeId(self.n + 1))
    }

    /// The value that every replica holds at the start.
    pub fn initial(&self) -> Versioned {
        let value = match self.scenario {
            Scenario::Price => "$10",
            _ => "value_1",
        };
        Versioned {
            version: 1,
            value: value.into(),
        }
    }

    /// A value's short name on the stage: a price if there is room for it, or else its version.
    pub fn name_of(&self, held: &Versioned) -> String {
        let is_short = (1..=PRICE_CHARS_MAX).contains(&held.value.chars().count());
        if self.scenario == Scenario::Price && is_short {
            held.value.to_string()
        } else {
            format!("v{}", held.version)
        }
    }

    /// The client that reads.
    pub fn reader(&self) -> NodeId {
        self.bob().unwrap_or(CLIENT)
    }

    /// How many replicas a read needs. One that writes back needs a write quorum too.
    pub fn needed_to_read(&self) -> u32 {
        if self.write_back {
            self.r.max(self.w)
        } else {
            self.r
        }
    }

    pub fn is_client(&self, id: NodeId) -> bool {
        id == CLIENT || id == self.reader()
    }

    /// The numbers of the nodes that hold copies.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.n).map(NodeId)
    }
}

/// A value with its version, which every write counts up; version 0 is no value at all.
#[derive(Clone, Debug, Default, PartialEq, Eq, Payload)]
pub struct Versioned {
    pub version: u32,
    pub value: Label,
}

impl Display for Versioned {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.version {
            0 => f.write_str("nothing"),
            version => write!(f, "{} (version {version})", self.value),
        }
    }
}

/// What client and nodes say to each other. The client numbers its requests.
#[derive(Clone, Debug, Payload)]
#[payload(flatten(held, new))]
pub enum Message {
    /// "What do you hold?"
    Read { request: u32 },
    /// "I hold this."
    ReadReply { held: Versioned, request: u32 },
    /// "Hold this, if it is newer than what you hold."
    Write { new: Versioned, request: u32 },
    /// "I hold this version now."
    WriteReply { version: u32, request: u32 },
    /// Like a write, for a node whose reply to a read was old; nobody waits for a reply.
    Repair { new: Versioned },
    /// Like a write, for a node that missed it.
    Hint { new: Versioned },
    /// "I hold this version now."
    HintReply { version: u32 },
}

/// What the client reminds itself of.
#[derive(Clone, Debug, Payload)]
pub enum Timer {
    /// Not every node has replied.
    Timeout { request: u32 },
    /// The next operation of the workload.
    Next,
    /// Hand over what nodes have missed.
    HandOff,
}

/// What a user asks of the client.
#[derive(Clone, Debug, Payload)]
pub enum Ask {
    Read,
    Write { value: Label },
}

/// What survives a crash.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// What a node holds.
    pub held: Versioned,
    /// The client's highest version so far.
    pub issued: u32,
    /// What nodes have missed, by node, the newest each; the client keeps it.
    pub hints: Vec<(NodeId, Versioned)>,
}

/// A machine.
#[derive(Clone, Debug)]
pub enum Node {
    Client(Client),
    /// It holds a copy, on its disk alone.
    Store,
}

impl Process for Node {
    type Config = Settings;
    type Message = Message;
    type Timer = Timer;
    type Disk = Disk;
    type Command = Ask;
    /// The client logs each request once it is over.
    type Line = Rc<Request>;

    fn boot(settings: &Settings, id: NodeId) -> Self {
        match settings.is_client(id) {
            true => Self::Client(Client::new(id == CLIENT)),
            false => Self::Store,
        }
    }

    fn on_start(&mut self, out: &mut Outbox<'_, Self>) {
        let held = out.config().initial();
        match self {
            Self::Client(client) if client.is_writer => client.start_with(held, out),
            Self::Client(client) => client.start(out),
            Self::Store => out.write_disk(|disk| disk.held = held),
        }
    }

    fn on_restart(&mut self, out: &mut Outbox<'_, Self>) {
        if let Self::Client(client) = self {
            client.start(out);
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<'_, Self>) {
        match (self, message) {
            (Self::Store, Message::Read { request }) => {
                let held = out.disk().held.clone();
                out.send(from, Message::ReadReply { held, request });
            }
            (Self::Store, Message::Write { new, request }) => {
                let version = store(new, out);
                out.send(from, Message::WriteReply { version, request });
            }
            (Self::Store, Message::Repair { new }) => {
                store(new, out);
            }
            (Self::Store, Message::Hint { new }) => {
                let version = store(new, out);
                out.send(from, Message::HintReply { version });
            }
            (Self::Client(client), Message::ReadReply { held, request }) => {
                client.on_reply(from, request, held, out);
            }
            (Self::Client(client), Message::WriteReply { version, request }) => {
                client.on_stored(from, request, version, out);
            }
            (Self::Client(_), Message::HintReply { version }) => {
                Client::forget_hint(from, version, out);
            }
            // Nobody sends the rest: only nodes are asked, only the client is answered.
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<'_, Self>) {
        let Self::Client(client) = self else { return };
        match timer {
            Timer::Timeout { request } => client.close(request, out),
            Timer::Next => client.next(out),
            Timer::HandOff => client.hand_off(out),
        }
    }

    fn on_command(&mut self, ask: Ask, out: &mut Outbox<'_, Self>) {
        if let Self::Client(client) = self {
            client.begin(ask, false, out);
        }
    }

    fn size_bytes(&self) -> usize {
        let held = match self {
            Self::Client(client) => client.size_bytes(),
            Self::Store => 0,
        };
        size_of::<Self>() + held
    }

    fn disk_size_bytes(disk: &Disk) -> usize {
        size_of::<Disk>() + disk.hints.capacity() * size_of::<(NodeId, Versioned)>()
    }
}

/// Keeps a value if it is newer than the one held; the version held then.
fn store(new: Versioned, out: &mut Outbox<'_, Node>) -> u32 {
    if new.version > out.disk().held.version {
        out.write_disk(|disk| disk.held = new);
    }
    out.disk().held.version
}

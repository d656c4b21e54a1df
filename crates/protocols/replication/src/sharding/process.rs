//! The nodes: storage nodes that hand keys over, and a client that keeps the list of nodes,
//! announces it, and looks keys up.
//!
//! The protocol:
//! - A change of the list of nodes is a new [`Cluster`] with the next epoch. The client writes
//!   it to its disk and announces it to every node until each has acknowledged it.
//! - A node that learns of a new epoch sends every key it holds but does not own to the key's
//!   owner, one [`Message::Transfer`] at a time.
//! - The owner stores the key and acknowledges it; only then does the sender delete its copy.
//!   What is not acknowledged is sent again.
//!
//! Why no key is lost, whatever the network does: a copy is deleted only on an acknowledgement
//! that carries the sender's *current* epoch, and a node stores keys only for epochs that it
//! knows itself. If two nodes were to delete on each other's acknowledgements, each of them
//! would have had to be in a later epoch than the other.
//!
//! With several replicas, a node that stops being a key's replica hands its copy to the node that
//! takes its place. A replica that still lacks keys afterwards, because that node is down or its
//! own disk was emptied, fetches them from the other replicas. The client asks all of a key's
//! replicas, and has its answer once as many as it needs have sent their copies.

use std::rc::Rc;

use faultline_derive::{Choice, Params, Payload};
use faultline_sim::{NodeId, Outbox, Process, Span};

use super::client::{Client, Outcome};
use super::hashing::Strategy;
use super::known::KnownHash;
use super::placement::{Edit, Key, KeyId, KeySet, Keyspace, Placement, StoreId};
use super::store::Store;

/// The client's node ID. The storage nodes follow it.
pub const CLIENT: NodeId = NodeId(0);
/// How often a node whose disk is empty asks for the list of nodes.
pub const ASK_EVERY: Span = Span::from_millis(100);

#[derive(Clone, Debug, Params)]
pub struct Settings {
    /// How a key's node is chosen. A ring is hash-type consistent in HAProxy, and RING_HASH in
    /// Envoy.
    #[param("Strategy", default = Strategy::Ring)]
    pub strategy: Strategy,
    /// Which hash function places the keys. The default is your program, if there is one, or else
    /// SHA-256.
    #[param("Hash", default = HashBy::Program)]
    pub hash: HashBy,
    /// How many nodes hold the keys before the change.
    #[param("Initial nodes", default = 3, range = 1..=25)]
    pub nodes: u32,
    /// The change to the cluster after one second: the next node joins, the last one leaves, or
    /// nothing.
    #[param("Change", default = PlannedChange::Add)]
    pub change: PlannedChange,
    /// Points that each node has on the ring; other strategies have no ring. Cassandra calls this
    /// num_tokens, and Envoy's minimum_ring_size counts those of all nodes.
    #[param("Virtual nodes", default = 100, range = 1..=1_000, log)]
    pub virtual_nodes: u32,
    /// How many keys there are: key_0, key_1 and so on. Rendezvous hashing scores every key on
    /// every node, so it is limited to 10,000.
    #[param("Keys", default = 1_000, range = 1..=100_000, log)]
    pub keys: u32,
    /// How many keys a second the client looks up, chosen at random.
    #[param("Lookups", unit = "per second", default = 20, range = 0..=200)]
    pub lookups_per_s: u32,
    /// How long a node waits before it hands over its next key.
    #[param("Pause between transfers", default = "2ms", range = "100us"..="100ms")]
    pub transfer_gap: Span,
    /// Whether a node keeps its copy of a key until the new owner has acknowledged it, or deletes
    /// it as soon as it is sent.
    #[param("Key transfer", default = Handover::Acknowledged)]
    pub transfer: Handover,
    /// How many nodes store each key. On a ring, these are the next distinct nodes
    /// clockwise. Cassandra calls this replication_factor.
    #[param("Replicas", unit = "per key", default = 1, range = 1..=4)]
    pub replicas: u32,
    /// How many replicas must return a key for a lookup to succeed. Cassandra calls this the
    /// consistency level: with three replicas, ONE is 1, QUORUM is 2 and ALL is 3.
    #[param("Replicas needed", default = 1, range = 1..=4)]
    pub replicas_needed: u32,
    /// The share of the client's lookups that ask for the first key, instead of a random one.
    #[param("Hot key's share", unit = "%", default = 0, range = 0..=100)]
    pub hot_percent: u32,
    /// A node with this many times its fair share of the requests is passed over for the next; 0
    /// is no bound. For 1.25, set HAProxy's hash-balance-factor or Envoy's hash_balance_factor to
    /// 125.
    #[param("Load bound", default = 0.0, range = 0.0..=4.0, min_positive = 1.0)]
    pub load_bound: f64,
    /// The picture to draw: where the keys are, which have the same hash, how the hash's bits flip,
    /// charts of the moves and the load, the unavailable keys, or each node's requests. Placement
    /// and Totals give way to the last two when other settings call for them.
    #[param("Picture", default = PictureKind::Placement)]
    pub picture: PictureKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum PictureKind {
    #[choice("Placement")]
    Placement,
    #[choice("Collisions")]
    Collisions,
    #[choice("Avalanche")]
    Avalanche,
    #[choice("Totals")]
    Totals,
    #[choice("Availability")]
    Availability,
    #[choice("Lookups")]
    Lookups,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum HashBy {
    #[choice("Your program's")]
    Program,
    #[choice("SHA-256", "sha-256")]
    Sha256,
    #[choice("djb2")]
    Djb2,
    #[choice("FNV-1a", "fnv-1a")]
    Fnv1a,
    #[choice("CRC32")]
    Crc32,
    #[choice("MurmurHash3")]
    Murmur3,
    #[choice("xxHash32")]
    Xxhash32,
    #[choice("MD5")]
    Md5,
}

impl HashBy {
    /// The hash that was chosen by name.
    pub fn known(self) -> Option<KnownHash> {
        KnownHash::from_name(self.name())
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum PlannedChange {
    #[choice("Add")]
    Add,
    #[choice("Remove")]
    Remove,
    #[choice("None")]
    None,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Handover {
    #[choice("Acknowledged")]
    Acknowledged,
    #[choice("Fire and forget")]
    Unacknowledged,
}

/// The list of nodes.
#[derive(Clone, Debug, Payload)]
pub struct Cluster {
    /// Numbers the lists from 1. A higher epoch replaces a lower one.
    pub epoch: u32,
    pub nodes: Rc<Placement>,
}

/// A key that is being handed to its new owner, and the sender's epoch.
#[derive(Clone, Copy, Debug, Payload)]
pub struct Transfer {
    pub key: KeyId,
    pub epoch: u32,
}

/// The messages between nodes. `Hello` asks for the list of nodes.
#[derive(Clone, Debug, Payload)]
pub enum Message {
    Hello,
    Membership(Cluster),
    MembershipAck { epoch: u32 },
    Transfer(Transfer),
    TransferAck(Transfer),
    Get { key: Key, request: u32 },
    Found { request: u32 },
    Missing { request: u32 },
    Fetch { key: KeyId },
    Copy { key: KeyId },
}

#[derive(Clone, Debug, Payload)]
pub enum Timer {
    /// Ask for the list of nodes, if it is still unknown.
    Ask,
    /// Announce the list of nodes to those that have not acknowledged it.
    Announce,
    /// Hand over the next key.
    HandOver,
    /// Look the next key up.
    LookUp,
    /// Fetch the next key that this replica lacks.
    Repair,
}

/// A user's command to the client.
#[derive(Clone, Debug, Payload)]
pub enum Command {
    Add { node: StoreId },
    Remove { node: StoreId },
    LookUp { key: Key },
    Weigh { node: StoreId, weight: u8 },
    Rate,
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The latest list of nodes known here.
    pub cluster: Option<Cluster>,
    /// The keys stored here; empty on the client.
    pub held: KeySet,
    /// How often it has been written.
    pub writes: u64,
    /// The key that the latest write added or removed, if it did nothing else.
    pub written_key: Option<usize>,
}

impl Disk {
    /// The epoch of that list; 0 while none is known.
    pub fn epoch(&self) -> u32 {
        self.cluster.as_ref().map_or(0, |cluster| cluster.epoch)
    }
}

#[derive(Clone, Debug)]
pub enum Node {
    Client(Client),
    Store(Store),
}

impl Process for Node {
    type Config = Keyspace;
    type Message = Message;
    type Timer = Timer;
    type Disk = Disk;
    type Command = Command;
    type Line = String;

    fn boot(_: &Keyspace, id: NodeId) -> Self {
        match StoreId::of(id) {
            None => Self::Client(Client::new()),
            Some(id) => Self::Store(Store::new(id)),
        }
    }

    fn on_start(&mut self, out: &mut Outbox<'_, Self>) {
        let epoch = 1;
        let nodes = out.config().initial();
        match self {
            Self::Client(client) => {
                write(out, |disk| disk.cluster = Some(Cluster { epoch, nodes }));
                // Every initial node starts with the list.
                client.acknowledged = out.others().collect();
                client.start(out);
            }
            Self::Store(store) => {
                write(out, |disk| {
                    disk.held.clone_from(&nodes.owned[store.id.index()]);
                    if nodes.has(store.id) {
                        disk.cluster = Some(Cluster { epoch, nodes });
                    }
                });
                store.start(out);
            }
        }
    }

    fn on_restart(&mut self, out: &mut Outbox<'_, Self>) {
        match self {
            Self::Client(client) => client.start(out),
            Self::Store(store) => {
                let keys = out.config().count() as usize;
                if out.disk().held.len() < keys {
                    // The disk is empty.
                    write(out, |disk| disk.held = KeySet::with_capacity(keys));
                }
                store.start(out);
            }
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<'_, Self>) {
        match (self, message) {
            (_, Message::Hello) => {
                if let Some(cluster) = out.disk().cluster.clone() {
                    out.send(from, Message::Membership(cluster));
                }
            }
            (Self::Client(client), Message::Membership(cluster)) => client.recover(cluster, out),
            (Self::Client(client), Message::MembershipAck { epoch }) => {
                client.on_ack(from, epoch, out);
            }
            (Self::Client(client), Message::Found { request }) => {
                client.on_reply(from, request, Outcome::Found, out);
            }
            (Self::Client(client), Message::Missing { request }) => {
                client.on_reply(from, request, Outcome::Missing, out);
            }
            (Self::Store(store), Message::Membership(cluster)) => {
                store.on_membership(from, cluster, out);
            }
            (Self::Store(store), Message::Transfer(transfer)) => {
                store.on_transfer(from, transfer, out);
            }
            (Self::Store(store), Message::TransferAck(transfer)) => store.on_ack(transfer, out),
            (Self::Store(_), Message::Fetch { key }) if out.disk().held.contains(key.0) => {
                out.send(from, Message::Copy { key });
            }
            (Self::Store(store), Message::Copy { key }) => store.on_copy(key, out),
            (Self::Store(_), Message::Get { key, request }) => {
                let held = &out.disk().held;
                let answer = match key {
                    Key::Own(KeyId(key)) if held.contains(key) => Message::Found { request },
                    _ => Message::Missing { request },
                };
                out.send(from, answer);
            }
            // Ignore a `Fetch` for a key that is not here. No other case arises.
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<'_, Self>) {
        match (self, timer) {
            (_, Timer::Ask) => ask_for_members(out),
            (Self::Client(client), Timer::Announce) => client.announce(out),
            (Self::Client(client), Timer::LookUp) => client.look_up_random(out),
            (Self::Store(store), Timer::HandOver) => store.hand_over(out),
            (Self::Store(store), Timer::Repair) => store.repair(out),
            _ => {}
        }
    }

    fn on_command(&mut self, command: Command, out: &mut Outbox<'_, Self>) {
        match (self, command) {
            (Self::Client(client), Command::Add { node }) => client.change(node, Edit::Join, out),
            (Self::Client(client), Command::Remove { node }) => {
                client.change(node, Edit::Leave, out)
            }
            (Self::Client(client), Command::Weigh { node, weight }) => {
                client.change(node, Edit::Weigh(weight), out);
            }
            (Self::Client(client), Command::LookUp { key }) => client.look_up(key, out),
            (Self::Client(client), Command::Rate) => client.on_rate_change(out),
            (Self::Store(_), _) => {}
        }
    }

    fn size_bytes(&self) -> usize {
        let heap_bytes = match self {
            Self::Client(client) => client.calls.size_bytes(),
            Self::Store(store) => store.pending.len() / 8,
        };
        size_of::<Self>() + heap_bytes
    }

    fn disk_size_bytes(disk: &Disk) -> usize {
        size_of::<Disk>() + disk.held.len() / 8
    }
}

/// Writes to the disk and counts the write, so that the observer can cheaply detect a change.
pub fn write(out: &mut Outbox<'_, Node>, change: impl FnOnce(&mut Disk)) {
    out.write_disk(|disk| {
        disk.writes += 1;
        disk.written_key = None;
        change(disk);
    });
    out.count("disk_writes", 1);
}

/// Stores or deletes one key.
pub fn write_key(out: &mut Outbox<'_, Node>, key: usize, is_held: bool) {
    write(out, |disk| {
        disk.held.set(key, is_held);
        disk.written_key = Some(key);
    });
}

/// Asks for the list of nodes until it is known: a storage node asks the client, a client every
/// node.
pub fn ask_for_members(out: &mut Outbox<'_, Node>) {
    if out.disk().cluster.is_some() {
        return;
    }
    if out.me() == CLIENT {
        for node in out.others() {
            out.send(node, Message::Hello);
        }
    } else {
        out.send(CLIENT, Message::Hello);
    }
    out.set_timer(Timer::Ask, ASK_EVERY);
}

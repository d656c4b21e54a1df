//! Draws the quorums: which replicas made up the last write and the last read, what each replica
//! holds, and whether enough of them can be reached.

mod exchanges;
mod replicas;
mod stage;
mod two_clients;

use faultline_runtime::text::listed;
use faultline_runtime::{ClusterView, Interest, MessageStyle, Scene};
use faultline_sim::{Flight, Latency, NodeId};
use faultline_view::mechanism::{Diagram, Mechanism, Pen};
use faultline_view::{Label, NodeKind, Tone, Topology, TopologyNode};

use super::Quorum;
use super::availability::{QuorumStatus, reachable};
use super::picture::{is_new, state};
use super::process::{CLIENT, Message, Node, Timer, Versioned};
use super::request::{Kind, Request};
use super::settings::{Scenario, Settings};
use exchanges::Exchange;

const ACK: &str = "Ack";

const AVAILABILITY: &str = "availability";
/// The name of the diagram part that compares R + W with N in the two-client picture. A lesson can
/// hide it.
const RULE: &str = "rule";
/// Names of the parts of Alice's and Bob's diagram that a lesson can hide. `ACKS` covers the acks
/// and W, `QUORUMS` both quorums and R, and `VERSIONS` the versions beneath prices and the links'
/// latencies.
const ACKS: &str = "acks";
const QUORUMS: &str = "quorums";
const VERSIONS: &str = "versions";

/// Writes and the replicas that hold the newest one are blue; reads are green.
const WRITE_TONE: Tone = Tone::Series(0);
pub(super) const READ_TONE: Tone = Tone::Series(1);
pub(super) const UNRELIABLE_TONE: Tone = Tone::Series(3);

/// The state of either the writes or the reads, for drawing.
struct Operations {
    /// "Write" or "Read".
    name: &'static str,
    tone: Tone,
    /// W or R.
    size: u32,
    /// The replicas whose replies counted for the last request, sorted by ID.
    members: Vec<NodeId>,
    /// Whether `members` were enough for a quorum.
    is_quorum: bool,
    /// Whether the write failed and a read then wrote its value back. If so, `members` are the
    /// replicas on which the read stored it.
    is_written_back: bool,
    /// The members that have not crashed since; the outline encloses only these.
    survivors: Vec<NodeId>,
    /// How the last request ended, and whether that was a failure or a stale read.
    outcome: Option<(String, bool)>,
    /// Whether the client is waiting for such a request.
    is_pending: bool,
    /// The price that the last request wrote or read, for its client's screen.
    price: Option<String>,
    /// How many replicas must be reachable for the next request.
    needed: u32,
    /// The replicas that their client can exchange messages with; none while it is not running.
    reachable: Vec<NodeId>,
    status: QuorumStatus,
}

/// Everything that is drawn around the cluster.
struct Quorums {
    replicas: u32,
    write: Operations,
    read: Operations,
    /// The latency from Bob to each replica, where that is fixed. `None` unless the scenario has
    /// two clients, of which Alice writes and Bob reads.
    distances: Option<Vec<(NodeId, String)>>,
    /// The messages that decided the last write and the last read. Empty unless the scenario has
    /// two clients.
    exchanges: Vec<Exchange>,
    /// If the last write failed and a read then wrote its value back: the replicas that this
    /// write-back reached, including any that the read did not wait for.
    written_back_to: Vec<NodeId>,
    /// The results of the last two reads, if no write has begun since the first.
    successive_reads: Option<[String; 2]>,
    /// Each replica's version, in the scenario whose replicas are labelled with a price instead;
    /// otherwise empty.
    versions: Vec<Label>,
    /// The replicas that have replied to the client's pending request, and that request's colour.
    replied: (Vec<NodeId>, Tone),
}

/// The newest request that is not decided yet.
fn pending_request(run: &Scene<Quorum>, id: NodeId) -> Option<&Request> {
    match run.node(id) {
        Node::Client(client) if !run.is_down(id) => {
            client.open.iter().rfind(|request| request.answer.is_none())
        }
        _ => None,
    }
}

fn distances(run: &Scene<Quorum>, bob: NodeId) -> Vec<(NodeId, String)> {
    let network = run.network();
    let distance = |id| match network.link(bob, id).latency {
        Latency::Constant(span) if network.slowness(id).max(network.slowness(bob)) <= 1.0 => {
            Some((id, format!("{:.0} ms", span.as_millis_f64())))
        }
        _ => None,
    };
    run.config().nodes().filter_map(distance).collect()
}

fn tone(kind: &Kind) -> Tone {
    match kind {
        Kind::Read => READ_TONE,
        Kind::Write(_) => WRITE_TONE,
    }
}

pub fn diagram(run: &Scene<Quorum>) -> Mechanism {
    let system = &run.system;
    let settings = run.config();
    let Settings { n, r, w, .. } = *settings;
    let [reads, writes] = system.availability.current();
    let has_prices = settings.scenario == Scenario::Price;
    let operations = |name, tone, client, (size, needed), last: Option<&Request>, status| {
        let holders = last.and_then(|last| written_back(run, last));
        let members = last.map_or_else(Vec::new, |last| members(run, last, holders));
        let survivors = members.iter().copied().filter(|id| !run.is_down(*id));
        Operations {
            name,
            tone,
            size,
            survivors: survivors.collect(),
            members,
            is_written_back: holders.is_some(),
            is_quorum: holders.is_some() || last.is_some_and(|last| last.answer.is_some()),
            outcome: last.map(|last| outcome(run, last)),
            is_pending: pending_request(run, client)
                .is_some_and(|open| self::tone(&open.kind) == tone),
            price: last
                .and_then(|last| last.answer.as_ref())
                .filter(|stored| has_prices && stored.version > 0)
                .map(|stored| settings.name_of(stored)),
            needed,
            reachable: reachable(run, client).collect(),
            status,
        }
    };
    let replied =
        pending_request(run, CLIENT).map(|request| (request.replied(), tone(&request.kind)));
    Mechanism::new(Quorums {
        replicas: n,
        write: operations(
            "Write",
            WRITE_TONE,
            CLIENT,
            (w, w),
            system.last_write.as_deref(),
            writes,
        ),
        read: operations(
            "Read",
            READ_TONE,
            settings.reader(),
            (r, settings.needed_to_read()),
            system.last_read.as_deref(),
            reads,
        ),
        distances: settings.bob().map(|bob| distances(run, bob)),
        exchanges: settings
            .bob()
            .map_or_else(Vec::new, |bob| exchanges::of(run, bob)),
        written_back_to: written_back_to(run).unwrap_or_default(),
        successive_reads: successive_reads(system, settings),
        versions: settings
            .nodes()
            .filter(|_| has_prices)
            .map(|id| format!("v{}", run.disk(id).held.version).into())
            .collect(),
        replied: replied.unwrap_or_default(),
    })
}

fn successive_reads(system: &Quorum, settings: &Settings) -> Option<[String; 2]> {
    let (first, second) = (system.earlier_read.as_ref()?, system.last_read.as_ref()?);
    let answers = [first.answer.as_ref()?, second.answer.as_ref()?];
    (system.last_write.as_ref()?.started < first.started)
        .then(|| answers.map(|stored| settings.name_of(stored)))
}

/// The quorum on which a read has stored the value of a failed write.
fn written_back<'a>(run: &'a Scene<Quorum>, request: &Request) -> Option<&'a [NodeId]> {
    let (Kind::Write(new), None) = (&request.kind, &request.answer) else {
        return None;
    };
    let mut reads = run.system.earlier_read.iter().chain(&run.system.last_read);
    reads.find_map(|read| read.written_back(new.version))
}

fn written_back_to(run: &Scene<Quorum>) -> Option<Vec<NodeId>> {
    let write = run.system.last_write.as_deref()?;
    let (Kind::Write(new), None) = (&write.kind, &write.answer) else {
        return None;
    };
    let mut reads = run.system.earlier_read.iter().chain(&run.system.last_read);
    let read = reads.find(|read| read.written_back(new.version).is_some())?;
    let counted = read.replies.iter().take(read.needed as usize);
    let earlier_holders: Vec<_> = counted
        .filter(|(_, stored)| stored == new)
        .map(|(id, _)| *id)
        .collect();
    let is_new_holder = |id: &NodeId| {
        !earlier_holders.contains(id) && !run.is_down(*id) && run.disk(*id).held == *new
    };
    // A read that finds the value on a write quorum sends nothing.
    (earlier_holders.len() < run.config().w as usize)
        .then(|| run.config().nodes().filter(is_new_holder).collect())
}

/// The replicas to draw as a request's quorum. A replica that acknowledged a write but has since
/// lost its disk no longer counts.
fn members(run: &Scene<Quorum>, request: &Request, holders: Option<&[NodeId]>) -> Vec<NodeId> {
    let still_holds = |id: NodeId| match &request.kind {
        Kind::Read => true,
        Kind::Write(new) => run.disk(id).held.version >= new.version,
    };
    let counts = |id: &NodeId| {
        still_holds(*id)
            && match holders {
                Some(holders) => holders.contains(id),
                None => request.in_quorum(*id) == Some(true),
            }
    };
    run.config().nodes().filter(counts).collect()
}

fn outcome(run: &Scene<Quorum>, request: &Request) -> (String, bool) {
    let count = request.replies.len() as u32;
    let needed = request.needed;
    let name = |stored| run.config().name_of(stored);
    let failure = match (&request.kind, &request.answer) {
        (Kind::Write(new), Some(_)) => return (format!("stored {}", name(new)), false),
        (Kind::Write(_), None) => format!("failed: {count} of {needed} acks"),
        (Kind::Read, None) if count >= needed => "failed to write back".to_owned(),
        (Kind::Read, None) => format!("failed: {count} of {needed} replies"),
        (Kind::Read, Some(answer)) => match run.system.missed_version(request) {
            Some(_) => format!("returned stale {}", name(answer)),
            None if run.system.is_non_monotonic(request) => {
                format!("went back to {}", name(answer))
            }
            None if answer.version < run.system.version() => {
                return (
                    format!("came before write v{}", run.system.version()),
                    false,
                );
            }
            None => return (format!("returned {}", name(answer)), false),
        },
    };
    (failure, true)
}

pub fn cluster(run: &Scene<Quorum>) -> Topology {
    let settings = run.config();
    // Show a timeout only if there is one client: a timer holds just a request number, and Alice
    // and Bob use the same numbers.
    let timed_request = pending_request(run, CLIENT).filter(|_| settings.bob().is_none());
    let is_awaited = |number| timed_request.is_some_and(|request| request.number == number);
    ClusterView::of(run)
        .nodes(|id| {
            Some(if settings.is_client(id) {
                client(run, id)
            } else {
                replica(run, id)
            })
        })
        .messages(|flight| style(run, flight.message))
        .timers(
            "timeout",
            |timer| matches!(timer, Timer::Timeout { request } if is_awaited(*request)),
        )
        .links(|from, to| settings.is_client(from) && !settings.is_client(to))
        .build()
}

fn client(run: &Scene<Quorum>, id: NodeId) -> TopologyNode {
    let pending_request = pending_request(run, id);
    let hints = &run.disk(id).hints;
    let (state, caption) = match (pending_request, &hints[..]) {
        (Some(request), _) => {
            let count = format!("{} of {}", request.replies.len(), request.needed);
            match &request.kind {
                Kind::Write(new) => (
                    format!("writing {}", run.config().name_of(new)),
                    count + " acks",
                ),
                Kind::Read if request.replies.len() as u32 >= request.needed => {
                    ("reading".to_owned(), "writing back".to_owned())
                }
                Kind::Read => ("reading".to_owned(), count + " replies"),
            }
        }
        (None, []) => Default::default(),
        (None, [(node, hint)]) => (
            format!("hint: {}", run.config().name_of(hint)),
            format!("for node {node}"),
        ),
        (None, _) => ("hints".to_owned(), format!("for {} nodes", hints.len())),
    };
    TopologyNode {
        label: match run.config().bob() {
            Some(_) => run.name(id),
            None => "Client".into(),
        },
        kind: NodeKind::Client,
        state: state.into(),
        caption: caption.into(),
        tone: pending_request.map_or(Tone::Ink, |request| tone(&request.kind)),
        ..TopologyNode::default()
    }
}

fn replica(run: &Scene<Quorum>, id: NodeId) -> TopologyNode {
    let settings = run.config();
    let stored = &run.disk(id).held;
    // Colour a replica as new only if no other has a higher version. The colour then spreads with a
    // write from replica to replica, even before the write has succeeded.
    let is_overtaken = settings
        .nodes()
        .any(|other| run.disk(other).held.version > stored.version);
    let is_new = is_new(run, id) && !is_overtaken;
    let label = match stored.version {
        0 => "–".to_owned(),
        _ => settings.name_of(stored),
    };
    TopologyNode {
        label: label.into(),
        state: state(run, id).into(),
        tone: if is_new { WRITE_TONE } else { Tone::Muted },
        filled: is_new,
        ..TopologyNode::default()
    }
}

fn style(run: &Scene<Quorum>, message: &Message) -> MessageStyle {
    let carrying = |name: &str, new: &Versioned| {
        MessageStyle::request(format!("{name} {}", run.config().name_of(new)))
    };
    match message {
        Message::Read { .. } => MessageStyle::request("Read").tone(READ_TONE),
        Message::ReadReply { held: stored, .. } => {
            let is_old = stored.version < run.system.newest_known_version();
            let name = match stored.version {
                0 => "empty".to_owned(),
                _ => run.config().name_of(stored),
            };
            MessageStyle::reply(name).tone(if is_old { Tone::Muted } else { READ_TONE })
        }
        Message::Write { new, .. } => carrying("Write", new).tone(WRITE_TONE),
        Message::Repair { new } => carrying("Repair", new).tone(WRITE_TONE),
        Message::Hint { new } => carrying("Hint", new).tone(WRITE_TONE),
        Message::WriteReply { .. } | Message::HintReply { .. } => {
            MessageStyle::reply(ACK).tone(WRITE_TONE)
        }
    }
}

/// Whether playback should slow down for a message. It does not in a busy scenario, where requests
/// follow with hardly a pause, nor for a crashed replica, which is sent hints again and again.
pub fn interest(run: &Scene<Quorum>, flight: &Flight<'_, Message>) -> Interest {
    let is_busy = matches!(run.config().scenario, Scenario::Stale | Scenario::Failures);
    if is_busy || run.is_down(flight.to) {
        Interest::Routine
    } else {
        Interest::Notable
    }
}

const TOO_LARGE: &str = "too few replicas";
const NO_OVERLAP: &str = "yet no overlap here";

impl Quorums {
    fn is_in_both(&self, id: NodeId) -> bool {
        self.write.members.contains(&id) && self.read.members.contains(&id)
    }

    /// The comparison of R + W with N as text, and the conclusion that follows from it.
    fn rule(&self) -> (String, &'static str) {
        let w = self.write.size;
        let r = self.read.size;
        let n = self.replicas;
        if r.max(w) > n {
            let letter = if r >= w { 'R' } else { 'W' };
            return (format!("{letter} = {} > N = {n}", r.max(w)), TOO_LARGE);
        }
        // The quorums can be disjoint despite R + W > N, if an operation failed or a replica lost
        // its disk.
        let written = &self.write.members;
        let read = &self.read.members;
        let are_disjoint =
            !written.is_empty() && !read.is_empty() && !read.iter().any(|id| self.is_in_both(*id));
        if w + r > n {
            (
                format!("R + W = {} > N = {n}", w + r),
                if are_disjoint {
                    NO_OVERLAP
                } else {
                    "quorums always overlap"
                },
            )
        } else {
            (
                format!("R + W = {} ≤ N = {n}", w + r),
                "quorums may not overlap",
            )
        }
    }
}

impl Diagram for Quorums {
    fn paint(&self, cluster: &Topology, pen: &mut Pen) {
        match &self.distances {
            Some(distances) => two_clients::paint(self, distances, cluster, pen),
            None => stage::paint(self, cluster, pen),
        }
    }

    fn describe(&self) -> Vec<String> {
        let nodes = |ids: &[NodeId]| match ids {
            [] => "no node".to_owned(),
            [id] => format!("node {id}"),
            _ => format!("nodes {}", listed(ids, "and")),
        };
        let (inequality, consequence) = self.rule();
        let mut sentences = vec![match consequence {
            TOO_LARGE => format!("{inequality}, so there are {TOO_LARGE} for a quorum."),
            NO_OVERLAP => format!("{inequality}, yet there is no overlap here."),
            _ => format!("{inequality}, so read and write {consequence}."),
        }];
        for operations in [&self.write, &self.read] {
            let name = operations.name.to_lowercase();
            let members = nodes(&operations.members);
            sentences.push(match &operations.outcome {
                Some((outcome, _)) if operations.is_written_back => {
                    format!("The last {name} {outcome}, but a read wrote it back to {members}.")
                }
                Some((outcome, _)) => format!("The last {name} {outcome}, counting {members}."),
                None => format!("No {name} has finished yet."),
            });
        }
        if !self.written_back_to.is_empty() {
            sentences.push(format!(
                "The write-back reached {}.",
                nodes(&self.written_back_to)
            ));
        }
        if self.write.is_quorum && self.read.is_quorum {
            let mut both = self.write.members.clone();
            both.retain(|id| self.is_in_both(*id));
            sentences.push(format!("The two quorums have {} in common.", nodes(&both)));
        }
        for operations in [&self.write, &self.read] {
            let (verdict, caveat) = match operations.status {
                QuorumStatus::Available => ("are available", ""),
                QuorumStatus::Unreliable => ("may fail", ", but replies may be lost or late"),
                QuorumStatus::Unavailable => ("are unavailable", ""),
            };
            let name = operations.name;
            let needed = operations.needed;
            let reachable = operations.reachable.len();
            sentences.push(format!(
                "{name}s {verdict}: the client reaches {reachable} of the replicas and needs \
                 {needed}{caveat}."
            ));
        }
        sentences.extend(
            self.exchanges
                .iter()
                .map(|exchange| exchange.sentence.clone()),
        );
        for (id, distance) in self.distances.iter().flatten() {
            sentences.push(format!("Node {id} is {distance} from Bob."));
        }
        sentences
    }

    fn parts(&self) -> &'static [&'static str] {
        &[AVAILABILITY, RULE, ACKS, QUORUMS, VERSIONS]
    }
}

#[cfg(test)]
mod tests;

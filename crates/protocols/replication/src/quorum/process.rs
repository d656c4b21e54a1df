//! Quorum replication of one key (Gifford, "Weighted voting for replicated data", 1979), with one
//! vote for each of N replicas.
//!
//! # The algorithm
//!
//! 1. To write, the client takes the next version number and sends the value to every replica. The
//!    write succeeds once W of them, a *write quorum*, have acknowledged it.
//! 2. A replica stores a value only if its version is higher than the one that it holds. Between
//!    equal versions, the greater value wins.
//! 3. To read, the client asks every replica. It returns the value with the highest version among
//!    the first R replies, a *read quorum*.
//! 4. A request that has no quorum by its timeout fails. A failed write is not undone.
//!
//! Three more rules are optional:
//!
//! 5. *Write-back*: a read returns its value only once W replicas hold it (Attiya, Bar-Noy and
//!    Dolev, "Sharing memory robustly in message-passing systems", 1995).
//! 6. *Read repair*: after a read, the client sends the newest value to the replicas that replied
//!    with an older one.
//! 7. *Hinted handoff*: the client keeps a write for each replica that did not acknowledge it, and
//!    resends it until the replica does.
//!
//! # What it guarantees
//!
//! If R + W > N, every read quorum shares a replica with every write quorum. By rule 2 that replica
//! still holds the write's version or a newer one, so a read never returns anything older than a
//! write that succeeded before the read began.
//!
//! That alone is not linearizability. A write that is unfinished or has failed may be on fewer than
//! W replicas, so one read can see it and the next can miss it. Rule 5 closes this gap. Rules 6 and
//! 7 only help replicas to catch up sooner.
//!
//! # What it assumes
//!
//! - Only one client writes, so a counter orders the versions. Some scenarios call that client
//!   Alice, and leave the reads to Bob.
//! - The replicas' disks survive crashes.
//! - The writer keeps its counter on disk. Once it has lost that, a failed write with any version
//!   may still be on some replica. It therefore reads a quorum before every later write, and takes
//!   the next version after the newest, as each of several writers would in Lynch and Shvartsman's
//!   extension of rule 5.
//! - Messages may be lost, delayed, reordered or duplicated. That can make a request fail, but does
//!   not affect the guarantee.

use std::fmt::{self, Display};
use std::rc::Rc;

use faultline_consistency::linearizability::Action;
use faultline_derive::Payload;
use faultline_sim::{NodeId, OperationId, Outbox, Process, Span};
use faultline_view::Label;

use super::request::{Kind, Origin, PendingWrite, Request, WriteBack};
use super::roaming::Route;
use super::settings::Settings;

/// The client's node ID. The replicas follow it, from 1.
pub const CLIENT: NodeId = NodeId(0);
/// The store's only key.
pub const KEY: &str = "my_key";
/// The interval between attempts to deliver hints.
const HAND_OFF_EVERY: Span = Span::from_secs(1);

/// A value with its version number, which every write increments. Version 0 means no value. The
/// order is that of rule 2.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Payload)]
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

/// The client's requests and the replicas' replies. `request` numbers a client's requests.
#[derive(Clone, Debug, Payload)]
#[payload(flatten(held, new))]
pub enum Message {
    /// Asks for a replica's value.
    Read { request: u32 },
    /// The replica's value.
    ReadReply { held: Versioned, request: u32 },
    /// Asks a replica to store a value, unless it holds that version or a newer one.
    Write { new: Versioned, request: u32 },
    /// Acknowledges a write, with the version that the replica now holds.
    WriteReply { version: u32, request: u32 },
    /// A write to a replica whose reply to a read was stale. It is not acknowledged.
    Repair { new: Versioned },
    /// A write that a replica missed.
    Hint { new: Versioned },
    /// Acknowledges a hint, with the version that the replica now holds.
    HintReply { version: u32 },
}

/// The client's timers.
#[derive(Clone, Debug, Payload)]
pub enum Timer {
    /// A request's time is up.
    Timeout { request: u32 },
    /// The next operation of the workload.
    Next,
    /// Time to resend the hints.
    HandOff,
}

/// An operation for the client to begin.
#[derive(Clone, Debug, Payload)]
pub enum Command {
    Read,
    Write { value: Label },
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// A replica's value.
    pub held: Versioned,
    /// The highest version that the client has issued or seen.
    pub issued: u32,
    /// Whether `issued` has counted every write since the start. An empty disk has not.
    pub is_counter_intact: bool,
    /// The client's hints: for each replica, the newest write that it missed.
    pub hints: Vec<(NodeId, Versioned)>,
}

#[derive(Clone, Debug)]
pub enum Node {
    Client(Client),
    /// A replica, whose only state is on its disk.
    Replica,
}

impl Process for Node {
    type Config = Settings;
    type Message = Message;
    type Timer = Timer;
    type Disk = Disk;
    type Command = Command;
    /// The client logs each request once it is over.
    type Line = Rc<Request>;

    fn boot(settings: &Settings, id: NodeId) -> Self {
        if settings.is_client(id) {
            Self::Client(Client {
                is_writer: id == CLIENT,
                ..Client::default()
            })
        } else {
            Self::Replica
        }
    }

    fn on_start(&mut self, out: &mut Outbox<'_, Self>) {
        let held = out.config().initial();
        match self {
            Self::Client(client) if client.is_writer => client.start_with(held, out),
            Self::Client(client) => client.start(out),
            Self::Replica => out.write_disk(|disk| disk.held = held),
        }
    }

    fn on_restart(&mut self, out: &mut Outbox<'_, Self>) {
        if let Self::Client(client) = self {
            client.start(out);
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<'_, Self>) {
        match (self, message) {
            (Self::Replica, Message::Read { request }) => {
                let held = out.disk().held.clone();
                out.send(from, Message::ReadReply { held, request });
            }
            (Self::Replica, Message::Write { new, request }) => {
                let version = store(new, out);
                out.send(from, Message::WriteReply { version, request });
            }
            (Self::Replica, Message::Repair { new }) => {
                store(new, out);
            }
            (Self::Replica, Message::Hint { new }) => {
                let version = store(new, out);
                out.send(from, Message::HintReply { version });
            }
            (Self::Client(client), Message::ReadReply { held, request }) => {
                client.on_reply(from, request, held, out);
            }
            (Self::Client(client), Message::WriteReply { version, request }) => {
                client.on_write_reply(from, request, version, out);
            }
            (Self::Client(_), Message::HintReply { version }) => {
                Client::on_hint_reply(from, version, out);
            }
            // No other case arises: requests go only to replicas, and replies only to clients.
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

    fn on_command(&mut self, command: Command, out: &mut Outbox<'_, Self>) {
        if let Self::Client(client) = self {
            client.begin(command, Origin::Command, out);
        }
    }

    fn size_bytes(&self) -> usize {
        let heap_bytes = match self {
            Self::Client(client) => client.size_bytes(),
            Self::Replica => 0,
        };
        size_of::<Self>() + heap_bytes
    }

    fn disk_size_bytes(disk: &Disk) -> usize {
        size_of::<Disk>() + disk.hints.capacity() * size_of::<(NodeId, Versioned)>()
    }
}

/// Rule 2. Returns the version that the replica holds afterwards.
fn store(new: Versioned, out: &mut Outbox<'_, Node>) -> u32 {
    if new > out.disk().held {
        out.write_disk(|disk| disk.held = new);
    }
    out.disk().held.version
}

/// A client's volatile state.
#[derive(Clone, Debug, Default)]
pub struct Client {
    /// False only for Bob, the client that just reads in the scenarios with two clients.
    pub is_writer: bool,
    /// The number of the latest request.
    requests: u32,
    /// Requests that are still collecting replies, even if they have their quorum already.
    pub open: Vec<Request>,
    /// The last request that succeeded or failed, as it was at that moment.
    pub decided: Option<Rc<Request>>,
    /// The last request that was closed.
    closed: Option<Rc<Request>>,
    /// Whether the workload reads next.
    pub(super) reads_next: bool,
    /// Whether the `HandOff` timer is set.
    handing_off: bool,
}

impl Client {
    /// The newest request, in its latest state.
    pub fn latest(&self) -> Option<&Request> {
        let finished = [&self.decided, &self.closed].into_iter().flatten();
        let all = finished.map(Rc::as_ref).chain(&self.open);
        all.max_by_key(|request| (request.number, request.replies.len()))
    }

    fn size_bytes(&self) -> usize {
        let replies = |request: &Request| size_of_val(&*request.replies);
        size_of_val(&*self.open) + self.open.iter().map(replies).sum::<usize>()
    }

    /// Starts the writer for the first time. `initial` is the value that every replica holds.
    fn start_with(&mut self, initial: Versioned, out: &mut Outbox<'_, Node>) {
        out.write_disk(|disk| {
            disk.issued = initial.version;
            disk.is_counter_intact = true;
        });
        // The linearizability checker sees the initial value as a first write.
        let action = Kind::Write(initial).action(None);
        let operation = out.begin_operation(KEY, action.clone());
        out.end_operation(operation, action);
        self.start(out);
    }

    fn start(&mut self, out: &mut Outbox<'_, Node>) {
        self.requests = out.first_number();
        Self::start_workload(out);
        if !out.disk().hints.is_empty() {
            self.schedule_hand_off(out);
        }
    }

    /// Begins a read or a write.
    pub(super) fn begin(&mut self, command: Command, origin: Origin, out: &mut Outbox<'_, Node>) {
        let Command::Write { value } = command else {
            return self.read(None, origin, out);
        };
        let action = Action::Write {
            value: Some(value.to_string()),
        };
        let write = PendingWrite {
            value,
            started: out.now(),
            operation: out.begin_operation(KEY, action),
        };
        if out.disk().is_counter_intact {
            self.write(write, origin, out);
        } else {
            self.read(Some(write), origin, out);
        }
    }

    fn read(&mut self, next: Option<PendingWrite>, origin: Origin, out: &mut Outbox<'_, Node>) {
        let operation = out.begin_operation(KEY, Kind::Read.action(None));
        self.send(Kind::Read, operation, origin, out).next_write = next;
    }

    fn write(&mut self, write: PendingWrite, origin: Origin, out: &mut Outbox<'_, Node>) {
        // Save the counter before sending, so that a restart cannot reuse the version.
        let version = out.disk().issued.saturating_add(1);
        out.write_disk(|disk| disk.issued = version);
        let value = write.value;
        let kind = Kind::Write(Versioned { version, value });
        self.send(kind, write.operation, origin, out).started = write.started;
    }

    /// Rules 1 and 3: sends a request to every replica.
    fn send(
        &mut self,
        kind: Kind,
        operation: OperationId,
        origin: Origin,
        out: &mut Outbox<'_, Node>,
    ) -> &mut Request {
        self.requests = self.requests.wrapping_add(1);
        let request = self.requests;
        let sent = out.config().n;
        let is_roaming = out.config().is_roaming();
        let route = is_roaming.then(|| Route::draw(&kind, sent, out.random()));
        for node in out.config().nodes() {
            let message = match kind.clone() {
                Kind::Read => Message::Read { request },
                Kind::Write(new) => Message::Write { new, request },
            };
            match route {
                Some(route) => out.send_delayed(route.delay(node), node, message),
                None => out.send(node, message),
            };
        }
        let settings = out.config();
        let timeout = settings.timeout;
        let needed = match kind {
            Kind::Read => settings.r,
            Kind::Write(_) => settings.w,
        };
        self.open.push_mut(Request {
            number: request,
            kind,
            started: out.now(),
            sent,
            needed,
            replies: Vec::with_capacity(sent as usize),
            write_back: None,
            answer: None,
            next_write: None,
            origin,
            timer: out.set_timer(Timer::Timeout { request }, timeout),
            operation,
        })
    }

    fn position(&self, number: u32) -> Option<usize> {
        self.open
            .iter()
            .position(|request| request.number == number)
    }

    /// Rules 1 and 3: counts a reply, and acts on the one that completes the quorum.
    fn on_reply(&mut self, from: NodeId, number: u32, held: Versioned, out: &mut Outbox<'_, Node>) {
        let Some(index) = self.position(number) else {
            return;
        };
        if held.version > out.disk().issued {
            out.write_disk(|disk| disk.issued = held.version);
        }
        let request = &mut self.open[index];
        // The network may deliver a reply twice.
        if request.in_quorum(from).is_some() {
            return;
        }
        request.replies.push((from, held));
        if request.replies.len() as u32 == request.needed {
            match request.kind.clone() {
                Kind::Read if out.config().write_back => return self.write_back(index, out),
                Kind::Read => request.answer = Some(request.newest()),
                Kind::Write(new) => request.answer = Some(new),
            }
            let answered = request.clone();
            self.decide(answered, out);
        }
        self.close_if_complete(number, out);
    }

    /// Closes a request that every replica has replied to, unless it is still writing back.
    fn close_if_complete(&mut self, number: u32, out: &mut Outbox<'_, Node>) {
        let is_over = |request: &Request| {
            let is_writing_back = request.write_back.is_some() && request.answer.is_none();
            request.replies.len() as u32 == request.sent && !is_writing_back
        };
        if self
            .position(number)
            .is_some_and(|index| is_over(&self.open[index]))
        {
            self.close(number, out);
        }
    }

    /// Rule 5: unless W of the replies have the newest value, sends it to all the other replicas.
    fn write_back(&mut self, index: usize, out: &mut Outbox<'_, Node>) {
        let request = &mut self.open[index];
        let number = request.number;
        let new = request.newest();
        let is_newest = |(_, held): &&(NodeId, Versioned)| *held == new;
        let holders = request.replies.iter().filter(is_newest);
        let holders: Vec<NodeId> = holders.map(|(node, _)| *node).collect();
        if (holders.len() as u32) < out.config().w {
            for node in out.config().nodes().filter(|node| !holders.contains(node)) {
                let new = new.clone();
                out.send(
                    node,
                    Message::Write {
                        new,
                        request: number,
                    },
                );
            }
        }
        request.write_back = Some(WriteBack {
            value: new,
            holders,
        });
        self.finish_write_back(number, out);
    }

    /// Handles the acknowledgement of a write or of a read's write-back.
    fn on_write_reply(
        &mut self,
        from: NodeId,
        number: u32,
        version: u32,
        out: &mut Outbox<'_, Node>,
    ) {
        let open = self
            .open
            .iter_mut()
            .find(|request| request.number == number);
        let Some(write_back) = open.and_then(|request| request.write_back.as_mut()) else {
            let value = Label::default();
            return self.on_reply(from, number, Versioned { version, value }, out);
        };
        if version >= write_back.value.version && !write_back.holders.contains(&from) {
            write_back.holders.push(from);
        }
        self.finish_write_back(number, out);
    }

    fn finish_write_back(&mut self, number: u32, out: &mut Outbox<'_, Node>) {
        let needed = out.config().w as usize;
        let mut open = self.open.iter_mut();
        if let Some(request) = open.find(|request| request.number == number)
            && request.answer.is_none()
            && let Some(write_back) = &request.write_back
            && write_back.holders.len() >= needed
        {
            request.answer = Some(write_back.value.clone());
            let answered = request.clone();
            self.decide(answered, out);
        }
        self.close_if_complete(number, out);
    }

    /// Completes a request that has succeeded or failed.
    fn decide(&mut self, request: Request, out: &mut Outbox<'_, Node>) {
        request.record_outcome(out);
        let request = Rc::new(request);
        self.decided = Some(Rc::clone(&request));
        if let Some(write) = &request.next_write {
            if request.answer.is_some() {
                return self.write(write.clone(), request.origin, out);
            }
            out.count("writes_failed", 1);
        }
        if request.origin == Origin::Workload {
            let was_write = request.kind != Kind::Read || request.next_write.is_some();
            self.continue_workload(was_write, out);
        }
    }

    /// Closes a request once every replica has replied, or at its timeout (rule 4).
    fn close(&mut self, number: u32, out: &mut Outbox<'_, Node>) {
        let Some(index) = self.position(number) else {
            return;
        };
        let request = self.open.remove(index);
        out.cancel_timer(request.timer);
        if request.answer.is_none() {
            self.decide(request.clone(), out);
        }
        match &request.kind {
            Kind::Read if out.config().read_repair => read_repair(&request, out),
            Kind::Write(new) if out.config().hinted_handoff => self.keep_hints(&request, new, out),
            _ => {}
        }
        let request = Rc::new(request);
        out.log(Rc::clone(&request));
        out.count("closed", 1);
        self.closed = Some(request);
    }

    /// Rule 7: keeps a hint for each replica that did not acknowledge a write.
    fn keep_hints(&mut self, request: &Request, new: &Versioned, out: &mut Outbox<'_, Node>) {
        let nodes = out.config().nodes();
        let unacknowledged: Vec<NodeId> = nodes
            .filter(|id| request.in_quorum(*id).is_none())
            .collect();
        if unacknowledged.is_empty() {
            return;
        }
        out.write_disk(|disk| {
            for node in unacknowledged {
                match disk.hints.iter_mut().find(|(other, _)| *other == node) {
                    Some((_, hint)) if hint.version >= new.version => {}
                    Some((_, hint)) => *hint = new.clone(),
                    None => disk.hints.push((node, new.clone())),
                }
            }
        });
        self.schedule_hand_off(out);
    }

    fn schedule_hand_off(&mut self, out: &mut Outbox<'_, Node>) {
        if !self.handing_off {
            self.handing_off = true;
            out.set_timer(Timer::HandOff, HAND_OFF_EVERY);
        }
    }

    fn hand_off(&mut self, out: &mut Outbox<'_, Node>) {
        self.handing_off = false;
        let hints = out.disk().hints.clone();
        if hints.is_empty() {
            return;
        }
        for (node, new) in hints {
            out.send(node, Message::Hint { new });
        }
        self.schedule_hand_off(out);
    }

    /// Drops a replica's hint once it holds that version or a newer one.
    fn on_hint_reply(node: NodeId, version: u32, out: &mut Outbox<'_, Node>) {
        let is_delivered =
            |(other, hint): &(NodeId, Versioned)| *other == node && hint.version <= version;
        if out.disk().hints.iter().any(is_delivered) {
            out.write_disk(|disk| disk.hints.retain(|hint| !is_delivered(hint)));
            out.count("hints_delivered", 1);
        }
    }
}

/// Rule 6.
fn read_repair(request: &Request, out: &mut Outbox<'_, Node>) {
    let new = request.newest();
    for (node, held) in &request.replies {
        if *held < new {
            let new = new.clone();
            out.send(*node, Message::Repair { new });
            out.count("repairs", 1);
        }
    }
}

//! The client: it sends each request to every node, counts the replies, and repairs.

use std::fmt::{self, Display};
use std::rc::Rc;

use faultline_linearizability::Action;
use faultline_sim::{NodeId, OperationId, Outbox, Span, Time, TimerId};
use faultline_view::Label;

use super::process::{Ask, KEY, Message, Node, Timer, Versioned};
use super::roaming::{Route, WRITE_EVERY};

/// When the workload begins.
const FIRST_AFTER: Span = Span::from_millis(500);
/// From one attempt to hand over what nodes missed to the next.
const HAND_OFF_EVERY: Span = Span::from_secs(1);

/// What a request does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kind {
    Read,
    Write(Versioned),
}

impl Kind {
    /// As the history of operations has it, with the answer if there is one.
    fn action(&self, answer: Option<&Versioned>) -> Action {
        let value = |held: &Versioned| (held.version > 0).then(|| held.value.to_string());
        match self {
            Self::Read => Action::Read {
                result: answer.and_then(value),
            },
            Self::Write(new) => Action::Write { value: value(new) },
        }
    }
}

impl Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Read => f.write_str("read"),
            Self::Write(new) => write!(f, "write {new}"),
        }
    }
}

/// A read or a write, from its start until every node has replied or the time is up.
#[derive(Clone, Debug)]
pub struct Request {
    pub number: u32,
    pub kind: Kind,
    pub started: Time,
    /// How many nodes it was sent to, and how many must reply.
    pub sent: u32,
    pub needed: u32,
    /// The nodes that replied, in order, with what they hold; of a write the versions alone.
    pub replies: Vec<(NodeId, Versioned)>,
    /// Of a read that stores its value before it answers: the value, and who has it.
    storing: Option<(Versioned, Vec<NodeId>)>,
    /// Once enough have replied: the value read, or the value written.
    pub answer: Option<Versioned>,
    /// Whether the nodes hold something newer than what it writes.
    refused: bool,
    /// Whether the workload began it.
    pub own: bool,
    timer: TimerId,
    operation: OperationId,
}

impl Request {
    /// Whether a node's reply was one of those needed, or came late; none if it did not reply.
    pub fn in_time(&self, node: NodeId) -> Option<bool> {
        let before = self.replies.iter().position(|(other, _)| *other == node)?;
        Some(before < self.needed as usize)
    }

    /// The nodes that replied, by number.
    pub fn replied(&self) -> Vec<NodeId> {
        let mut nodes: Vec<NodeId> = self.replies.iter().map(|(node, _)| *node).collect();
        nodes.sort_unstable();
        nodes
    }

    /// The write quorum on which a read stored this version before it returned.
    pub fn written_back(&self, version: u32) -> Option<&[NodeId]> {
        let (stored, holders) = self.storing.as_ref()?;
        (self.answer.is_some() && stored.version == version).then_some(holders.as_slice())
    }

    /// The highest version among the replies.
    pub fn newest(&self) -> Versioned {
        let held = self.replies.iter().map(|(_, held)| held);
        let newest = held.max_by_key(|held| held.version);
        newest.cloned().unwrap_or_default()
    }
}

/// The last line of a request, as the workshop's program prints it.
impl Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (letter, verb, at) = match &self.kind {
            Kind::Write(new) if self.refused => {
                let version = new.version;
                let why = "is older than what the nodes hold";
                return write!(f, "Result: FAILURE. Version {version} {why}.");
            }
            Kind::Read => ("R", "Got", "from"),
            Kind::Write(_) => ("W", "Stored", "on"),
        };
        let (count, sent, needed) = (self.replies.len() as u32, self.sent, self.needed);
        let Some(Versioned { version, .. }) = &self.answer else {
            let alive = format!("Only {count}/{sent} nodes alive");
            return write!(f, "Result: FAILURE. {alive}. {letter}={needed} not met.");
        };
        let met = if count < sent { " (Quorum Met)" } else { "" };
        let names = self.replied().into_iter();
        let names: Vec<_> = names.map(|node| format!("'Node {node}'")).collect();
        let names = names.join(", ");
        write!(
            f,
            "Result: SUCCESS{met}. {verb} Version {version} {at} [{names}]"
        )
    }
}

/// The client.
#[derive(Clone, Debug, Default)]
pub struct Client {
    /// Only Bob is not.
    pub is_writer: bool,
    requests: u32,
    /// Requests that not every node has replied to.
    pub open: Vec<Request>,
    /// The last request that was answered or has failed, as it was then.
    pub decided: Option<Rc<Request>>,
    /// The last request that is over.
    closed: Option<Rc<Request>>,
    /// Whether the workload reads next.
    reads_next: bool,
    handing_off: bool,
}

impl Client {
    pub fn new(is_writer: bool) -> Self {
        Self {
            is_writer,
            ..Self::default()
        }
    }

    /// The request that was begun last, as far as it has come.
    pub fn latest(&self) -> Option<&Request> {
        let over = [&self.decided, &self.closed].into_iter().flatten();
        let all = over.map(Rc::as_ref).chain(&self.open);
        all.max_by_key(|one| (one.number, one.replies.len()))
    }

    pub fn size_bytes(&self) -> usize {
        let replies = |one: &Request| size_of_val(&*one.replies);
        size_of_val(&*self.open) + self.open.iter().map(replies).sum::<usize>()
    }

    /// The first start, with what all nodes hold then.
    pub fn start_with(&mut self, initial: Versioned, out: &mut Outbox<'_, Node>) {
        out.write_disk(|disk| disk.issued = initial.version);
        // To whoever checks the answers it is a first write.
        let action = Kind::Write(initial).action(None);
        let operation = out.begin_operation(KEY, action.clone());
        out.end_operation(operation, action);
        self.start(out);
    }

    pub fn start(&mut self, out: &mut Outbox<'_, Node>) {
        self.requests = out.first_number();
        if out.config().workload().is_some() || out.config().is_roaming() {
            out.set_timer(Timer::Next, FIRST_AFTER);
        }
        if !out.disk().hints.is_empty() {
            self.schedule_hand_off(out);
        }
    }

    /// The next request of the workload.
    pub fn next(&mut self, out: &mut Outbox<'_, Node>) {
        let is_roaming = out.config().is_roaming();
        if is_roaming {
            out.set_timer(Timer::Next, WRITE_EVERY);
        }
        self.reads_next = is_roaming || !self.reads_next;
        let ask = match self.reads_next {
            true => Ask::Write {
                value: format!("value_{}", out.disk().issued + 1).into(),
            },
            false => Ask::Read,
        };
        self.begin(ask, true, out);
    }

    /// Goes on with the workload after one of its requests.
    fn go_on(&mut self, finished: &Kind, out: &mut Outbox<'_, Node>) {
        if out.config().is_roaming() && *finished != Kind::Read {
            return self.begin(Ask::Read, true, out);
        }
        let Some([before_write, before_read]) = out.config().workload() else {
            return;
        };
        let after = match self.reads_next {
            true => before_read,
            false => before_write,
        };
        if after == Span::ZERO {
            self.next(out);
        } else {
            out.set_timer(Timer::Next, after);
        }
    }

    pub fn begin(&mut self, ask: Ask, own: bool, out: &mut Outbox<'_, Node>) {
        let kind = match ask {
            Ask::Read => Kind::Read,
            Ask::Write { value } => {
                // The counter is on the disk before the version is out.
                let version = out.disk().issued.saturating_add(1);
                out.write_disk(|disk| disk.issued = version);
                Kind::Write(Versioned { version, value })
            }
        };
        self.requests = self.requests.wrapping_add(1);
        let request = self.requests;
        let operation = out.begin_operation(KEY, kind.action(None));
        let (sent, is_roaming) = (out.config().n, out.config().is_roaming());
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
        self.open.push(Request {
            number: request,
            kind,
            started: out.now(),
            sent,
            needed,
            replies: Vec::with_capacity(sent as usize),
            storing: None,
            answer: None,
            refused: false,
            own,
            timer: out.set_timer(Timer::Timeout { request }, timeout),
            operation,
        });
    }

    fn position(&self, number: u32) -> Option<usize> {
        self.open.iter().position(|one| one.number == number)
    }

    pub fn on_reply(
        &mut self,
        from: NodeId,
        number: u32,
        held: Versioned,
        out: &mut Outbox<'_, Node>,
    ) {
        let Some(place) = self.position(number) else {
            return;
        };
        self.check_counter(held.version, out);
        let request = &mut self.open[place];
        // The network may deliver a reply twice.
        if request.in_time(from).is_some() {
            return;
        }
        request.replies.push((from, held));
        if request.replies.len() as u32 == request.needed && !request.refused {
            match request.kind.clone() {
                Kind::Read if out.config().write_back => return self.write_back(place, out),
                Kind::Read => request.answer = Some(request.newest()),
                Kind::Write(new) => request.answer = Some(new),
            }
            let answered = request.clone();
            self.decide(answered, out);
        }
        self.close_if_over(number, out);
    }

    /// Closes a request that every node has replied to, unless it still stores its value.
    fn close_if_over(&mut self, number: u32, out: &mut Outbox<'_, Node>) {
        let is_over = |one: &Request| {
            let stores = one.storing.is_some() && one.answer.is_none();
            one.replies.len() as u32 == one.sent && !stores
        };
        if self
            .position(number)
            .is_some_and(|place| is_over(&self.open[place]))
        {
            self.close(number, out);
        }
    }

    /// A read knows its value, and stores it where it is not yet (Attiya, Bar-Noy and Dolev,
    /// "Sharing memory robustly in message-passing systems", 1995).
    fn write_back(&mut self, place: usize, out: &mut Outbox<'_, Node>) {
        let request = &mut self.open[place];
        let (number, new) = (request.number, request.newest());
        let has_it = |(_, held): &&(NodeId, Versioned)| held.version == new.version;
        let having = request.replies.iter().filter(has_it);
        let having: Vec<NodeId> = having.map(|(node, _)| *node).collect();
        if (having.len() as u32) < out.config().w {
            for node in out.config().nodes().filter(|node| !having.contains(node)) {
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
        request.storing = Some((new, having));
        self.answer_if_stored(number, out);
    }

    /// A node holds a version now, because of a write or of a read that stores its value.
    pub fn on_stored(
        &mut self,
        from: NodeId,
        number: u32,
        version: u32,
        out: &mut Outbox<'_, Node>,
    ) {
        let open = self.open.iter_mut().find(|one| one.number == number);
        let Some((new, having)) = open.and_then(|one| one.storing.as_mut()) else {
            let value = Label::default();
            return self.on_reply(from, number, Versioned { version, value }, out);
        };
        if version >= new.version && !having.contains(&from) {
            having.push(from);
        }
        self.answer_if_stored(number, out);
    }

    fn answer_if_stored(&mut self, number: u32, out: &mut Outbox<'_, Node>) {
        let needed = out.config().w as usize;
        let mut open = self.open.iter_mut();
        if let Some(request) = open.find(|one| one.number == number)
            && request.answer.is_none()
            && let Some((new, having)) = &request.storing
            && having.len() >= needed
        {
            request.answer = Some(new.clone());
            let answered = request.clone();
            self.decide(answered, out);
        }
        self.close_if_over(number, out);
    }

    /// A client that lost its disk has lost its counter. What it wrote since is older than what
    /// the nodes hold, so they did not keep it.
    fn check_counter(&mut self, version: u32, out: &mut Outbox<'_, Node>) {
        if version > out.disk().issued {
            out.write_disk(|disk| disk.issued = version);
            for request in &mut self.open {
                request.refused |= request.kind != Kind::Read;
            }
        }
    }

    /// A request is answered, or has failed.
    fn decide(&mut self, request: Request, out: &mut Outbox<'_, Node>) {
        let (ok, failed, latency) = match request.kind {
            Kind::Read => ("reads_ok", "reads_failed", "read_ms"),
            Kind::Write(_) => ("writes_ok", "writes_failed", "write_ms"),
        };
        if let Some(answer) = &request.answer {
            let took = out.now().since(request.started);
            out.count(ok, 1);
            out.sample(latency, took.as_millis_f64());
            out.end_operation(request.operation, request.kind.action(Some(answer)));
        } else {
            out.count(failed, 1);
        }
        let request = Rc::new(request);
        self.decided = Some(Rc::clone(&request));
        if request.own {
            self.go_on(&request.kind, out);
        }
    }

    /// Every node has replied to a request, or the time is up.
    pub fn close(&mut self, number: u32, out: &mut Outbox<'_, Node>) {
        let Some(place) = self.position(number) else {
            return;
        };
        let request = self.open.remove(place);
        out.cancel_timer(request.timer);
        if request.answer.is_none() {
            self.decide(request.clone(), out);
        }
        match &request.kind {
            Kind::Read if out.config().read_repair => repair(&request, out),
            Kind::Write(new) if out.config().hinted_handoff => self.keep_hints(&request, new, out),
            _ => {}
        }
        let request = Rc::new(request);
        out.log(Rc::clone(&request));
        out.count("closed", 1);
        self.closed = Some(request);
    }

    /// Keeps what the nodes that did not reply have missed.
    fn keep_hints(&mut self, request: &Request, new: &Versioned, out: &mut Outbox<'_, Node>) {
        let nodes = out.config().nodes();
        let silent: Vec<NodeId> = nodes.filter(|id| request.in_time(*id).is_none()).collect();
        if silent.is_empty() {
            return;
        }
        out.write_disk(|disk| {
            for node in silent {
                match disk.hints.iter_mut().find(|(other, _)| *other == node) {
                    Some((_, kept)) if kept.version >= new.version => {}
                    Some((_, kept)) => *kept = new.clone(),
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

    pub fn hand_off(&mut self, out: &mut Outbox<'_, Node>) {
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

    /// A node holds this version now: what it missed up to there is no hint any more.
    pub fn forget_hint(node: NodeId, version: u32, out: &mut Outbox<'_, Node>) {
        let done = |(other, hint): &(NodeId, Versioned)| *other == node && hint.version <= version;
        if out.disk().hints.iter().any(done) {
            out.write_disk(|disk| disk.hints.retain(|hint| !done(hint)));
            out.count("hints_delivered", 1);
        }
    }
}

/// Sends the newest value of a read to the nodes that replied with an older one.
fn repair(request: &Request, out: &mut Outbox<'_, Node>) {
    let new = request.newest();
    for (node, held) in &request.replies {
        if held.version < new.version {
            let new = new.clone();
            out.send(*node, Message::Repair { new });
            out.count("repairs", 1);
        }
    }
}

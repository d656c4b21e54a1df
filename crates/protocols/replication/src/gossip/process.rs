//! Gossip (Demers and others, "Epidemic algorithms for replicated database maintenance", 1987). The
//! replicated state is a version vector, with one entry for each node.
//!
//! # The algorithm
//!
//! 1. To make an update, a node increments its own entry.
//! 2. Once a period, each node picks `fanout` partners at random. It sends them its vector (*push*),
//!    asks for theirs (*pull*), or does both (*push-pull*).
//! 3. A node that receives a vector keeps the newer version of each entry, and saves any change to
//!    its disk.
//! 4. *Rumour mongering*, if `hot_rounds` is set and the mode is not pull: a node follows rule 2
//!    only for that many rounds after it starts or its vector changes.
//! 5. *Anti-entropy*, if it has a period: each node also does a push-pull with one random partner
//!    at that interval, whether or not it has anything new.
//!
//! # What it guarantees
//!
//! While a node keeps its disk, none of its entries goes back to an older version, because rule 3
//! takes a maximum. The maximum is the same in any order and however often it is taken, so late,
//! reordered and duplicated messages do no harm. [`Merge::Latest`] breaks rule 3 on purpose, and
//! can lose updates.
//!
//! While nodes keep gossiping, an update reaches all N of them with probability 1. If any node can
//! pick any other, that typically takes O(log N) rounds. Until then they disagree: the consistency
//! is only eventual. Rumour mongering sends fewer messages, but a rumour can die out before it
//! reaches every node. Anti-entropy is the paper's remedy.
//!
//! # What it assumes
//!
//! - Only a node itself increments its entry, so two updates never conflict.
//! - Every node knows its possible partners, and these links connect the cluster. Messages may be
//!   lost, but some get through, and partitions heal.
//! - At least one disk that holds an update survives until the update has been passed on.

use faultline_derive::Payload;
use faultline_sim::{NodeId, Outbox, Process, Span, Time, TimerId};

use super::console;
use super::settings::{Merge, Mode, Settings};
use super::versions::Versions;

/// A request or its reply. `exchange` numbers the requests of the node that began the exchange.
#[derive(Clone, Debug, Payload)]
#[payload(skip(exchange), fold = Message::fold)]
pub enum Message {
    /// Sends the sender's vector.
    Push { exchange: u32, versions: Versions },
    /// Acknowledges a push.
    Ack { exchange: u32 },
    /// Asks for the receiver's vector.
    Pull { exchange: u32 },
    /// Sends the sender's vector and asks for the receiver's.
    PushPull { exchange: u32, versions: Versions },
    /// The reply to a pull or a push-pull.
    State { exchange: u32, versions: Versions },
}

impl Message {
    /// The sender's version vector, if the message carries it.
    pub fn versions(&self) -> Option<&Versions> {
        match self {
            Self::Push { versions, .. }
            | Self::PushPull { versions, .. }
            | Self::State { versions, .. } => Some(versions),
            Self::Ack { .. } | Self::Pull { .. } => None,
        }
    }
}

/// A node's timers.
#[derive(Clone, Debug, Payload)]
#[payload(fold = Timer::fold)]
pub enum Timer {
    /// The next round.
    Round,
    /// The next anti-entropy exchange.
    AntiEntropy,
    /// An exchange got no reply in time.
    Timeout { exchange: u32 },
}

/// A user's command to a node.
#[derive(Clone, Debug, Payload)]
#[payload(skip(peers))]
pub enum Command {
    Update,
    Neighbours { peers: Vec<NodeId> },
}

/// A node's volatile state.
#[derive(Clone, Debug)]
pub struct Node {
    pub versions: Versions,
    /// When a user last updated this node, since it last started.
    pub updated_at: Option<Time>,
    /// The node whose message last changed its versions.
    pub learned_from: Option<NodeId>,
    /// Whether that message was a push. Used only for drawing.
    pub(super) was_pushed: bool,
    /// Under rumour mongering, the rounds left before the node stops spreading.
    pub hot: u32,
    /// How many exchanges it has begun.
    pub exchanges: u32,
    /// The exchanges that await a reply, each with its timeout.
    pub waiting: Vec<(u32, TimerId)>,
    /// The nodes that it gossips with; empty for all.
    peers: Vec<NodeId>,
}

impl Node {
    /// Starts the periodic timers at random offsets, as if the nodes had been started by hand. In
    /// lockstep, the first round comes at the next multiple of the period instead.
    fn start_timers(&self, out: &mut Outbox<'_, Self>) {
        let periods = [
            (Timer::Round, out.config().period),
            (Timer::AntiEntropy, out.config().anti_entropy),
        ];
        for (timer, period) in periods {
            if period > Span::ZERO {
                let delay = match timer {
                    Timer::Round if out.config().lockstep => {
                        let length = period.as_nanos();
                        Span::from_nanos(length - out.now().as_nanos() % length)
                    }
                    _ => out.random().span(Span::ZERO, period),
                };
                out.set_timer(timer, delay);
            }
        }
    }

    /// Rule 1.
    fn update(&mut self, out: &mut Outbox<'_, Self>) {
        let me = out.me().0;
        self.versions.increment(me, out.incarnation());
        let version = self.versions.of(me).number;
        self.updated_at = Some(out.now());
        out.note(|| console::updated(version));
        out.count("updates", 1);
        self.on_change(out);
    }

    /// Rules 2 and 4.
    fn round(&mut self, out: &mut Outbox<'_, Self>) {
        let mode = out.config().mode;
        let fanout = out.config().fanout;
        out.set_timer(Timer::Round, out.config().period);
        if out.config().is_rumour() {
            if self.hot == 0 {
                return;
            }
            self.hot -= 1;
        }
        for partner in choose_partners(fanout, &self.peers, out) {
            self.begin_exchange(mode, partner, out);
        }
    }

    /// Rule 5.
    fn anti_entropy(&mut self, out: &mut Outbox<'_, Self>) {
        out.set_timer(Timer::AntiEntropy, out.config().anti_entropy);
        for partner in choose_partners(1, &self.peers, out) {
            self.begin_exchange(Mode::PushPull, partner, out);
        }
    }

    fn begin_exchange(&mut self, mode: Mode, partner: NodeId, out: &mut Outbox<'_, Self>) {
        self.exchanges = self.exchanges.wrapping_add(1);
        let exchange = self.exchanges;
        let versions = self.versions.clone();
        let message = match mode {
            Mode::Push => Message::Push { exchange, versions },
            Mode::Pull => Message::Pull { exchange },
            Mode::PushPull => Message::PushPull { exchange, versions },
        };
        out.send(partner, message);
        let timer = out.set_timer(Timer::Timeout { exchange }, out.config().timeout);
        self.waiting.push((exchange, timer));
    }

    /// Stops waiting for an exchange's reply. Returns its timeout, if it was still outstanding.
    fn end_exchange(&mut self, exchange: u32) -> Option<TimerId> {
        let index = self
            .waiting
            .iter()
            .position(|(number, _)| *number == exchange)?;
        Some(self.waiting.swap_remove(index).1)
    }

    fn on_reply(&mut self, exchange: u32, out: &mut Outbox<'_, Self>) {
        if let Some(timer) = self.end_exchange(exchange) {
            out.cancel_timer(timer);
        }
    }

    /// Rule 3: merges the vector that a message carries.
    fn merge_from(&mut self, from: NodeId, message: &Message, out: &mut Outbox<'_, Self>) {
        let Some(received) = message.versions() else {
            return;
        };
        let before = self.versions.clone();
        match out.config().merge {
            Merge::Larger => self.versions.merge(received),
            Merge::Latest => self.versions = received.clone(),
        }
        let change = self.versions.compare(&before);
        if change.older > 0 {
            out.count("forgotten", u64::from(change.older));
        }
        if change.newer > 0 || change.older > 0 {
            out.note(|| console::learned(received, from));
            self.learned_from = Some(from);
            self.was_pushed = matches!(message, Message::Push { .. });
            self.on_change(out);
        }
    }

    /// Makes the changed vector a hot rumour, and saves it to disk.
    fn on_change(&mut self, out: &mut Outbox<'_, Self>) {
        self.hot = out.config().hot_rounds;
        let versions = self.versions.clone();
        out.write_disk(|disk| *disk = Some(versions));
        out.count("changes", 1);
    }
}

impl Process for Node {
    type Config = Settings;
    type Message = Message;
    type Timer = Timer;
    /// The version vector as of its last change.
    type Disk = Option<Versions>;
    type Command = Command;
    type Line = String;

    fn boot(settings: &Settings, _id: NodeId) -> Self {
        Self {
            versions: settings.empty_versions.clone(),
            updated_at: None,
            learned_from: None,
            was_pushed: false,
            hot: settings.hot_rounds,
            exchanges: 0,
            waiting: Vec::new(),
            peers: Vec::new(),
        }
    }

    fn on_start(&mut self, out: &mut Outbox<'_, Self>) {
        self.start_timers(out);
    }

    fn on_restart(&mut self, out: &mut Outbox<'_, Self>) {
        if let Some(versions) = out.disk() {
            self.versions = versions.clone();
        }
        out.count("restarts", 1);
        out.count("changes", 1);
        self.start_timers(out);
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<'_, Self>) {
        match message {
            Message::Push { exchange, .. } => {
                self.merge_from(from, &message, out);
                out.send(from, Message::Ack { exchange });
            }
            Message::Ack { exchange } => self.on_reply(exchange, out),
            Message::Pull { exchange } => {
                let versions = self.versions.clone();
                out.send(from, Message::State { exchange, versions });
            }
            Message::PushPull { exchange, .. } => {
                // Under `Merge::Latest`, the received vector replaces this node's own. So reply
                // with the vector from before the merge, or the sender would only get its own back.
                let earlier = self.versions.clone();
                self.merge_from(from, &message, out);
                let versions = match out.config().merge {
                    Merge::Larger => self.versions.clone(),
                    Merge::Latest => earlier,
                };
                out.send(from, Message::State { exchange, versions });
            }
            Message::State { exchange, .. } => {
                self.on_reply(exchange, out);
                self.merge_from(from, &message, out);
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<'_, Self>) {
        match timer {
            Timer::Round => self.round(out),
            Timer::AntiEntropy => self.anti_entropy(out),
            Timer::Timeout { exchange } => {
                if self.end_exchange(exchange).is_some() {
                    out.count("timeouts", 1);
                }
            }
        }
    }

    fn on_command(&mut self, command: Command, out: &mut Outbox<'_, Self>) {
        match command {
            Command::Update => self.update(out),
            Command::Neighbours { peers } => self.peers = peers,
        }
    }

    fn size_bytes(&self) -> usize {
        size_of::<Self>()
            + self.versions.size_bytes()
            + size_of_val(&*self.peers)
            + self.waiting.capacity() * size_of::<(u32, TimerId)>()
    }

    fn disk_size_bytes(disk: &Option<Versions>) -> usize {
        size_of::<Option<Versions>>() + disk.as_ref().map_or(0, Versions::size_bytes)
    }
}

/// Picks `count` distinct partners at random, or all of them if there are fewer (Floyd's sampling:
/// Bentley and Floyd, "A sample of brilliance", 1987).
fn choose_partners(count: u32, peers: &[NodeId], out: &mut Outbox<'_, Node>) -> Vec<NodeId> {
    let me = out.me().0;
    let candidates = match peers.len() {
        0 => u64::from(out.node_count() - 1),
        listed => listed as u64,
    };
    let mut chosen: Vec<u64> = Vec::with_capacity(count as usize);
    for last in candidates.saturating_sub(u64::from(count))..candidates {
        let pick = out.random().range(0, last);
        let new = if chosen.contains(&pick) { last } else { pick };
        chosen.push(new);
    }
    // Without a list of peers, the candidates are numbered as if this node were not there.
    let skip_me = |number: u64| NodeId(number as u32 + u32::from(number >= u64::from(me)));
    let node = |number: u64| {
        peers
            .get(number as usize)
            .copied()
            .unwrap_or(skip_me(number))
    };
    chosen.into_iter().map(node).collect()
}

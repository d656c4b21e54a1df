//! `Chatter`, a small test process that uses everything the kernel offers: messages, timers, a
//! disk, commands, counters and randomness.

use std::borrow::Cow;
use std::fmt::Display;

use crate::{NodeId, Outbox, Payload, Process, Span, TimerId};

/// Settings of a [`Chatter`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Chat {
    /// Mean time between a node's pings.
    pub mean_gap: Span,
    /// How long a node waits for a reply.
    pub patience: Span,
}

impl Default for Chat {
    fn default() -> Self {
        Self {
            mean_gap: Span::from_millis(20),
            patience: Span::from_millis(30),
        }
    }
}

/// A node that pings random peers, answers or forwards their pings, times out, and counts its own
/// pings on disk.
#[derive(Clone, Debug, PartialEq)]
pub struct Chatter {
    mean_gap: Span,
    patience: Span,
    timeout: Option<TimerId>,
    /// Answers received since the node booted.
    pub answers: u64,
    /// The most recent ping numbers received since the node booted, the latest last.
    pub heard: Vec<u32>,
}

/// The messages of a [`Chatter`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Word {
    /// A request, which is forwarded at most `hops` more times.
    Ping {
        /// The ping's sequence number at its origin.
        number: u32,
        /// The number of times that it may still be forwarded.
        hops: u32,
    },
    /// The reply to a ping.
    Pong {
        /// The ping's sequence number.
        number: u32,
    },
}

impl Payload for Word {
    fn label(&self) -> Cow<'static, str> {
        Cow::Borrowed(match self {
            Word::Ping { .. } => "Ping",
            Word::Pong { .. } => "Pong",
        })
    }

    fn details(&self, field: &mut dyn FnMut(&str, &dyn Display)) {
        match self {
            Word::Ping { number, hops } => {
                field("number", number);
                field("hops", hops);
            }
            Word::Pong { number } => field("number", number),
        }
    }
}

/// A chatter's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bell {
    /// Time for a ping.
    Talk,
    /// A ping timed out.
    GiveUp,
}

impl Payload for Bell {
    fn label(&self) -> Cow<'static, str> {
        Cow::Borrowed(match self {
            Bell::Talk => "Talk",
            Bell::GiveUp => "GiveUp",
        })
    }
}

/// The commands of a [`Chatter`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ask {
    /// Pings every other node with this number.
    Shout(u32),
}

impl Payload for Ask {
    fn label(&self) -> Cow<'static, str> {
        Cow::Borrowed("Shout")
    }

    fn details(&self, field: &mut dyn FnMut(&str, &dyn Display)) {
        let Ask::Shout(number) = self;
        field("number", number);
    }
}

const HEARD_MAX: usize = 16;

impl Chatter {
    fn schedule_ping(&self, out: &mut Outbox<'_, Self>) {
        let gap = out.random().exp_span(self.mean_gap);
        out.set_timer(Bell::Talk, gap);
    }

    fn random_node(out: &mut Outbox<'_, Self>) -> NodeId {
        let count = out.node_count();
        NodeId(out.random().index(count as usize) as u32)
    }

    fn restart_timeout(&mut self, out: &mut Outbox<'_, Self>) {
        let armed = self
            .timeout
            .is_some_and(|timer| out.reset_timer(timer, self.patience));
        if !armed {
            self.timeout = Some(out.set_timer(Bell::GiveUp, self.patience));
        }
    }
}

impl Process for Chatter {
    type Config = Chat;
    type Message = Word;
    type Timer = Bell;
    /// The number of pings that the node has sent, across restarts.
    type Disk = u32;
    type Command = Ask;
    type Line = String;

    fn boot(config: &Chat, _id: NodeId) -> Self {
        Self {
            mean_gap: config.mean_gap,
            patience: config.patience,
            timeout: None,
            answers: 0,
            heard: Vec::new(),
        }
    }

    fn on_start(&mut self, out: &mut Outbox<'_, Self>) {
        self.schedule_ping(out);
    }

    fn on_restart(&mut self, out: &mut Outbox<'_, Self>) {
        let pings = *out.disk();
        out.note(|| format!("back with {pings} pings on disk"));
        out.count("restarts", 1);
        self.on_start(out);
    }

    fn on_message(&mut self, from: NodeId, word: Word, out: &mut Outbox<'_, Self>) {
        match word {
            Word::Ping { number, hops } => {
                if self.heard.len() == HEARD_MAX {
                    self.heard.remove(0);
                }
                self.heard.push(number);
                if hops > 0 && out.random().chance(0.4) {
                    let next = Self::random_node(out);
                    let hops = hops - 1;
                    out.send(next, Word::Ping { number, hops });
                } else {
                    out.send(from, Word::Pong { number });
                }
            }
            Word::Pong { .. } => {
                self.answers += 1;
                out.count("answers", 1);
                // Every third answer restarts the timeout, and the others cancel it.
                if self.answers.is_multiple_of(3) {
                    self.restart_timeout(out);
                } else if let Some(timer) = self.timeout.take() {
                    out.cancel_timer(timer);
                }
            }
        }
    }

    fn on_timer(&mut self, bell: Bell, out: &mut Outbox<'_, Self>) {
        match bell {
            Bell::Talk => {
                let number = out.write_disk(|pings| {
                    *pings += 1;
                    *pings
                });
                let to = Self::random_node(out);
                out.send(to, Word::Ping { number, hops: 2 });
                self.restart_timeout(out);
                self.schedule_ping(out);
            }
            Bell::GiveUp => {
                self.timeout = None;
                out.note(|| "nobody answers");
                out.count("given_up", 1);
                let waited = self.patience.as_millis_f64();
                out.sample("waited_ms", waited);
            }
        }
    }

    fn on_command(&mut self, ask: Ask, out: &mut Outbox<'_, Self>) {
        let Ask::Shout(number) = ask;
        for other in out.others() {
            out.send(other, Word::Ping { number, hops: 0 });
        }
    }

    fn size_bytes(&self) -> usize {
        size_of::<Self>() + self.heard.capacity() * size_of::<u32>()
    }
}

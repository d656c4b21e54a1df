//! The bully election (Garcia-Molina, "Elections in a distributed computing system", 1982), in the
//! three-message form that the workshop uses. The paper calls the leader the *coordinator*.
//!
//! # The algorithm
//!
//! 1. A node holds an election when it starts, or when its leader misses a poll: it sends
//!    `Election` to every node with a higher ID.
//! 2. A node that receives `Election` replies `Answer` ("OK" on the stage), and holds an election
//!    of its own unless it is in one already.
//! 3. If there is no higher node, or none answers in time, the node becomes the leader and sends
//!    `Coordinator` to all the others.
//! 4. If a higher node answers, the node waits for `Coordinator`, and starts again if none comes.
//! 5. A node follows a higher node that sends `Coordinator`. It challenges a lower one as in rule 1.
//!
//! [`PollsAsk::Leadership`] adds two reasons for an election, which end a split brain once the
//! network heals: a polled leader replies that it no longer leads, or a leader's own poll finds a
//! higher node alive. The first also corrects a node that received two announcements out of order.
//!
//! # What it guarantees
//!
//! Once failures stop, and with polls that check leadership, every running node comes to follow the
//! highest running node. A lower node cannot win, because the highest answers its `Election` in
//! time. The highest cannot lose, because no higher node is left to answer it.
//!
//! It does not guarantee one leader at every instant. A higher node that restarts can take office
//! before the old leader has heard from it, and both lead until a message arrives.
//!
//! # What it assumes
//!
//! - Every node knows the IDs of all the others.
//! - No message is lost, and a running node's reply arrives within the timeout, so silence means a
//!   crash. There is no quorum to fall back on: a partition, a pause or a slow link can give two
//!   leaders.

use std::convert::Infallible;

use faultline_derive::Payload;
use faultline_sim::{NodeId, Outbox, Process, Span, Time, TimerId};

use super::log::Line;
use super::settings::{PollsAsk, Settings};

/// The three messages of an election, and the two of the failure detector.
#[derive(Clone, Debug, Payload)]
pub enum Message {
    /// Challenges a higher node.
    Election,
    /// The reply to `Election`: a higher node is alive and takes over the election.
    Answer,
    /// Announces that the sender is the leader.
    Coordinator,
    /// A ping. `poll` numbers the sender's pings, so that it can ignore a late reply.
    Poll { poll: u32 },
    /// The reply to a ping, which also says whether the sender leads.
    PollReply { poll: u32, leads: bool },
}

impl Message {
    /// Whether it belongs to the failure detector, and not to an election.
    pub fn is_ping(&self) -> bool {
        matches!(self, Self::Poll { .. } | Self::PollReply { .. })
    }
}

/// A node's timers.
#[derive(Clone, Debug, Payload)]
pub enum Timer {
    /// Time for the next poll.
    Poll,
    /// The leader did not reply.
    PollTimeout,
    /// No higher node answered.
    AnswerTimeout,
    /// A higher node answered, but no `Coordinator` followed.
    CoordinatorTimeout,
}

/// The phase of a node's own election.
#[derive(Clone, Copy, Debug, Default)]
pub enum Election {
    /// No election is under way.
    #[default]
    None,
    /// The node has sent `Election` to the higher nodes.
    AwaitingAnswer(TimerId),
    /// A higher node has answered, and should soon announce a winner.
    AwaitingCoordinator(TimerId),
}

/// A node's state, all of which is lost in a crash.
#[derive(Clone, Debug, Default)]
pub struct Node {
    /// The node that this one believes to be the leader, possibly itself.
    pub leader: Option<NodeId>,
    pub election: Election,
    /// How many polls it has sent.
    pub polls: u32,
    /// The timeout of the poll that awaits a reply, if there is one.
    poll_timeout: Option<TimerId>,
    pub started_at: Time,
}

impl Node {
    pub fn in_election(&self) -> bool {
        !matches!(self.election, Election::None)
    }

    /// Rule 1.
    fn hold_election(&mut self, out: &mut Outbox<'_, Self>) {
        self.end_election(out);
        out.log(Line::Starts);
        out.count("elections", 1);
        // A leader stays in office until a higher node answers.
        if self.leader != Some(out.me()) {
            self.leader = None;
        }
        let higher = higher_nodes(out);
        if higher.is_empty() {
            return self.become_leader(out);
        }
        for node in higher {
            out.send(node, Message::Election);
        }
        let timer = out.set_timer(Timer::AnswerTimeout, out.config().timeout);
        self.election = Election::AwaitingAnswer(timer);
    }

    /// Rule 3.
    fn become_leader(&mut self, out: &mut Outbox<'_, Self>) {
        self.end_election(out);
        self.leader = Some(out.me());
        out.log(Line::Leads);
        for node in out.others() {
            out.send(node, Message::Coordinator);
        }
    }

    fn follow(&mut self, leader: NodeId, out: &mut Outbox<'_, Self>) {
        if self.leader != Some(leader) || self.in_election() {
            out.log(Line::NewLeader(leader));
        }
        self.end_election(out);
        self.leader = Some(leader);
    }

    /// Ends any election, and stops waiting for the old leader's reply to a poll.
    fn end_election(&mut self, out: &mut Outbox<'_, Self>) {
        if let Election::AwaitingAnswer(timer) | Election::AwaitingCoordinator(timer) =
            self.election
        {
            out.cancel_timer(timer);
        }
        self.election = Election::None;
        if let Some(timer) = self.poll_timeout.take() {
            out.cancel_timer(timer);
        }
    }

    fn poll(&mut self, out: &mut Outbox<'_, Self>) {
        out.set_timer(Timer::Poll, out.config().poll_every);
        // Only one poll is outstanding at a time, since the timeout may exceed the poll interval.
        if self.in_election() || self.poll_timeout.is_some() {
            return;
        }
        self.polls = self.polls.wrapping_add(1);
        let poll = self.polls;
        match self.leader {
            // A leader checks whether a higher node is back.
            Some(leader) if leader == out.me() => {
                if out.config().polls_ask == PollsAsk::Leadership {
                    for node in higher_nodes(out) {
                        out.send(node, Message::Poll { poll });
                    }
                }
            }
            Some(leader) => {
                out.send(leader, Message::Poll { poll });
                let timer = out.set_timer(Timer::PollTimeout, out.config().timeout);
                self.poll_timeout = Some(timer);
            }
            None => self.hold_election(out),
        }
    }
}

impl Process for Node {
    type Config = Settings;
    type Message = Message;
    type Timer = Timer;
    type Disk = ();
    type Command = Infallible;
    type Line = Line;

    fn boot(_settings: &Settings, _id: NodeId) -> Self {
        Self::default()
    }

    /// A node holds an election as soon as it starts. Its first poll comes at a random time, as if
    /// the nodes had been started by hand.
    fn on_start(&mut self, out: &mut Outbox<'_, Self>) {
        self.started_at = out.now();
        let every = out.config().poll_every;
        let first = out.random().span(Span::ZERO, every);
        out.set_timer(Timer::Poll, first);
        self.hold_election(out);
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<'_, Self>) {
        match message {
            // Rule 2.
            Message::Election => {
                out.log(Line::ChallengedBy(from));
                out.send(from, Message::Answer);
                if !self.in_election() {
                    self.hold_election(out);
                }
            }
            // Rule 4.
            Message::Answer => {
                if let Election::AwaitingAnswer(timer) = self.election {
                    out.cancel_timer(timer);
                    // If this node was the leader, it now gives way to the higher one.
                    self.leader = None;
                    let wait = out.config().coordinator_wait;
                    self.election = Election::AwaitingCoordinator(
                        out.set_timer(Timer::CoordinatorTimeout, wait),
                    );
                }
            }
            // Rule 5.
            Message::Coordinator if from > out.me() => self.follow(from, out),
            // A lower node must not lead while this one is running.
            Message::Coordinator => {
                if !self.in_election() {
                    self.hold_election(out);
                }
            }
            Message::Poll { poll } => {
                let leads = self.leader == Some(out.me());
                out.send(from, Message::PollReply { poll, leads });
            }
            // The reply is to an earlier poll, or an election has made it irrelevant.
            Message::PollReply { poll, .. } if poll != self.polls || self.in_election() => {}
            // A leader polls only higher nodes, so one of those is back.
            Message::PollReply { .. } if self.leader == Some(out.me()) => {
                out.log(Line::IsBack(from));
                self.hold_election(out);
            }
            Message::PollReply { leads, .. } => {
                if let Some(timer) = self.poll_timeout.take() {
                    out.cancel_timer(timer);
                    if !leads && out.config().polls_ask == PollsAsk::Leadership {
                        out.log(Line::DoesNotLead(from));
                        self.hold_election(out);
                    }
                }
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<'_, Self>) {
        match timer {
            Timer::Poll => self.poll(out),
            Timer::PollTimeout => {
                self.poll_timeout = None;
                if let Some(leader) = self.leader {
                    out.log(Line::LeaderIsDown(leader));
                }
                self.hold_election(out);
            }
            Timer::AnswerTimeout => self.become_leader(out),
            Timer::CoordinatorTimeout => {
                out.log(Line::Restarts);
                self.hold_election(out);
            }
        }
    }
}

fn higher_nodes(out: &Outbox<'_, Node>) -> Vec<NodeId> {
    (out.me().0 + 1..out.node_count()).map(NodeId).collect()
}

/// A node's ID, counted from 1 as in the workshop.
pub fn id(node: NodeId) -> u32 {
    node.0 + 1
}

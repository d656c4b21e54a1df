//! A queue with several machines. Each machine delivers the messages that it has accepted, and
//! confirms a message only when a peer has a copy, in another zone if possible.
//!
//! A machine starts to deliver its copies when their owner falls silent or loses its disk. The
//! owner may deliver them too, so delivery is still at least once. A machine without a live peer
//! carries on alone.

use std::ops::Range;

use faultline_sim::{NodeId, Span};

use super::{Backlog, HEARTBEAT_TIMEOUT};
use crate::event::{Event, Notice};
use crate::machine::{Context, Task, Timer};
use crate::message::{Message, Outcome, Request};
use crate::table::Table;

const HEARTBEAT_INTERVAL: Span = Span::from_millis(200);
/// Each new disk numbers its messages from a higher multiple of this. A peer can therefore tell
/// from a position that the owner has lost its previous disk, and take over that disk's messages.
const POSITIONS_PER_DISK: u64 = 1 << 32;

#[derive(Clone, Default)]
pub(super) struct Mirrors {
    /// The other machines, and how long each has been silent. Copies go to the first that is alive,
    /// so those in other zones come first.
    peers: Vec<(NodeId, Span)>,
    /// By position, the messages that no peer has acknowledged, with any caller that is waiting.
    uncopied: Table<(Request, Option<Task>)>,
}

fn first_on_disk(position: u64) -> u64 {
    position - position % POSITIONS_PER_DISK
}

impl Context<'_, '_> {
    fn write_backlog<R>(&mut self, write: impl FnOnce(&mut Backlog) -> R) -> R {
        self.out.write_disk(|disk| write(&mut disk.backlog))
    }

    /// Removes this machine's copies of some of a peer's messages.
    fn take_copies(&mut self, owner: NodeId, positions: Range<u64>) -> Vec<Request> {
        let index = self.own_part().index_of(owner);
        let found: Vec<_> = self.out.disk().backlog.copies[index]
            .iter_from(positions.start)
            .map(|(position, _)| position)
            .take_while(|position| *position < positions.end)
            .collect();
        let take = |position| self.write_backlog(|backlog| backlog.copies[index].remove(position));
        found.into_iter().filter_map(take).collect()
    }
}

impl Mirrors {
    pub fn start(&mut self, cx: &mut Context) {
        let me = cx.out.me();
        let plan = cx.plan;
        let count = cx.own_part().nodes().len();
        if count == 1 {
            return;
        }
        let peers = cx.own_part().nodes().filter(|node| *node != me);
        self.peers = peers.map(|node| (node, Span::ZERO)).collect();
        self.peers
            .sort_by_key(|(node, _)| (plan.zone_of(*node) == plan.zone_of(me), *node < me));
        if cx.out.disk().backlog.copies.is_empty() {
            let first = u64::from(cx.out.incarnation()) * POSITIONS_PER_DISK;
            cx.write_backlog(|backlog| {
                backlog.copies = vec![Table::default(); count];
                backlog.end = first;
            });
        }
        self.heartbeat(cx);
    }

    fn live_peer(&self) -> Option<NodeId> {
        let mut peers = self.peers.iter();
        let live = peers.find(|(_, silence)| *silence <= HEARTBEAT_TIMEOUT);
        live.map(|(node, _)| *node)
    }

    /// Copies a stored message to a peer, if there is one, and then confirms it.
    pub fn copy(&mut self, position: u64, request: Request, task: Option<Task>, cx: &mut Context) {
        if let Some(peer) = self.live_peer() {
            self.uncopied.insert(position, (request, task));
            cx.send(peer, Message::Mirror { position, request });
        } else if let Some(task) = task {
            cx.reply(task, Outcome::Queued);
        }
    }

    fn confirm(&mut self, position: u64, cx: &mut Context) {
        if let Some((_, Some(task))) = self.uncopied.remove(position) {
            cx.reply(task, Outcome::Queued);
        }
    }

    /// Tells a peer to drop its copy of a message that a consumer has acknowledged, and stops
    /// waiting for that copy.
    pub fn on_consumed(&mut self, position: u64, cx: &mut Context) {
        self.confirm(position, cx);
        if let Some(peer) = self.live_peer() {
            let (first, below) = (position, position + 1);
            cx.send(peer, Message::Consumed { first, below });
        }
    }

    /// Resends whatever the network may have lost, and checks for silent peers.
    pub fn heartbeat(&mut self, cx: &mut Context) {
        cx.out.set_timer(Timer::Heartbeat, HEARTBEAT_INTERVAL);
        let backlog = &cx.out.disk().backlog;
        let oldest = backlog.messages.iter_from(0).next();
        let below = oldest.map_or(backlog.end, |(position, _)| position);
        let first = first_on_disk(below);
        for (peer, silence) in &mut self.peers {
            *silence += HEARTBEAT_INTERVAL;
            cx.send(*peer, Message::Consumed { first, below });
        }
        for (position, &(request, task)) in std::mem::take(&mut self.uncopied).iter_from(0) {
            self.copy(position, request, task, cx);
        }
        for (peer, silence) in self.peers.clone() {
            if silence > HEARTBEAT_TIMEOUT {
                self.take_over(peer, u64::MAX, cx);
            }
        }
    }

    fn take_over(&mut self, owner: NodeId, below: u64, cx: &mut Context) {
        let requests = cx.take_copies(owner, 0..below);
        if !requests.is_empty() {
            cx.notice(Notice::TookOver(owner));
        }
        for request in requests {
            let position = cx.write_backlog(|backlog| backlog.push(request));
            self.copy(position, request, None, cx);
        }
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        if let Some((_, silence)) = self.peers.iter_mut().find(|(peer, _)| *peer == from) {
            *silence = Span::ZERO;
        }
        match message {
            Message::Mirror { position, request } => {
                let owner = cx.own_part().index_of(from);
                if cx.out.disk().backlog.copies[owner].get(position).is_none() {
                    cx.write_backlog(|backlog| backlog.copies[owner].insert(position, request));
                    cx.report(Event::Mirrored { request });
                }
                cx.send(from, Message::Mirrored { position });
            }
            Message::Mirrored { position } => self.confirm(position, cx),
            Message::Consumed { first, below } => {
                for Request { id, .. } in cx.take_copies(from, first..below) {
                    cx.report(Event::Unmirrored { id });
                }
                self.take_over(from, first_on_disk(first), cx);
            }
            _ => {}
        }
    }

    pub fn size_bytes(&self) -> usize {
        size_of_val(&self.peers[..]) + self.uncopied.size_bytes()
    }
}

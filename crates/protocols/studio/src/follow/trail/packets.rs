//! The messages that were sent for one request, and what the network did with them.
//!
//! They are read from the kernel's state, so the replay needs no trace.

use faultline_runtime::Scene;
use faultline_sim::{MessageId, NodeId, Time};

use crate::Studio;
use crate::event::Event;
use crate::message::{LogEntry, Message, RequestId};

pub(crate) struct Packets {
    list: Vec<Packet>,
    /// How many messages the whole network had lost at the last check.
    dropped: u64,
}

#[derive(Clone, Copy)]
pub(crate) struct Packet {
    pub id: MessageId,
    pub to: NodeId,
    pub content: Content,
    pub sent: Time,
    /// When it reaches its machine, which reads it later if it is paused.
    pub arrives: Time,
    pub lost: Option<(Time, Loss)>,
    is_read: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Content {
    Call(u64),
    Reply(u64),
    /// The value that the request has read, sent to a cache.
    Fill,
    /// The request's write, sent to a replica or another shard.
    Copy,
}

#[derive(Clone, Copy)]
pub(crate) enum Loss {
    Down,
    Cut,
    Dropped,
}

impl Packets {
    pub(super) fn new(run: &Scene<Studio>) -> Self {
        Self {
            list: Vec::new(),
            dropped: run.counts().dropped,
        }
    }

    pub fn get(&self, id: MessageId) -> Option<&Packet> {
        self.list.iter().find(|packet| packet.id == id)
    }

    pub fn sent_to(
        &self,
        to: NodeId,
        content: Content,
    ) -> impl DoubleEndedIterator<Item = &Packet> {
        self.list
            .iter()
            .filter(move |packet| (packet.to, packet.content) == (to, content))
    }

    pub(super) fn have_arrived(&self, now: Time) -> bool {
        self.list
            .iter()
            .all(|packet| packet.lost.is_some() || packet.arrives < now)
    }

    pub(super) fn has_unread_call(&self) -> bool {
        self.list.iter().any(|packet| {
            matches!(packet.content, Content::Call(_)) && packet.lost.is_none() && !packet.is_read
        })
    }

    /// Finds the message that a machine has just read. If several match, it is the first to arrive.
    pub(super) fn read(&mut self, from: NodeId, to: NodeId, content: Content) -> Option<Packet> {
        let unread = self
            .list
            .iter_mut()
            .filter(|packet| packet.lost.is_none() && !packet.is_read);
        let matching = unread
            .filter(|packet| (packet.id.from, packet.to, packet.content) == (from, to, content));
        let packet = matching.min_by_key(|packet| packet.arrives)?;
        packet.is_read = true;
        Some(*packet)
    }

    fn add(&mut self, id: MessageId, to: NodeId, content: Content, sent: Time, arrives: Time) {
        match self.list.iter_mut().rfind(|packet| packet.id == id) {
            Some(packet) => packet.arrives = arrives,
            None => self.list.push(Packet {
                id,
                to,
                content,
                sent,
                arrives,
                lost: None,
                is_read: false,
            }),
        }
    }

    /// Notes a message as it is sent, because one that is lost at once is never in flight.
    pub(super) fn note_sent(
        &mut self,
        request_id: RequestId,
        node: NodeId,
        event: Event,
        run: &Scene<Studio>,
    ) -> bool {
        let carries = |after, count: u32| {
            let entries = run
                .disk(node)
                .store
                .entries_after(after)
                .take(count as usize);
            entries
                .filter_map(LogEntry::record)
                .any(|record| record.request.id == request_id)
        };
        let (message, to, content) = match event {
            Event::Called {
                id,
                message,
                to,
                call,
                ..
            } if id == request_id => (message, to, Content::Call(call)),
            Event::Replied {
                id,
                message,
                to,
                call,
                ..
            } if id == request_id => (message, to, Content::Reply(call)),
            Event::Shipped {
                message,
                to,
                after,
                count,
            } if carries(after, count) => (message, to, Content::Copy),
            _ => return false,
        };
        self.add(message, to, content, run.now(), run.now());
        true
    }

    pub(super) fn note_in_flight(&mut self, request_id: RequestId, run: &Scene<Studio>) {
        for flight in run
            .in_flight()
            .filter(|flight| flight.message.concerns(request_id))
        {
            let content = match *flight.message {
                Message::Call { call, .. } => Content::Call(call),
                Message::Reply { call, .. } => Content::Reply(call),
                Message::Fill { .. } => Content::Fill,
                _ => Content::Copy,
            };
            self.add(flight.id, flight.to, content, flight.sent, flight.arrives);
        }
    }

    /// Marks the messages that the last step lost, and returns whether there were any.
    pub(super) fn note_losses(&mut self, run: &Scene<Studio>) -> bool {
        let count =
            run.counts().dropped - std::mem::replace(&mut self.dropped, run.counts().dropped);
        if count == 0 {
            return false;
        }
        // The kernel lists only the latest losses, and the crash of a paused machine can lose more
        // than that at once. In that case, also look for messages that the kernel no longer has.
        let is_partial = count > run.losses().count() as u64;
        let mut any = false;
        for packet in self
            .list
            .iter_mut()
            .filter(|packet| packet.lost.is_none() && !packet.is_read)
        {
            let is_due = packet.sent == run.now() || matches!(packet.content, Content::Call(_));
            if run.losses().any(|loss| loss.id == packet.id)
                || is_partial && is_due && run.message_ids().all(|id| id != packet.id)
            {
                let loss = if run.network().is_cut(packet.id.from, packet.to) {
                    Loss::Cut
                } else if run.is_down(packet.to) {
                    Loss::Down
                } else {
                    Loss::Dropped
                };
                packet.lost = Some((run.now(), loss));
                any = true;
            }
        }
        any
    }
}

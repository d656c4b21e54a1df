//! FIFO links that keep their order whatever is done to single messages.

use crate::queue::Key;
use crate::world::{Kernel, World};
use crate::{MessageAction, MessageId, NodeId, Process};

/// What has just happened to a message: an action, or else it was sent or is a new copy.
type Change = Option<MessageAction>;

/// The messages in flight on FIFO links, in the order in which they were sent.
#[derive(Clone)]
pub(super) struct Fifo {
    queue: Vec<Queued>,
    /// A pointer, so that the page downloads this module only for a system that uses it.
    keep_order: fn(&mut Vec<Queued>, &mut Kernel, u32, Change),
}

#[derive(Clone, Copy)]
struct Queued {
    slot: u32,
    id: MessageId,
    link: (NodeId, NodeId),
    /// It is held back only because an earlier message is.
    is_blocked: bool,
}

impl<P: Process> World<P> {
    /// Makes the order of [FIFO links](crate::Link::fifo) survive faults too. Later messages wait
    /// for one that is held back or delayed, and delivering one delivers those ahead of it first.
    pub fn enforce_fifo(&mut self) {
        let kernel = &mut self.core.kernel;
        kernel.fifo = Some(Fifo {
            queue: Vec::new(),
            keep_order,
        });
        let packets = kernel.packets.iter();
        let mut sent: Vec<_> = packets.map(|(slot, one)| (one.order, slot)).collect();
        while let Some(first) = (0..sent.len()).min_by_key(|index| sent[*index].0) {
            kernel.keep_order(Some(sent.swap_remove(first).1), None);
        }
        kernel.settle();
    }
}

impl Kernel {
    pub(super) fn keep_order(&mut self, slot: Option<u32>, change: Change) {
        if let Some(slot) = slot
            && let Some(mut fifo) = self.fifo.take()
        {
            (fifo.keep_order)(&mut fifo.queue, self, slot, change);
            self.fifo = Some(fifo);
        }
    }
}

fn keep_order(queue: &mut Vec<Queued>, kernel: &mut Kernel, slot: u32, change: Change) {
    if let (None, Some(packet)) = (change, kernel.packets.get(slot)) {
        // The slot's last message may have arrived since.
        queue.retain(|one| one.slot != slot);
        if kernel.network.link(packet.id.from, packet.to).fifo {
            queue.push(Queued {
                slot,
                id: packet.id,
                link: (packet.id.from, packet.to),
                is_blocked: false,
            });
        }
    }
    let Some(changed) = queue.iter_mut().find(|one| one.slot == slot) else {
        return;
    };
    changed.is_blocked = false;
    let link = changed.link;
    queue.retain(|one| kernel.packets.get(one.slot).is_some());

    let mut is_hurried = change == Some(MessageAction::DELIVER);
    let mut is_blocked = false;
    let mut last: Option<Key> = None;
    for one in queue.iter_mut().filter(|one| one.link == link) {
        is_hurried &= one.slot != slot;
        let (now, is_held) = (kernel.now, kernel.held_since(one.id).is_some());
        is_blocked |= is_held && !one.is_blocked && !is_hurried;
        if is_blocked && !is_held {
            one.is_blocked = true;
            kernel.held_back.push((one.id, now));
            kernel.reschedule(one.slot, None);
        }
        let Some(own) = one.key(kernel).filter(|_| !is_blocked) else {
            continue;
        };
        if is_hurried || is_held || last.is_some_and(|last| own.is_before(&last)) {
            let earliest = last.map_or(now, |last| last.time.max(now));
            let at = if is_hurried {
                now
            } else {
                own.time.max(earliest)
            };
            one.is_blocked = false;
            kernel.held_back.retain(|(held, _)| *held != one.id);
            kernel.reschedule(one.slot, Some(at));
        }
        last = one.key(kernel);
    }
    let latest = last.map_or(kernel.now, |last| last.time);
    kernel.network.set_latest_arrival(link, latest);
}

impl Queued {
    fn key(&self, kernel: &Kernel) -> Option<Key> {
        kernel.packets.get(self.slot).map(|packet| Key {
            time: packet.arrives,
            order: packet.order,
        })
    }
}

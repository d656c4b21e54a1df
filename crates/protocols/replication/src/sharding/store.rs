//! A storage node: it holds keys, hands over what belongs elsewhere, and deletes a copy only
//! when its owner has acknowledged it.

use std::rc::Rc;

use faultline_sim::{NodeId, Outbox, Span, TimerId};

use super::placement::{KeyId, KeySet, Placement, StoreId};
use super::process::{
    ASK_EVERY, Cluster, Handover, Message, Node, Timer, Transfer, write, write_key,
};

/// How long a node waits for outstanding acknowledgements before it sends those keys again.
const RETRY_AFTER: Span = Span::from_millis(200);

/// A storage node. Its keys are on its disk.
#[derive(Clone, Debug)]
pub struct Store {
    pub id: StoreId,
    /// Keys held here that belong elsewhere, as far as the node knows.
    pub pending: KeySet,
    /// Keys from this one on have not been sent in the current pass.
    cursor: usize,
    /// The timer for the next key to hand over.
    timer: Option<TimerId>,
    /// The previous placement, which shows which of a key's replicas are new.
    previous: Option<Rc<Placement>>,
    repair: Repair,
}

/// The state of the repeated passes that fetch the keys that a replica lacks. Here every node knows
/// which keys exist; a real store finds the missing ones by comparing Merkle trees with the other
/// replicas.
#[derive(Clone, Debug, Default)]
struct Repair {
    /// Keys from this one on have not been asked for in the current pass.
    cursor: usize,
    /// Each pass asks the next of a key's other replicas.
    pass: usize,
    timer: Option<TimerId>,
}

impl Store {
    pub fn new(id: StoreId) -> Self {
        Self {
            id,
            pending: KeySet::new(),
            cursor: 0,
            timer: None,
            previous: None,
            repair: Repair::default(),
        }
    }

    pub fn start(&mut self, out: &mut Outbox<'_, Node>) {
        if out.disk().cluster.is_none() {
            // A node that has just been added gets an announcement at once; one whose disk was
            // emptied has to ask.
            out.set_timer(Timer::Ask, ASK_EVERY);
        }
        self.find_pending(out);
    }

    /// Finds the keys that belong elsewhere and begins to hand them over.
    fn find_pending(&mut self, out: &mut Outbox<'_, Node>) {
        if let Some(cluster) = &out.disk().cluster {
            self.pending.clone_from(&out.disk().held);
            let owned_keys = &cluster.nodes.owned[self.id.index()];
            self.pending.difference_with(owned_keys);
            self.cursor = 0;
            self.set_timer(out);
            self.repair_after(RETRY_AFTER, out);
        }
    }

    /// Searches from the end, because keys are handed over from the start.
    fn has_pending(&self) -> bool {
        self.pending.as_slice().iter().rev().any(|word| *word != 0)
    }

    /// Sets the timer for the next key, if there is one.
    fn set_timer(&mut self, out: &mut Outbox<'_, Node>) {
        if self.has_pending() {
            let gap = out.config().settings.transfer_gap.scaled(out.slowness());
            let timer = self.timer.filter(|timer| out.reset_timer(*timer, gap));
            self.timer = timer.or_else(|| Some(out.set_timer(Timer::HandOver, gap)));
        }
    }

    pub fn on_membership(&mut self, from: NodeId, cluster: Cluster, out: &mut Outbox<'_, Node>) {
        let epoch = cluster.epoch;
        if epoch > out.disk().epoch() {
            self.previous = out.disk().cluster.clone().map(|current| current.nodes);
            write(out, |disk| disk.cluster = Some(cluster));
            self.find_pending(out);
        }
        // A repeated or an old announcement is acknowledged too: the first answer may be lost.
        out.send(from, Message::MembershipAck { epoch });
    }

    /// Sends the next pending key to its new replica.
    pub fn hand_over(&mut self, out: &mut Outbox<'_, Node>) {
        self.timer = None;
        let Some(Cluster { epoch, nodes }) = out.disk().cluster.clone() else {
            return;
        };
        if !self.has_pending() {
            return;
        }
        let mut unsent = self.cursor..self.pending.len();
        let Some(key) = unsent.find(|key| self.pending.contains(*key)) else {
            // Every key has been sent in this pass. Wait for the answers, then send again what
            // is left.
            self.cursor = 0;
            self.timer = Some(out.set_timer(Timer::HandOver, RETRY_AFTER));
            return;
        };
        self.cursor = key + 1;
        let replicas = nodes.replicas_of(key);
        let previous_replicas = self.previous.as_ref().map(|nodes| nodes.replicas_of(key));
        let is_new = |node: &&StoreId| {
            previous_replicas.is_some_and(|previous_replicas| !previous_replicas.contains(node))
        };
        let owner = replicas.iter().find(is_new).unwrap_or(&replicas[0]).node();
        let transfer = Transfer {
            key: KeyId(key),
            epoch,
        };
        out.send(owner, Message::Transfer(transfer));
        if out.config().settings.transfer == Handover::Unacknowledged {
            // This setting is broken on purpose: the key is lost if the message is.
            self.delete(key, out);
        }
        self.set_timer(out);
    }

    pub fn on_transfer(&mut self, from: NodeId, transfer: Transfer, out: &mut Outbox<'_, Node>) {
        let Transfer {
            key: KeyId(key),
            epoch,
        } = transfer;
        let acknowledged = out.config().settings.transfer == Handover::Acknowledged;
        if acknowledged && epoch > out.disk().epoch() {
            // This node has not heard of the sender's epoch yet, so it must not acknowledge the
            // key. The sender will retry until the announcement has arrived here too.
            return;
        }
        if !out.disk().held.contains(key) {
            write_key(out, key, true);
            // Delay the repair: while keys are being handed over, fetching would only duplicate
            // them.
            self.repair_after(RETRY_AFTER, out);
        }
        let is_owned_here = |cluster: &Cluster| cluster.nodes.owned[self.id.index()].contains(key);
        let belongs_here = out.disk().cluster.as_ref().is_none_or(is_owned_here);
        if !belongs_here && !self.pending.put(key) {
            self.set_timer(out);
        }
        if acknowledged {
            out.send(from, Message::TransferAck(transfer));
        }
    }

    pub fn on_ack(&mut self, transfer: Transfer, out: &mut Outbox<'_, Node>) {
        let Transfer {
            key: KeyId(key),
            epoch,
        } = transfer;
        if epoch == out.disk().epoch() && self.pending.contains(key) {
            self.delete(key, out);
        }
    }

    /// Sets the timer for the next fetch, if this node lacks keys that have other replicas.
    fn repair_after(&mut self, wait: Span, out: &mut Outbox<'_, Node>) {
        let disk = out.disk();
        let lacks_keys = |Cluster { nodes, .. }: &Cluster| {
            nodes.replication > 1 && !nodes.owned[self.id.index()].is_subset(&disk.held)
        };
        if disk.cluster.as_ref().is_some_and(lacks_keys) {
            let timer = (self.repair.timer).filter(|timer| out.reset_timer(*timer, wait));
            self.repair.timer = timer.or_else(|| Some(out.set_timer(Timer::Repair, wait)));
        }
    }

    /// Asks another replica for the next key that is missing here.
    pub fn repair(&mut self, out: &mut Outbox<'_, Node>) {
        self.repair.timer = None;
        let cluster = out.disk().cluster.clone();
        let Some(Cluster { nodes, .. }) = cluster.filter(|current| current.nodes.replication > 1)
        else {
            return;
        };
        let owned_keys = &nodes.owned[self.id.index()];
        let held = &out.disk().held;
        let mut unasked = self.repair.cursor..owned_keys.len();
        let Some(key) = unasked.find(|key| owned_keys.contains(*key) && !held.contains(*key))
        else {
            self.repair.cursor = 0;
            self.repair.pass += 1;
            return self.repair_after(RETRY_AFTER, out);
        };
        self.repair.cursor = key + 1;
        let mut others = nodes
            .replicas_of(key)
            .iter()
            .filter(|replica| **replica != self.id);
        if let Some(other) = others.nth(self.repair.pass % (nodes.replication - 1)) {
            out.send(other.node(), Message::Fetch { key: KeyId(key) });
        }
        let gap = out.config().settings.transfer_gap.scaled(out.slowness());
        self.repair_after(gap, out);
    }

    pub fn on_copy(&self, KeyId(key): KeyId, out: &mut Outbox<'_, Node>) {
        let is_owned_here = |cluster: &Cluster| cluster.nodes.owned[self.id.index()].contains(key);
        if out.disk().cluster.as_ref().is_some_and(is_owned_here) && !out.disk().held.contains(key)
        {
            write_key(out, key, true);
        }
    }

    fn delete(&mut self, key: usize, out: &mut Outbox<'_, Node>) {
        self.pending.remove(key);
        write_key(out, key, false);
        if !self.has_pending() {
            let cluster = out.disk().cluster.as_ref();
            let is_member = cluster.is_some_and(|cluster| cluster.nodes.has(self.id));
            let state = if is_member {
                "holds only keys of its own"
            } else {
                "is empty and leaves"
            };
            out.note(|| format!("{} {state}", self.id.long_name()));
        }
    }
}

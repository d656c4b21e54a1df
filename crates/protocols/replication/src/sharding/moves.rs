//! Tracks which nodes hold which keys, what has moved since the last change, and whether a key is
//! lost, by scanning the disks after every write.

use std::cell::OnceCell;
use std::rc::Rc;

use faultline_runtime::{Curve, Elapsed};
use faultline_sim::{Time, World};
use faultline_view::Label;

use super::census::Census;
use super::events::Narrator;
use super::placement::{Edit, Key, KeySet, Placement, STORES_MAX, StoreId};
use super::process::{CLIENT, Cluster, Disk, Node};
use super::totals::Alternative;

/// A change of the list of nodes.
#[derive(Clone)]
pub struct Change {
    pub at: Time,
    /// The node that joins, leaves or gets another weight.
    pub node: StoreId,
    pub edit: Edit,
    /// The placement before the change.
    pub before: Rc<Placement>,
    /// Each storage node's keys before the change; see [`holders`].
    pub held: Rc<[KeySet]>,
    /// The shares of keys that other strategies would move in this change. Computed on first use
    /// and shared by all checkpoints, because that places every key again.
    pub(super) alternatives: Rc<OnceCell<Vec<Alternative>>>,
}

/// The sharding system, and the history that its views and metrics need.
#[derive(Clone)]
pub struct Sharding {
    /// The key that `locate` has marked, until the next `lookup`.
    pub(super) located: Option<Key>,
    /// Whether the list of nodes has changed since the last `lookup`.
    pub(super) is_lookup_stale: bool,
    pub(super) narrator: Narrator,
    /// The current list of nodes.
    cluster: Cluster,
    /// The last change.
    pub change: Option<Change>,
    /// The time and command of every change.
    pub changes: Vec<(Time, Label)>,
    /// Whether a change is planned that has not come yet.
    pub awaits_change: bool,
    /// The count of disk writes at the last scan.
    writes: u64,
    census: Census,
    /// Keys whose holder differs from the one before the last change.
    pub moved: usize,
    /// The history of `moved`.
    pub moved_over_time: Curve,
    /// Keys that their owner lacks, or that another node still holds.
    pub misplaced: usize,
    /// Keys that no disk holds.
    pub lost: usize,
    /// The time from the last change until every key was with its owner.
    pub moving: Elapsed,
}

impl Sharding {
    /// The state of a run that starts with these nodes.
    pub fn new(nodes: Rc<Placement>, awaits_change: bool) -> Self {
        Self {
            cluster: Cluster { epoch: 1, nodes },
            change: None,
            changes: Vec::new(),
            awaits_change,
            located: None,
            is_lookup_stale: false,
            narrator: Narrator::default(),
            writes: 0,
            census: Census::default(),
            moved: 0,
            moved_over_time: Curve::default(),
            misplaced: 0,
            lost: 0,
            moving: Elapsed::default(),
        }
    }

    /// The current placement.
    pub fn nodes(&self) -> &Placement {
        self.shared_nodes()
    }

    pub(super) fn shared_nodes(&self) -> &Rc<Placement> {
        &self.cluster.nodes
    }

    /// Whether the last change moves more than half of the keys, counting those yet to move.
    pub(super) fn moves_most(&self) -> bool {
        let before = self.change.iter().flat_map(|change| change.held.iter());
        let gains = self.nodes().owned.iter().zip(before);
        let moving: usize = gains
            .map(|(owned, held)| owned.difference_count(held))
            .sum();
        moving * 2 > self.nodes().copy_count()
    }

    /// A clause that warns of a badly uneven load, such as "node A owns no keys". None if the last
    /// change moves most keys, since the warning is only to stop a small move from looking like a
    /// success.
    pub(super) fn imbalance(&self) -> Option<String> {
        super::imbalance::imbalance(self.nodes()).filter(|_| !self.moves_most())
    }

    /// Recounts the keys, if a disk has been written since the last scan.
    pub fn scan_disks(&mut self, world: &World<Node>) {
        let now = world.now();
        let writes = world.counter("disk_writes");
        if writes == self.writes {
            return;
        }
        self.writes = writes;
        if let Some(cluster) = &world.disk(CLIENT).cluster
            && cluster.epoch > self.cluster.epoch
        {
            self.on_change(world, cluster.clone());
        }
        self.count(world);
        self.narrate_moves(now);
        self.moved_over_time.record(now, self.moved as f64);
        if self.misplaced == 0 {
            self.moving.end(now);
        }
    }

    fn on_change(&mut self, world: &World<Node>, cluster: Cluster) {
        let now = world.now();
        let before = std::mem::replace(&mut self.cluster, cluster).nodes;
        let joined = self.nodes().members.iter().find(|node| !before.has(**node));
        let left = before.members.iter().find(|node| !self.nodes().has(**node));
        let is_reweighted = |node: &&StoreId| before.weight(**node) != self.nodes().weight(**node);
        let reweighted = before.members.iter().find(is_reweighted);
        if let Some(&node) = joined.or(left).or(reweighted) {
            let edit = match (before.weight(node), self.nodes().weight(node)) {
                (0, _) => Edit::Join,
                (_, 0) => Edit::Leave,
                (_, weight) => Edit::Weigh(weight),
            };
            self.changes.push((now, edit.command(node).into()));
            self.change = Some(Change {
                at: now,
                node,
                edit,
                held: holders(world, &before).into(),
                before,
                alternatives: Rc::default(),
            });
        }
        self.census = Census::default();
        self.awaits_change = false;
        self.is_lookup_stale = true;
        self.moving.begin(now);
    }

    /// Updates the counts of moved, lost and misplaced keys.
    fn count(&mut self, world: &World<Node>) {
        let nodes = &self.cluster.nodes;
        let keys = nodes.key_count();
        let all = nodes.copy_count();
        for (node, disk) in stores(world) {
            let owned_keys = &nodes.owned[node.index()];
            let previous_keys = self
                .change
                .as_ref()
                .map_or(owned_keys, |change| &change.held[node.index()]);
            self.census.update(
                node,
                world.incarnation(node.node()),
                disk,
                owned_keys,
                previous_keys,
            );
        }
        let Census { copies, placed, .. } = self.census;
        self.moved = self.census.moved;
        self.lost = keys - self.census.stored;
        // Keys that their owner lacks, and copies that are still elsewhere.
        let missing = all - placed;
        self.misplaced = missing.max((copies + missing).saturating_sub(all));
    }
}

/// The storage nodes with their disks, in order.
pub fn stores(world: &World<Node>) -> impl Iterator<Item = (StoreId, &Disk)> {
    let ids = world.ids();
    ids.filter_map(|id| Some((StoreId::of(id)?, world.disk(id))))
}

/// The keys that count towards each storage node's load. During a move a key can be on extra disks,
/// so it counts for those of its assigned replicas that have it or, if none does, for the first
/// node that has it. These nodes are the key's *holders*.
pub fn holders(world: &World<Node>, nodes: &Placement) -> Vec<KeySet> {
    let mut held = vec![KeySet::with_capacity(nodes.key_count()); STORES_MAX.into()];
    let mut assigned = held[0].clone();
    for (node, disk) in stores(world) {
        held[node.index()].union_with(&disk.held);
        held[node.index()].intersect_with(&nodes.owned[node.index()]);
        assigned.union_with(&held[node.index()]);
    }
    for (node, disk) in stores(world) {
        let mut others = disk.held.clone();
        others.difference_with(&assigned);
        assigned.union_with(&others);
        held[node.index()].union_with(&others);
    }
    held
}

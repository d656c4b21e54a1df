//! Checks the five safety properties of the paper's figure 3, and liveness: a leader is elected
//! while a majority can communicate.

mod matching;

use faultline_runtime::SharedVec;
use faultline_sim::{NodeId, Time, World};

use super::log::{Entry, EntryId, Update};
use super::process::{Disk, Node};
use super::server::{Role, Server};
use matching::{Matching, Replica};

/// The history needed to check the safety properties across all nodes.
#[derive(Clone, Debug, Default)]
pub struct Safety {
    /// The leader of each term, sorted by term.
    leaders: Vec<(u32, NodeId)>,
    /// The applied entries in log order, each with the term in which it was committed. `None` for
    /// an entry that a snapshot replaced before it could be observed.
    applied: SharedVec<Option<(Entry, u32)>>,
    /// Each node's state at the previous observation.
    seen: Vec<Observation>,
    /// Each log's last entry at the previous observation. Its id would not be enough, because an
    /// entry that is overwritten in the same term keeps its id.
    tails: Vec<Option<Entry>>,
    matching: Matching,
    pub broken: Broken,
}

/// A node's state at one observation.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Observation {
    last: EntryId,
    applied: u32,
    /// The node's term, if it is a leader.
    leader_term: Option<u32>,
}

/// Whether each of the properties is broken.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Broken {
    pub election_safety: bool,
    pub leader_append_only: bool,
    pub log_matching: bool,
    pub leader_completeness: bool,
    pub state_machine_safety: bool,
}

/// How many election timeouts may pass without a leader while a majority can communicate. The limit
/// is generous, because many messages may be lost.
pub const LEADERLESS_MAX: f64 = 20.0;

/// Whether a cluster that could have a leader gets one.
#[derive(Clone, Copy, Debug, Default)]
pub struct Liveness {
    /// Since when there has been no leader although one could be elected.
    idle_since: Option<Time>,
    pub is_broken: bool,
}

impl Liveness {
    pub fn observe(&mut self, world: &World<Node>, has_leader: bool) {
        if has_leader || !servers(world).any(|(id, ..)| can_lead(world, id)) {
            self.idle_since = None;
            return;
        }
        let idle = world
            .now()
            .since(*self.idle_since.get_or_insert(world.now()));
        self.is_broken |= idle > world.config().election_timeout.scaled(LEADERLESS_MAX);
    }
}

/// Whether a node is a voter and can exchange messages with a majority of running voters.
fn can_lead(world: &World<Node>, id: NodeId) -> bool {
    let disk = world.disk(id);
    let network = world.network();
    let members = disk.log.members();
    let is_reachable =
        |other| world.is_up(other) && !network.is_cut(id, other) && !network.is_cut(other, id);
    let voters = members.voters.iter();
    let reachable = voters
        .filter(|voter| world.disk(voter.node).id == Some(voter.disk) && is_reachable(voter.node));
    disk.id.is_some_and(|disk| members.has_voter(id, disk))
        && reachable.count() >= members.majority()
}

fn servers(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Server, &Disk)> {
    super::servers(world).map(|(id, server)| (id, server, world.disk(id)))
}

impl Safety {
    /// Checks the nodes whose state has changed since the previous observation.
    pub fn observe(&mut self, world: &World<Node>) {
        self.seen
            .resize(world.node_count() as usize, Observation::default());
        self.tails.resize(self.seen.len(), None);
        for (id, server, disk) in servers(world) {
            let now = Observation {
                last: disk.log.last(),
                applied: server.last_applied,
                leader_term: matches!(server.role, Role::Leader(_)).then_some(disk.current_term),
            };
            let before = std::mem::replace(&mut self.seen[id.index()], now);
            let tail = &mut self.tails[id.index()];
            let is_rewritten = disk
                .log
                .entry(before.last.index)
                .is_some_and(|entry| Some(entry) != tail.as_ref());
            if before == now && !is_rewritten {
                continue;
            }
            *tail = disk.log.entries.last().cloned();
            if now.leader_term != before.leader_term {
                self.check_leader(id, now, disk);
            } else if now.leader_term.is_some() {
                let has_previous_last = disk
                    .log
                    .id_at(before.last.index)
                    .is_none_or(|id| id == before.last);
                self.broken.leader_append_only |=
                    now.last < before.last || !has_previous_last || is_rewritten;
            }
            if now.last != before.last || is_rewritten {
                self.check_log(id, world);
            }
            self.check_applied(before.applied, now.applied, disk);
        }
    }

    fn check_log(&mut self, id: NodeId, world: &World<Node>) {
        let replica = |node| Replica {
            node,
            incarnation: world.incarnation(node),
            log: &world.disk(node).log,
        };
        let mut others = servers(world).map(|(other, ..)| replica(other));
        self.broken.log_matching = self.broken.log_matching
            || !others.all(|other| self.matching.holds(replica(id), other));
    }

    fn check_leader(&mut self, id: NodeId, now: Observation, disk: &Disk) {
        let Some(term) = now.leader_term else { return };
        match self.leaders.binary_search_by_key(&term, |(term, _)| *term) {
            Ok(found) => self.broken.election_safety |= self.leaders[found].1 != id,
            Err(gap) => self.leaders.insert(gap, (term, id)),
        }
        // A leader must have every entry that was committed up to its term. Delayed votes can elect
        // a leader of an old term, which lacks later entries but can do no harm.
        let has_entry = |(index, applied): (u32, &Option<(Entry, u32)>)| match applied {
            Some((entry, committed_in)) if *committed_in <= term => {
                disk.log.entry(index) == Some(entry)
            }
            _ => true,
        };
        let compacted = disk.log.snapshot.last.index;
        let applied = self.applied.iter_from(compacted as usize);
        self.broken.leader_completeness |= !(compacted + 1..).zip(applied).all(has_entry);
    }

    /// No two nodes apply different entries at one index.
    fn check_applied(&mut self, before: u32, now: u32, disk: &Disk) {
        while self.applied.len() < now as usize {
            self.applied.push(None);
        }
        for index in before + 1..=now {
            let Some(entry) = disk.log.entry(index) else {
                continue;
            };
            let (known, _) = self.applied[index as usize - 1]
                .get_or_insert_with(|| (entry.clone(), disk.current_term));
            self.broken.state_machine_safety |= known != entry;
        }
    }

    /// The command applied at an index, counted from 1.
    pub fn applied(&self, index: usize) -> Option<&Update> {
        let (entry, _) = self.applied.get(index - 1)?.as_ref()?;
        Some(&entry.update)
    }

    /// The approximate size of a clone, which shares the applied entries.
    pub fn size_bytes(&self) -> usize {
        size_of_val(&*self.leaders) + size_of_val(&*self.seen)
    }
}

//! What must never happen, whatever fails: the five properties of the paper's figure 3; and that
//! somebody leads while most can talk.

mod matching;

use faultline_runtime::SharedVec;
use faultline_sim::{NodeId, Time, World};

use super::log::{Entry, EntryId, Update};
use super::process::{Disk, Node};
use super::server::{Role, Server};
use matching::{Matching, Replica};

/// What was seen of a run, to judge it by.
#[derive(Clone, Debug, Default)]
pub struct Safety {
    /// Who led in which term, by term.
    leaders: Vec<(u32, NodeId)>,
    /// What was applied, the first entry first, with the term in which it was committed; none where
    /// a snapshot had its place at once.
    applied: SharedVec<Option<(Entry, u32)>>,
    /// What each node looked like the last time.
    seen: Vec<Seen>,
    /// The last entry of each log then: overwritten in the same term, it would keep its id.
    tails: Vec<Option<Entry>>,
    matching: Matching,
    /// Which properties are broken.
    pub broken: Broken,
}

/// A node as it was.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Seen {
    last: EntryId,
    applied: u32,
    /// The term in which it leads.
    leads: Option<u32>,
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

/// For how many election time-outs there may be no leader while most can talk. It is much, for many
/// messages may be lost.
pub const LEADERLESS_MAX: f64 = 20.0;

/// Whether a cluster that could have a leader gets one.
#[derive(Clone, Copy, Debug, Default)]
pub struct Liveness {
    /// Since when nobody leads although somebody could.
    idle_since: Option<Time>,
    pub is_broken: bool,
}

impl Liveness {
    pub fn observe(&mut self, world: &World<Node>, somebody_leads: bool) {
        if somebody_leads || !servers(world).any(|(id, ..)| can_lead(world, id)) {
            self.idle_since = None;
            return;
        }
        let idle = world
            .now()
            .since(*self.idle_since.get_or_insert(world.now()));
        self.is_broken |= idle > world.config().election_timeout.scaled(LEADERLESS_MAX);
    }
}

/// Whether a node and most voters run and hear each other.
fn can_lead(world: &World<Node>, id: NodeId) -> bool {
    let (disk, network) = (world.disk(id), world.network());
    let members = disk.log.members();
    let hears =
        |other| world.is_up(other) && !network.is_cut(id, other) && !network.is_cut(other, id);
    let voters = members.voters.iter();
    let heard =
        voters.filter(|voter| world.disk(voter.node).id == Some(voter.disk) && hears(voter.node));
    disk.id.is_some_and(|disk| members.has_voter(id, disk)) && heard.count() >= members.majority()
}

fn servers(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Server, &Disk)> {
    super::servers(world).map(|(id, server)| (id, server, world.disk(id)))
}

impl Safety {
    /// Looks at what has changed.
    pub fn observe(&mut self, world: &World<Node>) {
        self.seen
            .resize(world.node_count() as usize, Seen::default());
        self.tails.resize(self.seen.len(), None);
        for (id, server, disk) in servers(world) {
            let now = Seen {
                last: disk.log.last(),
                applied: server.last_applied,
                leads: matches!(server.role, Role::Leader(_)).then_some(disk.term),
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
            if now.leads != before.leads {
                self.look_at_leader(id, now, disk);
            } else if now.leads.is_some() {
                let is_kept = disk
                    .log
                    .id_at(before.last.index)
                    .is_none_or(|one| one == before.last);
                self.broken.leader_append_only |=
                    now.last < before.last || !is_kept || is_rewritten;
            }
            if now.last != before.last || is_rewritten {
                self.look_at_log(id, world);
            }
            self.look_at_applied(before.applied, now.applied, disk);
        }
    }

    fn look_at_log(&mut self, id: NodeId, world: &World<Node>) {
        let replica = |node| Replica {
            node,
            life: world.life(node),
            log: &world.disk(node).log,
        };
        let mut others = servers(world).map(|(other, ..)| replica(other));
        self.broken.log_matching = self.broken.log_matching
            || !others.all(|other| self.matching.holds(replica(id), other));
    }

    fn look_at_leader(&mut self, id: NodeId, now: Seen, disk: &Disk) {
        let Some(term) = now.leads else { return };
        match self.leaders.binary_search_by_key(&term, |(of, _)| *of) {
            Ok(found) => self.broken.election_safety |= self.leaders[found].1 != id,
            Err(gap) => self.leaders.insert(gap, (term, id)),
        }
        // It has all that was committed up to its term. Votes that come late make a leader of an old
        // term, who lacks what came after and can do no harm.
        let has = |(index, applied): (u32, &Option<(Entry, u32)>)| match applied {
            Some((entry, committed_in)) if *committed_in <= term => {
                disk.log.entry(index) == Some(entry)
            }
            _ => true,
        };
        let compacted = disk.log.snapshot.last.index;
        let applied = self.applied.iter_from(compacted as usize);
        self.broken.leader_completeness |= !(compacted + 1..).zip(applied).all(has);
    }

    /// No two nodes apply different entries at one index.
    fn look_at_applied(&mut self, before: u32, now: u32, disk: &Disk) {
        while self.applied.len() < now as usize {
            self.applied.push(None);
        }
        for index in before + 1..=now {
            let Some(entry) = disk.log.entry(index) else {
                continue;
            };
            let (known, _) =
                self.applied[index as usize - 1].get_or_insert_with(|| (entry.clone(), disk.term));
            self.broken.state_machine_safety |= known != entry;
        }
    }

    /// What was applied at an index, from 1.
    pub fn applied(&self, index: usize) -> Option<&Update> {
        let (entry, _) = self.applied.get(index - 1)?.as_ref()?;
        Some(&entry.update)
    }

    /// About how many bytes a clone takes, which shares what was applied.
    pub fn size_bytes(&self) -> usize {
        size_of_val(&*self.leaders) + size_of_val(&*self.seen)
    }
}

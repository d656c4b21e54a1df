//! Which shard or cache node has a key, as members join over time.

use std::cell::Cell;

use faultline_replication::sharding::hashing::{Hash, Placer, Strategy};
use faultline_sim::Time;

use crate::design::settings;

/// How many keys have their owners cached. These are the lowest keys, which are the most popular.
const CACHED_KEYS: usize = 1 << 14;

/// The assignment of keys to members over time. Each time that members join starts a new *stage*,
/// with an assignment of its own.
pub(crate) struct Placement {
    strategy: Strategy,
    /// When each member joins, in that order.
    members: Vec<(Time, usize)>,
    stages: Vec<(Time, Placer)>,
    /// A cache, by key, of the stage in which the key was last looked up (counted from 1) and its
    /// owner then. Every request asks several times, and searching the ring is slow.
    owners: Box<[Cell<(u8, u8)>; CACHED_KEYS]>,
}

impl Placement {
    pub fn new(
        rule: settings::Placement,
        virtual_nodes: u32,
        mut members: Vec<(Time, usize)>,
    ) -> Self {
        let strategy = match rule {
            settings::Placement::Modulo => Strategy::Modulo,
            settings::Placement::Ring => Strategy::Ring,
        };
        members.sort_by_key(|(at, _)| *at);
        let mut stages = Vec::new();
        let mut count = 0;
        for joining in members.chunk_by(|member, other| member.0 == other.0) {
            count += joining.len();
            // Members are hashed by number, or renaming a part would move its keys.
            let names = (1..=count).map(|number| format!("Node {number}"));
            stages.push((
                joining[0].0,
                Placer::new(strategy, names.collect(), virtual_nodes),
            ));
        }
        Self {
            strategy,
            members,
            stages,
            owners: Box::new([const { Cell::new((0, 0)) }; CACHED_KEYS]),
        }
    }

    pub fn last_stage(&self) -> u16 {
        self.stages.len() as u16 - 1
    }

    pub fn stage_at(&self, now: Time) -> u16 {
        self.stages[1..]
            .iter()
            .take_while(|(from, _)| *from <= now)
            .count() as u16
    }

    pub fn owner(&self, stage: u16, key: u32) -> usize {
        if let [(_, only)] = self.members[..] {
            return only;
        }
        let uncached = Cell::new((0, 0));
        let cached = self.owners.get(key as usize).unwrap_or(&uncached);
        if u16::from(cached.get().0) != stage + 1 {
            let (_, placer) = &self.stages[usize::from(stage)];
            let (_, owner) = self.members[placer.owner(Hash::of_key(key.into())) as usize];
            // A design's limits keep both within a byte.
            cached.set((stage as u8 + 1, owner as u8));
        }
        cached.get().1.into()
    }

    pub fn owner_at(&self, now: Time, key: u32) -> usize {
        self.owner(self.stage_at(now), key)
    }

    pub fn joins_at(&self, member: usize) -> Time {
        let found = self.members.iter().find(|(_, other)| *other == member);
        found.map_or(Time::ZERO, |(at, _)| *at)
    }

    /// The members from which `member` may receive keys in a stage. On a ring, only a member that
    /// has just joined receives any.
    pub fn sources(&self, stage: u16, member: usize) -> impl Iterator<Item = usize> {
        let start = self.stages[usize::from(stage)].0;
        let joined = self.joins_at(member);
        let receives = joined == start || joined < start && self.strategy == Strategy::Modulo;
        let members = self.members.iter();
        members.filter_map(move |&(at, other)| {
            (receives && at < start && other != member).then_some(other)
        })
    }
}

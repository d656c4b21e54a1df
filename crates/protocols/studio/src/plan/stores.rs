//! The stores: the places where a write can end up, each of which is audited separately.

use faultline_sim::Time;

use super::{PartPlan, Placement};
use crate::design::{Design, Kind, settings};

/// A store: a database, a router with its shards, or an outside service. A queue also counts as
/// one, for the messages that its consumers store nowhere.
pub(crate) struct StorePlan {
    pub part: usize,
    /// Which database has each key, if it has databases.
    pub shards: Option<Placement>,
}

/// A set of indices into a plan's stores.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) struct Stores(u64);

const _: () = assert!(crate::design::limits::PARTS_MAX <= u64::BITS as usize);

impl Stores {
    pub fn of(store: Option<u8>) -> Self {
        Self(store.map_or(0, |store| 1 << store))
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub fn contains(self, store: u8) -> bool {
        self.overlaps(Self::of(Some(store)))
    }

    pub fn include(&mut self, other: Self) {
        self.0 |= other.0;
    }

    pub fn among(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    pub fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    pub fn overlaps(self, other: Self) -> bool {
        !self.among(other).is_empty()
    }

    pub fn iter(mut self) -> impl Iterator<Item = u8> {
        std::iter::from_fn(move || {
            let lowest = self.0.trailing_zeros() as u8;
            self.0 &= self.0.checked_sub(1)?;
            Some(lowest)
        })
    }
}

/// Numbers the stores, and records in each part the store to which it belongs.
pub(super) fn number(design: &Design, parts: &mut [PartPlan]) -> Vec<StorePlan> {
    let mut heads = design.stores();
    heads.extend(design.parts_of(Kind::Outside));
    heads.extend(design.parts_of(Kind::Queue));
    for (index, part) in parts.iter_mut().enumerate() {
        let head = design.store_of(index).unwrap_or(index);
        part.store = heads
            .iter()
            .position(|&other| other == head)
            .map(|store| store as u8);
    }
    let plan = |part| StorePlan {
        part,
        shards: shard_placement(design, parts, part),
    };
    heads.into_iter().map(plan).collect()
}

/// The stores to which the parts of one kind belong.
pub(super) fn of_kind(parts: &[PartPlan], kind: Kind) -> Stores {
    let mut stores = Stores::default();
    for part in parts.iter().filter(|part| part.kind == kind) {
        stores.include(Stores::of(part.store));
    }
    stores
}

fn shard_placement(design: &Design, parts: &[PartPlan], head: usize) -> Option<Placement> {
    match parts[head].kind {
        Kind::Database => Some(Placement::new(
            settings::Placement::Modulo,
            1,
            vec![(Time::ZERO, head)],
        )),
        Kind::Router => {
            let shards = design
                .outgoing(head)
                .map(|index| design.connections[index].to);
            let members =
                shards.filter_map(|part| Some((Time::ZERO + parts[part].database?.joins_at, part)));
            let router = settings::Router::read(&design.parts[head].settings);
            Some(Placement::new(
                router.placement,
                router.virtual_nodes,
                members.collect(),
            ))
        }
        _ => None,
    }
}

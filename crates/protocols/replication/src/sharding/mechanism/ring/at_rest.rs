//! Builds a ring drawing without a simulation, with every key already on its owner, for the picture
//! of a hash function's quality.

use super::{Arc, DOTS_MAX, Dot, Hash, Ring, STORES_MAX, StoreId};
use crate::sharding::hashing::Placer;

impl Ring {
    /// The ring of a placer whose nodes are A, B and so on. `turn` says where a hash lies on it.
    pub fn at_rest(placer: &Placer, keys: &[Hash], turn: &dyn Fn(Hash) -> f32) -> Self {
        let points = placer.points();
        let mut from = turn(points[points.len() - 1].hash) - 1.0;
        let mut shares = [0.0; STORES_MAX as usize];
        let mut arcs = Vec::new();
        for point in points {
            let to = turn(point.hash);
            let owner = StoreId(point.owner as u8);
            shares[owner.index()] += f64::from(to - from);
            arcs.push(Arc {
                from,
                to,
                owner,
                before: owner,
                keys: 0,
                arrived: 0,
            });
            from = to;
        }
        let keys_per_dot = keys.len().div_ceil(DOTS_MAX).max(1);
        // Pick a pseudo-random key from each group. Always picking the first would sample every
        // tenth key, say, and those all end in the same digit.
        let dot = |(index, group): (usize, &[Hash])| {
            let hash = group[Hash::of_key(index as u64).modulo(group.len() as u32) as usize];
            Dot {
                turn: turn(hash),
                holder: Some(StoreId(placer.owner(hash) as u8)),
                stays: false,
            }
        };
        Self {
            arcs,
            dots: keys.chunks(keys_per_dot).enumerate().map(dot).collect(),
            keys_per_dot,
            markers: Vec::new(),
            shares,
            is_settled: true,
        }
    }

    /// How many keys a dot stands for.
    pub fn keys_per_dot(&self) -> usize {
        self.keys_per_dot
    }
}

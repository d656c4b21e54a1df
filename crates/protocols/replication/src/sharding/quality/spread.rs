//! How evenly the keys lie on the nodes.

use super::chance::Loads;
use super::{BORDERLINE_FACTOR, FALSE_ALARM_RATE};

/// The ring and modulo hashing each get half of the false-alarm rate, because the playground judges
/// them as one test.
pub(super) const SPREAD_FALSE_ALARM_RATE: f64 = FALSE_ALARM_RATE / 2.0;

/// The keys on each node, beside what chance allows.
#[derive(Clone, Debug, PartialEq)]
pub struct Spread {
    /// Each node's name, such as "A", and how many keys it has.
    pub loads: Vec<(String, u32)>,
    /// An equal share of the keys.
    pub fair: f64,
    /// The fewest and the most keys that a random function would give a node.
    pub by_chance: [u32; 2],
    is_good: bool,
    /// Whether the spread fails so narrowly that it may just be bad luck.
    pub(super) is_borderline: bool,
}

impl Spread {
    /// Judges at least one node, all of equal weight. On a ring, give each node's number of virtual
    /// nodes, whose random positions add to the variation.
    pub fn new(loads: Vec<(String, u32)>, virtual_nodes: Option<u32>) -> Self {
        let counts: Vec<u32> = loads.iter().map(|(_, load)| *load).collect();
        let (keys, nodes) = (counts.iter().sum(), counts.len() as u32);
        let chance = |false_alarms| Loads::new(keys, nodes, virtual_nodes, false_alarms);
        let usual = chance(SPREAD_FALSE_ALARM_RATE);
        let is_good = usual.explains(&counts);
        Self {
            loads,
            fair: f64::from(keys) / f64::from(nodes),
            by_chance: usual.limits,
            is_good,
            is_borderline: !is_good
                && chance(SPREAD_FALSE_ALARM_RATE * BORDERLINE_FACTOR).explains(&counts),
        }
    }

    /// The node with the most keys, and their number.
    pub fn fullest(&self) -> (&str, u32) {
        let fullest = self.loads.iter().rev().max_by_key(|(_, load)| *load);
        fullest.map_or(("", 0), |(node, load)| (node, *load))
    }

    /// The node with the fewest keys, and their number.
    pub fn emptiest(&self) -> (&str, u32) {
        let emptiest = self.loads.iter().min_by_key(|(_, load)| *load);
        emptiest.map_or(("", 0), |(node, load)| (node, *load))
    }

    /// How many keys there are.
    pub fn total(&self) -> u32 {
        self.loads.iter().map(|(_, load)| load).sum()
    }

    /// The fullest node's load, as a multiple of its fair share.
    pub fn max_over_mean(&self) -> f64 {
        f64::from(self.fullest().1) / self.fair
    }

    /// Whether a node has more keys than chance explains.
    pub fn is_overloaded(&self) -> bool {
        self.fullest().1 > self.by_chance[1]
    }

    /// Whether a node has fewer keys than chance explains.
    pub fn is_underloaded(&self) -> bool {
        self.emptiest().1 < self.by_chance[0]
    }

    /// Whether chance explains each load, and all of them together.
    pub fn is_good(&self) -> bool {
        self.is_good
    }

    /// Whether there are enough keys for an uneven spread to stand out from chance.
    pub fn is_conclusive(&self) -> bool {
        self.loads.len() > 1 && self.by_chance[0] > 0 || !self.is_good()
    }
}

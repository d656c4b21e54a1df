//! How evenly the keys lie on the nodes.

/// How many standard deviations a node's load may be from its fair share.
const DEVIATIONS: f64 = 3.7;

/// The keys on each node, beside what chance allows.
#[derive(Clone, Debug, PartialEq)]
pub struct Spread {
    /// Each node's name, such as "A", and how many keys it has.
    pub loads: Vec<(String, u32)>,
    /// An equal share of the keys.
    pub fair: f64,
    /// The fewest and the most keys that a random function would give a node.
    pub by_chance: [u32; 2],
}

impl Spread {
    /// Judges at least one node, all of equal weight. On a ring, give each node's number of virtual
    /// nodes, whose random positions add to the variation.
    pub fn new(loads: Vec<(String, u32)>, virtual_nodes: Option<u32>) -> Self {
        let keys: f64 = loads.iter().map(|(_, load)| f64::from(*load)).sum();
        let nodes = loads.len() as f64;
        let fair = keys / nodes;
        // A load is binomial with modulo hashing, and beta-binomial on a ring.
        let ring = virtual_nodes.map_or(0.0, |points| {
            (keys - 1.0) / (nodes * f64::from(points) + 1.0)
        });
        let margin = DEVIATIONS * libm::sqrt(fair * (1.0 - 1.0 / nodes) * (1.0 + ring));
        // Small loads have a long upper tail, for which the square-root transform allows.
        let skew = margin * margin / (4.0 * fair);
        let by_chance = [libm::ceil(fair - margin), (fair + margin + skew).min(keys)];
        Self {
            loads,
            fair,
            by_chance: by_chance.map(|load| load as u32),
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

    /// Whether every load is one that chance could give.
    pub fn is_good(&self) -> bool {
        !self.is_overloaded() && self.emptiest().1 >= self.by_chance[0]
    }

    /// Whether there are enough keys for an uneven spread to stand out from chance.
    pub fn is_conclusive(&self) -> bool {
        self.loads.len() > 1 && self.by_chance[0] > 0 || !self.is_good()
    }
}

//! Statistical limits on the counts that a truly random hash function would give.

/// With at most this many keys, the limit for the joint test of all nodes' loads is computed
/// exactly, by enumerating every way to split the keys among the nodes. There are under 40,000.
const ENUMERATED_KEYS: u32 = 40;
/// Loads are tested twice: each node against its own limits, and all nodes jointly. This is the
/// false-alarm rate of the per-node limits, relative to that of the joint test. They add little to
/// the total rate, because the joint test raises most of the same alarms.
const SINGLE_SHARE: f64 = 0.4;

/// The loads that chance explains, on nodes of equal weight.
///
/// Loads are multinomial with modulo hashing. On a ring, the nodes' shares are themselves random,
/// which makes the loads Dirichlet-multinomial, with the number of virtual nodes as the parameter.
pub(super) struct Loads {
    keys: u32,
    nodes: u32,
    virtual_nodes: Option<f64>,
    /// The fewest and the most keys on any one node.
    pub limits: [u32; 2],
    deviance_max: f64,
}

impl Loads {
    /// Computes limits that a random function's loads exceed with a probability of about
    /// `false_alarms`.
    pub fn new(keys: u32, nodes: u32, virtual_nodes: Option<u32>, false_alarms: f64) -> Self {
        let mut loads = Self {
            keys,
            nodes,
            virtual_nodes: virtual_nodes.map(f64::from),
            limits: [keys; 2],
            deviance_max: f64::INFINITY,
        };
        if nodes > 1 && keys > 0 {
            loads.limits = loads.node_limits(false_alarms * SINGLE_SHARE / f64::from(2 * nodes));
            loads.deviance_max = if keys <= ENUMERATED_KEYS {
                loads.exact_deviance_max(false_alarms)
            } else {
                loads.approximate_deviance_max(false_alarms)
            };
        }
        loads
    }

    /// Whether chance explains each of these loads, and all of them together.
    pub fn explains(&self, loads: &[u32]) -> bool {
        let [min, max] = self.limits;
        let deviance: f64 = loads.iter().map(|load| self.deviance(*load)).sum();
        loads.iter().all(|load| (min..=max).contains(load)) && deviance <= self.deviance_max
    }

    fn fair(&self) -> f64 {
        f64::from(self.keys) / f64::from(self.nodes)
    }

    /// A node's term of the likelihood-ratio statistic for equal shares. With modulo, the sum is
    /// that of the G-test, whose far tail is more reliable than that of Pearson's chi-square.
    fn deviance(&self, load: u32) -> f64 {
        let term = |offset: f64| {
            let count = f64::from(load) + offset;
            if count > 0.0 {
                2.0 * count * libm::log(count / (self.fair() + offset))
            } else {
                0.0
            }
        };
        term(0.0) - self.virtual_nodes.map_or(0.0, term)
    }

    fn node_limits(&self, tail: f64) -> [u32; 2] {
        let (keys, nodes) = (f64::from(self.keys), f64::from(self.nodes));
        let Some(points_per_node) = self.virtual_nodes else {
            return binomial_limits(self.keys, 1.0 / nodes, tail);
        };
        // One node's load is beta-binomial.
        let others = points_per_node * (nodes - 1.0);
        let log_empty = log_rising(others, keys) - log_rising(points_per_node + others, keys);
        limits(self.keys, tail, log_empty, |load| {
            (keys - load) * (load + points_per_node) / ((load + 1.0) * (keys - load - 1.0 + others))
        })
    }

    /// The deviance is nearly chi-square after Bartlett's correction.
    fn approximate_deviance_max(&self, tail: f64) -> f64 {
        let (fair, nodes) = (self.fair(), f64::from(self.nodes));
        let ring = (self.virtual_nodes).map_or(0.0, |points| 1.0 / points - 1.0 / (fair + points));
        let correction = 1.0 + (nodes + 1.0) / (6.0 * nodes) * (1.0 / fair + ring);
        correction * chi_square_quantile(nodes - 1.0, tail)
    }

    fn exact_deviance_max(&self, tail: f64) -> f64 {
        let (keys, nodes) = (f64::from(self.keys), f64::from(self.nodes));
        let term = |load: u32| {
            let count = f64::from(load);
            let ring = (self.virtual_nodes).map_or(0.0, |points| log_rising(points, count));
            Split {
                deviance: self.deviance(load) - self.deviance(0),
                probability: libm::exp(ring - log_rising(1.0, count)),
            }
        };
        let terms: Vec<Split> = (0..=self.keys).map(term).collect();
        let log_total = (self.virtual_nodes).map_or(keys * libm::log(nodes), |points| {
            log_rising(points * nodes, keys)
        });
        let empty = Split {
            deviance: nodes * self.deviance(0),
            probability: libm::exp(log_rising(1.0, keys) - log_total),
        };
        let mut splits = Vec::new();
        empty.complete(self.keys, self.nodes, (self.keys, 0), &terms, &mut splits);
        splits.sort_unstable_by(|left, right| right.deviance.total_cmp(&left.deviance));
        let mut beyond = 0.0;
        let last_explained = splits.iter().find(|split| {
            beyond += split.probability;
            beyond > tail
        });
        // The margin allows for floating-point rounding when the same terms are summed in another
        // order.
        last_explained.map_or(f64::INFINITY, |split| split.deviance + 1e-9)
    }
}

/// Some nodes' loads, regardless of which node has which.
#[derive(Clone, Copy)]
struct Split {
    deviance: f64,
    probability: f64,
}

impl Split {
    /// Collects every way to put the remaining keys on the remaining nodes, in descending order of
    /// load. `previous` is the last load assigned, and `repeats` nodes have it so far. `terms`
    /// holds each load's contribution to a split.
    fn complete(
        self,
        keys: u32,
        nodes: u32,
        (previous, repeats): (u32, u32),
        terms: &[Self],
        splits: &mut Vec<Self>,
    ) {
        if keys == 0 {
            return splits.push(self);
        }
        for load in keys.div_ceil(nodes)..=previous.min(keys) {
            let repeats = if load == previous { repeats + 1 } else { 1 };
            let term = terms[load as usize];
            let orders = f64::from(nodes) / f64::from(repeats);
            let longer = Self {
                deviance: self.deviance + term.deviance,
                probability: self.probability * term.probability * orders,
            };
            longer.complete(keys - load, nodes - 1, (load, repeats), terms, splits);
        }
    }
}

/// The least and the greatest number of successes, leaving out at most `tail` on each side.
pub(super) fn binomial_limits(trials: u32, chance: f64, tail: f64) -> [u32; 2] {
    let count = f64::from(trials);
    limits(trials, tail, count * libm::log1p(-chance), |successes| {
        (count - successes) / (successes + 1.0) * chance / (1.0 - chance)
    })
}

/// The count that a Poisson variable with this mean exceeds in at most `tail` of all tries.
pub(super) fn poisson_limit(mean: f64, tail: f64) -> usize {
    limits(u32::MAX, tail, -mean, |count| mean / (count + 1.0))[1] as usize
}

/// The least and greatest count of a distribution, leaving out at most `tail` on each side. It sums
/// probabilities from 0, where `ratio(k)` is P(k + 1) / P(k), and works in logarithms because the
/// first terms would underflow for a large mean.
fn limits(max: u32, tail: f64, log_first: f64, ratio: impl Fn(f64) -> f64) -> [u32; 2] {
    let mut log_term = log_first;
    let mut cumulative = 0.0;
    let mut min = 0;
    for count in 0..max {
        cumulative += libm::exp(log_term);
        if cumulative <= tail {
            min = count + 1;
        } else if cumulative >= 1.0 - tail {
            return [min, count];
        }
        log_term += libm::log(ratio(count.into()));
    }
    [min, max]
}

/// The logarithm of `start × (start + 1) × …`, with `factors` factors.
fn log_rising(start: f64, factors: f64) -> f64 {
    libm::lgamma(start + factors) - libm::lgamma(start)
}

/// The value that a chi-square variable exceeds with probability `tail`, by the approximation of
/// Wilson and Hilferty.
fn chi_square_quantile(degrees: f64, tail: f64) -> f64 {
    let (mut low, mut high) = (0.0, 10.0);
    while high - low > 1e-6 {
        let middle = (low + high) / 2.0;
        if libm::erfc(middle / std::f64::consts::SQRT_2) / 2.0 > tail {
            low = middle;
        } else {
            high = middle;
        }
    }
    let variance = 2.0 / (9.0 * degrees);
    let root = 1.0 - variance + low * libm::sqrt(variance);
    degrees * root * root * root
}

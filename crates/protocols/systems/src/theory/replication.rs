//! Formulas for the replication family.

use faultline_sim::{Span, Time};

use super::{Conditions, Formula};

pub(super) const FORMULAS: &[Formula] = &[
    Formula {
        system: "sharding",
        metric: "load_max_over_mean",
        name: "average over all hashes",
        value: |run| Some(Shards::of(run)?.max_over_mean()),
    },
    Formula {
        system: "sharding",
        metric: "keys_max",
        name: "average over all hashes",
        value: |run| Shards::of(run).map(|all| all.max_over_mean() * all.keys / all.nodes),
    },
    Formula {
        system: "sharding",
        metric: "moved_percent",
        name: "uniform hash",
        value: moved_percent,
    },
    Formula {
        system: "quorum",
        metric: "read_availability_percent",
        name: "binomial distribution",
        value: |run| {
            if run.values.bool("write_back") {
                availability(run, run.values.int("r").max(run.values.int("w")))
            } else {
                availability(run, run.values.int("r"))
            }
        },
    },
    Formula {
        system: "quorum",
        metric: "write_availability_percent",
        name: "binomial distribution",
        value: |run| availability(run, run.values.int("w")),
    },
    Formula {
        system: "gossip",
        metric: "spread_rounds",
        name: "Pittel's formula",
        value: lockstep_rounds,
    },
    Formula {
        system: "gossip",
        metric: "spread_rounds",
        name: "logistic growth",
        // The metric is rounded up, which adds half a round on average.
        value: |run| Some(logistic_rounds(run)? + 0.5),
    },
    Formula {
        system: "gossip",
        metric: "spread_ms",
        name: "logistic growth",
        value: |run| Some(logistic_rounds(run)? * run.values.span("period").as_millis_f64()),
    },
];

/// A cluster without replicas, once its keys have settled.
struct Shards {
    nodes: f64,
    keys: f64,
    /// The points on its ring, if it has one.
    points: Option<f64>,
}

impl Shards {
    fn of(run: &Conditions) -> Option<Self> {
        let values = run.values;
        let keys = match values.choice("strategy") {
            "rendezvous" => values.int("keys").min(10_000),
            _ => values.int("keys"),
        };
        // The change comes after a second, and at worst one node hands over every key.
        let settled = Time::from_millis(1_100) + values.span("transfer_gap") * keys as u64;
        let nodes = match values.choice("change") {
            "none" => values.int("nodes"),
            _ if run.until < settled => return None,
            "add" => values.int("nodes") + 1,
            _ => (values.int("nodes") - 1).max(1),
        };
        let points = (nodes * values.int("virtual_nodes")) as f64;
        let applies = run.commands.is_empty() && values.int("replicas") == 1 && keys >= 10 * nodes;
        applies.then(|| Self {
            nodes: nodes as f64,
            keys: keys as f64,
            points: (values.choice("strategy") == "ring").then_some(points),
        })
    }

    /// The expected load of the fullest node, as a multiple of the mean. The nodes' shares of a
    /// random ring follow a Dirichlet distribution: they are independent gamma variables divided by
    /// their sum. Drawing keys adds variance, which is modelled by a smaller shape parameter.
    fn max_over_mean(&self) -> f64 {
        let inflation = self
            .points
            .map_or(1.0, |points| (self.keys + points) / (1.0 + points));
        expected_maximum((self.keys / inflation - 1.0) / self.nodes, self.nodes)
    }
}

/// The mean of the largest of `count` gamma variables that each have a mean of 1.
fn expected_maximum(shape: f64, count: f64) -> f64 {
    // Integrate over the logarithm, where the density is smooth and its width is about 1 / √shape.
    let step = 0.02 / libm::sqrt(shape);
    let grid = (-600..400).map(|index| {
        let log = f64::from(index) * step;
        let value = libm::exp(log);
        (value, libm::exp(shape * (log - value + 1.0)))
    });
    let total: f64 = grid.clone().map(|(_, density)| density).sum();
    let mut below = 0.0;
    let mut mean = 0.0;
    for (value, density) in grid {
        let up_to = below + density / total;
        mean += value * (libm::pow(up_to, count) - libm::pow(below, count));
        below = up_to;
    }
    mean
}

/// The percentage of keys that a change moves. Modulo hashing keeps only one node's share in place,
/// and the other strategies move only one node's share.
fn moved_percent(run: &Conditions) -> Option<f64> {
    let before = run.values.int("nodes") as f64;
    let after = Shards::of(run)?.nodes;
    let share = 100.0 / before.max(after);
    (before != after).then(|| match run.values.choice("strategy") {
        "modulo" => 100.0 - share,
        _ => share,
    })
}

/// The chance, in percent, that at least `needed` replicas are up.
fn availability(run: &Conditions, needed: i64) -> Option<f64> {
    // The timeout must exceed two round trips at their slowest, so that only crashes make requests
    // fail.
    let is_timeout_ample = run.values.span("timeout") > Span::from_millis(60);
    if run.values.choice("scenario") != "failures" || !run.commands.is_empty() || !is_timeout_ample
    {
        return None;
    }
    let n = run.values.int("n");
    let down = run.values.float("failure_percent") / 100.0;
    let exactly = |up: i64| {
        let ways = (0..up).fold(1, |ways, taken| ways * (n - taken) / (taken + 1));
        ways as f64 * libm::pow(1.0 - down, up as f64) * libm::pow(down, (n - up) as f64)
    };
    Some((needed..=n).fold(0.0, |sum, up| sum + 100.0 * exactly(up)))
}

/// Whether one update is pushed to one peer per round for ever, with negligible latency, and the run
/// lasts for this many rounds.
fn is_plain_push(run: &Conditions, rounds: f64) -> bool {
    let values = run.values;
    let start = values.span("first_update");
    let period = values.span("period");
    run.commands.is_empty()
        && values.choice("mode") == "push"
        && values.choice("merge") == "larger"
        && values.int("fanout") == 1
        && values.int("hot_rounds") == 0
        && values.span("anti_entropy") == Span::ZERO
        && values.span("latency") * 10 <= period
        && start > Span::ZERO
        && Time::ZERO + start + period.scaled(rounds) <= run.until
}

/// The rounds that push gossip takes in lockstep: log₂ n + ln n + O(1) (Pittel, "On spreading a
/// rumor", 1987). The constant tends to about 1.18 (Daknama, Panagiotou and Reisser, "Asymptotics
/// for push on the complete graph", 2021).
fn lockstep_rounds(run: &Conditions) -> Option<f64> {
    let values = run.values;
    let nodes = values.int("nodes") as f64;
    let rounds = libm::log2(nodes) + libm::log(nodes) + 1.18;
    // The metric counts from the update, so an update that just misses a round has that round added
    // to its count.
    let phase = values.span("first_update").as_nanos() % values.span("period").as_nanos();
    let is_mid_round = Span::from_nanos(phase) >= values.span("latency") * 2;
    let applies = values.bool("lockstep") && nodes >= 10.0 && is_mid_round;
    (applies && is_plain_push(run, rounds)).then_some(rounds)
}

/// The rounds until the logistic curve leaves less than half a node uninformed: about 2 ln n. Nodes
/// with timers of their own relay an update within a round, so the number informed grows by a
/// factor of e per round instead of 2.
fn logistic_rounds(run: &Conditions) -> Option<f64> {
    let nodes = run.values.int("nodes") as f64;
    let rounds = libm::log((nodes - 1.0) * (2.0 * nodes - 1.0)) * (nodes - 1.0) / nodes;
    (!run.values.bool("lockstep") && is_plain_push(run, rounds)).then_some(rounds)
}

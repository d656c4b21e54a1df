//! The totals of a run: how evenly the keys are spread, what the last change moved, and what other
//! strategies would have moved. Internal: it may change in any release.

use faultline_runtime::Scene;
use faultline_sim::Span;

use super::hasher::Hasher;
use super::hashing::Strategy;
use super::moves::{Change, Sharding, holders};
use super::placement::{EQUAL_WEIGHTS, Edit, KeySet, Placement, StoreId};
use super::theory::Share;

/// A run's figures at its cursor. With replicas, all counts but `lost` are of copies.
#[derive(Clone, Debug, PartialEq)]
pub struct Totals {
    /// The placement strategy; none under a learner's router.
    pub strategy: Option<Strategy>,
    /// The setting for virtual nodes per node, which only a ring uses.
    pub virtual_nodes: u32,
    /// The points of all nodes on the ring.
    pub points: u64,
    /// The copies of each key.
    pub replication: usize,
    /// How many keys the nodes should hold together.
    pub stored: u64,
    /// The keys on the fullest node.
    pub fullest: u64,
    /// `fullest` as a multiple of the average load.
    pub fullest_over_mean: f64,
    /// Whether the nodes' fair shares differ from the average.
    pub is_weighted: bool,
    /// Keys that no disk holds.
    pub lost: u64,
    /// Keys that their owner lacks, or that another node still holds.
    pub misplaced: u64,
    /// The result of the last change; none until the list of nodes changes.
    pub last_move: Option<Move>,
}

/// The keys that have moved since the nodes last changed.
#[derive(Clone, Debug, PartialEq)]
pub struct Move {
    /// Their share of all keys.
    pub percent: f64,
    /// The share that will have moved once every transfer has arrived.
    pub planned_percent: f64,
    /// Which nodes they moved between.
    pub flow: Flow,
    /// How long that took, or has taken so far.
    pub duration: Span,
    /// The shares that the hash ring and modulo hashing would move, leaving out the strategy in
    /// use.
    pub alternatives: Vec<Alternative>,
}

/// Whether a move involves only the node that changed.
#[derive(Clone, Debug, PartialEq)]
pub enum Flow {
    /// Only the named node gained keys.
    AllTo(String),
    /// Only the named node gave keys up.
    AllFrom(String),
    /// Keys also moved between other nodes, or none moved.
    Other,
}

/// The keys that another strategy would move in the same change, with the same hashes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Alternative {
    /// The hash ring or modulo hashing.
    pub strategy: Strategy,
    /// The share of all keys.
    pub percent: f64,
}

impl Totals {
    /// Measures a run.
    pub fn of(run: &Scene<Sharding>) -> Self {
        let keys = run.config();
        let system = &run.system;
        let nodes = run.system.nodes();
        let last_move = system.change.as_ref().map(|change| Move {
            percent: super::moved(run).percent(),
            planned_percent: gained_percent(&change.before, nodes),
            flow: flow(change, &holders(run, nodes)),
            duration: system.moving.span(run.now()).unwrap_or_default(),
            alternatives: (change.alternatives)
                .get_or_init(|| alternatives(run, change))
                .clone(),
        });
        Self {
            strategy: keys.strategy,
            virtual_nodes: keys.settings.virtual_nodes,
            points: nodes.placer.points().len() as u64,
            replication: nodes.replication,
            stored: nodes.copy_count() as u64,
            fullest: super::keys_max(run).into(),
            fullest_over_mean: super::max_over_mean(run),
            is_weighted: nodes.weights != EQUAL_WEIGHTS,
            lost: system.lost as u64,
            misplaced: system.misplaced as u64,
            last_move,
        }
    }

    /// "keys" or, with replicas, "copies".
    pub fn noun(&self) -> &'static str {
        if self.replication == 1 {
            "keys"
        } else {
            "copies"
        }
    }

    /// The name of the load that the fullest node is compared with.
    pub fn baseline_name(&self) -> &'static str {
        if self.is_weighted {
            "the average"
        } else {
            "its fair share"
        }
    }
}

/// A sentence if the keys have fewer copies than the setting asks for.
pub fn replication_note(run: &Scene<Sharding>) -> Option<String> {
    match run.system.nodes().replication {
        count if count == run.config().settings.replicas as usize => None,
        1 => Some("There is only one node, so each key has one copy.".to_owned()),
        count => Some(format!(
            "There are only {count} nodes, so each key has {count} copies."
        )),
    }
}

fn flow(change: &Change, held: &[KeySet]) -> Flow {
    let gains = |node: StoreId| !held[node.index()].is_subset(&change.held[node.index()]);
    let loses = |node: StoreId| !change.held[node.index()].is_subset(&held[node.index()]);
    let others = || StoreId::all().filter(|node| *node != change.node);
    if gains(change.node) && !others().any(gains) {
        Flow::AllTo(change.node.to_string())
    } else if others().any(gains) && loses(change.node) && !others().any(loses) {
        Flow::AllFrom(change.node.to_string())
    } else {
        Flow::Other
    }
}

/// The share of all copies that belong on a node where they did not before.
fn gained_percent(old: &Placement, new: &Placement) -> f64 {
    let pairs = new.owned.iter().zip(&old.owned);
    let gained: usize = pairs.map(|(has, had)| has.difference_count(had)).sum();
    let share = Share {
        part: gained as u64,
        whole: new.copy_count() as u64,
    };
    share.percent()
}

fn alternatives(run: &Scene<Sharding>, change: &Change) -> Vec<Alternative> {
    let keys = run.config();
    let after = run.system.nodes();
    let can_compare = |strategy: &Strategy| match strategy {
        _ if keys.strategy == Some(*strategy) => false,
        // Only a ring has weights.
        _ if matches!(change.edit, Edit::Weigh(_)) => false,
        // Comparing with a ring means hashing its virtual nodes' labels. With a learner's hash that
        // would call their program, which viewing a run must not do.
        Strategy::Ring => !matches!(keys.hasher, Hasher::Learner(_)),
        _ => true,
    };
    let measure = |strategy| {
        let [old, new] = [&*change.before, after]
            .map(|nodes| Placement::new(keys, Some(strategy), &nodes.members, nodes.weights));
        Alternative {
            strategy,
            percent: gained_percent(&old, &new),
        }
    };
    let strategies = [Strategy::Ring, Strategy::Modulo].into_iter();
    strategies.filter(can_compare).map(measure).collect()
}

#[cfg(test)]
mod tests {
    use faultline_runtime::testing::play;

    use super::*;

    fn last_move(params: &str) -> Move {
        let lab = play::<Sharding>(&format!("lookups_per_s=0 keys=300 {params}"), "", "5s", 1);
        Totals::of(lab.scene()).last_move.unwrap()
    }

    #[test]
    fn an_alternative_is_what_a_run_with_that_strategy_moves() {
        for params in ["nodes=3", "nodes=10 change=remove", "nodes=5 replicas=2"] {
            let [ring, modulo, jump] = ["ring", "modulo", "jump"]
                .map(|name| last_move(&format!("{params} strategy={name}")));
            let measured = [(Strategy::Ring, &ring), (Strategy::Modulo, &modulo)];
            let measured = measured.map(|(strategy, measured_move)| Alternative {
                strategy,
                percent: measured_move.percent,
            });
            assert_eq!(ring.alternatives, measured[1..], "{params}");
            assert_eq!(modulo.alternatives, measured[..1], "{params}");
            assert_eq!(jump.alternatives, measured, "{params}");
        }
    }

    #[test]
    fn an_unfinished_move_is_compared_by_what_it_will_move() {
        let finished = last_move("strategy=modulo");
        let slow = last_move("strategy=modulo transfer_gap=100ms");
        assert!(slow.percent < finished.percent);
        assert_eq!(slow.planned_percent, finished.percent);
    }

    #[test]
    fn replicas_are_capped_by_the_nodes_and_a_note_says_so() {
        let note = |params, until| replication_note(play::<Sharding>(params, "", until, 1).scene());
        let capped = "There are only 3 nodes, so each key has 3 copies.";
        assert_eq!(note("nodes=2 replicas=4 keys=10", "2s").unwrap(), capped);
        assert!(note("nodes=2 replicas=3 keys=10", "500ms").is_some());
        assert_eq!(note("nodes=2 replicas=3 keys=10", "2s"), None);
    }

    #[test]
    fn a_ring_moves_only_the_keys_of_the_node_that_changes() {
        assert_eq!(last_move("change=add").flow, Flow::AllTo("D".into()));
        assert_eq!(last_move("change=remove").flow, Flow::AllFrom("C".into()));
        for change in ["add", "remove"] {
            let modulo = last_move(&format!("strategy=modulo change={change}"));
            assert_eq!(modulo.flow, Flow::Other);
        }
    }
}

//! Detects a badly uneven load, so that a change that moves few keys is not reported as a success
//! when the keys are not spread out.

use faultline_runtime::text::grouped;

use super::placement::{EQUAL_WEIGHTS, Placement, StoreId};

/// A node is overloaded if it has at least this multiple of its fair share.
const OVERLOAD_RATIO: f64 = 1.5;
/// A node is underloaded if it has at most this multiple of its fair share.
const UNDERLOAD_RATIO: f64 = 0.5;
/// The load must also be this many standard deviations from the fair share, so that chance
/// variation among a few keys is not reported.
const MIN_DEVIATIONS: f64 = 3.0;

/// A clause about the node that is furthest from its fair share, if any is far from it.
pub fn imbalance(nodes: &Placement) -> Option<String> {
    // With both replication and weights, there is no simple fair share: a node holds at most one
    // copy of each key, so its load is not proportional to its weight.
    if nodes.replication > 1 && nodes.weights != EQUAL_WEIGHTS {
        return None;
    }
    let weight = |node| f64::from(nodes.weight(node));
    let per_weight = nodes.copy_count() as f64 / StoreId::all().map(weight).sum::<f64>();
    let outliers = nodes.members.iter().filter_map(|&node| {
        let load = nodes.owned[node.index()].count_ones(..);
        let fair = per_weight * weight(node);
        let ratio = load as f64 / fair;
        let distance = (load as f64 - fair).abs();
        let is_far = ratio >= OVERLOAD_RATIO || ratio <= UNDERLOAD_RATIO;
        let has_all = load > 1 && load == nodes.copy_count();
        let is_significant =
            has_all || distance * distance > MIN_DEVIATIONS * MIN_DEVIATIONS * fair;
        (is_far && is_significant).then_some((node, load, ratio, distance))
    });
    let (node, load, ratio, _) =
        outliers.max_by_key(|&(.., ratio, distance)| (ratio > 1.0, distance as u64))?;
    let share = if load == nodes.key_count() {
        format!("all {} keys", grouped(load as u64))
    } else if load == 0 {
        "no keys".to_owned()
    } else if ratio > 1.0 {
        format!("{ratio:.1} times its share")
    } else {
        format!("only {:.0}% of its share", (ratio * 100.0).max(1.0))
    };
    Some(format!("node {node} owns {share}"))
}

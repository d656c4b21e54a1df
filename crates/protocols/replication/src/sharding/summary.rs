//! A run as text.

use std::fmt::Write;

use faultline_runtime::Scene;
use faultline_runtime::text::pluralise;

use super::hashing::Strategy;
use super::placement::Edit;
use super::{Sharding, own_keys, user_lookup};

/// The width in characters of the bar of moved and unmoved keys that the workshop's
/// `visualize_rebalancing.py` prints. That script rounds both parts of the bar down.
const BAR_CELLS: usize = 50;

/// The report that `visualize_rebalancing.py` prints, with the figures of this run.
pub fn text(run: &Scene<Sharding>) -> String {
    let system = &run.system;
    let strategy = run.config().strategy;
    let moved = system.moved;
    let keys = system.nodes().copy_count();
    let (title, hashing) = match strategy {
        None => ("YOUR_ROUTER", ""),
        Some(Strategy::Modulo) => ("MODULO", ""),
        Some(Strategy::Ring) => ("CONSISTENT_HASHING", "Consistent hashing"),
        Some(Strategy::Rendezvous) => ("RENDEZVOUS_HASHING", "Rendezvous hashing"),
        Some(Strategy::Jump) => ("JUMP_HASHING", "Jump hashing"),
    };
    let verdict = if let Some(imbalance) = system.imbalance() {
        format!("⚠️ UNEVEN LOAD! (Moving few keys is no help when {imbalance})")
    } else if system.moves_most() && strategy == Some(Strategy::Modulo) {
        "⚠️ HIGH IMPACT! (Naive sharding requires moving most data)".to_owned()
    } else if system.moves_most() {
        "⚠️ HIGH IMPACT! (Most of the data had to move)".to_owned()
    } else if hashing.is_empty() {
        "✅ LOW IMPACT! (Little of the data had to move)".to_owned()
    } else {
        format!("✅ LOW IMPACT! ({hashing} minimizes movement)")
    };
    let source = if own_keys::installed().is_empty() {
        "Generating"
    } else {
        "Reading"
    };
    let (before, change) = match &system.change {
        Some(change) => {
            let verb = match change.edit {
                Edit::Join => "Adding",
                Edit::Leave => "Removing",
                Edit::Weigh(_) => "Reweighting",
            };
            let name = change.node.long_name();
            (&*change.before, format!("{verb} '{name}'"))
        }
        None => (system.nodes(), "Changing nothing".into()),
    };
    let before = pluralise(before.members.len(), "node");
    let cells = |part: usize, cell: &str| cell.repeat(part * BAR_CELLS / keys);
    let bar = cells(moved, "▓") + &cells(keys - moved, "░");
    let count = run.config().count();
    let mut out = format!(
        "🧪 Testing Strategy: {title}\n\
         {source} {count} keys...\n\
         Phase 1: Keys distributed across {before}.\n\
         Phase 2: {change}...\n\
         \n\
         📊 RESULTS:\n\
         Keys Moved:   {moved}/{keys}\n\
         Percentage:   {:.1}%\n\
         Visualization: [{bar}]\n\
         {verdict}\n",
        super::moved(run).percent(),
    );
    // Add a line that the real script never prints. It moves keys instantly and loses none, whereas
    // a simulated cluster may still be moving keys or have lost some.
    let _ = match (system.lost, system.misplaced) {
        (0, 0) => Ok(()),
        (0, remaining) => writeln!(
            out,
            "Still moving: {remaining}/{keys} keys are not with their owner yet"
        ),
        (lost, _) => writeln!(out, "Lost:         {lost}/{count} keys are on no node"),
    };
    if let Some((asked, owner)) = user_lookup(run) {
        let _ = writeln!(out, "Key '{}' maps to {}", asked.key, owner.long_name());
    }
    out
}

//! Tells the learner which of a scenario's faults shrinking has removed. The shrunk run keeps the
//! scenario's name, which could otherwise mislead.

use faultline_sim::{Fault, FaultKind};
use faultline_systems::commands::Names;
use faultline_systems::text::listed;

use crate::suite::{SEARCH, Suite};
use crate::test_runner::case::Case;

/// A sentence naming the kinds of fault that shrinking removed entirely; none if every kind
/// remains.
pub(crate) fn note(suite: &Suite, scenario: &str, case: &Case, names: Names) -> Option<String> {
    let remaining = kinds(case, names);
    let mut omitted = Vec::new();
    let mut is_random = scenario == SEARCH;
    if let Some(scenario) = suite.scenarios.iter().find(|known| known.id == scenario) {
        let planned = Case::new(suite, scenario, case.seed).ok()?;
        let gone = kinds(&planned, names)
            .into_iter()
            .filter(|kind| !remaining.contains(kind));
        omitted.extend(gone.map(FaultKind::text));
        is_random = planned.nemesis.is_some();
    }
    if is_random && remaining.is_empty() {
        omitted = vec!["faults"];
    }
    (!omitted.is_empty()).then(|| {
        let omitted = listed(omitted, "and");
        format!("This run leaves out the scenario's {omitted}, and still fails.")
    })
}

fn kinds(case: &Case, names: Names) -> Vec<FaultKind> {
    let commands = case.commands();
    let faults = commands
        .iter()
        .filter_map(|command| command.fault(names)?.ok());
    // Ignore repairs: one can remain after its fault was removed, and then has no effect.
    let faults = faults.filter(|fault| !matches!(fault, Fault::Heal | Fault::Resume { .. }));
    let present: Vec<_> = faults.filter_map(|fault| fault.kind()).collect();
    FaultKind::KNOWN
        .iter()
        .copied()
        .filter(|kind| present.contains(kind))
        .collect()
}

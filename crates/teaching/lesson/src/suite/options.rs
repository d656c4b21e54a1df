//! Options that select which of a suite's runs are made.

use serde::{Deserialize, Serialize};

/// Which of a suite's runs are made.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct Options {
    /// Selects additional private seeds. The page uses round 0, whose seeds begin at 1. Round 7,
    /// for example, runs those seeds and as many again starting from 7001.
    pub round: u32,
    /// Seeds for each scenario, instead of the suite's numbers.
    pub seeds: Option<u32>,
    /// The id of the only scenario to run; empty for all.
    pub only: String,
    /// Leaves out the fault search.
    pub skip_search: bool,
    /// Ends at the first failure, without shrinking it.
    pub fail_fast: bool,
}

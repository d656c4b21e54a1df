//! The coverage and the limits of a suite's exploration.

use faultline_course::suite::{Row, Suite};
use faultline_suites::is_exploration;
use serde::Serialize;

/// One row of a suite's exploration.
#[derive(Serialize)]
pub struct Explored {
    pub id: String,
    pub name: String,
    pub covered: String,
    pub limits: String,
}

/// A report's exploration rows. There are none unless all the ordinary scenarios passed.
pub fn of(suite: &Suite, rows: &[Row]) -> Vec<Explored> {
    let explored = |row: &Row| {
        let mut scenarios = suite.scenarios.iter();
        let scenario = scenarios.find(|scenario| scenario.id == row.id)?;
        is_exploration(scenario).then(|| Explored {
            id: row.id.clone(),
            name: row.name.clone(),
            covered: row.detail.clone(),
            limits: scenario.detail.clone(),
        })
    };
    rows.iter().filter_map(explored).collect()
}

/// A sentence that says what the exploration covered. Keep it worded as on the page, in
/// `src/workspace/code/editor/results.js`.
pub fn sentence(rows: &[Explored]) -> Option<String> {
    let covered: Vec<_> = rows.iter().map(|row| row.covered.as_str()).collect();
    (!covered.is_empty()).then(|| format!("Explored: {}.", covered.join("; ")))
}

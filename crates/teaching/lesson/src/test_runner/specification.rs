//! A suite as the site publishes it, so that the Tests tab can show it without the Python engine.

use std::collections::{BTreeMap, BTreeSet};

use faultline_systems::text::listed;
use serde::Serialize;

use crate::suite::{Kind, Report, Requirement, Row, SEARCH, Scenario, Suite, Verdict};
use crate::test_runner::is_exploration;
use crate::test_runner::results::{KindLabel, Results};

/// An entry of `SLUG.tests.json`.
#[derive(Serialize)]
pub struct Specification<'a> {
    suite: &'a Suite,
    /// The results before the first run. An exploration gets its row only when it begins.
    planned: Results,
    /// The requirements by kind, the most serious first.
    sections: Vec<Section<'a>>,
    search_note: Option<String>,
    explorations: Vec<Limits<'a>>,
}

#[derive(Serialize)]
struct Section<'a> {
    label: KindLabel,
    requirements: Vec<Scoped<'a>>,
}

#[derive(Serialize)]
struct Scoped<'a> {
    text: &'a str,
    /// The scenarios to which it applies; none if that is all of them.
    scope: Option<String>,
}

#[derive(Serialize)]
struct Limits<'a> {
    name: &'a str,
    limits: &'a str,
}

impl<'a> Specification<'a> {
    /// Describes a suite.
    pub fn new(suite: &'a Suite) -> Self {
        let search = suite.search_scenario();
        let (exploring, written): (Vec<&Scenario>, Vec<_>) =
            (suite.scenarios.iter().chain(&search)).partition(|scenario| is_exploration(scenario));
        let rows = written.iter().map(|scenario| planned_row(suite, scenario));
        let planned = Report {
            verdict: Verdict::Undecided,
            kinds: BTreeMap::new(),
            rows: rows.collect(),
            is_over: false,
        };
        let scenarios = [written, exploring].concat();
        let section = |kind| Section {
            label: KindLabel::of(kind),
            requirements: (suite.requirements.iter())
                .filter(|requirement| requirement.kind == kind)
                .map(|requirement| Scoped {
                    text: &requirement.text,
                    scope: scope(requirement, &scenarios),
                })
                .collect(),
        };
        let kinds: BTreeSet<_> = (suite.requirements.iter())
            .map(|requirement| requirement.kind)
            .collect();
        Self {
            suite,
            planned: Results::new(suite, planned, Vec::new()),
            sections: kinds.into_iter().map(section).collect(),
            search_note: search.as_ref().map(|Scenario { name, .. }| {
                format!("In “{name}”, a fault may never end, so those runs check only correctness.")
            }),
            explorations: (suite.scenarios.iter())
                .filter(|scenario| is_exploration(scenario))
                .map(|scenario| Limits {
                    name: &scenario.name,
                    limits: &scenario.detail,
                })
                .collect(),
        }
    }
}

fn planned_row(suite: &Suite, scenario: &Scenario) -> Row {
    let count = u64::from(scenario.seeds.unwrap_or(suite.seeds));
    Row {
        id: scenario.id.clone(),
        name: scenario.name.clone(),
        detail: scenario.detail.clone(),
        seeds: (scenario.seed).map_or_else(|| (1..=count).collect(), |seed| vec![seed]),
        runs: Vec::new(),
        failure: None,
    }
}

/// Says where a requirement applies, or where it does not if that is shorter.
fn scope(requirement: &Requirement, scenarios: &[&Scenario]) -> Option<String> {
    let applies = |scenario: &Scenario| requirement.applies_to(&scenario.id);
    // The search's own note says that it checks only safety.
    let is_exempt = |scenario: &Scenario| {
        !applies(scenario) && (scenario.id != SEARCH || requirement.kind == Kind::Safety)
    };
    if requirement.kind == Kind::Goal || !scenarios.iter().any(|scenario| is_exempt(scenario)) {
        return None;
    }
    let wordings = [
        format!("Only in {}.", names(scenarios, applies)),
        format!("Not in {}.", names(scenarios, is_exempt)),
    ];
    wordings.into_iter().min_by_key(|text| text.chars().count())
}

/// Names some scenarios. In a suite that includes earlier stages, a whole stage is named at once.
fn names(scenarios: &[&Scenario], is_named: impl Fn(&Scenario) -> bool) -> String {
    let mut stages = Vec::new();
    for scenario in scenarios {
        if !stages.contains(&stage_of(scenario)) {
            stages.push(stage_of(scenario));
        }
    }
    let mut parts = Vec::new();
    for &stage in &stages {
        let (named, others): (Vec<&Scenario>, Vec<_>) = (scenarios.iter().copied())
            .filter(|scenario| stage_of(scenario) == stage)
            .partition(|scenario| is_named(scenario));
        if stages.len() == 1 || !others.is_empty() {
            parts.extend(named.iter().map(|scenario| format!("“{}”", scenario.name)));
        } else if let Some(stage) = stage {
            parts.push(format!("the “{stage}” scenarios"));
        } else {
            parts.push("this stage’s own scenarios".to_owned());
        }
    }
    listed(parts, "and")
}

/// An included scenario has an id such as "vote.split", and a name such as "Election: Split vote".
fn stage_of(scenario: &Scenario) -> Option<&str> {
    let stage = scenario.name.split(": ").next();
    stage.filter(|_| scenario.id.contains('.'))
}

//! `[[suites.includes]]`: the scenarios and requirements that a suite takes from earlier *stages*,
//! meaning the suites of the lesson's earlier exercises.
//!
//! They are copied into the suite, so whatever runs or shows a suite need not know about stages.

use faultline_lesson::suite::{Requirement, SEARCH, Scenario, Suite};
use faultline_lesson::test_runner::is_exploration;
use faultline_run::error::listed;
use serde::Deserialize;

use super::{SuiteReporter, rules};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Include {
    step: String,
    name: String,
    #[serde(default)]
    except: Vec<String>,
    #[serde(default)]
    without: Vec<String>,
    seeds: Option<std::num::NonZeroU32>,
}

/// A requirement without `only` and `except`, and the ids of the scenarios that it applies to.
type Scoped = (Requirement, Vec<String>);

/// Adds what a suite includes; `earlier` are the suites before it, as they are written.
pub(super) fn apply(
    suite: &mut Suite,
    includes: &[Include],
    earlier: &[Suite],
    reporter: &mut SuiteReporter,
) {
    if includes.is_empty() {
        return;
    }
    let mut scoped = Vec::new();
    for requirement in &suite.requirements {
        for id in ids(suite).filter(|id| requirement.applies_to(id)) {
            add_to_scope(&mut scoped, requirement, id);
        }
    }
    // Move the suite's parameters into its own scenarios and search, so that they do not apply to
    // the scenarios included from other stages.
    let shared = std::mem::take(&mut suite.params);
    let scenario_params = suite
        .scenarios
        .iter_mut()
        .map(|scenario| &mut scenario.params);
    for params in scenario_params.chain(suite.search.as_mut().map(|search| &mut search.params)) {
        *params = shared.clone().into_iter().chain(params.clone()).collect();
    }
    for (index, include) in includes.iter().enumerate() {
        rules::check_text(reporter, "an included stage's name", &include.name, 20);
        if includes[..index]
            .iter()
            .any(|other| other.step == include.step)
        {
            reporter.report_at(&include.step, "this stage is already included");
        } else if let Some(stage) = include.stage(earlier, reporter) {
            include.copy(stage, suite, &mut scoped);
        }
    }
    let all: Vec<_> = ids(suite).map(String::from).collect();
    suite.requirements = scoped
        .into_iter()
        .map(|entry| with_scope(entry, &all))
        .collect();
}

impl Include {
    /// Finds the included suite, and reports any other name that it does not contain.
    fn stage<'a>(&self, earlier: &'a [Suite], reporter: &mut SuiteReporter) -> Option<&'a Suite> {
        let mut expect = |noun: &str, names: &[String], known: Vec<&str>| {
            for name in names.iter().filter(|name| !known.contains(&name.as_str())) {
                let allowed = listed(known.iter().copied());
                reporter.report_at(
                    name,
                    format!("there is no {noun} {name:?}; allowed: {allowed}"),
                );
            }
        };
        let steps = earlier.iter().map(|suite| &*suite.step);
        expect(
            "earlier suite",
            std::slice::from_ref(&self.step),
            steps.collect(),
        );
        let stage = earlier.iter().find(|suite| suite.step == self.step)?;
        expect("scenario", &self.except, ids(stage).collect());
        let subjects = stage
            .requirements
            .iter()
            .map(|requirement| subject(requirement).as_str());
        expect(
            "requirement with the checker or metric",
            &self.without,
            subjects.collect(),
        );
        Some(stage)
    }

    fn copy(&self, stage: &Suite, suite: &mut Suite, scoped: &mut Vec<Scoped>) {
        suite.steps = suite.steps.max(stage.steps);
        let scenarios = stage.scenarios.iter();
        for scenario in scenarios.filter(|scenario| !is_exploration(scenario)) {
            let applies = |requirement: &&Requirement| {
                requirement.applies_to(&scenario.id) && !self.without.contains(subject(requirement))
            };
            let requirements: Vec<_> = stage.requirements.iter().filter(applies).collect();
            if requirements.is_empty() || self.except.contains(&scenario.id) {
                continue;
            }
            let copy = self.standalone(stage, scenario.clone());
            for requirement in requirements {
                add_to_scope(scoped, requirement, &copy.id);
            }
            suite.scenarios.push(copy);
        }
    }

    /// A scenario with all that it inherits from its suite.
    fn standalone(&self, stage: &Suite, scenario: Scenario) -> Scenario {
        let seeds = scenario.seeds.unwrap_or(stage.seeds);
        Scenario {
            id: format!("{}.{}", self.step, scenario.id),
            name: format!("{}: {}", self.name, scenario.name),
            params: stage
                .params
                .clone()
                .into_iter()
                .chain(scenario.params)
                .collect(),
            until: if scenario.until.is_empty() {
                stage.until.clone()
            } else {
                scenario.until
            },
            seeds: Some(self.seeds.map_or(seeds, |limit| seeds.min(limit.get()))),
            ..scenario
        }
    }
}

/// The ids of a suite's scenarios and of its search.
pub(super) fn ids(suite: &Suite) -> impl Iterator<Item = &str> {
    let scenarios = suite.scenarios.iter().map(|scenario| scenario.id.as_str());
    scenarios.chain(suite.search.as_ref().map(|_| SEARCH))
}

fn subject(requirement: &Requirement) -> &String {
    if requirement.checker.is_empty() {
        &requirement.metric
    } else {
        &requirement.checker
    }
}

/// Notes that a requirement applies to one more scenario.
fn add_to_scope(scoped: &mut Vec<Scoped>, requirement: &Requirement, id: &str) {
    let bare = Requirement {
        only: Vec::new(),
        except: Vec::new(),
        ..requirement.clone()
    };
    match scoped.iter_mut().find(|(known, _)| *known == bare) {
        Some((_, ids)) => ids.push(id.to_owned()),
        None => scoped.push((bare, vec![id.to_owned()])),
    }
}

/// Restricts a requirement to its scenarios, using `only` or `except`. Learners see the list, so
/// the shorter of the two is used.
fn with_scope((requirement, only): Scoped, all: &[String]) -> Requirement {
    let is_left_out = |id: &&String| requirement.applies_to(id) && !only.contains(id);
    let except: Vec<_> = all.iter().filter(is_left_out).cloned().collect();
    if except.len() < only.len() {
        Requirement {
            except,
            ..requirement
        }
    } else {
        Requirement {
            only,
            ..requirement
        }
    }
}

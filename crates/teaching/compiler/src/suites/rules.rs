//! The rules for a test suite that can be checked without running its programs.

use std::rc::Rc;

use faultline_lesson::suite::{Kind, Requirement, SEARCH, Scenario, Suite};
use faultline_lesson::test_runner::{Case, is_exploration};
use faultline_lesson::{Comparison, text_problem};
use faultline_run::error::listed;
use faultline_run::is_name;
use faultline_systems::code::TapePlayer;
use faultline_systems::commands::Names;
use faultline_systems::{SystemInfo, Values, checkers, find, number, registry};

use super::SuiteReporter;
use super::includes::ids;
use crate::protocol::Checks;

const SCENARIOS_MAX: usize = 30;
/// The most seeds of one scenario, and the most runs of the search.
const RUNS_MAX: u32 = 1_000;
const STEPS_MAX: u64 = 400_000_000;
/// The number of seeds with which a scenario's random choices are checked.
const SEEDS_CHECKED: u64 = 8;

pub(super) fn check(suite: &Suite, reporter: &mut SuiteReporter) {
    // An unknown system is reported in lesson.toml.
    let Some(system) = find(&suite.system) else {
        return;
    };
    check_text(reporter, "the goal", &suite.goal, 100);
    if suite.requirements.is_empty() {
        reporter.report_at("", "a suite needs at least one requirement");
    }
    let scenarios = suite.scenarios.iter();
    let written = scenarios.filter(|scenario| !is_exploration(scenario));
    if !(1..=SCENARIOS_MAX).contains(&written.count()) {
        reporter.report_at(
            "",
            format!("a suite must have 1 to {SCENARIOS_MAX} scenarios"),
        );
    }
    if !(1..=STEPS_MAX).contains(&suite.steps) {
        reporter.report_at("", format!("steps must be from 1 to {STEPS_MAX}"));
    }
    let mut ids: Vec<&str> = Vec::new();
    for Scenario { id, .. } in &suite.scenarios {
        if id.is_empty() || !is_name(id) || id == SEARCH || ids.contains(&id.as_str()) {
            let message =
                "a scenario's id must be unique, use only a-z 0-9 - _, and not be \"search\"";
            reporter.report_at(id, message);
        }
        ids.push(id);
    }
    if suite
        .search
        .as_ref()
        .is_some_and(|search| search.faults.is_empty())
    {
        reporter.report_at("", "the search needs at least one kind of fault");
    }
    for entry in suite.scenarios.iter().chain(&suite.search_scenario()) {
        if let Err(problem) = check_scenario(suite, entry, reporter) {
            reporter.report_at(&entry.id, format!("in {:?}: {problem}", entry.id));
        }
    }
    let checks = Checks::of(system);
    for entry in &suite.requirements {
        check_text(reporter, "a requirement", &entry.text, 200);
        if let Err(problem) = check_requirement(entry, system, &checks) {
            reporter.report_at(&entry.text, problem);
        }
    }
    let named_ids = suite.requirements.iter();
    let named_ids =
        named_ids.flat_map(|requirement| requirement.only.iter().chain(&requirement.except));
    check_ids(suite, named_ids, reporter);
}

/// Checks the suite's wrong and right programs. A wrong program may name an included scenario, so
/// call this after those have been added.
pub(super) fn check_variants(suite: &Suite, reporter: &mut SuiteReporter) {
    let catching = suite.wrong.iter().map(|variant| &variant.fails);
    check_ids(suite, catching.filter(|id| !id.is_empty()), reporter);
    for variant in suite
        .right
        .iter()
        .filter(|variant| !variant.fails.is_empty())
    {
        reporter.report_at(&variant.name, "only a wrong program can have fails");
    }
}

fn check_ids<'a>(
    suite: &Suite,
    named: impl Iterator<Item = &'a String>,
    reporter: &mut SuiteReporter,
) {
    for id in named.filter(|id| !ids(suite).any(|known| known == *id)) {
        let allowed = listed(ids(suite));
        reporter.report_at(
            id,
            format!("there is no scenario {id:?}; allowed: {allowed}"),
        );
    }
}

pub(super) fn check_text(reporter: &mut SuiteReporter, noun: &str, text: &str, max_chars: usize) {
    if let Some(problem) = text_problem(text, max_chars) {
        reporter.report_at(text, format!("{noun} {problem}"));
    }
}

fn check_scenario(
    suite: &Suite,
    scenario: &Scenario,
    reporter: &mut SuiteReporter,
) -> Result<(), String> {
    check_text(reporter, "a scenario's name", &scenario.name, 40);
    if !scenario.detail.is_empty() && !is_exploration(scenario) {
        check_text(reporter, "a scenario's detail", &scenario.detail, 80);
    }
    if !(1..=RUNS_MAX).contains(&scenario.seeds.unwrap_or(suite.seeds)) {
        return Err(format!("the number of runs must be from 1 to {RUNS_MAX}"));
    }
    if !(suite.requirements.iter()).any(|requirement| requirement.applies_to(&scenario.id)) {
        return Err("no requirement applies to it".to_owned());
    }
    let mut tried: Vec<Case> = Vec::new();
    for seed in 1..=SEEDS_CHECKED {
        let case = Case::new(suite, scenario, seed)?;
        // Skip cases that differ only in timing. Each case checked here starts a run, which slows
        // down every CLI command that reads the course.
        if tried
            .iter()
            .any(|earlier| earlier.differs_only_in_timing(&case))
        {
            continue;
        }
        let request = case.request(suite, "");
        // If the run fails to start, try again as if it had a program, because a fault may name a
        // machine that only a program creates.
        let with_program = |error: faultline_run::RunError| {
            let program = Rc::new(TapePlayer::new(Rc::default()));
            (request.start(registry(), 0, Some(program))).map_err(|_| error.to_string())
        };
        let lab = request.start(registry(), 0, None).or_else(with_program)?;
        for target in case.nemesis_targets() {
            Names(&lab.node_names())
                .node(target)
                .map_err(|why| why.to_string())?;
        }
        tried.push(case);
    }
    Ok(())
}

fn check_requirement(
    requirement: &Requirement,
    system: &SystemInfo,
    checks: &Checks,
) -> Result<(), String> {
    let checker = requirement.checker.as_str();
    let metric = requirement.metric.as_str();
    let value = requirement.value.0.as_str();
    if matches!(requirement.kind, Kind::Error | Kind::Goal) {
        return Err("kind must be safety, liveness or efficiency".to_owned());
    }
    if checker.is_empty() == metric.is_empty() {
        return Err("a requirement needs either a checker or a metric".to_owned());
    }
    let is_order = !matches!(requirement.is, Comparison::Equals | Comparison::Not);
    let needs_number = is_order || !checker.is_empty() && !value.is_empty();
    if needs_number && number::read(value).is_none() {
        return Err(format!("value must be a number, not {value:?}"));
    }
    let one_of = |noun: &str, name: &str, names: Vec<&str>| {
        if names.contains(&name) {
            Ok(())
        } else {
            Err(format!(
                "{} has no {noun} {name:?}; allowed: {}",
                system.name,
                listed(names.into_iter())
            ))
        }
    };
    if !checker.is_empty() {
        let invariants = system
            .protocol
            .iter()
            .flat_map(|protocol| &protocol.invariants);
        let names = checkers(system.name).map(|spec| spec.name);
        let names = names.chain(invariants.map(|invariant| &*invariant.name));
        let others = checks.liveness.iter().chain(&checks.checkers);
        one_of(
            "checker",
            checker,
            names.chain(others.map(|name| &**name)).collect(),
        )
    } else if value.is_empty() {
        Err("a metric needs a value to be compared with".to_owned())
    } else if let Some(name) = metric.strip_prefix("property.") {
        let lab = (system.start)(&Values::defaults(system.params), 1);
        let names = lab.properties().into_iter().map(|property| property.name);
        let names = names.chain(checks.liveness.iter().map(|name| &**name));
        one_of("property", name, names.collect())?;
        one_of("property state", value, vec!["open", "held", "violated"])
    } else if system.metrics.iter().any(|spec| spec.describes(metric)) {
        Ok(())
    } else {
        let names = system.metrics.iter().map(|spec| spec.name);
        one_of("metric", metric, names.collect())
    }
}

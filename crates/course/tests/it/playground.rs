//! Every playground's scenarios run as they are written, and its toolbar names what exists.

use faultline_course::{Course, Session, playground};
use faultline_sim::{Span, Time};
use faultline_systems::registry;

use crate::lessons::settle;

#[test]
fn every_scenario_runs_without_a_refused_command() {
    for system in registry() {
        let scenarios = system.playground.scenarios;
        assert!(
            scenarios.len() >= 3,
            "{} has too few scenarios",
            system.name
        );
        for (index, scenario) in scenarios.iter().enumerate() {
            let name = format!("{}: {}", system.name, scenario.title);
            let run = playground::run_of(system, scenario);
            let mut session = Session::open(&Course::default(), run).expect(&name);
            assert_eq!(playground::scenario_of(&session), Some(index), "{name}");
            settle(&mut session);
            let last = session.commands().last().map_or(Time::ZERO, |one| one.at);
            session.seek(last + Span::from_secs(1), u64::MAX);
            let refused: Vec<_> = session
                .commands()
                .into_iter()
                .filter_map(|one| one.refused)
                .collect();
            assert_eq!(refused, Vec::<String>::new(), "{name}");
        }
    }
}

#[test]
fn every_toolbar_has_real_parameters_and_commands() {
    for system in registry() {
        for name in system.playground.params {
            let is_known = system.params.iter().any(|spec| spec.name == *name);
            assert!(is_known, "{} has no parameter {name}", system.name);
        }
        for (label, command) in system.playground.actions {
            let mut session =
                Session::open(&Course::default(), playground::opening(system)).unwrap();
            let at = Time::from_millis(1_500);
            let id = session.insert(at, command).expect(label);
            settle(&mut session);
            session.seek(at, u64::MAX);
            let placed = session
                .commands()
                .into_iter()
                .find(|one| one.id == id)
                .unwrap();
            assert_eq!(placed.refused, None, "{}: {label}", system.name);
        }
    }
}

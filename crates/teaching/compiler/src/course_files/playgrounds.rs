//! The programs of the playgrounds' scenarios.

use std::collections::BTreeMap;

use faultline_systems::{SystemInfo, scenario_program};

/// By system, the program of each scenario; none for a scenario that a site leaves out.
pub type Playgrounds = BTreeMap<&'static str, Vec<Option<String>>>;

/// The scenario programs of every system that has any.
pub fn playgrounds() -> Playgrounds {
    let programs = |system: &'static SystemInfo| {
        let programs = system
            .playground
            .scenarios
            .iter()
            .map(|scenario| scenario.code);
        let has_any = programs.clone().any(|code| !code.is_empty());
        let programs = programs.map(|code| Some(scenario_program(code).to_owned()));
        has_any.then(|| (system.name, programs.collect()))
    };
    let systems = faultline_systems::registry().iter().copied();
    systems.filter_map(programs).collect()
}

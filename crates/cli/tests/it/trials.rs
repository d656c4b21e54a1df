//! Runs and fault searches of the course's own protocols.

use serde_json::Value;

use crate::scratch::{self, Reply, Scratch};

/// Runs a system for its JSON report, with commands such as "1s crash A".
pub fn run_with(scratch: &Scratch, options: &str, commands: &[&str]) -> Reply {
    let mut args = vec!["run", "--format=json"];
    args.extend(options.split_whitespace());
    for (at, command) in commands.iter().filter_map(|entry| entry.split_once(' ')) {
        args.extend(["--at", at, command]);
    }
    scratch::call(&scratch.0, &args, b"")
}

pub struct Trials {
    system: &'static str,
    pub scratch: Scratch,
}

impl Trials {
    /// Creates a scratch folder for one test of `system`. The name `test` keeps it apart from those
    /// of the system's other tests.
    pub fn new(system: &'static str, test: &str) -> Self {
        let scratch = Scratch::new(&format!("{system}-{test}"));
        Self { system, scratch }
    }

    /// The report of a run with a timeline such as "1s crash A; 2s restart A".
    pub fn run(&self, options: &str, timeline: &str) -> Value {
        let commands: Vec<_> = timeline.split("; ").collect();
        let options = format!("{} {options}", self.system);
        run_with(&self.scratch, &options, &commands).json()
    }

    /// Asserts that the timeline violates the property only with the parameter `protection` off.
    pub fn assert_needs(&self, protection: &str, property: &str, options: &str, timeline: &str) {
        for is_on in [false, true] {
            let report = self.run(&format!("{options} --set {protection}={is_on}"), timeline);
            let state = report["properties"][property].as_str().expect(property);
            assert_eq!(state != "violated", is_on, "{protection}={is_on}: {state}");
        }
    }

    pub fn assert_breaks(&self, property: &str, options: &str) {
        let found = self.search(&format!("--property {property} {options} --runs 512"));
        assert_eq!(found.as_deref(), Some(property), "{options}");
    }

    pub fn assert_holds(&self, options: &str) {
        let runs = 16 * faultline_testing::seeds(1, 8).count();
        let options = format!("{options} --runs {runs}");
        assert_eq!(self.search(&options), None, "{options}");
    }

    /// The property that a fault search violates, if any.
    pub fn search(&self, options: &str) -> Option<String> {
        let line = format!("check {} {options} --budget 30m --format json", self.system);
        let report = self.scratch.call(&line).json();
        assert_ne!(report["idle"], true, "{line}");
        let property = report["property"].as_str();
        assert_eq!(report["found"], u8::from(property.is_some()), "{report}");
        property.map(str::to_owned)
    }
}

/// The names of the properties that a run has violated, in alphabetical order.
pub fn violated(report: &Value) -> Vec<&str> {
    let properties = report["properties"].as_object().unwrap();
    let mut names: Vec<_> = (properties.iter())
        .filter(|(_, state)| *state == "violated")
        .map(|(name, _)| name.as_str())
        .collect();
    names.sort_unstable();
    names
}

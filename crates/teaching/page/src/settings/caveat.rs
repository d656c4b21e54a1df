//! Notes for controls whose value alone would misdescribe the run.

use faultline_session::Session;
use faultline_systems::live;

use super::{Key, Setting, latency};

/// The parameters, by system, that schedule a fault of their own. A value such as "No crash" does
/// not rule out faults on the timeline, so these need a caveat.
const FAULT_SCHEDULING_PARAMS: &[(&str, &str)] = &[
    ("breaker", "outage"),
    ("bully", "trouble"),
    ("kv", "partition"),
    ("lab", "trouble"),
    ("maelstrom", "trouble"),
    ("registry", "scenario"),
    ("sharding", "change"),
    ("transactions", "crash"),
];

impl Setting {
    /// A warning for this setting, if a command overrides it or may do what it seems to rule out.
    pub fn caveat(&self, session: &Session) -> Option<String> {
        let Key::Param(spec) = self.key else {
            return None;
        };
        if FAULT_SCHEDULING_PARAMS.contains(&(session.system().name, spec.name))
            && session.has_commands()
        {
            return Some("In addition to the events on the timeline.".to_owned());
        }
        let panes = (0..session.pane_count()).filter(|pane| self.panes.contain(*pane));
        let reasons = panes.map(|pane| {
            let lab = session.lab(pane);
            if spec.name == latency::PARAM {
                return latency::caveat(lab);
            }
            live::overridden(lab, spec.name)
        });
        reasons.collect::<Option<Vec<_>>>()?.pop()
    }
}

#[cfg(test)]
mod tests {
    use faultline_systems::find;

    use super::*;

    #[test]
    fn every_schedule_is_a_parameter() {
        for (system, param) in FAULT_SCHEDULING_PARAMS {
            assert!(
                find(system).unwrap().default_values().get(param).is_some(),
                "{param}"
            );
        }
    }
}

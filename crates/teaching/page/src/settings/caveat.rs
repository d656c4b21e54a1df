//! Notes for controls whose value alone would misdescribe the run.

use faultline_design::value::value_text;
use faultline_session::Session;
use faultline_systems::{Lab, live};

use super::{Key, Setting, latency};

/// Parameters that have no effect in some configurations. Each entry is a system, those parameters,
/// another parameter, and the values of that one for which they are ignored.
const IGNORED_PARAMS: &[(&str, &[&str], &str, &[&str])] = &[
    (
        "sharding",
        &["virtual_nodes"],
        "strategy",
        &["modulo", "rendezvous", "jump"],
    ),
    ("service", &["rate"], "arrivals", &["closed", "none"]),
    (
        "service",
        &["concurrency"],
        "arrivals",
        &["poisson", "even", "none"],
    ),
    ("service", &["slow_load_factor"], "slow_node", &["0"]),
    (
        "breaker",
        &["threshold", "recovery", "probes"],
        "breaker",
        &["off"],
    ),
    ("breaker", &["backoff", "retry_pause"], "retries", &["0"]),
    ("stampede", &["keys", "gap"], "asks", &["once"]),
    (
        "stampede",
        &["stale_for"],
        "protection",
        &["none", "single-flight", "jitter", "early"],
    ),
    (
        "stampede",
        &["beta"],
        "protection",
        &["none", "single-flight", "jitter", "stale-lock"],
    ),
    (
        "rpc",
        &["dedup", "keep", "keep_for"],
        "semantics",
        &["at-least-once"],
    ),
];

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
    /// A warning for this setting, if its runs ignore it or if commands on the timeline may do what
    /// it seems to rule out.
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
            why_unused(lab, spec.name).or_else(|| live::overridden(lab, spec.name))
        });
        reasons.collect::<Option<Vec<_>>>()?.pop()
    }
}

fn why_unused(lab: &Lab, param: &str) -> Option<String> {
    let (.., other, values) = IGNORED_PARAMS
        .iter()
        .find(|(system, params, ..)| *system == lab.info().name && params.contains(&param))?;
    let (spec, value) = lab.values().iter().find(|(spec, _)| spec.name == *other)?;
    values.contains(&value.to_string().as_str()).then(|| {
        let text = value_text(spec, value);
        format!("Unused while {} is \u{201c}{text}\u{201d}.", spec.label)
    })
}

#[cfg(test)]
mod tests {
    use faultline_sim::Time;
    use faultline_systems::{Values, find};

    use super::*;

    #[test]
    fn a_parameter_that_is_called_unused_changes_nothing() {
        let mut used = Vec::new();
        for (system, params, other, values) in IGNORED_PARAMS {
            let system = find(system).unwrap();
            for (param, value) in params
                .iter()
                .flat_map(|param| values.iter().map(move |value| (param, value)))
            {
                let spec = system.params.iter().find(|spec| spec.name == *param);
                let outcomes = spec.unwrap().kind.extremes().into_iter().map(|extreme| {
                    let given = [(other, value.to_string()), (param, extreme.to_string())];
                    let mut lab = (system.start)(&Values::parse(system.params, &given).unwrap(), 1);
                    lab.insert(Time::from_secs(2), "loss 30").unwrap();
                    lab.seek(Time::from_secs(15), u64::MAX);
                    assert!(why_unused(&lab, param).is_some());
                    lab.fingerprint()
                });
                let mut outcomes: Vec<_> = outcomes.collect();
                outcomes.dedup();
                used.extend((outcomes.len() > 1).then_some((param, value)));
            }
        }
        assert!(used.is_empty(), "{used:?}");
    }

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

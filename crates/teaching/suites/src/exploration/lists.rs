//! Converts an exploration's limits to and from named lists in a scenario's `pick`.
//!
//! `Testing::new(lesson.suite(step))` is released API and must run the whole suite, so the limits
//! have to travel inside a [`Scenario`]. That type is released too and cannot gain a field, so they
//! are stored among the lists that its placeholders pick from. Their names contain a dot, which no
//! placeholder can refer to, so they never clash with an author's lists.

use std::collections::BTreeMap;
use std::str::FromStr;

use faultline_curriculum::suite::{Commands, Scenario, Value};

use super::range::TimeRange;
use super::short::Short;
use super::varied::{Burst, Load, Varied};
use super::{ExplorationError, Method, Plan};

/// The start of each limit's name, as in `explore.faults`.
pub(super) const PREFIX: &str = "explore.";

type Lists = BTreeMap<String, Vec<Value>>;

/// Whether a scenario was generated from a suite's `[suites.explore]`.
pub fn is_exploration(scenario: &Scenario) -> bool {
    scenario.pick.keys().any(|name| is_limit(name))
}

pub(super) fn is_limit(name: &str) -> bool {
    name.starts_with(PREFIX)
}

impl Plan {
    /// A scenario's plan; none for an ordinary scenario.
    pub(super) fn of(scenario: &Scenario) -> Result<Option<Self>, ExplorationError> {
        if !is_exploration(scenario) {
            return Ok(None);
        }
        let plan = Reader(&scenario.pick).plan();
        let plan = plan.filter(|plan| plan.position <= scenario.timeline.len());
        plan.map(Some).ok_or(ExplorationError::Reserved)
    }

    /// The author's lists, with the plan's added.
    pub(super) fn added_to(&self, pick: &Lists) -> Lists {
        let mut lists = Writer(pick.clone());
        lists.set("position", [self.position]);
        match &self.method {
            Method::Varied(limits) => lists.varied(limits),
            Method::Short(limits) => lists.short(limits),
        }
        lists.0
    }
}

struct Writer(Lists);

impl Writer {
    fn set(&mut self, name: &str, values: impl IntoIterator<Item: ToString>) {
        let values = values.into_iter().map(|value| Value(value.to_string()));
        self.0.insert(format!("{PREFIX}{name}"), values.collect());
    }

    fn range(&mut self, name: &str, range: Option<TimeRange>) {
        self.set(name, range.map(String::from));
    }

    fn varied(&mut self, limits: &Varied) {
        self.set("method", ["varied"]);
        self.set("faults", limits.faults.iter().map(|kind| kind.name()));
        self.set("on", &limits.on);
        self.range("latency", limits.latency);
        self.range("uptime", Some(limits.uptime));
        self.range("outage", Some(limits.outage));
        let Some(burst) = &limits.burst else {
            return;
        };
        self.set("requests", [burst.requests]);
        self.range("pace", Some(burst.pace));
        match &burst.load {
            Load::Rate(rate) => self.set("rate", [rate]),
            Load::Commands(workload) => {
                for (index, commands) in workload.iter().enumerate() {
                    self.set(&format!("workload.{index}"), &commands.0);
                }
            }
        }
    }

    fn short(&mut self, limits: &Short) {
        self.set("method", ["short"]);
        self.set("runs", [limits.runs]);
        self.set("faults", limits.faults.iter().map(|kind| kind.name()));
        self.set("on", &limits.on);
        self.range("window", Some(limits.window));
        self.range("outage", limits.outage);
        self.range("delay", limits.delay);
    }
}

/// Each method returns `None` if a list is missing or invalid.
struct Reader<'a>(&'a Lists);

impl Reader<'_> {
    fn list<T: FromStr>(&self, name: &str) -> Option<Vec<T>> {
        let values = self.0.get(&format!("{PREFIX}{name}"))?;
        values.iter().map(|value| value.0.parse().ok()).collect()
    }

    fn value<T: FromStr>(&self, name: &str) -> Option<T> {
        self.list(name)?.pop()
    }

    fn range(&self, name: &str) -> Option<TimeRange> {
        self.value::<String>(name)?.try_into().ok()
    }

    fn plan(&self) -> Option<Plan> {
        let method = match self.value::<String>("method")?.as_str() {
            "varied" => Method::Varied(self.varied()?),
            "short" => Method::Short(self.short()?),
            _ => return None,
        };
        let position = self.value("position")?;
        Some(Plan { method, position })
    }

    fn varied(&self) -> Option<Varied> {
        let burst = match self.value("requests") {
            Some(requests) => Some(Burst {
                requests,
                pace: self.range("pace")?,
                load: self.load()?,
            }),
            None => None,
        };
        Some(Varied {
            faults: self.list("faults")?,
            on: self.list("on")?,
            latency: self.range("latency"),
            uptime: self.range("uptime")?,
            outage: self.range("outage")?,
            burst,
        })
    }

    fn load(&self) -> Option<Load> {
        let entries = (0_usize..).map_while(|index| self.list(&format!("workload.{index}")));
        let workload: Vec<_> = entries.map(Commands).collect();
        if workload.is_empty() {
            self.value("rate").map(Load::Rate)
        } else {
            Some(Load::Commands(workload))
        }
    }

    fn short(&self) -> Option<Short> {
        Some(Short {
            runs: self.value("runs")?,
            faults: self.list("faults")?,
            on: self.list("on")?,
            window: self.range("window")?,
            outage: self.range("outage"),
            delay: self.range("delay"),
        })
    }
}

#[cfg(test)]
mod tests {
    use faultline_sim::FaultKind;

    use super::*;

    #[test]
    fn every_limit_survives_the_conversion() {
        let range = |low, high| TimeRange { low, high };
        let varied = |load: Option<Load>| {
            Method::Varied(Varied {
                faults: vec![FaultKind::Pause, FaultKind::Crash],
                on: vec!["n2".to_owned(), "n1".to_owned()],
                latency: load.is_some().then_some(range(1, 2)),
                uptime: range(3, 4),
                outage: range(5, 6),
                burst: load.map(|load| Burst {
                    requests: 7,
                    pace: range(8, 9),
                    load,
                }),
            })
        };
        // More than ten entries, whose names do not sort in numerical order.
        let workload = (0..12).map(|key| Commands(vec![format!("put {key}"), "get".to_owned()]));
        let short = Method::Short(Short {
            runs: 3,
            faults: vec![FaultKind::Latency],
            on: Vec::new(),
            window: range(0, 1),
            outage: Some(range(2, 3)),
            delay: Some(range(4, 5)),
        });
        for method in [
            varied(None),
            varied(Some(Load::Rate("2".to_owned()))),
            varied(Some(Load::Commands(workload.collect()))),
            short,
        ] {
            let plan = Plan {
                method,
                position: 0,
            };
            let mut scenario = Scenario {
                pick: plan.added_to(&Lists::new()),
                ..Scenario::default()
            };
            assert_eq!(Plan::of(&scenario), Ok(Some(plan)));
            scenario.pick.remove("explore.faults");
            assert_eq!(Plan::of(&scenario), Err(ExplorationError::Reserved));
        }
    }
}

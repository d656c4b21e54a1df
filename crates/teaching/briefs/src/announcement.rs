//! The faults of a brief in words. They come from the terms, so they cannot differ from the test.

use faultline_design::Kind;
use faultline_runtime::text::listed;
use faultline_sim::Span;

use crate::Brief;
use crate::rules::called;
use crate::selector::Parts;
use crate::terms::{Event, Harm, Threat};

/// What a fault does, with a machine as the subject.
pub(crate) struct Verb {
    infinitive: &'static str,
    pub present: &'static str,
    pub past: &'static str,
}

impl Harm {
    pub(crate) fn verb(self) -> Verb {
        let [infinitive, present, past] = match self {
            Self::Crash => ["crash", "crashes", "crashed"],
            Self::Wipe => ["lose its disk", "loses its disk", "lost its disk"],
            Self::Pause => ["freeze", "freezes", "froze"],
            Self::Isolate => ["be cut off", "is cut off", "was cut off"],
        };
        Verb {
            infinitive,
            present,
            past,
        }
    }

    /// What follows the verb. `ending` makes a second verb agree with it.
    fn aftermath(self, lasts: Option<Span>, ending: &str) -> String {
        match (self, lasts.map(|lasts| seconds(lasts.0))) {
            (Self::Crash | Self::Wipe, Some(time)) => format!(" and restart{ending} {time} later"),
            (Self::Crash, None) => format!(" and stay{ending} down"),
            (Self::Wipe, None) => format!(" and restart{ending} at once"),
            (_, Some(time)) => format!(" for {time}"),
            (_, None) => " for good".to_owned(),
        }
    }
}

impl Brief {
    /// What the test does to a design, in sentences.
    pub fn announcement(&self) -> Vec<String> {
        let terms = self.terms();
        let mut sentences: Vec<_> = terms
            .events
            .iter()
            .map(|one| format!("At {}.", self.event(one)))
            .collect();
        for scenario in &terms.scenarios {
            let events: Vec<_> = scenario.events.iter().map(|one| self.event(one)).collect();
            sentences.push(match events.is_empty() {
                true => format!("In some runs, {}.", scenario.name),
                false => format!(
                    "In some runs, {}: at {}.",
                    scenario.name,
                    events.join("; at ")
                ),
            });
        }
        let alike = terms
            .faults
            .chunk_by(|a, b| (&a.parts, a.between) == (&b.parts, b.between));
        sentences.extend(alike.clone().map(|threats| self.threats(threats)));
        let has_events =
            !terms.events.is_empty() || terms.scenarios.iter().any(|one| !one.events.is_empty());
        let remark = match alike.count() {
            0 if !has_events => Some("No machine fails in this brief."),
            1.. if terms.two_faults => Some("Two machines may fail in the same run."),
            2.. => Some("Only one of these faults strikes in each run."),
            _ => None,
        };
        sentences.extend(remark.map(str::to_owned));
        sentences
    }

    fn event(&self, event: &Event) -> String {
        let (verb, rest) = (
            event.harm.verb().present,
            event.harm.aftermath(event.lasts, "s"),
        );
        format!(
            "{}, every {} {verb}{rest}",
            seconds(event.at.0),
            self.machines(&event.parts, "and")
        )
    }

    /// Threats to the same parts within the same window.
    fn threats(&self, threats: &[Threat]) -> String {
        let Threat {
            parts,
            between: (from, to),
            ..
        } = &threats[0];
        let when = match from == to {
            true => format!("At {}", seconds(from.0)),
            false => format!("Between {} and {}", seconds(from.0), seconds(to.0)),
        };
        let fate = |one: &Threat| {
            one.harm.verb().infinitive.to_owned() + &one.harm.aftermath(one.lasts, "")
        };
        let fates: Vec<_> = threats.iter().map(fate).collect();
        format!(
            "{when}, any one {} may {}.",
            self.machines(parts, "or"),
            fates.join(", or ")
        )
    }

    /// One machine of each selector, to follow "any" or "every".
    pub(crate) fn machines(&self, selectors: &[String], conjunction: &str) -> String {
        let noun = |kind: Kind| match kind {
            Kind::Service => "service instance",
            Kind::Cache => "cache node",
            Kind::Database => "database machine",
            _ => kind.noun(),
        };
        let parts = selectors
            .iter()
            .filter_map(|text| Parts::parse(text, self.starter()));
        let nouns = parts.map(|parts| match parts {
            Parts::Any => "machine".to_owned(),
            Parts::Of(kind) => noun(kind).to_owned(),
            Parts::New(kind) => format!("new {}", noun(kind)),
            Parts::Starter(part) => format!("machine of {}", called(&self.starter().parts[part])),
        });
        listed(nouns, conjunction)
    }
}

/// "6 s" or "6.013 s", with no line break before the unit.
pub(crate) fn seconds(nanos: u64) -> String {
    format!("{}\u{a0}s", (nanos / 1_000_000) as f64 / 1_000.0)
}

//! Describes a run that has reached its memory limit.

use faultline_sim::Time;

use super::words::duration;
use super::{Draft, Names, Topic};
use crate::design::Design;
use crate::status::{Exhaustion, MemoryUse};

/// Why the run ended, as a clause.
pub(crate) fn cause(design: &Design, exhaustion: Exhaustion) -> String {
    let largest = match exhaustion.largest {
        MemoryUse::Calls(Some(connection)) => {
            let ends = &design.connections[connection];
            let [from, to] = [ends.from, ends.to].map(|part| Names(design).part(part));
            format!("calls from {from} to {to}")
        }
        MemoryUse::Calls(None) => "unfinished calls and messages".to_owned(),
        MemoryUse::Writes => "stored writes".to_owned(),
        MemoryUse::Caches => "cache entries".to_owned(),
    };
    format!("it reached its memory limit, chiefly because of {largest}")
}

pub(super) fn exhausted(design: &Design, exhaustion: Exhaustion) -> Draft {
    let advice = match exhaustion.largest {
        MemoryUse::Calls(_) => "Try less traffic or fan-out, or shorter timeouts and pauses",
        MemoryUse::Writes => "Try fewer writes or a shorter run",
        MemoryUse::Caches => "Try smaller caches",
    };
    let at = duration(exhaustion.at.since(Time::ZERO));
    let rest = format!(" at {at}: {}.", cause(design, exhaustion));
    Draft::new(Topic::Stopped, ["", "The run ended early", &rest]).detail(Some(advice.to_owned()))
}

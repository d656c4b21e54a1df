//! A nemesis: a source of random faults that a scenario's timeline can start.

use std::ops::Range;

use faultline_run::TimedCommand;
use faultline_run::explore::Turbulence;
use faultline_sim::{FaultKind, Time};
use faultline_systems::Lab;

use crate::test_runner::aftershocks::Aftershocks;
use crate::test_runner::exploration::Outages;

// The prefixes of the commands that start a nemesis. No system's command ends in a colon, so they
// cannot clash with one.
const TURBULENCE: &str = "nemesis:";
const AFTERSHOCKS: &str = "aftershocks:";

/// A period of random faults, by the end of which every one has been repaired.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Nemesis {
    Turbulence(Turbulence),
    Aftershocks(Aftershocks),
    Outages(Outages),
}

impl Nemesis {
    /// Whether a timeline's command starts a nemesis.
    pub fn is_named_by(command: &str) -> bool {
        command.starts_with(TURBULENCE) || command.starts_with(AFTERSHOCKS)
    }

    /// Parses a command that starts a nemesis, as in `nemesis: crash pause on A B`.
    pub fn read(command: &str, window: Range<Time>) -> Result<Self, String> {
        let (name, text) = command.split_once(':').unwrap_or_default();
        let mut words = text.split([' ', ',']).filter(|word| !word.is_empty());
        let kinds = words.by_ref().take_while(|word| *word != "on");
        let kinds: Vec<FaultKind> = kinds.map(str::parse).collect::<Result<_, _>>()?;
        if kinds.is_empty() {
            return Err(format!(
                "a nemesis needs kinds of fault, as in \"{name}: crash partition\""
            ));
        }
        let targets = words.map(String::from).collect();
        if command.starts_with(AFTERSHOCKS) {
            Aftershocks::new(kinds, targets, window).map(Self::Aftershocks)
        } else {
            Ok(Self::Turbulence(Turbulence::new(kinds, targets, window)))
        }
    }

    /// The names of the nodes that it is aimed at.
    pub fn targets(&self) -> &[String] {
        match self {
            Self::Turbulence(faults) => faults.targets(),
            Self::Aftershocks(faults) => &faults.targets,
            Self::Outages(outages) => &outages.on,
        }
    }

    /// Injects the faults for a seed, and returns each together with its repair.
    pub fn inject(&self, lab: &mut Lab, seed: u64, events_max: u64) -> Vec<Vec<TimedCommand>> {
        match self {
            Self::Turbulence(faults) => faults.inject(lab, seed, events_max),
            Self::Aftershocks(faults) => faults.inject(lab, seed, events_max),
            Self::Outages(outages) => outages.inject(lab, seed, events_max),
        }
    }
}

//! What opens beneath the stage, one at a time.

use std::cell::Cell;

use serde::{Deserialize, Serialize};

use crate::app::storage;

/// Where the device keeps what is always open; empty for nothing.
const KEPT: &str = "faultline.door";

/// What can be opened, named by what one wants to do.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub enum Door {
    /// Faults of machines, messages and the network.
    Break,
    /// Parameters.
    Change,
    /// The run from close by.
    Inside(Tab),
    /// The learner's program.
    Code,
    /// A terminal for the run.
    Type,
    /// The longer text of a step.
    Why,
    /// The stage in words.
    Words,
}

/// A part of *Look inside*.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub enum Tab {
    /// The space-time diagram.
    Messages,
    /// The log.
    Log,
    /// The charts.
    Charts,
    /// What is measured, and what must hold.
    Figures,
}

impl Tab {
    /// Every tab with its name and its id.
    pub const ALL: [(Self, &'static str, &'static str); 4] = [
        (Self::Messages, "Messages", "tab-messages"),
        (Self::Log, "Log", "tab-log"),
        (Self::Charts, "Charts", "tab-charts"),
        (Self::Figures, "Metrics", "tab-figures"),
    ];
}

/// The doors that can stay open, with the names under which the device keeps them.
const LASTING: [(Door, &str); 8] = [
    (Door::Break, "break"),
    (Door::Change, "change"),
    (Door::Inside(Tab::Messages), "messages"),
    (Door::Inside(Tab::Log), "log"),
    (Door::Inside(Tab::Charts), "charts"),
    (Door::Inside(Tab::Figures), "figures"),
    (Door::Code, "code"),
    (Door::Type, "type"),
];

thread_local! {
    /// What the next lesson opens with.
    static NEXT: Cell<Option<Door>> = const { Cell::new(None) };
}

impl Door {
    /// Has the next lesson open with this.
    pub fn open_next(door: Self) {
        NEXT.set(Some(door));
    }

    /// What the last lesson wanted this one to open with.
    pub fn next() -> Option<Self> {
        NEXT.take()
    }

    /// What the reader has always open.
    pub fn kept() -> Option<Self> {
        storage::read(KEPT, |name| {
            Some(LASTING.iter().find(|one| one.1 == name).map(|one| one.0))
        })
    }

    /// Whether it can always be open.
    pub fn lasts(self) -> bool {
        LASTING.iter().any(|one| one.0 == self)
    }

    /// Keeps what is always open from now on.
    pub fn keep(door: Option<Self>) {
        let name = LASTING.iter().find(|one| Some(one.0) == door);
        storage::write(KEPT, name.map_or("", |one| one.1));
    }
}

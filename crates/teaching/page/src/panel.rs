//! The panels that the column beside the stage shows, one at a time.
//!
//! Prefer to add a new panel as a [`Tab`], because every entry of [`Tab::ALL`] gets its buttons
//! automatically. A new [`Panel`] needs a button added in `src/lesson_page/column.rs`. Hot-keys are
//! in [`crate::keys`].
//!
//! A new panel needs a `Tab` and an entry in the two lists beside it. Its markup reads a pane's
//! `Lab` through `workspace.player.read`, acts by sending an `Intent`, and is styled in
//! `static/page/panels.css`.

use faultline_view::arrangement::has_room_for_both;
use faultline_view::display::Size;
use serde::{Deserialize, Serialize};

/// A panel in the column beside the stage: either a tool or a text to read.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub enum Panel {
    /// Faults of machines, messages and the network.
    Faults,
    /// Parameters.
    Settings,
    /// A detailed view of the run.
    Inspect(Tab),
    /// The learner's program.
    Code,
    /// A terminal for the run.
    Terminal,
    /// The longer text of a step.
    Why,
    /// The stage in words.
    Words,
}

/// A part of *Inspect*.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub enum Tab {
    /// The space-time diagram.
    Messages,
    /// The log.
    Log,
    /// The charts.
    Charts,
    /// The metrics and the invariants.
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

/// The panels that can be pinned open, with the names under which the device keeps them.
const PINNABLE: [(Panel, &str); 8] = [
    (Panel::Faults, "break"),
    (Panel::Settings, "change"),
    (Panel::Inspect(Tab::Messages), "messages"),
    (Panel::Inspect(Tab::Log), "log"),
    (Panel::Inspect(Tab::Charts), "charts"),
    (Panel::Inspect(Tab::Figures), "figures"),
    (Panel::Code, "code"),
    (Panel::Terminal, "type"),
];

impl Panel {
    /// The pinnable panel of a stored name.
    pub fn from_name(name: &str) -> Option<Self> {
        let (panel, _) = PINNABLE.into_iter().find(|(_, stored)| *stored == name)?;
        Some(panel)
    }

    /// The name under which it is stored; none if it cannot be pinned.
    pub fn name(self) -> Option<&'static str> {
        let (_, name) = PINNABLE.into_iter().find(|(panel, _)| *panel == self)?;
        Some(name)
    }

    /// Whether it can always be open.
    pub fn can_be_pinned(self) -> bool {
        self.name().is_some()
    }

    /// Whether it is only for reading, and so cannot change the run.
    pub fn is_text(self) -> bool {
        matches!(self, Self::Why | Self::Words)
    }
}

/// Whether the stage has room for both the cluster and the results while the settings are open
/// beside it. A narrower stage than usual is accepted, so that a change and its result are both in
/// view on a small laptop.
pub fn leaves_room_for_both(stage: Size) -> bool {
    const WIDTH_ALLOWANCE: f32 = 185.0;
    has_room_for_both(Size::new(stage.width + WIDTH_ALLOWANCE, stage.height))
}

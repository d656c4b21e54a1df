//! The reader's selection on the stage, and the panes that their changes go to.

use faultline_run::Panes;
use faultline_session::Session;
use faultline_sim::Time;
use faultline_view::Selection;
use faultline_view::display::Rect;

use crate::intent::Selected;

/// The menu that is open on the stage.
#[derive(Clone, Debug)]
pub struct Popover {
    /// The command that it asks to complete; none for the menu of faults.
    pub prompt: Option<String>,
    /// Where the selected thing is in the window.
    pub anchor: Rect,
    /// If opening the menu paused playback, the time to which it was playing.
    pub(crate) resume_until: Option<Time>,
}

/// The selected item, the stage's open menu, and the panes that changes go to.
#[derive(Debug)]
pub struct SelectionState {
    selected: Selected,
    is_partitioning: bool,
    popover: Option<Popover>,
    target: Panes,
}

impl Default for SelectionState {
    fn default() -> Self {
        Self {
            selected: Selected::default(),
            is_partitioning: false,
            popover: None,
            target: Panes::All,
        }
    }
}

impl SelectionState {
    /// The selection, which all parts of the workspace share.
    pub fn selected(&self) -> &Selected {
        &self.selected
    }

    /// Whether the reader is about to draw a partition.
    pub fn is_partitioning(&self) -> bool {
        self.is_partitioning
    }

    /// The stage's menu.
    pub fn popover(&self) -> Option<&Popover> {
        self.popover.as_ref()
    }

    /// The panes that the reader has chosen for their changes.
    pub fn chosen_target(&self) -> Panes {
        self.target
    }

    /// The panes that changes go to: the reader's choice, or all if the chosen pane is gone.
    pub(crate) fn target(&self, session: &Session) -> Panes {
        match self.target {
            Panes::Only(pane) if pane < session.pane_count() => self.target,
            _ => Panes::All,
        }
    }

    /// The panes in which to edit a command. For a command that exists in a single pane this is
    /// `Panes::All`, so that the edit reaches it whichever pane the reader has chosen.
    pub(crate) fn target_of_command(&self, session: &Session, id: u64) -> Panes {
        match session.panes_of(id) {
            Some(Panes::Only(_)) => Panes::All,
            _ => self.target(session),
        }
    }

    /// Whether there is a selection, a menu or a partition in progress for Escape to cancel.
    pub(crate) fn is_engaged(&self) -> bool {
        self.is_partitioning || self.popover.is_some() || self.selected.what != Selection::None
    }

    pub(crate) fn select(&mut self, selected: Selected) {
        self.selected = selected;
    }

    pub(crate) fn deselect(&mut self) {
        self.selected = Selected::default();
    }

    pub(crate) fn set_partitioning(&mut self, is_partitioning: bool) {
        self.is_partitioning = is_partitioning;
    }

    pub(crate) fn set_target(&mut self, panes: Panes) {
        self.target = panes;
    }

    /// Opens the stage's menu. If it replaces another menu, it keeps that menu's `resume_until`.
    pub(crate) fn open_popover(
        &mut self,
        prompt: Option<String>,
        anchor: Rect,
        playing_until: Option<Time>,
    ) {
        let interrupted = self.take_popover().and_then(|open| open.resume_until);
        self.popover = Some(Popover {
            prompt,
            anchor,
            resume_until: playing_until.or(interrupted),
        });
    }

    pub(crate) fn take_popover(&mut self) -> Option<Popover> {
        self.popover.take()
    }
}

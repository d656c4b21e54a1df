//! Which panel is open beside the stage, and which dialog over the page.

use crate::Effect;
use crate::panel::Panel;

/// A dialog over the page.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Modal {
    /// The lesson's recap, and where to go next.
    Recap,
    /// The list of steps.
    Steps,
    /// How to share the run.
    Share,
    /// Adding the stage to a story.
    Story,
    /// Saving and restoring a backup.
    Backup,
    /// The list of hot-keys.
    Help,
    /// A metric against a parameter.
    WhatIf,
}

/// The open panel, the pinned panel and the open dialog.
#[derive(Debug, Default)]
pub struct Panels {
    open: Option<Panel>,
    /// The tool panel that was closed temporarily, for a text panel or the protocol's editor.
    set_aside: Option<Panel>,
    /// The panel that the device has saved as always open.
    pinned: Option<Panel>,
    /// Whichever panel the reader opens becomes the pinned one.
    is_pinning: bool,
    /// The reader has pressed *Explore this run*.
    wants_tools: bool,
    is_exploring: bool,
    modal: Option<Modal>,
    /// The dialog lies over the end page, which stays when it closes.
    covers_ending: bool,
}

impl Panels {
    pub(crate) fn new(requested: Option<Panel>, pinned: Option<Panel>, wants_tools: bool) -> Self {
        Self {
            open: requested.or(pinned),
            pinned,
            is_pinning: pinned.is_some(),
            wants_tools,
            ..Self::default()
        }
    }

    /// The open panel.
    pub fn open(&self) -> Option<Panel> {
        self.open
    }

    /// Whether *Always keep this panel open* is ticked.
    pub fn is_pinning(&self) -> bool {
        self.is_pinning
    }

    /// Whether a search for faults is running, in which case *Faults* must keep its state while
    /// closed.
    pub fn is_exploring(&self) -> bool {
        self.is_exploring
    }

    /// The open dialog.
    pub fn modal(&self) -> Option<Modal> {
        self.modal
    }

    /// Whether a panel other than a text is open.
    pub fn has_tools_open(&self) -> bool {
        self.open.is_some_and(|panel| !panel.is_text())
    }

    pub(crate) fn wants_tools(&self) -> bool {
        self.wants_tools
    }

    pub(crate) fn set_wants_tools(&mut self, wants_tools: bool) {
        self.wants_tools = wants_tools;
    }

    pub(crate) fn leaves_sweep_in_view(&self) -> bool {
        self.is_pinning || self.open.is_none_or(|panel| panel == Panel::Why)
    }

    pub(crate) fn show(&mut self, panel: Panel) {
        if panel.is_text() {
            self.make_way();
        } else {
            self.set_aside = None;
        }
        self.open = Some(panel);
    }

    /// Closes the column temporarily; [`Self::dismiss`] brings its tool panel back.
    pub(crate) fn make_way(&mut self) {
        let tool = self.open.take().filter(|panel| !panel.is_text());
        self.set_aside = tool.or(self.set_aside);
    }

    /// Closes the open panel, and returns to any tool that had made way.
    pub(crate) fn dismiss(&mut self) {
        self.open = self.set_aside.take();
    }

    pub(crate) fn close(&mut self) {
        self.open = None;
        self.set_aside = None;
    }

    pub(crate) fn close_if(&mut self, is_unwanted: impl Fn(Panel) -> bool) {
        self.set_aside.take_if(|panel| is_unwanted(*panel));
        if self.open.is_some_and(is_unwanted) {
            self.close();
        }
    }

    pub(crate) fn return_to_pinned(&mut self) {
        self.open = self.pinned.filter(|_| self.is_pinning);
    }

    /// Pins the open tool or the one that has made way for a text, or unpins. Returns the effect
    /// that saves the choice.
    pub(crate) fn set_pinning(&mut self, is_pinning: bool) -> Effect {
        self.is_pinning = is_pinning;
        let mut panels = self.open.into_iter().chain(self.set_aside);
        self.pinned = panels.find(|panel| is_pinning && panel.can_be_pinned());
        Effect::SavePinnedPanel(self.pinned)
    }

    pub(crate) fn set_exploring(&mut self, is_exploring: bool) {
        self.is_exploring = is_exploring;
        if !is_exploring {
            // Reopen the panel to show what the search has found.
            self.show(Panel::Faults);
        }
    }

    pub(crate) fn set_modal(&mut self, modal: Option<Modal>) {
        self.modal = modal;
        self.covers_ending = false;
    }

    /// Opens a dialog over the end page, or closes it again.
    pub(crate) fn cover_ending(&mut self, modal: Option<Modal>) {
        self.modal = modal.or(Some(Modal::Recap));
        self.covers_ending = modal.is_some();
    }

    pub(crate) fn covers_ending(&self) -> bool {
        self.covers_ending
    }
}

//! Opening and closing panels, dialogs and the stage's menu.

use faultline_view::display::Rect;

use crate::intent::Selected;
use crate::panel::Panel;
use crate::state::Modal;
use crate::{Control, Effect, LessonState, Region};

impl LessonState {
    pub(super) fn toggle_panel(&mut self, panel: Panel) {
        if panel == Panel::Code && self.lesson().has_protocol {
            return self.toggle_protocol();
        }
        // *Inspect* in the stage's menu arrives here as a toggle of *Faults*, but it must never
        // close that panel.
        let inspects = self.selection.popover().is_some() && panel == Panel::Faults;
        self.close_popover();
        if self.panels.open() == Some(panel) && !inspects {
            self.dismiss_panel();
        } else {
            self.panels.show(panel);
            if panel == Panel::Faults {
                self.stage_view.watch();
            }
            self.emit(Effect::Reveal(Region::Panel));
        }
        // Opening a text panel does not change which tool is pinned.
        if self.panels.is_pinning() && panel.can_be_pinned() {
            self.pin_panel(true);
        }
    }

    pub(super) fn dismiss_panel(&mut self) {
        if self.shows_protocol() {
            // Keep the earlier tool closed, since reopening it would displace the editor.
            self.panels.make_way();
        } else {
            self.panels.dismiss();
        }
    }

    pub(super) fn pin_panel(&mut self, is_pinning: bool) {
        let save = self.panels.set_pinning(is_pinning);
        self.emit(save);
    }

    /// Opens or closes a dialog. *Plot a sweep* needs the processor and the address bar, so it
    /// pauses playback, and the address is restored when it closes. *Add to a story* pauses at the
    /// moment that it keeps.
    pub(super) fn show_modal(&mut self, modal: Option<Modal>) {
        if matches!(modal, Some(Modal::WhatIf | Modal::Story)) {
            self.playback.pause();
        } else if self.panels.modal() == Some(Modal::WhatIf) {
            self.emit(Effect::RestoreAddress);
        }
        if self.environment.is_menu_open {
            self.emit(Effect::LeaveMenu);
        }
        let keeps_ending = match modal {
            Some(modal) => matches!(modal, Modal::Help | Modal::Backup) && self.shows_end_page(),
            None => self.panels.covers_ending(),
        };
        if keeps_ending {
            self.panels.cover_ending(modal);
        } else {
            self.panels.set_modal(modal);
        }
    }

    /// Pauses, and opens the menu of actions for the selection, or a text field if there is a
    /// `prompt`.
    pub(super) fn open_popover(
        &mut self,
        selected: Selected,
        prompt: Option<String>,
        anchor: Rect,
    ) {
        self.selection
            .open_popover(prompt, anchor, self.playback.playing_until());
        self.playback.pause();
        self.selection.select(selected);
        self.status.clear_refusal();
        self.emit(Effect::Focus(Control::FirstMenuItem));
    }

    /// Closes the stage's menu, if it is open, and leaves time paused.
    pub fn close_popover(&mut self) {
        if self.selection.take_popover().is_some() {
            self.emit(Effect::RefocusStage);
        }
    }

    /// Closes the stage's menu, and resumes any playback that it interrupted.
    pub(crate) fn dismiss_popover(&mut self) {
        let resume_until = self.selection.popover().and_then(|open| open.resume_until);
        self.close_popover();
        if let Some(until) = resume_until {
            self.playback.play_until(until);
        }
    }
}

//! Handling messages in the studio.

use faultline_run::{Panes, TimedCommand};
use faultline_sim::Span;
use faultline_studio::design::Item;
use faultline_systems::commands::{FaultVerb, Words};
use faultline_view::display::Size;

use super::follow::{FollowIntent, Following};
use super::{Edit, Studio, StudioDialog, StudioMessage, machine_faults, write_address};
use crate::intent::Intent;
use crate::keys::Press;
use crate::panel::{Panel, Tab};
use crate::state::ViewChoice;
use crate::{Control, Effect, LessonState, Message, Timer};

/// The timeline goes on for at least this long after a new fault, so that its effects are seen.
const MIN_TIME_AFTER_FAULT: Span = Span::from_secs(15);
const AUTOMATIC_LAYOUT_REMARK: &str =
    "The layout is automatic. To put a part elsewhere, remove it and add it there.";

impl Studio {
    /// Handles a message, and returns it if the page is to handle it as well or instead.
    pub(super) fn handle_message(
        &mut self,
        page: &mut LessonState,
        message: Message,
    ) -> Option<Message> {
        match message {
            Message::Studio(inner) => self.update(page, *inner),
            Message::Press(press) => return self.press(page, press),
            Message::Timer(Timer::Goal) => {
                self.following
                    .as_mut()
                    .filter(|following| following.is_busy())?
                    .work();
            }
            Message::Intent(Intent::Inject(ref text) | Intent::Place { ref text, .. }) => {
                self.prepare_fault(page, text);
                if matches!(message, Message::Intent(Intent::Inject(_))) && can_start_failover(text)
                {
                    self.pace.slow_down(&mut page.playback);
                }
                return Some(message);
            }
            Message::Intent(Intent::Set(..)) => {
                page.selection.set_target(self.edited_panes(page.session()));
                self.baseline = None;
                return Some(message);
            }
            message => return Some(message),
        }
        None
    }

    fn press(&mut self, page: &mut LessonState, press: Press) -> Option<Message> {
        let is_covered = page.environment.is_menu_open || page.selection.is_engaged();
        match (press, self.selected) {
            (Press::Close, _) if is_covered => return Some(press.into()),
            (Press::Close, _) if self.following.is_some() => self.follow(page, FollowIntent::Close),
            (Press::Close, Some(_)) => self.update(page, StudioMessage::Select(None)),
            (Press::Close, _) if self.shows_charts => self.shows_charts = false,
            (Press::Panel(Panel::Inspect(Tab::Charts)) | Press::View, _) => {
                self.update(page, StudioMessage::ToggleCharts);
            }
            (Press::Panel(Panel::Code), _) => self.show_dialog(page, Some(StudioDialog::Text)),
            (Press::Break | Press::Restart, Some(Item::Part(part))) if !is_covered => {
                let faults =
                    machine_faults(&self.design.parts[part], page.session().lab(self.pane));
                let fault = faults
                    .into_iter()
                    .find(|fault| fault.is_down == (press == Press::Restart))?;
                return self.handle_message(page, Intent::Inject(fault.command).into());
            }
            (Press::Undo | Press::Redo, _) => {
                self.undo_or_redo(page, press);
            }
            (Press::Compare, _) => {
                page.handle(press.into());
                page.stage_view.choose(ViewChoice::Follow(1));
                page.emit(Effect::CloseMenu);
                page.emit(Effect::Focus(Control::Page));
            }
            (Press::Keep(_), _) => {
                page.handle(press.into());
                page.emit(Effect::Focus(Control::Page));
            }
            // Ignore these: the studio has no steps, and going back to the first would discard the
            // design.
            (Press::Backward | Press::Again, _) => {}
            _ => return Some(press.into()),
        }
        None
    }

    pub(crate) fn update(&mut self, page: &mut LessonState, message: StudioMessage) {
        let is_shown = |size: &Size| size.width > 0.0 && size.height > 0.0;
        match message {
            StudioMessage::Select(item) => {
                self.select(page, item);
                page.emit(Effect::Focus(
                    item.map_or(Control::SelectedItem, |_| Control::Inspector),
                ));
            }
            StudioMessage::Click(at) => {
                let item = self.board.connection_at(&self.design, at);
                if item != self.selected {
                    self.select(page, item);
                }
            }
            StudioMessage::Edit(edit) => self.edit(page, &edit),
            StudioMessage::Drag(kind, at) => self.board.drag(&self.design, &self.rules, kind, at),
            StudioMessage::Drop(kind, at) => {
                let place = self.board.release(&self.design, &self.rules, kind, at);
                if at.is_some() {
                    self.edit(page, &Edit::Add(kind, place));
                }
            }
            StudioMessage::DragPlaced => self.remark = Some(AUTOMATIC_LAYOUT_REMARK.to_owned()),
            StudioMessage::InjectAll(commands) => self.inject_all(page, &commands),
            StudioMessage::Room(size) => self.board.available = Some(size).filter(is_shown),
            StudioMessage::Canvas(size) => self.board.canvas = Some(size).filter(is_shown),
            StudioMessage::Zoom(zoom) => self.board.zoom(&self.design, zoom),
            StudioMessage::Follow(_) if page.session().is_catching_up() => {}
            StudioMessage::Follow(subject) => {
                page.playback.pause();
                self.select(page, None);
                self.shows_charts = false;
                self.following = Some(Following::open(page.session().lab(self.pane), subject));
                page.emit(Effect::Focus(Control::FollowPanel));
            }
            StudioMessage::Following(intent) => self.follow(page, intent),
            StudioMessage::ShowDrill(index) => self.show_drill(page, index),
            StudioMessage::Test => self.start_or_stop_test(page),
            StudioMessage::Searched(progress) => self.note_search(page, progress),
            StudioMessage::ToggleCharts => {
                self.shows_charts = !self.shows_charts;
                page.panels.close();
            }
            StudioMessage::ShowDialog(dialog) => self.show_dialog(page, dialog),
            StudioMessage::Open(file) => self.open(page, &file),
            StudioMessage::Duplicate => self.duplicate(page),
            StudioMessage::Delete(key) => self.library.delete(&key, &self.design),
            StudioMessage::Undelete => {
                if let Err(why) = self.library.undelete() {
                    page.status
                        .refuse(format!("It cannot be brought back, because {why}."));
                }
            }
            StudioMessage::Resume(text) => {
                self.editor.resume(text);
                self.dialog = Some(StudioDialog::Text);
            }
            StudioMessage::Type(text) => self.editor.set_text(text),
            StudioMessage::ApplyText => self.apply_text(page),
            StudioMessage::DiscardText => self.editor.discard(&self.design),
            StudioMessage::Leave => write_address(page),
        }
    }

    pub(crate) fn select(&mut self, page: &mut LessonState, item: Option<Item>) {
        self.selected = item;
        self.last_selected = item.or(self.last_selected);
        self.following = None;
        self.remark = None;
        page.status.clear_refusal();
        page.status.set_invalid_parameter(None);
    }

    fn follow(&mut self, page: &mut LessonState, intent: FollowIntent) {
        if matches!(intent, FollowIntent::Close) {
            self.following = None;
            page.emit(Effect::Focus(Control::FollowButton));
        } else if let Some(following) = &mut self.following
            && let Some(at) = following.update(intent)
        {
            page.playback.seek(at);
        }
    }

    pub(super) fn show_dialog(&mut self, page: &mut LessonState, dialog: Option<StudioDialog>) {
        match dialog {
            Some(StudioDialog::Designs) => self.library.read_list(),
            Some(StudioDialog::Text) => self.editor.show(&self.design),
            Some(StudioDialog::Drills) | None => {}
        }
        if page.environment.is_menu_open {
            page.emit(Effect::LeaveMenu);
        }
        page.status.clear_refusal();
        self.dialog = dialog;
    }

    fn inject_all(&mut self, page: &mut LessonState, commands: &[String]) {
        let mut run = page.session().edits();
        for text in commands {
            self.prepare_fault(page, text);
            let command = TimedCommand {
                panes: page.selection.target(page.session()),
                ..TimedCommand::new(run.at, text)
            };
            run.place(command);
        }
        if commands.iter().any(|text| can_start_failover(text)) {
            self.pace.slow_down(&mut page.playback);
        }
        let outcome = page.playback.change(|session| session.go_to(&run));
        if page.status.report(outcome).is_some() {
            page.play_on();
        }
    }

    /// Prepares to inject a fault. It goes to every pane if all their designs have the machines
    /// that it names, so that they are compared under the same faults.
    fn prepare_fault(&mut self, page: &mut LessonState, text: &str) {
        let session = page.session();
        let suits_all =
            (0..session.pane_count()).all(|pane| session.lab(pane).normal_form(text).is_ok());
        let panes = if suits_all {
            Panes::All
        } else {
            self.edited_panes(session)
        };
        if self.rules.is_free() && session.now() + MIN_TIME_AFTER_FAULT > session.end() {
            page.playback.session_without_repaint().extend();
        }
        page.selection.set_target(panes);
        self.remark = None;
    }
}

/// Whether a command can start a failover.
fn can_start_failover(command: &str) -> bool {
    let words = Words::split(command);
    words.is(FaultVerb::Crash) || matches!(words.verb(), "lose-zone" | "isolate-zone")
}

//! Handling each hot-key, and the button for it.

use faultline_run::Panes;
use faultline_session::Session;
use faultline_session::reader::walkthrough::Request;
use faultline_session::sharing::Address;
use faultline_sim::Time;
use faultline_view::Selection;
use faultline_view::arrangement::Shown;

use crate::activity::Entry;
use crate::experiment::carried::Compared;
use crate::intent::Intent;
use crate::keys::Press;
use crate::panel::Panel;
use crate::state::{LeadIn, Modal};
use crate::{Control, Effect, LessonState, clock, faults, speech};

/// Whether a press leads to another step, or to something that an article's frame has no room for.
fn needs_whole_lesson(press: Press) -> bool {
    matches!(
        press,
        Press::Onward
            | Press::Advance
            | Press::Backward
            | Press::Return
            | Press::Again
            | Press::Deeper
            | Press::NextLesson
            | Press::Share
            | Press::Present
            | Press::Speaker
            | Press::Theme
    )
}

impl LessonState {
    pub(super) fn press(&mut self, press: Press) {
        let speed = clock::nearest_speed(self.playback.speed());
        match press {
            _ if self.content.is_in_article() && needs_whole_lesson(press) => {}
            Press::Onward => self.go_onward(),
            Press::Advance => self.advance_by_remote(),
            Press::Backward => self.go_backward(),
            Press::Return => self.go_to_step(self.session().step_index()),
            Press::Again => self.restart_lesson(),
            Press::Deeper => self.go_deeper(),
            Press::NextLesson => {
                if let Some(slug) = self.content.next_lesson() {
                    self.emit(Effect::Navigate(Address::lesson(slug).to_string()));
                }
            }

            Press::Play => self.play_or_pause(),
            Press::SlowMotion => {
                let is_on = self.playback.has_slow_motion();
                self.playback.set_slow_motion(!is_on);
            }
            Press::Forward | Press::Back => self.playback.step(press == Press::Forward),
            Press::Start => self.playback.seek(Time::ZERO),
            Press::End => self.playback.seek(self.session().end()),
            Press::Next => self.playback.search(self.search.look_for_notable()),
            Press::Previous => {
                self.playback.pause();
                let event = self.playback.change(Session::back_to_notable);
                let words = speech::stopped(self.destination(), event.as_deref());
                self.status.announce(words);
            }
            Press::Extend => {
                self.experiment.note_extension();
                if self.playback.change(Session::extend) {
                    self.playback.play_to_end();
                }
            }
            Press::Faster => self.set_speed(speed + 1),
            Press::Slower => self.set_speed(speed.saturating_sub(1)),

            Press::Undo => self.undo_or_redo(Session::undo, "Undone.", "Nothing to undo."),
            Press::Redo => self.undo_or_redo(Session::redo, "Redone.", "Nothing to redo."),
            Press::Compare => self.compare(),
            Press::Keep(pane) => {
                self.playback.pause();
                self.try_change(|session| session.keep(pane));
                self.editor.set_comparison_ended_at(None);
                // The button that was pressed has gone with the comparison, so move the focus.
                self.emit(Effect::Focus(Control::Compare));
            }
            Press::Toggle(node) => {
                if let Some(command) = faults::crash_or_restart(self.session(), node) {
                    self.inject(&command);
                }
            }
            Press::Break | Press::Restart | Press::Hold | Press::Copy | Press::Join => {
                let selected = self.selection.selected();
                let intent = match faults::command_for(self.session(), selected, press) {
                    Ok(text) => Intent::Place { at: None, text },
                    Err(why) => Intent::Refuse(why),
                };
                // Queue it as a message, so that an activity can block it.
                self.inbox.push_back(intent.into());
                self.dismiss_popover();
            }

            Press::View => {
                self.dismiss_popover();
                self.stage_view.cycle(&self.playback);
            }
            Press::Panel(Panel::Code) if self.lesson().code.is_none() => {}
            Press::Panel(Panel::Code) if self.lesson().shows_program() => self.toggle_workspace(),
            Press::Panel(panel) => self.toggle_panel(panel),
            Press::Words => self.toggle_panel(Panel::Words),
            Press::Share => self.show_modal(Some(Modal::Share)),
            Press::Help => self.show_modal(Some(Modal::Help)),
            Press::Theme => self.emit(Effect::NextTheme),
            Press::Close => self.escape(),

            Press::Present => self.request_presenting(Request::Toggle),
            Press::Resume => self.resume_presenting(),
            Press::Blank => self.blank_screen(),
            Press::Speaker => self.emit(Effect::OpenSpeakerView),
            // These mean something only to a vote.
            Press::Vote
            | Press::OwnQuestion
            | Press::SecondVote
            | Press::Reveal
            | Press::Hand(..)
            | Press::Hands(..)
            | Press::JoinCode
            | Press::LiveRoom
            | Press::SaveVotes
            | Press::DiscardVotes => {}
            Press::Solve => self.demonstrate_solution(),
        }
    }

    /// Handles Escape by closing or cancelling the topmost thing.
    fn escape(&mut self) {
        if self.environment.is_menu_open {
            self.emit(Effect::CloseMenu);
        } else if self.selection.is_engaged() {
            self.dismiss_popover();
            self.selection.set_partitioning(false);
            self.selection.deselect();
        } else if self.lead_in == LeadIn::Playing {
            self.finish_lead_in();
        } else if self.panels.open().is_some() {
            self.dismiss_panel();
        } else if self.content.is_in_article() {
            self.emit(Effect::ReturnToArticle { is_won: false });
        } else {
            self.request_presenting(Request::Escape);
        }
    }

    fn undo_or_redo(
        &mut self,
        change: fn(&mut Session) -> bool,
        done_message: &str,
        empty_message: &str,
    ) {
        // Undo and redo are ignored during a vote, since they might reveal the answer.
        if self.walkthrough.is_voting(self.session()) && !self.is_off_script() {
            return;
        }
        let step = self.session().step_index();
        self.status.set_invalid_parameter(None);
        self.forget_setting();
        let has_changed = self.playback.change(change);
        self.walkthrough.stop();
        if self.session().step_index() != step {
            self.activity.enter(Entry::Link);
        }
        self.status.announce(if has_changed {
            done_message
        } else {
            empty_message
        });
    }

    fn compare(&mut self) {
        self.playback.pause();
        let last = self.session().pane_count() - 1;
        let selected = self.selection.selected();
        let pane = match selected.what {
            // With nothing selected, fork the pane whose mechanism is on the stage. The results
            // view shows every pane, so it singles none out.
            Selection::None if self.stage_view.shown(&self.playback) != Shown::Result => {
                self.stage_view.followed(self.session())
            }
            _ => selected.pane.min(last),
        };
        let others = match selected.what {
            Selection::None => Panes::All,
            _ => Panes::Only(pane),
        };
        let news = match self.compare_pane(pane, others) {
            Compared::Change => {
                "Comparing the runs before and after your change. Further changes apply to the second."
            }
            Compared::Copy => {
                "Comparing two runs. Your changes apply to the copy, and the original stays as it is."
            }
            Compared::Overlaid => return self.announce_comparison_notice(),
        };
        // Send changes to the copy, since the reader will want to make it differ from the original.
        self.selection.set_target(Panes::Only(1));
        self.status.announce(news);
    }
}

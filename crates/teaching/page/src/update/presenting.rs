//! Teaching a class: presenter mode, the remote control and the speaker view.

use faultline_session::reader::walkthrough::{Onward, Request};

use crate::keys::{Mode, Press};
use crate::panel::Panel;
use crate::{Control, Effect, LessonState};

impl LessonState {
    /// The current mode of the keyboard, with or without letter keys.
    pub fn key_mode(&self, has_letters: bool) -> Mode {
        Mode {
            has_letters,
            has_vote: self.counts_digits(),
            has_remote: self.is_presenting() || self.presenter.is_interrupted(),
            // A practice problem counts as a playground, but it has a question, which a remote
            // control's arrows can step through.
            has_steps: self.is_presenting()
                && (!self.content.is_playground() || !self.activity.questions().is_empty()),
        }
    }

    pub(super) fn request_presenting(&mut self, request: Request) {
        let screens = self.environment.screens;
        let is_presenting = screens.is_presenting_after(request, self.is_presenting());
        if is_presenting && matches!(request, Request::Toggle) {
            self.emit(Effect::EnterFullScreen);
        }
        if self.is_presenting() && !is_presenting && !matches!(request, Request::Toggle) {
            // Stay in presenter mode, or the class would see the learner's end page with the
            // presenter's own results.
            if self.shows_ending() {
                return;
            }
            self.presenter.set_interrupted(true);
        }
        self.set_presenting(is_presenting);
    }

    pub(super) fn resume_presenting(&mut self) {
        self.emit(Effect::EnterFullScreen);
        self.set_presenting(true);
    }

    pub(super) fn blank_screen(&mut self) {
        if !self.is_presenting() {
            self.resume_presenting();
        }
        self.presenter.set_blank(true);
    }

    pub(crate) fn set_presenting(&mut self, is_presenting: bool) {
        if self.is_presenting() == is_presenting {
            return;
        }
        self.walkthrough.presenting = is_presenting;
        self.presenter.set_blank(false);
        if is_presenting {
            self.presenter.set_interrupted(false);
            self.request_voting();
        }
        // The *Why?* panel is for the speaker, not the class.
        self.panels.close_if(|panel| panel == Panel::Why);
        self.emit(Effect::Present(is_presenting));
        self.emit(Effect::Focus(Control::Page));
    }

    pub(super) fn press_from_speaker(&mut self, press: Press) {
        match press {
            // A browser allows full screen only after input in the same window, so the speaker view
            // can only turn on presenter mode.
            Press::Present | Press::Resume => self.set_presenting(true),
            Press::Share | Press::Speaker => {}
            // Queue it as a message, so that an active goal can handle it first.
            press => self.inbox.push_back(press.into()),
        }
    }

    /// A remote control cannot write a program, so it runs an exercise's solution or passes it over.
    pub(super) fn advance_by_remote(&mut self) {
        let needs_program = self.is_presenting()
            && self.is_exercise()
            && self.walkthrough.onward(self.session()) == Onward::Take;
        if !needs_program {
            self.go_onward();
        } else if self.offers_solution() {
            self.demonstrate_solution();
        } else {
            self.go_to_step(self.session().step_index() + 1);
        }
    }

    fn offers_solution(&self) -> bool {
        self.is_presenting() && matches!(self.presenter_action(), Some((_, Press::Solve)))
    }

    pub(super) fn demonstrate_solution(&mut self) {
        if !self.offers_solution() {
            return;
        }
        let solution = self.session().solution().to_owned();
        self.note_program_seen(&solution);
        self.run_program(&solution);
        self.walkthrough.demonstrate(self.playback.session());
        self.finish_step_if_done();
    }
}

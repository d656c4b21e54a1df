//! Handling the presenter's keys and buttons during a vote.

use super::poll::{Phase, Poll, total};
use super::room::Request;
use super::{Lecture, Moment, Source, Subject, Tally};
use crate::goal::GoalMessage;
use crate::intent::Intent;
use crate::keys::Press;
use crate::{Control, Effect, LessonState};

const VOTE_IN_PROGRESS_NOTE: &str =
    "A vote is under way. Page ↓ continues, Shift+Enter goes to the answer, and Esc suspends it.";
const SUSPENDED_NOTE: &str =
    "The vote is suspended, with its answers. Press A at its step to resume it.";
const CUT_OFF_WARNING: &str = "The phones are cut off, so answers may be waiting. Press again to close the vote without them.";

impl Lecture {
    /// Handles a press, and returns whether it was consumed.
    pub(super) fn take_press(&mut self, page: &mut LessonState, press: Press) -> bool {
        match press {
            Press::Present | Press::Resume | Press::Speaker => return false,
            Press::SaveVotes => self.download(),
            Press::DiscardVotes => self.discard(page),
            // While the join code fills the screen, nobody would see what a key did. Make it only
            // bring the lesson back.
            _ if std::mem::take(&mut self.shows_code) && press != Press::LiveRoom => {
                page.emit(Effect::Focus(Control::Page));
            }
            Press::JoinCode if self.record.room.is_some() => self.shows_code = true,
            Press::JoinCode | Press::LiveRoom => {
                page.emit(Effect::CloseMenu);
                self.browser.tell_room(&Request::Dialog.to_json());
            }
            Press::Onward | Press::Advance | Press::Reveal if self.is_lingering => {
                self.is_lingering = false;
            }
            _ if self.needs_room(page, press) => self.browser.tell_room(&Request::Dialog.to_json()),
            _ => return self.press_on_stage(page, press),
        }
        true
    }

    /// Whether the press is meant for a class whose room is open in another tab.
    fn needs_room(&self, page: &LessonState, press: Press) -> bool {
        self.is_elsewhere
            && page.is_presenting()
            && match press {
                Press::Vote | Press::SecondVote | Press::OwnQuestion => true,
                Press::Onward | Press::Advance => self
                    .subject(page)
                    .is_some_and(|subject| self.awaits_class(page, &subject)),
                _ => false,
            }
    }

    fn press_on_stage(&mut self, page: &mut LessonState, press: Press) -> bool {
        let subject = self.subject(page);
        // Whether a lesson's question is about to appear or has been set aside. If so, the A key
        // must not start the presenter's own question instead.
        let is_between = match &subject {
            Some(subject) if subject.moment == Moment::SetAside => self.shown(subject).is_some(),
            Some(subject) => subject.moment == Moment::Playing,
            None => page.awaits_goal(),
        };
        let is_consumed = subject
            .is_some_and(|subject| self.press_at_question(page, &subject, press))
            || (press == Press::OwnQuestion || press == Press::Vote && !is_between)
                && self.ask_aloud(page);
        if is_consumed
            && page.presenter.note().is_none()
            && let Some(tally) = Tally::of(self, page)
        {
            page.status.announce(tally.spoken());
        }
        is_consumed
    }

    fn press_at_question(
        &mut self,
        page: &mut LessonState,
        subject: &Subject,
        press: Press,
    ) -> bool {
        let index = self.record.find(subject);
        let under_way = index.filter(|index| self.record.polls[*index].phase != Phase::Revealed);
        let is_forward = matches!(press, Press::Onward | Press::Advance | Press::Reveal);
        match (under_way, subject.moment) {
            (Some(index), Moment::Due) if self.record.polls[index].is_suspended => {
                self.press_at_suspended(page, subject, index, press)
            }
            (Some(index), Moment::Due) => {
                self.warns_before_closing(page, index, press)
                    || self.press_in_vote(page, subject, index, press)
            }
            (Some(index), Moment::SetAside) => count_hands(&mut self.record.polls[index], press),
            (None, Moment::Due) => self.press_before_vote(page, subject, press),
            // A goal that is still judging the class's choice would queue the press, and apply it
            // to its next move.
            (_, Moment::Playing) => is_forward && index.is_some() && page.activity.awaits_choice(),
            (_, Moment::Answered) => match (&subject.source, index) {
                (Source::Own, Some(index)) => self.press_at_own_result(page, index, press),
                (Source::Setting(setting), _) => self.press_at_chosen_setting(page, setting, press),
                _ => false,
            },
            _ => false,
        }
    }

    fn press_before_vote(
        &mut self,
        page: &mut LessonState,
        subject: &Subject,
        press: Press,
    ) -> bool {
        let begins = match press {
            Press::Vote | Press::SecondVote => true,
            Press::Onward | Press::Advance => self.opens_by_remote(page, subject),
            _ => false,
        };
        if begins {
            let lacks_second = |index: &usize| self.record.polls[*index].rounds[1].turnout() == 0;
            match self.record.find(subject).filter(lacks_second) {
                Some(index) if press == Press::SecondVote => self.record.polls[index].open_second(),
                _ => _ = self.begin(page, subject),
            }
            clear_screen(page);
        } else if matches!(press, Press::Onward | Press::Advance)
            && matches!(subject.source, Source::Prediction(_))
            && self.record.find(subject).is_some()
            && page.is_presenting()
        {
            // The class has voted on this prediction before. Reopen the walkthrough's vote, so that
            // the result is shown again after the answer has played.
            page.walkthrough.begin_vote(page.playback.session());
        }
        begins
    }

    fn press_at_suspended(
        &mut self,
        page: &mut LessonState,
        subject: &Subject,
        index: usize,
        press: Press,
    ) -> bool {
        let goes_further = match press {
            Press::Onward | Press::Advance if page.is_presenting() => false,
            Press::Vote => false,
            Press::SecondVote | Press::Reveal => true,
            _ => return false,
        };
        self.record.polls[index].is_suspended = false;
        self.restore_earlier_settings(page, subject);
        clear_screen(page);
        self.follow(page, subject);
        !goes_further || self.press_in_vote(page, subject, index, press)
    }

    /// Warns on the first press that would close a round while the phones are cut off, since
    /// closing refuses their delayed ballots. Returns whether it warned.
    fn warns_before_closing(&mut self, page: &mut LessonState, index: usize, press: Press) -> bool {
        use Press::{Advance, Backward, Close, Onward, Reveal, SecondVote};
        let closes = matches!(press, Advance | Backward | Onward | Reveal | SecondVote)
            || press == Close && !page.has_something_open();
        let warns = closes && !self.has_warned && self.is_cut_off(&self.record.polls[index]);
        if warns {
            self.has_warned = true;
            page.tell_presenter(CUT_OFF_WARNING);
        }
        warns
    }

    fn press_in_vote(
        &mut self,
        page: &mut LessonState,
        subject: &Subject,
        index: usize,
        press: Press,
    ) -> bool {
        let poll = &mut self.record.polls[index];
        match press {
            Press::Onward | Press::Advance if !poll.is_answer_due(subject) => poll.go_onward(),
            Press::Onward | Press::Advance | Press::Reveal => return reveal(page, subject, poll),
            Press::SecondVote => poll.open_second(),
            Press::Vote if self.record.room.is_some() => poll.round_mut().is_typed ^= true,
            Press::Vote => page.emit(Effect::Focus(Control::Page)),
            Press::Hand(choice, _) if poll.phase == Phase::Tied => {
                if poll.leaders().contains(&choice) {
                    play_choice(page, subject, poll, choice);
                }
            }
            Press::Backward => {
                return poll.go_backward() || self.cancel_or_suspend(page, subject, index, press);
            }
            Press::Close if page.has_something_open() => return false,
            // Let Escape leave the closing questions without suspending the vote. They resume at
            // the same question, so the presenter can look at the stage and come back.
            Press::Close if subject.source == Source::Closing && poll.has_votes() => return false,
            Press::Close => return self.cancel_or_suspend(page, subject, index, press),
            Press::Join | Press::Solve | Press::Undo if poll.has_votes() => {
                page.tell_presenter(VOTE_IN_PROGRESS_NOTE);
            }
            _ => return count_hands(poll, press),
        }
        true
    }

    /// Cancels a vote that has no ballots, and suspends any other. Returns false if the lesson
    /// should also go back a step.
    fn cancel_or_suspend(
        &mut self,
        page: &mut LessonState,
        subject: &Subject,
        index: usize,
        press: Press,
    ) -> bool {
        let is_own = subject.source == Source::Own;
        if is_own {
            self.hide_own();
        }
        if !self.record.polls[index].has_votes() {
            self.record.polls.remove(index);
            return true;
        }
        self.record.polls[index].is_suspended = true;
        self.follow(page, subject);
        page.tell_presenter(SUSPENDED_NOTE);
        is_own || press != Press::Backward
    }
}

/// Ends the lead-in and closes any panel, so that a vote has the screen.
fn clear_screen(page: &mut LessonState) {
    if page.withholds_result() {
        page.finish_lead_in();
    }
    page.panels.close();
    page.status.clear_refusal();
    page.emit(Effect::Focus(Control::Page));
}

/// Applies a raised hand or a typed total to the poll, and returns whether the press was one.
fn count_hands(poll: &mut Poll, press: Press) -> bool {
    let (Press::Hand(choice, _) | Press::Hands(choice, _)) = press else {
        return false;
    };
    let options = poll.options.len();
    let has_room = poll.room.is_some();
    if choice >= options || poll.is_suspended {
        return true;
    }
    let round = poll.round_mut();
    let has_phones = has_room || total(&round.phones) > 0;
    round.is_typed |= !has_phones || matches!(press, Press::Hands(..));
    let votes = if round.is_typed {
        &mut round.typed[choice]
    } else {
        round.hands.resize(options, 0);
        &mut round.hands[choice]
    };
    *votes = match press {
        Press::Hands(_, typed) => typed,
        Press::Hand(_, ..0) => votes.saturating_sub(1),
        _ => votes.saturating_add(1),
    };
    true
}

/// Ends the voting; returns false if it is now for the lesson to go on to the answer.
fn reveal(page: &mut LessonState, subject: &Subject, poll: &mut Poll) -> bool {
    let is_move = !subject.commands().is_empty();
    match poll.leaders()[..] {
        [_, _, ..] if is_move && poll.phase != Phase::Tied => poll.phase = Phase::Tied,
        [first, ..] if is_move => play_choice(page, subject, poll, first),
        _ => {
            poll.phase = Phase::Revealed;
            return subject.source == Source::Own;
        }
    }
    true
}

fn play_choice(page: &mut LessonState, subject: &Subject, poll: &mut Poll, choice: usize) {
    let Some(command) = subject.commands().get(choice) else {
        return;
    };
    poll.phase = Phase::Revealed;
    poll.played = Some(choice);
    if subject.setting().is_some_and(|setting| setting.is_last) {
        page.inbox.push_front(GoalMessage::Test.into());
    }
    page.inbox
        .push_front(Intent::Inject(command.clone()).into());
}

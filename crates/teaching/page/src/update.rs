//! Opening a lesson, and the loop that handles its messages. Each submodule handles one concern.

pub(crate) mod address;
mod comparison;
mod debugging;
mod deeper;
mod editor;
mod ending;
mod exercise;
mod intent;
mod late_press;
mod lead_in;
mod panels;
mod presenting;
mod press;
mod run;
mod safeguards;
pub(crate) mod settings;
mod steps;
mod time;
mod tools;

use std::collections::VecDeque;

use faultline_session::reader::walkthrough::{Onward, Request, Walkthrough};
use faultline_session::sharing::Address;

use crate::activity::{ActivitySlot, Entry};
use crate::journey::main_steps_done;
use crate::keys::Press;
use crate::opening::Opening;
use crate::panel::Panel;
use crate::playback::Playback;
use crate::state::{Content, Ending, Fingerprints, LeadIn, Modal, Panels, Placement};
use crate::{Effect, Environment, LessonState, Message, Notice, Timer};

impl LessonState {
    /// Opens a lesson.
    pub fn open(opening: Opening, environment: Environment) -> (Self, Vec<Effect>) {
        let Opening {
            lesson,
            comparison,
            mut session,
            address,
            fragment,
            is_presenting,
            ..
        } = opening;
        let named_step = Address::step_in(&fragment);
        let is_unknown = |id: &str| {
            lesson.goal_ids.iter().all(|goal| goal != id)
                && lesson.steps.iter().all(|step| step.id != id)
        };
        let notice = named_step
            .is_some_and(is_unknown)
            .then_some(Effect::Notify(Notice::UnknownStep));

        let progress = environment.progress.of(&lesson.slug);
        session.mark_done(progress.done.iter().map(String::as_str));
        let mut walkthrough = Walkthrough::default();
        walkthrough.presenting = is_presenting;
        // Do not restore the predictions of a learner who has been through the lesson, so that they
        // are asked again.
        let starts_over = session.step_index() == 0
            && lesson
                .main_part
                .is_some_and(|main| main_steps_done(&progress, &lesson, main.steps) == main.steps);
        let has_finished = starts_over || progress.steps_done(&lesson) + 1 >= lesson.steps.len();
        // An edited copy's questions may have different options from the original's, so it neither
        // restores nor saves predictions.
        let is_copy = (lesson.annotations.as_ref()).is_some_and(|edited| edited.copy.is_some());
        if !has_finished && lesson.story.is_none() && !is_copy {
            walkthrough.guesses = progress.guesses;
        }
        if let Some(vote) = &opening.saved_vote {
            walkthrough.resume_vote(&session, vote);
        }

        let has_lecture = opening.has_lecture || opening.saved_vote.is_some();
        let ending = opening
            .saved_vote
            .and_then(|vote| Ending::resume(&lesson.slug, &vote));

        let has_code_panel = lesson.code.is_some() && !lesson.has_protocol;
        let pinned = opening
            .pinned_panel
            .filter(|panel| !is_presenting && (*panel != Panel::Code || has_code_panel));
        let mut panels = Panels::new(opening.requested_panel, pinned, opening.shows_tools);
        let has_sweep = Address::sweep_in(&fragment).is_some();
        panels.set_modal(has_sweep.then_some(Modal::WhatIf));

        // A link opens paused at the moment that it captured.
        let is_link = address.has_codes();
        let opens_paused =
            is_link || named_step.is_some() || has_sweep || environment.reduces_motion;
        let placement = match &opening.guest {
            Some(guest) => guest.placement(),
            None if Address::is_in_article(&fragment) => Placement::Article,
            None if address.embeds() => Placement::Embedded,
            None => Placement::Page,
        };
        // Do not bookmark the step that a link opens on. Somebody else's run does not show where
        // the reader is, and after a reload the bookmark is already saved.
        let bookmarked = if is_link { session.step_index() } else { 0 };
        let scheduled_commands = session.command_count();
        let mut page = Self {
            content: Content::new(
                lesson.clone(),
                opening.is_in_course,
                opening.next_lesson,
                placement,
            ),
            playback: Playback::new(session, lesson.speed),
            walkthrough,
            presenter: Default::default(),
            vote: Default::default(),
            ending: ending.unwrap_or_default(),
            lead_in: if opens_paused || opening.has_read_still {
                LeadIn::Over
            } else {
                LeadIn::Due
            },
            is_button_new: false,
            activity: ActivitySlot::default(),
            panels,
            stage_view: Default::default(),
            selection: Default::default(),
            status: Default::default(),
            speech: Default::default(),
            captioning: Default::default(),
            settings_notice: None,
            experiment: Default::default(),
            editor: Default::default(),
            exercise: Default::default(),
            search: Default::default(),
            fingerprints: Fingerprints::new(opening.expected),
            bookmarked,
            is_address_due: false,
            scheduled_commands,
            environment,
            inbox: VecDeque::new(),
            effects: Vec::from_iter(notice),
        };
        if let Some(code) = Address::test_in(&fragment) {
            page.emit(Effect::DecodeFeedback(code.to_owned()));
        }
        if let Some(comparison) = comparison {
            page.open_comparison(comparison);
        }
        page.begin(if is_link { Entry::Link } else { Entry::Step });
        if is_link && page.content.is_playground() {
            page.playback.hold();
        }
        if let Some(guest) = opening.guest {
            page.hand_over_to(guest);
        } else if opening.has_room_for_column {
            page.open_playground_settings();
        }
        if opening.was_on_end_page {
            page.reopen_end_page();
        }
        if has_lecture {
            page.await_voting();
        } else if is_presenting {
            page.request_voting();
        }
        let effects = page.drain_inbox();
        (page, effects)
    }

    fn begin(&mut self, entry: Entry) {
        self.activity.enter(entry);
        // A link's program may be an exercise's solution, which then counts as viewed.
        let code = self.session().code().to_owned();
        if code != self.lesson().opening.code {
            self.note_program_seen(&code);
        }
        self.mark_stage_for_step();
        self.check_fingerprints();
        self.update_lead_in();
        self.load_activity_if_wanted();
    }

    /// Handles a message and all that follows from it, and returns what the browser is to do.
    pub fn update(&mut self, message: Message, environment: Environment) -> Vec<Effect> {
        self.environment = environment;
        self.inbox.push_back(message);
        self.drain_inbox()
    }

    fn drain_inbox(&mut self) -> Vec<Effect> {
        let mut looks_different = false;
        let mut has_change_to_report = false;
        let step = self.session().step_index();
        while let Some(message) = self.next_message() {
            let is_change_report = matches!(message, Message::Changed);
            // Plain playback needs no update of the speaker view, which polls often enough.
            let is_plain_playback = is_change_report && self.playback.is_playing();
            looks_different |= self
                .safeguard(message)
                .is_none_or(|message| self.dispatch(message));
            if !is_change_report {
                self.play_recorded_ahead();
            }
            if !is_plain_playback {
                has_change_to_report = true;
                self.check_fingerprints();
            }
            // Sync the vote only once a move that the class has chosen has been made, so that the
            // phones are told of it afterwards.
            if !matches!(self.inbox.front(), Some(Message::Intent(_))) {
                self.with_voting(|voting, page| voting.sync(page));
            }
        }
        looks_different |= self.follow_experiment();
        self.follow_destination();
        self.follow_captions();
        looks_different |= self.speak();
        if self.session().step_index() != step {
            self.make_room_for_step();
        }
        self.follow_ending();
        self.watch_for_stop();
        self.save_bookmark();
        if has_change_to_report {
            self.emit(Effect::UpdateSpeakerView);
            let vote = self.walkthrough.saved_vote(self.session());
            self.emit(Effect::SaveVote(vote));
        }
        self.request_recording();
        if looks_different {
            self.emit(Effect::Redraw);
        }
        std::mem::take(&mut self.effects)
    }

    /// The next message to handle. The page's own changes to the run arrive as messages, as the
    /// workspace's do.
    fn next_message(&mut self) -> Option<Message> {
        for _ in 0..self.playback.take_changes() {
            self.inbox.push_back(Message::Changed);
        }
        self.inbox.pop_front()
    }

    /// Handles a message that no activity has taken; returns whether the page looks different.
    pub(crate) fn handle(&mut self, message: Message) -> bool {
        self.speech.observe(&message, self.playback.session());
        match message {
            Message::Press(press) => self.press(press),
            Message::Intent(intent) => self.handle_intent(intent),
            Message::SkipAhead => {
                // On a busy device the step may have ended before its button was replaced, and the
                // press must not take the next one.
                let onward = self.walkthrough.onward(self.session());
                if !matches!(onward, Onward::Skip(_)) && !self.withholds_result() {
                    return false;
                }
                self.press(Press::Onward);
            }
            Message::Answer(option) => self.answer(option),
            Message::ChooseView(choice) => {
                self.dismiss_popover();
                self.stage_view.choose(choice);
            }
            Message::SetSpeed(index) => self.set_speed(index),
            Message::SetTargetPanes(panes) => self.selection.set_target(panes),
            Message::TogglePanel(panel) => self.toggle_panel(panel),
            Message::ToggleTools => self.toggle_tools(),
            Message::PinPanel(is_pinning) => self.pin_panel(is_pinning),
            Message::ShowModal(modal) => self.show_modal(modal),
            Message::Changed => self.follow_playback(),
            Message::Timer(Timer::Address) => {
                self.write_address();
                return false;
            }
            Message::Timer(Timer::Question) => {
                self.presenter.settle();
                return false;
            }
            Message::Timer(Timer::LatePress) => self.is_button_new = false,
            Message::Timer(Timer::Vote) => _ = self.with_voting(|voting, _| voting.show_chart()),
            Message::VotingLoaded(voting) => self.install_voting(voting),
            Message::Room(status) => _ = self.with_voting(|voting, _| voting.hear(&status)),
            Message::RecapPaged(page) => self.ending.recap_page = page,
            Message::Resized {
                has_room,
                can_shrink,
            } => {
                let view = &mut self.stage_view;
                return view.set_has_room(has_room) | view.set_can_shrink(can_shrink);
            }
            Message::FullScreenChanged => self.request_presenting(Request::ScreenChanged),
            Message::SpeakerConnected => self.set_presenting(true),
            Message::SpeakerPress(press) => self.press_from_speaker(press),
            Message::SpeakerQuestion(question) => {
                self.with_voting(|voting, page| voting.ask(page, &question));
            }
            Message::Graded(feedback) => self.show_graded_test(*feedback),
            // Nothing to do here: every update ends by requesting any recording that it needs.
            Message::RecorderLoaded => {}
            Message::ExperimentsLoaded => {
                let has_loaded = self.environment.summarise.is_some();
                self.experiment.note_loaded(has_loaded);
            }
            Message::EarlierRunRecorded(answer) => {
                let (request, recorded) = *answer;
                self.receive_earlier_recording(&request, recorded);
            }
            // These mean something only to an activity.
            Message::ActivityLoaded(_)
            | Message::Goal(_)
            | Message::Brief(_)
            | Message::Studio(_)
            | Message::Examine(_)
            | Message::Timer(Timer::Goal) => {}
        }
        true
    }

    fn check_fingerprints(&mut self) {
        if let Some(notice) = self.fingerprints.check(self.playback.session()) {
            self.emit(Effect::Notify(notice));
        }
    }

    fn request_recording(&mut self) {
        if self.content.placement() == Placement::Guest {
            return;
        }
        let session = self.session();
        if session.needs_recording() || session.recorded_until() != session.end() {
            self.emit(Effect::Record);
        } else if self.activity.has_stage() && self.lesson().has_protocol {
            self.emit(Effect::PrepareRecorder);
        }
    }
}

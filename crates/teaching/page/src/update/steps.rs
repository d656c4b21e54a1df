//! Moves the lesson from one step to the next and back, and saves the reader's progress.

use faultline_lesson::plain;
use faultline_run::{RunError, TimedCommand};
use faultline_saved_work::progress::LessonProgress;
use faultline_session::Session;
use faultline_session::reader::walkthrough::{Arrival, Onward};
use faultline_sim::Span;
use faultline_view::mechanism::FAULT_BUTTONS;

use crate::activity::Entry;
use crate::settings::is_opening_setting;
use crate::state::{LeadIn, Placement};
use crate::{Control, Effect, LessonState, Region};

impl LessonState {
    /// Performs the current action of the main (black) button or its key.
    pub(super) fn go_onward(&mut self) {
        if self.content.is_playground() {
            return;
        }
        if self.awaits_goal() {
            self.lead_in = LeadIn::Over;
            return self.walkthrough.close_vote();
        }
        if self.withholds_result() {
            return self.finish_lead_in();
        }
        if self.has_moved_slider() {
            // Undo the slider's change first, since the next step's text describes the lesson's own
            // run.
            self.end_drag();
            let step = self.session().step_index();
            self.try_change(|session| session.go_to_step(step));
        }
        match self.walkthrough.onward(self.session()) {
            Onward::Return => self.go_to_step(self.session().step_index()),
            // The run has not been recorded yet, so there is nowhere to skip to. Keep playing,
            // since seeking would only leave the step paused.
            Onward::Skip(until) if self.session().needs_recording() => {
                self.playback.play_until(until);
            }
            Onward::Skip(until) => self.playback.seek(until),
            Onward::CloseVote => self.walkthrough.close_vote(),
            Onward::Continue => self.leave_exercise(),
            Onward::End if self.content.is_story() => {
                self.status.announce("That was the last step.");
            }
            Onward::End => self.open_ending(),
            Onward::Ask => {
                self.status.announce("Choose an answer first.");
                self.emit(Effect::Focus(Control::Answers));
            }
            Onward::Take if self.offers_deeper() => {
                self.save_progress();
                self.open_ending();
            }
            // An exercise's button runs the editor's text, which this state does not hold, so ask
            // the editor to run it.
            Onward::Take if self.is_exercise() => self.emit(Effect::RunEditor),
            Onward::Take => self.take_step(Session::take_step),
        }
    }

    /// Goes to the previous step or, while a step plays, to that step's beginning.
    pub(super) fn go_backward(&mut self) {
        let back = usize::from(!self.walkthrough.is_playing());
        self.go_to_step(self.session().step_index().saturating_sub(back));
    }

    /// Records the reader's answer, and plays the step, which shows whether it is right.
    pub(super) fn answer(&mut self, option: usize) {
        self.walkthrough.answer(self.playback.session(), option);
        if let Some(step) = self.lesson().steps.get(self.session().step_index())
            && option != step.answer
            && self.content.is_course_lesson()
            && self.content.adds_question(&step.id)
        {
            self.emit(Effect::ReviewLater(Box::new(step.clone())));
        }
        self.save_progress();
        self.take_step(Session::take_step);
    }

    /// Takes a step by calling `take`, and plays for the span that it returns.
    pub(crate) fn take_step(&mut self, take: impl FnOnce(&mut Session) -> Result<Span, RunError>) {
        self.playback.pause();
        self.clear_stage();
        let step = self.session().current_step();
        if step.is_some_and(|step| step.scene.is_some() && step.action.play.is_empty()) {
            return self.jump_to_next_scene();
        }
        let speed = step.and_then(|step| step.action.speed);
        self.playback
            .set_speed(speed.unwrap_or(self.lesson().speed));
        if let Some(span) = self.try_change(take) {
            let until = self.walkthrough.play(self.playback.session(), span);
            self.stage_view.set_live(true);
            self.playback.play_until(until);
            self.begin_captions(until);
            self.finish_step_if_done();
        }
    }

    fn jump_to_next_scene(&mut self) {
        let step = self.session().step_index();
        self.playback.session_without_repaint().finish_step();
        self.go_to_scene(step + 1);
        self.walkthrough.jump_from(step);
        self.begin_step();
        if !self.lesson().steps[step].options.is_empty() {
            self.ignore_late_presses();
        }
    }

    /// Sets the stage for the step that is shown or, while one plays, for the step that it leads to.
    pub(super) fn follow_destination(&mut self) {
        let index = self.destination_step();
        let is_playing = self.playing_step().is_some();
        let step = self.lesson().steps.get(index).filter(|_| is_playing);
        self.stage_view
            .set_destination(step.map(|step| step.staging.view));
        let compared = if self.activity.has_stage() || self.awaits_goal() {
            0..0
        } else {
            self.session().compared_steps(index)
        };
        self.playback.compare_with(compared);
    }

    pub(super) fn finish_step_if_done(&mut self) {
        if self.activity.has_stage() || self.awaits_goal() {
            return;
        }
        if self.is_off_script() {
            self.walkthrough.stop();
        }
        if self.walkthrough.is_playing() && self.session().failed_at() == Some(self.session().now())
        {
            self.walkthrough.stop();
            self.show_program_error();
        }
        let is_busy = self.playback.is_playing()
            || self.playback.is_searching()
            || self.session().needs_recording();
        // Do not advance merely because the learner's program happens to meet the step's checks, or
        // enter the optional steps merely because the run played on.
        let may_arrive = || {
            self.walkthrough.is_playing()
                || !(self.runs_own_program()
                    || self.lacks_solution()
                    || self.offers_deeper()
                    || self.has_moved_slider())
        };
        if !is_busy && self.selection.popover().is_none() && may_arrive() {
            match self
                .walkthrough
                .arrive(self.playback.session_without_repaint())
            {
                Arrival::Waiting => {}
                Arrival::Failed => self.stage_view.set_live(false),
                Arrival::Done => {
                    self.begin_step();
                    self.ignore_late_presses();
                }
            }
        }
        self.mark_stage_for_step();
    }

    /// Sets the page up for the step that the lesson has just reached.
    pub(super) fn begin_step(&mut self) {
        self.stage_view.begin_step();
        self.activity.enter(Entry::Step);
        self.save_progress();
        self.announce_step();
        if !self.awaits_goal() {
            self.emit(Effect::Reveal(Region::MainButton));
        }
    }

    /// Brings back the moment of a step, or of the last one.
    pub(crate) fn go_to_step(&mut self, step: usize) {
        self.playback.pause();
        self.forget_case();
        self.clear_stage();
        self.stage_view.begin_step();
        self.restart_experiment();
        self.walkthrough.go_back();
        self.activity.enter(Entry::Step);
        self.editor.collapse();
        let step = step.min(self.lesson().steps.len().saturating_sub(1));
        if !self.go_to_scene(step) {
            self.try_change(|session| session.go_to_step(step));
        }
        self.announce_step();
    }

    pub(super) fn restart_lesson(&mut self) {
        self.forget_case();
        self.restart_experiment();
        self.walkthrough.begin_again();
        self.activity.enter(Entry::Step);
        self.clear_stage();
        self.stage_view.begin_step();
        self.playback.pause();
        self.go_to_scene(0);
        self.try_change(Session::begin_again);
        self.save_progress();
    }

    /// Ends the lead-in, closes the stage's menu and clears the selection.
    pub(crate) fn clear_stage(&mut self) {
        self.lead_in = LeadIn::Over;
        self.playback.release();
        self.status.set_invalid_parameter(None);
        self.close_popover();
        self.selection.deselect();
    }

    /// Marks on the stage what the step names, and hides what it has yet to reveal.
    pub(crate) fn mark_stage_for_step(&mut self) {
        let mut focus = self.session().focus();
        let has_left_run = (self.playing_step()).is_some_and(|step| step.action.run.is_some());
        if !self.is_narrated() || has_left_run {
            focus.marks.clear();
        }
        if let Some(evidence) = self.test_case().and_then(|case| case.result?.evidence) {
            focus.marks.extend(evidence.marks);
        }
        // Whoever has edited the protocol or added a fault needs to see all that it affects. After
        // a change of setting, the picture stays as it was, so that the two can be compared.
        let is_experimenting = self.is_off_script()
            && !self.content.is_incident()
            && self.shows_tools()
            && !self.has_only_other_settings();
        if is_experimenting || self.session().has_edited_protocol() {
            focus.hidden.clear();
        } else if self.is_off_script() {
            // A reader who has made a fault during a question must be able to repair it.
            focus.hidden.retain(|part| part != FAULT_BUTTONS);
        }
        focus.hint = "Click a node or message. Drag to partition the network.";
        self.playback.set_focus(focus);
    }

    /// Whether the run's commands, apart from settings, are the step's own, perhaps on other nodes.
    fn has_only_other_settings(&self) -> bool {
        let step_commands = self.lesson().moment(self.session().step_index()).commands;
        let commands = self.session().edits().commands;
        let is_event = |command: &&TimedCommand| !is_opening_setting(self.session(), command);
        let mut events = commands.iter().filter(is_event);
        let time_and_verb = |command: &TimedCommand| {
            let verb = command.words().verb().to_owned();
            (command.at, verb)
        };
        events.all(|command| {
            step_commands
                .iter()
                .any(|other| time_and_verb(other) == time_and_verb(command))
        })
    }

    fn announce_step(&mut self) {
        let steps = &self.lesson().steps;
        let index = self.session().step_index();
        let mut announcement = self.content.place(index) + ". ";
        if self.walkthrough.shows_answer(self.session())
            && let Some(before) = steps[..index].last()
            && let Some(right) = before.right()
        {
            announcement += &format!("The answer was {right}. {} ", plain(&before.feedback));
        }
        if let Some(step) = steps.get(index) {
            if step.say.is_empty() {
                announcement += &step.event;
            }
            announcement += &plain(&step.say);
        }
        self.status.announce(announcement);
    }

    pub(super) fn save_bookmark(&mut self) {
        let index = self.session().step_index();
        let is_own_progress = self.content.is_course_lesson()
            && self.content.copy().is_none()
            && self.content.placement() == Placement::Page
            && !self.is_presenting();
        // Bookmark only a real step; a challenge is not one.
        if let Some(step) = self.content.lesson().steps.get(index)
            && step.id == self.session().step_id()
            && std::mem::replace(&mut self.bookmarked, index) != index
            && is_own_progress
        {
            self.emit(Effect::SaveBookmark(step.id.clone()));
        }
    }

    pub(super) fn save_progress(&mut self) {
        if !self.content.is_course_lesson() {
            return;
        }
        self.mark_closing_step();
        let steps = self.lesson().steps.iter().map(|step| &step.id);
        let done = steps.filter(|id| self.session().is_done(id));
        let skipped = self
            .content
            .annotations()
            .into_iter()
            .flat_map(|edited| &edited.skipped);
        let skipped = skipped.filter(|(_, before)| self.session().is_done(before));
        let progress = LessonProgress {
            done: done.chain(skipped.map(|(id, _)| id)).cloned().collect(),
            guesses: match self.content.copy() {
                Some(_) => Vec::new(),
                None => self.walkthrough.guesses.clone(),
            },
            viewed: Vec::new(),
        };
        self.emit(Effect::SaveProgress(progress));
    }
}

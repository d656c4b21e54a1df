//! How the lesson goes on: from the moment of one step to that of the next, and back.

use faultline_course::{RunError, Session, plain};
use faultline_sim::Span;
use yew::prelude::*;

use super::LessonPage;
use super::live::LeadIn;
use crate::app::progress::LessonProgress;
use crate::workspace::intent::Selected;
use crate::workspace::player::Player;

impl LessonPage {
    /// Whether a step's question still waits for an answer. A room is asked whatever was answered in
    /// a rehearsal.
    pub(super) fn awaits_answer(&self, player: &Player) -> bool {
        let answered = |id: &str| !self.room && self.guesses.iter().any(|(step, _)| step == id);
        player.read(|session| {
            let step = session.current_step();
            step.is_some_and(|step| !step.options.is_empty() && !answered(&step.id))
        })
    }

    /// Whether the step before the current one has just been played: only then a room sees its answer.
    pub(super) fn shows_answer(&self, player: &Player) -> bool {
        let step = player.read(Session::step_index);
        self.playing_to.is_none() && self.played.is_some_and(|played| played + 1 == step)
    }

    /// One forward: what plays is brought to its end; else the step's button is pressed. A room
    /// answers aloud.
    pub(super) fn forward(&mut self, ctx: &Context<Self>, player: &Player) {
        if self.is_off_script(player) {
            return self.go_to_step(player, player.read(Session::step_index));
        }
        if let Some(until) = self.playing_to {
            return player.seek(until);
        }
        if self.shows_bars(player) {
            self.vote = None;
            return;
        }
        let last = self.lesson.0.steps.len().saturating_sub(1);
        if player.read(Session::step_index) >= last {
            self.said = "That was the last step.".into();
            return;
        }
        if self.awaits_answer(player) && !self.room && !self.is_voting(player) {
            self.said = "Choose an answer first.".into();
            self.focus_soon("answers");
            return;
        }
        let by_code =
            player.read(|session| session.current_step().is_some_and(|step| step.by_code));
        match self.tools {
            // The editor knows what is to be run.
            Some(tools) if by_code => (tools.run)(),
            _ => self.take_step(ctx, player),
        }
    }

    /// Does what the step's button does, and plays that.
    fn take_step(&mut self, ctx: &Context<Self>, player: &Player) {
        self.take(ctx, player, Session::take_step);
    }

    /// Takes a step, and plays as long as that says.
    pub(super) fn take(
        &mut self,
        ctx: &Context<Self>,
        player: &Player,
        take: impl FnOnce(&mut Session) -> Result<Span, RunError>,
    ) {
        player.pause();
        self.leave_the_stage(player);
        self.went_back = false;
        let speed =
            player.read(|session| session.current_step().and_then(|step| step.action.speed));
        player.set_speed(speed.unwrap_or(self.lesson.0.speed));
        match player.change(take) {
            Ok(span) => {
                self.refused = None;
                let until = player.read(Session::now) + span;
                self.playing_to = Some(until);
                self.stage_view.is_live = true;
                player.play_until(until);
                self.arrive(ctx, player);
            }
            Err(error) => self.refused = Some(error.to_string().into()),
        }
    }

    /// Goes on to the next step if what the button did has played, or if the reader has done what
    /// the step asks for in another way.
    pub(super) fn arrive(&mut self, ctx: &Context<Self>, player: &Player) {
        if self.is_off_script(player) {
            self.playing_to = None;
            return;
        }
        let is_busy = player.playing() || player.hunting() || player.read(Session::needs_recording);
        if is_busy || self.popover.is_some() {
            return;
        }
        let (now, is_written) = player.read(|session| {
            let step = session.current_step();
            (session.now(), step.is_some_and(|step| step.by_code))
        });
        let played = self.playing_to.is_some_and(|until| now >= until);
        // Before the lesson's first moment, its checks may hold by chance.
        let has_begun = now.as_nanos() >= self.lesson.0.opening.at || played || is_written;
        let holds = || has_begun && player.read(Session::step_holds);
        let done = match (played, is_written) {
            (true, false) => true,
            (true, true) => holds(),
            // Who went back to a step that is done wants to see it.
            (false, _) if self.went_back || self.shown_vote(player).is_some() => false,
            (false, _) => self.playing_to.is_none() && !self.awaits_answer(player) && holds(),
        };
        if played {
            self.playing_to = None;
            self.stage_view.is_live = false;
        }
        if !done {
            return;
        }
        self.playing_to = None;
        self.played = Some(player.read(Session::step_index));
        player.quietly(Session::finish_step);
        self.stage_view.begin_step();
        player.focus_on_step();
        self.keep_progress(ctx, player);
        self.say_step(player);
    }

    /// Brings back the moment of a step.
    pub(super) fn go_to_step(&mut self, player: &Player, step: usize) {
        player.pause();
        self.leave_the_stage(player);
        self.stage_view.begin_step();
        self.playing_to = None;
        self.went_back = true;
        self.played = None;
        let steps = self.lesson.0.steps.len();
        let step = step.min(steps.saturating_sub(1));
        let gone = player.change(|session| session.go_to_step(step));
        self.refused = gone.err().map(|error| error.to_string().into());
        player.focus_on_step();
        self.say_step(player);
    }

    /// The lesson takes the stage back from its lead-in and from the reader's menu.
    pub(super) fn leave_the_stage(&mut self, player: &Player) {
        self.lead_in = LeadIn::Over;
        self.close_popover(player, false);
        self.selected = Selected::default();
    }

    fn say_step(&mut self, player: &Player) {
        let (index, words) = player.read(|session| {
            let say = session.current_step().map(|step| plain(&step.say));
            (session.step_index(), say.unwrap_or_default())
        });
        let of = self.lesson.0.steps.len();
        self.said = format!("Step {} of {of}. {words}", index + 1).into();
    }

    pub(super) fn keep_progress(&self, ctx: &Context<Self>, player: &Player) {
        if self.is_story() || !self.lesson.is_in_course() {
            return;
        }
        let steps = self.lesson.0.steps.iter().map(|step| &step.id);
        let done = player.read(|session| {
            let done = steps.filter(|id| session.is_done(id));
            done.cloned().collect()
        });
        let progress = LessonProgress {
            done,
            guesses: self.guesses.clone(),
        };
        let on_progress = &ctx.props().site.on_progress;
        on_progress.emit((&self.lesson.0.slug, progress));
    }

    /// An answer was chosen: the run shows whether it is right.
    pub(super) fn answer(&mut self, ctx: &Context<Self>, player: &Player, option: usize) {
        let id = player.read(|session| session.current_step().map(|step| step.id.clone()));
        if let Some(id) = id {
            self.guesses.retain(|(step, _)| *step != id);
            self.guesses.push((id, option));
            self.keep_progress(ctx, player);
            self.take_step(ctx, player);
        }
    }
}

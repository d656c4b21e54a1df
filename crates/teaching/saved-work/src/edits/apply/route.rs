//! Computing a step's action when the step that follows is no longer the original's.
//!
//! This lets every step of an edited lesson keep its own run.

use faultline_lesson::Step;
use faultline_run::{Action, Panes, Run};
use faultline_sim::Span;
use faultline_systems::SystemInfo;

/// The longest playback, in real seconds, of a button that covers more of the run than it did in
/// the original.
const MAX_PLAY_SECONDS: f64 = 8.0;

/// An original step, with the run at its start.
#[derive(Clone, Copy)]
pub(super) struct OriginalStep<'a> {
    pub step: &'a Step,
    pub moment: &'a Run,
}

impl OriginalStep<'_> {
    /// The run when the step's button begins to play.
    fn start(self) -> Run {
        self.moment.after(Panes::All, &self.step.action)
    }

    /// The run when the step's button has finished playing.
    pub fn end(self) -> Run {
        let start = self.start();
        let played = self.step.action.play.parse().map_or(0, Span::as_nanos);
        Run {
            at: start.at + played,
            ..start
        }
    }
}

/// The transition between two consecutive steps of an edited copy.
pub(super) struct Route<'a> {
    pub system: &'a SystemInfo,
    /// The lesson's speed.
    pub speed: f64,
    pub from: &'a Run,
    pub to: &'a Run,
    /// The step that is being left, if it is the original's.
    pub from_step: Option<OriginalStep<'a>>,
    /// The original step that led to the destination, if there was one.
    pub step_before_to: Option<OriginalStep<'a>>,
}

impl Route<'_> {
    /// An action that leaves the run exactly at `to`, so that the commands of any skipped steps
    /// still happen. It plays from a starting point that leads to `to` within the same run, or
    /// jumps straight to `to` if there is none.
    pub fn action(&self) -> Action {
        let originals = || self.from_step.into_iter().chain(self.step_before_to);
        let covers_route =
            |original: &OriginalStep| original.moment == self.from && original.end() == *self.to;
        if let Some(original) = originals().find(covers_route) {
            return original.step.action.clone();
        }
        if self.from == self.to {
            return Action::default();
        }
        let start_of = |original: OriginalStep| {
            let action = &original.step.action;
            (original.start(), action.label.clone(), action.speed)
        };
        let plain_continue = (self.from.clone(), Action::CONTINUE.to_owned(), None);
        let starts = (self.from_step.map(start_of).into_iter())
            .chain([plain_continue])
            .chain(self.step_before_to.map(start_of));
        let mut starts = starts.filter(|(start, ..)| self.leads_to_destination(start));
        let jump = || (self.to.clone(), Action::CONTINUE.to_owned(), None);
        let (start, label, speed) = starts.next().unwrap_or_else(jump);
        let play = Span::from_nanos(self.to.at - start.at);
        let speed = speed.unwrap_or(self.speed);
        Action {
            label,
            run: Some(Run {
                at: start.at,
                code: String::new(),
                ..self.to.clone()
            }),
            code: if self.to.code == self.from.code {
                String::new()
            } else {
                self.to.code.clone()
            },
            play: play.to_string(),
            speed: Some(speed.max(play.as_secs_f64() / MAX_PLAY_SECONDS)),
            ..Action::default()
        }
    }

    /// Whether the destination is a later moment of the same run, with all of its commands so far.
    pub fn leads_to_destination(&self, start: &Run) -> bool {
        let [start, to] = [start, self.to].map(|run| run.with_fewest_params(self.system));
        let commands = |run: &Run, is_selected: &dyn Fn(u64) -> bool| -> Vec<_> {
            let selected = run
                .commands
                .iter()
                .filter(|command| is_selected(command.at));
            // An author and a session may space the same command differently.
            selected
                .map(|command| (command.at, command.panes, command.text.replace(' ', "")))
                .collect()
        };
        let settings =
            |run: &Run| -> Vec<_> { run.panes.iter().map(|pane| pane.set.clone()).collect() };
        let is_past = |at| at < start.at;
        let is_due = |at| at == start.at;
        let due = commands(&to, &is_due);
        start.at < to.at
            && (start.seed, &start.params, &start.code) == (to.seed, &to.params, &to.code)
            && settings(&start) == settings(&to)
            && commands(&start, &is_past) == commands(&to, &is_past)
            && commands(&start, &is_due)
                .iter()
                .all(|command| due.contains(command))
    }
}

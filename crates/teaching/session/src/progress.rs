//! A learner's progress through the steps of a lesson.

use faultline_lesson::{Check, Found, Readings, Step};
use faultline_run::{Panes, Run, RunError};
use faultline_sim::Span;

use crate::Session;

/// The status of a check at the cursor.
#[derive(Clone, Debug, PartialEq)]
pub struct CheckStatus {
    /// Whether the check holds.
    pub holds: bool,
    /// The measured value; none if the pane or the metric does not exist.
    pub found: Option<Found>,
}

impl Session {
    pub(crate) fn steps(&self) -> &[Step] {
        self.lesson().map_or(&[], |lesson| &lesson.steps)
    }

    /// The index of the step that the learner is at; 0 without a lesson.
    pub fn step_index(&self) -> usize {
        let mut steps = self.steps().iter();
        steps
            .position(|step| step.id == self.run.step)
            .unwrap_or_default()
    }

    /// The id of the step, or of the [challenge](faultline_lesson::goals), that the learner is at.
    pub fn step_id(&self) -> &str {
        match self.steps().first() {
            Some(first) if self.run.step.is_empty() => &first.id,
            _ => &self.run.step,
        }
    }

    /// The step that the learner is at; none without a lesson.
    pub fn current_step(&self) -> Option<&Step> {
        self.steps().get(self.step_index())
    }

    /// The status of each of the current step's checks at the cursor, in order.
    pub fn check_status(&self) -> Vec<CheckStatus> {
        let checks = self.current_step().map_or(&[][..], |step| &step.checks);
        if checks.is_empty() {
            return Vec::new();
        }
        let readings: Vec<_> = self.panes.iter().map(|p| Readings::of(&p.lab)).collect();
        let status = |check: &Check| {
            let pane = match check.pane.as_str() {
                "" => Some(0),
                id => self.panes.iter().position(|pane| pane.pane.id == id),
            };
            let readings = pane.and_then(|pane| readings.get(pane));
            CheckStatus {
                holds: readings.is_some_and(|readings| readings.holds(check)),
                found: readings.and_then(|readings| readings.find(&check.metric)),
            }
        };
        checks.iter().map(status).collect()
    }

    /// Whether all the current step's checks hold at the cursor; false if it has none.
    pub fn step_holds(&self) -> bool {
        let status = self.check_status();
        !status.is_empty() && status.iter().all(|check| check.holds)
    }

    /// Whether the run has the parameters that the current step's button sets, and has reached the
    /// time to which it plays. Until then, the step's checks say nothing about the program.
    pub fn is_judged(&self) -> bool {
        let now = self.edits();
        let params = |run: &Run| Some(self.setup.values(&run.params).ok()?.differences());
        self.current_step().is_some_and(|step| {
            let after_step = now.after(Panes::All, &step.action);
            now.at >= after_step.at && params(&now) == params(&after_step)
        })
    }

    /// Applies the current step's action to the run as it was at the start of the step. The
    /// learner's later changes are discarded, and undo restores them. Returns how long to play
    /// afterwards, which may be zero.
    ///
    /// # Errors
    /// Never, for a lesson that has passed lint.
    pub fn take_step(&mut self) -> Result<Span, RunError> {
        let index = self.step_index();
        let Some(step) = self.steps().get(index).cloned() else {
            return Ok(Span::ZERO);
        };
        let run = self.moment(index).after(Panes::All, &step.action);
        self.go_to(&run)?;
        Ok(step.action.play.parse().unwrap_or(Span::ZERO))
    }

    /// Takes the current step with this program, which is the learner's from now on.
    ///
    /// # Errors
    /// A program that is too long for a link.
    pub fn run_step(&mut self, code: &str) -> Result<Span, RunError> {
        code.clone_into(&mut self.learner_code);
        self.take_step()
    }

    /// Marks the current step as done and goes on to the next; false at the last one.
    pub fn finish_step(&mut self) -> bool {
        let now = self.current_step().map(|step| step.id.clone());
        self.done.extend(now);
        self.skip_step()
    }

    /// Goes on to the next step without marking this one as done; false at the last one.
    pub fn skip_step(&mut self) -> bool {
        let index = self.step_index();
        let Some(next) = self.steps().get(index + 1) else {
            return false;
        };
        self.run.step = next.id.clone();
        // The last step has no task, so reaching it marks it as done. A done last step means that
        // the whole lesson is finished, so mark it only if every exercise is done too.
        let mut exercises = self.steps().iter().filter(|step| step.by_code);
        if index + 2 == self.steps().len() && exercises.all(|step| self.is_done(&step.id)) {
            self.done.push(self.run.step.clone());
        }
        true
    }

    /// Restores the run as it was at the start of a step. Can be undone.
    ///
    /// # Errors
    /// As [`Session::take_step`].
    pub fn go_to_step(&mut self, index: usize) -> Result<(), RunError> {
        let mut run = self.moment(index);
        // If the previous step loaded an example, this step is about that example rather than the
        // learner's program.
        if let Some([before, step]) = self.steps().get(index.wrapping_sub(1)..=index)
            && !step.by_code
            && !before.action.code.is_empty()
        {
            run.code.clone_from(&before.action.code);
        }
        self.go_to(&run)
    }

    /// The run at the start of a step. From the first exercise on, it has the learner's program.
    fn moment(&self, index: usize) -> Run {
        let Some(lesson) = self.lesson() else {
            return self.run();
        };
        let mut run = lesson.moment(index);
        let has_reached_exercise = lesson.steps.iter().take(index + 1).any(|step| step.by_code);
        if has_reached_exercise && !self.learner_code.is_empty() {
            run.code.clone_from(&self.learner_code);
        }
        run
    }

    /// The solution to show at the current step; empty if there is none.
    pub fn solution(&self) -> &str {
        let lesson = self.lesson();
        lesson.map_or("", |lesson| lesson.solution(self.current_step()))
    }

    /// Whether a step is done.
    pub fn is_done(&self, id: &str) -> bool {
        self.done.iter().any(|done| done == id)
    }

    /// Marks steps as done, from saved progress. Unknown ids are ignored.
    pub fn mark_done<'a>(&mut self, ids: impl IntoIterator<Item = &'a str>) {
        let known = ids
            .into_iter()
            .filter(|id| self.steps().iter().any(|step| step.id == *id));
        let known: Vec<_> = known.map(str::to_owned).collect();
        self.done.extend(known);
    }

    /// Forgets which steps were done, and begins again.
    ///
    /// # Errors
    /// As [`Session::take_step`].
    pub fn begin_again(&mut self) -> Result<(), RunError> {
        self.done.clear();
        self.go_to_step(0)
    }
}

//! A lesson's goals as an [`Activity`]: when one begins and ends, and where its results go.

mod active;
mod hints;

use std::rc::Rc;

use faultline_lesson::goals::{Goal, Kind};
use faultline_lesson::puzzle::Puzzle;
use faultline_run::Run;
use faultline_saved_work::results::GoalResult;
use faultline_saved_work::{Full, Store};
use faultline_session::Session;
use faultline_sim::Time;

use crate::activity::{Activity, Entry};
use crate::speaker::ActivityCue;
use crate::{Control, Effect, LessonState, Message};
pub(crate) use active::take_stage;
pub use active::{ActiveGoal, Author};
pub(crate) use hints::Hints;

/// A message from a goal's own controls.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum GoalMessage {
    /// Shows the next hint.
    Hint,
    /// Starts a new attempt.
    Restart,
    /// Tests the current settings.
    Test,
    /// Moves on without solving the goal.
    Skip,
    /// Copies the attempt's link.
    CopyLink,
    /// Reports whether the link was copied to the clipboard.
    LinkCopied(bool),
}

/// Access to the learner's results on this device. It is a trait rather than a set of effects,
/// because goals read results too, and so that its code loads with the goals.
pub trait Records {
    /// The browser's storage.
    fn store(&self) -> &dyn Store;
    /// The time of day, in milliseconds since 1970.
    fn now_ms(&self) -> u64;
    /// Tells the learner if something could not be saved.
    fn report(&self, saved: Result<(), Full>);
    /// The address of the learner's best solution to a goal.
    fn solution(&self, slug: &str, goal: &str) -> Option<String>;
    /// Saves how a goal ended, unless a better result is known.
    fn save_result(&self, slug: &str, goal: &str, result: GoalResult);
    /// Saves the run with which a puzzle has just been solved, if it is the learner's best.
    fn save_puzzle(&self, session: &Session);
}

/// Whether a result belongs in the learner's progress. A presenter shows and skips goals for the
/// class, but a student who only wants a larger stage must keep a win.
pub(crate) fn is_progress(page: &LessonState, result: &GoalResult) -> bool {
    !page.is_presenting() || matches!(result, GoalResult::Solved { .. })
}

/// The activity that plays a lesson's goals, one at a time.
pub struct LessonGoals {
    goals: Vec<Rc<Goal>>,
    active: Option<ActiveGoal>,
    records: Rc<dyn Records>,
}

impl LessonGoals {
    /// Creates the activity. Even a lesson without goals needs one, to play the puzzles that a
    /// fault search finds.
    pub fn new(goals: Vec<Goal>, records: Rc<dyn Records>) -> Self {
        Self {
            goals: goals.into_iter().map(Rc::new).collect(),
            active: None,
            records,
        }
    }

    /// The goal that has the stage.
    pub fn active(&self) -> Option<&ActiveGoal> {
        self.active.as_ref()
    }

    pub(crate) fn find(&self, id: &str) -> Option<&Rc<Goal>> {
        self.goals.iter().find(|goal| goal.id == id)
    }

    pub(crate) fn records(&self) -> &Rc<dyn Records> {
        &self.records
    }

    /// The lesson's own challenge for a puzzle, or else one made for what a search has found.
    fn goal_for(&self, puzzle: &Puzzle, session: &Session, speed: f64) -> Rc<Goal> {
        let task = |run: &Run| {
            (
                run.seed,
                run.commands.clone(),
                run.code.clone(),
                run.with_all_params(session.system()).params,
            )
        };
        let is_same_puzzle = |goal: &&Rc<Goal>| {
            goal.puzzle.as_ref() == Some(&puzzle.property)
                && task(&goal.start) == task(&puzzle.start())
        };
        self.goals
            .iter()
            .find(is_same_puzzle)
            .cloned()
            .unwrap_or_else(|| {
                let mut goal = Goal::of_puzzle(
                    puzzle,
                    session.lab(0),
                    Time::ZERO + session.duration(),
                    speed,
                );
                // Give it a distinct id, so that its links and score are not mistaken for those of the
                // lesson's own puzzle.
                goal.id = format!("found-{}", goal.id);
                goal.start.step.clone_from(&goal.id);
                Rc::new(goal)
            })
    }

    fn begin(&self, page: &mut LessonState, entry: &Entry) -> Option<ActiveGoal> {
        let session = page.session();
        let goal = match entry {
            Entry::Puzzle(puzzle) => self.goal_for(puzzle, session, page.lesson().speed),
            Entry::Step | Entry::Link => Rc::clone(self.find(session.step_id())?),
        };
        ActiveGoal::begin(page, goal, entry, Rc::clone(&self.records))
    }

    fn end(&mut self, page: &mut LessonState) {
        if let Some(mut active) = self.active.take() {
            active.stop_timer(page);
        }
    }
}

impl Activity for LessonGoals {
    fn handle(&mut self, page: &mut LessonState, message: Message) -> Option<Message> {
        match &mut self.active {
            Some(active) => active.handle(page, message),
            None => Some(message),
        }
    }

    fn sync(&mut self, page: &mut LessonState) {
        if page.activity.has_stage() && page.activity.has_entry() {
            release_stage(page);
        }
        if let Some(entry) = take_due_entry(page) {
            self.end(page);
            self.active = self.begin(page, &entry);
        }
        if let Some(active) = self.active.as_mut().filter(|_| page.activity.has_stage()) {
            active.sync(page);
        }
        if !page.activity.has_stage() {
            self.end(page);
        }
        let awaits_choice = self.active().is_some_and(ActiveGoal::awaits_choice);
        let questions = self.active().map(|active| active.questions(page));
        page.activity
            .set_questions(awaits_choice, questions.unwrap_or_default());
    }

    /// Only a break goal has commentary, since other kinds ask what happens next or withhold their
    /// results. It stops at the verdict, which itself says how the run ended.
    fn allows_commentary(&self) -> bool {
        self.active().is_some_and(|active| {
            active.goal().kind() == Kind::Break && active.board().verdict.is_none()
        })
    }

    fn cue(&self, page: &LessonState) -> Option<ActivityCue> {
        let active = self.active()?;
        let hints = active.goal().hints.join(" ");
        Some(ActivityCue {
            button: active.remote_button(page),
            answer: active.next_answer().map(|offer| offer.label.clone()),
            can_vote: active.awaits_choice() || active.awaits_settings(),
            status: format!("{} Hints: {hints}", active.status()),
        })
    }
}

/// Takes the pending entry (how the page reached this step), once the step's goal may begin.
pub(crate) fn take_due_entry(page: &mut LessonState) -> Option<Entry> {
    // Wait until the step's own run has its tape. The site has a pre-recorded tape for that run,
    // but the goal shortens the run, after which the tape would not be found.
    let is_ready = !page.is_leading_in() && !page.session().needs_recording();
    // A vote's result keeps the stage until the speaker goes on.
    let shows_vote_result = page.walkthrough.shows_bars(page.session());
    let is_due =
        |entry: &Entry| is_ready && (!shows_vote_result || matches!(entry, Entry::Puzzle(_)));
    page.activity.take_entry_if(is_due)
}

/// Goes on with the lesson, or back to where a challenge or a puzzle was taken up.
pub(crate) fn leave(page: &mut LessonState, goal: &Goal, run_before: Option<Run>) {
    page.playback.pause();
    release_stage(page);
    match run_before {
        Some(run) => _ = page.playback.change(|session| session.go_to(&run)),
        None if goal.is_challenge() => page.go_to_end(),
        None => page.take_step(Session::take_step),
    }
    page.emit(Effect::Focus(Control::Page));
}

pub(crate) fn announce_copy(page: &mut LessonState, is_copied: bool) {
    page.status.announce(if is_copied {
        "Link copied."
    } else {
        "Copy the link from its field."
    });
}

/// Gives the stage back to the lesson.
pub(crate) fn release_stage(page: &mut LessonState) {
    page.activity.set_has_stage(false);
    page.selection.deselect();
    page.stage_view.begin_step();
    page.panels.return_to_pinned();
    page.playback.set_clickable(None);
    page.playback.set_speed(page.lesson().speed);
    page.playback.change(|session| session.confine(None));
}

//! Carries a comparison into a link and back out of it, and into *Compare* and back out of that.

use faultline_experiments::{Outcome, has_same_panes, is_same_run};
use faultline_lesson::Course;
use faultline_run::{Panes, Recorded, RecordingRequest, Run, SavedComparison};
use faultline_session::Session;
use faultline_sim::Time;
use faultline_view::arrangement::Shown;

use crate::state::{Placement, ViewChoice};
use crate::{Effect, LessonState};

/// The part of a comparison that must outlast the run's current outcome.
#[derive(Default)]
pub(crate) struct Carried {
    pending: Option<Pending>,
    /// The two runs in *Compare*, as they were when last checked.
    sides: Option<[Run; 2]>,
    /// The two runs in *Compare* while they answered a question.
    asked: Option<[Run; 2]>,
    /// The earlier run and the later one, if *Compare* has left them overlaid because two panes
    /// cannot differ in their seed or their program.
    overlaid: Option<[Run; 2]>,
    /// The page was opened with an earlier run, so even an embed shows the result.
    is_linked: bool,
}

/// The effect of *Compare*.
pub(crate) enum Compared {
    /// The runs before and after the reader's change are side by side.
    Change,
    /// A run is beside a copy of itself.
    Copy,
    /// The earlier run stays in grey, behind the results of the later one.
    Overlaid,
}

/// A comparison that waits for the page's code to load, or for its earlier run to be recorded.
struct Pending {
    /// The run that it belongs to.
    run: Run,
    saved: SavedComparison,
    earlier: Option<Session>,
    is_recording: bool,
}

impl LessonState {
    /// What a link needs besides the run to show the stage's result; none if the run is enough.
    pub fn saved_comparison(&self) -> Option<SavedComparison> {
        let session = self.session();
        if self.experiment.is_of_scene {
            return None;
        }
        if let Some(pending) = &self.experiment.carried.pending
            && is_same_run(&pending.run, &session.edits())
        {
            return Some(pending.saved.clone());
        }
        let outlook = &self.playback.outlook;
        if outlook.outcome().is_none() && !self.has_left_slider_moment() {
            return None;
        }
        let earlier = outlook.earlier().map(Outcome::run);
        let is_extended = session.end() > Time::ZERO + session.duration();
        let is_from_slider = self.experiment.slider.is_latest_control && self.has_moved_slider();
        let before =
            earlier.filter(|run| self.content.is_playground() || self.is_replaced_example(run));
        let stored = |run: &Run| {
            let mut run = run.with_all_params(session.system());
            // An unedited protocol is left out, as it is from the run itself.
            if run.code == session.system().source() {
                run.code.clear();
            }
            Run { at: 0, ..run }
        };
        let is_needed = earlier.is_some() || self.has_two_sides() || is_extended || is_from_slider;
        is_needed.then(|| SavedComparison {
            end: session.end(),
            is_question: outlook.question().is_some(),
            is_from_slider,
            before: before.map(stored),
        })
    }

    /// Whether a lesson's earlier run has a program of the author's that the reader has replaced.
    /// Any other replaced program may be an exercise's answer, which a link must not pass on
    /// unseen.
    pub(crate) fn is_replaced_example(&self, earlier: &Run) -> bool {
        let (lesson, session) = (self.lesson(), self.session());
        let is_solution = |step| lesson.solution(Some(step)) == earlier.code;
        earlier.code != session.code()
            && earlier.code == lesson.moment(session.step_index()).code
            && (earlier.code.is_empty() || !lesson.steps.iter().any(is_solution))
    }

    /// Whether this is an embed that shows a comparison, with its title and its sentence.
    pub fn embeds_comparison(&self) -> bool {
        self.content.placement() == Placement::Embedded
            && self.experiment.carried.is_linked
            && !self.has_left_slider_moment()
    }

    /// Restores the comparison in the address that the page opens with.
    pub(crate) fn open_comparison(&mut self, saved: SavedComparison) {
        let session = self.playback.session_without_repaint();
        session.extend_to(saved.end);
        if session.is_compared() {
            self.selection.set_target(Panes::Only(1));
        }
        self.experiment.slider.is_latest_control = saved.is_from_slider;
        let has_earlier_run = self.adopt(saved) || self.has_two_sides();
        self.experiment.carried.is_linked = has_earlier_run;
        if has_earlier_run && self.content.is_playground() {
            self.stage_view.lead_with_results();
        }
    }

    /// Compares the run on the stage as `saved` says, and returns whether its earlier run fits.
    pub(super) fn adopt(&mut self, mut saved: SavedComparison) -> bool {
        let earlier = self.open_earlier_run(&saved);
        saved.before.take_if(|_| earlier.is_none());
        saved.end = self.session().end();
        let has_earlier_run = earlier.is_some();
        self.experiment.carried.pending = Some(Pending {
            run: self.session().edits(),
            saved,
            earlier,
            is_recording: false,
        });
        has_earlier_run
    }

    /// A lesson compares with its own run, and takes only that run's program from a link.
    fn open_earlier_run(&self, saved: &SavedComparison) -> Option<Session> {
        let session = self.session();
        let mut run = if self.brings_earlier_run() {
            saved.before.clone()?
        } else {
            self.lesson().moment(session.step_index())
        };
        let code = match &saved.before {
            Some(before) if before.code.is_empty() => session.system().source(),
            Some(before) => &before.code,
            None => session.code(),
        };
        code.clone_into(&mut run.code);
        (run.at, run.steps) = (0, 0);
        let mut earlier = Session::open_among(&[session.system()], &Course::default(), run).ok()?;
        earlier.keep_until(session.end());
        let (run, current) = (earlier.edits(), session.edits());
        let is_comparable = has_same_panes(&run, &current) && !is_same_run(&run, &current);
        is_comparable.then_some(earlier)
    }

    /// The run that the one on the stage is compared with, or will be once both are recorded.
    pub(crate) fn earlier_run(&self) -> Option<Run> {
        let current = self.session().edits();
        let pending = self.experiment.carried.pending.as_ref();
        let pending = pending.filter(|pending| is_same_run(&pending.run, &current));
        if let Some(earlier) = pending.and_then(|pending| pending.earlier.as_ref()) {
            return Some(earlier.edits());
        }
        let outlook = &self.playback.outlook;
        let is_replaced = |outcome: &&Outcome| {
            self.content.is_playground()
                && !outcome.is_of(&current)
                && has_same_panes(outcome.run(), &current)
        };
        let earlier = outlook.outcome().filter(is_replaced).or(outlook.earlier());
        earlier.map(|earlier| earlier.run().clone())
    }

    /// The earlier run, if *Compare* has left it in grey behind the run that is now on the stage.
    pub(crate) fn overlaid_run(&self) -> Option<&Run> {
        let [earlier, later] = self.experiment.carried.overlaid.as_ref()?;
        is_same_run(later, &self.session().edits()).then_some(earlier)
    }

    fn has_two_sides(&self) -> bool {
        let sides = self.session().sides();
        sides.is_some_and(|[first, second]| first != second)
    }

    /// Shows a pane beside its earlier run, or else beside a copy of itself. If that pane has not
    /// changed, one of `others` that has is shown instead. An earlier run with another seed or
    /// program stays in grey, and only a second press makes the copy.
    pub(crate) fn compare_pane(&mut self, pane: usize, others: Panes) -> Compared {
        let current = self.session().edits();
        let mut earlier = self.earlier_run().filter(|_| !self.session().is_compared());
        let is_unlike = |run: &mut Run| (run.seed, &run.code) != (current.seed, &current.code);
        if let Some(unlike) = earlier.take_if(is_unlike)
            && !(self.overlaid_run()).is_some_and(|known| is_same_run(known, &unlike))
        {
            self.experiment.carried.overlaid = Some([unlike, current]);
            self.stage_view.choose(ViewChoice::Show(Shown::Result));
            return Compared::Overlaid;
        }
        let session = self.session();
        let sides = |pane: usize| {
            let before = session.pane_run(earlier.as_ref()?, pane)?;
            let after = session.pane_run(&current, pane)?;
            (before != after).then_some([before, after])
        };
        let others = (0..session.pane_count()).filter(|other| others.contain(*other));
        let Some(sides) = std::iter::once(pane).chain(others).find_map(sides) else {
            self.try_change(|session| session.fork(pane));
            return Compared::Copy;
        };
        let is_question = self.question().is_some();
        self.try_change(|session| session.deferring(|session| session.fork_into(&sides)));
        self.experiment.carried.asked = self.session().sides().filter(|_| is_question);
        Compared::Change
    }

    /// Brings the outlook's earlier run and question up to date, and returns whether they changed.
    pub(super) fn carry_comparison(&mut self, is_new_run: bool) -> bool {
        if is_new_run {
            self.follow_sides();
            if self.saved_comparison().is_some() {
                self.write_address_soon();
            }
        }
        self.record_earlier_run_again();
        self.finish_adopting()
    }

    /// A program's tape cannot be extended, so a longer period needs the earlier run recorded again.
    fn record_earlier_run_again(&mut self) {
        let outlook = &self.playback.outlook;
        let end = self.session().end();
        let is_short = |earlier: &&Outcome| !earlier.run().code.is_empty() && earlier.end() < end;
        if let Some(earlier) = outlook.earlier().filter(is_short)
            && self.content.is_playground()
            && self.experiment.carried.pending.is_none()
        {
            self.adopt(SavedComparison {
                end,
                is_question: outlook.question().is_some(),
                before: Some(earlier.run().clone()),
                ..SavedComparison::default()
            });
        }
    }

    /// Keeps the question while *Compare* shows its runs, and goes back to the earlier run in grey
    /// once only the later one is left.
    fn follow_sides(&mut self) {
        let session = self.playback.session();
        let carried = &mut self.experiment.carried;
        let previous = std::mem::replace(&mut carried.sides, session.sides());
        let is_left = |[_, second]: &[Run; 2]| {
            session.pane_count() == 1 && is_same_run(second, &session.edits())
        };
        let Some(sides) = carried.sides.clone().or(previous.filter(is_left)) else {
            return;
        };
        let is_question = carried.asked.as_ref() == Some(&sides);
        let is_compared = session.is_compared();
        // A link's comparison takes precedence.
        let is_linked = carried.pending.as_ref();
        let is_linked =
            is_linked.is_some_and(|pending| is_same_run(&pending.run, &session.edits()));
        if self.content.is_playground() && !is_linked && (is_question || !is_compared) {
            let [first, second] = sides;
            let overlaid = self.overlaid_run().filter(|_| first == second);
            let first = overlaid.cloned().unwrap_or(first);
            self.adopt(SavedComparison {
                is_question,
                before: (!is_compared).then_some(first),
                ..SavedComparison::default()
            });
        }
    }

    fn finish_adopting(&mut self) -> bool {
        let pending = self.experiment.carried.pending.take();
        let pending = pending.filter(|pending| is_same_run(&pending.run, &self.session().edits()));
        let Some(mut pending) = pending else {
            return false;
        };
        if let Some(earlier) = &mut pending.earlier
            && let Some(recorded) = self.recorded_ahead(earlier)
        {
            // If it is refused, the run is recorded in the usual way.
            let _ = earlier.play(recorded);
        }
        let needs_recording = pending
            .earlier
            .as_ref()
            .is_some_and(Session::needs_recording);
        if needs_recording && !std::mem::replace(&mut pending.is_recording, true) {
            self.emit(Effect::RecordEarlierRun);
        }
        let Some(find_question) = self.environment.find_question.filter(|_| !needs_recording)
        else {
            self.experiment.carried.pending = Some(pending);
            return false;
        };
        let session = self.session();
        let sides = session.sides();
        let earlier = pending.earlier.as_ref();
        let pair = sides.clone();
        let pair = pair.or_else(|| Some([earlier?.edits(), session.edits()]));
        let question = pair
            .filter(|_| pending.saved.is_question && self.brings_earlier_run())
            .and_then(|pair| find_question(session, &pair));
        if question.is_some() && sides.is_some() {
            self.experiment.carried.asked = sides;
        }
        // Loop instead of playing on, which would lengthen the period and so change the result.
        self.experiment.repeats |= earlier.is_some() || self.has_two_sides();
        let outlook = &mut self.playback.outlook;
        let earlier = earlier.filter(|_| self.content.is_playground() || !outlook.has_baseline());
        outlook.resume(earlier.map(Outcome::of), question);
        true
    }

    /// The recording that [`Effect::RecordEarlierRun`] asks for.
    pub fn earlier_recording(&self) -> Option<RecordingRequest> {
        let pending = self.experiment.carried.pending.as_ref()?;
        pending.earlier.as_ref()?.wanted_recording()
    }

    /// Takes the answer to a request of [`Self::earlier_recording`]. Without a recording, the run
    /// is shown alone.
    pub(crate) fn receive_earlier_recording(
        &mut self,
        request: &RecordingRequest,
        recorded: Option<Recorded>,
    ) {
        if self.earlier_recording().as_ref() != Some(request) {
            return;
        }
        if let Some(pending) = &mut self.experiment.carried.pending {
            let played = pending.earlier.take().zip(recorded);
            pending.earlier = played.and_then(|(mut earlier, recorded)| {
                earlier.play(recorded).ok()?;
                (!earlier.needs_recording()).then_some(earlier)
            });
        }
    }
}

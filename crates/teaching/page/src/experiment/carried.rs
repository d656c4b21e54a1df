//! Carries a comparison into a link and back out of it, and into *Compare* and back out of that.

use faultline_curriculum::Course;
use faultline_experiments::{Outcome, has_same_panes, is_same_run};
use faultline_run::{Panes, Recorded, RecordingRequest, Run, SavedComparison};
use faultline_session::Session;
use faultline_sim::Time;

use crate::state::Placement;
use crate::{Effect, LessonState};

/// The part of a comparison that must outlast the run's current outcome.
#[derive(Default)]
pub(crate) struct Carried {
    pending: Option<Pending>,
    /// The two runs in *Compare*, as they were when last checked.
    sides: Option<[Run; 2]>,
    /// The two runs in *Compare* while they answered a question.
    asked: Option<[Run; 2]>,
    /// The page was opened with an earlier run, so even an embed shows the result.
    is_linked: bool,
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
        if let Some(pending) = &self.experiment.carried.pending
            && is_same_run(&pending.run, &session.edits())
        {
            return Some(pending.saved.clone());
        }
        let outlook = &self.playback.outlook;
        outlook.outcome()?;
        let earlier = outlook.earlier().map(Outcome::run);
        let is_extended = session.end() > Time::ZERO + session.duration();
        let before = earlier.filter(|run| self.content.is_playground() && self.may_precede(run));
        let stored = |run: &Run| {
            let mut run = run.with_all_params(session.system());
            // A protocol's source is long, and the link has it once already.
            if session.system().protocol.is_some() {
                run.code.clear();
            }
            Run { at: 0, ..run }
        };
        (earlier.is_some() || self.has_two_sides() || is_extended).then(|| SavedComparison {
            end: session.end(),
            is_question: outlook.question().is_some(),
            before: before.map(stored),
        })
    }

    /// Whether this is an embed that shows a comparison, with its title and its sentence.
    pub fn embeds_comparison(&self) -> bool {
        self.content.placement() == Placement::Embedded && self.experiment.carried.is_linked
    }

    /// Restores the comparison in the address that the page opens with.
    pub(crate) fn open_comparison(&mut self, saved: SavedComparison) {
        let session = self.playback.session_without_repaint();
        session.extend_to(saved.end);
        if session.is_compared() {
            self.selection.set_target(Panes::Only(1));
        }
        let has_earlier_run = self.adopt(saved) || self.has_two_sides();
        self.experiment.carried.is_linked = has_earlier_run;
        if has_earlier_run && self.content.is_playground() {
            self.stage_view.lead_with_results();
        }
    }

    /// Compares the run on the stage as `saved` says, and returns whether its earlier run fits.
    fn adopt(&mut self, mut saved: SavedComparison) -> bool {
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

    /// A lesson compares with its own run, whatever a link says.
    fn open_earlier_run(&self, saved: &SavedComparison) -> Option<Session> {
        let session = self.session();
        let is_playground = self.content.is_playground();
        let mut run = if is_playground {
            saved.before.clone()?
        } else {
            self.lesson().moment(session.step_index())
        };
        if !is_playground || session.system().protocol.is_some() {
            session.code().clone_into(&mut run.code);
        }
        (run.at, run.steps) = (0, 0);
        let mut earlier = Session::open_among(&[session.system()], &Course::default(), run).ok()?;
        earlier.keep_until(session.end());
        let (run, current) = (earlier.edits(), session.edits());
        let is_comparable = has_same_panes(&run, &current) && !is_same_run(&run, &current);
        (is_comparable && self.may_precede(&run)).then_some(earlier)
    }

    /// A link holds one program, so that it never passes on a version that its sender has replaced.
    fn may_precede(&self, earlier: &Run) -> bool {
        earlier.code.is_empty() || earlier.code == self.session().code()
    }

    fn has_two_sides(&self) -> bool {
        let sides = self.session().sides();
        sides.is_some_and(|[first, second]| first != second)
    }

    /// Shows a pane beside its earlier run, or else beside a copy of itself. If that pane has not
    /// changed, one of `others` that has is shown instead. Returns whether the two runs differ.
    pub(crate) fn compare_pane(&mut self, pane: usize, others: Panes) -> bool {
        let session = self.session();
        let outlook = &self.playback.outlook;
        let earlier = outlook.earlier().filter(|_| !session.is_compared());
        let current = session.edits();
        let sides = |pane: usize| {
            let before = session.pane_run(earlier?.run(), pane)?;
            let after = session.pane_run(&current, pane)?;
            // Panes share their seed and their program.
            let fits = (before.seed, &before.code) == (after.seed, &after.code);
            (fits && before != after).then_some([before, after])
        };
        let others = (0..session.pane_count()).filter(|other| others.contain(*other));
        let Some(sides) = std::iter::once(pane).chain(others).find_map(sides) else {
            self.try_change(|session| session.fork(pane));
            return false;
        };
        let is_question = outlook.question().is_some();
        self.try_change(|session| session.deferring(|session| session.fork_into(&sides)));
        self.experiment.carried.asked = self.session().sides().filter(|_| is_question);
        true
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
            let [first, _] = sides;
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
            .filter(|_| pending.saved.is_question && self.content.is_playground())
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

//! Experiments: when the stage shows the result of the whole run, and what it is compared with.
//!
//! The run is checked after every update, so a change counts whichever control has made it. In a
//! playground the baseline is the run as it was when the gesture began. In a lesson it is always
//! the lesson's own run. A story's scene brings its own earlier run, until the reader changes it.

pub(crate) mod carried;
mod step_slider;

use faultline_experiments::{Outcome, Question, Sentence};
use faultline_run::{Panes, Run};
use faultline_session::{MAX_END, Session};
use faultline_sim::{Span, Time};
use faultline_systems::Value;
use faultline_systems::commands::Words;
use faultline_view::arrangement::Shown;

use crate::panel::Panel;
use crate::settings::Key;
use crate::state::{Placement, ViewChoice};
use crate::{Effect, LessonState};
use step_slider::SliderUse;
pub use step_slider::StepControl;

/// A playground's period goes on for this share of its duration after the reader's last command.
const AFTERMATH_SHARE: f64 = 1.0 / 3.0;

/// The result beneath the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Report {
    /// The words for the latest complete result; none before the first.
    pub sentence: Option<Sentence>,
    /// A note on the period that the result covers. A step's slider has none, because its period
    /// ends at the moment on the stage.
    pub scope: Option<String>,
    /// While a newer one is being computed, the share that is done, from 0 to 1.
    pub progress: Option<f64>,
}

/// The reader's latest change, and the gesture that is making it.
#[derive(Default)]
pub(crate) struct Experiment {
    drag: Option<Drag>,
    slider: SliderUse,
    /// How the run was changed since it was last checked.
    pending: Option<ChangeOrigin>,
    /// The setting that was changed last, unless something else has changed since.
    last_setting: Option<(Key, Panes, Value)>,
    /// A step's index and the outcome of its unchanged run, to use as the baseline. It is saved
    /// before the reader's change, because a run with a program needs a recording, and cannot be
    /// recorded again just for the comparison.
    lesson_run: Option<(usize, Outcome)>,
    /// Whether the playground loops over the same interval, so that its result stays the same.
    repeats: bool,
    /// The reader has asked for a longer timeline.
    is_extended_by_user: bool,
    needs_announcement: bool,
    /// Whether the outlook has the comparison of a story's scene.
    is_of_scene: bool,
    loading: Loading,
    carried: carried::Carried,
    /// How the panes looked before a change, kept until the replay with that change reaches the
    /// cursor.
    pub unchanged_panes: Option<Vec<Appearance>>,
}

/// A pane's fingerprint, and the description of its cluster.
pub(crate) type Appearance = (u64, Vec<String>);

/// A slider that is being held.
struct Drag {
    /// The run before it moved.
    start: Run,
    has_changed_run: bool,
}

enum ChangeOrigin {
    /// A setting applied from the start of the run. The setting is given if it could also be
    /// changed in mid-run.
    Setting(Option<(Key, Panes, Value)>),
    /// The last change of a setting, reapplied from the cursor instead of from the start.
    Revision,
    Question(&'static Question, Option<Outcome>),
}

#[derive(Clone, Copy, Default, PartialEq)]
enum Loading {
    #[default]
    NotRequested,
    Requested,
    Failed,
}

impl Experiment {
    pub fn is_dragging(&self) -> bool {
        self.drag.is_some()
    }

    pub fn repeats(&self) -> bool {
        self.repeats
    }

    pub fn note_extension(&mut self) {
        self.is_extended_by_user = true;
    }

    pub fn note_loaded(&mut self, has_loaded: bool) {
        self.loading = if has_loaded {
            Loading::Requested
        } else {
            Loading::Failed
        };
    }
}

impl LessonState {
    /// The result of the whole run, if the stage shows it or is about to.
    pub fn report_on_run(&self) -> Option<Report> {
        if !self.shows_whole_run() || self.experiment.loading == Loading::Failed {
            return None;
        }
        let outlook = &self.playback.outlook;
        let is_waiting = self.session().needs_recording() || outlook.is_awaited();
        Some(Report {
            sentence: self.result_sentence().cloned(),
            scope: self.result_scope(),
            progress: is_waiting.then(|| outlook.progress()),
        })
    }

    fn result_scope(&self) -> Option<String> {
        let tenths = (self.playback.summary()?.end.as_secs_f64() * 10.0).round();
        let is_named = !self.playback.outlook.is_of_step();
        is_named.then(|| format!("Over the first {}\u{a0}s.", tenths / 10.0))
    }

    /// The sentence that sums up the result, leaving out panes that are not on the stage.
    fn result_sentence(&self) -> Option<&Sentence> {
        let summary = self.playback.summary()?;
        let view = &self.stage_view;
        if view.shown(&self.playback) == Shown::Mechanism && !view.shows_every_pane() {
            Some(summary.sentence_for(view.followed(self.session())))
        } else {
            Some(&summary.sentence)
        }
    }

    /// The question that the run on the stage answers.
    pub fn question(&self) -> Option<&'static Question> {
        let question = self.playback.outlook.question();
        question.filter(|_| self.content.is_playground())
    }

    /// The setting whose last change *Only from now on* could reapply from the cursor.
    pub fn revisable_setting(&self) -> Option<(Key, Panes)> {
        let (key, panes, _) = self.experiment.last_setting?;
        let has_begun = self.session().now() > self.session().beginning();
        (has_begun && !self.experiment.is_dragging()).then_some((key, panes))
    }

    /// Whether the stage shows the result of the whole run. It does not where that would answer a
    /// question, solve a goal or reveal an incident's cause.
    fn shows_whole_run(&self) -> bool {
        let session = self.session();
        if self.shows_scene_result() {
            return true;
        }
        if self.activity.has_stage() || session.system().takes_design() {
            return false;
        }
        if self.content.is_playground() {
            // Show results only up to the cursor in the terminal, whose commands are answered at
            // the cursor, and in an embedded run, which illustrates one moment.
            return (self.content.placement() == Placement::Page || self.embeds_comparison())
                && self.panels.open() != Some(Panel::Terminal);
        }
        let is_asking = self.walkthrough.awaits_answer(session) || self.is_voting();
        self.is_off_script()
            && !self.has_left_slider_moment()
            && !(is_asking || self.content.is_incident() || session.has_edited_protocol())
    }

    /// Keeps the whole run's result in step with the run; returns whether the page looks different.
    pub(crate) fn follow_experiment(&mut self) -> bool {
        self.follow_scene();
        if !self.shows_whole_run() {
            let experiment = &mut self.experiment;
            experiment.repeats = false;
            experiment.needs_announcement = false;
            self.note_origin();
            return self.playback.clear_outlook();
        }
        self.load_summariser();
        let has_grown = self.make_room_for_aftermath();
        if self.session().needs_recording() {
            return has_grown;
        }
        let wording = self.step_wording();
        let has_new_period = self.playback.outlook.set_step(wording);
        // The last period may have cut short a baseline that cannot be extended again.
        if has_new_period && let Some(lesson_run) = self.lesson_outcome() {
            self.playback.outlook.set_baseline(Some(lesson_run));
        }
        let run = self.session().edits();
        let outcome = self.playback.outlook.outcome();
        let has_changed = !outcome.is_some_and(|outcome| outcome.is_of(&run));
        if has_changed {
            self.compare_new_run();
        }
        self.experiment.pending = None;
        let has_changed = self.carry_comparison(has_changed) || has_changed;
        let end = self.experiment_end(&run);
        self.playback.look_ahead(end, self.environment.summarise);
        has_changed || has_grown || has_new_period
    }

    /// Starts afresh when the reader leaves a scene's own run, or comes back to it.
    fn follow_scene(&mut self) {
        let is_of_scene = self.shows_scene_result();
        if std::mem::replace(&mut self.experiment.is_of_scene, is_of_scene) == is_of_scene {
            return;
        }
        self.playback.outlook.restart();
        if let Some(saved) = self.scene_result().filter(|_| is_of_scene).cloned() {
            self.adopt(saved);
        }
    }

    /// Whether the earlier run comes from a link or a scene, instead of from the lesson's step.
    fn brings_earlier_run(&self) -> bool {
        self.content.is_playground() || self.experiment.is_of_scene
    }

    /// Extends a playground's timeline until the reader's last command has had time to play out,
    /// and returns whether it had to.
    fn make_room_for_aftermath(&mut self) -> bool {
        let session = self.session();
        if !self.content.is_playground() || session.failed_at().is_some() {
            return false;
        }
        // A scenario's command may have been moved to another node, but it keeps its time and verb.
        let is_scripted = |at: u64, text: &str| {
            let scenarios = session.system().playground.scenarios.iter();
            let mut scripted = scenarios.flat_map(|scenario| scenario.commands);
            scripted.any(|(millis, other)| {
                Time::from_millis(*millis).as_nanos() == at
                    && Words::split(other).verb() == Words::split(text).verb()
            })
        };
        let commands = session.edits().commands.into_iter();
        let own = commands.filter(|command| !is_scripted(command.at, &command.text));
        let Some(last) = own.map(|command| Time::from_nanos(command.at)).max() else {
            return false;
        };
        let end = session.end();
        let wanted = (last + session.duration().scaled(AFTERMATH_SHARE)).min(MAX_END);
        if wanted <= end {
            return false;
        }
        let seconds = wanted.as_nanos().div_ceil(Span::from_secs(1).as_nanos());
        self.playback
            .change(|session| session.extend_to(Time::from_secs(seconds)));
        if self.playback.playing_until() == Some(end) {
            self.playback.play_to_end();
        }
        self.session().end() > end
    }

    /// The time up to which the whole run's result is computed. A lesson's timeline fits its
    /// longest step, so using its end for a shorter step would scroll the charts past the moment
    /// that matters.
    fn experiment_end(&self, run: &Run) -> Time {
        let session = self.session();
        let timeline_end = session.end().max(session.now());
        if self.content.is_playground() {
            return timeline_end;
        }
        if let Some(result) = self.scene_result() {
            let has_same_period = self.experiment.is_of_scene || self.has_moved_slider();
            return if has_same_period {
                result.end
            } else {
                timeline_end
            };
        }
        let moment = self.step_moment();
        if self.playback.outlook.is_of_step() {
            return moment;
        }
        let default_duration = session.system().duration;
        let last_command = run.commands.iter().map(|command| command.at).max();
        let settled =
            Time::from_nanos(last_command.unwrap_or_default()) + default_duration.scaled(0.5);
        let end = (Time::ZERO + default_duration).max(moment).max(settled);
        if end < session.now() {
            timeline_end
        } else {
            end.min(timeline_end)
        }
    }

    /// Updates `last_setting` while no whole-run result is shown, so that *Only from now on* is
    /// still offered correctly.
    fn note_origin(&mut self) {
        match self.experiment.pending.take() {
            Some(ChangeOrigin::Setting(setting)) => self.experiment.last_setting = setting,
            Some(_) => self.experiment.last_setting = None,
            None => {}
        }
    }

    fn load_summariser(&mut self) {
        let is_retry =
            self.experiment.loading == Loading::Failed && self.experiment.pending.is_some();
        let is_due = self.experiment.loading == Loading::NotRequested || is_retry;
        if self.environment.summarise.is_none() && is_due {
            self.experiment.loading = Loading::Requested;
            self.emit(Effect::LoadExperiments);
        }
    }

    fn compare_new_run(&mut self) {
        let origin = self.experiment.pending.take();
        let question = match origin {
            Some(ChangeOrigin::Question(question, _)) => Some(question),
            _ => None,
        };
        let is_said = self.scene_report().is_some();
        let outcome = Outcome::of(self.session());
        let previous = self.playback.outlook.replace(outcome, question);
        let experiment = &mut self.experiment;
        experiment.needs_announcement = origin.is_some() || previous.is_some() || is_said;
        experiment.repeats = matches!(
            origin,
            Some(ChangeOrigin::Setting(_) | ChangeOrigin::Question(..))
        );
        experiment.last_setting = match origin {
            Some(ChangeOrigin::Setting(setting)) => setting,
            _ => None,
        };
        if !self.content.is_playground() {
            if !self.playback.outlook.has_baseline() && !self.experiment.is_of_scene {
                let lesson_run = self.lesson_outcome();
                self.playback.outlook.set_baseline(lesson_run);
            }
            return;
        }
        let drag_start = self.experiment.drag.as_ref().map(|drag| &drag.start);
        let is_mid_drag = drag_start
            .zip(previous.as_ref())
            .is_some_and(|(start, previous)| !previous.is_of(start));
        match origin {
            Some(ChangeOrigin::Question(_, baseline)) => {
                self.playback.outlook.set_baseline(baseline)
            }
            Some(ChangeOrigin::Revision) => {}
            _ if is_mid_drag => {}
            _ => self.playback.outlook.set_baseline(previous),
        }
    }

    fn lesson_outcome(&self) -> Option<Outcome> {
        let session = self.playback.session();
        let step = self.session().step_index();
        let cached = self.experiment.lesson_run.as_ref();
        if let Some((_, outcome)) = cached.filter(|(index, _)| *index == step) {
            return Some(outcome.clone());
        }
        let run = self.lesson().moment(step);
        let needs_no_recording = run.code.is_empty() && session.code().is_empty();
        needs_no_recording.then(|| Outcome::of_run(session, &run).ok())?
    }

    /// The sentence for a screen reader, once the gesture has ended and its result is ready.
    pub(crate) fn take_spoken_sentence(&mut self) -> Option<String> {
        let is_ready = self.playback.outlook.is_current() && !self.session().needs_recording();
        if !self.experiment.needs_announcement || self.experiment.is_dragging() || !is_ready {
            return None;
        }
        self.experiment.needs_announcement = false;
        self.result_sentence().map(Sentence::to_string)
    }

    /// Replays the run with another setting, without blocking the page. `setting` is given if it
    /// could also change in mid-run.
    pub(crate) fn replay_as_experiment<T, E>(
        &mut self,
        setting: Option<(Key, Panes, Value)>,
        change: impl FnOnce(&mut Session) -> Result<T, E>,
    ) -> Result<T, E> {
        let session = self.playback.session();
        // A slider can reach the very run that the step's button makes, which counts as unchanged.
        let has_lessons_value = (self.step_control()).is_none_or(|it| it.value == it.original);
        let is_lessons_run = !self.content.is_playground()
            && !self.walkthrough.is_changed(session)
            && has_lessons_value;
        if is_lessons_run && !session.needs_recording() {
            self.experiment.lesson_run = Some((session.step_index(), Outcome::of(session)));
        }
        // A playing playground extends its own timeline, which scrolls the charts away from the
        // start, so a change of setting shortens it again.
        let should_shorten = self.content.is_playground()
            && self.shows_whole_run()
            && self.playback.is_playing()
            && !self.experiment.is_extended_by_user;
        let end = session.end();
        let result = self.playback.change(|session| {
            session.deferring(|session| {
                let result = change(session)?;
                if should_shorten {
                    session.retract();
                }
                Ok(result)
            })
        })?;
        if self.playback.is_playing() && self.session().end() != end {
            self.playback.play_to_end();
        }
        if let Some(drag) = &mut self.experiment.drag
            && std::mem::replace(&mut drag.has_changed_run, true)
        {
            self.playback.session_without_repaint().merge_last_changes();
        }
        // Set this now, so that *Only from now on* need not wait for a program to be recorded.
        self.experiment.last_setting = setting;
        self.experiment.pending = Some(ChangeOrigin::Setting(setting));
        Ok(result)
    }

    /// Begins a slider's drag, unless one is already in progress.
    pub(crate) fn begin_drag(&mut self) {
        let start = self.session().edits();
        self.experiment.drag.get_or_insert(Drag {
            start,
            has_changed_run: false,
        });
    }

    pub(crate) fn end_drag(&mut self) {
        let Some(drag) = self.experiment.drag.take() else {
            return;
        };
        let now = self.session().edits();
        if drag.has_changed_run
            && (Run {
                at: now.at,
                ..drag.start
            }) == now
        {
            // The slider is back where it began, so remove the drag from the undo history.
            self.playback.change(Session::take_back);
            self.experiment.last_setting = None;
        }
        self.mark_stage_for_step();
    }

    /// Takes back the last change of a setting, and returns it, to be made again from now on.
    pub(crate) fn take_back_setting(&mut self) -> Option<(Key, Panes, Value)> {
        let setting = self.experiment.last_setting.take()?;
        self.playback.change(|session| {
            // The latest undo entry may only be a timeline extension that is still being recorded.
            // If undoing it leaves the run unchanged, undo once more.
            let changed = session.edits();
            session.take_back() && session.edits() == changed && session.take_back()
        });
        self.experiment.pending = Some(ChangeOrigin::Revision);
        Some(setting)
    }

    /// Forgets the last setting, so that *Only from now on* is not offered after some other change
    /// to the run.
    pub(crate) fn forget_setting(&mut self) {
        self.experiment.last_setting = None;
    }

    /// Resets the experiment, so that the next run has no baseline to be compared with.
    pub(crate) fn restart_experiment(&mut self) {
        self.experiment = Experiment {
            loading: self.experiment.loading,
            ..Experiment::default()
        };
        self.playback.outlook.restart();
    }

    /// Plays the run that answers one of the playground's questions. The baseline is the same run
    /// without the change that the question asks about.
    pub(crate) fn ask(&mut self, question: &'static Question) {
        let [before, after] = question.runs(self.session().system());
        let view = match self.stage_view.shown(&self.playback) {
            Shown::Both => Shown::Both,
            _ => Shown::Result,
        };
        self.start_scenario(&after);
        let baseline = Outcome::of_run(self.session(), &before).ok();
        self.experiment.pending = Some(ChangeOrigin::Question(question, baseline));
        if !self.stage_view.has_room() {
            self.stage_view.choose(ViewChoice::Show(view));
        }
    }
}

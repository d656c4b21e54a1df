//! The slider that a lesson's step may offer for one setting, so that the reader need not open the
//! tools.
//!
//! While nothing else has changed the run, the result ends at the step's moment, as the narration's
//! figures do. It is shown only while the cursor is there too, so the screen has one period.

use std::cell::RefCell;

use faultline_experiments::StepWording;
use faultline_lesson::slider::Slider;
use faultline_run::{Panes, Run, with_overrides};
use faultline_sim::Time;
use faultline_systems::{ParamSpec, Value};

use crate::LessonState;
use crate::controls::slider::Track;
use crate::intent::Intent;
use crate::settings::{Change, Key};
use crate::state::Placement;
use crate::update::settings::{with_setting, without_cursor};

/// What is known of the reader's use of a step's slider.
#[derive(Default)]
pub(super) struct SliderUse {
    /// Whether the latest change of a setting was made with it.
    pub is_latest_control: bool,
    /// A run, and whether the slider is its only change. Finding that out starts several runs.
    examined: RefCell<Option<(Run, bool)>>,
}

/// A step's slider as the page draws it.
#[derive(Clone, Debug, PartialEq)]
pub struct StepControl {
    /// Its name.
    pub label: String,
    /// The parameter that it sets.
    pub spec: &'static ParamSpec,
    /// Its stops, which include the lesson's value.
    pub track: Track,
    /// Its value in the run on the stage.
    pub value: Value,
    /// Its value in the lesson's run.
    pub original: Value,
    panes: Panes,
}

impl StepControl {
    /// The intent that sets it to a typed value.
    pub fn set(&self, text: &str) -> Intent {
        let change = Change::typed(Key::Param(self.spec), self.panes, self.value, text);
        Intent::Adjust(from_step(change))
    }

    /// The intent that sets it in the middle of a drag.
    pub fn slide(&self, value: Value) -> Intent {
        let change = Change::to(Key::Param(self.spec), self.panes, value);
        Intent::Slide(from_step(change))
    }
}

fn from_step(change: Change) -> Box<Change> {
    Box::new(Change {
        is_from_step: true,
        ..change.until(Time::ZERO)
    })
}

impl LessonState {
    /// The step's slider. A question, a task or a step that is playing has none.
    pub fn step_control(&self) -> Option<StepControl> {
        let slider = self.offered_slider()?;
        let session = self.session();
        let system = session.system();
        let mut values = session.lab(0).values().iter();
        let (spec, _) = values.find(|(spec, _)| spec.name == slider.param)?;
        let mut panes = 0..session.pane_count();
        let (panes, pane) = match slider.pane.as_str() {
            "" => (Panes::All, 0),
            id => {
                let pane = panes.find(|pane| session.pane_id(*pane) == id)?;
                (Panes::Only(pane), pane)
            }
        };
        let lesson_run = self.lesson().moment(session.step_index());
        let mut lesson_panes = lesson_run.panes.iter();
        let params = match lesson_panes.find(|other| other.id == session.pane_id(pane)) {
            Some(counterpart) => with_overrides(&lesson_run.params, &counterpart.set),
            None => lesson_run.params,
        };
        let original = system.values(&params).ok()?.get(spec.name)?;
        let stops = slider.stops.iter().filter_map(|stop| spec.parse(stop).ok());
        Some(StepControl {
            label: slider.label.clone(),
            spec,
            track: Track::new(stops.chain([original])),
            value: session.lab(pane).values().get(spec.name)?,
            original,
            panes,
        })
    }

    fn offered_slider(&self) -> Option<&Slider> {
        let session = self.session();
        let step = session
            .current_step()
            .filter(|step| step.id == session.step_id())?;
        let slider = step.slider.as_ref()?;
        let is_task = !step.options.is_empty() || step.by_code || self.content.has_goal(&step.id);
        let is_stage_busy = self.activity.has_stage()
            || self.content.is_incident()
            || step.shows_sweep
            || self.content.placement() == Placement::Guest
            || self.walkthrough.is_playing()
            || self.walkthrough.shown_vote(session).is_some()
            || self.is_voting()
            || session.is_compared()
            || session.has_edited_protocol();
        (!is_task && !is_stage_busy).then_some(slider)
    }

    /// Whether the step's slider is away from the lesson's value, or is passing through it.
    pub fn has_moved_slider(&self) -> bool {
        self.step_control().is_some_and(|control| {
            control.value != control.original || self.experiment.is_dragging()
        })
    }

    /// Whether the step has a slider, and nothing else has changed its run.
    fn has_only_slider_changed(&self) -> bool {
        let Some(control) = self.step_control() else {
            return false;
        };
        let session = self.session();
        let run = without_cursor(session);
        let mut examined = self.experiment.slider.examined.borrow_mut();
        examined.take_if(|(other, _)| *other != run);
        let (_, is_only_change) = examined.get_or_insert_with(|| {
            let key = Key::Param(control.spec);
            let start = Some(Time::ZERO);
            let restored = with_setting(session, key, control.panes, control.original, start);
            (run, session.restores_step(restored))
        });
        *is_only_change
    }

    pub(super) fn step_moment(&self) -> Time {
        Time::from_nanos(self.lesson().moment(self.session().step_index()).at)
    }

    /// Whether the cursor rests at the step's moment, after all the events of that instant.
    fn is_at_step_moment(&self) -> bool {
        let session = self.session();
        !self.playback.is_playing()
            && session.opens_at() == self.step_moment()
            && session.run().steps == 0
    }

    /// What to say of the run, if it is the step's own but for the slider, and at the step's moment.
    pub(super) fn step_wording(&self) -> Option<StepWording> {
        let says = &self.offered_slider()?.says;
        let pane = match self.step_control()?.panes {
            Panes::Only(pane) => pane,
            Panes::All => self.session().followed_pane(),
        };
        // A scene's result has a period of its own, and the playground's wording.
        let is_of_step = self.scene_result().is_none() && self.is_at_step_moment();
        (is_of_step && self.has_only_slider_changed()).then(|| StepWording {
            says: says.clone(),
            pane,
        })
    }

    /// Whether the reader has moved the slider, and then the cursor.
    pub(crate) fn has_left_slider_moment(&self) -> bool {
        self.experiment.slider.is_latest_control
            && self.scene_result().is_none()
            && !self.is_at_step_moment()
            && self.has_moved_slider()
            && self.has_only_slider_changed()
    }

    /// The step's moment, if playing on would reach it and bring back the slider's result.
    pub(crate) fn slider_stop(&self) -> Option<Time> {
        let moment = self.has_left_slider_moment().then(|| self.step_moment())?;
        (self.session().now() < moment).then_some(moment)
    }

    /// Notes which control is about to change a setting. The step's slider first brings the cursor
    /// back to the step's moment, unless the reader has made the run their own.
    pub(crate) fn note_control(&mut self, is_step_slider: bool) {
        self.experiment.slider.is_latest_control = is_step_slider;
        if !is_step_slider || self.is_at_step_moment() || !self.has_only_slider_changed() {
            return;
        }
        let moment = self.step_moment();
        self.stage_view.set_live(false);
        self.playback.pause();
        self.playback.change(|session| {
            session.seek_when_recorded(moment);
            session.deferring(|session| session.seek_entry(0, moment, None));
        });
    }
}

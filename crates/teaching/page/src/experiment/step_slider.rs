//! The slider that a lesson's step may offer for one setting, so that the reader need not open the
//! tools.

use faultline_curriculum::slider::StepSlider;
use faultline_run::{Panes, with_overrides};
use faultline_sim::Time;
use faultline_systems::{ParamSpec, Value};

use crate::LessonState;
use crate::controls::slider::Track;
use crate::intent::Intent;
use crate::settings::{Change, Key};
use crate::state::Placement;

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
        Intent::Adjust(Box::new(change.until(Time::ZERO)))
    }

    /// The intent that sets it in the middle of a drag.
    pub fn slide(&self, value: Value) -> Intent {
        let change = Change::to(Key::Param(self.spec), self.panes, value);
        Intent::Slide(Box::new(change.until(Time::ZERO)))
    }
}

impl LessonState {
    /// The step's slider. A question, a task or a step that is playing has none.
    pub fn step_control(&self) -> Option<StepControl> {
        let slider = self.offered_slider()?;
        let session = self.session();
        let system = session.system();
        let spec = system
            .params
            .iter()
            .find(|spec| spec.name == slider.param)?;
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

    fn offered_slider(&self) -> Option<&StepSlider> {
        let session = self.session();
        let mut sliders = self.content.extras().sliders.iter();
        let slider = sliders.find(|slider| slider.step == session.step_id())?;
        let step = session.current_step()?;
        let is_task = !step.options.is_empty() || step.by_code || self.content.has_goal(&step.id);
        let is_stage_busy = self.activity.has_stage()
            || self.content.is_incident()
            || self.content.has_sweep(&step.id)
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
}

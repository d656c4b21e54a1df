//! Reads the sliders of a lesson's steps: those declared in `lesson.toml`, and those of its article
//! whose runs are quick enough to recompute.

mod sentences;

use std::ops::Range;

use faultline_curriculum::slider::StepSlider;
use faultline_curriculum::{Course, Lesson, Step};
use faultline_experiments::check_says;
use faultline_goals::{Goal, Terms};
use faultline_parser::article_file::{self, Plan};
use faultline_parser::folder::INCIDENT;
use faultline_parser::manifest::{Manifest, SliderChoice, SliderEntry, StepEntry, text};
use faultline_parser::{Diagnostics, Files, Source};
use faultline_run::format::text::normalize;
use faultline_run::{Engine, Run};
use faultline_sim::Time;

use crate::draft::Draft;
use crate::stops::{Stops, StopsError};
use crate::{goals_of, is_withheld, sweeps_of};
pub use sentences::sentences_at_stops;

/// The most events in a whole run, over all its panes, for it to be recomputed while a slider is
/// dragged.
const QUICK_EVENTS_MAX: u64 = 50_000;
/// The most characters in a slider's label, which must fit beside the slider on a phone.
const MAX_LABEL: usize = 30;

/// The sliders of a lesson that was compiled from these files, in the order of its steps.
pub fn sliders_of(files: &Files, lesson: &Lesson) -> Vec<StepSlider> {
    let manifest = files.get(&format!("{}/lesson.toml", lesson.slug));
    // A story shares the slug of its base lesson but has its own steps, so the lesson's sliders do
    // not apply.
    let manifest = manifest.filter(|_| lesson.story.is_none());
    let Some(manifest) = manifest.and_then(|text| toml::from_str::<Manifest>(text).ok()) else {
        return Vec::new();
    };
    let article = files.get(&article_file::path(&lesson.slug));
    let article: Option<Plan> = article.and_then(|text| toml::from_str(text).ok());
    let article = article.unwrap_or_default();
    let rules = Rules::new(files, lesson, manifest.steps.get_ref());
    let slider = |(index, step): (usize, &Step)| {
        // Find the step's entry by id rather than by index, because an instructor's edits may have
        // added this step or skipped earlier ones.
        let mut entries = rules.entries.iter();
        let entry = entries.find(|entry| *entry.id.get_ref() == step.id)?;
        let run = lesson.moment(index);
        if is_withheld(files, &lesson.slug, &step.id) || !is_published(files, lesson, &run) {
            return None;
        }
        match &entry.slider {
            Some(SliderChoice::Off) => None,
            Some(SliderChoice::Own(declared)) => rules.declared_slider(step, &run, declared).ok(),
            None => {
                let figure = article.of(&step.id);
                let param = figure.slider.as_ref()?.get_ref();
                if rules.reason_against(step, param).is_some() {
                    return None;
                }
                let stops = Stops::new(&run, param, None, &figure.values).ok();
                let stops = stops.filter(|stops| is_quick(lesson, index, &run, stops))?;
                Some(slider_of(step, &stops, figure.label))
            }
        }
    };
    lesson.steps.iter().enumerate().filter_map(slider).collect()
}

/// Reports each `says` that is malformed.
pub(crate) fn check_templates(manifest: &Manifest, toml: &Source, diagnostics: &mut Diagnostics) {
    for entry in manifest.steps.get_ref() {
        if let Some(SliderChoice::Own(declared)) = &entry.slider
            && let Some(says) = &declared.says
            && let Err(why) = check_says(says.get_ref())
        {
            diagnostics.add(
                toml,
                says.span(),
                format!("this sentence is malformed: {why}"),
            );
        }
    }
}

/// Reports the mistakes in the sliders of `lesson.toml`. The article reports those in its own.
/// `step_runs` has the run of each step that could be played.
pub(crate) fn check(
    files: &Files,
    course: &Course,
    draft: &Draft,
    step_runs: &[Run],
    engine: Option<&dyn Engine>,
    diagnostics: &mut Diagnostics,
) {
    let lesson = &draft.lesson;
    let entries = draft.manifest.steps.get_ref();
    let rules = Rules::new(files, lesson, entries);
    for (index, (step, entry)) in lesson.steps.iter().zip(entries).enumerate() {
        let Some(SliderChoice::Own(declared)) = &entry.slider else {
            continue;
        };
        match rules.declared_slider(step, &lesson.moment(index), declared) {
            Err((span, why)) => {
                let message = format!("{:?} cannot have a slider: {why}", declared.param.get_ref());
                diagnostics.add(&draft.toml, span, message);
            }
            Ok(slider) => {
                if let Some((says, run)) = declared.says.as_ref().zip(step_runs.get(index))
                    && let Err(why) = sentences::check(course, run, &slider, engine)
                {
                    diagnostics.add(&draft.toml, says.span(), why);
                }
            }
        }
    }
}

/// A slider for all panes, without a sentence.
fn slider_of(step: &Step, stops: &Stops, label: Option<String>) -> StepSlider {
    StepSlider {
        step: step.id.clone(),
        param: stops.spec.name.to_owned(),
        label: label.unwrap_or_else(|| stops.spec.label.to_owned()),
        stops: stops.values.iter().map(ToString::to_string).collect(),
        ..StepSlider::default()
    }
}

/// Decides which of a lesson's steps may have a slider.
struct Rules<'a> {
    /// The steps as their author wrote them, so that an edited lesson keeps its sliders.
    entries: &'a [StepEntry],
    goals: Vec<Goal>,
    /// The ids of the steps that show a sweep.
    sweeps: Vec<String>,
    is_incident: bool,
}

impl<'a> Rules<'a> {
    fn new(files: &Files, lesson: &Lesson, entries: &'a [StepEntry]) -> Self {
        let sweeps = sweeps_of(files, lesson).into_iter();
        Self {
            entries,
            goals: goals_of(files, lesson),
            sweeps: sweeps.map(|sweep| sweep.step).collect(),
            is_incident: files.contains_key(&format!("{}/{INCIDENT}", lesson.slug)),
        }
    }

    fn goal(&self, id: &str) -> Option<&Goal> {
        self.goals.iter().find(|goal| goal.id == id)
    }

    /// Why a step cannot have a slider for a parameter, whatever its values.
    fn reason_against(&self, step: &Step, param: &str) -> Option<&'static str> {
        let ids = self.entries.iter().map(|entry| entry.id.get_ref());
        let next = ids.skip_while(|id| **id != step.id).nth(1);
        let is_tuned_by_next_goal = next.and_then(|id| self.goal(id)).is_some_and(|goal| {
            matches!(&goal.terms, Terms::Tune(terms)
                if terms.settings.iter().any(|setting| setting.param == param))
        });
        let is_task = step.by_code || !step.options.is_empty() || self.goal(&step.id).is_some();
        if self.is_incident {
            Some("an incident has no sliders")
        } else if is_task || self.sweeps.contains(&step.id) {
            Some("this step already has a question, a goal, an exercise or a sweep")
        } else if is_tuned_by_next_goal {
            Some("it would give away the answer to the next step's goal")
        } else {
            None
        }
    }

    /// A slider declared in `lesson.toml`, or the byte range and description of its mistake.
    fn declared_slider(
        &self,
        step: &Step,
        run: &Run,
        entry: &SliderEntry,
    ) -> Result<StepSlider, (Range<usize>, String)> {
        let param = &entry.param;
        let pane = entry.pane.as_ref();
        if let Some(why) = self.reason_against(step, param.get_ref()) {
            return Err((param.span(), why.to_owned()));
        }
        if let Some(label) = &entry.label
            && !(1..=MAX_LABEL).contains(&label.get_ref().trim().chars().count())
        {
            let why = format!("its label needs 1 to {MAX_LABEL} characters");
            return Err((label.span(), why));
        }
        let values = entry.values.iter().map(|value| value.get_ref().clone());
        let values: Vec<_> = values.collect();
        let pane_id = pane.map(|pane| pane.get_ref().as_str());
        let stops =
            Stops::new(run, param.get_ref(), pane_id, &values).map_err(|why| match why {
                StopsError::Pane { .. } => (pane.unwrap_or(param).span(), why.to_string()),
                StopsError::Value { index, .. } => (entry.values[index].span(), why.to_string()),
                StopsError::PanesDiffer => (param.span(), format!("{why}, so name a `pane`")),
                _ => (param.span(), why.to_string()),
            })?;
        let label = entry.label.as_ref().map(|label| label.get_ref().clone());
        Ok(StepSlider {
            pane: text(&entry.pane),
            says: text(&entry.says),
            ..slider_of(step, &stops, label)
        })
    }
}

/// Whether the source of the run's program, if it has one, is among the lesson's published files. A
/// site without solutions replaces some programs with placeholders. Those can only replay the
/// lesson's own runs, so they cannot follow a slider.
fn is_published(files: &Files, lesson: &Lesson, run: &Run) -> bool {
    let folder = format!("{}/", lesson.slug);
    let mut lesson_files = files.iter().filter(|(path, _)| path.starts_with(&folder));
    run.code.is_empty()
        || run.code == lesson.protocol()
        || lesson_files.any(|(_, text)| normalize(text) == run.code)
}

/// Whether the runs at both ends of a slider stay within [`QUICK_EVENTS_MAX`]. A run with a program
/// cannot be measured without the Python engine, so it is assumed to be quick if the program is the
/// author's, and slow if it is the learner's.
fn is_quick(lesson: &Lesson, step: usize, run: &Run, stops: &Stops) -> bool {
    if !run.code.is_empty() {
        return !lesson.steps[..step].iter().any(|step| step.by_code);
    }
    let end = lesson.duration.parse().unwrap_or(Time::ZERO);
    let ends = [stops.values.last(), stops.values.first()];
    ends.into_iter().flatten().all(|value| {
        let session = stops.open_with(*value);
        session.is_ok_and(|mut session| session.seek(end, QUICK_EVENTS_MAX).reached)
    })
}

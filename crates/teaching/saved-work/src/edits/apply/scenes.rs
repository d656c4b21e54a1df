//! Builds a story's steps, each on a scene of its own.

use std::sync::Arc;

use faultline_lesson::scene::{Cover, Scene, SystemRef};
use faultline_lesson::slider::{Slider, values_around};
use faultline_lesson::staging::Staging;
use faultline_lesson::{Course, Inline, Lesson, Step};
use faultline_run::{Action, Run, RunError, SavedComparison};
use faultline_session::Session;
use faultline_sim::{Span, Time};
use faultline_systems::text::shortened;
use faultline_systems::{SystemInfo, Value};
use faultline_view::arrangement::Shown;

use super::route::Route;
use super::texts::Texts;
use super::{CLOSING, StepNote};
use crate::edits::field::{Field, Place};
use crate::edits::file::{Edits, Entry};
use crate::edits::moment::nanos;
use crate::edits::original::Original;
use crate::edits::problem::{Problem, Reporter, Severity};
use crate::edits::scene::STORY;

/// The time that the speaker view allows for a step.
const MINUTES_PER_STEP: u32 = 3;
const HOW_TO_ADD: &str = "Open a playground, a lesson or the studio, and press Add to a story.";

/// A step whose scene has yet to be attached to it.
type Draft = (Step, Scene);

/// Replaces the lesson's steps with the story's, and returns their notes.
pub(super) fn apply(
    original: &Original,
    edits: &Edits,
    lesson: &mut Lesson,
    problems: &mut Vec<Problem>,
) -> Vec<StepNote> {
    let mut notes = Vec::new();
    let mut written = Vec::new();
    for entry in &edits.steps {
        let mut texts = Texts::at(edits, Place::Step(entry.id.clone()), problems);
        let scene = scene_of(original, entry).unwrap_or_else(|(severity, why)| {
            texts.report.add(None, severity, why.clone());
            covered(original, Cover::Blank(why))
        });
        let (step, note) = step_of(original, entry, &scene, &mut texts);
        written.push((step, scene));
        notes.push(note);
    }
    let mut drafts = Vec::new();
    for (index, draft) in written.iter().enumerate() {
        let next = written.get(index + 1).map(|(_, scene)| scene);
        drafts.extend(with_answer(draft.clone(), next));
    }
    if drafts.is_empty() {
        let place = Place::About;
        Reporter { place, problems }.add(None, Severity::Error, "Add at least one step.");
        let step = Step {
            id: format!("{CLOSING}last"),
            event: "This story has no steps yet.".to_owned(),
            ..Step::default()
        };
        drafts.push((step, covered(original, Cover::Blank(HOW_TO_ADD.to_owned()))));
    }
    connect(&mut drafts);
    let finished = |(step, scene): Draft| Step {
        scene: Some(Arc::new(scene)),
        ..step
    };
    lesson.steps = drafts.into_iter().map(finished).collect();
    lesson.minutes = MINUTES_PER_STEP * lesson.steps.len() as u32;
    "A story, told step by step on running systems.".clone_into(&mut lesson.promise);
    lesson.lead_in = Span::ZERO.to_string();
    *lesson = lesson.at_scene(0);
    notes
}

fn covered(original: &Original, cover: Cover) -> Scene {
    Scene {
        cover: Some(cover),
        ..plain_scene(original.system, original.lesson.opening.clone())
    }
}

fn plain_scene(system: &'static SystemInfo, run: Run) -> Scene {
    Scene {
        system: SystemRef(system),
        duration: system.duration.max(Span::from_nanos(run.at)),
        run,
        result: None,
        says_result: false,
        hidden: Vec::new(),
        is_stacked: false,
        cover: None,
    }
}

/// An entry's scene, or why it cannot be shown.
fn scene_of(original: &Original, entry: &Entry) -> Result<Scene, (Severity, String)> {
    let invalid = |why: String| {
        let message = format!("This step’s run cannot be shown: {why}.");
        (Severity::Error, message)
    };
    let stored = entry.scene.clone().unwrap_or_default();
    if let Some(address) = stored.hashes {
        return Ok(Scene {
            says_result: stored.sentence,
            ..covered(original, Cover::Hashes(address))
        });
    }
    // The rest of the story is still worth seeing on a site that lacks one of its protocols.
    let system = original.system_named(&stored.system).ok_or_else(|| {
        let name = shortened(&stored.system, 40);
        let message =
            format!("This step shows the system “{name}”, which this site does not have.");
        (Severity::Warning, message)
    })?;
    let bare = Run {
        lesson: STORY.to_owned(),
        code: system.source().to_owned(),
        ..Run::of_system(system.name, 1)
    };
    let run = entry.run.as_ref().ok_or("it has no `run`".to_owned());
    let run = run
        .and_then(|run| run.run(&bare, system))
        .map_err(invalid)?;
    let before = stored.before.map(|before| before.run(&bare, system));
    let before = before.transpose().map_err(invalid)?;
    let end = stored.until.as_deref().map(nanos).transpose();
    let end = end.map_err(invalid)?;
    let mut scene = Scene {
        result: end.map(|end| SavedComparison {
            end: Time::from_nanos(end),
            is_question: stored.question,
            is_from_slider: false,
            before,
        }),
        says_result: stored.sentence && end.is_some(),
        hidden: stored.hidden,
        is_stacked: stored.stacked,
        ..plain_scene(system, run)
    };
    if let Some(end) = end.filter(|end| *end > 0) {
        scene.duration = Span::from_nanos(end.max(scene.run.at));
    }
    Ok(scene)
}

fn step_of(
    original: &Original,
    entry: &Entry,
    scene: &Scene,
    texts: &mut Texts,
) -> (Step, StepNote) {
    let view = entry.view.unwrap_or_default();
    let mut step = Step {
        id: entry.id.clone(),
        staging: Staging {
            view,
            mechanism_first: view != Shown::Result && scene.result.is_none(),
            follow: entry.follow.clone().unwrap_or_default(),
            reveal: Vec::new(),
        },
        // An instructor's options are shown in the order in which they were typed.
        shuffle: Some(false),
        ..Step::default()
    };
    texts.line(Field::Heading, &mut step.event);
    texts.require(Field::Heading, &mut step.event, "New step");
    let asks = texts.asks(&[]);
    texts.paragraph(original, Field::Narration, &mut step.say, asks);
    if asks {
        texts.options(&mut step.options, &mut step.answer);
        texts.paragraph(original, Field::Feedback, &mut step.feedback, false);
    }
    if step.options.is_empty() {
        Action::CONTINUE.clone_into(&mut step.action.label);
        texts.line(Field::Button, &mut step.action.label);
    }
    texts.blocks(original, Field::Why, &mut step.why);
    let mut notes = Vec::new();
    texts.blocks(original, Field::Notes, &mut notes);

    if entry.has_program() {
        let message = "This step includes the program that was on the stage, so anyone with the \
            link can read it.";
        texts.report.add(None, Severity::Warning, message);
    }
    let param = (entry.scene.as_ref()).and_then(|stored| stored.slider.as_deref());
    if let Some(param) = param.filter(|_| scene.cover.is_none()) {
        step.slider = slider(scene, param);
        if step.slider.is_none() {
            let name = shortened(param, 40);
            let message = format!("This step’s run has no setting “{name}” for its slider.");
            texts.report.add(None, Severity::Warning, message);
        }
    }
    let note = StepNote {
        step: step.id.clone(),
        adds_question: !step.options.is_empty(),
        is_reworded: true,
        notes,
    };
    (step, note)
}

/// A slider around the values that a parameter has in a scene's runs.
fn slider(scene: &Scene, param: &str) -> Option<Slider> {
    let read = |run: &Run| {
        let values = scene.system.0.values(&run.params).ok()?;
        let mut all = values.iter();
        all.find(|(spec, _)| spec.name == param && !spec.is_design)
    };
    let (spec, own) = read(&scene.run)?;
    let before = scene.result.iter().flat_map(|result| &result.before);
    let earlier = before.filter_map(read).map(|(_, value)| value.to_string());
    let around = |value: Value| {
        let mut stops = values_around(spec, value);
        stops.retain(|stop| spec.parse(stop).is_ok());
        stops.dedup();
        stops
    };
    let mut stops = around(own);
    if stops.len() < 3 {
        // The multiples of 0 or 1 are too few, so spread out over the parameter's range too.
        let ends = spec.kind.extremes();
        stops.extend(ends.last().into_iter().flat_map(|largest| around(*largest)));
    }
    stops.extend(earlier);
    Some(Slider {
        param: param.to_owned(),
        label: spec.label.to_owned(),
        stops,
        ..Slider::default()
    })
}

/// A step, followed by one that answers its question unless the story's `next` step does that.
///
/// A comparison would give its own answer away, so its question is asked about the earlier run.
/// Without one, it is asked about the run up to its cursor. A step without narration asks its
/// heading.
fn with_answer((mut step, mut scene): Draft, next: Option<&Scene>) -> Vec<Draft> {
    let plays_on = next.is_some_and(|next| route(&scene, next).is_some());
    if step.options.is_empty() {
        return vec![(step, scene)];
    }
    let narration = step.say.clone();
    if narration.is_empty() {
        step.say.push(Inline::Text(step.event.clone()));
    }
    if plays_on && step.slider.is_none() {
        return vec![(step, scene)];
    }
    let answer = Step {
        id: format!("{CLOSING}{}", step.id),
        event: step.event.clone(),
        say: if scene.says_result {
            Vec::new()
        } else {
            narration.clone()
        },
        why: step.why.clone(),
        staging: step.staging.clone(),
        slider: step.slider.take(),
        action: Action {
            label: Action::CONTINUE.to_owned(),
            ..Action::default()
        },
        ..Step::default()
    };
    let answered = scene.clone();
    scene.says_result = false;
    if let Some(result) = &mut scene.result
        && let Some(before) = result.before.take()
    {
        result.is_question = false;
        // The heading names the change, so the earlier run would pass for its result.
        step.event = if narration.is_empty() {
            "Before the change".to_owned()
        } else {
            format!("{} (before the change)", step.event)
        };
        scene.run = Run {
            at: scene.run.at,
            ..before
        };
    } else {
        scene.result = None;
    }
    vec![(step, scene), (answer, answered)]
}

/// The action that plays from one scene to another, if that is a later moment of the same run.
fn route(from: &Scene, to: &Scene) -> Option<Action> {
    let is_moment = |scene: &Scene| scene.result.is_none() && scene.cover.is_none();
    let system = from.system.0;
    let route = Route {
        system,
        speed: system.playground.speed,
        from: &from.run,
        to: &to.run,
        from_step: None,
        step_before_to: None,
    };
    let is_same_stage = from.system == to.system && from.is_stacked == to.is_stacked;
    (is_same_stage && is_moment(from) && is_moment(to) && route.leads_to_destination(&from.run))
        .then(|| route.action())
}

/// Gives each step the action that leads to the next. One that does not play has no `play`.
fn connect(drafts: &mut [Draft]) {
    if let Some((last, _)) = drafts.last_mut() {
        last.action = Action::default();
    }
    for index in (1..drafts.len()).rev() {
        let next = drafts[index].1.clone();
        let (step, scene) = &mut drafts[index - 1];
        let route = route(scene, &next);
        if route.is_some() {
            scene.duration = scene.duration.max(next.duration);
        }
        let jump = || Action {
            run: Some(next.run),
            ..Action::default()
        };
        step.action = Action {
            label: std::mem::take(&mut step.action.label),
            ..route.unwrap_or_else(jump)
        };
    }
}

/// The index of a story's first step whose system refuses one of its commands, with the reason.
/// This starts every run, so it is too slow to follow an author's typing.
pub fn refused_scene(lesson: &Lesson) -> Option<(usize, RunError)> {
    (0..lesson.steps.len()).find_map(|index| {
        let scene = lesson.scene(index)?;
        let before = scene.result.iter().flat_map(|result| &result.before);
        let open =
            |run: &Run| Session::open_among(&[scene.system.0], &Course::default(), run.clone());
        let mut runs = before.chain([&scene.run]);
        Some((index, runs.find_map(|run| open(run).err())?))
    })
}

//! Plays an old lesson by the old rules, and works out the steps that lead through the same runs.

use faultline_lesson::parser::MAX_STEPS_PER_LESSON;
use faultline_lesson::parser::folder::{OLD_SOLUTION as SOLUTION, OLD_STARTER as STARTER};
use faultline_lesson::parser::manifest::plain;
use faultline_lesson::{Course, Readings};
use faultline_run::format::v0::let_phase_override_defaults;
use faultline_run::{Action, Engine, Pane, Panes, Run, TimedCommand, with_overrides};
use faultline_session::Session;
use faultline_sim::{Span, Time};
use faultline_systems::SystemInfo;

use super::old::{self, Button, Lesson};

/// The converted lesson without its text. In its actions, `code` is the name of a file.
pub(super) struct Plan {
    pub opening: Run,
    /// An entry for each step of the old lesson.
    pub steps: Vec<Step>,
    pub failures: Vec<Action>,
}

#[derive(Default)]
pub(super) struct Step {
    /// The actions, each of which becomes a step of the new lesson. In a programming step, the last
    /// one runs the learner's program.
    pub actions: Vec<Action>,
    /// Whether several buttons were merged into one action, because the lesson would have had too
    /// many steps.
    pub is_merged: bool,
    /// The old step's remaining buttons after its checks first hold. They are not needed to
    /// complete it, so they do not become steps.
    pub alternatives: Vec<Action>,
    /// Which checks hold before the last action.
    pub already: Vec<bool>,
}

impl Plan {
    pub fn of(lesson: &Lesson, engine: &dyn Engine) -> Result<Self, String> {
        let manifest = &lesson.manifest;
        let system = faultline_systems::find(&manifest.system)
            .ok_or_else(|| format!("there is no system {:?}", manifest.system))?;
        let planner = Planner {
            lesson,
            engine,
            system,
        };
        let opening = planner.opening()?;
        let mut run = opening.clone();
        // One step is needed for the closing explanation.
        let mut spare_steps = (MAX_STEPS_PER_LESSON - 1).saturating_sub(manifest.steps.len());
        let mut steps = Vec::new();
        for old in &manifest.steps {
            let step = planner
                .step(old, &mut run, spare_steps)
                .map_err(|why| format!("step {:?}: {why}", old.id))?;
            spare_steps -= step.actions.len() - 1;
            steps.push(step);
        }
        let failure = |button| planner.press(button, &mut opening.clone());
        Ok(Self {
            failures: manifest
                .failures
                .iter()
                .map(failure)
                .collect::<Result<_, _>>()?,
            opening: translated(&opening),
            steps,
        })
    }
}

struct Planner<'a> {
    lesson: &'a Lesson<'a>,
    engine: &'a dyn Engine,
    system: &'static SystemInfo,
}

impl Planner<'_> {
    fn opening(&self) -> Result<Run, String> {
        let manifest = &self.lesson.manifest;
        let pane = |pane: &old::Pane| Pane {
            id: pane.id.clone(),
            set: plain(&pane.set),
            ..Pane::default()
        };
        let mut run = Run {
            params: plain(&manifest.params),
            panes: manifest.panes.iter().map(pane).collect(),
            at: manifest.open_at.as_deref().map_or(Ok(0), nanos)?,
            ..Run::of_system(&manifest.system, manifest.seed)
        };
        if self.lesson.files.contains_key(STARTER) {
            run.code = STARTER.to_owned();
        }
        for entry in &manifest.timeline {
            run.place(TimedCommand::new(nanos(&entry.at)?, &entry.command));
        }
        Ok(run)
    }

    /// Converts a step into at most `spare_steps + 1` actions, and moves `run` to its end.
    fn step(&self, old: &old::Step, run: &mut Run, spare_steps: usize) -> Result<Step, String> {
        let start = run.clone();
        let mut passing_checks = self.checks(old, run);
        let mut step = Step::default();
        let mut is_done = false;
        for button in &old.actions {
            if is_done {
                let mut after = run.clone();
                self.press(button, &mut after)?;
                let from = after.at - nanos(&button.play)?;
                step.alternatives
                    .push(action_replacing_run(&button.label, &after, from));
                continue;
            }
            step.actions.push(self.press(button, run)?);
            step.already = std::mem::replace(&mut passing_checks, self.checks(old, run));
            is_done = !old.by_code && passing_checks.iter().all(|holds| *holds);
        }
        if old.by_code {
            // The old format judged a program at the end of the timeline, so move the cursor there.
            let duration = self.lesson.manifest.duration.as_deref();
            run.at = duration.map_or(Ok(self.system.duration.as_nanos()), nanos)?;
            run.code = SOLUTION.to_owned();
            step.already.clear();
            step.actions.push(Action {
                label: "Run my program".to_owned(),
                from: Time::from_nanos(run.at).to_string(),
                ..Action::default()
            });
        }
        let last = step.actions.last().ok_or("it has no button")?;
        if step.actions.len() > spare_steps + 1 {
            step.actions = vec![action_replacing_run(&last.label, run, start.at.min(run.at))];
            step.is_merged = true;
            step.already.clear();
        }
        Ok(step)
    }

    /// Applies a button to `run` by the old rules, and returns an action that has the same effect
    /// in the current format.
    fn press(&self, button: &Button, run: &mut Run) -> Result<Action, String> {
        nanos(&button.from)?;
        let action = Action {
            label: button.label.clone(),
            set: plain(&button.set),
            code: button.code.clone(),
            from: button.from.clone(),
            commands: button.commands.clone(),
            play: button.play.clone(),
            ..Action::default()
        };
        let by_new_rules = translated(run).after(Panes::All, &action);
        // In the old format, a button did not override the parameters that a pane sets for itself.
        *run = Run {
            params: with_overrides(&run.params, &action.set),
            panes: run.panes.clone(),
            ..by_new_rules.clone()
        };
        let is_same = by_new_rules.with_all_params(self.system)
            == translated(run).with_all_params(self.system);
        let from = run.at;
        run.at = from.saturating_add(nanos(&button.play)?);
        Ok(if is_same {
            action
        } else {
            Action {
                code: action.code,
                ..action_replacing_run(&button.label, run, from)
            }
        })
    }

    /// Which of a step's checks hold. None does if the run fails, and lint explains why later.
    fn checks(&self, step: &old::Step, run: &Run) -> Vec<bool> {
        let session = self.open(run);
        let holds = |entry| {
            let session = session.as_ref()?;
            let check = old::check(entry)?;
            let pane = (0..session.pane_count())
                .find(|pane| check.pane.is_empty() || session.pane_id(*pane) == check.pane)?;
            Some(Readings::of(session.lab(pane)).holds(&check))
        };
        step.checks
            .iter()
            .map(|entry| holds(entry) == Some(true))
            .collect()
    }

    fn open(&self, run: &Run) -> Option<Session> {
        let code = self
            .lesson
            .files
            .get(&run.code)
            .cloned()
            .unwrap_or_default();
        let mut session = Session::open(
            &Course::default(),
            Run {
                code,
                ..translated(run)
            },
        )
        .ok()?;
        if let Some(recording) = session.recording(session.opens_at()) {
            session.play(self.engine.record(&recording).ok()?).ok()?;
        }
        Some(session)
    }
}

/// An action that puts a whole run on the stage, and plays it from a time to its cursor.
fn action_replacing_run(label: &str, run: &Run, from: u64) -> Action {
    let mut action = Action {
        label: label.to_owned(),
        run: Some(Run {
            at: from,
            ..translated(run)
        }),
        ..Action::default()
    };
    if run.at > from {
        action.play = Span::from_nanos(run.at - from).to_string();
    }
    // The starter and the solution stand for the learner's own program, which the action must not
    // replace.
    if ![STARTER, SOLUTION].contains(&&*run.code) {
        action.code.clone_from(&run.code);
    }
    action
}

fn translated(run: &Run) -> Run {
    let mut run = run.clone();
    let_phase_override_defaults(&mut run);
    run
}

fn nanos(time: &str) -> Result<u64, String> {
    match time {
        "" => Ok(0),
        _ => time
            .parse()
            .map(Span::as_nanos)
            .map_err(|why| why.to_string()),
    }
}

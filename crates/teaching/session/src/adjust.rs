//! Changing settings so that a scenario keeps its meaning.
//!
//! A run stores concrete commands, such as `crash 5`. When its settings change, the author's
//! commands are derived again from the authored run, by the role that each node had there. The
//! result therefore depends on the settings alone, and not on the changes that led to them.

mod buttons;
mod cluster;
mod notice;
mod origin;
mod pane_run;
mod partition;
mod roles;

use faultline_run::{Panes, Run, RunError, TimedCommand};
use faultline_systems::{SystemInfo, Value};

use crate::{BuildError, Session};
use cluster::{Cluster, MAX_EVENTS};
use notice::Change;
use origin::Origin;
use pane_run::{PaneRun, merge};

pub use notice::Adjusted;

impl Session {
    /// Sets parameters like [`Session::set_in`], and adapts the commands to the new settings. The
    /// author's commands move to whichever node now has the same role. The user's commands stay on
    /// their nodes, and are dropped if those nodes are gone.
    ///
    /// # Errors
    /// A name or value that is not allowed; nothing is changed then.
    pub fn adjust(
        &mut self,
        panes: Panes,
        params: &[(String, String)],
    ) -> Result<Adjusted, RunError> {
        self.check_panes(panes)?;
        let mut run = self.edits();
        run.set(panes, params);
        self.adjust_to(run)
    }

    /// Changes the seed, and fits the commands as [`Session::adjust`] does.
    ///
    /// # Errors
    /// A run that no longer fits in a link.
    pub fn adjust_seed(&mut self, seed: u64) -> Result<Adjusted, RunError> {
        self.adjust_to(Run {
            seed,
            ..self.edits()
        })
    }

    /// Switches to `run`, which differs from the current run in its settings and perhaps in the
    /// user's commands. Adapts the commands as [`Session::adjust`] does.
    ///
    /// # Errors
    /// A name or value that is not allowed; nothing is changed then.
    pub fn adjust_to(&mut self, mut run: Run) -> Result<Adjusted, RunError> {
        let mut adjusted = self.fit(&mut run)?;
        self.change(|current| *current = run)?;
        if !adjusted.is_authored {
            self.report_ineffective(&mut adjusted);
        }
        Ok(adjusted)
    }

    /// Whether [`Session::adjust_to`] this run would bring back the current step's own.
    pub fn restores_step(&self, mut run: Run) -> bool {
        let Some(lesson) = self.lesson() else {
            return false;
        };
        let step_run = lesson.moment(self.step_index());
        self.fit(&mut run).is_ok()
            && self.normalised_experiment(&run) == self.normalised_experiment(&step_run)
    }

    /// Adapts the commands of `run`, which is this session's run with different settings.
    fn fit(&self, run: &mut Run) -> Result<Adjusted, RunError> {
        run.check_limits()?;
        let authored = self.authored_runs();
        let unfitted = Run {
            commands: run.commands.clone(),
            ..self.edits()
        };
        let before = PaneRun::all(self.system(), &unfitted)?;
        let mut after = PaneRun::all(self.system(), run)?;
        let mut adjusted = Adjusted::default();
        for (old, new) in before.iter().zip(&mut after) {
            let origin = Origin::find(&authored, old);
            fit_node_params(origin.source, old, new, &mut adjusted);
            new.commands = origin.commands_for(old, new, &mut adjusted);
        }
        store(self.system(), &after, run)?;
        if let Some(original) = authored.iter().find(|original| original.panes == after) {
            run.commands.clone_from(&original.commands);
            adjusted.is_authored = true;
        }
        // A user's command may depend on later ones, so the commands are validated by building the
        // whole run rather than one at a time.
        loop {
            match self.setup.build(run, &run.commands, 1) {
                Err(BuildError::Command(refusal)) => {
                    adjusted.add(Change::Dropped(run.commands.remove(refusal.index)));
                }
                Err(error) => return Err(error.into()),
                Ok(_) if adjusted.is_authored => return Ok(adjusted),
                Ok((_, placed)) => {
                    let is_partial = |ids: &[Option<u64>]| ids.contains(&None);
                    for command in &placed {
                        if command.panes == Panes::All && is_partial(&command.in_panes) {
                            adjusted.add(Change::Partial(command.command()));
                        }
                    }
                    return Ok(adjusted);
                }
            }
        }
    }

    /// Looks ahead for commands that will do nothing.
    fn report_ineffective(&self, adjusted: &mut Adjusted) {
        if !self.code().is_empty() {
            // A run with a program cannot be simulated ahead until it has been recorded again, so
            // only flag the commands that name a message, which may no longer exist.
            for command in self.edits().commands {
                if roles::names_message(&command.text) {
                    adjusted.add(Change::Uncertain(command));
                }
            }
            return;
        }
        let Some(last) = self.placed.last() else {
            return;
        };
        for pane in &self.panes {
            let mut lab = pane.lab.untraced();
            lab.seek(last.at.max(lab.now()), MAX_EVENTS);
            for placed in lab.commands() {
                if let Some(why) = placed.refused {
                    let command = TimedCommand::new(placed.at.as_nanos(), placed.text);
                    adjusted.add(Change::Ineffective { command, why });
                }
            }
        }
    }
}

/// Adapts the commands of `run`, which is `authored` with other settings, in each pane whose
/// cluster has changed size. A run that cannot start is left unchanged, so that the error is
/// reported when it is opened.
pub fn fit_to_cluster(system: &'static SystemInfo, authored: &Run, run: &mut Run) -> Adjusted {
    try_fit_to_cluster(system, authored, run).unwrap_or_default()
}

/// Like [`fit_to_cluster`], for callers that cannot show a notice: returns `run` unchanged if
/// fitting would drop a command.
pub fn fitted_to_cluster(system: &'static SystemInfo, authored: &Run, run: Run) -> Run {
    let mut fitted = run.clone();
    let changes = fit_to_cluster(system, authored, &mut fitted).changes;
    let has_dropped = changes
        .iter()
        .any(|change| matches!(change, Change::Dropped(_)));
    if has_dropped { run } else { fitted }
}

fn try_fit_to_cluster(
    system: &'static SystemInfo,
    authored: &Run,
    run: &mut Run,
) -> Result<Adjusted, RunError> {
    let mut adjusted = Adjusted::default();
    if system.takes_design() {
        return Ok(adjusted);
    }
    let mut new_panes = PaneRun::all(system, run)?;
    for (old, new) in PaneRun::all(system, authored)?.iter().zip(&mut new_panes) {
        if old.values == new.values {
            continue;
        }
        fit_node_params(Some(old), old, new, &mut adjusted);
        if !old.commands.is_empty()
            && Cluster::start(old).names.len() != Cluster::start(new).names.len()
        {
            new.commands = Origin::unchanged(old).commands_for(old, new, &mut adjusted);
        }
    }
    store(system, &new_panes, run)?;
    Ok(adjusted)
}

/// Keeps a parameter such as `slow_node` within the cluster, unless the user has chosen it.
fn fit_node_params(
    source: Option<&PaneRun>,
    old: &PaneRun,
    new: &mut PaneRun,
    adjusted: &mut Adjusted,
) {
    for (spec, node) in new.node_params() {
        let authored = |pane: &PaneRun| source?.value_in(spec, pane);
        let value = Some(Value::Int(node));
        let is_authors = old.values.get(spec.name) == value && authored(old) == value;
        let label = spec.label;
        if is_authors && let Some(Value::Int(fitted)) = authored(new) {
            if fitted != node && new.values.set(spec.name, &fitted.to_string()).is_ok() {
                adjusted.add(Change::ParamMoved {
                    label,
                    node: fitted,
                });
            }
        } else if new.value_in(spec, new) != value
            && Cluster::start(new).find(&node.to_string()).is_none()
        {
            adjusted.add(Change::ParamUnused { label, node });
        }
    }
}

/// Writes the commands and node parameters of the adapted `panes` back into `run`.
fn store(system: &'static SystemInfo, panes: &[PaneRun], run: &mut Run) -> Result<(), RunError> {
    for (index, (stored, pane)) in PaneRun::all(system, run)?.iter().zip(panes).enumerate() {
        if stored.commands != pane.commands {
            run.commands = merge(panes);
        }
        for (spec, node) in pane.node_params() {
            let has_value = |pane: &PaneRun| pane.values.get(spec.name) == Some(Value::Int(node));
            if !has_value(stored) {
                let is_shared = panes.iter().all(has_value);
                let target = if is_shared {
                    Panes::All
                } else {
                    Panes::Only(index)
                };
                run.set(target, &[(spec.name.to_owned(), node.to_string())]);
            }
        }
    }
    Ok(())
}

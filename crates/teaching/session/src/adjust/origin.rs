//! Distinguishing the author's commands from the user's.
//!
//! A command's origin is not stored. A command counts as the author's if translating an authored
//! run to the current settings produces it. This test also works for a run that was opened from a
//! link.

use std::cmp::Reverse;

use faultline_run::{Run, TimedCommand};

use super::cluster::Cluster;
use super::notice::{Adjusted, Change};
use super::pane_run::PaneRun;
use super::partition::Partition;
use super::roles::translate;
use crate::{Session, playground};

/// A lesson's run, or a scenario.
pub(super) struct Authored {
    pub panes: Vec<PaneRun>,
    pub commands: Vec<TimedCommand>,
    /// The position in the undo history at which the session last held this run.
    last_held: Option<usize>,
    /// Whether the current step begins with this run.
    is_current_step: bool,
}

impl Session {
    /// Whether every command comes from the lesson or a scenario, and none from the user.
    pub fn has_only_scripted_commands(&self) -> bool {
        let authored = self.authored_runs();
        let is_scripted = |pane: &PaneRun| {
            let states = Origin::find(&authored, pane).states;
            (0..pane.commands.len()).all(|index| states.contains(&CommandState::Placed(index)))
        };
        !self.system().takes_design()
            && PaneRun::all(self.system(), &self.edits())
                .is_ok_and(|panes| panes.iter().all(is_scripted))
    }

    /// The lesson's runs and the scenarios from which the user may have derived the current run.
    pub(super) fn authored_runs(&self) -> Vec<Authored> {
        let system = self.system();
        let lesson = self.lesson().filter(|lesson| lesson.slug != system.name);
        let mut runs: Vec<Run> = Vec::new();
        if let Some(lesson) = lesson {
            let step = self.step_index();
            runs.extend([lesson.moment(step), lesson.moment(step + 1)]);
            runs.extend(lesson.reference.clone());
            runs.extend(
                lesson
                    .failures
                    .iter()
                    .filter_map(|action| action.run.clone()),
            );
        } else {
            let scenarios = system.playground.scenarios.iter();
            runs.extend(scenarios.map(|scenario| playground::run_of(system, scenario)));
        }
        let current = self.edits();
        let history: Vec<&Run> = self.undo.iter().chain([&current]).collect();
        let authored = runs.iter().enumerate().filter_map(|(index, run)| {
            let mut normalised = self.setup.normal_form(run).ok()?;
            if !run.commands.is_empty() {
                normalised.code.clone_from(if run.code.is_empty() {
                    &current.code
                } else {
                    &run.code
                });
                let (_, placed) = self.setup.build(&normalised, &run.commands, 1).ok()?;
                normalised.commands = placed.iter().map(|placed| placed.command()).collect();
            }
            let is_same = |held: &&Run| {
                (held.seed, &held.params, &held.commands)
                    == (normalised.seed, &normalised.params, &normalised.commands)
            };
            Some(Authored {
                panes: PaneRun::all(system, &normalised).ok()?,
                last_held: history.iter().rposition(is_same),
                is_current_step: lesson.is_some() && index == 0,
                commands: normalised.commands,
            })
        });
        authored.collect()
    }
}

/// The state of one of the author's commands in the current pane.
#[derive(Clone, Copy, PartialEq)]
enum CommandState {
    /// It has this index among the pane's commands.
    Placed(usize),
    /// The current settings have no place for it.
    Dropped,
    /// The user has removed or rewritten it.
    Removed,
}

/// The authored pane from which a pane was derived, if any, and the state of each of its commands.
#[derive(Default)]
pub(super) struct Origin<'a> {
    pub source: Option<&'a PaneRun>,
    /// The state of each of the source pane's commands, in the same order.
    states: Vec<CommandState>,
}

impl<'a> Origin<'a> {
    /// The origin of a pane that is just as its author wrote it.
    pub fn unchanged(source: &'a PaneRun) -> Self {
        Self {
            source: Some(source),
            states: (0..source.commands.len())
                .map(CommandState::Placed)
                .collect(),
        }
    }

    /// The authored pane that best explains a pane's commands.
    pub fn find(authored: &'a [Authored], pane: &PaneRun) -> Self {
        let mut best = (None, Self::default());
        for run in authored {
            for source in &run.panes {
                let is_likely =
                    run.is_current_step || run.last_held.is_some() || source.commands.is_empty();
                let shares_time = |command: &TimedCommand| {
                    pane.commands.iter().any(|other| other.at == command.at)
                };
                if !is_likely && !source.commands.iter().any(shares_time) {
                    continue;
                }
                let expected = translate(source, pane);
                let commands = expected.iter().flatten();
                let found = commands
                    .clone()
                    .filter(|command| pane.commands.contains(command))
                    .count();
                let missing = commands.count() - found;
                let rank = Some((
                    found.saturating_sub(missing),
                    source.id == pane.id,
                    run.last_held,
                    run.is_current_step,
                    found,
                    Reverse(source.distance_to(pane)),
                ));
                if (is_likely || found > 0) && rank > best.0 {
                    let source = Some(source);
                    let states = match_commands(&expected, &pane.commands);
                    best = (rank, Self { source, states });
                }
            }
        }
        best.1
    }

    /// The commands of `old` under the settings of `new`.
    pub fn commands_for(
        &self,
        old: &PaneRun,
        new: &PaneRun,
        adjusted: &mut Adjusted,
    ) -> Vec<TimedCommand> {
        if old.has_settings_of(new) {
            return old.commands.clone();
        }
        let mut slots = self.slots(old, new, adjusted);
        if slots.iter().any(|slot| slot.authored.is_none()) {
            fit_users_commands(&mut slots, old, new);
        }
        let commands = slots.into_iter().filter_map(|Slot { at, old, new, .. }| {
            let timed = |text: &String| TimedCommand::new(at, text);
            match (&old, &new) {
                (Some(old), None) => adjusted.add(Change::Dropped(timed(old))),
                (None, Some(new)) => adjusted.add(Change::Restored(timed(new))),
                (Some(old), Some(new)) if old != new => adjusted.add(Change::Retargeted {
                    command: timed(old),
                    text: new.clone(),
                }),
                _ => {}
            }
            new.as_ref().map(timed)
        });
        commands.collect()
    }

    /// The whole timeline in order, with the author's commands translated.
    fn slots(&self, old: &PaneRun, new: &PaneRun, adjusted: &mut Adjusted) -> Vec<Slot> {
        let slots = old.commands.iter().map(|command| Slot {
            at: command.at,
            old: Some(command.text.clone()),
            new: None,
            authored: None,
        });
        let mut slots: Vec<Slot> = slots.collect();
        let Some(source) = self.source else {
            return slots;
        };
        let mut restored = Vec::new();
        for (index, translated) in translate(source, new).into_iter().enumerate() {
            match (self.states[index], translated) {
                (CommandState::Placed(position), translated) => {
                    slots[position].authored = Some(index);
                    slots[position].new = translated.map(|command| command.text);
                }
                (CommandState::Dropped, Some(command)) => restored.push(Slot {
                    at: command.at,
                    old: None,
                    new: Some(command.text),
                    authored: Some(index),
                }),
                (CommandState::Dropped, None) => {
                    adjusted.add(Change::Dropped(source.commands[index].clone()))
                }
                (CommandState::Removed, _) => {}
            }
        }
        let order = |slot: &Slot| (slot.at, slot.authored.unwrap_or(usize::MAX));
        for slot in restored {
            let later = slots.iter().position(|other| order(other) > order(&slot));
            slots.insert(later.unwrap_or(slots.len()), slot);
        }
        slots
    }
}

/// A command before and after the change.
struct Slot {
    at: u64,
    old: Option<String>,
    new: Option<String>,
    /// Its index among the author's commands; none if it is the user's.
    authored: Option<usize>,
}

fn match_commands(
    expected: &[Option<TimedCommand>],
    commands: &[TimedCommand],
) -> Vec<CommandState> {
    let unmatched = |command: &Option<_>| {
        command
            .as_ref()
            .map_or(CommandState::Dropped, |_| CommandState::Removed)
    };
    let mut states: Vec<CommandState> = expected.iter().map(unmatched).collect();
    // A command that was only moved in time is still the author's.
    for may_have_moved in [false, true] {
        for (index, expected) in expected.iter().enumerate() {
            let (Some(expected), CommandState::Removed) = (expected, states[index]) else {
                continue;
            };
            let position = commands.iter().enumerate().position(|(position, command)| {
                command.text == expected.text
                    && (may_have_moved || command.at == expected.at)
                    && !states.contains(&CommandState::Placed(position))
            });
            states[index] = position.map_or(CommandState::Removed, CommandState::Placed);
        }
    }
    states
}

fn fit_users_commands(slots: &mut [Slot], old: &PaneRun, new: &PaneRun) {
    let mut old = Cluster::start(old);
    let mut new = Cluster::start(new);
    for slot in slots {
        if let Some(text) = &slot.old {
            if slot.authored.is_none() {
                slot.new = by_name(text, &old, &new);
            }
            old.apply(slot.at, text);
        }
        if let Some(text) = &slot.new {
            new.apply(slot.at, text);
        }
    }
}

/// Rewrites a command so that it refers to the same nodes in the `new` cluster; none if they are
/// gone.
pub(super) fn by_name(text: &str, old: &Cluster, new: &Cluster) -> Option<String> {
    if old.names == new.names {
        return Some(text.to_owned());
    }
    if let Some(partition) = Partition::read(text, old) {
        return partition.by_name(old, new).rewrite(text, new);
    }
    if let Some(name) = old.added_node(text)
        && (new.find(&name).is_some() || old.next_name() == Some(name))
    {
        return new.join_next(text);
    }
    old.rename(text, &mut |node| {
        Some(new.names[new.corresponding_node(old, node)?].clone())
    })
}

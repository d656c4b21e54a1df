//! Comparisons: a pane is forked into two copies, and one of them is changed.
//!
//! Both have the same seed, so requests arrive at the same times, and a node that has done the same
//! as its twin draws the same random numbers. The panes differ only in the change and its
//! consequences.

use faultline_run::error::listed;
use faultline_run::{Pane, Panes, Run, RunError, TimedCommand, with_overrides};

use crate::{ONLY_PANE, Session, SessionPane};

/// The two panes of a comparison: their ids, and what they are called.
pub(crate) const TWINS: [(&str, &str); 2] = [("a", "As it was"), ("b", "Changed")];

/// The panes' titles once their shared program has changed, when "As it was" would be untrue.
const NEW_PROGRAM_TITLES: [&str; 2] = ["First run", "Second run"];

/// Renames the panes of a comparison after their program has changed. The titles are part of the
/// run, so a link keeps them and undo restores the old ones.
pub(crate) fn retitle_for_new_program(run: &mut Run) {
    let ids = run.panes.iter().map(|pane| pane.id.as_str());
    if ids.eq(TWINS.map(|(id, _)| id)) {
        for (pane, title) in run.panes.iter_mut().zip(NEW_PROGRAM_TITLES) {
            title.clone_into(&mut pane.title);
        }
    }
}

/// Interleaves two runs' commands. Each keeps its own order, and those that they share stay one.
fn merged(mut first: &[TimedCommand], mut second: &[TimedCommand]) -> Vec<TimedCommand> {
    let mut commands = Vec::new();
    loop {
        let (command, panes) = match (first.first(), second.first()) {
            (None, None) => return commands,
            (Some(old), Some(new)) if old == new => (old, Panes::All),
            (Some(old), Some(new)) if new.at < old.at || second.contains(old) => {
                (new, Panes::Only(1))
            }
            (Some(old), _) => (old, Panes::Only(0)),
            (None, Some(new)) => (new, Panes::Only(1)),
        };
        commands.push(TimedCommand {
            panes,
            ..command.clone()
        });
        first = &first[usize::from(panes.contain(0))..];
        second = &second[usize::from(panes.contain(1))..];
    }
}

impl Session {
    /// One pane of a run of this system, as a run of its own in normal form and without a cursor.
    pub fn pane_run(&self, run: &Run, pane: usize) -> Option<Run> {
        let own_params = run.panes.get(pane).map_or(&[][..], |pane| &pane.set);
        let alone = Run {
            params: with_overrides(&run.params, own_params),
            code: run.code.clone(),
            ..Run::of_system(&run.system, run.seed)
        };
        let commands = run.commands.iter();
        let commands = commands.filter(|command| command.panes.contain(pane));
        let for_all = |command: &TimedCommand| TimedCommand::new(command.at, &command.text);
        Some(Run {
            commands: commands.map(for_all).collect(),
            ..self.setup.normal_form(&alone).ok()?
        })
    }

    /// The two runs of a [comparison](Self::is_compared), each as [a run of its own](Self::pane_run).
    pub fn sides(&self) -> Option<[Run; 2]> {
        let run = self.is_compared().then(|| self.edits())?;
        Some([self.pane_run(&run, 0)?, self.pane_run(&run, 1)?])
    }

    /// Shows two single runs side by side, with this session's seed, program and cursor.
    ///
    /// # Errors
    /// As [`Session::go_to`].
    pub fn fork_into(&mut self, sides: &[Run; 2]) -> Result<(), RunError> {
        let [first, second] = sides
            .each_ref()
            .map(|run| run.with_all_params(self.system()));
        let mut twins = TWINS.map(|(id, title)| Pane {
            id: id.to_owned(),
            title: title.to_owned(),
            ..Pane::default()
        });
        twins[1].set = second.params;
        self.keep_until(self.end());
        self.go_to(&Run {
            params: first.params,
            panes: twins.to_vec(),
            commands: merged(&first.commands, &second.commands),
            ..self.edits()
        })
    }

    /// Whether both runs of a comparison have been given another program since it began.
    pub fn has_new_program_since_fork(&self) -> bool {
        self.is_compared() && self.pane(0).title == NEW_PROGRAM_TITLES[0]
    }

    /// Shows a pane beside a copy of itself. Any other panes are dropped until the fork is undone.
    ///
    /// # Errors
    /// A pane that is not there.
    pub fn fork(&mut self, pane: usize) -> Result<(), RunError> {
        self.check_panes(Panes::Only(pane))?;
        let before = self.edits();
        let cursor = self.target();
        // Cloning the pane's lab avoids simulating its history again.
        let SessionPane {
            pane: original,
            lab,
        } = self.panes.swap_remove(pane);
        let twin = |(id, title): (&str, &str)| Pane {
            id: id.to_owned(),
            title: title.to_owned(),
            set: original.set.clone(),
            ..Pane::default()
        };
        let twins = TWINS.map(twin);
        let in_both = |pane| SessionPane {
            pane,
            lab: lab.clone(),
        };
        self.run.panes = twins.to_vec();
        self.panes = twins.into_iter().map(in_both).collect();
        self.keep_placed(pane, 2);
        self.return_to(cursor);
        self.push_undo(before);
        Ok(())
    }

    /// Shows the run beside one that differs in these parameters.
    ///
    /// # Errors
    /// As [`Session::set`].
    pub fn compare(&mut self, set: &[(String, String)]) -> Result<(), RunError> {
        self.fork(0)?;
        self.set_in(Panes::Only(1), set)
    }

    /// Keeps one pane and discards the others.
    ///
    /// # Errors
    /// A pane that is not there.
    pub fn keep(&mut self, pane: usize) -> Result<(), RunError> {
        self.check_panes(Panes::Only(pane))?;
        let before = self.edits();
        let cursor = self.target();
        let mut kept = self.panes.swap_remove(pane);
        let params = with_overrides(&self.run.params, &kept.pane.set);
        kept.pane = Pane {
            id: ONLY_PANE.to_owned(),
            ..Pane::default()
        };
        self.panes = vec![kept];
        self.keep_placed(pane, 1);
        self.run = self.setup.normal_form(&Run {
            params,
            panes: Vec::new(),
            ..self.run.clone()
        })?;
        self.return_to(cursor);
        self.push_undo(before);
        Ok(())
    }

    /// Keeps only the commands of `pane`, and assigns them to `panes` copies of it.
    fn keep_placed(&mut self, pane: usize, panes: usize) {
        self.placed.retain(|placed| placed.in_panes[pane].is_some());
        for placed in &mut self.placed {
            placed.panes = Panes::All;
            placed.in_panes = vec![placed.in_panes[pane]; panes];
        }
    }

    /// Checks that the given panes exist.
    ///
    /// # Errors
    /// One of them does not.
    pub fn check_panes(&self, panes: Panes) -> Result<(), RunError> {
        match panes {
            Panes::Only(pane) if pane >= self.panes.len() => Err(RunError::NoPane {
                given: (pane + 1).to_string(),
                allowed: listed(self.panes.iter().map(|pane| pane.pane.id.as_str())),
            }),
            _ => Ok(()),
        }
    }
}

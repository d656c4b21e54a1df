//! Changing the run's commands, parameters and seed, with undo and redo.

use faultline_run::{Action, LinkError, MAX_COMMANDS, Panes, Run, RunError, TimedCommand};
use faultline_sim::{Span, Time};
use faultline_systems::Lab;

use crate::placing::{keep_in_order, place, take_out};
use crate::{BuildError, MAX_UNDO, Placed, Session, fork};

impl Session {
    /// Places a command at a time, in all panes; the cursor stays, and what comes after the
    /// command is computed again. Returns the command's id.
    ///
    /// # Errors
    /// A command that any pane refuses; it is placed in none then.
    pub fn insert(&mut self, at: Time, text: &str) -> Result<u64, RunError> {
        self.insert_in(Panes::All, at, text)
    }

    /// Places a command in some panes.
    ///
    /// # Errors
    /// As [`Session::insert`].
    pub fn insert_in(&mut self, panes: Panes, at: Time, text: &str) -> Result<u64, RunError> {
        check_command(at, text)?;
        self.check_panes(panes)?;
        self.check_command_limit()?;
        let before = self.edits();
        let id = self.next_id;
        let cursor = self.target();
        let command = TimedCommand {
            at: at.as_nanos(),
            text: text.to_owned(),
            panes,
        };
        self.rewind_for(at);
        let placed = place(&mut self.panes, id, &command);
        // Restore the cursor even after a refusal, because the panes that accepted the command may
        // have rewound to its time.
        self.return_to(cursor);
        keep_in_order(&mut self.placed, placed.map_err(|(_, error)| error)?);
        self.next_id += 1;
        self.push_undo(before);
        Ok(id)
    }

    /// Moves or rewrites a command in all panes that have it; it keeps its id, and comes last
    /// among those of equal time.
    ///
    /// # Errors
    /// As [`Session::can_edit`]; nothing is changed then.
    pub fn edit(&mut self, id: u64, at: Time, text: &str) -> Result<(), RunError> {
        self.edit_in(Panes::All, id, at, text).map(drop)
    }

    /// Whether a command can be moved or rewritten like this.
    ///
    /// # Errors
    /// An unknown id, or a command that any pane refuses.
    pub fn can_edit(&self, id: u64, at: Time, text: &str) -> Result<(), RunError> {
        self.plan_edit(Panes::All, id, at, text).map(drop)
    }

    /// Moves or rewrites a command, but only in `panes`. Returns the edited command's id, which is
    /// a new one if some other pane keeps the original command.
    ///
    /// # Errors
    /// As [`Session::can_edit`].
    pub fn edit_in(
        &mut self,
        panes: Panes,
        id: u64,
        at: Time,
        text: &str,
    ) -> Result<u64, RunError> {
        let (index, command) = self.plan_edit(panes, id, at, text)?;
        let before = self.edits();
        let cursor = self.target();
        let edits_all_its_panes = self.placed[index].panes == command.panes;
        let id = if edits_all_its_panes {
            id
        } else {
            self.next_id
        };
        self.rewind_for(at);
        let placed = place(&mut self.panes, id, &command).map_err(|(_, error)| error)?;
        self.next_id += u64::from(!edits_all_its_panes);
        self.remove_from_panes(index, command.panes);
        keep_in_order(&mut self.placed, placed);
        self.return_to(cursor);
        self.push_undo(before);
        Ok(id)
    }

    /// Validates an edit, and returns the index of the command to remove with its replacement.
    fn plan_edit(
        &self,
        panes: Panes,
        id: u64,
        at: Time,
        text: &str,
    ) -> Result<(usize, TimedCommand), RunError> {
        check_command(at, text)?;
        let (index, panes) = self.find(panes, id)?;
        let command = TimedCommand {
            at: at.as_nanos(),
            text: text.to_owned(),
            panes,
        };
        let mut after = self.edits();
        let old = after.commands.remove(index);
        let others = self.others(old.panes, panes);
        let others = others.map(|panes| TimedCommand {
            panes,
            ..old.clone()
        });
        after.commands.splice(index..index, others);
        after.place(command.clone());
        after.check_limits()?;
        // Build the whole edited run to validate it, since other commands may depend on the old
        // one.
        self.setup.build(&self.run, &after.commands, 0)?;
        Ok((index, command))
    }

    /// Removes a command from all panes, together with the commands that depend on it: removing
    /// "add D" also removes "crash D". Returns false if no command has this id.
    pub fn remove(&mut self, id: u64) -> bool {
        self.remove_in(Panes::All, id).is_ok()
    }

    /// Takes a command off the timelines of some panes, as [`Session::remove`] does.
    ///
    /// # Errors
    /// An unknown id.
    pub fn remove_in(&mut self, panes: Panes, id: u64) -> Result<(), RunError> {
        let (index, target_panes) = self.find(panes, id)?;
        let before = self.edits();
        let cursor = self.target();
        self.remove_from_panes(index, target_panes);
        while let Err(BuildError::Command(refusal)) =
            self.setup.build(&self.run, &self.edits().commands, 0)
        {
            self.remove_from_panes(refusal.index, Panes::Only(refusal.pane));
        }
        self.return_to(cursor);
        self.push_undo(before);
        Ok(())
    }

    /// Sets a parameter in all panes, which starts the run again with the same commands; the
    /// cursor comes back to where it was.
    ///
    /// # Errors
    /// A name or value that is not allowed, or a command that is refused under the new value;
    /// nothing is changed then.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), RunError> {
        self.set_in(Panes::All, &[(name.to_owned(), value.to_owned())])
    }

    /// Sets parameters in some panes, from the start of the run on.
    ///
    /// # Errors
    /// As [`Session::set`].
    pub fn set_in(&mut self, panes: Panes, params: &[(String, String)]) -> Result<(), RunError> {
        self.check_panes(panes)?;
        self.change(|run| run.set(panes, params))
    }

    /// Runs everything again with another seed.
    ///
    /// # Errors
    /// A command that is refused under it.
    pub fn set_seed(&mut self, seed: u64) -> Result<(), RunError> {
        self.change(|run| run.seed = seed)
    }

    /// Applies a button's action at the cursor, as one undoable change. Returns how long to play
    /// afterwards, which may be zero.
    ///
    /// # Errors
    /// As [`Session::set_in`] and [`Session::insert_in`]; nothing is changed then.
    pub fn act_in(&mut self, panes: Panes, action: &Action) -> Result<Span, RunError> {
        self.check_panes(panes)?;
        self.go_to(&self.edits().after(panes, action))?;
        Ok(action.play.parse().unwrap_or(Span::ZERO))
    }

    /// Replaces the run with another of the same system, and moves the cursor to that run's time.
    /// Can be undone.
    ///
    /// # Errors
    /// As [`Session::open`]; nothing is changed then.
    pub fn go_to(&mut self, run: &Run) -> Result<(), RunError> {
        run.check_limits()?;
        let before = self.edits();
        let mut run = run.clone();
        if run.code != before.code && self.is_compared() {
            fork::retitle_for_new_program(&mut run);
        }
        if let Err(error) = self.restore(&run) {
            // The previous run was valid, so it can be restored.
            self.restore(&before)?;
            self.return_to(Time::from_nanos(before.at));
            return Err(error);
        }
        self.run.step.clone_from(&run.step);
        self.forget_pending_seek();
        self.open_at(Time::from_nanos(run.at), run.steps);
        if self.edits() != before {
            self.push_undo(before);
        }
        Ok(())
    }

    /// Takes the last change back; false when there is none. The cursor stays, unless the change
    /// led to another step of the lesson.
    pub fn undo(&mut self) -> bool {
        let Some(before) = self.undo.pop() else {
            return false;
        };
        let now = self.edits();
        let is_restored = self.swap(&before);
        self.redo.push(now);
        is_restored
    }

    /// Redoes the last undone change; false if there is none.
    pub fn redo(&mut self) -> bool {
        let Some(after) = self.redo.pop() else {
            return false;
        };
        let now = self.edits();
        let is_restored = self.swap(&after);
        self.undo.push(now);
        is_restored
    }

    /// Switches to a run from the undo or redo history.
    pub(crate) fn swap(&mut self, run: &Run) -> bool {
        let cursor = self.target();
        let changes_step = self.run.step != run.step;
        // A run from the history was valid, so it can be restored.
        let is_restored = self.restore(run).is_ok();
        self.run.step.clone_from(&run.step);
        self.forget_pending_seek();
        self.return_to(if changes_step {
            Time::from_nanos(run.at)
        } else {
            cursor
        });
        is_restored
    }

    /// Merges the last two changes into one undo step, so that a drag is undone as a whole.
    pub fn merge_last_changes(&mut self) {
        if self.undo.len() > 1 {
            self.undo.pop();
        }
    }

    /// Whether there is something to undo.
    pub fn can_undo(&self) -> bool {
        !self.undo.is_empty()
    }

    /// Whether there is something to redo.
    pub fn can_redo(&self) -> bool {
        !self.redo.is_empty()
    }

    /// Checks that a link has room for one more command.
    fn check_command_limit(&self) -> Result<(), RunError> {
        if self.placed.len() < MAX_COMMANDS {
            return Ok(());
        }
        Err(RunError::Limit(LinkError::Limit {
            what: "list of commands".into(),
            problem: format!("is full; at most {MAX_COMMANDS} are allowed"),
        }))
    }

    /// Builds a fresh copy of every pane's run at time zero, with all commands placed, so that it
    /// can be replayed without moving this session's cursor.
    ///
    /// # Errors
    /// None that this session's own opening did not have.
    pub fn rebuild(&self) -> Result<Vec<Lab>, RunError> {
        self.labs_of(&self.edits())
    }

    /// Like [`Session::rebuild`], for another run of this system. A program would play this
    /// session's recording.
    ///
    /// # Errors
    /// The system refuses one of the run's values or commands.
    pub fn labs_of(&self, run: &Run) -> Result<Vec<Lab>, RunError> {
        let (panes, _) = self.setup.build(run, &run.commands, 1)?;
        Ok(panes.into_iter().map(|pane| pane.lab).collect())
    }

    /// Returns a function that starts every pane's run as [`Session::rebuild`] does, with a given
    /// seed. It captures the session as it is now, and is unaffected by later changes.
    pub fn factory(&self) -> impl Fn(u64) -> Result<Vec<Lab>, RunError> + use<> {
        let setup = self.setup.clone();
        let run = self.edits();
        let session_seed = run.seed;
        move |seed| {
            if !run.code.is_empty() && seed != session_seed {
                return Err(RunError::OtherSeeds);
            }
            let run = Run {
                seed,
                ..run.clone()
            };
            let (panes, _) = setup.build(&run, &run.commands, 1)?;
            Ok(panes.into_iter().map(|pane| pane.lab).collect())
        }
    }

    /// The run with the cursor at its seek target, as the undo history stores it.
    pub fn edits(&self) -> Run {
        Run {
            commands: self.placed.iter().map(Placed::command).collect(),
            at: self.target().as_nanos(),
            ..self.run.clone()
        }
    }

    /// Applies a change that requires restarting the run.
    pub(crate) fn change(&mut self, change: impl FnOnce(&mut Run)) -> Result<(), RunError> {
        let before = self.edits();
        let cursor = self.target();
        let mut run = before.clone();
        change(&mut run);
        run.check_limits()?;
        self.restart(&run)?;
        self.return_to(cursor);
        self.push_undo(before);
        Ok(())
    }

    /// Rebuilds the panes from `run`. Nothing is changed if a pane refuses it.
    pub(crate) fn restart(&mut self, run: &Run) -> Result<(), RunError> {
        let (panes, mut placed) = self.setup.build(run, &run.commands, self.next_id)?;
        let same = |(new, old): (&Placed, &Placed)| new.command() == old.command();
        if placed.len() == self.placed.len() && placed.iter().zip(&self.placed).all(same) {
            // The same commands keep their ids.
            placed
                .iter_mut()
                .zip(&self.placed)
                .for_each(|(new, old)| new.id = old.id);
        }
        self.next_id += run.commands.len() as u64;
        let step = std::mem::take(&mut self.run.step);
        self.run = Run {
            step,
            ..self.setup.normal_form(run)?
        };
        self.panes = panes;
        self.placed = placed;
        self.within_instant = false;
        Ok(())
    }

    /// Replaces the run, apart from its cursor and step. If only commands differ, the panes are
    /// kept; otherwise they restart.
    pub(crate) fn restore(&mut self, target: &Run) -> Result<(), RunError> {
        let start = |run: &Run| -> Result<Run, RunError> {
            Ok(Run {
                step: String::new(),
                ..self.setup.normal_form(run)?
            })
        };
        let has_same_settings = start(&self.run)? == start(target)?;
        // Interdependent commands may be refused one by one, but are accepted after a restart.
        if !has_same_settings || self.replay_commands(&target.commands).is_err() {
            self.restart(target)?;
        }
        Ok(())
    }

    /// Replaces the commands with `target`, leaving their common prefix and suffix in place.
    fn replay_commands(&mut self, target: &[TimedCommand]) -> Result<(), RunError> {
        let now = self.edits().commands;
        let same = |(old, new): &(&TimedCommand, &TimedCommand)| old == new;
        let first = now.iter().zip(target).take_while(same).count();
        let old = &now[first..];
        let new = &target[first..];
        let backwards = old.iter().rev().zip(new.iter().rev());
        let mut last = backwards.take_while(same).count();
        // A newly placed command goes after all others at its time. To keep the order, shorten the
        // common suffix until it has no command at or before the last new one's time.
        while let [.., placed_last] = &new[..new.len() - last]
            && last > 0
            && new[new.len() - last].at <= placed_last.at
        {
            last -= 1;
        }
        for index in (first..now.len() - last).rev() {
            self.remove_from_panes(index, Panes::All);
        }
        for command in &new[..new.len() - last] {
            self.rewind_for(Time::from_nanos(command.at));
            let placed = place(&mut self.panes, self.next_id, command);
            keep_in_order(&mut self.placed, placed.map_err(|(_, error)| error)?);
            self.next_id += 1;
        }
        Ok(())
    }

    /// Removes a command from some panes. Each remaining pane gets its own copy.
    fn remove_from_panes(&mut self, index: usize, panes: Panes) {
        let placed = self.placed.remove(index);
        self.rewind_for(placed.at);
        let ids = placed.in_panes.iter().enumerate();
        let taken: Vec<_> = ids
            .map(|(pane, id)| id.filter(|_| panes.contain(pane)))
            .collect();
        let mut insert_at = index;
        for others in self.others(placed.panes, panes) {
            let in_panes = placed.in_panes.iter().enumerate();
            let in_panes: Vec<_> = in_panes
                .map(|(pane, id)| id.filter(|_| others.contain(pane)))
                .collect();
            if in_panes.iter().any(Option::is_some) {
                // The first remaining copy keeps the command's id.
                let id = if insert_at == index {
                    placed.id
                } else {
                    self.next_id
                };
                self.next_id += u64::from(insert_at > index);
                let remaining_copy = Placed {
                    id,
                    at: placed.at,
                    text: placed.text.clone(),
                    panes: others,
                    in_panes,
                };
                self.placed.insert(insert_at, remaining_copy);
                insert_at += 1;
            }
        }
        take_out(&mut self.panes, &taken);
    }

    /// Each pane that is in `these` but not in `taken`.
    fn others(&self, these: Panes, taken: Panes) -> impl Iterator<Item = Panes> + use<> {
        let panes = 0..self.panes.len();
        panes
            .filter(move |pane| these.contain(*pane) && !taken.contain(*pane))
            .map(Panes::Only)
    }

    pub(crate) fn push_undo(&mut self, before: Run) {
        if self.undo.len() == MAX_UNDO {
            self.undo.remove(0);
        }
        self.undo.push(before);
        self.redo.clear();
    }

    /// The index of the command with this id, and which of `panes` have that command.
    fn find(&self, panes: Panes, id: u64) -> Result<(usize, Panes), RunError> {
        let not_found = RunError::NoCommand { id };
        let index = self.placed.iter().position(|placed| placed.id == id);
        let index = index.ok_or_else(|| not_found.clone())?;
        let target_panes = self.placed[index].panes.and(panes).ok_or(not_found)?;
        self.check_panes(target_panes)?;
        Ok((index, target_panes))
    }
}

/// Checks a command against the limits of links, so that every run can be shared.
fn check_command(at: Time, text: &str) -> Result<(), RunError> {
    let probe = Run {
        commands: vec![TimedCommand::new(at.as_nanos(), text)],
        ..Run::of_system("run", 0)
    };
    Ok(probe.check_limits()?)
}

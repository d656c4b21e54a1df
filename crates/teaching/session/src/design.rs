//! Changing the design of a run in the studio.

use faultline_run::{Panes, RunError, TimedCommand};
use faultline_systems::design::DESIGN;

use crate::{BuildError, Session};

impl Session {
    /// Runs another design, given as an example's name or a file's text, with the same seed. The
    /// cursor has yet to seek back to its position: continue with [`Session::settle`].
    ///
    /// Commands that name a removed node are taken off the timeline, and returned.
    ///
    /// # Errors
    /// A mistake in the design, or a system that takes none; nothing is changed then.
    pub fn set_design(
        &mut self,
        panes: Panes,
        design: &str,
    ) -> Result<Vec<TimedCommand>, RunError> {
        let before = self.edits();
        let dropped = self.amend_design(panes, design)?;
        self.push_undo(before);
        Ok(dropped)
    }

    /// Like [`Session::set_design`], but merged into the last change, so that dragging a slider is
    /// undone in one step.
    ///
    /// # Errors
    /// As [`Session::set_design`].
    pub fn amend_design(
        &mut self,
        panes: Panes,
        design: &str,
    ) -> Result<Vec<TimedCommand>, RunError> {
        self.check_panes(panes)?;
        let mut run = self.edits();
        let cursor = self.target();
        run.set(panes, &[(DESIGN.to_owned(), design.to_owned())]);
        // Normalise the run before checking its size, since the limits apply to the normal form, in
        // which the design has no carriage returns.
        let mut run = run.with_fewest_params(self.system());
        let mut dropped = Vec::new();
        while let Err(error) = self.setup.build(&run, &run.commands, 0) {
            match error {
                BuildError::Command(refusal) => dropped.push(run.commands.remove(refusal.index)),
                BuildError::Other(error) => return Err(error),
            }
        }
        run.check_limits()?;
        self.restart(&run)?;
        self.seek_target = Some(cursor);
        self.redo.clear();
        Ok(dropped)
    }
}

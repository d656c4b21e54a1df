//! A lesson whose system is written in Python has two programs: the `protocol.py` that a learner
//! may edit in any step, and the exercise's program, which replaces some of the protocol's classes.
//! This module tells which of them the learner is working on.

use crate::Session;

/// Whether a program is a copy of a `protocol.py`, rather than a replacement for its classes.
pub fn is_protocol(code: &str) -> bool {
    code.lines().any(|line| line.starts_with("system("))
}

impl Session {
    /// Whether the system is written in Python and no exercise has begun, so that whatever the
    /// learner runs is an experiment with the protocol.
    pub fn is_about_protocol(&self) -> bool {
        let mut so_far = self.steps().iter().take(self.step_index() + 1);
        self.system().protocol.is_some() && !so_far.any(|step| step.by_code)
    }

    /// Whether the learner has edited the protocol, so that it differs from what the current step
    /// expects.
    pub fn has_edited_protocol(&self) -> bool {
        let Some(lesson) = self.lesson().filter(|_| self.is_about_protocol()) else {
            return false;
        };
        let (before, rest) = lesson.steps.split_at(self.step_index());
        let mut loaded = before.iter().map(|step| &step.action.code);
        let code_on_entry = loaded.rfind(|code| !code.is_empty());
        let code_on_exit = rest.first().map(|step| &step.action.code);
        let code = &self.run.code;
        code != code_on_entry.unwrap_or(&lesson.opening.code) && Some(code) != code_on_exit
    }
}

//! Checks any store's client history for linearizability.

use faultline_linearizability::{Model, Operation, Verdict, check_borrowed};

use super::Lab;

/// How often the search may poll for permission to continue. This bounds work and not time, so that
/// the verdict is the same on every computer.
const POLLS_MAX: u32 = 8;

/// Checks a history for linearizability, within a fixed budget of work.
pub fn judge(model: Model, operations: &[Operation]) -> Verdict {
    check_within_budget(model, &operations.iter().collect::<Vec<_>>())
}

fn check_within_budget(model: Model, operations: &[&Operation]) -> Verdict {
    let mut polls = 0;
    check_borrowed(model, operations, &mut || {
        polls += 1;
        polls < POLLS_MAX
    })
}

impl Lab {
    /// Checks a history, usually from [`operations`](Self::operations), for linearizability against
    /// this system's model. `None` if the system records no history.
    pub fn judge(&self, operations: &[Operation]) -> Option<Verdict> {
        Some(judge(self.info().store?, operations))
    }

    /// Like [`judge`](Self::judge) for the whole recorded history, without copying it.
    pub fn judge_all(&self) -> Option<Verdict> {
        let operations: Vec<_> = self
            .shared_operations()
            .iter()
            .map(|operation| &**operation)
            .collect();
        Some(check_within_budget(self.info().store?, &operations))
    }
}

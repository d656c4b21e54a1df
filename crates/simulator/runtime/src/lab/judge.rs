//! Whether a store has answered its clients right, whatever its protocol.

use faultline_linearizability::{Model, Operation, Verdict, check_borrowed};

use super::Lab;

/// How often the search asks whether to go on, before it gives up: a bound in work, not in time,
/// so that everybody sees the same.
const QUESTIONS_MAX: u32 = 8;

/// Checks a history for linearizability, within a fixed budget of work.
pub fn judge(model: Model, operations: &[Operation]) -> Verdict {
    judge_borrowed(model, &operations.iter().collect::<Vec<_>>())
}

fn judge_borrowed(model: Model, operations: &[&Operation]) -> Verdict {
    let mut questions = 0;
    check_borrowed(model, operations, &mut || {
        questions += 1;
        questions < QUESTIONS_MAX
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
        let operations: Vec<_> = self.shared_operations().iter().map(|one| &**one).collect();
        Some(judge_borrowed(self.info().store?, &operations))
    }
}

//! Whether a store has answered its clients right, whatever its protocol.

use faultline_linearizability::{Model, Operation, Verdict, check_borrowed};

use super::Lab;

/// How often the search asks whether to go on, before it gives up: a bound in work, not in time,
/// so that everybody sees the same.
const QUESTIONS_MAX: u32 = 8;

/// Whether some order of all operations explains their answers.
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
    /// Whether some order of all requests explains what the clients of a store were answered, of
    /// its [`operations`](Self::operations). None for a system whose clients record none.
    pub fn judge(&self, operations: &[Operation]) -> Option<Verdict> {
        Some(judge(self.info().store?, operations))
    }

    /// The same for all of them, without the copy that [`operations`](Self::operations) makes.
    pub fn judge_all(&self) -> Option<Verdict> {
        let operations: Vec<_> = self.shared_operations().iter().map(|one| &**one).collect();
        Some(judge_borrowed(self.info().store?, &operations))
    }
}

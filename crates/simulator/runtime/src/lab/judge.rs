//! Checks any store's client history for linearizability.

use faultline_consistency::linearizability::{Model, Operation, Verdict, check_borrowed};
use faultline_sim::Kernel;

use super::Lab;

/// How often the search may poll for permission to continue. This bounds work and not time, so that
/// the verdict is the same on every computer.
const POLLS_MAX: u32 = 8;

/// The most transactions that a system records.
pub const TRANSACTIONS_MAX: usize = 1_000;

/// The verdict on a whole run, given that on its recorded history. If the recording stopped early,
/// a violation stands but a pass does not.
pub fn for_whole_run(verdict: Verdict, kernel: &Kernel) -> Verdict {
    match verdict {
        Verdict::Linearizable if kernel.is_history_full() => Verdict::Undecided,
        verdict => verdict,
    }
}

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

    /// Like [`judge`](Self::judge) for the whole run, without copying its history.
    pub fn judge_all(&self) -> Option<Verdict> {
        let operations: Vec<_> = self
            .shared_operations()
            .iter()
            .map(|operation| &**operation)
            .collect();
        let verdict = check_within_budget(self.info().store?, &operations);
        Some(for_whole_run(verdict, self.kernel()))
    }
}

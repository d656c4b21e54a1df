//! Removing the faults that a failure does not need, in the manner of delta debugging.

use crate::suite::{Failure, Kind};
use crate::test_runner::case::Case;
use crate::test_runner::timeline::CaseEvent;

/// The most runs that shrinking one failure may take.
const RUNS_MAX: u32 = 20;
/// The most runs for shrinking an explored case. It is higher because requests can be removed too.
const EXPLORED_RUNS_MAX: u32 = 60;

/// A failing case that is being shrunk.
pub(crate) struct Shrinking {
    case: Case,
    kind: Kind,
    /// The next attempt removes `size` of the removable events, starting at this index.
    from: usize,
    size: usize,
    runs: u32,
    /// The time of the failure. Cleared once removing all later events has been tried.
    failed_at: Option<u64>,
}

impl Shrinking {
    pub fn new(case: Case, failure: &Failure) -> Self {
        let mut shrinking = Self {
            case,
            kind: failure.kind,
            from: 0,
            size: 0,
            runs: 0,
            failed_at: Some(failure.shows_at),
        };
        shrinking.size = shrinking.removable().len();
        shrinking
    }

    /// The indices of the events that shrinking may remove, the last first.
    ///
    /// A fault must normally be removed together with its repair, because no program could be live
    /// or efficient under a fault that never ends. No fault excuses an error or a safety failure,
    /// so for those any fault or repair may go on its own. For a safety failure in a case that
    /// exploration generated, the requests may go too.
    fn removable(&self) -> Vec<usize> {
        let is_removable = |event: &CaseEvent| {
            event.is_repaired
                || self.kind == Kind::Safety && self.case.is_explored
                || self.kind <= Kind::Safety
                    && event.commands.iter().all(|command| command.is_fault())
        };
        let events = self.case.events.iter().enumerate();
        let removable = events.filter(|(_, event)| is_removable(event));
        // Late events are the likeliest to be irrelevant.
        removable.map(|(index, _)| index).rev().collect()
    }

    /// The case without the removable events that follow the failure; none if there are none.
    /// Random faults continue long after a failure, and this removes them all in a single run.
    fn without_later_events(&self) -> Option<Case> {
        let failed_at = self.failed_at?;
        let mut smaller = self.case.clone();
        for index in self.removable() {
            if smaller.events[index]
                .commands
                .iter()
                .all(|command| command.at > failed_at)
            {
                smaller.events.remove(index);
            }
        }
        (smaller != self.case).then_some(smaller)
    }

    /// The next case to try; none if this is as small as it gets.
    pub fn next(&mut self) -> Option<Case> {
        if let Some(smaller) = self.without_later_events() {
            self.runs += 1;
            return Some(smaller);
        }
        self.failed_at = None;
        let removable = self.removable();
        if self.from >= removable.len() {
            self.from = 0;
            self.size = match self.size.min(removable.len()) {
                0 | 1 => 0,
                size => size.div_ceil(2),
            };
        }
        let runs_max = if self.case.is_explored {
            EXPLORED_RUNS_MAX
        } else {
            RUNS_MAX
        };
        if self.size == 0 || self.runs == runs_max {
            return None;
        }
        self.runs += 1;
        let mut smaller = self.case.clone();
        for index in removable.into_iter().skip(self.from).take(self.size) {
            smaller.events.remove(index);
        }
        Some(smaller)
    }

    /// Records the result of trying the case from [`next`](Self::next): `still_failing` is that
    /// case if it failed in the same way, and it then replaces the current one.
    pub fn record_result(&mut self, still_failing: Option<Case>) {
        let was_trimming = self.failed_at.take().is_some();
        match still_failing {
            Some(smaller) => self.case = smaller,
            None if was_trimming => {}
            None => self.from += self.size,
        }
    }
}

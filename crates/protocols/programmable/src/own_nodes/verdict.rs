//! Turns the judge's findings into the lab's verdict, which allows a few requests to fail.

use faultline_sim::Span;
use faultline_sim::property::LivenessState;

use super::OwnNodes;
use super::wording::Wording;
use crate::host::workload::Workload;

impl OwnNodes {
    /// Whether the program has made no mistake so far. An incomplete final read counts as a
    /// mistake.
    pub(super) fn is_right(&self) -> bool {
        self.mistake.is_none()
    }

    /// Whether the run has a verdict yet.
    pub(super) fn has_verdict(&self) -> bool {
        self.judge.settings.clients > 0 && (!self.is_right() || self.judge.is_over())
    }

    /// Whether the checker gave up on a run that has no other fault.
    pub(super) fn is_undecided(&self) -> bool {
        self.judge.gave_up && self.failure().is_none()
    }

    /// Whether the run has passed, and why.
    pub(super) fn verdict(&self) -> (bool, Wording) {
        let requests = self.judge.succeeded + self.judge.failed;
        match self.failure() {
            Some(wording) => (false, wording),
            None if self.judge.gave_up => (false, Wording::undecided()),
            None => (
                true,
                Wording::passed(self.judge.settings.workload, requests),
            ),
        }
    }

    /// The verdict as the state of the liveness property `passed`. An inconclusive run is not held
    /// against the program.
    pub(super) fn goal(&self) -> LivenessState {
        if !self.has_verdict() || self.is_undecided() || self.is_right() && self.was_cut_short() {
            return LivenessState::Idle;
        }
        self.failure()
            .map_or(LivenessState::Met, |_| LivenessState::Missed)
    }

    /// Keeps the first mistake, so that no later fault or read can make up for it.
    pub(super) fn keep_mistake(&mut self) {
        if !self.is_right() {
            return;
        }
        if let Some(first) = self.judge.mistakes.first() {
            self.mistake = Some(Wording::of(first, &self.judge));
        } else if self.judge.is_over() && self.silent.is_none() && self.had_time() {
            self.mistake = self.shortfall();
        }
    }

    /// Whether the nodes had at least half of the settling time to catch up.
    fn had_time(&self) -> bool {
        let settings = &self.judge.settings;
        settings.final_reads().since(self.judge.last_fault) >= settings.settle.scaled(0.5)
    }

    /// Whether a late fault may be the reason that the final reads are incomplete.
    fn was_cut_short(&self) -> bool {
        !self.had_time() && (self.silent.is_some() || self.shortfall().is_some())
    }

    fn failure(&self) -> Option<Wording> {
        let judge = &self.judge;
        let settings = &self.judge.settings;
        if settings.clients == 0 {
            return Some(Wording::new(
                "there are no clients who want anything",
                "There is no workload to check.",
            ));
        }
        if !self.is_right() {
            return self.mistake.clone();
        }
        if let Some(node) = self.silent.map(|node| settings.name(node)) {
            return Some(Wording::new(
                format!("{node} does not say what it knows at the end"),
                format!("Unavailable: {node} did not answer the final read."),
            ));
        }
        if judge.succeeded == 0 {
            let yet = if judge.is_over() { "" } else { " yet" };
            return Some(Wording::new(
                format!("no question was answered{yet}"),
                format!("Unavailable: no request has been answered{yet}."),
            ));
        }
        if !judge.is_over() {
            let end = if settings.workload.has_final_reads() {
                settings.final_reads()
            } else {
                settings.ends()
            };
            // A client notices the end at its next turn, and then waits for one more response.
            let turn = Span::from_secs(settings.clients.div_ceil(settings.rate).into());
            let until = (end + turn + settings.timeout).as_secs_f64().ceil() as u64;
            return Some(Wording::new(
                format!("the clients still ask: the workload needs --until {until}s"),
                "The workload is still running.",
            ));
        }
        if self.was_cut_short() {
            return Some(Wording::new(
                "after the last fault there was no time to catch up",
                "Inconclusive: the nodes had no time to converge after the last fault.",
            ));
        }
        // A consistent store may have to reject requests while nodes fail.
        let one_in = match settings.workload {
            Workload::LinKv => 3,
            _ => 10,
        };
        let total = judge.succeeded + judge.failed;
        (judge.failed * one_in > total).then(|| Wording::unavailable(judge.failed, total))
    }

    /// Describes the acknowledged values or additions that the latest reads lack, if any.
    fn shortfall(&self) -> Option<Wording> {
        let replicas = &self.replicas;
        let settings = &self.judge.settings;
        if settings.workload == Workload::GCounter {
            let (node, total) = replicas.first_undercount(settings)?;
            let node = settings.name(node);
            return Some(Wording::miscounted(&node, total, replicas.added));
        }
        let (broadcast, lacking) = replicas.first_missing(settings)?;
        let names: Vec<_> = lacking.iter().map(|node| settings.name(*node)).collect();
        let origin = settings.name(broadcast.origin);
        let verb = if broadcast.is_acknowledged {
            "acknowledged"
        } else {
            "accepted"
        };
        Some(Wording::missing(&origin, verb, broadcast.value, &names))
    }
}

#[cfg(test)]
mod tests;
